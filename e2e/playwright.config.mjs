// How the functional tests in tests/ load the page: in this machine's browsers,
// served from ../dist or from PLAYGROUND_DIST. Playwright's own browsers are
// never downloaded.
//
// Every test runs in Chromium. A test with `@firefox` in its title also runs in Firefox, which takes twice as long. The
// tag is for what browsers do differently: input events, focus, fonts, the canvas, workers, loading and security
// policies.
//
// When you write a test:
//
// - Never sleep for a fixed time. Wait for a condition, or count frames to show that something does not happen.
// - Don't wait for an animation, unless pace is the test's subject. Call `hurry()` before pressing Play or Next, and
//   before opening an example, which plays to its first caption. For a state that doesn't last, use
//   `hurryUntil(condition)`. A journey can use the speed slider, with `speedUp()`.
// - Look the page's texts up by key; see `support/texts.mjs`. Captions, articles, users' input and the messages of
//   JavaScript exceptions are not in the catalog, so spell them out.
// - To measure Chinese text, call `needsChineseFont()` or loop over `measurable(languages)`, which skip that part
//   without a font. No test may depend on any other font being installed.
// - To reproduce a race, force the order of its events: `busy.spec.mjs` never lets a timer fire, and `arrival.spec.mjs`
//   holds files back.
//
// `cargo xtask test --quick` and `--ci` don't write ../dist; `cargo xtask build --quick` puts their page there.

import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";

import { defineConfig } from "@playwright/test";

import { pageFolder, throttle } from "./support/machine.mjs";

export const port = Number(process.env.PLAYGROUND_PORT ?? 4173);

export const chromium = {
  browserName: "chromium",
  launchOptions: {
    executablePath:
      process.env.PLAYGROUND_CHROMIUM ?? ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync),
    args: [
      // Root, as in containers, has no sandbox.
      ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  },
};

export const firefox = {
  browserName: "firefox",
  // Drives an unpatched Firefox.
  channel: "moz-firefox",
  launchOptions: {
    executablePath: process.env.PLAYGROUND_FIREFOX ?? "/usr/bin/firefox-esr",
  },
};

export default defineConfig({
  testDir: "tests",
  // A test that only passes on a retry has failed.
  retries: 0,
  forbidOnly: true,
  // The page animates in real time: each browser needs a core to itself, and a quarter of the cores stay free. A
  // throttled browser is often idle, so more of them fit: 4 cores get 3 workers, or 6 with a throttle of 3.
  workers: Math.min(8, Math.ceil((availableParallelism() * 0.75 * (1 + throttle)) / 2)),
  timeout: 60_000,
  expect: { timeout: 15_000 },
  reporter: [["list"], ["./support/failures.mjs"]],
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    // A control that cannot be pressed fails its test well before the test's own limit.
    actionTimeout: 30_000,
    screenshot: "only-on-failure",
  },
  projects: [
    { name: "chromium", use: chromium, outputDir: "results/chromium" },
    { name: "firefox", use: firefox, outputDir: "results/firefox", grep: /@firefox/ },
  ],
  webServer: {
    command: `node support/server.mjs "${pageFolder}" ${port}`,
    url: `http://127.0.0.1:${port}/`,
    reuseExistingServer: false,
    timeout: 20_000,
  },
});
