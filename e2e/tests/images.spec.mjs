// A figure's image on somebody's page: how it comes alive, what a reader can do with it, and how it is saved from
// the Share menu and reopened.
//
// The image is an SVG file that carries its scenario script. It "comes alive" when `raft-playground.js` finds it and
// puts a running element in its place.

import { readFileSync } from "node:fs";

import { optimize } from "svgo";

import { sizeIn, sourceIn } from "../../web/element/images/image-file.js";
import { script as LEARNER } from "../support/manual.mjs";
import { holdRequests } from "../support/network.mjs";
import { t } from "../support/texts.mjs";
import { COLUMNS, faultsOf, SCRIPTS } from "./live-images.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

// LEARNER is the manual's scenario about adding a learner. Its image shows step 2.
const STRIP = LEARNER.replace("image: step 2", "image: strip");
const SPLIT = `version: 2
title: No side has a majority
servers: 4
names: east, west, north, south, spare
layers: roles links

at 0 ms: time out S1
when S1 has all matched: partition S1, S2 | S3, S4; write x=1 by c1 to S1
+100 ms: say: Split.
`;
const IMAGE = '<img src="a.raft.svg" alt="A learner">';
const GAP = '<div style="height: 3000px"></div>';
// As a precision for `toBeCloseTo`, this allows a difference of 10^0.3 / 2, or about one pixel.
const WITHIN_A_PIXEL = -0.3;
const PHONE = { width: 390, height: 664 };

/**
 * Opens an article whose `a.raft.svg` is the script's image. `body` is HTML, or a function from the image's SVG to
 * HTML. `html` holds attributes for the root element.
 */
