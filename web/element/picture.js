// Renders a playground's ring and logs as one SVG picture, for saving and printing.

/** @typedef {import("./web.js").Snapshot} Snapshot */

const SVG = "http://www.w3.org/2000/svg";
// The size of the ring, in its own units: see `layout/ring.rs`.
export const [WIDTH, HEIGHT] = [540, 564];
// The space next to the outermost label.
const MARGIN = 6;
// The logs below the ring: one row per server, with as many recent entries as fit.
const LOGS = { left: 52, column: 68, row: 28, entry: 23, head: 22, margin: 10 };
const COLUMNS = Math.floor((WIDTH - LOGS.left - LOGS.margin) / LOGS.column);

// The CSS properties that are inlined on each shape, since the picture has no style sheet.
const STYLES = [
  "display", "visibility", "opacity", "fill", "fill-opacity", "stroke", "stroke-opacity", "stroke-width", "stroke-dasharray",
  "stroke-linecap", "stroke-linejoin", "paint-order", "font-family", "font-size", "font-weight", "text-anchor",
  "dominant-baseline", "letter-spacing",
];

/**
 * Copies a shape with its style.
 * @param {Element} shape
 * @returns {Element}
 */
function styled(shape) {
  const copy = /** @type {Element} */ (shape.cloneNode(false));
  const style = getComputedStyle(shape);
  for (const name of STYLES) copy.setAttribute(name, style.getPropertyValue(name));
  // A `transform` attribute has already been cloned.
  if (style.transform !== "none" && !copy.hasAttribute("transform")) copy.setAttribute("transform", style.transform);
  for (const name of ["class", "tabindex", "role"]) copy.removeAttribute(name);
  for (const child of shape.childNodes) {
    copy.append(child instanceof Element ? styled(child) : child.cloneNode());
  }
  return copy;
}

/**
 * @param {string} name
 * @param {Record<string, string | number>} values
 * @param {...(Element | string)} content
 */
function shape(name, values, ...content) {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(values)) made.setAttribute(key, String(value));
  made.append(...content);
  return made;
}

/**
 * A term's colours, read from the style sheet.
 * @param {Element} playground
 * @param {number} term
 */
function coloursOf(playground, term) {
  const probe = document.createElement("i");
  // The classes repeat, see `palette.rs`.
  probe.className = `term-${((term - 1) % 16) + 1}`;
  playground.append(probe);
  const style = getComputedStyle(probe);
  const [line, fill, ink] = ["line", "fill", "ink"].map((part) => style.getPropertyValue(`--term-${part}`));
  probe.remove();
  return { line, fill, ink };
}

/**
 * The logs as shapes, with their top edge at y = 0.
 * @param {Element} playground
 * @param {Snapshot["servers"]} servers
 */
