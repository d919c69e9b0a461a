// Calls a program's properties, and its other functions of a whole run. `src/ghost.rs` and `src/call.rs` have the other side.

/* exported argumentsOf, refusalOfParams, checkAssumptions, checkProperties, detectAnomalies, fieldsOfMessage, inspectNode, isFifo, labelOf, phasesOf, query, settleMsOf */
/* global STRICT_NODE, STRICT_RUN, STRICT_STATE, fail, fromJson, paramsOf, parse, stateOf, stringify, toJson */
/* global guardTimes, isRecord, observeEach, toUntaggedJson */

/** @typedef {(object: object, name: string) => object} Watch Returns a stand-in for a state or the run, which notes what is read. */

/**
 * Returns the nodes and the run, as a property gets them.
 *
 * @param {Seen} seen
 * @param {object} more Further members of the run.
 * @param {Watch} watch
 */
function argumentsOf([{ nodes, params }, fields, states, calls, times, spans], more, watch = (object) => object) {
  // A built-in program's nodes last from call to call, and keep their snapshots.
  const snapshots = states.map((node, position) => (node[2] ??= {
    __proto__: STRICT_NODE,
    id: nodes[position],
    up: node[0],
    state: watch(Object.setPrototypeOf(stateOf(fields, node[1]), STRICT_STATE), `${position}`),
  }));
  const run = Object.freeze({ __proto__: STRICT_RUN, params: paramsOf(params), ...(calls && { calls, spans }), ...times, ...more });
  return [snapshots, watch(run, "run")];
}

/**
 * Returns the JSON of the result of a figure, a topology or a measure.
 *
 * @param {LoadedProgram} program
 * @param {string} input The function's path, what properties see, and further members of the run.
 */
function query({ ownerOf }, input) {
  const [path, seen, more] = fromJson(input);
  return ownerOf(path[0]).run((definition) => {
    let member = definition;
    for (const key of path) member = member[key];
    return toUntaggedJson(member(...argumentsOf(guardTimes(seen), more)) ?? null, "the result");
  }, input);
}

/**
 * @param {LoadedProgram} program
 * @param {string} setup
 */
function isFifo({ ownerOf }, setup) {
  return ownerOf("fifo").run(({ fifo }) => stringify(fifo === true || Boolean(fifo(paramsOf(parse(setup).params)))), setup);
}

/**
 * Returns the JSON of what `show.inspect` returns. Each panel's `facts` become a list of pairs, which keeps their order in Rust.
 *
 * @param {LoadedProgram} program
 * @param {string} input The node's index, what properties see, and further members of the run.
 */
function inspectNode({ ownerOf }, input) {
  const [index, seen, more] = fromJson(input);
  return ownerOf("show").run(({ show: { inspect } }) => {
    /** @type {any[]} */
    const [snapshots, run] = argumentsOf(guardTimes(seen), more);
    const result = parse(toUntaggedJson(inspect(snapshots[index], run, snapshots) ?? null, "the result"));
    for (const panel of Array.isArray(result?.panels) ? result.panels : []) {
      if (panel?.facts) panel.facts = isRecord(panel.facts) && Object.entries(panel.facts);
    }
    return stringify(result);
  }, input);
}

/**
 * Returns the JSON of what `show.phases` returns.
 *
 * @param {LoadedProgram} program
 * @param {string} input The setup, the field names and the states. It has no times or calls, so equal states share a cached result.
 */
function phasesOf({ ownerOf }, input) {
  return ownerOf("show").run(({ show: { phases } }) => {
    const seen = fromJson(input);
    return toUntaggedJson(phases(argumentsOf(seen, {})[0], paramsOf(seen[0].params)) ?? null, "the result");
  }, input);
}

/**
 * Returns the JSON of a message's label.
 *
 * @param {LoadedProgram} program
 * @param {string} input The message's body and the setup.
 */
function labelOf({ ownerOf }, input) {
  return ownerOf("show").run(({ show: { label } }) => {
    const [body, { params }] = fromJson(input);
    return toUntaggedJson(label(body, paramsOf(params)) ?? null, "the result");
  }, input);
}

/**
 * Returns the JSON of what `show.fields` returns. A record becomes a list of pairs, which keeps its order in Rust.
 *
 * @param {LoadedProgram} program
 * @param {string} input The message's body and the setup.
 */
