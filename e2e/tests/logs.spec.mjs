// The table of logs: entries that are asked, by pointer and by key, and what stands out in it.

import { expect, Playground, test } from './playground.mjs';

/** Time stands; five entries are in every log. */
async function open(page) {
  const playground = await Playground.openPaused(page);
  await playground.host.evaluate((element) => {
    element.seek(1_000_000);
    for (let nth = 0; nth < 4; nth++) {
      element.write('xy'[nth % 2], String(nth));
      element.seek(1_300_000 + nth * 300_000);
    }
  });
  await expect(playground.entry(5, 5)).toContainText('y=3');
  return playground;
}

/** Time stands, and the logs are longer than the table is wide. */
async function openLong(page, us) {
  const playground = await Playground.openPaused(page, 'index.html?seed=7&writes-per-second=20');
  await playground.call('seek', us);
  await expect(playground.clock()).toHaveText(`${us / 1_000_000}.000 s`);
  // After a seek the logs are drawn later than the clock.
  const { servers } = await playground.snapshot();
  await expect(lastHead(playground)).toHaveText(String(Math.max(...servers.map(({ log }) => log.length)) + 1));
  await expect(lastHead(playground)).toBeInViewport();
  return playground;
}

const details = (playground) => playground.host.locator('.entry-details');
const scrollerOf = (playground) => playground.host.locator('.logs .scroller');
const heads = (playground) => playground.host.locator('.logs th.index');
const lastHead = (playground) => heads(playground).last();

/** Lets the page hear of what was scrolled, and draw the table again. */
const settle = (page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
  });

test('a log that ends out of sight says where @chromium', async ({ page }) => {
  const playground = await openLong(page, 1_000_000);
  const crashed = (await playground.leader()) === 1 ? 2 : 1;
  await playground.call('crash', crashed);
  await expect(playground.host.locator('.ends')).toHaveCount(0);
  await playground.call('seek', 4_000_000);
  const { servers } = await playground.snapshot();
  await expect(playground.row(crashed).locator('.ends')).toContainText(`ends at ${servers[crashed - 1].log.length}`);
  await expect(playground.host.locator('.ends')).toHaveCount(1);
});

const slowly = test.extend({
  /** Each drawing takes long: whatever can be put off is, and the browser shows what there is in between. */
  drawSlowly: async ({ page }, use) => {
    await use(() =>
      page.evaluate(() => {
        const { setTimeout } = window;
        const dateNow = Date.now;
        let now = dateNow();
        Date.now = () => (now += 20);
        window.setTimeout = (then, delay, ...more) =>
          delay ? setTimeout(then, delay, ...more) : requestAnimationFrame(() => setTimeout(then, 0, ...more));
        window.drawAsUsual = () => Object.assign(window, { setTimeout }) && (Date.now = dateNow);
      }),
    );
    await page.evaluate(() => void window.drawAsUsual());
  },
});

slowly('the end is not lost when the table is looked at while it is half drawn', async ({ page, drawSlowly }) => {
  const playground = await openLong(page, 1_000_000);
  await drawSlowly();
  // With each change a scroll event comes, as one does soon after the table has gone on to its end.
  await playground.host.evaluate(({ shadowRoot }) => {
    const scroller = shadowRoot.querySelector('.logs .scroller');
    const changes = new MutationObserver(() => scroller.dispatchEvent(new Event('scroll')));
    changes.observe(scroller, { childList: true, subtree: true });
  });
  await playground.call('seek', 4_000_000);
  await expect(playground.clock()).toHaveText('4.000 s');
  await expect(lastHead(playground)).toBeInViewport();
  await expect(playground.button('To the end')).toHaveCount(0);
});

slowly('a reader who scrolls back while the table is half drawn is not brought to its end', async ({ page, drawSlowly }) => {
  const playground = await openLong(page, 4_000_000);
  await drawSlowly();
  await playground.host.evaluate(({ shadowRoot }) => {
    const scroller = shadowRoot.querySelector('.logs .scroller');
    const changes = new MutationObserver(() => {
      scroller.scrollLeft = 0;
      changes.disconnect();
    });
    changes.observe(scroller, { childList: true, subtree: true });
  });
  await playground.call('seek', 4_600_000);
  await expect(playground.clock()).toHaveText('4.600 s');
  await expect(playground.button('To the end')).toBeVisible();
  await expect(heads(playground).first()).toBeInViewport();
});

