// Calls the functions that observe each step, and notes what each one reads. `src/observers.rs` has the other side.

/* exported observeEach */
/* global NativeProxy, argumentsOf, fromJson, hooks, indexOf, readerOfSeen, slice, watchReads */

// The bits of `Reads` in `src/seen.rs`.
const CALLS_BIT = 0;
const TIMES_BIT = 1;
const FIRST_FIELD_BIT = 2;
const LAST_BIT = 30;

/** @type {Record<string | symbol, true | undefined>} The members of states and of the run that the current function has read. */
let readMembers = {};

/** @type {ProxyHandler<any>} */
const NOTING_TRAPS = {
  get(target, key) {
    readMembers[key] = true;
    return target[key];
  },
  getOwnPropertyDescriptor(target, key) {
    readMembers[key] = true;
    return Object.getOwnPropertyDescriptor(target, key);
  },
};

/** @type {Watch} */
const noteReads = (object) => new NativeProxy(object, NOTING_TRAPS);

/**
 * Returns {@link readMembers} as bits.
 *
 * @param {string[]} fields
 */
function bitsOfReads(fields) {
  const { calls, spans, nowMs, clockErrorsMs } = readMembers;
  let bits = (calls || spans ? 1 << CALLS_BIT : 0) | (nowMs || clockErrorsMs ? 1 << TIMES_BIT : 0);
  for (let index = 0; index < fields.length; index++) {
    if (readMembers[fields[index] ?? ""]) bits |= 1 << Math.min(FIRST_FIELD_BIT + index, LAST_BIT);
  }
  return bits;
}

/**
 * @typedef {object} Observers One kind of function, such as the properties.
 * @property {(key: any) => LoadedProgram["module"]} moduleOf
 * @property {(copy: Seen) => Seen} [prepareCopy]
 * @property {(definition: any, key: any, argument: any, seen: Seen, argumentsWith: (more: object) => unknown[]) => string} call
 *   Returns the JSON of one function's result. `argumentsWith` returns the nodes, and the run with further members.
 */

/**
 * Returns a line for each function: what the function has read, a space, and its result.
 *
 * @param {string} input A line with the key and the argument of each function, and a line with what the functions see.
 * @param {Observers} observers
 */
function observeEach(input, { moduleOf, prepareCopy, call }) {
  const lineEnd = indexOf.call(input, "\n");
  const wanted = fromJson(slice.call(input, 0, lineEnd));
  const readSeen = readerOfSeen(slice.call(input, lineEnd + 1), prepareCopy);
  const watch = hooks.reads ? watchReads : noteReads;
  let index = 0;
  let output = "";
  while (index < wanted.length) {
    const module = moduleOf(wanted[index][0]);
    // Evaluating a module costs more than most functions do, so consecutive functions share an evaluation.
    output += module.run((definition) => {
      let lines = "";
      for (; index < wanted.length && moduleOf(wanted[index][0]) === module; index++) {
        const seen = readSeen();
        readMembers = Object.create(null);
        const result = call(definition, wanted[index][0], wanted[index][1], seen, (more) => argumentsOf(seen, more, watch));
        lines += bitsOfReads(seen[1]) + " " + result + "\n";
      }
      return lines;
    }, input);
  }
  return output;
}
