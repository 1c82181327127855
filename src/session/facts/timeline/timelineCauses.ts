// Derives what the timeline shows on interaction: the causal path of the selected event or message, the content of tooltips, and
// a summary for screen readers.

import type { NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, MessageId } from '../../../trace/names.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Selection } from '../../contract/cluster.ts';
import { eventAt, type Events } from '../eventWindow.ts';
import type { ChapterSpan } from '../story/chapterSpans.ts';
import { type FlagMark, type LaneSegment, positionOf, type Timeline, type TimelineAxis, type TimelineMessage } from './timelineData.ts';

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

const NOTHING: CausePath = { points: [], edges: [], flags: [] };
/** A longer chain would clutter the diagram without explaining more. */
const MOST_STEPS = 16;
/** The fraction of its path that is drawn for a message that the network loses. */
export const LOST_SHARE = 0.55;

/** Returns the fraction of a message's path to draw: 1, unless it was lost or dropped on the way. */
export function shareOf(message: TimelineMessage): number {
  return message.end === 'lost' ? LOST_SHARE : message.end === 'dropped' ? message.share : 1;
}

/** Builds the causal path of the selected message or event. It is empty for other selections, and for anything outside the event window. */
export function causePath(timeline: Timeline, events: Events, selection: Selection | null): CausePath {
  if (selection?.kind === 'message') {
    const message = timeline.messages.find(({ envelope }) => envelope.id === selection.message);
    return message === undefined ? NOTHING : ofMessage(timeline, events, message);
  }
  if (selection?.kind !== 'event') return NOTHING;
  const event = eventAt(events, selection.event);
  return event === null ? NOTHING : ofEvent(timeline, events, event);
}

class Path {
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
    if (lane !== null) this.points.push({ at: positionOf(this.#timeline.axis, event), lane, event: event.id, selected });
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
      share: shareOf(message),
    });
  }

  /** Adds an edge between two events of the same node. Does nothing for events of different nodes, which a message connects instead. */
  addStay(earlier: TraceEvent, later: TraceEvent): void {
    const lane = this.laneOf(later);
    if (lane === null || lane !== this.laneOf(earlier)) return;
    const { axis } = this.#timeline;
    const fromAt = positionOf(axis, earlier);
    const toAt = positionOf(axis, later);
    if (fromAt === toAt) return;
    this.edges.push({ fromAt, fromLane: lane, toAt, toLane: lane, message: null, selected: false, share: 1 });
  }
}

function ofMessage(timeline: Timeline, events: Events, message: TimelineMessage): CausePath {
  const path = new Path(timeline);
  const sender = eventAt(events, message.sentBy);
  if (sender !== null) goBack(path, timeline, events, sender, false);
  path.addMessage(message, true);
  const arrived = message.end === 'lost' || message.end === 'dropped' ? null : eventAt(events, message.endEvent);
  if (arrived !== null) path.addEvent(arrived, true);
  else if (message.to !== null && message.end === 'flying') {
    path.points.push({ at: message.to, lane: message.toLane, event: null, selected: true });
  }
  return path;
}

function ofEvent(timeline: Timeline, events: Events, event: TraceEvent): CausePath {
  const path = new Path(timeline);
  goBack(path, timeline, events, event, true);
  for (const message of timeline.messages) {
    if (message.sentBy !== event.id) continue;
    path.addMessage(message, false);
    const arrived = message.end === 'lost' || message.end === 'dropped' ? null : eventAt(events, message.endEvent);
    if (arrived !== null) path.addEvent(arrived, false);
  }
  return path;
}

/** Adds `last` and its chain of causes, back to a timer or a command. */
function goBack(path: Path, timeline: Timeline, events: Events, last: TraceEvent, selected: boolean): void {
  path.addEvent(last, selected);
  let event = last;
  for (let step = 0; step < MOST_STEPS; step += 1) {
    if (event.kind === 'timer' || event.kind === 'command') return;
    const carried = event.message;
    if (carried !== null) {
      const message = timeline.messages.find(({ envelope }) => envelope.id === carried.id);
      if (message !== undefined) path.addMessage(message, false);
    }
    const cause = eventAt(events, event.cause);
    // Guards against a malformed trace: a cause that is not older than its effect could create a loop.
    if (cause === null || cause.id >= event.id) return;
    path.addStay(cause, event);
    path.addEvent(cause, false);
    event = cause;
  }
}

// Tooltips and the text summary.

/** The element of the timeline that the pointer is over. */
export type Pointed =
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
      readonly untouched: boolean;
      /** True for a stale leader if a newer leader has been elected. */
      readonly replaced: boolean;
    };

/** The content of a tooltip on the timeline, before it is put into words. */
export type TipFacts = { readonly axis: TimelineAxis } & (
  | { readonly kind: 'event'; readonly event: TraceEvent }
  /** `endEvent` is the event in which the message arrived or was lost, or null if that is unknown. */
  | { readonly kind: 'message'; readonly message: TimelineMessage; readonly endEvent: TraceEvent | null }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  | { readonly kind: 'lane'; readonly at: number; readonly node: NodeId; readonly state: LaneState }
);

/** Returns the tooltip content for `target` at axis position `at`. Null for an event that is no longer in the window. */
export function tipFacts(timeline: Timeline, events: Events, pointed: Pointed, at: number): TipFacts | null {
  const { axis } = timeline;
  switch (pointed.kind) {
    case 'event': {
      const event = eventAt(events, pointed.event);
      return event === null ? null : { axis, kind: 'event', event };
    }
    case 'message':
      return { axis, kind: 'message', message: pointed.message, endEvent: eventAt(events, pointed.message.endEvent) };
    case 'violation':
    case 'chapter':
      return { axis, ...pointed };
    case 'lane':
      return {
        axis,
        kind: 'lane',
        at,
        node: timeline.lanes[pointed.lane] ?? '',
        state: laneStateOf(timeline, pointed.lane, pointed.segment, at),
      };
  }
}

function laneStateOf(timeline: Timeline, lane: number, segment: LaneSegment | null, at: number): LaneState {
  if (segment === null) {
    const later = timeline.status.some((mark) => mark.kind === 'start' && mark.lane === lane && mark.at > at);
    return { kind: later ? 'notYet' : 'down' };
  }
  const { old, term } = segment;
  const untouched = (timeline.terms.findLast((mark) => mark.at <= at)?.term ?? 0) === 0;
  const replaced = old && timeline.segments.flat().some((other) => other.role === 'leader' && other.term > term && other.from <= at);
  return { kind: 'up', segment, untouched, replaced };
}

/** The content of the timeline's text alternative for screen readers. */
export interface SummaryFacts {
  readonly axis: TimelineAxis;
  readonly cursor: number;
  /** Every node that exists at the cursor. */
  readonly nodes: readonly { readonly node: NodeId; readonly state: LaneState }[];
  /** The last few elections, commits and commands up to the cursor. */
  readonly elections: readonly { readonly node: NodeId; readonly term: Term; readonly at: number }[];
  readonly commits: readonly { readonly node: NodeId; readonly to: number; readonly at: number }[];
  readonly flags: readonly FlagMark[];
}

const TOLD = 8;

/** Summarises the timeline for screen readers. Anything after `cursor` is left out. */
export function summaryFacts(timeline: Timeline, cursor: number): SummaryFacts {
  const past = <T extends { readonly at: number }>(marks: readonly T[]): T[] => marks.filter(({ at }) => at <= cursor).slice(-TOLD);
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
