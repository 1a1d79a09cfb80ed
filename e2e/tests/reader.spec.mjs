// A reader whose browser prefers Chinese and dark mode: the page starts with both.

import { expect, isolated as test, Playground } from './playground.mjs';

test.use({
  locale: 'zh-CN',
  colorScheme: 'dark',
  prefs: { 'intl.accept_languages': 'zh-CN', 'layout.css.prefers-color-scheme.content-override': 0 },
});

test('the page uses the language and colour scheme of the browser @firefox', async ({ page }) => {
  const playground = await Playground.openPaused(page, 'index.html?seed=7');
  await expect(page.locator('html')).toHaveAttribute('lang', /^zh/);
  await expect(playground.button('播放')).toBeVisible();
  await playground.button('菜单').click();
  await expect(playground.button('浅色主题')).toBeVisible();
  await expect(playground.host.locator('.playground')).toHaveCSS('background-color', 'rgb(18, 20, 25)');
});

test('an embed uses the language of its page', async ({ page }) => {
  const playground = await Playground.openPaused(page, 'example.html');
  await expect(playground.button('Play')).toBeVisible();
});
