// Draws the ring's moving parts, either on the main thread or in `canvas-worker.js`.

// The number of floats per mark; see `web/src/ring/canvas_renderer.rs`.
const LENGTH = 7;
const [ARC, LINE] = [-1, -2];
const TOP = -Math.PI / 2;

export class CanvasRenderer {
  /** @type {OffscreenCanvasRenderingContext2D | null} */
  #context = null;
  /** @type {string[]} */
  #colours = [];
  /** @type {ImageBitmap[]} */
  #pictures = [];

  /**
   * Accepts a canvas, a size with colours (which discards all sprites), the next sprite, or the marks to draw.
   * Named after `Worker.postMessage`, so that callers can use either.
   * @param {OffscreenCanvas | [width: number, height: number, ...colours: string[]] | ImageBitmap | Float32Array} message
   */
  postMessage(message) {
    if (message instanceof Float32Array) this.#draw(message);
    else if (message instanceof ImageBitmap) this.#pictures.push(message);
    else if (message instanceof OffscreenCanvas) this.#context = message.getContext("2d");
    else if (this.#context) {
      const { canvas } = this.#context;
      [canvas.width, canvas.height, ...this.#colours] = message;
      this.#pictures = [];
    }
  }

  /** @param {Float32Array} marks */
  #draw(marks) {
    const context = this.#context;
    if (!context) return;
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    for (let at = 0; at < marks.length; at += LENGTH) {
      const [what, x, y, a, b, width, colour] = marks.subarray(at, at + LENGTH);
      if (what >= 0) {
        context.globalAlpha = a;
        context.drawImage(this.#pictures[what], x, y);
        continue;
      }
      context.globalAlpha = 1;
      context.lineWidth = width;
      context.strokeStyle = this.#colours[colour];
      context.lineCap = what === LINE ? "round" : "butt";
      context.setLineDash(what === LINE ? [width, 2.5 * width] : []);
      context.beginPath();
      if (what === ARC) context.arc(x, y, a, TOP, TOP + b * 2 * Math.PI);
      else {
        context.moveTo(x, y);
        context.lineTo(a, b);
      }
      context.stroke();
    }
  }
}
