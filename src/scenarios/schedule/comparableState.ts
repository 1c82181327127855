// Compares a run with its schedule, the scenario that reproduces it with every delivery, loss and timer as an explicit step. Both
// must end with the same disks, memory, pending writes, inboxes, requests with their outcomes, messages in flight and cut links.
// Only the ids of messages and events may differ, and clock readings if nothing depends on them.

import type { NodeId, RequestId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';

/**
 * A simulation's state as strings that can be compared: one for each node, and one each for the requests, the messages in flight
 * and the cut links.
 */
export type ComparableSimulationState = ReadonlyMap<string, string>;

/**
 * Captures a simulation's state, to check that a schedule (a scenario that delivers each message by hand) reproduces the run it
 * was made from.
 * @param includeClocks whether deadlines and the times of last contact are part of the state
 */
export function comparableStateOf(simulation: Simulation, includeClocks: boolean): ComparableSimulationState {
  const { requests, conditions, observed } = simulation;
  const inFlight = simulation.inFlight();
  return new Map([
    ...observed.map((observedNode): [string, string] => [
      observedNode.id,
      `${comparableNodeStateOf(simulation, observedNode, includeClocks)} ${simulation.pendingWorkOf(observedNode.id).inbox.length} in its inbox`,
    ]),
    ['requests', JSON.stringify(requests.map((request) => ({ ...request, submittedAt: null, resolvedAt: null })))],
    // Ignore the order: it is meaningless across links, and on one link a duplicate may come later.
    ['in flight', JSON.stringify(inFlight.map(({ message }) => JSON.stringify(message)).sort())],
    ['cuts', JSON.stringify(conditions.cuts)],
  ]);
}

/**
 * Returns a node's status, memory, disk and pending writes as a string, for comparing a run with its replay from an exported
 * step-by-step scenario. If that scenario numbers its client requests differently from the run, pass
 * `ExplicitEventSchedule.requests` to map them back.
 */
export function comparableNodeStateOf(
  simulation: Simulation,
  { id, status, error, node, disk }: ReadonlyNodeView,
  includeClocks: boolean,
  requests: readonly RequestId[] | null = null,
): string {
  const { writes } = simulation.pendingWorkOf(id);
  const memory = node === null ? null : comparableMemory(node, includeClocks);
  return JSON.stringify({ status, error, disk, writes, memory }, (key, value: unknown) =>
    key === 'request' && requests !== null && typeof value === 'number' ? requests[value - 1] : value,
  );
}

function comparableMemory(node: NonNullable<ReadonlyNodeView['node']>, includeClocks: boolean): unknown {
  const memory = { ...node, dict: [...node.dict], sessions: [...node.sessions] };
  if (includeClocks) return memory;
  const progress = Object.entries(node.progress).map(([id, each]): [NodeId, unknown] => [
    id,
    { ...each, heardAt: null, sentAgainAt: null },
  ]);
  return {
    ...memory,
    progress,
    // Compare only whether each timer is set, not when it expires.
    electionDeadline: node.electionDeadline !== null,
    heartbeatDeadline: node.heartbeatDeadline !== null,
    leaderHeardAt: node.leaderHeardAt !== null,
  };
}

/** Returns the keys whose values differ between two captured states of a simulated cluster; empty if the states are equal. */
export function differingStateKeys(a: ComparableSimulationState, b: ComparableSimulationState): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name));
}
