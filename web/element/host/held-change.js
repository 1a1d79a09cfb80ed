// Clicking outside an edited zone field applies its value on `mousedown`, which can move the button being clicked. The
// field's `change` event is therefore held back until `mouseup`, when the click's target is settled.

/** @param {ShadowRoot} root */
export function holdChangeUntilRelease(root) {
  /**
   * The fields that have changed during the current mouse press, if a press is in progress.
   * @type {Element[] | undefined}
   */
  let held;
  const release = () => {
    const fields = held ?? [];
    held = undefined;
    for (const field of fields) field.dispatchEvent(new Event("change", { bubbles: true }));
  };
  const startHolding = (/** @type {Event} */ event) => {
    if (/** @type {MouseEvent} */ (event).button !== 0 || !root.activeElement?.closest(".zone-editor")) return;
    held ??= [];
    root.ownerDocument.addEventListener("mouseup", release, { capture: true, once: true });
  };
  const hold = (/** @type {Event} */ event) => {
    const field = /** @type {Element} */ (event.target);
    if (!held || !field.closest(".zone-editor")) return;
    event.stopPropagation();
    held.push(field);
  };

  root.addEventListener("mousedown", startHolding, { capture: true });
  root.addEventListener("change", hold, { capture: true });
  // A press that drags selected text ends without `mouseup`.
  root.addEventListener("dragend", release, { capture: true });
}
