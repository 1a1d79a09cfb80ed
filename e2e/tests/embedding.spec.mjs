// Two playgrounds in one page: each has its own cluster, and neither interferes with the other or with the page.
//
// `set` sets an attribute of the element, and `call` calls one of its methods. Times are in microseconds.

import { holdRequests } from "../support/network.mjs";
import { containing, t, zh } from "../support/texts.mjs";
import { ALL_SERVERS, Playground, expect, isolated, test, waitForFrames } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";

/** The example page with both playgrounds loaded, showing all parts, and paused. */
async function openBoth(page, address = "example.html") {
  await page.goto(address);
  const both = ["first", "second"].map((id) => new Playground(page.locator(`#${id}`)));
  for (const playground of both) {
    await playground.ready();
    await playground.set("show", "all");
  }
  return both;
}

/** Opens the Logs tab: in an article, the logs have no panel of their own. */
const showLogs = (playground) => playground.host.getByRole("tab", { name: t("controls.logs") }).click();

const nowUs = async (playground) => (await playground.snapshot()).nowUs;

/** Sets an attribute, and resolves to the message of the error event that follows. Runs in the page. */
function setAndAwaitError(element, { name, value }) {
  return new Promise((resolve) => {
    element.addEventListener("raft-error", ({ detail }) => resolve(detail.message));
    element.setAttribute(name, value);
  });
}

/** What a reader sees of a playground. */
const visibleText = (playground) => playground.host.locator(".playground").innerText();

test("fallback content stays until the elements have loaded", async ({ page }) => {
  const release = await holdRequests(page, "**/*.wasm");
  await page.goto("example.html", { waitUntil: "domcontentloaded" });
  const fallbacks = page.locator(".fallback");
  await expect(fallbacks).toHaveCount(2);
  for (const fallback of await fallbacks.all()) await expect(fallback).toBeVisible();
  const early = await page.locator("#first").evaluate((element) => {
    try {
      return element.snapshot();
    } catch (error) {
      return error.message;
    }
  });
  expect(early).toContain("wait for its `ready` promise");

  release();
  await expect(page.locator(".playground")).toHaveCount(2);
  for (const fallback of await fallbacks.all()) await expect(fallback).toBeHidden();
});

test("every method throws until the first frame is drawn", async ({ page }) => {
  await page.goto("example.html");
  const early = await page.evaluate(async () => {
    const element = document.createElement("raft-playground");
    const answer = new Promise((resolve) => {
      // At this point the program has just started and has not drawn anything.
      new MutationObserver(() => {
        try {
          resolve(element.snapshot());
        } catch (error) {
          resolve(error.message);
        }
      }).observe(element.shadowRoot, { childList: true, subtree: true });
    });

    element.loading = "eager";
    document.querySelector("main").append(element);
    return answer;
  });
  expect(early).toContain("wait for its `ready` promise");
});

test("without JavaScript the page shows its fallback content", async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false, baseURL });
  const page = await context.newPage();
  await page.goto("example.html");
  for (const fallback of await page.locator(".fallback").all()) await expect(fallback).toBeVisible();

  await page.goto("index.html");
  await expect(page.locator("img.first-picture")).toBeVisible();
  await expect(page.locator("noscript p:lang(en)")).toBeVisible();
  await expect(page.locator("noscript p:lang(zh)")).toBeVisible();
  await context.close();
});

isolated("elements share one WebAssembly module and start paused", async ({ page, watch }) => {
  const both = await openBoth(page);
  expect(watch.requests.filter((address) => address.endsWith(".wasm"))).toHaveLength(1);
  for (const playground of both) {
    await expect(playground.button(t("controls.play"))).toBeVisible();
    expect((await playground.snapshot()).playing).toBe(false);
  }
});

