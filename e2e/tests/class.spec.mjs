// The class list, with lists in the forms that teachers paste. `crates/raft-playground/tests/authoring.rs` tests the verdicts.

import { test } from '@playwright/test';

import { readList } from '../../web/teaching/class/list.js';
import { differ } from '../../web/teaching/class/names.js';
import { asCsvFile, asText } from '../../web/teaching/class/report.js';
import { resultsOf } from '../../web/teaching/class/results.js';
import { inOrder, t } from '../texts.mjs';
import { Playground, expect, isolated } from './playground.mjs';

const PAGE = 'https://example.org/raft/#puzzle=next-in-line&';
const [ONE_MOVE, TWO_MOVES, UNSOLVED] = ['v1.2iUxpoiHiFUE7pmBAA', 'v1.2oMxppCBeKUiEKKDZiw', 'v1.mjAupoiHiFUICl8QAA'].map((code) => PAGE + code);
const isWhole = (link) => [ONE_MOVE, TWO_MOVES, UNSOLVED, PAGE.slice(0, -1)].some((known) => known.endsWith(`#${link}`));

/** `@` stands for a link, and `§` for an at sign. In the expected rows, `-` marks a student without a link, and `?` a link without a sender. */
const LISTS = {
  'a sheet with a title and a header': ['第三周\n序号\t学号\t姓名\t链接\n1\t2023010001\t王伟\t\n2\t2023010002\t王伟\t@', '2023010001 王伟-, 2023010002 王伟'],
  'a sheet without a header': ['Ann\tLee\t\nAnn\tKim\t@\nBo\tWu\t@', 'Ann Lee-, Ann Kim, Bo Wu'],
  'a CSV file with quotes': ['\ufeffTimestamp,Full name,Your link\r\n"12/24 8:15","Lee, Ann",@\r\n"12/24 8:20","Wu ""Bo""","see\n@"\r\nx,Cy,@', 'Lee, Ann, Wu "Bo", Cy'],
  'a stray quote': ['"Ann,@\nBo,@', '"Ann, Bo'],
  'semicolons': ['Nr;Vorname;URL\n1;Jörg;@\n2;Eva;@', 'Jörg, Eva'],
  'Markdown': ['| Name | Link |\n|---|---|\n| Ann | @ |\n| Bo | |', 'Ann, Bo-'],
  'names beside links': ['Ann Lee @\nBo: @\nCy\n3. 黄伟@\n@ Di', 'Ann Lee, Bo, Cy-, 黄伟, Di'],
  'names above links': ['Ann\n@\nBo\nHello professor, here is mine:\n@', 'Ann, Bo'],
  'WeChat': ['李芳 2026/12/24 20:16:40\n老师好\n@\n\n张娜:\n做完了@谢谢\n\n刘敏\n2026年12月24日 20:21\n好啦\n@\n\n陈静 20:22\n[图片]', '李芳, 张娜, 刘敏, 陈静-'],
  'QQ': ['2026-12-24 20:15:03 王伟(10001)\n交\n@\n\n李芳(10002) 下午8:16:40\n@', '王伟(10001), 李芳(10002)'],
  'WhatsApp': ['[24/12/2026, 20:15:03] Ann Lee: Good evening\n[24/12/2026, 20:15:09] Ann Lee: @\n24/12/2026, 20:16 - Bo: finally, @', 'Ann Lee, Bo'],
  'Slack and Discord': ['Ann Lee  8:15 PM\nAttempt two\n@\nBo — Today at 8:20 PM\nHi, @', 'Ann Lee, Bo'],
  'mail': ['From: Ann Lee\nSent: Thursday 20:15\nSubject: Raft\n\nDear Dr. Wu,\n\n@\n\nFrom: Bo\n@', 'Ann Lee, Bo'],
  'two possible senders': ['Ann\nFinally\n@', '?'],
  'only a greeting': ['老师好，这是我的作业\n@\n\nGood afternoon\n@', '?, ?'],
  'a question before a link': ['Ann: when is it due?\nBo: @\nCy: @', 'Ann-, Bo, Cy'],
  'two ways to name a sender': ['王伟:\n老师好\n李芳: @', '?'],
  'corrections': ['王伟 20:15\n@\n更正：@\n\n改好了\n@', '王伟, 王伟, 王伟'],
  'times in messages': ['Ann 8:15 PM\nfinished at 7:30\n@\nBo\n 8:20 PM\nok\n8:21\n@', 'Ann, Bo'],
  'Gmail': ['Ann Lee <ann§x.edu>\nThu, Dec 24, 8:15 PM (2 days ago)\nto me\n\n@', 'Ann Lee <ann@x.edu>'],
  'forms': ['姓名：王伟\n学号：2023010001\n链接：@\n\nName: Ann\nLink: @', '王伟, Ann'],
  'a quoted link': ['Ann 20:15\n@\nBo 20:16\n> @\nHow?', 'Ann, Bo-'],
  'names below links': ['@\nMinh To\n@\nNguyen Van An\n@\nI-Chen Wu', 'Minh To, Nguyen Van An, I-Chen Wu'],
  'lowercase names': ['ann @\nbo @\ncy @', 'ann, bo, cy'],
  'a class number': ['班级,姓名,链接\n2023011,王伟,@\n2023011,李芳,@', '2023011 王伟, 2023011 李芳'],
  'response numbers': ['ID,Email,Name,Link\n1,a§x.edu,Ann,@\n2,a§x.edu,Ann,@', 'a@x.edu Ann, a@x.edu Ann'],
  'namesakes': ['No,Name,Link\n1001,王伟,@\n1002,王伟,@', '1001 王伟, 1002 王伟'],
  'words in the cells of links': ['Who\tWork\nAnn\tmy link: @\nBo\there it is @', 'Ann, Bo'],
  'Moodle': ['Identifier,"Full name",Status,"Online text"\n"Participant 7",Ann,Submitted,"<p dir=""ltr""><a href=""@"">@</a><br></p>"\n"Participant 8",Bo,"No submission",', 'Ann, Bo-'],
  'a forwarded mail': ['---------- Forwarded message ---------\nFrom: Ann Lee\nSubject: Raft\n\n@', 'Ann Lee'],
  'replies': ['On Fri, 18 Dec 2026 at 15:10, Ann Lee <a1§x.edu> wrote:\n@\n\nOn Fri, Dec 18, 2026 at 3:11 PM Bo <b§x.edu>\nwrote:\n> @\n\n在 2026-12-18 15:12:00，王伟 写道：\n> @', 'Ann Lee <a1@x.edu>, Bo <b@x.edu>, 王伟'],
  'replies from other mail programs': ['> On Dec 18, 2026, at 3:10 p.m., Ann Lee wrote:\n>\n> @\n\nOn 18 Dec 2026 at 03:11:02 PM EST, Cy Do wrote:\n@\n\nAm 18.12.2026 um 15:11 schrieb Jörg:\n@\n\nLe 18 déc. 2026 à 15:12, Zoé a écrit :\n@', 'Ann Lee, Cy Do, Jörg, Zoé'],
  'an unmarked quotation of the assignment': [`From: Ann\n@\nOn 12/18/26 15:10, Dr. Wu wrote:\n${PAGE.slice(0, -1)}`, 'Ann'],
  'names like totals': ['First name,Last name,Link\nMax,Müller,\nSum,Wong,\nAnn,Lee,@', 'Max Müller-, Sum Wong-, Ann Lee'],
  'a reply below the assignment': [`From: Ann\nOn 12/18/26 15:10, Dr. Wu wrote:\n> ${PAGE.slice(0, -1)}\n\n@`, 'Ann'],
  'markup as a name': ['<b>x</b> @\n"Bo" <@>', '<b>x</b>, "Bo"'],
  'a grade book': ['Student,ID,Link\n    Points Possible,,10\n"Lee, Ann",1001,@', 'Lee, Ann 1001'],
  'names like headings': ['Ann\tLee\t\nCurly\tLinker\t\nBo\tWu\t@', 'Ann Lee-, Curly Linker-, Bo Wu'],
};

