import { expect, it } from 'vitest';
import { appendEntries, envelopeOf } from '../../../trace/event.testkit.ts';
import { frameOf, nodeFrame } from '../frame.testkit.ts';
import { messagesTo, supposableSteps } from './whatIf.ts';

it('what can happen to a node depends on how it stands', () => {
  expect(supposableSteps(nodeFrame('S1'))).toEqual(['crash', 'campaign', 'hear']);
  expect(supposableSteps(nodeFrame('S1', { role: 'leader' }))).toEqual(['crash', 'heartbeat', 'hear']);
  expect(supposableSteps(nodeFrame('S1', { role: 'learner' }))).toEqual(['crash', 'hear']);
  expect(supposableSteps(nodeFrame('S1', { status: 'paused' }))).toEqual(['crash', 'hear']);
  expect(supposableSteps(nodeFrame('S1', { status: 'down' }))).toEqual(['restart']);
});

it('the next message to arrive comes first, those that wait for a hand last', () => {
  const inFlight = [null, 30, 20].map((deliverAt, i) => envelopeOf(appendEntries(), { id: i + 1, deliverAt }));
  expect(messagesTo(frameOf([], { inFlight }), 'S2').map(({ id }) => id)).toEqual([3, 2, 1]);
  expect(messagesTo(frameOf([], { inFlight }), 'S1')).toEqual([]);
});
