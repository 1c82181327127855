import { expect, it } from 'vitest';
import { compactProgramLine } from './lineSummaries.ts';

it('an @raft line keeps all its content, with the short fields first', () => {
  expect(compactProgramLine('INFO @raft {"t": 1.5, "n": "S1", "log": [1], "term": "2", "send": {"to": "S2"}, "vote": null}')).toBe(
    'S1 term="2" send={to:S2} vote=null log=[1] t=1.5 INFO',
  );
});

it.each(['@raft {"n": "S1", "te', '@raft {"test": "One"}', 'plain text', '{:valid? true}'])('%s is shown unchanged', (line) => {
  expect(compactProgramLine(line)).toBe(line);
});

it('a Jepsen operation is shown in its text form, with its other fields last', () => {
  expect(compactProgramLine('{:index 1, :time 100, :type :ok, :process 0, :f :write, :value 1}')).toBe('0 :ok :write 1 :index 1 :time 100');
});
