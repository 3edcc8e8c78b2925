/** Defines the marks of a reply's verdict, as path data in a 12 px square. */

/** A check mark, a prohibition sign, and a return arrow. A cross would mean a lost message. */
export const MARKS = Object.freeze({
  yes: 'M1 6.5l3.5 3.5l6.5 -7.5',
  no: 'M2.5 9.5a5 5 0 0 1 7 -7a5 5 0 0 1 -7 7l7 -7',
  neutral: 'M4 1l-3 3l3 3m-3 -3h6.5a3.5 3.5 0 0 1 0 7h-2.5',
});
