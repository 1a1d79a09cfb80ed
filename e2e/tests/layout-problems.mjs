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
  for (const control of findVisible("button, input, summary, [role=button], [role=slider]")) {
    checkTargetSize(control);
    checkLabelFits(control);
    checkReachable(control);
  }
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

    // An embed has a menu or a button that opens the full page, and the full page has tabs.
    if (root.querySelector(".with-menu")) parts.push({ selector: ".tools > .opens", width: 36, height: 36 });
    else if (root.querySelector(".article")) parts.push({ selector: ".full", width: 12, height: 24 });
    else parts.push({ selector: ".tabs", width: 200, height: 24 });

    // A figure, the simplest embed, has only a button to play or pause.
    if (findVisible(".as-figure").length > 0) {
      parts.push({ selector: ".actions", width: 120, height: 24 });
      parts.push({ selector: ".tools > button:first-child", width: 36, height: 36 });
    } else {
      parts.push({ selector: ".actions", width: 200, height: 24 });
      parts.push({ selector: ".play", width: 24, height: 24 });
      parts.push({ selector: ".clock", width: 24, height: 10 });
    }

    // What happens is told by a headline, or else by one of the panels.
    if (findVisible(".headline").length > 0) parts.push({ selector: ".headline", width: 200, height: 40 });
    else parts.push({ selector: ".first-steps, .story, .rule-sheet, .logs, .sequence", width: 200, height: 60 });
    return parts;
  }

  function checkTargetSize(control) {
    const box = control.getBoundingClientRect();
    // A network link between two servers is a thin line, so only its length counts.
    const size = isNetworkLink(control) ? Math.hypot(box.width, box.height) : Math.min(box.width, box.height);
    if (size < TARGET_MIN) problems.push(`${nameOf(control)} is too small: ${describeBox(box)}`);
  }

  function checkLabelFits(control) {
    // Menu buttons and log entries clip their labels on purpose.
    if (control.localName !== "button" || control.matches(".opens, .entry")) return;
    const { scrollWidth, clientWidth } = control;
    if (scrollWidth > clientWidth + 1) problems.push(`${nameOf(control)} is cut: ${scrollWidth} in ${clientWidth}`);
  }

  /** A control must be inside the playground, and a click on its center must hit it. */
  function checkReachable(control) {
    // Links cross each other, and the controls in a scroll area are reached by scrolling.
    if (isNetworkLink(control) || control.closest(".scroller, .first-steps, .panel, .sequence")) return;
    const box = control.getBoundingClientRect();
    if (!isInside(box, playgroundBox)) problems.push(`${nameOf(control)} is outside: ${describeBox(box)}`);

    const hit = root.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    // A message may pass over a control.
    if (control.contains(hit) || hit?.closest(".message")) return;
    problems.push(`${nameOf(control)} is covered by ${hit && nameOf(hit)}`);
  }

  function isNetworkLink(control) {
    return control.querySelector(".link-hit") !== null;
  }

  /** No label may overlap another label or a server, or leave the ring. */
  function checkRingLabels() {
    const picture = root.querySelector(".picture").getBoundingClientRect();
    const parts = measureServers();
    for (const [index, one] of parts.entries()) {
      if (!isInside(one.box, picture)) problems.push(`${one.name} is outside of the ring`);
      for (const other of parts.slice(index + 1)) {
        if (overlap(one.box, other.box)) problems.push(`${one.name} lies on ${other.name}`);
      }
    }
  }

  /** The name and the box of each server's outline, and of each line of its label. */
  function measureServers() {
    // The labels are in a separate layer, in the same order as the servers.
    const labels = root.querySelectorAll(".words .label");
    const parts = [];
    for (const [index, server] of findVisible(".ring .server").entries()) {
      const nameOfPart = (part) => `${part.getAttribute("class") ?? "title"} of S${index + 1}`;
      for (const text of labels[index].querySelectorAll("text")) {
        parts.push({ name: nameOfPart(text), box: letterBounds(text) });
      }
      const outline = server.querySelector(".outline");
      parts.push({ name: nameOfPart(outline), box: outline.getBoundingClientRect() });
    }
    return parts;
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
