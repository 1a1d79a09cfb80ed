// Puts a list and the grades of its links together: who counts once, and which links are alike.

import { differ, isDamaged } from "./names.js";

/** @typedef {import("../../element/web.js").Grade} Grade */
/** @typedef {import("./list.js").Row} Row */
/**
 * @typedef {object} Result
 * @property {Row} row
 * @property {Grade | undefined} grade the grade of the row's best link
 * @property {string} [link] that link
 * @property {string} name the row's student, or else the name in the link
 * @property {"counted" | "repeat" | "unclear" | "remark"} status only a student's best row is counted
 * @property {number} submissions how many rows its student has
 * @property {boolean} hasOtherName whether the name in the link is not the row's
 * @property {Result[]} twins one row of each other student who has handed in the same run
 */

/** From the worst to the best. */
const VERDICTS = [undefined, "invalid", "different", "unsolved", "ungraded", "unconfirmed", "solved"];

/**
 * @param {Row[]} rows
 * @param {Map<string, Grade>} grades by link
 * @param {boolean} hasHomework without it, a student counts once for each puzzle
 * @returns {Result[]}
 */
export function resultsOf(rows, grades, hasHomework) {
  const results = rows.map((row) => resultOf(row, grades));
  results.filter(({ row, hasOtherName }) => row.isLaterLink && hasOtherName).forEach(creditToSigner);
  // A guessed name may be a greeting, so the name in the link wins. But if another row has that name too, this may be a copy.
  for (const [first, ...others] of groupsOf(results, (result) => result.grade?.name || result)) {
    if (first.row.isGuess && first.hasOtherName && others.length === 0) creditToSigner(first);
  }
  const hasSeveralPuzzles = !hasHomework && puzzlesIn(results).length > 1;
  const listed = results.filter(({ status }) => status === "repeat");
  const students = new Map(listed.map((result) => [result, studentOf(result)]));
  const submission = (/** @type {Result} */ result) => students.get(result) + (hasSeveralPuzzles ? `\n${result.grade?.puzzle}` : "");
  for (const own of groupsOf(listed, (result) => (students.get(result) ? submission(result) : result))) {
    own.toSorted((one, other) => compare(one.grade, other.grade))[0].status = "counted";
    for (const result of own) result.submissions = own.length;
  }
  for (const alike of groupsOf(results, (result) => result.grade?.run || result)) {
    const owners = groupsOf(alike, (result) => students.get(result) || result);
    for (const own of owners) {
      const twins = owners.filter((other) => other !== own).map(([first]) => first);
      for (const result of own) result.twins = twins;
    }
  }
  return results;
}

/**
 * The title of each puzzle, with the results for it.
 * @param {Result[]} results
 * @returns {[title: string, results: Result[]][]}
 */
export function puzzlesIn(results) {
  const groups = groupsOf(results.filter(({ grade }) => grade?.puzzle), ({ grade }) => grade?.puzzle);
  return groups.map((group) => [group[0].grade?.puzzle ?? "", group]);
}

/**
 * @param {Row} row
 * @param {Map<string, Grade>} grades
 * @returns {Result}
 */
function resultOf(row, grades) {
  const [link] = row.links.toSorted((one, other) => compare(grades.get(one), grades.get(other)));
  const grade = grades.get(link);
  const signed = grade?.name ?? "";
  const name = row.student || signed;
  const status = row.isRemark ? "remark" : row.isSenderUnclear && !name ? "unclear" : "repeat";
  return { row, grade, link, name, status, submissions: 1, hasOtherName: differ(name, signed), twins: [] };
}

/**
 * Gives a row of a chat the name in its link.
 * @param {Result} result
 */
function creditToSigner(result) {
  const name = result.grade?.name ?? "";
  Object.assign(result, { name, hasOtherName: false, row: { ...result.row, cells: result.row.cells.with(0, name) } });
}

/**
 * What all rows of one student have in common. Empty for a row that must not be merged with any other.
 * @param {Result} result
 */
function studentOf({ row, grade, name, hasOtherName }) {
  // A guessed name may be a greeting that several students have used.
  const names = row.isGuess && hasOtherName ? `${name}/${grade?.name}` : name;
  // Only ASCII is folded: in a wrong encoding, the other letters' cases tell names apart.
  return isDamaged(names) ? "" : names.normalize().replace(/[ \t\n\u3000]/g, "").replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/**
 * Sorts the better grade first.
 * @param {Grade | undefined} one
 * @param {Grade | undefined} other
 */
const compare = (one, other) => VERDICTS.indexOf(other?.verdict) - VERDICTS.indexOf(one?.verdict) || (one?.moves ?? 0) - (other?.moves ?? 0);

/**
 * @param {Result[]} results
 * @param {(result: Result) => unknown} keyOf
 */
function groupsOf(results, keyOf) {
  /** @type {Map<unknown, Result[]>} */
  const groups = new Map();
  for (const result of results) {
    const key = keyOf(result);
    if (!groups.get(key)?.push(result)) groups.set(key, [result]);
  }
  return [...groups.values()];
}
