// Shows the error before `init`, and a fingerprint from the page's thread and from a worker.

import { init, open } from "quorum-playground";

/**
 * @param {string} id
 * @param {string} textContent
 */
function show(id, textContent) {
  document.body.append(Object.assign(document.createElement("p"), { id, textContent }));
}

try {
  open("raft");
} catch (error) {
  show("early", String(error));
}

const source = location.hash;
init().then(() => show("page", open(source).fingerprint()));

const worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
worker.addEventListener("message", (event) => show("worker", event.data));
worker.postMessage(source);
