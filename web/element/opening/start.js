// Where content opens, according to the attributes.

/** @typedef {ReturnType<typeof readStart>} Start */

/** @param {HTMLElement} element */
export function readStart(element) {
  return {
    step: element.getAttribute("step"),
    at: element.getAttribute("at"),
    hasSrc: element.hasAttribute("src"),
    hasState: element.hasAttribute("state"),
  };
}
