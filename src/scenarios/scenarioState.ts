// Captures the state of a simulation, in the form that the command line prints and `expect` steps compare.

import { mappedListView, mappedRecordView } from '../base/mappedViews.ts';
import { configAt } from '../raft/configAt.ts';
import { lastIndex, logWithTrailing } from '../raft/log.ts';
import { decodeSnapshotState } from '../raft/snapshotState.ts';
import type { ClientSession } from '../raft/state.ts';
import type { ClientId, NodeId } from '../raft/types.ts';
import { leaderDetectionInputOf } from '../simulation/leadershipInput.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';
import { type ClusterSetup, RUN_VERSION } from '../trace/run.ts';
import type { ScenarioNodeState, ScenarioState, ScenarioClientSessionState } from '../trace/scenario.ts';
import { computeLeadership, type NodeWithRole } from '../trace/whoLeads.ts';
import type { FailureReasonFormatter } from './decodedScenario.ts';
import type { ScenarioRunEnvironment } from './world.ts';
import { bootConfigOfNode } from '../simulation/slots.ts';

/** How the parts of the state that grow with the run are built: as copies, or as views. */
interface Collections {
  readonly list: typeof mappedListView;
  readonly record: typeof mappedRecordView;
}

const views: Collections = { list: mappedListView, record: mappedRecordView };
const copies: Collections = {
  list: (source, convert) => source.map((each) => convert(each)),
  // Object.fromEntries creates an own property for every key, including "__proto__".
  record: (source, convert) => Object.fromEntries(Array.from(source, ([key, value]) => [key, convert(value)])),
};

/**
 * Returns the simulation's current state in the form that a scenario's `expect` steps compare against. `refusals` lists the
 * scenario's steps so far that had no effect.
 */
export function captureStateForExpectations(
  world: ScenarioRunEnvironment,
  refusals: ScenarioState['refusals'],
  formatter: FailureReasonFormatter,
): ScenarioState {
  return { ...buildState(world, refusals, formatter, copies) };
}

/**
 * Like `captureStateForExpectations`, but computes only what is read, and is valid only until the next event. `until` checks the
 * state after every event, so copying logs and requests would take quadratic time.
 */
export function viewStateForExpectations(
  world: ScenarioRunEnvironment,
  refusals: ScenarioState['refusals'],
  formatter: FailureReasonFormatter,
): ScenarioState {
  return buildState(world, refusals, formatter, views);
}

function buildState(
  world: ScenarioRunEnvironment,
  refusals: ScenarioState['refusals'],
  formatter: FailureReasonFormatter,
  build: Collections,
): ScenarioState {
  const { simulation } = world;
  return {
    time: simulation.now,
    get nodes() {
      return toScenarioNodeStates(simulation.setup.cluster, simulation.observed, build);
    },
    get leader() {
      return findCommittingLeader(simulation)?.id ?? null;
    },
    leaders: simulation.observed.filter(({ node }) => node?.role === 'leader').map(({ id }) => id),
    get inFlight() {
      return build.list(simulation.inFlight(), ({ id, message: { type, from, to, term } }) => ({ id, type, from, to, term }));
    },
    requests: requestStates(simulation, formatter, build),
    refusals,
    violations: build.list(world.violations(), ({ property, time, event, detail, brokenAssumptions }) => ({
      property,
      time,
      event,
      detail: formatter.violation(detail, brokenAssumptions),
    })),
    linearizable: world.linearizable(),
    core: RUN_VERSION,
    get traceHash() {
      return world.traceHash();
    },
  };
}

/** Returns the leader if it is able to commit, or else null. Message loss doesn't count, which stored scenarios rely on. */
export function findCommittingLeader(simulation: Simulation): NodeWithRole | null {
  const { leader, blockedBy } = computeLeadership({ ...leaderDetectionInputOf(simulation), deadLinks: [] });
  return blockedBy === null ? leader : null;
}

/** Returns each node's state in the scenario format, keyed by node id, in cluster order. */
export function toScenarioNodeStates(cluster: ClusterSetup, observed: readonly ReadonlyNodeView[], build = copies): ScenarioState['nodes'] {
  const ids = observed.map(({ id }) => id);
  return build.record(new Map(observed.map((each) => [each.id, each])), (each) =>
    each.node === null ? diskState(cluster, each, build) : memoryState(each.node, ids, build),
  );
}

function requestStates({ requests }: Simulation, formatter: FailureReasonFormatter, build: Collections): ScenarioState['requests'] {
  return build.list(requests, ({ op, to, status, result, reason }) => ({
    op,
    to,
    status,
    result,
    reason: reason === null ? null : formatter.reply(reason),
  }));
}

function logState(stored: Pick<ReadonlyNodeView['disk'], 'log' | 'snapshot'>, build: Collections) {
  const { snapshotIndex, snapshotTerm } = stored.log;
  const { entries, snapshotIndex: discarded } = logWithTrailing(stored);
  return {
    log: build.list(entries, ({ index, term, command }) => ({ index, term, command })),
    logTerms: build.list(entries, ({ term }) => term),
    firstIndex: discarded + 1,
    snapshotIndex,
    snapshotTerm,
  };
}

function memoryState(node: NonNullable<ReadonlyNodeView['node']>, ids: readonly NodeId[], build: Collections): ScenarioNodeState {
  const { voters, votersOutgoing, learners } = node.config;
  // A leader also replicates to nodes that aren't in its configuration yet, or no longer are. Leave those out.
  const members = [...voters, ...votersOutgoing, ...learners];
  const progress = ids.flatMap((id) => {
    const known = members.includes(id) ? node.progress[id] : undefined;
    return known === undefined ? [] : [[id, known] as const];
  });
  return {
    up: true,
    role: node.role,
    term: node.currentTerm,
    votedFor: node.votedFor,
    leader: node.leaderId,
    ...logState(node, build),
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    durableIndex: node.durableIndex,
    config: { voters, votersOutgoing, learners },
    state: build.record(node.dict, (value) => value),
    sessions: build.record(node.sessions, sessionState),
    votesGranted: Object.keys(node.votes).filter((id) => node.votes[id] === true),
    nextIndex: Object.fromEntries(progress.map(([id, { nextIndex }]) => [id, nextIndex])),
    matchIndex: Object.fromEntries(progress.map(([id, { matchIndex }]) => [id, matchIndex])),
  };
}

/** Returns the state of a node that is down, from its disk alone. Its commit index is its snapshot's, since it has to relearn the rest. */
function diskState(cluster: ClusterSetup, observed: ReadonlyNodeView, build: Collections): ScenarioNodeState {
  const { currentTerm, votedFor, log, snapshot } = observed.disk;
  const { snapshotIndex } = log;
  const boot = bootConfigOfNode(cluster, observed);
  const { voters, votersOutgoing, learners } = configAt(log, snapshot, boot, lastIndex(log)).config;
  const saved = snapshot === null ? null : decodeSnapshotState(snapshot);
  return {
    up: false,
    role: 'follower',
    term: currentTerm,
    votedFor,
    leader: null,
    ...logState({ log, snapshot }, build),
    commitIndex: snapshotIndex,
    lastApplied: snapshotIndex,
    durableIndex: lastIndex(log),
    config: { voters, votersOutgoing, learners },
    state: Object.fromEntries(saved?.dict ?? []),
    sessions: build.record(saved?.sessions ?? new Map<ClientId, ClientSession>(), sessionState),
    votesGranted: [],
    nextIndex: {},
    matchIndex: {},
  };
}

function sessionState({ seq, result, expired }: ClientSession): ScenarioClientSessionState {
  return { seq, result, expired };
}