test('who scrolls back by little stays there, sees the state, and finds the end again', async ({ page }) => {
  const playground = await openLong(page, 4_000_000);
  const scroller = scrollerOf(playground);
  const button = playground.button('To the end');
  const left = () => scroller.evaluate((scroller) => scroller.scrollLeft);
  await expect(button).toBeHidden();
  const end = await left();
  for (let nth = 1; nth <= 6; nth++) {
    await scroller.evaluate((scroller) => scroller.scrollBy({ left: -50, behavior: 'instant' }));
    await settle(page);
    expect(end - (await left())).toBeCloseTo(50 * nth, -1);
  }
  // The state lies over the entries, whole and at the right edge.
  const state = playground.state(3);
  await expect(state).toBeInViewport({ ratio: 1 });
  const [cell, table] = [await state.boundingBox(), await scroller.boundingBox()];
  expect(Math.abs(cell.x + cell.width - table.x - table.width)).toBeLessThan(2);

  await button.click();
  await expect(button).toBeHidden();
  await expect(scroller).toBeFocused();
  await expect.poll(left).toBe(end);
  // It follows again.
  await playground.call('seek', 5_000_000);
  await expect.poll(left).toBeGreaterThan(end + 100);
  // And a reader who is on the button when it goes by itself is in the table then.
  await scroller.evaluate((scroller) => scroller.scrollTo(300, 0));
  await button.focus();
  await scroller.evaluate((scroller) => scroller.scrollTo(scroller.scrollWidth, 0));
  await expect(button).toBeHidden();
  await expect(scroller).toBeFocused();
});

test('an entry that is pressed says where it is and why it is committed @chromium', async ({ page }) => {
  const playground = await open(page);
  await playground.entry(2, 3).click();
  await expect(details(playground)).toContainText('Entry 3');
  await expect(details(playground)).toContainText('stored on 5 of 5 voters');
  await expect(playground.entry(2, 3)).toHaveClass(/\basked\b/);
  // The same index is lit in every log.
  await expect(playground.host.locator('.entry-cell.lit')).toHaveCount(5);
  await playground.button('Close').click();
  await expect(details(playground)).toBeHidden();
});

test('on a phone a tab shows the logs, and is there again when an entry has been asked @chromium', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  const playground = await openLongOnPhone(page);
  // Who comes back to the logs finds them where they were.
  await playground.host.getByRole('tab', { name: 'What happened' }).click();
  await expect(scrollerOf(playground)).toHaveCount(0);
  await playground.host.getByRole('tab', { name: 'Logs' }).click();
  await expect(lastHead(playground)).toBeInViewport();
  await scrollerOf(playground).evaluate((scroller) => scroller.scrollTo(300, 0));
  await expect(playground.button('To the end')).toBeVisible();
  await settle(page);
  const entry = playground.row(2).locator('[data-index="6"] .entry');
  const [before, name] = [await entry.boundingBox(), await entry.getAttribute('aria-label')];
  await entry.click();
  await expect(details(playground)).toBeInViewport({ ratio: 0.9 });
  await playground.button('Close').click();
  await expect(playground.host.getByRole('tab', { name: 'Logs' })).toHaveAttribute('aria-selected', 'true');
  const same = playground.row(2).getByRole('button', { name, exact: true });
  // An entry that is partly covered comes out when it has the focus.
  expect(Math.abs((await same.boundingBox()).x - before.x)).toBeLessThan(10);
});

/** The same with the tab of the logs open. */
async function openLongOnPhone(page) {
  const playground = await Playground.openPaused(page, 'index.html?seed=7&writes-per-second=20');
  await playground.host.getByRole('tab', { name: 'Logs' }).click();
  await playground.call('seek', 4_000_000);
  await expect(lastHead(playground)).toBeInViewport();
  return playground;
}

