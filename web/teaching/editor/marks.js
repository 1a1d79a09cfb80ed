// Marks lines in a script: the one being played, and those with a problem.
//
// A "remark" reports a problem at a line and a column. Both count from 1, and are 0 if the problem has no such place.

import { setDiagnostics } from "@codemirror/lint";
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** @typedef {import("../../element/web.js").DraftOutcome} DraftOutcome */

/** @type {import("@codemirror/state").StateEffectType<number>} */
const setPlayedLine = StateEffect.define();
const PLAYED = Decoration.line({ class: "played", attributes: { "aria-current": "step" } });

/** Whether the user has moved the cursor since the text was loaded, if only to where it was. */
const hasMovedCursor = StateField.define({
  create: () => false,
  update: (hasMoved, transaction) => transaction.isUserEvent("select") || (hasMoved && !transaction.docChanged),
});

export const playedLine = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const line = effects.find((effect) => effect.is(setPlayedLine))?.value;
    if (line === undefined) return marks.map(changes);
    return line >= 1 && line <= newDoc.lines ? Decoration.set(PLAYED.range(newDoc.line(line).from)) : Decoration.none;
  },
  provide: (field) => [EditorView.decorations.from(field), hasMovedCursor],
});

/**
 * @param {EditorView} view
 * @param {number} line The line number, starting at 1. Zero removes the mark.
 */
export function markPlayedLine(view, line) {
  // Follow playback, but never scroll away from where the user is typing.
  const isUntouched = view.state.selection.main.head === 0 && !view.state.field(hasMovedCursor);
  const follows = (!view.hasFocus || isUntouched) && line >= 1 && line <= view.state.doc.lines;
  const scroll = follows ? [EditorView.scrollIntoView(view.state.doc.line(line).from, { yMargin: 60 })] : [];
  view.dispatch({ effects: [setPlayedLine.of(line), ...scroll] });
}

/**
 * Underlines mistakes and failed expectations.
 * @param {EditorView} view
 * @param {DraftOutcome} outcome
 */
export function markRemarks(view, { remarks, isPlayable }) {
  const severity = isPlayable ? /** @type {const} */ ("warning") : /** @type {const} */ ("error");
  const diagnostics = remarks
    .filter(({ line }) => line > 0)
    .map((remark) => ({ ...rangeOf(view, remark), severity, message: remark.message }));
  view.dispatch(setDiagnostics(view.state, diagnostics));
}

/**
 * The range of the word that a remark refers to, or else of its whole line.
 * @param {EditorView} view
 * @param {DraftOutcome["remarks"][number]} remark
 */
export function rangeOf({ state: { doc } }, { line, column }) {
  const { from, to, text } = doc.line(Math.min(line, doc.lines));
  // Columns count characters, but positions count UTF-16 units.
  const offset = [...text].slice(0, column - 1).join("").length;
  const word = column > 0 && /^\S+/.exec(text.slice(offset))?.[0];
  return word
    ? { from: from + offset, to: from + offset + word.length }
    : { from: from + Math.max(text.search(/\S/), 0), to };
}
