// The element: its placeholder, its attributes and methods, and the life of its frame.

import { Connection } from "./connection.js";
import { defineMethodAndAttribute, isLight, skipDeck } from "./host.js";
import { loadSourceReader, site } from "./site.js";
import { WIDE_FROM_PX, reservedHeights, sheet } from "./styles.js";

/** @typedef {import("./connection.js").Message} Message */
/** @typedef {import("./connection.js").Call} Call */
/** @typedef {import("../element/source.js").SourceReader} SourceReader */

const PARAMETERS = ["controls", "panel", "autoplay", "speed", "theme", "step", "links", "question", "goal", "since", "task", "student", "label"];
const darkSystem = matchMedia("(prefers-color-scheme: dark)");
const HEIGHT_MAX_PX = 2000;
/** After this time a frame that is not ready is uncovered: it shows its progress, or why it cannot start. */
const UNCOVER_MS = 15_000;
/** After this time the calls that wait for such a frame are rejected. */
const GIVE_UP_MS = 120_000;

/** @type {Set<Playground>} */
const elements = new Set();

export class Playground extends HTMLElement {
  static observedAttributes = ["scenario", "link", "lesson", "exercise", "practise", "load", "height", ...PARAMETERS];

  #box = Object.assign(document.createElement("div"), { className: "box", tabIndex: -1 });
  #placeholder = Object.assign(document.createElement("div"), { className: "placeholder" });
  #title = Object.assign(document.createElement("p"), { className: "title" });
  /** @type {HTMLElement | undefined} */
  #picture;
  #sizeSheet = new CSSStyleSheet();
  /** @type {Connection | undefined} */
  #connection;
  /** @type {Awaited<ReturnType<SourceReader>> | undefined} */
  #source;
  /** @type {Call[]} */
  #calls = [];
  /** @type {Error | undefined} */
  #failure;
  /** @type {ReturnType<typeof setTimeout>[]} */
  #timers = [];
  /** Counts the restarts, so that the work of an earlier start can stop. */
  #generation = 0;
  /** The height that the frame has asked for, less the reserved height. */
  #excessPx = 0;
  #is = { near: false, visible: false, clicked: false, ready: false, playing: false, suspended: false, onSlide: false };

