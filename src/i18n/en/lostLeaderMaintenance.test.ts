/** Tests the report on etcd clusters whose voters or terms aren't what they once were. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, importTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const line = (second: number, text: string): string => `2026-06-01 10:00:${second}.000000 I | ${text}\n`;
const reportOf = (...logs: readonly string[]) =>
  assertDefined(importTexts(...logs.map((log) => line(10, 'etcdserver: starting server...') + log)).why[0], 'a report');
const voters = (node: number, list: string): string => line(10, `raft: ${node} switched to configuration voters=(${list})`);
const shrinks = (node: number): string => voters(node, '1 2 3 4 5') + voters(node, '1 2 3');
const follows = (node: number): string => line(11, `raft: raft.node: ${node} elected leader 1 at term 5`);
const loses = (node: number): string =>
  line(20, `raft: raft.node: ${node} lost leader 1 at term 6`) + line(40, `raft: ${node} became candidate at term 7`);
const LEADS = line(11, 'raft: 1 became leader at term 5');
const ordinary = (second: number): string => line(second, 'embed: ready to serve client requests');

it('counts two leaderless members as a majority once five voters have become three', () => {
  const report = reportOf(LEADS + ordinary(30), ...[2, 3].map((node) => shrinks(node) + follows(node) + loses(node)));
  expect(words.headline(report)).toContain('No node leads as of the last line');
});

it('doesn’t expect a leader to step down because removed members lose it', () => {
  const { memberStates } = reportOf(shrinks(1) + LEADS + ordinary(12), ...[4, 5].map((node) => follows(node) + loses(node)));
  expect(memberStates.findLast(({ member }) => member === 'n1')?.state).toBe('up');
});

it('doesn’t take the voters from newRaft, after which members may have been added', () => {
  const start = line(10, 'raft: newRaft 2 [peers: [1,2], term: 5, commit: 3, applied: 3, lastindex: 3, lastterm: 5]');
  expect(reportOf(LEADS, start + follows(2) + loses(2), follows(3)).changes[0]?.delay?.voters).toBe(3);
});

it('doesn’t call a falling term a restart', () => {
  expect(words.summary(reportOf(follows(2) + line(20, 'raft: 2 became follower at term 1')))).not.toContain('restarted');
});

it('says that the only voter was missing', () => {
  const crash = line(20, 'panic: runtime error');
  const report = reportOf(
    voters(1, '1') + LEADS + crash + line(40, 'etcdmain: etcd Version: 3.4.23') + line(41, 'raft: 1 became leader at term 6'),
  );
  expect(words.questions(report, assertDefined(report.changes[0], 'a change'))[1]?.answer).toBe('The only voter was missing.');
});

it('doesn’t say that the process of a new member had ended', () => {
  const { why } = importNamedTexts(loadExcerpts('etcdMaintenance.txt').get('grown') ?? []);
  expect(why[0]?.changes[0]?.went.map(words.statement)).toContain('n2 was down. No line shows that it had started yet.');
});

const recorded = (name: string, count = Infinity) =>
  assertDefined(importNamedTexts(loadExcerpts('etcdMaintenance.txt').get(name)?.slice(0, count) ?? []).why[0], name);

it.each([
  ['voterNeverStarted', 'n1’s process ended, so n2 lost its majority. 371e… hadn’t answered since it was added as a voter.'],
  ['allKilled', 'n1 was down and n3 was probably down, so too few nodes were left'],
  ['forcedThenKilled', 'In the old cluster: n1’s process ended. n2 was already in another cluster'],
  ['forcedRestarted', 'In n1’s new cluster: n1 lost the lead. No node led for 0.74 to 9.4 s. Probably n1’s process ended.'],
])('tells what the other members did in %s', (name, sentence) => {
  expect(words.headline(recorded(name))).toContain(sentence);
});

it('doesn’t say that a leader was lost or replaced if it may lead a second cluster', () => {
  const report = recorded('forcedBeside', 1);
  expect(words.headline(report)).toMatch(/^There may have been two clusters/);
  expect(words.summary(report)).not.toMatch(/took over|was lost/);
});

it('doesn’t ask about other causes if there are none', () => {
  const report = recorded('killedInTurn');
  const change = assertDefined(report.changes[report.main], 'a change');
  expect(words.open(report, { ...change, rivals: [] })?.text).toMatch(/^Whether the process was stopped or crashed/);
});

it.each(['forcedBeside', 'voterNeverStarted'])('has no details about the cluster’s first election in %s, which lacks a log', (name) => {
  const { details, from } = recorded(name);
  expect(details.flatMap(({ lines }) => lines).filter(({ at }) => at < from + 3000)).toEqual([]);
});

it('says on the timeline which cluster had no leader', () => {
  const report = recorded('forcedRestarted');
  expect(report.changes.map((change) => words.band(report, change).split(':')[0])).toEqual(['old cluster', 'new cluster']);
});

it('doesn’t take an addition that a member replays at its start for a new voter', () => {
  const files = loadExcerpts('etcdMaintenance.txt').get('voterNeverStarted') ?? [];
  const replayed = files.map(([, text]) => text.replaceAll(/^(.{31}).*added member 371e/gm, '$1etcdmain: etcd Version: 3.4.23\n$&'));
  const spans = importTexts(...replayed).why[0]?.memberStates.filter(({ member, state }) => member === '371e…' && state === 'down');
  expect(spans?.map(({ evidence }) => evidence[0]?.kind)).toEqual(['refused']);
});

it('leaves out an error from before the first election of a new cluster, even with a log missing', () => {
  const created = line(10, 'raft: 2 became follower at term 0') + line(10, 'rafthttp: dial tcp 10.0.0.3:2380: connect: connection refused');
  expect(words.summary(reportOf(LEADS + ordinary(12).repeat(60), created + follows(2) + loses(2)))).not.toContain('10.0.0.3');
});
