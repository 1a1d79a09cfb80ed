// Puzzles and predictions on the page. What counts as solved is tested without a browser, in `raft-sim` and `raft-playground`.

import { expect, isolated, Playground, test } from './playground.mjs';

const panel = (playground) => playground.host.locator('.example');
// Crashes S1 in the first puzzle.
const SOLUTION = 'v1.0iUxpoiHiFUEKJqBAA';

isolated('a puzzle is solved, remembered, and proved by its link @chromium', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const playground = await Playground.open(page, 'index.html');
  await playground.hurry();
  await playground.button('Solve a puzzle').click();
  await expect(page).toHaveURL(/#puzzle=next-in-line$/);
  await expect(playground.writeButton()).toHaveAttribute('aria-disabled', 'true');
  await page.keyboard.press('w');
  await expect(panel(playground)).toContainText('In this puzzle you may not write.');
  await playground.shape(1).click();
  await expect(panel(playground)).toContainText(/Moves: 1.*Make S3 the leader.*Now press Play/);
  await playground.button('Play').click();
  await expect(panel(playground)).toContainText(/Solved in 1 move.*Nobody picks the leader/);
  await expect(panel(playground).getByRole('img', { name: 'done' })).toBeVisible();
  await playground.button('Copy a link to your solution').click();
  await expect(panel(playground)).toContainText('Copied.');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.goto('about:blank');
  await Playground.open(page, link);
  await expect(panel(playground)).toContainText(/Solved in 1 move.*This link was checked/);
  await expect(page).toHaveURL(link);
  await page.evaluate((hash) => (location.hash = hash), `puzzle=a-tie&${SOLUTION}`);
  await expect(panel(playground)).toContainText('This link is no solution. The cluster does not start as the puzzle does.');

  await playground.button('Examples').click();
  await playground.host.getByText('1 of 16 solved').click();
  await playground.button('Forget what I have solved').click();
  await expect(playground.host.getByText('0 of 16 solved')).toBeVisible();
});

test('an element shows a puzzle, which keys solve, and tells its page @chromium', async ({ page }) => {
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

isolated('the links of a class are checked without leaving the browser @chromium', async ({ page, watch }) => {
  const { host } = await Playground.open(page, 'index.html#class');
  await host.getByRole('textbox').fill(`Row 1\t#puzzle=next-in-line&${SOLUTION}\nRow 2\t#puzzle=not-yet&${SOLUTION}`);
  await expect(host.getByRole('row', { name: 'Row 1' })).toContainText('Solved in 1 move');
  await expect(host.getByRole('row', { name: 'Row 2' })).toContainText('does not start as the puzzle does');
  expect([...watch.requests, await page.evaluate(() => JSON.stringify(localStorage))].join()).not.toContain('Row');
  await page.keyboard.press('Escape');
  await expect(host.locator('.class')).toHaveCount(0);
});

test('a guess runs on and is answered, in an example and in the running cluster @chromium', async ({ page }) => {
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
  await expect(question).toContainText('ran out first');
  const { servers } = await playground.snapshot();
  await expect(question).toContainText(`The timer of S${servers.find(({ role }) => role === 'candidate').id} ran out first.`);
});

isolated('after a reload, the moves are still the reader’s own @chromium', async ({ page }) => {
  await page.goto('index.html#puzzle=next-in-line');
  const playground = new Playground(page.locator('raft-playground'));
  await playground.host.locator('.puzzle').waitFor();
  await playground.shape(1).click();
  await page.reload();
  await expect(playground.host.locator('.puzzle')).toContainText('Now press Play');
  await playground.hurry();
  await playground.button('Play').click();
  await expect(playground.button('Copy a link to your solution')).toBeVisible();
});
