// Keeps the keys that the browser handles for our controls away from the host page's shortcuts. The page can't tell
// that the reader is typing, because it sees the element as the target of every key. `src/app/keyboard.rs` decides
// which keys are the playground's own shortcuts, and stops those.

const TAKES_ALL_KEYS = "input, textarea, select, [contenteditable], dialog, :popover-open";
const PRESS = /^(Enter| )$/;
// `keyboard.rs` decides who gets Page Up and Page Down.
const SCROLL = /^(Arrow|Home$|End$)/;

/** @param {HTMLElement} mount */
export function keepKeysInside(mount) {
  // Adding the same listener twice has no effect.
  for (const type of /** @type {const} */ (["keydown", "keypress", "keyup"])) mount.addEventListener(type, stopOwnKey);
}

/** @param {KeyboardEvent} event */
function stopOwnKey(event) {
  const { key } = event;
  // `keyboard.rs` has given this key to the host page, together with the focus.
  if (!(/** @type {ShadowRoot} */ (/** @type {Node} */ (event.currentTarget).getRootNode()).activeElement)) return;
  const isIn = (/** @type {string} */ selector) => /** @type {Element} */ (event.target).closest(selector);
  // A host page's own dialog needs Tab to keep the focus inside.
  if (key === "Tab") return;
  const presses = PRESS.test(key) && isIn("button, a, summary");
  const scrolls = SCROLL.test(key) && isIn(".scroller");
  // The focus can still be on the menu's button.
  const closesMenu = key === "Escape" && /** @type {Element} */ (event.currentTarget).querySelector(":popover-open");
  if (isIn(TAKES_ALL_KEYS) || presses || scrolls || closesMenu) event.stopPropagation();
}
