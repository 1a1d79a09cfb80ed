// In print, each playground is replaced by a picture of its current state.

import { picture } from "./picture.js";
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
 * Adds an element's picture, always in the light theme.
 * @param {import("./lifecycle.js").Lifecycle} instance
 */
function addSheet({ isReady, playground, mount }) {
  const root = mount?.querySelector(".playground");
  if (!isReady || !playground || !(root instanceof HTMLElement)) return;
  const [sheet, { theme }] = [box("sheet"), root.dataset];
  root.dataset.theme = "light";
  sheet.append(picture(root, playground.snapshot().servers, playground.stillMotion()));
  root.dataset.theme = theme;
  root.closest(".sized-box")?.before(sheet);
  sheets.push(sheet);
}

function clear() {
  for (const sheet of sheets.splice(0)) sheet.remove();
}
