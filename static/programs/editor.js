// The editor of a program's source: CodeMirror, with the few operations that the page needs.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, insertBracket } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { StateEffect, StateField, Transaction } from "@codemirror/state";
import { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { completeProgram } from "./completion.js";
import { theme } from "./theme.js";

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const setMark = StateEffect.define();
const lineMark = Decoration.line({ class: "cm-marked-line" });
const markField = StateField.define({
  create: () => Decoration.none,
  update: (mark, { effects, changes }) => effects.find((effect) => effect.is(setMark))?.value ?? mark.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** Replaces a selection by typed text. Chromium would do that with inline styles, which the content policy reports as errors. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    const { state } = view;
    if (inputType !== "insertText" || !data || state.selection.main.empty) return false;
    const typed = state.update(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    view.dispatch(insertBracket(state, data) ?? typed);
    return true;
  },
});

const extensions = [
  javascriptLanguage,
  theme,
  markField,
  typeOverSelection,
  lintGutter(),
  lineNumbers(),
  history(),
  highlightSpecialChars(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  autocompletion({ override: [completeProgram], icons: false }),
  // Tab does not indent: unless it accepts a completion, it moves the focus.
  keymap.of([{ key: "Tab", run: acceptCompletion }, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
  EditorView.lineWrapping,
  EditorView.contentAttributes.of({ "aria-label": "Source of the program", tabindex: "0" }),
];

/** An editor. Lines count from 1, and one out of range stands for the nearest. */
export class Editor {
  #view;

  /**
   * @param {HTMLElement} parent The editor fills its shadow root. Only there does CodeMirror add styles in a way that the
   *   content policy allows.
   * @param {string} text
   * @param {(text: string) => void} onChange Called after each edit by the user.
   * @param {() => void} onTest Called for Ctrl-Enter, or Command-Enter on a Mac.
   */
  constructor(parent, text, onChange, onTest) {
    const root = parent.shadowRoot ?? parent.attachShadow({ mode: "open" });
    const test = () => {
      onTest();
      return true;
    };
    const listener = EditorView.updateListener.of(({ transactions, state }) => {
      if (transactions.some((own) => own.docChanged && !own.annotation(Transaction.remote))) onChange(state.doc.toString());
    });
    const callbacks = [keymap.of([{ key: "Mod-Enter", run: test }]), listener];
    this.#view = new EditorView({ doc: text, root, parent: root, extensions: [callbacks, extensions] });
    // Outside the shadow root, the page's shortcuts cannot tell that a key was typed into a text.
    for (const type of ["keydown", "keyup"]) this.#view.dom.addEventListener(type, (event) => event.stopPropagation());
  }

  /**
   * Replaces the text, as one step that can be undone.
   *
   * @param {string} text
   */
  setText(text) {
    const { state } = this.#view;
    const insert = state.toText(text);
    if (insert.eq(state.doc)) return;
    const annotations = [Transaction.remote.of(true), isolateHistory.of("full")];
    this.#view.dispatch({ changes: { from: 0, to: state.doc.length, insert }, annotations });
  }

  /**
   * Shows an error at a line, or none for 0.
   *
   * @param {number} line
   * @param {string} message
   */
  setError(line, message) {
    const { to, text } = this.#line(line);
    const from = to - text.trimStart().length;
    this.#view.dispatch(setDiagnostics(this.#view.state, line ? [{ from, to, severity: "error", message }] : []));
  }

  /**
   * Highlights a line, or none for 0. Scrolls to it unless the editor has the focus.
   *
   * @param {number} line
   */
  markLine(line) {
    const view = this.#view;
    const { from } = this.#line(line);
    view.dispatch({ effects: setMark.of(Decoration.set(line ? [lineMark.range(from)] : [])) });
    if (!line || view.root.activeElement) return;
    // CodeMirror's `scrollIntoView` would scroll the page too.
    view.requestMeasure({
      key: markField,
      read: () => view.lineBlockAt(this.#line(line).from),
      write({ top, bottom }, { scrollDOM, defaultLineHeight }) {
        const { scrollTop, clientHeight } = scrollDOM;
        if (top < scrollTop || bottom + defaultLineHeight > scrollTop + clientHeight) scrollDOM.scrollTop = top - clientHeight / 3;
      },
    });
  }

  /**
   * Puts the cursor and the focus at a line's first word. For 0 the cursor stays.
   *
   * @param {number} line
   */
  goToLine(line) {
    this.#view.focus();
    if (!line) return;
    const { to, text } = this.#line(line);
    const anchor = to - text.trimStart().length;
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
  }

  /** @param {number} number */
  #line(number) {
    const { doc } = this.#view.state;
    return doc.line(Math.max(1, Math.min(number, doc.lines)));
  }
}
