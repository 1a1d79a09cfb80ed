// In print, each playground is replaced by a picture of its current state.

import { box } from "./shadow.js";
import { instances } from "./styles.js";

/** @type {HTMLElement[]} */
const sheets = [];

export function listenToPrinting() {
  globalThis.addEventListener?.("afterprint", clear);
  globalThis.addEventListener?.("beforeprint", () => {
    clear();
    instances.forEach(addSheet);
  });
}

/**
 * Adds the picture that replaces an element in print.
 * @param {import("./lifecycle.js").Lifecycle} instance
 */
function addSheet({ isReady, playground, mount }) {
  const picture = isReady && playground?.sheet();
  if (!picture) return;
  const sheet = box("sheet");
  sheet.append(picture);
  mount?.closest(".sized-box")?.before(sheet);
  sheets.push(sheet);
}

function clear() {
  for (const sheet of sheets.splice(0)) sheet.remove();
}
