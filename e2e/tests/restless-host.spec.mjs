// A host page that removes, moves, hides, resizes or replaces a figure while one of our downloads is held back. The
// reader must see the image meanwhile, and the live figure in the end. A seed decides what the host does.

import { holdRequests } from "../support/network.mjs";
import { SCRIPTS } from "./live-images.mjs";
import { expect, isolated as test } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

const SEEDS = Number(process.env.HOST_SEEDS ?? 2);
const CHANGES = 4;

/** The downloads of every figure. */
const DOWNLOADS = [/bindings.*\.js/, /_bg\.wasm/, /styles.*\.js/, /texts\.en.*\.js/];

/** `twin` is laid out like the figure, but never comes alive. */
const KINDS = {
  image: {
    figure: '<img src="a.raft.svg" alt="A write">',
    twin: '<img src="twin.svg" alt="">',
    downloads: [/a\.raft\.svg/, ...DOWNLOADS],
  },
  element: {
    figure: '<raft-playground example="one-log"><img src="twin.svg" alt="A write"></raft-playground>',
    twin: '<div style="width: 100%; height: 10px"></div>',
    downloads: [/examples\.en.*\.js/, ...DOWNLOADS],
  },
};

/** The places that a figure can be moved to. Each is followed by a copy that holds the twin. */
const PLACES = ["block", "narrow", "row", "column"];
const STYLES = `img { max-width: 100% }
  main { width: 900px }
  .narrow { width: 50% }
  .row { display: flex; gap: 8px }
  .row > *, .row::after { flex: 1; min-width: 0 }
  .row::after { content: "" }
  .column { display: flex; flex-direction: column }
  .column > img { flex: 1 }
  .twins { position: absolute; top: 0; width: inherit; visibility: hidden }`;

/** What the host can do. Each runs in the page, and gets a number to choose with. */
const CHANGES_BY_NAME = {
  remove: () => globalThis.figure.remove(),
  add: () => globalThis.place.append(globalThis.figure),
  move: (choice) => {
    const places = document.querySelectorAll(".places > div");
    globalThis.place = places[choice % places.length];
    globalThis.place.append(globalThis.figure);
  },
  hide: () => (document.querySelector(".places").hidden = true),
  show: () => (document.querySelector(".places").hidden = false),
  resize: (choice) => (document.querySelector("main").style.width = `${[0, 600, 900, 1100][choice % 4]}px`),
  replace: () => {
    globalThis.place.innerHTML = globalThis.markup;
    globalThis.figure = globalThis.place.firstElementChild;
  },
};

class Host {
  #page;
  #state;
  /** What has been done so far, for a failure's message. */
  done = [];

  constructor(page, seed) {
    this.#page = page;
    this.#state = seed;
  }

  async open({ figure, twin }) {
    const page = this.#page;
    const body = imageOf(SCRIPTS.ring);
    await page.route(/(a\.raft|twin)\.svg/, (route) => route.fulfill({ contentType: "image/svg+xml", body }));
    const places = (content) => PLACES.map((name) => `<div class="${name}">${content}</div>`).join("");
    const html = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
      <style>${STYLES}</style><script type="module" src="raft-playground.js"></script>
      <main><div class="places">${places("")}</div><div class="twins">${places(twin)}</div></main>`;
    await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body: html }));
    await page.goto("host.html");
    await page.evaluate((markup) => {
      Object.assign(globalThis, { markup, place: document.querySelector(".places > div") });
    }, figure);
  }

  /** A linear congruential generator, whose high bits are used. */
  #random() {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return this.#state >>> 16;
  }

  async change(name, choice = this.#random()) {
    this.done.push(`${name} ${choice}`);
    await this.#page.evaluate(CHANGES_BY_NAME[name], choice);
  }

  async changeAtRandom() {
    const names = Object.keys(CHANGES_BY_NAME);
    for (let count = 0; count < CHANGES; count++) {
      await this.change(names[this.#random() % names.length]);
      await this.waitFrames(this.#random() % 2);
    }
  }

  async waitFrames(count) {
    for (let frame = 0; frame < count; frame++) await this.#page.evaluate(() => new Promise(requestAnimationFrame));
  }

  /** Puts the figure back in view. */
  async rest() {
    if (!(await this.#page.evaluate(() => globalThis.figure.isConnected))) await this.change("add");
    await this.change("show");
    await this.change("resize", 1 + (this.#random() % 3));
  }

  /** What the reader sees: "image", "live" or a fault. */
  seen() {
    return this.#page.evaluate(() => {
      const { place } = globalThis;
      const isSeen = (box) => box?.checkVisibility({ visibilityProperty: true }) && box.offsetHeight > 100;
      const elements = document.querySelectorAll("raft-playground");
      const root = elements[0]?.shadowRoot.querySelector(".live .playground");
      if (elements.length > 1) return "several figures";
      if (!root) return [...place.querySelectorAll("img")].some(isSeen) ? "image" : "blank";
      if (!isSeen(root)) return "blank";
      if (place.offsetHeight < root.offsetHeight) return "overflowing";
      if (elements[0].shadowRoot.adoptedStyleSheets.some(({ cssRules }) => cssRules.length === 0)) return "unstyled";
      const width = elements[0].offsetWidth;
      const wanted = document.querySelector(`.twins > .${place.className} > *`).offsetWidth;
      return Math.abs(width - wanted) > 1 ? `${width} pixels wide instead of ${wanted}` : "live";
    });
  }
}

for (const [kind, markup] of Object.entries(KINDS)) {
  for (const [nth, download] of markup.downloads.entries()) {
    for (let seed = 1; seed <= SEEDS; seed++) {
      test(`an ${kind} comes alive in a restless host while ${download} is held, seed ${seed}`, async ({ page }) => {
        const host = new Host(page, seed * 100 + nth);
        await host.open(markup);
        // The browser's own request for an image is the host's.
        const isHeld = (request) => download.test(request.url()) && request.resourceType() !== "image";
        const release = await holdRequests(page, download, isHeld);
        await Promise.all([page.waitForRequest(isHeld), host.change("replace")]);

        await host.changeAtRandom();
        await host.rest();
        await expect.poll(() => host.seen(), `while held, after ${host.done}`).toBe("image");

        await host.changeAtRandom();
        // In every other run, the download arrives while the figure is out of the page.
        if (seed % 2 === 1) await host.change("remove");
        await Promise.all([page.waitForEvent("requestfinished", isHeld), release()]);
        await host.waitFrames(5);
        await host.changeAtRandom();
        await host.rest();
        await expect.poll(() => host.seen(), `after ${host.done}`).toBe("live");

        await host.changeAtRandom();
        await host.rest();
        await expect.poll(() => host.seen(), `once live, after ${host.done}`).toBe("live");
      });
    }
  }
}
