// Keyboard use: every shortcut in the help, where it applies, and where it must not interfere.

import { ANY, containing, t, zh } from "../support/texts.mjs";
import { Playground, expect, test } from "./playground.mjs";

/** Presses Tab, starting after the header, until the given part has the focus. */
async function tabTo(page, playground, part) {
  await playground.button(t("controls.menu")).focus();
  for (let presses = 0; presses < 30; presses++) {
    await page.keyboard.press("Tab");
    if (await part.evaluate((element) => element.getRootNode().activeElement === element)) return;
  }
  throw new Error("the part was not focused after 30 presses of Tab");
}

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

/** Identifies the history up to the moment shown, so it changes with every event. */
const historyHash = async (playground) => (await playground.snapshot()).traceHash;

test("the ring is one tab stop with a visible focus, and arrow keys cycle through the servers @firefox", async ({
  page,
}) => {
  const playground = await Playground.openPaused(page);
  const halo = (server) => playground.shape(server).locator(".halo");
  await tabTo(page, playground, playground.shape(1));
  await expect(halo(1)).toHaveCSS("stroke-width", "3px");
  await expect(halo(2)).not.toHaveCSS("stroke-width", "3px");

  for (const [key, server] of [
    ["ArrowLeft", 5],
    ["ArrowUp", 4],
    ["ArrowRight", 5],
    ["ArrowDown", 1],
    ["ArrowDown", 2],
  ]) {
    await page.keyboard.press(key);
    await expect(playground.shape(server)).toBeFocused();
  }

  await page.keyboard.press("Tab");
  await expect(playground.writeButton()).toBeFocused();
  await expect(playground.writeButton()).toHaveCSS("outline-style", "solid");

  await page.keyboard.press("Shift+Tab");
  await expect(playground.shape(2)).toBeFocused();
});

test("Tab follows the reading order @firefox", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.button(t("controls.menu")).focus();
  const visited = [];
  for (let presses = 0; presses < 30 && !visited.includes("transport"); presses++) {
    await page.keyboard.press("Tab");
    const part = await playground.host.evaluate(({ shadowRoot }) => {
      const parts = ["ring", "actions", "tabs", "story", "logs", "transport"];
      return parts.find((part) => shadowRoot.activeElement?.closest(`.${part}`));
    });
    if (visited.at(-1) !== part) visited.push(part);
  }
  expect(visited).toEqual(["ring", "actions", "tabs", "story", "logs", "transport"]);
});

test("the keyboard alone crashes and restarts a server", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const leader = await playground.leader();
  await tabTo(page, playground, playground.shape(1));
  for (let server = 1; server < leader; server++) await page.keyboard.press("ArrowRight");
  await expect(playground.shape(leader)).toBeFocused();

  for (const [key, state] of [
    ["Enter", "crashed"],
    ["Enter", "follower"],
    ["x", "crashed"],
    [" ", "follower"],
  ]) {
    await page.keyboard.press(key);
    await expect(playground.label(leader)).toContainText(t(`ring.${state}`));
    await expect(playground.shape(leader)).toBeFocused();
    await expect(playground.shape(leader)).toHaveAccessibleName(containing(t(`ring.${state}`)));
  }
});

test("controls covered by the details take no keys, and regain the focus when the details close", async ({ page }) => {
  const playground = await Playground.openWithLeader(page, "index.html");
  await playground.host.getByRole("tab", { name: t("controls.what_happened") }).click();
  const leader = await playground.leader();
  const step = playground.host.locator(".story .ask").first();
  await step.focus();
  await page.keyboard.press("Enter");
  const details = playground.host.locator(".event-details");
  await expect(details).toBeFocused();
  await expect(step).toBeHidden();

  await press(page, "Tab");
  await expect(details.getByRole("button").first()).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(details).toHaveCount(0);
  await expect(step).toBeFocused();

  // Logs beside the details are not covered, and keep the focus.
  const entry = playground.entry(leader, 1);
  await entry.focus();
  await page.keyboard.press("Enter");
  await expect(playground.host.locator(".entry-details")).toBeVisible();
  await expect(entry).toBeFocused();
});

