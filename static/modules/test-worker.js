// The page's side of a worker that tests a module. `worker.js` has the other side.

/** @typedef {(worker: Worker) => Worker} WatchWorker Has a worker's end reported as its error. */

/** A worker could not be loaded or has stopped. That says nothing about the module. */
export class WorkerFailure extends Error {}

/** A worker that answers one request at a time. */
export class TestWorker {
  #worker;
  /** @type {WorkerFailure | undefined} */
  #failure;
  /** @type {((error: Error) => void) | undefined} Rejects the latest request. */
  #reject;

  /** @param {WatchWorker} watchWorker */
  constructor(watchWorker) {
    this.#worker = watchWorker(new Worker(new URL("worker.js", import.meta.url), { type: "module" }));
    this.#worker.onerror = ({ message }) => this.#fail(message ?? "a worker could not be loaded. Check the connection");
  }

  /**
   * Calls a method of the worker. Rejects with a `WorkerFailure`, or with a plain error if the module is refused.
   *
   * @param {[method: string, ...values: unknown[]]} request
   * @param {(progress: string) => void} [onProgress]
   * @returns {Promise<any>}
   */
  ask(request, onProgress) {
    if (this.#failure) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      this.#worker.onmessage = ({ data }) => {
        if ("progress" in data) onProgress?.(data.progress);
        else if ("failure" in data) this.#fail(data.failure);
        else if ("refusal" in data) reject(new Error(data.refusal));
        else if ("value" in data) resolve(data.value);
      };
      this.#worker.postMessage(request);
    });
  }

  /** Ends the worker. An open request gets no answer. */
  end() {
    this.#worker.onerror = null;
    this.#worker.terminate();
  }

  /** @param {string} reason */
  #fail(reason) {
    this.end();
    this.#failure = new WorkerFailure(reason);
    this.#reject?.(this.#failure);
  }
}
