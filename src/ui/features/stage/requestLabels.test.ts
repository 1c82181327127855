import { expect, it } from 'vitest';
import { makeFrame } from '../../../session/facts/frame.testkit.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { stageWords } from '../../../i18n/en/stageWords.ts';
import { buildRequestLabels, findRecentUserRequests } from './requestLabels.ts';

const request = (id: number, is: Partial<Extract<RequestRecord, { op: 'propose' }>> = {}): RequestRecord => ({
  id,
  op: 'propose',
  to: 'S5',
  command: { set: ['x', String(id)] },
  submittedAt: id,
  status: 'pending',
  result: null,
  reason: null,
  leader: null,
  resolvedAt: null,
  ...is,
});
const shown = (requests: RequestRecord[], time = 1000) => findRecentUserRequests(makeFrame([], { requests, time }));

it('shows pending and recently answered requests', () => {
  const lines = shown([1, 2, 3, 4].map((id) => request(id))).get('S5');
  expect(lines?.map(({ id }) => id)).toEqual([1, 2, 3, 4]);
  expect(shown([request(1, { status: 'ok', resolvedAt: 700 })]).get('S5')).toMatchObject([{ status: 'ok' }]);
  expect(shown([request(1, { status: 'ok', resolvedAt: 699 })]).size).toBe(0);
});

it.each([
  ['..', 3, true, 'x = 1, waiting; x = 2, waiting'],
  ['.....', 3, true, '3 earlier, waiting; x = 4, waiting; x = 5, waiting'],
  ['.....', 3, false, '3+ earlier, waiting; x = 4, waiting; x = 5, waiting'],
  ['k....', 3, true, '2 earlier, waiting; x = 4, waiting; x = 5, waiting'],
  ['k...', 3, true, 'x = 2, waiting; x = 3, waiting; x = 4, waiting'],
  ['.kkk', 3, true, 'x = 1, waiting; x = 3, got OK; x = 4, got OK'],
  ['uuuu', 3, true, '2 earlier, outcome unknown; x = 3, outcome unknown; x = 4, outcome unknown'],
  ['uu.', 1, true, 'x = 3, waiting'],
  ['k.', 1, true, 'x = 2, waiting'],
  ['...', 1, true, '3 requests, waiting'],
])(
  'accounts for the unanswered requests of %s (k: OK, u: unknown) in %i labels, complete: %s',
  (statuses, maxLabels, isComplete, expected) => {
    const requests = statuses
      .split('')
      .map((status, i) => request(i + 1, status === '.' ? {} : { status: status === 'k' ? 'ok' : 'unknown', resolvedAt: 900 }));
    const labels = buildRequestLabels(requests, maxLabels, isComplete, stageWords.request);
    expect(labels.map(({ command, outcome }) => `${command}, ${outcome}`).join('; ')).toBe(expected);
  },
);

it('omits the requests of automatic clients', () => {
  const operation = {
    client: 'c1',
    number: 1,
    asks: { op: 'propose', command: { set: ['x', '1'] } },
    begunAt: 0,
    endedAt: null,
    outcome: 'open',
    result: null,
    requests: [1],
    attempts: 1,
  } as const;
  const lines = findRecentUserRequests(makeFrame([], { requests: [request(1), request(2)], operations: { first: 0, list: [operation] } }));
  expect(lines.get('S5')?.map(({ id }) => id)).toEqual([2]);
});

it('labels a membership change and a handover without cutting them off', () => {
  const requests: RequestRecord[] = [
    { ...request(1), op: 'change', voters: ['S1', 'S4', 'S5'], learners: [] },
    { ...request(2), op: 'transfer', target: 'S3' },
  ];
  expect(buildRequestLabels(requests, 3, true, stageWords.request).map(({ command }) => command)).toEqual(['reconfigure', 'hand to S3']);
});
