// Opens files that the reader picks, drops or pastes, and the trace named in the URL.
//
// A file can be a figure's image, a scenario, a link, a class list or a trace; `openFile` decides which. A trace is
// another implementation's event log. It can be huge, so the program reads it in chunks. All others are read whole.

import { originOf } from "./address.js";
import { sourceIn } from "./image-file.js";

/** @typedef {import("./opener.js").Opener} Opener */

// A file larger than this can only be opened as a trace.
const SHORT_BYTES = 2_000_000;
// More than the largest script needs inside its image.
const IMAGE_BYTES_MAX = 20_000_000;
// Enough of a file to guess its type.
const BEGINNING_BYTES = 4_096;
// A scenario's title.
const TITLE = /^[ \t]*(title|[标標][题題])[ \t]*[:：]/im;
// A trace in a link is gzipped and base64url-encoded. `crates/raft-trace-check/src/link.rs` uses the same format and
// limit.
const TRACE_LINK = /(?:#|%23)trace(?:=|%3D)([\w-]*)/i;
export const CODE_LEN_MAX = 16_000;

/**
 * Wraps a stream so that the program can read it in chunks. A short trace's chunks are also kept, so that it can be
 * packed into a link once the program has accepted it.
 * @param {string} name
 * @param {Opener} opener
 * @param {() => Promise<{ stream: ReadableStream<Uint8Array<ArrayBuffer>>, size?: number }>} open
 * @param {string} url Where the stream comes from, if it has a URL.
 * @returns {import("./web.js").TraceSource}
 */
function traceSource(name, opener, open, url = "") {
  /** @type {ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined} */
  let reader;
  /** @type {Uint8Array<ArrayBuffer>[]} */
  const pieces = [];
  let bytes = 0;
  return {
    name,
    async open() {
      const { stream, size } = await open();
      reader = stream.getReader();
      return size;
    },
    async next() {
      const piece = (await reader?.read())?.value;
      bytes += piece?.length ?? 0;
      if (piece && bytes <= SHORT_BYTES) pieces.push(piece);
      return piece;
    },
    stop: async () => reader?.cancel(),
    // Compress in advance: Safari only allows copying during a click, which leaves no time to await anything.
    async accept() {
      opener.traceCode = bytes <= SHORT_BYTES ? await packTrace(new Blob(pieces)).catch(() => "") : "";
      opener.traceUrl = url;
    },
  };
}

/**
 * Encodes a trace for a link. Returns an empty string if it is too long.
 * @param {Blob} trace
 */
async function packTrace(trace) {
  const [first, second] = new Uint8Array(await trace.slice(0, 2).arrayBuffer());
  const isGzipped = first === 0x1f && second === 0x8b;
  const packed = isGzipped ? trace.stream() : trace.stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());

  // Base64 needs four characters for three bytes.
  if (bytes.length * 4 > CODE_LEN_MAX * 3) return "";
  return btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}

/**
 * Opens the trace in a link. Returns whether the text contains one.
 * @param {string} text
 * @param {Opener} opener
 */
function openTraceLink(text, opener) {
  const code = TRACE_LINK.exec(text)?.[1];
  if (code === undefined) return false;

  // A truncated link can end in a character that doesn't complete a byte. The trace reader reports the truncation.
  const whole = code.length % 4 === 1 ? code.slice(0, -1) : code;
  const letters = atob(whole.replaceAll("-", "+").replaceAll("_", "/"));
  const trace = new Blob([Uint8Array.from(letters, (letter) => letter.charCodeAt(0))]);
  opener.trace(traceSource("trace.jsonl", opener, async () => ({ stream: trace.stream(), size: trace.size })));
  return true;
}

/**
 * Opens a file of any type. Whatever is not recognized goes to the trace reader.
 * @param {File} file
 * @param {Opener} opener
 */
export async function openFile(file, opener) {
  const openAsTrace = () =>
    opener.trace(traceSource(file.name, opener, async () => ({ stream: file.stream(), size: file.size })));
  if (await isImage(file)) return opener.image(file.name, sourceIn(await file.slice(0, IMAGE_BYTES_MAX).text()));
  if (file.size > SHORT_BYTES && (await isScenario(file))) return opener.refuseScenario(file.name);

  // An unreadable file also goes to the trace reader, which reports the error.
  const buffer = file.size <= SHORT_BYTES && (await file.arrayBuffer().catch(() => undefined));
  if (!buffer) return openAsTrace();

  const bytes = new Uint8Array(buffer);
  // The program decodes the bytes, and calls either `scenario` or `other` with the text.
  return opener.file({
    bytes,
    decode: (label) => new TextDecoder(label, { fatal: true }).decode(buffer),
    scenario: (text) => opener.scenario(text),
    other: (text, encoding) =>
      openTraceLink(text, opener) ||
      opener.classList({ text, guessed: encoding ? { bytes, encoding } : undefined }) ||
      opener.link(text) ||
      openAsTrace(),
  });
}

