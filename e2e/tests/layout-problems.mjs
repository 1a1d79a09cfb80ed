// Finds the parts of a playground that overflow, overlap, are covered or are too small.

/** Returns one line for each problem in the current window. It runs in the page, so all its helpers are inside it. */
export async function layoutProblems(element) {
  // The smallest size of a control, in pixels.
  const TARGET_MIN = 24;

  // The playground measures itself after its size has changed, and draws itself again.
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  const root = element.shadowRoot;
  const isFullPage = element.hasAttribute("full-page");
  if (!isFullPage) element.scrollIntoView();
  const playgroundBox = root.querySelector(".playground").getBoundingClientRect();

  const problems = [];
  checkPageSize();
  checkRequiredParts();
  findVisible("button, input, summary, [role=button], [role=slider]").forEach(checkControl);
  checkRingLabels();
  return problems;

  function checkPageSize() {
    const { scrollWidth, scrollHeight, clientWidth, clientHeight } = document.documentElement;
    if (scrollWidth > clientWidth) problems.push(`the page is ${scrollWidth} wide in ${clientWidth}`);
    if (isFullPage && scrollHeight > clientHeight) problems.push(`the page is ${scrollHeight} high in ${clientHeight}`);
  }

  function checkRequiredParts() {
    for (const { selector, width, height } of requiredParts()) {
      const box = findVisible(selector)[0]?.getBoundingClientRect();
      if (!box || !isInside(box, playgroundBox) || box.width < width || box.height < height) {
        problems.push(`${selector} is not in sight: ${box && describeBox(box)}`);
      }
    }
  }

  /** The parts that the current layout must show, each with its minimum size. */
  function requiredParts() {
    // On a phone, the sequence diagram replaces the ring.
    const mainPicture = findVisible(".tall .sequence-tab").length > 0 ? ".sequence" : ".ring";
    const parts = [{ selector: mainPicture, width: 200, height: 150 }];

    if (root.querySelector(".article")) parts.push({ selector: ".full", width: 12, height: 24 });
    else parts.push({ selector: ".tabs", width: 200, height: 24 });

    if (findVisible(".as-figure").length > 0) {
      parts.push({ selector: ".actions", width: 120, height: 24 });
      parts.push({ selector: ".buttons > .primary", width: 24, height: 24 });
    } else {
      parts.push({ selector: ".actions", width: 200, height: 24 });
      parts.push({ selector: ".play", width: 24, height: 24 });
      parts.push({ selector: ".clock", width: 24, height: 10 });
    }

    if (findVisible(".headline").length > 0) parts.push({ selector: ".headline", width: 200, height: 40 });
    else parts.push({ selector: ".first-steps, .story, .figure, .logs, .sequence", width: 200, height: 60 });
    return parts;
  }

  /** A control must be large enough, within bounds and uncovered. */
  function checkControl(part) {
    const box = part.getBoundingClientRect();
    // A network link between two servers is a thin line, so only its length counts.
    const line = part.querySelector(".link-hit");
    const size = line ? Math.hypot(box.width, box.height) : Math.min(box.width, box.height);
    if (size < TARGET_MIN) problems.push(`${nameOf(part)} is too small: ${describeBox(box)}`);
    if (part.localName === "button" && part.scrollWidth > part.clientWidth + 1 && !part.matches(".opens, .entry")) {
      problems.push(`${nameOf(part)} is cut: ${part.scrollWidth} in ${part.clientWidth}`);
    }

    // Links cross each other, and the controls in a scroll area are reached by scrolling.
    if (line || part.closest(".scroller, .first-steps, .panel, .sequence")) return;
    if (!isInside(box, playgroundBox)) problems.push(`${nameOf(part)} is outside: ${describeBox(box)}`);
    const hit = root.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    if (!part.contains(hit) && !hit?.closest(".message")) {
      problems.push(`${nameOf(part)} is covered by ${hit && nameOf(hit)}`);
    }
  }

  /** No label may overlap another label or a server, or leave the ring. */
  function checkRingLabels() {
    const picture = root.querySelector(".picture").getBoundingClientRect();
    const labels = root.querySelectorAll(".words .label");
    const parts = findVisible(".ring .server").flatMap((server, index) =>
      [...labels[index].querySelectorAll("text"), server.querySelector(".outline")].map((part) => ({
        name: `${part.getAttribute("class") ?? "title"} of S${index + 1}`,
        box: part.localName === "text" ? letterBounds(part) : part.getBoundingClientRect(),
      })),
    );

    for (const [index, one] of parts.entries()) {
      if (!isInside(one.box, picture)) problems.push(`${one.name} is outside of the ring`);
      for (const other of parts.slice(index + 1)) {
        if (overlap(one.box, other.box)) problems.push(`${one.name} lies on ${other.name}`);
      }
    }
  }

  /** A text's box is taller than its letters, especially for Chinese in Firefox. */
  function letterBounds(text) {
    const { left, right, top, bottom } = text.getBoundingClientRect();
    const blank = (bottom - top) / 5;
    return { left, right, top: top + blank, bottom: bottom - blank };
  }

  function findVisible(selector) {
    return [...root.querySelectorAll(selector)].filter((part) => part.checkVisibility({ visibilityProperty: true }));
  }

  function nameOf(part) {
    const label = (part.ariaLabel ?? part.textContent).slice(0, 30);
    return `${part.localName}.${part.getAttribute("class") ?? ""} “${label}”`;
  }

  function describeBox({ x, y, width, height }) {
    return [x, y, width, height].map(Math.round).join(" ");
  }

  // Both comparisons allow one pixel for rounding.

  function isInside(box, around) {
    return (
      box.left >= around.left - 1 &&
      box.right <= around.right + 1 &&
      box.top >= around.top - 1 &&
      box.bottom <= around.bottom + 1
    );
  }

  function overlap(a, b) {
    const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
    return width > 1 && height > 1;
  }
}
