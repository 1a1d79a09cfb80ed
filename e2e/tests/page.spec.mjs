// The full page: the first minute, the URL, and startup failures.
//
// The "first steps" are the lesson under Start here. Its instructions appear after the user's first action, such as a
// write.

import { holdRequests } from "../support/network.mjs";
import { ANY, t, zh } from "../support/texts.mjs";
import { expect, isolated, measurable, Playground, test } from "./playground.mjs";

/** 2^64 - 1. */
const SEED_MAX = "18446744073709551615";

test("without a majority, the first steps say how to restart a server", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.host.getByRole("tab", { name: t("controls.first_steps") }).click();
  const step = playground.host.locator(".first-steps .instruction button");
  for (const server of [1, 2, 3]) await playground.shape(server).click();
  await expect(step).toHaveText(t("first_steps.restart", 1));

  await step.click();
  await expect(step).not.toHaveText(t("first_steps.restart", ANY));
  const { servers } = await playground.snapshot();
  expect(servers.filter(({ role }) => role === "crashed")).toHaveLength(2);
});

test("the way back to an example stays visible below a panel", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html#example=partition&step=2");
  await playground.shape(4).click();
  await playground.host.locator(".tabs .verdict").click();
  await expect(playground.host.locator(".panel")).toBeVisible();
  await playground.button(t("examples.back_to_example")).click();
  await expect(playground.host.locator(".example")).toContainText("which entry will stay");
});

test("without a leader, the first steps do not offer to crash one", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 100_000);
  await playground.writeButton().click();
  await playground.host.getByRole("tab", { name: t("controls.first_steps") }).click();
  const step = playground.host.locator(".first-steps .instruction button");
  await expect(step).toHaveText(t("first_steps.play_for_leader"));
  await playground.hurry();
  await step.click();
  await expect(step).toHaveText(t("first_steps.crash_leader", ANY));
  await step.click();
  await expect(playground.host.locator(".first-steps")).toContainText(t("first_steps.replaced", ANY, ANY));
});

test("the instruction and the link to the tutorial are visible on a small phone", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.writeButton().click();
  for (const lang of measurable(["en", "zh-CN"])) {
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", lang);
    for (const [width, height] of [
      [320, 568],
      [360, 640],
      [390, 844],
    ]) {
      await page.setViewportSize({ width, height });
      await playground.host.getByRole("tab").first().click();
      // Before and after the first election.
      for (const us of [100_000, 1_000_000]) {
        await playground.call("seek", us);
        const steps = playground.host.locator(".first-steps :is(.instruction, a)");
        await expect(steps).toHaveCount(2);
        for (const step of await steps.all()) {
          await expect(step, `${width} x ${height}, ${lang}`).toBeInViewport({ ratio: 0.99 });
        }
      }
    }
  }
});

isolated("a still picture holds the place of the ring until the program runs", async ({ page }) => {
  for (const [width, height] of [
    [1280, 800],
    [1280, 720],
    [768, 1024],
    [390, 844],
    [320, 568],
  ]) {
    await page.setViewportSize({ width, height });
    const release = await holdRequests(page, "**/*.wasm");
    await page.goto("index.html?seed=7", { waitUntil: "domcontentloaded" });
    const picture = page.locator("img.first-picture");
    const pictureBox = await picture.boundingBox();
    await expect(page.locator(".playground")).toHaveCount(0);

    release();
    const ringBox = await page.locator(".ring").boundingBox();
    for (const side of ["x", "y", "width", "height"]) {
      expect(Math.abs(pictureBox[side] - ringBox[side]), `${side} at ${width} x ${height}`).toBeLessThan(3);
    }
    await expect(picture).toBeHidden();
    await page.unroute("**/*.wasm");
  }
});

isolated("a failed load shows an error, keeps the still picture and fires an event", async ({ page, watch }) => {
  watch.expects(/_bg\.wasm|[Ww]eb[Aa]ssembly|404/);
  await page.addInitScript(() => {
    globalThis.firstError = new Promise((resolve) =>
      addEventListener("raft-error", (event) => resolve(event.detail.message)),
    );
  });
  await page.route("**/*.wasm", (route) =>
    route.fulfill({ status: 404, contentType: "text/plain", body: "not found" }),
  );
  await page.goto("");
  await expect(page.getByRole("alert")).toContainText(t("loading.not_loaded"));
  await expect(page.locator("img.first-picture")).toBeVisible();
  expect(await page.evaluate(() => globalThis.firstError)).toContain(t("loading.not_loaded"));
  const readyError = page.locator("raft-playground").evaluate((element) => element.ready.catch((error) => error.name));
  expect(await readyError).toBe("Error");
  await expect(page.locator(".loading")).toBeHidden();

  await page.unroute("**/*.wasm");
  // The file is available now, so a retry succeeds.
  await page.getByRole("button", { name: t("loading.try_again") }).click();
  await expect(page.locator(".ring")).toBeVisible();
});

isolated("everything works under a strict policy @firefox", async ({ page, watch }) => {
  // The policy blocks the worker, which logs an error. The page draws on the main thread instead.
  watch.expects(/trusted-types/);
  const response = await page.goto("strict/index.html?seed=7");
  expect(response.headers()["content-security-policy"]).toContain("default-src 'none'");

  const playground = new Playground(page.locator("raft-playground"));
  await playground.ready();
  await playground.hurry();
  const leader = await playground.leader();
  await playground.writeButton().click();
  await expect(playground.state(leader)).toHaveText("x=1");

  await playground.shape(leader).click();
  await expect(playground.label(leader)).toContainText(t("ring.crashed"));
  // The canvas has been drawn on: some pixel is nearly opaque (255).
  await expect.poll(async () => Math.max(...(await playground.canvasThumbnail()))).toBeGreaterThan(200);

  // The stylesheet has loaded too: without it, the details would not cover the guide.
  await playground.label(leader).click();
  await expect(playground.host.locator(".details")).toHaveCSS("z-index", "1");
});

