import { createStore } from 'zustand/vanilla';
import { expect, it } from 'vitest';
import { batchStoreUpdates } from './pageCalls.ts';

it('batchStoreUpdates notifies subscribers once per batch, and normally afterwards', async () => {
  const store = createStore(() => ({ count: 0, name: 'a' }));
  const heard: [now: number, before: number][] = [];
  store.subscribe((now, before) => heard.push([now.count, before.count]));
  const reached = await batchStoreUpdates(store, async () => {
    store.setState({ count: 1 });
    store.setState(({ count }) => ({ count: count + 1 }));
    expect(heard).toEqual([]);
    return store.getState();
  });
  expect(reached).toEqual({ count: 2, name: 'a' });
  expect(heard).toEqual([[2, 0]]);
  await batchStoreUpdates(store, async () => undefined);
  store.setState({ count: 3 });
  expect(heard).toEqual([
    [2, 0],
    [3, 2],
  ]);
  expect(store.getState()).toEqual({ count: 3, name: 'a' });
});

it('batchStoreUpdates still notifies subscribers if the callback throws', async () => {
  const store = createStore(() => ({ count: 0 }));
  const heard: number[] = [];
  store.subscribe(({ count }) => heard.push(count));
  const failing = batchStoreUpdates(store, async () => {
    store.setState({ count: 1 });
    throw new Error('no');
  });
  await expect(failing).rejects.toThrow('no');
  expect(heard).toEqual([1]);
});
