// Replays a run and records each event with the extra context needed to write a schedule. Also counts message copies, and
// captures the state by which a schedule is compared with its run.

import { rulesWithBugs } from '../../bugs/registry.ts';
import type { Rules } from '../../raft/rules.ts';
import { nextAuxiliaryDeadline } from '../../raft/step.ts';
import type { LocalMs, NodeId, RequestId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope, ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/names.ts';
import type { ScenarioWorld } from '../world.ts';

/** The facts about a node, just before an event, that determine which schedule step reproduces the event. */
export interface NodeBefore {
  readonly status: ObservedNode['status'];
  readonly leads: boolean;
  /** True if a `campaign` step would make the node start an election. */
  readonly mayCampaign: boolean;
  /** The node's next deadline for a quorum check, a leadership transfer or a catch-up; null if there is none. */
  readonly clockDeadline: LocalMs | null;
}

/** A trace event with the extra context needed to reproduce it as a step of a schedule. */
export interface Happening {
  readonly event: TraceEvent;
  /** The event's node just before the event. Null if the event has no node, or adds the node. */
  readonly before: NodeBefore | null;
  /** The id of the request that this event submits, or null. Also null in the later event in which a frozen node handles the request. */
  readonly opensRequest: RequestId | null;
  /** True if a disk write became durable. False when a resumed node merely learns of a write that completed while it was frozen. */
  readonly completesWrite: boolean;
  /** True if the node's `clockDeadline` had been reached. */
  readonly clockDue: boolean;
  /** True if the event took the node down. */
  readonly stops: boolean;
}

/** Runs `world` up to the event with id `last`, and returns all events with their context. The world must not have run any events yet. */
export function record(world: ScenarioWorld, last: EventId): Happening[] {
  const { simulation } = world;
  const rules = rulesWithBugs(simulation.setup.cluster.bugs);
  const nodes = new Map<NodeId, NodeBefore>();
  for (const seen of simulation.observed) nodes.set(seen.id, standing(seen, rules));
  const happenings: Happening[] = [];
  const writes = new Map<NodeId, number>();
  let requests = 0;
  simulation.onEvent((event, observed) => {
    const { node: id } = event;
    const before = id === null ? null : (nodes.get(id) ?? null);
    const seen = id === null ? undefined : observed.find((each) => each.id === id);
    const after = seen === undefined ? null : standing(seen, rules);
    const left = id !== null && event.kind === 'disk' ? simulation.waitingAt(id).writes.length : 0;
    const writing = id === null ? 0 : (writes.get(id) ?? 0);
    const stops = before?.status !== 'down' && after?.status === 'down';
    happenings.push({
      event,
      before,
      opensRequest: simulation.requests.length > requests ? simulation.requests.length : null,
      completesWrite: event.kind === 'disk' && left - event.persist.length < writing,
      clockDue: id !== null && isDue(before, (at) => simulation.virtualTimeOf(id, at) <= event.time),
      stops,
    });
    requests = simulation.requests.length;
    if (id === null || after === null) return;
    nodes.set(id, after);
    writes.set(id, stops ? 0 : event.kind === 'disk' ? left : writing + event.persist.length);
  });
  while (simulation.eventCount < last && world.runOne(Infinity));
  return happenings;
}

function isDue(before: NodeBefore | null, hasCome: (deadline: LocalMs) => boolean): boolean {
  return before?.clockDeadline !== null && before?.clockDeadline !== undefined && hasCome(before.clockDeadline);
}

function standing({ status, node }: ObservedNode, rules: Rules): NodeBefore {
  if (node === null) return { status, leads: false, mayCampaign: false, clockDeadline: null };
  const leads = node.role === 'leader';
  const mayCampaign = !leads && node.role !== 'learner' && rules.mayCampaign(node.config, node.id);
  return { status, leads, mayCampaign, clockDeadline: nextAuxiliaryDeadline(node) };
}

// Counting the copies of each message. Both the network's randomness and the user's commands can duplicate and lose messages.

/** Maps each message id to the id of the original message that it is a duplicate of. A message that isn't a duplicate maps to itself. */
export type Origins = ReadonlyMap<MessageId, MessageId>;

/**
 * Returns the original of every message sent in `events`. Pass the whole run, because an event outside a causal cone may have
 * made a duplicate.
 */
export function originsOf(happenings: readonly Happening[]): Origins {
  const origins = new Map<MessageId, MessageId>();
  const note = ({ id, copyOf }: Envelope): unknown => origins.set(id, copyOf === null ? id : (origins.get(copyOf) ?? copyOf));
  for (const { event } of happenings) event.sent.forEach(note);
  return origins;
}

/**
 * Returns how many copies of each original message reach a node in `events`. With `includeInFlight`, copies still in flight at
 * the end count too.
 */
export function copiesNeeded(happenings: readonly Happening[], origins: Origins, atEnd: boolean): Map<MessageId, number> {
  const needed = new Map<MessageId, number>();
  const need = (id: MessageId): unknown => {
    const origin = origins.get(id) ?? id;
    return needed.set(origin, (needed.get(origin) ?? 0) + 1);
  };
  const underWay = new Set<MessageId>();
  const arrived = new Set<MessageId>();
  for (const { event } of happenings) {
    const { kind, message } = event;
    for (const id of event.removed) underWay.delete(id);
    for (const { id, lost } of event.sent) if (lost === null) underWay.add(id);
    if (message === null || kind === 'command' || arrived.has(message.id)) continue;
    underWay.delete(message.id);
    if (kind === 'inbox') arrived.add(message.id);
    if (kind !== 'lost') need(message.id);
  }
  if (atEnd) underWay.forEach(need);
  return needed;
}

// Comparing a schedule with its run. Both must end with the same disks, memory, pending writes, inboxes, requests with their
// outcomes, messages in flight and cut links. Only the ids of messages and events may differ, and clock readings if nothing
// depends on them.

/**
 * A simulation's state as strings that can be compared: one for each node, and one each for the requests, the messages in flight
 * and the cut links.
 */
export type ComparableState = ReadonlyMap<string, string>;

/**
 * Captures a simulation's state, to compare a schedule with the run it was made from.
 * @param includeClocks whether deadlines and the times of last contact are part of the state
 */
export function comparableState(simulation: Simulation, clocks: boolean): ComparableState {
  const { requests, conditions, observed } = simulation;
  const inFlight = simulation.inFlight();
  return new Map([
    ...observed.map((seen): [string, string] => [
      seen.id,
      `${comparableNode(simulation, seen, clocks)} ${simulation.waitingAt(seen.id).inbox.length} in its inbox`,
    ]),
    ['requests', JSON.stringify(requests.map((request) => ({ ...request, submittedAt: null, resolvedAt: null })))],
    // Ignore the order: it is meaningless across links, and on one link a duplicate may come later.
    ['in flight', JSON.stringify(inFlight.map(({ message }) => JSON.stringify(message)).sort())],
    ['cuts', JSON.stringify(conditions.cuts)],
  ]);
}

/**
 * Returns a node's status, memory, disk and pending writes as a string that can be compared. If the schedule numbers its requests
 * differently from the run, pass `Schedule.requests` to map them back.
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
    // Compare only whether each timer is set, not when it expires.
    electionDeadline: node.electionDeadline !== null,
    heartbeatDeadline: node.heartbeatDeadline !== null,
    leaderHeardAt: node.leaderHeardAt !== null,
  };
}

/** Returns the keys whose values differ between two captured states; empty if the states are equal. */
export function differencesIn(a: ComparableState, b: ComparableState): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name));
}