isolated("with options but no seed in the URL, each visit gets a new seed", async ({ page }) => {
  const seeds = new Set();
  for (let visit = 0; visit < 3; visit++) {
    await page.goto("index.html?nodes=3");
    const playground = new Playground(page.locator("raft-playground"));
    await playground.ready();
    seeds.add((await playground.snapshot()).seed);
  }
  expect(seeds.size).toBe(3);
});

test("the same seed gives the same history", async ({ page }) => {
  const hashes = new Set();
  for (let visit = 0; visit < 2; visit++) {
    const playground = await Playground.openPaused(page, `index.html?seed=${SEED_MAX}`);
    await playground.call("seek", 3_000_000);
    const { seed, traceHash } = await playground.snapshot();
    expect(seed).toBe(SEED_MAX);
    hashes.add(traceHash);
  }
  expect(hashes.size).toBe(1);
});

test("starting a new cluster takes two clicks and can be undone", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 2_000_000);
  const before = await playground.snapshot();
  await playground.button(t("controls.more")).click();
  await playground.host.getByRole("button", { name: t("controls.new_cluster") }).click();
  await expect(playground.story()).toHaveCount(1);
  const { seed } = await playground.snapshot();
  // `openPaused` started with seed 7.
  expect(seed).not.toBe("7");
  await expect.poll(() => new URL(page.url()).searchParams.get("seed")).toBe(seed);

  await playground.host.locator(".undo").click();
  await expect.poll(async () => (await playground.snapshot()).traceHash).toBe(before.traceHash);
  await expect.poll(() => new URL(page.url()).searchParams.get("seed")).toBe("7");
});

test("an invalid seed shows a clear error, and a cluster still runs", async ({ page }) => {
  const message = page.getByRole("alert");
  let playground;
  for (const seed of ["-1", "18446744073709551616", "1.5", "+7", "abc"]) {
    playground = await Playground.open(page, `index.html?seed=${encodeURIComponent(seed)}`);
    await expect(message).toContainText(t("problems.bad_seed", seed));
  }
  const { seed: fallbackSeed } = await playground.snapshot();
  await expect(message).toContainText(t("problems.other_seed", fallbackSeed));

  // The last error follows a change of language.
  await playground.button(t("controls.other_language")).click();
  await expect(message).toContainText(zh("problems.bad_seed", "abc"));
  await expect(message).toContainText(zh("problems.other_seed", fallbackSeed));
  await playground.call("seek", 2_000_000);
  expect((await playground.snapshot()).leader).toBeTruthy();

  // A new cluster clears the error.
  await playground.button(zh("controls.more")).click();
  await playground.host.getByRole("button", { name: zh("controls.new_cluster") }).click();
  await expect(message).toBeHidden();
});

test("an empty seed is ignored", async ({ page }) => {
  const playground = await Playground.open(page, "index.html?seed=");
  await expect(page.getByRole("alert")).toBeHidden();
  expect((await playground.snapshot()).seed).not.toBe("0");
});

test("cluster options are stored in the URL and survive a reload", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&nodes=3&writes-per-second=100");
  await expect(playground.shapes()).toHaveCount(3);
  await playground.call("seek", 2_000_000);
  expect((await playground.snapshot()).servers[0].log.length).toBeGreaterThan(100);

  // Change two options in the settings: the number of servers and the first switch.
  await playground.chooseServers(7);
  await expect(playground.shapes()).toHaveCount(7);
  await playground.openSettings("raft");
  await playground.host.locator("#settings").getByRole("switch").first().click();
  const optionsIn = (address) => Object.fromEntries(new URL(address).searchParams);
  await expect.poll(() => optionsIn(page.url())).toMatchObject({ nodes: "7" });

  // Opening the resulting URL restores both.
  const address = page.url();
  const reloaded = await Playground.openPaused(page, `index.html${new URL(address).search}`);
  await expect(reloaded.shapes()).toHaveCount(7);

  await reloaded.openSettings("raft");
  await expect(reloaded.host.locator("#settings").getByRole("switch").first()).toHaveAttribute("aria-checked", "true");
});

isolated("the chosen language and theme survive a reload", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.button(t("controls.other_language")).click();
  await playground.fromMenu(zh("controls.dark_theme"));
  await page.reload();
  await playground.ready();
  await expect(playground.button(zh("controls.other_language"))).toBeVisible();
  await expect(playground.host.locator(".playground")).toHaveAttribute("data-theme", "dark");
});

test("a workload fills the state machines without shifting the layout", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=20");
  const parts = playground.host.locator(".picture, .story, .logs, .logs tbody tr > .who, .transport");
  const boxes = () => parts.evaluateAll((parts) => parts.map((part) => JSON.stringify(part.getBoundingClientRect())));
  const before = await boxes();
  await playground.call("seek", 4_000_000);
  // The workload writes eight keys: three are shown, and the other five are counted.
  await expect(playground.state(1).locator(".pair")).toHaveCount(3);
  await expect(playground.state(1)).toContainText("+5");
  expect(await boxes()).toEqual(before);
});
