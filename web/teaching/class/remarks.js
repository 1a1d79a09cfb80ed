// Finds a table's remarks: the rows that belong to no student, such as titles, units and totals.
//
// A row with a student's work is a submission, and never a remark. Any other row is compared with the submissions.
// If it looks like them, it is a student who has handed in nothing.

import { countKnownHeadings, filledIn, hasLink, isLabel, submissionsIn } from "./cells.js";
import { columnsOf, isBlank, kindsOf } from "./columns.js";
import { mayBeName } from "./names.js";

/** @typedef {import("./columns.js").Kind} Kind */

/** A count, an average or a percentage. */
const TOTAL = /^[1-9]\d{0,2}([.,]\d+)?%?$/;
/** An ID with a digit, as opposed to a login of letters or an email address. */
const NUMBERED_ID = /^[^@]*\d[^@]*$/;
const ID_OR_EMAIL = /[\d@]/;
const EMPTY_OR_DASH = /^[\s–—-]*$/;
const BRACKETED = /^\s*[[(（].*[\])）]\s*$/;

/**
 * Returns, for each row, whether it is a remark.
 * @param {string[][]} rows
 * @param {string[] | undefined} headings
 */
export function findRemarks(rows, headings) {
  const submissions = submissionsIn(rows);
  const firstSubmission = rows.indexOf(submissions[0]);
  const kinds = kindsOf(submissions, headings);
  const { first, last } = studentRange(rows, submissions, kinds);

  return rows.map((cells, nth) => {
    if (submissions.includes(cells)) return false;
    if (!hasLink(cells)) {
      if (nth < first || nth > last || namesNobody(cells, kinds)) return true;
      if (headings && nth === 0 && describesColumns(cells, submissions, kinds)) return true;
    }
    const isLikelyTitle = hasLink(cells) || (!headings && nth < firstSubmission);
    return countKnownHeadings(cells) > 1 || beginsLikeTitle(cells, submissions, isLikelyTitle);
  });
}

/**
 * The indexes of the first and the last row that can be a student's. If every submission has an ID, they are the
 * outermost rows with an ID or an email address. Otherwise, only the totals at the bottom are excluded.
 * @param {string[][]} rows
 * @param {string[][]} submissions
 * @param {Kind[]} kinds
 */
function studentRange(rows, submissions, kinds) {
  const allHaveIds = columnsOf(kinds, "id").some((column) => submissions.every((row) => NUMBERED_ID.test(row[column])));
  if (allHaveIds) {
    const hasId = rows.map((cells) => columnsOf(kinds, "id", "email").some((column) => cells[column].trim()));
    return { first: hasId.indexOf(true), last: hasId.lastIndexOf(true) };
  }
  return { first: 0, last: rows.findLastIndex((cells) => !TOTAL.test(linkCell(cells, kinds))) };
}

/**
 * @param {string[]} cells
 * @param {Kind[]} kinds
 */
function namesNobody(cells, kinds) {
  const identifying = columnsOf(kinds, "id", "email", "name");
  return identifying.length > 0 && identifying.every((column) => EMPTY_OR_DASH.test(cells[column]));
}

/**
 * Whether a row gives the columns' units or types. Either all of its cells are in brackets, or it has words in place of
 * the link and of every ID and address.
 * @param {string[]} cells
 * @param {string[][]} submissions
 * @param {Kind[]} kinds
 */
function describesColumns(cells, submissions, kinds) {
  if (filledIn(cells).every((cell) => BRACKETED.test(cell))) return true;
  const columns = columnsOf(kinds, "id", "email").filter((column) =>
    submissions.every((row) => ID_OR_EMAIL.test(row[column])),
  );
  const texts = [linkCell(cells, kinds), ...columns.map((column) => cells[column])];
  return columns.length > 0 && texts.every((text) => !isBlank(text) && !ID_OR_EMAIL.test(text));
}

/**
 * Whether a row's first text looks like a title or a total, while no submission's text in that column does.
 * @param {string[]} cells
 * @param {string[][]} submissions
 * @param {boolean} isLikelyTitle Whether the row has the assignment's link, or is at the top of a table with no header.
 */
function beginsLikeTitle(cells, submissions, isLikelyTitle) {
  const column = cells.findIndex((cell) => !isBlank(cell));
  if (column < 0) return true;
  const first = cells[column].trim();
  const others = submissions.map((row) => row[column].trim());
  const holdsOnlyHere = (/** @type {(text: string) => boolean} */ test) => test(first) && !others.some(test);
  const isOnlyCell = filledIn(cells).length === 1;
  if (holdsOnlyHere(isLabel) || (isOnlyCell && hasLink(cells))) return true;

  // Where the students have IDs or times, a title has words.
  if (others.every((text) => /\d/.test(text))) return isOnlyCell && holdsOnlyHere(hasWords);
  if (others.includes("")) return false;

  // Where they have names, a title has a course's number or is a sentence.
  if (isLikelyTitle) return holdsOnlyHere((text) => /\d | \d/.test(text) || (isOnlyCell && !mayBeName(text)));
  // Among the students, the test is stricter, so that "John Smith 2" and "Anna ek" are names.
  return holdsOnlyHere((text) => /^\d+ /.test(text) || (isOnlyCell && !mayBeName(text) && !isTwoWords(text)));
}

/** @type {(cells: string[], kinds: Kind[]) => string} */
const linkCell = (cells, kinds) => cells[kinds.indexOf("link")]?.trim() ?? "";

/** @param {string} text */
const hasWords = (text) => /\p{L}{4}|\p{sc=Han}/u.test(text) && !text.includes("@");

/** @param {string} text */
const isTwoWords = (text) => /^\p{L}+ \p{L}+$/u.test(text);
