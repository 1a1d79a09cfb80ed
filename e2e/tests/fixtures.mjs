// The two ways to declare a test: `test` reuses a loaded page, and `isolated` gets a new one. Both fail on any error in
// the background, unless the test has announced it with `watch.expects`.

import { expect } from "@playwright/test";

import { needs } from "../support/machine.mjs";
import { port } from "../playwright.config.mjs";
import { throttled } from "./throttle.mjs";

/** Gives each test its own page, for testing page loads and other browser settings. */
export const isolated = throttled.extend({
  /** Preferences of Firefox: it has no other way to ask for a language or a color scheme. */
  prefs: [{}, { option: true, scope: "worker" }],

  launchOptions: [
    async ({ launchOptions, browserName, prefs }, use) =>
      use(browserName === "firefox" ? { ...launchOptions, firefoxUserPrefs: prefs } : launchOptions),
    { scope: "worker" },
  ],

  /** Every test fails if the console complains, a request fails, or one leaves the origin. */
  watch: [
    async ({ page, baseURL }, use) => {
      const watch = new Watch(page, new URL(baseURL).origin);
      await page.addInitScript(() => {
        addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) =>
          console.error(`forbidden by ${violatedDirective}: ${blockedURI}`),
        );
      });
      await use(watch);
      expect(watch.problems(), "background errors").toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * All tests of a worker share one page: loading the program takes longer than most tests. `Playground.open` gives each
 * a new element in it, and nothing that a test has stored, pressed or resized carries over to the next.
 */
export const test = isolated.extend({
  sharedPage: [
    async ({ browser }, use) => {
      const context = await browser.newContext({ baseURL: `http://127.0.0.1:${port}/` });
      // A service worker would outlive the test that has registered it, and take over another test's page.
      await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
      await use(await context.newPage());
      await context.close();
    },
    { scope: "worker" },
  ],

  page: async ({ sharedPage, viewport }, use) => {
    await sharedPage.setViewportSize(viewport);
    await use(sharedPage);
    await sharedPage.unrouteAll();
    await sharedPage.emulateMedia({ colorScheme: null, forcedColors: null, reducedMotion: null });
    await sharedPage.mouse.move(0, 0);
    if (sharedPage.url().startsWith("http")) await sharedPage.evaluate(clearStorage);
    // Only the full page is reused. Any other could go on loading files, which the next test's watch would see.
    if (!isFullPage(sharedPage)) await sharedPage.goto("about:blank");
  },
});

function clearStorage() {
  // Make embeds save their work now. They would otherwise do so when the page is left.
  document.dispatchEvent(new Event("visibilitychange"));
  localStorage.clear();
  for (const key of Object.keys(sessionStorage)) {
    if (key.startsWith("raft-playground-work")) sessionStorage.removeItem(key);
  }
}

export const isFullPage = (page) => /\/index\.html([?#]|$)/.test(page.url());

/** Skips the rest of a test that measures Chinese text, if this machine has no font for it. */
export function needsChineseFont() {
  const { skip } = needs("a Chinese font");
  if (skip) throttled.info().skip(true, skip);
}

/** Leaves Chinese out of a list of languages if this machine has no font for it. */
export const measurable = (languages) =>
  languages.filter((lang) => !lang.startsWith("zh") || !needs("a Chinese font").skip);

/**
 * A browser cancels an image that it no longer needs. The page's `<picture>` chooses its file anew whenever the window
 * changes shape, even after it has been removed from the document.
 */
const isCanceledImage = (request) => request.resourceType() === "image" && /ABORTED/.test(request.failure()?.errorText);

/** Collects a test's requests and background errors. */
class Watch {
  #problems = [];
  #expected = [];
  /** The URL of every request. */
  requests = [];
  #origin;

  constructor(page, origin) {
    this.#origin = origin;
    this.add(page);
  }

  /** Watches another page as well. */
  add(page) {
    // A shared page can still hear of the previous test's requests.
    const own = new WeakSet();
    page.on("pageerror", (error) => this.#problems.push(`error: ${error.message}`));
    page.on("console", (line) => {
      if (["error", "warning"].includes(line.type())) this.#problems.push(`console: ${line.text()}`);
    });
    page.on("request", (request) => {
      own.add(request);
      this.requests.push(request.url());
      const { protocol, origin: requestOrigin } = new URL(request.url());
      if (requestOrigin !== this.#origin && !["data:", "blob:"].includes(protocol)) {
        this.#problems.push(`left the origin: ${request.url()}`);
      }
    });
    page.on("response", (response) => {
      if (own.has(response.request()) && response.status() >= 400)
        this.#problems.push(`${response.status()}: ${response.url()}`);
    });
    page.on("requestfailed", (request) => {
      if (!own.has(request) || isCanceledImage(request)) return;
      this.#problems.push(`failed: ${request.url()} ${request.failure()?.errorText}`);
    });
  }

  /** Tolerates the problems that match `pattern`, for tests that break something on purpose. */
  expects(pattern) {
    this.#expected.push(pattern);
  }

  problems() {
    return this.#problems.filter((problem) => !this.#expected.some((pattern) => pattern.test(problem)));
  }
}
