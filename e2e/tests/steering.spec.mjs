// An article's text controls its playgrounds and reflects their state.

import { ANY, t, zh } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";
import { timersIn } from "./timers.mjs";

/** Opens the sample page `article.html`, and waits until the playground with this ID is ready. */
async function openArticle(page, { id = "one", folder = "" } = {}) {
  await page.goto(`${folder}article.html`);
  const playground = new Playground(page.locator(`#${id}`));
  await playground.ready();
  return playground;
}

/** Serves a custom page next to the playground's files. */
async function openCustomPage(page, html, headers = {}) {
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="icon.svg">${html}`;
  await page.route("**/own.html", (route) => route.fulfill({ contentType: "text/html", body, headers }));
  await page.goto("own.html");
  return new Playground(page.locator("raft-playground").first());
}

const SCRIPT = '<script type="module" src="raft-playground.js"></script>';
// An isolated server's four links are cut in both directions.
const CUTS_OF_ONE_SERVER = 4 * 2;
const roles = async (playground) => (await playground.snapshot()).servers.map(({ role }) => role);

test("command buttons and links need no script, and a live sentence stays up to date @firefox", async ({ page }) => {
  const playground = await openArticle(page, { folder: "strict/" });
  const { leader, nowUs } = await playground.snapshot();
  expect(nowUs).toBe(400_000);
  const sentence = page.locator("#now");
  await expect(sentence).toHaveText(`Right now S${leader} is the leader, and 5 of 5 servers are up.`);

  await page.getByRole("button", { name: "Crash the leader" }).click();
  await expect(sentence).toContainText("4 of 5");
  expect((await roles(playground))[leader - 1]).toBe("crashed");
  await page.getByRole("link", { name: "Restart it" }).click();
  await expect(sentence).toContainText("5 of 5");
  expect(new URL(page.url()).hash).toBe("");

  // The sentence also follows jumps in time: past the next election, then back to before the first.
  await playground.call("command", "--seek=2s --pause");
  await expect(sentence).toContainText(/S\d is the leader/);
  await playground.set("layers", "all");
  await playground.slider().scrollIntoViewIfNeeded();
  const start = await playground.onSlider(0.01);
  await page.mouse.click(start.x, start.y);
  await expect(sentence).toContainText("there is no leader");
});

test("the text inside an element is its scenario", async ({ page }) => {
  const playground = await openArticle(page, { id: "three" });
  await playground.hurry();
  await page.getByRole("link", { name: "Start again" }).click();
  await expect(playground.host.locator(".caption > .now")).toContainText(
    "S1 is cut off and is the only server with x=1",
  );
  expect((await playground.snapshot()).cut).toHaveLength(CUTS_OF_ONE_SERVER);

  await playground.hurry();
  await page.getByRole("link", { name: "Heal the network" }).click();
  await expect.poll(async () => (await roles(playground))[0]).toBe("follower");
});

test("a mistake in a scenario is shown", async ({ page }) => {
  const playground = await openCustomPage(
    page,
    `${SCRIPT}<raft-playground scenario="title: T\nwhen somebody leads: crash them"></raft-playground>`,
  );
  await playground.ready();
  await expect(playground.host.getByRole("alert")).toContainText(t("mistakes.at_column", 2, ANY, ANY));
});

test("an example that fails to load shows an error and can be retried", async ({ page, watch }) => {
  watch.expects(/examples\.en-|ERR_FAILED/);
  await page.route("**/examples.en-*.js*", (route) => route.abort());
  const playground = await openCustomPage(
    page,
    `${SCRIPT}<raft-playground example="split-vote&step=2"></raft-playground>`,
  );

  await playground.button(t("problems.try_again")).waitFor();
  await page.unroute("**/examples.en-*.js*");
  await playground.button(t("problems.try_again")).click();
  await expect(playground.host.locator(".caption > .now")).toContainText(/two votes/i);
});

test("a failed command explains why", async ({ page }) => {
  const playground = await openArticle(page);
  for (const [words, problem] of [
    ["--explode", t("problems.bad_command", "--explode", ANY)],
    ["--crash=9", t("problems.bad_server", "9", ANY)],
    ["--crash", t("problems.bad_command", "--crash", ANY)],
    ["--seek=soon --isolate-leader", t("problems.bad_at", ANY)],
    ["--crash=1,2,3,4,5 --crash-leader", t("problems.no_leader")],
  ]) {
    await expect(playground.call("command", words)).rejects.toThrow();
    await expect(playground.host.getByRole("alert")).toContainText(problem);
  }
  expect((await playground.snapshot()).cut).toEqual([]);

  await playground.call("command", "--restart-all --isolate-leader --pause");
  await expect(playground.host.getByRole("alert")).toHaveCount(0);
  expect((await playground.snapshot()).cut).toHaveLength(CUTS_OF_ONE_SERVER);
});

test("every kind of change fires an event", async ({ page }) => {
  const playground = await openArticle(page);
  await playground.host.evaluate((element) =>
    element.addEventListener("raft-change", ({ detail }) => (globalThis.eventKinds ??= []).push(detail.kind)),
  );
  const expectCallToFire = async (call, kind) => {
    await page.evaluate(() => (globalThis.eventKinds = []));
    await playground.call(...call);
    await expect.poll(() => page.evaluate(() => globalThis.eventKinds)).toContain(kind);
  };

  await playground.hurry();
  await expectCallToFire(["command", "--isolate-leader --pause"], "partitioned");
  await expectCallToFire(["play"], "campaigned");
  await expectCallToFire(["heal"], "healed");
  await expectCallToFire(["pause"], "paused");
  await expectCallToFire(["seek", 0], "moved");
  await expectCallToFire(["command", "--reset --seek=1s --crash=1"], "crashed");
});

test("setting the same example again reopens it, and play() works off screen", async ({ page }) => {
  const playground = await openCustomPage(
    page,
    `${SCRIPT}<div style="height: 5000px"></div>` +
      `<raft-playground example="split-vote&step=2" speed="1"></raft-playground>`,
  );

  await playground.ready();
  const step = async () => (await playground.snapshot()).example.step;
  await playground.call("play");
  await expect.poll(step).toBe(3);

  await playground.set("example", "split-vote&step=2");
  await expect.poll(step).toBe(2);
});

test("the page keeps scrolling at the end of a list", async ({ page }) => {
  const playground = await openArticle(page);
  await playground.set("show", "ring guide controls");
  await playground.host.locator(".story").hover();
  await expect
    .poll(async () => {
      await page.mouse.wheel(0, 400);
      return page.evaluate(() => scrollY);
    })
    .toBeGreaterThan(300);
});

test("a page can control an iframe that allows its origin", async ({ page, watch, baseURL }) => {
  watch.expects(/left the origin|is not allowed to control/);
  const { origin, port } = new URL(baseURL);
  // Start from a real page, because one that `page.route` serves may not embed another local origin.
  await page.goto("embed.html");
  await page.addScriptTag({ url: "frame.js", type: "module" });
  await page.locator("body").evaluate(
    (body, html) => (body.innerHTML = html),
    `
    <button commandfor="near" command="--crash=2">Crash</button>
    <iframe id="near" src="embed.html?seed=7"></iframe>
    <iframe id="allowed" src="http://localhost:${port}/embed.html?seed=7&origin=${origin}"></iframe>
    <iframe id="other" src="http://localhost:${port}/embed.html?seed=7"></iframe>`,
  );

  // A frame from the same origin obeys command buttons.
  await page.getByRole("button", { name: "Crash" }).click();
  await page
    .frameLocator("#near")
    .getByRole("button", { name: `S2, ${t("ring.crashed")}` })
    .waitFor();

  // A frame from another origin obeys only if its URL names the page's origin.
  const results = await page.evaluate(async () => {
    const { connect } = await import("./frame.js");
    const allowed = connect(document.querySelector("#allowed"));
    const other = connect(document.querySelector("#other"));
    const heard = new Promise((done) =>
      allowed.addEventListener("raft-change", ({ detail }) => detail.server === 3 && done(detail.kind)),
    );
    await allowed.crash(3);
    const failures = [allowed.crash(12), allowed.setAttribute("onclick", ""), other.ready].map((call) =>
      call.catch(String),
    );
    const event = await heard;
    const { role } = (await allowed.snapshot()).servers[2];
    const [badServer, badAttribute, badOrigin] = await Promise.all(failures);
    return { event, role, badServer, badAttribute, badOrigin };
  });
  expect(results).toEqual({
    event: "crashed",
    role: "crashed",
    badServer: expect.stringContaining("RangeError"),
    badAttribute: expect.stringContaining("not available in a frame"),
    badOrigin: expect.stringContaining(`add origin=${origin}`),
  });
});

test("a meta tag sets where the files are, and a missing file is named in the error", async ({ page, watch }) => {
  watch.expects(/404|net::ERR_ABORTED/);
  const lost = await openCustomPage(
    page,
    `<meta name="raft-playground" content="/nowhere">${SCRIPT}<raft-playground></raft-playground>`,
  );
  await expect(lost.host.getByRole("alert")).toContainText(
    /nowhere.*\.(js|wasm) could not be loaded.*copy all of the playground files/,
  );

  await page.unrouteAll();
  const found = await openCustomPage(
    page,
    `<meta name="raft-playground" content="/strict">${SCRIPT}<raft-playground></raft-playground>`,
  );

  await found.ready();
  expect(await found.call("shareUrl")).toMatch(/\/strict\/#v1\./);
  expect(watch.requests.filter((address) => /(?<!strict|nowhere)\/[\w-]+\.wasm$/.test(address))).toEqual([]);
});

test('`show="all"` in an article offers examples and includes the language when sharing', async ({ page }) => {
  const playground = await openCustomPage(
    page,
    `${SCRIPT}<div dir="rtl" lang="zh"><raft-playground show="all"></raft-playground></div>`,
  );

  await playground.ready();
  await expect(playground.clock()).toHaveCSS("direction", "ltr");
  await page.evaluate(() => (navigator.clipboard.writeText = async (text) => void (globalThis.copied = text)));
  await playground.button(zh("share.share")).click();
  await playground.host.getByRole("button", { name: zh("share.frame") }).click();
  await expect.poll(() => page.evaluate(() => globalThis.copied)).toContain("embed.html?lang=zh-CN#v1.");

  await playground.host.getByRole("button", { name: zh("share.element") }).click();
  await playground.host.getByRole("radio", { name: zh("clip.as_html") }).check();
  await expect(playground.host.getByLabel(zh("clip.code"))).toHaveValue(/lang="zh-CN"/);
  await page.keyboard.press("Escape");
  await playground.button(zh("examples.examples")).click();
  await playground.host.locator("#examples summary").last().click();
  await playground.host.locator("#examples [popovertargetaction=hide]:visible").first().click();
  await expect(playground.host.locator(".example")).toBeVisible();
});

test("the SVG export is vector-only with no clipped text, and a policy that blocks PNG is reported", async ({
  page,
  watch,
}) => {
  watch.expects(/img-src|failed: (blob|data):/);
  const headers = { "content-security-policy": "img-src 'self'" };
  const playground = await openCustomPage(
    page,
    `${SCRIPT}<raft-playground show="all" seed="7" at="520 ms" style="width: 800px"></raft-playground>`,
    headers,
  );

  await playground.ready();
  const counts = await playground.host.evaluate(async (element) => {
    const holder = document.body.appendChild(document.createElement("div"));
    holder.innerHTML = await element.toSVG();
    const area = holder.firstChild.getBoundingClientRect();
    const isOutside = ({ left, right, top, width }) =>
      width && (left < area.left || right > area.right || top < area.top);
    const words = [...holder.querySelectorAll("text")].filter((text) => isOutside(text.getBoundingClientRect()));
    return { clippedTexts: words.length, bitmaps: holder.querySelectorAll("image").length };
  });
  expect(counts).toEqual({ clippedTexts: 0, bitmaps: 0 });
  expect(timersIn(await playground.call("toSVG"))).toHaveLength(5);

  await playground.button(t("share.share")).click();
  await playground.host.getByRole("button", { name: t("share.png") }).click();
  await expect(playground.host.getByRole("alert")).toContainText(t("problems.no_png", "img-src data:"));
});
