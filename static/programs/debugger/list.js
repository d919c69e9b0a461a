// The list of the run's steps, and the console: the log lines of all steps.

import { button, element, redraw } from "./elements.js";

/** @import { GoTo } from "./elements.js" */
/** @import { Step, Trace } from "./trace.js" */

const DIMMED = "No chain of messages leads from a dimmed step to the failure.";

/** Shows one of the two lists, for all nodes or for one. */
export class StepList {
  #showsConsole = false;
  #filter = element("select", { "aria-label": "Show only one node" });
  #tabs = element("div", { class: "debug-nodes" });
  #rows = element("ol", { class: "debug-rows", tabindex: "0", "aria-label": "Steps and log lines" });
  #note = element("p", { class: "debug-note" });
  /** @type {{ trace: Trace, head: number } | undefined} */
  #drawn;
  #step = 0;
  #goTo;
  root = element("div", { class: "debug-list" }, element("header", {}, this.#tabs, this.#filter), this.#rows, this.#note);

  /** @param {GoTo} goTo */
  constructor(goTo) {
    this.#goTo = goTo;
    this.#filter.addEventListener("change", () => this.#draw());
    new ResizeObserver(() => this.#markCurrent()).observe(this.#rows);
  }

  /**
   * @param {Trace} trace
   * @param {number} step
   * @param {number} head The last step to list.
   */
  show(trace, step, head) {
    const old = this.#drawn;
    [this.#drawn, this.#step] = [{ trace, head }, step];
    if (old?.trace.nodes.join() !== trace.nodes.join()) {
      redraw(this.#filter, ["All nodes", ...trace.nodes].map((name) => element("option", {}, name)));
    }
    if (old?.trace !== trace || old.head !== head) this.#draw();
    else this.#markCurrent();
  }

  #draw() {
    if (!this.#drawn) return;
    const { trace, head } = this.#drawn;
    const node = this.#filter.selectedIndex - 1;
    const steps = trace.steps.filter((own) => own.step <= head && (node < 0 || own.node === node));
    const hasFailed = (trace.evidence?.step ?? Infinity) <= head;
    const row = (/** @type {Step} */ own, /** @type {string} */ text) => {
      const attributes = { class: hasFailed && !own.isRelevant ? "debug-row is-dimmed" : "debug-row", "data-step": `${own.step}` };
      const content = [element("span", { class: "debug-number" }, own.step), element("span", {}, text)];
      return element("li", {}, button(attributes, () => this.#goTo({ step: own.step, node: own.node }), content));
    };
    const logs = steps.flatMap((own) => own.logs.map((line) => ({ own, text: `${trace.nodes[own.node ?? 0]}: ${line}` })));
    const listed = steps.filter((own) => own.step > 0 || own.handler);
    const changed = (/** @type {Step} */ own) => (own.step > 0 ? own.changes.map(({ field }) => trace.fields[field]?.[0]).join(", ") : "");
    const titled = (/** @type {Step} */ own) => row(own, changed(own) ? `${own.title} (changes ${changed(own)})` : own.title);
    redraw(this.#rows, this.#showsConsole ? logs.map(({ own, text }) => row(own, text)) : listed.map(titled));
    redraw(this.#tabs, [this.#tab("Steps", false), this.#tab(logs.length > 0 ? `Console (${logs.length})` : "Console", true)]);
    const since = trace.steps[0]?.step ?? 0;
    const notes = [
      since > 0 && `The lists begin at step ${since}.`,
      this.#showsConsole && logs.length === 0 && (node < 0 ? "Lines of console.log() appear here." : "This node has logged nothing."),
      this.#rows.querySelector(".is-dimmed") && DIMMED,
    ];
    this.#note.textContent = notes.filter(Boolean).join(" ");
    this.#markCurrent();
  }

  /**
   * @param {string} label
   * @param {boolean} isConsole
   */
  #tab(label, isConsole) {
    const attributes = { class: "quiet", "aria-pressed": `${isConsole === this.#showsConsole}`, "data-key": `${isConsole}` };
    const choose = () => {
      this.#showsConsole = isConsole;
      this.#draw();
    };
    return button(attributes, choose, label);
  }

  /** Marks the rows of the current step, and scrolls to them. Among steps, Tab stops only at those: the arrow keys reach the others. */
  #markCurrent() {
    const list = this.#rows;
    const rows = [...list.querySelectorAll("button")];
    const current = rows.filter((own) => own.dataset.step === `${this.#step}`);
    for (const own of rows) {
      own.ariaCurrent = current.includes(own) ? "step" : null;
      own.tabIndex = this.#showsConsole || current.includes(own) ? 0 : -1;
    }
    const [first] = current;
    if (first && (first.offsetTop < list.scrollTop || first.offsetTop + first.offsetHeight > list.scrollTop + list.clientHeight)) {
      list.scrollTop = first.offsetTop - list.clientHeight / 2;
    }
  }
}
