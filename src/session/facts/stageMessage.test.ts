import { expect, it } from 'vitest';
import type { Message } from '../../raft/messages.ts';
import { appendEntries, envelopeOf, timeoutNow } from '../../trace/testEvent.ts';
import { frameOf, nodeFrame } from './testFrame.ts';
import { isCalm, messageLabel } from './stageFacts.ts';

const frame = frameOf([nodeFrame('S2', { currentTerm: 4 }), nodeFrame('S3', { currentTerm: 2 })]);
const refusal: Message = {
  type: 'AppendEntriesReply',
  from: 'S2',
  to: 'S3',
  term: 4,
  forTerm: 4,
  success: false,
  matchIndex: 0,
  prevLogIndex: 15,
  conflictTerm: null,
  conflictIndex: 0,
  round: 1,
};

it('labels answers that decide, and whatever is selected', () => {
  expect(messageLabel(frame, refusal, false, true)).toEqual({ message: refusal, detail: { kind: 'carriesTerm', term: 4 } });
  expect(messageLabel(frame, { ...refusal, term: 2 }, false, true)?.detail).toEqual({ kind: 'noMatch', at: 15 });
  expect(messageLabel(frame, timeoutNow({ to: 'S3' }), false, true)?.detail).toBeNull();
  expect(messageLabel(frame, appendEntries(), false, true)).toBeNull();
  expect(messageLabel(frame, appendEntries({ term: 4 }), true, false)).not.toBeNull();
});

it('labels nothing but the selected message when there are many, or many answers', () => {
  expect(messageLabel(frame, refusal, false, false)).toBeNull();
  expect(messageLabel(frame, refusal, true, false)).not.toBeNull();
  const answers = (count: number) => Array.from({ length: count }, (_, id) => envelopeOf(refusal, { id }));
  expect(isCalm({ inFlight: answers(3), inFlightCount: 3 })).toBe(true);
  expect(isCalm({ inFlight: answers(4), inFlightCount: 4 })).toBe(false);
  expect(isCalm({ inFlight: [], inFlightCount: 13 })).toBe(false);
});
