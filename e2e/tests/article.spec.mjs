// The element in an article: it fits, loads when the reader scrolls near it, and cleans up after itself.
//
// The article is `example.html`, with the elements `#first` and `#second`. A `Playground` wraps one element: `host` is
// its locator, `set` sets an attribute, and `call` calls a method.

import { readdirSync } from "node:fs";

import { pageFolder } from "../support/machine.mjs";
import { t } from "../support/texts.mjs";
import { elementHtml, openHost } from "./hosts.mjs";
import { expect, waitForFrames, Playground, test } from "./playground.mjs";

/** The example page with its first playground running. */
async function openFirst(page) {
  await page.goto("example.html");
  const first = new Playground(page.locator("#first"));
  await first.ready();
  return first;
}

/** Adds an element with these attributes to the end of the article, below an empty gap. */
async function addElement(page, attributes, { gapAbovePx = 0 } = {}) {
  await page.evaluate(
    ({ attributes, gapAbovePx }) => {
      const space = document.createElement("div");
      space.style.height = `${gapAbovePx}px`;
      const element = document.createElement("raft-playground");
      for (const [name, value] of Object.entries({ id: "added", ...attributes })) element.setAttribute(name, value);
      document.querySelector("main").append(space, element);
    },
    { attributes, gapAbovePx },
  );
  return new Playground(page.locator("#added"));
}

test("the element is at most 600 px high and shows Play, the ring and the headline", async ({ page }) => {
  await page.setViewportSize({ width: 760, height: 900 });
  await page.goto("example.html");
  const element = page.locator("#first");
  // Starting must not change the size that the element has reserved.
  const reserved = await element.boundingBox();
  const first = new Playground(element);
  await first.ready();
  const area = await element.boundingBox();
  expect(area).toEqual(reserved);
  expect(area.height).toBeLessThanOrEqual(600);

  for (const part of [
    first.button(t("controls.play")),
    first.shape(1),
    first.shape(3),
    first.writeButton(),
    first.host.locator(".headline"),
  ]) {
    const box = await part.boundingBox();
    expect(box.y).toBeGreaterThanOrEqual(area.y);
    expect(box.y + box.height).toBeLessThanOrEqual(area.y + area.height);
  }
});

test("`show` selects the visible parts, even at run time", async ({ page }) => {
  const first = await openFirst(page);
  const visibleParts = async () => {
    const parts = [
      ".picture",
      ".logs",
      ".headline",
      ".story",
      ".verdict",
      ".lane-names",
      ".play",
      ".buttons",
      "header",
    ];
    const seen = await Promise.all(parts.map((part) => first.host.locator(part).isVisible()));
    return parts.filter((_, index) => seen[index]);
  };
  expect(await visibleParts()).toEqual([".picture", ".headline", ".buttons"]);

  for (const [show, parts] of [
    ["ring guide controls", [".picture", ".story", ".play"]],
    ["ring logs", [".picture", ".logs"]],
    ["guide guarantees time", [".story", ".verdict", ".lane-names", ".play"]],
    ["logs", [".logs"]],
    ["all", [".picture", ".story", ".verdict", ".play", "header"]],
  ]) {
    await first.set("show", show);
    await expect.poll(visibleParts).toEqual(parts);
  }
  await first.host.evaluate((element) => element.removeAttribute("show"));
  await expect.poll(visibleParts).toEqual([".picture", ".headline", ".buttons"]);
});

test("the example is already open when `ready` resolves", async ({ page }) => {
  await page.goto("example.html");
  const added = await addElement(page, { example: "split-vote&step=2" });
  await added.ready();
  await expect(added.host.locator(".caption > .now")).toContainText(/two votes/i);
  await expect(added.host.locator(".buttons")).toContainText(t("examples.step_in_short", 2, 3));
});

