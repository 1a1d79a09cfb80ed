// Reads a list that comes from a spreadsheet, a CSV file or a Markdown table.
//
// Everything is measured against the submissions, which are the lines with a student's link. The separator is the one
// that splits them into columns, and the header is the line above them with the most headings. Any other row is either
// a student who has handed in nothing, or a remark, such as a title, a row of units or a total.

import Papa from "papaparse";

import { columnsOf, isBlank, isKnownHeading, isTimestamp, kindsOf } from "./columns.js";
import { ADDRESS, isWork, linksIn } from "./links.js";
import { isTitle, mayBeName } from "./names.js";

/**
 * The text, split at one of the possible separators.
 * @typedef {object} Split
 * @property {string} separator
 * @property {string[][]} lines
 * @property {number} header The index of the header's line, or -1.
 */

const SEPARATORS = ["\t", ",", ";", "|", "，"];
const ID_OR_EMAIL = /^[a-z]{0,3}\d{3,}$|^\S+@\S+\.\S+$/i;
const YEAR = /\d{4}/;
/** What teachers write where a link is missing. */
const MISSING = /^(na|missing|absent|sick|late|no (link|submission)|not submitted|[未没]提?交|缺交?|请假)$/i;

/**
 * @param {string} text
 * @returns {import("./list.js").List | undefined} Undefined if the text is not a table.
 */
export function readTable(text) {
  const splits = SEPARATORS.map((separator) => {
    const lines = cellsOf(text, separator);
    return { separator, lines, header: headerIn(lines) };
  }).filter(hasColumns);
  // Sentences have commas too. In a table, the links have a cell of their own, or there are tabs or known headings.
  const table =
    splits.find(({ lines }) => holdsForMost(submissionsIn(lines), (cells) => cells.some(isOnlyLink))) ??
    splits.find(({ separator, lines, header }) => separator === "\t" || lines[header]?.some(isHeading));
  return table && listOf(table);
}

/** @param {Split} split */
function listOf({ separator, lines, header }) {
  const width = lines.reduce((widest, cells) => Math.max(widest, cells.length), 0);
  const padded = lines.map((cells) => Array.from({ length: width }, (_, column) => cells[column] ?? ""));
  const headings = header >= 0 ? padded[header] : undefined;
  // Without a header, the table begins at the first line with a separator. A student's work above it is kept too.
  const top = headings ? header + 1 : lines.findIndex((cells) => cells.length > 1);
  const body = padded.filter((cells, nth) => nth >= top || (nth !== header && cells.some(isWork) && !hasLabel(cells)));

  const submissions = submissionsIn(body);
  const identifying = columnsOf(kindsOf(submissions, headings), "id", "email", "name");
  // A column without anybody's moves only repeats the assignment's link, as Blackboard's column of questions does.
  const columns = padded[0].map((_, column) => body.map((cells) => cells[column]));
  const answerColumns = submissionsIn(columns);
  const rows = body.map((cells, nth) => ({
    cells,
    links: [...new Set(answerColumns.flatMap((column) => linksIn(column[nth])))],
    isRemark: String(cells) === String(headings) || !isStudent(cells, submissions, identifying),
  }));

  const studentRows = rows.filter((row) => !row.isRemark).map(({ cells }) => cells);
  const titleRows = lines.length - body.length - (headings ? 1 : 0);
  return { headings, kinds: kindsOf(studentRows, headings), rows, separator, titleRows };
}

/**
 * A row is a student's if it is a submission, or if it is not a title and has an ID, an email address or a name.
 * @param {string[]} cells
 * @param {string[][]} submissions
 * @param {number[]} identifying The columns in which the submissions have IDs, email addresses and names.
 */
