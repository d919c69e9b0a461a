// Reads what properties, detectors and assumptions see. `src/seen.rs` has the other side.
//
// A step changes one node and a few calls, and parsing the others again would be most of the work of a long run. So a built-in
// program gets only the changes, and its functions share the parsed data. They must change no node and no call.
// A function that takes a result from another function must read what that result depends on, since `observers.js` notes the reads.

/* exported guardTimes, readerOfSeen */
/* global UNTIMED_CALL, fromJson */

/** @typedef {[Setup, string[], [up: boolean, values: unknown[], snapshot?: object][], object[] | null, (object | null)?, object[]?]} Seen */

/** The positions of the nodes, the calls and the spans in {@link Seen}. */
const LIST_POSITIONS = [2, 3, 5];

/** @type {any} The {@link Seen} that the next changes refer to. */
let lastSeen = [];

/**
 * Makes it an error to read the times of calls that have none.
 *
 * @param {Seen} seen
 */
function guardTimes(seen) {
  const [, , , calls, times] = seen;
  if (calls && !times) for (const call of calls) Object.setPrototypeOf(call, UNTIMED_CALL);
  return seen;
}

/**
 * Returns a function that returns the data for one function of the program.
 *
 * @param {string} json A {@link Seen}, of which each function gets its own copy and may sort it, or else an object with changes.
 * @param {(copy: Seen) => Seen} prepareCopy
 * @returns {() => Seen}
 */
function readerOfSeen(json, prepareCopy = (copy) => copy) {
  if (json[0] === "[") return () => prepareCopy(fromJson(json));
  const { changed } = fromJson(json);
  if (changed) {
    for (const position of LIST_POSITIONS.filter((own) => changed[own])) {
      changed[position] = Object.assign(lastSeen[position]?.slice() ?? [], changed[position]);
    }
    lastSeen = changed;
  }
  return () => lastSeen;
}
