// Scenario scripts that are slow or huge. While a slow script is simulated, in slices, the page stays responsive,
// shows the progress and offers to cancel. A huge script is refused.

import { deflateRawSync } from "node:zlib";

import { t } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

const SLOW_SCRIPT = `title: Nine servers for an hour
servers: 9
workload: 16 clients every 10 ms, 8 keys

at 0 ms: time out S1
at 3600 s: expect somebody leads`;

/** The link to a custom example. */
const link = (script) => `#example=s1.${deflateRawSync(script).toString("base64url")}`;

test("a long script keeps the page responsive and can be cancelled", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  // A fast machine would reach the script's limit before the clicks below. So once the progress is shown, the messages
  // that start the next slice are held back.
  await playground.host.evaluate(({ shadowRoot }) => {
    const { postMessage } = MessagePort.prototype;
    MessagePort.prototype.postMessage = function (message) {
      if (shadowRoot.querySelector(".reading")) globalThis.resume = () => postMessage.call(this, message);
      else postMessage.call(this, message);
    };
  });
  await page.evaluate((hash) => (location.hash = hash), link(SLOW_SCRIPT));
  const progress = playground.host.locator(".reading");
  // The script is at line 6, at any second of 3600.
  await expect(progress).toContainText(t("examples.playing", 6, /\d+/, 3600));

  // The page's original cluster can still be played.
  const { nowUs } = await playground.snapshot();
  await playground.button(t("controls.play")).click();
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThan(nowUs);

  // After cancelling, the original five servers stay, even when the held-back message arrives.
  await progress.getByRole("button", { name: t("examples.cancel") }).click();
  await expect(progress).toHaveCount(0);
  await page.evaluate(() => globalThis.resume());
  await expect(page).not.toHaveURL(/#/);
  expect((await playground.snapshot()).servers).toHaveLength(5);
});

test("a pasted scenario beyond a limit is refused", async ({ page }) => {
  const { host } = await Playground.openPaused(page);
  for (const [bytes, message] of [
    [200_000, t("mistakes.value_too_long", 100)],
    [20_000_000, t("loading.too_large", 2)],
  ]) {
    await page.evaluate((length) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", `title: Large\nthen: write x=${"v".repeat(length)}`);
      dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }, bytes);
    await expect(host.locator(".problem, .editor .status", { hasText: message })).toBeVisible();
  }
});
