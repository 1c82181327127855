import { readFileSync } from 'node:fs';
import type { LoadHookContext } from 'node:module';
import { expect, it } from 'vitest';
import { load } from './stripTypes.mjs';

const leftToNextHook = { format: 'commonjs', source: 'next' } as const;
const urlOf = (path: string): string => new URL(`../${path}`, import.meta.url).href;
const loaded = async (url: string) => load(url, {} as LoadHookContext, () => leftToNextHook);

it.each([
  ['e2e/support/playground.ts', 'export class Playground {'],
  ['src/raft/clone.ts', 'export function cloneNode('],
])('removes the types of %s, and keeps its line numbers', async (path, marker) => {
  const original = readFileSync(new URL(urlOf(path)), 'utf8');
  const stripped = (await loaded(urlOf(path))).source as string;
  const lineOfMarker = (text: string): number => text.split('\n').findIndex((line) => line.includes(marker));
  const typeDeclaration = /^(export )?(interface|type) /m;
  expect([typeDeclaration.test(original), typeDeclaration.test(stripped)]).toEqual([true, false]);
  expect(lineOfMarker(original)).toBeGreaterThan(0);
  expect(lineOfMarker(stripped)).toBe(lineOfMarker(original));
});

it('adds no helper functions, which a callback of page.evaluate would lack in the page', async () => {
  const { source } = await loaded(urlOf('e2e/support/frameClock.ts'));
  expect(source).toContain('.heldFrames?.give(count, ms)');
});

it('answers Playwright’s request for a source map with an empty module', async () => {
  expect(await loaded(urlOf('e2e/smoke.spec.ts.esm.preflight'))).toMatchObject({ source: '', shortCircuit: true });
});

it.each(['src/scenarios/lessons/02-first-election.json', 'node_modules/playwright/types/test.d.ts'])(
  'leaves %s to the next hook',
  async (path) => expect(await loaded(urlOf(path))).toBe(leftToNextHook),
);
