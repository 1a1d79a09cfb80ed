// Links and buttons that send commands to a live image: which figure they find, and that no click is lost.

import { holdRequests } from "../support/network.mjs";
import { t } from "../support/texts.mjs";
import { SCRIPTS } from "./live-images.mjs";
import { expect, isolated as test } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

const GAP = '<div style="height: 3000px"></div>';
const IMAGE = '<img src="a.raft.svg" alt="A write">';
const LINK = '<a href="#a--crash-leader">Crash it</a>';
const NOT_HYDRATED = 'data-has-hydrated="false"';

/** Serves an article in which every figure's file is `svg`. `html` holds attributes for the root element. */
async function serveArticle(page, body, { svg = imageOf(SCRIPTS.ring, "a"), html = "" } = {}) {
  await page.route(/\.raft.*\.svg/, (route) => route.fulfill({ contentType: "image/svg+xml", body: svg }));
  const content = `<!doctype html><html lang="en" ${html}><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" async src="raft-playground.js"></script><body style="max-width: 680px">${body}`;
  await page.route("**/docs.html", (route) => route.fulfill({ contentType: "text/html", body: content }));
}

async function visit(page, hash = "") {
  await page.goto(`docs.html${hash}`, { waitUntil: "domcontentloaded" });
  await page.waitForFunction(() => customElements.get("raft-playground"));
}

async function openArticle(page, body, options) {
  await serveArticle(page, body, options);
  await visit(page);
}

