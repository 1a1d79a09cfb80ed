// Reads a figure's `.raft` file, for the `src` attribute and for the command.

// `crates/raft-scenario/src/size.rs` has the same limit.
const MB_MAX = 2;

/**
 * The error for a scenario that exceeds the limit.
 * @param {import("./words.js").Words} words of the topic `loading`
 */
export const tooLarge = (words) => new RangeError(words("too_large", MB_MAX));

/**
 * A build should not depend on a guess, so only UTF-8, and UTF-16 with a byte order mark, are accepted.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @param {import("./words.js").Words} words of the topic `loading`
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
  const bytes = new Uint8Array(await new Blob(pieces).arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new TypeError(words("not_unicode"), { cause });
  }
}
