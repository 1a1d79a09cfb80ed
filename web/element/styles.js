// The style sheets shared by all elements: the frame that reserves their space, and the program's CSS.

import { HOST_RULES } from "./host-rules.js";

// The height of a figure's ring for one to nine servers, with its margins: in an article's column, as in `picture/poster.rs`, and
// on a phone.
const RING_HEIGHTS = [[198, 198], [198, 198], [278, 300], [298, 310], [394, 380], [468, 420], [468, 440], [468, 460], [468, 460]];
const seats = RING_HEIGHTS.map(([wide, narrow], nth) =>
  `:host([nodes="${nth + 1}"]), .sized-box[data-seats="${nth + 1}"] { --rows: ${nth + 1}; --wide-ring: ${wide}px; --narrow-ring: ${narrow}px }`);
/** Selects the box once its playground has these classes. */
const started = (/** @type {string} */ classes) => `.sized-box:where(:has(> .mount > ${classes}))`;
// The layout with a panel beside the ring, as far as the attributes tell.
const WITH_PANEL = `:host(:is([puzzle], [trace], [show~="guide"]:where(:not([example], [src], [scenario])))) .sized-box:where(:not(.live)), ${started(".with-panel")}`;

// The element reserves `--height` from its attributes or its poster, so that the page's layout doesn't shift when the
// playground starts. An author can override the height.
export const FRAME = `
  :host { display: block; margin-block: 1em; --top: 1; --ring: 1; --guide: 1; --controls: 1; --logs: 0; --time: 0; --tabs: 0; --headline: 1; --clicks: 1 }
  :host { --rows: 5; --wide-ring: ${RING_HEIGHTS[4][0]}px; --narrow-ring: ${RING_HEIGHTS[4][1]}px }
  :host([hidden]) { display: none }
  :host([readonly]) { --clicks: 0 }
  :host([show]) { --top: 0; --ring: 0; --guide: 0; --controls: 0; --headline: 0 }
  :host(:is([show~="ring"], [show~="guide"])) { --top: 1 }
  :host([show~="ring"]) { --ring: 1 }
  :host([show~="guide"]) { --guide: 1 }
  :host([show~="headline"]:not([show~="guide"])) { --headline: 1; --guide: 1 }
  :host([show~="controls"]), ${started(".has-steps")} { --controls: 1 }
  :host([show~="logs"]), ${started(".has-logs")} { --logs: 1 }
  :host([show~="time"]), ${started(".has-time")} { --time: 1 }
  :host([show~="guarantees"]) { --tabs: 1 }
  ${started(".as-figure:not(.has-ring)")} { --ring: 0 }
  ${seats.join("")}
  .width { container-type: inline-size; height: 100% }
  .sized-box {
    display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); height: 100%;
    --ring-height: var(--narrow-ring); --ring-slack: 40px; --caption-height: 69px; --row-height: calc(46px + var(--controls) * 30px);
    --logs-height: calc(46px + var(--rows) * 30px);
    --rest: var(--logs) * (50px + clamp(5, var(--rows), 9) * 30px) + var(--time) * (128px - var(--controls) * 50px) + (1 - var(--top)) * var(--tabs) * 44px;
    --height: calc(
      2px + var(--ring) * var(--ring-height) + var(--logs) * (var(--logs-height) + (1 - var(--ring)) * 6px) + var(--guide) * var(--caption-height)
      + max(var(--controls), var(--ring) * var(--clicks)) * var(--row-height) + var(--time) * 128px + var(--tabs) * 44px
    );
  }
  .sized-box::before { content: ""; grid-area: 1 / 1; height: var(--height); max-height: 100% }
  /* A poster shrinks with the column, but the live figure needs more lines instead. */
  .sized-box:where(.with-poster) { --height: calc(var(--poster) + 90px) }
  ${WITH_PANEL} { --height: calc(var(--ring) * min(108cqw, 440px) + var(--guide) * 130px + var(--controls) * 96px + var(--rest)) }
  @container (min-width: 520px) {
    .sized-box { --ring-height: var(--wide-ring); --ring-slack: clamp(30px, var(--wide-ring) - 300px, 80px); --caption-height: 48px; --row-height: 46px }
    .sized-box:where(.with-poster) { --height: var(--poster) }
    ${WITH_PANEL} { --height: calc(var(--top) * clamp(400px, 68cqw, 490px) + var(--headline) * 50px + (2 - var(--top)) * var(--controls) * 50px + var(--rest)) }
  }
  :host([show~="rules"]) .sized-box { --height: calc(680px + var(--guide) * 130px + var(--controls) * 96px + var(--rest)) }
  @container (min-width: 680px) {
    :host([show~="rules"]) .sized-box { --height: calc(654px + var(--controls) * 50px + var(--rest)) }
  }
  :host([failure-table]) .sized-box { --height: 700px }
  :host([show~="all"]) .sized-box, ${started(":not(.article)")} { --height: 620px }
  @container (min-width: 600px) {
    :host([show~="all"]) .sized-box, ${started(":not(.article)")} { --height: clamp(500px, 62cqw, 760px) }
  }
  :host([full-page]) { margin: 0 }
  /* Skip rendering off screen. That also clips overflow, so leave a margin for focus outlines. */
  :host(:not([full-page])) .sized-box:not(.with-poster) { content-visibility: auto; contain-intrinsic-height: auto var(--height); overflow-clip-margin: 4px }
  :host([full-page]) .sized-box { --height: 100dvh }
  .sized-box > * { grid-area: 1 / 1; min-width: 0; min-height: 0 }
  .sized-box > slot { display: block }
  .sized-box:not(.live) > .mount { visibility: hidden; contain: size }
  /* A hidden poster keeps holding the figure's height. */
  .sized-box.live:not(.unopened) > slot { visibility: hidden }
  .sized-box.live:not(.with-poster) > slot { display: none }
  .sized-box.unopened > slot { grid-row: 2 }
  .sized-box.unopened::before { display: none }
  :host > slot::slotted(img), .sized-box > slot::slotted(img) { max-width: 100%; height: auto }
  .sheet { display: none }
  @media print {
    .sheet { display: block; break-inside: avoid; print-color-adjust: exact }
    .sheet svg { display: block; max-width: min(100%, 15cm); height: auto; margin: auto; overflow: visible }
    .sheet > svg > rect { fill: none }
    .sheet + .sized-box { display: none }
    .sized-box:not(.live)::before { display: none }
    .sized-box { break-inside: avoid }
  }
  .failure {
    position: relative; z-index: 1; margin: 0 0 12px; padding: 12px 16px; border: 1px solid #b0201a; border-radius: 10px;
    background: Canvas; color: CanvasText; font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere;
  }
  :host([full-page]) > slot::slotted(.loading) { display: none !important }
  .failure p { margin: 0 }
  .failure button {
    margin-top: 8px; padding: 4px 12px; border: 1px solid; border-radius: 6px;
    background: none; color: inherit; font: inherit;
  }`;

