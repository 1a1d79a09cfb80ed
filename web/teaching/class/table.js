// Reads the links that a class has handed in from a spreadsheet, a CSV file or a Markdown table.
//
// A link that `hasMoves` holds a student's solution, and a line with such a link is a submission. The separator is the
// character that splits the submissions into columns, and the header is the line above them with the most headings. Any
// other line is either a student who has handed in nothing, or a remark, such as a title, a row of units or a total.

import Papa from "papaparse";

import { classifyColumns, columnsOf, isBlank, isCommentHeading, isHeading, isTimestamp } from "./columns.js";
import { ADDRESS, hasLink, hasMoves, linksIn } from "./links.js";
import { mayBeName } from "./names.js";
import { isTitle } from "./titles.js";

const SEPARATORS = ["\t", ",", ";", "|", "，"];
const ID_OR_EMAIL = /^[a-z]{0,3}\d{3,}$|^\S+@\S+\.\S+$/i;
/** The student that Canvas adds to every course. */
const TEST_STUDENT = /^(student, test|test student)$/i;
/** A longer text that mentions a name or a link may be a sentence. */
const HEADING_WORDS_MAX = 3;
/** Without a header, more lines than this must have several cells. In a chat, every other one names a sender. */
const SPLIT_SHARE_MIN = 2 / 3;
const YEAR = /\d{4}/;
/** The line of dashes below a Markdown table's header, and the bars at both ends of each row. */
const MARKDOWN_FRAME = /^[ |:-]+$|^[ \t]*\||\|[ \t]*$/gm;
/** What teachers write where a link is missing. */
const MISSING = /^(na|missing|absent|sick|late|no (link|submission)|not submitted|[未没]提?交|缺交?|请假)$/i;

/** @type {(text: string) => import("./list.js").List | undefined} Returns undefined if the text is not a table. */
export function readTable(text) {
  // Try every separator, and prefer one that gives the links a column of their own.
  const splits = SEPARATORS.flatMap((separator) => splitAt(text, separator) ?? []);
  const split = splits.find(({ hasLinkColumn }) => hasLinkColumn) ?? splits[0];
  if (!split) return undefined;
  const { separator, lines, headerIndex } = split;

  const width = lines.reduce((widest, cells) => Math.max(widest, cells.length), 0);
  const padded = lines.map((cells) => Array.from({ length: width }, (_, column) => cells[column] ?? ""));
  const headings = headerIndex >= 0 ? padded[headerIndex] : undefined;

  // Without a header, the table begins at the first line with a separator. A student's work above it is kept too.
  const top = headings ? headerIndex + 1 : lines.findIndex((cells) => cells.length > 1);
  const hasStudentWork = (/** @type {string[]} */ cells) => cells.some(hasMoves) && !beginsWithLabel(cells);
  const body = padded.filter((cells, nth) => nth >= top || (nth !== headerIndex && hasStudentWork(cells)));

  const submissions = withSubmittedLinks(body);
  const identifying = columnsOf(classifyColumns(submissions, headings), "id", "email", "name");

  // A column without anybody's moves only repeats the assignment's link, as Blackboard's column of questions does.
  const columns = padded[0].map((_, column) => body.map((cells) => cells[column]));
  // A comment can quote a classmate's link.
  const uncommented = columns.filter((_, column) => !isCommentHeading(headings?.[column] ?? ""));
  const answerColumns = withSubmittedLinks(uncommented.flat().some(hasMoves) ? uncommented : columns);
  const rows = body.map((cells, nth) => ({
    cells,
    links: [...new Set(answerColumns.flatMap((column) => linksIn(column[nth])))],
    // The header can be repeated further down.
    isRemark: String(cells) === String(headings) || !isStudent(cells, submissions, identifying),
  }));

  const studentRows = rows.filter((row) => !row.isRemark).map(({ cells }) => cells);
  const titleRows = lines.length - body.length - (headings ? 1 : 0);
  return { headings, kinds: classifyColumns(studentRows, headings), rows, separator, titleRows };
}

