// Measures how quickly the page responds, and how that and its memory change as the history grows. Each measurement
// takes a `site`: the browser, and `urlOf(path)` for the page under test.

import { readFileSync, statSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";

import { countFrames, exposeProgramMemory, recordFaults } from "./bench-in-page.mjs";
import { median, readMainThreadClocks, report } from "./figures.mjs";
import { CRASH, EMBED_TOURS, PAGE_TOURS } from "./interactions.mjs";
import { SETTLING_MS, Stopwatch } from "./stopwatch.mjs";
import { t } from "../support/texts.mjs";

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };
const ROUNDS = 3;
/** This ends on a healthy cluster at 58 minutes, which leaves the tours some room before a link's limit of an hour. */
const HOUR = { commands: 1_995, gapUs: 1_750_000 };

/** Every interaction with a fresh cluster, at a phone's size and with the processor slowed four times. */
export function measurePhone(site) {
  return measureInteractions(site, "phone", { viewport: PHONE, slowdown: 4 });
}

/** Every interaction with nine servers after an hour of faults and writes. */
export async function measureHour(site) {
  const { code } = await recordHour(site);
  await measureInteractions(site, "hour", { code });
}

async function measureInteractions(site, label, { viewport, slowdown = 1, code }) {
  const tours = [
    ...Object.values(PAGE_TOURS).map((tour) => ["index.html", tour]),
    ...Object.values(EMBED_TOURS).map((tour) => ["embed.html", tour]),
  ];
  const rounds = [];
  for (let round = 0; round < ROUNDS; round++) {
    const longestFrames = new Map();
    for (const [file, tour] of tours) {
      const page = await openPage(site, code ? `${file}#${code}` : file, viewport);
      await page.locator("raft-playground").evaluate((element) => element.play());
      await pause(SETTLING_MS);
      const client = await page.context().newCDPSession(page);
      await client.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
      await tour(new Stopwatch(page, longestFrames));
      await page.context().close();
    }
    rounds.push(longestFrames);
  }

  const typicalMs = (name) => median(rounds.map((longestFrames) => longestFrames.get(name)));
  const slowestFirst = [...rounds[0].keys()].sort((one, other) => typicalMs(other) - typicalMs(one));
  for (const name of slowestFirst) {
    const unit = `ms, ${(typicalMs(name) / typicalMs(CRASH)).toFixed(1)} times a crash`;
    report(`longest frame, ${label}: ${name}`, typicalMs(name), unit, { atMost: 200, aim: 100 });
  }
}

/** A command with its seek and its rendering, late in the hour beside early in it. */
export async function measureGrowth(site) {
  const ratios = [];
  for (let round = 0; round < ROUNDS; round++) {
    const { times } = await recordHour(site);
    const meanOf = (values) => values.reduce((sum, value) => sum + value) / values.length;
    const [early, late] = [140, 1_890].map((first) => meanOf(times.slice(first, first + 105)));
    report("a command and a seek after 190 commands", early, "ms");
    report("the same after 1,940 commands", late, "ms");
    ratios.push(late / early);
  }
  report("an action late to early", median(ratios), "times", { atMost: 1.5 });
}

async function recordHour(site) {
  const page = await openPage(site, "index.html?nodes=9&seed=7");
  const host = page.locator("raft-playground");
  const times = await host.evaluate(recordFaults, HOUR);
  const code = await host.evaluate((element) => element.getState());
  await page.context().close();
  return { times, code };
}

/** Five servers under Random faults in real time: the cost of a frame late beside early, and the growth of memory. */
export async function measureRandomFaults(site) {
  const page = await openPage(site, "index.html?seed=7");
  const host = page.locator("raft-playground");
  await host.locator("header > [popovertarget=settings]").click();
  await host.getByRole("tab", { name: t("cluster.network_tab") }).click();
  await host.getByRole("switch", { name: t("cluster.random_faults") }).click();
  await page.keyboard.press("Escape");
  await host.evaluate((element) => element.setAttribute("speed", "1"));
  const client = await page.context().newCDPSession(page);
  await client.send("Performance.enable");

  const sampleAt = async (seconds) => {
    const nowSeconds = () => host.evaluate((element) => element.snapshot().nowUs / 1e6);
    await pause((seconds - (await nowSeconds())) * 1_000);
    if ((await nowSeconds()) < 0.8 * seconds) throw new Error("the cluster is not running in real time");
    const before = await readMainThreadClocks(client);
    const frames = await page.evaluate(countFrames, 10_000);
    const after = await readMainThreadClocks(client);
    const frameMs = ((after.busySeconds - before.busySeconds) / frames) * 1_000;
    return { frameMs, seconds: await nowSeconds(), bytes: await programBytes(page) };
  };
  const early = await sampleAt(15);
  const late = await sampleAt(195);
  const isRunning = await host.evaluate((element) => element.snapshot().playing);
  const code = await host.evaluate((element) => element.getState());
  await page.context().close();
  if (!isRunning) throw new Error("playback has stopped");

  const loaded = await openPage(site, `index.html#${code}`);
  const loadedBytes = await programBytes(loaded);
  await loaded.context().close();

  report("a frame of Random faults after 20 s", early.frameMs, "ms");
  report("the same after 200 s, to that", late.frameMs / early.frameMs, "times", { atMost: 1.5 });
  const kilobytesPerSecond = (late.bytes - early.bytes) / (late.seconds - early.seconds) / 1_000;
  report("memory under Random faults", kilobytesPerSecond, "KB a cluster-second", { aim: 16 });
  report("the program's memory after 200 s of them", late.bytes / 1e6, "MB");
  report("the same history when loaded", loadedBytes / 1e6, "MB");
}

/** How much more memory all of the browser's processes need while the hour is saved as a trace. It needs Linux. */
export async function measureSavedTrace(site) {
  if (process.platform !== "linux") return;
  const { code } = await recordHour(site);
  const page = await openPage(site, `index.html#${code}`);
  const client = await site.browser.newBrowserCDPSession();
  const { processInfo } = await client.send("SystemInfo.getProcessInfo");
  const residentBytes = () => processInfo.reduce((sum, { id }) => sum + residentBytesOf(id), 0);

  await page.locator("header > [popovertarget=share]").click();
  const before = residentBytes();
  let peak = before;
  const sampling = setInterval(() => (peak = Math.max(peak, residentBytes())), 20);
  const download = page.waitForEvent("download", { timeout: 120_000 });
  await page.getByRole("button", { name: t("share.trace"), exact: true }).click();
  const { size } = statSync(await (await download).path().finally(() => clearInterval(sampling)));
  await page.context().close();

  report("the hour as a trace", size / 1e6, "MB");
  report("memory for saving it, to its size", (peak - before) / size, "times", { atMost: 2 });
}

function residentBytesOf(processId) {
  try {
    return 1_024 * Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${processId}/status`, "utf8"))?.[1] ?? 0);
  } catch {
    // The process has ended.
    return 0;
  }
}

const programBytes = (page) => page.evaluate(() => globalThis.programMemory.buffer.byteLength);

async function openPage({ browser, urlOf }, path, viewport = LAPTOP) {
  const context = await browser.newContext({ viewport, permissions: ["clipboard-write"] });
  await context.addInitScript(exposeProgramMemory);
  const page = await context.newPage();
  await page.goto(urlOf(path));
  await page.evaluate(async () => {
    await customElements.whenDefined("raft-playground");
    await document.querySelector("raft-playground").ready;
  });
  return page;
}
