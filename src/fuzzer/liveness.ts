/**
 * Checks that a majority that is able to elect a leader does so (paper §5.2 and §5.4.1), in the manner of TigerBeetle's liveness
 * mode.
 *
 * The check picks a set of nodes that includes the newest log and a quorum of each of its members' configurations. It repairs the
 * links among them, and crashes or cuts off all other nodes for good. For example, S1, S3 and S4 of five nodes stay connected,
 * and must elect a leader without S2 and S5. This finds bugs that repairing the whole cluster would hide.
 */
import type { Prng } from '../base/prng.ts';
import type { SeenNode } from '../checking/logView.ts';
import { InlineHost, restoreInline, runOne } from '../hosts/inline/inlineHost.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import type { NodeId } from '../raft/types.ts';
import type { SimulationState } from '../simulation/simulationState.ts';
import type { ObservedNode } from '../trace/event.ts';
import { follows, isReliable, quicken, stopClients } from './converge.ts';
import { chance, pick, shuffled } from './randomSetup.ts';
import type { WatchedRun } from './watchedRun.ts';

/** A quorum must be following a leader within this many maximum election timeouts. */
const TIMEOUTS = 40;
/**
 * A missing leader counts as a failure only if the paper's rules elect one from the same state within this many timeouts.
 * Otherwise a bug can't be told from bad luck.
 */
const PAPER_TIMEOUTS = 10;
const PAPER_EVENTS = 50_000;

/**
 * Isolates a random majority that is able to elect a leader, and reports a failure if it doesn't elect one in time.
 *
 * The majority normally gets fast messages, fast disks and accurate clocks. With a replaced rule, half of the checks keep the
 * run's slow conditions instead, and a failure counts only if the paper's rules elect a leader quickly from the same state.
 */
export function requireLeader(run: WatchedRun, prng: Prng): void {
  const { simulation } = run;
  // A user's complete Raft always gets good conditions, because it may be slower than the paper's and still be correct.
  const asItIs = chance(prng, 0.5) && !run.isPaper && !run.isForeign;
  if (run.terms.safetyOnly === true) return;
  for (const { id } of [...simulation.observed]) bringBack(run, id);
  // First process the inputs that were queued for frozen nodes. One may be a membership change, and the majority must come from
  // the configuration after it (seed 102639).
  while (run.finding === null && simulation.nextEventAt() === simulation.now && run.one(simulation.now));
  const core = chooseCore(prng, simulation.observed);
  if (core === null || run.finding !== null || !run.try({ type: 'partition', groups: [core] })) return;
  stopLosses(run);
  for (const { id } of [...simulation.observed]) {
    if (!core.includes(id) && chance(prng, 0.5)) run.try({ type: 'crash', node: id });
  }
  awaitLeader(run, core, asItIs);
}

/**
 * Isolates the given majority and reports a failure if it doesn't elect a leader in time. Does nothing if these nodes can't elect
 * one, which can happen when a run is replayed with different faults.
 */
export function requireLeaderOf(run: WatchedRun, core: readonly NodeId[]): void {
  if (run.terms.safetyOnly === true) return;
  const { simulation } = run;
  for (const id of core) bringBack(run, id);
  const nodes = simulation.observed.flatMap(({ node }) => (node === null ? [] : [node]));
  const members = nodes.filter(({ id }) => core.includes(id));
  const hasNewest = members.some((node) => nodes.every((other) => compareLogs(node, other) >= 0));
  const absent = absentVoters(simulation.observed);
  const present = (half: readonly NodeId[]): NodeId[] => half.filter((id) => !absent.includes(id));
  const couldLead = ({ config }: SeenNode): boolean =>
    [config.voters, config.votersOutgoing].every((half) => isMajority(present(half), core));
  if (members.length < core.length || !hasNewest || !members.every(couldLead)) return;
  const { cuts } = simulation.conditions;
  const isCut = (from: NodeId, to: NodeId): boolean => cuts.some((cut) => cut.from === from && cut.to === to);
  const isAlone = core.every((to) => nodes.every(({ id }) => isCut(id, to) !== core.includes(id)));
  run.mend({ type: 'partition', groups: [core] }, !isAlone);
  stopLosses(run);
  awaitLeader(run, core, !run.isPaper && !run.isForeign);
}

/**
 * Returns the nodes that were made voters without ever receiving an entry. The paper's rules wait for a new voter to catch up
 * first, so such nodes don't excuse a missing leader (dissertation §4.2.1).
 */
function absentVoters(observed: readonly ObservedNode[]): NodeId[] {
  const wasAdded = (id: NodeId): boolean =>
    observed.some(({ node }) => node !== null && node.config.voters.includes(id) && !node.bootConfig.voters.includes(id));
  return observed.filter(({ id, disk }) => lastIndex(disk.log) === 0 && wasAdded(id)).map(({ id }) => id);
}

function bringBack(run: WatchedRun, node: NodeId): void {
  if (!run.give({ type: 'restart', node })) run.give({ type: 'resume', node });
}

function stopLosses(run: WatchedRun): void {
  run.mend({ type: 'network', link: null, settings: { loss: 0, duplicate: 0 } }, !isReliable(run));
  stopClients(run);
}

