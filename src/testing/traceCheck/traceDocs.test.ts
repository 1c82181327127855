// Checks that docs/reference/trace-format.md documents every field of a trace, and that its example is a line from a real run.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { chooseByTestTier } from '../sweep.ts';
import { randomTrace, scenarioTrace } from './traces.testkit.ts';

const doc = readFileSync(join(import.meta.dirname, '..', '..', '..', 'docs', 'reference', 'trace-format.md'), 'utf8');
/** Fields whose contents are skipped: they have arbitrary keys, or are documented elsewhere. */
const open = new Set(['nextIndex', 'matchIndex', 'state', 'notes', 'reason', 'refused', 'command', 'run', 'options']);

/** Collects the keys of all nested objects, except ids. */
function keysOf(value: unknown, into: Set<string>): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    const isName = Array.isArray(value) || /^[Sck]\d+$/.test(key);
    if (!isName) into.add(key);
    if (isName || !open.has(key)) keysOf(inner, into);
  }
}

it('trace-format.md documents every trace field', () => {
  const keys = new Set<string>();
  for (let seed = 1; seed <= chooseByTestTier(2, 12); seed += 1) {
    for (const line of randomTrace({ seed, events: 300 }).split('\n')) keysOf(JSON.parse(line), keys);
  }
  expect(keys.size).toBeGreaterThan(70);
  const prose = doc.replace(/```.*?```/gs, '');
  const words = new Set([...prose.matchAll(/`([^`]+)`/g)].flatMap(([, code]) => code?.match(/\w+/g) ?? []));
  expect([...keys].filter((key) => !words.has(key))).toEqual([]);
});

it('the example line in trace-format.md matches the trace of its example scenario', () => {
  const [scenario, example] = [...doc.matchAll(/```json\n(.*?)```/gs)].map(([, text]) => text ?? '');
  const lines = scenarioTrace(scenario ?? '').split('\n');
  expect(JSON.parse(lines[7] ?? '')).toMatchObject(JSON.parse(example ?? '') as object);
});
