// Draws the ring's moving parts, either on the main thread or in `canvas-worker.js`.
//
// The Rust side sends four kinds of messages, which are told apart by their types:
//
// 1. An `OffscreenCanvas` to draw on.
// 2. A `Style`: the canvas's size and a list of colors, to which later messages refer by index.
// 3. A `Drawing` for each "sprite", a small picture that is drawn once and then copied. Sprites are numbered in the
//    order of their arrival.
// 4. A `Float32Array` for each frame. It is a flat list of "marks", each of which has one of these forms:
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
 * @typedef {object} Drawing
 * @property {[number, number]} half Half the sprite's width and height in pixels. Its center is the steps' origin.
 * @property {number} scale Pixels per unit of the steps' coordinates.
 * @property {Step[]} steps
 */

/**
 * One text or path of a sprite.
 * @typedef {object} Step
 * @property {string} content A text if there is a font, and otherwise an SVG path.
 * @property {string} [font]
 * @property {[x: number, y: number, widthMax: number]} place Where a text goes. A path ignores this.
 * @property {number} [fill] The fill color's index.
 * @property {Pen} [pen] The outline.
 * @property {number} opacity
 */

/**
 * A line's style. The line is solid if `gap` is 0.
 * @typedef {[color: number, width: number, dash: number, gap: number]} Pen
 */

/**
 * @typedef {[width: number, height: number, ...colors: string[]]} Style
 * @typedef {OffscreenCanvas | Style | Drawing | Float32Array} Message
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
  /**
   * The latest frame, which `#recover` draws again.
   * @type {Float32Array}
   */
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
    } else {
      this.#setStyle(message);
    }
  }

  /**
   * Resizes the canvas and forgets all sprites, which were made for the old size and colors.
   * @param {Style} style
   */
  #setStyle([width, height, ...colors]) {
    if (!this.#context) return;
    this.#context.canvas.width = width;
    this.#context.canvas.height = height;
    this.#colors = colors;
    this.#drawings = [];
    this.#discardSprites();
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
      if (kind === ARC) {
        const x = next();
        const y = next();
        const radius = next();
        const shareOfTurn = next();
        context.arc(x, y, radius, ARC_START_ANGLE, ARC_START_ANGLE + shareOfTurn * 2 * Math.PI);
      } else if (kind === CURVE) {
        context.moveTo(next(), next());
        context.bezierCurveTo(next(), next(), next(), next(), next(), next());
      }
      context.stroke();
    }
  }
}
