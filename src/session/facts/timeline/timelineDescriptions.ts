/** Derives the content of the timeline's tooltips, and of its summary for screen readers. */
import type { NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/ids.ts';
import type { Violation } from '../../../trace/verdict.ts';
import { eventAt, type EventWindow } from '../eventWindow.ts';
import type { ChapterSpan } from '../story/chapterSpans.ts';
import type { CommandMark, NodeRoleSegment, Timeline, TimelineAxis, TimelineMessage } from './timelineData.ts';

/** The element of the timeline that the pointer is over. */
export type TimelineHoverTarget =
  | { readonly kind: 'event'; readonly event: EventId }
  | { readonly kind: 'message'; readonly message: TimelineMessage }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  /** A lane, which has a tooltip but cannot be selected. */
  | { readonly kind: 'lane'; readonly lane: number; readonly segment: NodeRoleSegment | null };

/** A node's state at one position in its row of the timeline. */
export type TimelineNodeState =
  | { readonly kind: 'down' }
  /** The node is added to the cluster later. */
  | { readonly kind: 'notYet' }
  | {
      readonly kind: 'up';
      readonly segment: NodeRoleSegment;
      /** True if no election has started yet. */
      readonly beforeFirstElection: boolean;
      /** True for a stale leader if a newer leader has been elected. */
      readonly replaced: boolean;
    };

/** The content of a tooltip on the timeline, as data from which its text is generated. */
export type TimelineTooltipFacts = { readonly axis: TimelineAxis } & (
  | { readonly kind: 'event'; readonly event: TraceEvent }
  /** `endEvent` is the event in which the message arrived or was lost, or null if that is unknown. */
  | { readonly kind: 'message'; readonly message: TimelineMessage; readonly endEvent: TraceEvent | null }
  | { readonly kind: 'violation'; readonly violation: Violation }
  | { readonly kind: 'chapter'; readonly chapter: ChapterSpan }
  | { readonly kind: 'lane'; readonly at: number; readonly node: NodeId; readonly state: TimelineNodeState }
);

/**
 * Returns the content of the timeline's tooltip for `target` at axis position `at`. Null for an event that is no longer among the
 * recent events that the page holds.
 */
export function timelineTooltipFacts(
  timeline: Timeline,
  events: EventWindow,
  target: TimelineHoverTarget,
  at: number,
): TimelineTooltipFacts | null {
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

function laneStateOf(timeline: Timeline, lane: number, segment: NodeRoleSegment | null, at: number): TimelineNodeState {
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
  readonly nodes: readonly { readonly node: NodeId; readonly state: TimelineNodeState }[];
  /** The last few elections, commits and commands up to the cursor. */
  readonly elections: readonly { readonly node: NodeId; readonly term: Term; readonly at: number }[];
  readonly commits: readonly { readonly node: NodeId; readonly to: number; readonly at: number }[];
  readonly flags: readonly CommandMark[];
}

const MAX_SUMMARY_MARKS = 8;

/** Summarises the timeline for screen readers. Anything after `cursor`, the current playback position, is left out. */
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
