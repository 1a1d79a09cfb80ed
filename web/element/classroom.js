// Tells the program of the lessons in links, and when the page is left or has been reloaded. `visits.rs` is the other end.

import { linkedFigure } from "./address.js";
import { openFigure } from "./commands.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

// The address at which the page was left. What it showed there must not come back at another one.
const LEFT_AT = "raft-playground-left-at";
const ATTRIBUTES = ["state", "example", "puzzle"];

// This script comes before any example can be opened, which would shorten the address.
let arrival = globalThis.location?.href ?? "";
/** @type {WeakSet<Lifecycle>} */
const attended = new WeakSet();

/**
 * The element has become ready.
 * @param {Lifecycle} life
 */
export function attend(life) {
  const { element } = life;
  /** @param {string} notice */
  const tell = (notice) => element.isConnected && life.playground?.change("classroom", notice);
  const inAttributes = () => ATTRIBUTES.map((name) => element.getAttribute(name) ?? "").join(" ");
  const link = life.isPage ? arrival : inAttributes();
  if (life.isPage && isReloaded()) tell("reloaded");
  else if (link.includes("lesson=")) life.opener.lesson(link);
  if (life.isPage) arrival = "";
  if (!life.kept && linkedFigure(element)) openFigure(element, life.opener);
  if (attended.has(life)) return;
  attended.add(life);
  new MutationObserver(() => life.opener.lesson(inAttributes())).observe(element, { attributeFilter: ATTRIBUTES });
  if (!life.isPage) return;
  addEventListener("hashchange", ({ newURL }) => element.isConnected && life.opener.lesson(newURL));
  const leave = () => {
    tell("left");
    try {
      sessionStorage.setItem(LEFT_AT, location.href);
    } catch {
      // A page in a sandbox has no storage: then nothing is kept.
    }
  };
  addEventListener("pagehide", leave);
  // A browser may discard a hidden tab without another word.
  document.addEventListener("visibilitychange", () => document.hidden && leave());
}

function isReloaded() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  try {
    return navigation?.type !== "navigate" && sessionStorage.getItem(LEFT_AT) === arrival;
  } catch {
    return false;
  }
}
