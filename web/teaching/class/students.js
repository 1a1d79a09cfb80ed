// Decides which rows are one student's: those with the same ID, or else the same email address. The name decides only
// for a row that has neither.

import { EMAIL, isBlank } from "./columns.js";
import { differ, isDamaged, normalized } from "./names.js";

/**
 * What a row's checked columns say about its student. A missing value is "".
 * @typedef {object} Identity
 * @property {string[]} ids One for each column.
 * @property {string[]} emails
 * @property {string} name
 * @property {string} rest The other checked columns, such as a class. One student's rows always agree in them.
 * @property {boolean} isLegible Whether no cell has lost characters.
 */

/** A sender's name can include an ID, as in QQ's "王伟(10001)". */
const ID_IN_NAME = /\(([a-z]{0,3}\d{5,})\)/i;

/**
 * @param {string[]} cells
 * @param {import("./columns.js").Kind[]} kinds
 * @param {number[]} checked
 * @returns {Identity}
 */
export function identityOf(cells, kinds, checked) {
  const textsOf = (/** @type {string[]} */ ...wanted) =>
    checked
      .filter((column) => wanted.includes(kinds[column]))
      .map((column) => (isBlank(cells[column]) ? "" : cells[column].trim()));
  const comparable = (text = "") => (isDamaged(text) ? "" : normalized(text));

  const name = textsOf("name").join(" ");
  return {
    ids: [...textsOf("id"), ID_IN_NAME.exec(name)?.[1]].map(comparable),
    emails: [...textsOf("email"), name].map((text) => comparable(EMAIL.exec(text)?.[0])),
    name: name.replace(ID_IN_NAME, "").replace(EMAIL, "").replace("<>", "").trim(),
    rest: textsOf("group", "time", "other").map(normalized).join("\t").trimEnd(),
    isLegible: !checked.some((column) => isDamaged(cells[column])),
  };
}

/**
 * Returns a number for each row. One student's rows get the same number.
 * @param {Identity[]} identities
 */
export function studentsOf(identities) {
  // At first, each row is a student of its own.
  const rows = identities.map((identity, student) => ({ ...identity, student, keys: keysOf(identity) }));
  mergeByKeys(rows);
  mergeByName(rows);
  return rows.map(({ student }) => student);
}

/** @typedef {Identity & { student: number, keys: string[] }} NumberedRow */

/**
 * Merges the students who share an ID or an address, unless any two of their rows are clearly different people's.
 * @param {NumberedRow[]} rows
 */
function mergeByKeys(rows) {
  const rowsByStudent = rows.map((row) => [row]);
  const keyed = rows.flatMap((row) => row.keys.map((key) => ({ key, row })));
  for (const [first, ...others] of groupsOf(keyed, ({ key }) => key)) {
    const target = rowsByStudent[first.row.student];
    for (const { row } of others) {
      const source = rowsByStudent[row.student];
      if (source === target || source.some((one) => target.some((other) => areTwoPeople(one, other)))) continue;
      for (const moved of source.splice(0)) {
        moved.student = first.row.student;
        target.push(moved);
      }
    }
  }
}

/**
 * Gives each row that has neither an ID nor an address to the student with the same name.
 * @param {NumberedRow[]} rows
 */
function mergeByName(rows) {
  // If no ID, address or name is checked, the other checked columns decide alone.
  const isAnonymous = rows.every(({ name, keys }) => !name && keys.length === 0);
  const named = rows.filter((row) => row.isLegible && (isAnonymous ? row.rest : row.name));
  for (const namesakes of groupsOf(named, ({ name, rest }) => `${normalized(name)}\n${rest}`)) {
    const identified = namesakes.filter(({ keys }) => keys.length > 0);
    const unidentified = namesakes.filter(({ keys }) => keys.length === 0);
    // If several students have this name, it does not say whose row this is.
    const isUnique = new Set(identified.map(({ student }) => student)).size === 1;
    const [owner] = isUnique ? identified : unidentified;
    for (const row of unidentified) row.student = owner.student;
  }
}

/**
 * One text for each ID and address. IDs from different columns never match.
 * @param {Identity} identity
 */
function keysOf({ ids, emails, rest }) {
  const keys = [...ids.map((id, column) => id && `${column}:${id}`), ...emails];
  return keys.filter(Boolean).map((key) => `${key}\n${rest}`);
}

/**
 * Students can share an address, for example by handing in from a friend's account.
 * @param {Identity} one
 * @param {Identity} other
 */
function areTwoPeople(one, other) {
  const hasOtherId = one.ids.some((id, column) => id && other.ids[column] && id !== other.ids[column]);
  return hasOtherId && differ(one.name, other.name);
}

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} keyOf
 * @returns {T[][]}
 */
export function groupsOf(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return [...groups.values()];
}
