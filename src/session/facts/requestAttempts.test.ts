import { describe, expect, it } from 'vitest';
import type { ClientReply } from '../../raft/contract.ts';
import { note } from '../../raft/notes.ts';
import type { ClientOperation, AutoClientStep } from '../../trace/client.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import { appendEntries, testEnvelope, noOpEntries, traceEvent } from '../../trace/event.testkit.ts';
import type { Frame } from '../contract/frame.ts';
import { TestPage } from '../engine/page.testkit.ts';
import { predictClientReply, requestsWaitingForEntry, requestAttemptsByOperation } from './requestAttempts.ts';
import { messageDeliveryStatus, findEnvelope } from './messageStatus.ts';
import { exampleFrame } from './why/manualCluster.testkit.ts';

const asks = { op: 'read', key: 'x', mode: 'log' } as const;
const operation: ClientOperation = {
  client: 'c1',
  number: 2,
  asks,
  begunAt: 0,
  endedAt: null,
  outcome: 'open',
  result: null,
  requests: [],
  attempts: 1,
};
const step = (id: number, is: Partial<AutoClientStep>): TraceEvent =>
  traceEvent({
    id,
    time: id * 10,
    kind: 'client',
    client: { client: 'c1', did: 'sends', node: 'S1', number: 2, attempt: 1, asks, reply: null, arrivesAt: null, after: null, ...is },
  });
const reply = (is: Partial<ClientReply>): ClientReply => ({ request: 1, status: 'ok', result: null, reason: null, leader: null, ...is });

const events = [
  step(1, { client: 'c2' }),
  step(2, {}),
  step(3, { did: 'hears', reply: reply({ status: 'refused', reason: { kind: 'notLeader', node: 'S1', leader: 'S2' }, leader: 'S2' }) }),
  step(4, { did: 'loses', node: 'S2', attempt: 2 }),
  step(5, { did: 'timesOut', node: 'S2', attempt: 2 }),
  step(6, { node: 'S3', attempt: 3 }),
  step(7, { did: 'timesOut', node: 'S3', attempt: 3 }),
  step(8, { node: 'S1', attempt: 4 }),
  step(9, { did: 'hears', reply: reply({}) }),
];
const told = (until: number) =>
  requestAttemptsByOperation([operation], events, until)
    .get(operation)
    ?.map(({ attempt, node, outcome, endedAt }) => [attempt, node, outcome, endedAt]);

it('lists each attempt of an operation with its node, outcome and end time', () => {
  expect(told(9)).toEqual([
    [1, 'S1', 'redirect', 30],
    [2, 'S2', 'lost', 50],
    [3, 'S3', 'timesOut', 70],
    [4, 'S1', 'ok', 90],
  ]);
});

it('ignores attempts and outcomes after the cursor', () => {
  expect(told(6)).toEqual([
    [1, 'S1', 'redirect', 30],
    [2, 'S2', 'lost', 50],
    [3, 'S3', 'waits', null],
  ]);
  expect(told(1)).toBeUndefined();
});

it('keeps the reason for a refused attempt', () => {
  const reasons = requestAttemptsByOperation([operation], events, 9)
    .get(operation)
    ?.map((each) => each.reason);
  expect(reasons).toEqual([{ kind: 'notLeader', node: 'S1', leader: 'S2' }, null, null, null]);
});

it('predictClientReply gives the recorded reply if there is one, and otherwise the entry being waited for', async () => {
  const page = new TestPage();
  await page.open();
  await page.play(1000);
  const { id, entries } = page.leader;
  const index = entries.length + 1;
  await page.command({ type: 'propose', to: id, command: { set: ['x', '1'] } }, 1000);
  const [request] = requestsWaitingForEntry(id, index, page.state);
  if (request === undefined) throw new Error('nobody waits');
  const asked = page.state.frame.eventCount;
  expect(predictClientReply(request, page.state)).toEqual({ kind: 'open', node: id, index });

  // It crashes before a majority can answer, and the page goes back.
  await page.command({ type: 'crash', node: id }, 1001);
  const crash = page.state.frame.eventCount;
  const now = page.state.frame.requests.find((each) => each.id === request.id);
  expect(now?.status).toBe('unknown');
  page.applyUpdate(await page.engine.seekEvent(asked));
  const [before] = requestsWaitingForEntry(id, index, page.state);
  expect(before && predictClientReply(before, page.state)).toEqual({ kind: 'comes', status: 'unknown', event: crash });
});

