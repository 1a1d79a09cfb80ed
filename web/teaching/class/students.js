// Decides which rows are one student's. Keeping a student's rows apart costs the teacher a look, but merging two
// students costs a grade. Rows are therefore merged only if something says that they belong together, and nothing
// says that they don't:
//
// - Rows with a *key*, which is an ID or an email address, need a common key, and no checked column may disagree.
// - Rows without a key must be equal in everything but their links, times and comments.
// - If no column is checked, as in free text, the name and the ID in the link take the place of those columns.
// - Unless a key and a name agree, links that different students have signed keep their rows apart.
//
// The result does not depend on the order of the rows.

import { EMAIL, columnsOf, isBlank, keyColumns } from "./columns.js";
import { groupBy } from "./group-by.js";
import { isDamaged, namesDiffer, normalizeName } from "./names.js";

/** @import { Grade } from "../../element/web.js" */
/** @import { List } from "./list.js" */
/**
 * What a row says about its student. All texts are normalized.
 * @typedef {object} Identity
 * @property {string[]} keys Each begins with its column, so that keys from different columns never match.
 * @property {string[]} ids The keys, and whatever else looks like an ID.
 * @property {string} name
 * @property {string} group The class or the team.
 * @property {string[]} values The checked cells other than the name. One that is blank or damaged is "".
 * @property {string} whole Everything that has to be equal without a key, or "" if that names nobody.
 * @property {{ name: string, id: string }} signature
 */

/**
 * A cell as it is compared. A class or a seat can have the number 0.
 * @param {string} cell
 */
export const comparable = (cell) => (isBlank(cell) && cell.trim() !== "0" ? "" : normalizeName(cell));

/**
 * The columns in which rows without a key must be equal. If the table has keys or no column is checked, there are more
 * of them than the teacher sees checked.
 * @type {(list: List, checked: number[]) => number[]}
 */
export function tellingColumns(list, checked) {
  if (checked.length === 0) return columnsOf(list.kinds, "id", "email", "name", "group", "other");
  const hasKeys = keyColumns(list).some((column) => checked.includes(column));
  return hasKeys ? [...new Set([...checked, ...columnsOf(list.kinds, "other")])] : checked;
}

/**
 * Returns a function that gives a row's identity.
 * @type {(list: List, checked: number[]) => (cells: string[], grade?: Grade) => Identity}
 */
export function identifier(list, checked) {
  const { kinds } = list;
  const keyed = keyColumns(list).filter((column) => checked.includes(column));
  const telling = tellingColumns(list, checked);
  const names = checked.filter((column) => kinds[column] === "name");
  const groups = checked.filter((column) => kinds[column] === "group");
  const others = checked.filter((column) => kinds[column] !== "name");
  // Equal classes name nobody, unless the teacher has checked nothing better.
  const personal = checked.filter((column) => ["id", "email", "name"].includes(kinds[column]));
  const naming = personal.length > 0 ? personal : checked;

  return (cells, grade) => {
    const texts = cells.map(comparable);
    const legible = (/** @type {number} */ column) => {
      const text = kinds[column] === "email" ? (EMAIL.exec(texts[column])?.[0] ?? texts[column]) : texts[column];
      return isDamaged(text) ? "" : text;
    };
    const isKey = (/** @type {number} */ column) =>
      kinds[column] === "email" ? EMAIL.test(legible(column)) : !isBlank(legible(column));
    const keyOf = (/** @type {number} */ column) => `${column}:${legible(column)}`;
    // A name or a class that has lost characters could be anybody's.
    const isGarbled = [...names, ...groups].some((column) => isDamaged(texts[column]));
    const keys = isGarbled ? [] : keyed.filter(isKey).map(keyOf);

    const signature = { name: normalizeName(grade?.name ?? ""), id: comparable(grade?.id ?? "") };
    const who = checked.length > 0 ? naming.map((column) => texts[column]) : [signature.name, signature.id];
    const isNamed =
      who.some((text) => !isBlank(text)) && !isGarbled && !naming.some((column) => isDamaged(texts[column]));
    const whole = isNamed ? JSON.stringify([who, telling.map((column) => texts[column])]) : "";

    const name = checked.length > 0 ? names.map((column) => texts[column]).join(" ") : signature.name;
    const numbers = personal.filter((column) => kinds[column] !== "name" && isKey(column));
    const ids = checked.length > 0 ? numbers.map(keyOf) : [signature.id].filter(Boolean);
    const group = groups.map((column) => texts[column]).join(" ");
    return { keys, ids, name: name.trim(), group: group.trim(), values: others.map(legible), whole, signature };
  };
}

