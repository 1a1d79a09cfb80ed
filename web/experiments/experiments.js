// Defines <raft-experiment>. This script only reserves each element's space and loads the rest when the reader scrolls
// near.

// This import comes first, because an old browser may fail in any other.
import "../element/loading/unsupported.js";

import loadingTexts from "texts:loading";

import { hostRules } from "../element/host/host-rules.js";
import { LoadError, loadScript } from "../element/loading/loader.js";
import { closestLanguage, wordsOf } from "../element/words.js";

/** @typedef {import("./experiments-figure.js").Figure} Figure */

// The height depends only on the width, so nothing shifts when the figure loads. `docs/experiments.md` lists the same
// heights.
const SIZING_CSS = `
  :host { display: block; margin-block: 1em }
  :host([hidden]) { display: none }
  .width { container-type: inline-size }
  .sized-box { height: 740px }
  @container (min-width: 560px) { .sized-box { height: 600px } }
  .sized-box > slot { display: grid; align-content: center; height: 100%; overflow: hidden }
  @media screen { .sized-box:has(.figure) > slot { display: none } }
  @media print {
    .sized-box { height: auto; break-inside: avoid }
    .sized-box:has(.figure.has-runs) > slot, .figure:not(.has-runs), .failure { display: none !important }
  }
  .failure { margin: 0; font: 14px/1.4 system-ui, sans-serif; overflow-wrap: anywhere }`;

/** @param {string} className */
const createDiv = (className) => Object.assign(document.createElement("div"), { className });

class RaftExperiment extends HTMLElement {
  static observedAttributes = [
    "timeout-min",
    "timeout-max",
    "latency",
    "servers",
    "crashes",
    "clients",
    "clients-lose",
  ];

  #root = this.attachShadow({ mode: "open" });
  #sizedBox = createDiv("sized-box");
  #failureNotice = Object.assign(document.createElement("p"), { className: "failure", role: "alert" });
  #proximityObserver = new IntersectionObserver((entries) => this.#loadIfNear(entries), { rootMargin: "100% 0px" });
  /** @type {Promise<Figure> | undefined} */
  #figurePromise;
  /** @type {Figure | undefined} */
  #figure;
  /** Counts the calls of `run` and `stop`. A run begins only if it is still the latest once the figure has loaded. */
  #calls = 0;

  constructor() {
    super();
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(hostRules(document) + SIZING_CSS);
    this.#root.adoptedStyleSheets = [sheet];
    this.#sizedBox.append(document.createElement("slot"));
    this.#root.appendChild(createDiv("width")).append(this.#sizedBox);
  }

  connectedCallback() {
    if (!this.#figurePromise) this.#proximityObserver.observe(this);
  }

  disconnectedCallback() {
    this.#proximityObserver.disconnect();
    this.stop();
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    this.#figure?.readAttribute(name);
  }

  /** Same as pressing Run. Resolves to the detail of `raft-result`, or to null if the run is stopped or fails. */
  async run() {
    const call = ++this.#calls;
    const figure = await this.#loadOnce();
    return call === this.#calls ? figure.run() : null;
  }

  stop() {
    this.#calls++;
    this.#figure?.stop();
  }

  /** @param {IntersectionObserverEntry[]} entries */
  #loadIfNear(entries) {
    if (entries.some((entry) => entry.isIntersecting)) this.#loadOnce().catch(() => {});
  }

  #loadOnce() {
    this.#proximityObserver.disconnect();
    return (this.#figurePromise ??= this.#loadFigure());
  }

  async #loadFigure() {
    const lang = closestLanguage(this.closest("[lang]")?.getAttribute("lang") || navigator.language, loadingTexts);
    this.#failureNotice.remove();
    try {
      /** @type {[typeof import("./experiments-figure.js"), { default: import("./types.js").Published[] } | false]} */
      const [{ Figure }, published] = await Promise.all([
        loadScript("experiments-figure.js"),
        this.getAttribute("name") === "downtime" && loadScript("experiments-published.js"),
      ]);
      this.#figure = new Figure(this, this.#sizedBox, lang, published ? published.default : []);
      return this.#figure;
    } catch (reason) {
      this.#figurePromise = undefined;
      this.#reportFailure(reason, lang);
      throw reason;
    }
  }

  /**
   * Shows why the figure could not be loaded, with a button that tries again, and dispatches `raft-error`.
   * @param {unknown} reason
   * @param {string} lang
   */
  #reportFailure(reason, lang) {
    const words = wordsOf(lang, loadingTexts);
    const isOutdated = reason instanceof LoadError && reason.isOutdated;
    const button = Object.assign(document.createElement("button"), {
      textContent: words(isOutdated ? "reload" : "try_again"),
    });
    button.addEventListener("click", () => (isOutdated ? location.reload() : this.#loadOnce().catch(() => {})));
    this.#failureNotice.replaceChildren(`${words("experiment_not_loaded")} ${reason} `, button);
    this.#root.prepend(this.#failureNotice);

    const detail = { message: String(reason) };
    this.dispatchEvent(new CustomEvent("raft-error", { detail, bubbles: true, composed: true }));
  }
}

if (!customElements.get("raft-experiment")) customElements.define("raft-experiment", RaftExperiment);
