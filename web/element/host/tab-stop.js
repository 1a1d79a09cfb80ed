// Makes an embed a single tab stop, so that readers don't have to tab through all its buttons. Enter moves the focus
// inside.
//
// The stop is the playground's root. Its controls stay tabbable, so they are skipped by moving the focus: Tab on the
// root jumps to a marker after the last control, and tabbing backwards into a control jumps to the root.

// Whether the focus is moving because of the Tab key rather than a click or a script.
let isTabbing = false;

/** @param {KeyboardEvent} event */
function noticeTab({ key }) {
  isTabbing = key === "Tab";
  setTimeout(() => (isTabbing = false));
}

/**
 * @param {HTMLElement} element
 * @param {HTMLElement} mount
 * @param {AbortSignal} signal Removes the listeners.
 */
export function makeSingleTabStop(element, mount, signal) {
  // Adding the same listener twice has no effect.
  element.ownerDocument.addEventListener("keydown", noticeTab, true);
  new TabStop(element, mount).attach(signal);
}

class TabStop {
  #element;
  #mount;
  #endMarker = Object.assign(document.createElement("span"), { tabIndex: -1 });
  /** Whether the reader has entered the playground, so that Tab moves between its controls. */
  #isInside = false;
  /** True only while `#skipControls` focuses the end marker. */
  #isLeaving = false;

  /**
   * @param {HTMLElement} element
   * @param {HTMLElement} mount
   */
  constructor(element, mount) {
    this.#element = element;
    this.#mount = mount;
  }

  /** @param {AbortSignal} signal */
  attach(signal) {
    const mount = this.#mount;
    mount.after(this.#endMarker);
    // Capture, because the playground stops its key events from propagating.
    mount.addEventListener("keydown", (event) => this.#onKey(event), { signal, capture: true });
    mount.addEventListener("pointerdown", () => this.#onPress(), { signal, capture: true });
    mount.addEventListener("focusin", (event) => this.#onFocusIn(event), { signal });
    mount.addEventListener("focusout", (event) => this.#onFocusOut(event), { signal });
    this.#endMarker.addEventListener("focus", () => this.#onMarkerFocus(), { signal });
    signal.addEventListener("abort", () => this.#endMarker.remove());
  }

  /** @returns {HTMLElement | null} */
  get #root() {
    return this.#mount.querySelector(".playground");
  }

  get #isClickedFigure() {
    return Boolean(this.#root?.matches("[data-clicked]:not(.in-frame) > .guest-figure"));
  }

  /** A reader who has clicked gets no hint about Enter and Tab, and no shortcuts in a figure; see `keyboard.rs`. */
  #onPress() {
    this.#isInside = true;
    this.#mount.dataset.clicked = "";
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    // A reader who already uses the keys needs no hint about them.
    if (event.key !== "Tab" && event.key !== "Shift") this.#mount.dataset.typed = "";
    if (event.target !== this.#root) return;
    if (event.key === "Tab" && !event.shiftKey) {
      this.#skipControls();
    } else if (event.key === "Enter" && !this.#isClickedFigure) {
      this.#isInside = true;
      this.#focusFirstControl();
      event.preventDefault();
    }
  }

  /** Focuses the end marker, from which the browser moves on to whatever follows. It is tabbable only briefly. */
  #skipControls() {
    this.#endMarker.tabIndex = 0;
    this.#isLeaving = true;
    this.#endMarker.focus();
    this.#isLeaving = false;
    setTimeout(() => (this.#endMarker.tabIndex = -1));
  }

  /** Tries the controls in order, because hidden and disabled ones refuse the focus. */
  #focusFirstControl() {
    for (const control of this.#mount.querySelectorAll(".playground :is(button, [href], input, [tabindex='0'])")) {
      /** @type {HTMLElement} */ (control).focus();
      if (this.#element.shadowRoot?.activeElement === control) return;
    }
  }

  /** @param {FocusEvent} event */
  #onFocusIn({ target }) {
    if (isTabbing) delete this.#mount.dataset.clicked;
    if (target === this.#root) return;
    if (isTabbing && !this.#isInside) this.#root?.focus();
    else this.#isInside = true;
  }

  /**
   * This also fires when the focus moves within the element, so wait to see where it lands.
   * @param {FocusEvent} event
   */
  #onFocusOut({ relatedTarget }) {
    if (relatedTarget instanceof Node && !this.#mount.contains(relatedTarget)) {
      delete this.#mount.dataset.clicked;
      delete this.#mount.dataset.typed;
    }
    setTimeout(() => (this.#isInside &&= this.#element.matches(":focus-within")));
  }

  /** A reader who presses Shift+Tab right after leaving lands on the marker. */
  #onMarkerFocus() {
    if (!this.#isLeaving) this.#root?.focus();
  }
}
