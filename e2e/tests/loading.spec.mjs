// Loading the program: slowly, not at all, or while a new build is being published.

import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";

import { pageFolder } from "../support/machine.mjs";
import { failOnce, holdRequests } from "../support/network.mjs";
import { TYPES } from "../support/server.mjs";
import { ANY, inOrder, t } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";
import { throttled } from "./throttle.mjs";

// A build's hash in a file's name, or in a query string that ends at a quotation mark.
const HASH = /(?<=[-?])[\da-f]{12,16}(?=\.\w|_bg\.wasm|")/g;

isolated("a first visit requests each required file once, and nothing else @firefox", async ({ page, watch }) => {
  const playground = await Playground.open(page, "");
  await playground.shape(3).click();
  await expect(playground.label(3)).toContainText(t("ring.crashed"));
  const files = watch.requests.map((address) => new URL(address).pathname.slice(1).replace(HASH, "#"));
  expect(files.filter((name) => !/^(icon|canvas-worker)/.test(name)).sort()).toEqual([
    "",
    "bindings-#.js",
    "first-wide.svg",
    "folder.js",
    "page-#.css",
    "raft-playground.js",
    "styles-#.js",
    "texts.en-#.js",
    "web-#_bg.wasm",
  ]);
});

isolated("a script that only listens receives `raft-ready` and `raft-change`", async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ["raft-ready", "raft-change"]) {
      addEventListener(name, ({ target }) => (globalThis[name] = target.snapshot().servers.length));
    }
  });
  await page.goto("example.html");
  await new Playground(page.locator("#first")).shape(3).click();
  // Each listener has stored the number of servers that it saw.
  await expect.poll(() => page.evaluate(() => [globalThis["raft-ready"], globalThis["raft-change"]])).toEqual([5, 5]);
});

isolated("in an article, “Full page” works on the first click", async ({ page }) => {
  await page.goto("example.html");
  const full = page.waitForEvent("popup");
  await new Playground(page.locator("#first")).fromFigureMenu(t("controls.open_in_full"));
  await expect.poll(async () => (await full).url()).toContain("#v1.");
});

isolated("the button and `ready` both retry a failed load", async ({ page, watch }) => {
  watch.expects(/ERR_FAILED|failed: |Loading failed|NS_ERROR|NetworkError|console: (\{\}|Error)|Failed to fetch/);
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto("example.html");
  const first = new Playground(page.locator("#first"));
  const second = new Playground(page.locator("#second"));
  await expect(first.host.getByRole("alert")).toContainText(t("loading.not_loaded"));
  const isReady = () =>
    second.host.evaluate((element) =>
      element.ready.then(
        () => true,
        () => false,
      ),
    );
  expect(await isReady()).toBe(false);

  await page.unroute("**/*.wasm");
  await expect.poll(isReady).toBe(true);
  await first.button(t("loading.try_again")).click();
  await first.button(t("controls.play")).click();
  await expect(first.button(t("controls.pause"))).toBeVisible();
  await first.hurryUntil("somebody leads");
  await expect(first.host.locator(".headline")).toContainText(t("headline.has_won", ANY));
});

isolated("an example link hides the cluster until the example has loaded", async ({ page }) => {
  const release = await holdRequests(page, "**/examples.en-*.js");
  await page.goto("index.html#example=split-vote&step=2");
  await expect(page.locator(".ring")).toBeAttached();
  await expect(page.locator(".ring")).toBeHidden();
  release();
  await expect(page.locator(".example")).toBeVisible();
});

isolated("a lesson opens from a link that is pasted while the program loads", async ({ page }) => {
  const formats = JSON.parse(
    readFileSync(new URL("../../crates/playground-session/tests/formats.json", import.meta.url), "utf8"),
  );
  const release = await holdRequests(page, "**/*.wasm");
  await page.goto("index.html", { waitUntil: "domcontentloaded" });
  await page.evaluate((hash) => (location.hash = hash), formats.lesson.link);
  release();
  await expect(page.locator(".lesson h2")).toBeVisible();
});

isolated("a damaged file of examples is reported", async ({ page }) => {
  await page.route("**/examples.en-*.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "export default { chapters: 7 };" }),
  );
  await page.goto("index.html?seed=7");
  await page.getByRole("button", { name: t("examples.examples") }).click();
  await expect(page.locator(".examples").getByRole("alert")).toHaveText(t("problems.examples_not_loaded"));
});

isolated("a language that failed to load can be tried again, and its error goes away", async ({ page, watch }) => {
  watch.expects(/ERR_FAILED|failed: /);
  await failOnce(page, "**/texts.zh-*");
  const playground = await Playground.open(page);
  await playground.button(t("controls.other_language")).click();
  await expect(page.getByRole("alert")).toContainText(t("problems.language_not_loaded"));
  await playground.button(t("controls.other_language")).click();
  await expect(playground.host.locator(".playground")).toHaveAttribute("lang", "zh-CN");
  await expect(page.getByRole("alert")).toHaveCount(0);
});

/** A host that lets browsers cache everything except pages for an hour. It serves a copy of the build from memory. */
class CachingSite {
  #page;
  #files = new Map(readdirSync(pageFolder).map((name) => [name, readFileSync(join(pageFolder, name))]));
  #server = createServer((request, response) => this.#answer(request, response));

  constructor(page) {
    this.#page = page;
  }

