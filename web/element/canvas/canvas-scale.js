// Notices when an element may cover a different number of screen pixels although its layout has not changed, as
// when an ancestor is scaled or the window moves to another screen. A canvas must then be resized to stay sharp.

import { watchSurroundings, withAncestors } from "../host/surroundings.js";

/**
 * Calls `onChange` at most once per frame, and often when nothing has changed. Returns a function that stops watching.
 * @param {Element} element
 * @param {() => void} onChange
 */
export function watchScale(element, onChange) {
  const view = element.ownerDocument.defaultView;
  if (!view) return () => {};
  const controller = new AbortController();
  const { signal } = controller;
  const boxes = withAncestors(element);
  // The ID of the requested animation frame, or 0 if no check is scheduled.
  let frame = 0;

  const check = () => {
    frame = 0;
    onChange();
    // An animation that a script has started announces its end only to its own listeners.
    for (const animation of boxes.flatMap((box) => box.getAnimations())) {
      animation.addEventListener("finish", schedule, { signal });
    }
  };
  const schedule = () => {
    frame ||= view.requestAnimationFrame(check);
  };
  const watchDensity = () => {
    // A media query only matches one density, so each change needs a new query.
    const density = view.matchMedia(`(resolution: ${view.devicePixelRatio}dppx)`);
    density.addEventListener("change", watchDensity, { signal, once: true });
    density.addEventListener("change", schedule, { signal, once: true });
  };

  watchSurroundings(element, schedule, signal);
  const sizeObserver = new ResizeObserver(schedule);
  sizeObserver.observe(element);
  view.addEventListener("resize", schedule, { signal });
  watchDensity();

  return () => {
    controller.abort();
    sizeObserver.disconnect();
    view.cancelAnimationFrame(frame);
  };
}
