// Lessons and homework. Where the two keys lead, and what a link has, `crates/raft-playground/src/lesson/tests.rs` tests.

import { readFile } from 'node:fs/promises';

import { Playground, expect, isolated as test, smallestLetter } from './playground.mjs';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const shown = async (playground) => (await playground.snapshot()).traceHash;

async function copy(page, playground, name) {
  await playground.button(name).click();
  await expect(playground.host.getByText('Copied.').first()).toBeAttached();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function reload(page, playground) {
  await page.reload();
  await playground.ready();
}

test('a lesson is prepared, opened by its link, and held with two keys over a reload @chromium', async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const [lesson, root] = ['.lesson', '.playground'].map((part) => playground.host.locator(part));
  await playground.call('seek', 1_000_000);
  await playground.shape(2).click();
  const prepared = await shown(playground);
  await reload(page, playground);
  await expect.poll(() => shown(playground), 'the prepared cluster').toBe(prepared);

  await playground.button('Lesson').click();
  await playground.button('Keep this moment').click();
  await expect(playground.host.getByLabel('Title of moment 1')).toBeFocused();
  // These letters are shortcuts elsewhere.
  await page.keyboard.type('x w f 宕机');
  await page.evaluate(() => (location.hash = '#example=partition&step=2'));
  await expect(playground.host.locator('.example')).toBeVisible();
  await playground.button('Keep this moment').click();
  await playground.host.getByLabel('Note on moment 2').fill('Who can commit?');
  await playground.button('Move up').last().click();
  const link = await copy(page, playground, 'Copy the link');
  await playground.button('Remove').first().click();

  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('about:blank');
  await page.goto(link);
  await expect(lesson).toContainText(/1\/2.*Who can commit\?/);
  await page.keyboard.press('f');
  await expect(root).toHaveClass(/\blecture\b/);
  for (const menu of ['Examples', 'Rules', 'Partition', 'Lesson']) {
    await playground.button(menu).click();
    await expect(playground.host.locator(':popover-open')).toBeInViewport({ ratio: 0.99 });
    expect(await playground.host.evaluate(smallestLetter), menu).toBeGreaterThanOrEqual(0.0179);
  }
  await playground.button('Lesson').click();
  await playground.button('More').click();
  await playground.host.locator('[popovertarget=signs]').click();
  expect(await playground.host.evaluate(smallestLetter), 'legend').toBeGreaterThanOrEqual(0.0179);
  await expect(playground.host.locator('.lesson-menu ol > li'), 'the link has left the own lesson alone').toHaveCount(1);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(lesson).toContainText('2/2x w f 宕机', { timeout: 100 });
  }).toPass({ intervals: [0] });
  expect(await shown(playground)).toBe(prepared);

  await page.keyboard.press('d');
  const { x, y, width, height } = await playground.shape(3).boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await page.keyboard.press('d');
  expect(await shown(playground), 'the pointer changes nothing').toBe(prepared);
  await page.keyboard.press(',');
  await playground.shape(3).click();
  const asked = await shown(playground);
  await reload(page, playground);
  await expect(root).toHaveClass(/\blecture\b/);
  await expect(playground.button('Back to the lesson')).toBeVisible();
  await expect(lesson.locator('.ticked')).toHaveCount(1);
  expect(await shown(playground)).toBe(asked);
  // Also from the slider, which has a use of its own for this key.
  await playground.slider().focus();
  await page.keyboard.press('PageDown');
  await expect.poll(() => shown(playground)).toBe(prepared);
});

test('homework keeps its task in a frame and in what is handed in; a picture fills a slide @chromium', async ({ page, context }) => {
  const playground = await Playground.openPaused(page);
  await playground.call('seek', 1_000_000);
  await playground.button('Lesson').click();
  await playground.button('Keep this moment').click();
  await playground.host.getByLabel('Note on moment 1').fill('让 S3 当选。');
  const { hash } = new URL(await copy(page, playground, 'Copy as homework'));
  await page.evaluate((hash) => (location.hash = hash.slice(0, -5)), hash);
  await expect(playground.host.getByRole('alert')).toContainText('cut off or damaged');

  await page.goto(`embed.html${hash}`);
  await expect(playground.host.getByRole('region', { name: 'Task' })).toContainText('让 S3 当选。');
  await playground.shape(2).click();
  const work = await shown(playground);
  const [full] = await Promise.all([context.waitForEvent('page'), playground.host.locator('.full').click()]);
  const handedIn = new Playground(full.locator('raft-playground'));
  await expect(handedIn.host.getByRole('region', { name: 'Task' })).toContainText('让 S3 当选。');
  expect(await shown(handedIn)).toBe(work);

  await handedIn.button('Share').click();
  const [picture] = await Promise.all([full.waitForEvent('download'), handedIn.host.getByRole('button', { name: /Save as PNG/ }).click()]);
  const png = await readFile(await picture.path());
  expect(png.readUInt32BE(16) / png.readUInt32BE(20)).toBeCloseTo(16 / 9);
});