function fieldsOfMessage({ ownerOf }, input) {
  return ownerOf("show").run(({ show: { fields } }) => {
    const [body, { params }] = fromJson(input);
    const result = parse(toUntaggedJson(fields(body, paramsOf(params)) ?? null, "the result"));
    return stringify(result === null ? null : isRecord(result) && Object.entries(result));
  }, input);
}

/**
 * Calls the `holds` of some assumptions, each of which has its text as its key.
 *
 * @param {LoadedProgram} program
 * @param {string} input See {@link observeEach}.
 */
function checkAssumptions({ ownerOf }, input) {
  const module = ownerOf("assumes");
  return observeEach(input, {
    moduleOf: () => module,
    prepareCopy: guardTimes,
    call({ assumes }, text, _argument, _seen, argumentsWith) {
      const { holds } = assumes[text];
      return toUntaggedJson(holds(...argumentsWith({})) ?? null, "the result");
    },
  });
}

/**
 * Calls some properties, each of which has its index as its key, and its memory as its argument.
 *
 * @param {LoadedProgram} program
 * @param {string} input See {@link observeEach}.
 */
function checkProperties({ properties }, input) {
  const propertyAt = (/** @type {number} */ index) => properties[index] ?? fail(`there is no property ${index}`);
  return observeEach(input, {
    moduleOf: (index) => propertyAt(index).module,
    prepareCopy: guardTimes,
    call: (definition, index, memory, [setup], argumentsWith) => checkProperty(definition, propertyAt(index), memory, setup, argumentsWith),
  });
}

/**
 * Returns the JSON of a property's result and of its memory.
 *
 * @param {any} definition
 * @param {{ group: string, name: string }} path
 * @param {unknown} memory
 * @param {Setup} setup
 * @param {(more: object) => unknown[]} argumentsWith
 */
function checkProperty(definition, { group, name }, memory, { skipped }, argumentsWith) {
  if (group !== "sometimes" && skipped?.includes(name)) return stringify([true, "{}"]);
  const property = definition[group][name];
  const result = property(...argumentsWith(group === "eventually" ? {} : { memory }));
  if (group === "eventually" && result === null) return stringify([null, "{}"]);
  const isHistory = group === "always" && isRecord(result) && "isolation" in result;
  const hasText = group !== "sometimes" && isRecord(result) && !("isolation" in result) && typeof result.text === "string";
  if (isHistory || hasText) {
    const record = hasText ? { ...result, text: `${result.text}`.toWellFormed() } : result;
    return `[${toUntaggedJson(record, "the result")},${stringify(toJson(memory, "memory"))}]`;
  }
  const isWitness = typeof result === "string" && group !== "sometimes";
  if (!isWitness && typeof result !== "boolean") fail(`“${name}” returns ${stringify(result)}: wanted true or false`);
  return stringify([isWitness ? result.toWellFormed() : result, toJson(memory, "memory")]);
}

/**
 * Calls some detectors. Each has its anomaly's id as its key, and the calls that this step has answered as its argument.
 *
 * @param {LoadedProgram} program
 * @param {string} input See {@link observeEach}.
 */
function detectAnomalies({ ownerOf }, input) {
  const module = ownerOf("anomalies");
  return observeEach(input, {
    moduleOf: () => module,
    call({ anomalies }, id, answered, _seen, argumentsWith) {
      const { detect } = anomalies[id];
      return toUntaggedJson(detect(...argumentsWith({ answered })) ?? null, "the result");
    },
  });
}

/**
 * Returns the JSON of what `checkParams` returns.
 *
 * @param {LoadedProgram} program
 * @param {string} setup
 */
function refusalOfParams({ ownerOf }, setup) {
  return ownerOf("checkParams").run(({ checkParams }) => {
    const { params, nodes } = parse(setup);
    return toUntaggedJson(checkParams(paramsOf(params), nodes) ?? null, "the result");
  }, setup);
}

/**
 * Returns the JSON of what the function `settleMs` returns.
 *
 * @param {LoadedProgram} program
 * @param {string} setup
 */
function settleMsOf({ ownerOf }, setup) {
  return ownerOf("settleMs").run(({ settleMs }) => toUntaggedJson(settleMs(paramsOf(parse(setup).params)) ?? null, "the result"), setup);
}
