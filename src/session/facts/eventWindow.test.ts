import { describe, expect, it } from 'vitest';
import { note } from '../../raft/notes.ts';
import type { ClientRequest } from '../../raft/types.ts';
import type { ClientRequestStatusFields, RequestRecord, TraceEvent } from '../../trace/event.ts';
import { traceEvent } from '../../trace/event.testkit.ts';
import { eventAt, logIndexOfRequest, summarizeClientRequest } from './eventWindow.ts';
import { findEventForward, findEventBackward } from './findEvents.ts';

describe('finding an event', () => {
  // The window need not begin with the first event of the run.
  const events = [11, 12, 13, 14, 15].map((id) => traceEvent({ id, node: id % 2 === 0 ? 'S1' : 'S2' }));
  const ofS1 = (event: TraceEvent): boolean => event.node === 'S1';

  it('looks it up by ID, and returns null outside the window', () => {
    expect(eventAt(events, 12)?.id).toBe(12);
    expect([eventAt(events, 10), eventAt(events, 16), eventAt(events, null), eventAt([], 1)]).toEqual([null, null, null, null]);
  });

  it('searches backward or forward from the cursor, in that direction only', () => {
    expect(findEventBackward(events, 15, ofS1)?.id).toBe(14);
    expect(findEventBackward(events, 13, ofS1)?.id).toBe(12);
    expect(findEventBackward(events, 99, (event) => event.id === 11)?.id).toBe(11);
    expect(findEventForward(events, 12, ofS1)?.id).toBe(14);
    expect(findEventForward(events, 14, ofS1)).toBeNull();
  });
});

function request(
  is: Partial<ClientRequestStatusFields> = {},
  asks: ClientRequest = { op: 'propose', command: { set: ['x', '7'] } },
): RequestRecord {
  return {
    ...asks,
    id: 7,
    to: 'S2',
    submittedAt: 100,
    status: 'pending',
    result: null,
    reason: null,
    leader: null,
    resolvedAt: null,
    ...is,
  };
}

function event(time: number, of: number | null): TraceEvent {
  return {
    id: 1,
    time,
    kind: 'command',
    node: 'S2',
    cause: null,
    message: null,
    command: null,
    sent: [],
    removed: [],
    persist: [],
    replies: [],
    notes: of === null ? [] : [note('proposed', 'leaderAppends', { index: 19, term: 4, request: of })],
    error: null,
  };
}

describe('a client request’s summary', () => {
  it('is waiting, unknown, or done with its duration', () => {
    expect(summarizeClientRequest(request({}))).toEqual({ state: 'waiting', tookMs: null, redirect: null });
    expect(summarizeClientRequest(request({ status: 'ok', resolvedAt: 134.5 }))).toEqual({ state: 'done', tookMs: 34.5, redirect: null });
    expect(summarizeClientRequest(request({ status: 'unknown', resolvedAt: 134.5 })).state).toBe('unknown');
  });

  it('has a redirect only if a refusal names another node as leader', () => {
    const refused = { status: 'refused', resolvedAt: 100 } as const;
    expect(summarizeClientRequest(request({ ...refused, leader: 'S5' }))).toEqual({ state: 'refused', redirect: 'S5', tookMs: 0 });
    expect(summarizeClientRequest(request({ ...refused, leader: null })).redirect).toBeNull();
    expect(summarizeClientRequest(request({ ...refused, leader: 'S2' })).redirect).toBeNull();
    expect(summarizeClientRequest(request({ status: 'unknown', leader: 'S5' })).redirect).toBeNull();
  });
});

describe('a request’s log index', () => {
  const events = [event(50, 7), event(100, null), event(100, 6), event(100, 7), event(101, 8)];

  it('comes from its “proposed” note at the time of submission', () => {
    expect(logIndexOfRequest(request({}), events)).toBe(19);
  });

  it('is null without such a note at the time of submission', () => {
    expect(logIndexOfRequest(request({ id: 9 }), events)).toBeNull();
    expect(logIndexOfRequest(request({ id: 8 }), events)).toBeNull();
    expect(logIndexOfRequest(request({}), [])).toBeNull();
  });
});