test("digits select a server, and letter keys act on it wherever the focus is", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  for (const server of [3, 1, 5]) {
    await page.keyboard.press(String(server));
    await expect(playground.shape(server)).toBeFocused();
    await expect.poll(async () => (await playground.snapshot()).selected).toBe(server);
  }
  // Selecting a server does not open its details, so the explanation stays visible.
  await expect(playground.host.locator(".details")).toHaveCount(0);

  await playground.slider().focus();
  await page.keyboard.press("x");
  await expect(playground.label(5)).toContainText(t("ring.crashed"));
});

test("Space toggles playback, and only presses a button that was focused with Tab @firefox", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const leader = await playground.leader();
  const expectSpaceToggles = async () => {
    for (const name of [t("controls.pause"), t("controls.play")]) {
      await page.keyboard.press(" ");
      await expect(playground.button(name)).toBeVisible();
    }
  };
  await expectSpaceToggles();

  // A click focuses a server. Space still toggles playback, and only Enter presses the server.
  await playground.shape(leader).click();
  await expect(playground.label(leader)).toContainText(t("ring.crashed"));
  await expectSpaceToggles();
  await expect(playground.label(leader)).toContainText(t("ring.crashed"));

  await page.keyboard.press("Enter");
  await expect(playground.label(leader)).toContainText(t("ring.follower"));

  // The same holds after a click on a button.
  await playground.writeButton().click();
  const write = await playground.writeButton().innerText();
  await expectSpaceToggles();
  await expect(playground.writeButton()).toHaveText(write);

  // Sliders and scroll areas leave Space alone too.
  await playground.slider().click();
  await expectSpaceToggles();
  await playground.host.getByRole("slider", { name: t("controls.speed") }).click();
  await expectSpaceToggles();

  await playground.slider().focus();
  await page.keyboard.press("ArrowLeft");
  await expectSpaceToggles();
  await playground.host.locator(".logs .scroller").focus();
  await expectSpaceToggles();

  // After Tab, Space presses the button instead.
  await tabTo(page, playground, playground.button(t("controls.next_event")));
  const before = await historyHash(playground);
  await page.keyboard.press(" ");
  await expect.poll(() => historyHash(playground)).not.toBe(before);
  await expect(playground.button(t("controls.play"))).toBeVisible();
});

test("after 1 T 3 T, K plays and Space crashes the focused server", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await press(page, "1", "t", "3", "t");
  for (const server of [1, 3]) await expect(playground.label(server)).toContainText(t("ring.candidate"));
  await press(page, "k", " ");
  await expect(playground.button(t("controls.pause"))).toBeVisible();
  await expect(playground.label(3)).toContainText(t("ring.crashed"));
});

test("period and comma step through events, as do Page Down and Page Up", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  for (const [forward, back] of [
    [".", ","],
    ["PageDown", "PageUp"],
  ]) {
    const hashes = [await historyHash(playground)];
    for (const _ of [1, 2]) {
      await page.keyboard.press(forward);
      await expect.poll(() => historyHash(playground)).not.toBe(hashes.at(-1));
      hashes.push(await historyHash(playground));
    }
    await page.keyboard.press(back);
    await expect.poll(() => historyHash(playground)).toBe(hashes[1]);
  }
});

test("on the full page, shortcuts work before any click and fire only once @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press(" ");
  await expect(playground.button(t("controls.pause"))).toBeVisible();

  await page.keyboard.press(" ");
  await expect(playground.button(t("controls.play"))).toBeVisible();

  // With a modifier, a shortcut does nothing.
  const snapshotBefore = await playground.snapshot();
  for (const modifier of ["Control", "Alt"]) await page.keyboard.press(`${modifier}+.`);
  expect(await playground.snapshot()).toEqual(snapshotBefore);

  // The focused element handles the key, and the page does not handle it again.
  await playground.button(t("controls.play")).focus();
  await page.keyboard.press(" ");
  await expect(playground.button(t("controls.pause"))).toBeVisible();

  // While the help is open, shortcuts do nothing, even if it has lost the focus.
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("?");
  await expect(playground.host.getByRole("dialog")).toBeVisible();

  await page.evaluate(() => document.activeElement.blur());
  const { lang } = await playground.snapshot();
  await page.keyboard.press("l");
  expect((await playground.snapshot()).lang).toBe(lang);
});

