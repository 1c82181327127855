/** Builders for timeline tests: short descriptions of events, and the node states that result from them. */
import { note } from '../../../raft/notes.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { type ClusterSetup, defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../../trace/run.ts';
import { traceEvent } from '../../../trace/event.testkit.ts';
import type { NodeRoleChange, NodeRoleSummary } from '../../contract/dryRun.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from '../frame.testkit.ts';
import type { Timeline, TimelineClusterState } from './timelineData.ts';
import { TimelineBuilder } from './timelineBuilder.ts';

/** The fields of a node's state that an event changes. */
type NodeStateOverride = Partial<NodeRoleSummary & Pick<NodeRoleChange, 'old'>>;
type EventSpec = Partial<TraceEvent> & { readonly stands?: NodeStateOverride };

const stateAfterEvent = new WeakMap<TraceEvent, NodeStateOverride>();

/** Builds trace events from short descriptions, with ids counting up from `first`. */
export function makeEvents(events: readonly EventSpec[], first = 1): TraceEvent[] {
  return events.map(({ stands, ...event }, i) => {
    const made = traceEvent({ id: first + i, ...event });
    if (stands !== undefined) stateAfterEvent.set(made, stands);
    return made;
  });
}

/** Builds the node changes as the engine would report them: each node's state before the first event, followed by every change. */
function changesOf(events: readonly TraceEvent[], cluster: ClusterSetup, before: Record<NodeId, NodeStateOverride>): NodeRoleChange[] {
  const start = (events[0]?.id ?? 1) - 1;
  const now = new Map<NodeId, NodeRoleSummary & Pick<NodeRoleChange, 'old'>>(
    cluster.nodes.map(({ id, up, term }) => [
      id,
      {
        node: id,
        status: up ? 'up' : 'down',
        role: cluster.learners.includes(id) ? 'learner' : 'follower',
        term,
        old: false,
        ...before[id],
      },
    ]),
  );
  const changes: NodeRoleChange[] = [...now.values()].map((stands) => ({ ...stands, event: start }));
  for (const event of events) {
    const stands = stateAfterEvent.get(event);
    const was = event.node === null ? undefined : now.get(event.node);
    if (stands === undefined || was === undefined) continue;
    const next = { ...was, ...stands };
    now.set(was.node, next);
    changes.push({ ...next, event: event.id });
  }
  return changes;
}

export function makeTimelineSource(
  events: readonly TraceEvent[],
  overrides: Partial<TimelineClusterState> = {},
  cluster: ClusterSetup = emptyClusterSetup(5),
  before: Record<NodeId, NodeStateOverride> = {},
): TimelineClusterState {
  const nodes = cluster.nodes.map(({ id, up, term }) =>
    makeNodeFrame(id, { status: up ? 'up' : 'down', currentTerm: term, config: makeVoterConfig(3) }),
  );
  const last = events.at(-1);
  return {
    events,
    changes: changesOf(events, cluster, before),
    frame: makeFrame(nodes, { eventCount: last?.id ?? 0, time: last?.time ?? 0, endEvents: last?.id ?? 0 }),
    setup: { seed: 1, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings },
    ...overrides,
  };
}

export const buildTestTimeline = (events: readonly TraceEvent[]): Timeline => new TimelineBuilder().update(makeTimelineSource(events));

export const campaignEvent = (node: NodeId, term: Term, time: number): EventSpec => ({
  stands: { role: 'candidate', term },
  kind: 'timer',
  node,
  time,
  notes: [note('electionStarted', 'startElection', { term, timeoutMs: 200 })],
});
export const electionWonEvent = (node: NodeId, term: Term, time: number): EventSpec => ({
  stands: { role: 'leader', term },
  node,
  time,
  notes: [note('becameLeader', 'quorumSize', { term, votes: 2, needed: 2 })],
});
export const becomesFollowerEvent = (node: NodeId, term: Term, time: number): EventSpec => ({
  node,
  time,
  stands: { role: 'follower', term },
});
export const commandEvent = (command: RunCommand, time: number, overrides: EventSpec = {}): EventSpec => ({
  kind: 'command',
  time,
  command,
  node: 'node' in command ? command.node : null,
  ...overrides,
});

/** Formats each segment of the lane at index `at` as `role term from–to`. */
export function formatLane(timeline: Timeline, at: number): string[] {
  return (timeline.segments[at] ?? []).map(({ role, term, from, to, old, paused }) =>
    [role, term, `${from}–${to ?? ''}`, old ? 'old' : '', paused ? 'paused' : ''].filter((word) => word !== '').join(' '),
  );
}
