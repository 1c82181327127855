// What timeline and transport share about the picture of time: which messages are shown, and which marks are in view.

import { useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RuleId } from '../../raft/ruleBook.ts';
import type { Progress } from '../../raft/state.ts';
import type { Cluster, ClusterState } from '../../session/contract/cluster.ts';
import type { Frame, NodeFrame } from '../../session/contract/frame.ts';
import { TimelineBuilder } from '../../session/facts/timeline/timelineBuilder.ts';
import type { Timeline } from '../../session/facts/timeline/timelineData.ts';
import { useCluster, useClusterState } from './PageProvider.tsx';
import type { TraceEvent } from '../../trace/event.ts';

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
  /** Events that carry a number on their lane, from 1. */
  readonly numbered: readonly Pick<TraceEvent, 'id' | 'time' | 'node'>[];
  /** What a run opens with in view, where the page shows it for that part alone. What set it up at time 0 then has no flags. */
  readonly stretch: readonly [from: number, to: number] | null;
  /** The last one; null: there was none yet. */
  readonly picture: DrawnTimeline | null;
}

export const timelineStore = createStore<TimelineState>(() => ({
  filter: 'causes',
  marks: [],
  rule: null,
  stretch: null,
  numbered: [],
  picture: null,
}));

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

/**
 * The newest frame in which nodes, cuts or what holds of them differ from the one before, in more than clocks. Every heartbeat
 * sets a timer again and says when somebody was heard; neither time alone nor that makes a new frame here.
 */
export function useNodesFrame(): Frame {
  const { store } = useCluster();
  const held = useClusterState(heldIn, 'shallow');
  // `held` is the reason to look again, not what is read.
  return useMemo(() => {
    void held;
    return store.getState().frame;
  }, [held, store]);
}

function heldIn({ frame }: ClusterState): unknown[] {
  return [
    frame.hidesConclusions,
    frame.committedEver?.index,
    frame.invariants.filter(({ violation }) => violation !== null).length,
    ...frame.cuts.map(({ from, to }) => `${from} ${to}`),
    ...frame.nodes.flatMap((node) => [node.entries, node.dict, standingOf(node)]),
  ];
}

/** Those that stand beside it above, and what a heartbeat changes. */
const BESIDE = new Set<string>([
  'entries',
  'dict',
  'sessions',
  'electionAt',
  'electionTimeoutMs',
  'heartbeatAt',
  'leaderHeardAt',
  'quorumDeadline',
  'leaseSince',
  'leaseUntil',
  'round',
  'heardAt',
  'sentAgainAt',
  'ackedRound',
] satisfies (keyof NodeFrame | keyof Progress)[]);

/** An unchanged node is the same object from frame to frame. */
const standings = new WeakMap<NodeFrame, string>();

/** All else that is so of a node, as one text. */
function standingOf(node: NodeFrame): string {
  let standing = standings.get(node);
  if (standing === undefined) {
    standing = JSON.stringify(node, (key, value: unknown) => (BESIDE.has(key) ? undefined : value));
    standings.set(node, standing);
  }
  return standing;
}

// One timeline for every view of a cluster, brought up to date when somebody asks.

const builders = new WeakMap<Cluster, TimelineBuilder>();
/** Made anew when there is more. */
const asked = new WeakMap<Timeline, Timeline>();

/** The timeline of what the page knows now. Cheap when nothing is new. */
export function timelineOf(cluster: Cluster): Timeline {
  let builder = builders.get(cluster);
  if (builder === undefined) builders.set(cluster, (builder = new TimelineBuilder()));
  const state = cluster.store.getState();
  const timeline = builder.update(state);
  return state.frame.hidesConclusions === true ? whileAsked(timeline) : timeline;
}

/** Which leader can't commit any more may be what a lesson asks: each leads as it thinks it does. */
function whileAsked(timeline: Timeline): Timeline {
  const known = asked.get(timeline);
  if (known?.revision === timeline.revision) return known;
  const segments = timeline.segments.map((lane) => lane.map((segment) => ({ ...segment, old: false })));
  // The messages aren't a field of their own.
  const made = { ...timeline, segments, messages: timeline.messages };
  asked.set(timeline, made);
  return made;
}
