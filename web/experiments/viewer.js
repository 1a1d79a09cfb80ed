// Replays one simulated trial of a <raft-experiment>. The replay runs in the <raft-playground> that the experiment's
// `for` attribute names, or else in a new one below the chart.

import { button, html, renderMarkup } from "../element/dom.js";

/** @typedef {{ code: string, slowdown: number, caption: string }} Trial */

// These attributes would override `state` or seek away from its moment.
const CONFLICTING_ATTRIBUTES = ["example", "puzzle", "scenario", "trace", "at"];

// The share of a new playground that should be on screen before it plays.
const VISIBLE_SHARE_MIN = 0.4;

// Some browsers never refetch a URL that has failed, so each retry changes the query.
let failedLoads = 0;

export class Viewer {
  element = html("div", { class: "viewer" });
  #host;
  #lang;
  #words;
  /**
   * The element that gets the focus back when the replay is closed.
   * @type {HTMLElement | undefined}
   */
  #opener;

  /**
   * @param {HTMLElement} host
   * @param {string} lang
   * @param {import("./types.js").Words} words
   */
  constructor(host, lang, words) {
    this.#host = host;
    this.#lang = lang;
    this.#words = words;
    // The page's listeners expect events only from its own playgrounds.
    for (const name of ["raft-ready", "raft-change"]) {
      this.element.addEventListener(name, (event) => event.stopPropagation());
    }
  }

  /**
   * @param {Trial} trial
   * @param {HTMLElement} opener
   */
  async open(trial, opener) {
    if (!customElements.get("raft-playground")) await loadPlayground();
    this.#opener = opener;

    const root = /** @type {Document | ShadowRoot} */ (this.#host.getRootNode());
    const named = root.getElementById(this.#host.getAttribute("for") ?? "");
    if (named?.localName === "raft-playground") replayIn(named, trial);
    else this.#replayBelowChart(trial);
  }

  /** @param {Trial} trial */
  #replayBelowChart({ code, slowdown, caption }) {
    const playground = document.createElement("raft-playground");
    const attributes = {
      state: code,
      speed: String(slowdown),
      lang: this.#lang.replace("zh-CN", "zh"),
      loading: "eager",
    };
    for (const [name, value] of Object.entries(attributes)) playground.setAttribute(name, value);

    const description = html("p", { tabindex: "-1" }, ...renderMarkup(caption));
    const close = button("", this.#words("close"), () => this.close());
    this.element.replaceChildren(html("div", { class: "row" }, description, close), playground);
    description.focus({ preventScroll: true });
    scrollToElement(this.element);
    playWhenVisible(playground);
  }

  close() {
    if (this.element.matches(":focus-within")) this.#opener?.focus();
    this.element.replaceChildren();
  }
}

/** @type {(playground: Element, trial: Trial) => void} */
function replayIn(playground, { code, slowdown }) {
  // Remove `state` first, so that reopening the same trial restarts it.
  for (const name of [...CONFLICTING_ATTRIBUTES, "state"]) playground.removeAttribute(name);
  playground.setAttribute("speed", String(slowdown));
  playground.setAttribute("state", code);
  scrollToElement(playground);
}

async function loadPlayground() {
  const address = new URL(
    failedLoads ? `raft-playground.js?again=${failedLoads}` : "raft-playground.js",
    import.meta.url,
  );
  await import(address.href).catch((reason) => {
    failedLoads += 1;
    throw reason;
  });
}

/**
 * Plays once the playground is visible. Calling `play` off screen would make it run without waiting for its reader.
 * @param {HTMLElement} element
 */
function playWhenVisible(element) {
  const playground = /** @type {HTMLElement & { ready: Promise<unknown>, play(): void }} */ (element);
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      playground.play();
    },
    { threshold: VISIBLE_SHARE_MIN },
  );
  // The playground reports its own errors.
  playground.ready.then(
    () => observer.observe(playground),
    () => {},
  );
}

/** @param {Element} element */
function scrollToElement(element) {
  const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
  element.scrollIntoView({ block: "nearest", behavior: prefersReducedMotion ? "instant" : "smooth" });
}
