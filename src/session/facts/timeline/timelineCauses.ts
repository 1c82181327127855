// Derives what the timeline shows on interaction: the causal path of the selected event or message, the content of tooltips, and
// a summary for screen readers.

import type { NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, MessageId } from '../../../trace/ids.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Selection } from '../../contract/cluster.ts';
import { eventAt, type EventWindow } from '../eventWindow.ts';
import type { ChapterSpan } from '../story/chapterSpans.ts';
import {
  type CommandMark,
  type LaneSegment,
  axisPositionOf,
  type Timeline,
  type TimelineAxis,
  type TimelineMessage,
} from './timelineData.ts';

/** An event on the causal path, placed by lane and axis position. */
export interface CausePoint {
  readonly at: number;
  readonly lane: number;
  /** Null for an expected arrival that has not been simulated yet. */
  readonly event: EventId | null;
  readonly selected: boolean;
}

/** A line on the causal path: a message between lanes, or a step along one lane. */
export interface CauseEdge {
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

/** The points and lines that the timeline highlights to show what caused the selection and what it led to. */
export interface CausePath {
  readonly points: readonly CausePoint[];
  readonly edges: readonly CauseEdge[];
  /** The command events on the path, whose marks are highlighted: the command that started it, or the selected one. */
  readonly flags: readonly EventId[];
}

const EMPTY_PATH: CausePath = { points: [], edges: [], flags: [] };
/** A longer chain would clutter the diagram without explaining more. */
const MAX_CAUSE_STEPS = 16;
/** The fraction of its path that is drawn for a message that the network loses. */
export const LOST_MESSAGE_FRACTION = 0.55;

/** Returns the fraction of a message's path to draw: 1, unless it was lost or dropped on the way. */
export function drawnMessageFraction(message: TimelineMessage): number {
  return message.end === 'lost' ? LOST_MESSAGE_FRACTION : message.end === 'dropped' ? message.share : 1;
}

/** Builds the causal path of the selected message or event. It is empty for other selections, and for anything outside the event window. */
export function buildCausePath(timeline: Timeline, events: EventWindow, selection: Selection | null): CausePath {
  if (selection?.kind === 'message') {
    const message = timeline.messages.find(({ envelope }) => envelope.id === selection.message);
    return message === undefined ? EMPTY_PATH : pathOfMessage(timeline, events, message);
  }
  if (selection?.kind !== 'event') return EMPTY_PATH;
  const event = eventAt(events, selection.event);
  return event === null ? EMPTY_PATH : pathOfEvent(timeline, events, event);
}

class CausePathBuilder {
  readonly points: CausePoint[] = [];
  readonly edges: CauseEdge[] = [];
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
    if (lane !== null) this.points.push({ at: axisPositionOf(this.#timeline.axis, event), lane, event: event.id, selected });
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
      share: drawnMessageFraction(message),
    });
  }

