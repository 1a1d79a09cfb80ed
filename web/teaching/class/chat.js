// Finds out which student handed in each link, in pasted text that is not a table. In a chat or in emails, that is the
// message's sender. In a plain list, it is the name beside or above the link. A link that `hasMoves` holds a student's
// solution; one without moves is only the assignment. In a line's text, `LINK_MARK` stands for each link.

import { EMAIL, kindOfHeading } from "./columns.js";
import { LINK_MARK, hasMoves, linksIn } from "./links.js";
import { isTitle, mayBeName, trimSeparators } from "./names.js";

/** @import { Line, Message } from "./messages.js" */
// `isGuess`: the name was taken from nearby text. `isRemark`: the entry is not a student's, so it is not graded.
/** @typedef {{ name: string, url?: string, isQuoted?: boolean, isGuess?: boolean, isRemark?: boolean }} Entry */

/** What WhatsApp and QQ write as if it were somebody's message. */
const SYSTEM_NOTICE = /end-to-end encrypted|^系统消息/;
/** A label with a value of one word, such as "Student ID: 2023001". A line can have several. */
const FIELD = /([\p{L} -]{2,20})[:：] ?([\w.@+-]*\w)/gu;
/** A student number at the start of a line, or after "I am" in Chinese. */
const LEADING_ID = /(?<=^|我是)[a-z]{0,3}\d{7,}\b/i;
/** A number that does not begin a date or a time. */
const BARE_ID = /\b\d{3,}\b(?![:/.-]\d)/g;
/** In WeChat's sign-up chain, one message has instructions, and then a numbered line for each student. */
const SIGN_UP_CHAIN = /^#(接龙|Group Note)/;
const LIST_NUMBER = /^(?:\d{1,3}[.、)）]|[-*•] )\s*/;
const ENDS_IN_SMALL_NUMBER = / \d\d?$/;
const COLON_OUTSIDE_TIME = /[:：](?!\d\d)/;

/** @type {(messages: Message[]) => import("./list.js").Row[]} Each row has two cells: a name and a URL. */
export function readChat([preamble, ...messages]) {
  // Above a chat, a line without a link is a date or the group's name.
  const hasSenders = messages.some(({ sender }) => sender);
  const listed = readPlainList(preamble.lines).filter(({ url }) => url || !hasSenders);
  const sent = messages.flatMap(readMessage);

  // The teacher is whoever posts the first link, and never a solution.
  const firstSender = sent.find(({ url }) => url)?.name ?? "";
  const solvers = sent.filter(({ url }) => url && hasMoves(url)).map(({ name }) => name);
  const teacher = solvers.length > 0 && !solvers.includes(firstSender) ? firstSender : undefined;
  for (const entry of sent) entry.isRemark ||= entry.name === teacher;

  const entries = dropRepeats([...listed, ...sent]);
  return entries.map(({ name, url = "", ...flags }) => ({ cells: [name, url], links: linksIn(url), ...flags }));
}

/**
 * Keeps every link that was handed in. Keeps a quoted or linkless entry only if it has a name or a link not yet seen.
 * @param {Entry[]} entries
 */
function dropRepeats(entries) {
  const submissions = new Set(entries.filter(({ url, isQuoted }) => url && !isQuoted));
  const seen = new Set([...submissions].flatMap(({ name, url }) => [name, url]));
  return entries.filter((entry) => {
    const isNew = [entry.name, entry.url].some((text) => text && !seen.has(text));
    seen.add(entry.name).add(entry.url);
    return isNew || submissions.has(entry);
  });
}

