import { expect, it } from 'vitest';
import { appendEntries, testEnvelope } from '../../../trace/event.testkit.ts';
import { makeFrame, makeNodeFrame } from '../frame.testkit.ts';
import { messagesInFlightTo, availableWhatIfSteps } from './whatIf.ts';

it('what can happen to a node depends on how it stands', () => {
  expect(availableWhatIfSteps(makeNodeFrame('S1'))).toEqual(['crash', 'campaign', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { role: 'leader' }))).toEqual(['crash', 'heartbeat', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { role: 'learner' }))).toEqual(['crash', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { status: 'paused' }))).toEqual(['crash', 'hear']);
  expect(availableWhatIfSteps(makeNodeFrame('S1', { status: 'down' }))).toEqual(['restart']);
});

it('the next message to arrive comes first, those that wait for a hand last', () => {
  const inFlight = [null, 30, 20].map((deliverAt, i) => testEnvelope(appendEntries(), { id: i + 1, deliverAt }));
  expect(messagesInFlightTo(makeFrame([], { inFlight }), 'S2').map(({ id }) => id)).toEqual([3, 2, 1]);
  expect(messagesInFlightTo(makeFrame([], { inFlight }), 'S1')).toEqual([]);
});
