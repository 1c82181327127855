import { describe, expect, it } from 'vitest';
import type { RequestFailureReason } from '../../raft/failureReasons.ts';
import { type AutoClientState, type ClientOperation, type AutoClientStep, defaultAutoClientSettings } from '../../trace/client.ts';
import type { ClientRequestStatusFields, RequestRecord, TraceEvent } from '../../trace/event.ts';
import { autoClientRequestIds } from '../contract/clientOperations.ts';
import { buildAutoClientDisplays } from './clientFacts.ts';
import { makeFrame } from './frame.testkit.ts';

const asks = { op: 'propose', command: { append: ['list', 'c1.3'], client: 'c1', seq: 3 } } as const;
const operation = (is: Partial<ClientOperation> = {}): ClientOperation => ({
  client: 'c1',
  number: 3,
  asks,
  begunAt: 900,
  endedAt: null,
  outcome: 'open',
  result: null,
  requests: [],
  attempts: 1,
  ...is,
});
const actor = (is: Partial<AutoClientState>): AutoClientState => ({
  id: 'c1',
  settings: { ...defaultAutoClientSettings, latencyMs: [10, 20], timeoutMs: 500 },
  phase: 'sends',
  target: 'S2',
  wakeAt: 912,
  timeoutAt: 1400,
  operation: 7,
  request: null,
  ...is,
});
const request = (is: Partial<ClientRequestStatusFields> = {}): RequestRecord => ({
  ...asks,
  id: 4,
  to: 'S2',
  submittedAt: 912,
  status: 'pending',
  result: null,
  reason: null,
  leader: null,
  resolvedAt: null,
  ...is,
});
const step = (id: number, is: Partial<AutoClientStep>): TraceEvent => ({
  id,
  time: 900,
  kind: 'client',
  node: null,
  cause: null,
  message: null,
  command: null,
  sent: [],
  removed: [],
  persist: [],
  replies: [],
  notes: [],
  error: null,
  client: { client: 'c1', did: 'sends', node: 'S2', number: 3, attempt: 1, asks, reply: null, arrivesAt: null, after: null, ...is },
});

function view(
  client: Partial<AutoClientState>,
  at: Partial<ClientOperation> = {},
  requests: RequestRecord[] = [],
  events: TraceEvent[] = [],
) {
  const frame = makeFrame([], {
    time: 905,
    eventCount: events.length,
    clients: [actor(client)],
    operations: { first: 7, list: [operation(at)] },
    requests,
  });
  return buildAutoClientDisplays(frame, events)[0];
}

describe('a client on the stage', () => {
  it('shows its request in flight from send time to arrival time', () => {
    expect(view({})).toMatchObject({
      operation: { asks },
      asking: 'S2',
      doing: { kind: 'asks', node: 'S2', attempt: 1, redirected: false },
      journey: { what: 'request', from: 900, to: 912, lost: false },
    });
    expect(view({}, { attempts: 3 })?.doing).toMatchObject({ kind: 'asks', attempt: 3, redirected: false });
  });

  it('shows that it was redirected, ignoring events after the cursor', () => {
    const reply = {
      request: 4,
      status: 'refused',
      result: null,
      reason: { kind: 'notLeader', node: 'S1', leader: 'S2' },
      leader: 'S2',
    } as const;
    const events = [step(1, { did: 'hears', node: 'S1', reply }), step(2, { attempt: 2 })];
    expect(view({}, { attempts: 2 }, [], events)?.doing).toEqual({ kind: 'asks', node: 'S2', attempt: 2, redirected: true });
    const later = [...events, step(3, { did: 'timesOut' })];
    const frame = makeFrame([], { eventCount: 2, clients: [actor({})], operations: { first: 7, list: [operation({ attempts: 2 })] } });
    expect(buildAutoClientDisplays(frame, later)[0]?.doing).toEqual({ kind: 'asks', node: 'S2', attempt: 2, redirected: true });
  });

  it('shows that it is waiting, then the reply in flight from the time it was sent', () => {
    expect(view({ phase: 'waits', request: 4, wakeAt: 1400 }, {}, [request()])).toMatchObject({
      doing: { kind: 'waits', node: 'S2', attempt: 1 },
      journey: null,
      tone: 'plain',
    });
    const done = request({ status: 'ok', resolvedAt: 950 });
    expect(view({ phase: 'hears', request: 4, wakeAt: 965 }, {}, [done])).toMatchObject({
      doing: { kind: 'hears', node: 'S2', good: true },
      journey: { what: 'answer', from: 950, to: 965, lost: false, good: true },
    });
    expect(view({ phase: 'hears', request: 4 }, {}, [request({ status: 'refused', resolvedAt: 950 })])?.doing).toMatchObject({
      kind: 'hears',
      good: false,
    });
  });

  it('shows a lost request or a lost reply', () => {
    expect(view({ phase: 'waits', wakeAt: 1400 })).toMatchObject({
      doing: { kind: 'requestLost', attempt: 1 },
      tone: 'lost',
      journey: { what: 'request', from: 900, to: 915, lost: true },
    });
    expect(view({ phase: 'waits', request: 4 }, { attempts: 2 }, [request({ status: 'ok', resolvedAt: 950 })])).toMatchObject({
      doing: { kind: 'answerLost', attempt: 2 },
      tone: 'lost',
      journey: { what: 'answer', from: 950, to: 965, lost: true },
    });
  });

  it('shows when it is done, timed out, starting or stopped, or its session has expired', () => {
    const done = operation({ outcome: 'ok', endedAt: 950, result: 4 });
    expect(view({ phase: 'thinks' }, done)).toMatchObject({ doing: { kind: 'done' }, tone: 'done', asking: null });
    expect(view({ phase: 'thinks', target: 'S3' }, {}, [], [step(1, { did: 'timesOut' })])).toMatchObject({
      doing: { kind: 'next', node: 'S3', late: true },
      tone: 'late',
    });
    expect(view({ phase: 'thinks', operation: null })?.doing).toEqual({ kind: 'begins' });
    expect(view({ phase: 'stopped' })?.doing).toEqual({ kind: 'stopped' });
    const heard = (reason: RequestFailureReason): TraceEvent =>
      step(1, { did: 'hears', reply: { request: 4, status: 'refused', result: null, reason, leader: null } });
    expect(
      view({ phase: 'stopped' }, { outcome: 'gaveUp' }, [], [heard({ kind: 'notLeader', node: 'session', leader: null })])?.doing,
    ).toEqual({ kind: 'stopped' });
    expect(view({ phase: 'stopped' }, { outcome: 'gaveUp' }, [], [heard({ kind: 'sessionExpired', client: 'c1' })])?.doing).toEqual({
      kind: 'sessionExpired',
    });
  });
});

it('autoClientRequestIds lists the requests of all operations', () => {
  const operations = { first: 0, list: [operation({ requests: [2, 4] }), operation({ requests: [5] })] };
  expect([...autoClientRequestIds(operations)]).toEqual([2, 4, 5]);
});
