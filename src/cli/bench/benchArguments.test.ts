import { expect, it } from 'vitest';
import { parseArguments } from '../parser/options.ts';
import { BENCH_COMMAND_SPEC, readBenchArguments } from './benchArguments.ts';

const read = (args: readonly string[]) => readBenchArguments(parseArguments(BENCH_COMMAND_SPEC.options, args));

it('--against defaults to the sections that can be compared', () => {
  expect(read([]).sections).toContain('failover');
  const { sections, against } = read(['--against', 'main']);
  expect([against, sections.has('simulation'), sections.has('failover')]).toEqual(['main', true, false]);
});

it.each([
  [['simulaton'], /no section .simulaton.*simulation/],
  [['failover', '--against', 'main'], /can’t compare failover/],
  [['--rounds', '5'], /from 6/],
  [['--against'], /--against/],
])('%j is refused with the reason', (args, reason) => {
  expect(() => read(args)).toThrow(reason);
});
