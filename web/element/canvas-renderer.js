// Draws the ring's moving parts, either on the main thread or in `canvas-worker.js`.

// The kinds of marks other than sprites; see `web/src/ring/canvas_renderer.rs`.
const [ARC, CURVE, TRIANGLE] = [-1, -2, -3];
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
    context.lineCap = "round";
    let at = 0;
    const next = () => marks[at++];
    while (at < marks.length) {
      const what = next();
      context.globalAlpha = next();
      if (what >= 0) {
        context.drawImage(this.#pictures[what], next(), next());
        continue;
      }
      const colour = this.#colours[next()];
      context.beginPath();
      if (what === TRIANGLE) {
        for (let corner = 0; corner < 3; corner++) context.lineTo(next(), next());
        context.fillStyle = colour;
        context.fill();
        continue;
      }
      context.strokeStyle = colour;
      context.lineWidth = next();
      const dashes = [next(), next()];
      context.setLineDash(dashes[1] ? dashes : []);
      if (what === ARC) context.arc(next(), next(), next(), TOP, TOP + next() * 2 * Math.PI);
      if (what === CURVE) {
        context.moveTo(next(), next());
        context.bezierCurveTo(next(), next(), next(), next(), next(), next());
      }
      context.stroke();
    }
  }
}
