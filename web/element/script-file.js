// Reads a figure's `.raft` file, for the `src` attribute and for the command.

import { BYTES_MAX } from "./scenario.js";

/**
 * A build should not depend on a guess, so only UTF-8, and UTF-16 with a byte order mark, are accepted.
 * @param {Uint8Array} bytes
 * @param {import("./words.js").Words} words of the topic `loading`
 */
export function decodeScript(bytes, words) {
  if (bytes.length > BYTES_MAX) throw new RangeError(words("too_large", BYTES_MAX / 1024));
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new TypeError(words("not_unicode"), { cause });
  }
}
