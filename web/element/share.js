// Runs the Share menu's commands. Nothing may be awaited before copying, opening a tab or picking a file, because
// Safari only allows those during the click.

import { openClipDialog } from "./clips.js";
import { openFile } from "./files.js";
import {
  SHARED_TEXTS,
  clusterLink,
  currentLink,
  embeddedTraceLink,
  fragmentLink,
  pageAddress,
  traceLink,
} from "./links.js";
import { save, sourceOf } from "./save.js";
import { copyLater, homeworkLink } from "./teaching.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

/**
 * @param {Lifecycle} instance
 * @param {string} kind
 * @param {string} detail Depends on the kind:
 *   - a trace: the trace itself
 *   - a lesson: the end of its link
 *   - homework: the puzzle's ID
 *   - the failure table: the cluster's options
 *   - a clip, a strip or a figure: `playing` if the cluster was playing
 *   - otherwise: the open example's step, if exactly that step is shown
 */
export async function share(instance, kind, detail) {
  if (kind in SHARED_TEXTS) await copyText(instance, kind, detail);
  else if (kind === "homework") await copyHomework(instance, detail);
  else await openOrSave(instance, kind, detail);
}

/**
 * Copies a text and reports the outcome. `shared` gets the text only if the reader has to copy it by hand.
 * @type {typeof share}
 */
async function copyText({ element, playground, opener }, kind, detail) {
  const isTrace = kind === "link" && opener.hasTrace;
  const text = isTrace ? embeddedTraceLink(opener) || traceLink(opener) : SHARED_TEXTS[kind](element, detail);
  if (!text) {
    // The trace is too long for a link.
    playground?.shared("", 0);
    return;
  }
  try {
    await navigator.clipboard.writeText(text);
    const linkLength = kind === "link" || kind === "lesson" ? text.length : 0;
    playground?.shared(undefined, linkLength);
  } catch {
    playground?.shared(text, text.length);
  }
}

/** @type {(instance: Lifecycle, puzzle: string) => Promise<void>} */
async function copyHomework({ playground }, puzzle) {
  const address = homeworkLink(sourceOf(puzzle));
  const [isCopied, text] = await Promise.all([copyLater(address), address.catch(() => undefined)]);
  if (text) playground?.shared(isCopied ? undefined : text, text.length);
  else playground?.report("not-loaded", "");
}

/** @type {typeof share} */
async function openOrSave(instance, kind, detail) {
  const { element, mount, opener } = instance;
  // The menu only stays open to confirm a copy.
  mount?.querySelectorAll(":popover-open").forEach((menu) => /** @type {HTMLElement} */ (menu).hidePopover());
  if (kind === "clip" || kind === "strip" || kind === "element") {
    await openClipDialog(instance, kind === "element" ? "figure" : kind, detail === "playing");
  } else if (kind === "full") {
    open(currentLink(instance, detail) || pageAddress(), "_blank", "noopener");
  } else if (kind === "open") {
    const input = Object.assign(document.createElement("input"), { type: "file" });
    input.addEventListener("change", () => input.files?.[0] && openFile(input.files[0], opener));
    input.click();
  } else if (kind === "lesson-file") {
    await save(instance, kind, fragmentLink(detail), detail);
  } else {
    const address = kind === "save" ? clusterLink(element, detail) : "";
    await save(instance, kind, address, detail);
  }
}
