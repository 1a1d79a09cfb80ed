// Splits a chat log or a series of emails into messages. A message begins at a header, which is a line that names the
// sender, and lasts until the next header.
//
// Some headers can only have been written by a program, and always count. Others, such as "Ann 7:30", look like what a
// student might type ("done 7:30"), so they count only where they fit the rest of the chat.

import { ATTRIBUTIONS, COLON_HEADERS, FORM, HEADERS, LOOSE_HEADERS, ONLY_TIME, parseHeader } from "./headers.js";
import { LINK_MARK } from "./links.js";
import { isTitle, mayBeName } from "./names.js";

/** @typedef {import("./lines.js").Line} Line */
/**
 * @typedef {object} Message
 * @property {string} sender
 * @property {Line[]} lines
 * @property {RegExp} [header] The pattern that its header matched.
 * @property {boolean} [isQuoted] Whether it is quoted in somebody's reply.
 */

/** Slack puts such a time between two messages from one sender. Other programs put it below every sender's name. */
const BARE_TIME = /^\d+:\d\d$/;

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

  for (const [nth, line] of lines.entries()) {
    const author = parseHeader(line.text, ATTRIBUTIONS);
    const header = headerAt(lines, nth, messageAtDepth[0]);
    if (author) {
      // An email copied from a browser loses its quote markers, so the next line tells the level.
      const depth = lines.slice(nth + 1).find(({ text }) => text)?.depth ?? 0;
      beginMessage({ sender: author.name, header: author.pattern, lines: [], isQuoted: true }, depth);
    } else if (header) {
      const firstLines = header.message ? [{ ...line, text: header.message }] : [];
      beginMessage({ sender: header.name, header: header.pattern, lines: firstLines }, 0);
    } else if (!ONLY_TIME.test(line.text)) {
      if (!messageAtDepth[line.depth]) beginMessage({ sender: "", lines: [], isQuoted: true }, line.depth);
      messageAtDepth[line.depth].lines.push(line);
    }
  }
  return messages;
}

/**
 * The header on a line, unless the line continues the current message.
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function headerAt(lines, nth, current) {
  const { text, depth } = lines[nth];
  if (!text || ONLY_TIME.test(text)) return undefined;
  // Telegram's "> Ann:" looks quoted, but the message below it does not. No other quoted line is a header.
  if (depth > 0 && lines[nth + 1]?.depth !== 0) return undefined;

  // Inside a chat or an email, "Name: Ann" is part of the message.
  const isFirst = !current.header;
  const certain = parseHeader(text, isFirst || current.header === FORM ? [FORM, ...HEADERS] : HEADERS);
  if (certain && depth === 0) return certain;
  // A message has at least one line.
  if (!isFirst && current.lines.length === 0) return undefined;

  const nameLine = nameAboveTime(lines, nth, current);
  if (nameLine) return nameLine;

  const loose =
    depth > 0 ? parseHeader(`> ${text}`, COLON_HEADERS) : parseHeader(text, [...LOOSE_HEADERS, ...COLON_HEADERS]);
  return loose && fitsChat(loose, lines, nth, current) ? loose : undefined;
}

/**
 * Recognizes a header of two lines: the sender's name, and the time below it.
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function nameAboveTime(lines, nth, current) {
  const { text, depth } = lines[nth];
  const next = lines[nth + 1];
  if (!next || !ONLY_TIME.test(next.text) || depth > 0 || text.includes(LINK_MARK)) return undefined;

  const pattern = BARE_TIME.test(next.text) && !next.isIndented ? BARE_TIME : ONLY_TIME;
  const header = { name: text, message: "", pattern };
  const isFirst = !current.header;
  const isAfterGap = !lines[nth - 1]?.text;
  if (isFirst || isAfterGap) return header;

  // Unless this chat's headers have bare times, such a time only separates two messages from the same sender.
  const isFollowUp = pattern === BARE_TIME && current.header !== BARE_TIME;
  return mayBeName(text) && !isFollowUp ? header : undefined;
}

/**
 * Whether a line that a student could have typed is a header, judging by its name and by the previous header.
 * @param {{ name: string, pattern: RegExp }} header
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function fitsChat({ name, pattern }, lines, nth, current) {
  const isAfterGap = !lines[nth - 1]?.text;
  const hasTime = LOOSE_HEADERS.includes(pattern);
  if (pattern === current.header && isAfterGap) return true;

  if (!mayBeName(name) || isTitle(name)) return false;
  if (!current.header) return hasTime || !isListOfNames(lines);

  // Without times, a chat has an empty line either before every header or before none.
  if (pattern === current.header) return hasTime || lines.every((line) => line.text);
  // A header in another style needs a time, or a ":" after Chinese, where a student would have typed "：".
  return isAfterGap && (hasTime || /\p{sc=Han}:$/u.test(lines[nth].text));
}

/**
 * Whether more lines have text before a link than end in a colon. In such a list, a line that ends in a colon is a
 * title rather than a sender.
 * @param {Line[]} lines
 */
const isListOfNames = (lines) =>
  lines.filter(({ text }) => text.indexOf(LINK_MARK) > 0).length >
  lines.filter(({ text }) => parseHeader(text, COLON_HEADERS)).length;