/**
 * The lifecycles of all elements that are in a document.
 * @type {Set<import("./lifecycle.js").Lifecycle>}
 */
export const instances = new Set();
let rules = "";
/** @type {WeakMap<Document, { sheets: CSSStyleSheet[], rules: string }>} */
const styles = new WeakMap();

/**
 * The shared style sheets for a document. A constructed sheet only works in the document that created it.
 * @param {Document} document
 */
export function sheetsOf(document) {
  const view = document.defaultView;
  if (!view) return [];
  let style = styles.get(document);
  if (!style) {
    style = { sheets: [new view.CSSStyleSheet(), new view.CSSStyleSheet()], rules: "" };
    style.sheets[0].replaceSync(HOST_RULES + FRAME);
    styles.set(document, style);
    // Elements get no `disconnectedCallback` when their frame or window closes.
    if (view !== window) view.addEventListener("pagehide", () => removeFrom(document));
  }
  if (style.rules !== rules) style.sheets[1].replaceSync(rules);
  style.rules = rules;
  return style.sheets;
}

/** @param {Document} document */
function removeFrom(document) {
  for (const { element } of [...instances]) if (element.ownerDocument === document) element.remove();
}

/** @param {string} loaded */
export function setRules(loaded) {
  rules = loaded;
  for (const { element } of instances) sheetsOf(element.ownerDocument);
}
