// The style sheets shared by all elements: the frame that reserves their space, and the program's CSS.

// The height depends only on the width and the visible parts, so that the page's layout doesn't shift when the
// playground starts. An author can override it.
export const FRAME = `
  :host { display: block; margin-block: 1em; --top: 1; --ring: 1; --guide: 1; --controls: 1; --logs: 0; --time: 0; --tabs: 0; --headline: 1 }
  :host([hidden]) { display: none }
  :host([show]) { --top: 0; --ring: 0; --guide: 0; --controls: 0; --headline: 0 }
  :host(:is([show~="ring"], [show~="guide"])) { --top: 1 }
  :host([show~="ring"]) { --ring: 1 }
  :host([show~="guide"]) { --guide: 1 }
  :host([show~="headline"]:not([show~="guide"])) { --headline: 1; --guide: 1 }
  :host([show~="controls"]) { --controls: 1 }
  :host([show~="logs"]) { --logs: 1 }
  :host([show~="time"]) { --time: 1 }
  :host([show~="guarantees"]) { --tabs: 1 }
  ${[6, 7, 8, 9].map((rows) => `:host([nodes="${rows}"]) { --rows: ${rows} }`).join("")}
  .width { container-type: inline-size; height: 100% }
  .sized-box {
    display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); min-height: 100%; max-height: 100%;
    --rest: var(--logs) * (50px + clamp(5, var(--rows, 5), 9) * 30px) + var(--time) * (128px - var(--controls) * 50px) + (1 - var(--top)) * var(--tabs) * 44px;
    height: calc(var(--ring) * min(108cqw, 440px) + var(--guide) * 130px + var(--controls) * 96px + var(--rest));
  }
  @container (min-width: 520px) {
    .sized-box { height: calc(var(--top) * clamp(400px, 68cqw, 490px) + var(--headline) * 50px + (2 - var(--top)) * var(--controls) * 50px + var(--rest)) }
  }
  :host([show~="rules"]) .sized-box { height: calc(680px + var(--guide) * 130px + var(--controls) * 96px + var(--rest)) }
  @container (min-width: 680px) {
    :host([show~="rules"]) .sized-box { height: calc(654px + var(--controls) * 50px + var(--rest)) }
  }
  :host([failure-table]) .sized-box { height: 700px }
  :host([show~="all"]) .sized-box { height: 620px }
  @container (min-width: 600px) {
    :host([show~="all"]) .sized-box { height: clamp(500px, 62cqw, 760px) }
  }
  :host([full-page]) { margin: 0 }
  /* Skip rendering off screen. That also clips overflow, so leave a margin for focus outlines. */
  :host(:not([full-page])) .sized-box { content-visibility: auto; overflow-clip-margin: 4px }
  :host([full-page]) .sized-box { height: 100vh; height: 100dvh }
  .sized-box > * { grid-area: 1 / 1; min-width: 0; min-height: 0 }
  .sized-box > slot { display: block }
  .sized-box > slot ~ .mount { visibility: hidden }
  .sheet { display: none }
  @media print {
    .sheet { display: block; break-inside: avoid; print-color-adjust: exact }
    .sheet svg { display: block; width: min(100%, 12cm); height: auto; margin: auto; overflow: visible }
    .sheet > svg > rect { fill: none }
    .sheet + .sized-box { display: none }
    .sized-box:not(:has(.mount)) { height: auto }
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
    style.sheets[0].replaceSync(FRAME);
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