function awaitLeader(run: WatchedRun, core: readonly NodeId[], asItIs: boolean): void {
  const { simulation } = run;
  for (const { id, message, deliverAt } of simulation.inFlight()) {
    if (deliverAt === null && core.includes(message.from) && core.includes(message.to)) run.give({ type: 'deliver', message: id });
  }
  if (!asItIs) {
    quicken(run);
    for (const node of core) {
      const isTrue = simulation.observed.some(({ id, clockRate }) => id === node && clockRate === 1);
      run.mend({ type: 'clockRate', node, rate: 1 }, !isTrue);
    }
  }
  run.waitFor({ for: 'leader', core });
  const start = run.isPaper || run.isForeign || absentVoters(simulation.observed).length > 0 ? null : simulation.checkpoint();
  const [, high] = simulation.setup.cluster.options.electionTimeoutMs;
  const until = simulation.now + TIMEOUTS * high;
  while (run.finding === null && run.one(until)) if (isLed(run, core)) return run.isForeign ? requireCommit(run, core) : undefined;
  if (run.finding === null && (start === null || paperElects(start, core))) run.report({ kind: 'noLeader', core, timeouts: TIMEOUTS });
}

/**
 * Reports a failure unless the majority commits a new entry, which catches user code that waits for more nodes than a majority.
 * The time limit allows for backtracking through the log one entry at a time.
 */
function requireCommit(run: WatchedRun, core: readonly NodeId[]): void {
  const { simulation } = run;
  const nodes = (): SeenNode[] => simulation.observed.flatMap(({ id, node }) => (node !== null && core.includes(id) ? [node] : []));
  const longest = Math.max(...nodes().map(({ log }) => lastIndex(log)));
  const [, high] = simulation.setup.cluster.options.electionTimeoutMs;
  let asked = 0;
  for (let left = 4 * (TIMEOUTS / 2 + longest); left > 0 && run.finding === null; left -= 1) {
    if (nodes().some(({ commitIndex }) => commitIndex > longest)) return;
    const leader = nodes().find(({ role, currentTerm }) => role === 'leader' && currentTerm >= asked);
    if (leader !== undefined && (leader.currentTerm > asked || lastIndex(leader.log) <= longest)) {
      asked = leader.currentTerm;
      run.give({ type: 'propose', to: leader.id, command: { set: ['end', 'last'] } });
    }
    run.to(simulation.now + high / 4);
  }
  run.report({ kind: 'noCommit', core });
}

/**
 * Picks a random set of nodes that is able to elect a leader. Starts with a voter that has the newest log, and adds nodes until
 * the set holds a quorum of every member's configuration. Null if there is no such set.
 */
export function chooseCore(prng: Prng, observed: readonly ObservedNode[]): NodeId[] | null {
  const nodes = observed.flatMap(({ node }) => (node === null ? [] : [node]));
  const newest = nodes.filter((node) => nodes.every((other) => compareLogs(node, other) >= 0) && voters(node).includes(node.id));
  if (newest.length === 0) return null;
  const first = pick(prng, newest);
  const core: NodeId[] = [first.id];
  const rest = shuffled(
    prng,
    nodes.filter(({ id }) => id !== first.id),
  );
  for (;;) {
    const short = core.map((id) => nodes.find((node) => node.id === id)).find((node) => node !== undefined && !hasQuorum(node, core));
    if (short === undefined) return core;
    const next = rest.find(({ id }) => !core.includes(id) && short !== undefined && lacking(short, core).includes(id));
    if (next === undefined) return null;
    core.push(next.id);
  }
}

function compareLogs(a: SeenNode, b: SeenNode): number {
  return lastTerm(a.log) - lastTerm(b.log) || lastIndex(a.log) - lastIndex(b.log);
}

function voters({ config }: SeenNode): readonly NodeId[] {
  return [...config.voters, ...config.votersOutgoing];
}

/** Returns the voters of each half of a (possibly joint) configuration that has no majority among `ids` yet. */
function lacking({ config }: SeenNode, ids: readonly NodeId[]): readonly NodeId[] {
  return [config.voters, config.votersOutgoing].filter((half) => !isMajority(half, ids)).flat();
}

function hasQuorum(node: SeenNode, ids: readonly NodeId[]): boolean {
  return lacking(node, ids).length === 0;
}

function isMajority(half: readonly NodeId[], ids: readonly NodeId[]): boolean {
  return half.length === 0 || half.filter((id) => ids.includes(id)).length > half.length / 2;
}

/** Returns whether a node in `majority` is a leader, and a quorum of its configuration within `majority` follows it. */
function isLed(run: Pick<WatchedRun, 'simulation' | 'isForeign'>, core: readonly NodeId[]): boolean {
  const { observed } = run.simulation;
  return observed.some(({ id, node }) => {
    if (node?.role !== 'leader' || !core.includes(id)) return false;
    const followers = observed.filter((o) => core.includes(o.id) && follows(run, o.node, node));
    return hasQuorum(
      node,
      followers.map((o) => o.id),
    );
  });
}

/** Returns whether nodes that follow the paper's rules from the state `start` elect a leader within `REFERENCE_TIMEOUTS`. */
function paperElects(start: SimulationState, core: readonly NodeId[]): boolean {
  const host = new InlineHost();
  const simulation = restoreInline(start, host);
  const [, high] = start.setup.cluster.options.electionTimeoutMs;
  const until = simulation.now + PAPER_TIMEOUTS * high;
  for (let left = PAPER_EVENTS; left > 0; left -= 1) {
    if (!runOne(simulation, host, until)) return false;
    if (isLed({ simulation, isForeign: false }, core)) return true;
  }
  return false;
}
