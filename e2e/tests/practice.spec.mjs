// Puzzles and predictions on the page. What counts as solved is tested without a browser, in `raft-sim` and `raft-playground`.

import { expect, Playground, test } from './playground.mjs';

const panel = (playground) => playground.host.locator('.example');

test('a puzzle in an element can be solved by keyboard and fires `raft-solved` @chromium', async ({ page }) => {
  await Playground.openPaused(page);
  await page.evaluate(() => {
    const element = Object.assign(document.createElement('raft-playground'), { puzzle: 'a-tie', speed: 1 });
    element.addEventListener('raft-solved', ({ detail }) => (element.dataset.solved = `${detail.puzzle} ${detail.moves}`));
    document.querySelector('raft-playground').replaceWith(element);
  });
  const playground = new Playground(page.locator('raft-playground'));
  await playground.ready();
  await playground.shape(1).focus();
  for (const key of '1t2t3tk') await page.keyboard.press(key);
  await expect(playground.host).toHaveAttribute('data-solved', 'a-tie 3');
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test('a guess resumes playback and gets its answer, in an example and in a live cluster @chromium', async ({ page }) => {
  const playground = await Playground.open(page, 'index.html#example=split-vote&step=1');
  const choices = playground.host.getByRole('group', { name: 'Your guess' });
  await choices.getByRole('button', { name: 'S1' }).click();
  await expect(panel(playground)).toContainText(/You said “S1”. The answer: “Nobody”.*Two votes each/);
  await playground.button('3 of 3').click();
  await playground.button('Close the example').click();
  await playground.call('seek', 1_000_000);
  await playground.hurry();
  await playground.button('More').click();
  await playground.host.getByRole('button', { name: 'Ask me what happens next' }).click();
  await playground.shape(await playground.leader()).click();
  const question = playground.host.locator('.prediction');
  await expect(question).toBeFocused();
  await choices.getByRole('button').first().click();
  await expect(question).toContainText('expired first');
  const { servers } = await playground.snapshot();
  await expect(question).toContainText(`S${servers.find(({ role }) => role === 'candidate').id}’s timer expired first.`);
});