/**
 * @template {{ identity: Identity }} Row
 * @param {Row[]} rows
 * @returns {Row[][]} Each student's rows.
 */
export function groupByStudent(rows) {
  const withKeys = rows.filter(({ identity }) => identity.keys.length > 0);
  const withoutKeys = rows.filter(({ identity }) => identity.keys.length === 0);
  const equalRows = groupBy(withoutKeys, (row) => row.identity.whole || row);
  // Where the table confirms a key with a name, a link with another signature is a copy, not another student's.
  const splitIfNameless = (/** @type {Row[]} */ own) =>
    own.every(({ identity }) => identity.name) ? [own] : splitBySignature(own);
  return [...groupByKeys(withKeys).flatMap(splitIfNameless), ...equalRows.flatMap(splitBySignature)];
}

/**
 * Links with different IDs or names tell apart rows that are otherwise equal.
 * @template {{ identity: Identity }} Row
 * @param {Row[]} rows
 * @returns {Row[][]}
 */
function splitBySignature(rows) {
  const bySignature = groupBy(rows, ({ identity }) => JSON.stringify(identity.signature));
  const signatures = bySignature.map(([{ identity }]) => identity.signature);
  if (!hasPair(signatures, (one, other) => differ(one.id, other.id) || namesDiffer(one.name, other.name)))
    return [rows];
  // An unsigned link could then be anybody's.
  return groupBy(rows, (row) => {
    const { name, id } = row.identity.signature;
    return name || id ? `${name}\n${id}` : row;
  });
}

/**
 * @template {{ identity: Identity }} Row
 * @param {Row[]} rows
 * @returns {Row[][]}
 */
function groupByKeys(rows) {
  // Rows that say the same are compared only once.
  const variants = groupBy(rows, ({ identity }) => JSON.stringify([identity.name, identity.values]));
  const identities = variants.map(([{ identity }]) => identity);
  const matches = findMatches(identities);
  // A row that fits two different students could be either's.
  const isDoubtful = identities.map((_, nth) => hasConflict(matches[nth].map((match) => identities[match])));

  /** @type {Row[][]} */
  const students = [];
  const visited = new Set();
  for (const [first, variant] of variants.entries()) {
    if (isDoubtful[first]) students.push(...variant.map((row) => [row]));
    if (isDoubtful[first] || visited.has(first)) continue;

    // Follow the matches: one row can have the ID of a second and the email address of a third.
    const linked = new Set([first]);
    for (const nth of linked) matches[nth].filter((match) => !isDoubtful[match]).forEach((match) => linked.add(match));
    linked.forEach((nth) => visited.add(nth));
    const linkedRows = [...linked].map((nth) => variants[nth]);
    if (hasConflict([...linked].map((nth) => identities[nth]))) students.push(...linkedRows);
    else students.push(linkedRows.flat());
  }
  return students;
}

/**
 * For each identity, the positions of the others that share a key with it and disagree in nothing.
 * @param {Identity[]} identities
 */
function findMatches(identities) {
  /** @type {Map<string, number[]>} */
  const holders = new Map();
  for (const [nth, { keys }] of identities.entries()) {
    for (const key of keys) holders.set(key, [...(holders.get(key) ?? []), nth]);
  }
  return identities.map((identity, nth) => {
    const candidates = new Set(identity.keys.flatMap((key) => holders.get(key) ?? []));
    return [...candidates].filter((other) => other !== nth && !disagree(identity, identities[other]));
  });
}

/** @param {Identity[]} identities */
const hasConflict = (identities) => hasPair(identities, disagree);

/** @type {(one: Identity, other: Identity) => boolean} */
const disagree = (one, other) =>
  one.values.some((value, nth) => differ(value, other.values[nth])) || namesDiffer(one.name, other.name);

/** @type {(one: string, other: string) => boolean} A missing value disagrees with nothing. */
const differ = (one, other) => one !== "" && other !== "" && one !== other;

/** @type {<T>(items: T[], test: (one: T, other: T) => boolean) => boolean} */
const hasPair = (items, test) => items.some((one, nth) => items.slice(nth + 1).some((other) => test(one, other)));