  start() {
    return new Promise((listening) => this.#server.listen(0, "127.0.0.1", listening));
  }

  stop() {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  open(name) {
    return this.#page.goto(`http://127.0.0.1:${this.#server.address().port}/${name}`);
  }

  read(name) {
    return this.#files.get(name);
  }

  add(name, text) {
    this.#files.set(name, text);
  }

  remove(pattern) {
    this.#files = new Map([...this.#files].filter(([name]) => !pattern.test(name)));
  }

  /** Simulates the deployment of a new build, by reversing every hash in the files' names and contents. */
  publish() {
    const renamed = (text) => text.replace(HASH, (hash) => [...hash].reverse().join(""));
    const files = new Map();
    for (const [name, file] of this.#files) {
      files.set(renamed(name), name.endsWith(".wasm") ? file : renamed(String(file)));
    }
    this.#files = files;
  }

  #answer({ url }, response) {
    const [name] = url.slice(1).split("?");
    if (!this.#files.has(name)) {
      response.writeHead(404).end();
      return;
    }
    const type = extname(name);
    const maxAge = type === ".html" ? 0 : 3600;
    response.writeHead(200, { "content-type": TYPES[type], "cache-control": `max-age=${maxAge}` });
    response.end(this.#files.get(name));
  }
}

const test = throttled.extend({
  site: async ({ page }, use) => {
    const site = new CachingSite(page);
    await site.start();
    await use(site);
    site.stop();
  },
});

test("a cached script whose files are gone offers a reload, which loads the new build @firefox", async ({
  page,
  site,
}) => {
  site.add("plain.html", '<!doctype html><script type="module" src="raft-playground.js?v=1"></script>');
  site.add(
    "figure.html",
    '<!doctype html><script type="module" src="raft-playground.js?v=1"></script>' +
      '<raft-playground id="first"></raft-playground>',
  );

  // A page without an element caches the script, but none of the files that it loads later.
  await site.open("plain.html");
  await page.evaluate(() => customElements.whenDefined("raft-playground"));
  site.publish();
  await site.open("figure.html");
  const first = new Playground(page.locator("#first"));
  await expect(first.host.getByRole("alert")).toContainText(t("loading.outdated"));

  await first.button(t("loading.reload")).click();
  await first.button(t("controls.play")).click();
  await expect(first.button(t("controls.pause"))).toBeVisible();
  await first.hurryUntil("somebody leads");
  await expect(first.host.locator(".headline")).toContainText(t("headline.has_won", ANY));
});

test("an open page survives a new build, and offers a reload when a file is missing", async ({ page, site }) => {
  await site.open("index.html?seed=7");
  const playground = new Playground(page.locator("raft-playground"));
  await playground.button(t("controls.pause")).click();
  site.publish();
  await playground.shape(3).click();
  await playground.button(t("examples.examples")).click();
  await expect(playground.host.locator(".playground > .problem")).toContainText(t("problems.outdated"));

  await page.keyboard.press("Escape");
  await Promise.all([page.waitForEvent("load"), playground.button(t("problems.reload")).click()]);
  await expect(playground.label(3), "the reload keeps the cluster").toContainText(t("ring.crashed"));
  await playground.button(t("examples.examples")).click();
  await expect(playground.host.locator(".examples")).toContainText("split vote");
});

test("an open experiment offers a reload when its program is gone", async ({ page, site }) => {
  site.add(
    "experiment.html",
    '<!doctype html><script type="module" src="experiments.js?v=1"></script>' +
      '<raft-experiment name="downtime"></raft-experiment>',
  );
  await site.open("experiment.html");
  const button = (name) => page.getByRole("button", { name, exact: true });
  await expect(button(t("experiments.run"))).toBeVisible();

  site.publish();
  await button(t("experiments.run")).click();
  await Promise.all([page.waitForEvent("load"), button(t("experiments.reload")).click()]);
  await button(t("experiments.run")).click();
  await expect(button(t("experiments.clear"))).toBeEnabled();
});

for (const name of ["index.html", "embed.html", "learn.html"]) {
  test(`${name} uses no cached files from the previous build`, async ({ page, site }) => {
    const hashesOfAVisit = async () => {
      await site.open(name);
      await new Playground(page.locator("raft-playground").first()).ready();
      const urls = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
      return JSON.stringify(urls).match(HASH);
    };
    const old = await hashesOfAVisit();
    site.publish();
    expect((await hashesOfAVisit()).filter((hash) => old.includes(hash))).toEqual([]);
  });
}

test("a configured folder from another build does not prompt a reload", async ({ page, site }) => {
  const entry = site.read("raft-playground.js");
  site.publish();
  site.add("app/raft-playground.js", entry);
  site.add(
    "app.html",
    '<meta name="raft-playground" content="/">' +
      '<script src="app/raft-playground.js"></script><raft-playground></raft-playground>',
  );
  await site.open("app.html");
  await expect(page.getByRole("alert")).toContainText(
    inOrder(t("loading.try_again"), "copy all of the playground files"),
  );
});

test("a file that is missing in the current build is no reason to reload", async ({ page, site }) => {
  site.remove(/\.wasm$/);
  await site.open("example.html");
  await expect(page.locator("#first").getByRole("alert")).toContainText(
    inOrder(t("loading.not_loaded"), t("loading.try_again")),
  );
});
