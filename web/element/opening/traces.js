// Opens a trace, which is another implementation's event log, from a file, a URL or a link that embeds it.
//
// A trace can be huge, so the WebAssembly program pulls it in chunks from a `TraceSource`. The element's `Opener` hands
// that source to the program, and remembers the trace's URL and its "code": the trace as text that fits into a link.
// The code is made from the text that the program has written anew, never from the file, which can hold secrets.

import { fromBase64Url, toBase64Url } from "./base64url.js";
import { originOf } from "./link-parser.js";

/** @typedef {import("./opener.js").Opener} Opener */

// A file larger than this can only be opened as a trace.
export const SHORT_FILE_BYTES_MAX = 2_000_000;

// A trace in a link is gzipped and base64url-encoded. `crates/raft-trace-check/src/link.rs` uses the same format and
// limit.
const TRACE_LINK = /(?:#|%23)trace(?:=|%3D)([\w-]*)/i;

// The most characters that an encoded trace can take in a link.
export const CODE_LEN_MAX = 16_000;

/** @type {(name: string, trace: Blob, opener: Opener) => void} */
export function openTraceBlob(name, trace, opener) {
  opener.openTrace(traceSource(name, opener, async () => ({ stream: trace.stream(), size: trace.size })));
}

/**
 * Opens a trace from a same-origin URL, or one embedded in a link.
 * @param {string} traceUrl
 * @param {Opener} opener
 */
export function openTraceUrl(traceUrl, opener) {
  const wasEmbedded = openTraceLink(traceUrl, opener);
  if (wasEmbedded) return;

  // The trace is named after the last segment of the URL's path.
  const name = traceUrl.split(/[?#]/)[0].split("/").pop() || traceUrl;
  // The program refuses another origin. An invalid URL has no origin, and is left to fail when it is fetched.
  const isElsewhere = (originOf(traceUrl, document.baseURI) ?? location.origin) !== location.origin;
  opener.openTrace({ ...traceSource(name, opener, () => fetchTrace(traceUrl), traceUrl), isElsewhere });
}

/** @param {string} traceUrl */
async function fetchTrace(traceUrl) {
  const response = await fetch(traceUrl);
  if (!response.ok || !response.body) throw new Error(`${response.status} ${response.statusText}`);
  // The length of a compressed response says nothing about the trace's size.
  const size = response.headers.get("content-encoding") ? null : response.headers.get("content-length");
  return { stream: response.body, size: size ? Number(size) : undefined };
}

/**
 * Opens the trace in a link. Returns whether the text contains one.
 * @param {string} text
 * @param {Opener} opener
 */
export function openTraceLink(text, opener) {
  const code = TRACE_LINK.exec(text)?.[1];
  if (code === undefined) return false;

  // A truncated link can end in a character that doesn't complete a byte. The trace reader reports the truncation.
  const whole = code.length % 4 === 1 ? code.slice(0, -1) : code;
  openTraceBlob("trace.jsonl", new Blob([fromBase64Url(whole)]), opener);
  return true;
}

/**
 * Removes a closed trace from the URL, or a reload would reopen it.
 * @param {Opener} opener
 */
export function forgetClosedTrace(opener) {
  // `traceCode` is undefined until a trace has been accepted, so a link whose trace is still loading stays.
  const isClosed = opener.traceCode !== undefined && !opener.hasTrace;
  if (isClosed && TRACE_LINK.test(location.hash)) history.replaceState(history.state, "", location.href.split("#")[0]);
}

/**
 * Wraps a stream so that the program can read it in chunks.
 * @param {string} name
 * @param {Opener} opener
 * @param {() => Promise<{ stream: ReadableStream<Uint8Array<ArrayBuffer>>, size?: number }>} open
 * @param {string} url Where the stream comes from, if it has a URL.
 * @returns {import("../web.js").TraceSource}
 */
function traceSource(name, opener, open, url = "") {
  /** @type {ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined} */
  let reader;
  return {
    name,
    async open() {
      const { stream, size } = await open();
      reader = stream.getReader();
      return size;
    },
    next: async () => (await reader?.read())?.value,
    stop: async () => reader?.cancel(),
    // Compress in advance: Safari only allows copying during a click, which leaves no time to await anything.
    async accept(textForLink) {
      // An empty code means that the trace cannot be put into a link.
      opener.traceCode = textForLink ? await packTrace(textForLink).catch(() => "") : "";
      opener.traceUrl = url;
    },
  };
}

/**
 * Encodes a trace for a link. Returns an empty string if it is too long.
 * @param {string} trace
 */
async function packTrace(trace) {
  const packed = new Blob([trace]).stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());

  // Base64 needs four characters for three bytes.
  if (bytes.length * 4 > CODE_LEN_MAX * 3) return "";
  return toBase64Url(bytes);
}
