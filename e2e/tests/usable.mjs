// Checks that a reader can see and press every enabled control on the page, also inside shadow roots.

import { expect } from "@playwright/test";

/**
 * Fails unless each enabled control is inside the viewport or its scroll area, is the top element at its own center,
 * and shows its whole label. It retries, because parts of the page are drawn one after the other. `where` is a page, or
 * a locator for one part of a page. `stepName` identifies the test's step in the failure message.
 */
export async function expectUsable(where, stepName) {
  await expect.poll(() => where.evaluate(unusableControls), { message: `controls at “${stepName}”` }).toEqual([]);
}

/**
 * One line for each control that cannot be used. It leaves everything scrolled as it was. It runs in the page, so all
 * its helpers are inside it.
 */
export function unusableControls(part = document) {
  const CONTROLS = `button, a[href], input, select, textarea, summary,
    [role=button], [role=tab], [role=switch], [role=slider], [role^=menuitem]`;
  // Boxes are rounded to whole pixels in different ways.
  const SLACK = 1.5;

  const everything = descendants(part);
  const modal = everything.findLast((element) => element.matches("dialog:modal"));
  const controls = everything.filter(
    (element) =>
      element.matches(CONTROLS) &&
      !element.matches(":disabled, [aria-disabled=true]") &&
      element.checkVisibility({ visibilityProperty: true, contentVisibilityAuto: true }) &&
      (!modal || selfAndAncestors(element).includes(modal)),
  );
  if (controls.length === 0) return ["the page has no controls"];

  const problems = [];
  for (const control of controls) {
    const restoreScrolling = saveScrolling(control);
    const problem = problemOf(control);
    restoreScrolling();
    const name = (control.getAttribute("aria-label") ?? control.textContent).trim().slice(0, 40);
    if (problem) problems.push(`${nameOf(control)} “${name}” ${problem}`);
  }
  return problems;

  /** All elements below a root, including those in shadow roots. */
  function descendants(root) {
    return [...root.querySelectorAll("*")].flatMap((element) =>
      element.shadowRoot ? [element, ...descendants(element.shadowRoot)] : [element],
    );
  }

  /** From the inside out, through slots and shadow roots. */
  function selfAndAncestors(element) {
    if (!element) return [];
    const parent = element.assignedSlot ?? element.parentElement ?? element.getRootNode().host;
    return [element, ...selfAndAncestors(parent)];
  }

  function isOverlay(element) {
    return element.matches(":popover-open, dialog:modal, :fullscreen");
  }

  /** Returns a function that scrolls everything around a control back to where it is now. */
  function saveScrolling(control) {
    const saved = selfAndAncestors(control).map((element) => ({
      element,
      left: element.scrollLeft,
      top: element.scrollTop,
    }));
    return () => {
      for (const { element, left, top } of saved) {
        const hasMoved = element.scrollLeft !== left || element.scrollTop !== top;
        if (hasMoved) element.scrollTo({ left, top, behavior: "instant" });
      }
    };
  }

  function nameOf(element) {
    return [element.localName, ...element.classList].join(".");
  }

  function problemOf(control) {
    if (!control.checkVisibility({ opacityProperty: true })) return "is transparent";
    if (!placementProblem(control)) return labelProblem(control);
    // The reader may only have to scroll.
    scrollToControl(control);
    return placementProblem(control) ?? labelProblem(control);
  }

  /** The elements that clip this one, from the inside out. Nothing clips the top layer. */
  function clippingAncestors(element) {
    const all = selfAndAncestors(element);
    const overlay = all.findIndex(isOverlay);
    return all.slice(0, overlay < 0 ? all.indexOf(document.body) : overlay + 1).filter((ancestor) => {
      const { overflowX, overflowY, display } = getComputedStyle(ancestor);
      return (overflowX !== "visible" || overflowY !== "visible") && !["contents", "inline"].includes(display);
    });
  }

  /** A control that wraps over several lines is represented by its first one. */
  function boxOf(control) {
    return control.getClientRects()[0] ?? control.getBoundingClientRect();
  }

  /** Scrolls only as a reader can. `scrollIntoView` would also scroll containers that merely clip. */
  function scrollToControl(control) {
    const isFixed = selfAndAncestors(control).some(isOverlay);
    const isScrollable = (overflow) => ["auto", "scroll"].includes(overflow);
    const offsetFromCenter = (area) => {
      const { x, y, width, height } = boxOf(control);
      return [x + width / 2 - area.x - area.width / 2, y + height / 2 - area.y - area.height / 2];
    };

    for (const area of clippingAncestors(control).filter((clipper) => clipper !== control)) {
      const { overflowX, overflowY } = getComputedStyle(area);
      const [left, top] = offsetFromCenter(area.getBoundingClientRect()).map(
        (distance) => distance / (area.currentCSSZoom ?? 1),
      );
      area.scrollBy({
        left: isScrollable(overflowX) ? left : 0,
        top: isScrollable(overflowY) ? top : 0,
        behavior: "instant",
      });
    }

    // A scroll margin reserves the top of the window for something that sticks there.
    const reserved = Number.parseFloat(getComputedStyle(control).scrollMarginTop);
    const [, top] = offsetFromCenter(new DOMRect(0, reserved, innerWidth, innerHeight - reserved));
    if (!isFixed) scrollBy({ top, behavior: "instant" });
  }

  function isInside(box, area) {
    return (
      box.left >= area.left - SLACK &&
      box.right <= area.right + SLACK &&
      box.top >= area.top - SLACK &&
      box.bottom <= area.bottom + SLACK
    );
  }

  function placementProblem(control) {
    const box = boxOf(control);
    // An SVG control needs only one dimension, because a horizontal line between two servers has no height.
    if (
      Math.max(box.width, box.height) < 2 ||
      (control instanceof HTMLElement && Math.min(box.width, box.height) < 2)
    ) {
      return "has no size";
    }
    if (!isInside(box, new DOMRect(0, 0, innerWidth, innerHeight))) return "is outside the viewport";
    const cutter = clippingAncestors(control).find((clipper) => !isInside(box, clipper.getBoundingClientRect()));
    if (cutter) return `is cut off by ${nameOf(cutter)}`;
    return coverProblem(control, box);
  }

  function coverProblem(control, box) {
    const tops = targets(control, box).map(({ x, y }) => topElement(x, y));
    // The ring passes a press on any link to the nearest one.
    const isHit = (top) =>
      selfAndAncestors(top).includes(control) || (control.matches(".link") && top?.matches(".link-hit"));
    if (tops.some(isHit)) return undefined;

    const [top] = tops;
    const above = selfAndAncestors(top);
    // An open menu covers the page on purpose.
    const menu = above.find((element) => element.matches(":popover-open"));
    if (menu && !selfAndAncestors(control).includes(menu)) return undefined;
    return `is covered by ${top ? nameOf(top) : "nothing that can be hit"}`;
  }

  /**
   * Where to press a control: at its center. Links of the ring cross each other, so any point of their line will do.
   */
  function targets(control, box) {
    const line = control.querySelector(":scope > .link-hit");
    if (!line) return [{ x: box.x + box.width / 2, y: box.y + box.height / 2 }];
    const at = (share) => line.getPointAtLength(share * line.getTotalLength()).matrixTransform(line.getScreenCTM());
    return [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map(at);
  }

  function topElement(x, y) {
    let top = document.elementFromPoint(x, y);
    while (top?.shadowRoot) {
      const inner = top.shadowRoot.elementFromPoint(x, y);
      if (!inner || inner === top) break;
      top = inner;
    }
    return top;
  }

  /** Each line of text must be inside the control, and inside anything in the control that cuts text off. */
  function labelProblem(control) {
    if (control instanceof SVGElement || control.matches("input, select, textarea, [role=slider]")) return undefined;
    const texts = document.createTreeWalker(control, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    while (texts.nextNode()) {
      const holder = texts.currentNode.parentElement;
      if (holder.closest(".unseen, title") || !texts.currentNode.data.trim()) continue;
      range.selectNode(texts.currentNode);
      const areas = [control, ...clippingAncestors(holder).filter((element) => control.contains(element))].map(
        (element) => element.getBoundingClientRect(),
      );
      for (const line of range.getClientRects()) {
        // A font's box is taller than its letters.
        const letters = new DOMRect(line.x, line.y + line.height / 4, line.width, line.height / 2);
        if (line.width > 0 && !areas.every((area) => isInside(letters, area))) return "has a clipped label";
      }
    }
    return undefined;
  }
}