/**
 * Splits a text at a separator. Returns undefined if that does not make a table.
 * @param {string} text
 * @param {string} separator
 */
function splitAt(text, separator) {
  const parsed = parseCells(text, separator);
  const isCsv = separator === "," && holdsForMost(withSubmittedLinks(parsed), (cells) => cells.length > 1);
  const lines = isCsv ? parsed.map(splitChineseCommas) : parsed;
  const submissions = withSubmittedLinks(lines);
  // A chat can indent its messages with a tab.
  if (!holdsForMost(submissions, (cells) => cells.filter((cell) => cell.trim()).length > 1)) return undefined;
  const headerIndex = findHeader(lines, submissions[0]);
  const knownHeadings = valuesIn(lines[headerIndex] ?? []).filter(isHeading);
  const hasKnownHeader = knownHeadings.length > 0;

  // Most lines up to the last submission must have several cells too. Titles can outnumber the students, so counting
  // begins at a known header, or else at the first of several submissions.
  const start = submissions.length > 1 ? lines.indexOf(submissions[0]) : 0;
  const end = lines.indexOf(submissions[submissions.length - 1]) + 1;
  const body = lines.slice(hasKnownHeader ? headerIndex : start, end);
  const rows = body.filter((cells) => cells.length > 1 || !isTitle(cells));
  const splitShare = rows.filter((cells) => cells.length > 1).length / rows.length;
  if (splitShare <= (hasKnownHeader ? 1 / 2 : SPLIT_SHARE_MIN)) return undefined;

  // Sentences have commas too. Taking "Sorry, LINK" for a row would make "Sorry" a name, so such lines need a header
  // that leaves no doubt. In any other table, the links have a cell of their own, or there are tabs or known headings.
  const hasLinkColumn = holdsForMost(submissions, (cells) => cells.some(isOnlyLink));
  const hasPlainHeader = knownHeadings.filter((text) => text.split(" ").length <= HEADING_WORDS_MAX).length > 1;
  const isTable = holdsForMost(submissions, (cells) => isProse(cells, separator))
    ? hasPlainHeader && hasLinkColumn
    : hasLinkColumn || hasKnownHeader || separator === "\t";
  return isTable ? { separator, lines, headerIndex, hasLinkColumn } : undefined;
}

/**
 * Whether a line is punctuated as people write, not as a spreadsheet does.
 * @type {(cells: string[], separator: string) => boolean}
 */
function isProse(cells, separator) {
  const hasSpaceAfterEach = cells.slice(1).every((cell) => cell.startsWith(" "));
  const hasSpeaker = cells.some((cell) => /[:：]\s*$/.test(cell));
  return separator === "，" || hasSpaceAfterEach || hasSpeaker;
}

/** @type {(text: string, delimiter: string) => string[][]} */
function parseCells(text, delimiter) {
  const csv = delimiter === "|" ? text.replace(MARKDOWN_FRAME, "") : text;
  const transform = (/** @type {string} */ cell) => (delimiter === "|" ? cell.trim() : cell);
  const options = /** @type {const} */ ({ delimiter, transform, newline: "\n", skipEmptyLines: "greedy" });
  const { data, errors } = Papa.parse(csv, options);
  // A stray quotation mark would swallow all the rows below it, so parse again without quoting.
  return errors.some(({ type }) => type === "Quotes") ? Papa.parse(csv, { ...options, quoteChar: "\0" }).data : data;
}

/**
 * Someone may have typed a row of a CSV file with Chinese commas.
 * @param {string[]} cells
 */
const splitChineseCommas = (cells) => (cells.length === 1 ? cells[0].split("，") : cells);

/**
 * The index of the line with the most headings above the first submission, or -1.
 * @type {(lines: string[][], first: string[]) => number}
 */