test("a crash in one element does not affect the other", async ({ page }) => {
  const [first, second] = await openBoth(page);
  for (const playground of [first, second]) await playground.call("seek", 1_000_000);
  // The panels beside the ring are updated one at a time, so wait until the text has stopped changing.
  await expect(second.host.locator(".story .when").first()).toBeVisible();
  await expect(async () => {
    const before = await visibleText(second);
    await waitForFrames(page, 20);
    expect(await visibleText(second)).toBe(before);
  }).toPass();
  const snapshotBefore = await second.snapshot();
  const textBefore = await visibleText(second);

  // In the first element, write a value, crash the leader and wait for the next one.
  await first.hurry();
  await first.button(t("controls.play")).click();
  const leader = await first.leader();
  await first.writeButton().click();
  await showLogs(first);
  await expect(first.state(leader)).toHaveText("x=1");

  await first.shape(leader).click();
  await expect(first.label(leader)).toContainText(t("ring.crashed"));
  await first.leader(/* except */ leader);

  expect(await second.snapshot()).toEqual(snapshotBefore);
  expect(await visibleText(second)).toBe(textBefore);
});

test("both run at once, each at its own speed", async ({ page }) => {
  const [first, second] = await openBoth(page);
  // The attribute is a slowdown, so the second element runs five times as fast as the first.
  await first.set("speed", "10");
  await second.set("speed", "2");

  // Keep both visible: an off-screen element does not run.
  await page.setViewportSize({ width: 1000, height: 4000 });
  const [firstStartUs, secondStartUs] = await Promise.all([nowUs(first), nowUs(second)]);
  for (const playground of [first, second]) await playground.call("play");
  await expect.poll(async () => (await nowUs(second)) - secondStartUs).toBeGreaterThan(200_000);

  for (const playground of [first, second]) await playground.call("pause");
  const firstElapsedUs = (await nowUs(first)) - firstStartUs;
  const secondElapsedUs = (await nowUs(second)) - secondStartUs;
  expect(firstElapsedUs).toBeGreaterThan(0);
  expect(secondElapsedUs / firstElapsedUs).toBeGreaterThan(2);
});

test("keys pressed in one element do not affect the other, reach the page or scroll it @firefox", async ({ page }) => {
  const [first, second] = await openBoth(page);
  for (const playground of [first, second]) await playground.call("seek", 1_000_000);
  const snapshotBefore = await second.snapshot();
  await page.evaluate(() => {
    globalThis.reached = [];
    document.addEventListener("keydown", ({ key }) => globalThis.reached.push(key));
  });

  // Press shortcuts while a server has the focus.
  await first.shape(3).focus();
  const scrollAtServer = await page.evaluate(() => scrollY);
  const keys = [" ", " ", "Enter", "x", "ArrowDown", "ArrowUp", "4", "w", ".", ",", "[", "]", "l", "l"];
  for (const key of keys) await page.keyboard.press(key);

  // On the time slider, press keys that would normally scroll. Focusing the slider may itself scroll down to it.
  await first.slider().focus();
  const scrollAtSlider = await page.evaluate(() => scrollY);
  for (const key of ["ArrowLeft", "PageDown", "Home", "End", "ArrowUp"]) await page.keyboard.press(key);
  expect(await page.evaluate(() => scrollY)).toBe(scrollAtSlider);
  expect(scrollAtSlider).toBeGreaterThanOrEqual(scrollAtServer);
  expect(await page.evaluate(() => globalThis.reached)).toEqual([]);
  expect(await second.snapshot()).toEqual(snapshotBefore);
});

test("keys pressed outside the elements go to the page", async ({ page }) => {
  const [first, second] = await openBoth(page);
  for (const playground of [first, second]) await playground.call("seek", 1_000_000);
  const snapshotBefore = [await first.snapshot(), await second.snapshot()];
  await page.evaluate(() => {
    globalThis.reached = [];
    document.addEventListener("keydown", (event) => globalThis.reached.push([event.key, event.defaultPrevented]));
  });
  const keys = [" ", "Enter", "x", "1", "w", ".", "[", "l", "?"];
  for (const key of keys) await page.keyboard.press(key);
  expect(await page.evaluate(() => globalThis.reached)).toEqual(keys.map((key) => [key, false]));
  expect([await first.snapshot(), await second.snapshot()]).toEqual(snapshotBefore);
});

