// Splits a chat log or a series of emails into messages. A message begins at a header, which is a line that names the
// sender, and lasts until the next header.
//
// Some headers can only have been written by a program, and always count. Others, such as "Ann 7:30", look like what a
// student might type ("done 7:30"), so they count only where they fit the rest of the chat.

import { ATTRIBUTIONS, COLON_HEADERS, FORM, HEADERS, LOOSE_HEADERS, ONLY_TIME, parseHeader } from "./headers.js";
import { ADDRESS, LINK_MARK, hasLink } from "./links.js";
import { isTitle, mayBeName } from "./names.js";

/**
 * @typedef {object} Line
 * @property {string} text The line without quote markers, and with `LINK_MARK` in place of each link.
 * @property {number} depth The quote level: how many ">" the line began with.
 * @property {boolean} isIndented
 * @property {string[]} urls The URL of each link.
 *
 * @typedef {object} Message
 * @property {string} sender
 * @property {Line[]} lines
 * @property {RegExp} [format] The pattern that its header matched. A chat's headers usually share one format.
 * @property {boolean} [isQuoted] Whether it is quoted in somebody's reply.
 */

/** Mail programs can wrap "On <date>, Ann wrote:" over two lines. */
const WRAPPED_ATTRIBUTION = /^([> ]*On .*\d.*(?<!wrote: *))\n[> ]*((?!On ).*wrote: *)$/gm;
/** Discord can break "Ann — Today at 8:15 PM" at the dash. */
const WRAPPED_DASH = /(\nOP)?\n — \n?/g;
/** WeChat quotes a message as 「name：message」. */
const WECHAT_QUOTE = /^「[^」]*[:：][^」]*」$/gm;
/** LINE's export puts tabs between the time, the sender and the message. */
const LINE_APP_HEADER = /^(.{0,3}\d:\d\d.{0,3})\t([^\t\n]+)\t/gm;
/** A form can ask for an ID or an email address before the name. */
const FIELD_ABOVE_NAME = /^(.+[:：] *[\w.@+-]+ *)\n((?:name|姓名) *[:：].*)/gim;
/** In a numbered list, a student's ID can be on the line below the name. */
const ID_BELOW_NAME = /^(\d+[.、][^\d\n]+)\n(?=[a-z]{0,3}\d{7,} *(?:$|http))/gim;
const BRACKETED_LINK = new RegExp(`[<("“]${LINK_MARK}[>)"”]`, "g");
/** Slack puts such a time between two messages from one sender. Other programs put it below every sender's name. */
const BARE_TIME = /^\d+:\d\d$/;

/**
 * Splits a text into lines, and rewrites them so that each message begins with a header of one line.
 * @param {string} text
 * @returns {Line[]}
 */
export function parseLines(text) {
  let rewritten = text.replace(WRAPPED_ATTRIBUTION, "$1 $2").replace(WRAPPED_DASH, " — ").replace(WECHAT_QUOTE, ">");
  if (text.startsWith("[LINE]")) rewritten = rewritten.replace(LINE_APP_HEADER, "[$1] <$2> ");
  // The name must begin each message, so if the form puts another field first, swap the two lines.
  const beginsWithField = text.search(FIELD_ABOVE_NAME) < text.search(/^(name|姓名)/im);
  if (beginsWithField) rewritten = rewritten.replace(FIELD_ABOVE_NAME, "$2\n$1");

  return rewritten.replace(ID_BELOW_NAME, "$1 ").split("\n").map(parseLine);
}

/** @type {(rawLine: string) => Line} */
function parseLine(rawLine) {
  const urls = (rawLine.match(ADDRESS) ?? []).filter(hasLink);
  const [margin] = /^[>\s]*/.exec(rawLine) ?? [""];
  const words = rawLine
    .slice(margin.length)
    .replace(ADDRESS, (url) => (urls.includes(url) ? LINK_MARK : ""))
    .replace(BRACKETED_LINK, LINK_MARK)
    .replace(/\s/g, " ")
    // Two spaces are kept, because Slack puts them between the sender and the time.
    .replace(/ {3,}/g, "  ");
  return { text: words.trim(), depth: margin.split(">").length - 1, isIndented: margin !== "", urls };
}

/**
 * @param {Line[]} lines
 * @returns {Message[]} The first has no sender, and holds the lines above the first header.
 */