function findHeader(lines, first) {
  const scores = lines.slice(0, lines.indexOf(first)).map((cells) => headerScore(cells, first.findIndex(hasLink)));
  const highest = scores.reduce((one, other) => Math.max(one, other), 0);
  if (highest > 0) return scores.indexOf(highest);

  // The link in the title of an open-ended task looks like a student's, so the header can also follow the first link.
  return lines.findIndex((cells) => !cells.some(hasLink) && valuesIn(cells).filter(isHeading).length > 1);
}

/**
 * Scores a point for each known heading, and one for any text above the links, so a header can be in any language.
 * @type {(cells: string[], linkColumn: number) => number}
 */
function headerScore(cells, linkColumn) {
  const texts = valuesIn(cells);
  const knownCount = texts.filter(isHeading).length;

  // With few known headings, the line may be a student's row or a title instead.
  const hasStudentData = texts.some((text) => ID_OR_EMAIL.test(text) || isTimestamp(text));
  if (texts.length < 2 || (knownCount < 2 && hasStudentData)) return 0;
  if (knownCount === 0 && (beginsWithLabel(cells) || cells.some(hasLink) || YEAR.test(cells[linkColumn]))) return 0;

  const hasTextAboveLinks = texts.includes(cells[linkColumn]?.trim());
  return hasTextAboveLinks ? knownCount + 1 : knownCount;
}

/**
 * A row is a student's if it is a submission, or if it is not a title and has an ID, an email address or a name.
 * @param {string[]} cells
 * @param {string[][]} submissions
 * @param {number[]} identifying The columns in which the submissions have IDs, email addresses and names.
 */
function isStudent(cells, submissions, identifying) {
  if (submissions.includes(cells)) return true;

  const texts = valuesIn(cells);
  const isSentence = texts.length === 1 && texts[0].split(" ").length > 2 && !mayBeName(texts[0]);
  if (isSentence || texts.filter(isHeading).length > 1 || TEST_STUDENT.test(texts[0])) return false;

  // A cell must resemble the submissions' cells. For example, "Average" does not count in a column where every
  // submission has a number, an email address or a login.
  const hasOnlyWords = (/** @type {string} */ cell) => !/[\d@]|^[a-z]+$/.test(cell);
  const isUsual = (/** @type {number} */ column) =>
    submissions.some((row) => hasOnlyWords(row[column]) === hasOnlyWords(cells[column]));
  const filled = identifying.filter((column) => !isBlank(cells[column]));
  // Any word can be a name. A title does not fill several columns as a student does.
  const isComplete =
    filled.length > 1 && filled.length === identifying.length && filled.every(isUsual) && !hasColon(texts[0]);
  if (!isComplete && beginsWithLabel(cells) && !submissions.some(beginsWithLabel)) return false;
  if (identifying.length === 0) return texts.length > 0;
  return filled.some((column) => isUsual(column) || !hasOnlyWords(cells[column]));
}

/**
 * The lines (or columns) that have a link with moves, or, if none has, those that have any link.
 * @param {string[][]} lines
 */
function withSubmittedLinks(lines) {
  const withWork = lines.filter((cells) => cells.some(hasMoves));
  return withWork.length > 0 ? withWork : lines.filter((cells) => cells.some(hasLink));
}

/**
 * Whether a line begins with a title, or with a label such as "Teacher: Dr. Wu".
 * @param {string[]} cells
 */
function beginsWithLabel(cells) {
  const values = valuesIn(cells);
  return isTitle(values) || hasColon(values[0]);
}

const hasColon = (text = "") => /\D[:：]/.test(text.replace(ADDRESS, ""));

/** @param {string[]} cells */
const valuesIn = (cells) => cells.map((cell) => cell.trim()).filter((text) => !isBlank(text) && !MISSING.test(text));

/** @type {(cell: string) => boolean} Whether a cell has a link, but no words, digits or separators beside it. */
const isOnlyLink = (cell) => hasLink(cell) && !/[\p{L}\d,;\t|]/u.test(cell.trim().replace(ADDRESS, ""));

/** @type {(lines: string[][], test: (cells: string[]) => boolean) => boolean} */
const holdsForMost = (lines, test) => lines.filter(test).length > lines.length / 2;
