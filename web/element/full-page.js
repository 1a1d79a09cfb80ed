// What only the page itself does: it follows its address, takes all keys and files, and has a worker draw.

import { linked, linkedExample, query } from "./address.js";
import { attachFileListeners } from "./files.js";
import { startWorker } from "./loader.js";

/**
 * Returns whether the address has a trace, which is being opened.
 * @param {import("./lifecycle.js").Lifecycle} instance
 */
export function attachPageListeners(instance) {
  const { element, opener } = instance;
  addEventListener("hashchange", () => {
    if (!opener.isInPage()) return;
    const [code, example] = [linked(), linkedExample()];
    if (code) opener.code(code);
    if (example) opener.goTo(example);
  });
  // An embed takes keys only while the focus is inside.
  document.addEventListener("keydown", (event) => {
    const focused = event.target !== document.body && event.target !== document.documentElement;
    if (focused || event.defaultPrevented || !element.isConnected || instance.mount?.querySelector("dialog[open]")) return;
    // The event serves as its own description: each of its facts is a property with the same name.
    const again = new KeyboardEvent(event.type, event);
    if (instance.mount?.querySelector(".playground")?.dispatchEvent(again) === false) event.preventDefault();
  });
  renderInWorker(instance);
  return attachFileListeners(opener, query().get("trace"));
}

/**
 * Has a worker draw what moves in the ring, as soon as it can. Without one, the page goes on drawing.
 * @param {import("./lifecycle.js").Lifecycle} instance
 */
function renderInWorker({ playground, mount }) {
  try {
    const worker = startWorker("canvas-worker.js", "raft-playground");
    worker.onmessage = () => {
      // Its next message says that its canvas shows something. Until then, the page's canvas stays.
      worker.onmessage = () => mount?.querySelectorAll(".motion > :not(:last-child)").forEach((canvas) => canvas.remove());
      playground?.renderInWorker(worker);
    };
  } catch {
    // The page's policy forbids it, or the script is in a bundle.
  }
}