async function openArticle(page, body, { script = LEARNER, svg = imageOf(script), html = "", hash = "" } = {}) {
  await page.route("**/*.raft*.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body: svg }));
  const head =
    `<!doctype html><html lang="en" ${html}><meta charset="utf-8">` +
    `<link rel="icon" href="icon.svg"><style>img { max-width: 100% }</style>`;
  const article = typeof body === "string" ? body : body(svg);
  const content = `${head}<script src="raft-playground.js"></script><body style="max-width: 760px">${article}`;
  await page.route("**/docs.html", (route) => route.fulfill({ contentType: "text/html", body: content }));
  await page.goto(`docs.html${hash}`);
  return new Playground(page.locator("raft-playground").first());
}

const caption = ({ host }) => host.locator(".caption > .now");
const waitTwoFrames = (page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
const topOf = (locator) => locator.evaluate((element) => element.getBoundingClientRect().top);

for (const [kind, script] of Object.entries(SCRIPTS)) {
  for (const width of COLUMNS) {
    test(`a ${kind} takes its room once and shows what its image does at ${width} pixels @firefox`, async ({
      page,
    }) => {
      const svg = imageOf(script);
      const release = await holdRequests(page, "**/*.wasm");
      const figure = await openArticle(page, `<p style="width: ${width}px">${IMAGE}</p>`, { svg });
      const box = page.locator(".raft-figure");
      const reserved = await box.boundingBox();
      if (width === 680) expect(svg).toContain(`width="680" height="${Math.round(reserved.height)}"`);

      release();
      await expect.poll(() => figure.host.evaluate(faultsOf, svg)).toEqual([]);
      expect(await figure.host.boundingBox()).toEqual(reserved);
      await figure
        .shape(1)
        .or(figure.button(t("sequence.crash", "S1")))
        .last()
        .click();
      await expect(figure.host.locator(".headline")).toBeVisible();
      expect(await figure.host.boundingBox()).toEqual(reserved);
    });
  }
}

const heightsOf = (locator) => locator.evaluateAll((all) => all.map((box) => box.offsetHeight));

for (const [kind, script] of Object.entries({
  ring: SCRIPTS.ring,
  table: SCRIPTS.table,
  sequence: SCRIPTS.sequence,
  strip: STRIP,
})) {
  test(`a ${kind} keeps its image’s box on a scaled slide, and takes clicks`, async ({ page }) => {
    const slide = `<style>img { height: 240px }</style><p style="scale: 1.5; transform-origin: 0 0">${IMAGE}</p>`;
    const figure = await openArticle(page, slide, { script, html: 'data-has-hydrated="false"' });
    const image = await page.getByAltText("A learner").boundingBox();
    await page.evaluate(() => (document.documentElement.dataset.hasHydrated = "true"));
    if (kind === "strip") await page.getByRole("button", { name: t("loading.step_through") }).click();
    await figure
      .shape(2)
      .or(figure.button(t("sequence.crash", "S2")))
      .last()
      .click();
    await expect.poll(async () => (await figure.snapshot()).servers[1].role).toBe("crashed");

    const overhang = async (locator) => {
      const { x, y, width, height } = await locator.boundingBox();
      return Math.max(image.x - x, image.y - y, x + width - image.x - image.width, y + height - image.y - image.height);
    };
    await expect.poll(() => overhang(figure.host)).toBeCloseTo(0, WITHIN_A_PIXEL);
    expect(await overhang(figure.host.locator(".figure-row"))).toBeLessThan(1);
  });
}

test("only the author’s height limits a figure, also after a resize @firefox", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const svg = imageOf(SCRIPTS.ring);
  const { width, height, narrowHeight } = sizeIn(svg);
  const stated = `width="${width}" height="${height}"`;
  const rules = "@layer { .short { height: 250px } } .lone:only-child { height: 260px } img { transition: all 9s }";
  const cases = [
    ['style="height: 50vh"', PHONE.height / 2, 300],
    ['class="short"', 250],
    ['class="lone"', 260],
    ['height="250"', 250],
    [`${stated} class="short"`, 250],
    ['style="max-height: 200px"', 200],
    ['style="max-height: 400px"', 400],
    ['style="max-height: 2000px"', narrowHeight],
    ['style="max-height: 100%"', narrowHeight],
    [stated, narrowHeight],
    [`${stated} style="height: auto"`, narrowHeight],
  ];
  const images = cases.map(([attributes]) => `<p><img src="a.raft.svg" ${attributes}></p>`).join("");
  await openArticle(page, `<style>${rules}</style>${GAP}${images}`, { svg });
  const boxes = page.locator(".raft-figure");
  await expect.poll(() => heightsOf(boxes)).toEqual(cases.map(([, before]) => before));

  await page.setViewportSize({ ...PHONE, height: 600 });
  await expect.poll(() => heightsOf(boxes)).toEqual(cases.map(([, before, after = before]) => after));
});

test("a figure follows its room when the window turns or its parent shrinks @firefox", async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 390 });
  const rules = "p > img:only-child { max-height: 80vh } div > img { max-height: 100% }";
  await openArticle(page, `<style>${rules}</style><p>${IMAGE}</p><div style="height: 500px">${IMAGE}</div>`);
  const boxes = page.locator(".raft-figure");
  await expect(boxes).toHaveCount(2);
  await page.locator("body > div").evaluate((parent) => (parent.style.height = "200px"));
  await expect.poll(() => heightsOf(boxes)).toEqual([312, 200]);

  await page.setViewportSize({ width: 390, height: 800 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await expect.poll(async () => (await heightsOf(boxes))[0]).toBeGreaterThan(312);
});

test("a page can measure the room for an image by collapsing it, as reveal.js does @firefox", async ({ page }) => {
  await openArticle(page, `<section>${IMAGE.replace("<img", '<img style="height: 300px"')}</section>`);
  await expect.poll(() => heightsOf(page.locator(".raft-figure"))).toEqual([300]);
  const takenHeight = await page.locator("section > img").evaluate((image) => {
    image.style.height = "0px";
    return image.parentElement.offsetHeight;
  });
  expect(takenHeight).toBeLessThan(30);
});

test("a figure that is alone in a column keeps that column's width @firefox", async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 800 });
  const rules = "p { flex: 1; min-width: 0 } p > img:only-child { max-height: 80vh; max-width: 100% }";
  await openArticle(page, `<style>${rules}</style><div style="display: flex"><p>${IMAGE}</p><p>Text</p></div>`);
  const spareWidth = () =>
    page.locator(".raft-figure").evaluate((box) => box.parentElement.offsetWidth - box.offsetWidth);
  for (const width of [900, 600]) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(spareWidth).toBe(0);
  }
});

