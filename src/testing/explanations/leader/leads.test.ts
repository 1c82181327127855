/**
 * Checks that all views agree on who leads at every moment of every built-in run, and that they are right. A node shown as leader
 * must be able to commit, and one shown as unable must not, as tested with the Raft core itself.
 */
import { describe, expect, it } from 'vitest';
import { createSameThreadSimulation } from '../../../session/engine/inlineWorld.ts';
import { NodeRoleChangeTracker, currentNodeRoles } from '../../../session/engine/nodeChanges.ts';
import type { NodeRoleChange } from '../../../session/contract/dryRun.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { clusterHeadlineFacts } from '../../../session/facts/headline/headlineFacts.ts';
import { summarizeTimeline } from '../../../session/facts/timeline/timelineDescriptions.ts';
import { highestCommittedIndex, currentLeaders, leadershipInFrame, displayedClusterTerm } from '../../../session/facts/clusterFacts.ts';
import { eventAxisPosition } from '../../../session/facts/timeline/timelineData.ts';
import { TimelineBuilder } from '../../../session/facts/timeline/timelineBuilder.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../../../trace/run.ts';
import { findLeaderPeriods } from '../../../ui/features/compare/compareLayout.ts';
import { buildClusterStatusHeadline } from '../../../i18n/en/headline.ts';
import { plainText } from '../../../i18n/text.ts';
import { replayAllEvents, replayRunStates } from '../why/moments.ts';
import { fuzzedRun, libraryScenarioRuns, type ReplayableRun, builtInRuns } from '../why/runs.ts';
import { chooseByTestTier } from '../../sweep.ts';
import { displayedRolePerView, displayedLeaderPerView } from './whoLeads.ts';
import { leaderCanCommitProposal } from './canCommit.ts';

/** How many evenly spaced moments of a run are checked, in addition to every change of leadership. */
const MOMENTS = 60;

interface Told {
  readonly event: number;
  readonly at: number;
  readonly frame: Frame;
}

/** Describes each incorrect claim about leadership in the run. */
function untrue(run: ReplayableRun): string[] {
  const { setup, events: count } = run;
  const found: string[] = [];
  const hold = (event: number, what: string, is: unknown, expected: unknown): void => {
    if (JSON.stringify(is) !== JSON.stringify(expected))
      found.push(`event ${event}: ${what} says ${JSON.stringify(is)}, not ${JSON.stringify(expected)}`);
  };
  const changes: NodeRoleChange[] = [];
  const moments: Told[] = [];
  let watch: NodeRoleChangeTracker | null = null;
  let last = '';
  for (const { frame, simulation } of replayRunStates(run, () => true)) {
    if (watch === null) {
      const watching = (watch = new NodeRoleChangeTracker(simulation));
      changes.push(...currentNodeRoles(simulation));
      simulation.onEvent((event) => changes.push(...watching.changesAfter(event)));
    }
    const event = simulation.eventCount;
    const { leader, blockedBy, old } = leadershipInFrame(frame);
    const answer = [leader?.id, blockedBy, ...old].join();
    if (answer === last && event % Math.ceil(count / MOMENTS) !== 0) continue;
    last = answer;
    moments.push({
      event,
      at: eventAxisPosition(setup.network.mode === 'manual' ? 'events' : 'time', { id: event, time: simulation.now }),
      frame,
    });

    const views = displayedLeaderPerView(frame, setup.cluster.options);
    for (const [view, told] of Object.entries(views)) hold(event, view, told, views['the time bar']);
    for (const node of frame.nodes) {
      const is =
        node.status === 'down'
          ? /down|stopped/
          : old.has(node.id)
            ? /^old leader$/
            : node.role === 'leader'
              ? /^leader$/
              : /^(other|frozen)$/;
      for (const [view, form] of Object.entries(displayedRolePerView(frame, node.id)))
        if (!is.test(form)) found.push(`event ${event}: ${view} calls ${node.id} ${form}`);
    }
    if (setup.cluster.bugs.length > 0) continue;
    if (leader !== null) hold(event, `“${leader.id} can commit”`, blockedBy === null, leaderCanCommitProposal(simulation, leader.id));
    for (const id of old)
      if (leaderCanCommitProposal(simulation, id)) found.push(`event ${event}: ${id} is called an old leader, and can commit`);
  }
  return [...found, ...pastUntrue(run, replayAllEvents(run), changes, moments)];
}

