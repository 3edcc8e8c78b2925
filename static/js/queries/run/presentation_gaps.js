/** The pauses that presentation time inserts to make instantaneous changes visible, µs. */

/** The pause before each command. */
export const COMMAND_GAP = 4000;

/** The pause before a command that may add a node, during which the other nodes move aside. */
export const ARRIVAL_GAP = 12000;

/** The minimum time that a message is visible if a command delivers or drops it early. */
export const MIN_FLIGHT_TIME = 10000;
