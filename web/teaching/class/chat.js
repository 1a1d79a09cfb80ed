// Reads a list that is not a table, such as a chat log or a series of emails.
//
// The lines are first split into messages, and each link belongs to its message's sender. The lines above the first
// message have no sender, and are read as a plain list of names and links. Every row has two cells: a name and a URL.
// An `address` in this file is a URL, not an email address.

import { EMAIL, kindOfHeading } from "./columns.js";
import { hasMoves } from "./links.js";
import { SIGN_UP_CHAIN, readPlainList, rowOf } from "./plain-list.js";
import { splitMessages } from "./senders.js";

/** @typedef {import("./list.js").Row} Row */
/** @typedef {import("./senders.js").Message} Message */
/** @typedef {import("./lines.js").Line} Line */

/** What WhatsApp and QQ write as if it were somebody's message. */
const SYSTEM_NOTICE = /end-to-end encrypted|^系统消息/;
/** A label with a value of one word. A line can have several. */
const FIELD = /([\p{L} -]{2,20})[:：] ?([\w.@+-]*\w)/gu;
/** A student number at the start of a line, or after "I am" in Chinese. */
const LEADING_ID = /(?<=^|我是)[a-z]{0,3}\d{7,}\b/i;

/**
 * @param {Line[]} lines
 * @returns {Row[]} Rows whose two cells are a name and a link.
 */
export function readChat(lines) {
  const [preamble, ...messages] = splitMessages(lines);
  // Above a chat, a line without a link is a date or the group's name.
  const isChat = messages.some(({ sender }) => sender);
  const rows = readPlainList(preamble.lines).filter((row) => !isChat || hasLink(row));
  return dropRepeats([...rows, ...markTeacher(messages.flatMap(rowsOfMessage))]);
}

/**
 * Marks the teacher's rows as remarks. The teacher is whoever posts the first link, and never a solution.
 * @param {Row[]} sent
 */
function markTeacher(sent) {
  const firstSender = sent.filter(hasLink).map(nameIn)[0] ?? "";
  const solvers = sent.filter((row) => hasMoves(addressIn(row))).map(nameIn);
  const teacher = solvers.length > 0 && !solvers.includes(firstSender) ? firstSender : undefined;
  return sent.map((row) => ({ ...row, isRemark: row.isRemark || nameIn(row) === teacher }));
}

/**
 * Drops the rows that add nothing: a message without a link whose sender already has a row, and a quotation whose
 * author and link are both listed already.
 * @param {Row[]} rows
 */
function dropRepeats(rows) {
  const isSubmission = (/** @type {Row} */ row) => hasLink(row) && !row.isQuoted;
  // Holds both names and URLs.
  const listed = new Set(rows.filter(isSubmission).flatMap(({ cells }) => cells));

  const kept = [];
  for (const row of rows) {
    const [name, address] = row.cells;
    const isNewSender = !listed.has(name || address);
    const quotesNewLink = row.isQuoted && !listed.has(address);
    if (isSubmission(row) || isNewSender || quotesNewLink) kept.push(row);
    listed.add(name).add(address);
  }
  return kept;
}

/** @param {Message} message */
function rowsOfMessage({ sender, lines, isQuoted }) {
  if (lines.some(({ text }) => SIGN_UP_CHAIN.test(text))) return readPlainList(lines);

  const addresses = [...new Set(lines.flatMap((line) => line.addresses))];
  if (isQuoted) return addresses.filter(hasMoves).map((address) => ({ ...rowOf(sender, address), isQuoted }));
  if (addresses.length === 0) return SYSTEM_NOTICE.test(`${sender} ${lines[0]?.text}`) ? [] : [rowOf(sender, "")];

  const name = nameWithIds(sender, lines);
  return addresses.map((address) => rowOf(name, address));
}

/**
 * Adds the IDs and email addresses in a message to its sender's name, as in "Ann (2023001) <ann@example.org>".
 * @type {(sender: string, lines: Line[]) => string}
 */
function nameWithIds(sender, lines) {
  const given = lines.flatMap(({ text }) => idsIn(text.replace(sender, "").trim()));
  const ids = new Set(given.filter((id) => !sender.includes(id)));
  const bracketed = [...ids].map((id) => (EMAIL.test(id) ? `<${id}>` : `(${id})`));
  return [sender, ...bracketed].join(" ");
}

/**
 * The IDs and email addresses that senders give for themselves, which tell namesakes apart.
 * @param {string} text
 */
function idsIn(text) {
  const fields = [...text.matchAll(FIELD)].filter(([, label]) => ["id", "email"].includes(kindOfHeading(label) ?? ""));
  return [...fields.map(([, , value]) => value), ...(text.match(LEADING_ID) ?? [])];
}

/** @param {Row} row */
const hasLink = (row) => row.links.length > 0;

/** @param {Row} row */
const nameIn = (row) => row.cells[0];

/** @param {Row} row */
const addressIn = (row) => row.cells[1];
