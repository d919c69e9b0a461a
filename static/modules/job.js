// Spreads a module's seeds over workers. They decide every verdict, and its words.

/** @import { Choices, Settings } from "./form.js" */
/**
 * @typedef {object} Result One run.
 * @property {boolean} isValid
 * @property {boolean} isUnknown
 * @property {string[]} warnings
 * @property {string} title Its verdict.
 * @property {string} seeds What has led to it.
 * @property {string} sentence
 * @property {Uint8Array<ArrayBuffer>} recording
 * @property {Settings} settings
 * @property {number} seed
 * @property {string} [shortCase] The JSON of its case, unless it is the seed's whole run.
 */

/** The most nodes of all workers together. A browser reserves gigabytes of addresses for each, and limits their total. */
const NODES_MAX = 50;
/** The least time between two reports of progress. Painting them takes time from the workers. */
const PROGRESS_MS = 500;

/** One test of one file. */
export class Job {
  /** @type {Worker[]} */
  #workers = [];
  #onProgress;
  /** @type {Result | undefined} The result so far: a failure is here while it is being shortened. */
  result;
  /** How many seeds have passed. */
  validCount = 0;

  /** @param {(text: string, share?: number) => void} onProgress */
  constructor(onProgress) {
    this.#onProgress = onProgress;
  }

  /** Ends the workers. What was waiting for them never goes on. */
  end() {
    for (const worker of this.#workers) worker.terminate();
  }

  /** @returns {Promise<Choices>} */
  async choices() {
    return JSON.parse(await this.#ask(this.#startWorker(), ["choices"]).finally(() => this.end()));
  }

  /**
   * Tests seeds up to the first that is not valid, and shortens that.
   *
   * @param {Blob} file
   * @param {Settings} settings
   */
  async test(file, settings) {
    const { firstSeed, seedCount, nodes } = settings;
    let [next, last, shownMs] = [0, seedCount - 1, -Infinity];
    /** @type {Set<number>} */
    const running = new Set();
    const work = async () => {
      const worker = await this.#load(file, settings);
      for (let index = next++; index <= last; index = next++) {
        const show = (/** @type {string} */ second) => {
          // One worker's seconds would be unreadable between those of the others.
          if (index > Math.min(...running) || performance.now() < shownMs + PROGRESS_MS) return;
          shownMs = performance.now();
          const text = `Passed ${this.validCount} of ${seedCount} seeds. Seed ${firstSeed + index} is at ${second} s.`;
          this.#onProgress(text, this.validCount / seedCount);
        };
        running.add(index);
        show("0");
        const isValid = await this.#ask(worker, ["runSeed", firstSeed + index], show);
        running.delete(index);
        if (isValid) this.validCount += 1;
        else last = Math.min(last, index);
        if (index === last) return { worker, index };
      }
      // An idle worker would keep its last instances.
      return void worker.terminate();
    };
    const length = Math.max(1, Math.min(navigator.hardwareConcurrency, seedCount, Math.floor(NODES_MAX / nodes)));
    const ends = await Promise.all(Array.from({ length }, work));
    const worker = /** @type {Worker} */ (ends.find((end) => end?.index === last)?.worker);
    for (const other of this.#workers) if (other !== worker) other.terminate();
    const whole = (this.result = { ...(await this.#lastRun(worker, last)), settings, seed: firstSeed + last });
    if (whole.isValid) return;
    this.#onProgress("Shortening the failure");
    const shortening = this.#ask(worker, ["shorten"], (size) => this.#onProgress(`Shortening the failure: ${size}`));
    const [shortCase, sentence] = (await shortening) ?? [];
    if (shortCase) this.result = { ...whole, ...(await this.#lastRun(worker, last)), shortCase, seeds: `${whole.seeds} ${sentence}` };
  }

  /**
   * Plays the case or the seed of an earlier result.
   *
   * @param {Blob} file
   * @param {Result} earlier
   */
  async replay(file, earlier) {
    const worker = await this.#load(file, earlier.settings);
    this.#onProgress("Playing the same case");
    await this.#ask(worker, earlier.shortCase ? ["runCase", earlier.shortCase] : ["runSeed", earlier.seed]);
    this.result = { ...earlier, ...(await this.#lastRun(worker, 0)), seeds: "Only the case of the last failure was played." };
  }

  /**
   * @param {Blob} file
   * @param {Settings} settings
   */
  async #load(file, settings) {
    this.#onProgress("Compiling the module");
    const worker = this.#startWorker();
    const bytes = await file.arrayBuffer().catch(() => {
      throw new Error("it has changed since it was chosen, or cannot be read. Choose or drop it again");
    });
    await this.#ask(worker, ["load", new Uint8Array(bytes), JSON.stringify(settings)]);
    return worker;
  }

  /**
   * @param {Worker} worker
   * @param {number} earlierCount
   * @returns {Promise<Omit<Result, "settings" | "seed">>}
   */
  async #lastRun(worker, earlierCount) {
    return { ...JSON.parse(await this.#ask(worker, ["summary", earlierCount])), recording: await this.#ask(worker, ["recording"]) };
  }

  #startWorker() {
    const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
    this.#workers.push(worker);
    return worker;
  }

  /**
   * @param {Worker} worker
   * @param {[method: string, ...values: unknown[]]} request
   * @param {(progress: string) => void} [onProgress]
   * @returns {Promise<any>}
   */
  #ask(worker, request, onProgress) {
    return new Promise((resolve, reject) => {
      worker.onerror = ({ message }) => reject(new Error(message ?? "a worker could not be loaded. Check the connection"));
      worker.onmessage = ({ data }) => {
        if ("progress" in data) onProgress?.(data.progress);
        else if ("error" in data) reject(new Error(data.error));
        else resolve(data.value);
      };
      worker.postMessage(request);
    });
  }
}
