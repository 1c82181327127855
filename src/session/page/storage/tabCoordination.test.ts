import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type LockConflictHandlers, lockSavedRun, tabBroadcast } from './tabCoordination.ts';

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

describe('without Web Locks', () => {
  const unexpected = () => expect.unreachable('a lock conflict');
  const lock = (id: string, handlers: Partial<LockConflictHandlers> = {}) =>
    lockSavedRun(id, { onLost: unexpected, onOverlap: unexpected, ...handlers });
  /** Ends the wait for an answer before any message can be delivered. */
  const lockUnanswered: typeof lock = (id, handlers) => {
    const locked = lock(id, handlers);
    vi.runAllTimers();
    return locked;
  };
  beforeEach(() => {
    vi.stubGlobal('navigator', {});
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  });
  afterEach(() => vi.useRealTimers());

  it('a run is locked until its holder releases it', async () => {
    const release = await lockUnanswered('a');
    const releaseOther = await lockUnanswered('b');
    expect(await lock('a')).toBeNull();
    release?.();
    const releaseAgain = await lockUnanswered('a');
    expect(await lock('a')).toBeNull();
    for (const unlock of [releaseOther, releaseAgain]) unlock?.();
  });

  it('of two tabs that ask together, only the one whose wait ends first gets the lock', async () => {
    const first = lock('a');
    vi.advanceTimersByTime(1);
    const second = lock('a');
    vi.advanceTimersToNextTimer();
    // Release the lock before the request arrives, so that it gets no answer.
    (await first)?.();
    expect(await second).toBeNull();
    expect(vi.getTimerCount()).toBe(0);
  });

  it('a holder that answers too late loses the lock, and then the new holder is told', async () => {
    const onLost = vi.fn();
    await lockUnanswered('a', { onLost });
    const onOverlap = vi.fn();
    const release = await lockUnanswered('a', { onOverlap });
    await new Promise((resolve) => onOverlap.mockImplementation(resolve));
    expect(onLost).toHaveBeenCalledOnce();
    expect(await lock('a')).toBeNull();
    release?.();
  });
});
