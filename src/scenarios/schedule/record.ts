// A run made again, event by event, with what an event alone doesn't say.

import { rulesWith } from '../../bugs/registry.ts';
import type { Rules } from '../../raft/rules.ts';
import { clockDeadline } from '../../raft/step.ts';
import type { LocalMs, NodeId, RequestId } from '../../raft/types.ts';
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
