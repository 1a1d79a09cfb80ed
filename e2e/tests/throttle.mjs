// Slows the pages' processor, as `cargo xtask test --throttle N` asks. It stops and continues their process
// every few milliseconds, which needs Linux or macOS.
//
// A busy machine won't do, because it still runs most of a page's tasks at full speed. Chromium's own throttling spins
// on a whole core for each open page, even an idle one, so a small machine can run few tests at once, and slows them
// unevenly.

import { once } from "node:events";
import { Worker } from "node:worker_threads";

import { test as base } from "@playwright/test";

import { throttle } from "../support/machine.mjs";

/** Tests of races pass this to `test.use`, so that they are throttled in every run. */
export const SLOW_PROCESSOR = { slowdown: process.platform === "win32" ? throttle : Math.max(throttle, 4) };

/** The base of every test that opens a page. Only Chromium is throttled. */
export const throttled = base.extend({
  slowdown: [throttle, { scope: "worker", option: true }],
  browser: [
    async ({ browser, browserName, slowdown }, use) => {
      const stop = slowdown > 1 && browserName === "chromium" ? await slowDown(browser, slowdown) : undefined;
      await use(browser);
      await stop?.();
    },
    { scope: "worker" },
  ],
});

/** Throttles every process that renders a page, until the returned function is called. */
async function slowDown(browser, slowdown) {
  if (process.platform === "win32") throw new Error("Throttling needs signals, which Windows lacks.");
  const session = await browser.newBrowserCDPSession();
  const thread = new Worker(new URL("throttle-thread.mjs", import.meta.url), { workerData: slowdown });
  const findProcesses = async () => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    thread.postMessage(processInfo.filter(({ type }) => type === "renderer").map(({ id }) => id));
  };
  let search = Promise.resolve();
  const searchAgain = () => (search = search.then(findProcesses));
  // A navigation can move a page to a new process.
  browser.on("context", (context) => context.on("page", searchAgain).on("framenavigated", searchAgain));
  return async () => {
    await search;
    thread.postMessage(null);
    await once(thread, "exit");
  };
}
