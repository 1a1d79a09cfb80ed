// Tests on a table's cells and lines. A line is an array of cells, and a submission is a line with a student's link.

import { isBlank, isKnownHeading } from "./columns.js";
import { ADDRESS, hasMoves, linksIn } from "./links.js";
import { isTitle } from "./names.js";

/** What teachers write where a link is missing. */
const MISSING = /^(na|missing|absent|sick|late|no (link|submission)|not submitted|[未没]提?交|缺交?|请假)$/i;

/**
 * The lines (or columns) that have a link with moves, or, if none has, those that have any link.
 * @param {string[][]} lines
 */
export function submissionsIn(lines) {
  const withWork = lines.filter((cells) => cells.some(hasMoves));
  return withWork.length > 0 ? withWork : lines.filter((cells) => cells.some(hasLink));
}

/**
 * Whether a line begins with a title, or with a label such as "Teacher: Dr. Wu".
 * @param {string[]} cells
 */
export function hasLabel(cells) {
  const [first = ""] = textsIn(cells);
  return isTitle(first) || /\D[:：]/.test(first.replace(ADDRESS, ""));
}

/** @param {string[]} cells */
export const textsIn = (cells) =>
  cells.map((cell) => cell.trim()).filter((text) => !isBlank(text) && !MISSING.test(text));

/** @param {string} cell */
export const isHeading = (cell) =>
  !cell.includes("@") && !MISSING.test(cell) && isKnownHeading(cell.replace(ADDRESS, ""));

/** @param {string} cell */
export const hasLink = (cell) => linksIn(cell).length > 0;

/** @param {string} cell */
export const isOnlyLink = (cell) => hasLink(cell) && !/[\p{L}\d,;\t|]/u.test(cell.trim().replace(ADDRESS, ""));
