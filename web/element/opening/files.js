// Opens files that the reader picks, drops or pastes.
//
// A file can be a figure's image, a scenario, a link, a class list or a trace; `openFile` decides which. A trace is
// another implementation's event log, which `traces.js` streams to the program. All other files are read whole.

import { sourceIn } from "../images/image-file.js";
import { SHORT_FILE_BYTES_MAX, forgetClosedTrace, openTraceBlob, openTraceLink, openTraceUrl } from "./traces.js";

/** @typedef {import("./opener.js").Opener} Opener */

// How much of an image is searched for its scenario. This is enough for the largest scenario.
const IMAGE_BYTES_MAX = 20_000_000;
// Enough of a file to guess its type.
const BEGINNING_BYTES = 4_096;
// A scenario's title.
const TITLE = /^[ \t]*(title|[标標][题題])[ \t]*[:：]/im;

/**
 * Opens a file of any type. Whatever is not recognized goes to the trace reader.
 * @param {File} file
 * @param {Opener} opener
 */
export async function openFile(file, opener) {
  if (opener.isClassListOpen) return openInClassList(file, opener);

  const openAsTrace = () => openTraceBlob(file.name, file, opener);
  if (await isImage(file)) return opener.openImage(file.name, sourceIn(await file.slice(0, IMAGE_BYTES_MAX).text()));
  if (file.size > SHORT_FILE_BYTES_MAX && (await isScenario(file))) return opener.refuseScenario(file.name);

  // An unreadable file also goes to the trace reader, which reports the error.
  const bytes = await shortContentOf(file);
  if (!bytes) return openAsTrace();

  // The program detects the type, and calls either `scenario` or `other` with the text.
  /** @type {Parameters<Opener["openShortFile"]>[0]} */
  const shortFile = {
    bytes,
    isClassList: false,
    hasScenarioName: hasScenarioName(file),
    scenario: (text) => opener.openScenario(text),
    other(text, encoding) {
      // Each of these opens the text and returns true if it recognizes the format.
      if (openTraceLink(text, opener)) return;
      if (opener.tryOpenClassList(classFile(text, bytes, encoding))) return;
      if (opener.tryOpenLink(text)) return;
      openAsTrace();
    },
  };
  return opener.openShortFile(shortFile, await isScenario(file));
}

/**
 * While the class list is open, every file is for it. An error anywhere else would be hidden behind its dialog.
 * @type {(file: File, opener: Opener) => Promise<void>}
 */
async function openInClassList(file, opener) {
  const refuse = () => opener.openClassList({ text: "", refusedName: file.name });
  const bytes = await shortContentOf(file);
  if (!bytes || (await isImage(file))) return refuse();

  return opener.openShortFile({
    bytes,
    isClassList: true,
    scenario: refuse,
    other: (text, encoding) => (text ? opener.openClassList(classFile(text, bytes, encoding)) : refuse()),
  });
}

/**
 * Undefined if the file is long or cannot be read.
 * @param {File} file
 */
async function shortContentOf(file) {
  const buffer = file.size <= SHORT_FILE_BYTES_MAX && (await file.arrayBuffer().catch(() => undefined));
  return buffer ? new Uint8Array(buffer) : undefined;
}

/** @type {(text: string, bytes: Uint8Array, encoding?: string) => import("../web.js").ClassFile} */
const classFile = (text, bytes, encoding) => ({ text, guessed: encoding ? { bytes, encoding } : undefined });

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

/** @param {File} file */
const hasScenarioName = (file) => /\.raft$/i.test(file.name);

/**
 * Guesses from the name and the beginning, for a file that is not decoded or parsed yet. A trace contains JSON.
 * @param {File} file
 */
async function isScenario(file) {
  const beginning = await beginningOf(file);
  return hasScenarioName(file) || (TITLE.test(beginning) && !beginning.includes("{"));
}

/**
 * Opens dropped and pasted files, the trace in the URL, and the class page.
 * Returns whether the URL has a trace.
 * @param {Opener} opener
 * @param {string | null} traceUrl The trace to open unless the fragment embeds one.
 */
export function attachFileListeners(opener, traceUrl) {
  /**
   * Listens to the window, but ignores events while the element is out of the document.
   * @template {keyof WindowEventMap} Name
   * @param {Name} name
   * @param {(event: WindowEventMap[Name]) => unknown} act
   * @param {AddEventListenerOptions} [options]
   */
  const on = (name, act, options) => addEventListener(name, (event) => opener.isInPage() && act(event), options);

  const openClassIfLinked = () => {
    if (location.hash === "#class") opener.openClass();
  };
  on("hashchange", openClassIfLinked);
  openClassIfLinked();

  on("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  on("drop", (event) => openDropped(event, opener));
  on("paste", (event) => openPasted(event, opener));

  on("hashchange", () => openTraceLink(location.hash, opener));
  on("click", () => setTimeout(() => forgetClosedTrace(opener)), { capture: true });

  if (openTraceLink(location.hash, opener)) return true;
  if (traceUrl) openTraceUrl(traceUrl, opener);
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
  // A spreadsheet copies its cells as an image too.
  if (file && !(opener.isClassListOpen && text.trim())) openFile(file, opener);
  else if (text.trim()) openFile(new File([text], "clipboard"), opener);
}
