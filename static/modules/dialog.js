// The dialog that tests a module. It keeps its file and its last failure while the viewer shows a run.

// @ts-expect-error The bundler gives the file's text.
import styles from "./dialog.css";
import { button, element, redraw } from "../programs/debugger/elements.js";
import { createFields } from "./form.js";
import { Job } from "./job.js";
import { WorkerFailure } from "./test-worker.js";

/** @import { Choices } from "./form.js" */
/** @import { Result } from "./job.js" */
/** @import { WatchWorker } from "./test-worker.js" */
/** @typedef {(recording: File) => void} OnRecording */

const LIMITS =
  "Go and single-threaded Rust work; Python and threads need quorum. In virtual time, goroutines are never preempted and " +
  "computing takes no time, so this test cannot find data races or slow code. ";
const EXAMPLE = "The example never resends a value, unless you give it the argument “retry”.";

const sheet = new CSSStyleSheet();
sheet.replaceSync(String(styles));
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];

/** @type {ModuleDialog | undefined} */
let shared;

/**
 * Shows the dialog. The message of an error is for the user.
 *
 * @param {File | undefined} file
 * @param {OnRecording} onRecording
 * @param {WatchWorker} watchWorker
 */
export async function show(file, onRecording, watchWorker) {
  if (!("Suspending" in WebAssembly)) {
    throw new Error("this browser lacks JSPI, with which a module waits for messages. Use a current Chrome or Firefox, or quorum");
  }
  if (!shared) {
    const choices = await new Job(watchWorker, () => {}).choices();
    shared ??= new ModuleDialog(choices, onRecording, watchWorker);
  }
  shared.show(file);
}

class ModuleDialog {
  #dialog = element("dialog", { class: "window module", "aria-labelledby": "module-title" });
  #fileName = element("p", { role: "status" }, "Drop the file here. It stays on this computer.");
  #status = element("div", { class: "module-status", role: "status" });
  #buttons = element("div", { class: "button-row", tabindex: "-1" });
  #fields;
  #choices;
  #onRecording;
  #watchWorker;
  /** @type {File | undefined} */
  #file;
  /** @type {Job | undefined} */
  #job;
  /** @type {Result | undefined} */
  #failure;