  #nearness = new IntersectionObserver((entries) => {
    this.#is.near = Boolean(entries.at(-1)?.isIntersecting);
    this.#startIfWanted();
  }, { rootMargin: "200px" });
  #visibility = new IntersectionObserver((entries) => {
    this.#is.visible = Boolean(entries.at(-1)?.isIntersecting);
    this.#followVisibility();
    this.#followTheme();
  });
  #content = new MutationObserver(() => void this.#restart());

  constructor() {
    super();
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet, this.#sizeSheet];
    root.append(this.#box);
    this.#box.append(this.#placeholder);
    this.#box.addEventListener("transitionend", () => this.#followTheme());
    defineMethodAndAttribute(this, "step", () => this.#run({ type: "step" }));
    defineMethodAndAttribute(this, "load", this.load);
  }

  connectedCallback() {
    elements.add(this);
    this.#nearness.observe(this);
    this.#visibility.observe(this);
    this.#content.observe(this, { childList: true, characterData: true, subtree: true });
    void this.#restart();
  }

  disconnectedCallback() {
    elements.delete(this);
    for (const observer of [this.#nearness, this.#visibility, this.#content]) observer.disconnect();
    this.#stop();
    this.#rejectCalls(new DOMException("The figure was removed.", "AbortError"));
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} value
   */
  attributeChangedCallback(name, before, value) {
    if (before === value || !elements.has(this)) return;
    if (name === "height") this.#resize();
    else if (name === "step" && value && this.#is.ready) this.seek(Number(value)).catch(() => undefined);
    else void this.#restart();
  }

  play = () => this.#run({ type: "play" });
  pause = () => this.#run({ type: "pause" });
  back = () => this.#run({ type: "back" });
  reset = () => this.#run({ type: "reset" });
  seek = (/** @type {number} */ step) => this.#run({ type: "seek", step: Number(step) });
  command = (/** @type {string} */ text) => this.#run({ type: "command", text: String(text) });
  next = async () => Boolean((await this.#call({ type: "next" })).ok);
  previous = async () => Boolean((await this.#call({ type: "previous" })).ok);
  getState = async () => (await this.#call({ type: "getState" })).state;

  /** @param {string | { text: string } | { lesson: string }} source A link, a run text, or a lesson's Markdown. */
  async load(source) {
    if (typeof source === "string") return this.#run({ type: "load", link: source });
    if ("lesson" in source) return this.#run({ type: "loadLesson", text: String(source.lesson), address: document.baseURI });
    return this.#run({ type: "loadText", text: String(source.text) });
  }

  /** @param {Message} command */
  async #run(command) {
    await this.#call(command);
  }

  /**
   * @param {Message} command
   * @returns {Promise<Message>}
   */
  #call(command) {
    return new Promise((resolve, reject) => {
      if (this.#failure) return reject(this.#failure);
      this.#calls.push({ command, resolve, reject });
      this.#startIfWanted();
      this.#sendNext();
    });
  }

  #sendNext() {
    const call = this.#is.ready && !this.#connection?.isBusy && this.#calls.shift();
    if (!call) return;
    if (call.command.type !== "getState") this.#is.suspended = false;
    this.#connection?.send(call);
  }

  /** @param {Error} error */
  #rejectCalls(error) {
    for (const call of this.#calls.splice(0)) call.reject(error);
  }

  #stop() {
    this.#generation += 1;
    this.#timers.splice(0).forEach(clearTimeout);
    this.#connection?.close();
    this.#connection = this.#source = this.#failure = this.#picture = undefined;
    Object.assign(this.#is, { ready: false, playing: false, suspended: false, onSlide: false });
  }

  /** Shows the placeholder of the current attributes and content, and loads the frame when it is wanted. */
  async #restart() {
    this.#stop();
    this.#resize();
    const generation = this.#generation;
    // Several attributes may change at once.
    await undefined;
    if (generation !== this.#generation) return;
    const source = await loadSourceReader().then((read) => read(this, site.page)).catch((/** @type {Error} */ error) => error);
    if (generation !== this.#generation) return;
    this.#title.textContent = source instanceof Error ? this.getAttribute("label") || "Quorum Playground" : source.title;
    this.#followTheme();
    if (source instanceof Error) {
      this.#fail(source);
      return this.#emit("error", { text: source.message });
    }
    this.#source = source;
    this.#showPicture(source.pictures);
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Run" });
    button.addEventListener("click", () => {
      this.#is.clicked = true;
      this.#box.focus({ preventScroll: true });
      this.#startIfWanted();
    });
    this.#showPlaceholder(this.getAttribute("load") === "click" ? button : document.createElement("p"));
    this.#startIfWanted();
  }

  /**
   * Puts the first of these pictures that loads into the placeholder.
   *
   * @param {import("../element/source.js").Picture[]} pictures
   */
  #showPicture([first, ...others]) {
    if (!first) return;
    const image = Object.assign(document.createElement("img"), { src: first.src, alt: first.alt });
    const generation = this.#generation;
    image.addEventListener("load", () => {
      if (generation !== this.#generation) return;
      this.#picture = document.createElement("figure");
      this.#picture.append(Object.assign(document.createElement("figcaption"), { textContent: first.caption }), image);
      this.#placeholder.prepend(this.#picture);
    });
    image.addEventListener("error", () => generation === this.#generation && this.#showPicture(others));
  }

  /** @param {Node[]} footer */
  #showPlaceholder(...footer) {
    const exercise = this.#source?.exercise;
    const text = exercise ? [Object.assign(document.createElement("pre"), { className: "exercise", textContent: exercise })] : [];
    this.#placeholder.replaceChildren(...(this.#picture ? [this.#picture] : []), this.#title, ...text, ...footer);
    this.#placeholder.hidden = false;
  }

  /**
   * Returns an attribute as the value of its query parameter. Vue writes a boolean as a word.
   *
   * @param {string} name
   */
  #parameter(name) {
    const value = this.getAttribute(name) || "1";
    return ["autoplay", "links"].includes(name) ? value.replace(/^true$/, "1").replace(/^false$/, "0") : value;
  }

  #startIfWanted() {
    const isWanted = this.getAttribute("load") === "click" ? this.#is.clicked : this.#is.near || this.#calls.length;
    if (!isWanted || !this.#source || this.#connection || this.#failure) return;
    const { fragment = "", text } = this.#source;
    const query = new URLSearchParams([["embed", "1"], ...(this.#source.query ?? [])]);
    for (const name of PARAMETERS.filter((parameter) => this.hasAttribute(parameter))) query.set(name, this.#parameter(name));
    if (!this.getAttribute("label")) query.delete("label");
    if (!query.has("theme")) query.set("theme", this.#pageTheme());
    // These two are meant for the text's run, which opens later.
    if (text) query.delete("step");
    if (text && query.get("autoplay") === "1") query.delete("autoplay");
    this.#connection = new Connection((message) => this.#onMessage(message));
    const title = this.#title.textContent;
    this.#box.prepend(Object.assign(this.#connection.frame, { src: `${site.page}?${query}#${fragment}`, title, inert: true }));
    this.#showPlaceholder(Object.assign(document.createElement("p"), { role: "status", textContent: "Loading the simulator…" }));
    const giveUp = () => {
      this.#failure = new Error("The simulator has not loaded.");
      this.#rejectCalls(this.#failure);
      this.#emit("error", { text: this.#failure.message });
    };
    this.#timers = [setTimeout(() => this.#uncover(), UNCOVER_MS), setTimeout(giveUp, GIVE_UP_MS)];
  }

  #uncover() {
    this.#placeholder.hidden = true;
    this.#connection?.frame.removeAttribute("inert");
  }

  /** Opens the source's text, if it has one, in a frame that has just started. */
  async #open() {
    const connection = this.#connection;
    const { text, isLesson, address } = this.#source ?? {};
    const send = (/** @type {Message} */ command) => new Promise((resolve, reject) => connection?.send({ command, resolve, reject }));
    this.#timers.splice(0).forEach(clearTimeout);
    this.#failure = undefined;
    this.#is.ready = false;
    try {
      if (text) await send({ type: isLesson ? "loadLesson" : "loadText", text, address });
      if (text && this.hasAttribute("step")) await send({ type: "seek", step: Number(this.getAttribute("step")) });
      const autoplays = this.hasAttribute("autoplay") && this.#parameter("autoplay") === "1";
      if (text && autoplays && !matchMedia("(prefers-reduced-motion: reduce)").matches) await send({ type: "play" });
    } catch (error) {
      if (connection === this.#connection) this.#fail(/** @type {Error} */ (error), text);
      return;
    }
    if (connection !== this.#connection) return;
    this.#is.ready = true;
    this.#followTheme();
    this.#uncover();
    this.#resize();
    if (this.shadowRoot?.activeElement === this.#box) connection?.frame.focus();
    this.#emit("ready", {});
    this.#followSlide();
    this.#sendNext();
  }

  /**
   * Shows an error in place of the run, with the line of `text` that it is about. Any other error may be a failed download or
   * worker, so it gets a button to try again.
   *
   * @param {Error & { line?: number, column?: number }} error
   * @param {string} [text]
   */
  #fail(error, text = "") {
    this.#stop();
    this.#failure = error;
    this.#rejectCalls(error);
    const { line = 0, column = 1, message } = error;
    const start = Math.max(0, column - 30);
    const quoted = text.split(/\r?\n/)[line - 1]?.replaceAll("\t", " ").slice(start, start + 120);
    // Vue and JSX join the lines of an element's text.
    const hint = quoted && !text.includes("\n") ? "\nIf line breaks were lost, put the text in a <pre> (in JSX, a string)." : "";
    const sentence = message.charAt(0).toUpperCase() + message.slice(1) + hint;
    const retry = Object.assign(document.createElement("button"), { type: "button", textContent: "Try again" });
    retry.addEventListener("click", () => {
      this.#box.focus({ preventScroll: true });
      void this.#restart();
    });
    this.#showPlaceholder(
      Object.assign(document.createElement("p"), { role: "alert", textContent: sentence }),
      Object.assign(document.createElement("pre"), { textContent: quoted ? `${quoted}\n${"^".padStart(column - start)}` : "" }),
      ...(line ? [] : [retry]),
    );
  }

  /** @param {Message} message */
  #onMessage(message) {
    const detail = Object.fromEntries(Object.entries(message).filter(([name]) => !["source", "v", "type"].includes(name)));
    if (message.type === "ready") void this.#open();
    // A frame that cannot start has its own button to try again.
    if (message.type === "error" && this.#timers.length) this.#uncover();
    if (message.type === "redirected") this.#loadFromFolder();
    if (message.type === "reply") this.#sendNext();
    // With the focus on the box, Tab goes on from here.
    const mayFocus = document.activeElement === this || document.activeElement === document.body;
    if (message.type === "release" && mayFocus) this.#box.focus({ preventScroll: true });
    if (message.type === "resize") {
      const [wide, narrow] = reservedHeights(this);
      const reserved = this.clientWidth < WIDE_FROM_PX ? narrow : wide;
      this.#excessPx = Math.min(Number(message.height) || reserved, HEIGHT_MAX_PX) - reserved;
      if (this.#is.ready) this.#resize();
    }
    if (message.type === "state") {
      this.#is.playing = Boolean(message.playing);
      this.#followVisibility();
    }
    if (["result", "error"].includes(message.type) || (message.type === "state" && this.#is.ready)) this.#emit(message.type, detail);
  }

  /** Starts again at the folder's address, because the server has redirected `index.html` and dropped the query. */
  #loadFromFolder() {
    site.page = new URL(".", site.page);
    if (!this.#connection?.frame.src.startsWith(`${site.page}?`)) void this.#restart();
  }

  /**
   * @param {string} type
   * @param {object} detail
   */
  #emit(type, detail) {
    // A deck has a `ready` event of its own.
    const slides = type === "ready" ? this.closest(".reveal > *") : null;
    slides?.addEventListener(type, skipDeck);
    // An `error` that reached the window would be taken for an uncaught exception.
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: type !== "error" }));
    slides?.removeEventListener(type, skipDeck);
  }

  #resize() {
    const fixed = Number(this.getAttribute("height"));
    const [wide, narrow] = reservedHeights(this).map((height) => (fixed > 0 ? fixed : height + this.#excessPx));
    const rules = [`.box { height: ${wide}px; }`, `@container (width < ${WIDE_FROM_PX}px) { .box { height: ${narrow}px; } }`];
    // A slide does not scroll. This leaves room for a heading on a slide of the default size.
    if (this.closest(".reveal .slides") && !this.hasAttribute("height")) rules.push(":host { max-height: 560px; }");
    this.#sizeSheet.replaceSync(rules.join(" "));
  }

  /** Returns the theme that matches the text around the element. It is `auto` if the reader's system has the same colours. */
  #pageTheme() {
    const isDark = isLight(getComputedStyle(this).color);
    if (isDark === darkSystem.matches) return "auto";
    return isDark ? "dark" : "light";
  }

  #followTheme() {
    const theme = this.getAttribute("theme") ?? this.#pageTheme();
    this.#box.classList.toggle("dark", theme === "dark" || (theme === "auto" && darkSystem.matches));
    if (this.#is.ready && !this.hasAttribute("theme")) this.#connection?.post(`theme:${theme}`);
  }

  /** Pauses a run that plays off screen, and resumes it when it is back. */
  #followVisibility() {
    const is = this.#is;
    if (is.visible ? !is.suspended : !is.playing) return;
    is.suspended = !is.visible;
    this.#connection?.post({ type: is.visible ? "play" : "pause" });
  }

  /** Tells the frame when its slide of a reveal.js deck is shown or left. The deck cannot see into the shadow root. */
  #followSlide() {
    const onSlide = Boolean(this.closest(".reveal section.present")) && !this.closest(".reveal section:is(.past, .future)");
    if (!this.#is.ready || onSlide === this.#is.onSlide) return;
    Object.assign(this.#is, { onSlide, suspended: false });
    this.#connection?.post(onSlide ? "slide:start" : "slide:stop");
  }

  /**
   * Lets the figures of the current slide take a press of a presenter's clicker. If none can move, the deck gets it.
   *
   * @param {KeyboardEvent} event
   */
  static async #onKeyDown(event) {
    const { key, keyCode, target } = event;
    const hasModifier = event.shiftKey || event.ctrlKey || event.altKey || event.metaKey;
    if (!["PageDown", "PageUp"].includes(key) || hasModifier || !event.isTrusted) return;
    if (target instanceof HTMLElement && (target.isContentEditable || target.matches("input, textarea, select"))) return;
    const isHidden = (/** @type {Playground} */ figure) => figure.closest(".fragment:not(.visible), .reveal:is(.overview, .paused)");
    const figures = [...elements].filter((figure) => figure.#is.onSlide && figure.#is.visible && !isHidden(figure));
    if (!figures.length) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    for (const figure of key === "PageDown" ? figures : figures.reverse()) {
      if (await (key === "PageDown" ? figure.next() : figure.previous()).catch(() => false)) return;
    }
    target?.dispatchEvent(new KeyboardEvent("keydown", { key, keyCode, bubbles: true, cancelable: true }));
  }

  /** Lets all elements follow the reader's colours and a slide deck. Call it once. */
  static followPage() {
    darkSystem.addEventListener("change", () => elements.forEach((figure) => figure.#followTheme()));
    addEventListener("keydown", Playground.#onKeyDown, { capture: true });
    for (const type of ["ready", "slidechanged"]) addEventListener(type, () => elements.forEach((figure) => figure.#followSlide()));
  }
}
