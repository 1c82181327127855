/**
 * Checks that the timeline of a simulated run matches the nodes' real state, whether it is built from the whole run or from a
 * window in the middle.
 */
import { describe, expect, it } from 'vitest';
import { startSameThreadRun, runOneEvent } from '../../../hosts/inline/sameThreadHost.ts';
import type { Role, Term } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../../../trace/run.ts';
import type { NodeFrame } from '../../contract/frame.ts';
import { leaderDetectionInputOf } from '../../../simulation/leadershipInput.ts';
import { NodeRoleChangeTracker, currentNodeRoles } from '../../engine/nodeChanges.ts';
import type { NodeRoleChange } from '../../contract/dryRun.ts';
import { trimNodeRoleChanges } from '../../contract/runUpdates.ts';
import { computeLeadership } from '../../../trace/whoLeads.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from '../frame.testkit.ts';
import type { Timeline } from './timelineData.ts';
import { TimelineBuilder } from './timelineBuilder.ts';

type Seen = readonly { readonly status: string; readonly role: Role; readonly term: Term; readonly old: boolean }[];

const SIZE = 5;
const setup = (seed: number): RunSetup => ({
  seed,
  cluster: emptyClusterSetup(SIZE),
  network: { ...defaultNetworkSettings, loss: 0.05, duplicate: 0.02 },
  disk: { fsyncMs: [0, 12] },
});

/** Runs twelve seconds with a fault every 120 ms, and records every node's state after each event. */
function wildRun(seed: number): { events: TraceEvent[]; changes: NodeRoleChange[]; seen: Seen[] } {
  const { simulation, host } = startSameThreadRun(setup(seed));
  const events: TraceEvent[] = [];
  const seen: Seen[] = [];
  const changes = currentNodeRoles(simulation);
  const watch = new NodeRoleChangeTracker(simulation);
  simulation.onEvent((event, observed) => {
    events.push(event);
    changes.push(...watch.changesAfter(event));
    const { old } = computeLeadership(leaderDetectionInputOf(simulation));
    seen.push(
      observed.map(({ id, status, node, disk }) => ({
        old: old.has(id),
        status,
        role: node?.role ?? 'follower',
        term: node?.currentTerm ?? disk.currentTerm,
      })),
    );
  });
  for (let turn = 0; turn < 100; turn += 1) {
    while (runOneEvent(simulation, host, turn * 120));
    const command = fault(turn * 7 + seed);
    if (simulation.checkCommand(command) === null) simulation.recordCommand(command);
  }
  return { events, changes, seen };
}

function fault(n: number): RunCommand {
  const node = `S${1 + (n % SIZE)}`;
  const kinds: readonly RunCommand[] = [
    { type: 'crash', node },
    { type: 'restart', node },
    { type: 'pause', node },
    { type: 'resume', node },
    { type: 'restart', node },
    { type: 'resume', node },
    { type: 'campaign', node },
    { type: 'propose', to: node, command: { set: ['x', `${n}`] } },
    {
      type: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    { type: 'heal', links: null },
  ];
  return kinds[Math.floor(n / SIZE) % kinds.length] ?? { type: 'heal', links: null };
}

function framesOf(seen: Seen): NodeFrame[] {
  return seen.map(({ status, role, term }, i) =>
    makeNodeFrame(`S${i + 1}`, { status: status as NodeFrame['status'], role, currentTerm: term, config: makeVoterConfig(SIZE) }),
  );
}

/** What the timeline's last segments say; null for a node that is down. */
function now(timeline: Timeline): unknown[] {
  return timeline.segments.map((segments) => {
    const last = segments.at(-1);
    return last === undefined || last.to !== null
      ? null
      : { status: last.paused ? 'paused' : 'up', role: last.role, term: last.term, old: last.old };
  });
}

const expected = (seen: Seen): unknown[] => seen.map((node) => (node.status === 'down' ? null : node));

describe.each([1, 2, 3])('run %i', (seed) => {
  const { events, changes, seen } = wildRun(seed);
  const run = setup(seed);

  it('matches the nodes’ state event by event', () => {
    expect(new Set(seen.flat().map(({ status }) => status)).size).toBe(3);
    expect(seen.flat().some(({ old }) => old)).toBe(true);
    const builder = new TimelineBuilder();
    for (let count = 1; count <= events.length; count += 7) {
      const frame = makeFrame(framesOf(seen[count - 1] ?? []), { eventCount: count });
      const timeline = builder.update({
        events: events.slice(0, count),
        changes: changes.filter(({ event }) => event <= count),
        frame,
        setup: run,
      });
      expect(now(timeline)).toEqual(expected(seen[count - 1] ?? []));
    }
  });

  it('starts with the nodes’ real state when built from a window in mid-run', () => {
    let told = 0;
    for (const share of [0.2, 0.5, 0.8, 0.95]) {
      const first = Math.floor(share * events.length);
      const cursor = first + 20;
      const window = events.slice(first);
      const frame = makeFrame(framesOf(seen[cursor - 1] ?? []), { eventCount: cursor });
      const timeline = new TimelineBuilder().update({
        events: window,
        changes: trimNodeRoleChanges(changes, first + 1),
        frame,
        setup: run,
      });
      const before = seen[first - 1] ?? [];
      timeline.segments.forEach((segments, lane) => {
        const start = segments.find(({ from }) => from === timeline.start);
        const was = before[lane];
        // Skip the first event's node: its change hides the earlier state at the same timestamp.
        if (window[0]?.node === `S${lane + 1}`) return;
        if (was?.status === 'down') expect(start).toBeUndefined();
        else expect(start).toMatchObject({ role: was?.role, term: was?.term, paused: was?.status === 'paused' });
        told += 1;
      });
    }
    expect(told).toBeGreaterThanOrEqual(16);
  });
});
