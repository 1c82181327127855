import { expect, it } from 'vitest';
import { compactProgramLine } from './lineSummaries.ts';

it('an @raft line keeps all its content, with the short fields first', () => {
  expect(compactProgramLine('INFO @raft {"t": 1.5, "n": "S1", "log": [1], "term": "2", "send": {"to": "S2"}, "vote": null}')).toBe(
    'S1 term="2" send={to:S2} vote=null log=[1] t=1.5 INFO',
  );
});

it.each(['@raft {"n": "S1", "te', '@raft {"test": "One"}', 'plain text'])('%s is shown unchanged', (line) => {
  expect(compactProgramLine(line)).toBe(line);
});

it('a Jepsen operation has its index and time last', () => {
  expect(compactProgramLine('{:index 1, :time 100, :type :ok, :process 0, :f :write, :value 1}')).toBe(
    '{:type :ok, :process 0, :f :write, :value 1, :index 1, :time 100}',
  );
});
