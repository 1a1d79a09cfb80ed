// Groups the rows of a class's submissions by student. The teacher checks (ticks) the columns that identify a student.
// Rows match if they have the same ID or email address. The name decides only for a row that has neither.

import { EMAIL, isBlank } from "./columns.js";
import { isDamaged, namesDiffer, normalizeName } from "./names.js";

/**
 * What a row's checked columns say about its student. Rows are matched by keys. A key is an ID, an email address or a
 * name, followed by the other checked columns, such as a class, which must therefore match too.
 * @typedef {object} Identity
 * @property {string[]} ids One for each column of IDs, and last the ID found in the name. A missing ID is "".
 * @property {string} name
 * @property {string[]} keys The keys of the IDs, then those of the email addresses.
 * @property {string[]} reliableIds The IDs and email addresses that cannot be a date or a class's number instead.
 * @property {string} nameKey The key of the name, or "" if the name is missing or a cell is garbled.
 */

/** A sender's name can include an ID, as in QQ's "王伟(10001)". */
const BRACKETED_ID = /\(([a-z]{0,3}\d{5,})\)/i;
/** Without brackets, as in "王伟 2023001", an ID is longer, and is neither a phone number nor a class (班). */
const BARE_ID = /(?<!\+[\d -]*)\b[a-z]{0,3}\d{7,}\b(?! ?班)/gi;
/** A date such as 20261230. Many real IDs have this form too. */
const DATE = /^20\d\d(0[1-9]|1[0-2])[0-3]\d$/;

/** @type {(cells: string[], list: import("./list.js").List, checked: number[]) => Identity} */
export function identityOf(cells, { kinds, headings }, checked) {
  const cellsOf = (/** @type {string[]} */ ...wanted) =>
    checked
      .filter((column) => wanted.includes(kinds[column]))
      .map((column) => (isBlank(cells[column]) ? "" : cells[column].trim()));
  const comparable = (text = "") => (isDamaged(text) ? "" : normalizeName(text));

  // Take the name apart, since it can include an ID and an address: "Ann (2023001) <ann@example.org>".
  const rawName = cellsOf("name").join(" ");
  const nameAndId = rawName.replace(EMAIL, "").replace("<>", "");
  const bracketedId = BRACKETED_ID.exec(nameAndId)?.[1];
  const idInName = bracketedId ?? nameAndId.match(BARE_ID)?.join();
  const ids = [...cellsOf("id"), idInName].map(comparable);
  const emails = [...cellsOf("email"), rawName].map((text) => comparable(EMAIL.exec(text)?.[0]));
  const name = nameAndId
    .replace(BRACKETED_ID, "")
    .replace(idInName ?? "", "")
    .trim();

  // Build the keys. Each ID is prefixed with its column, so that IDs from different columns never match.
  const qualifiers = cellsOf("group", "time", "other").map(normalizeName).join("\t").trimEnd();
  const identifiers = [...ids.map((id, column) => id && `${column}:${id}`), ...emails].filter(Boolean);
  const keys = identifiers.map((identifier) => `${identifier}\n${qualifiers}`);

  // A bare number in a name may not be an ID. Nor may one that looks like a date, unless the table has headings.
  const statedIds = [...cellsOf("id"), bracketedId].map(comparable);
  const reliableIds = [...statedIds, ...emails].filter((text) => text && (headings || !DATE.test(text)));

  // If no ID, email address or name is checked, the other columns take the place of the name.
  const matchedName = cellsOf("id", "email", "name").length > 0 ? normalizeName(name) : qualifiers;
  const isLegible = !checked.some((column) => isDamaged(cells[column]));
  return { ids, name, keys, reliableIds, nameKey: matchedName && isLegible ? `${matchedName}\n${qualifiers}` : "" };
}

/**
 * Groups rows by student. Each row joins the first student who has one of its keys, or else becomes a new student.
 * @template {{ identity: Identity }} Row
 * @param {Row[]} rows
 * @returns {Row[][]}
 */
export function groupByStudent(rows) {
  // A student is an array of rows. Several students can share a key, such as a name.
  /** @type {Map<string, Set<Row[]>>} */
  const studentsByKey = new Map();
  const students = new Set();

  // The rows with the most keys go first, since they tell which IDs, email addresses and names belong together.
  for (const row of rows.toSorted((one, other) => other.identity.keys.length - one.identity.keys.length)) {
    const { keys, nameKey } = row.identity;
    const wanted = keys.length > 0 ? keys : [nameKey];
    let candidates = wanted.flatMap((key) => [...(studentsByKey.get(key) ?? [])]);
    // A name that several students share does not say whose row this is, so it matches only rows without keys.
    if (keys.length === 0 && candidates.length > 1) {
      candidates = candidates.filter(([first]) => first.identity.keys.length === 0);
    }

    const conflictsWithRow = (/** @type {Row} */ other) => areTwoPeople(other.identity, row.identity);
    const student = candidates.find((studentRows) => !studentRows.some(conflictsWithRow)) ?? [];
    student.push(row);
    students.add(student);
    // Later rows can find this student by any key of this row, or by its name.
    for (const key of [...keys, nameKey].filter(Boolean)) {
      studentsByKey.set(key, (studentsByKey.get(key) ?? new Set()).add(student));
    }
  }
  return [...students];
}

/**
 * Whether two rows with a common key belong to different people. Students can share an email address, for example by
 * handing in from a friend's account, and several can write the same date or class beside their names.
 * @param {Identity} one
 * @param {Identity} other
 */
function areTwoPeople(one, other) {
  const idsConflict = one.ids.some((id, column) => id && other.ids[column] && id !== other.ids[column]);
  const sharesKey = one.keys.some((key) => other.keys.includes(key));
  const sharesOnlyGuess = sharesKey && !one.reliableIds.some((text) => other.reliableIds.includes(text));
  return (idsConflict || sharesOnlyGuess) && namesDiffer(one.name, other.name);
}