function isStudent(cells, submissions, identifying) {
  if (submissions.includes(cells)) return true;
  const texts = textsIn(cells);
  const isSentence = texts.length === 1 && texts[0].split(" ").length > 2 && !mayBeName(texts[0]);
  if (isSentence || cells.filter(isHeading).length > 1) return false;
  if (hasLabel(cells) && !submissions.some(hasLabel)) return false;
  if (identifying.length === 0) return texts.length > 0;

  // Mere words do not count in a column where every submission has a number, an email address or a login.
  return identifying.some((column) => {
    const hasOnlyWords = (/** @type {string[]} */ row) => !/[\d@]|^[a-z]+$/.test(row[column]);
    return !isBlank(cells[column]) && (!hasOnlyWords(cells) || submissions.some(hasOnlyWords));
  });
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
    delimiter === "," && cells.length === 1 && hasLink(cells[0]) ? cells[0].split("，") : cells,
  );
}

/**
 * Whether most submissions have several cells, and so do most other lines up to the last submission.
 * @param {Split} split
 */
function hasColumns({ lines, header }) {
  const submissions = submissionsIn(lines);
  const end = lines.indexOf(submissions[submissions.length - 1]) + 1;
  // Titles can outnumber the students, so counting begins at a known header, or else at the first of several links.
  let start = submissions.length > 1 ? lines.indexOf(submissions[0]) : 0;
  if (lines[header]?.some(isHeading)) start = header;
  const rows = lines.slice(start, end).filter((cells) => cells.length > 1 || !isTitle(cells[0]));
  return [submissions, rows].every((group) => holdsForMost(group, (cells) => cells.length > 1));
}

/**
 * The index of the line with the most headings above the first submission, or -1.
 * @param {string[][]} lines
 */
function headerIn(lines) {
  const [first] = submissionsIn(lines);
  if (!first) return -1;
  const counts = lines.slice(0, lines.indexOf(first)).map((cells) => countHeadings(cells, first.findIndex(hasLink)));
  const highest = counts.reduce((one, other) => Math.max(one, other), 0);
  if (highest > 0) return counts.indexOf(highest);
  // The link in the title of an open-ended task looks like a student's, so the header can also follow the first link.
  return lines.findIndex((cells) => !cells.some(hasLink) && cells.filter(isHeading).length > 1);
}

/**
 * Counts a line's known headings. Any text above the links counts as one more, so a header can be in any language.
 * @param {string[]} cells
 * @param {number} linkColumn
 */
function countHeadings(cells, linkColumn) {
  const texts = textsIn(cells);
  const known = texts.filter(isHeading).length;
  const hasStudentData = texts.some((text) => ID_OR_EMAIL.test(text) || isTimestamp(text));
  if (texts.length < 2 || (known < 2 && hasStudentData)) return 0;
  if (known === 0 && (hasLabel(cells) || cells.some(hasLink) || YEAR.test(cells[linkColumn]))) return 0;
  return texts.includes(cells[linkColumn]?.trim()) ? known + 1 : known;
}

/**
 * The lines (or columns) that have a link with moves, or, if none has, those that have any link.
 * @param {string[][]} lines
 */
function submissionsIn(lines) {
  const withWork = lines.filter((cells) => cells.some(isWork));
  return withWork.length > 0 ? withWork : lines.filter((cells) => cells.some(hasLink));
}

/**
 * Whether a line begins with a title, or with a label such as "Teacher: Dr. Wu".
 * @param {string[]} cells
 */
function hasLabel(cells) {
  const [first = ""] = textsIn(cells);
  return isTitle(first) || /\D[:：]/.test(first.replace(ADDRESS, ""));
}

/** @param {string[]} cells */
const textsIn = (cells) => cells.map((cell) => cell.trim()).filter((text) => !isBlank(text) && !MISSING.test(text));

/** @param {string} cell */
const isHeading = (cell) => !cell.includes("@") && !MISSING.test(cell) && isKnownHeading(cell.replace(ADDRESS, ""));

/** @param {string} cell */
const hasLink = (cell) => linksIn(cell).length > 0;

/** @param {string} cell */
const isOnlyLink = (cell) => hasLink(cell) && !/[\p{L}\d,;\t|]/u.test(cell.trim().replace(ADDRESS, ""));

/** @type {(lines: string[][], test: (cells: string[]) => boolean) => boolean} */
const holdsForMost = (lines, test) => lines.filter(test).length > lines.length / 2;