for (const style of ["overflow-anchor: auto", "overflow-anchor: none", "scroll-behavior: smooth"]) {
  test(`figures that grow keep an anchor and a restored position with ${style} @firefox`, async ({ page, watch }) => {
    // Leaving a page cancels its downloads.
    watch.expects(/abort/i);
    await page.setViewportSize(PHONE);
    const body = `${GAP}<p>${IMAGE}</p><p>${IMAGE}</p>${GAP}<p id="place">Here</p>${GAP}`;
    await openArticle(page, body, { html: `style="${style}"`, hash: "#place" });
    const expectPlaceAt = async (top) => {
      await expect(page.locator(".raft-figure")).toHaveCount(2);
      // Each figure's height can add a rounding error.
      await expect.poll(async () => Math.abs((await topOf(page.locator("#place"))) - top)).toBeLessThan(4);
    };
    await expectPlaceAt(0);

    await page.goto("docs.html");
    await expect(page.locator(".raft-figure")).toHaveCount(2);
    await page.locator("#place").evaluate(({ offsetTop }) => scrollTo({ top: offsetTop - 200, behavior: "instant" }));
    await page.reload();
    await expectPlaceAt(200);
  });
}

test("a sequence’s buttons cover none of it at the edge of the screen", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const figure = await openArticle(page, `<p style="margin-top: 500px">${IMAGE}</p>`, { script: SCRIPTS.sequence });
  await expect(caption(figure)).toBeVisible();
  await expect(figure.host.locator(".figure-row")).not.toBeInViewport();
});

test("on a phone, a strip and an image from an older release are live without a tap", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const released = readFileSync(new URL("../package/released/f585d304.svg", import.meta.url), "base64");
  await openArticle(page, `${IMAGE}<img src="data:image/svg+xml;base64,${released}">`, { script: STRIP });
  await expect(page.locator(".caption > .now:visible")).toHaveCount(2);
});

test("an image that links to its own file comes alive, and a click stays in the figure", async ({ page }) => {
  const figure = await openArticle(page, `<a href="a.raft.svg">${IMAGE}</a>`);
  await figure.shape(2).click();
  await expect.poll(async () => (await figure.snapshot()).servers[1].role).toBe("crashed");
  await expect(page.getByRole("link")).toHaveCount(0);
});

test("an image that stays static says why", async ({ page, watch }) => {
  watch.expects(/cannot bring/);
  const warnings = [];
  page.on("console", (line) => warnings.push(line.text()));
  await openArticle(page, `<a href="#">${IMAGE}</a><img src="b.raft.svg" width="100">`);
  await expect.poll(() => warnings.toSorted().join()).toMatch(/a\.raft.*inside <a>.*b\.raft.*200 pixels/);
  await expect(page.locator("raft-playground")).toHaveCount(0);

  await openArticle(page, IMAGE, { svg: '<svg xmlns="http://www.w3.org/2000/svg"/>' });
  await expect.poll(() => warnings.join()).toContain("carries no script");
});

test("an image that has room for only one frame is not taken for a thumbnail", async ({ page }) => {
  const read = page.waitForEvent("requestfinished", (request) => request.resourceType() === "fetch");
  const figure = await openArticle(page, `<div style="width: 0">${IMAGE}</div>`);
  await read;
  await waitTwoFrames(page);

  const column = page.locator("body > div");
  await column.evaluate(async ({ style }) => {
    await new Promise(requestAnimationFrame);
    style.width = "680px";
    await new Promise(requestAnimationFrame);
    style.width = "0";
  });
  await waitTwoFrames(page);
  await column.evaluate(({ style }) => (style.width = "680px"));
  await expect(caption(figure)).toBeVisible();
});

test("a strip stays until the reader asks for its steps", async ({ page }) => {
  const figure = await openArticle(page, `<p>${IMAGE}</p><p id="below">Below</p>`, { script: STRIP });
  const before = await topOf(page.locator("#below"));
  const invitation = page.getByRole("button", { name: t("loading.step_through") });
  await expect(invitation).toBeVisible();
  expect(await topOf(page.locator("#below"))).toBeCloseTo(before, WITHIN_A_PIXEL);
  await invitation.press("Enter");
  await expect(caption(figure)).toContainText("infra1 leads");
  await expect(figure.host).toBeFocused();
});

