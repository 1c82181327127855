/** Checks the reports on etcd clusters in which most members were frozen or killed together. */
import { expect, it } from 'vitest';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { isMissing, type LeaderChange, type LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = new Map([...loadExcerpts('etcdLostMajority.txt'), ...loadExcerpts('etcdLateEvidence.txt')]);
const filesOf = (name: string) => recordings.get(name) ?? [];
const reportOf = (name: string, without = 'none') =>
  importNamedTexts(filesOf(name).filter(([file]) => !file.endsWith(`${without}.log`))).why[0] as LeaderChangeReport;
const lastChange = ({ changes }: LeaderChangeReport) => changes.at(-1) as LeaderChange;
const whySoLong = (report: LeaderChangeReport) => words.questions(report, lastChange(report))[1]?.answer;
const absencesOf = ({ memberStates }: LeaderChangeReport) => memberStates.filter(isMissing).map(words.absence).join('; ');

it.each([
  ['two-frozen-pre-vote', 'n2', 'n3'],
  ['two-frozen', 'n3', 'n1'],
])('names the follower that froze with the leader in %s', (name, frozen, healthy) => {
  const report = reportOf(name);
  expect(words.headline(report)).toContain(`${frozen} was probably frozen, so too few nodes were left`);
  expect(whySoLong(report)).toContain(`${healthy} was probably alone for 8`);
  expect(absencesOf(report)).not.toContain(healthy);
});

it('doesn’t blame the healthy node if the frozen leader’s log is missing', () => {
  expect(absencesOf(reportOf('two-frozen-pre-vote', 'n1'))).not.toContain('n3');
});

it('explains a wait by the nodes that were killed during it, and not by the refusals before', () => {
  const report = reportOf('killed-without-leader');
  expect(whySoLong(report)).toContain('Too few were probably up and in touch with each other for 16 s.');
  expect(words.headline(report, lastChange(report))).toMatch(/n1 was down, n2 was down and n3 was probably down, so too few/);
  expect(absencesOf(report)).toContain('n3 was probably down for 16 s');
});

it('counts only the campaigns after a loss, although others have the same second', () => {
  const campaigns = lastChange(reportOf('killed-without-leader')).went.filter(({ kind }) => kind === 'stood');
  expect(campaigns).toMatchObject([{ term: 17, lastTerm: 24 }]);
});

it('gives a lower bound for a node whose end only a refused connection shows', () => {
  expect(absencesOf(reportOf('killed-without-leader', 'n3'))).toMatch(/3016… was (probably )?down for at least [12](\.\d)? s/);
});

it('names all nodes and dates the loss if the leader was the last to be killed', () => {
  const report = reportOf('all-killed');
  expect(words.headline(report)).toMatch(/n3 was down and n1 was down, so too few .* No node led for 11 s/);
  expect(new Date(lastChange(report).at).toJSON()).toContain('17:18:07.2');
});

it('notices the end of a node that had just woken from a freeze', () => {
  expect(whySoLong(reportOf('two-killed-after-freeze'))).toContain('n2 was probably alone');
});

it('counts an ongoing loss, and leaves out the details of the previous one', () => {
  const summary = words.summary(reportOf('two-killed-after-freeze'));
  expect.soft(summary).toContain('lost twice in these logs, and possibly once more at their end.');
  expect(summary).not.toMatch(/heartbeat|lease|still in term 4/);
});

it('measures no round trip from a candidacy in whole seconds', () => {
  const log = `raft2026/12/31 17:12:12 INFO: a276b26b93dde400 became candidate at term 3
2026-12-31 17:12:12.660000 I | rafthttp: peer a6328f4c8ea6650f became active
raft2026/12/31 17:12:12 INFO: a276b26b93dde400 became leader at term 3
2026-12-31 17:12:12.666000 I | rafthttp: peer 30167845879b00c6 became active
`;
  expect(importNamedTexts([['n1.log', log]]).why[0]?.timing.quickestVoteMs).toBeNull();
});

it.each(['none', 'n2', 'n3'])('names a frozen follower, and not the nodes that it missed on waking (missing log: %s)', (without) => {
  const report = reportOf('follower-frozen', without);
  expect(words.summary(report)).toContain('n1 was probably frozen for at least 1');
  expect(words.summary(report)).not.toMatch(/n1 couldn’t reach|from n1|closed from/);
  expect(words.open(report, undefined)?.text).toMatch(/^What held n1 up\.[^.]*\.$/);
});

it('suspects a node itself if only it reports failed connections, to several others', () => {
  const report = importNamedTexts(filesOf('follower-frozen').slice(0, 1)).why[0] as LeaderChangeReport;
  expect(words.open(report, undefined)?.text).toContain('n1 may itself have been frozen or cut off');
});

it('explains the wait of the first node to restart after all were killed', () => {
  const report = reportOf('all-killed-unwitnessed');
  expect(whySoLong(report)).toMatch(/needs two of three nodes.* n1 was probably alone for 5\.\d s/);
  expect(words.headline(report)).toContain('n1 restarted during the outage.');
  expect(absencesOf(report)).toContain('n2 was probably down for at least 13 s');
});

it('blames the kill that cost the majority, although an earlier freeze was reported after it', () => {
  const report = reportOf('two-frozen-then-killed');
  expect(lastChange(report)).toMatchObject({ cause: 'ended', who: ['n4'] });
  expect(words.headline(report)).toMatch(/n1 was probably already frozen and n3 was probably (already )?frozen/);
});

it('doesn’t take the timeouts of a node that wakes up as proof of a partition', () => {
  expect(lastChange(reportOf('two-frozen-then-killed', 'n4'))).toMatchObject({ cause: 'ended', certain: false });
});

it('doesn’t deny any reason for a wait in part of which a majority was missing', () => {
  const report = reportOf('all-killed-unwitnessed');
  const change = lastChange(report);
  const delay = change.delay && { ...change.delay, cause: 'unknown' as const };
  expect(whySoLong({ ...report, changes: [{ ...change, delay }] })).toBe(
    'n2 and n3 were probably missing for some of that time, but no line explains the whole wait.',
  );
});
