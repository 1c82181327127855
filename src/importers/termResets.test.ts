/**
 * Checks real etcd logs in which servers lost their data. In each recording of a wipe, all three members were killed, one was wiped,
 * and it then voted for n1. Except in `harmlessWipe`, n1 had missed ten writes, and a read confirmed that the last one was gone.
 */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import type { ImportedTrace } from './importedTrace.ts';
import { checkResults, importNamedTexts, importTexts, loadExcerpts, type NamedText, verdictOf } from './read.testkit.ts';

const recordings = loadExcerpts('etcdMaintenance.txt');
const filesOf = (name: string): readonly NamedText[] => assertDefined(recordings.get(name), name);
const traceOf = (name: string): ImportedTrace => importNamedTexts(filesOf(name));
const violatedIn = (trace: ImportedTrace): string[] =>
  Object.entries(checkResults(trace)).flatMap(([check, result]) => (Array.isArray(result) ? check : []));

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
    const later = (time: string): string => new Date(Date.parse(`2026-01-01T${time}Z`) + 8000).toJSON().slice(11, 19);
    const trace = importNamedTexts(
      filesOf('restored').map(([name, text], i) => [name, i === 0 ? text.replaceAll(/\d\d:\d\d:\d\d/g, later) : text]),
    );
    expect(verdictOf(trace, 'electionSafety')).toMatchObject({ result: 'undecided', why: 'maySpanRestore' });
    expect(trace.why[0]?.twoLeaders).toEqual([]);
  });

  it.each([0, 1, 2])('has no member that rejoins, wherever log %i is cut', (cut) => {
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

describe('a wiped server that follows its old leader', () => {
  const [leader, wiped] = ['a'.repeat(16), 'b'.repeat(16)];
  const line = (second: number, text: string): string => `2026-01-01 00:00:${second}.000000 I | raft: ${text}\n`;
  const follows = (second: number): string => line(second, `raft.node: ${wiped} elected leader ${leader} at term 5`);
  const starts = line(30, `newRaft ${wiped} [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`);
  const importWithLeaderLog = (from: number, until: number, lastTerm: number): ImportedTrace =>
    importTexts(
      line(from, `${leader} became leader at term 5`) + line(until, `${leader} became follower at term ${lastTerm}`),
      follows(11) + starts + follows(40),
    );

  it('doesn’t make the term count twice', () => {
    expect(checkResults(importWithLeaderLog(10, 50, 6))).toMatchObject({ electionSafety: 1 });
  });

  it.each([
    ['begins after the server’s previous process', 35, 50, 6],
    ['ends before the contact', 10, 35, 6],
    ['goes back to an earlier term', 10, 50, 2],
  ])('isn’t known to have rejoined if the leader’s log %s', (_, from, until, lastTerm) => {
    expect(importWithLeaderLog(from, until, lastTerm).termResets).toMatchObject([{ lostTerm: 5, hasRejoined: false }]);
  });
});