/** Compares the finished run's timeline with what was shown live at each moment. */
function pastUntrue(
  { setup }: ReplayableRun,
  events: readonly TraceEvent[],
  changes: readonly NodeRoleChange[],
  moments: readonly Told[],
): string[] {
  const found: string[] = [];
  const end = moments.at(-1);
  if (end === undefined) return found;
  const timeline = new TimelineBuilder().update({ events, changes, setup, frame: end.frame });
  // Past the end, so that a leader who steps down with the last event differs from one who still leads.
  const led = findLeaderPeriods(timeline, end.at + 1);
  for (const [i, { event, at, frame }] of moments.entries()) {
    // If several events share a position, the timeline shows the last one.
    if (moments[i + 1]?.at === at || events[event]?.time === frame.time) continue;
    const { old } = leadershipInFrame(frame);
    const { nodes } = summarizeTimeline(timeline, at);
    for (const { node, state } of nodes) {
      const is = frame.nodes.find(({ id }) => id === node);
      const live = is === undefined || is.status === 'down' ? 'down' : `${is.role} ${is.currentTerm} ${old.has(node)}`;
      const past = state.kind === 'up' ? `${state.segment.role} ${state.segment.term} ${state.segment.old}` : 'down';
      if (live !== past) found.push(`event ${event}: the lane of ${node} is ${past}, and was ${live}`);
    }
    const term = timeline.terms.findLast((mark) => mark.at <= at)?.term;
    if (term !== displayedClusterTerm(frame)) found.push(`event ${event}: the strip has term ${term}, not ${displayedClusterTerm(frame)}`);
    const reigning = led
      .filter(({ from, to }) => from <= at && at < to)
      .map(({ name }) => name)
      .sort();
    const leaders = currentLeaders(frame)
      .map(({ id }) => id)
      .sort();
    if (reigning.join() !== leaders.join())
      found.push(`event ${event}: the comparison’s timeline has ${reigning.join()}, and ${leaders.join()} led`);
  }
  return found;
}

it('the headline keeps showing a leader with three of five nodes while the other two campaign', () => {
  const setup: RunSetup = { seed: 7, cluster: emptyClusterSetup(5), network: defaultNetworkSettings, disk: defaultDiskSettings };
  const { simulation, runOne } = createSameThreadSimulation(setup);
  const steps: readonly (readonly [number, RunCommand])[] = [
    [0, { type: 'campaign', node: 'S4' }],
    [
      300,
      {
        type: 'partition',
        groups: [
          ['S1', 'S4', 'S5'],
          ['S2', 'S3'],
        ],
      },
    ],
    [5000, { type: 'propose', to: 'S4', command: { set: ['k', '1'] } }],
  ];
  for (const [time, command] of steps) {
    while (runOne(time));
    simulation.recordCommand(command);
  }
  while (runOne(chooseByTestTier(5300, 10_300)));
  const said = new Set<string>();
  const terms = new Set<number>();
  let commit = 0;
  for (const { frame } of replayRunStates({ setup, commands: simulation.toRun().commands, events: simulation.eventCount }, () => true)) {
    if (frame.time <= 300) continue;
    const { title } = buildClusterStatusHeadline(clusterHeadlineFacts(frame, setup.cluster.options));
    said.add(plainText(title[0]?.text ?? []));
    for (const { currentTerm } of frame.nodes) terms.add(currentTerm);
    commit = highestCommittedIndex(frame);
  }
  expect([...said]).toEqual(['S4 leads term 1.', 'S4 leads term 1, with three of five.']);
  expect([terms.size > 10, commit]).toEqual([true, 2]);
});

const offered = chooseByTestTier(() => libraryScenarioRuns(['old-leader-returns', 'paused-leader', 'transfer']), builtInRuns)();
const runs = [...offered, ...Array.from({ length: chooseByTestTier(1, 12) }, (_, i) => fuzzedRun(i + 1))];

describe.each(runs)('$name', ({ make }) => {
  it('all views show the same, correct leader', () => {
    expect(untrue(make())).toEqual([]);
  });
});
