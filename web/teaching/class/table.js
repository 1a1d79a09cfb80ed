// Reads a list that comes from a spreadsheet, a CSV file or a Markdown table.
//
// The text is split at each possible separator, and the first split that looks like a table wins. Its header is the
// line with the most known headings. Titles above the header are left out, and each line below it becomes a row.

import Papa from "papaparse";

import {
  MISSING,
  countKnownHeadings,
  filledIn,
  firstText,
  hasLink,
  hasWork,
  isLabel,
  isLinked,
  submissionsIn,
} from "./cells.js";
import { isBlank, isTimestamp, kindsOf } from "./columns.js";
import { ADDRESS, linksIn } from "./links.js";
import { isTitle } from "./names.js";
import { findRemarks } from "./remarks.js";

/** @typedef {import("./list.js").List} List */

const SEPARATORS = ["\t", ",", ";", "|", "，"];
const STUDENT_ID = /^[a-z]{0,3}\d{3,}$|^\S+@\S+\.\S+$/i;

/**
 * @param {string} text
 * @returns {List | undefined} Undefined if the text is not a table.
 */
export function readTable(text) {
  const splits = SEPARATORS.filter((separator) => text.includes(separator)).map((separator) => {
    const lines = cellsOf(text, separator);
    return { separator, lines, header: headerIn(lines) };
  });
  // Cells can contain the other separators. The right one gives the links a cell of their own.
  const table =
    splits.find((split) => isTable(split, (cells) => cells.some(isOnlyLink))) ??
    splits.find((split) => isTable(split, () => split.header >= 0 || split.separator === "\t"));
  return table && listOf(table);
}

/**
 * @typedef {object} Split
 * @property {string} separator
 * @property {string[][]} lines
 * @property {number} header The index of the line with known headings, or -1.
 */

/**
 * @param {Split} split
 * @returns {List}
 */
function listOf({ separator, lines, header: knownHeader }) {
  const width = lines.reduce((widest, cells) => Math.max(widest, cells.length), 0);
  const all = lines.map((cells) => Array.from({ length: width }, (_, column) => cells[column] ?? ""));
  const header = knownHeader >= 0 ? knownHeader : unknownHeaderIn(all);
  const headings = header >= 0 ? all[header] : undefined;
  // Without a header, the table begins with the first line that has a separator.
  const top = header >= 0 ? header : lines.findIndex((cells) => cells.length > 1);
  const below = all.filter(
    (cells, nth) => nth !== header && (nth >= top || (hasWork(cells) && !isLabel(firstText(cells)))),
  );
  const body = below.filter((cells) => String(cells) !== String(headings));

  const remarks = findRemarks(body, headings);
  const rows = body.map((cells, nth) => ({
    cells,
    links: [...new Set(cells.flatMap(linksIn))],
    isRemark: remarks[nth],
  }));

  const studentRows = rows.filter((row) => !row.isRemark).map(({ cells }) => cells);
  const kinds = kindsOf(studentRows, headings);
  return { headings, kinds, rows, separator, titleRows: all.length - below.length - (headings ? 1 : 0) };
}

/**
 * @param {string} text
 * @param {string} delimiter
 */
function cellsOf(text, delimiter) {
  const parse = (quoteChar = '"') =>
    /** @type {Papa.ParseResult<string[]>} */ (
      Papa.parse(text, { delimiter, quoteChar, newline: "\n", skipEmptyLines: "greedy" })
    );
  const quoted = parse();
  // A stray quotation mark would swallow all the rows below it.
  const { data } = quoted.errors.some(({ type }) => type === "Quotes") ? parse("\0") : quoted;
  if (delimiter === "|") {
    // Drop Markdown's outer bars, and the rule below its header.
    const inner = data.map((cells) => cells.slice(cells[0].trim() ? 0 : 1, cells.at(-1)?.trim() ? undefined : -1));
    return inner
      .map((cells) => cells.map((cell) => cell.trim()))
      .filter((cells) => !cells.every((cell) => /^:?-+:?$/.test(cell)));
  }
  // Split rows that someone has added by hand with Chinese commas.
  return data.map((cells) =>
    delimiter === "," && cells.length === 1 && hasLink(cells) ? cells[0].split("，") : cells,
  );
}

/**
 * Whether the lines form a table. Chat messages have commas too, but they have no header, and their links rarely have a
 * cell to themselves.
 * @param {Split} split
 * @param {(cells: string[]) => boolean} isRow Whether a line with a link and several cells is a table's row.
 */
function isTable({ lines, header }, isRow) {
  const rows =
    header >= 0
      ? lines.slice(header, lines.findLastIndex(hasLink) + 1)
      : lines.filter((cells) => hasWork(cells) || !isTitle(firstText(cells)));
  const submissions = submissionsIn(rows);
  // Titles can outnumber the students, so it is enough if all lines from the first submission to the last have columns.
  const block = rows.slice(rows.indexOf(submissions[0]), rows.indexOf(submissions[submissions.length - 1]) + 1);
  const isRegular = holdsForMost(rows, hasColumns) || (block.length > 1 && block.every(hasColumns));
  return isRegular && holdsForMost(submissions, (cells) => hasColumns(cells) && isRow(cells));
}

/**
 * The index of the line with the most known headings, or -1. Titles can have such words too, but fewer.
 * @param {string[][]} lines
 */
function headerIn(lines) {
  const [first] = submissionsIn(lines);
  if (!first) return -1;
  const end = lines.indexOf(first);
  const linkColumn = first.findIndex(isLinked);
  const scores = lines.slice(0, end).map((cells) => {
    const known = countKnownHeadings(cells);
    const isHeader = known > 1 || (known === 1 && filledIn(cells).length > 1 && !hasStudentData(cells));
    if (!isHeader) return 0;
    // A heading above the links counts as one more, whatever it says.
    return cells[linkColumn]?.trim() ? known + 1 : known;
  });
  const best = scores.reduce((highest, score) => Math.max(highest, score), 0);
  // The link in the title of an open-ended task looks like a student's, so the header can also follow the first link.
  return best > 0
    ? scores.lastIndexOf(best)
    : lines.findIndex((cells) => !hasLink(cells) && countKnownHeadings(cells) > 1);
}

/**
 * The index of the first line below the titles if it says something other than "missing" above the links, or else -1.
 * @param {string[][]} lines
 */
function unknownHeaderIn(lines) {
  const linkColumn = submissionsIn(lines)[0].findIndex(isLinked);
  const first = lines.findIndex(
    (cells) => hasWork(cells) || (filledIn(cells).length > 1 && !hasLink(cells) && !isLabel(firstText(cells))),
  );
  if (first < 0 || lines.slice(0, first + 1).some(hasWork) || hasStudentData(lines[first])) return -1;
  const above = lines[first][linkColumn].trim();
  return isBlank(above) || MISSING.test(above) || /\d{4}/.test(above) ? -1 : first;
}

/** @param {string[]} cells */
const hasStudentData = (cells) => cells.some((cell) => STUDENT_ID.test(cell.trim()) || isTimestamp(cell));

/** @param {string} cell */
const isOnlyLink = (cell) => isLinked(cell) && !/[\p{L}\d,;\t|]/u.test(cell.trim().replace(ADDRESS, ""));

/** @param {string[]} cells */
const hasColumns = (cells) => cells.length > 1;

/** @type {(lines: string[][], test: (cells: string[]) => boolean) => boolean} */
const holdsForMost = (lines, test) => lines.filter(test).length > lines.length / 2;
