import { expect, it } from 'vitest';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { formatStallAdvice } from './stallReport.ts';

const reportOf = (name: string) => importNamedTexts(loadExcerpts('etcdLateEvidence.txt').get(name) ?? []).why[0] as LeaderChangeReport;

it.each([
  ['frozen-and-killed', /n1 was frozen for at least 18 s.*about 20 s.*stallMs=20\d{3} /],
  ['follower-frozen', /n1 was probably frozen for at least 12 s.*about 17 s.*stallMs=16\d{3} /],
])('takes the stall in %s from the freeze, whose length no line reports', (name, expected) => {
  expect(formatStallAdvice(reportOf(name)).join(' ')).toMatch(expected);
});

it('says if a stall is longer than the experiment allows', () => {
  const report = { ...reportOf('follower-frozen'), timing: { longestStallMs: 50_000, quickestVoteMs: null } };
  expect(formatStallAdvice(report).join(' ')).toMatch(/took 50 s.*outlasts 40 s, the experiment’s limit.*stallMs=40000/);
});
