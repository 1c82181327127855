import { describe, expect, it } from 'vitest';
import { heapPop, heapPush, heapRemoveWhere, heapRemoveAt, type TimedHeapItem } from './heap.ts';
import { createPrng, nextIntBelow } from './prng.ts';

function drain(heap: TimedHeapItem[]): TimedHeapItem[] {
  const out: TimedHeapItem[] = [];
  for (let item = heapPop(heap); item !== undefined; item = heapPop(heap)) out.push(item);
  return out;
}

const inOrder = (a: TimedHeapItem, b: TimedHeapItem): number => a.time - b.time || a.seq - b.seq;

/** Uses few distinct times, so that ties are common. */
function randomItems(seed: number, count: number): TimedHeapItem[] {
  const prng = createPrng(seed);
  return Array.from({ length: count }, (_, seq) => ({ time: nextIntBelow(prng, 7), seq }));
}

describe('the heap', () => {
  it('pops undefined when empty', () => {
    expect(heapPop([])).toBeUndefined();
  });

  it('pops items by time, and breaks ties by insertion order', () => {
    for (let seed = 1; seed <= 50; seed += 1) {
      const items = randomItems(seed, seed);
      const heap: TimedHeapItem[] = [];
      for (const item of items) heapPush(heap, item);
      expect(drain(heap)).toEqual(items.slice().sort(inOrder));
    }
  });

  it('keeps its order under interleaved pushes and pops', () => {
    const prng = createPrng(3);
    const heap: TimedHeapItem[] = [];
    let model: TimedHeapItem[] = [];
    for (let seq = 0; seq < 3000; seq += 1) {
      if (nextIntBelow(prng, 3) > 0) {
        const item = { time: nextIntBelow(prng, 20), seq };
        heapPush(heap, item);
        model.push(item);
        continue;
      }
      const earliest = model.slice().sort(inOrder)[0];
      expect(heapPop(heap)).toEqual(earliest);
      model = model.filter((item) => item !== earliest);
    }
  });

  it('removes and returns the item at any index, and keeps the rest in order', () => {
    for (let seed = 1; seed <= 200; seed += 1) {
      const items = randomItems(seed, 1 + (seed % 40));
      const heap: TimedHeapItem[] = [];
      for (const item of items) heapPush(heap, item);
      const place = seed % items.length;
      const there = heap[place];
      expect(heapRemoveAt(heap, place)).toBe(there);
      expect(drain(heap)).toEqual(items.filter((item) => item !== there).sort(inOrder));
    }
  });

  it('removes the items that match a predicate, returns them in order, and keeps the rest in order', () => {
    const items = randomItems(5, 200);
    const heap: TimedHeapItem[] = [];
    for (const item of items) heapPush(heap, item);
    const odd = (item: TimedHeapItem): boolean => item.seq % 2 === 1;
    expect(heapRemoveWhere(heap, odd)).toEqual(items.filter(odd).sort(inOrder));
    expect(drain(heap)).toEqual(items.filter((item) => !odd(item)).sort(inOrder));
    expect(heapRemoveWhere([], odd)).toEqual([]);
  });
});
