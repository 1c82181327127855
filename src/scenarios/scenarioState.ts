// Captures the state of a simulation, in the form that the command line prints and `expect` steps compare.

import { configAt } from '../raft/configAt.ts';
import { lastIndex } from '../raft/log.ts';
import { decodeSnapshotState } from '../raft/snapshotState.ts';
import type { ClientSession } from '../raft/state.ts';
import type { ClientId, NodeId } from '../raft/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';
import { type ClusterSetup, RUN_VERSION } from '../trace/run.ts';
import type { ScenarioNodeState, ScenarioState, ScenarioClientSessionState } from '../trace/scenario.ts';
import type { FailureReasonFormatter } from './decodedScenario.ts';
import type { ScenarioRunEnvironment } from './world.ts';

/**
 * Returns the simulation's current state in the form that a scenario's `expect` steps compare against. `refusals` lists the
 * scenario's steps so far that had no effect.
 */
export function captureStateForExpectations(
  world: ScenarioRunEnvironment,
  refusals: ScenarioState['refusals'],
  formatter: FailureReasonFormatter,
): ScenarioState {
  const { simulation } = world;
  return {
    time: simulation.now,
    nodes: toScenarioNodeStates(simulation.setup.cluster, simulation.observed),
    inFlight: simulation.inFlight().map(({ id, message: { type, from, to, term } }) => ({ id, type, from, to, term })),
    requests: requestStates(simulation, formatter),
    refusals,
    violations: world
      .violations()
      .map(({ property, time, event, detail }) => ({ property, time, event, detail: formatter.violation(detail) })),
    linearizable: world.linearizable(),
    core: RUN_VERSION,
    traceHash: world.traceHash(),
  };
}

/** Returns each node's state in the scenario format, keyed by node id, in cluster order. */
export function toScenarioNodeStates(cluster: ClusterSetup, observed: readonly ReadonlyNodeView[]): Record<NodeId, ScenarioNodeState> {
  const ids = observed.map(({ id }) => id);
  return Object.fromEntries(observed.map((each) => [each.id, nodeState(cluster, each, ids)]));
}

function requestStates({ requests }: Simulation, formatter: FailureReasonFormatter): ScenarioState['requests'] {
  return requests.map(({ op, to, status, result, reason }) => ({
    op,
    to,
    status,
    result,
    reason: reason === null ? null : formatter.reply(reason),
  }));
}

function nodeState(cluster: ClusterSetup, { node, disk }: ReadonlyNodeView, ids: readonly NodeId[]): ScenarioNodeState {
  return node === null ? diskState(cluster, disk) : memoryState(node, ids);
}

function logState({ entries, snapshotIndex, snapshotTerm }: ReadonlyNodeView['disk']['log']) {
  return {
    log: entries.map(({ index, term, command }) => ({ index, term, command })),
    logTerms: entries.map(({ term }) => term),
    firstIndex: snapshotIndex + 1,
    snapshotIndex,
    snapshotTerm,
  };
}

function memoryState(node: NonNullable<ReadonlyNodeView['node']>, ids: readonly NodeId[]): ScenarioNodeState {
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
    ...logState(node.log),
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    durableIndex: node.durableIndex,
    config: { voters, votersOutgoing, learners },
    // Object.fromEntries creates an own property for every key, including "__proto__".
    state: Object.fromEntries(node.dict),
    sessions: sessionStates(node.sessions),
    votesGranted: Object.keys(node.votes).filter((id) => node.votes[id] === true),
    nextIndex: Object.fromEntries(progress.map(([id, { nextIndex }]) => [id, nextIndex])),
    matchIndex: Object.fromEntries(progress.map(([id, { matchIndex }]) => [id, matchIndex])),
  };
}

/** Returns the state of a node that is down, from its disk alone. Its commit index is its snapshot's, since it has to relearn the rest. */
function diskState(cluster: ClusterSetup, { currentTerm, votedFor, log, snapshot }: ReadonlyNodeView['disk']): ScenarioNodeState {
  const { snapshotIndex } = log;
  const boot = { voters: cluster.voters, votersOutgoing: [], learners: cluster.learners };
  const { voters, votersOutgoing, learners } = configAt(log, snapshot, boot, lastIndex(log)).config;
  const saved = snapshot === null ? null : decodeSnapshotState(snapshot);
  return {
    up: false,
    role: 'follower',
    term: currentTerm,
    votedFor,
    leader: null,
    ...logState(log),
    commitIndex: snapshotIndex,
    lastApplied: snapshotIndex,
    durableIndex: lastIndex(log),
    config: { voters, votersOutgoing, learners },
    state: Object.fromEntries(saved?.dict ?? []),
    sessions: sessionStates(saved?.sessions ?? new Map()),
    votesGranted: [],
    nextIndex: {},
    matchIndex: {},
  };
}

function sessionStates(sessions: ReadonlyMap<ClientId, ClientSession>): Record<ClientId, ScenarioClientSessionState> {
  return Object.fromEntries(Array.from(sessions, ([client, { seq, result, expired }]) => [client, { seq, result, expired }]));
}
