// Tests on the cells of a table's line, which help to tell headers, titles and students apart.

import { isKnownHeading } from "./columns.js";
import { ADDRESS, isWork, linksIn } from "./links.js";
import { isTitle } from "./names.js";

/** What teachers write where a link is missing. */
export const MISSING = /^(na|missing|absent|sick|late|no (link|submission)|not submitted|[未没]提?交|缺交?|请假)$/i;

/**
 * The lines that have moves, or, if none has, those that have any link.
 * @param {string[][]} lines
 */
export const submissionsIn = (lines) => lines.filter(lines.some(hasWork) ? hasWork : hasLink);

/** @param {string[]} cells */
export const countKnownHeadings = (cells) =>
  cells.filter((cell) => !cell.includes("@") && !MISSING.test(cell.trim()) && isKnownHeading(cell.replace(ADDRESS, "")))
    .length;

/**
 * Whether a text is a title, or a label such as "Course: Raft".
 * @param {string} text
 */
export const isLabel = (text) => isTitle(text) || /\D[:：]/.test(text.replace(ADDRESS, ""));

/** @param {string[]} cells */
export const filledIn = (cells) => cells.filter((cell) => cell.trim());

/** @param {string[]} cells */
export const firstText = (cells) => filledIn(cells)[0]?.trim() ?? "";

/** @param {string} cell */
export const isLinked = (cell) => linksIn(cell).length > 0;

/** @param {string[]} cells */
export const hasLink = (cells) => cells.some(isLinked);

/**
 * Whether a line has a link with a student's moves, and not just the assignment.
 * @param {string[]} cells
 */
export const hasWork = (cells) => cells.some(isWork);
