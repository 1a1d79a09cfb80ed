// Exporting clips (animated GIFs) and strips (still pictures): the dialog, the files and the element's methods.
// Ranges and pace are tested natively.

import { readFileSync } from "node:fs";

import { ANY, inOrder, t, zh } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";

/** Opens the dialog from the Share menu. */
async function openDialog(host) {
  await host.getByRole("button", { name: t("share.share"), exact: true }).click();
  await host.getByRole("button", { name: t("share.clip") }).click();
  return host.getByRole("dialog", { name: t("clip.clip") });
}

async function clickAndDownload(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 45_000 }), button.click()]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

/** Makes a GIF, and reads it back with the browser's own decoder. Runs in the page. */
async function makeAndDecodeGIF(element) {
  const file = await element.toGIF();
  const decoder = new ImageDecoder({ type: file.type, data: await file.arrayBuffer() });
  await Promise.all([decoder.tracks.ready, decoder.completed]);
  const { frameCount, repetitionCount } = decoder.tracks.selectedTrack;

  const delays = [];
  const backgrounds = new Set();
  const distinctFrames = new Set();
  let width;
  for (let frameIndex = 0; frameIndex < frameCount; frameIndex++) {
    const { image } = await decoder.decode({ frameIndex });
    width = image.displayWidth;
    const context = new OffscreenCanvas(width, image.displayHeight).getContext("2d", { willReadFrequently: true });
    context.drawImage(image, 0, 0);
    backgrounds.add(context.getImageData(3, 3, 1, 1).data.join());

    // Hashing in JavaScript would take longer than making the clip.
    const digest = await crypto.subtle.digest("SHA-1", context.getImageData(0, 0, width, image.displayHeight).data);
    distinctFrames.add(new Uint32Array(digest).join());
    delays.push(image.duration / 1_000);
    image.close();
  }
  return {
    size: file.size,
    width,
    loops: repetitionCount === Infinity,
    delays,
    backgrounds: backgrounds.size,
    distinctFrames: distinctFrames.size,
  };
}

isolated("a clip moves, keeps its colors, rests at its end and is small @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=19");
  await playground.call("seek", 500_000);
  await playground.call("write", "x", "1");
  const before = await playground.snapshot();

  const { size, width, loops, delays, backgrounds, distinctFrames } = await playground.host.evaluate(makeAndDecodeGIF);

  expect(width).toBe(640);
  expect(loops).toBe(true);
  expect(backgrounds, "distinct background colors").toBe(1);
  expect(distinctFrames).toBeGreaterThan(delays.length * 0.9);
  expect(delays.at(-1)).toBeGreaterThanOrEqual(2_500);
  const seconds = delays.reduce((sum, ms) => sum + ms) / 1_000;
  const bytesPerTenSeconds = (size / seconds) * 10;
  expect(bytesPerTenSeconds).toBeLessThan(800_000);
  expect(await playground.snapshot()).toEqual(before);
});

isolated("the Markdown names the saved clip, and its link opens the cluster", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openPaused(page, "index.html?seed=19");
  await playground.call("seek", 500_000);
  // The Markdown must escape this value.
  await playground.call("write", "x", "](<b>");
  const dialog = await openDialog(playground.host);
  await dialog.getByRole("radio", { name: "480" }).check();
  const { name, bytes } = await clickAndDownload(page, dialog.getByRole("button", { name: t("clip.save_as", "GIF") }));
  // A GIF begins with its signature and its width.
  expect(bytes.toString("latin1", 0, 6)).toBe("GIF89a");
  expect(bytes.readUInt16LE(6)).toBe(480);
  const kilobytes = Math.ceil(bytes.length / 1_000);
  await expect(dialog.getByRole("status")).toHaveText(t("clip.saved_clip", name, /\d+/, /\d+/, kilobytes));

  await dialog.getByRole("button", { name: t("clip.markdown") }).click();
  await expect(dialog.getByRole("status")).toContainText(name);
  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  // The Markdown is `[![alternative](file)](link)`.
  const [, alternative, file, link] = /^\[!\[((?:\\.|[^\]\\])*)\]\((.*?)\)\]\((.*)\)$/.exec(markdown);
  expect(file).toBe(name);
  expect(alternative).toContain(String.raw`x=\](\<b\>`);

  const reader = await Playground.openPaused(await context.newPage(), link);
  await reader.call("seek", 700_000);
  await playground.call("seek", 700_000);
  expect((await reader.snapshot()).traceHash).toBe((await playground.snapshot()).traceHash);
});

