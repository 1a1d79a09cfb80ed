// What an embedded playground takes from the page around it: whether that is dark, and where the playground's own files are.

export { folder, page } from "./folder.js";

const prefersDark = matchMedia("(prefers-color-scheme: dark)");
const pixel = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });

/**
 * How light colours are, from 0 to 1; nothing if one sees through them.
 * @type {Map<string, number | undefined>}
 */
const lights = new Map();

/** @param {string} colour */
function lightness(colour) {
  if (!lights.has(colour)) lights.set(colour, measuredLightness(colour));
  return lights.get(colour);
}

/**
 * A canvas understands every notation.
 * @param {string} colour
 */
function measuredLightness(colour) {
  if (!pixel) return undefined;
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = pixel.getImageData(0, 0, 1, 1).data;
  return alpha < 128 ? undefined : (0.2126 * red + 0.7152 * green + 0.0722 * blue) / 255;
}

/**
 * Each document has its own class `Element`.
 * @param {Node} node
 * @returns {node is Element}
 */
const isElement = (node) => node.nodeType === Node.ELEMENT_NODE;

/**
 * The theme of the page where an element stands. What counts is the ground behind it: every site has its own way to mark a
 * dark theme, and all of them end in a colour.
 * @param {Element} element
 * @returns {"light" | "dark"}
 */
export function themeAround(element) {
  /** @type {Node | null} */
  let node = element.assignedSlot ?? element.parentNode;
  while (node) {
    if (isElement(node)) {
      const light = lightness(getComputedStyle(node).backgroundColor);
      if (light !== undefined) return light < 0.5 ? "dark" : "light";
      node = node.assignedSlot ?? node.parentNode;
    } else {
      node = /** @type {Partial<ShadowRoot>} */ (node).host ?? null;
    }
  }
  // Without a colour of its own, the page has that of the browser's canvas.
  const { ownerDocument } = element;
  const { colorScheme } = getComputedStyle(ownerDocument.documentElement);
  /** @type {HTMLMetaElement | null} */
  const meta = ownerDocument.querySelector("meta[name=color-scheme]");
  const schemes = colorScheme === "normal" ? (meta?.content ?? "") : colorScheme;
  return schemes.includes("dark") && (prefersDark.matches || !schemes.includes("light")) ? "dark" : "light";
}

/** @type {Set<() => void>} */
const followers = new Set();

// Pages change their theme by an attribute of their root, and some fade to it.
const FADED_MS = 600;

function changed() {
  for (const follower of followers) follower();
  setTimeout(() => {
    for (const follower of followers) follower();
  }, FADED_MS);
}

const observer = new MutationObserver(changed);

/**
 * Calls when the theme of the page may have changed.
 * @param {Document} page
 * @param {() => void} follower
 */
function follow({ documentElement, body }, follower) {
  for (const root of [documentElement, body]) observer.observe(root, { attributes: true });
  if (!followers.size) prefersDark.addEventListener("change", changed);
  followers.add(follower);
}

/** @param {() => void} follower */
function unfollow(follower) {
  followers.delete(follower);
  if (followers.size) return;
  observer.disconnect();
  prefersDark.removeEventListener("change", changed);
}

// Whether the focus moves because of the Tab key, and not because of a click or a script.
let isTabbing = false;

/** @param {KeyboardEvent} event */
function noticeTab({ key }) {
  isTabbing = key === "Tab";
  setTimeout(() => (isTabbing = false));
}

/**
 * Makes an embed one stop for the Tab key: who only reads on is not led through all of its buttons. Enter goes inside.
 * @param {HTMLElement} element
 * @param {HTMLElement} mount
 */
function beOneStop(element, mount) {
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
  /** @type {AbortController} */
  const listening = new AbortController();
  const { signal } = listening;
  // Who comes back quickly finds it there.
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
  return () => {
    listening.abort();
    end.remove();
  };
}

// Who looks at an element for so long may soon use it.
const LOOK_MS = 2_000;

/**
 * Calls a function once when somebody turns to an element: with the pointer or the focus, or by looking at it for a while.
 * @param {HTMLElement} element
 * @param {() => void} act
 * @returns {() => void} stops waiting
 */
export function whenNoticed(element, act) {
  const listening = new AbortController();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let look;
  const sight = new IntersectionObserver(
    (entries) => {
      clearTimeout(look);
      if (entries.at(-1)?.isIntersecting) look = setTimeout(notice, LOOK_MS);
    },
    { threshold: 0.5 },
  );
  const stop = () => {
    clearTimeout(look);
    sight.disconnect();
    listening.abort();
  };
  const notice = () => {
    stop();
    act();
  };
  for (const event of ["pointerenter", "pointerdown", "focusin"]) {
    element.addEventListener(event, notice, { signal: listening.signal });
  }
  sight.observe(element);
  return stop;
}

/** @typedef {{ leave(): void }} Settled */

/**
 * Fits an element that has started into its page.
 * @param {HTMLElement} element
 * @param {HTMLElement} mount
 * @param {() => void} onTheme called when the theme of the page may have changed
 * @returns {Settled}
 */
export function settle(element, mount, onTheme) {
  // The same listener counts once.
  element.ownerDocument.addEventListener("keydown", noticeTab, true);
  const dissolve = beOneStop(element, mount);
  /** @type {string | undefined} */
  let last = themeAround(element);
  const follower = () => {
    const theme = themeAround(element);
    // What the reader has chosen stays until the page changes.
    if (theme === last) return;
    last = theme;
    onTheme();
  };
  follow(element.ownerDocument, follower);
  return {
    leave() {
      unfollow(follower);
      dissolve();
    },
  };
}
