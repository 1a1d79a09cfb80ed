// Reads what a playground has drawn. Each function is passed to `evaluate` and runs in the page, with the element as
// its first argument, so it cannot use any other name from this file.

/**
 * Reads the ring from `toSVG()`, which has the same layout as the screen. Returns the `texts`, and the `messages` by
 * their ids, each with its center and its size on the screen.
 */
export async function readPicture(element) {
  const image = new DOMParser().parseFromString(await element.toSVG(), "image/svg+xml").documentElement;
  const toScreen = element.shadowRoot.querySelector(".ring").getScreenCTM();
  // Only an image in the document can be measured.
  image.style.cssText = "position: fixed; top: 0; left: 0; visibility: hidden";
  document.body.append(image);

  /** A part's position and size on the screen. `center` is in the part's coordinates, and defaults to its box's. */
  function measureOnScreen(part, center) {
    // Right to left: from the part to the hidden image's coordinates, which are also the ring's, and on to the screen.
    const matrix = toScreen.multiply(image.getScreenCTM().inverse()).multiply(part.getScreenCTM());
    const box = part.getBBox();
    center ??= new DOMPoint(box.x + box.width / 2, box.y + box.height / 2);
    const { x, y } = center.matrixTransform(matrix);
    return { x, y, width: box.width * matrix.a, height: box.height * matrix.d };
  }

  // The first group is the ring, and the second is the table of logs.
  const ring = image.querySelector("g");
  const texts = [...ring.querySelectorAll("text")].map((text) => ({
    text: text.textContent,
    isInMessage: Boolean(text.closest("[data-message]")),
    ...measureOnScreen(text),
  }));
  const messages = {};
  for (const message of ring.querySelectorAll("[data-message]")) {
    messages[message.dataset.message] = measureOnScreen(message, new DOMPoint(0, 0));
  }

  image.remove();
  return { texts, messages };
}

/** The ring's canvas as a `data:` URL. */
export function readCanvasImage({ shadowRoot }) {
  const canvas = shadowRoot.querySelector("canvas");
  const copy = Object.assign(document.createElement("canvas"), { width: canvas.width, height: canvas.height });
  copy.getContext("2d").drawImage(canvas, 0, 0);
  return copy.toDataURL();
}

/** The opacity of each pixel in a small copy of the canvas. */
export function readCanvasThumbnail({ shadowRoot }) {
  const columns = 54;
  const rows = 56;
  const copy = new OffscreenCanvas(columns, rows).getContext("2d", { willReadFrequently: true });
  copy.drawImage(shadowRoot.querySelector("canvas"), 0, 0, columns, rows);
  const isAlphaChannel = (_, index) => index % 4 === 3;
  return [...copy.getImageData(0, 0, columns, rows).data].filter(isAlphaChannel);
}

/** The canvas's RGBA values in a square around a position on the screen. */
export function readCanvasPixels({ shadowRoot }, { x, y, side }) {
  const canvas = shadowRoot.querySelector("canvas");
  const { left, top, width } = canvas.getBoundingClientRect();
  const density = canvas.width / width;
  const squareLeft = Math.round((x - left - side / 2) * density);
  const squareTop = Math.round((y - top - side / 2) * density);
  const size = Math.round(side * density);

  // Read from a copy, because browsers log a warning if a canvas that is being drawn on is read repeatedly.
  const copy = new OffscreenCanvas(size, size).getContext("2d", { willReadFrequently: true });
  copy.drawImage(canvas, -squareLeft, -squareTop);
  return [...copy.getImageData(0, 0, size, size).data];
}

/** The size of the smallest letters that are shown, as a share of the height of the window. */
export async function smallestLetter(element) {
  const { shadowRoot } = element;
  const texts = document.createTreeWalker(shadowRoot.querySelector(".playground"), NodeFilter.SHOW_TEXT);
  const sizes = [];
  while (texts.nextNode()) {
    const { parentElement, textContent } = texts.currentNode;
    if (!textContent.trim() || !parentElement.checkVisibility({ visibilityProperty: true })) continue;
    const { width } = parentElement.getBoundingClientRect();
    const scale = parentElement.ownerSVGElement ? parentElement.getScreenCTM().a : (parentElement.currentCSSZoom ?? 1);
    const size = Number.parseFloat(getComputedStyle(parentElement).fontSize) * scale;
    if (width > 1 && size > 0) sizes.push(size);
  }

  // The exported picture also has the texts of the canvas.
  const ring = shadowRoot.querySelector(".ring");
  if (ring?.checkVisibility({ visibilityProperty: true })) {
    const image = new DOMParser().parseFromString(await element.toSVG(), "image/svg+xml");
    const scale = ring.getScreenCTM().a;
    for (const text of image.querySelector("g").querySelectorAll("text")) {
      sizes.push(Number(text.getAttribute("font-size")) * scale);
    }
  }
  return Math.min(...sizes) / innerHeight;
}