const click = (page, name = "Crash it") => page.getByText(name, { exact: true }).click();
const inlined = (svg) => `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;

/** The crashed servers of the only figure in `scope`, or undefined until it is live. This does not start the figure. */
const crashedIn = (scope) =>
  scope.locator("raft-playground").evaluateAll(([element]) => {
    if (!element?.shadowRoot.querySelector(".live")) return undefined;
    return element.snapshot().servers.flatMap(({ id, role }) => (role === "crashed" ? [id] : []));
  });
const expectCrashed = (scope, servers) => expect.poll(() => crashedIn(scope)).toEqual(servers);

function collectWarnings(page) {
  const warnings = [];
  page.on("console", (line) => line.type() === "warning" && warnings.push(line.text()));
  return warnings;
}

test("a link or a button reaches an image by its ID, its file's name or its script's name @firefox", async ({
  page,
}) => {
  await openArticle(
    page,
    `<h2 id="mine">Mine</h2><h2 id="a">A</h2><img id="mine" src="copy.raft.D3jb.svg" alt="A write">
    <button commandfor="mine" command="--crash=1">ID</button>
    <a href="#copy--crash=2">File</a> <a href="#a--crash=3">Script</a>`,
  );
  await expectCrashed(page, []);
  for (const name of ["ID", "File", "Script"]) await click(page, name);
  await expectCrashed(page, [1, 2, 3]);
  await expect(page).toHaveURL(/docs\.html$/);
});

test("a link brings its figure clear of a sticky header, and says that it is loading", async ({ page }) => {
  const release = await holdRequests(page, "**/*.wasm");
  await openArticle(page, `<header style="position: sticky; top: 0; height: 64px"></header>${IMAGE}${GAP}${LINK}`);
  await click(page);
  const figure = page.locator(".raft-figure");
  const note = () => figure.evaluate((box) => getComputedStyle(box, "::after").content);
  await expect.poll(note).toContain(t("loading.loading"));
  release();
  await expectCrashed(page, [1]);
  expect(await note()).toBe("none");
  expect((await figure.boundingBox()).y).toBeGreaterThanOrEqual(64);
});

test("a link opens the closed section that has its image", async ({ page }) => {
  await openArticle(page, `${LINK}<details><summary>More</summary>${IMAGE}</details>`);
  await click(page);
  await expectCrashed(page, [1]);
});

test("a name can have dots, spaces, two hyphens and Chinese letters, in an inlined or an older image", async ({
  page,
}) => {
  const names = ["vote.zh", "pre vote", "vote", "vote--step", "预投票"];
  const sources = {
    inlined: (name) => inlined(imageOf(SCRIPTS.ring, name)),
    older: (name) => `${name}.raft-61d0.svg?v=1`,
  };
  for (const sourceOf of Object.values(sources)) {
    const sections = names.map(
      (name) =>
        `<section><a href="#${encodeURI(name)}--crash-leader">${name}</a><img src="${sourceOf(name)}"></section>`,
    );
    await openArticle(page, sections.join(""), { svg: imageOf(SCRIPTS.ring) });
    for (const [nth, name] of names.entries()) {
      await click(page, name);
      await expectCrashed(page.locator("section").nth(nth), [1]);
    }
  }
});

test("an element wins over a heading with its ID, and over an image with that name", async ({ page }) => {
  const element = '<raft-playground id="a" seed="7"></raft-playground>';
  await openArticle(page, `<h2 id="a">A</h2><a href="#a--crash=2">Crash it</a><p>${IMAGE}</p><main>${element}</main>`);
  await click(page);
  await expectCrashed(page.locator("main"), [2]);
  await expectCrashed(page.locator("body > p"), []);
});

for (const loading of ["eager", "lazy"]) {
  test(`of a light and a dark copy, the one that is shown gets the command: ${loading}`, async ({ page }) => {
    const copy = (theme, name) => `<p id="${theme}"><img loading="${loading}" src="${name}.raft.svg"></p>`;
    const rules = "<style>.dark #light, html:not(.dark) #dark { display: none }</style>";
    const body = `${rules}${LINK}${GAP}${GAP}${copy("light", "a")}${copy("dark", "a-dark")}`;
    await openArticle(page, body, { html: 'class="dark"' });
    await click(page);
    await expectCrashed(page.locator("#dark"), [1]);

    await page.evaluate(() => document.documentElement.classList.remove("dark"));
    await click(page);
    await expectCrashed(page.locator("#light"), [1]);
  });
}

for (const [kind, image] of Object.entries({
  "far below": IMAGE,
  lazy: '<img loading="lazy" src="a.raft.svg">',
  "lazy and renamed": '<img loading="lazy" src="61d0.raft.svg">',
})) {
  test(`a command starts an image and scrolls to it: ${kind} @firefox`, async ({ page }) => {
    await openArticle(page, `${LINK}${GAP}${GAP}${GAP}${image}${GAP}`);
    await click(page);
    await expectCrashed(page, [1]);
    await expect(page.locator("raft-playground")).toBeInViewport({ ratio: 0.99 });
  });
}

test("a command replaces a strip with its steps", async ({ page }) => {
  const svg = imageOf(SCRIPTS.ring.replace("servers:", "image: strip\nservers:"), "a");
  await openArticle(page, `${LINK}${GAP}${IMAGE}`, { svg });
  await click(page);
  await expectCrashed(page, [1]);
  await expect(page.locator("raft-playground")).toBeVisible();
  await expect(page.getByRole("button", { name: t("loading.step_through") })).toHaveCount(0);
});

for (const [download, image] of [
  ["raft-playground.js", IMAGE],
  ["a.raft.svg", IMAGE],
  ["61d0.raft.svg", '<img src="61d0.raft.svg">'],
  ["*.wasm", IMAGE],
]) {
  test(`a click is not lost while ${download} is on its way @firefox`, async ({ page }) => {
    await serveArticle(page, `${LINK}<p>${image}</p>`);
    const release = await holdRequests(page, `**/${download}`);
    const requested = page.waitForRequest(`**/${download}`);
    if (download === "raft-playground.js") await page.goto("docs.html", { waitUntil: "commit" });
    else await visit(page);
    await requested;
    await click(page);
    release();
    await expectCrashed(page, [1]);
  });
}

test("a link's title can hold its name and its commands @firefox", async ({ page }) => {
  await openArticle(
    page,
    `<a href="#a" title="a--crash=1">Short</a> <a href="#" title="a --do=crash S2 --crash=3">Spaced</a>
    <a href="#other" title="a--the sequel">Heading</a> <a href="docs.html/b" title="a--crash=4">Away</a>
    <p>${IMAGE}</p><h2 id="other">Other</h2>`,
  );
  await expectCrashed(page, []);
  for (const name of ["Short", "Spaced"]) await click(page, name);
  await expectCrashed(page, [1, 2, 3]);
  await expect(page).toHaveURL(/docs\.html$/);
  await click(page, "Heading");
  await expect(page).toHaveURL(/#other$/);
  await page.route("**/docs.html/b", (route) => route.fulfill({ contentType: "text/html", body: "Elsewhere" }));
  await click(page, "Away");
  await expect(page.getByText("Elsewhere")).toBeVisible();
});

test("of two links with one fragment, the one that was clicked before the script came runs @firefox", async ({
  page,
}) => {
  const links = '<a href="#a" title="a--crash=1">First</a> <a href="#a" title="a--crash=2">Second</a>';
  await serveArticle(page, `${links}<p>${IMAGE}</p>`);
  const release = await holdRequests(page, "**/raft-playground.js");
  await page.goto("docs.html", { waitUntil: "commit" });
  await click(page, "Second");
  release();
  await expectCrashed(page, [2]);
});

for (const file of ["a.raft.svg", "61d0.raft.svg"]) {
  test(`under <base>, a link to ${file} stays on its page, even before the file has been read`, async ({ page }) => {
    await serveArticle(page, `<base href="/">${LINK}<p><img src="${file}"></p>`);
    const release = await holdRequests(page, `**/${file}`);
    await visit(page);
    await click(page);
    release();
    await expectCrashed(page, [1]);
    await expect(page).toHaveURL(/docs\.html$/);
  });
}

test("a link works behind the current route of a router in hash mode", async ({ page }) => {
  const links = '<a href="#/3#a--crash=1">Here</a> <a href="#/4#a--crash=2">There</a>';
  await serveArticle(page, `${links}<p>${IMAGE}</p>`);
  await visit(page, "#/3?clicks=1");
  await click(page, "Here");
  await expectCrashed(page, [1]);
  await expect(page).toHaveURL(/clicks=1$/);
  await click(page, "There");
  await expect(page).toHaveURL(/#\/4#/);
  await expectCrashed(page, [1]);
});

test("a URL that ends in a command runs nothing", async ({ page }) => {
  await serveArticle(page, `${LINK}<a href="#a--crash=2">Other</a><p>${IMAGE}</p>`);
  await visit(page, "#a--crash-leader");
  await expectCrashed(page, []);
  await click(page, "Other");
  await expectCrashed(page, [2]);
});

test("early clicks wait for hydration, even if it redraws the image and the reader scrolls away", async ({ page }) => {
  const body = `${LINK}<a href="#a--crash=2">Another</a>${GAP}<p>${IMAGE}</p>`;
  await openArticle(page, body, { html: NOT_HYDRATED });
  await click(page);
  await click(page, "Another");
  await expect(page.locator("raft-playground")).toHaveCount(0);

  const release = await holdRequests(page, "**/*.wasm");
  await page.locator("p").evaluate((paragraph, image) => {
    paragraph.innerHTML = image;
    document.documentElement.dataset.hasHydrated = "true";
  }, IMAGE);
  await expect(page.locator("raft-playground")).toBeInViewport();
  await page.evaluate(() => scrollTo(0, 0));
  release();
  await expectCrashed(page, [1, 2]);
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test("a click tries an image again whose file could not be read", async ({ page, watch }) => {
  watch.expects(/a\.raft\.svg|ERR_FAILED/);
  let isOffline = true;
  await serveArticle(page, `${LINK}${GAP}${IMAGE}`);
  await page.route("**/a.raft.svg", (route) =>
    isOffline && route.request().resourceType() === "fetch" ? route.abort() : route.fallback(),
  );
  await Promise.all([page.waitForEvent("console", (line) => line.text().includes("cannot bring")), visit(page)]);
  isOffline = false;
  await click(page);
  await expectCrashed(page, [1]);
});

test("the page's own links and buttons keep their meaning, and a mistyped command is reported", async ({ page }) => {
  await openArticle(
    page,
    `<a href="#a--b">Heading</a><button commandfor="a" command="show-modal">Dialog</button>
    <a href="#a--crash-laeder">Typo</a><p>${IMAGE}</p><h2 id="a--b">A & B</h2><dialog id="a">Hello</dialog>`,
  );
  await expectCrashed(page, []);
  await click(page, "Heading");
  await expect(page).toHaveURL(/#a--b$/);
  await click(page, "Typo");
  await expect(page.locator("raft-playground").getByRole("alert")).toContainText("--crash-laeder");
  await click(page, "Dialog");
  await expect(page.getByText("Hello")).toBeVisible();
});

test("only a button with one of our commands and no target gets a warning", async ({ page, watch }) => {
  watch.expects(/found no target/);
  const warnings = collectWarnings(page);
  const others = `<a href="#nobody--heal">.</a>
    <button commandfor="nobody" command="--rotate">.</button>
    <button commandfor="video" command="--play">.</button>
    <button commandfor="frame" command="--heal">.</button>
    <button commandfor="a" command="--heal">.</button>`;
  const ours = [
    ["nobody", "--crash=2 --pause"],
    ["heading", "--reset"],
    ["video", "--crash-leader"],
  ].map(([id, command]) => `<button commandfor="${id}" command="${command}">`);
  const targets = `<h2 id="heading">Heading</h2><video id="video"></video><iframe id="frame"></iframe>${IMAGE}`;
  await openArticle(page, `<nav>${others}${ours.map((tag) => `${tag}.</button>`).join("")}</nav>${targets}`);
  for (const invoker of await page.locator("nav > *").all()) await invoker.click();
  await expect.poll(() => warnings.map((warning) => /<button.*?>/.exec(warning)?.[0])).toEqual(ours);
});
