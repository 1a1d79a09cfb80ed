// Traces, the event logs of other Raft implementations: every way to open one, reading without blocking the page,
// viewing and closing.

import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";

import { ANY, startingWith, t } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";

const verdictPanel = (playground) => playground.host.locator(".broken");
/** The tests take this button as the sign that the page still shows its simulated cluster. */
const writeButton = (playground) => playground.button(startingWith(t("controls.write", ANY, ANY)));

async function chooseFile(page, playground, file) {
  await playground.button(t("share.share")).click();
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    playground.host.getByRole("button", { name: t("share.open") }).click(),
  ]);
  await chooser.setFiles({ mimeType: "application/octet-stream", ...file });
}

/** Dispatches a drop or a paste of a file, or of plain text if there is no file name. Runs in the page. */
function dispatchTransfer({ type, name, text }) {
  const data = new DataTransfer();
  if (name) data.items.add(new File([text], name));
  else data.setData("text/plain", text);
  const event =
    type === "drop" ? new DragEvent(type, { dataTransfer: data }) : new ClipboardEvent(type, { clipboardData: data });
  document.body.dispatchEvent(event);
  dispatchEvent(event);
}

isolated("a trace can be gzipped, dropped, pasted, or given in the URL", async ({ page }) => {
  await page.route("**/runs/7.jsonl.gz", (route) => route.fulfill({ body: gzipSync(VOTES_TWICE) }));
  let playground = await Playground.open(page, "index.html?trace=runs/7.jsonl.gz");
  await expect(verdictPanel(playground)).toContainText(t("trace.voted_twice", "S3", 1));
  await expect(playground.host.getByText("7.jsonl.gz")).toBeVisible();

  for (const { type, name } of [
    { type: "drop", name: "dropped.jsonl" },
    { type: "paste", name: "" },
  ]) {
    playground = await Playground.openPaused(page, "index.html?seed=7");
    await page.evaluate(dispatchTransfer, { type, name, text: VOTES_TWICE });
    await expect(verdictPanel(playground)).toContainText(t("trace.voted_twice", "S3", 1));
  }
});

isolated("the log table opens at the index of the violation, far from the end of the logs", async ({ page }) => {
  const log = Array.from({ length: 29 }, (_, n) => ({ term: 1, value: `v${n}` }));
  const events = [
    { t: 1, server: "a", role: "leader", term: 1, log, commit: 29 },
    { t: 2, server: "b", role: "follower", term: 1, log },
    { t: 3, server: "c", role: "follower", term: 1, log: log.with(11, { term: 1, value: "other" }), commit: 29 },
  ];
  const body = events.map((event) => JSON.stringify(event)).join("\n");
  await page.route("**/long.jsonl", (route) => route.fulfill({ body }));
  const playground = await Playground.open(page, "index.html?trace=long.jsonl");
  await expect(playground.entry(3, 12)).toBeInViewport({ ratio: 0.9 });
});

