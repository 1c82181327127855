/**
 * Checks that a majority that is able to elect a leader does so (paper §5.2 and §5.4.1), in the manner of TigerBeetle's liveness
 * mode.
 *
 * The check picks a set of nodes that includes the newest log and a quorum of each of its members' configurations. It repairs the
 * links among them, and crashes or cuts off all other nodes for good. For example, S1, S3 and S4 of five nodes stay connected,
 * and must elect a leader without S2 and S5. This finds bugs that repairing the whole cluster would hide.
 */
import { createPrng, type Prng } from '../base/prng.ts';
import type { ObservedNodeMemory } from '../checking/logView.ts';
import { SameThreadHost, restoreSameThreadRun, runOneEvent } from '../hosts/inline/sameThreadHost.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import type { NodeId } from '../raft/types.ts';
import type { SimulationState } from '../simulation/simulationState.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';
import { isFollowerOf } from './converge.ts';
import { isNetworkReliable, speedUpNetworkAndDisks, stopClients } from './repair.ts';
import { randomChance, pickRandomElement, shuffledCopy } from '../base/random.ts';
import type { CheckedRun } from './checkedRun.ts';
import { longestElectionTimeoutMs } from '../trace/nodeOverrides.ts';

/** A quorum must be following a leader within this many maximum election timeouts. */
const MAX_TIMEOUTS = 40;
/**
 * A missing leader counts as a failure only if the paper's rules elect one from the same state within this many timeouts.
 * Otherwise a bug can't be told from bad luck.
 */
const REFERENCE_TIMEOUTS = 10;
/** One quick election can be good luck, so the paper's rules must also pass the check with this many other random timings. */
const REFERENCE_RETRIES = 12;
const MAX_REFERENCE_EVENTS = 50_000;

/**
 * Isolates a random majority that is able to elect a leader, and reports a failure if it doesn't elect one in time.
 *
 * The majority normally gets fast messages, fast disks and accurate clocks. If one Raft rule has been replaced, half of the
 * checks keep the run's slow conditions instead, and a failure counts only if the paper's rules elect a leader quickly from the
 * same state.
 */
export function requireLeaderInRandomMajority(run: CheckedRun, prng: Prng): void {
  const { simulation } = run;
  // A user's complete Raft always gets good conditions, because it may be slower than the paper's and still be correct.
  const keepConditions = randomChance(prng, 0.5) && !run.isReference && !run.runsUserCode;
  if (run.options.safetyOnly === true) return;
  for (const { id } of [...simulation.observed]) restartOrResume(run, id);
  // First process the inputs that were queued for frozen nodes. One may be a membership change, and the majority must come from
  // the configuration after it (seed 102639).
  while (run.finding === null && simulation.nextEventAt() === simulation.now && run.step(simulation.now));
  const majority = chooseElectableMajority(prng, simulation.observed);
  if (majority === null || run.finding !== null || !run.injectFault({ type: 'partition', groups: [majority] })) return;
  stopLosses(run);
  for (const { id } of [...simulation.observed]) {
    if (!majority.includes(id) && randomChance(prng, 0.5)) run.injectFault({ type: 'crash', node: id });
  }
  awaitLeader(run, majority, keepConditions);
}

/**
 * Isolates the given majority and reports a failure if it doesn't elect a leader in time. Does nothing if these nodes can't elect
 * one, which can happen when a run is replayed with different faults.
 */
export function requireLeaderInMajority(run: CheckedRun, majority: readonly NodeId[]): void {
  if (run.options.safetyOnly === true) return;
  const { simulation } = run;
  for (const id of majority) restartOrResume(run, id);
  const nodes = simulation.observed.flatMap(({ node }) => (node === null ? [] : [node]));
  const members = nodes.filter(({ id }) => majority.includes(id));
  const hasNewest = members.some((node) => nodes.every((other) => compareLogs(node, other) >= 0));
  const absent = absentVoters(simulation.observed);
  const withoutAbsent = (half: readonly NodeId[]): NodeId[] => half.filter((id) => !absent.includes(id));
  const couldLead = ({ config }: ObservedNodeMemory): boolean =>
    [config.voters, config.votersOutgoing].every((half) => isMajority(withoutAbsent(half), majority));
  if (members.length < majority.length || !hasNewest || !members.every(couldLead)) return;
  const { cuts } = simulation.conditions;
  const isCut = (from: NodeId, to: NodeId): boolean => cuts.some((cut) => cut.from === from && cut.to === to);
  const isAlone = majority.every((to) => nodes.every(({ id }) => isCut(id, to) !== majority.includes(id)));
  run.repair({ type: 'partition', groups: [majority] }, !isAlone);
  stopLosses(run);
  awaitLeader(run, majority, !run.isReference && !run.runsUserCode);
}

