// `npm run bench`: measures the page's speed and compares each figure with its budget.
//
// Machines differ, so several budgets are ratios to a "yardstick" from the same run, such as a bare page that moves
// some circles. The exit status says whether all budgets are met. An "aim" is a stricter goal that is only printed.
//
// The figures are taken in Chromium, which reports how busy its main thread is. `npm run bench -- playing crowded`
// takes only the named measurements. `PLAYGROUND_DIST` names the folder of another build.

import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";

import playwright from "playwright-core";

import { crashAServer, openAndSeek, openSequence, saveClip, timeSeeks } from "./bench-in-page.mjs";
import { median, percentile, readMainThreadClocks, report } from "./figures.mjs";
import { measureGrowth, measureHour, measurePhone, measureRandomFaults, measureSavedTrace } from "./responses.mjs";
import { pageFolder } from "../support/machine.mjs";
import { chromium } from "../playwright.config.mjs";
import { serve } from "../support/server.mjs";
import { t } from "../support/texts.mjs";

const SECOND_US = 1_000_000;
const RECORDING_US = 600 * SECOND_US;
const WRITES_PER_SECOND = 10;
// Each client waits for its answer, so even the highest rate of writes keeps only about 40 messages in flight.
// Duplicates add more.
const CROWDED = "index.html?nodes=9&writes-per-second=1000&duplication=10&seed=7";

// The latency is in milliseconds, and the throughputs are in bytes per second.
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };

// The measurements, by their names on the command line.
const measurements = {
  arriving: measureFirstVisit,
  playing: measurePlayback,
  load: countCrowdedMessages,
  crowded: measureCrowdedPlayback,
  reading: measureTutorial,
  seeking: measureSeeking,
  turning: measureSimulation,
  opening: measureLongTraces,
  clips: measureClips,
  phone: () => measurePhone(site),
  hour: () => measureHour(site),
  growth: () => measureGrowth(site),
  faults: () => measureRandomFaults(site),
  saving: () => measureSavedTrace(site),
};

const asked = process.argv.slice(2);
const unknown = asked.find((name) => !(name in measurements));
if (unknown) {
  throw new Error(`There is no measurement "${unknown}". Choose from: ${Object.keys(measurements).join(", ")}`);
}

const dist = await serve(pageFolder, 0);
const yardsticks = await serve(fileURLToPath(new URL(".", import.meta.url)), 0);
const urlOf = (server, path) => `http://127.0.0.1:${server.address().port}/${path}`;

const browser = await playwright.chromium.launch(chromium.launchOptions);
const site = { browser, urlOf: (path) => urlOf(dist, path) };
try {
  for (const [name, measure] of Object.entries(measurements)) {
    if (asked.length && !asked.includes(name)) continue;
    // A measurement that fails counts as a missed budget.
    await measure().catch((error) => report(`${name} could not be measured: ${error.message}`, NaN, "", { atMost: 0 }));
  }
} finally {
  await browser.close();
  dist.close();
  yardsticks.close();
}

/**
 * A first visit on Slow 4G, with Brotli, until a click has crashed a server. Only the time after the download has a
 * budget.
 */
async function measureFirstVisit() {
  const server = await serve(pageFolder, 0, { brotli: true });
  try {
    for (const locale of ["en", "zh-CN"]) {
      // The server compresses the files during this visit, so it does not count.
      await timeFirstVisit(server, locale);
      const visits = [];
      for (let round = 0; round < 5; round++) visits.push(await timeFirstVisit(server, locale, SLOW_4G));

      const total = median(visits.map((visit) => visit.total));
      const afterDownload = median(visits.map((visit) => visit.afterDownload));
      report(`first visit on Slow 4G until a click works, ${locale}`, total, "s");
      report(`the same minus the time on the wire, ${locale}`, afterDownload, "s", { atMost: 1, aim: 0.3 });
    }
  } finally {
    server.close();
  }
}

