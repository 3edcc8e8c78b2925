/** Queries on the column that the story panel or a step shares with Inspect. views/desk/story_place.js lays it out. */

/** The view of Inspect that opens instead of its own story, which would repeat the panel. */
export const STORY_SUBSTITUTE = 'panel-events';

const deskData = () => globalThis.document?.getElementById('desk')?.dataset;

/** Returns whether the story panel stands in for this view of Inspect. @param {string|null} tab */
export const isInStoryPanel = (tab) => tab === 'story' && Boolean(deskData()?.story);

/** Returns whether Inspect is open in place of a lesson's step or experiment. @param {{inspect: boolean}} layout */
export const coversLesson = ({ inspect }) => inspect && deskData()?.column === 'whole';
