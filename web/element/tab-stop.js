// Makes an embed one stop for the Tab key, so that a reader is not led through all of its buttons. Enter goes inside.

// Whether the focus moves because of the Tab key, and not because of a click or a script.
let isTabbing = false;

/** @param {KeyboardEvent} event */
function noticeTab({ key }) {
  isTabbing = key === "Tab";
  setTimeout(() => (isTabbing = false));
}

/**
 * @param {HTMLElement} element
 * @param {HTMLElement} mount
 * @param {AbortSignal} signal undoes it
 */
export function beOneTabStop(element, mount, signal) {
  // The same listener counts once.
  element.ownerDocument.addEventListener("keydown", noticeTab, true);
  const end = Object.assign(document.createElement("span"), { tabIndex: -1 });
  mount.after(end);
  const root = () => /** @type {HTMLElement | null} */ (mount.querySelector(".playground"));
  const enter = () => {
    // The first control that takes the focus: hidden and disabled ones refuse it.
    for (const control of mount.querySelectorAll(".playground :is(button, [href], input, [tabindex='0'])")) {
      /** @type {HTMLElement} */ (control).focus();
      if (element.shadowRoot?.activeElement === control) return;
    }
  };
  let isInside = false;
  let isLeaving = false;
  signal.addEventListener("abort", () => end.remove());
  // A reader who tabs back at once lands here.
  end.addEventListener("focus", () => isLeaving || root()?.focus(), { signal });
  mount.addEventListener("pointerdown", () => (isInside = true), { signal, capture: true });
  mount.addEventListener(
    "keydown",
    (event) => {
      if (event.target !== root()) return;
      if (event.key === "Tab" && !event.shiftKey) {
        // From the end, the browser goes on to what comes after the element. It is a stop only for this moment.
        end.tabIndex = 0;
        isLeaving = true;
        end.focus();
        isLeaving = false;
        setTimeout(() => (end.tabIndex = -1));
      } else if (event.key === "Enter") {
        isInside = true;
        enter();
        event.preventDefault();
      }
    },
    // The playground keeps its keys for itself.
    { signal, capture: true },
  );
  mount.addEventListener(
    "focusin",
    ({ target }) => {
      if (target === root()) return;
      if (isTabbing && !isInside) root()?.focus();
      else isInside = true;
    },
    { signal },
  );
  // When the focus moves inside, the element keeps it.
  mount.addEventListener("focusout", () => setTimeout(() => (isInside &&= element.matches(":focus-within"))), { signal });
}
