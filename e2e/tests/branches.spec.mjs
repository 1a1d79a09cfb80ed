// The panels about time: branches side by side, and the space-time diagram.

import { t } from '../texts.mjs';
import { expect, finger, Playground, test } from './playground.mjs';

/** The leader crashed in one branch, and there is a write in the other; time is paused at 1.6 s. */
async function forked(page) {
  const playground = await Playground.openPaused(page);
  await playground.host.evaluate((element) => {
    element.seek(1_000_000);
    element.crash(element.snapshot().leader);
    element.seek(2_000_000);
    element.seek(900_000);
    element.write('x', '1');
    element.seek(1_600_000);
  });
  return playground;
}

const diagramOf = (playground) => playground.host.locator('.diagram');

/** Opens the diagram: on a phone a tab shows it. */
async function openDiagram(playground) {
  await playground.fromMore(t('controls.space_time'));
  await expect(diagramOf(playground).locator('.space-time')).toBeVisible();
  return diagramOf(playground);
}

/** The time at the left edge of the diagram, in seconds. */
const start = async (diagram) => Number.parseFloat(await diagram.locator('.ticks span').first().textContent());

test('two branches are compared side by side, with the differences highlighted', async ({ page }) => {
  const playground = await forked(page);
  const panel = playground.host.locator('.branches');
  await playground.button(t('controls.branches', 2)).click();
  await expect(panel).toContainText(t('time.begins_at'));
  await panel.getByRole('button', { name: t('time.compare') }).click();
  await expect(panel.getByRole('columnheader', { name: t('time.shown_now') })).toBeVisible();
  await expect(panel.locator('tr.differs', { hasText: t('time.role') }).first()).toContainText(t('ring.crashed'));
  // Keys show both values: x is written in one branch but not in the other.
  await expect(panel.locator('tr.differs', { hasText: /^x/ }).first()).toHaveText(`x1${t('time.nothing')}`);
  await panel.getByRole('button', { name: t('time.stop_comparing') }).click();
  await expect(panel.getByRole('table')).toHaveCount(0);
  await playground.button(t('controls.close')).click();
  await expect(panel).toHaveCount(0);
});

test('the keyboard navigates the space-time diagram and jumps to an event', async ({ page }) => {
  const playground = await forked(page);
  const diagram = await openDiagram(playground);
  await expect(diagram.locator('.arrow').first()).toBeAttached();
  await diagram.locator('.scroller').focus();
  await page.keyboard.press('ArrowLeft');
  await expect(diagram.locator('.chosen')).not.toBeEmpty();
  const chosen = await diagram.locator('.chosen').textContent();
  await page.keyboard.press('Enter');
  await expect.poll(() => playground.seconds()).toBeCloseTo(Number.parseFloat(chosen), 2);
  await expect(diagram.locator('.lit').first()).toBeAttached();

  // Zooming changes what is shown, not where the cursor is.
  const before = await playground.seconds();
  await page.keyboard.press('-');
  await expect(diagram).toContainText(t('time.window_ms', 500));
  await playground.button(t('time.zoom_in')).click();
  await expect(diagram).toContainText(t('time.window_ms', 200));
  expect(await playground.seconds()).toBe(before);
});

test('dragging pans the diagram, and the event list matches the picture @firefox', async ({ page }) => {
  const playground = await forked(page);
  const diagram = await openDiagram(playground);
  const [before, box] = [await start(diagram), await diagram.locator('.space-time').boundingBox()];
  const drag = async (y, from, to) => {
    await page.mouse.move(box.x + from, box.y + y);
    await page.mouse.down();
    await page.mouse.move(box.x + to, box.y + y, { steps: 3 });
    await page.mouse.up();
  };
  await drag(18, 300, 500);
  await expect.poll(() => start(diagram)).toBeLessThan(before);
  // Releasing a drag is not a click: time does not move, whatever is under the pointer.
  for (const y of [40, 60, 100]) await drag(y, 400, 420);
  expect((await playground.snapshot()).nowUs).toBe(1_600_000);
  await expect(diagram.locator('.chosen')).toBeEmpty();
  await playground.button(t('time.follow_cursor')).click();
  await expect.poll(() => start(diagram)).toBe(before);

  await diagram.locator('summary').first().click();
  const first = diagram.locator('li button').first();
  const said = await first.textContent();
  await first.click();
  await expect(diagram.locator('.chosen')).toHaveText(said);
  await expect.poll(() => playground.seconds()).toBeCloseTo(Number.parseFloat(said), 2);
});

