// On paper, the picture of the moment takes the place of each playground.

import { HEIGHT, WIDTH, picture, shape } from "./picture.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

/** @type {Set<Lifecycle>} */
let lives = new Set();
/** @type {HTMLElement[]} */
const sheets = [];

/**
 * A copy of the canvas, which is in the centre of the ring and covers only what moves. Its shapes would need the second file
 * of the program.
 * @param {HTMLCanvasElement} canvas
 */
function copied(canvas) {
  const [area, covered] = [canvas.parentElement ?? canvas, canvas].map((part) => part.getBoundingClientRect());
  const scale = Math.min(area.width / WIDTH, area.height / HEIGHT) || 1;
  const [width, height] = [covered.width / scale, covered.height / scale];
  const copy = Object.assign(document.createElement("canvas"), { width: canvas.width, height: canvas.height });
  copy.getContext("2d")?.drawImage(canvas, 0, 0);
  return shape("foreignObject", { x: (WIDTH - width) / 2, y: (HEIGHT - height) / 2, width, height }, copy);
}

/**
 * Draws an element in the colours of paper.
 * @param {Lifecycle} life
 */
function sheetOf({ element }) {
  const playground = element.shadowRoot?.querySelector(".playground");
  const place = element.shadowRoot?.querySelector(".place");
  if (!(playground instanceof HTMLElement) || !place) return;
  /** @type {import("./web.js").Snapshot["servers"]} */
  let servers = [];
  try {
    ({ servers } = element.snapshot());
  } catch {
    // Nobody has turned to it yet, so nothing is in its logs.
    if (!playground.querySelector(".picture")) return;
  }
  const { colorScheme } = getComputedStyle(playground);
  const { theme } = playground.dataset;
  playground.dataset.theme = "light";
  const drawn = picture(playground, servers, copied);
  playground.dataset.theme = theme;
  const sheet = Object.assign(document.createElement("div"), { className: `sheet ${colorScheme}` });
  sheet.append(drawn);
  place.before(sheet);
  sheets.push(sheet);
}

function clear() {
  for (const sheet of sheets.splice(0)) sheet.remove();
}

addEventListener("afterprint", clear);
addEventListener("beforeprint", () => {
  clear();
  lives.forEach(sheetOf);
});

/**
 * Says which elements the page has.
 * @param {Set<Lifecycle>} all
 */
export function print(all) {
  lives = all;
}
