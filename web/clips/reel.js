// A script as SVG frames, the numbers that describe a clip, and the stamp that says which frames a file was drawn from.

export const STAMP_PREFIX = "raft-playground frames ";

export class Reel {
  /**
   * @param {import("../element/web.js").Clip} clip
   * @param {{ width?: number }} options
   */
  constructor(clip, options) {
    const [width, height, delays] = clip.plan(options);
    this.width = width;
    this.height = height;
    this.delays = delays;
    this.frames = delays.map((_, nth) => clip.frame(nth));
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