test("W writes, R reads, H heals, Ctrl+Z undoes, brackets change the speed, and L switches the language", async ({
  page,
}) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 1_000_000);
  const leader = await playground.leader();

  // W and R. Entry 1 is the leader's no-op, so the write becomes entry 2.
  await page.keyboard.press("w");
  await playground.call("seek", 1_020_000);
  await expect(playground.entry(leader, 2)).toContainText("x=1");

  await page.keyboard.press("r");
  await expect(playground.story().filter({ hasText: t("story.client_asked_to_read", ANY, ANY, "x") })).toHaveCount(1);

  // Ctrl+Z undoes a crash.
  await press(page, String(leader), "x");
  await expect(playground.label(leader)).toContainText(t("ring.crashed"));
  await page.keyboard.press("Control+z");
  await expect(playground.label(leader)).toContainText(t("ring.leader"));

  // H heals a cut link.
  await playground
    .button(t("cluster.link", ANY, ANY))
    .first()
    .press("Enter");
  const heal = playground.button(t("cluster.heal"));
  await expect(heal).not.toHaveAttribute("aria-disabled");

  await page.keyboard.press("h");
  await expect(heal).toBeHidden();
  expect((await playground.snapshot()).cut).toEqual([]);

  // The brackets. The text takes its factor in thousandths.
  const speed = playground.host.locator(".speed output");
  await page.keyboard.press("[");
  await expect(speed).toContainText(t("controls.paced_by", 500));

  await press(page, "]", "]");
  await expect(speed).toContainText(t("controls.paced_by", 2_500));

  // L, in either case.
  await page.keyboard.press("l");
  await expect(playground.button(zh("controls.play"))).toBeVisible();
  await page.keyboard.press("L");
  await expect(playground.button(t("controls.play"))).toBeVisible();
});

test("? opens the help, which lists the keys and restores the focus on closing @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.writeButton().focus();
  await page.keyboard.press("?");
  const help = playground.host.getByRole("dialog", { name: t("controls.help") });
  await expect(help).toBeVisible();
  const timeKeys = [`${t("help.space")}, K`, ".", ",", "[", "]"];
  const clusterKeys = ["1 – 9", "← → ↑ ↓", "X, Enter", "M", "T", "W", "R", "N", "B", "P", "H"];
  const pageKeys = ["Ctrl+Z, ⌘Z", "Esc", "F", "Page ↓", "Page ↑", "L", "?"];
  for (const key of [...timeKeys, ...clusterKeys, ...pageKeys]) {
    await expect(help.locator("kbd").getByText(key, { exact: true }).first()).toBeAttached();
  }

  // No key reaches the cluster behind the dialog.
  await press(page, "w", "l");
  await expect(help).toHaveAccessibleName(t("controls.help"));
  await expect(playground.writeButton()).toHaveText(t("controls.write", "x", 1));

  await page.keyboard.press("Escape");
  await expect(help).toBeHidden();
  await expect(playground.writeButton()).toBeFocused();
  await playground.fromMenu(t("controls.help"));
  await expect(help).toBeVisible();

  await help.getByRole("button", { name: t("controls.close") }).click();
  await expect(help).toBeHidden();
});

