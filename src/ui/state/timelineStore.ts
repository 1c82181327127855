/** What timeline and transport share about the picture of time: which messages are shown, and which marks are in view. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RuleId } from '../../raft/ruleBook.ts';

/** `causes`: the selection's causes bold, the rest faint. `all`: every message. `noHeartbeats`: without the routine. */
export const messageFilters = ['causes', 'all', 'noHeartbeats'] as const;
export type ShownMessages = (typeof messageFilters)[number];

/** Marks that a reader may need explained, in the order of the key. */
export const markKinds = [
  'follower',
  'learner',
  'preCandidate',
  'candidate',
  'leader',
  'oldLeader',
  'paused',
  'election',
  'commit',
  'preVote',
  'snapshot',
  'members',
  'handover',
  'restart',
  'crash',
  'lost',
  'violation',
] as const;
export type MarkKind = (typeof markKinds)[number];

/** Where the timeline is drawn. On the element, `--k` × a place on the axis + `--x` are its px. */
interface DrawnTimeline {
  readonly element: HTMLElement;
  /** px */
  readonly layout: {
    readonly left: number;
    readonly right: number;
    readonly width: number;
    readonly pitch: number;
    readonly lanes: readonly number[];
  };
}

interface TimelineState {
  readonly filter: ShownMessages;
  /** In the order of `markKinds`. */
  readonly marks: readonly MarkKind[];
  /** The rule whose events are marked; null: none. */
  readonly rule: RuleId | null;
  /** The last one; null: there was none yet. */
  readonly picture: DrawnTimeline | null;
}

export const timelineStore = createStore<TimelineState>(() => ({ filter: 'causes', marks: [], rule: null, picture: null }));

export function useTimelineState<T>(selector: (state: TimelineState) => T): T {
  return useStore(timelineStore, selector);
}

export function setMessageFilter(filter: ShownMessages): void {
  timelineStore.setState({ filter });
}

export function markRule(rule: RuleId | null): void {
  timelineStore.setState({ rule });
}

/** Tells which marks are in view; an unchanged set changes nothing. */
export function showMarks(seen: ReadonlySet<MarkKind>): void {
  const marks = markKinds.filter((kind) => seen.has(kind));
  if (marks.join() !== timelineStore.getState().marks.join()) timelineStore.setState({ marks });
}