  /**
   * @param {Choices} choices
   * @param {OnRecording} onRecording
   * @param {WatchWorker} watchWorker
   */
  constructor(choices, onRecording, watchWorker) {
    this.#watchWorker = watchWorker;
    this.#choices = choices;
    this.#onRecording = onRecording;
    this.#fields = createFields(choices);
    const form = element("form", {}, this.#fields.elements, this.#buttons);
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#start((job, file) => job.test(file, this.#fields.read()));
    });
    form.querySelector("select")?.addEventListener("change", () => this.#drawButtons());
    const close = button({ class: "quiet" }, () => this.#dialog.close(), "Close");
    this.#dialog.append(
      element("header", {}, element("h2", { id: "module-title" }, "Test a Go program"), close),
      element("p", {}, "Build your Maelstrom node, unchanged, as a WebAssembly module:"),
      element("pre", { class: "recording-text" }, choices.buildCommand),
      this.#fileChooser(),
      form,
      this.#status,
      element("p", { class: "fine" }, LIMITS, element("a", { href: "manual/modules.html", target: "_blank" }, "Manual")),
    );
    // The viewer behind it has shortcuts.
    this.#dialog.addEventListener("keydown", (event) => event.stopPropagation());
    this.#dialog.addEventListener("close", () => this.#job && this.#finish());
    this.#dialog.addEventListener("dragover", (event) => event.preventDefault());
    this.#dialog.addEventListener("drop", (event) => {
      event.preventDefault();
      this.#choose(event.dataTransfer?.files[0]);
    });
    addEventListener("popstate", () => this.#dialog.close());
    document.body.append(this.#dialog);
    this.#drawButtons();
  }

  /** @param {File | undefined} file */
  show(file) {
    this.#dialog.showModal();
    this.#choose(file);
  }

  #fileChooser() {
    const input = element("input", { type: "file" });
    input.addEventListener("change", () => {
      this.#choose(input.files?.[0]);
      // Otherwise choosing the same file again fires no event.
      input.value = "";
    });
    const chooser = element("label", { class: "button file-button" }, "Choose a file", input);
    const example = button({ class: "button" }, () => this.#chooseExample(), "Use the example");
    return element("div", { class: "recording-drop" }, this.#fileName, element("div", { class: "button-row" }, chooser, example));
  }

  /** @param {File | undefined} file */
  #choose(file) {
    if (!file) return;
    if (file.name.endsWith(".gz")) return this.#view(file);
    this.#finish();
    this.#file = file;
    this.#fileName.replaceChildren(element("b", {}, file.name));
    this.#status.replaceChildren();
    if (!this.#dialog.contains(document.activeElement)) this.#buttons.focus();
  }

  async #chooseExample() {
    const response = await fetch(new URL("example.wasm", import.meta.url)).catch(() => undefined);
    const example = response?.ok && (await response.blob().catch(() => undefined));
    if (!example) return this.#showFailure("The example could not be downloaded.", () => void this.#chooseExample());
    this.#fields.choose("3c");
    this.#choose(new File([example], "example.wasm"));
    this.#fileName.append(element("br", {}), EXAMPLE);
  }

  /** @param {(job: Job, file: Blob) => Promise<void>} work */
  async #start(work) {
    const file = this.#file;
    if (!file) return this.#showError("Choose a file first, or use the example.");
    const [text, bar] = [element("p", { "aria-live": "off" }), element("progress", { "aria-label": "Testing" })];
    this.#job?.end();
    const job = (this.#job = new Job(this.#watchWorker, (words, share) => {
      text.textContent = words;
      if (share === undefined) bar.removeAttribute("value");
      else bar.value = share;
    }));
    this.#setStatus(text, bar);
    this.#drawButtons();
    try {
      await work(job, file.slice(0, this.#choices.bytesMax + 1));
    } catch (error) {
      this.#finish();
      if (error instanceof WorkerFailure) return this.#showFailure(`The test could not be run: ${error.message}.`, () => void this.#start(work));
      return this.#showError(`${file.name} can't be tested: ${error instanceof Error ? error.message : error}.`);
    }
    this.#finish();
    if (job.result && !job.result.isValid && !job.result.isUnknown) this.#view(fileOf(job.result));
  }

  /** Ends the job, and shows what it has found. */
  #finish() {
    const { result, validCount } = this.#job ?? {};
    this.#job?.end();
    this.#job = undefined;
    if (result && !result.isValid) this.#failure = result;
    this.#drawButtons();
    if (!result) return this.#status.replaceChildren("The test was cancelled.", validCount ? ` ${validCount} of its seeds had passed.` : "");
    const view = button({ class: "button" }, () => this.#view(fileOf(result)), "Step through the run");
    const download = button({ class: "button" }, () => save(fileOf(result)), "Save the recording");
    this.#setStatus(
      element("p", {}, element("b", {}, `${result.title}. `), result.seeds),
      element("p", {}, result.sentence),
      ...result.warnings.map((text) => element("p", { class: "recording-warning" }, element("b", {}, "Warning: "), text)),
      element("div", { class: "button-row" }, view, download),
    );
  }

  /** @param {Result} failure */
  #replay(failure) {
    const settings = { ...failure.settings, arguments: this.#fields.read().arguments };
    this.#start((job, file) => job.replay(file, { ...failure, settings }));
  }

  #drawButtons() {
    const failure = this.#failure?.settings.test === this.#fields.read().test ? this.#failure : undefined;
    if (this.#job) return redraw(this.#buttons, [button({ class: "button", "data-key": "main" }, () => this.#finish(), "Cancel")]);
    redraw(this.#buttons, [
      element("button", { class: "button primary", "data-key": "main" }, "Test"),
      failure && button({ class: "button", "data-key": "main" }, () => this.#replay(failure), "Play the same case"),
    ]);
  }

  /** @param {File} recording */
  #view(recording) {
    this.#dialog.close();
    this.#onRecording(recording);
  }

  /** @param {string} text */
  #showError(text) {
    this.#setStatus(element("p", { class: "recording-error" }, text));
  }

  /**
   * Shows a failure that is not the module's.
   *
   * @param {string} text
   * @param {() => void} onRetry
   */
  #showFailure(text, onRetry) {
    const retry = () => {
      this.#buttons.focus();
      onRetry();
    };
    this.#setStatus(element("p", {}, text), element("div", { class: "button-row" }, button({ class: "button" }, retry, "Try again")));
  }

  /** @param {HTMLElement[]} children */
  #setStatus(...children) {
    this.#status.replaceChildren(...children);
    this.#status.scrollIntoView({ block: "nearest" });
  }
}

/** @param {Result} result */
function fileOf({ recording, seed, shortCase }) {
  return new File([recording], `seed-${seed}${shortCase ? "-shortened" : ""}.recording.gz`);
}

/** @param {File} file */
function save(file) {
  const href = URL.createObjectURL(file);
  element("a", { href, download: file.name }).click();
  URL.revokeObjectURL(href);
}
