// Derives the chain of events and messages that caused the selected event or message, which the timeline highlights.

import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, MessageId } from '../../../trace/ids.ts';
import type { ClusterSelection } from '../../contract/cluster.ts';
import { eventAt, type EventWindow } from '../eventWindow.ts';
import { eventAxisPosition, type Timeline, type TimelineMessage } from './timelineData.ts';

/** An event in the chain of causes that the timeline highlights, placed by its node's row and its position on the axis. */
export interface CausePathPoint {
  readonly at: number;
  readonly lane: number;
  /** Null for an expected arrival that has not been simulated yet. */
  readonly event: EventId | null;
  readonly selected: boolean;
}

/** One line in the chain of causes that the timeline highlights: a message between two nodes' rows, or a step along one node's row. */
export interface CausePathEdge {
  readonly fromAt: number;
  readonly fromLane: number;
  readonly toAt: number;
  readonly toLane: number;
  /** Null for an edge between two events of the same node. */
  readonly message: MessageId | null;
  readonly selected: boolean;
  /** The fraction of the edge to draw. It is below 1 for a message that was lost or dropped on the way. */
  readonly share: number;
}

/** The points and lines that the timeline highlights to show what caused the selected event or message, and what it led to. */
export interface CausePath {
  readonly points: readonly CausePathPoint[];
  readonly edges: readonly CausePathEdge[];
  /** The command events on the path, whose marks are highlighted: the command that started it, or the selected one. */
  readonly flags: readonly EventId[];
}

const EMPTY_PATH: CausePath = { points: [], edges: [], flags: [] };
/** A longer chain would clutter the diagram without explaining more. */
const MAX_CAUSE_STEPS = 16;
/** The fraction of its path that is drawn for a message that the network loses. */
export const LOST_MESSAGE_PATH_FRACTION = 0.55;

/** Returns the fraction of a message's line to draw on the timeline: 1, unless it was lost or dropped on the way. */
export function drawnMessagePathFraction(message: TimelineMessage): number {
  return message.end === 'lost' ? LOST_MESSAGE_PATH_FRACTION : message.end === 'dropped' ? message.share : 1;
}

/**
 * Builds the chain of causes that the timeline draws for the selected message or event. It is empty for other selections, and for
 * anything outside the recent events that the page holds.
 */
export function buildCausePath(timeline: Timeline, events: EventWindow, selection: ClusterSelection | null): CausePath {
  if (selection?.kind === 'message') {
    const message = timeline.messages.find(({ envelope }) => envelope.id === selection.message);
    return message === undefined ? EMPTY_PATH : pathOfMessage(timeline, events, message);
  }
  if (selection?.kind !== 'event') return EMPTY_PATH;
  const event = eventAt(events, selection.event);
  return event === null ? EMPTY_PATH : pathOfEvent(timeline, events, event);
}

class CausePathBuilder {
  readonly points: CausePathPoint[] = [];
  readonly edges: CausePathEdge[] = [];
  readonly flags: EventId[] = [];
  readonly #timeline: Timeline;
  readonly #lanes: ReadonlyMap<string, number>;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#lanes = new Map(timeline.lanes.map((id, lane) => [id, lane]));
  }

  laneOf(event: TraceEvent): number | null {
    return event.node === null ? null : (this.#lanes.get(event.node) ?? null);
  }

  addEvent(event: TraceEvent, selected: boolean): void {
    const lane = this.laneOf(event);
    if (event.kind === 'command') this.flags.push(event.id);
    if (lane !== null) this.points.push({ at: eventAxisPosition(this.#timeline.axis, event), lane, event: event.id, selected });
  }

  addMessage(message: TimelineMessage, selected: boolean): void {
    const { from, fromLane, to, toLane } = message;
    if (to === null) return;
    this.edges.push({
      fromAt: from,
      fromLane,
      toAt: to,
      toLane,
      message: message.envelope.id,
      selected,
      share: drawnMessagePathFraction(message),
    });
  }

  /** Adds an edge between two events of the same node. Does nothing for events of different nodes, which a message connects instead. */
  addLaneEdge(earlier: TraceEvent, later: TraceEvent): void {
    const lane = this.laneOf(later);
    if (lane === null || lane !== this.laneOf(earlier)) return;
    const { axis } = this.#timeline;
    const fromAt = eventAxisPosition(axis, earlier);
    const toAt = eventAxisPosition(axis, later);
    if (fromAt === toAt) return;
    this.edges.push({ fromAt, fromLane: lane, toAt, toLane: lane, message: null, selected: false, share: 1 });
  }
}

function pathOfMessage(timeline: Timeline, events: EventWindow, message: TimelineMessage): CausePath {
  const path = new CausePathBuilder(timeline);
  const sender = eventAt(events, message.sentBy);
  if (sender !== null) addCauses(path, timeline, events, sender, false);
  path.addMessage(message, true);
  const arrived = message.end === 'lost' || message.end === 'dropped' ? null : eventAt(events, message.endEvent);
  if (arrived !== null) path.addEvent(arrived, true);
  else if (message.to !== null && message.end === 'flying') {
    path.points.push({ at: message.to, lane: message.toLane, event: null, selected: true });
  }
  return path;
}

function pathOfEvent(timeline: Timeline, events: EventWindow, event: TraceEvent): CausePath {
  const path = new CausePathBuilder(timeline);
  addCauses(path, timeline, events, event, true);
  for (const message of timeline.messages) {
    if (message.sentBy !== event.id) continue;
    path.addMessage(message, false);
    const arrived = message.end === 'lost' || message.end === 'dropped' ? null : eventAt(events, message.endEvent);
    if (arrived !== null) path.addEvent(arrived, false);
  }
  return path;
}

/** Adds `last` and its chain of causes, back to a timer or a command. */
function addCauses(path: CausePathBuilder, timeline: Timeline, events: EventWindow, last: TraceEvent, selected: boolean): void {
  path.addEvent(last, selected);
  let event = last;
  for (let step = 0; step < MAX_CAUSE_STEPS; step += 1) {
    if (event.kind === 'timer' || event.kind === 'command') return;
    const carried = event.message;
    if (carried !== null) {
      const message = timeline.messages.find(({ envelope }) => envelope.id === carried.id);
      if (message !== undefined) path.addMessage(message, false);
    }
    const cause = eventAt(events, event.cause);
    // Guards against a malformed trace: a cause that is not older than its effect could create a loop.
    if (cause === null || cause.id >= event.id) return;
    path.addLaneEdge(cause, event);
    path.addEvent(cause, false);
    event = cause;
  }
}