test('each link goes to its student', async () => {
  for (const [form, [text, expected]] of Object.entries(LISTS)) {
    const { rows } = await readList(text.replaceAll('@', ONE_MOVE).replaceAll('§', '@'), isWhole);
    const found = rows.filter(({ isRemark }) => !isRemark).map(({ student, links, isSenderUnclear }) => (isSenderUnclear ? '?' : student + (links.length ? '' : '-')));
    expect.soft(found.join(', '), form).toBe(expected);
  }
});

test('a later link with another name is not credited to the previous sender', async () => {
  const { rows } = await readList(`From: Ann Lee\n${UNSOLVED}\n\nAlice skrev dette i går:\n${ONE_MOVE}`, isWhole);
  const grades = new Map([[rows[0].links[0], { verdict: 'unsolved' }], [rows[1].links[0], { verdict: 'solved', name: 'Alice Ng' }]]);
  const results = resultsOf(rows, grades, true).map(({ name, status, grade }) => [name, status, grade.verdict]);
  expect(results).toEqual([['Ann Lee', 'counted', 'unsolved'], ['Alice Ng', 'counted', 'solved']]);
});

test('the name in a link wins over a guess, unless the link may be a copy', async () => {
  const { rows } = await readList(`Hi Professor\n${UNSOLVED}\nAnn\n${ONE_MOVE}\nBo\n${ONE_MOVE}`, isWhole);
  const grades = new Map([[rows[0].links[0], { verdict: 'unsolved', name: 'Cy' }], [rows[1].links[0], { verdict: 'solved', name: 'Ann' }]]);
  const results = resultsOf(rows, grades, true).map(({ name, hasOtherName }) => [name, hasOtherName]);
  expect(results).toEqual([['Cy', false], ['Ann', false], ['Bo', true]]);
});

test('a link is rejoined wherever it breaks, and the next name is left alone', async () => {
  for (let at = 'https://'.length; at < ONE_MOVE.length; at++) {
    for (const gap of ['\n', '\r\n> ']) {
      const { rows } = await readList(`Ann ${ONE_MOVE.slice(0, at)}${gap}${ONE_MOVE.slice(at)}\nBo\n${TWO_MOVES}`, isWhole);
      expect(rows.map(({ cells }) => cells), `at ${at}`).toEqual([['Ann', ONE_MOVE], ['Bo', TWO_MOVES]]);
    }
  }
});

