// The article “Raft, understood in 30 minutes”: every figure, every word that acts, and every exercise, right and wrong.

import AxeBuilder from '@axe-core/playwright';

import { expect, isolated, Playground } from './playground.mjs';

// With some of the points that the words have to lead to.
const ARTICLES = {
  'learn.html': {
    play: 'Play',
    points: ['S3 leads term 2', 'Two votes each', 'All five have applied', 'A leader lacks x=1', 'S1 cannot commit', 'has met a higher term',
      'is now a new entry', 'C2 gets no answer', 'Four members', 'S1, S2 and S4', 'Now x=1 is committed', 'S3 erased', 'stepped down by itself'],
  },
  'learn.zh.html': { play: '播放', points: ['第二阶段', '各得两票', 'S1 提交不了', 'x=1 这才提交', 'S1 主动退位'] },
};
// The place of the right choice, as the explanation below it says.
const RIGHT = { break: 1, timers: 3, tie: 2, write: 1, safe: 2, split: 1, read: 1, join: 1, old: 1, deaf: 2 };

async function openArticle(page, file) {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(file);
  await page.evaluate(() => document.addEventListener('raft-error', ({ detail }) => console.error(detail.message)));
  // The test sets the speed.
  await page.locator('[command], [data-run]').evaluateAll((all) => {
    for (const attribute of all.flatMap((part) => [...part.attributes])) attribute.value = attribute.value.replace(/ ?--speed=\d+/g, '');
  });
  await page.addStyleTag({ content: ':root { scroll-behavior: auto !important }' });
}

/** Comes near a figure, and makes it fast. */
async function figure(page, id) {
  const playground = new Playground(page.locator(`#${id}`));
  await playground.host.scrollIntoViewIfNeeded();
  await playground.ready();
  await playground.set('speed', '0.1');
  return Object.assign(playground, { scene: page.locator('.scene').filter({ has: playground.host }) });
}

for (const [file, words] of Object.entries(ARTICLES)) {
  isolated(`${file}: each guess is judged by its cluster, and all words act @chromium`, async ({ page }) => {
    isolated.slow();
    await openArticle(page, file);
    await expect(page.locator('[data-run]')).toHaveCount(Object.keys(RIGHT).length);
    const ids = await page.locator('figure:has(figcaption) > raft-playground').evaluateAll((all) => all.map(({ id }) => id));
    const said = [];
    for (const id of ids) {
      const { host, scene } = await figure(page, id);
      const [sentence, exercise] = [scene.locator('figcaption output'), scene.locator('[data-run]')];
      // In the order of reading: what the explanation offers follows the guess.
      const act = async (part) => {
        for (const word of await part.locator('[commandfor]').all()) {
          await host.evaluate((element, command) => element.command(command), await word.getAttribute('command'));
          const name = `${id}: ${await word.textContent()}`;
          await expect(sentence, name).toHaveText(/^[^{}]{8,}$/);
          said.push(await sentence.textContent());
          const { nowUs, playing } = await host.evaluate((element) => element.snapshot());
          if (!playing && id !== 'break') expect(nowUs, `${name} ends soon`).toBeLessThan(1_500_000);
        }
      };
      await act(scene.locator('.text'));
      if (!(id in RIGHT)) continue;
      const choices = exercise.locator('> button');
      for (const [place, verdict] of [[RIGHT[id] ? 0 : 1, 'wrong'], [RIGHT[id], 'right']]) {
        await choices.nth(place).click();
        await expect(exercise, id).toHaveAttribute('data-verdict', verdict);
        await expect(choices.nth(RIGHT[id]), id).toHaveClass('true');
      }
      await expect(exercise.locator('details p').first()).toBeVisible();
      await act(exercise.locator('details'));
    }
    for (const point of words.points) expect(said.join('\n')).toContain(point);
    await page.reload();
    await expect(page.locator('nav .tick')).toHaveCount(10);
  });

  isolated(`${file}: the other exercises count only when their goal is met @chromium`, async ({ page }) => {
    await openArticle(page, file);
    const together = await page.locator('[data-goal] button').getAttribute('command');
    const ways = {
      next: ['--do=crash S3 --until=somebody leads', '--do=crash S1'],
      links: ['--do=heal S1 <-> S2 --do=heal S3 <-> S4 --until=c1 waits for 2 s', '--do=heal S1 <-> S2, S3'],
      gone: ['--write=x=1 --until=everybody has x=1', '--do=isolate S1 --write=x=1 --until=two servers lead --heal'],
      all: [`${together} --until=the leader is past term 1`, `--crash-leader --switch-off=one-vote-per-term ${together}`],
    };
    for (const [id, [wrong, right]] of Object.entries(ways)) {
      const playground = await figure(page, id);
      const exercise = playground.scene.locator('.exercise');
      await playground.call('command', wrong);
      await expect(exercise, id).not.toHaveAttribute('data-verdict');
      await playground.call('command', `--reset ${right} --pause`);
      await playground.button(words.play).click();
      await expect(exercise, id).toHaveAttribute('data-verdict', 'solved');
    }
    const experiment = page.locator('raft-experiment[name=downtime]');
    for (const [timeout, verdict] of [[150, 'not-yet'], [50, 'solved']]) {
      await experiment.evaluate((element, timeout) => {
        for (const [name, value] of [['crashes', 50], ['timeout-min', timeout], ['timeout-max', 2 * timeout]]) element.setAttribute(name, value);
        return element.run();
      }, timeout);
      await expect(page.locator('[data-event=raft-result]')).toHaveAttribute('data-verdict', verdict);
    }
    await page.locator('raft-experiment[name=throughput]').scrollIntoViewIfNeeded();
    await expect(page.locator('raft-experiment[name=throughput] .chart')).toBeVisible();
  });
}

