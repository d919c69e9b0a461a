// Spreads a module's seeds over workers. They decide every verdict, and its words.

/** @import { Choices, Settings } from "./form.js" */
/**
 * @typedef {object} Result One run.
 * @property {boolean} isValid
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

/** One test of one file. */
export class Job {
  /** @type {Worker[]} */
  #workers = [];
  #onProgress;
  /** @type {Result | undefined} The result so far: a failure is here while it is being shortened. */
  result;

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
    return JSON.parse(await this.#ask(this.#startWorker(), "choices").finally(() => this.end()));
  }

  /**
   * Tests seeds up to the first that is not valid, and shortens that.
   *
   * @param {Blob} file
   * @param {Settings} settings
   */
  async test(file, settings) {
    const { firstSeed, seedCount, nodes } = settings;
    let [next, done, last] = [0, 0, seedCount - 1];
    const work = async () => {
      const worker = await this.#load(file, settings);
      for (let index = next++; index <= last; index = next++) {
        this.#onProgress(`Tested ${done} of ${seedCount} seeds`, done / seedCount);
        const isValid = await this.#ask(worker, "runSeed", firstSeed + index);
        done += 1;
        if (!isValid) last = Math.min(last, index);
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
    const [shortCase, sentence] = (await this.#ask(worker, "shorten")) ?? [];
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
    await this.#ask(worker, earlier.shortCase ? "runCase" : "runSeed", earlier.shortCase ?? earlier.seed);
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
    await this.#ask(worker, "load", new Uint8Array(bytes), JSON.stringify(settings));
    return worker;
  }

  /**
   * @param {Worker} worker
   * @param {number} earlierCount
   * @returns {Promise<Omit<Result, "settings" | "seed">>}
   */
  async #lastRun(worker, earlierCount) {
    return { ...JSON.parse(await this.#ask(worker, "summary", earlierCount)), recording: await this.#ask(worker, "recording") };
  }

  #startWorker() {
    const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
    this.#workers.push(worker);
    return worker;
  }

  /**
   * @param {Worker} worker
   * @param {[method: string, ...values: unknown[]]} request
   * @returns {Promise<any>}
   */
  #ask(worker, ...request) {
    return new Promise((resolve, reject) => {
      worker.onerror = ({ message }) => reject(new Error(message ?? "a worker could not be loaded. Check the connection"));
      worker.onmessage = ({ data }) => {
        if ("progress" in data) this.#onProgress(`Shortening the failure: ${data.progress}`);
        else if ("error" in data) reject(new Error(data.error));
        else resolve(data.value);
      };
      worker.postMessage(request);
    });
  }
}
