/**
 * What a schedule has the same as its run: everything that is on a node's disk
 * and in its memory, its pending writes and its inbox, every request with its
 * outcome, the messages in flight, the cut links. Only clock readings differ
 * where nobody looks at them, and the numbers of messages and events.
 */
import type { NodeId, RequestId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ObservedNode } from '../../trace/event.ts';

/** By name, as text that can be compared: each node, the requests, what is in flight, which links are cut. */
export type ComparableState = ReadonlyMap<string, string>;

/** @param clocks deadlines and when somebody was heard count too */
export function comparableState(simulation: Simulation, clocks: boolean): ComparableState {
  const { requests, conditions, observed } = simulation;
  const inFlight = simulation.inFlight();
  return new Map([
    ...observed.map((seen): [string, string] => [
      seen.id,
      `${comparableNode(simulation, seen, clocks)} ${simulation.waitingAt(seen.id).inbox.length} in its inbox`,
    ]),
    ['requests', JSON.stringify(requests.map((request) => ({ ...request, submittedAt: null, resolvedAt: null })))],
    // In which order messages on different links were sent means nothing; on one link a duplicate may come later.
    ['in flight', JSON.stringify(inFlight.map(({ message }) => JSON.stringify(message)).sort())],
    ['cuts', JSON.stringify(conditions.cuts)],
  ]);
}

/**
 * A node with its disk and what is being written, as text. `requests`: what the
 * numbers of requests mean in the run, by the schedule's, where they differ.
 */
export function comparableNode(
  simulation: Simulation,
  { id, status, error, node, disk }: ObservedNode,
  clocks: boolean,
  requests: readonly RequestId[] | null = null,
): string {
  const { writes } = simulation.waitingAt(id);
  const memory = node === null ? null : memoryPicture(node, clocks);
  return JSON.stringify({ status, error, disk, writes, memory }, (key, value: unknown) =>
    key === 'request' && requests !== null && typeof value === 'number' ? requests[value - 1] : value,
  );
}

function memoryPicture(node: NonNullable<ObservedNode['node']>, clocks: boolean): unknown {
  const memory = { ...node, dict: [...node.dict], sessions: [...node.sessions] };
  if (clocks) return memory;
  const progress = Object.entries(node.progress).map(([id, each]): [NodeId, unknown] => [
    id,
    { ...each, heardAt: null, sentAgainAt: null },
  ]);
  return {
    ...memory,
    progress,
    // Whether a timer runs is told, and not when it runs out.
    electionDeadline: node.electionDeadline !== null,
    heartbeatDeadline: node.heartbeatDeadline !== null,
    leaderHeardAt: node.leaderHeardAt !== null,
  };
}

/** What differs, by name; empty: nothing. */
export function differencesIn(a: ComparableState, b: ComparableState): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name));
}
