// A teacher writes a puzzle and shares it, a student solves it, and the teacher checks the links of the class.

import { expect } from '../playground.mjs';
import { journey, Visitor } from './journey.mjs';

// Long enough that a browser packs it with Huffman codes of its own.
const PUZZLE = `title: Hand over to S2
标题: 交给 S2
goal: S2 leads | S2 is the leader | S2 成为 Leader
goal: S2 has y=5 | S2 has y=5 | S2 的状态机里有 y=5
may: crash once, time out
moves: 2
hint: Which follower times out first once the leader is gone?
learned: The first server to time out usually wins, provided that its log is up to date.
servers: 3

at 100 ms: time out S1
when S1 leads: write y=5 by c1
when c1 was told y=5
when S1 has all matched:
    say: S1 leads. Make S2 the leader, and keep y=5.

solution:
+10 ms: crash S1; time out S2
`;

journey('a teacher writes a puzzle, shares it and checks the solutions', async ({ page, stop, stranger, watch }) => {
  const teacher = await Visitor.arrive(page);
  await teacher.openFile('week 3.raft', PUZZLE.replace('may: crash', 'may: crush'));
  await expect(teacher.host.getByRole('alert')).toContainText(/line 5.*crush/);
  await stop('a mistake in the file');
  await teacher.openFile('week 3.raft', PUZZLE);
  await expect(teacher.guide).toContainText('Make S2 the leader');
  await stop('the puzzle');
  await teacher.openShare();
  await stop('the menu Share');
  const task = await teacher.copy('Copy a link');
  expect(task).toMatch(/#puzzle=s1\.[\w-]+$/);

  const student = await Visitor.arrive(await stranger(), task);
  await expect(student.guide).toContainText('Make S2 the leader');
  await student.speedUp();
  await student.shape(1).click();
  await student.page.reload();
  await expect(student.guide, 'a reload keeps the move').toContainText('Moves: 1');
  await student.openShare();
  const unfinished = await student.copy('Copy a link');
  await student.closeMenu();
  await student.timeOut(2);
  await student.button('Play').click();
  await expect(student.guide).toContainText('Solved in 2 moves');
  await stop('the solved puzzle', student.page);
  const solution = await student.copy('Copy a link to your solution');

  await teacher.closeMenu();
  await teacher.button('Examples').click();
  await teacher.host.getByText('0 of 16 solved').click();
  await teacher.button('Check a class’s solutions').click();
  await stop('the empty list');
  await teacher.host.getByRole('dialog').getByRole('textbox').click();
  const otherPuzzle = solution.replace(/s1\.[\w-]+/, 'not-yet');
  await teacher.paste(`Row 1\t${solution}\nRow 2\t${unfinished}\nRow 3\t${otherPuzzle}\nRow 4\n`);
  const row = (name) => teacher.host.getByRole('row', { name });
  await expect(row('Row 1')).toContainText(/Hand over to S2.*Solved in 2 moves/);
  await expect(row('Row 2')).toContainText(/Hand over to S2.*Not solved/i);
  await expect(row('Row 3')).toContainText('starting state does not match');
  await expect(row('Row 4')).toContainText(/no link/i);
  await stop('the checked class');
  expect([...watch.requests, await page.evaluate(() => JSON.stringify(localStorage))].join()).not.toContain('Row');

  const [opened] = await Promise.all([page.context().waitForEvent('page'), row('Row 1').getByRole('link').click()]);
  await expect(new Visitor(opened).guide).toContainText(/Solved in 2 moves.*Link verified/);
  await opened.close();
  await page.keyboard.press('Escape');
  await expect(teacher.host.getByRole('dialog')).toHaveCount(0);
});
