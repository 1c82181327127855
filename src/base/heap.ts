/** A binary min-heap of timed items, stored in a plain array so that it can be copied into a checkpoint. */

/** The sort key of a heap item: earlier `time` first, with ties broken by insertion order (`seq`). */
export interface TimedHeapItem {
  readonly time: number;
  readonly seq: number;
}

function isEarlier(a: TimedHeapItem, b: TimedHeapItem): boolean {
  return a.time < b.time || (a.time === b.time && a.seq < b.seq);
}

/** Adds `item` to the heap. O(log n). */
export function heapPush<T extends TimedHeapItem>(heap: T[], item: T): void {
  heap.push(item);
  siftUp(heap, heap.length - 1, item);
}

/** Removes and returns the item at array position `index`, which must exist. O(log n). */
export function heapRemoveAt<T extends TimedHeapItem>(heap: T[], index: number): T {
  const item = heap[index] as T;
  const last = heap.pop() as T;
  if (index === heap.length) return item;
  // The last item may come from another subtree, so it may have to move either up or down.
  if (isEarlier(last, item)) siftUp(heap, index, last);
  else siftDown(heap, index, last);
  return item;
}

function siftUp<T extends TimedHeapItem>(heap: T[], from: number, item: T): void {
  let at = from;
  while (at > 0) {
    const parent = (at - 1) >> 1;
    const above = heap[parent] as T;
    if (!isEarlier(item, above)) break;
    heap[at] = above;
    at = parent;
  }
  heap[at] = item;
}

/** Removes and returns the earliest item, or undefined when `heap` is empty. O(log n). */
export function heapPop<T extends TimedHeapItem>(heap: T[]): T | undefined {
  const top = heap[0];
  const last = heap.pop();
  if (heap.length > 0 && last !== undefined) siftDown(heap, 0, last);
  return top;
}

/** Removes every item for which `drop` returns true, and returns those items, earliest first. Rebuilds the heap if any matched. */
export function heapRemoveWhere<T extends TimedHeapItem>(heap: T[], drop: (item: T) => boolean): T[] {
  const dropped: T[] = [];
  const kept: T[] = [];
  for (const item of heap) (drop(item) ? dropped : kept).push(item);
  if (dropped.length === 0) return dropped;
  heap.length = 0;
  for (const item of kept) heapPush(heap, item);
  return dropped.sort((a, b) => (isEarlier(a, b) ? -1 : 1));
}

function siftDown<T extends TimedHeapItem>(heap: T[], from: number, item: T): void {
  const size = heap.length;
  let at = from;
  for (;;) {
    let child = 2 * at + 1;
    if (child >= size) break;
    const right = child + 1;
    if (right < size && isEarlier(heap[right] as T, heap[child] as T)) child = right;
    const below = heap[child] as T;
    if (!isEarlier(below, item)) break;
    heap[at] = below;
    at = child;
  }
  heap[at] = item;
}
