// Figures in other people's documentation: their layout, a reader's click, posters, printing and the code from Share.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { pageFolder } from '../machine.mjs';
import { t } from '../texts.mjs';
import { expect, isolated as test, Playground } from './playground.mjs';

const SCRIPT = `title: A member never starts
servers: 3
names: infra1, infra2, infra3, infra4
layers: -timers

at 0 ms: time out infra1
+200 ms: say: S1 leads.
+10 ms: add voter infra4; crash infra4
+200 ms:
    say: \`member add\` raises the majority to three, although the new member never starts and cannot vote.
    note on infra4: never started
`;
const POSTER = '<img src="figure.svg" alt="infra1 leads.">';

/** Serves an article with a 680-pixel column, the script and its poster. Returns the first figure. */
async function article(page, body) {
  const source = test.info().outputPath('figure.raft');
  writeFileSync(source, SCRIPT);
  await page.route('**/figure.raft', (route) => route.fulfill({ body: SCRIPT }));
  await page.route('**/figure.svg', (route) =>
    route.fulfill({ contentType: 'image/svg+xml', body: execFileSync(process.execPath, [join(pageFolder, 'cli.mjs'), 'render', source]) }));
  const head = '<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="icon.svg"><script type="module" src="raft-playground.js"></script>';
  await page.route('**/docs.html', (route) => route.fulfill({ contentType: 'text/html', body: `${head}<body style="max-width: 680px">${body}` }));
  await page.goto('docs.html', { waitUntil: 'commit' });
  return new Playground(page.locator('raft-playground').first());
}

async function started(page, body) {
  const figure = await article(page, body);
  await expect(figure.host.locator('.figure-row')).toBeVisible();
  await figure.ready();
  return figure;
}

const heightOf = async ({ host }) => (await host.boundingBox()).height;
const caption = ({ host }) => host.locator('.caption > .now');

test('a file gives a figure with its names, notes and code, at one height', async ({ page }) => {
  const figure = await started(page, '<raft-playground src="figure.raft"></raft-playground>');
  await expect(caption(figure)).toHaveText('infra1 leads.');
  await expect(figure.host.locator('.buttons button')).toHaveText([t('examples.back'), t('examples.next')]);
  const height = await heightOf(figure);
  expect(height).toBeLessThan(400);
  await figure.button(t('examples.next')).click();
  await expect(caption(figure).locator('code')).toHaveText('member add');
  await expect(figure.host.getByText('never started')).toBeVisible();
  expect(await heightOf(figure)).toBe(height);

  await figure.set('names', 'east, west');
  await figure.host.evaluate((element) => (element.step = 1));
  await expect(caption(figure)).toHaveText('east leads.');
  await figure.call('command', '--do=crash east --crash=west --pause');
  await expect.poll(async () => (await figure.snapshot()).story.join()).toMatch(/west crashed.*east crashed/);
  await figure.call('step');
  await figure.set('names', 'east, East');
  await expect(figure.host.getByRole('alert')).toContainText(t('mistakes.repeated_name', 'East'));
});

for (const attributes of ['src="figure.raft"', 'src="figure.raft" show="ring"', 'nodes="3" at="1 s"']) {
  test(`a click plays on, and one button starts over: ${attributes}`, async ({ page }) => {
    const figure = await started(page, `<raft-playground ${attributes} speed="5"></raft-playground>`);
    const [before, height] = [await figure.snapshot(), await heightOf(figure)];
    await expect(figure.host.getByText(t('examples.click_to_crash'))).toBeVisible();
    await figure.shape(before.leader).click();
    await expect(figure.host.locator('.headline, .news')).toContainText('won a majority');
    expect(await heightOf(figure)).toBe(height);
    await figure.button(t('examples.start_over')).click();
    await expect.poll(() => figure.snapshot()).toMatchObject({ nowUs: before.nowUs, playing: false });
    await expect(figure.button(t('examples.start_over'))).toBeHidden();
  });
}

test('a method, reduced motion and the reader’s own Pause keep time still', async ({ page }) => {
  const figure = await started(page, '<raft-playground seed="7" at="1 s"></raft-playground>');
  const staysPaused = async (server) => {
    await expect.poll(async () => (await figure.snapshot()).servers[server - 1].role).toBe('crashed');
    expect((await figure.snapshot()).playing).toBe(false);
  };
  await figure.call('crash', 1);
  await staysPaused(1);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await figure.shape(2).click();
  await staysPaused(2);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await figure.button(t('controls.play')).click();
  await figure.button(t('controls.pause')).click();
  await figure.shape(3).click();
  await staysPaused(3);
});

test('the live figure takes the place of its poster, and is as tall without one', async ({ page }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  const figure = await article(page, `<raft-playground src="figure.raft">${POSTER}</raft-playground><raft-playground src="figure.raft"></raft-playground>`);
  await expect(figure.host.locator('.with-poster')).toBeVisible();
  const [poster, reserved] = [await page.locator('img').boundingBox(), await figure.host.boundingBox()];
  release();
  await expect(caption(figure)).toBeVisible();
  await expect(page.locator('img')).toBeHidden();
  expect(await figure.host.boundingBox()).toEqual(reserved);
  await expect.poll(() => heightOf({ host: page.locator('raft-playground').last() })).toBe(poster.height);
});

test('the poster stays if the script cannot be opened', async ({ page }) => {
  await article(page, `<raft-playground src="https://example.invalid/a.raft">${POSTER}</raft-playground><raft-playground scenario="nonsense">${POSTER}</raft-playground>`);
  await expect(page.getByRole('alert')).toContainText([/another site/, /line 1/]);
  for (const poster of await page.locator('img').all()) await expect(poster).toBeVisible();
  await expect(page.locator('.ring:visible')).toHaveCount(0);
});

test('figures that were never scrolled to are printed with their captions', async ({ page }) => {
  const figures = ['src="figure.raft" step="2"', 'example="split-vote"', 'nodes="3"'].map((attributes) => `<raft-playground ${attributes}></raft-playground>`);
  await article(page, `<div style="height: 9000px"></div>${figures.join('')}`);
  await expect.poll(async () => {
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    return page.locator('.sheet > svg > title').allTextContents();
  }).toEqual([/^member add raises/, /Who wins\?/, /is now the leader/].map((words) => expect.stringMatching(words)));
  await expect(page.locator('.mount')).toHaveCount(0);
});

test('an iframe opens a file at a step', async ({ page }) => {
  await article(page, '<iframe src="embed.html?src=figure.raft&step=2" width="680" height="400"></iframe>');
  await expect(page.frameLocator('iframe').locator('.caption > .now')).toContainText('member add');
});

test('Share gives readable code that opens at the first caption', async ({ page }) => {
  const figure = await Playground.open(page);
  await figure.set('scenario', SCRIPT);
  await expect(figure.host.locator('.said')).toContainText('infra1 leads.');
  await figure.button(t('share.share')).click();
  await figure.host.getByRole('button', { name: t('share.element') }).click();
  const field = figure.host.getByLabel(t('clip.code'));
  await expect(field).toHaveValue(/names: infra1[^]*<p>infra1 leads\. <a href=/);
  const code = await field.inputValue();
  const [download] = await Promise.all([page.waitForEvent('download'), figure.button(t('clip.save_poster')).click()]);
  expect(await field.inputValue()).toContain(`<img src="${download.suggestedFilename()}" width="680"`);
  const pasted = await started(page, code);
  await expect(caption(pasted)).toHaveText('infra1 leads.');
  expect((await pasted.snapshot()).playing).toBe(false);
});
