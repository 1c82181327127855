/** Checks what the `lab` command takes from the output of a test. */
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { judgeRun } from './judgeRun.ts';
import { parseTestOutput } from './testOutput.ts';

const parse = (output: string) => parseTestOutput(output, { folder: resolve('/lab/raft'), testerFiles: ['config.go'] });
const stepsAfterExit = (output: string) =>
  judgeRun('Test', { records: [], end: undefined }, parse(output)).finding?.happened.map(({ text }) => text);

it.for([
  ['S1 is leader\n    config.go:60: one(1) failed to reach agreement\nS1 stops\n', 'one(1) failed to reach agreement'],
  ['Fatal: expected one leader, got none\n        /lab/raft1/test.go:9\n', 'expected one leader, got none'],
  ['12:00:00 apply error: server 0 apply out of order 9\n', 'apply error: server 0 apply out of order 9'],
] as const)('finds the test’s message in %j', ([output, message]) => {
  expect(parse(output).message).toBe(message);
});

it('finds the student’s frames in a panic', () => {
  const frames = [
    ['panic({0x1, 0x2})', '/go/runtime/panic.go:9 +0x1'],
    ['6.5840/raft.(*Raft).ticker.func1(0xc0)', '/lab/raft/raft.go:42 +0x1'],
    ['6.5840/raft.(*config).one(...)', '/lab/raft/config.go:7'],
  ];
  const output = `panic: index out of range [-1]\n\ngoroutine 7 [running]:\n${frames.map((frame) => frame.join('\n\t')).join('\n')}\n`;
  expect(parse(output).panic).toEqual({
    text: 'panic: index out of range [-1]',
    stack: [{ file: 'raft.go', line: 42, function: 'ticker' }],
  });
});

it('quotes the last line before the process ended, where log.Fatal puts its message', () => {
  expect(stepsAfterExit('=== RUN   Test\ndebug\n2000/01/01 00:00:00 failed to decode\r\n\n')).toEqual([
    'Something called os.Exit or log.Fatal, or killed the process. The last line of output was “failed to decode”.',
  ]);
  expect(stepsAfterExit('=== RUN   Test\n')).toEqual(['Something called os.Exit or log.Fatal, or killed the process.']);
});

it('finds the test’s warning about the term, which has no line break', () => {
  const warning = 'warning: term changed even though there were no failures';
  expect(parse(`${warning}  ... Passed --   3.0  3  112\n`).warning).toBe(warning);
  expect(parse('warning: my own debugging output\n').warning).toBeUndefined();
});

it('quotes labrpc’s error without the number that the hooks add to a method', () => {
  const { lastLine } = parse('2027/01/10 12:00:00 labrpc.Service.dispatch(): unknown method Vote in Raft.Vote 4; expecting one of [Ask]\n');
  expect(lastLine).toContain('in Raft.Vote; expecting');
});
