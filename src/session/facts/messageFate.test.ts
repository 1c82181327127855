import { describe, expect, it } from 'vitest';
import { note } from '../../raft/notes.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import { appendEntries, envelopeOf, noOps, traceEvent } from '../../trace/testEvent.ts';
import type { Frame } from '../contract/frame.ts';
import { fateOf, findEnvelope } from './requestAttempts.ts';
import { pictured } from './why/testStage.ts';

const request = envelopeOf(
  appendEntries({ from: 'S3', to: 'S2', term: 2, prevLogIndex: 15, prevLogTerm: 2, entries: noOps(16, 18, 2), leaderCommit: 15 }),
  { id: 40, sentBy: 1, sentAt: 12_430 },
);
const timer = traceEvent({
  id: 1,
  time: 12_430,
  kind: 'timer',
  node: 'S3',
  notes: [note('heartbeatSent', 'sendsHeartbeats', { term: 2, peers: 4 })],
  sent: [request],
});
const refused = traceEvent({
  id: 2,
  time: 12_462,
  node: 'S2',
  cause: 1,
  message: request,
  notes: [
    note('appendRefused', 'isStale', {
      leader: 'S3',
      messageTerm: 2,
      currentTerm: 4,
      prevLogIndex: 15,
      prevLogTerm: 2,
      haveTerm: null,
      lastLogIndex: 19,
    }),
  ],
});
const frame = pictured({}, { eventCount: 2 });

describe('where a message is', () => {
  const fate = (events: readonly TraceEvent[], envelope: Envelope, is: Partial<Frame> = {}) =>
    fateOf({ ...frame, inFlight: [], eventCount: 9, ...is }, events, envelope).kind;

  it('is told by the events up to the cursor', () => {
    expect(fate([timer, refused], request)).toBe('delivered');
    expect(fate([timer, refused], request, { eventCount: 1 })).toBe('inFlight');
    expect(fate([timer, refused], request, { eventCount: 0 })).toBe('notSent');
    expect(fate([timer, traceEvent({ id: 2, kind: 'inbox', message: request })], request)).toBe('inbox');
    expect(fate([timer], { ...request, lost: 'loss' })).toBe('lost');
  });

  it('is gone after a drop, and only moved after a delay', () => {
    const drop = traceEvent({ id: 2, kind: 'command', command: { type: 'drop', message: 40 }, message: request, removed: [40] });
    expect(fate([timer, drop], request)).toBe('removed');
    const delay = traceEvent({ ...drop, command: { type: 'delay', message: 40, byMs: 50 }, sent: [{ ...request, deliverAt: 99_999 }] });
    expect(fate([timer, delay], request)).toBe('inFlight');
    expect(findEnvelope({ ...frame, inFlight: [], eventCount: 9 }, [timer, delay], 40)?.deliverAt).toBe(99_999);
  });

  it('is found in the future too, and nowhere when its events are out of the window', () => {
    expect(findEnvelope({ ...frame, inFlight: [], eventCount: 0 }, [timer], 40)?.id).toBe(40);
    expect(findEnvelope({ ...frame, inFlight: [] }, [], 40)).toBeNull();
  });
});