test("an off-screen element loads only when the reader scrolls near it or a script awaits `ready`", async ({
  page,
}) => {
  await openFirst(page);
  const far = await addElement(page, { seed: "7" }, { gapAbovePx: 9_000 });
  await waitForFrames(page, 30);
  await expect(far.host.locator(".playground")).toHaveCount(0);

  await far.host.scrollIntoViewIfNeeded();
  await expect(far.host.locator(".playground")).toBeVisible();

  // Awaiting `ready` loads an element without any scrolling.
  const serverCount = await page.evaluate(async () => {
    const element = document.createElement("raft-playground");
    document
      .querySelector("main")
      .append(Object.assign(document.createElement("div"), { style: "height: 9000px" }), element);
    await element.ready;
    return element.snapshot().servers.length;
  });
  expect(serverCount).toBe(5);
});

/** The DOM counters once garbage collection has settled; timers and idle callbacks delay some of it. */
async function settledCounters(page, devTools) {
  // Collect until the number of nodes has not fallen for five rounds in a row.
  let last = { nodes: Infinity };
  let quietRounds = 0;
  while (quietRounds < 5) {
    await waitForFrames(page, 12);
    await devTools.send("HeapProfiler.collectGarbage");
    const current = await devTools.send("Memory.getDOMCounters");
    quietRounds = current.nodes < last.nodes ? 0 : quietRounds + 1;
    last = current;
  }
  return last;
}

/** Starts and removes 25 elements. Returns the counts of DOM nodes and listeners, and the program's memory in bytes. */
async function churnElements(page, devTools) {
  await page.evaluate(async () => {
    for (let nth = 0; nth < 25; nth++) {
      const element = document.createElement("raft-playground");
      element.seed = String(nth);
      document.querySelector("main").prepend(element);
      await element.ready;
      // Pause first, so that the last change to the element's text comes from the animation code, not from a render.
      await element.command("--pause");
      element.remove();
      await new Promise((resolve) => setTimeout(resolve));
    }
  });

  const { nodes, jsEventListeners } = await settledCounters(page, devTools);
  return { nodes, jsEventListeners, memory: await programMemory(page) };
}

function programMemory(page) {
  const bindings = readdirSync(pageFolder).find((name) => name.startsWith("bindings-"));
  // Initializing the bindings again returns the exports of the WebAssembly instance that is already running.
  return page.evaluate(async (name) => {
    const { default: initialize } = await import(`./${name}`);
    const wasm = await initialize();
    return wasm.memory.buffer.byteLength;
  }, bindings);
}

test("endless resets keep the memory flat, but undo still leads to what the reader has clicked", async ({ page }) => {
  const [playground] = await openHost(page, `${elementHtml('id="demo"')}<a href="#demo--crash=3">Crash S3</a>`);
  const crashed = async () =>
    (await playground.snapshot()).servers.filter(({ role }) => role === "crashed").map(({ id }) => id);
  await page.getByRole("link", { name: "Crash S3" }).click();
  await expect.poll(crashed).toEqual([3]);

  const repeat = () =>
    playground.host.evaluate(async (element) => {
      for (let round = 0; round < 100; round++) {
        element.reset();
        element.crash(1);
        await element.command("--crash=2 --pause");
      }
    });
  await repeat();
  const before = await programMemory(page);
  await repeat();
  expect(await programMemory(page)).toBeLessThan(before + 500_000);

  await playground.shape(5).focus();
  for (let presses = 0; presses < 60 && !(await crashed()).includes(3); presses++) {
    await page.keyboard.press("Control+z");
  }
  expect(await crashed()).toEqual([3]);
});

test("removed elements do not leak", async ({ page }) => {
  test.slow();
  await openFirst(page);
  const devTools = await page.context().newCDPSession(page);
  await new Playground(page.locator("#second")).ready();
  const start = await settledCounters(page, devTools);

  // The first round is a warm-up, in which memory may still grow.
  await churnElements(page, devTools);
  const before = await churnElements(page, devTools);
  const after = await churnElements(page, devTools);

  expect(after.nodes - start.nodes, "only an empty mount point is kept").toBeLessThan(20);
  expect(after.nodes).toBeLessThanOrEqual(before.nodes);
  expect(after.jsEventListeners).toBeLessThanOrEqual(before.jsEventListeners);
  expect(after.memory).toBe(before.memory);
});