/**
 * Returns the nodes that were made voters without ever receiving an entry. The paper's rules wait for a new voter to catch up
 * first, so such nodes don't excuse a missing leader (dissertation §4.2.1).
 */
function absentVoters(observed: readonly ReadonlyNodeView[]): NodeId[] {
  const wasAdded = (id: NodeId): boolean =>
    observed.some(({ node }) => node !== null && node.config.voters.includes(id) && !node.bootConfig.voters.includes(id));
  return observed.filter(({ id, disk }) => lastIndex(disk.log) === 0 && wasAdded(id)).map(({ id }) => id);
}

function restartOrResume(run: CheckedRun, node: NodeId): void {
  if (!run.apply({ type: 'restart', node })) run.apply({ type: 'resume', node });
}

function stopLosses(run: CheckedRun): void {
  run.repair({ type: 'network', link: null, settings: { loss: 0, duplicate: 0 } }, !isNetworkReliable(run));
  stopClients(run);
}

function awaitLeader(run: CheckedRun, majority: readonly NodeId[], keepConditions: boolean): void {
  const { simulation } = run;
  for (const { id, message, deliverAt } of simulation.inFlight()) {
    if (deliverAt === null && majority.includes(message.from) && majority.includes(message.to)) run.apply({ type: 'deliver', message: id });
  }
  if (!keepConditions) {
    speedUpNetworkAndDisks(run);
    for (const node of majority) {
      const hasAccurateClock = simulation.observed.some(({ id, clockRate }) => id === node && clockRate === 1);
      run.repair({ type: 'clockRate', node, rate: 1 }, !hasAccurateClock);
    }
  }
  run.beginLivenessCheck({ for: 'leader', core: majority });
  const start = run.isReference || run.runsUserCode || absentVoters(simulation.observed).length > 0 ? null : simulation.checkpoint();
  const high = longestElectionTimeoutMs(simulation.setup.cluster, simulation.observed);
  const until = simulation.now + MAX_TIMEOUTS * high;
  while (run.finding === null && run.step(until))
    if (hasLeaderWithQuorum(run, majority)) return run.runsUserCode ? requireCommit(run, majority) : undefined;
  const emptyVoters = absentVoters(simulation.observed).filter((id) => !majority.includes(id));
  if (run.finding === null && (start === null || referenceElectsReliably(start, majority)))
    run.report({ kind: 'noLeader', core: majority, timeouts: MAX_TIMEOUTS, ...(emptyVoters.length > 0 && { emptyVoters }) });
}

/**
 * Reports a failure unless the majority commits a new entry, which catches user code that waits for more nodes than a majority.
 * The time limit allows for backtracking through the log one entry at a time.
 */
function requireCommit(run: CheckedRun, majority: readonly NodeId[]): void {
  const { simulation } = run;
  const nodes = (): ObservedNodeMemory[] =>
    simulation.observed.flatMap(({ id, node }) => (node !== null && majority.includes(id) ? [node] : []));
  const longest = Math.max(...nodes().map(({ log }) => lastIndex(log)));
  const high = longestElectionTimeoutMs(simulation.setup.cluster, simulation.observed);
  let proposedInTerm = 0;
  for (let left = 4 * (MAX_TIMEOUTS / 2 + longest); left > 0 && run.finding === null; left -= 1) {
    if (nodes().some(({ commitIndex }) => commitIndex > longest)) return;
    const leader = nodes().find(({ role, currentTerm }) => role === 'leader' && currentTerm >= proposedInTerm);
    if (leader !== undefined && (leader.currentTerm > proposedInTerm || lastIndex(leader.log) <= longest)) {
      proposedInTerm = leader.currentTerm;
      run.apply({ type: 'propose', to: leader.id, command: { set: ['end', 'last'] } });
    }
    run.runUntil(simulation.now + high / 4);
  }
  run.report({ kind: 'noCommit', core: majority });
}

