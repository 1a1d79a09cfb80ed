// In a browser that lacks what the elements need, defines stand-ins that say so above the author's fallback. The real
// elements then find their names taken.
//
// This module runs on browsers from 2018. The build lowers its syntax, but it must not use newer APIs, such as
// `globalThis`.

import loadingTexts from "texts:loading";

import { VERSION } from "../built.js";
import { wordsOf } from "../words.js";

// Set through the CSS Object Model, which needs no style sheet and which every Content Security Policy allows.
const PANEL_STYLE = `
  all: initial; display: block; position: relative; z-index: 1; margin: 12px 0; padding: 8px 16px;
  border: 1px solid #b0201a; border-radius: 10px; background: #fff; color: #1a1d24;
  font: 15px/1.5 system-ui, sans-serif; visibility: inherit`;

// The smallest module that needs SIMD, as the program does: its header, and one function type that returns a `v128`.
const SIMD_MODULE = new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 96, 0, 1, 123]);

// Server-side rendering runs this module without `customElements`.
if (typeof customElements !== "undefined" && !isSupported()) {
  for (const name of ["raft-playground", "raft-experiment"]) {
    if (!customElements.get(name)) customElements.define(name, createStandInClass());
  }
}

function isSupported() {
  try {
    return (
      hasFullNesting() &&
      "adoptedStyleSheets" in ShadowRoot.prototype &&
      "popover" in HTMLElement.prototype &&
      "showPopover" in HTMLElement.prototype &&
      WebAssembly.validate(SIMD_MODULE) &&
      typeof OffscreenCanvas === "function" &&
      ["selector(:has(a))", "(container-type: size)"].every((feature) => CSS.supports(feature))
    );
  } catch {
    return false;
  }
}

/**
 * Chrome before 120 and Safari before 17.2 support `&`, but drop a nested rule that starts with a tag name.
 * `CSS.supports` cannot tell the difference. Throws in a browser without nesting or constructed style sheets.
 */
function hasFullNesting() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("p { a { color: red } }");
  const outer = /** @type {CSSStyleRule} */ (sheet.cssRules[0]);
  return outer.cssRules.length === 1;
}

function createStandInClass() {
  const message = messageIn("en");
  return class extends HTMLElement {
    static version = VERSION;
    /** @type {string[]} */
    static observedAttributes = [];

    get ready() {
      return Promise.reject(new Error(message));
    }

    connectedCallback() {
      if (this.shadowRoot) return;
      this.attachShadow({ mode: "open" }).append(createNotice(), document.createElement("slot"));
      if (this.hasAttribute("full-page")) this.querySelector(".loading")?.remove();
      // Later, so that the page's script can add its listener first.
      setTimeout(() =>
        this.dispatchEvent(new CustomEvent("raft-error", { detail: { message }, bubbles: true, composed: true })),
      );
    }
  };
}

/** @param {string} lang */
function messageIn(lang) {
  return wordsOf(lang, loadingTexts)("unsupported");
}

function createNotice() {
  const panel = document.createElement("div");
  panel.setAttribute("role", "alert");
  panel.style.cssText = PANEL_STYLE;
  for (const lang of ["en", "zh-CN"]) {
    const line = Object.assign(document.createElement("p"), { lang, textContent: messageIn(lang) });
    line.style.margin = "4px 0";
    panel.append(line);
  }
  return panel;
}