isolated(
  "an element shows the trace in its attribute, and its cluster once the attribute is removed",
  async ({ page, watch }) => {
    await page.route("**/runs/*.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
    await page.goto("example.html");
    await page.evaluate(async () => {
      const element = Object.assign(document.createElement("raft-playground"), { id: "traced", trace: "runs/7.jsonl" });
      document.querySelector("main").prepend(element);
      await element.ready;
    });
    const playground = new Playground(page.locator("#traced"));
    const serverNames = async () => (await playground.snapshot()).servers.map(({ name }) => name);
    expect(await serverNames()).toEqual(["S1", "S2", "S3"]);
    await expect(verdictPanel(playground)).toContainText(t("trace.voted_twice", "S3", 1));

    // The element keeps its position in the trace when it is removed and reinserted.
    await playground.call("seek", 20_000);
    await playground.host.evaluate(async (element) => {
      element.remove();
      while (element.shadowRoot.querySelector(".playground")) await new Promise(requestAnimationFrame);
      document.querySelector("main").append(element);
      await element.ready;
    });
    expect(await serverNames()).toEqual(["S1", "S2", "S3"]);
    expect((await playground.snapshot()).nowUs).toBe(20_000);

    await playground.host.evaluate((element) => element.removeAttribute("trace"));
    await expect.poll(serverNames).toHaveLength(5);
    await playground.set("trace", "runs/8.jsonl");
    await expect.poll(serverNames).toHaveLength(3);

    watch.expects(/404/);
    await playground.set("trace", "missing.jsonl");
    await expect(playground.host.getByRole("alert")).toContainText(t("trace.not_read", "missing.jsonl", /404.*/));
  },
);

isolated("an invalid trace is reported and leaves the page unchanged", async ({ page, watch }) => {
  const playground = await Playground.openPaused(page);
  await chooseFile(page, playground, { name: "notes.txt", buffer: Buffer.from('{"a":1}\n') });
  await expect(page.getByRole("alert")).toContainText(t("trace.no_events", "notes.txt", ANY));
  await expect(writeButton(playground)).toBeVisible();

  watch.expects(/404/);
  const missing = await Playground.open(page, "index.html?trace=missing.jsonl");
  await expect(missing.host.getByRole("alert")).toContainText(t("trace.not_read", "missing.jsonl", /404.*/));
  const elsewhere = await Playground.open(page, "index.html?trace=https://example.org/a.jsonl");
  await expect(elsewhere.host.getByRole("alert")).toContainText(t("trace.elsewhere", "a.jsonl"));
});

isolated(
  "a small trace that unpacks to an endless line is refused, as a file, in a link and in an element",
  async ({ page }) => {
    // Concatenated gzip files unpack to one text. Compressed once more, they fit in a link.
    const packed = Buffer.concat(Array(1200).fill(gzipSync("x".repeat(1_000_000))));
    const refusal = (name) => t("trace.not_read_because", name, t("trace.line_too_long", 1, "128"));
    const playground = await Playground.openPaused(page);
    await chooseFile(page, playground, { name: "endless.gz", buffer: packed });
    await expect(page.getByRole("alert")).toContainText(refusal("endless.gz"));

    await page.evaluate((code) => (location.hash = `trace=${code}`), gzipSync(packed).toString("base64url"));
    await expect(page.getByRole("alert")).toContainText(refusal("trace.jsonl"));
    await expect(writeButton(playground)).toBeVisible();

    await page.route("**/endless.gz", (route) => route.fulfill({ body: packed }));
    await page.goto("example.html");
    await page.evaluate(() => {
      document
        .querySelector("main")
        .prepend(Object.assign(document.createElement("raft-playground"), { id: "traced", trace: "endless.gz" }));
    });
    await expect(page.locator("#traced").getByRole("alert")).toContainText(refusal("endless.gz"));
  },
);

isolated("the page stays responsive while it reads a trace, and reading can be cancelled", async ({ page }) => {
  // Simulates a disk that returns the start of a file, then stalls until the test releases it.
  await page.addInitScript(() => {
    const released = new Promise((release) => Object.assign(window, { release }));
    const { stream } = Blob.prototype;
    Blob.prototype.stream = function slowly() {
      let pieces = 0;
      const transform = async (piece, into) => {
        if (pieces++) await released;
        into.enqueue(piece);
      };
      return stream.call(this).pipeThrough(new TransformStream({ transform }));
    };
  });

  const playground = await Playground.openPaused(page);
  const line = (at) => `{"ms":${at},"server":"S${at % 5}","role":"follower","term":${1 + Math.floor(at / 1000)}}\n`;
  const lines = Array.from({ length: 100_000 }, (_, at) => line(at)).join("");

  await chooseFile(page, playground, { name: "large.jsonl", buffer: Buffer.from(lines) });
  const progress = playground.host.getByRole("status").filter({ hasText: "large.jsonl" });
  await expect(progress).toContainText(t("trace.reading", "large.jsonl", /\d+/));
  await writeButton(playground).click();
  await playground.host.getByRole("button", { name: t("examples.cancel") }).click();
  await page.evaluate(() => window.release());
  await expect(progress).toHaveCount(0);
  await expect(writeButton(playground)).toBeVisible();
});

isolated("a trace saved from the simulation can be opened", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 2_000_000);
  const { servers } = await playground.snapshot();
  await playground.button(t("share.share")).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    playground.host.getByRole("button", { name: t("share.trace") }).click(),
  ]);
  const buffer = await readFile(await download.path());
  await chooseFile(page, playground, { name: "saved.jsonl", buffer });
  await expect(verdictPanel(playground)).toContainText(t("trace.all_hold"));

  await playground.call("seek", 60_000_000);
  const opened = (await playground.snapshot()).servers;
  const comparableState = ({ name, role, term, commitIndex, log }) => ({
    name,
    role,
    term,
    commitIndex,
    logTerms: log.map((entry) => entry.term),
  });
  expect(opened.map(comparableState)).toEqual(servers.map(comparableState));
});

isolated("a trace that is too long for a link needs its file", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  // Random bytes do not compress, so they exceed a link's limit.
  const note = JSON.stringify({ t: 1, server: "S1", event: randomBytes(20_000).toString("base64") });
  await chooseFile(page, playground, { name: "long.jsonl", buffer: Buffer.from(`${note}\n`) });
  await expect(playground.host.getByText("long.jsonl")).toBeVisible();
  await playground.button(t("share.share")).click();
  await playground.host.getByRole("button", { name: t("share.trace_link") }).click();
  await expect(playground.host.locator("#share").getByText(t("share.needs_file"))).toBeVisible();
});
