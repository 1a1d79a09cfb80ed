// A figure (an embedded playground) must look the same in whatever order its files, theme and attributes arrive. If
// loading fails, it must show an error.
//
// Most tests take a screenshot of a figure that has loaded undisturbed, and then expect the same pixels from a visit on
// which something is late.

import { holdRequests } from "../support/network.mjs";
import { ANY, t } from "../support/texts.mjs";
import { serveHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { render } from "./posters.mjs";

/** Its first step has words with a halo in the page's color, and a line that starts with a number. */
const SCRIPT = `version: 2
title: A fourth member
servers: 3
names: east, west, north, south
layers: -messages -timers -clients

at 0 ms: time out east
when east leads: write k=5 by c1 to east
+200 ms: say: All three members have k=5.
+10 ms: add learner south
+200 ms: say: south has the log too.
`;
/** The script, followed by comment lines of 1,000 bytes each. */
const paddedScript = (kilobytes) => SCRIPT + `# ${"-".repeat(997)}\n`.repeat(kilobytes);

const LAYOUT = "<style>body { width: 680px; margin: 8px; float: left }</style>";
const DARK = "background: #1b1b1f";
const CREAM = "background: #fdf6e3";
const figureHtml = (content = "", attributes = "") =>
  `<raft-playground src="figure.raft" ${attributes}>${content}</raft-playground>`;

/** Serves a script and the poster of `SCRIPT`. Returns the poster's tag. */
async function serveFigure(page, script = SCRIPT) {
  const poster = render(SCRIPT)
    .match(/<img[^>]*>/)[0]
    .replace(/src="[^"]*"/, 'src="figure.svg"');
  await page.route("**/figure.raft", (route) => route.fulfill({ body: script }));
  await page.route("**/figure.svg", (route) => route.fulfill({ path: test.info().outputPath("figure.svg") }));
  return poster;
}

/** Opens a page without waiting for its files, and records its errors. */
async function visit(page, body) {
  await serveHost(page, `${LAYOUT}<main>${body}</main>`);
  await page.addInitScript(() => {
    globalThis.errors ??= [];
    // Each visit adds this script again. Reusing one listener keeps an error from being recorded twice.
    addEventListener("raft-error", (globalThis.record ??= ({ detail }) => globalThis.errors.push(detail.message)));
  });
  await page.goto("host.html", { waitUntil: "commit" });
  return new Playground(page.locator("raft-playground"));
}

const errors = (page) => page.evaluate(() => globalThis.errors);

async function pixelsOf(playground) {
  await playground.ready();
  await playground.settledCanvasImage();
  return playground.host.screenshot({ path: test.info().outputPath("expected.png") });
}

async function expectPixels(playground, expected, message) {
  await playground.ready();
  const takeScreenshot = () => playground.host.screenshot({ path: test.info().outputPath("shown.png") });
  const difference = async () =>
    playground.host.page().evaluate(
      largestDifference,
      [expected, await takeScreenshot()].map((png) => png.toString("base64")),
    );
  // A browser rounds a smoothed edge differently when it repaints only part of the page.
  await expect.poll(difference, message).toBeLessThanOrEqual(2);
}

/** How far two PNG images are apart in any channel of any pixel, from 0 to 255. Runs in the page. */
async function largestDifference(images) {
  const decode = async (base64) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]));
    const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
    context.drawImage(image, 0, 0);
    return context.getImageData(0, 0, image.width, image.height).data;
  };
  const [one, other] = await Promise.all(images.map(decode));
  if (one.length !== other.length) return 255;
  return one.reduce((largest, value, at) => Math.max(largest, Math.abs(value - other[at])), 0);
}

test("the direction of the page changes no pixel @firefox", async ({ page }) => {
  const poster = await serveFigure(page);
  const expected = await pixelsOf(await visit(page, figureHtml(poster)));
  await expectPixels(await visit(page, `<script>document.dir = "rtl"</script>${figureHtml(poster)}`), expected);
});

for (const [file, pattern] of Object.entries({
  script: "**/figure.raft",
  poster: "**/figure.svg",
  program: "**/*.wasm",
  texts: "**/texts.en-*",
})) {
  test(`a slow ${file} file changes no pixel`, async ({ page }) => {
    const poster = await serveFigure(page);
    const expected = await pixelsOf(await visit(page, figureHtml(poster)));
    const release = await holdRequests(page, pattern);
    const playground = await visit(page, figureHtml(poster));

    // Everything that can happen without the file happens first.
    if (file === "poster") await playground.ready();
    else if (file === "script") await expect(playground.host.locator(".playground")).toBeAttached();
    else await expect(playground.host.locator(".with-poster")).toBeAttached();
    release();
    await expectPixels(playground, expected);
  });
}

