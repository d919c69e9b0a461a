// A host page's script. `render.vue(props)` and `render.react(props)` create or update a figure with that framework.

/* global document */

import { createElement } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { h, render } from "vue";

const container = () => document.body.appendChild(document.createElement("div"));
const [vueRoot, reactRoot] = [container(), createRoot(container())];

globalThis.render = {
  vue: (props) => render(h("quorum-playground", props), vueRoot),
  react: (props) => flushSync(() => reactRoot.render(createElement("quorum-playground", props))),
};
