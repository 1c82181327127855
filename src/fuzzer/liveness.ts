/**
 * A majority that could elect a leader has to. Of the nodes whose quorums are among them, newest log included, the links
 * are made whole and all others crash or are cut off for good (TigerBeetle's liveness mode). P5.2, P5.4.1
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

/** A leader has to be heard within this many of the longest election timeouts. */
const TIMEOUTS = 40;
/** By the paper's rules it may take this many from the same moment, or nobody can tell a mistake from bad luck. */
const PAPER_TIMEOUTS = 10;
const PAPER_EVENTS = 50_000;

/**
 * Brings the run to a core and reports when nobody is heard leading there. By the paper's rules the core is a good one:
 * quick messages and disks, true clocks. With others it may be as slow as the run was, and counts only if the paper's
 * rules, from the very same moment, elect somebody soon.
 */
export function requireLeader(run: WatchedRun, prng: Prng): void {
  const { simulation } = run;
  // A whole Raft in another style may be slower than the paper's, and still right.
  const asItIs = chance(prng, 0.5) && !run.isPaper && !run.isForeign;
  if (run.terms.safetyOnly === true) return;
  for (const { id } of [...simulation.observed]) bringBack(run, id);
  // What waited for a paused process may be a change of members: the core is one of those that are in force after it (seed 102639).
  while (run.finding === null && simulation.nextEventAt() === simulation.now && run.one(simulation.now));
  const core = chooseCore(prng, simulation.observed);
  if (core === null || run.finding !== null || !run.try({ type: 'partition', groups: [core] })) return;
  stopLosses(run);
  for (const { id } of [...simulation.observed]) {
    if (!core.includes(id) && chance(prng, 0.5)) run.try({ type: 'crash', node: id });
  }
  awaitLeader(run, core, asItIs);
}

/** The same for a core that is given, after other trouble than it was chosen for. Nothing is asked of one that isn't a majority any more. */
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

/** Nodes that were made voters without ever having an entry. The paper's rules wait for them, so they're no excuse. T4.2.1 */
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

/** Code may wait for more nodes than a majority. It has as long as it may take to go back through its log, entry by entry. */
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

/** A random majority of the newest log's configuration, and whoever it takes until each of its members' configurations has one; null: there is none. */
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

/** The voters of a half that has no majority among `ids` yet. */
function lacking({ config }: SeenNode, ids: readonly NodeId[]): readonly NodeId[] {
  return [config.voters, config.votersOutgoing].filter((half) => !isMajority(half, ids)).flat();
}

function hasQuorum(node: SeenNode, ids: readonly NodeId[]): boolean {
  return lacking(node, ids).length === 0;
}

function isMajority(half: readonly NodeId[], ids: readonly NodeId[]): boolean {
  return half.length === 0 || half.filter((id) => ids.includes(id)).length > half.length / 2;
}

/** Does one of `core` lead, followed there by a quorum of its own configuration? */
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

/** Do nodes that go by the paper's rules from `start` on have a leader soon? */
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
