// Combines a list with the grades of its links, counting each student once and finding links that are alike.

import { differ, isDamaged } from "./names.js";

/** @typedef {import("../../element/web.js").Grade} Grade */
/** @typedef {import("./list.js").Row} Row */
/**
 * @typedef {object} Result
 * @property {Row} row
 * @property {Grade | undefined} grade The grade of the row's best link.
 * @property {string} [link] The row's best link.
 * @property {string} name The row's student, or else the name in the link.
 * @property {"counted" | "repeat" | "unclear" | "remark"} status Only a student's best row is counted.
 * @property {number} submissions The number of rows from this student.
 * @property {boolean} hasOtherName Whether the name in the link differs from the row's.
 * @property {Result[]} twins One row for each other student who handed in the same run.
 */

/** Ordered from worst to best. */
const VERDICTS = [undefined, "invalid", "different", "unsolved", "ungraded", "unconfirmed", "solved"];

/**
 * @param {Row[]} rows
 * @param {Map<string, Grade>} grades The grades, keyed by link.
 * @param {boolean} hasHomework If false, a student counts once for each puzzle.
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
 * Each puzzle's title, with its results.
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
 * Credits a chat row to the name in its link.
 * @param {Result} result
 */
function creditToSigner(result) {
  const name = result.grade?.name ?? "";
  Object.assign(result, { name, hasOtherName: false, row: { ...result.row, cells: result.row.cells.with(0, name) } });
}

/**
 * The key that all of a student's rows share. Empty for a row that must not be merged with any other.
 * @param {Result} result
 */
function studentOf({ row, grade, name, hasOtherName }) {
  // A guessed name may be a greeting that several students have used.
  const names = row.isGuess && hasOtherName ? `${name}/${grade?.name}` : name;
  // Fold only ASCII case, because in a wrong encoding the case of other letters can distinguish names.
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
