// A script as SVG frames, the numbers that describe a clip, and the stamp that says which frames a file was drawn from.

import { nextTask } from "../element/pauses.js";

/** @typedef {import("../element/web.js").Clip} Clip */
/** @typedef {Pick<Reel, "width" | "height" | "delays" | "frame">} Frames */

export const STAMP_PREFIX = "raft-playground frames ";

/**
 * The frames are drawn on demand, until the clip is planned again.
 * @param {Clip} clip
 * @param {import("../element/web.js").ClipOptions} options
 * @param {import("../element/web.js").Watcher} watcher
 * @returns {Promise<Frames>}
 */
export async function planFrames(clip, options, watcher) {
  const [width, height, delays] = await clip.plan(options, watcher);
  return { width, height, delays, frame: (nth) => clip.frame(nth) };
}

/** Frames that have all been drawn. */
export class Reel {
  /**
   * @param {Frames} planned
   * @param {AbortSignal} signal
   */
  static async draw(planned, signal) {
    const frames = [];
    for (const nth of planned.delays.keys()) {
      await nextTask();
      signal.throwIfAborted();
      frames.push(planned.frame(nth));
    }
    return new Reel(planned, frames);
  }

  /**
   * @param {{ width: number, height: number, delays: number[] }} plan
   * @param {string[]} frames
   */
  constructor({ width, height, delays }, frames) {
    this.width = width;
    this.height = height;
    this.delays = delays;
    this.frames = frames;
  }

  /** @param {number} nth */
  frame(nth) {
    return this.frames[nth];
  }

  stamp() {
    return stampOf([this.delays.join(), ...this.frames]);
  }
}

/** @param {number[]} delays How long each frame is shown, in milliseconds. */
export const secondsAndFrames = (delays) => [Math.round(delays.reduce((sum, ms) => sum + ms) / 1_000), delays.length];

/** @param {number} bytes */
export const kilobytes = (bytes) => Math.ceil(bytes / 1_000);

/**
 * A line of text to store in a GIF or a PNG. Pixels depend on the machine's fonts, so files are compared by this line.
 * It is empty on a page that is not served securely, where browsers don't offer the hash function.
 * @param {string[]} sources What the file is drawn from.
 */
export async function stampOf(sources) {
  if (!crypto.subtle) return "";
  const hash = await crypto.subtle.digest("SHA-256", await new Blob(sources).arrayBuffer());
  const digits = Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, "0"));
  return STAMP_PREFIX + digits.join("");
}