function logs(playground, servers) {
  const { left, column, row, entry: height, head } = LOGS;
  const style = getComputedStyle(playground);
  const [ink, muted, ground] = ["--ink", "--muted", "--panel"].map((name) => style.getPropertyValue(name));
  const words = (/** @type {number} */ x, /** @type {number} */ y, /** @type {string} */ text, /** @type {object} */ more) =>
    shape("text", { x, y, "font-size": 13, "text-anchor": "middle", fill: ink, ...more }, text);
  const last = Math.max(COLUMNS, ...servers.flatMap(({ log }) => log.slice(-1).map(({ index }) => index)));
  const first = last - COLUMNS + 1;
  const [hasTerms, hasCommits] = ["terms", "commits"].map((layer) => !playground.classList.contains(`without-${layer}`));
  const noOp = playground.getAttribute("data-no-op") ?? "";
  const middle = (/** @type {number} */ index) => left + (index - first + 0.5) * column;
  const picture = shape("g", { "font-family": style.fontFamily });
  // The columns highlighted by the example's caption.
  for (const index of new Set([...playground.querySelectorAll(".lit")].map((cell) => Number(cell.getAttribute("data-index"))))) {
    if (index < first) continue;
    const column = { x: middle(index) - LOGS.column / 2, y: 0, width: LOGS.column, height: head + servers.length * row - 2 };
    picture.append(shape("rect", { ...column, rx: 5, fill: style.getPropertyValue("--good"), "fill-opacity": 0.2 }));
  }
  for (let index = first; index <= last; index++) {
    picture.append(words(middle(index), head - 7, String(index), { fill: muted }));
  }
  for (const [nth, { name, role, log }] of servers.entries()) {
    const top = head + nth * row;
    const look = { "text-anchor": "start", "font-weight": role === "leader" ? 700 : 400 };
    picture.append(words(LOGS.margin + 6, top + 17, name, look));
    for (const { index, term, label, committed } of log.filter(({ index }) => index >= first)) {
      // A crashed server's persisted entries are faded, as on the page.
      const isPale = role === "crashed";
      const colours = coloursOf(playground, hasTerms ? term : 1);
      const box = { x: middle(index) - column / 2 + 1.5, y: top, width: column - 3, height, rx: 5 };
      const paint = committed || isPale || !hasCommits
        ? { fill: colours.fill, "stroke-dasharray": "none" }
        : { fill: ground, "stroke-dasharray": "4 3" };
      // The dash of a no-op would be read as a minus before the term.
      const shown = label === "—" ? noOp : label.replace(/^(.{4}).{2,}/, "$1…");
      const entry = shape(
        "g",
        { opacity: isPale ? 0.5 : 1 },
        shape("rect", { ...box, ...paint, stroke: colours.line, "stroke-width": 1.5 }, shape("title", {}, `${label}, ${term}`)),
        words(middle(index) - 10, top + 16, shown, { fill: committed ? colours.ink : ink }),
        words(middle(index) + column / 2 - 5, top + 16, hasTerms ? `T${term}` : "", { "font-size": 11, "text-anchor": "end", fill: muted }),
      );
      picture.append(entry);
    }
  }
  return picture;
}

/**
 * The ring's extent, in its own units. In a small playground, the labels are large enough to overflow it.
 * @param {Element | null} ring
 */
function extent(ring) {
  const boxes = [...(ring?.querySelectorAll(":scope > svg") ?? [])].map((layer) => /** @type {SVGSVGElement} */ (layer).getBBox());
  const beyond = (/** @type {(box: DOMRect) => number} */ reach) => Math.ceil(Math.max(0, ...boxes.map((box) => reach(box) + MARGIN)));
  return {
    side: beyond(({ x, width }) => Math.max(-x, x + width - WIDTH)),
    above: beyond(({ y }) => -y),
    below: ring ? HEIGHT + beyond(({ y, height }) => y + height - HEIGHT) : 0,
  };
}

/**
 * The ring and the logs as a picture that needs no style sheet.
 * @param {HTMLElement} playground
 * @param {Snapshot["servers"]} servers
 * @param {Element | undefined} motion the canvas's content, as SVG shapes
 */
export function picture(playground, servers, motion) {
  const ring = playground.querySelector(".picture");
  const { side, above, below } = extent(ring);
  const width = WIDTH + 2 * side;
  const height = above + below + LOGS.head + servers.length * LOGS.row + LOGS.margin;
  const [stage, panel] = [ring?.parentElement ?? playground, playground].map((part) => getComputedStyle(part).backgroundColor);
  const drawn = shape(
    "svg",
    { xmlns: SVG, viewBox: `${-side} ${-above} ${width} ${height}`, width, height, direction: "ltr" },
    shape("rect", { x: -side, y: -above, width, height, fill: panel }),
    shape("rect", { x: -side, y: -above, width, height: above + below, fill: stage }),
  );
  for (const part of [...(ring?.children ?? [])]) {
    const canvas = part.querySelector("canvas");
    const layer = canvas ? shape("svg", {}, motion ?? "") : part;
    // Insert the shapes into the page briefly, so that the style sheet colours them.
    canvas?.after(layer);
    if (layer.localName === "svg") drawn.append(shape("g", {}, ...styled(layer).children));
    if (canvas) layer.remove();
  }
  drawn.append(shape("g", { transform: `translate(0 ${below})` }, logs(playground, servers)));
  return drawn;
}
