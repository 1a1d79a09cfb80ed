// The preview of a figure's HTML. It is the element that the code creates, so the two cannot differ.

import { html } from "../element/dom.js";
import { afterFrame } from "../element/pauses.js";

const EVENTS = ["raft-ready", "raft-change", "raft-solved", "raft-error"];

export class ElementPreview {
  element = html("div", { class: "element-preview", role: "img" });
  /** @type {HTMLElement | undefined} */
  #latest;
  /** @type {ResizeObserver | undefined} */
  #observer;

  constructor() {
    // The dialog is inside a playground, whose listeners would take these events for that playground's own.
    for (const name of EVENTS) this.element.addEventListener(name, (event) => event.stopPropagation());
  }

  /**
   * @param {Record<string, string>} attributes
   * @param {string} description For readers who cannot see the preview.
   * @param {(height: number) => void} onHeight Called with the element's height, until another element is shown.
   */
  async show(attributes, description, onHeight) {
    const playground = document.createElement("raft-playground");
    for (const [name, value] of Object.entries(attributes)) playground.setAttribute(name, value);
    playground.setAttribute("loading", "eager");
    // A change in the preview would not reach the code.
    playground.inert = true;
    this.element.ariaLabel = description;
    this.element.hidden = false;
    this.#latest = playground;
    // Starting a playground takes a frame of its own.
    await afterFrame();
    if (playground !== this.#latest) return;
    this.element.replaceChildren(playground);
    this.#observer = new ResizeObserver(() => playground.offsetHeight && onHeight(playground.offsetHeight));
    this.#observer.observe(playground);
  }

  /** Removes the element, which frees its playground. */
  clear() {
    this.#latest = undefined;
    this.#observer?.disconnect();
    this.element.replaceChildren();
    this.element.hidden = true;
  }
}
