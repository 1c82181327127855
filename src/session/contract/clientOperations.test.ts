import { describe, expect, it } from 'vitest';
import type { ClientOperation } from '../../trace/client.ts';
import { applyOperationsDelta, newestOperations, emptyOperationsFrame, MAX_FRAME_OPERATIONS, diffOperations } from './clientOperations.ts';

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
const all = Array.from({ length: MAX_FRAME_OPERATIONS + 3 }, (_, i) => operation(i + 1));

describe('operations that are told to the page', () => {
  it('are the newest, with their place among all', () => {
    const held = newestOperations(all);
    expect([held.first, held.list.length]).toEqual([3, MAX_FRAME_OPERATIONS]);
    expect(held.list.at(-1)?.number).toBe(MAX_FRAME_OPERATIONS + 3);
  });

  it('are told once: afterwards only what changed, and what is new', () => {
    const before = newestOperations(all.slice(0, 5));
    const again = all.slice(0, 6);
    again[4] = operation(5, 2);
    const delta = diffOperations(before, newestOperations(again));
    expect(delta.changed.map(([place]) => place)).toEqual([4, 5]);
    expect(applyOperationsDelta(before, delta).list).toEqual(again);
  });

  it('move on with the run: the oldest are dropped without being told again', () => {
    const before = newestOperations(all.slice(0, MAX_FRAME_OPERATIONS));
    const after = newestOperations(all);
    const delta = diffOperations(before, after);
    expect(delta.changed).toHaveLength(3);
    expect(applyOperationsDelta(before, delta)).toEqual(after);
  });

  it('go back with the cursor', () => {
    const before = newestOperations(all);
    const after = newestOperations(all.slice(0, 2));
    expect(applyOperationsDelta(before, diffOperations(before, after))).toEqual(after);
    expect(applyOperationsDelta(before, diffOperations(before, emptyOperationsFrame))).toEqual(emptyOperationsFrame);
  });

  it('are missed when they were never told', () => {
    expect(() => applyOperationsDelta(emptyOperationsFrame, { first: 0, count: 1, changed: [] })).toThrow('operation 0');
  });
});
