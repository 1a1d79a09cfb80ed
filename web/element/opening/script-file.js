// Reads a figure's `.raft` file, for the `src` attribute and for `raft-playground render`.

import { decodeUnicode } from "./encoding.js";
import { originOf } from "./link-parser.js";

// `crates/raft-scenario/src/size.rs` has the same limit.
const MB_MAX = 2;

/**
 * The error for a scenario that exceeds the limit.
 * @param {import("../words.js").Words} words of the topic `loading`
 */
export const tooLarge = (words) => new RangeError(words("too_large", MB_MAX));

/**
 * Reads a scenario in UTF-8, or in UTF-16 with a byte order mark. Other encodings are refused, because a site's build
 * should not depend on a guess.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @param {import("../words.js").Words} words of the topic `loading`
 */
export async function readScript(stream, words) {
  const pieces = [];
  let size = 0;
  const reader = stream.getReader();
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    size += next.value.length;
    if (size > MB_MAX * 1_000_000) {
      await reader.cancel();
      throw tooLarge(words);
    }
    pieces.push(next.value);
  }
  const text = decodeUnicode(new Uint8Array(await new Blob(pieces).arrayBuffer()));
  if (text === undefined) throw new TypeError(words("not_unicode"));
  return text;
}

/**
 * Downloads a scenario from the page's own origin. Throws an error that is worded for the reader.
 * @param {string} src
 * @param {import("../words.js").Words} words
 */
export async function downloadScript(src, words) {
  // An invalid URL passes this check, and `fetch` reports it.
  if ((originOf(src, document.baseURI) ?? location.origin) !== location.origin) {
    throw new Error(words("script_elsewhere", src));
  }
  try {
    const response = await fetch(src);
    if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
    return await readScript(response.body ?? new Blob().stream(), words);
  } catch (cause) {
    throw new Error(words("script_not_read", src, /** @type {Error} */ (cause).message), { cause });
  }
}
