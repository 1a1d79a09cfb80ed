// What every test imports: `Playground`, which locates the parts of one <raft-playground> the way a reader would, and
// the fixtures of `fixtures.mjs`.
//
// The "ring" is the picture of the servers. Its shapes are in the document, but its moving parts, such as messages and
// timers, are on a canvas. The "story" is the list of events. Servers and log entries are numbered from 1, and the
// element's methods take simulated microseconds.

import { expect } from "@playwright/test";

import { startingWith, t } from "../support/texts.mjs";
import { readCanvasImage, readCanvasPixels, readCanvasThumbnail, readPicture } from "./drawing.mjs";
import { isFullPage } from "./fixtures.mjs";
import { timersIn } from "./timers.mjs";

export { expect };
export { smallestLetter } from "./drawing.mjs";
export { isolated, measurable, needsChineseFont, test } from "./fixtures.mjs";

export class Playground {
  /** The element itself. */
  host;

  constructor(host) {
    this.host = host;
  }

  /** Shows a page and waits until its only, or first, playground runs. */
  static async open(page, address = "index.html?seed=7") {
    const isReused = await reusePage(page, address);
    if (!isReused) await page.goto(address);
    const playground = new Playground(page.locator("raft-playground").first());
    await playground.ready();
    return playground;
  }

  /** Like `open`, but paused, so time only moves when the test moves it. */
  static async openPaused(page, address) {
    const playground = await Playground.open(page, address);
    await playground.call("pause");
    return playground;
  }

  /** Like `openPaused`, at one second, when the first election is over. */
  static async openWithLeader(page, address) {
    const playground = await Playground.openPaused(page, address);
    await playground.call("seek", 1_000_000);
    return playground;
  }

  ready() {
    return this.host.evaluate(async (element) => {
      // The element's script may still be loading.
      if (!element.ready) await customElements.whenDefined("raft-playground");
      await element.ready;
    });
  }

  /** Calls a method of the element. */
  call(method, ...args) {
    return this.host.evaluate((element, [method, args]) => element[method](...args), [method, args]);
  }

  snapshot() {
    return this.call("snapshot");
  }

  /** Sets an attribute, as an author would. */
  set(attribute, value) {
    return this.host.evaluate((element, [name, value]) => element.setAttribute(name, value), [attribute, value]);
  }

  /** Sets playback to real time, so that an election or an example's step takes a fraction of a second. */
  hurry() {
    return this.set("speed", "1");
  }

  /** Hurries until a condition of the scenario language holds, and pauses there. For states that don't last. */
  hurryUntil(condition) {
    return this.call("command", `--speed=1 --until=${condition}`);
  }

  /** The shape that crashes or restarts a server when clicked. */
  shape(server) {
    return this.host.locator(`[data-server="${server}"]`);
  }

  shapes() {
    return this.host.locator("[data-server]");
  }

  /** The name and the term inside a server. */
  face(server) {
    return this.host.locator(".words .face").nth(server - 1);
  }

  /** The title beside a server: its role and its vote. */
  label(server) {
    return this.host.locator(".words .label").nth(server - 1);
  }

  /** The row of a server in the table of logs. */
  row(server) {
    return this.host.locator(".logs tbody tr").nth(server - 1);
  }

  /** The entry of a server's log, from 1. */
  entry(server, index) {
    return this.row(server).locator(`[data-index="${index}"] .entry`);
  }

  /** The key-value map of a server. */
  state(server) {
    return this.row(server).locator("td.state");
  }

  /** The texts and messages of the ring, including those on the canvas. See `readPicture`. */
  picture() {
    return this.host.evaluate(readPicture);
  }

  /** All texts of the ring, including those on the canvas. */
  async texts() {
    return (await this.picture()).texts.map(({ text }) => text);
  }

