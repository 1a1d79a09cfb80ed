// Turns a file's bytes into text. The browser decodes Unicode. Any other encoding is guessed by the detector in
// `crates/playground-encoding`, which is loaded for the first such file.

import { fetchWasm } from "../loading/loader.js";

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Undefined for any other bytes.
 * @param {Uint8Array} bytes
 */
export function decodeUnicode(bytes) {
  try {
    return new TextDecoder(markedEncoding(bytes), { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * Decodes a file in any encoding. Invalid bytes become U+FFFD.
 * @param {Uint8Array} bytes
 * @param {boolean} expectsChinese A hint for the detector.
 * @returns {Promise<{ text: string, guessedEncoding?: string }>}
 */
export async function decodeFile(bytes, expectsChinese) {
  const text = decodeUnicode(bytes);
  if (text !== undefined) return { text };

  const marked = markedEncoding(bytes);
  // A binary file, such as a compressed trace, is not worth the detector's download.
  const guessedEncoding = marked || bytes.includes(0) ? undefined : await guessEncoding(bytes, expectsChinese);
  return { text: new TextDecoder(marked ?? guessedEncoding).decode(bytes), guessedEncoding };
}

/**
 * The encoding that the file's byte order mark names, if it has one.
 * @param {Uint8Array} bytes
 */
function markedEncoding([first, second, third]) {
  if (first === 0xef && second === 0xbb && third === 0xbf) return "utf-8";
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return undefined;
}

/**
 * The label of the most likely encoding. Undefined if the detector cannot be loaded.
 * @type {(bytes: Uint8Array, expectsChinese: boolean) => Promise<string | undefined>}
 */
async function guessEncoding(bytes, expectsChinese) {
  const program = await fetchWasm("encoding.wasm")
    .then((response) => response.arrayBuffer())
    .catch(() => undefined);
  if (!program) return undefined;

  // The detector has a single buffer, which `buffer` resizes and locates. `guess` reads the file from that buffer,
  // overwrites it with the encoding's label, and returns the label's length.
  const { exports } = (await WebAssembly.instantiate(program)).instance;
  const { buffer, guess, memory } =
    /** @type {{ buffer(length: number): number, guess(hint: boolean): number, memory: WebAssembly.Memory }} */ (
      exports
    );
  const resizeBuffer = (/** @type {number} */ length) => {
    // Resizing can replace the memory's buffer, so do it before creating the view.
    const address = buffer(length);
    return new Uint8Array(memory.buffer, address, length);
  };
  resizeBuffer(bytes.length).set(bytes);
  const labelLength = guess(expectsChinese);
  return new TextDecoder().decode(resizeBuffer(labelLength));
}
