// What there is to tell about a place of the timeline: what it is, what it came from and what it leads to.

import type { NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, MessageId } from '../../../trace/names.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Selection } from '../../contract/cluster.ts';
import { eventAt, type Events } from '../eventWindow.ts';
import type { ChapterSpan } from '../story/chapterSpans.ts';
import { type FlagMark, type LaneSegment, positionOf, type Timeline, type TimelineAxis, type TimelineMessage } from './timelineData.ts';

export interface CausePoint {
  readonly at: number;
  readonly lane: number;
  /** null: it has not happened as far as is known. */
  readonly event: EventId | null;
  readonly selected: boolean;
}

export interface CauseEdge {
  readonly fromAt: number;
  readonly fromLane: number;
  readonly toAt: number;
  readonly toLane: number;
  /** null: along one lane, from an event of a node to a later one. */
  readonly message: MessageId | null;
  readonly selected: boolean;
  /** Of the way between the ends that was gone: a lost message stops before. */
  readonly share: number;
}

export interface CausePath {
  readonly points: readonly CausePoint[];
  readonly edges: readonly CauseEdge[];
  /** The command it all began with, or the selected one; its flag is marked. */
  readonly flags: readonly EventId[];
}

const NOTHING: CausePath = { points: [], edges: [], flags: [] };
/** A longer chain would fill the picture and explain nothing. */
const MOST_STEPS = 16;
/** Where a message that the network loses is drawn to end. */
export const LOST_SHARE = 0.55;

/** How much of its way a message is drawn. */
export function shareOf(message: TimelineMessage): number {
  return message.end === 'lost' ? LOST_SHARE : message.end === 'dropped' ? message.share : 1;
}

/** The path of the selection; empty when it is neither a message nor an event of the window. */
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

  /** Nothing when the two are on different lanes: a message links those. */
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

/** Back to what nothing else made happen at once: a timer that fired, or somebody's command. */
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
    // A cause that isn't older would be a fault of the trace, and must not hang the page.
    if (cause === null || cause.id >= event.id) return;
    path.addStay(cause, event);
    path.addEvent(cause, false);
    event = cause;
  }
}

// What there is to tell about a place of the timeline, and about the whole of it.

/** What of the picture a pointer is on. */
export type Pointed =
  | { readonly kind: 'event'; readonly event: EventId }
  | { readonly kind: 'message'; readonly message: TimelineMessage }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  /** On a lane: nothing to select, but something to tell. */
  | { readonly kind: 'lane'; readonly lane: number; readonly segment: LaneSegment | null };

/** How a node stands at a place of its lane. */
export type LaneState =
  | { readonly kind: 'down' }
  /** It is added to the cluster later. */
  | { readonly kind: 'notYet' }
  | {
      readonly kind: 'up';
      readonly segment: LaneSegment;
      /** Nobody has begun an election yet. */
      readonly untouched: boolean;
      /** It leads, and another leader was elected since. */
      readonly replaced: boolean;
    };

export type TipFacts = { readonly axis: TimelineAxis } & (
  | { readonly kind: 'event'; readonly event: TraceEvent }
  /** `endEvent`: in which it arrived or was lost; null: not known. */
  | { readonly kind: 'message'; readonly message: TimelineMessage; readonly endEvent: TraceEvent | null }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  | { readonly kind: 'lane'; readonly at: number; readonly node: NodeId; readonly state: LaneState }
);

/** What to tell at the place `at`; null: of an event that is no longer at hand. */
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

export interface SummaryFacts {
  readonly axis: TimelineAxis;
  readonly cursor: number;
  /** Every node that is in the cluster by then. */
  readonly nodes: readonly { readonly node: NodeId; readonly state: LaneState }[];
  /** The last few of each up to the cursor. */
  readonly elections: readonly { readonly node: NodeId; readonly term: Term; readonly at: number }[];
  readonly commits: readonly { readonly node: NodeId; readonly to: number; readonly at: number }[];
  readonly flags: readonly FlagMark[];
}

const TOLD = 8;

/** The picture for those who don't see it; what lies ahead of `cursor` is not told. */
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
