// Fails if a rule in a style sheet of the playground can leak into another part.

import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

import { FRAME } from '../../../../../web/element/styles.js';
import { leaks, leaksOf } from './scope.mjs';

const FOLDER = 'web/src';
const names = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.css'));
const sheets = names.map((name) => ({ path: name.replaceAll(sep, '/'), css: readFileSync(join(FOLDER, name), 'utf8') }));

// The element's own boxes are in the same shadow root.
const element = { path: 'FRAME in web/element/styles.js', css: FRAME };
const ofElement = leaksOf(element, { roots: ['sheet', 'failure'], boxes: [':host', 'width', 'place'] });

for (const leak of [...leaks(sheets).map((leak) => `${FOLDER}/${leak}`), ...ofElement]) {
  console.error(leak);
  process.exitCode = 1;
}
