// The export dialog's preview: a canvas that shows one SVG image, or plays a clip (a series of SVG frames) in a loop.
// Playback skips frames if it falls behind.

import { imageOf } from "../element/sharing/raster.js";
import { layersOf } from "../element/sharing/svg-layers.js";
import { html } from "../element/dom.js";
import { afterFrame } from "../element/pauses.js";

/** @typedef {{ frame(nth: number): string }} Frames */

// Canvas pixels per CSS pixel.
const PIXEL_RATIO_MAX = 2;

export class Preview {
  canvas = html("canvas", { role: "img" });
  /** @type {AbortController | undefined} */
  #currentJob;
  #onError;

  /** @param {(reason: unknown) => void} onError */
  constructor(onError) {
    this.#onError = onError;
  }

  stop() {
    this.#currentJob?.abort();
  }

  /** @param {string} svg */
  show(svg) {
    return this.#draw(layersOf(svg), this.#replaceJob(), afterFrame).catch(this.#onError);
  }

  /**
   * @param {Frames} clip
   * @param {number[]} delays How long each frame is shown, in milliseconds, from the latest call of `clip.plan`.
   */
  play(clip, delays) {
    this.#loop(clip, delays, this.#replaceJob()).catch(this.#onError);
  }

  /** Cancels the current drawing or playback, and returns the signal that cancels the next one. */
  #replaceJob() {
    this.stop();
    this.#currentJob = new AbortController();
    return this.#currentJob.signal;
  }

  /** @type {(clip: Frames, delays: number[], signal: AbortSignal) => Promise<void>} */
  async #loop(clip, delays, signal) {
    await afterFrame();
    let frame = 0;
    let dueAt = performance.now();
    while (!signal.aborted) {
      await this.#draw([clip.frame(frame)], signal);

      // Advance by one frame, and then past every frame whose time is already over.
      do {
        dueAt += delays[frame];
        frame = (frame + 1) % delays.length;
      } while (dueAt + delays[frame] < performance.now());
      await new Promise((due) => setTimeout(due, dueAt - performance.now()));
      // Waits while the tab is hidden.
      await new Promise(requestAnimationFrame);
    }
  }

  /**
   * @param {string[]} layers SVG images of the same size, from back to front.
   * @param {AbortSignal} signal
   * @param {() => Promise<unknown>} [rest] Awaited before the browser parses a layer, and before it paints it.
   */
  async #draw(layers, signal, rest) {
    const { canvas } = this;
    const scale = Math.min(devicePixelRatio, PIXEL_RATIO_MAX);
    for (const [nth, layer] of layers.entries()) {
      await rest?.();
      const image = await imageOf(layer);
      await rest?.();
      if (signal.aborted) return;
      if (nth === 0) Object.assign(canvas, { width: image.width * scale, height: image.height * scale });
      canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    }
  }
}