test("a figure takes its image’s place under a site’s own rules, and hides with it", async ({ page }) => {
  const rules =
    "p > img:only-child { display: block; margin: 24px auto } " +
    "img + em { display: block; margin: 20px } .row { display: flex }";
  await openArticle(
    page,
    `<style>${rules}</style><p>${IMAGE}</p><p>${IMAGE}<em>A caption</em></p>` +
      `<div class="row">${IMAGE}${IMAGE}</div>`,
    { html: 'data-has-hydrated="false"' },
  );
  const measureBoxes = (selector) =>
    page
      .locator(selector)
      .evaluateAll((all) =>
        all.map((box) => ["x", "y", "width"].map((side) => Math.round(box.getBoundingClientRect()[side]))),
      );
  const before = await measureBoxes('[alt="A learner"]');
  await page.evaluate(() => (document.documentElement.dataset.hasHydrated = "true"));
  await expect(page.locator(".raft-figure")).toHaveCount(4);
  expect(await measureBoxes(".raft-figure")).toEqual(before);

  await page
    .getByAltText("A learner")
    .last()
    .evaluate((image) => (image.hidden = true));
  await expect(page.locator(".raft-figure:visible")).toHaveCount(3);

  // A site that restores a saved copy of its page also copies the figure. A new figure must replace that dead copy.
  const paragraph = page.locator("p").first();
  await paragraph.evaluate((paragraph) => {
    paragraph.querySelector(".raft-figure").id = "old";
    paragraph.setHTMLUnsafe(paragraph.innerHTML);
  });
  await expect(paragraph.locator(".raft-figure:not(#old) .caption")).toBeVisible();
  await expect(page.locator("#old")).toHaveCount(0);
});

test("only images that carry a script come alive, once they are near", async ({ page, watch }) => {
  const others = '<img src="icon.svg" width="300">';
  const inlined = (svg) => `<img src="data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}">`;
  await openArticle(page, (svg) => `${others}${GAP}<p id="far"><img src="a.raft-61d0.svg">${inlined(svg)}</p>`);

  // While the other two are far below the viewport, nothing but the entry script is loaded.
  await expect(page.locator(".raft-figure")).toHaveCount(2);
  await waitTwoFrames(page);
  expect(watch.requests.filter((address) => /\.(js|wasm)$/.test(address))).toEqual([
    expect.stringMatching(/raft-playground\.js$/),
  ]);

  await page.locator("#far").scrollIntoViewIfNeeded();
  await expect(page.locator("#far .caption:visible")).toHaveCount(2);
  await expect(page.locator("raft-playground")).toHaveCount(2);
});

for (const [kind, script] of Object.entries(SCRIPTS)) {
  test(`after SVGO, an image has the same dark colors and comes alive: ${kind}`, async ({ page }) => {
    const original = imageOf(script);
    const optimized = optimize(original, { multipass: true }).data;
    await page.emulateMedia({ colorScheme: "dark" });
    const colorsOf = async (svg) => {
      await page.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
      const colors = await page.evaluate(() =>
        [...document.querySelectorAll("text, path, rect")].map((shape) => {
          const { fill, stroke } = getComputedStyle(shape);
          return `${shape.textContent} ${fill} ${stroke}`;
        }),
      );
      return new Set(colors);
    };
    expect(await colorsOf(optimized)).toEqual(await colorsOf(original));
    await expect(caption(await openArticle(page, IMAGE, { svg: optimized }))).toBeVisible();
  });
}

// A React site such as Docusaurus "hydrates" its static HTML, which must not change until that is done.
test("a figure waits for hydration", async ({ page }) => {
  // Once the image's content has been fetched, only the hydration holds the figure back.
  const fetched = page.waitForRequest((request) => request.resourceType() === "fetch");
  const figure = await openArticle(page, `<p>${IMAGE}</p>`, { html: 'data-has-hydrated="false"' });
  const response = await (await fetched).response();
  await response.finished();
  const hasWaited = await page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    document.documentElement.dataset.hasHydrated = "true";
    return !document.querySelector("raft-playground");
  });
  expect(hasWaited).toBe(true);
  await expect(caption(figure)).toBeVisible();
});

test("a figure prints as its image", async ({ page }) => {
  const figure = await openArticle(page, `<p>${IMAGE}</p>`);
  await expect(caption(figure)).toBeVisible();

  const image = page.getByAltText("A learner");
  await page.emulateMedia({ media: "print" });
  await expect(image).toBeVisible();
  await expect(figure.host).toBeHidden();
});

test("a figure follows its image when the site changes or removes it", async ({ page }) => {
  const figure = await openArticle(page, `<p>${IMAGE}</p>`);
  await expect(caption(figure)).toBeVisible();

  // The icon carries no scenario, so it stays an image.
  const image = page.getByAltText("A learner");
  await image.evaluate((element) => (element.src = "icon.svg"));
  await expect(figure.host).toHaveCount(0);
  await expect(image).toBeVisible();
  await image.evaluate((element) => (element.src = "b.raft.svg"));
  await expect(caption(figure)).toBeVisible();

  await image.evaluate((element) => element.remove());
  await expect(figure.host).toHaveCount(0);
});