/** @type {(message: Message) => Entry[]} */
function readMessage({ sender, lines, isQuoted }) {
  if (lines.some(({ text }) => SIGN_UP_CHAIN.test(text))) return readPlainList(lines);

  const urls = [...new Set(lines.flatMap((line) => line.urls))];
  if (isQuoted) return urls.filter(hasMoves).map((url) => ({ name: sender, url, isQuoted }));
  if (urls.length === 0) return SYSTEM_NOTICE.test(`${sender} ${lines[0]?.text}`) ? [] : [{ name: sender }];

  // The IDs and email addresses in a message tell namesakes apart, as in "Ann (2023001) <ann@example.org>".
  const ids = new Set(lines.flatMap(({ text }) => idsIn(text.replace(sender, "").trim())));
  const suffixes = [...ids].filter((id) => !sender.includes(id)).map((id) => (EMAIL.test(id) ? `<${id}>` : `(${id})`));
  return urls.map((url) => ({ name: [sender, ...suffixes].join(" "), url }));
}

/** @type {(text: string) => string[]} Finds the student IDs and labeled email addresses in a line. */
function idsIn(text) {
  const fields = [...text.matchAll(FIELD)].filter(([, label]) => ["id", "email"].includes(kindOfHeading(label) ?? ""));
  return [...fields.map(([, , value]) => value), ...(text.match(LEADING_ID) ?? [])];
}

/**
 * Returns an entry for each link, and for each name without a link.
 * @type {(allLines: Line[]) => Entry[]}
 */
function readPlainList(allLines) {
  const isSignUp = allLines.some(({ text }) => SIGN_UP_CHAIN.test(text));
  const lines = allLines.filter(({ text, urls }) => (isSignUp ? LIST_NUMBER.test(text) || urls.some(hasMoves) : text));
  // If bare links and names alternate, with a link first and a name last, each name is below its link.
  const alternates = lines.every(({ text, urls }, nth) => (nth % 2 === 0 ? text === LINK_MARK : urls.length === 0));
  if (alternates && lines.at(-1)?.urls.length === 0) return readPlainList(lines.toReversed()).toReversed();

  /** @type {Entry[]} */
  const entries = [];
  /** @type {Entry[]} The names since the last link. */
  let namesAbove = [];
  // After "Ann: …", the lines that name nobody are Ann's too.
  let speaker = "";
  for (const { text, urls } of lines) {
    const label = labelOf(text);
    if (urls.length === 0) {
      // In a chain, this line is the next student's, so the one above has handed in nothing.
      if (isSignUp) entries.push(...namesAbove.splice(0));
      if (mayBeName(label) && !isTitle(label)) namesAbove.push({ name: label });
      continue;
    }

    // The first line can also announce the assignment as "Dr. Wu: Here is the homework: …" or "Übung 3: …".
    const isAnnouncement = entries.length === 0 && (isTitle(text) || ENDS_IN_SMALL_NUMBER.test(label));
    const isRemark = !urls.some(hasMoves) && (isTitle(label) || isAnnouncement);

    // By default, the link belongs to the name above it or to the speaker. Below several names, it could be anybody's.
    let name = namesAbove.length > 1 ? "" : (namesAbove[0]?.name ?? speaker);
    const hasOwnName = mayBeName(label) && kindOfHeading(label) !== "link";
    if (isRemark || hasOwnName) {
      // The link is not from the students above, so they have handed in nothing.
      entries.push(...namesAbove);
      const ids = (text.match(BARE_ID) ?? []).filter((id) => !label.includes(id));
      name = [label, ...ids].join(" ");
    }
    for (const url of new Set(urls)) entries.push({ name, url, isGuess: true, isRemark });

    const beginsWithName = !isRemark && text.replace("：", ":").startsWith(`${name}:`);
    if (name !== speaker) speaker = beginsWithName ? name : "";
    namesAbove = [];
  }
  return [...entries, ...namesAbove];
}

/**
 * The part of a line that may name its student: "Ann" in both "3. Ann: done <link>" and "<link> Ann".
 * @param {string} text
 */
function labelOf(text) {
  const parts = text.replace(LIST_NUMBER, "").replace(/ +/g, " ").split(LINK_MARK);
  const labels = parts.map((part) => trimSeparators(part.split(COLON_OUTSIDE_TIME)[0]));
  return labels.find((label) => /[\p{L}\d]/u.test(label)) ?? "";
}