test('Ctrl+wheel zooms the diagram around the pointer, and a click near an arrow selects it', async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call('seek', 3_000_000);
  const diagram = await openDiagram(playground);
  const box = await diagram.locator('.space-time').boundingBox();
  await playground.host.evaluate((element) =>
    element.addEventListener('wheel', (event) => {
      element.keptFromPage = event.defaultPrevented;
    }),
  );
  const keptFromPage = () => playground.host.evaluate((element) => element.keptFromPage);
  await page.mouse.move(box.x + box.width * 0.4, box.y + 40);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -120);
  await page.keyboard.up('Control');
  await expect(diagram).toContainText(t('time.window_ms', 100));
  await expect(playground.button(t('time.follow_cursor'))).toBeEnabled();
  expect(await keptFromPage()).toBe(true);
  // Without Ctrl, the wheel scrolls the page.
  await page.mouse.wheel(0, 10);
  await expect.poll(keptFromPage).toBe(false);
  // Near the middle of an arrow, but off its line.
  const middle = await diagram.locator('.arrow > line').first().evaluate((line) => {
    const { left, top, width, height } = line.getBoundingClientRect();
    return { x: left + width / 2, y: top + height / 2 };
  });
  await page.mouse.click(middle.x + 3, middle.y - 7);
  await expect(diagram.locator('.arrow.selected')).toHaveCount(1);
  await diagram.getByText(t('controls.signs')).click();
  await expect(diagram.getByText(t('time.legend_candidate'))).toBeVisible();
});

test('server lines in the diagram grow up to the latest simulated time', async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call('seek', 1_000_000);
  await openDiagram(playground);
  // Zoom out so that the window does not scroll during the test.
  await playground.button(t('time.zoom_out')).click();
  await expect(diagramOf(playground)).toContainText(t('time.window_ms', 500));
  /** Where the covered future begins, and where the cursor is. */
  const positions = () =>
    playground.host.evaluate(({ shadowRoot }) =>
      ['.ahead rect', '.moment line'].map(
        (part) => shadowRoot.querySelector(`.space-time ${part}`).getBoundingClientRect().left,
      ),
    );
  const [before] = await positions();
  await playground.call('play');
  const apart = await playground.host.evaluate(async ({ shadowRoot }, before) => {
    const left = (part) => shadowRoot.querySelector(`.space-time ${part}`).getBoundingClientRect().left;
    let most = 0;
    while (left('.moment line') < before + 10) {
      await new Promise(requestAnimationFrame);
      most = Math.max(most, Math.abs(left('.ahead rect') - left('.moment line')));
    }
    return most;
  }, before);
  expect(apart).toBeLessThan(3);
  await playground.call('pause');
  const [end] = await positions();
  // After a rewind, everything already simulated stays uncovered.
  await playground.call('seek', 1_000_000);
  await expect.poll(async () => (await positions())[1]).toBeLessThan(end - 5);
  expect(Math.abs((await positions())[0] - end)).toBeLessThan(2);
});

