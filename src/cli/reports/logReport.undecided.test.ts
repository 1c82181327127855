/** Checks that an undecided verdict gives the reader the lines to inspect. */
import { expect, it } from 'vitest';
import { importNamedTexts, loadExcerpts, type NamedText, verdictOf } from '../../importers/read.testkit.ts';
import { buildLogCheckJson, formatLogCheckFindings } from './logReport.ts';

const win = (id: number | string) => `raft2026/01/01 10:00:00 INFO: ${id} became leader at term 2`;

function report(files: readonly NamedText[]) {
  const trace = importNamedTexts(files);
  const verdicts = [verdictOf(trace, 'electionSafety')].filter((each) => each !== undefined);
  return { json: buildLogCheckJson(trace, verdicts), text: formatLogCheckFindings(trace, verdicts).join('\n') };
}

it('cites the wins that a restore may separate, once, and says what would decide it', () => {
  const files = loadExcerpts('etcdMaintenance.txt').get('restored') ?? [];
  const { json, text } = report(files.map(([name, log]) => [name, log.replaceAll(/^(?!.*became leader).*\n/gm, '')]));
  expect(json).toMatchObject({ outcome: 'undecided', verdicts: [{ lines: [expect.any(String), expect.any(String)] }] });
  expect(text.match(/\.log:\d+\) and .*\.log:\d+\) both lead term/g)).toHaveLength(1);
  expect(text).toContain('unfiltered log');
});

it('cites a last line that may be cut off', () => {
  const { json } = report([
    ['a.log', `${win(1)}\n`],
    ['b.log', win(2)],
  ]);
  expect(json).toMatchObject({ verdicts: [{ result: 'undecided', lines: ['a.log:1', 'b.log:1'] }] });
});

it.each([
  ['', 'undecided', 'a and b may both have led in term 2'],
  ['\n', 'violated', 'a and b both led in term 2'],
])('states two leaders as firmly as the check does, if a log ends with %j', (end, result, says) => {
  const { json } = report([
    ['a.log', `${win('a')}\n`],
    ['b.log', win('b') + end],
  ]);
  expect(json).toMatchObject({ verdicts: [{ result }] });
  expect(JSON.stringify(json)).toContain(says);
});
