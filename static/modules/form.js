// The fields that choose a module's test.

import { element } from "../programs/debugger/elements.js";

/**
 * @typedef {object} Choices
 * @property {{ id: string, title: string, nodes: number }[]} challenges
 * @property {string[]} workloads
 * @property {string[]} faults
 * @property {number} seedCount
 * @property {number} bytesMax
 * @property {string} buildCommand
 *
 * @typedef {object} Settings
 * @property {string} test A challenge's id, or a workload's name.
 * @property {number} nodes
 * @property {string[]} faults A challenge ignores them.
 * @property {string[]} arguments
 * @property {number} firstSeed
 * @property {number} seedCount
 */

/** @param {Choices} choices */
export function createFields({ challenges, workloads, faults, seedCount }) {
  const test = element(
    "select",
    { name: "test", required: "" },
    new Option("Choose a challenge or a workload", ""),
    element("optgroup", { label: "Gossip Glomers" }, challenges.map(({ id, title }) => new Option(`${id}: ${title}`, id))),
    element("optgroup", { label: "Workloads" }, workloads.map((name) => new Option(name))),
  );
  const [nodes, count, first] = [number("nodes", 3, 25), number("seeds", seedCount, 1e6), number("first-seed", 1, 1e9)];
  const boxes = faults.map((value) => element("input", { type: "checkbox", value }));
  const words = element("input", { name: "arguments", autocomplete: "off", autocapitalize: "none", spellcheck: "false" });
  const ofWorkload = element(
    "fieldset",
    { "aria-label": "Nodes and faults" },
    field("Nodes", nodes),
    element("div", { class: "module-faults" }, boxes.map((box) => element("label", {}, box, box.value))),
  );
  /** @param {string} value */
  const choose = (value) => {
    test.value = value;
    ofWorkload.disabled = !workloads.includes(value);
  };
  test.addEventListener("change", () => choose(test.value));
  choose("");
  return {
    elements: [
      field("Test", test),
      ofWorkload,
      element("div", { class: "module-row" }, field("Seeds", count), field("First seed", first), field("Arguments", words)),
    ],
    choose,
    /** @returns {Settings} */
    read: () => ({
      test: test.value,
      nodes: challenges.find(({ id }) => id === test.value)?.nodes ?? nodes.valueAsNumber,
      faults: boxes.filter(({ checked }) => checked).map(({ value }) => value),
      arguments: words.value.match(/\S+/g) ?? [],
      firstSeed: first.valueAsNumber,
      seedCount: count.valueAsNumber,
    }),
  };
}

/** @type {(name: string, value: number, max: number) => HTMLInputElement} */
function number(name, value, max) {
  return element("input", { type: "number", name, required: "", min: "1", max: `${max}`, value: `${value}` });
}

/** @type {(label: string, control: HTMLElement) => HTMLElement} */
function field(label, control) {
  return element("label", { class: "module-field" }, label, control);
}
