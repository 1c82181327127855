/** Counts awkward phrases in all user-visible text and documentation. Each phrase has a limit, which may only be lowered. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

const habits: readonly (readonly [habit: string, pattern: RegExp, left: number])[] = [
  ['“Who waits gets the answer”, for a node that waits', /[.:;] Who [a-z]+ [^?.]{3,120}[.,;]/g, 0],
  ['“so many”, “so long” for a number', /\bso (?:many|long)\b/gi, 0],
  ['a verdict tacked on behind', /that’s (?:right|true)\b/g, 0],
  ['“leads on”, “waits on”', /\b(?:leads?|led|waits?) on\b/g, 0],
  ['“what becomes of”', /\bwhat becomes? of\b/gi, 0],
  ['“takes itself for”', /\btakes? (?:itself|it) for\b/g, 0],
  ['“anew”, “seldom”', /\b(?:anew|seldom)\b/gi, 0],
  ['“is to become”, for what was asked', /\b(?:is|are) to (?:become|follow|hand|have|leave|replace)\b/g, 0],
  ['“takes a term over”, for switching to it', /\btakes? it over\b/g, 0],
  ['“nobody”, where it is a node or the leader', /\bnobody\b/gi, 22],
];

/** All that a reader may see: the page's sentences, the texts of runs and lessons, the documents. */
const texts = ['src/i18n/en', 'src/scenarios', 'docs', 'README.md'].flatMap((path) => textsUnder(join(root, path)));

function textsUnder(path: string): string[] {
  if (statSync(path).isDirectory()) return readdirSync(path).flatMap((name) => textsUnder(join(path, name)));
  if (!/\.(?:ts|json|md)$/.test(path) || /\.test(?:kit)?\.ts$|schema\.json$/.test(path)) return [];
  // Comments are for whoever reads the code.
  return [readFileSync(path, 'utf8').replace(/\/\*[^]*?\*\/|^\s*\/\/.*$/gm, '')];
}

test.each(habits)('the phrase %s stays within its limit', (_, pattern, left) => {
  const found = texts.flatMap((text) => text.match(pattern) ?? []);
  expect(found.length, found.slice(0, 30).join('\n')).toBeLessThanOrEqual(left);
});
