// Creates the dialog's elements: its menus and checkboxes, the table of results, and the buttons that export it.

import { download } from "../../element/sharing/download.js";
import { button, html } from "../../element/dom.js";
import { storedDrafts, titleOf } from "../editor/drafts.js";
import { columnsOf } from "./columns.js";
import { SEPARATORS, asFile, asText } from "./export.js";
import { ADDRESS, linksIn } from "./links.js";
import { columnNames } from "./report.js";

/** @import { Words } from "../../element/words.js" */
/** @import { Table } from "./export.js" */
/** @import { Result } from "./results.js" */

const WINDOWS_ENCODINGS = [874, 1250, 1251, 1252, 1253, 1254, 1255, 1256, 1257, 1258].map((page) => `windows-${page}`);
/** The encodings that spreadsheets use, depending on the system's language. A damaged UTF-8 file is guessed too. */
const ENCODINGS = ["GBK", "Big5", "Shift_JIS", "EUC-KR", ...WINDOWS_ENCODINGS, "macintosh", "UTF-8"];
/** A scenario with a goal is a puzzle. */
const GOAL_HEADING = /^(goal|目标)\s*[:：]/im;
/** Laying out a table takes time, so a long one is shown in batches. */
const ROWS_PER_BATCH = 150;
/** A cell with more characters than this may wrap. */
const SHORT_CELL_LENGTH_MAX = 24;
const SIGNS = { solved: "✓ ", unconfirmed: "", unsolved: "✗ ", different: "✗ ", invalid: "✗ ", ungraded: "" };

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

  const menu = html("select", { "aria-label": words("pick") }, html("option", {}, words("pick")));
  const optionOf = (/** @type {{ title: string }} */ { title }) => html("option", {}, title);
  if (own.length > 0) menu.append(html("optgroup", { label: words("own") }, ...own.map(optionOf)));
  menu.append(html("optgroup", { label: words("built_in") }, ...builtIn.map(optionOf)));
  menu.addEventListener("change", async () => {
    // The first option is only the prompt.
    const puzzle = [...own, ...builtIn][menu.selectedIndex - 1];
    onPick(puzzle ? await puzzle.link() : "");
  });
  return menu;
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
  if (list.isFreeText) return html("p", { class: "hint" }, words("free_text_rule"));

  const names = columnNames(list, words);
  const boxes = columnsOf(list.kinds, "id", "email", "name", "group", "time", "incidental", "other").map((column) => {
    return { column, input: Object.assign(html("input", { type: "checkbox" }), { checked: checked.includes(column) }) };
  });
  const hintFor = (/** @type {number[]} */ columns) => words(columns.length > 0 ? "table_rule" : "none_identifying");
  const hint = html("p", { class: "hint" }, hintFor(checked));

  const labels = boxes.map(({ column, input }) => html("label", {}, input, names[column]));
  const group = html("div", { class: "identifying", role: "group", "aria-label": words("identifying") });
  group.append(html("span", {}, words("identifying")), ...labels, hint);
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

/**
 * Returns the table, and the button that shows its next batch of rows.
 * @type {(table: Table, hiddenColumns: number[], results: Result[], words: Words) => HTMLElement[]}
 */
export function createTable({ headings, rows }, hiddenColumns, results, words) {
  /** @type {(cells: HTMLElement[], status?: string) => HTMLElement} */
  const createRow = (cells, status = "") =>
    html("tr", { class: status }, ...cells.filter((_, column) => !hiddenColumns.includes(column)));
  const body = html("tbody");
  const showMore = () => {
    const end = Math.min(rows.length, body.children.length + ROWS_PER_BATCH);
    for (let nth = body.children.length; nth < end; nth++) {
      body.append(createRow(createCells(rows[nth], results[nth], words), results[nth].status));
    }
    moreButton.textContent = words("more", rows.length - end);
    moreButton.hidden = end === rows.length;
  };
  const moreButton = button("", "", showMore);
  showMore();

  const head = html("thead", {}, createRow(headings.map((heading) => html("th", { scope: "col" }, heading))));
  const scrollerAttributes = { class: "scroller", tabindex: "0", role: "group", "aria-label": words("results") };
  return [html("div", scrollerAttributes, html("table", {}, head, body)), moreButton];
}

/**
 * A row has the pasted columns, then the verdict, and then the other results.
 * @type {(texts: string[], result: Result, words: Words) => HTMLElement[]}
 */
function createCells(texts, { row, grade, link }, words) {
  return texts.map((text, column) => {
    // A pasted URL becomes a short link, which opens on this page whichever site the URL names.
    const isUrl = column < row.cells.length && text.search(ADDRESS) >= 0 && /#|%23/.test(text);
    const fragment = isUrl && (link ?? linksIn(text)[0]);
    if (fragment) {
      return html("td", {}, html("div", {}, html("a", { href: `#${fragment}`, target: "_blank" }, words("open"))));
    }
    if (column === row.cells.length && grade) {
      const sign = html("span", { "aria-hidden": "true" }, SIGNS[grade.verdict]);
      return html("td", { class: grade.verdict }, html("div", {}, sign, text));
    }
    return html("td", {}, html("div", { class: text.length > SHORT_CELL_LENGTH_MAX ? "long" : "" }, text));
  });
}

/** @type {(table: Table, separator: HTMLSelectElement, words: Words) => HTMLElement} */
export function createExportBar(table, separator, words) {
  const outcome = html("span", { role: "status" });
  const copy = async () => {
    const isCopied = await navigator.clipboard?.writeText(asText(table, "\t")).then(
      () => true,
      () => false,
    );
    outcome.textContent = words(isCopied ? "copied" : "not_copied");
  };
  const save = () => {
    const { text, type, name } = asFile(table, separator.value);
    download(text, type, name);
  };

  const buttons = [button("primary", words("copy"), copy), button("", words("save"), save)];
  return html("div", { class: "exports" }, ...buttons, html("label", {}, words("separator"), " ", separator), outcome);
}
