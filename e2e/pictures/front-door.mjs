// Makes the pictures that people see before they open the page: the previews of links pasted into chats. It
// uses only the element's public methods. The results are committed.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import playwright from "playwright-core";

import { chromium } from "../playwright.config.mjs";
import { serve } from "../support/server.mjs";

const repoPath = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));

// With this seed, S1 wins the first election, and the election after its crash has a single candidate.
const SEED = 19;
// When the pictured write is sent: between two heartbeats, so that the entry travels alone.
const WRITE_US = 722_000;

/**
 * The scene in each page's preview: a write in flight, an election, and a write during a partition. Each function runs
 * in the page, on the cluster from `openCluster`. Times are in simulated microseconds.
 */
const MOMENTS = {
  index(element) {
    element.write("z", "9");
    // Stop while the write is still in flight.
    element.seek(element.snapshot().nowUs + 19_000);
  },
  learn(element) {
    element.crash(element.snapshot().leader);
    const isCampaigning = () => element.snapshot().servers.some(({ role }) => role === "candidate");
    while (!isCampaigning()) element.seek(element.snapshot().nowUs + 1_000);
    // Stop while the candidate's requests are in flight.
    element.seek(element.snapshot().nowUs + 7_000);
  },
  compare(element) {
    element.partition([
      [1, 2],
      [3, 4, 5],
    ]);
    element.write("z", "9");
    // Leave the majority time to elect a leader of its own.
    element.seek(element.snapshot().nowUs + 500_000);
  },
};

/** A preview card: a page's title and description on the left, and the cluster on the right. */
const cardHtml = (lang) => `<!doctype html>
  <html lang="${lang}">
  <meta charset="utf-8">
  <style>
    body { display: grid; grid-template-columns: 1fr 640px; gap: 28px; align-items: center; height: 630px; margin: 0 16px 0 56px;
      font: 26px/1.45 Helvetica, Arial, "Noto Sans CJK SC", sans-serif; color: #565d66; background: white;
      word-break: keep-all }
    h1 { margin: 0 0 24px; font-size: 46px; line-height: 1.2; color: #16191d }
    raft-playground { height: 598px }
  </style>
  <script type="module" src="raft-playground.js"></script>
  <div><h1></h1><div id="description"></div></div>
  <raft-playground seed="${SEED}" show="ring" theme="light" readonly></raft-playground>`;

const server = await serve(repoPath("dist"), 0);
const browser = await playwright.chromium.launch(chromium.launchOptions);

/** A paused cluster with a leader and two committed values, at `WRITE_US`. */
async function openCluster(lang) {
  const page = await browser.newPage({ viewport: { width: 1200, height: 630 } });
  await page.route("**/card.html", (route) => route.fulfill({ contentType: "text/html", body: cardHtml(lang) }));
  await page.goto(`http://127.0.0.1:${server.address().port}/card.html`);
  const playground = page.locator("raft-playground");
  await playground.evaluate(async (element, writeUs) => {
    await element.ready;
    element.seek(writeUs - 300_000);
    element.write("x", "3");
    element.seek(writeUs - 200_000);
    element.write("y", "1");
    element.seek(writeUs);
  }, WRITE_US);
  return { page, playground };
}

/** Copies the title and description from a page's HTML into the card. Runs in the browser. */
function fillCard(html) {
  const source = new DOMParser().parseFromString(html, "text/html");
  document.querySelector("h1").textContent = source.title;
  document.querySelector("#description").textContent = source.querySelector("[name=description]").content;
  // The second frame begins after the first has been painted.
  return new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
}

/** Saves the preview of the page with this name, such as `learn` or `learn.zh`. */
async function savePreview(name) {
  const [subject, lang = "en"] = name.split(".");
  const { page, playground } = await openCluster(lang);
  await playground.evaluate(MOMENTS[subject]);
  await page.evaluate(fillCard, readFileSync(repoPath(`dist/${name}.html`), "utf8"));
  await page.screenshot({ path: repoPath(`web/previews/preview-${name}.png`) });
  console.log(`web/previews/preview-${name}.png`);
}

for (const name of ["index", "learn", "learn.zh", "compare", "compare.zh"]) await savePreview(name);
await browser.close();
server.close();
