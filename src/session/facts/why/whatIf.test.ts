import { expect, it } from 'vitest';
import { appendEntries, testEnvelope } from '../../../trace/event.testkit.ts';
import { makeFrame, makeNodeFrame } from '../frame.testkit.ts';
import { messagesInFlightTo, availableWhatIfSteps } from './whatIf.ts';

it('the available what-if steps depend on the node’s role and status', () => {
  expect(availableWhatIfSteps(makeNodeFrame('S1'))).toEqual(['crash', 'campaign', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { role: 'leader' }))).toEqual(['crash', 'heartbeat', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { role: 'learner' }))).toEqual(['crash', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { status: 'paused' }))).toEqual(['crash', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { status: 'down' }))).toEqual(['restart']);
});

it('messages in flight to a node are sorted by arrival, with held messages last', () => {
  const inFlight = [null, 30, 20].map((deliverAt, i) => testEnvelope(appendEntries(), { id: i + 1, deliverAt }));
  expect(messagesInFlightTo(makeFrame([], { inFlight }), 'S2').map(({ id }) => id)).toEqual([3, 2, 1]);
  expect(messagesInFlightTo(makeFrame([], { inFlight }), 'S1')).toEqual([]);
});
