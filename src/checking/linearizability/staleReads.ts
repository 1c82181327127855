// Counts stale local reads. Local reads needn't be linearizable (dissertation §6.4), so a stale one isn't a violation.

import type { ClientReply } from '../../raft/contract.ts';
import type { DictValue, NodeId, RequestId } from '../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import { matchesValueSummary, summarizeStoredValue, type ReferenceStateMachine } from '../referenceStateMachine.ts';

type Result = ClientReply['result'];

/** A local read that returned something other than the value committed at the time of the reply. */
export interface StaleRead {
  readonly request: RequestId;
  readonly event: EventId;
  readonly node: NodeId;
  readonly key: string;
  readonly answered: Result;
  /** The key's committed value at the time of the reply. */
  readonly committed: DictValue | null;
}

/** The number of stale local reads in a run so far, and the most recent one. */
export interface StaleReadStats {
  readonly count: number;
  readonly latest: StaleRead | null;
}

export const emptyStaleReadStats: StaleReadStats = { count: 0, latest: null };

/** Returns `before` updated with the stale local reads that `event` answered. Returns the same object if there were none. */
export function countStaleReads(
  before: StaleReadStats,
  event: TraceEvent,
  requests: readonly RequestRecord[],
  { dict }: ReferenceStateMachine,
): StaleReadStats {
  let seen = before;
  for (const { request, status, result } of event.replies) {
    const record = requests[request - 1];
    if (status !== 'ok' || record?.op !== 'read' || record.mode !== 'local') continue;
    const committed = dict.get(record.key);
    if (isSame(result, committed)) continue;
    const latest = { request, event: event.id, node: record.to, key: record.key, answered: result, committed: committed ?? null };
    seen = { count: seen.count + 1, latest };
  }
  return seen;
}

function isSame(result: Result, committed: Parameters<typeof summarizeStoredValue>[0]): boolean {
  return (
    typeof result !== 'number' && typeof result !== 'boolean' && matchesValueSummary(result ?? undefined, summarizeStoredValue(committed))
  );
}