test("elements neither use nor change the URL and language of the page", async ({ page }) => {
  const [first] = await openBoth(page, "example.html?seed=5");
  expect((await first.snapshot()).seed).toBe("1");
  await first.button(t("controls.other_language")).click();
  await expect(first.button(zh("controls.play"))).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.lang)).toBe("en");
  expect(new URL(page.url()).search).toBe("?seed=5");
});

test("attribute changes take effect at run time", async ({ page }) => {
  const [first, second] = await openBoth(page);
  await first.set("lang", "zh-SG");
  await expect(first.button(zh("controls.play"))).toBeVisible();
  await first.set("lang", "en");
  await expect(first.button(t("controls.play"))).toBeVisible();

  // A slowdown of 0.5 is twice as fast as real time. The text takes that factor in thousandths.
  await first.set("speed", "0.5");
  await expect(first.host.locator(".speed output")).toContainText(t("controls.faster", 2_000));

  // Given the second element's seed, the first plays the same history.
  expect((await first.snapshot()).seed).toBe("1");
  expect((await second.snapshot()).seed).toBe("20140619");
  await first.set("seed", "20140619");
  for (const playground of [first, second]) await playground.call("seek", 2_000_000);
  expect((await first.snapshot()).traceHash).toBe((await second.snapshot()).traceHash);

  await first.set("nodes", "9");
  await expect(first.shapes()).toHaveCount(9);
  await first.set("writes-per-second", "500");
  await first.call("seek", 2_000_000);
  expect((await first.snapshot()).messages.length).toBeGreaterThan(20);

  await first.set("theme", "dark");
  await expect(first.host.locator(".playground")).toHaveCSS("color-scheme", "dark");
  await first.set("theme", "light");
  await expect(first.host.locator(".playground")).toHaveCSS("color-scheme", "light");
});

test("invalid attributes show an error, and the element still runs", async ({ page }) => {
  await openBoth(page);
  const errorMessage = await page.evaluate(async () => {
    const element = document.createElement("raft-playground");
    for (const [name, value] of Object.entries({
      id: "third",
      seed: "seven",
      speed: "0",
      nodes: "10",
      "writes-per-second": "-1",
      theme: "pink",
      show: "rings",
      lang: "xx",
    })) {
      element.setAttribute(name, value);
    }
    const errorMessage = new Promise((resolve) =>
      element.addEventListener("raft-error", ({ detail }) => resolve(detail.message)),
    );
    document.querySelector("main").append(element);
    await element.ready;
    return errorMessage;
  });
  const third = new Playground(page.locator("#third"));
  const message = third.host.getByRole("alert");
  for (const expectedError of [
    t("problems.bad_seed", "seven"),
    t("problems.bad_speed", "0"),
    t("problems.bad_nodes", "10", 9),
    t("problems.bad_writes", "-1", 1000),
    t("problems.bad_theme", "pink"),
    t("problems.bad_part", "rings"),
  ]) {
    await expect(message).toContainText(expectedError);
    expect(errorMessage).toContain(expectedError);
  }

  // The cluster still elects a leader.
  await third.call("seek", 2_000_000);
  await third.leader();
});

test("setting an invalid attribute at run time shows an error and changes nothing", async ({ page }) => {
  const [first, second] = await openBoth(page);
  await first.call("seek", 1_000_000);
  const snapshotBefore = await first.snapshot();
  for (const [name, value, expectedError] of [
    ["seed", "-3", t("problems.bad_seed", "-3")],
    ["speed", "fast", t("problems.bad_speed", "fast")],
    ["nodes", "0", t("problems.bad_nodes", "0", 9)],
    ["writes-per-second", "2.5", t("problems.bad_writes", "2.5", 1000)],
    ["theme", "pink", t("problems.bad_theme", "pink")],
    ["show", "rings", t("problems.bad_part", "rings")],
  ]) {
    const errorMessage = await first.host.evaluate(setAndAwaitError, { name, value });
    expect(errorMessage).toContain(expectedError);
    await expect(first.host.getByRole("alert")).toContainText(expectedError);
    expect(await first.snapshot(), name).toEqual(snapshotBefore);
    await expect(second.host.getByRole("alert")).toBeHidden();
  }
});

