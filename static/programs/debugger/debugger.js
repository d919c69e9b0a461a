// The debugger: a failure's evidence, the current step with one node's state, and the run's steps and log lines.
//
// It only shows a trace. `web/src/components/tools/program/debugger.rs` has the other side.

// @ts-expect-error The bundler gives the file's text.
import styles from "./debugger.css";
import { button, element, redraw } from "./elements.js";
import { drawEvidence } from "./evidence.js";
import { StepList } from "./list.js";
import { drawState, drawStep } from "./step.js";
import { stopsOf } from "./trace.js";

/** @import { GoTo } from "./elements.js" */
/** @import { Origin, Trace } from "./trace.js" */

// The content policy allows no `<style>` element.
const sheet = new CSSStyleSheet();
sheet.replaceSync(String(styles));
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];

export class Debugger {
  /** @type {Trace | undefined} */
  #trace;
  #error = "";
  /** @type {HTMLElement | undefined} */
  #retryButton;
  #position = { step: 0, head: 0, isPlaying: false, isCurrent: false };
  /** @type {Parameters<GoTo>[0] | undefined} The node and the line that the user has asked for, at their step. */
  #target;
  /** The node whose state is shown. */
  #node = 0;
  /** @type {Origin[]} The steps that reach a breakpoint. */
  #stops = [];
  /** The step up to which playback has been checked for breakpoints. */
  #checked = 0;
  /** @type {Trace["evidence"] | undefined} */
  #drawnEvidence;
  #editor;
  #onSeek;

  /** @type {GoTo} */
  #goTo = (target) => {
    this.#target = target;
    if (target.step === this.#position.step && !this.#position.isPlaying) this.#draw();
    else this.#onSeek(target.step);
  };

  #evidence = element("div", { class: "debug-evidence", tabindex: "0", role: "group", "aria-label": "Evidence of the failure" });
  #step = element("div", { class: "debug-step", tabindex: "0", role: "group", "aria-label": "The current step" });
  #list = new StepList(this.#goTo);
  #status = element("p", { class: "debug-note", role: "status" });
  #breakpointBar = element("div", { class: "debug-breakpoints", tabindex: "-1" });

  /**
   * @param {import("../editor.js").Editor} editor
   * @param {HTMLElement} parent
   * @param {(step: number) => void} onSeek Pauses, and goes to a step.
   * @param {(hasAny: boolean) => void} onBreakpoints
   */
  constructor(editor, parent, onSeek, onBreakpoints) {
    this.#editor = editor;
    this.#onSeek = onSeek;
    Object.assign(parent, { className: "debugger", ariaLabel: "Debugger" });
    parent.replaceChildren(this.#status, this.#evidence, element("div", { class: "debug-panes" }, this.#step, this.#list.root));
    editor.setFooter(this.#breakpointBar);
    editor.onBreakpoints = () => {
      onBreakpoints(editor.breakpoints().size > 0);
      this.#findStops();
      this.#drawBreakpointBar();
    };
    // The list cannot scroll to the current step until it is on screen.
    new IntersectionObserver(() => this.#draw()).observe(parent);
  }

  /**
   * @param {string} json Empty if there is no trace of the open run.
   * @param {string} error Why there is none, as a clause. Empty if it is still to come.
   * @param {() => void} [onRetry] Given if the worker has failed.
   */
  setTrace(json, error, onRetry) {
    this.#retryButton?.remove();
    this.#retryButton = onRetry && element("div", { class: "button-row" }, button({ class: "button" }, onRetry, "Try again"));
    if (this.#retryButton) this.#status.after(this.#retryButton);
    [this.#trace, this.#error] = [json ? JSON.parse(json) : undefined, error];
    this.#findStops();
    this.#draw();
  }

  /**
   * @param {number} step
   * @param {number} head The last step that the run has taken.
   * @param {boolean} isPlaying
   * @param {boolean} isCurrent Whether the run is that of the editor's text, and on screen.
   */
  setPosition(step, head, isPlaying, isCurrent) {
    const position = { step, head, isPlaying, isCurrent };
    const old = this.#position;
    if (JSON.stringify(position) === JSON.stringify(old)) return;
    this.#position = position;
    if (!isPlaying && !old.isPlaying) this.#checked = step;
    const stop = isCurrent && this.#stops.find((own) => this.#checked < own.step && own.step <= step);
    this.#checked = stop ? stop.step : step;
    // The page is rendering now, so the seek waits.
    if (stop) queueMicrotask(() => this.#goTo(stop));
    this.#draw();
  }

  #findStops() {
    this.#stops = this.#trace ? stopsOf(this.#trace, this.#editor.breakpoints()) : [];
  }

  #draw() {
    const [trace, { step, head, isPlaying, isCurrent }] = [this.#trace, this.#position];
    const target = this.#target?.step === step ? this.#target : undefined;
    const here = trace?.steps.filter((own) => own.step === step) ?? [];
    const current = here.find((own) => own.node === target?.node) ?? here[0];
    const line = target?.line ?? current?.changes.find((own) => own.isLost)?.line ?? 0;
    this.#editor.markRun(isCurrent ? (current?.lines ?? []) : [], isCurrent ? line : 0);
    this.#drawBreakpointBar();
    if (!this.#status.isConnected) return;
    const waiting = isPlaying ? "Pause to trace this step." : "Tracing the run…";
    this.#status.textContent = current ? "" : this.#error ? `The run cannot be traced: ${this.#error}.` : waiting;
    const evidence = trace?.evidence && trace.evidence.step <= head ? trace.evidence : null;
    if (evidence !== this.#drawnEvidence) {
      redraw(this.#evidence, evidence ? drawEvidence(evidence, this.#goTo) : []);
      // The failure is at the end of the time line.
      this.#evidence.querySelector(".debug-time-line")?.parentElement?.scrollTo({ left: 1e6 });
    }
    this.#drawnEvidence = evidence;
    this.#list.root.hidden = !trace;
    if (trace) this.#list.show(trace, step, head);
    if (!trace || !current) return redraw(this.#step, []);
    const waitingNode = evidence?.step === step ? evidence.waitingNode : null;
    this.#node = Math.min(target?.node ?? current.node ?? waitingNode ?? this.#node, trace.nodes.length - 1);
    redraw(this.#step, [...drawStep(current, head, this.#goTo), ...drawState(trace, this.#node, step, this.#goTo)]);
  }

  #drawBreakpointBar() {
    const { step, head, isCurrent } = this.#position;
    const stops = isCurrent ? this.#stops : [];
    const goes = (/** @type {string} */ label, /** @type {Origin | undefined} */ stop) =>
      button({ class: "button", "data-key": label, "aria-disabled": !stop && "true" }, () => stop && this.#goTo(stop), label);
    const reached = stops.filter((own) => own.step <= head).length;
    const count = reached === 1 ? "Reached in 1 step" : `Reached in ${reached} steps`;
    const bar = [
      goes("Previous breakpoint", stops.filter((own) => own.step < step).at(-1)),
      goes("Next breakpoint", stops.find((own) => own.step > step)),
      element("span", {}, this.#trace && isCurrent && count),
    ];
    redraw(this.#breakpointBar, this.#editor.breakpoints().size > 0 ? bar : []);
  }
}
