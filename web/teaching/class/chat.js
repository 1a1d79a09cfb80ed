// Reads a list that is not a table. In a chat or in emails, a link belongs to its sender. Without senders, it belongs
// to the name beside or above it.

import { EMAIL, kindOfHeading } from "./columns.js";
import { ADDRESS, LINK_MARK, isWork, linksIn } from "./links.js";
import { isTitle, mayBeName, trimmed } from "./names.js";
import { messagesIn } from "./senders.js";

/** @typedef {import("./list.js").Row} Row */
/** @typedef {import("./senders.js").Message} Message */
/**
 * @typedef {object} Line
 * @property {string} text The line without quote markers, and with `LINK_MARK` in place of each link.
 * @property {number} depth The line's quote level.
 * @property {boolean} isIndented
 * @property {string[]} addresses
 */

/** Mail programs wrap a long attribution, and Discord can break a header at its dash. */
const WRAPPED_ATTRIBUTION = /^([> ]*On .*\d.*(?<!wrote: *))\n[> ]*((?!On ).*wrote: *)$/gm;
const WRAPPED_DASH = /(\nOP)?\n — \n?/g;
/** WeChat quotes a message as 「name：message」. */
const WECHAT_QUOTE = /^「[^」]*[:：][^」]*」$/gm;
/** LINE's export puts tabs between the time, the sender and the message. */
const LINE_HEADER = /^(.{0,3}\d:\d\d.{0,3})\t([^\t\n]+)\t/gm;
/** A form can ask for an ID or an email address before the name. */
const FIELD_ABOVE_NAME = /^(.+[:：] *[\w.@+-]+ *)\n((?:name|姓名) *[:：].*)/gim;
/** In WeChat's sign-up chain, one message lists the links of many students. */
const CHAIN = /^#(接龙|Group Note)/;
/** What WhatsApp and QQ write as if it were somebody's message. */
const NOTICE = /end-to-end encrypted|^系统消息/;
/** A label with a value of one word. A line can have several. */
const FIELD = /([\p{L} -]{2,20})[:：] ?([\w.@+-]*\w)/gu;
const LEADING_ID = /(?<=^|我是)[a-z]{0,3}\d{7,}\b/i;
/** A number that does not begin a date or a time. */
const BARE_ID = /\b\d{3,}\b(?![:/.-]\d)/g;
const LIST_NUMBER = /^(?:\d{1,3}[.、)）]|[-*•] )\s*/;

/**
 * Splits a text into lines, and rewrites them so that each message begins with a header of one line.
 * @param {string} text
 * @returns {Line[]}
 */
export function linesOf(text) {
  let rewritten = text.replace(WRAPPED_ATTRIBUTION, "$1 $2").replace(WRAPPED_DASH, " — ").replace(WECHAT_QUOTE, ">");
  if (text.startsWith("[LINE]")) rewritten = rewritten.replace(LINE_HEADER, "[$1] <$2> ");
  const beginsWithField = text.search(FIELD_ABOVE_NAME) < text.search(/^(name|姓名)/im);
  if (beginsWithField) rewritten = rewritten.replace(FIELD_ABOVE_NAME, "$2\n$1");

  return rewritten.split("\n").map((written) => {
    const addresses = (written.match(ADDRESS) ?? []).filter((address) => linksIn(address).length > 0);
    const [margin] = /^[>\s]*/.exec(written) ?? [""];
    const words = written
      .slice(margin.length)
      .replace(ADDRESS, (address) => (addresses.includes(address) ? LINK_MARK : ""))
      .replace(new RegExp(`[<("“]${LINK_MARK}[>)"”]`, "g"), LINK_MARK)
      .replace(/\s/g, " ")
      .replace(/ {3,}/g, "  ");
    return { text: words.trim(), depth: margin.split(">").length - 1, isIndented: margin !== "", addresses };
  });
}

/**
 * @param {Line[]} lines
 * @returns {Row[]} Rows whose two cells are a name and a link.
 */
export function readChat(lines) {
  const [top, ...messages] = messagesIn(lines);
  // Above a chat, a line without a link is a date or the group's name.
  const isChat = messages.some(({ sender }) => sender);
  const rows = readNames(top.lines).filter((row) => !isChat || hasLink(row));
  return withoutRepeats([...rows, ...withTeacherMarked(messages.flatMap(rowsOfMessage))]);
}

/**
 * Marks the teacher's rows as remarks. The teacher is whoever posts the first link, and never a solution.
 * @param {Row[]} sent
 */
function withTeacherMarked(sent) {
  const firstSender = sent.find(hasLink)?.cells[0] ?? "";
  const solvers = sent.filter(({ cells }) => isWork(cells[1])).map(({ cells }) => cells[0]);
  const teacher = solvers.length > 0 && !solvers.includes(firstSender) ? firstSender : undefined;
  return sent.map((row) => ({ ...row, isRemark: row.isRemark || row.cells[0] === teacher }));
}

