/** Checks what the `lab` command takes from the output of a test. */
import { expect, it } from 'vitest';
import { judgeRun } from './judgeRun.ts';
import { parseTestOutput } from './testOutput.ts';

const parse = (output: string) => parseTestOutput(output, { folder: '/lab/raft', testerFiles: [] });
const stepsAfterExit = (output: string) =>
  judgeRun('Test', { records: [], end: undefined }, parse(output)).finding?.happened.map(({ text }) => text);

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