test('names agree in any order, and damaged or guessed ones never merge two students', () => {
  for (const [one, other] of [['Lee, A.', 'ann lee'], ['José <j@x.edu>', 'Jose Díaz'], ['2023001 王伟', '王 伟'], ['s1234567', 'Ann']]) {
    expect.soft(differ(one, other), one).toBe(false);
  }
  expect([differ('Ann Lee', 'Ann Kim'), differ('王伟', '王伟杰')]).toEqual([true, true]);

  const grades = new Map(['Ann', 'Bo', ''].map((name) => [name, { verdict: 'solved', name }]));
  const counted = (student, links, isGuess) => {
    const results = resultsOf(links.map((link) => ({ student, cells: [student, link], links: [link], isGuess })), grades, true);
    return results.filter(({ status }) => status === 'counted').length;
  };
  expect(['李芳', '李?', '李\ufffd'].map((name) => counted(name, ['', '']))).toEqual([1, 2, 2]);
  expect([counted('早上好', ['Ann', 'Bo'], true), counted('', ['Ann', 'Bo', 'Ann'])]).toEqual([2, 2]);
});

isolated('a file that is not UTF-8 keeps its names, and its encoding can be corrected @firefox', async ({ page }) => {
  const { host } = await Playground.open(page, 'index.html');
  const dialog = host.getByRole('dialog');
  const drop = (...names) => page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(text, (byte) => byte.charCodeAt(0))], 'class.csv'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, names.map((name) => `${name},${ONE_MOVE}\r\n`).join(''));
  await drop('\xc0\xee\xb7\xbc', '\xc0\xee\xab\x68');
  await expect(dialog.locator('tbody tr')).toContainText([inOrder('李芳', t('class.solved'), t('class.obvious_twins', 1)), inOrder('李玥', t('class.solved'))]);
  await drop('J\xf6rg M\xfcller', 'Ren\xe8');
  await expect(dialog.locator('tbody tr')).toContainText(['Jörg Müller', 'Renè']);
  await dialog.getByLabel(t('class.guessed_encoding')).selectOption('windows-1250');
  await expect(dialog.locator('tbody tr')).toContainText(['Jörg Müller', 'Renč']);
});

test('formulas stay text in a spreadsheet', () => {
  const table = { headings: ['=h', 'b'], rows: [['+1', '-2'], ['@a', ' =1\n+1'], ['王伟', 'a=1']] };
  expect(asText(table, '\t')).toBe(`"'=h"\tb\r\n"'+1"\t"'-2"\r\n"'@a"\t"' =1\n+1"\r\n王伟\ta=1`);
  expect(asCsvFile(table)).toMatch(/^\ufeff"'=h",b\r\n/);
});

isolated('a student counts once, with the best link, and 1,000 rows are shown in portions', async ({ page }) => {
  const { host } = await Playground.open(page, 'index.html#class');
  const dialog = host.getByRole('dialog');
  const repeats = [UNSOLVED, TWO_MOVES, ONE_MOVE].map((link) => `7000000,<b>Ann</b>,${link}`);
  const others = Array.from({ length: 997 }, (_, nth) => `${7_000_001 + nth},Bo,${nth % 2 ? UNSOLVED : ONE_MOVE}`);
  // `fill` would insert the lines one by one, unlike a paste.
  await dialog.getByLabel(t('class.list')).evaluate((field, text) => {
    field.value = text;
    field.dispatchEvent(new Event('input'));
  }, ['Student ID,Name,Link', ...repeats, ...others].join('\n'));
  await expect(dialog).toContainText(inOrder(t('class.total_solved', 500, 998), t('class.total_repeats', 2)));
  await expect(dialog.locator('tr', { hasText: '<b>Ann</b>' })).toContainText([
    inOrder(t('class.unsolved'), t('class.repeat')),
    inOrder(`${t('class.solved')}2`, t('class.repeat')),
    inOrder(`${t('class.solved')}1`, t('class.best_of', 3)),
  ]);
  await expect(dialog.locator('tbody tr')).toHaveCount(150);
  await dialog.getByRole('button', { name: t('class.more', 850) }).click();
  await expect(dialog.locator('tbody tr')).toHaveCount(300);
});

isolated('several links pasted onto the page are graded, and a second link in a row is pointed out', async ({ page }) => {
  const { host } = await Playground.open(page, 'index.html');
  await page.evaluate((text) => {
    const event = new Event('paste');
    event.clipboardData = { getData: () => text };
    dispatchEvent(event);
  }, `Ann\t${ONE_MOVE}\t${TWO_MOVES}\nBo\t${UNSOLVED}\t`);
  await expect(host.getByRole('dialog').locator('tbody tr')).toContainText([
    inOrder('Ann', t('class.solved'), t('class.several_links', 2)),
    inOrder('Bo', t('class.unsolved')),
  ]);
});
