// The messages between an element and its frame. See docs/frames.md.

import { TAG, site } from "./site.js";

/** @typedef {{ type: string, [field: string]: unknown }} Message */
/** @typedef {{ command: Message, resolve: (reply: Message) => void, reject: (error: Error) => void }} Call */

/** A frame of the site. It sends calls one at a time, so that an error message belongs to the call under way. */
export class Connection {
  frame = Object.assign(document.createElement("iframe"), { name: "quorum-playground-element", allow: "clipboard-write" });
  #listening = new AbortController();
  #count = 0;
  /** @type {(Call & { id: number, error?: Error }) | undefined} */
  #current;

  /** @param {(message: Message) => void} onMessage */
  constructor(onMessage) {
    addEventListener("message", ({ source, origin: sender, data }) => {
      if (source !== this.frame.contentWindow || ![site.page.origin, "null"].includes(sender) || data?.source !== TAG) return;
      const call = this.#current;
      if (call && data.type === "error") call.error = Object.assign(new Error(data.text), { line: data.line, column: data.column });
      if (call && data.type === "reply" && data.id === call.id) {
        this.#current = undefined;
        if (!data.ok && call.error) call.reject(call.error);
        else call.resolve(data);
      }
      onMessage(data);
    }, { signal: this.#listening.signal });
  }

  get isBusy() {
    return Boolean(this.#current);
  }

  /** @param {Message | string} message */
  post(message) {
    // In a sandbox the frame has no origin to name.
    this.frame.contentWindow?.postMessage(message, origin === "null" ? "*" : site.page.origin);
  }

  /** @param {Call} call */
  send(call) {
    this.#count += 1;
    this.post({ ...call.command, id: this.#count });
    this.#current = { ...call, id: this.#count };
  }

  close() {
    this.#listening.abort();
    this.frame.remove();
    this.#current?.reject(new DOMException("The figure was changed or removed.", "AbortError"));
  }
}
