import { expect, test } from 'vitest';
import { termColors, termColorDeclarations } from './termColors.ts';

const coloured = [1, 8, 0];

/** Resolves the CSS variable of a term's fill, as a browser would. */
function fillOf(term: number): string | undefined {
  const [, name, fallback] = /^var\((.+?), (.+)\)$/.exec(termColors(term).fill) ?? [];
  return new RegExp(`${name}:(.+?);`).exec(termColorDeclarations(coloured))?.[1] ?? fallback;
}

test('terms with a leader have their colours in turn, and the others are grey', () => {
  expect([1, 8, 2].map(fillOf)).toEqual(['var(--t1)', 'var(--t2)', 'var(--n-6)']);
});

test('an explicit term list gives the same colours as the CSS variables, and term 0 stays grey', () => {
  expect([1, 8, 2, 0].map((term) => termColors(term, coloured).fill)).toEqual([...[1, 8, 2].map(fillOf), 'var(--n-4)']);
});
