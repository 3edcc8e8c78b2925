/** The inline script of a prerendered page whose first picture has messages. Only this build keeps their code. */

import './opening.js';
