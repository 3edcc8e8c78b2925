/** The entry point of /possible for a set of logs. */

import { loadAnswer } from '../features/possible/load_answer.js';
import { setUpGrid } from '../features/possible/grid.js';

setUpGrid(loadAnswer);
