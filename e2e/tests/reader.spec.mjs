// A reader whose browser prefers Chinese and dark mode: the page starts with both.

import { t, zh } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

test.use({
  locale: "zh-CN",
  colorScheme: "dark",
  prefs: { "intl.accept_languages": "zh-CN", "layout.css.prefers-color-scheme.content-override": 0 },
});

test("the page uses the language and color scheme of the browser @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7");
  await expect(page.locator("html")).toHaveAttribute("lang", /^zh/);
  await expect(playground.button(zh("controls.play"))).toBeVisible();
  await playground.button(zh("controls.menu")).click();
  await expect(playground.button(zh("controls.light_theme"))).toBeVisible();
  await expect(playground.host.locator(".playground")).toHaveCSS("background-color", "rgb(18, 20, 25)");
});

test("an embed uses the language of its page", async ({ page }) => {
  const playground = await Playground.openPaused(page, "example.html");
  await expect(playground.button(t("controls.play"))).toBeVisible();
});
