/** Queries on the column that a sandbox's story panel shares with Inspect. views/desk/story_place.js lays it out. */

/** The view of Inspect that opens instead of its own story, which would repeat the panel. */
export const STORY_SUBSTITUTE = 'panel-events';

/** Returns whether the story panel stands in for this view of Inspect. @param {string|null} tab */
export const isInStoryPanel = (tab) =>
  tab === 'story' && globalThis.document?.getElementById('desk')?.dataset.story === 'sandbox';
