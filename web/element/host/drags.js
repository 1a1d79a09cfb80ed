// Keeps the start of our own drags away from the host page, where a carousel would take it for a swipe.

// A finger on the ring scrolls or swipes the page, unless a partition line is being drawn.
const TOUCH_DRAGS = ".lanes, input[type=range], .draws .ring";
const MOUSE_DRAGS = `${TOUCH_DRAGS}, .ring`;

/** @param {HTMLElement} mount */
export function keepDragsInside(mount) {
  // Adding the same listener twice has no effect.
  for (const type of ["pointerdown", "mousedown", "touchstart"]) {
    mount.addEventListener(type, stopOwnDrag, { passive: true });
  }
}

/** @param {Event} event */
function stopOwnDrag(event) {
  const isTouch = event.type === "touchstart" || /** @type {PointerEvent} */ (event).pointerType === "touch";
  if (/** @type {Element} */ (event.target).closest(isTouch ? TOUCH_DRAGS : MOUSE_DRAGS)) event.stopPropagation();
}