  /** The timers around the servers, each with its center and its radius on the screen. */
  async timers() {
    const { scale, left, top } = await this.host.locator(".ring").evaluate((ring) => {
      const toScreen = ring.getScreenCTM();
      return { scale: toScreen.a, left: toScreen.e, top: toScreen.f };
    });
    return timersIn(await this.call("toSVG")).map(({ x, y, radius }) => ({
      x: left + x * scale,
      y: top + y * scale,
      radius: radius * scale,
    }));
  }

  /** The messages in flight, each with its center and its size on the screen. */
  async messages() {
    const { messages } = await this.snapshot();
    const places = (await this.picture()).messages;
    return messages.map((message) => ({ ...message, ...places[message.id] }));
  }

  /** The first message that carries entries, with its screen position. */
  async messageWithEntries() {
    return (await this.messages()).find(({ kind }) => kind === "entries");
  }

  /** The ring's canvas as a string, for comparisons only. */
  canvasImage() {
    return this.host.evaluate(readCanvasImage);
  }

  /** Like `canvasImage`, for a paused ring. The canvas can lag, so this waits until it is stable for many frames. */
  async settledCanvasImage() {
    let previous;
    let image = await this.canvasImage();
    while (image !== previous) {
      await this.host.evaluate(async () => {
        for (let frame = 0; frame < 15; frame++) await new Promise(requestAnimationFrame);
      });
      previous = image;
      image = await this.canvasImage();
    }
    return image;
  }

  /** A thumbnail of the canvas: how much of each cell is painted, from 0 to 255. */
  canvasThumbnail() {
    return this.host.evaluate(readCanvasThumbnail);
  }

  /** The pixels of the canvas in a square around a place on the screen: red, green, blue and opacity of each. */
  async pixelsAt({ x, y }, side) {
    const pixels = await this.host.evaluate(readCanvasPixels, { x, y, side });
    return Array.from({ length: pixels.length / 4 }, (_, pixel) => pixels.slice(4 * pixel, 4 * pixel + 4));
  }

  /** How much of a square around a screen position is painted, from 0 to 1. */
  async inkAt(point, side = 8) {
    const pixels = await this.pixelsAt(point, side);
    return pixels.reduce((sum, [, , , opacity]) => sum + opacity, 0) / (255 * pixels.length);
  }

  /** Chooses an item of the header's main menu. */
  async fromMenu(name) {
    await this.host.locator("header > [popovertarget=main-menu]").click();
    await this.host.locator("#main-menu").getByRole("button", { name, exact: true }).click();
  }

  /** Chooses an item of the "More" menu. A hint follows each item's name. */
  async fromMore(name) {
    await this.host.locator(".opens[popovertarget=more]").click();
    await this.host
      .locator("#more")
      .getByRole("button", { name: startingWith(name) })
      .click();
  }

  /** The button that opens the menu in an embed's row. */
  figureMenuButton() {
    return this.host.locator(".opens[popovertarget=figure-menu]");
  }

  /** Chooses an item of the menu in an embed's row. */
  async fromFigureMenu(name) {
    await this.figureMenuButton().click();
    await this.host.locator("#figure-menu").getByRole("button", { name, exact: true }).click();
  }

  /** The label at a server that invites the reader to click it. */
  invitation() {
    return this.host.locator(".invitation-label");
  }

  /** Presses a button that is in the header if there is room, and in the main menu on a phone. */
  async fromHeader(name) {
    await expect(this.host.locator("header")).toBeVisible();
    if (await this.button(name).isVisible()) await this.button(name).click();
    else await this.fromMenu(name);
  }

  /** Opens the Cluster menu at a tab: "servers", "network" or "raft". */
  async openSettings(tab) {
    const menu = this.host.locator("#settings");
    if (!(await menu.isVisible())) await this.fromHeader(t("cluster.settings"));
    await menu.getByRole("tab", { name: t(`cluster.${tab}_tab`) }).click();
  }

  /** Starts a cluster of another size, as a reader does. */
  async chooseServers(count) {
    await this.openSettings("servers");
    await this.host
      .locator("#settings")
      .getByRole("group", { name: t("cluster.servers") })
      .first()
      .getByRole("button", { name: String(count), exact: true })
      .click();
  }

