/** Coordinates the browser tabs that share the saved runs, with a lock for each run and notifications about changes. */
import { createLocalStorageItem, tryOr } from './deviceStorage.ts';
import type { SavedRunEdit } from './savedRunRow.ts';

/** How long to wait for a run's lock. After a reload, the previous page may still hold it for a moment. */
const LOCK_TIMEOUT_MS = 1000;
/** How long another tab has to say that it holds a run. Nothing is saved meanwhile. */
const ANSWER_TIMEOUT_MS = 300;

/** What tabs say about a lock. The holder answers 'request' with 'held', and 'taken' with 'released'. */
type LockMessage = 'request' | 'held' | 'taken' | 'released';

/** Handles two tabs having held one lock, which can happen only over plain HTTP. */
export interface LockConflictHandlers {
  /** Another tab has taken the lock, because this one didn't answer in time. */
  readonly onLost: () => void;
  /** The previous holder has only now released the lock, so it may have overwritten this tab's save. */
  readonly onOverlap: () => void;
}

/**
 * Locks a saved run, so that no other tab writes it until the lock is released or this tab closes. Resolves to the function that
 * releases it, or to null if another tab holds the lock.
 */
export type SavedRunLocker = (id: string, handlers: LockConflictHandlers) => Promise<(() => void) | null>;

/** Locks a saved run with the Web Locks API, or over plain HTTP, which lacks it, by asking the other tabs. */
export const lockSavedRun: SavedRunLocker = (id, handlers) => {
  if (!('locks' in navigator)) return lockByAsking(`raft-playground.run.${id}`, handlers);
  return new Promise((resolve) => {
    const held = navigator.locks.request(
      `raft-playground.run.${id}`,
      { signal: AbortSignal.timeout(LOCK_TIMEOUT_MS) },
      () => new Promise<void>((release) => resolve(release)),
    );
    held.catch(() => resolve(null));
  });
};

/**
 * Takes the lock unless its holder answers in time. A tab that has crashed can't answer, but neither can a suspended one, which
 * learns of its loss when it resumes.
 */
function lockByAsking(name: string, { onLost, onOverlap }: LockConflictHandlers): ReturnType<SavedRunLocker> {
  const channel = new BroadcastChannel(name);
  const send = (message: LockMessage): void => channel.postMessage(message);
  let isHeld = false;
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      isHeld = true;
      send('taken');
      resolve(() => channel.close());
    }, ANSWER_TIMEOUT_MS);
    channel.addEventListener('message', ({ data }: MessageEvent<LockMessage>) => {
      if (isHeld) {
        if (data === 'request') send('held');
        if (data === 'released') onOverlap();
        if (data === 'taken') {
          send('released');
          channel.close();
          onLost();
        }
      } else if (data === 'held' || data === 'taken') {
        clearTimeout(timer);
        channel.close();
        resolve(null);
      }
    });
    send('request');
  });
}

/** Tells other tabs that a saved run was renamed or pinned. An empty `change` means that the run was added or removed. */
export interface SavedRunNotification {
  readonly id: string;
  readonly change: SavedRunEdit;
}

/** Sends and receives notifications about saved runs between this site's tabs. */
export interface TabBroadcast {
  publish(notification: SavedRunNotification): void;
  subscribe(listener: (notification: SavedRunNotification) => void): void;
}

const broadcastSlot = createLocalStorageItem('kept');

/**
 * Notifies other browser tabs of changes to saved runs through `localStorage` events. If that storage is unavailable, they see
 * the changes when they next reload their list of saved runs.
 */
export const tabBroadcast: TabBroadcast = {
  // Add a timestamp, because writing an identical value fires no storage event.
  publish: (notification) => void broadcastSlot.write(JSON.stringify({ ...notification, at: Date.now() })),
  subscribe: (listener) =>
    broadcastSlot.subscribe((text) => {
      const notification = text === null ? null : parseNotification(text);
      if (notification !== null) listener(notification);
    }),
};

/** Parses a notification from another tab. Null if it is malformed, or has the format of another version of the page. */
function parseNotification(text: string): SavedRunNotification | null {
  const parsed = tryOr<unknown>(() => JSON.parse(text), null);
  const { id, change } = (parsed ?? {}) as Partial<Record<keyof SavedRunNotification, unknown>>;
  if (typeof id !== 'string' || typeof change !== 'object' || change === null) return null;
  const { name, pinned } = change as Partial<Record<keyof SavedRunEdit, unknown>>;
  return {
    id,
    change: { ...(typeof name === 'string' || name === null ? { name } : {}), ...(typeof pinned === 'boolean' ? { pinned } : {}) },
  };
}
