import { expect, it } from 'vitest';
import type { Note } from '../raft/notes.ts';
import type { TraceEvent } from './event.ts';
import { type Grain, grains, stopsAt } from './grain.ts';

const event = (...notes: Pick<Note, 'what' | 'values'>[]): TraceEvent =>
  ({
    id: 7,
    kind: 'deliver',
    error: null,
    message: null,
    sent: [],
    notes: notes.map((note) => ({ rule: null, ...note })),
  }) as unknown as TraceEvent;

/** The grains whose steps stop there. */
const stopping = (of: TraceEvent, highestTerm = 1, breaks = false): Grain[] =>
  grains.filter((grain) => grain !== 'auto' && stopsAt(grain, of, { highestTerm, breaks }));

const campaigns = event({ what: 'electionStarted', values: { term: 2, timeoutMs: 150 } });
const commits = (copies: number | null) =>
  event({ what: 'commitAdvanced', values: { from: 1, to: 2, copies, needed: copies, leaderCommit: null, proven: null } });

it('a step stops at what its grain is about', () => {
  expect(stopping(event({ what: 'heartbeatAccepted', values: { leader: 'S1', term: 1 } }))).toEqual(['event']);
  expect(stopping(event({ what: 'becameLeader', values: { term: 2, votes: 2, needed: 2 } }))).toEqual(['event', 'decision', 'election']);
  expect(stopping(commits(2))).toEqual(['event', 'decision', 'commit']);
  expect(stopping(event(), 1, true)).toEqual(['event', 'violation']);
});

it('a follower that hears of a commit commits nothing', () => {
  expect(stopping(commits(null))).toEqual(['event']);
});

it('a term begins with its first candidate, not with the second', () => {
  expect(stopping(campaigns, 1)).toEqual(['event', 'decision', 'term']);
  expect(stopping(campaigns, 2)).toEqual(['event', 'decision']);
});
