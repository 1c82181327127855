import { describe, expect, it } from 'vitest';
import { type Note, note } from '../raft/notes.ts';
import type { TraceEvent } from './event.ts';
import { stepStopsAt } from './stepStops.ts';
import { type StepUnit, stepUnits } from './stepUnit.ts';
import { classifyEventSignificance } from './eventSignificance.ts';
import { appendEntries, appendEntriesReply, testEnvelope, noOpEntries, traceEvent } from './event.testkit.ts';

const event = (...notes: Pick<Note, 'what' | 'values'>[]): TraceEvent =>
  ({
    id: 7,
    kind: 'deliver',
    error: null,
    message: null,
    sent: [],
    notes: notes.map((note) => ({ rule: null, ...note })),
  }) as unknown as TraceEvent;

/** Returns the step units that stop at this event. */
const stopping = (of: TraceEvent, highestTerm = 1, breaks = false): StepUnit[] =>
  stepUnits.filter((grain) => grain !== 'auto' && stepStopsAt(grain, of, { highestTerm, breaksInvariant: breaks }));

const campaigns = event({ what: 'electionStarted', values: { term: 2, timeoutMs: 150 } });
const commits = (copies: number | null) =>
  event({ what: 'commitAdvanced', values: { from: 1, to: 2, copies, needed: copies, leaderCommit: null, proven: null } });

it('a step stops at the events of its unit', () => {
  expect(stopping(event({ what: 'heartbeatAccepted', values: { leader: 'S1', term: 1 } }))).toEqual(['event']);
  expect(stopping(event({ what: 'becameLeader', values: { term: 2, votes: 2, needed: 2 } }))).toEqual(['event', 'decision', 'election']);
  expect(stopping(commits(2))).toEqual(['event', 'decision', 'commit']);
  expect(stopping(event(), 1, true)).toEqual(['event', 'violation']);
});

it('stepping by commit does not stop when a follower learns of a commit', () => {
  expect(stopping(commits(null))).toEqual(['event']);
});

it('stepping by term stops at a term’s first candidate, not its second', () => {
  expect(stopping(campaigns, 1)).toEqual(['event', 'decision', 'term']);
  expect(stopping(campaigns, 2)).toEqual(['event', 'decision']);
});

const beat = note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 1 });
const accepted = note('heartbeatAccepted', 'resetsElectionTimer', { leader: 'S3', term: 4 });
const full = testEnvelope(appendEntries({ entries: noOpEntries(1, 1, 2) }));

describe('classifyEventSignificance', () => {
  it('classifies an idle heartbeat’s sending, delivery, loss and reply as heartbeat', () => {
    const heartbeat = testEnvelope(appendEntries());
    const acknowledged = testEnvelope(appendEntriesReply({ success: true }));
    expect(classifyEventSignificance(traceEvent({ kind: 'timer', notes: [beat], sent: [heartbeat] }))).toBe('heartbeat');
    expect(classifyEventSignificance(traceEvent({ message: heartbeat, notes: [accepted] }))).toBe('heartbeat');
    expect(classifyEventSignificance(traceEvent({ message: acknowledged }))).toBe('heartbeat');
    expect(classifyEventSignificance(traceEvent({ kind: 'lost', message: heartbeat }))).toBe('heartbeat');
  });

  it('classifies AppendEntries with entries or from a new leader as step', () => {
    expect(classifyEventSignificance(traceEvent({ kind: 'timer', notes: [beat], sent: [full] }))).toBe('step');
    expect(classifyEventSignificance(traceEvent({ kind: 'lost', message: full }))).toBe('step');
    const news = note('leaderKnown', 'recognisesLeader', { leader: 'S3', term: 4 });
    expect(classifyEventSignificance(traceEvent({ message: testEnvelope(appendEntries()), notes: [news, accepted] }))).toBe('step');
  });

  it('classifies step-downs, leader commits, commands and errors as decision, and follower commits as step', () => {
    const down = note('steppedDown', 'stepsDown', { from: 'leader', currentTerm: 2, messageTerm: 4 });
    const counted = note('commitAdvanced', 'mayCommit', { from: 0, to: 1, copies: 2, needed: 2, leaderCommit: null, proven: null });
    const toldSo = note('commitAdvanced', 'followerCommit', { from: 0, to: 1, copies: null, needed: null, leaderCommit: 1, proven: 1 });
    expect(classifyEventSignificance(traceEvent({ notes: [down] }))).toBe('decision');
    expect(classifyEventSignificance(traceEvent({ notes: [counted] }))).toBe('decision');
    expect(classifyEventSignificance(traceEvent({ notes: [toldSo] }))).toBe('step');
    expect(classifyEventSignificance(traceEvent({ kind: 'command', command: { type: 'crash', node: 'S1' } }))).toBe('decision');
    expect(classifyEventSignificance(traceEvent({ kind: 'timer', notes: [beat], error: 'missing: entry 3' }))).toBe('decision');
  });
});

describe('the significance of sending a snapshot', () => {
  it('is decision for the first chunk and step for later chunks', () => {
    const sent = (offset: number) =>
      note('snapshotSent', 'sendsSnapshot', { peer: 'S4', lastIncludedIndex: 12, nextIndex: 1, offset, bytes: 40, total: 84 });
    expect(classifyEventSignificance(traceEvent({ kind: 'timer', notes: [sent(0), beat] }))).toBe('decision');
    expect(classifyEventSignificance(traceEvent({ kind: 'timer', notes: [sent(40), beat] }))).toBe('step');
  });
});