/** The seconds until a click works, from the start of the visit and from the end of the download. */
async function timeFirstVisit(server, locale, network) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, locale });
  const page = await context.newPage();
  const client = await context.newCDPSession(page);
  await client.send("Network.enable");
  if (network) await client.send("Network.emulateNetworkConditions", network);

  await page.goto(urlOf(server, ""), { waitUntil: "commit" });
  const crashedMs = await page.evaluate(crashAServer);
  // The program is the largest file and the last one that the first click needs.
  const downloadedMs = await page.evaluate(
    () => performance.getEntriesByType("resource").find(({ name }) => name.endsWith(".wasm")).responseEnd,
  );
  await context.close();
  return { total: crashedMs / 1_000, afterDownload: (crashedMs - downloadedMs) / 1_000 };
}

/** Five servers at the default speed, beside an empty page that moves 30 circles with a plain script. */
async function measurePlayback() {
  // Each round plays another history, from its first election on.
  await compareWithCircles("5 servers", { shapes: 30, address: (round) => `index.html?seed=${round + 1}` });
}

/** Nine servers with many messages in flight, beside 109 circles. */
async function measureCrowdedPlayback() {
  await compareWithCircles("9 servers", { shapes: 109, address: () => CROWDED, prepare: playCrowded });
}

/**
 * Checks that the crowded cluster keeps 50 to 100 messages in flight. The count is the same on every machine, so
 * `cargo xtask test` runs this measurement too.
 */
async function countCrowdedMessages() {
  const page = await openPage(urlOf(dist, CROWDED));
  const inFlight = await playCrowded(page);
  await page.context().close();
  report("messages in flight among 9 servers, at least", inFlight, "on average", { atLeast: 50 });
  report("messages in flight among 9 servers, at most", inFlight, "on average", { atMost: 100 });
}

/** Compares the tutorial with every figure set to play against the tutorial with only the visible one playing. */
async function measureTutorial() {
  // `#timers` is the figure that ends up in view. Figures out of sight should cost nothing, even if they are playing.
  const playOne = (page) => playFigures(page, "#timers");
  const playAll = (page) => playFigures(page, "#heartbeats ~ section figcaption + raft-playground, #timers");
  const rounds = { one: [], all: [] };
  // The two costs should be equal and one round varies by a tenth, so this needs more rounds than the other
  // comparisons.
  for (let round = 0; round < 7; round++) {
    rounds.one.push(await measureBusyShare(urlOf(dist, "learn.html"), playOne));
    rounds.all.push(await measureBusyShare(urlOf(dist, "learn.html"), playAll));
  }

  report("main thread, the tutorial with one figure playing", median(rounds.one) * 1000, "ms a second");
  report("main thread, the tutorial with all figures playing", median(rounds.all) * 1000, "ms a second");
  report("main thread, all figures to one", median(rounds.all) / median(rounds.one), "times", { atMost: 1.3, aim: 1 });
}

/** Scrolls to each matching figure, from the last to the first, and plays it. */
function playFigures(page, selector) {
  return page.evaluate(async (selector) => {
    for (const element of [...document.querySelectorAll(selector)].reverse()) {
      // At the lower edge, so that the next one is out of sight.
      element.scrollIntoView({ block: "end", behavior: "instant" });
      await element.ready;
      await new Promise((seen) => setTimeout(seen, 100));
      element.play();
    }
  }, selector);
}

/**
 * Compares the main-thread time of playback with that of moving `shapes` circles. `address(round)` is the page to
 * open in each round, and the optional `prepare(page)` runs before the timing starts.
 */
async function compareWithCircles(what, { shapes, address, prepare }) {
  const rounds = { page: [], circles: [] };
  for (let round = 0; round < 5; round++) {
    rounds.circles.push(await measureBusyShare(urlOf(yardsticks, `circles.html?shapes=${shapes}`)));
    rounds.page.push(await measureBusyShare(urlOf(dist, address(round)), prepare));
  }

  const circles = median(rounds.circles);
  const page = median(rounds.page);
  report(`main thread, ${shapes} circles moved by hand`, circles * 1000, "ms a second");
  report(`main thread, the page playing ${what}`, page * 1000, "ms a second");
  report(`main thread, ${what} to ${shapes} circles`, page / circles, "times", { atMost: 1.2, aim: 0.5 });
}

