// Matches an embedded playground's theme to the host page.

import { PREFERS_DARK, colorBehind, themeAround } from "./host-colors.js";
import { watchSurroundings } from "./surroundings.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

// Each change is checked again after this delay, because a page may add its theme's CSS later, without any event.
const SYNC_AGAIN_MS = 600;

/** @param {HTMLElement} element */
export function followsPage(element) {
  return !element.hasAttribute("full-page") && ["", "auto"].includes(element.getAttribute("theme")?.trim() ?? "");
}

/**
 * Applies the page's theme, or the one in the `theme` attribute.
 * @param {Lifecycle} instance
 */
export function updateTheme({ element, playground, mount }) {
  mount?.classList.toggle("on-host", followsPage(element));
  const theme = followsPage(element) ? themeAround(element) : element.getAttribute("theme");
  playground?.change("theme", theme ?? "auto");
  playground?.recolor();
}

/**
 * Tells the playground's style sheet and its canvas which color is behind them.
 * @param {Lifecycle} instance
 */
export function updateBackground({ element, playground, mount }) {
  const color = colorBehind(element) ?? "Canvas";
  if (!mount || mount.style.getPropertyValue("--host") === color) return;
  mount.style.setProperty("--host", color);
  playground?.recolor();
}

/**
 * Keeps the playground's theme in sync with the page's.
 * @param {Lifecycle} instance
 * @param {AbortSignal} signal Stops the syncing.
 */
export function followTheme(instance, signal) {
  const { element } = instance;
  const sync = () => {
    if (signal.aborted || !element.isConnected) return;
    const theme = themeAround(element);
    updateBackground(instance);
    // The reader's own choice stays until the page's theme changes.
    if (theme !== instance.pageTheme && followsPage(element)) updateTheme(instance);
    instance.pageTheme = theme;
  };

  let timer = 0;
  const onChange = () => {
    sync();
    clearTimeout(timer);
    timer = window.setTimeout(sync, SYNC_AGAIN_MS);
  };

  watchSurroundings(element, onChange, signal);
  instance.shadow.watchColors(onChange, signal);
  matchMedia(PREFERS_DARK).addEventListener("change", onChange, { signal });
  sync();
}