test('arrows go from entry to entry, and Enter asks @chromium', async ({ page }) => {
  const playground = await open(page);
  await playground.entry(1, 5).focus();
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowDown']) await page.keyboard.press(key);
  await expect(playground.entry(2, 3)).toBeFocused();
  await expect(playground.host.locator('.entry-cell.lit')).toHaveCount(5);
  // There is no row above the first.
  for (const key of ['ArrowUp', 'ArrowUp']) await page.keyboard.press(key);
  await expect(playground.entry(1, 3)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(details(playground)).toContainText('Entry 3');
  // One stop a log: the next one is in the next row.
  await page.keyboard.press('Tab');
  await expect(playground.entry(2, 5)).toBeFocused();
});

test('both sides of a partition can be written to, and what the leader does not have stands out until it is gone @chromium', async ({ page }) => {
  const playground = await open(page);
  const old = await playground.leader();
  await playground.button('Partition').click();
  await playground.host.getByRole('button', { name: /in a minority/ }).click();
  await playground.call('seek', 4_000_000);
  const leader = await playground.leader(old);
  const toOld = playground.button(`Write to S${old}`);
  await toOld.click();
  await playground.call('write', 'x', 'new');
  await playground.call('seek', 4_300_000);
  // The new leader begins its term with an entry of its own.
  await expect(playground.entry(leader, 7)).toHaveClass(/\bcommitted\b/);
  const entry = playground.entry(old, 6);
  await expect(entry).toHaveClass(/\buncommitted\b/);
  await expect(entry).toHaveClass(/\bdiffers\b/);
  await expect(entry).toHaveAttribute('aria-label', /The leader has a different entry here/);
  await expect(playground.row(old).locator('.pair.differs')).toContainText('different on the leader');
  const label = await entry.locator('b').innerText();
  await entry.click();
  await expect(details(playground).locator('h2')).toContainText(label);

  // It is overwritten, and its details go on to be about it.
  await playground.button('Heal').click();
  await playground.call('seek', 6_000_000);
  await expect(playground.host.locator('.entry.differs, .pair.differs')).toHaveCount(0);
  await expect(toOld).toHaveCount(0);
  await expect(details(playground).locator('h2')).toContainText(label);
});

slowly('the focus stays with its entry when arrow keys leave the end, and no state covers it', async ({ page, drawSlowly }) => {
  const playground = await openLong(page, 4_000_000);
  await drawSlowly();
  await playground.row(2).locator('.entry[tabindex="0"]').focus();
  const focused = () =>
    playground.host.evaluate(({ shadowRoot }) => {
      const [entry, state] = [shadowRoot.activeElement, shadowRoot.querySelector('.logs th.state')];
      const covered = entry.getBoundingClientRect().right > state.getBoundingClientRect().left + 1;
      return `${entry.closest('td')?.dataset.index}${covered ? ', covered' : ''}`;
    });
  const last = Number(await focused());
  const goTo = async (key, index) => {
    await expect(playground.row(2).locator(`[data-index="${index}"] .entry`)).toBeAttached();
    await page.keyboard.press(key);
    await expect.poll(focused).toBe(String(index));
    // A picture later the table may have drawn others.
    await settle(page);
  };
  for (let left = 1; left <= 20; left++) await goTo('ArrowLeft', last - left);
  for (let right = 19; right >= 8; right--) await goTo('ArrowRight', last - right);
  expect(await focused()).toBe(String(last - 8));
});

test('a table that has become wider draws all columns that it has room for @chromium', async ({ page }) => {
  await page.setViewportSize({ width: 730, height: 728 });
  const playground = await Playground.openPaused(page, 'index.html?seed=7&writes-per-second=10');
  for (const us of [6_000_000, 500_000]) await playground.call('seek', us);
  await page.setViewportSize({ width: 1920, height: 1000 });
  const blank = () =>
    playground.host.evaluate(({ shadowRoot }) => {
      const edge = (selector, side) => shadowRoot.querySelector(`.logs ${selector}`).getBoundingClientRect()[side];
      return [...shadowRoot.querySelectorAll('.logs thead .left-out')].reduce((sum, part) => {
        const { left, right } = part.getBoundingClientRect();
        return sum + Math.max(0, Math.min(right, edge('th.state', 'left')) - Math.max(left, edge('.corner', 'right')));
      }, 0);
    });
  for (const us of [900_000, 1_200_000, 1_500_000, 2_000_000]) {
    await playground.call('seek', us);
    await expect.poll(blank, `after ${us} µs`).toBeLessThan(3);
  }
});

test('entries that a snapshot covers, and that are kept all the same, are marked @chromium', async ({ page }) => {
  const playground = await open(page);
  const leader = await playground.leader();
  await playground.shape(leader).focus();
  await page.keyboard.press('m');
  await playground.host.getByRole('menuitem', { name: 'Take a snapshot' }).click();
  await playground.call('seek', 2_500_000);
  const covered = (server) => playground.row(server).locator('.entry-cell.in-snapshot .entry');
  await expect(covered(leader)).toHaveCount(5);
  await expect(covered(leader).first()).toHaveAttribute('aria-label', /The snapshot includes it/);
  await expect(covered((leader % 5) + 1)).toHaveCount(0);
});
