// The cheat sheet. `crates/raft-scenario/tests/cheat_sheet.rs` checks that the parser accepts each of its lines.

import cheatSheetTexts from "texts:cheat_sheet";

import { wordsOf } from "../../element/words.js";
import { button, html } from "../../element/dom.js";
import { INDENT, STEP } from "./language.js";
import sections from "./syntax.json";

/** @typedef {import("@codemirror/state").EditorState} EditorState */
/** @typedef {import("@codemirror/view").EditorView} EditorView */

/**
 * @param {EditorView} view Receives the lines that the user clicks.
 * @param {string} lang
 */
export function cheatSheet(view, lang) {
  const words = wordsOf(lang, cheatSheetTexts);
  return sections.flatMap(({ kind, heading, rows }) => [
    html("h3", {}, words(heading)),
    ...rows.map(({ line, translatedLine, meaning }) => {
      const text = line ?? words(translatedLine);
      return html(
        "p",
        {},
        button("", text, () => insert(view, text, kind)),
        html("span", {}, words(meaning)),
      );
    }),
  ]);
}

/**
 * @param {EditorView} view
 * @param {string} text
 * @param {string} kind Where the text belongs: in the header ("head"), inside a step ("action"), in place of the
 *   selection ("condition"), or else as a step.
 */
function insert(view, text, kind) {
  const changes = changeFor(view.state, text, kind);
  view.dispatch({
    changes,
    selection: { anchor: changes.from + changes.insert.length },
    scrollIntoView: true,
    userEvent: "input",
  });
  view.focus();
}

/** @type {(state: EditorState, text: string, kind: string) => { from: number, to: number, insert: string }} */
function changeFor(state, text, kind) {
  if (kind === "condition") {
    const { from, to } = state.selection.main;
    return { from, to, insert: text };
  }

  const indented = kind === "action" ? INDENT + text : text;
  const line = state.doc.line(lineToInsertAfter(state, kind));
  // A blank line is filled instead.
  if (!line.text.trim()) return { from: line.from, to: line.to, insert: indented };
  return { from: line.to, to: line.to, insert: `\n${indented}` };
}

/**
 * A header line goes to the end of the header, and any other line below the cursor. If the cursor is in the header,
 * such a line goes to the end of the script instead. Lines are numbered from 1.
 * @type {(state: EditorState, kind: string) => number}
 */
function lineToInsertAfter({ doc, selection }, kind) {
  const lines = doc.toJSON();
  const firstStep = lines.findIndex((line) => STEP.test(line));
  const header = firstStep < 0 ? lines : lines.slice(0, firstStep);
  if (kind === "head") {
    const lastSetting = header.findLastIndex((line) => line.trim() && !line.trim().startsWith("#"));
    return Math.max(lastSetting + 1, 1);
  }

  const cursorLine = doc.lineAt(selection.main.head).number;
  return cursorLine > header.length ? cursorLine : doc.lines;
}
