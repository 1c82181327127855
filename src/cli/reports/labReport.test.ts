import { expect, it } from 'vitest';
import { createAnsiTextStyles } from '../io/style.ts';
import { RunScript } from '../lab/recording.testkit.ts';
import { buildLabJson, describeDoubts, formatLabFields, formatLabResult, LabTally } from './labReport.ts';

const style = createAnsiTextStyles(false);

it('doesn’t ask for a field that the solution may not need', () => {
  expect(formatLabFields({ entryIndex: 'Index' }, style).join()).toMatch(/snapshot +not needed/);
  expect(formatLabFields({}, style).join()).toContain('needed only once you take snapshots');
  expect(describeDoubts({ fields: {}, tally: new LabTally() })[3]).toMatch(/haven’t written that part yet.*--field log=FIELD/);
});

it.for([
  [{ log: 'log' }, 'the log field, so rules that need it '],
  [{ log: 'log', commit: 'commit' }, 'the log and commit fields, so rules that need them '],
] as const)('lists the unconfirmed fields %j', ([fields, text]) => {
  const result = { goVersion: '', isVirtualTime: true, fields, tally: new LabTally(), failure: undefined };
  expect(formatLabResult(result, style).join()).toContain(text);
});

it('counts no skipped test as passed, and has no verdict if all were skipped', () => {
  const fields = { term: 'a', vote: 'b', role: 'c', log: 'd', commit: 'e' };
  const result = { goVersion: '', isVirtualTime: true, fields, tally: new LabTally(), failure: undefined };
  result.tally.add({ ...new RunScript().judge(undefined, { result: 'skipped' }), test: 'TestA', number: 1, outputFile: '' });
  expect(buildLabJson(result)).toMatchObject({ outcome: 'undecided', skipped: { TestA: 1 } });
  expect(formatLabResult(result, style).join()).toContain('? Every test was skipped');
  result.tally.add({ ...new RunScript().judge(), test: 'TestB', number: 1, outputFile: '' });
  expect(buildLabJson(result)).toEqual(expect.objectContaining({ outcome: 'passed', passed: { TestB: 1 } }));
  expect(formatLabResult(result, style).join()).toMatch(/1 of 2 runs passed.*Skipped: TestA/);
});

it('quotes labgob even if the tests pass', () => {
  const result = { goVersion: '', isVirtualTime: true, fields: {}, tally: new LabTally(), failure: undefined };
  result.tally.add({ ...new RunScript().judge(undefined, {}, ['labgob warning: x']), test: 'Test', number: 1, outputFile: '' });
  expect(formatLabResult(result, style)).toContain('labgob warning: x');
  expect(buildLabJson(result)).toMatchObject({ labgob: ['labgob warning: x'] });
});

it('repeats the warning of a test that passes', () => {
  const result = { goVersion: '', isVirtualTime: true, fields: {}, tally: new LabTally(), failure: undefined };
  result.tally.add({ ...new RunScript().judge(), warning: 'warning: x', test: 'TestA', number: 1, outputFile: '' });
  expect(formatLabResult(result, style)).toContain('TestA: warning: x');
  expect(buildLabJson(result)).toMatchObject({ warnings: ['TestA: warning: x'] });
});
