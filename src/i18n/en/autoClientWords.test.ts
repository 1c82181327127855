import { expect, it } from 'vitest';
import type { ClientOperation } from '../../trace/client.ts';
import { autoClientWords } from './autoClientWords.ts';
import type { RequestFailureReason } from '../../raft/failureReasons.ts';

const asks = { op: 'propose', command: { append: ['list', 'c1.3'], client: 'c1', seq: 3 } } as const;
const of = (is: Partial<ClientOperation> = {}): ClientOperation => ({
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
const read = { op: 'read', key: 'x', mode: 'lease' } as const;

it('an operation’s label shows the request and its result', () => {
  expect(autoClientWords.operation(of())).toBe('append c1.3 to list');
  expect(autoClientWords.operation(of({ outcome: 'ok', result: 4 }))).toBe('append c1.3 to list → 4');
  expect(autoClientWords.operation(of({ asks: read, outcome: 'ok', result: '7' }))).toBe('read x → 7');
  expect(autoClientWords.operation(of({ asks: read, outcome: 'ok' }))).toBe('read x → nothing');
});

it('offers progressively shorter labels for an operation, down to its number', () => {
  const ok = { outcome: 'ok', result: 3 } as const;
  expect(autoClientWords.labels(of(ok))).toEqual(['append c1.3 to list → 3', 'c1.3 → 3', 'c1.3', '#3', '3']);
  expect(autoClientWords.labels(of({ ...ok, asks: read, result: '7' })).slice(0, 3)).toEqual(['read x → 7', 'x → 7', 'x']);
  expect(autoClientWords.labels(of({ ...ok, asks: read, result: ['a', 'b'] })).slice(0, 3)).toEqual([
    'read x → 2 values',
    'x → 2 values',
    'read',
  ]);
  const remove = { op: 'propose', command: { delete: 'read me' } } as const;
  expect(autoClientWords.labels(of({ asks: remove, outcome: 'ok', result: true })).slice(0, 2)).toMatchInlineSnapshot(`
    [
      "delete read me → was there",
      "read me → was there",
    ]
  `);
  // The key contains "=", which also separates key and value in the label.
  const odd = { op: 'propose', command: { set: ['a=b', 'c1.1'] } } as const;
  expect(autoClientWords.labels(of({ asks: odd }))[1]).toBe('c1.1');
});

it('describes the outcome of each attempt', () => {
  const said = (
    outcome: Parameters<typeof autoClientWords.try>[0]['outcome'],
    endedAt: number | null,
    reason: RequestFailureReason | null = null,
  ) => autoClientWords.try({ outcome, endedAt, reason });
  expect([said('waits', null), said('lost', null), said('lost', 50), said('timesOut', 70), said('ok', 90)]).toMatchInlineSnapshot(`
    [
      "waiting",
      "the request is lost",
      "the request is lost: timed out",
      "no reply: timed out",
      "got OK",
    ]
  `);
  expect(said('redirect', 30, { kind: 'notLeader', node: 'S1', leader: 'S2' })).toMatchInlineSnapshot(`"S1 is not the leader; ask S2"`);
});
