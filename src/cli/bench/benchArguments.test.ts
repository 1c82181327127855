import { expect, it } from 'vitest';
import { readBenchArguments } from './benchArguments.ts';

it('without sections, a comparison takes those that it can compare', () => {
  expect(readBenchArguments([]).sections).toContain('failover');
  const { sections, against } = readBenchArguments(['--against', 'main']);
  expect([against, sections.has('simulation'), sections.has('failover')]).toEqual(['main', true, false]);
});

it.each([
  [['simulaton'], /no section .simulaton.*simulation/],
  [['failover', '--against', 'main'], /can’t compare failover/],
  [['--rounds', '5'], /from 6/],
  [['--against'], /--against/],
])('%j is refused with the reason', (args, reason) => {
  expect(() => readBenchArguments(args)).toThrow(reason);
});
