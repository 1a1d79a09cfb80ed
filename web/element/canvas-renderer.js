// Draws the ring's moving parts, either on the main thread or in `canvas-worker.js`.
//
// The program sends four kinds of messages. It first hands over the canvas, and then sends the canvas's size and a list
// of colors, to which later messages refer by index. It describes each "sprite", a small picture that is drawn once and
// then copied; sprites are numbered in the order of their arrival. Finally, each frame is a flat array of "marks":
//
//     sprite's index, opacity, x, y
//     TRIANGLE,       opacity, color, three corners (x, y)
//     ARC,            opacity, pen, center (x, y), radius, share of a full turn
//     CURVE,          opacity, pen, the four points of a Bézier curve (x, y)
//
// A pen is four numbers; see `Pen`.

// The kinds of marks other than sprites; see `web/src/ring/canvas_renderer.rs`.
const ARC = -1;
const CURVE = -2;
const TRIANGLE = -3;
// An arc begins at twelve o'clock.
const ARC_START_ANGLE = -Math.PI / 2;

/**
 * How to draw a sprite; see `web/src/ring/sprites.rs`.
 * @typedef {{ half: [number, number], scale: number, steps: Step[] }} Drawing
 *
 * @typedef {object} Step
 * @property {string} content A text if there is a font, and otherwise an SVG path.
 * @property {string} [font]
 * @property {[x: number, y: number, widthMax: number]} place
 * @property {number} [fill]
 * @property {Pen} [pen]
 * @property {number} opacity
 *
 * @typedef {[color: number, width: number, dash: number, gap: number]} Pen
 */

/**
 * A canvas, a size with colors (which discards all sprites), the next sprite, or the marks to draw.
 * @typedef {OffscreenCanvas | [width: number, height: number, ...colors: string[]] | Drawing | Float32Array} Message
 */

export class CanvasRenderer {
  /** @type {OffscreenCanvasRenderingContext2D | null} */
  #context = null;
  /** @type {string[]} */
  #colors = [];
  /** @type {Drawing[]} */
  #drawings = [];
  /**
   * The sprites, each drawn on first use, so that a skipped frame costs nothing.
   * @type {ImageBitmap[]}
   */
  #sprites = [];
  /** @type {Float32Array} */
  #marks = new Float32Array();
  // All sprites are drawn here, because creating a canvas takes longer than drawing on it.
  #scratch = new OffscreenCanvas(1, 1);

  /**
   * Named after `Worker.postMessage`, so that callers can use either.
   * @param {Message} message
   */
  postMessage(message) {
    if (message instanceof Float32Array) {
      this.#marks = message;
      this.#draw(message);
    } else if ("steps" in message) {
      this.#drawings.push(message);
    } else if (message instanceof OffscreenCanvas) {
      this.#context = message.getContext("2d");
      message.addEventListener("contextrestored", () => this.#recover());
    } else if (this.#context) {
      const { canvas } = this.#context;
      [canvas.width, canvas.height, ...this.#colors] = message;
      this.#drawings = [];
      this.#discardSprites();
    }
  }

  /**
   * Redraws after the browser has lost all pixels, as when its graphics process restarts. A paused ring sends no new
   * marks.
   */
  #recover() {
    this.#scratch = new OffscreenCanvas(1, 1);
    this.#discardSprites();
    this.#draw(this.#marks);
  }

  #discardSprites() {
    this.#sprites.splice(0).forEach((sprite) => sprite.close());
  }

  /** @param {Drawing} drawing */
  #renderSprite({ half: [halfWidth, halfHeight], scale, steps }) {
    const canvas = Object.assign(this.#scratch, { width: 2 * halfWidth, height: 2 * halfHeight });
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext("2d"));
    context.setTransform(scale, 0, 0, scale, halfWidth, halfHeight);
    // A canvas would otherwise take its direction from the page.
    Object.assign(context, { lineCap: "round", lineJoin: "round", textAlign: "center", direction: "ltr" });

    for (const { content, font, place, fill, pen, opacity } of steps) {
      context.globalAlpha = opacity;
      if (fill !== undefined) context.fillStyle = this.#colors[fill];
      if (pen) this.#setPen(context, pen);
      if (font) {
        context.font = font;
        if (pen) context.strokeText(content, ...place);
        context.fillText(content, ...place);
      } else {
        const path = new Path2D(content);
        if (fill !== undefined) context.fill(path);
        if (pen) context.stroke(path);
      }
    }
    return canvas.transferToImageBitmap();
  }

  /**
   * @param {OffscreenCanvasRenderingContext2D} context
   * @param {Pen} pen
   */
  #setPen(context, [color, width, dash, gap]) {
    context.strokeStyle = this.#colors[color];
    context.lineWidth = width;
    context.setLineDash(gap ? [dash, gap] : []);
  }

  /** @param {Float32Array} marks */
  #draw(marks) {
    const context = this.#context;
    // Safari lacks `isContextLost`.
    if (!context || context.isContextLost?.()) return;
    const sprites = this.#sprites;
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    context.lineCap = "round";

    // The calls of `next` follow the table at the top of this file.
    let at = 0;
    const next = () => marks[at++];
    while (at < marks.length) {
      const kind = next();
      context.globalAlpha = next();
      if (kind >= 0) {
        sprites[kind] ??= this.#renderSprite(this.#drawings[kind]);
        context.drawImage(sprites[kind], next(), next());
        continue;
      }

      context.beginPath();
      if (kind === TRIANGLE) {
        context.fillStyle = this.#colors[next()];
        for (let corner = 0; corner < 3; corner++) context.lineTo(next(), next());
        context.fill();
        continue;
      }

      this.#setPen(context, [next(), next(), next(), next()]);
      if (kind === ARC) context.arc(next(), next(), next(), ARC_START_ANGLE, ARC_START_ANGLE + next() * 2 * Math.PI);
      if (kind === CURVE) {
        context.moveTo(next(), next());
        context.bezierCurveTo(next(), next(), next(), next(), next(), next());
      }
      context.stroke();
    }
  }
}
