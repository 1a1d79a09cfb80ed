// Finds the links to students' work in a text, whatever mail and chat programs have done to them.

import { repairLink } from "../../element/opening/link-parser.js";

/** @typedef {(link: string) => boolean} IsWhole whether a link can be decoded to its end */

/** Captures what a fragment opens (a puzzle, an example or a recording), and the `&` fields after that. */
const LINK = /#((?:puzzle|example)=[\w.-]*|v\d+\.[\w-]*)((?:&[\w.=-]*)*)/g;
const KNOWN_FIELD = /^(v\d|step=|at=|lesson=|by=)/;
/** A URL, or only its fragment. */
export const ADDRESS = /(?:https?:\/\/|file:\/\/|(?:#|%23)(?=puzzle|example|v\d))(?:&amp;|[\w.:/?=&%#~+-])*/gi;
/** The next piece of a link after a line break, possibly quoted in a reply. */
const PIECE = /(?:[ \t]*\r?\n[ \t>]*| )((?:&amp;|[\w.:/?=&%#~+-])+)/y;
/** The text breaks off inside a field's name, or inside `&amp;`. */
const ENDS_IN_FIELD_NAME = /&[a-z]*\d?;?$/;
const NEW_URL = /^(https?|file):/i;
/** Enough for a link of 4,000 characters in a narrow window. */
const PIECES_MAX = 100;

/**
 * The fragment of each link in a text, without the `#` and without fields that other programs have added.
 * @param {string} text
 */
export function linksIn(text) {
  return [...repairLink(text).matchAll(LINK)].map(([, target, fields]) => {
    const parts = [target, ...fields.split("&").filter((field) => KNOWN_FIELD.test(field))];
    return parts.map((part) => part.replace(/\.+$/, "")).join("&");
  });
}

/** @param {string} text */
export const hasLink = (text) => linksIn(text).length > 0;

/**
 * Whether a text has a link with a student's moves, which are encoded as a recording (`v1.…`). A puzzle's link without
 * moves is just the assignment.
 * @param {string} text
 */
export const hasMoves = (text) => linksIn(text).some((link) => /(^|&)v\d+\./.test(link));

/**
 * Rejoins links that were broken over lines. The next line may just as well begin with a student's name, so a piece is
 * joined only if more of the link can be decoded with it than without it.
 * @param {string} text
 * @param {IsWhole} isWhole
 * @param {() => Promise<void>} checkpoint Yields so that the page stays responsive.
 */
export async function joinBrokenLinks(text, isWhole, checkpoint) {
  const countDecodedFields = (/** @type {string} */ url) => {
    const [link] = linksIn(url);
    return link && isWhole(link) ? link.split("&").length : 0;
  };

  let joined = "";
  let copiedUpTo = 0;
  for (const { 0: url, index } of text.matchAll(ADDRESS)) {
    if (index < copiedUpTo) continue;
    await checkpoint();

    // Append one piece after another, and remember the candidate that decodes to the most fields.
    let best = { url, end: index + url.length, fields: countDecodedFields(url) };
    let candidate = url;
    PIECE.lastIndex = best.end;
    for (let count = 0; count < PIECES_MAX; count++) {
      const piece = PIECE.exec(text)?.[1];
      if (!piece || NEW_URL.test(piece)) break;
      // A link that is already complete can only be continued by another field.
      const isComplete = best.fields > 0 && candidate === best.url;
      const beginsField = ENDS_IN_FIELD_NAME.test(candidate) || piece.startsWith("&");
      if (isComplete && !beginsField) break;

      candidate += piece;
      const fields = countDecodedFields(candidate);
      if (fields > best.fields) best = { url: candidate, end: PIECE.lastIndex, fields };
    }
    joined += text.slice(copiedUpTo, index) + best.url;
    copiedUpTo = best.end;
  }
  return joined + text.slice(copiedUpTo);
}
