/**
 * Checks real etcd logs in which servers lost their data. In each recording of a wipe, all three members were killed, one was wiped,
 * and it then voted for n1. Except in `harmlessWipe`, n1 had missed ten writes, and a read confirmed that the last one was gone.
 */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import type { ImportedTrace } from './importedTrace.ts';
import { checkResults, importNamedTexts, importTexts, loadExcerpts, type NamedText, verdictOf } from './read.testkit.ts';
import { sampleForTestTier } from '../testing/sweep.ts';

const recordings = loadExcerpts('etcdMaintenance.txt');
const filesOf = (name: string): readonly NamedText[] => assertDefined(recordings.get(name), name);
const traceOf = (name: string): ImportedTrace => importNamedTexts(filesOf(name));
const violatedIn = (trace: ImportedTrace): string[] =>
  Object.entries(checkResults(trace)).flatMap(([check, result]) => (Array.isArray(result) ? check : []));

function withClockOff(files: readonly NamedText[], file: number, ms: number): ImportedTrace {
  const shift = (time: string): string => new Date(Date.parse(`2026-01-01T${time}Z`) + ms).toJSON().slice(11, 19);
  return importNamedTexts(files.map(([name, text], i) => [name, i === file ? text.replaceAll(/\d\d:\d\d:\d\d/g, shift) : text]));
}

describe('a wiped member that rejoins', () => {
  it.each([
    ['lostWrites', ['leaderCompleteness']],
    ['termWonTwice', ['electionSafety', 'oneVote', 'leaderCompleteness']],
    ['earlierTermWon', ['leaderCompleteness']],
    ['harmlessWipe', []],
  ])('is checked across the wipe in %s', (name, checks) => {
    expect(violatedIn(traceOf(name))).toEqual(checks);
  });

  it('limits only the verdict on its own term', () => {
    const trace = traceOf('harmlessWipe');
    expect(verdictOf(trace, 'oneVote')).toEqual({ check: 'oneVote', result: 'holds', asked: 5 });
    expect(verdictOf(trace, 'monotoneTerm')).toMatchObject({ result: 'holds', excludesTermResets: true });
  });

  it.each([
    ['termWonTwice', ['n2 → n3', 'n3 → n1'], 1],
    ['earlierTermWon', ['n2 → n2', 'n2 → n1'], 0],
  ])('has its leaders in the order of time in %s', (name, succession, sharedTerms) => {
    const { changes, twoLeaders } = assertDefined(traceOf(name).why[0], 'a report');
    expect(changes.map(({ from, to }) => `${from} → ${to}`)).toEqual(succession);
    expect(twoLeaders).toHaveLength(sharedTerms);
  });
});

describe('a restored cluster', () => {
  it('has verdicts that name the gap', () => {
    const trace = traceOf('restored');
    expect(verdictOf(trace, 'electionSafety')).toMatchObject({ result: 'holds', excludesTermResets: true });
    expect(verdictOf(trace, 'commitWithinLog')).not.toHaveProperty('excludesTermResets');
  });

  it('has no violation in lines that were filtered for changes of role', () => {
    const files = filesOf('restored').map(([name, text]): NamedText => [name, text.replaceAll(/^(?!.* became ).*\n/gm, '')]);
    expect(checkResults(importNamedTexts(files))).toEqual({ electionSafety: 4, monotoneTerm: expect.any(Number) });
  });

  it('is undecided if a clock is off by more than the time between two restores', () => {
    const trace = withClockOff(filesOf('restored'), 0, 8000);
    expect(verdictOf(trace, 'electionSafety')).toMatchObject({ result: 'undecided', why: 'maySpanRestore' });
    expect(trace.why[0]?.twoLeaders).toEqual([]);
  });

  it('doesn’t compare a restored process with earlier leaders just because its clock is behind', () => {
    expect(verdictOf(withClockOff(filesOf('restoredLater'), 0, -600_000), 'electionSafety')?.result).toBe('holds');
  });

  it('is recognised by its members’ names if it has a new token, unlike a replaced member', () => {
    expect(traceOf('newToken').termResets).toHaveLength(3);
    expect(traceOf('replaced').termResets).toEqual([]);
  });

  it.each([
    ['is missing', 2],
    ['lacks its start', 3],
  ])('is a second cluster if it grew from one restored member, whose log %s', (_, count) => {
    const trace = importNamedTexts(filesOf('restoredAlone').slice(0, count));
    expect([trace.clusters.length, violatedIn(trace)]).toEqual([2, []]);
  });

  it.each(sampleForTestTier([0, 1, 2], 1))('has no member that rejoins, wherever log %i is cut', (cut) => {
    const files = filesOf('restored');
    const [name, text] = assertDefined(files[cut], 'a file');
    const lines = text.split(/(?<=\n)/);
    for (let i = 5; i < lines.length; i += 10)
      for (const part of [lines.slice(0, i), lines.slice(i)]) {
        const trace = importNamedTexts(files.with(cut, [name, part.join('')]));
        expect(new Set(trace.termResets.map(({ hasRejoined }) => hasRejoined))).toEqual(new Set([false]));
        expect(violatedIn(trace)).toEqual([]);
        expect(trace.warnings.map(({ kind }) => kind)).not.toContain('clocksDiffer');
      }
  });
});

