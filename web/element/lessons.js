// Tells the program of the lessons in links, and when the page is left or has been reloaded. `visits.rs` is the other end.

import { linkedFigure } from "./address.js";
import { instances } from "./styles.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

// The address at which the page was left. What it showed there must not come back at another one.
const LEFT_AT = "raft-playground-left-at";
const ATTRIBUTES = ["state", "example", "puzzle"];

/**
 * The address at which the page started. It is empty once it has been used.
 * @type {string | undefined}
 */
let arrival;
/** @type {WeakSet<Lifecycle>} */
const listening = new WeakSet();

/** Call it before an example is opened, which shortens the address. */
export function noteArrival() {
  arrival ??= location.href;
}

globalThis.addEventListener?.("hashchange", () => {
  for (const { element, opener } of instances) {
    if (linkedFigure(element)) element.ready.then(() => openFigure(element, opener), () => {});
  }
});

/**
 * The element has become ready.
 * @param {Lifecycle} instance
 */
export function attachLessonListeners(instance) {
  const { element } = instance;
  const inAttributes = () => ATTRIBUTES.map((name) => element.getAttribute(name) ?? "").join(" ");
  const link = instance.isPage ? (arrival ?? "") : inAttributes();
  if (instance.isPage && isReloaded()) instance.playground?.restoreVisit();
  else if (link.includes("lesson=")) instance.opener.lesson(link);
  if (instance.isPage) arrival = "";
  if (!instance.detachedState && linkedFigure(element)) openFigure(element, instance.opener);
  if (listening.has(instance)) return;
  listening.add(instance);
  new MutationObserver(() => instance.opener.lesson(inAttributes())).observe(element, { attributeFilter: ATTRIBUTES });
  if (!instance.isPage) return;
  addEventListener("hashchange", ({ newURL }) => element.isConnected && instance.opener.lesson(newURL));
  const leave = () => {
    if (element.isConnected) instance.playground?.storeVisit();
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

/**
 * Shows what the address of an article says about one of its playgrounds.
 * @param {HTMLElement} element
 * @param {Lifecycle["opener"]} opener
 */
function openFigure(element, opener) {
  if (opener.link(location.hash)) element.scrollIntoView({ block: "center" });
}
