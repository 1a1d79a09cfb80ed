// Decides which rows are the same student's: those that agree in every identifying column. A row that does not say who it is stays alone.

import { columnsOf, isBlank } from "./columns.js";
import { isDamaged } from "./names.js";

/** @typedef {import("./list.js").List} List */

/**
 * Returns a function that gives a row's name: its names and IDs, or, if the header does not tell, all that could be one.
 * @param {List} list
 */
export function namer({ kinds }) {
  const known = columnsOf(kinds, "id", "name");
  const columns = known.length > 0 ? known : columnsOf(kinds, "group", "other");
  return (/** @type {string[]} */ cells) => columns.map((column) => cells[column].trim()).filter((text) => !isBlank(text)).join(" ");
}

/**
 * Returns a function that gives the key that all of a student's rows share, or "" for a row that must stay alone.
 * @param {List} list
 * @param {number[]} identifying
 */
export function identifier({ kinds, rows }, identifying) {
  const students = rows.filter(({ isRemark }) => !isRemark);
  const ofKind = (/** @type {string} */ kind) => identifying.filter((column) => kinds[column] === kind);
  const varying = identifying.filter((column) => students.some(({ cells }) => cells[column] !== students[0].cells[column]));
  // Two rows without an ID are not one student's just because their names agree, nor two without a name because their classes do.
  const essential = [ofKind("id"), ofKind("name"), varying].find((columns) => columns.length > 0) ?? identifying;
  return (/** @type {string[]} */ cells) => {
    const isUnknown = essential.every((column) => isBlank(cells[column])) || identifying.some((column) => isDamaged(cells[column]));
    return isUnknown ? "" : keyOf(cells, identifying);
  };
}

/**
 * The sets of columns that make two rows look like one student's: each ID, and the whole name.
 * @param {List} list
 */
export const likenesses = ({ kinds }) => [...columnsOf(kinds, "id").map((column) => [column]), columnsOf(kinds, "name")];

/**
 * A text that is equal for rows that agree in these columns.
 * @param {string[]} cells
 * @param {number[]} columns
 */
export const keyOf = (cells, columns) => JSON.stringify(columns.map((column) => normalized(cells[column])));

/**
 * Ignores the spaces that align Chinese names, but not those that tell "Xi An" from "Xian". Folds only ASCII case, because in a wrong
 * encoding the case of other letters can distinguish names.
 * @param {string} text
 */
function normalized(text) {
  const spaced = text.normalize().trim().replace(/\s+/g, " ").replace(/ (?=\p{sc=Han})|(?<=\p{sc=Han}) /gu, "");
  return spaced.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}
