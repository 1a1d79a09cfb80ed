// The preview of a figure's HTML. It is the element that the code creates, so the two cannot differ.

import { html } from "../element/dom.js";
import { afterFrame } from "../element/pauses.js";

const EVENTS = ["raft-ready", "raft-change", "raft-solved", "raft-error"];

export class ElementPreview {
  element = html("div", { class: "element-preview", role: "img" });
  /** @type {HTMLElement | undefined} */
  #latest;

  constructor() {
    // The dialog is inside a playground, whose listeners would take these events for that playground's own.
    for (const name of EVENTS) this.element.addEventListener(name, (event) => event.stopPropagation());
  }

  /**
   * @param {Record<string, string>} attributes
   * @param {string} description For readers who cannot see the preview.
   */
  async show(attributes, description) {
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
    if (playground === this.#latest) this.element.replaceChildren(playground);
  }

  /** Removes the element, which frees its playground. */
  clear() {
    this.#latest = undefined;
    this.element.replaceChildren();
    this.element.hidden = true;
  }
}