test("shortcuts are ignored with Ctrl, Alt or Cmd, except brackets typed with AltGr or Option", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.shape(1).focus();
  const snapshotBefore = await playground.snapshot();
  /** The keys that the page handles. Dispatched directly, because real presses would trigger browser shortcuts. */
  const handledKeys = (...modifiers) =>
    playground.shape(1).evaluate((shape, modifiers) => {
      const keys = [" ", "Enter", "x", ".", ",", "w", "r", "p", "h", "l", "f", "t", "?", "2", "ArrowRight", "[", "]"];
      const held = Object.fromEntries(modifiers.map((modifier) => [`${modifier}Key`, true]));
      return keys.filter((key) => {
        const event = new KeyboardEvent("keydown", { key, ...held, bubbles: true, composed: true, cancelable: true });
        // `dispatchEvent` returns false if a handler has called `preventDefault`.
        return !shape.dispatchEvent(event);
      });
    }, modifiers);
  expect(await handledKeys("ctrl")).toEqual([]);
  expect(await handledKeys("meta")).toEqual([]);
  // Some keyboards have brackets only with AltGr, which counts as Ctrl+Alt, or with Option.
  expect(await handledKeys("alt")).toEqual(["[", "]"]);
  expect(await handledKeys("ctrl", "alt")).toEqual(["[", "]"]);
  expect(await playground.snapshot()).toEqual(snapshotBefore);
  await expect(playground.shape(1)).toBeFocused();
  await expect(playground.host.getByRole("dialog")).toBeHidden();

  // Without a modifier, the same keys work.
  await page.keyboard.press("x");
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
});

test("Escape closes the details, and goes to the page if none are open", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const details = playground.host.locator(".details");
  await playground.label(2).click();
  await expect(details).toBeVisible();

  await page.evaluate(
    () => (document.onkeydown = ({ defaultPrevented }) => (globalThis.wasPrevented = defaultPrevented)),
  );
  await page.keyboard.press("Escape");
  await expect(details).toHaveCount(0);

  await playground.host.locator(".playground").press("Escape");
  expect(await page.evaluate(() => globalThis.wasPrevented)).toBe(false);
  await page.evaluate(() => (document.onkeydown = null));
});

test("the story is one tab stop, and arrow keys move between its lines", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=10");
  await playground.call("seek", 10_000_000);
  const lines = playground.story();
  await expect(lines.nth(5)).toBeAttached();
  await expect(playground.host.locator('.story li button:not([tabindex="-1"])')).toHaveCount(1);

  await lines.first().locator(".when").focus();
  for (let nth = 0; nth < 30; nth++) await page.keyboard.press("ArrowDown");
  await expect(lines.nth(30).locator(".when")).toBeFocused();
  await page.keyboard.press("ArrowRight");
  await expect(lines.nth(30).locator(".ask")).toBeFocused();

  await page.keyboard.press("ArrowUp");
  await expect(lines.nth(29).locator(".ask")).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(playground.host.locator(".story :focus")).toHaveCount(0);
});

test("arrow keys move through tabs and through menus opened by a shortcut", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const tab = (name) => playground.host.getByRole("tab", { name });
  await tabTo(page, playground, tab(t("controls.what_happened")));
  const bounds = await tab(t("controls.what_happened")).boundingBox();
  await page.keyboard.press("ArrowLeft");
  await expect(tab(t("controls.first_steps"))).toBeFocused();

  await page.keyboard.press(" ");
  await expect(tab(t("controls.first_steps"))).toHaveAttribute("aria-selected", "true");
  expect(await tab(t("controls.what_happened")).boundingBox(), "stays in place").toEqual(bounds);
  await page.keyboard.press("p");
  const presets = playground.host.locator("#partition button");
  await expect(presets.first()).toBeFocused();

  await page.keyboard.press("ArrowDown");
  await expect(presets.nth(1)).toBeFocused();
  await press(page, "ArrowUp", "ArrowUp");
  await expect(presets.last()).toBeFocused();

  await page.keyboard.press("Escape");
  await expect(playground.host.locator("#partition")).toBeHidden();
});

test("letter keys and undo work on a Russian layout", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const type = (event) => playground.shape(2).dispatchEvent("keydown", event);
  await playground.shape(2).focus();
  await type({ key: "ч", code: "KeyX" });
  await expect(playground.label(2)).toContainText(t("ring.crashed"));
  await type({ key: "я", code: "KeyZ", ctrlKey: true });
  await expect(playground.label(2)).not.toContainText(t("ring.crashed"));
});