  writeButton() {
    return this.host.locator("button.write");
  }

  clock() {
    return this.host.locator(".clock");
  }

  /** The time that the clock shows, in seconds. */
  async seconds() {
    return Number.parseFloat(await this.clock().innerText());
  }

  slider() {
    return this.host.locator("[role=slider]");
  }

  story() {
    return this.host.locator(".story li");
  }

  button(name) {
    return this.host.getByRole("button", { name, exact: true });
  }

  /** Waits until the ring shows a leader other than the optional server `except`, and returns its number. */
  async leader(except) {
    return (await this.leadership(except)).server;
  }

  /** The leader and its term according to the ring; waits until there is a leader other than `except`. */
  async leadership(except) {
    let found;
    await expect
      .poll(async () => (found = (await this.#leaderships()).find(({ server }) => server !== except)), {
        message: "no server is labelled as the leader",
        intervals: [50],
      })
      .toBeTruthy();
    return found;
  }

  async #leaderships() {
    const servers = await this.host.locator(".words").evaluate((words) => {
      const labels = words.querySelectorAll(".label");
      return [...words.querySelectorAll(".face")].map((face, index) => ({
        server: index + 1,
        title: labels[index].textContent,
        face: face.textContent,
      }));
    });
    return servers
      .filter(({ title }) => title.includes(t("ring.leader")))
      .map(({ server, face }) => ({ server, term: termIn(face) }));
  }

  /** How often the slider's cursor moves during the given number of frames. */
  movesDuring(frames) {
    return this.host.evaluate(async (element, frames) => {
      const cursor = element.shadowRoot.querySelector(".cursor");
      const transforms = [];
      for (let frame = 0; frame < frames; frame++) {
        await new Promise(requestAnimationFrame);
        transforms.push(getComputedStyle(cursor).transform);
      }
      return transforms.filter((transform, frame) => frame > 0 && transform !== transforms[frame - 1]).length;
    }, frames);
  }

  /** The screen position at a fraction of the slider's length. */
  async onSlider(share) {
    const { x, y, width, height } = await this.slider().boundingBox();
    return { x: x + width * share, y: y + height / 2 };
  }
}

/** The term in the text inside a server, in its long or its short form. */
function termIn(face) {
  const match = t("ring.term", /(\d+)/).exec(face) ?? t("picture.term_in_short", /(\d+)/).exec(face);
  return Number(match?.[1]);
}

/** Puts a new element and URL into an already loaded page. Returns whether that was possible. */
async function reusePage(page, address) {
  if (!isFullPage(page) || !address.startsWith("index.html")) return false;
  return page.evaluate((address) => {
    const old = document.querySelector("raft-playground");
    if (!old) return false;
    history.replaceState(null, "", address);
    const next = document.createElement("raft-playground");
    for (const name of ["full-page", "autoplay"]) next.setAttribute(name, "");
    old.replaceWith(next);
    return true;
  }, address);
}

/** Waits for `count` frames, to show that something does not happen. To wait for something, use `expect`. */
export function waitForFrames(page, count) {
  return page.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
  }, count);
}

/** The servers of the default cluster. */
export const ALL_SERVERS = [1, 2, 3, 4, 5];

/** Returns a function that drags a finger between two positions. Only Chromium supports this. */
export async function createTouchDrag(page) {
  const session = await page.context().newCDPSession(page);
  const dispatchTouch = (type, touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  return async (from, to, steps = 8) => {
    await dispatchTouch("touchStart", [from]);
    for (let step = 1; step <= steps; step++) {
      const at = (axis) => from[axis] + ((to[axis] - from[axis]) * step) / steps;
      await dispatchTouch("touchMove", [{ x: at("x"), y: at("y") }]);
      await waitForFrames(page, 1);
    }
    await dispatchTouch("touchEnd", []);
  };
}