isolated('words act on a figure, its sentence follows, and figures out of sight rest', async ({ page, watch }) => {
  await openArticle(page, 'learn.html');
  const { scene } = await figure(page, 'break');
  await expect(scene.locator('figcaption')).toContainText('S1 leads. 5 of 5 servers are running, and x is 7.');
  await scene.getByRole('button', { name: 'Crash the leader' }).first().click();
  await scene.getByRole('button', { name: 'write x=8' }).click();
  await expect(scene.locator('figcaption')).toContainText(/S[2-5] leads. 4 of 5 servers are running, and x is 8./);
  await expect(page.locator('#deaf .playground')).toHaveCount(0);
  expect(watch.requests.join()).not.toMatch(/experiments?[\w-]*\.wasm/);
  await figure(page, 'deaf');
  await expect.poll(() => page.locator('#break').evaluate((element) => element.snapshot().waiting)).toBe(true);
});

isolated('a later command or a click ends one that waits, and a mistake is named @chromium', async ({ page, watch }) => {
  watch.expects(/crsh/);
  await openArticle(page, 'learn.html');
  const playground = await figure(page, 'break');
  const ended = await playground.host.evaluate(async (element) => {
    const waiting = element.command('--until=S2 is down --write=y=1').catch(({ name }) => name);
    await new Promise((played) => element.addEventListener('raft-change', played));
    await element.command('--crash=2 --until=S2 is down for 1 s');
    return [await waiting, await element.holds('somebody logged y=1')];
  });
  expect(ended).toEqual(['AbortError', false]);
  await playground.set('speed', '1000');
  await playground.scene.locator('[data-run] > button').first().click();
  await expect(playground.scene.locator('figcaption')).toContainText('Too few servers');
  await playground.shape(4).click();
  await expect(playground.scene.locator('[data-run]')).toHaveAttribute('data-verdict', 'unclear');
  await expect(playground.call('command', '--do=crsh S1')).rejects.toThrow(/crash/);
  await expect(playground.host.getByRole('alert')).toContainText('“crsh S1” does not work');
  await expect(playground.call('holds', 'S1 dances')).rejects.toThrow(/column 4/);
});

isolated('the page leads to it, and after one visit it needs no network @chromium', async ({ page, context, watch }) => {
  watch.expects(/ERR_INTERNET_DISCONNECTED|ERR_ABORTED/);
  const { host } = await Playground.open(page, 'index.html');
  await expect(host.locator('dialog .to-article')).toHaveAttribute('href', 'learn.html');
  await host.getByRole('link', { name: 'Raft in 30 minutes' }).click();
  await expect(page.locator('#offline')).toBeVisible();
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0].target}`)).toEqual([]);
  await context.route('**', (route) => route.abort('internetdisconnected'));
  await context.setOffline(true);
  await page.getByRole('link', { name: '中文' }).click();
  const { scene } = await figure(page, 'deaf');
  await scene.locator('[data-run] > button').last().click();
  await expect(scene.locator('[data-run]')).toHaveAttribute('data-verdict', 'right');
});

isolated.describe('without JavaScript', () => {
  isolated.use({ javaScriptEnabled: false, viewport: { width: 320, height: 568 } });

  isolated('it is a text with pictures, also on the narrowest phone @chromium', async ({ page }) => {
    for (const file of Object.keys(ARTICLES)) {
      await page.goto(file);
      await expect(page.locator('raft-playground:visible')).toHaveCount(0);
      expect(await page.locator('figure img:visible').count()).toBeGreaterThanOrEqual(13);
      expect(await page.locator('img').evaluateAll((all) => all.filter(({ naturalWidth }) => !naturalWidth).length)).toBe(0);
      expect(await page.locator('html').evaluate(({ scrollWidth }) => scrollWidth)).toBe(320);
    }
  });
});
