import { afterEach, expect, it, vi } from 'vitest';
import { tabBroadcast } from './tabCoordination.ts';

afterEach(() => vi.unstubAllGlobals());

it.each(['', '{"id":', 'null', '7'])('ignores the malformed notification %j, and still delivers the next one', (malformed) => {
  const handlers: ((event: { key: string; newValue: string }) => void)[] = [];
  vi.stubGlobal('window', {});
  vi.stubGlobal('addEventListener', (_type: string, handler: (typeof handlers)[number]) => handlers.push(handler));
  const listener = vi.fn();
  tabBroadcast.subscribe(listener);
  const valid = { id: 'a', change: { pinned: true } };
  for (const newValue of [malformed, JSON.stringify(valid)]) handlers[0]?.({ key: 'raft-playground.kept', newValue });
  expect(listener.mock.calls).toEqual([[valid]]);
});
