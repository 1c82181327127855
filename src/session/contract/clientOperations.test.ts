import { describe, expect, it } from 'vitest';
import type { ClientOperation } from '../../trace/client.ts';
import {
  applyClientOperationsDelta,
  newestClientOperations,
  emptyClientOperations,
  MAX_RECENT_CLIENT_OPERATIONS,
  diffClientOperations,
} from './clientOperations.ts';

const operation = (number: number, attempts = 1): ClientOperation => ({
  client: 'c1',
  number,
  asks: { op: 'read', key: 'x', mode: 'log' },
  begunAt: number,
  endedAt: null,
  outcome: 'open',
  result: null,
  requests: [],
  attempts,
});
const all = Array.from({ length: MAX_RECENT_CLIENT_OPERATIONS + 3 }, (_, i) => operation(i + 1));

describe('operations that are sent to the page', () => {
  it('are limited to the newest, with the index of the first one', () => {
    const held = newestClientOperations(all);
    expect([held.first, held.list.length]).toEqual([3, MAX_RECENT_CLIENT_OPERATIONS]);
    expect(held.list.at(-1)?.number).toBe(MAX_RECENT_CLIENT_OPERATIONS + 3);
  });

  it('are included in a delta only if changed or new', () => {
    const before = newestClientOperations(all.slice(0, 5));
    const again = all.slice(0, 6);
    again[4] = operation(5, 2);
    const delta = diffClientOperations(before, newestClientOperations(again));
    expect(delta.changed.map(([place]) => place)).toEqual([4, 5]);
    expect(applyClientOperationsDelta(before, delta).list).toEqual(again);
  });

  it('drop the oldest at the limit, without resending the rest', () => {
    const before = newestClientOperations(all.slice(0, MAX_RECENT_CLIENT_OPERATIONS));
    const after = newestClientOperations(all);
    const delta = diffClientOperations(before, after);
    expect(delta.changed).toHaveLength(3);
    expect(applyClientOperationsDelta(before, delta)).toEqual(after);
  });

  it('are restored by a delta to an earlier or empty list', () => {
    const before = newestClientOperations(all);
    const after = newestClientOperations(all.slice(0, 2));
    expect(applyClientOperationsDelta(before, diffClientOperations(before, after))).toEqual(after);
    expect(applyClientOperationsDelta(before, diffClientOperations(before, emptyClientOperations))).toEqual(emptyClientOperations);
  });

  it('cause an error if they were never sent', () => {
    expect(() => applyClientOperationsDelta(emptyClientOperations, { first: 0, count: 1, changed: [] })).toThrow('operation 0');
  });
});
