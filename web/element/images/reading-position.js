// Keeps the reader's place when a figure changes the page's height.
//
// Safari has no scroll anchoring, and other browsers suspend theirs for such a change. A browser may also have restored
// a scroll position that was measured with the figures at their full height, before they have grown again.

const STORAGE_KEY = "raft-playground-scroll";
const PAGES_MAX = 20;
// Until a page has been on screen for this long, it is still loading in the reader's eyes.
const SETTLING_MS = 500;
// Nobody is reading yet what is in this part of the window, at its bottom.
const UNREAD_SHARE = 0.15;

/** The position at which the reader left this page, if they have returned to it. Otherwise `NaN`. */
let restoredY = NaN;
/** Whether the reader has not touched the page yet, so that only the browser has scrolled it. */
let isArriving = true;

export function watchReadingPosition() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const recall = () => (restoredY = storedPositions().get(location.href) ?? NaN);
  if (navigation?.type !== "navigate") recall();
  addEventListener("popstate", recall);
  // A single-page site leaves a page on a click, without `pagehide`.
  for (const event of ["pagehide", "click"]) addEventListener(event, storePosition, { capture: true });
  for (const event of ["wheel", "pointerdown", "keydown"]) {
    addEventListener(event, () => (isArriving = false), { capture: true, passive: true, once: true });
  }
}

/** Whether the page has been on screen for so long that the reader may have begun to read. */
export function isPageSettled() {
  const [paint] = performance.getEntriesByName("first-contentful-paint");
  return Boolean(paint) && performance.now() - paint.startTime > SETTLING_MS;
}

/**
 * Whether the reader would see text jump if an element's height changed, even with `keepingPosition`.
 * @param {Element} element
 */
export function wouldMoveText(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom < (1 - UNREAD_SHARE) * innerHeight && !hasReadPast(top, bottom, innerHeight);
}

/**
 * Whether the reader is looking at what comes after an element. Its edges are measured from the top of the view.
 * @type {(top: number, bottom: number, viewHeight: number) => boolean}
 */
const hasReadPast = (top, bottom, viewHeight) => top < 0 && bottom < viewHeight / 2;

/**
 * Calls `change`, and scrolls so that what the reader is looking at stays where it is.
 * @param {Element} before The image or figure whose height is about to change.
 * @param {() => Element} change Returns the element that is in its place afterward.
 */
export function keepingPosition(before, change) {
  const page = document.scrollingElement ?? document.documentElement;
  const scroller = scrollerOf(before) ?? page;
  const viewTop = scroller === page ? 0 : scroller.getBoundingClientRect().top;
  const { top, bottom, height } = before.getBoundingClientRect();
  const target = document.querySelector(":target");
  const targetTop = target?.getBoundingClientRect().top ?? NaN;
  // The page may have been too short for the restored position.
  const isRestored = Math.abs(page.scrollTop - Math.min(restoredY, page.scrollHeight - page.clientHeight)) <= 1;
  // The browser may still be on its way to the restored position, or to where the target was.
  const mayBeGliding = isArriving && getComputedStyle(scroller).scrollBehavior === "smooth";
  const isAtTargetBelow = scroller.scrollTop > 0 && bottom <= targetTop && targetTop < viewTop + scroller.clientHeight;
  const isReadingBelow = hasReadPast(top - viewTop, bottom - viewTop, scroller.clientHeight);

  const after = change().getBoundingClientRect();
  if (Math.abs(after.height - height) < 1) return;
  if (scroller === page && (isRestored || (mayBeGliding && restoredY >= 0))) {
    page.scrollTo({ top: restoredY, behavior: isRestored ? "instant" : "smooth" });
  } else if (mayBeGliding && target) {
    target.scrollIntoView();
  } else if (isReadingBelow || (isArriving && isAtTargetBelow)) {
    // Measuring has laid the page out, so this is the distance that the browser's own anchoring has left.
    scroller.scrollBy({ top: Math.round(after.bottom - bottom), behavior: "instant" });
  }
}

/**
 * The box in which an element scrolls, unless that is the whole page.
 * @param {Element} element
 */
function scrollerOf(element) {
  let box = element.parentElement;
  while (box && !box.scrollTop) box = box.parentElement;
  return box;
}

/** @returns {Map<string, number>} by URL */
function storedPositions() {
  try {
    return new Map(JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]"));
  } catch {
    return new Map();
  }
}

function storePosition() {
  restoredY = NaN;
  if (!document.querySelector(".raft-figure")) return;
  const positions = [...storedPositions().set(location.href, scrollY)].slice(-PAGES_MAX);
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(positions));
  } catch {
    // A sandboxed page has no storage.
  }
}
