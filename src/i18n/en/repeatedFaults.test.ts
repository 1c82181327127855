/** Checks the report on an etcd cluster that lost its leader five times, against the faults that were injected. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, importSamples, loadExcerpts } from '../../importers/read.testkit.ts';
import { detailsBeside, type LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { experimentFromLogs } from '../../session/experiments/experimentFromLogs.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const files = assertDefined(loadExcerpts('etcdRepeatedFaults.txt').get('one-fault-after-another'), 'the logs');
const reportOf = (logs: typeof files) => assertDefined(importNamedTexts(logs).why[0], 'a report');
const [all, onlyN2] = [reportOf(files), reportOf(files.slice(1, 2))];
const changeOf = ({ changes }: LeaderChangeReport, index: number) => assertDefined(changes[index], 'the change');

/** Returns the statements under "Why did the leader go?" and under "Why did it take this long?". */
const answersFor = (index: number) =>
  words.questions(all, changeOf(all, index)).map(({ statements }) => statements.map(words.statement).join(' '));

it('gives a lower bound for the campaigns of several candidates, which were ten', () => {
  expect(answersFor(4)[1]).toContain('n2 and n3 asked for votes at least six times in 17 s');
});

it('doesn’t explain a wait by a restart that came after it', () => {
  const [loss, wait] = answersFor(4);
  expect(loss).toContain('n1 started again.');
  expect(wait).not.toContain('n1 started again.');
  expect(wait).toContain('n3 started again.');
});

it('doesn’t explain a loss by the timeout of a follower that was frozen then', () => {
  const [loss, wait] = answersFor(1);
  expect(loss).not.toContain('n2 heard nothing');
  expect(wait).toMatch(/n2 was probably frozen.* n2 was back. n2 heard nothing from n3/);
});

it('reports a node’s return only if it has reported its absence', () => {
  const report = assertDefined(importSamples('incidents/etcd-slow-disk/m1.log').why[0], 'a report');
  expect(changeOf(report, 0).went.map(words.statement).join(' ')).not.toContain('was back');
});

it('suspects a crash if a follower loses its leader just after that leader closed its connections', () => {
  expect(words.headline(onlyN2, changeOf(onlyN2, 0))).toMatch(/No node led for 1.1 s. Probably bc23…’s process ended/);
});

it('shows the details only with the change that they are about', () => {
  expect(onlyN2.details).not.toEqual([]);
  const shown = onlyN2.changes.map((change) => detailsBeside(onlyN2, change));
  expect(shown).toEqual(onlyN2.changes.map((_, i) => (i === onlyN2.main ? onlyN2.details : [])));
});

it('gives the experiment a stall that covers the freeze of 8.2 s', () => {
  const { stallMs } = experimentFromLogs(all, { timeout: 'yours', caveat: 'Short logs.' }).values;
  expect(stallMs).toBeGreaterThan(8163);
  expect(stallMs).toBeLessThan(8500);
});

it('names the node of a single pasted log as it names itself', () => {
  const [, text] = assertDefined(files[0], 'a log');
  expect(importNamedTexts([['stdin', text]]).lanes.map(({ label }) => label)).toEqual(['n1']);
});
