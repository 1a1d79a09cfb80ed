// Splits a text into a table's cells, and finds its header.
//
// The submissions are the lines with a student's link. The separator is the character that splits the submissions into
// columns, and the header is the line above them with the most headings.

import Papa from "papaparse";

import { hasLabel, hasLink, isHeading, isOnlyLink, submissionsIn, textsIn } from "./cells.js";
import { isTimestamp } from "./columns.js";
import { isTitle } from "./names.js";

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
/** A cell in the line of dashes below a Markdown table's header. */
const MARKDOWN_RULE = /^:?-+:?$/;

/**
 * @param {string} text
 * @returns {Split | undefined} Undefined if the text is not a table.
 */
export function splitTable(text) {
  const splits = SEPARATORS.map((separator) => splitAt(text, separator)).filter(hasColumns);
  // Sentences have commas too. In a table, the links have a cell of their own, or there are tabs or known headings.
  return splits.find(hasLinkColumn) ?? splits.find((split) => split.separator === "\t" || hasKnownHeader(split));
}

/** @type {(text: string, separator: string) => Split} */
function splitAt(text, separator) {
  let lines = parseDelimited(text, separator);
  if (separator === "|") lines = lines.map(stripOuterBars).filter((cells) => !isMarkdownRule(cells));
  if (separator === ",") lines = lines.map(splitChineseCommas);
  return { separator, lines, header: findHeaderLine(lines) };
}

/** @type {(text: string, delimiter: string) => string[][]} */
function parseDelimited(text, delimiter) {
  const options = /** @type {const} */ ({ delimiter, newline: "\n", skipEmptyLines: "greedy" });
  const { data, errors } = Papa.parse(text, { ...options, quoteChar: '"' });
  if (!errors.some(({ type }) => type === "Quotes")) return data;
  // A stray quotation mark would swallow all the rows below it, so parse again without quoting.
  return Papa.parse(text, { ...options, quoteChar: "\0" }).data;
}

/**
 * Trims a Markdown row's cells, and drops the empty ones outside its first and last bar.
 * @param {string[]} cells
 */
function stripOuterBars(cells) {
  const texts = cells.map((cell) => cell.trim());
  if (texts[0] === "") texts.shift();
  if (texts.at(-1) === "") texts.pop();
  return texts;
}

/** @param {string[]} cells */
const isMarkdownRule = (cells) => cells.every((cell) => MARKDOWN_RULE.test(cell));

/**
 * Someone may have added a row to a CSV file by hand, with Chinese commas.
 * @param {string[]} cells
 */
const splitChineseCommas = (cells) => (cells.length === 1 && hasLink(cells[0]) ? cells[0].split("，") : cells);

/** @param {Split} split */
const hasLinkColumn = ({ lines }) => holdsForMost(submissionsIn(lines), (cells) => cells.some(isOnlyLink));

/** @param {Split} split */
const hasKnownHeader = ({ lines, header }) => header >= 0 && lines[header].some(isHeading);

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
function findHeaderLine(lines) {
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

  // With few known headings, the line may be a student's row or a title instead.
  const hasStudentData = texts.some((text) => ID_OR_EMAIL.test(text) || isTimestamp(text));
  if (texts.length < 2 || (known < 2 && hasStudentData)) return 0;
  if (known === 0 && (hasLabel(cells) || cells.some(hasLink) || YEAR.test(cells[linkColumn]))) return 0;

  const hasTextAboveLinks = texts.includes(cells[linkColumn]?.trim());
  return hasTextAboveLinks ? known + 1 : known;
}

/** @type {(lines: string[][], test: (cells: string[]) => boolean) => boolean} */
const holdsForMost = (lines, test) => lines.filter(test).length > lines.length / 2;