/** The fraction of ten seconds for which the main thread is busy. Throws if simulated time does not advance. */
async function measureBusyShare(address, prepare) {
  const page = await openPage(address);
  await prepare?.(page);
  const client = await page.context().newCDPSession(page);
  await client.send("Performance.enable");

  // Let the page settle, then leave it alone between the two readings, so that the benchmark adds no work.
  await pause(1_000);
  const simulatedBeforeUs = await simulatedTime(page);
  const before = await readMainThreadClocks(client);
  await pause(10_000);
  const after = await readMainThreadClocks(client);

  // A stalled playground would look fast. The page of circles has no simulated time to check.
  const moved = simulatedBeforeUs === undefined || (await simulatedTime(page)) !== simulatedBeforeUs;
  await page.context().close();
  if (!moved) throw new Error(`time is stuck at ${simulatedBeforeUs}`);
  return (after.busySeconds - before.busySeconds) / (after.wallSeconds - before.wallSeconds);
}

/** The simulated time of the playground that is measured, if the page has one. */
function simulatedTime(page) {
  return page.evaluate(() => document.querySelector("#timers, [full-page]")?.snapshot().nowUs);
}

/** Counts the messages in flight every millisecond from 1 s to 1.2 s, then starts playback. Returns the average. */
function playCrowded(page) {
  return page.locator("raft-playground").evaluate(async (element) => {
    if (element.snapshot().servers.length !== 9) throw new Error("the option `nodes` does nothing");
    element.seek(1_000_000);
    const counts = [];
    for (let us = 1_000_000; us < 1_200_000; us += 1_000) {
      element.seek(us);
      counts.push(element.snapshot().messages.length);
    }
    element.play();
    return counts.reduce((sum, count) => sum + count, 0) / counts.length;
  });
}

/** The time to seek to random moments in a recording of ten minutes with ten writes a second. */
async function measureSeeking() {
  const page = await openPage(urlOf(dist, "index.html?seed=7"));
  await recordHistory(page);
  const times = await page.locator("raft-playground").evaluate(timeSeeks, RECORDING_US);
  await page.context().close();
  report(`median of ${times.length} seeks in 10 minutes, in the browser`, median(times), "ms");
  report("95th percentile of them", percentile(times, 0.95), "ms", { atMost: 25, aim: 8 });
}

/** How fast the page simulates, records and narrates a history, beside how fast the native simulator runs. */
async function measureSimulation() {
  const native = cargoRun("raft-evidence", "--", "bench");
  // Read the speed from the native benchmark's table. `crates/raft-evidence/src/bench.rs` names the rows.
  const figure = /^the same with all properties checked\s+([\d.]+)/m.exec(native.stdout)?.[1];
  if (!figure) throw new Error(`raft-evidence did not tell the native figure:\n${native.stdout}${native.stderr}`);

  const speeds = [];
  for (let round = 0; round < 3; round++) {
    const page = await openPage(urlOf(dist, `index.html?seed=${round + 1}`));
    const simulatedSeconds = RECORDING_US / SECOND_US;
    const realMs = await recordHistory(page);
    speeds.push((simulatedSeconds / realMs) * 1000);
    await page.context().close();
  }

  report("world with every property on, native", Number(figure), "cluster-seconds a second");
  report("the same in the page, recorded and narrated", median(speeds), "cluster-seconds a second");
  // This ratio has no budget, because the page does more work. The native bench compares the simulator alone.
  report("the page to native", median(speeds) / Number(figure), "times");
}

/** Simulates ten minutes with ten writes a second. Returns the real time that this took, in ms. */
function recordHistory(page) {
  return page.locator("raft-playground").evaluate(
    (element, { endUs, writesPerSecond }) => {
      element.pause();
      const start = performance.now();
      element.setAttribute("writes-per-second", String(writesPerSecond));
      // Seek one minute at a time, as a reader might.
      for (let us = 60_000_000; us <= endUs; us += 60_000_000) element.seek(us);
      return performance.now() - start;
    },
    { endUs: RECORDING_US, writesPerSecond: WRITES_PER_SECOND },
  );
}

