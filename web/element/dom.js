// Creates elements without `innerHTML` or `style` attributes, which strict Content Security Policies forbid.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function html(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/**
 * @param {string} className
 * @param {string} words
 * @param {(click: MouseEvent) => void} act
 */
export function button(className, words, act) {
  const element = html("button", { type: "button", class: className }, words);
  element.addEventListener("click", act);
  return element;
}

/** Renders `*starred*` parts of a text in bold. */
export const renderMarkup = (/** @type {string} */ text) =>
  text.split("*").map((part, nth) => (nth % 2 ? html("b", {}, part) : part));

/** The same text without markup, for screen readers. */
export const stripMarkup = (/** @type {string} */ text) => text.replaceAll("*", "");
