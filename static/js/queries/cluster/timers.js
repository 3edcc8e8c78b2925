/** Reads the mode of a run's timers, which a command can switch. */

/** @import { Session, View } from '../../types.js' */

/** @typedef {{session: Session|null, view: View}} Run A session, and its cluster at some event. */

/** Returns whether timers expire by themselves. @param {Run} run */
export const timersRun = ({ session, view }) => (view.options?.timers ?? session?.timers) === 'auto';

/**
 * Returns whether Play would start an experiment's timers: its lesson fires them by hand, and nobody has chosen a mode.
 * @param {Run} run
 */
export const playStartsTimers = ({ session, view }) =>
  Boolean(session?.lesson && !session.challenge && session.timers === 'manual' && !view.options?.timers);

/** Returns whether a command only switches the timers, and so is not an action. @param {Record<string, any>} command */
export const isTimerSwitch = ({ option }) => Object.keys(option ?? {}).join() === 'timers';
