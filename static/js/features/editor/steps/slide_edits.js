/** The edits of slides. Each takes a lesson's YAML source, and returns the new source. */

import { YAMLMap } from 'yaml';
import { editLesson } from './lesson_source.js';
import { insertStep, mapAt, removeKey, setData } from './yaml_nodes.js';

/** Returns whether a step's `slide` makes it one. The form reads every scalar as a string. @param {unknown} value */
export const isSlide = (value) => value !== undefined && !/^false$/i.test(String(value));

/** Inserts an empty slide after a step. @param {string} source @param {number} index */
export const addSlide = (source, index) =>
  editLesson(source, ({ steps }) => {
    const step = new YAMLMap();
    setData(step, 'slide', true);
    insertStep(steps, index + 1, step);
  });

/** @param {string} source @param {number} index @param {string|null} picture A data URL, or null to remove it. */
export const setSlidePicture = (source, index, picture) =>
  editLesson(source, ({ steps }) => setData(steps[index], 'slide', picture ?? true));

/**
 * Gives a slide an empty question. The slide is unfinished until that is complete or removed.
 * @param {string} source
 * @param {number} index
 */
export const addSlideQuestion = (source, index) =>
  editLesson(source, ({ steps, unfinished }) => {
    setData(mapAt(steps[index], 'ask'), 'shuffle', false);
    unfinished.add(steps[index]);
  });

/**
 * @param {string} source
 * @param {number} index
 */
export const removeSlideQuestion = (source, index) =>
  editLesson(source, ({ steps, unfinished }) => {
    removeKey(steps[index], 'ask');
    unfinished.delete(steps[index]);
  });
