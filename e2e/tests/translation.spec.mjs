// The browser's translation: text stays translated and current, and the program keeps running.
//
// A fake translator turns text into capitals. The first tests take a translated playground and an untouched one through
// the same steps, and compare their texts after each step.

import { t } from "../support/texts.mjs";
import { elementHtml, openHost } from "./hosts.mjs";
import { expect, isolated } from "./playground.mjs";
import { keepTranslating, TRANSLATORS } from "./translators.mjs";

const STEPS = {
  "a crash": (playground) => playground.call("command", "--crash-leader --pause"),
  "the next term": (playground) => playground.call("seek", 1_500_000),
  "a write": (playground) => playground.call("command", "--write=x=1 --pause --seek=1.7s"),
  "the rules": ({ host }) => host.getByRole("tab").last().dispatchEvent("click"),
  "pointing at a rule": ({ host }) => host.locator(".clause:not(.lit)").first().dispatchEvent("pointerover"),
  "pointing at a lit rule": ({ host }) => host.locator(".clause.lit").first().dispatchEvent("pointerover"),
  "a server's details": (playground) => playground.label(2).dispatchEvent("click"),
  rewinding: (playground) => playground.call("seek", 100_000),
  "an example": (playground) => playground.call("command", "--example=split-vote&step=2 --pause"),
  "its next caption": (playground) => playground.set("step", "3"),
};

for (const kind of TRANSLATORS) {
  isolated(`with a ${kind} translator, every text says what the original says`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 1600 });
    const both = await openHost(page, elementHtml('show="all"').repeat(2));
    const [original, translated] = both;
    await translated.host.evaluate(keepTranslating, kind);
    // Make every render look slow, so that Yew (the UI framework) yields midway and the translator runs in between.
    await page.evaluate(() => {
      let ms = Date.now();
      Date.now = () => (ms += 5);
    });
    for (const [name, step] of Object.entries(STEPS)) {
      for (const playground of both) await step(playground);
      await expect(async () => {
        const [originalText, translatedText] = await Promise.all(
          both.map(({ host }) => host.locator(".body").textContent()),
        );
        expect(translatedText.toUpperCase(), name).toBe(originalText.toUpperCase());
      }).toPass({ timeout: 15_000 });
    }
    const caption = await original.host.locator(".example [aria-live]").textContent();
    await expect(translated.host.locator(".example [aria-live]")).toHaveText(caption.toUpperCase());
  });
}

isolated("playback leaves unchanged translations alone, and the clock runs", async ({ page }) => {
  const [playground] = await openHost(page, elementHtml('show="all"'));
  await playground.host.evaluate(keepTranslating, "replacing");
  // The translator puts its text in a `<font>`. That very element must survive the renders during playback.
  const title = await playground.host.locator("header .title > font").evaluateHandle((font) => font);
  await playground.call("play");
  await expect.poll(() => playground.seconds()).toBeGreaterThan(0.62);
  expect(await title.evaluate(({ isConnected }) => isConnected)).toBe(true);
});

isolated("showing the original again brings the text back", async ({ page }) => {
  const [playground] = await openHost(page, elementHtml('show="all"'));
  const heading = playground.host.locator("header .title");
  await heading.evaluate(({ firstChild: text }) => {
    const font = Object.assign(document.createElement("font"), { textContent: "Spielplatz" });
    text.replaceWith(font);
    globalThis.showOriginal = () => font.replaceWith(text);
  });
  await playground.call("seek", 100_000);
  await expect.poll(() => playground.seconds()).toBe(0.1);
  await expect(heading).toHaveText("Spielplatz");
  await page.evaluate(() => globalThis.showOriginal());
  await expect(heading).toHaveText(t("controls.title"));
});