/** @param {File} file */
function beginningOf(file) {
  const beginning = file.slice(0, BEGINNING_BYTES);
  return beginning.text().catch(() => "");
}

/** @param {File} file */
async function isImage(file) {
  const beginning = await beginningOf(file);
  return /^image\/(png|jpeg|gif|webp)$/.test(file.type) || (/^\s*</.test(beginning) && /<svg\s/.test(beginning));
}

/**
 * Guesses from the name and the beginning, for a file that is too large to parse. A trace contains JSON.
 * @param {File} file
 */
async function isScenario(file) {
  const beginning = await beginningOf(file);
  return /\.raft$/i.test(file.name) || (TITLE.test(beginning) && !beginning.includes("{"));
}

/**
 * Opens dropped and pasted files, the trace in the URL, and the class page.
 * Returns whether the URL has a trace.
 * @param {Opener} opener
 * @param {string | null} traceUrl The trace to open unless the fragment embeds one.
 */
export function attachFileListeners(opener, traceUrl) {
  /**
   * @template {keyof WindowEventMap} Name
   * @param {Name} name
   * @param {(event: WindowEventMap[Name]) => unknown} act
   * @param {AddEventListenerOptions} [options]
   */
  const on = (name, act, options) => addEventListener(name, (event) => opener.isInPage() && act(event), options);
  const openClass = () => location.hash === "#class" && opener.openClass();
  on("hashchange", openClass);
  openClass();

  on("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  on("drop", (event) => openDropped(event, opener));
  on("paste", (event) => openPasted(event, opener));

  on("hashchange", () => openTraceLink(location.hash, opener));
  on("click", () => setTimeout(() => forgetClosedTrace(opener)), { capture: true });

  if (openTraceLink(location.hash, opener)) return true;
  if (traceUrl) openAddress(traceUrl, opener);
  return Boolean(traceUrl);
}

/** @type {(event: DragEvent, opener: Opener) => void} */
function openDropped(event, opener) {
  const [file] = event.dataTransfer?.files ?? [];
  if (!file) return;
  event.preventDefault();
  openFile(file, opener);
}

/** @type {(event: ClipboardEvent, opener: Opener) => void} */
function openPasted(event, opener) {
  // Leave pasting into a text field alone.
  const [target] = event.composedPath();
  if (target instanceof Element && target.closest("input, textarea, .editor")) return;

  const [file] = event.clipboardData?.files ?? [];
  const text = event.clipboardData?.getData("text/plain") ?? "";
  if (file) openFile(file, opener);
  else if (text.trim()) openFile(new File([text], "clipboard"), opener);
}

/**
 * Removes a closed trace from the URL, or a reload would reopen it.
 * @param {Opener} opener
 */
function forgetClosedTrace(opener) {
  const isClosed = opener.traceCode !== undefined && !opener.hasTrace;
  if (isClosed && TRACE_LINK.test(location.hash)) history.replaceState(history.state, "", location.href.split("#")[0]);
}

/**
 * Opens a trace from a same-origin URL, or one embedded in a link.
 * @param {string} traceUrl
 * @param {Opener} opener
 */
export function openAddress(traceUrl, opener) {
  if (openTraceLink(traceUrl, opener)) return;
  const name = traceUrl.split(/[?#]/)[0].split("/").pop() || traceUrl;
  const isElsewhere = (originOf(traceUrl, document.baseURI) ?? location.origin) !== location.origin;
  opener.trace({ ...traceSource(name, opener, open, traceUrl), isElsewhere });

  async function open() {
    const answer = await fetch(traceUrl);
    if (!answer.ok || !answer.body) throw new Error(`${answer.status} ${answer.statusText}`);
    const size = answer.headers.get("content-encoding") ? null : answer.headers.get("content-length");
    return { stream: answer.body, size: size ? Number(size) : undefined };
  }
}
