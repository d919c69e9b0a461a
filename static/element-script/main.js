// Defines `<quorum-playground>`: a placeholder, and then a frame of the site. See docs/embedding.md.
// The build bundles this folder as `element/quorum-playground.js`. That is a classic script, because a module from another origin would need CORS headers.

import { Playground } from "./playground.js";
import { TAG, site } from "./site.js";

const script = document.currentScript;
if (script instanceof HTMLScriptElement && !customElements.get(TAG)) {
  site.page = new URL("../index.html", script.src);
  Playground.followPage();
  customElements.define(TAG, Playground);
}
