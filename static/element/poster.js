// Defines `<quorum-playground-poster>`, which a `<quorum-playground>` shows until its frame is ready. Its attributes are
// `scenario` (a system, or `SYSTEM/SCENARIO`), `exact` (the run is that scenario) and `heading`. Its children stand at the bottom.

/**
 * A scenario's poster. Rows are indices of `nodes`, and columns are steps from 0 to `steps`.
 *
 * @typedef {object} Poster
 * @property {string} id
 * @property {string} title
 * @property {string} caption
 * @property {string[]} nodes
 * @property {number} steps
 * @property {[from: number, to: number, start: number, end: number, kind: number, isLost: number][]} messages
 * @property {[row: number, start: number, end: number][]} crashes
 */

/**
 * The content of a file in `posters/`.
 *
 * @typedef {{ title: string, question: string, kinds: [name: string, tone: string][], scenarios: Poster[] }} System
 */

(function () {
  const TAG = "quorum-playground-poster";
  const script = document.currentScript;
  if (!(script instanceof HTMLScriptElement) || customElements.get(TAG)) return;
  const folder = new URL("posters/", script.src);

  // A test compares the colours with `styles/tokens.css`.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host {
      --surface-0: light-dark(#f7f6f2, #141618);
      --ink-1: light-dark(#1b1d20, #eceded);
      --ink-2: light-dark(#44484e, #bfc4c9);
      --edge: light-dark(#83878c, #7b828a);
      --accent: light-dark(#5a3fd0, #b3a5ff);
      --on-accent: light-dark(#ffffff, #17131f);
      --danger: light-dark(#bf1722, #ff7168);
      --tone-a: light-dark(#0072b2, #56b4e9);
      --tone-b: light-dark(#b35f00, #e69f00);
      --tone-c: light-dark(#008060, #2fbd92);
      --tone-d: light-dark(#b0508a, #e091bd);
      --tone-e: light-dark(#66727e, #97a4b1);
      display: flex; flex-direction: column; gap: 8px; background: var(--surface-0); color: var(--ink-2);
    }
    p { margin: 0; max-width: 70ch; }
    .title { color: var(--ink-1); font-size: 20px; font-weight: 600; line-height: 1.25; }
    .legend { display: flex; flex-wrap: wrap; gap: 0 16px; max-width: none; font-size: 13px; }
    .legend span::before { content: "→ "; color: var(--tone); font-weight: 700; }
    svg { flex: 1 1 0; min-height: 0; width: 100%; overflow: visible; }
    text { fill: var(--ink-1); font-size: 13px; dominant-baseline: central; }
    path { fill: none; stroke: var(--tone, var(--edge)); stroke-width: 1.6; stroke-linejoin: round; }
    .lane { stroke-width: 1; }
    .gap { stroke: var(--surface-0); stroke-width: 3; stroke-dasharray: 4; }
    .a { --tone: var(--tone-a); } .b { --tone: var(--tone-b); } .c { --tone: var(--tone-c); }
    .d { --tone: var(--tone-d); } .e { --tone: var(--tone-e); } .lost { --tone: var(--danger); }
  `);

  /** @type {Map<string, Promise<System | undefined>>} */
  const systems = new Map();

  /**
   * Loads a system's posters once. Resolves to nothing if there is no such system.
   *
   * @param {string} slug
   */
  function loadSystem(slug) {
    if (!/^[a-z0-9-]{1,64}$/.test(slug)) return undefined;
    if (!systems.has(slug)) {
      const data = Object.assign(document.createElement("script"), { src: new URL(`${slug}.js`, folder).href, charset: "utf-8" });
      systems.set(slug, new Promise((resolve) => {
        data.addEventListener("posters", (event) => resolve(/** @type {CustomEvent<System>} */ (event).detail));
        data.addEventListener("error", () => resolve(undefined));
      }));
      document.head.append(data);
    }
    return systems.get(slug);
  }

  /**
   * @param {string} tag
   * @param {string} className
   * @param {(string | Node)[]} children
   */
  function html(tag, className, ...children) {
    const element = Object.assign(document.createElement(tag), { className });
    element.append(...children);
    return element;
  }

  /**
   * @param {string} tag
   * @param {Record<string, string | number>} attributes
   * @param {string} [text]
   */
  function svg(tag, attributes, text = "") {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
    element.textContent = text;
    return element;
  }

  /**
   * Returns the shapes of a poster's space-time diagram, in CSS pixels.
   *
   * @param {System} system
   * @param {Poster} poster
   * @param {{ width: number, height: number }} size
   */
  function diagram(system, { nodes, steps, messages, crashes }, { width, height }) {
    const left = 12 + 8 * Math.max(...nodes.map((name) => name.length));
    const x = (/** @type {number} */ step) => left + 8 + ((width - left - 16) * step) / Math.max(steps, 1);
    const y = (/** @type {number} */ row) => (height * (row + 0.5)) / nodes.length;
    const rows = nodes.flatMap((name, row) => [
      svg("text", { x: 0, y: y(row) }, name),
      svg("path", { class: "lane", d: `M${left} ${y(row)}H${width}` }),
    ]);
    const gaps = crashes.map(([row, start, end]) => svg("path", { class: "gap", d: `M${x(start)} ${y(row)}H${x(end)}` }));
    const arrows = messages.flatMap(([from, to, start, end, kind, isLost]) => {
      // A lost message stops short of its receiver.
      const [dx = 0, dy = 0] = [x(end) - x(start), y(to) - y(from)].map((length) => length * (isLost ? 0.85 : 1));
      const tip = `M${x(start) + dx} ${y(from) + dy}`;
      const barb = (/** @type {number} */ turn) => {
        const angle = Math.atan2(dy, dx) + turn;
        return `${tip}l${-9 * Math.cos(angle)} ${-9 * Math.sin(angle)}`;
      };
      const tone = system.kinds[kind]?.[1] ?? "e";
      const ending = isLost ? { class: "lost", d: `${tip}m-4 -4l8 8m0 -8l-8 8` } : { class: tone, d: barb(0.35) + barb(-0.35) };
      return [svg("path", { class: tone, d: `M${x(start)} ${y(from)}l${dx} ${dy}` }), svg("path", ending)];
    });
    return [...rows, ...gaps, ...arrows];
  }

  /**
   * Returns the legend of a poster's diagram.
   *
   * @param {System} system
   * @param {Poster} poster
   * @param {boolean} isExact
   */
  function legend(system, { title, nodes, messages, crashes }, isExact) {
    const kinds = system.kinds.filter((_, kind) => messages.some((message) => message[4] === kind));
    const notes = [
      // Of a large cluster, a poster has only ten nodes.
      isExact ? `The first messages${nodes.length < 10 ? "" : " between these nodes"}` : `An example: “${title}”`,
      ...(messages.some((message) => message[5]) ? ["× lost"] : []),
      ...(crashes.some(([, start, end]) => start < end) ? ["dashed: crashed"] : []),
    ];
    return html("p", "legend", `${notes.join(" · ")}`, ...kinds.map(([name, tone]) => html("span", tone, name)));
  }

  class PosterElement extends HTMLElement {
    static observedAttributes = ["scenario", "exact", "heading"];
    #root = this.attachShadow({ mode: "open" });
    #picture = svg("svg", { "aria-hidden": "true" });
    /** @type {(size: DOMRectReadOnly) => Element[]} */
    #draw = () => [];
    #resizing = new ResizeObserver(() => this.#redraw());

    connectedCallback() {
      this.#root.adoptedStyleSheets = [sheet];
      this.#resizing.observe(this);
      void this.#render();
    }

    disconnectedCallback() {
      this.#resizing.disconnect();
    }

    attributeChangedCallback() {
      void this.#render();
    }

    #redraw() {
      // Unlike the bounding box, this size ignores the transform with which a deck scales its slides.
      this.#picture.replaceChildren(...this.#draw(new DOMRect(0, 0, this.#picture.clientWidth, this.#picture.clientHeight)));
    }

    async #render() {
      const address = this.getAttribute("scenario") ?? "";
      const [slug = "", id] = address.split("/");
      const system = await loadSystem(slug);
      if (address !== (this.getAttribute("scenario") ?? "")) return;
      const named = system?.scenarios.find((scenario) => scenario.id === id || !id);
      const exact = this.hasAttribute("exact") ? named : undefined;
      const poster = named ?? system?.scenarios[0];
      const title = this.getAttribute("heading") || [system?.title ?? "Quorum Playground", exact?.title].filter(Boolean).join(" · ");
      const hasPicture = system && poster?.messages.length;
      this.#draw = (size) => (hasPicture ? diagram(system, poster, size) : []);
      this.#root.replaceChildren(
        html("p", "title", title),
        html("p", "caption", exact?.caption ?? system?.question ?? ""),
        this.#picture,
        hasPicture ? legend(system, poster, Boolean(exact)) : "",
        document.createElement("slot"),
      );
      this.#redraw();
    }
  }

  customElements.define(TAG, PosterElement);
})();