describe('incomplete logs', () => {
  const grep = (name: string, pattern: RegExp): NamedText[] =>
    filesOf(name).map(([file, text]) => [file, text.replaceAll(/.*\n/g, (line) => (pattern.test(line) ? line : ''))]);
  const cut = (name: string, ...ranges: readonly (readonly number[])[]): NamedText[] =>
    filesOf(name).map(([file, text], i) => [
      file,
      text
        .split(/(?<=\n)/)
        .slice(...(ranges[i] ?? []))
        .join(''),
    ]);

  it.each([
    ['lack the starts', grep('restored', /elect/)],
    ['lack the cluster ids', grep('restoredAlone', /^raft/)],
    ['show new member ids without names', grep('newToken', /became/)],
    ['each end before it or begin after it', cut('restoredLater', [0, 28], [124], [0, 48])],
  ])('leave a restore open if they %s', (_, files) => {
    const trace = importNamedTexts(files);
    expect(verdictOf(trace, 'electionSafety')).toMatchObject({ result: 'undecided', why: 'maySpanRestore' });
    expect([violatedIn(trace), trace.why.flatMap(({ twoLeaders }) => twoLeaders)]).toEqual([[], []]);
  });

  it('keep the leaders from both sides of a hidden restore in order', () => {
    const changes = importNamedTexts(grep('restoredAlone', /^raft/)).why[0]?.changes ?? [];
    expect(changes.map(({ term }) => term)).toEqual([3, 2, 3]);
    expect(changes.at(-1)?.withoutLeaderMs?.[1]).toBeLessThanOrEqual(3000);
  });

  it.each([
    ['a member kept its data throughout', grep('termWonTwice', /^raft/)],
    ['that shows without the wiped member’s log', grep('termWonTwice', /became/).toSpliced(1, 1)],
    ['a restore wouldn’t fit between the wins', grep('forcedLeaderGrown', /became leader/)],
  ])('prove two leaders if %s', (_, files) => {
    expect(violatedIn(importNamedTexts(files))).toContain('electionSafety');
  });
});

describe('a member whose id is in two clusters, and whose log has no cluster id', () => {
  const [, n3 = '', n1 = ''] = filesOf('restoredAlone').map(([, text]) => text);
  const lines = n1.split(/(?<=\n)/);
  const asksOldMember =
    'raft2026/12/29 03:32:51 INFO: bdcb820dbede74fc [logterm: 1, index: 3] sent MsgVote request to cc7b8723834a9187 at term 2\n';
  const oldMemberGoesOn = 'raft2026/12/29 03:32:55 INFO: dc5afe7961422e83 became follower at term 4\n';

  it.each([
    ['a new member', 'holds', lines],
    ['a new member without a log', 'holds', lines.slice(0, 6)],
    ['only itself', 'undecided', lines.slice(0, 5)],
    ['no member', 'undecided', lines.slice(3, 4)],
    ['an old member', 'violated', lines.slice(0, 5).with(2, asksOldMember)],
  ])('wins a term that the old cluster had used, and names %s: %s', (_, result, log) => {
    const trace = importTexts(n3, oldMemberGoesOn, log.join(''));
    expect(verdictOf(trace, 'electionSafety')?.result).toBe(result);
    expect(trace.why.some(({ twoLeaders }) => twoLeaders.length > 0)).toBe(result === 'violated');
  });
});

