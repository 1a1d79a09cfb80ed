// The form fields of the dialog that grades a class's solutions: the assigned homework, the encoding of a dropped file,
// the columns that identify a student and the export's separator.

import { html } from "../../experiments/dom.js";
import { storedDrafts, titleOf } from "../editor/drafts.js";
import { columnsOf } from "./columns.js";
import { SEPARATORS } from "./export.js";
import { columnNames } from "./report.js";

/** @typedef {import("../../element/words.js").Words} Words */

/** The encodings that spreadsheets use, depending on the system's language. */
const ENCODINGS = [
  "GBK",
  "Big5",
  "Shift_JIS",
  "EUC-KR",
  "windows-874",
  ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map((digit) => `windows-125${digit}`),
  "macintosh",
];

/** A scenario with a goal is a puzzle. */
const GOAL_HEADING = /^(goal|目标)\s*[:：]/im;

/**
 * A menu of the teacher's own puzzles and the built-in ones.
 * @param {import("../../element/web.js").Grader} grader
 * @param {string} lang
 * @param {Words} words
 * @param {(source: string) => Promise<string>} homeworkLink
 * @param {(link: string) => void} onPick
 */
export function homeworkMenu(grader, lang, words, homeworkLink, onPick) {
  const drafts = storedDrafts().filter(({ playable }) => GOAL_HEADING.test(playable));
  const own = drafts.map((draft) => ({
    title: titleOf(draft, lang.startsWith("zh")),
    link: () => homeworkLink(draft.playable),
  }));
  const builtIn = grader.puzzles().map(([id, title]) => ({ title, link: async () => `#puzzle=${id}` }));

  const menu = html(
    "select",
    { "aria-label": words("pick") },
    html("option", {}, words("pick")),
    ...optionGroup(words("own"), own),
    ...optionGroup(words("built_in"), builtIn),
  );
  menu.addEventListener("change", async () => {
    // The first option is only the prompt.
    const puzzle = [...own, ...builtIn][menu.selectedIndex - 1];
    onPick(puzzle ? await puzzle.link() : "");
  });
  return menu;
}

/**
 * An `<optgroup>` for the puzzles, or nothing if there are none.
 * @type {(label: string, puzzles: { title: string }[]) => HTMLElement[]}
 */
function optionGroup(label, puzzles) {
  if (puzzles.length === 0) return [];
  const options = puzzles.map(({ title }) => html("option", {}, title));
  return [html("optgroup", { label }, ...options)];
}

/**
 * Says that a file's encoding was guessed, and offers the alternatives.
 * @param {{ bytes: Uint8Array, encoding: string }} file
 * @param {Words} words
 * @param {(text: string) => void} onDecoded
 */
export function encodingMenu({ bytes, encoding }, words, onDecoded) {
  const menu = html("select", {}, ...[...new Set([encoding, ...ENCODINGS])].map((label) => html("option", {}, label)));
  menu.addEventListener("change", () => onDecoded(new TextDecoder(menu.value).decode(bytes)));
  return html("label", {}, words("guessed_encoding"), " ", menu);
}

/**
 * A checkbox for each column that could identify a student.
 * @param {import("./list.js").List} list
 * @param {number[]} checked
 * @param {Words} words
 * @param {(columns: number[]) => void} onChange
 */
export function identifyingBoxes(list, checked, words, onChange) {
  const names = columnNames(list, words);
  const boxes = columnsOf(list.kinds, "id", "email", "name", "group", "time", "other").map((column) => {
    return { column, input: Object.assign(html("input", { type: "checkbox" }), { checked: checked.includes(column) }) };
  });
  const rule = words(list.isChat ? "chat_rule" : "table_rule");
  const hintFor = (/** @type {number[]} */ columns) => (columns.length > 0 ? rule : words("none_identifying"));
  const hint = html("p", { class: "hint" }, hintFor(checked));

  const labels = boxes.map(({ column, input }) => html("label", {}, input, names[column]));
  const group = html(
    "div",
    { class: "identifying", role: "group", "aria-label": words("identifying") },
    html("span", {}, words("identifying")),
    ...labels,
    hint,
  );
  group.addEventListener("change", () => {
    const columns = boxes.filter(({ input }) => input.checked).map(({ column }) => column);
    hint.textContent = hintFor(columns);
    onChange(columns);
  });
  return group;
}

/**
 * @param {string | undefined} separator The pasted list's separator, which is preselected if spreadsheets know it.
 * @param {Words} words
 */
export function separatorMenu(separator, words) {
  const menu = html("select", {}, ...[...SEPARATORS].map(([value, name]) => html("option", { value }, words(name))));
  if (separator && SEPARATORS.has(separator)) menu.value = separator;
  return menu;
}