  /** Adds an edge between two events of the same node. Does nothing for events of different nodes, which a message connects instead. */
  addLaneEdge(earlier: TraceEvent, later: TraceEvent): void {
    const lane = this.laneOf(later);
    if (lane === null || lane !== this.laneOf(earlier)) return;
    const { axis } = this.#timeline;
    const fromAt = axisPositionOf(axis, earlier);
    const toAt = axisPositionOf(axis, later);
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

// Tooltips and the text summary.

/** The element of the timeline that the pointer is over. */
export type TimelineHoverTarget =
  | { readonly kind: 'event'; readonly event: EventId }
  | { readonly kind: 'message'; readonly message: TimelineMessage }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  /** A lane, which has a tooltip but cannot be selected. */
  | { readonly kind: 'lane'; readonly lane: number; readonly segment: LaneSegment | null };

/** A node's state at one position on its timeline lane. */
export type LaneState =
  | { readonly kind: 'down' }
  /** The node is added to the cluster later. */
  | { readonly kind: 'notYet' }
  | {
      readonly kind: 'up';
      readonly segment: LaneSegment;
      /** True if no election has started yet. */
      readonly beforeFirstElection: boolean;
      /** True for a stale leader if a newer leader has been elected. */
      readonly replaced: boolean;
    };

/** The content of a tooltip on the timeline, before it is put into words. */
export type TooltipFacts = { readonly axis: TimelineAxis } & (
  | { readonly kind: 'event'; readonly event: TraceEvent }
  /** `endEvent` is the event in which the message arrived or was lost, or null if that is unknown. */
  | { readonly kind: 'message'; readonly message: TimelineMessage; readonly endEvent: TraceEvent | null }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  | { readonly kind: 'lane'; readonly at: number; readonly node: NodeId; readonly state: LaneState }
);

/** Returns the tooltip content for `target` at axis position `at`. Null for an event that is no longer in the window. */
export function tooltipFacts(timeline: Timeline, events: EventWindow, target: TimelineHoverTarget, at: number): TooltipFacts | null {
  const { axis } = timeline;
  switch (target.kind) {
    case 'event': {
      const event = eventAt(events, target.event);
      return event === null ? null : { axis, kind: 'event', event };
    }
    case 'message':
      return { axis, kind: 'message', message: target.message, endEvent: eventAt(events, target.message.endEvent) };
    case 'violation':
    case 'chapter':
      return { axis, ...target };
    case 'lane':
      return {
        axis,
        kind: 'lane',
        at,
        node: timeline.lanes[target.lane] ?? '',
        state: laneStateOf(timeline, target.lane, target.segment, at),
      };
  }
}

function laneStateOf(timeline: Timeline, lane: number, segment: LaneSegment | null, at: number): LaneState {
  if (segment === null) {
    const later = timeline.status.some((mark) => mark.kind === 'start' && mark.lane === lane && mark.at > at);
    return { kind: later ? 'notYet' : 'down' };
  }
  const { old, term } = segment;
  const beforeFirstElection = (timeline.terms.findLast((mark) => mark.at <= at)?.term ?? 0) === 0;
  const replaced = old && timeline.segments.flat().some((other) => other.role === 'leader' && other.term > term && other.from <= at);
  return { kind: 'up', segment, beforeFirstElection, replaced };
}

/** The content of the timeline's text alternative for screen readers. */
export interface TimelineSummary {
  readonly axis: TimelineAxis;
  readonly cursor: number;
  /** Every node that exists at the cursor. */
  readonly nodes: readonly { readonly node: NodeId; readonly state: LaneState }[];
  /** The last few elections, commits and commands up to the cursor. */
  readonly elections: readonly { readonly node: NodeId; readonly term: Term; readonly at: number }[];
  readonly commits: readonly { readonly node: NodeId; readonly to: number; readonly at: number }[];
  readonly flags: readonly CommandMark[];
}

const MAX_SUMMARY_MARKS = 8;

/** Summarises the timeline for screen readers. Anything after `cursor` is left out. */
export function summarizeTimeline(timeline: Timeline, cursor: number): TimelineSummary {
  const past = <T extends { readonly at: number }>(marks: readonly T[]): T[] =>
    marks.filter(({ at }) => at <= cursor).slice(-MAX_SUMMARY_MARKS);
  const nodeOf = (lane: number): NodeId => timeline.lanes[lane] ?? '';
  const nodes = timeline.lanes.map((node, lane) => {
    const segment = timeline.segments[lane]?.findLast(({ from, to }) => from <= cursor && cursor < (to ?? Infinity)) ?? null;
    return { node, state: laneStateOf(timeline, lane, segment, cursor) };
  });
  return {
    axis: timeline.axis,
    cursor,
    nodes: nodes.filter(({ state }) => state.kind !== 'notYet'),
    elections: past(timeline.elections).map(({ lane, term, at }) => ({ node: nodeOf(lane), term, at })),
    commits: past(timeline.commits).map(({ lane, to, at }) => ({ node: nodeOf(lane), to, at })),
    flags: past(timeline.flags),
  };
}