/** The ways in which a page can get its colors after the figure has started. */
const LATE_THEMES = {
  "a style on the root": (page, style) => page.evaluate((style) => (document.documentElement.style = style), style),
  "a style on a box around it": (page, style) =>
    page.locator("main").evaluate((main, style) => (main.style = style), style),
  "a slow transition": (page, style) =>
    page.locator("main").evaluate((main, style) => (main.style = `transition: 1.5s; ${style}`), style),
  async "a style sheet"(page, style) {
    await page.route("**/theme.css", (route) => route.fulfill({ contentType: "text/css", body: `main { ${style} }` }));
    await page.addStyleTag({ url: "theme.css" });
  },
  "a rule that a script adopts": (page, style) =>
    page.evaluate((style) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(`main { color: gray; ${style} }`);
      document.adoptedStyleSheets = [sheet];
    }, style),
  "a move": (page, style) =>
    page.locator("raft-playground").evaluate((element, style) => {
      const box = Object.assign(document.createElement("div"), { style });
      element.before(box);
      box.append(element);
    }, style),
};

for (const [theme, style] of Object.entries({ dark: DARK, cream: CREAM })) {
  test(`a ${theme} theme that comes late changes no pixel`, async ({ page }) => {
    const poster = await serveFigure(page);
    const expected = await pixelsOf(await visit(page, `<div style="${style}">${figureHtml(poster)}</div>`));
    for (const [way, apply] of Object.entries(LATE_THEMES)) {
      const playground = await visit(page, figureHtml(poster));
      await playground.ready();
      await apply(page, style);
      await expectPixels(playground, expected, way);
    }
  });
}

for (const kilobytes of [270, 1_990]) {
  test(`a script of ${kilobytes} KB, too long for a link, opens like a short one`, async ({ page }) => {
    const poster = await serveFigure(page);
    const withoutPoster = await pixelsOf(await visit(page, figureHtml()));
    const withPoster = await pixelsOf(await visit(page, figureHtml(poster)));
    await serveFigure(page, paddedScript(kilobytes));
    await expectPixels(await visit(page, figureHtml()), withoutPoster, "without a poster");
    const playground = await visit(page, figureHtml(poster));
    await expectPixels(playground, withPoster, "with a poster");

    await playground.hurry();
    await playground.button(t("examples.next")).click();
    await expect(playground.host.locator(".caption > .now")).toHaveText("south has the log too.");
    expect(await errors(page)).toEqual([]);
  });
}

test("a seed that is set while the example loads does not cancel it", async ({ page }) => {
  const release = await holdRequests(page, "**/examples.en-*");
  const playground = await visit(page, '<raft-playground example="split-vote"></raft-playground>');
  await expect(playground.host.locator(".playground")).toBeAttached();
  await playground.set("seed", "5");
  release();
  await playground.ready();
  expect((await playground.snapshot()).example.id).toBe("split-vote");
});

test("a slow example does not replace what was asked for later", async ({ page }) => {
  await serveFigure(page);
  const release = await holdRequests(page, "**/examples.en-*");
  const playground = await visit(page, '<raft-playground seed="7"></raft-playground>');
  await playground.ready();
  const library = page.waitForResponse("**/examples.en-*");
  await playground.set("example", "split-vote");
  await playground.host.evaluate((element) => Object.assign(element, { src: "figure.raft", example: null }));
  const caption = playground.host.locator(".caption > .now");
  await expect(caption).toHaveText("All three members have k=5.");
  release();

  // Wait until the element has the examples: its import of this module resolves before ours.
  await page.evaluate((address) => import(address).then(() => {}), (await library).url());
  await expect(caption).toHaveText("All three members have k=5.");
});

const REPLACEMENTS = {
  seed: (playground) => playground.set("seed", "9"),
  state: async (playground) => playground.call("setState", await playground.call("getState")),
};

for (const [name, replace] of Object.entries(REPLACEMENTS)) {
  test(`a new ${name} aborts a command that waits for a slow example`, async ({ page }) => {
    await holdRequests(page, "**/examples.en-*");
    const playground = await visit(page, '<raft-playground seed="7"></raft-playground>');
    await playground.ready();
    const asked = page.waitForRequest("**/examples.en-*");
    const outcome = playground.host.evaluate((element) =>
      element.command("--example=split-vote").catch(({ name }) => name),
    );
    await asked;
    await replace(playground);
    expect(await outcome).toBe("AbortError");
  });
}

test("attributes that were set while a script failed to load apply to the plain cluster", async ({ page, watch }) => {
  watch.expects(/404/);
  const release = await holdRequests(page, "**/figure.raft");
  const playground = await visit(page, figureHtml());
  await expect(playground.host.locator(".playground")).toBeAttached();

  await playground.set("nodes", "3");
  release();
  await playground.ready();
  expect((await playground.snapshot()).servers).toHaveLength(3);

  await playground.set("layers", "none");
  await expect(playground.host.getByRole("alert")).toBeVisible();
});

