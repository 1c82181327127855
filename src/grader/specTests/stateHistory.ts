/**
 * Records how each node's state changes during a test of user code against the Raft specification, so that a failure can name the
 * event that caused it.
 */
import type { NodeId } from '../../raft/types.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { TestExpectationMismatch } from '../testVerdict.ts';

/** The in-memory state of a running node, as the grader's tests against the Raft specification see it. */
export type SpecTestNodeState = NonNullable<ReadonlyNodeView['node']>;

/** Reduces each aspect of a node's state to one value, to find the event in which that aspect changed. */
const aspects = {
  role: (node: SpecTestNodeState) => node.role,
  log: (node: SpecTestNodeState) => node.log.entries.length + 1000 * (node.log.entries.at(-1)?.term ?? 0),
  commit: (node: SpecTestNodeState) => node.commitIndex + node.lastApplied,
};
const aspectByMismatch: Partial<Record<TestExpectationMismatch['kind'], keyof typeof aspects>> = {
  role: 'role',
  elected: 'role',
  log: 'log',
  entryTerm: 'log',
  applied: 'commit',
  committed: 'commit',
  commitIndex: 'commit',
};

interface StateAfterEvent {
  readonly event: EventId;
  readonly role: string;
  readonly log: number;
  readonly commit: number;
}

/** The role, log and commit progress of each node after each event that it handled. */
export class SpecTestStateHistory {
  readonly #states = new Map<NodeId, StateAfterEvent[]>();

  record(id: NodeId, event: EventId, node: SpecTestNodeState): void {
    const states = this.#states.get(id) ?? [];
    states.push({ event, role: aspects.role(node), log: aspects.log(node), commit: aspects.commit(node) });
    this.#states.set(id, states);
  }

  /** Returns the latest event that the node handled, or 0 if there is none. */
  latestEvent(id: NodeId): EventId {
    return this.#states.get(id)?.at(-1)?.event ?? 0;
  }

  /** Returns the latest event after `since` that changed the part of the state that this kind of mismatch is about, or null. */
  latestChange(id: NodeId, kind: TestExpectationMismatch['kind'], since: EventId): EventId | null {
    const aspect = aspectByMismatch[kind];
    if (aspect === undefined) return null;
    const states = this.#states.get(id) ?? [];
    return states.findLast((state, i) => state.event > since && state[aspect] !== states[i - 1]?.[aspect])?.event ?? null;
  }
}
