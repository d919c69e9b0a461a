// Calls a program's properties, and its other functions of a whole run. `src/ghost.rs` and `src/call.rs` have the other side.

/* exported refusalOfParams, checkAssumption, checkProperties, detectAnomalies, fieldsOfMessage, inspectNode, isFifo, labelOf, phasesOf, query, settleMsOf */
/* global STRICT_NODE, STRICT_RUN, STRICT_STATE, fail, fromJson, paramsOf, parse, stateOf, stringify, toJson */
/* global guardTimes, indexOf, isRecord, readerOfSeen, slice, toUntaggedJson, watchReads */

/**
 * Returns the nodes and the run, as a property gets them.
 *
 * @param {Seen} seen
 * @param {object} more Further members of the run.
 */
function argumentsOf([{ nodes, params }, fields, states, calls, times, spans], more) {
  // A built-in program's nodes last from call to call, and keep their snapshots.
  const snapshots = states.map((node, position) => (node[2] ??= {
    __proto__: STRICT_NODE,
    id: nodes[position],
    up: node[0],
    state: watchReads(Object.setPrototypeOf(stateOf(fields, node[1]), STRICT_STATE), `${position} `),
  }));
  const run = Object.freeze({ __proto__: STRICT_RUN, params: paramsOf(params), ...(calls && { calls, spans }), ...times, ...more });
  return [snapshots, watchReads(run, "run ")];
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
 * Returns the value of the first line of `input`, and the JSON of the second line.
 *
 * @param {string} input
 * @returns {[any, string]}
 */
function headAndSeen(input) {
  const lineEnd = indexOf.call(input, "\n");
  return [fromJson(slice.call(input, 0, lineEnd)), slice.call(input, lineEnd + 1)];
}

/**
 * Returns the JSON of the result of an assumption's `holds`.
 *
 * @param {LoadedProgram} program
 * @param {string} input A line with the assumption's text, and a line with what properties see.
 */
function checkAssumption({ ownerOf }, input) {
  const [text, json] = headAndSeen(input);
  return ownerOf("assumes").run(({ assumes }) => {
    const { holds } = assumes[text];
    return toUntaggedJson(holds(...argumentsOf(readerOfSeen(json, guardTimes)(), {})) ?? null, "the result");
  }, input);
}

/**
 * Returns the result of some properties, and the JSON of their memories.
 *
 * @param {LoadedProgram} program
 * @param {string} input A line with the index of the first property and the memory of each, and a line with what the properties see.
 */
function checkProperties({ properties }, input) {
  const [[first, memories], json] = headAndSeen(input);
  const readSeen = readerOfSeen(json, guardTimes);
  const wanted = properties.slice(first, first + memories.length);
  const results = [];
  // Evaluating a module costs more than most properties do, so consecutive properties share an evaluation.
  for (let index = 0, next; (next = wanted[index]); ) {
    const { module } = next;
    const checkEach = (/** @type {any} */ definition) => {
      const own = [];
      for (let property; (property = wanted[index]) && property.module === module; index++) {
        own.push(checkProperty(definition, property, readSeen(), memories[index]));
      }
      return `${own}`;
    };
    results.push(module.run(checkEach, json));
  }
  return `[${results}]`;
}

/**
 * @param {any} definition
 * @param {{ group: string, name: string }} path
 * @param {Seen} seen
 * @param {unknown} memory
 */
function checkProperty(definition, { group, name }, seen, memory) {
  if (group !== "sometimes" && seen[0].skipped?.includes(name)) return stringify([true, "{}"]);
  const [snapshots, run] = argumentsOf(seen, group === "eventually" ? {} : { memory });
  const property = definition[group][name];
  const result = property(snapshots, run);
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
 * Returns the JSON of the results of some detectors of anomalies.
 *
 * @param {LoadedProgram} program
 * @param {string} input A line with the ids of the anomalies and the calls that this step has answered, and a line with what properties see.
 */
function detectAnomalies({ ownerOf }, input) {
  const [[ids, answered], json] = headAndSeen(input);
  return ownerOf("anomalies").run(({ anomalies }) => {
    const readSeen = readerOfSeen(json);
    const results = [];
    for (const id of ids) {
      const { detect } = anomalies[id];
      results.push(toUntaggedJson(detect(...argumentsOf(readSeen(), { answered: [...answered] })) ?? null, "the result"));
    }
    return `[${results}]`;
  }, input);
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
