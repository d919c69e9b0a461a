// Ends workers as a browser does, without any event. A test sets a field of `faults`, and waits until that has been reset.
/* global window, navigator, MessageChannel, MessagePort, TextDecoder, Worker */
{
  // The first byte of a message is the index of its variant in `web/src/worker/messages.rs`.
  const START = 0;
  const JOIN = 4;
  const PLAY = 5;
  const faults = (window.faults = {
    /** The job whose worker is terminated at its first reply. A test can set `window.name` to name the job before the page loads. */
    job: window.name,
    /** Whether to terminate the next helper worker that gets a `Play` request, before its reply arrives. */
    helper: false,
    /** The number of the `Play` request, counted from 1, whose worker is terminated before its reply arrives. */
    play: 0,
  });
  Object.defineProperty(navigator, "hardwareConcurrency", { value: 2 });

  /** Maps each message port to the worker that received the port. */
  const workers = new Map();
  const postToWorker = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message, transfer) {
    if (message instanceof MessagePort) workers.set(message, this);
    postToWorker.call(this, message, transfer);
  };

  /** `Play` requests to the first worker, held until a helper worker joins. Otherwise the first worker could do the whole job. */
  const held = [];
  let hasHelper = false;
  window.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      const post = this.port1.postMessage.bind(this.port1);
      let isHelper = false;
      let isDoomed = false;
      this.port1.addEventListener("message", (event) => {
        if (!isDoomed) return;
        event.stopImmediatePropagation();
        workers.get(this.port2).terminate();
      });
      this.port1.postMessage = (bytes) => {
        const [kind, nameLength] = bytes;
        if (kind === START && new TextDecoder().decode(bytes.slice(2, 2 + nameLength)) === faults.job) {
          isDoomed = true;
          faults.job = "";
        } else if (kind === PLAY && faults.play > 0) {
          faults.play -= 1;
          isDoomed = faults.play === 0;
        } else if (kind === JOIN && faults.helper) {
          isHelper = hasHelper = true;
          held.splice(0).forEach((send) => send());
        } else if (kind === PLAY && faults.helper && isHelper) {
          isDoomed = true;
          faults.helper = hasHelper = false;
        } else if (kind === PLAY && faults.helper && !hasHelper) {
          return void held.push(() => post(bytes));
        }
        return post(bytes);
      };
    }
  };
}
