// Finds the columns that a teacher should look at where students were counted without an ID. Any column can hold what
// tells two students apart, so this goes by the cells, whatever their heading is.

import { columnsOf, isBlank } from "./columns.js";
import { normalizeName } from "./names.js";

/** @import { Kind } from "./columns.js" */
/** @typedef {{ row: import("./list.js").Row, identity: import("./students.js").Identity }} IdentifiedRow */

/**
 * The columns in which one student's rows differ, if only the name joins some of those rows.
 * @type {(rows: IdentifiedRow[], kinds: Kind[]) => number[]}
 */
export function columnsDespiteName(rows, kinds) {
  if (rows.every(({ identity }) => identity.keys.length > 0)) return [];
  const columns = differing(rows, columnsOf(kinds, "id", "email", "name", "group", "other"));
  // Every second attempt has another time, so any other column says more.
  return columns.length > 0 ? columns : differing(rows, columnsOf(kinds, "time"));
}

/**
 * The columns that keep students with the same name apart, unless each of them has a different ID.
 * @type {(namesakes: IdentifiedRow[][], kinds: Kind[], identifying: number[]) => number[]}
 */
export function columnsInsteadOfId(namesakes, kinds, identifying) {
  const haveOwnIds = namesakes[0][0].identity.ids.some((_, nth) => {
    const ids = namesakes.map((rows) => rows.map(({ identity }) => identity.ids[nth]).find(Boolean));
    return new Set(ids.filter(Boolean)).size === namesakes.length;
  });
  if (haveOwnIds) return [];
  const columns = differing(namesakes.flat(), identifying);
  // Equal rows are kept apart if their name is damaged, or if its column is not checked.
  return columns.length > 0 ? columns : columnsOf(kinds, "name");
}

/** @type {(rows: IdentifiedRow[], columns: number[]) => number[]} */
function differing(rows, columns) {
  const comparable = (/** @type {string} */ cell) => (isBlank(cell) ? "" : normalizeName(cell));
  return columns.filter((column) => new Set(rows.map(({ row }) => comparable(row.cells[column]))).size > 1);
}
