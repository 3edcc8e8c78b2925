/** The entry point of /possible for a client history. */

import { loadAnswer } from '../features/possible/load_answer.js';
import { setUpHistory } from '../features/possible/history.js';

setUpHistory(loadAnswer);
