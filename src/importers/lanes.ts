/**
 * Builds each node's row of the timeline of imported logs, from the events of all files: its process lifetimes, and its spans of
 * one role and term.
 */
import type { EventList } from './eventList.ts';
import { findFaultPeriods } from './faultPeriods.ts';
import type { ImportedEvent, ImportedNodeTimeline, RoleAndTermPeriod, ProcessLifetime } from './importedTrace.ts';
import { NodeStateTracker } from './knownState.ts';

/** The working state of a lane while `buildNodeTimelines` divides it into process lifetimes, and those into spans of one role and term. */
interface OpenLane {
  readonly node: NodeStateTracker;
  readonly spans: RoleAndTermPeriod[];
  readonly lives: ProcessLifetime[];
  life: number | null;
  span: { readonly from: number; readonly role: RoleAndTermPeriod['role']; readonly term: RoleAndTermPeriod['term'] } | null;
  last: ImportedEvent | null;
}

/**
 * Builds each node's timeline (lane) from the merged events of imported logs, by working out its process lifetimes and its spans
 * of one role and term.
 * @param named the lanes without `spans`, `lives` and `faults`
 * @param endOf returns the last line that a process logged after its event `last`, and before the next process started at line
 * `start` (null if none did)
 */
export function buildNodeTimelines(
  named: readonly Omit<ImportedNodeTimeline, 'spans' | 'lives' | 'faults'>[],
  events: EventList,
  endOf: (last: ImportedEvent, start: number | null) => ProcessLifetime['until'],
): ImportedNodeTimeline[] {
  const lanes = named.map((): OpenLane => ({ node: new NodeStateTracker(), spans: [], lives: [], life: null, span: null, last: null }));
  events.forEach((event, i) => {
    const lane = lanes[event.lane];
    if (lane === undefined) return;
    if (event.kind === 'start' && lane.last !== null) {
      const isSameFile = lane.last.file === event.file;
      endLifetime(lane, 'restart', endOf(lane.last, isSameFile ? event.line : null));
    }
    lane.node.add(event);
    lane.last = event;
    if (event.kind === 'stop') {
      endSpan(lane, i);
      endLifetime(lane, 'stop', { file: event.file, line: event.line, time: event.time });
      return;
    }
    lane.life ??= i;
    const { role, term } = lane.node;
    if (lane.span !== null && lane.span.role === role && lane.span.term === term) return;
    endSpan(lane, i);
    lane.span = { from: i, role, term };
  });
  for (const lane of lanes) if (lane.last !== null) endLifetime(lane, 'file', endOf(lane.last, null));
  const faults = findFaultPeriods(named, events);
  return named.map(({ cluster, node, label, isOnlyFile, hidesStarts }, i) => ({
    cluster,
    node,
    label,
    isOnlyFile,
    hidesStarts,
    spans: lanes[i]?.spans ?? [],
    lives: lanes[i]?.lives ?? [],
    faults: faults[i] ?? [],
  }));
}

function endSpan(lane: OpenLane, to: number | null): void {
  if (lane.span !== null) lane.spans.push({ role: lane.span.role, term: lane.span.term, from: lane.span.from, to });
  lane.span = null;
}

function endLifetime(lane: OpenLane, end: ProcessLifetime['end'], until: ProcessLifetime['until']): void {
  endSpan(lane, null);
  if (lane.life !== null) lane.lives.push({ from: lane.life, until, end });
  lane.life = null;
}
