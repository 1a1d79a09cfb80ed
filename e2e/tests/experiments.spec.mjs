// <raft-experiment>: the browser's results match the native ones, and a point on the chart opens its trial.

import { readFileSync } from "node:fs";

import AxeBuilder from "@axe-core/playwright";

import { t, zh } from "../support/texts.mjs";
import { expect, isolated } from "./playground.mjs";

// The tests in crates/raft-experiments check the same figures.
const native = JSON.parse(
  readFileSync(new URL("../../crates/raft-experiments/data/figures.json", import.meta.url), "utf8"),
);

/**
 * Replaces the page's content with an experiment, keeping only the playground that `attributes.for` names. Results are
 * collected in `window.results`, and `window.hasWorkerFinished` tells whether a worker has sent its last message.
 */
async function openExperiment(page, address, attributes) {
  await page.goto(address);
  await page.evaluate(async (attributes) => {
    const element = document.createElement("raft-experiment");
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    const named = attributes.for ? [document.getElementById(attributes.for)] : [];
    document.querySelector("main").replaceChildren(element, ...named);
    window.results = [];
    window.Worker = class extends Worker {
      constructor(...all) {
        super(...all);
        this.addEventListener("message", ({ data }) => (window.hasWorkerFinished = data.isLast));
      }
    };
    addEventListener("raft-result", ({ detail }) => window.results.push(detail));
    await import(new URL("experiments.js", location.href).href);
  }, attributes);
  return page.locator("raft-experiment");
}

async function runExperiment(experiment, name) {
  await experiment.getByRole("button", { name, exact: true }).click();
  await experiment.page().waitForFunction(() => window.results.length > 0);
  return experiment.page().evaluate(() => window.results.pop());
}

/**
 * Replays a trial, and measures the time from the crash until all running servers know the new leader. Runs in the
 * page.
 */
async function replayDowntime(playground, expectedUs) {
  await playground.ready;
  playground.reset();
  playground.pause();
  const stepUntil = (condition) => {
    while (!condition(playground.snapshot())) playground.step();
    return playground.snapshot().nowUs;
  };

  const crashedUs = stepUntil(({ leader }) => leader === null);
  // Skip to shortly before the expected end.
  playground.seek(crashedUs + expectedUs - 20_000);
  const electedUs = stepUntil(
    ({ leader, servers }) => leader && servers.every((one) => one.role === "crashed" || one.leader === leader),
  );
  return electedUs - crashedUs;
}

isolated(
  "a worker reproduces the native downtimes, and the longest trial replays @firefox",
  async ({ page, watch }) => {
    const experiment = await openExperiment(page, "example.html", { name: "downtime", "timeout-max": "155" });
    const chart = experiment.locator(".chart");
    await expect(chart).toContainText("150–300");
    await expect(experiment.locator(".legend")).toContainText(`${t("downtime.published")}CC BY 4.0`);
    const boxes = () => Promise.all([experiment.boundingBox(), chart.boundingBox()]);
    const before = await boxes();
    expect(watch.requests.join()).not.toMatch(/experiments-\w+\.wasm/);

    const { medianUs, p90Us, p99Us, longestUs } = native.downtime;
    expect(await runExperiment(experiment, t("experiments.run"))).toEqual({
      name: "downtime",
      settings: { timeoutMin: 150, timeoutMax: 155, latency: 3, servers: 5, crashes: 1000 },
      trials: 1000,
      withoutLeader: 0,
      medianMs: medianUs / 1000,
      p90Ms: p90Us / 1000,
      p99Ms: p99Us / 1000,
      longestMs: longestUs / 1000,
    });
    expect(await page.evaluate(() => window.hasWorkerFinished)).toBe(true);
    await expect(experiment.getByRole("status")).toContainText(t("downtime.comparison", "287 ms"));
    expect(await boxes()).toEqual(before);

    await chart.press("End");
    await chart.press("Enter");
    const replayedUs = await experiment.locator("raft-playground").evaluate(replayDowntime, longestUs);
    expect(replayedUs).toBe(longestUs);
  },
);

isolated(
  "under a strict policy the page reproduces the native write counts, and Stop keeps partial results",
  async ({ page, watch }) => {
    watch.expects(/trusted-?types?/i);
    const experiment = await openExperiment(page, "strict/example.html", {
      name: "throughput",
      lang: "zh",
      for: "first",
      clients: "1",
      servers: "3",
      latency: "20",
    });
    const { writesPerSecond } = await runExperiment(experiment, zh("experiments.run"));
    // The native counts are totals over 50 seconds: five trials of ten seconds each.
    expect(Object.values(writesPerSecond)).toEqual(native.writes.map((writes) => writes / 50));

    await experiment.getByRole("button", { name: zh("experiments.watch") }).click();
    await expect(page.locator("#first [data-server]")).toHaveCount(3);

    // Start a long run and stop it midway.
    await experiment.getByRole("slider", { name: zh("experiments.clients_label") }).press("End");
    await experiment.getByRole("slider", { name: zh("experiments.latency_label") }).press("Home");
    await experiment.getByRole("button", { name: zh("experiments.run") }).click();
    await expect(experiment.locator(".chart")).toContainText(zh("throughput.clients", 16));

    await experiment.getByRole("button", { name: zh("experiments.stop") }).click();
    await expect(experiment.getByRole("status")).toContainText(zh("experiments.stopped", /.*\d/));
    await experiment.getByRole("button", { name: zh("experiments.table") }).click();
    await expect(experiment.getByRole("columnheader")).toHaveCount(3);
    expect(await page.evaluate(() => window.results)).toEqual([]);
    const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ["violations"] });
    expect((await axe.include("raft-experiment").analyze()).violations).toEqual([]);
  },
);

isolated("stop() and removal cancel a run that has yet to begin", async ({ page }) => {
  const experiment = await openExperiment(page, "example.html", { name: "downtime" });
  const results = await experiment.evaluate(async (element) => {
    const runUntil = (end) => {
      const result = element.run();
      element[end]();
      return result;
    };
    return [await runUntil("stop"), await runUntil("stop"), await runUntil("remove")];
  });
  expect(results).toEqual([null, null, null]);
});