/**
 * Picks a random set of nodes that is able to elect a leader. Starts with a voter that has the newest log, and adds nodes until
 * the set holds a quorum of every member's configuration. Null if there is no such set.
 */
export function chooseElectableMajority(prng: Prng, observed: readonly ReadonlyNodeView[]): NodeId[] | null {
  const nodes = observed.flatMap(({ node }) => (node === null ? [] : [node]));
  const newest = nodes.filter((node) => nodes.every((other) => compareLogs(node, other) >= 0) && voters(node).includes(node.id));
  if (newest.length === 0) return null;
  const first = pickRandomElement(prng, newest);
  const majority: NodeId[] = [first.id];
  const rest = shuffledCopy(
    prng,
    nodes.filter(({ id }) => id !== first.id),
  );
  for (;;) {
    const short = majority
      .map((id) => nodes.find((node) => node.id === id))
      .find((node) => node !== undefined && !hasQuorum(node, majority));
    if (short === undefined) return majority;
    const next = rest.find(
      ({ id }) => !majority.includes(id) && short !== undefined && votersShortOfMajority(short, majority).includes(id),
    );
    if (next === undefined) return null;
    majority.push(next.id);
  }
}

function compareLogs(a: ObservedNodeMemory, b: ObservedNodeMemory): number {
  return lastTerm(a.log) - lastTerm(b.log) || lastIndex(a.log) - lastIndex(b.log);
}

function voters({ config }: ObservedNodeMemory): readonly NodeId[] {
  return [...config.voters, ...config.votersOutgoing];
}

/** Returns the voters of each half of a (possibly joint) configuration that has no majority among `ids` yet. */
function votersShortOfMajority({ config }: ObservedNodeMemory, ids: readonly NodeId[]): readonly NodeId[] {
  return [config.voters, config.votersOutgoing].filter((half) => !isMajority(half, ids)).flat();
}

function hasQuorum(node: ObservedNodeMemory, ids: readonly NodeId[]): boolean {
  return votersShortOfMajority(node, ids).length === 0;
}

function isMajority(half: readonly NodeId[], ids: readonly NodeId[]): boolean {
  return half.length === 0 || half.filter((id) => ids.includes(id)).length > half.length / 2;
}

/** Returns whether a node in `majority` is a leader, and a quorum of its configuration within `majority` follows it. */
function hasLeaderWithQuorum(run: Pick<CheckedRun, 'simulation' | 'runsUserCode'>, majority: readonly NodeId[]): boolean {
  const { observed } = run.simulation;
  return observed.some(({ id, node }) => {
    if (node?.role !== 'leader' || !majority.includes(id)) return false;
    const followers = observed.filter((o) => majority.includes(o.id) && isFollowerOf(run, o.node, node));
    return hasQuorum(
      node,
      followers.map((o) => o.id),
    );
  });
}

function referenceElectsReliably(start: SimulationState, majority: readonly NodeId[]): boolean {
  if (!referenceElectsLeader(start, majority, REFERENCE_TIMEOUTS)) return false;
  for (let seed = 1; seed <= REFERENCE_RETRIES; seed += 1)
    if (!referenceElectsLeader(withOtherTiming(start, seed), majority, MAX_TIMEOUTS)) return false;
  return true;
}

/** Returns the same state with other future latencies and election timeouts. */
function withOtherTiming(state: SimulationState, seed: number): SimulationState {
  return {
    ...state,
    network: { ...state.network, prng: createPrng(seed) },
    slots: state.slots.map((slot, i) => ({ ...slot, node: slot.node && { ...slot.node, prng: createPrng(seed, i + 1) } })),
  };
}

/** Returns whether nodes that follow the paper's rules from the state `start` elect a leader within this many election timeouts. */
function referenceElectsLeader(start: SimulationState, majority: readonly NodeId[], timeouts: number): boolean {
  const host = new SameThreadHost();
  const simulation = restoreSameThreadRun(start, host);
  const high = longestElectionTimeoutMs(start.setup.cluster, start.slots);
  const until = simulation.now + timeouts * high;
  for (let left = MAX_REFERENCE_EVENTS; left > 0; left -= 1) {
    if (!runOneEvent(simulation, host, until)) return false;
    if (hasLeaderWithQuorum({ simulation, runsUserCode: false }, majority)) return true;
  }
  return false;
}
