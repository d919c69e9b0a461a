// The part of loading that cannot wait for `loader.js`, or depend on it. Trunk inlines this file into the page.

(function () {
  const isInElement = window.name === "quorum-playground-element";

  /** Tells a `<quorum-playground>` element if the server has redirected its frame and dropped the query, as npm's `serve` does. */
  function reportRedirection() {
    if (!isInElement || location.search || location.pathname.endsWith("/index.html")) return;
    parent.postMessage({ source: "quorum-playground", v: 1, type: "redirected" }, "*");
  }

  /** Returns whether the page's address names its folder without the last slash, so that relative addresses miss the folder. */
  async function lacksSlash() {
    if (origin === "null" || /(\/|\.html?)$/.test(location.pathname)) return false;
    // A server that removes the slash would send the page round in a circle.
    const response = await fetch(`${origin}${location.pathname}/`, { redirect: "manual" }).catch(() => undefined);
    return Boolean(response && response.ok);
  }

  /** Applies the requested or stored theme, before the first paint. */
  function applyTheme() {
    try {
      const requested = new URLSearchParams(location.search).get("theme");
      const theme = requested ?? localStorage.getItem("quorum-playground.theme") ?? "";
      if (["light", "dark", "projector", "contrast"].includes(theme)) document.documentElement.dataset.theme = theme;
    } catch {
      // Storage is forbidden here, so the system's colours apply.
    }
  }

  /**
   * Handles the messages `theme:auto`, `theme:light` and `theme:dark`, with which a frame's host reports its own colours.
   *
   * @param {MessageEvent<unknown>} event
   */
  function onMessage({ source, data }) {
    const theme = typeof data === "string" && /^theme:(auto|light|dark)$/.exec(data)?.[1];
    if (theme && source === parent && parent !== window) document.documentElement.dataset.theme = theme;
  }

  /** Prints a dark frame in the light theme, as most hosts print their own text. */
  function onBeforePrint() {
    const { dataset } = document.documentElement;
    const { theme = "auto" } = dataset;
    if (parent === window || !["auto", "dark"].includes(theme)) return;
    dataset.theme = "light";
    addEventListener("afterprint", () => (dataset.theme = theme), { once: true });
  }

  /** Starts the module's download, which would otherwise wait for the style sheets and for `loader.js`. */
  function preloadModule() {
    const address = document.querySelector('meta[name="page-wasm"]');
    const waitsForClick = new URLSearchParams(location.search).get("load") === "click";
    const canRun = typeof WebAssembly === "object" && location.protocol !== "file:";
    // The frames of `<quorum-playground>` elements share one download, which `loader.js` starts.
    if (!(address instanceof HTMLMetaElement) || waitsForClick || isInElement || !canRun) return;
    const link = document.createElement("link");
    // With these attributes the loader's `fetch` receives this response.
    Object.assign(link, { rel: "preload", as: "fetch", crossOrigin: "anonymous", href: address.content });
    document.head.append(link);
  }

  /**
   * Returns why a script could not be loaded, or nothing if that is unknown. `#no-load` has a paragraph for each cause.
   *
   * @param {string} url
   * @returns {Promise<"file" | "status" | "type" | undefined>}
   */
  async function findCause(url) {
    if (location.protocol === "file:") return "file";
    // A frame without an origin may not read the response.
    if (origin === "null") return undefined;
    const response = await fetch(url).catch(() => undefined);
    if (!response) return undefined;
    if (!response.ok) return "status";
    return /(java|ecma)script/i.test(response.headers.get("content-type") ?? "") ? undefined : "type";
  }

  /**
   * Shows the load failure page if `loader.js` is what failed, unless a slash in the address mends that.
   *
   * @param {Event} event
   */
  async function onError(event) {
    const script = event.target;
    if (!(script instanceof HTMLScriptElement) || script.id !== "loader") return;
    if (await lacksSlash()) return location.replace(`${origin}${location.pathname}/${location.search}${location.hash}`);
    const cause = await findCause(script.src);
    if (cause) document.body.dataset.cause = cause;
    document.body.dataset.state = "no-load";
  }

  /**
   * Handles "Try again". It reloads, because a browser remembers a failed module for as long as the document lives, and
   * because only a new `index.html` knows the files of an updated site.
   *
   * @param {Event} event
   */
  function onClick(event) {
    if (event.target instanceof Element && event.target.id === "load-again") location.reload();
  }

  reportRedirection();
  applyTheme();
  preloadModule();
  // The error events of elements do not bubble.
  addEventListener("error", onError, { capture: true });
  addEventListener("click", onClick);
  addEventListener("message", onMessage);
  addEventListener("beforeprint", onBeforePrint);
})();