test("a removed element resumes where it was when it is reinserted", async ({ page }) => {
  const first = await openFirst(page);
  await first.call("seek", 1_000_000);
  await first.call("write", "x", "kept");
  await first.call("seek", 1_500_000);
  const shown = await first.snapshot();
  const { removed, reinserted } = await first.host.evaluate(async (element) => {
    const parent = element.parentElement;
    element.remove();
    // Wait until the element has freed its playground.
    while (element.shadowRoot.querySelector(".playground")) await new Promise(requestAnimationFrame);
    const removed = element.snapshot();
    // A call on a removed element is queued until it is reinserted.
    element.seek(1_600_000);
    parent.prepend(element);
    await element.ready;
    return { removed, reinserted: element.snapshot() };
  });
  expect(removed).toEqual(shown);
  expect(reinserted.nowUs).toBe(1_600_000);
  expect(reinserted.servers.map(({ log }) => log.length)).toEqual(shown.servers.map(({ log }) => log.length));
});

test("properties set before the script loads apply, and clearing one restores its default", async ({ page, watch }) => {
  // The page below also misspells the attribute `nodes` as `node`, which must cause a warning.
  watch.expects(/Did you mean/);
  const warnings = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  await page.route("**/article.html", (route) =>
    route.fulfill({
      contentType: "text/html",
      body: `<!doctype html><main></main>
        <script>
          const early = Object.assign(document.createElement('raft-playground'), { id: 'added', nodes: 3, seed: 7 });
          early.setAttribute('node', '5');
          document.querySelector('main').append(early);
        </script>
        <script type="module" src="raft-playground.js"></script>`,
    }),
  );
  await page.goto("article.html");
  const added = new Playground(page.locator("#added"));
  await added.ready();
  expect((await added.snapshot()).servers).toHaveLength(3);
  expect((await added.snapshot()).seed).toBe("7");
  expect(warnings.join()).toContain('Did you mean "nodes"?');

  await added.host.evaluate((element) => {
    element.speed = 50;
    element.nodes = undefined;
    element.speed = null;
  });
  expect((await added.snapshot()).servers).toHaveLength(5);
  expect((await added.snapshot()).slowdown).toBe(25);
});

test("a failed download is reported once, and tried again in a new place @firefox", async ({ page, watch }) => {
  watch.expects(/ERR_FAILED|failed: |Loading failed|NS_ERROR/);
  const scripts = /\/(bindings-\w+|folder)\.js/;
  await page.route(scripts, (route) => route.abort());
  await page.goto("example.html");
  const host = page.locator("#added");
  const errorCount = await page.evaluate(async () => {
    const element = Object.assign(document.createElement("raft-playground"), { id: "added" });
    let errorCount = 0;
    element.addEventListener("raft-error", () => {
      errorCount++;
      // Reading `ready` asks the element to start. That must not cause a loop of retries and errors.
      element.ready.catch(() => {});
    });
    document.querySelector("main").append(element);
    await element.ready.catch(() => {});
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
    return errorCount;
  });
  expect(errorCount).toBe(1);
  await expect(host.getByRole("alert")).toContainText(t("loading.not_loaded"));

  // Once the network works, moving the element makes it try again.
  await page.unroute(scripts);
  await host.evaluate((element) => document.querySelector("main").prepend(element));
  await new Playground(host).ready();
  await expect(host.getByRole("alert")).toHaveCount(0);
  await expect(host.locator(".playground")).toBeVisible();
});

test("it follows the theme of the page", async ({ page }) => {
  const first = await openFirst(page);
  const scheme = first.host.locator(".playground");
  await expect(scheme).toHaveCSS("color-scheme", "light");
  await page.evaluate(() => {
    document.documentElement.style.background = "#111";
    document.documentElement.dataset.theme = "dark";
  });
  await expect(scheme).toHaveCSS("color-scheme", "dark");

  await first.set("theme", "light");
  await expect(scheme).toHaveCSS("color-scheme", "light");
});

