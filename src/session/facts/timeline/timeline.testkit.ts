/** Builders for timeline tests: short descriptions of events, and the node states that result from them. */
import { note } from '../../../raft/notes.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { type ClusterSetup, defaultDisk, defaultNetwork, freshCluster } from '../../../trace/run.ts';
import { traceEvent } from '../../../trace/event.testkit.ts';
import type { NodeChange, NodeSummary } from '../../contract/foresight.ts';
import { frameOf, nodeFrame, votersOf } from '../frame.testkit.ts';
import type { Timeline, TimelineSource } from './timelineData.ts';
import { TimelineBuilder } from './timelineBuilder.ts';

/** The fields of a node's state that an event changes. */
type Stands = Partial<NodeSummary & Pick<NodeChange, 'old'>>;
type Made = Partial<TraceEvent> & { readonly stands?: Stands };

const standing = new WeakMap<TraceEvent, Stands>();

/** Builds trace events from short descriptions, with ids counting up from `first`. */
export function list(events: readonly Made[], first = 1): TraceEvent[] {
  return events.map(({ stands, ...event }, i) => {
    const made = traceEvent({ id: first + i, ...event });
    if (stands !== undefined) standing.set(made, stands);
    return made;
  });
}

/** Builds the node changes as the engine would report them: each node's state before the first event, followed by every change. */
function changesOf(events: readonly TraceEvent[], cluster: ClusterSetup, before: Record<NodeId, Stands>): NodeChange[] {
  const start = (events[0]?.id ?? 1) - 1;
  const now = new Map<NodeId, NodeSummary & Pick<NodeChange, 'old'>>(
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
  const changes: NodeChange[] = [...now.values()].map((stands) => ({ ...stands, event: start }));
  for (const event of events) {
    const stands = standing.get(event);
    const was = event.node === null ? undefined : now.get(event.node);
    if (stands === undefined || was === undefined) continue;
    const next = { ...was, ...stands };
    now.set(was.node, next);
    changes.push({ ...next, event: event.id });
  }
  return changes;
}

export function source(
  events: readonly TraceEvent[],
  is: Partial<TimelineSource> = {},
  cluster: ClusterSetup = freshCluster(5),
  before: Record<NodeId, Stands> = {},
): TimelineSource {
  const nodes = cluster.nodes.map(({ id, up, term }) =>
    nodeFrame(id, { status: up ? 'up' : 'down', currentTerm: term, config: votersOf(3) }),
  );
  const last = events.at(-1);
  return {
    events,
    changes: changesOf(events, cluster, before),
    frame: frameOf(nodes, { eventCount: last?.id ?? 0, time: last?.time ?? 0, endEvents: last?.id ?? 0 }),
    setup: { seed: 1, cluster, network: defaultNetwork, disk: defaultDisk },
    ...is,
  };
}

export const timelineOf = (events: readonly TraceEvent[]): Timeline => new TimelineBuilder().update(source(events));

export const campaign = (node: NodeId, term: Term, time: number): Made => ({
  stands: { role: 'candidate', term },
  kind: 'timer',
  node,
  time,
  notes: [note('electionStarted', 'startElection', { term, timeoutMs: 200 })],
});
export const wins = (node: NodeId, term: Term, time: number): Made => ({
  stands: { role: 'leader', term },
  node,
  time,
  notes: [note('becameLeader', 'quorumSize', { term, votes: 2, needed: 2 })],
});
export const follows = (node: NodeId, term: Term, time: number): Made => ({ node, time, stands: { role: 'follower', term } });
export const does = (command: RunCommand, time: number, is: Made = {}): Made => ({
  kind: 'command',
  time,
  command,
  node: 'node' in command ? command.node : null,
  ...is,
});

/** Formats each segment of the lane at index `at` as `role term from–to`. */
export function lane(timeline: Timeline, at: number): string[] {
  return (timeline.segments[at] ?? []).map(({ role, term, from, to, old, paused }) =>
    [role, term, `${from}–${to ?? ''}`, old ? 'old' : '', paused ? 'paused' : ''].filter((word) => word !== '').join(' '),
  );
}
