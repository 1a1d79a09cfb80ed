// The cheat sheet. `crates/raft-scenario/tests/cheat_sheet.rs` checks that the parser accepts each of its lines.

import { button, html } from "../../experiments/dom.js";
import { INDENT, STEP } from "./language.js";
import sheet from "./syntax.txt";

/** @typedef {import("@codemirror/view").EditorView} EditorView */

/**
 * @param {EditorView} view Receives the lines that the user clicks.
 * @param {boolean} isChinese
 */
export function cheatSheet(view, isChinese) {
  let kind = "";
  const rows = sheet.split(/\r?\n/).filter((row) => row && !row.startsWith("#"));
  return rows.map((row) => {
    const [code, english, chinese] = row.split(" :: ");
    const meaning = isChinese ? chinese : english;
    if (code.startsWith("[")) {
      kind = code.slice(1, -1);
      return html("h3", {}, meaning);
    }
    const [line, ofKind] = [String(code.split(" // ").at(isChinese ? -1 : 0)), kind];
    return html("p", {}, button("", line, () => insert(view, line, ofKind)), html("span", {}, meaning));
  });
}

/**
 * @param {EditorView} view
 * @param {string} text
 * @param {string} kind
 */
function insert(view, text, kind) {
  const { from, to } = view.state.selection.main;
  const changes = kind === "condition" ? { from, to, insert: text } : newLine(view.state, kind === "action" ? INDENT + text : text, kind === "head");
  view.dispatch({ changes, selection: { anchor: changes.from + changes.insert.length }, scrollIntoView: true, userEvent: "input" });
  view.focus();
}

/**
 * Adds a header line to the end of the header, and any other line below the cursor. If the cursor is in the header,
 * such a line goes to the end of the script instead.
 * @param {import("@codemirror/state").EditorState} state
 * @param {string} text
 * @param {boolean} isForHead
 */
function newLine({ doc, selection }, text, isForHead) {
  const lines = doc.toJSON();
  const firstStep = lines.findIndex((line) => STEP.test(line));
  const head = firstStep < 0 ? lines : lines.slice(0, firstStep);
  const current = doc.lineAt(selection.main.head).number;
  const inScript = current > head.length ? current : doc.lines;
  const inHead = Math.max(head.findLastIndex((line) => /^\s*[^#\s]/.test(line)) + 1, 1);
  const { from, to, text: above } = doc.line(isForHead ? inHead : inScript);
  return above.trim() ? { from: to, to, insert: `\n${text}` } : { from, to, insert: text };
}