describe('a cluster that is restored on n1, to which n2 and n3 are then added with new ids', () => {
  const without = (lines: RegExp): NamedText[] => filesOf('restoredAndGrown').map(([name, text]) => [name, text.replace(lines, '')]);

  it.each([
    ['complete logs', filesOf('restoredAndGrown')],
    ['logs that begin at the first election', without(/^[^]*?(?=^.*elected leader)/m)],
    ['only Raft’s lines', without(/^(?!raft).*\n/gm)],
    ['only Raft’s lines of n2 and n3', without(/^(?!raft).*\n/gm).slice(1)],
  ])('has no two leaders in %s, whichever clock is off', (_, files) => {
    for (const file of files.keys())
      for (const ms of [-600_000, -20_000, 20_000, 600_000]) {
        const trace = withClockOff(files, file, ms);
        expect([violatedIn(trace), trace.why.flatMap(({ twoLeaders }) => twoLeaders)]).toEqual([[], []]);
      }
  });
});

describe('a wiped server and its old leader', () => {
  const [leader, wiped] = ['a'.repeat(16), 'b'.repeat(16)];
  const line = (second: number, text: string): string => `2026-01-01 00:00:${second}.000000 I | raft: ${text}\n`;
  const follows = (second: number): string => line(second, `raft.node: ${wiped} elected leader ${leader} at term 5`);
  const starts = line(30, `newRaft ${wiped} [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`);
  const importWithLeaderLog = (from: number, until: number, lastTerm: number): ImportedTrace =>
    importTexts(
      line(from, `${leader} became leader at term 5`) + line(until, `${leader} became follower at term ${lastTerm}`),
      follows(11) + starts + follows(40),
    );

  it('violate Election Safety if both then win the same term', () => {
    const rival = `${starts.replace(wiped, leader).replace(':30.', ':10.')}${line(50, `${leader} became leader at term 6`)}`;
    expect(violatedIn(importTexts(rival, follows(11) + starts + line(40, `${wiped} became leader at term 6`)))).toEqual(['electionSafety']);
  });

  it('violate it too if both list each other as voters', () => {
    const start = starts.replace('[]', `[${leader},${wiped}]`);
    const rival = start.replace(wiped, leader).replace(':30.', ':10.') + line(50, `${leader} became leader at term 6`);
    expect(violatedIn(importTexts(rival, follows(11) + start + line(40, `${wiped} became leader at term 6`)))).toEqual(['electionSafety']);
  });

  it.each([
    [40, 5, true],
    [25, 5, false],
    [40, 6, false],
  ])('have a third member that follows that leader at second %i in term %i; rejoined: %s', (second, term, hasRejoined) => {
    const third = 'c'.repeat(16);
    const log =
      line(10, `${third} became follower at term 5`) + line(second, `raft.node: ${third} elected leader ${leader} at term ${term}`);
    expect(importTexts(log, follows(11) + starts + follows(40)).termResets).toMatchObject([{ hasRejoined }]);
  });

  it('count their shared term once', () => {
    expect(checkResults(importWithLeaderLog(10, 50, 6))).toMatchObject({ electionSafety: 1 });
  });

  it.each([
    ['begins after the server’s previous process', 35, 50, 6],
    ['ends before the contact', 10, 35, 6],
    ['goes back to an earlier term', 10, 50, 2],
  ])('aren’t known to be in one cluster if the leader’s log %s', (_, from, until, lastTerm) => {
    expect(importWithLeaderLog(from, until, lastTerm).termResets).toMatchObject([{ lostTerm: 5, hasRejoined: false }]);
  });
});

it('finds the entries that --force-new-cluster lost on a member that was behind', () => {
  expect(violatedIn(traceOf('forcedBehind'))).toEqual(['leaderCompleteness']);
  expect(violatedIn(traceOf('forced'))).toEqual([]);
});

it('recognises a wiped hashicorp/raft server by its empty configuration', () => {
  const starts = (second: number, index: number): string =>
    [`initial configuration: index=${index} servers=[]`, 'entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader=']
      .map((message) => `2026-01-01T00:00:${second}.000Z [INFO]  agent.server.raft: ${message}\n`)
      .join('');
  expect(importTexts(starts(10, 0) + starts(20, 1) + starts(30, 0)).termResets).toMatchObject([{ at: 4 }]);
});
