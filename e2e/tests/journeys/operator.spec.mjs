// An operator asks whether two data centers are enough, tries a third site, and sends the answer as a link.

import { expect } from '../playground.mjs';
import { journey, Visitor } from './journey.mjs';

const row = (visitor, name) => visitor.host.locator('.failures tbody tr', { hasText: name }).first();

journey('an operator finds a layout that survives, and shares it', async ({ page, stop, stranger }) => {
  const operator = await Visitor.arrive(page);
  await operator.fromHeader('Cluster');
  await operator.button('3+2').click();
  await stop('the menu with zones');
  await operator.item('Which failures').click();
  const table = operator.host.locator('.failures');
  await expect(table).toContainText('The cluster cannot survive the loss of A.');
  await expect(table).toContainText('not a prediction for any product');
  await stop('two data centers');

  await row(operator, 'A down').click();
  await expect(operator.label(1)).toContainText('crashed');
  expect((await operator.snapshot()).clients[0].waitsFor).toContain('x=2');
  await expect(operator.host.locator('.quorum')).toContainText('No majority: 2 of 5 voters connected');
  await stop('the run of a row');

  // Typing triggers no shortcuts, and a mistake stays in its field.
  await operator.button('Back to the table').click();
  const layout = table.getByLabel('servers per zone');
  await layout.fill('');
  await layout.pressSequentially('east:2 + west:2 + cloud');
  await layout.press('Enter');
  await expect(table.getByRole('alert')).toContainText('zone 3 needs a size');
  await expect(table.locator('.summary'), 'the old verdict').toBeHidden();
  await stop('a mistake');
  await layout.pressSequentially(':1');
  await layout.press('Enter');
  await expect(table).toContainText('The cluster survives the loss of any one zone.');
  await expect(table.getByRole('alert')).toBeEmpty();
  // The warning appears while the next field has the focus.
  await table.getByLabel('east – cloud').fill('40');
  await page.keyboard.press('Tab');
  await expect(table).toContainText('too short for a round trip of 40 ms');
  await expect(table.getByLabel('west – cloud')).toBeFocused();
  await table.getByLabel('west – cloud').fill('40');
  await page.keyboard.press('Enter');
  await stop('the warning');
  await operator.button('Use 500 ms').click();
  await expect(table).not.toContainText('too short');
  await expect(row(operator, 'east down').getByRole('cell')).toHaveText(['3', '✓ Yes', '–', /^4\d$/, /^4\d$/]);

  const link = await operator.copy('Copy link');
  expect(link).toMatch(/\?zones=east:2\+west:2\+cloud:1@10,40,40&election-timeout=500$/);
  const colleague = await Visitor.arrive(await stranger(), link);
  await expect(colleague.host.locator('.failures tbody td')).toHaveText(await table.locator('tbody td').allTextContents());

  await table.getByRole('button', { name: 'Close' }).click();
  const east = operator.host.getByRole('group', { name: 'Zone east' });
  const state = async () => {
    const { servers, cut } = await operator.snapshot();
    return [servers.filter(({ role }) => role === 'crashed').length, cut.length];
  };
  for (const [name, expected] of [['Crash', [2, 0]], ['Crash', [0, 0]], ['Cut off', [0, 12]], ['Cut off', [0, 0]]]) {
    await east.getByRole('button', { name }).click();
    await expect.poll(state).toEqual(expected);
    await stop(`after ${name}`);
  }
});

journey('an operator asks how many servers one site can lose', async ({ page, stop }) => {
  const operator = await Visitor.arrive(page);
  await operator.fromHeader('Cluster');
  await expect(operator.host.getByLabel('servers per zone')).toBeVisible();
  await stop('the menu without zones');
  await operator.item('Which failures').click();
  const table = operator.host.locator('.failures');
  await expect(table).toContainText('survives the loss of 2 servers');
  await table.getByLabel('servers per zone').fill('4');
  await page.keyboard.press('Enter');
  await expect(table).toContainText('A cluster of 4 voters is no safer than one of 3');
  await expect(table.locator('tbody tr')).toContainText([/None.*Yes/, /1 server down.*Yes/, /2 servers down.*No/]);
  await stop('four servers');
  await row(operator, '2 servers down').click();
  await expect(operator.host.locator('.quorum')).toContainText('No majority: 2 of 4 voters connected');
  await stop('two of them down');
});

journey('an operator searches for a question and replies with its answer', async ({ page, stop, stranger }) => {
  const operator = await Visitor.arrive(page);
  await operator.button('Examples').click();
  await operator.host.getByRole('searchbox').fill('promote non-voters when the main site is down');
  await operator.item('Can I promote').click();
  const answer = (visitor) => visitor.host.locator('.example .answer');
  await expect(answer(operator)).toContainText('A promotion needs a working majority');
  await stop('the answer');

  await operator.openShare();
  const asker = await Visitor.arrive(await stranger(), await operator.copy('Copy a link'));
  await expect(answer(asker)).toContainText('A promotion needs a working majority');
  await expect(answer(asker)).toBeInViewport({ ratio: 1 });
  await asker.page.reload();
  await expect(answer(asker)).toContainText('A promotion needs a working majority');
});
