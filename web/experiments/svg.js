// Creates SVG elements from plain data.

/**
 * @param {import("./types.js").Shape} shape
 * @returns {SVGElement}
 */
export function svg([tag, attributes, ...children]) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children.map((child) => (typeof child === "string" ? child : svg(child))));
  return element;
}