it('predictClientReply reports a request as doomed if its entry will be overwritten', async () => {
  const page = new TestPage();
  await page.open();
  await page.play(1000);
  const { id } = page.leader;
  const others = page.state.frame.nodes.map((node) => node.id).filter((other) => other !== id);
  await page.command({ type: 'partition', groups: [[id], others] }, 1000);
  await page.command({ type: 'propose', to: id, command: { set: ['x', '9'] } }, 1000);
  const ahead = () => page.state.frame.requests.map((request) => predictClientReply(request, page.state)?.kind ?? request.status);
  expect(ahead()).toEqual(['open']);
  await page.play(3000);
  expect(ahead()).toEqual(['doomed']);
  await page.command({ type: 'heal', links: null }, 3000);
  await page.play(4000);
  expect(ahead()).toEqual(['unknown']);
});

const request = testEnvelope(
  appendEntries({ from: 'S3', to: 'S2', term: 2, prevLogIndex: 15, prevLogTerm: 2, entries: noOpEntries(16, 18, 2), leaderCommit: 15 }),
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
const frame = exampleFrame({}, { eventCount: 2 });

describe('a message’s delivery status', () => {
  const fate = (events: readonly TraceEvent[], envelope: Envelope, is: Partial<Frame> = {}) =>
    messageDeliveryStatus({ ...frame, inFlight: [], eventCount: 9, ...is }, events, envelope).kind;

  it('is derived from the events up to the cursor', () => {
    expect(fate([timer, refused], request)).toBe('delivered');
    expect(fate([timer, refused], request, { eventCount: 1 })).toBe('inFlight');
    expect(fate([timer, refused], request, { eventCount: 0 })).toBe('notSent');
    expect(fate([timer, traceEvent({ id: 2, kind: 'inbox', message: request })], request)).toBe('inbox');
    expect(fate([timer], { ...request, lost: 'loss' })).toBe('lost');
  });

  it.each([{ command: { type: 'crash', node: 'S2' } }, { error: 'it threw' }] as const)('is lost with the inbox after %j', (end) => {
    const events = [timer, traceEvent({ id: 2, kind: 'inbox', node: 'S2', message: request }), traceEvent({ id: 3, node: 'S2', ...end })];
    expect([2, 3].map((eventCount) => fate(events, request, { eventCount }))).toEqual(['inbox', 'lost']);
  });

  it('is removed after a drop, and still in flight after a delay', () => {
    const drop = traceEvent({ id: 2, kind: 'command', command: { type: 'drop', message: 40 }, message: request, removed: [40] });
    expect(fate([timer, drop], request)).toBe('removed');
    const delay = traceEvent({ ...drop, command: { type: 'delay', message: 40, byMs: 50 }, sent: [{ ...request, deliverAt: 99_999 }] });
    expect(fate([timer, delay], request)).toBe('inFlight');
    expect(findEnvelope({ ...frame, inFlight: [], eventCount: 9 }, [timer, delay], 40)?.deliverAt).toBe(99_999);
  });

  it('findEnvelope finds a message sent after the cursor, but not one outside the event window', () => {
    expect(findEnvelope({ ...frame, inFlight: [], eventCount: 0 }, [timer], 40)?.id).toBe(40);
    expect(findEnvelope({ ...frame, inFlight: [] }, [], 40)).toBeNull();
  });
});