test("an image stays if the program cannot be loaded", async ({ page, watch }) => {
  watch.expects(/\.wasm|ERR_FAILED/);
  await page.route("**/*.wasm", (route) => route.abort());
  const warned = page.waitForEvent("console", (line) => line.text().includes("cannot bring"));
  const figure = await openArticle(page, IMAGE);
  await warned;
  await expect(figure.host).toHaveCount(0);
  await expect(page.getByAltText("A learner")).toBeVisible();
});

test("a reader can heal a figure by its button or its wall, and Full page keeps the names", async ({
  page,
  context,
}) => {
  const figure = await openArticle(page, IMAGE, { script: SPLIT });
  const cutCount = async () => (await figure.snapshot()).cut.length;
  // Crash a server, so that the figure leaves its script. Its headline must not mention the hidden clients.
  await figure.shape(4).click();
  await figure.button(t("controls.pause")).click();
  await expect(figure.host.locator(".headline")).toContainText("x=1");
  await expect(figure.host.locator(".headline")).not.toContainText("client");

  await figure.button(t("cluster.heal")).click();
  await expect.poll(cutCount).toBe(0);

  await figure.button(t("examples.back_to_step", 1)).click();
  // The four links between the two pairs are cut in both directions.
  await expect.poll(cutCount).toBe(8);
  // The wall is the line that is drawn along the partition. Click on the line itself, near its start.
  const wall = await figure.host.locator(".barrier path").evaluate((path) => {
    const { x, y } = path.getPointAtLength(4).matrixTransform(path.getScreenCTM());
    return { x, y };
  });

  await page.mouse.click(wall.x, wall.y);
  await expect.poll(cutCount).toBe(0);

  const [tab] = await Promise.all([context.waitForEvent("page"), figure.fromFigureMenu(t("controls.open_in_full"))]);
  const full = new Playground(tab.locator("raft-playground"));
  await full.ready();
  expect((await full.snapshot()).names).toEqual(["east", "west", "north", "south", "spare"]);
});

/** Drops an SVG file with this content on the page. */
function dropImage(page, svg) {
  return page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], "a.raft.svg", { type: "image/svg+xml" }));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, svg);
}

/** Opens a page, and then Share's dialog for figures. */
async function openFigureDialog(page, address) {
  const source = await Playground.openPaused(page, address);
  await source.button(t("share.share")).click();
  await source.host.getByRole("button", { name: t("share.element") }).click();
  return source.host.getByRole("dialog", { name: t("clip.figure") });
}

const choice = (dialog, name) => dialog.getByRole("radio", { name: t(name), exact: true });

test("Share's HTML keeps the step, and both formats mention CORS", async ({ page }) => {
  const dialog = await openFigureDialog(page, "index.html#example=split-vote&step=2");
  await expect(dialog.getByText(t("clip.needs_cors"))).toBeVisible();
  await choice(dialog, "clip.as_html").check();
  await expect(dialog.getByText(t("clip.needs_cors"))).toBeVisible();
  await expect(dialog.getByLabel(t("clip.code"))).toHaveValue(
    / step="2"[^]*<p style=".*">The vote is split\..*step=2"/,
  );
});

test("Share does not offer a puzzle as logs only", async ({ page }) => {
  const dialog = await openFigureDialog(page, "index.html#puzzle=next-in-line");
  await expect(choice(dialog, "clip.ring")).toBeChecked();
  await expect(choice(dialog, "clip.table")).toHaveCount(0);
});

test("Share's image leaves out the lines that its picture would warn of", async ({ page }) => {
  const dialog = await openFigureDialog(page, "index.html#example=split-vote&step=2");
  for (const [view, hasLayers] of [
    ["clip.table", false],
    ["clip.ring", true],
  ]) {
    await choice(dialog, view).check();
    const save = dialog.getByRole("button", { name: t("clip.save_image") });
    const [download] = await Promise.all([page.waitForEvent("download"), save.click()]);
    const { script } = sourceIn(readFileSync(await download.path(), "utf8"));
    expect(/^layers:/m.test(script), view).toBe(hasLayers);
  }
});

