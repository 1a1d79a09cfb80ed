// Packs a user's scenario (a `.raft` script) into an example ID, so that a link can carry it. The ID is `s1.` followed
// by the deflated text in base64url. This module also reads and writes the first line of a saved scenario.

import { fromBase64Url, toBase64Url } from "./base64url.js";

// The format version of packed scenarios.
const VERSION = "s1.";
// Far more than any hand-written scenario. Without a limit, a short link could decompress to a huge text.
const BYTES_MAX = 256 * 1024;
// The first line of a saved example.
const OPENING_STEP = /^# Opens at step (\d+)\.\r?\n/;

/**
 * Whether an example's ID is a name in the library, or a version and a packed scenario. `ExampleOrigin` is the
 * program's equivalent.
 * @param {string} id
 * @returns {"built-in" | "custom"}
 */
export const exampleOrigin = (id) => (id.includes(".") ? "custom" : "built-in");

/**
 * Compresses or decompresses `content`. Throws as soon as the output exceeds `BYTES_MAX`.
 * @param {BlobPart} content
 * @param {GenericTransformStream} transform
 */
async function transformBytes(content, transform) {
  const chunks = [];
  let bytes = 0;
  /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */
  const stream = new Blob([content]).stream().pipeThrough(transform);
  const reader = stream.getReader();
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    bytes += next.value.length;
    if (bytes > BYTES_MAX) throw new RangeError("The scenario is too long.");
    chunks.push(next.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/**
 * Packs a scenario into an example ID.
 * @param {string} text
 */
export async function pack(text) {
  if (new Blob([text]).size > BYTES_MAX) throw new RangeError("The scenario is too long.");
  const packed = await transformBytes(text, new CompressionStream("deflate-raw"));
  return VERSION + toBase64Url(packed);
}

/**
 * Unpacks the scenario from an example ID. Returns undefined if the ID is corrupt or in an unknown format.
 * @param {string} id
 * @returns {Promise<string | undefined>}
 */
export async function unpack(id) {
  if (!id.startsWith(VERSION)) return undefined;
  try {
    const packed = fromBase64Url(id.slice(VERSION.length));
    const bytes = await transformBytes(packed, new DecompressionStream("deflate-raw"));
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * The scenario in a file, and the step at which it opens.
 * @param {string} file
 */
export function parseScenarioFile(file) {
  return { text: file.replace(OPENING_STEP, ""), step: Number(OPENING_STEP.exec(file)?.[1] ?? 1) };
}

/**
 * The file content for a scenario that opens at `step`.
 * @param {string} text
 * @param {string} step
 */
export const formatScenarioFile = (text, step) => `# Opens at step ${step}.\n${text}`;
