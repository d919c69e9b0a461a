// Spreads a module's seeds over workers. They decide every verdict, and its words.

import { TestWorker, WorkerFailure } from "./test-worker.js";

/** @import { WatchWorker } from "./test-worker.js" */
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
  /** @type {TestWorker[]} */
  #workers = [];
  #watchWorker;
  #onProgress;
  /** @type {Result | undefined} The result so far: a failure is here while it is being shortened. */
  result;
  /** How many seeds have passed. */
  validCount = 0;

  /**
   * @param {WatchWorker} watchWorker
   * @param {(text: string, share?: number) => void} onProgress
   */
  constructor(watchWorker, onProgress) {
    this.#watchWorker = watchWorker;
    this.#onProgress = onProgress;
  }

  /** Ends the workers. What was waiting for them never goes on. */
  end() {
    for (const worker of this.#workers) worker.end();
  }

  /** @returns {Promise<Choices>} */
  async choices() {
    return JSON.parse(await this.#startWorker().ask(["choices"]).finally(() => this.end()));
  }

  /**
   * Tests seeds up to the first that is not valid, and shortens that.
   *
   * @param {Blob} file
   * @param {Settings} settings
   */
  async test(file, settings) {
    const { worker, index } = await this.#runSeeds(file, settings);
    for (const other of this.#workers) if (other !== worker) other.end();
    const earlierCount = Math.min(index, this.validCount);
    const whole = (this.result = { ...(await this.#lastRun(worker, earlierCount)), settings, seed: settings.firstSeed + index });
    if (whole.isValid) return;
    this.#onProgress("Shortening the failure");
    try {
      const shortening = worker.ask(["shorten"], (size) => this.#onProgress(`Shortening the failure: ${size}`));
      const [shortCase, sentence] = (await shortening) ?? [];
      if (shortCase) this.result = { ...whole, ...(await this.#lastRun(worker, earlierCount)), shortCase, seeds: `${whole.seeds} ${sentence}` };
    } catch (error) {
      if (!(error instanceof WorkerFailure)) throw error;
      this.result = { ...whole, seeds: `${whole.seeds} It could not be shortened: ${error.message}.` };
    }
  }

  /**
   * Returns the index of the first seed that is not valid, or else of the last seed, and the worker that has its run.
   *
   * A new worker takes over the seed of a failed one. If that worker fails too, so does the test, unless some seed is not valid.
   *
   * @param {Blob} file
   * @param {Settings} settings
   */
  async #runSeeds(file, settings) {
    const { firstSeed, seedCount, nodes } = settings;
    let [next, last, shownMs] = [0, seedCount - 1, -Infinity];
    /** @type {Set<number>} */
    const running = new Set();
    /** @type {unknown[]} */
    const errors = [];
    /** @type {(index: number, idle?: TestWorker) => Promise<{ worker: TestWorker, index: number, isValid: boolean }>} */
    const runSeed = async (index, idle) => {
      const worker = idle ?? (await this.#load(file, settings));
      const show = (/** @type {string} */ second) => {
        // One worker's seconds would be unreadable between those of the others.
        if (index > Math.min(...running) || performance.now() < shownMs + PROGRESS_MS) return;
        shownMs = performance.now();
        const text = `Passed ${this.validCount} of ${seedCount} seeds. Seed ${firstSeed + index} is at ${second} s.`;
        this.#onProgress(text, this.validCount / seedCount);
      };
      running.add(index);
      show("0");
      const isValid = await worker.ask(["runSeed", firstSeed + index], show).finally(() => running.delete(index));
      return { worker, index, isValid };
    };
    const work = async () => {
      /** @type {TestWorker | undefined} */
      let worker;
      for (let index = next++; index <= last && errors.length === 0; index = next++) {
        const run = await runSeed(index, worker).catch((error) => (error instanceof WorkerFailure ? runSeed(index) : Promise.reject(error)));
        worker = run.worker;
        if (run.isValid) this.validCount += 1;
        else last = Math.min(last, index);
        if (index === last) return run;
      }
      // An idle worker would keep its last instances.
      return void worker?.end();
    };
    const length = Math.max(1, Math.min(navigator.hardwareConcurrency, seedCount, Math.floor(NODES_MAX / nodes)));
    const ends = await Promise.all(Array.from({ length }, () => work().catch((error) => void errors.push(error))));
    const end = ends.find((run) => run?.index === last);
    if (!end || (end.isValid && errors.length > 0)) throw errors[0];
    return end;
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
    await worker.ask(earlier.shortCase ? ["runCase", earlier.shortCase] : ["runSeed", earlier.seed]);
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
    await worker.ask(["load", new Uint8Array(bytes), JSON.stringify(settings)]);
    return worker;
  }

  /**
   * @param {TestWorker} worker
   * @param {number} earlierCount
   * @returns {Promise<Omit<Result, "settings" | "seed">>}
   */
  async #lastRun(worker, earlierCount) {
    return { ...JSON.parse(await worker.ask(["summary", earlierCount])), recording: await worker.ask(["recording"]) };
  }

  #startWorker() {
    const worker = new TestWorker(this.#watchWorker);
    this.#workers.push(worker);
    return worker;
  }
}
