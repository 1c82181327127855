// A run made again, event by event, with what an event alone doesn't say.

import { rulesWith } from '../../bugs/registry.ts';
import type { Rules } from '../../raft/rules.ts';
import { clockDeadline } from '../../raft/step.ts';
import type { LocalMs, NodeId, RequestId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope, ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/names.ts';
import type { ScenarioWorld } from '../world.ts';

/** A node as an event found it. */
export interface NodeBefore {
  readonly status: ObservedNode['status'];
  readonly leads: boolean;
  /** The step `campaign` makes it campaign. */
  readonly mayCampaign: boolean;
  /** Its quorum, transfer or catch-up deadline; null: none runs. */
  readonly clockDeadline: LocalMs | null;
}

export interface Happening {
  readonly event: TraceEvent;
  /** Its node as it was before; null: it had none, or the node came with it. */
  readonly before: NodeBefore | null;
  /** The request that somebody makes; null too in the later event in which a node that was paused comes to it. */
  readonly opensRequest: RequestId | null;
  /** A write became durable: not the notice of one that became so while the process was paused. */
  readonly completesWrite: boolean;
  /** A deadline of the clock had come: quorum, transfer, catch-up. */
  readonly clockDue: boolean;
  /** The process ended with it. */
  readonly stops: boolean;
}

/** Events 1 to `last` of the run whose commands `world` has; it has to be fresh. */
export function record(world: ScenarioWorld, last: EventId): Happening[] {
  const { simulation } = world;
  const rules = rulesWith(simulation.setup.cluster.bugs);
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
  return { status, leads, mayCampaign, clockDeadline: clockDeadline(node) };
}

// How many copies of each message somebody gets: the network's chance and a person's hand both make and lose some.

/** The first message of which each is a copy, itself as a rule; by number. */
export type Origins = ReadonlyMap<MessageId, MessageId>;

/** Over the whole run: a copy may be made by an event that isn't chosen. */
export function originsOf(happenings: readonly Happening[]): Origins {
  const origins = new Map<MessageId, MessageId>();
  const note = ({ id, copyOf }: Envelope): unknown => origins.set(id, copyOf === null ? id : (origins.get(copyOf) ?? copyOf));
  for (const { event } of happenings) event.sent.forEach(note);
  return origins;
}

/**
 * By origin: how many come to a process; with `atEnd`, also those that are
 * still under way after the last.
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

// What a schedule has the same as its run: everything that is on a node's disk and in its memory, its pending writes and its inbox, every
// request with its outcome, the messages in flight, the cut links. Only clock readings differ where nobody looks at them, and the numbers
// of messages and events.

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