export function splitMessages(lines) {
  /** @type {Message[]} */
  const messages = [{ sender: "", lines: [] }];
  // The current message at each quote level.
  const messageAtDepth = [messages[0]];
  const beginMessage = (/** @type {Message} */ message, /** @type {number} */ depth) => {
    messages.push(message);
    // A new message ends those at its own and all deeper levels.
    messageAtDepth.length = depth;
    messageAtDepth.push(message);
  };

  for (const [index, line] of lines.entries()) {
    const quoted = parseHeader(line.text, ATTRIBUTIONS);
    const header = headerAt(lines, index, messageAtDepth[0]);
    if (quoted) {
      // "Ann wrote:" begins a quotation. Copying can lose the quote markers, so the next nonblank line tells its level.
      const depth = lines.slice(index + 1).find(({ text }) => text)?.depth ?? 0;
      beginMessage({ sender: quoted.name, format: quoted.pattern, lines: [], isQuoted: true }, depth);
    } else if (header) {
      const firstLines = header.message ? [{ ...line, text: header.message }] : [];
      beginMessage({ sender: header.name, format: header.pattern, lines: firstLines }, 0);
    } else if (!ONLY_TIME.test(line.text)) {
      // An ordinary line joins the message at its quote level, or begins a quotation with an unknown sender.
      if (!messageAtDepth[line.depth]) beginMessage({ sender: "", lines: [], isQuoted: true }, line.depth);
      messageAtDepth[line.depth].lines.push(line);
    }
  }
  return messages;
}

/**
 * The header on a line, unless the line continues the current message.
 * @type {(lines: Line[], index: number, current: Message) => ReturnType<typeof parseHeader>}
 */
function headerAt(lines, index, current) {
  const { text, depth } = lines[index];
  const next = lines[index + 1];
  // Telegram's "> Ann:" looks quoted, but the message below it does not. No other quoted line is a header.
  if (!text || ONLY_TIME.test(text) || (depth > 0 && next?.depth !== 0)) return undefined;

  // Inside a chat or an email, "Name: Ann" is part of the message.
  const isFirstHeader = !current.format;
  const generated = parseHeader(text, isFirstHeader || current.format === FORM ? [FORM, ...HEADERS] : HEADERS);
  if (generated && depth === 0) return generated;
  // The remaining formats are ambiguous. Right below a header, such a line is the message's text.
  if (!isFirstHeader && current.lines.length === 0) return undefined;

  // A header can have two lines: the sender's name, and the time below it.
  const isAfterGap = !lines[index - 1]?.text;
  if (next && ONLY_TIME.test(next.text) && !text.includes(LINK_MARK) && depth === 0) {
    const pattern = BARE_TIME.test(next.text) && !next.isIndented ? BARE_TIME : ONLY_TIME;
    // Unless this chat's headers use bare times, a bare time only separates two messages from one sender.
    const isSameSender = pattern === BARE_TIME && current.format !== BARE_TIME;
    if (isFirstHeader || isAfterGap || (mayBeName(text) && !isSameSender)) return { name: text, message: "", pattern };
  }

  const ambiguous =
    depth > 0 ? parseHeader(`> ${text}`, COLON_HEADERS) : parseHeader(text, [...LOOSE_HEADERS, ...COLON_HEADERS]);
  return ambiguous && isPlausibleHeader(ambiguous, lines, index, current) ? ambiguous : undefined;
}

/**
 * Whether a line that a student could have typed is a header, judging by its name and by the previous header.
 * @type {(header: { name: string, pattern: RegExp }, lines: Line[], index: number, current: Message) => boolean}
 */
function isPlausibleHeader({ name, pattern }, lines, index, current) {
  const isAfterGap = !lines[index - 1]?.text;
  const hasTime = LOOSE_HEADERS.includes(pattern);
  // The same format as the previous header, after an empty line, is evidence enough.
  if (pattern === current.format && isAfterGap) return true;

  if (!mayBeName(name) || isTitle(name)) return false;
  if (!current.format) {
    // This would be the first header. If lines like "Ann <link>" outnumber those like "Ann:", it is a list's title.
    const labeledLinks = lines.filter(({ text }) => text.indexOf(LINK_MARK) > 0);
    return hasTime || labeledLinks.length <= lines.filter(({ text }) => parseHeader(text, COLON_HEADERS)).length;
  }

  // Without times, a chat has an empty line either before every header or before none.
  if (pattern === current.format) return hasTime || lines.every((line) => line.text);
  // A header in another style needs a time, or a ":" after Chinese, where a student would have typed "：".
  return isAfterGap && (hasTime || /\p{sc=Han}:$/u.test(lines[index].text));
}