/**
 * Drops a message without a link if its sender is listed anyway, and a quotation if its author and link are.
 * @param {Row[]} rows
 */
function withoutRepeats(rows) {
  const listed = new Set(rows.filter((row) => hasLink(row) && !row.isQuoted).flatMap(({ cells }) => cells));
  return rows.filter((row) => {
    if (hasLink(row) && !row.isQuoted) return true;
    const [name, address] = row.cells;
    const isNew = !listed.has(name || address) || (row.isQuoted && !listed.has(address));
    listed.add(name).add(address);
    return isNew;
  });
}

/** @param {Message} message */
function rowsOfMessage({ sender, lines, isQuoted }) {
  if (lines.some(({ text }) => CHAIN.test(text))) return readNames(lines.filter(({ text }) => LIST_NUMBER.test(text)));

  const addresses = [...new Set(lines.flatMap((line) => line.addresses))];
  if (isQuoted) return addresses.filter(isWork).map((address) => ({ ...rowOf(sender, address), isQuoted }));
  if (addresses.length === 0) return NOTICE.test(`${sender} ${lines[0]?.text}`) ? [] : [rowOf(sender, "")];

  const given = lines.flatMap(({ text }) => idsIn(text.replace(sender, "").trim()));
  const ids = new Set(given.filter((id) => !sender.includes(id)));
  const name = [sender, ...[...ids].map((id) => (EMAIL.test(id) ? `<${id}>` : `(${id})`))].join(" ");
  return addresses.map((address) => rowOf(name, address));
}

/**
 * The IDs and addresses that senders give for themselves, which tell namesakes apart.
 * @param {string} text
 */
function idsIn(text) {
  const fields = [...text.matchAll(FIELD)].filter(([, label]) => ["id", "email"].includes(kindOfHeading(label) ?? ""));
  return [...fields.map(([, , value]) => value), ...(text.match(LEADING_ID) ?? [])];
}

/**
 * Reads lines that have no sender. A name without a link gets a row too.
 * @param {Line[]} lines
 * @returns {Row[]}
 */
function readNames(lines) {
  const filled = lines.filter(({ text }) => text);
  // If each name is below its link, read the list from the bottom.
  const alternates = filled.every(({ text }, nth) => (nth % 2 ? !text.includes(LINK_MARK) : text === LINK_MARK));
  if (alternates && filled.at(-1)?.addresses.length === 0) return readNames(filled.toReversed()).toReversed();

  /** @type {Row[]} */
  const rows = [];
  /** @type {string[]} The names since the last link. */
  let above = [];
  // After "Ann: …", the lines that name nobody are Ann's too.
  let speaker = "";
  for (const { text, addresses } of filled) {
    const label = labelOf(text);
    if (addresses.length === 0) {
      if (mayBeName(label) && !isTitle(label)) above.push(label);
      continue;
    }
    // The first line can also be "Übung 3: …" or "Dr. Wu: Here is the homework: …".
    const isOpening = rows.length === 0 && (isTitle(text) || / \d\d?$/.test(label));
    const isAssignment = !addresses.some(isWork) && (isTitle(label) || isOpening);
    // Below several names, a link could be anybody's.
    let name = above.length > 1 ? "" : (above[0] ?? speaker);
    if (isAssignment || (mayBeName(label) && kindOfHeading(label) !== "link")) {
      rows.push(...above.map((student) => rowOf(student, "")));
      const numbers = (text.match(BARE_ID) ?? []).filter((number) => !label.includes(number));
      name = [label, ...numbers].join(" ");
    }
    for (const address of new Set(addresses)) {
      rows.push({ ...rowOf(name, address), isGuess: true, isRemark: isAssignment });
    }
    if (name !== speaker) speaker = !isAssignment && text.replace("：", ":").startsWith(`${name}:`) ? name : "";
    above = [];
  }
  return [...rows, ...above.map((student) => rowOf(student, ""))];
}

/**
 * The first words before, between or after a line's links, up to a colon and without a list number.
 * @param {string} text
 */
function labelOf(text) {
  const parts = text.replace(LIST_NUMBER, "").replace(/ +/g, " ").split(LINK_MARK);
  const labels = parts.map((part) => trimmed(part.split(/[:：](?!\d\d)/)[0]));
  return labels.find((label) => /[\p{L}\d]/u.test(label)) ?? "";
}

/** @type {(name: string, address: string) => Row} */
const rowOf = (name, address) => ({ cells: [name, address], links: linksIn(address) });

/** @param {Row} row */
const hasLink = (row) => row.links.length > 0;
