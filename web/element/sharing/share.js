// Runs the Share menu's commands. Nothing may be awaited before copying, opening a tab or picking a file, because
// Safari only allows those during the click.
//
// A command that copies reports back with `playground.shared(notCopied, length)`. `notCopied` is undefined on success.
// Otherwise it is the text for the reader to copy by hand, or empty if there is no link. `length` is the link's length.

import { openClipDialog } from "./clips.js";
import { openFile } from "../opening/files.js";
import { SHARED_TEXTS, clusterLink, currentLink, fragmentLink, pageAddress, subjectOf, traceLink } from "./links.js";
import { save, sourceOf } from "./save.js";
import { copyLater, homeworkLink } from "../full-page/teaching.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

/**
 * Runs one command. The meaning of `detail` depends on the command's `kind`:
 * - `lesson`, `lesson-file`: the URL fragment that holds the lesson.
 * - `homework`: the puzzle's ID.
 * - `table`: the options of the cluster whose failure table is shared.
 * - `clip`, `strip`, `element`: `playing` if the cluster was playing.
 * - any other: the open example's step, if exactly that step is shown.
 * @param {Lifecycle} instance
 * @param {string} kind
 * @param {string} detail
 * @param {boolean} keepsSolution Whether links to a custom puzzle have the author's solution.
 */
export async function share(instance, kind, detail, keepsSolution) {
  if (kind in SHARED_TEXTS) await copyText(instance, kind, detail, keepsSolution);
  else if (kind === "homework") await copyHomework(instance, detail);
  else await openOrSave(instance, kind, detail, keepsSolution);
}

/**
 * Copies one of the `SHARED_TEXTS`. While a trace is open, the link leads to that trace instead of the cluster.
 * @type {typeof share}
 */
async function copyText({ element, playground, opener }, kind, detail, keepsSolution) {
  const isTrace = kind === "link" && opener.hasTrace;
  const text = isTrace ? traceLink(opener) : SHARED_TEXTS[kind](element, detail, keepsSolution);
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

/**
 * Copies the link that assigns a puzzle. The link takes time to build, so the clipboard is given a promise of it.
 * @type {(instance: Lifecycle, puzzle: string) => Promise<void>}
 */
async function copyHomework({ playground }, puzzle) {
  const pendingLink = homeworkLink(sourceOf(puzzle));
  const [isCopied, link] = await Promise.all([copyLater(pendingLink), pendingLink.catch(() => undefined)]);
  if (!link) {
    playground?.report("not-loaded", "");
    return;
  }
  const notCopied = isCopied ? undefined : link;
  playground?.shared(notCopied, link.length);
}

/**
 * Closes the menu, and then opens a dialog, a tab or a file, or saves a file.
 * @type {typeof share}
 */
async function openOrSave(instance, kind, detail, keepsSolution) {
  const { element, mount, opener } = instance;
  // The menu only stays open to confirm a copy.
  mount?.querySelectorAll(":popover-open").forEach((menu) => /** @type {HTMLElement} */ (menu).hidePopover());

  switch (kind) {
    case "clip":
    case "strip":
      await openClipDialog(instance, kind, detail === "playing", keepsSolution);
      break;
    case "element":
      await openClipDialog(instance, "figure", detail === "playing", keepsSolution);
      break;
    case "full":
      // Continue on the full page, in a new tab.
      open(currentLink(instance, detail, keepsSolution) || pageAddress(), "_blank", "noopener");
      break;
    case "open":
      pickAndOpenFile(opener);
      break;
    case "lesson-file":
      await save(instance, kind, fragmentLink(detail), detail);
      break;
    case "save":
      await save(instance, kind, clusterLink(element, subjectOf(element, detail, keepsSolution)), detail);
      break;
    default:
      // A picture needs no link.
      await save(instance, kind, "", detail);
  }
}

/** @param {Lifecycle["opener"]} opener */
function pickAndOpenFile(opener) {
  const input = Object.assign(document.createElement("input"), { type: "file" });
  input.addEventListener("change", () => input.files?.[0] && openFile(input.files[0], opener));
  input.click();
}
