// Tests the checks of terms and commit indexes across a restart, and of votes that only a sent reply shows, in `@raft` lines.
import { describe, expect, it } from 'vitest';
import { importTexts, verdictOf } from '../read.testkit.ts';
import type { LogCheckId } from './checkVerdict.ts';

/** Returns the result of a check, or the reason why it is undecided. Lines are S1's unless they name another node. */
function judge(check: LogCheckId, ...lines: readonly object[]): string | undefined {
  const text = lines.map((line, t) => `@raft ${JSON.stringify({ t, n: 'S1', ...line })}\n`).join('');
  const verdict = verdictOf(importTexts(text), check);
  return verdict?.result === 'undecided' ? verdict.why : verdict?.result;
}

describe('a restart in a lower term', () => {
  const acknowledgement = { type: 'AppendEntriesReply', term: 5, ok: true };
  const durable = {
    won: [{ role: 'candidate', term: 5 }, { role: 'leader' }],
    loaded: [{ term: 4 }, { start: true, term: 5 }],
    acknowledged: [
      { term: 5, send: { ...acknowledgement, to: 'S2' } },
      { n: 'S2', recv: { ...acknowledgement, from: 'S1' } },
    ],
  };
  const inTermZero = (...later: object[]) => judge('monotoneTerm', ...durable.won, { start: true, term: 0 }, ...later);

  it.for(Object.entries(durable))('is a violation after a term that the node %s', ([, before]) => {
    expect(judge('monotoneTerm', ...before, { start: true, term: 3 })).toBe('violated');
    expect(judge('monotoneTerm', ...before, { start: true, term: 5 })).toBe('holds');
  });

  it('is no violation if the crash may have come before the term was saved', () => {
    expect(judge('monotoneTerm', { term: 4 }, { role: 'candidate', term: 5 }, { start: true, term: 4 })).toBe('holds');
    expect(judge('monotoneTerm', { term: 4, voters: ['S1'] }, { role: 'leader', term: 5 }, { start: true, term: 4 })).toBe('holds');
  });

  it('is a violation in term 0 if the node goes on from there', () => {
    expect(inTermZero({ role: 'candidate', term: 1 })).toBe('violated');
    expect(inTermZero({ send: { type: 'PreVote', to: 'S2', term: 1 } })).toBe('violated');
    expect(inTermZero({ term: 5, recv: { type: 'AppendEntries', from: 'S2', term: 5 } })).toBe('violated');
  });

  it('is a violation in term 0 if the same line has the state that was loaded', () => {
    expect(judge('monotoneTerm', ...durable.won, { start: true, term: 0, vote: 'S1' })).toBe('violated');
    expect(judge('monotoneTerm', ...durable.won, { start: true, term: 0, log: [5] })).toBe('violated');
    expect(judge('monotoneTerm', ...durable.won, { start: true, term: 0, vote: -1, log: [0] })).toBe('mayPrecedeLoad');
  });

  it('is undecided in term 0 if the node may have loaded its term only afterwards', () => {
    expect(inTermZero()).toBe('mayPrecedeLoad');
    expect(inTermZero({ send: { type: 'RequestVote', to: 'S2', term: 6 } })).toBe('mayPrecedeLoad');
    expect(inTermZero({ log: [] }, { term: 5 }, { send: { type: 'PreVote', to: 'S2', term: 6 } })).toBe('mayPrecedeLoad');
    expect(inTermZero({ start: true, term: 5, recv: { type: 'AppendEntries', from: 'S2', term: 5 } })).toBe('mayPrecedeLoad');
  });
});

describe('a granted vote that the node sends', () => {
  const grant = (to: string, term: number) => ({ send: { type: 'RequestVoteReply', to, term, ok: true } });

  it('conflicts with another in the same term', () => {
    expect(judge('oneVote', { term: 3, ...grant('S2', 3) }, grant('S3', 3))).toBe('violated');
    expect(judge('oneVote', { term: 3, vote: 'S2' }, grant('S3', 3))).toBe('violated');
    expect(judge('oneVote', { term: 3, ...grant('S2', 3) }, { term: 4, ...grant('S3', 4) })).toBe('holds');
  });

  it('isn’t counted for the previous term that its reply names', () => {
    expect(judge('oneVote', { term: 3, vote: 'S2' }, { term: 4, vote: 'S3', ...grant('S3', 3) })).toBe('holds');
    const request = { recv: { type: 'RequestVote', from: 'S3', term: 4 } };
    expect(judge('oneVote', { term: 3, vote: 'S2' }, request, grant('S3', 3), { term: 4, vote: 'S3' })).toBe('holds');
  });

  it('counts where it arrives, unless the candidate is in a later term', () => {
    const arrives = (n: string, term: number) => ({ n, term, recv: { type: 'RequestVoteReply', from: 'S1', term: 3, ok: true } });
    expect(judge('oneVote', arrives('S2', 3), arrives('S3', 3))).toBe('violated');
    expect(judge('oneVote', arrives('S2', 3), arrives('S3', 4))).not.toBe('violated');
  });
});

describe('one file for each process of a node', () => {
  const file = (...lines: readonly object[]): string => lines.map((line) => `@raft ${JSON.stringify({ n: 'S1', ...line })}\n`).join('');
  const results = (...files: readonly string[]) =>
    (['monotoneTerm', 'monotoneCommit'] as const).map((check) => {
      const verdict = verdictOf(importTexts(...files), check);
      return verdict?.result === 'undecided' ? verdict.why : verdict?.result;
    });
  const first = file({ t: 0, start: true, term: 0, commit: 0 }, { t: 100, term: 1 }, { t: 300, commit: 2 });
  const second = (t: number) => file({ t, start: true, term: 1, commit: 0 }, { t: t + 50, term: 2 }, { t: t + 200, commit: 3 });
  const falling = file({ t: 400, start: true, term: 2, commit: 3 }, { t: 500, term: 1, commit: 2 });

  it('holds on a shared clock', () => {
    expect(results(first, second(301))).toEqual(['holds', 'holds']);
  });

  it('is undecided if each process counts its time from its own start', () => {
    expect(results(first, second(1))).toEqual(['filesOverlap', 'filesOverlap']);
  });

  it('is violated if the files follow each other, also beside a test harness’s file', () => {
    expect(results(first, falling)).toEqual(['violated', 'violated']);
    expect(results(first, falling, file({ t: 50, cut: ['S2'] }, { t: 450, cut: [] }))).toEqual(['violated', 'violated']);
  });
});