for (const kilobytes of [0, 270]) {
  test(`a figure of ${kilobytes || "under 1"} KB that is removed and put back keeps its caption`, async ({ page }) => {
    await serveFigure(page, paddedScript(kilobytes));
    const playground = await visit(page, figureHtml());
    await playground.ready();
    const before = await playground.snapshot();
    await playground.host.evaluate(async (element) => {
      element.remove();
      while (element.shadowRoot.querySelector(".mount")) await new Promise(requestAnimationFrame);
      document.querySelector("main").append(element);
    });
    await playground.ready();
    expect(await playground.snapshot()).toMatchObject({ example: before.example, nowUs: before.nowUs, playing: false });
  });
}

/** Gives the matching requests this response. Without one, their connection breaks. */
function intercept(page, pattern, response) {
  return page.route(pattern, (route) => (response ? route.fulfill(response) : route.abort()));
}

const SCRIPT_FILE = "**/figure.raft";
const EXAMPLES_FILE = "**/examples.en-*";

/**
 * The ways in which a figure can fail. `file` and `response` are the arguments for `intercept`, and `message` is the
 * expected error. Unless it has other `attributes`, the element loads `figure.raft`.
 */
const FAILURES = {
  "a missing script": {
    file: SCRIPT_FILE,
    response: { status: 404 },
    message: t("loading.script_not_read", "figure.raft", ANY),
  },
  "a missing script with a time": {
    attributes: 'src="figure.raft" at="1 s"',
    file: SCRIPT_FILE,
    response: { status: 404 },
    message: /figure\.raft/,
  },
  "a broken connection": { file: SCRIPT_FILE, message: t("loading.script_not_read", "figure.raft", ANY) },
  "a script beyond the limit": {
    file: SCRIPT_FILE,
    response: { body: paddedScript(2_001) },
    message: t("loading.too_large", 2),
  },
  "a script in another encoding": {
    file: SCRIPT_FILE,
    response: { body: Buffer.from("title: é", "latin1") },
    message: t("loading.not_unicode"),
  },
  "an empty script": { file: SCRIPT_FILE, response: { body: "" }, message: /\w/ },
  "a web page instead of a script": {
    file: SCRIPT_FILE,
    response: { body: "<!doctype html><p>Not found" },
    message: /\w/,
  },
  "a mistake in a long script": {
    file: SCRIPT_FILE,
    response: { body: `${paddedScript(300)}+1 ms: frobnicate` },
    message: /frobnicate/,
  },
  "an unknown example": { attributes: 'example="no-such-thing"', message: /no-such-thing/ },
  "a damaged example in a link": { attributes: 'example="s1.AAAA"', message: t("problems.link_damaged") },
  "missing examples": {
    attributes: 'example="split-vote"',
    file: EXAMPLES_FILE,
    message: t("problems.examples_not_loaded"),
  },
  "damaged examples": {
    attributes: 'example="split-vote"',
    file: EXAMPLES_FILE,
    response: { contentType: "text/javascript", body: "export default { chapters: 7 };" },
    message: t("problems.examples_not_loaded"),
  },
  "a missing trace": {
    attributes: 'trace="run.jsonl"',
    file: "**/run.jsonl",
    response: { status: 404 },
    message: /run\.jsonl/,
  },
  "missing texts": { file: "**/texts.en-*", message: t("loading.not_loaded") },
  "a damaged program": {
    file: "**/*.wasm",
    response: { contentType: "application/wasm", body: "x" },
    message: t("loading.not_loaded"),
  },
};

for (const [failure, { attributes = 'src="figure.raft"', file, response, message }] of Object.entries(FAILURES)) {
  test(`${failure} ends in an event and a message, and the poster stays`, async ({ page, watch }) => {
    watch.expects(/404|ERR_FAILED|ERR_ABORTED|instantiateStreaming/);
    const poster = await serveFigure(page);
    if (file) await intercept(page, file, response);

    const playground = await visit(page, `<raft-playground ${attributes}>${poster}</raft-playground>`);
    await expect(playground.host.getByRole("alert")).toContainText(message);
    await expect(playground.host.getByRole("alert")).toBeVisible();
    await expect.poll(async () => (await errors(page)).join()).toMatch(message);
    await expect(playground.host.locator("img")).toBeVisible();

    // `ready` must not leave a script waiting.
    await playground.host.evaluate((element) =>
      element.ready.then(
        () => {},
        () => {},
      ),
    );
  });
}

test("missing examples are also reported to a script that asks for one later", async ({ page, watch }) => {
  watch.expects(/ERR_FAILED/);
  await intercept(page, EXAMPLES_FILE);
  const playground = await visit(page, '<raft-playground seed="7"></raft-playground>');
  await playground.ready();
  await expect(playground.call("command", "--example=split-vote")).rejects.toThrow();
  expect(await errors(page)).toEqual([t("problems.examples_not_loaded")]);
});