isolated("closing the dialog resumes playback, and a Chinese link opens in Chinese", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openPaused(page, "index.html?seed=19&lang=zh");
  await playground.call("play");
  await playground.host.locator("header > [popovertarget=share]").click();
  await playground.host.getByRole("button", { name: zh("share.clip") }).click();
  const dialog = playground.host.getByRole("dialog");
  await dialog.getByRole("button", { name: zh("clip.markdown") }).click();
  await expect(dialog.getByRole("status")).toContainText(zh("clip.local_link"));
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\?lang=zh[^#]*#v1\./);
  expect((await playground.snapshot()).playing).toBe(false);

  await dialog.getByRole("button", { name: zh("clip.close") }).click();
  await expect.poll(async () => (await playground.snapshot()).playing).toBe(true);
});

isolated("saving can be canceled, and a range that is too long names the limit", async ({ page, watch }) => {
  // The policy blocks the canvas's worker and, a few seconds later, the service worker. Each logs an error.
  watch.expects(/trusted-?(type|ScriptURL)/i);
  const playground = await Playground.openPaused(page, "strict/index.html#example=commit-own-term-only");
  const dialog = await openDialog(playground.host);
  await dialog.getByRole("button", { name: t("clip.save_as", "GIF") }).click();
  await expect.poll(() => dialog.getByRole("progressbar").evaluate((bar) => bar.value)).toBeGreaterThan(0);

  await dialog.getByRole("button", { name: t("clip.cancel") }).click();
  await expect(dialog.getByRole("status")).toContainText(t("clip.cancelled"));
  await expect(dialog.getByRole("button", { name: t("clip.save_as", "GIF") })).toBeEnabled();

  const errorOfToGIF = (options) =>
    playground.host.evaluate((element, options) => element.toGIF(options).catch(String), options);
  expect(await errorOfToGIF({ height: 640 })).toMatch(/^TypeError: .*no option "height"/);
  expect(await errorOfToGIF({ toUs: 3_600_000_000 })).toMatch(inOrder(/^RangeError: /, t("share.too_far", ANY)));
});

isolated("figure 8 as a strip keeps its text, and loads as an image @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html#example=commit-own-term-only");
  const strip = await playground.host.evaluate(async (element) => {
    const svg = await element.toStrip({ show: "logs" });
    const png = await element.toStrip({ show: "logs", format: "png" });
    const image = Object.assign(new Image(), { src: URL.createObjectURL(svg) });
    await image.decode();
    const texts = new DOMParser().parseFromString(await svg.text(), svg.type).querySelectorAll("text");
    return {
      texts: [...texts].map((text) => text.textContent),
      scale: (await createImageBitmap(png)).width / image.width,
    };
  });
  expect(strip.texts.filter((text) => text === "S5")).toHaveLength(4);
  expect(strip.texts.join(" ")).toContain(t("picture.key_committed"));
  expect(strip.scale).toBeGreaterThan(1);
});

isolated("a strip's PNG, which is drawn in layers, looks like its SVG @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html#example=commit-own-term-only");
  const { tags, shareChanged } = await playground.host.evaluate(async (element) => {
    const svg = await element.toStrip({ show: "ring logs" });
    const png = await createImageBitmap(await element.toStrip({ show: "ring logs", format: "png" }));
    const whole = Object.assign(new Image(), { src: URL.createObjectURL(svg) });
    await whole.decode();
    const [expected, actual] = [whole, png].map((image) => {
      const context = new OffscreenCanvas(png.width, png.height).getContext("2d");
      context.drawImage(image, 0, 0, png.width, png.height);
      return context.getImageData(0, 0, png.width, png.height).data;
    });
    const changed = actual.filter((value, nth) => Math.abs(value - expected[nth]) > 64);
    return { tags: (await svg.text()).split("<").length, shareChanged: changed.length / actual.length };
  });
  expect(tags).toBeGreaterThan(1_000);
  expect(shareChanged).toBeLessThan(0.0005);
});

isolated("the methods work through an iframe", async ({ page }) => {
  await page.route("**/host.html", (route) =>
    route.fulfill({ contentType: "text/html", body: '<iframe src="embed.html?seed=19"></iframe>' }),
  );
  await page.goto("host.html");
  const types = await page.evaluate(async () => {
    const playground = (await import("./frame.js")).connect(document.querySelector("iframe"));
    const files = [await playground.toGIF({ width: 320, fromUs: 0, toUs: 10_000 }), await playground.toStrip()];
    return files.map((file) => file instanceof Blob && file.type);
  });
  expect(types).toEqual(["image/gif", "image/svg+xml"]);
});
