// Guesses the encoding of a file that is not Unicode. The detector, `crates/playground-encoding`, is loaded for the
// first such file.

import { fetchWasm } from "../loading/loader.js";

/**
 * Returns the label of the most likely encoding. Empty if the file needs no guess, or if the detector cannot be loaded.
 * @param {Uint8Array} bytes
 */
export async function guessEncoding(bytes) {
  // Only UTF-16 and binary files have null bytes. A file that decodes without replacement characters is UTF-8.
  if (bytes.includes(0) || !new TextDecoder().decode(bytes).includes("\ufffd")) return "";
  const program = await fetchWasm("encoding.wasm")
    .then((response) => response.arrayBuffer())
    .catch(() => undefined);
  if (!program) return "";

  // The detector has a single buffer, which `buffer` resizes and locates. `guess` reads the file from that buffer,
  // overwrites it with the encoding's label, and returns the label's length.
  const { exports } = (await WebAssembly.instantiate(program)).instance;
  const { buffer, guess, memory } =
    /** @type {{ buffer(length: number): number, guess(): number, memory: WebAssembly.Memory }} */ (exports);
  const resizeBuffer = (/** @type {number} */ length) => {
    // Resizing can replace the memory's buffer, so do it before creating the view.
    const address = buffer(length);
    return new Uint8Array(memory.buffer, address, length);
  };
  resizeBuffer(bytes.length).set(bytes);
  const labelLength = guess();
  return new TextDecoder().decode(resizeBuffer(labelLength));
}