test("an element keeps its history when it is moved in the page", async ({ page }) => {
  const [first] = await openBoth(page);
  await first.call("seek", 1_000_000);
  await first.call("write", "x", "kept");
  await first.call("seek", 1_500_000);
  const snapshotBefore = await first.snapshot();
  await first.host.evaluate((element) => document.querySelector("main").append(element));
  expect(await first.snapshot()).toEqual(snapshotBefore);

  await showLogs(first);
  for (const server of ALL_SERVERS) await expect(first.state(server)).toHaveText("x=kept");
  await first.button(t("controls.play")).click();
  await expect.poll(() => nowUs(first)).toBeGreaterThan(snapshotBefore.nowUs);
});

test("methods have the same effect as the controls", async ({ page }) => {
  const [first] = await openBoth(page);
  await first.call("seek", 1_000_000);
  const leader = await first.leader();
  await first.call("write", "color", "blue");

  // The request takes a while to reach the leader.
  await first.call("seek", 1_020_000);
  await showLogs(first);
  await expect(first.entry(leader, 2)).toContainText("color=blue");

  await first.call("crash", leader);
  await expect(first.label(leader)).toContainText(t("ring.crashed"));
  await first.call("restart", leader);
  await expect(first.shape(leader)).toHaveAccessibleName(containing(t("ring.follower")));

  await first.call("play");
  await expect(first.button(t("controls.pause"))).toBeVisible();
  await first.call("pause");
  await expect(first.button(t("controls.play"))).toBeVisible();

  // Restarting a running server does nothing.
  const snapshotBefore = await first.snapshot();
  await first.call("restart", leader);
  expect(await first.snapshot()).toEqual(snapshotBefore);
});

test("write() returns whether there is a leader", async ({ page }) => {
  const [first] = await openBoth(page);
  expect(await first.call("write", "x", "1")).toBe(false);
  await first.call("seek", 1_000_000);
  expect(await first.call("write", "x", "1")).toBe(true);
  await first.call("crash", await first.leader());
  expect(await first.call("write", "x", "1")).toBe(false);
});

/** Calls a method, and returns the name of the error that it throws. Runs in the page. */
function errorNameOf(element, { method, args }) {
  try {
    element[method](...args);
    return "nothing";
  } catch (error) {
    return error.name;
  }
}

test("methods throw on invalid arguments and change nothing", async ({ page }) => {
  const [first] = await openBoth(page);
  await first.call("seek", 1_000_000);
  const snapshotBefore = await first.snapshot();
  const calls = [
    { method: "crash", args: [1.5], throws: "TypeError" },
    { method: "crash", args: ["2"], throws: "TypeError" },
    { method: "restart", args: [], throws: "TypeError" },
    { method: "crash", args: [0], throws: "RangeError" },
    { method: "restart", args: [6], throws: "RangeError" },
    { method: "seek", args: [NaN], throws: "RangeError" },
    { method: "seek", args: [-1], throws: "RangeError" },
    { method: "seek", args: ["1"], throws: "TypeError" },
    { method: "write", args: [], throws: "TypeError" },
    { method: "write", args: ["x", 1], throws: "TypeError" },
    { method: "write", args: ["", "1"], throws: "RangeError" },
    // A key and a value that are one character too long.
    { method: "write", args: ["x".repeat(65), "1"], throws: "RangeError" },
    { method: "write", args: ["x", "1".repeat(257)], throws: "RangeError" },
  ];

  for (const { method, args, throws } of calls) {
    expect(await first.host.evaluate(errorNameOf, { method, args }), `${method}(${args})`).toBe(throws);
  }
  expect(await first.snapshot()).toEqual(snapshotBefore);
});

isolated("focus and traces work in a browser without checkVisibility and URL.canParse", async ({ page }) => {
  await page.addInitScript(() => {
    delete Element.prototype.checkVisibility;
    delete URL.canParse;
  });
  await page.route("**/7.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
  const playground = await Playground.open(page, "example.html");
  const { host } = playground;
  await playground.set("trace", "7.jsonl");
  await expect(host.locator(".broken")).toContainText(t("trace.voted_twice", "S3", 1));

  await host.locator(".playground").press("Enter");
  await expect(host.locator(".playground :focus")).toHaveCount(1);
});
