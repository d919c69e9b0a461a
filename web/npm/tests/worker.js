// Answers a link with its fingerprint.

import { init, open } from "quorum-playground";

addEventListener("message", async (event) => {
  await init();
  postMessage(open(event.data).fingerprint());
});