test("Share's Markdown for free play says what the cluster is doing", async ({ page }) => {
  const dialog = await openFigureDialog(page, "index.html?seed=7");
  const markdown = dialog.getByLabel(t("clip.image_code"));
  for (const view of ["clip.ring", "clip.sequence"]) {
    await choice(dialog, view).check();
    await expect(markdown).toHaveValue(/^!\[.*\bS\d\b/);
  }
});

for (const { address, reopenedStep } of [
  { address: "index.html?seed=7&names=a,b,c,d,e", reopenedStep: 1 },
  { address: "index.html#example=split-vote&step=2", reopenedStep: 2 },
]) {
  test(`Share saves the image that the command would draw, and dropping it opens the editor: ${address}`, async ({
    page,
  }) => {
    // Save the image. The menu also offers the Markdown that embeds it.
    const source = await Playground.open(page, address);
    await source.button(t("share.share")).click();
    await source.host.getByRole("button", { name: t("share.element") }).click();
    await source.host.getByLabel(t("clip.both")).check();
    const [download] = await Promise.all([page.waitForEvent("download"), source.button(t("clip.save_image")).click()]);
    expect(download.suggestedFilename()).toMatch(/\.raft\.svg$/);
    await expect(source.host.getByLabel(t("clip.image_code"))).toHaveValue(
      new RegExp(`^!\\[.+\\]\\(${download.suggestedFilename()}\\)$`),
    );

    // The command-line tool draws the same image from the script that it carries.
    const svg = readFileSync(await download.path(), "utf8");
    const { script, step } = sourceIn(svg);
    expect(script).toContain("show: ring logs");
    expect(imageOf(script)).toBe(svg);

    // A new page refuses an ordinary SVG file, but opens the saved one at its step.
    await page.goto("about:blank");
    const playground = await Playground.openPaused(page);
    await dropImage(page, '<svg xmlns="http://www.w3.org/2000/svg"/>');
    await expect(playground.host.getByRole("alert")).toContainText(t("loading.image_without_script"));
    await playground.hurry();
    await dropImage(page, svg);
    await expect.poll(async () => (await playground.snapshot()).example?.step).toBe(reopenedStep);

    // The editor has scrolled to the played line, and only the lines near the view are in the document.
    const text = playground.host.locator(".editor .cm-content");
    await text.press("ControlOrMeta+Home");
    await expect(text).toContainText(`image: step ${step}`);
  });
}

test("two figures share a row equally, also after it has been narrow @firefox", async ({ page }) => {
  const image = '<img src="a.raft.svg" alt="A learner" style="flex: 1; min-width: 0">';
  await openArticle(page, `<div style="display: flex; gap: 8px">${image}${image}</div>`);
  for (const width of [1200, 600, 1200]) {
    await page.evaluate((width) => (document.body.style.cssText = `width: ${width}px`), width);
    const widths = () => page.locator("raft-playground").evaluateAll((all) => all.map((one) => one.offsetWidth));
    await expect.poll(widths).toEqual([width / 2 - 4, width / 2 - 4]);
  }
});

test("a figure that starts in a narrow column grows as its image would, and nothing scrolls @firefox", async ({
  page,
}) => {
  const cases = [
    { parent: "display: flex; flex-direction: column", widthInWideColumn: 900 },
    { parent: "display: flex; flex-direction: column", image: "margin: 0 20px", widthInWideColumn: 860 },
    { parent: "display: flex; flex-direction: column; align-items: start", widthInWideColumn: 680 },
    { parent: "display: grid", image: "justify-self: stretch; min-width: 0", widthInWideColumn: 900 },
    { image: "width: 100%", widthInWideColumn: 900 },
    { image: "width: 700px", widthInWideColumn: 700 },
    { widthInWideColumn: 680 },
  ];
  const images = cases.map(
    ({ parent = "", image = "" }) => `<div style="${parent}"><img src="a.raft.svg" style="${image}"></div>`,
  );
  const body = `<main style="width: 600px">${images.join("")}</main><p id="end">The end</p>`;
  await openArticle(page, body, { html: 'data-has-hydrated="false" style="overflow-anchor: none"' });
  const end = page.locator("#end");
  await end.scrollIntoViewIfNeeded();
  const before = await topOf(end);
  await page.evaluate(() => (document.documentElement.dataset.hasHydrated = "true"));
  const widths = () => page.locator(".raft-figure").evaluateAll((all) => all.map((box) => box.offsetWidth));
  await expect.poll(widths).toHaveLength(cases.length);
  expect(await topOf(end)).toBeGreaterThan(before - 4);

  await page.locator("main").evaluate(({ style }) => (style.width = "900px"));
  await expect.poll(widths).toEqual(cases.map(({ widthInWideColumn }) => widthInWideColumn));
});
