// Breakpoints in the editor's margin. They move with their lines when the text is edited.

import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { GutterMarker, gutterLineClass, keymap, lineNumbers } from "@codemirror/view";

/** @import { EditorState } from "@codemirror/state" */
/** @import { EditorView } from "@codemirror/view" */

const marker = new (class extends GutterMarker {
  elementClass = "cm-breakpoint";
})();

/** @type {import("@codemirror/state").StateEffectType<number>} Toggles the breakpoint of the line with the given number. */
const toggle = StateEffect.define();

/** @type {StateField<RangeSet<GutterMarker>>} A marker at the start of each line with a breakpoint. */
export const breakpointField = StateField.define({
  create: () => RangeSet.empty,
  update(markers, { changes, effects, state, docChanged }) {
    const toggled = effects.find((effect) => effect.is(toggle))?.value;
    if (!docChanged && toggled === undefined) return markers;
    const lines = linesOf(markers.map(changes), state);
    if (toggled !== undefined && !lines.delete(toggled)) lines.add(toggled);
    return RangeSet.of([...lines].map((line) => marker.range(state.doc.line(line).from)), true);
  },
  provide: (field) => gutterLineClass.from(field),
});

/** The line numbers, in which a click toggles a breakpoint, and the key F9, which does so at the cursor. */
export const breakpoints = [
  breakpointField,
  lineNumbers({ domEventHandlers: { click: (view, { from }) => toggleAt(view, from) } }),
  keymap.of([{ key: "F9", run: (view) => toggleAt(view, view.state.selection.main.head) }]),
];

/**
 * Returns the numbers of the lines that have markers.
 *
 * @param {RangeSet<GutterMarker>} markers
 * @param {EditorState} state
 */
export function linesOf(markers, { doc }) {
  /** @type {Set<number>} */
  const lines = new Set();
  markers.between(0, doc.length, (from) => void lines.add(doc.lineAt(from).number));
  return lines;
}

/**
 * @param {EditorView} view
 * @param {number} position
 */
function toggleAt(view, position) {
  view.dispatch({ effects: toggle.of(view.state.doc.lineAt(position).number) });
  return true;
}
