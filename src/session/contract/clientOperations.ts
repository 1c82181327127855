/**
 * Tracks the operations of the simulated clients for display. A run can have thousands, so a snapshot of the cluster (`Frame`)
 * holds only the newest, and the simulation worker sends only those that changed.
 */
import type { RequestId } from '../../raft/types.ts';
import type { AutoClientState, ClientOperation } from '../../trace/client.ts';

/** The number of client operations in each cluster state (`Frame`) sent to the page: about a minute's worth with a few busy clients. */
export const MAX_RECENT_CLIENT_OPERATIONS = 400;

/** The newest client operations up to the current playback position, in the order in which they started. */
export interface RecentClientOperations {
  /** The zero-based position of `list[0]` among all operations of the run. */
  readonly first: number;
  readonly list: readonly ClientOperation[];
}

export const emptyClientOperations: RecentClientOperations = { first: 0, list: [] };

/** The difference between two `RecentClientOperations`s. `first` and `count` give the range of the new one. */
export interface ClientOperationsDelta {
  readonly first: number;
  readonly count: number;
  /** New and changed operations, each with its position in the run. The receiver already has all others. */
  readonly changed: readonly (readonly [place: number, operation: ClientOperation])[];
}

/** Copies the fields of a client that the UI needs, leaving out the simulation's internal state. */
export function toDisplayedClientState(client: AutoClientState): AutoClientState {
  const { id, settings, phase, target, wakeAt, timeoutAt, operation, request } = client;
  return { id, settings, phase, target, wakeAt, timeoutAt, operation, request };
}

/** Returns the last `MAX_RECENT_CLIENT_OPERATIONS` operations. The objects are not copied, so unchanged ones keep their identity. */
export function newestClientOperations(all: readonly ClientOperation[]): RecentClientOperations {
  const first = Math.max(0, all.length - MAX_RECENT_CLIENT_OPERATIONS);
  return { first, list: all.slice(first) };
}

/** Computes the delta that turns `before` into `after`. Operations are compared by identity. */
export function diffClientOperations(before: RecentClientOperations, after: RecentClientOperations): ClientOperationsDelta {
  const { first, list } = after;
  const changed = list.flatMap((operation, i) =>
    before.list[first + i - before.first] === operation ? [] : [[first + i, operation] as const],
  );
  return { first, count: list.length, changed };
}

/**
 * Applies a delta from `diffClientOperations` to `held`, the client operations that the page already has.
 * @throws if `held` lacks an operation that the delta treats as unchanged
 */
export function applyClientOperationsDelta(
  held: RecentClientOperations,
  { first, count, changed }: ClientOperationsDelta,
): RecentClientOperations {
  const changedByPosition = new Map(changed);
  const list = Array.from({ length: count }, (_, i) => {
    const operation = changedByPosition.get(first + i) ?? held.list[first + i - held.first];
    if (operation === undefined) throw new Error(`the engine says nothing of operation ${first + i}`);
    return operation;
  });
  return { first, list };
}

/** Returns the ids of the requests that automatic (simulated) clients sent for the operations in this snapshot of the cluster. */
export function autoClientRequestIds({ list }: RecentClientOperations): ReadonlySet<RequestId> {
  return new Set(list.flatMap(({ requests }) => requests));
}
