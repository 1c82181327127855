/** Tests the report on real etcd clusters in which one member was restarted with --force-new-cluster, on another port, while the others ran. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { findLeaderTerms } from '../leaderTerms.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../read.testkit.ts';

const recordings = loadExcerpts('etcdMaintenance.txt');
const filesOf = (name: string): readonly NamedText[] => assertDefined(recordings.get(name), name);
const explain = (files: readonly NamedText[]) => assertDefined(importNamedTexts(files).why[0], 'a report');

describe('the follower n2 is forced, and then the old leader n1 is killed for 5 s', () => {
  const files = filesOf('forcedThenKilled');

  it('explains the outage of the old cluster, which can’t count on n2', () => {
    const missing = [
      { member: 'n2', state: 'separated' },
      { member: 'n1', state: 'down' },
    ];
    expect(explain(files).changes).toMatchObject([
      { from: 'n1', to: 'n3', cause: 'ended', missing, delay: { cause: 'noMajority', voters: 3 } },
    ]);
  });

  it('shows all three as up in the end', () => {
    const { memberStates, members } = explain(files);
    expect(members.map(({ name }) => memberStates.findLast(({ member, state }) => member === name && state !== 'unknown')?.state)).toEqual([
      'up',
      'up',
      'up',
    ]);
  });

  it('doesn’t let a later term of the old cluster end that of n2', () => {
    expect(findLeaderTerms(importNamedTexts(files)).filter(({ until }) => until === null)).toMatchObject([{ term: 3 }, { term: 6 }]);
  });
});

describe('the leader n3 is forced, both sides elect a leader in term 3, and n6 joins n3', () => {
  const files = filesOf('forcedLeaderGrown');

  it('assigns the new member to the new cluster', () => {
    expect(explain(files)).toMatchObject({
      forcedClusters: [{ founder: 'n3', members: [{ member: 'n3' }, { member: 'n6' }] }],
      changes: [{ from: 'n3', to: 'n1' }],
    });
  });

  it('reports the entry that n3 discarded, which was an acknowledged write', () => {
    expect(explain(files).remarks.map(({ kind }) => kind)).toEqual(['twoClusters', 'forcedMembers', 'discardedEntries']);
  });

  it('gives each member states without gaps or overlaps', () => {
    const { members, memberStates, from, until } = explain(files);
    for (const { name } of members) {
      const spans = memberStates.filter(({ member }) => member === name);
      expect([...spans.map((span) => span.from), until]).toEqual([from, ...spans.map((span) => span.until)]);
    }
  });
});

it('keeps a restart of the forced member apart from the old cluster’s changes', () => {
  expect(explain(filesOf('forcedRestarted')).changes.map(({ from, to, forcedBy }) => [from, to, forcedBy])).toEqual([
    ['n1', 'n3', undefined],
    ['n1', 'n1', 'n1'],
  ]);
});

describe('a removal', () => {
  const removalsIn = (files: readonly NamedText[]) => explain(files).memberStates.filter(({ state }) => state === 'removed');
  const forcedLogWithout = (lines: RegExp): NamedText[] =>
    filesOf('forcedRestarted')
      .slice(0, 1)
      .map(([name, text]) => [name, text.replace(lines, '')]);

  it.each([
    ['the old cluster’s logs', filesOf('forcedLeaderGrown').slice(1)],
    ['any log but the new member’s', filesOf('forcedLeaderGrown').slice(2)],
    ['the old leader’s log', filesOf('forcedRestarted').slice(0, 1)],
    ['the lists of voters', forcedLogWithout(/.*voters=.*\n/g)],
    ['the forced start', forcedLogWithout(/^[^]*12:00:10.*\n/)],
  ])('by force leaves open that the member is up in the old cluster, without %s', (_, files) => {
    const doubted = { certain: false, alternatives: ['up'] };
    expect(removalsIn(files)).toMatchObject([doubted, doubted]);
  });

  it('by force doesn’t apply to a member whose log goes on', () => {
    const files = filesOf('forcedLeaderGrown').toSpliced(1, 1);
    expect(removalsIn(files)).toMatchObject([{ member: '8b8e…', certain: false, alternatives: ['up'] }]);
    expect(explain(files).memberStates.findLast(({ member }) => member === 'n1')?.state).toBe('up');
  });

  it.each([
    ['the member reports it', filesOf('forcedOut')],
    ['the member was replaced', filesOf('forced')],
    ['the cluster agreed to shrink to one member', filesOf('shrunk').slice(0, 1)],
  ])('is certain if %s', (_, files) => {
    expect(new Set(removalsIn(files).map(({ certain }) => certain))).toEqual(new Set([true]));
  });
});

describe('made-up lines after n2 was forced', () => {
  const line = (second: number, text: string): string => `2026-06-01 10:00:${second}.000000 I | ${text}\n`;
  const id = (node: number): string => String(node).repeat(16);
  const start = (second: number): string => line(second, 'etcdmain: etcd Version: 3.4.23');
  const wins = (second: number, node: number, term: number): string => line(second, `raft: ${id(node)} became leader at term ${term}`);
  const follows = (second: number, node: number, leader: number, term: number): string =>
    line(second, `raft: raft.node: ${id(node)} elected leader ${id(leader)} at term ${term}`);
  const n1 = start(10) + line(10, `raft: ${id(1)} became follower at term 4`) + wins(11, 1, 5);
  const forcing = start(20) + line(21, `etcdserver: forcing restart of member ${id(2)} in cluster c at commit index 9`) + wins(22, 2, 6);
  const n2 = start(10) + follows(11, 2, 1, 5) + forcing;
  const reportOf = (...texts: readonly string[]) => explain(texts.map((text, i) => [`${'abc'[i]}.log`, text]));
  const isInDoubt = (...texts: readonly string[]) => reportOf(...texts).changes[0]?.went.some(({ kind }) => kind === 'mayStillLead');

  it.each([
    ['an old member wins again', [n1 + start(30) + wins(32, 1, 7), n2], 1],
    ['that member has followed n2 without a restart', [n1 + follows(25, 1, 2, 6) + wins(32, 1, 7), n2], 0],
    [
      'that member was restored from a backup',
      [n1 + start(30) + line(30, `raft: ${id(1)} became follower at term 1`) + wins(32, 1, 2), n2],
      0,
    ],
    ['the winner has joined n2, with a clock that is behind', [n1, n2, start(15) + follows(16, 3, 2, 6) + wins(32, 3, 7)], 0],
    ['an old member wins after such a member has joined', [n1 + wins(32, 1, 7), n2, start(15) + follows(16, 3, 2, 6)], 1],
    [
      'an old member that started before n2’s election follows it',
      [n1 + wins(32, 1, 7), n2, follows(11, 3, 1, 5) + start(21) + follows(23, 3, 2, 6)],
      0,
    ],
    ['the winner has no line from before', [n1, n2, wins(32, 3, 7)], 0],
  ])('counts the forced clusters if %s', (_, texts, count) => {
    expect(reportOf(...texts).forcedClusters).toHaveLength(count);
  });

  it('doesn’t call a second forced member the old cluster', () => {
    const again = start(30) + line(31, `etcdserver: forcing restart of member ${id(1)} in cluster c at commit index 9`) + wins(32, 1, 6);
    expect(reportOf(n1 + again, n2).remarks[0]?.kind).toBe('bothForced');
  });

  it('lets n2 return to the old cluster in a new process', () => {
    const { forcedClusters } = reportOf(n1 + wins(32, 1, 7), n2 + start(40) + follows(41, 2, 1, 7));
    expect(forcedClusters[0]?.members.map(({ from, until }) => until - from)).toEqual([19_000]);
  });

  it('leaves a second cluster open without the old leader’s log, unless n2 had lost that leader', () => {
    expect(isInDoubt(n2)).toBe(true);
    expect(isInDoubt(n2.replace(forcing, line(15, `raft: raft.node: ${id(2)} lost leader ${id(1)} at term 5`) + forcing))).toBe(false);
  });

  it('doesn’t take the old leader’s removal by n2 as the cause of a loss', () => {
    const removal = line(22, `etcdserver/membership: removed member ${id(1)} from cluster c`);
    const withoutStartLine = follows(11, 2, 1, 5) + forcing.replace(start(20), '') + removal;
    expect(reportOf(withoutStartLine).changes).toMatchObject([{ cause: 'unknown', certain: false }]);
  });

  it('leaves it open without the log of n2, if a new member drops a leader that goes on', () => {
    const n3 = start(24) + follows(25, 3, 2, 6) + line(25, `etcdserver/membership: removed member ${id(1)} from cluster c`);
    const goesOn = [30, 40].map((second) => line(second, 'embed: ready to serve client requests')).join('');
    expect([isInDoubt(n1 + goesOn, n3), isInDoubt(n1, n3)]).toEqual([true, false]);
  });
});