/** The size of exported animations ("clips") and the time to save them, for five servers at 640 pixels. */
async function measureClips() {
  const write = (element) => element.write("x", "1");
  const crashLeader = (element) => element.crash(element.snapshot().leader);
  const subjects = [
    { name: "a write", address: "?seed=19", act: write },
    { name: "a crash and an election", address: "?seed=19", act: crashLeader },
    { name: "a crash at 50 writes a second", address: "?seed=19&writes-per-second=50", act: crashLeader },
    { name: "figure 8", address: "#example=commit-own-term-only" },
  ];

  for (const { name, address, act } of subjects) {
    const page = await openPage(urlOf(dist, `index.html${address}`));
    const host = page.locator("raft-playground");
    if (act) {
      await host.evaluate((element) => {
        element.pause();
        element.seek(1_000_000);
      });
      await host.evaluate(act);
    }
    const { bytes, savingMs, playingMs } = await host.evaluate(saveClip);
    // Bytes per millisecond are kilobytes per second.
    report(`ten seconds of a clip of ${name}`, (bytes / playingMs) * 10, "KB", { atMost: 800 });
    report("the time to save it, to the time that it plays", savingMs / playingMs, "times", { aim: 1 });
    await page.context().close();
  }
}

/** Opens two long traces of five servers, and seeks to random moments in them. */
async function measureLongTraces() {
  const folder = mkdtempSync(join(tmpdir(), "raft-bench-"));
  try {
    await measureTrace(folder, { events: 100_000, secondsMax: 2 });
    await measureTrace(folder, { events: 1_000_000, secondsMax: 10 });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function measureTrace(folder, { events, secondsMax }) {
  const file = join(folder, `${events}.jsonl`);
  const written = cargoRun("raft-trace", "--example", "measure", "--", String(events), file);
  if (written.status !== 0) throw new Error(`no trace was written:\n${written.stderr}`);

  const page = await openPage(urlOf(dist, "index.html?seed=1"));
  // A file input hands the trace to the page, where `openAndSeek` picks it up.
  await page.evaluate(() => document.body.append(Object.assign(document.createElement("input"), { type: "file" })));
  await page.locator("body > input").setInputFiles(file);
  const { opened, seeks } = await page.evaluate(openAndSeek);
  const budget = { atMost: secondsMax, aim: 0.3 * secondsMax };
  report(`opening a trace of ${events.toLocaleString("en")} events`, opened / 1_000, "s", budget);
  report("95th percentile of 200 seeks in it", percentile(seeks, 0.95), "ms", { atMost: 25, aim: 8 });

  const sequenceMs = await page.evaluate(openSequence, t("sequence.tab"));
  report("opening its sequence diagram", sequenceMs, "ms", { atMost: 300, aim: 100 });

  const memoryKb = await peakRendererMemoryKb();
  if (memoryKb) report("memory of the page", memoryKb / 1_000_000, "GB", { atMost: 1.5 });
  await page.context().close();
}

/** The peak resident memory (`VmHWM`) of the largest renderer process. It is 0 on systems other than Linux. */
async function peakRendererMemoryKb() {
  const client = await browser.newBrowserCDPSession();
  const { processInfo } = await client.send("SystemInfo.getProcessInfo");
  const pages = processInfo.filter(({ type, id }) => type === "renderer" && existsSync(`/proc/${id}/status`));
  const peakKb = ({ id }) => Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1] ?? 0);
  return Math.max(0, ...pages.map(peakKb));
}

/** Runs a program of the workspace. */
function cargoRun(crate, ...rest) {
  const args = ["run", "--release", "--locked", "--quiet", "--package", crate, ...rest];
  return spawnSync("cargo", args, { cwd: new URL("../..", import.meta.url), encoding: "utf8" });
}

async function openPage(address) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  const page = await context.newPage();
  await page.goto(address);
  await page.evaluate(() => document.querySelector("raft-playground")?.ready.then(() => undefined));
  return page;
}