test('the diagram opens beside the ring without hiding the ring, a lane or Play', async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const box = (selector) => playground.host.locator(selector).first().boundingBox();
  const bottom = async (selector) => {
    const { y, height } = await box(selector);
    return y + height;
  };
  for (const [width, height, servers] of [[1024, 640, 5], [1280, 720, 9], [1280, 900, 5]]) {
    const where = `${servers} servers at ${width} x ${height}`;
    await page.setViewportSize({ width, height });
    await playground.set('nodes', String(servers));
    await playground.call('seek', 1_000_000);
    await expect(playground.shapes()).toHaveCount(servers);
    // Event marks fit inside the lanes, even when the lanes are thin.
    await expect(playground.host.locator('.marks .elected').first()).toBeAttached();
    const beyond = () =>
      playground.host.evaluate(({ shadowRoot }) => {
        const [lanes, mark] = ['.lanes', '.marks .elected'].map((part) => shadowRoot.querySelector(part).getBoundingClientRect());
        return Math.max(lanes.top - mark.top, mark.bottom - lanes.bottom, mark.bottom - innerHeight);
      });
    await expect.poll(beyond, `pixels of a mark outside of the lanes of ${where}`).toBeLessThan(1);
    const play = await box('.play');

    const diagram = await openDiagram(playground);
    expect((await box('.space-time')).width, where).toBeGreaterThan(width / 2 - 100);
    expect(await bottom('.diagram .scroller'), `lines of ${where}`).toBeLessThanOrEqual((await bottom('.diagram')) + 1);
    await expect(diagram.locator('.lane-names span').last()).toBeInViewport({ ratio: 1 });
    expect((await box('.play')).y, where).toBeCloseTo(play.y, 0);
    expect((await box('.opens-diagram')).y, where).toBeCloseTo(play.y, -1);
    const edge = (await box('.actions')).y + 1;
    await expect
      .poll(() => playground.host.locator('.ring .outline').evaluateAll((shapes, edge) => shapes.filter((shape) => shape.getBoundingClientRect().bottom > edge).length, edge), where)
      .toBe(0);

    // The timeline still responds to the pointer.
    const below = await box('.lanes');
    await page.mouse.click(below.x + below.width / 4, below.y + below.height / 2);
    await expect.poll(async () => Math.abs((await box('.cursor')).x - below.x - below.width / 4)).toBeLessThan(12);
    await playground.host.locator('.opens-diagram').click();
    await expect(diagram).toHaveCount(0);
  }
});

test('on a phone the diagram fits in its tab, and opened sections scroll into view', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 812 });
  const playground = await forked(page);
  const ring = await playground.host.locator('.picture').boundingBox();
  const diagram = await openDiagram(playground);
  expect(await playground.host.locator('.picture').boundingBox()).toEqual(ring);
  await expect(diagram.locator('.lane-names span').last()).toBeInViewport({ ratio: 1 });

  const before = await diagram.locator('.space-time').boundingBox();
  await playground.button(t('time.later_button')).click();
  await expect(playground.button(t('time.follow_cursor'))).toBeEnabled();
  expect((await diagram.locator('.space-time').boundingBox()).y, 'nothing moves down').toBeCloseTo(before.y, 0);
  await playground.button(t('time.follow_cursor')).click();
  await diagram.locator('summary').first().click();
  await expect(diagram.locator('ol li').nth(3)).toBeInViewport({ ratio: 1 });

  await playground.button(t('controls.branches', 2)).click();
  const panel = playground.host.locator('.branches');
  await panel.getByRole('button', { name: t('time.compare') }).click();
  await expect(panel.locator('tr.differs').nth(2)).toBeInViewport({ ratio: 1 });
});

test('the diagram can be dragged by touch', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 812 });
  const playground = await forked(page);
  const diagram = await openDiagram(playground);
  const { x, y } = await diagram.locator('.space-time').boundingBox();
  const touch = await finger(page);
  await touch({ x: x + 100, y: y + 30 }, { x: x + 250, y: y + 32 });
  // Half the window is 100 ms.
  await expect.poll(() => start(diagram)).toBeLessThan(1.45);
});

test('a comparison opens at its column headers and keeps them visible', async ({ page }) => {
  const playground = await Playground.openPaused(page);
  for (const [us, server] of [[1_000_000, 1], [900_000, 2]]) {
    await playground.call('seek', us);
    await playground.call('crash', server);
  }
  await playground.call('seek', 1_800_000);
  await playground.button(t('controls.branches', 2)).click();
  const panel = playground.host.locator('.branches');
  await panel.getByRole('button', { name: t('time.compare') }).click();
  const column = panel.getByRole('columnheader', { name: t('time.branch', 1) });
  const gap = async () => (await column.boundingBox()).y - (await panel.locator('.heading').evaluate((heading) => heading.getBoundingClientRect().bottom));
  for (const scrolled of [0, 150]) {
    await panel.evaluate((element, by) => element.scrollBy(0, by), scrolled);
    await expect(async () => {
      expect(await gap()).toBeGreaterThan(-2);
      expect(await gap()).toBeLessThan(30);
    }).toPass();
  }
});
