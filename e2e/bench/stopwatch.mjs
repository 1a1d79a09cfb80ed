// Clicks and types on a page with real input events, and notes the longest frame of each interaction.

import { setTimeout as pause } from "node:timers/promises";

import { startFrameWatch } from "./bench-in-page.mjs";

const TIMEOUT_MS = 5_000;
/** A page's first frames are slow, whatever the reader does. */
export const SETTLING_MS = 1_500;

export class Stopwatch {
  longestFrames;
  page;
  host;

  /** `longestFrames` receives the longest frame of each interaction in milliseconds, by the interaction's name. */
  constructor(page, longestFrames = new Map()) {
    this.longestFrames = longestFrames;
    this.page = page;
    this.host = page.locator("raft-playground").first();
    page.setDefaultTimeout(TIMEOUT_MS);
  }

  /** The first visible element that matches a selector, and that has this text if one is given. */
  find(selector, hasText) {
    return this.host.locator(selector, { hasText }).filter({ visible: true }).first();
  }

  /** Clicks an element. In every method, `result` is a selector that matches once the result is in the document. */
  async click(name, target, result, { button = "left", share = 0.5 } = {}) {
    const { x, y } = await this.#pointOf(target, share);
    await this.time(name, () => this.page.mouse.click(x, y, { button }), result);
  }

  /** Drags across an element, between two fractions of its width. */
  async drag(name, target, fromShare, toShare) {
    const from = await this.#pointOf(target, fromShare);
    const to = await this.#pointOf(target, toShare);
    await this.time(name, async () => {
      await this.page.mouse.move(from.x, from.y);
      await this.page.mouse.down();
      await this.page.mouse.move(to.x, to.y, { steps: 10 });
      await this.page.mouse.up();
    });
  }

  press(name, key, result) {
    return this.time(name, () => this.page.keyboard.press(key), result);
  }

  type(name, text, result) {
    return this.time(name, () => this.page.keyboard.type(text, { delay: 150 }), result);
  }

  /** Reloads the page, which is not timed. */
  async reload() {
    await this.page.reload();
    await this.host.evaluate(async (element) => {
      await customElements.whenDefined("raft-playground");
      await element.ready;
    });
    await pause(SETTLING_MS);
  }

  /** Clicks an element, and waits for the file that it saves. */
  async save(name, target) {
    const { x, y } = await this.#pointOf(target, 0.5);
    await this.time(name, () =>
      Promise.all([this.page.waitForEvent("download", { timeout: 120_000 }), this.page.mouse.click(x, y)]),
    );
  }

  async time(name, interact, result) {
    const watch = await this.host.evaluateHandle(startFrameWatch);
    await interact();
    const ms = await watch.evaluate((watch, result) => watch.stopAfter(result), result);
    this.longestFrames.set(name, Math.max(ms, this.longestFrames.get(name) ?? 0));
  }

  /** Playwright searches on the page's main thread, so this must be over before the timing begins. */
  async #pointOf(target, share) {
    await target.evaluate((element) => element.scrollIntoView({ block: "center", inline: "nearest" }));
    const { x, y, width, height } = await target.boundingBox();
    return { x: x + width * share, y: y + height / 2 };
  }
}
