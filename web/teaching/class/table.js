// Reads a list that comes from a spreadsheet, a CSV file or a Markdown table.

import Papa from "papaparse";

import { ADDRESS, linksIn } from "./links.js";

/** @typedef {import("./list.js").List} List */

const DELIMITERS = ["\t", ",", ";", "|", "，"];
/** The headings of columns that identify a student. */
const IDENTIFYING = /姓名|名字|昵称|提交[者人]|学号|學號|工号|邮箱|^学生$|\b(\w*name|e-?mail|id|matriculation)\b|^student( n(o|umber))?$/i;
const HEADING = new RegExp(`${IDENTIFYING.source}|链接|序号|\\b(link|url)\\b`, "i");
/** What teachers write where a link is missing. */
const MISSING = /^(|-+|\/|n\/?a|none|missing|absent|sick|无|未交|没交|缺交?|请假)$/i;
/** The rows that grade books and teachers add to a list of students. */
const REMARK = /^(points possible|manual posting|muted|total|average|mean|median|maximum|max(imum)? (points|grade)|满分|可能的分数|合计|总计|平均分?)[:：]?$/i;
const STUDENT_ID = /^[a-z]{0,3}\d{4,}$|^\S+@\S+\.\S+$/i;
const TIME = /\d[:/.年-]\d{1,2}[:/.月 -]|^\d{1,2}[:/]\d\d?$/;

/**
 * @param {string} text
 * @returns {List | undefined} Undefined if the text is not a table.
 */
export function readTable(text) {
  for (const delimiter of DELIMITERS.filter((it) => text.includes(it))) {
    const lines = cellsOf(text, delimiter);
    if (isTable(lines, delimiter)) return listOf(lines);
  }
  return undefined;
}

/** @param {string[][]} lines */
function listOf(lines) {
  const width = lines.reduce((most, cells) => Math.max(most, cells.length), 0);
  const all = lines.map((cells) => Array.from({ length: width }, (_, column) => cells[column] ?? ""));
  const linkColumn = all.find(hasLink)?.findIndex(isLinked) ?? 0;
  // A title has a single cell.
  const first = all.findIndex((cells) => hasLink(cells) || cells.filter((cell) => cell.trim()).length > 1);
  const headings = isHeader(all[first], linkColumn) ? all[first] : undefined;
  const body = headings ? all.slice(first).filter((cells) => String(cells) !== String(headings)) : all;
  const identifying = identifyingColumns(body.filter((cells) => !isRemark(cells)), headings, linkColumn);
  const student = (/** @type {string[]} */ cells) => identifying.map((column) => cells[column].trim()).join(" ").trim();
  const row = (/** @type {string[]} */ cells) => ({ cells, links: [...new Set(cells.flatMap(linksIn))], student: student(cells), isRemark: isRemark(cells) });
  return { headings, rows: body.map(row) };
}

/**
 * @param {string} text
 * @param {string} delimiter
 */
function cellsOf(text, delimiter) {
  const parse = (quoteChar = '"') =>
    /** @type {Papa.ParseResult<string[]>} */ (Papa.parse(text, { delimiter, quoteChar, newline: "\n", skipEmptyLines: "greedy" }));
  const quoted = parse();
  // A stray quotation mark would swallow all the rows below it.
  const { data } = quoted.errors.some(({ type }) => type === "Quotes") ? parse("\0") : quoted;
  if (delimiter === "|") {
    const inner = data.map((cells) => cells.slice(cells[0].trim() ? 0 : 1, cells.at(-1)?.trim() ? undefined : -1));
    return inner.map((cells) => cells.map((cell) => cell.trim())).filter((cells) => !cells.every((cell) => /^:?-+:?$/.test(cell)));
  }
  // Split rows that someone has added by hand with Chinese commas.
  return data.map((cells) => (delimiter === "," && cells.length === 1 && hasLink(cells) ? cells[0].split("，") : cells));
}

/** @param {string} cell */
const isLinked = (cell) => linksIn(cell).length > 0;

/** @param {string[]} cells */
const hasLink = (cells) => cells.some(isLinked);

/** @param {string[]} cells */
const isRemark = (cells) => !hasLink(cells) && REMARK.test(cells.find((cell) => cell.trim())?.trim() ?? "");

/**
 * Whether the lines form a table. Chat messages have commas too, but they have no header, and their links rarely have a
 * cell to themselves.
 * @param {string[][]} lines
 * @param {string} delimiter
 */
function isTable(lines, delimiter) {
  const isMost = (/** @type {string[][]} */ some, /** @type {(cells: string[]) => boolean} */ test) => 2 * some.filter(test).length > some.length;
  const hasColumns = (/** @type {string[]} */ cells) => cells.length > 1;
  if (!isMost(lines, hasColumns)) return false;
  const linked = lines.filter(hasLink);
  const isOnlyLink = (/** @type {string} */ cell) => isLinked(cell) && !/[\p{L}\d]/u.test(cell.replace(ADDRESS, ""));
  const hasHeader = hasColumns(lines[0]) && !hasLink(lines[0]) && lines[0].some((cell) => HEADING.test(cell.trim()));
  return isMost(linked, (cells) => hasColumns(cells) && (delimiter === "\t" || hasHeader || cells.some(isOnlyLink)));
}

/**
 * Whether the first row is a header, rather than a student without a link.
 * @param {string[]} cells
 * @param {number} linkColumn
 */
function isHeader(cells, linkColumn) {
  const texts = cells.map((cell) => cell.trim());
  if (hasLink(texts) || texts.some((text) => STUDENT_ID.test(text) || TIME.test(text))) return false;
  return !MISSING.test(texts[linkColumn]) || texts.some((text) => HEADING.test(text));
}

/**
 * The columns in which two rows must agree to belong to the same student. With too many, a duplicate goes unnoticed;
 * with too few, two students would share a grade.
 * @param {string[][]} rows
 * @param {string[] | undefined} headings
 * @param {number} linkColumn
 */
function identifyingColumns(rows, headings, linkColumn) {
  const columns = rows[0].map((_, column) => ({ column, texts: rows.map((cells) => cells[column].trim()).filter(Boolean) }));
  const usable = columns.filter(({ column, texts }) => {
    const isRowNumber = texts.every((text, nth) => /^\d{1,4}$/.test(text) && (nth ? Number(text) > Number(texts[nth - 1]) : Number(text) < 100));
    return column !== linkColumn && !isRowNumber && !texts.every((text) => TIME.test(text));
  });
  const isNamed = (/** @type {{ column: number }} */ { column }) => IDENTIFYING.test(headings?.[column].trim() ?? "");
  const chosen = usable.some(isNamed)
    ? usable.filter((it) => isNamed(it) || it.texts.every((text) => STUDENT_ID.test(text)))
    // What follows the link is usually a remark.
    : usable.filter(({ column }) => column < linkColumn || linkColumn === 0);
  return chosen.map(({ column }) => column);
}