test("Tab skips over the element, and Enter moves the focus into it", async ({ page }) => {
  const first = await openFirst(page);
  await new Playground(page.locator("#second")).ready();
  await page.evaluate(() => {
    for (const where of ["beforebegin", "afterend"]) {
      document.querySelector("#first").insertAdjacentHTML(where, `<a href="#" id="${where}">link</a>`);
    }
  });
  const focusedId = () => page.evaluate(() => document.activeElement.id);

  // The whole element is one tab stop between the two links.
  await page.locator("#beforebegin").focus();
  await page.keyboard.press("Tab");
  expect(await focusedId()).toBe("first");

  await page.keyboard.press("Tab");
  expect(await focusedId()).toBe("afterend");

  // Enter focuses a button inside it.
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(first.host.locator(":focus")).toHaveRole("button");

  // From there, Tab stays inside the element.
  await page.keyboard.press("Tab");
  expect(await focusedId()).toBe("first");
});

test("methods partition, heal, step, reset, and export a link and an SVG", async ({ page }) => {
  const first = await openFirst(page);
  const beginning = await first.snapshot();
  await first.call("seek", 1_000_000);

  // The Heal button is visible only while links are cut.
  await first.call("partition", [
    [1, 2],
    [3, 4, 5],
  ]);
  await expect(first.button(t("cluster.heal"))).toBeVisible();
  await first.call("heal");
  await expect(first.button(t("cluster.heal"))).toBeHidden();

  // A step advances the time.
  const { nowUs } = await first.snapshot();
  await first.call("step");
  await expect.poll(async () => (await first.snapshot()).nowUs).toBeGreaterThan(nowUs);

  // Export this moment.
  const [link, picture] = await first.host.evaluate(async (element) => [element.shareUrl(), await element.toSVG()]);
  expect(picture).toMatch(/^<svg .*S1.*<\/svg>$/s);

  // A reset goes back to the beginning, and the link restores the exported moment.
  await first.call("reset");
  expect((await first.snapshot()).servers).toEqual(beginning.servers);
  await first.set("state", link);
  await expect.poll(async () => (await first.snapshot()).nowUs).toBeGreaterThan(nowUs);
});

test("a `readonly` element does not let the reader change the cluster", async ({ page }) => {
  const first = await openFirst(page);
  await first.host.evaluate((element) => (element.readOnly = true));
  await expect(first.writeButton()).toBeHidden();
  await first.call("seek", 1_000_000);
  const { servers } = await first.snapshot();
  await first.shape(1).click();
  expect((await first.snapshot()).servers).toEqual(servers);
});

test("a `readonly` element with all parts shown does not let the reader start a new cluster", async ({ page }) => {
  await openFirst(page);
  const whole = await addElement(page, { seed: "7", show: "all", readonly: "" });
  await whole.ready();

  // Try both ways to start a new cluster: another number of servers, and the menu item.
  await whole.chooseServers(7);
  await whole.button(t("cluster.settings")).click();
  await whole.button(t("controls.more")).click();
  await whole.host.getByRole("button", { name: t("controls.new_cluster") }).click();
  const { seed, servers } = await whole.snapshot();
  expect(seed).toBe("7");
  expect(servers).toHaveLength(5);
});

test("an iframe takes its options from the URL and reports its height, even when sandboxed @firefox", async ({
  page,
}) => {
  await page.goto("example.html");
  const height = await page.evaluate(async () => {
    const frame = document.createElement("iframe");
    frame.sandbox = "allow-scripts";
    // `onclick` is not an option, so it must not be copied to the element.
    frame.src = "embed.html?nodes=3&show=ring&onclick=alert(1)";
    frame.width = "720";
    const reportedHeight = new Promise((resolve) =>
      addEventListener("message", ({ data }) => data.raftPlayground && resolve(data.raftPlayground.height)),
    );
    document.querySelector("main").prepend(frame);
    return reportedHeight;
  });
  expect(height).toBeGreaterThan(300);
  const framed = new Playground(page.frameLocator("iframe").locator("raft-playground"));
  await expect(framed.shapes()).toHaveCount(3);
  await expect(framed.host).not.toHaveAttribute("onclick");
});
