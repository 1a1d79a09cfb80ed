// Notices when the page may have restyled the boxes around an element. Browsers have no event for a new color or
// transform, so this watches what causes one.

/**
 * Calls `onChange` after a box's attributes have changed, its animation has ended, or a style sheet has come or gone.
 * @param {Element} element
 * @param {() => void} onChange Often called when nothing has changed.
 * @param {AbortSignal} signal Stops the watching.
 */
export function watchSurroundings(element, onChange, signal) {
  const { ownerDocument } = element;
  const boxes = withAncestors(element);
  const observer = new MutationObserver(onChange);
  for (const box of boxes) {
    observer.observe(box, { attributes: true });
    for (const end of ["animationend", "transitionend"]) {
      box.addEventListener(end, ({ target }) => target === box && onChange(), { signal });
    }
  }
  if (ownerDocument.head) {
    observer.observe(ownerDocument.head, { childList: true, subtree: true, attributeFilter: ["disabled", "media"] });
  }
  const isSheet = (/** @type {EventTarget | null} */ target) => /** @type {Element} */ (target).matches("link, style");
  ownerDocument.addEventListener("load", ({ target }) => isSheet(target) && onChange(), { signal, capture: true });
  signal.addEventListener("abort", () => observer.disconnect());
}

/**
 * An element and all boxes around it, including those in other components' shadow trees.
 * @param {Element} element
 * @returns {Element[]}
 */
export function withAncestors(element) {
  const parent =
    element.assignedSlot ?? element.parentElement ?? /** @type {ShadowRoot | null} */ (element.parentNode)?.host;
  return parent ? [element, ...withAncestors(parent)] : [element];
}
