// What an element does only if it is the whole page rather than part of an article: it follows the URL, handles all
// key presses and dropped files, and draws in a worker.

import { linkedExample, linkedRecording, linksToNewFigure, linksToTable, queryOptions } from "../opening/address.js";
import { attachFileListeners } from "../opening/files.js";
import { followHistory } from "./history.js";
import { startWorker } from "../loading/loader.js";
import { OPEN_DRAFT, openEditor } from "./teaching.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

/**
 * Sets up the full page after its first frame. Returns whether a trace from the URL is being opened.
 * @param {Lifecycle} instance
 */
export function attachPageListeners(instance) {
  const { opener } = instance;
  followHistory(instance);
  addEventListener("hashchange", () => openFragment(instance));
  document.addEventListener("keydown", (event) => forwardKey(instance, event));
  renderInWorker(instance);
  const isNewFigure = linksToNewFigure();
  if (isNewFigure || wasEditing()) instance.enqueue("action", () => openEditor(instance, { isNewFigure }));
  return attachFileListeners(opener, queryOptions().get("trace"));
}

/** @param {Lifecycle} instance */
function openFragment(instance) {
  const { opener } = instance;
  if (!opener.isInPage()) return;
  if (linksToNewFigure()) openEditor(instance, { isNewFigure: true });
  const code = linkedRecording();
  const example = linkedExample();
  if (code) opener.openRecording(code, linksToTable());
  if (example) opener.openExample(example);
}

/**
 * Passes a key to the playground if nothing has the focus.
 * @type {(instance: Lifecycle, event: KeyboardEvent) => void}
 */
function forwardKey({ element, mount }, event) {
  const isAnythingFocused = event.target !== document.body && event.target !== document.documentElement;
  const hasDialog = mount?.querySelector("dialog[open]");
  if (isAnythingFocused || hasDialog || event.defaultPrevented || !element.isConnected) return;

  // The event doubles as the init dictionary, because the property names match.
  const copy = new KeyboardEvent(event.type, event);
  const wasHandled = mount?.querySelector(".playground")?.dispatchEvent(copy) === false;
  if (wasHandled) event.preventDefault();
}

/** Whether the scenario editor was open in this tab before a reload. */
function wasEditing() {
  try {
    return sessionStorage.getItem(OPEN_DRAFT) !== null;
  } catch {
    return false;
  }
}

/**
 * Moves drawing of the ring's moving parts to a worker once it is ready. Without a worker, the page keeps drawing.
 * @param {Lifecycle} instance
 */
function renderInWorker(instance) {
  const { playground, mount } = instance;
  try {
    const worker = startWorker("canvas-worker.js", "raft-playground");
    // The worker's first message means that it is ready.
    worker.onmessage = () => {
      // Its second message means that it has drawn a frame, so the page's own canvas can go. Until then, both draw.
      worker.onmessage = () => {
        mount?.querySelectorAll(".motion > :not(:last-child)").forEach((canvas) => canvas.remove());
        instance.renderer = undefined;
      };
      playground?.renderInWorker({
        postMessage(message, transfer) {
          if (!(message instanceof OffscreenCanvas)) instance.renderer?.postMessage(message);
          worker.postMessage(message, transfer);
        },
      });
    };
  } catch {
    // The page's Content Security Policy forbids workers, or the script is in a bundle.
  }
}
