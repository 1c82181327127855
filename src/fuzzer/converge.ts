/**
 * Checks that a cluster recovers at the end of a fuzz run. All faults are repaired; then a leader must emerge, all members must
 * converge on the same log and data, and every reply that a client received must agree with that log.
 */
import type { SeenNode } from '../checking/logView.ts';
import { applyEntry } from '../raft/replicatedState.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import { paperRules } from '../raft/rules.ts';
import type { Command, LogIndex, NodeId } from '../raft/types.ts';
import type { ObservedNode } from '../trace/event.ts';
import type { ClusterLag, NodePart } from './huntFind.ts';
import type { WatchedRun } from './watchedRun.ts';

/**
 * After all faults are repaired, a leader must emerge within this many maximum election timeouts. The limit is generous because
 * one election in a few ends in a split vote.
 */
export const TIMEOUTS_TO_LEAD = 40;
/**
 * Once there is a leader, all members must converge within this many maximum election timeouts. Entries may be sent one at a
 * time, at one round trip each.
 */
export const TIMEOUTS_TO_AGREE = 200;

/**
 * Stops the automatic clients and repairs every fault: links, processes, clocks and disks. Messages that were held back are
 * delivered, however late they are.
 */
export function healAll(run: WatchedRun): void {
  const { simulation } = run;
  run.mend({ type: 'heal', links: null }, simulation.conditions.cuts.length > 0);
  quicken(run);
  stopClients(run);
  for (const { id, status, clockRate } of [...simulation.observed]) {
    run.mend({ type: 'clockRate', node: id, rate: 1 }, clockRate !== 1);
    if (status === 'down') run.give({ type: 'restart', node: id });
    if (status === 'paused') run.give({ type: 'resume', node: id });
    // A node resumed with `keepInbox` still has queued inputs. Drain them.
    while (run.give({ type: 'take', node: id, nth: 1 }));
  }
  const soon = simulation.now + quickMs(run);
  for (const { id, deliverAt } of simulation.inFlight()) run.mend({ type: 'deliver', message: id }, deliverAt === null || deliverAt > soon);
}

export function stopClients(run: WatchedRun): void {
  for (const { id } of run.simulation.clients) run.give({ type: 'stopClient', client: id });
}

/** Returns the longest message latency or disk write that needs no repair: a tenth of the minimum election timeout. */
function quickMs({ simulation }: WatchedRun): number {
  return simulation.setup.cluster.options.electionTimeoutMs[0] / 10;
}

/**
 * Returns whether every link is known to deliver each message exactly once. False if the last `network` command gave one link its
 * own settings, which may lose or duplicate messages.
 */
export function isReliable({ simulation }: WatchedRun): boolean {
  const { loss, duplicate } = simulation.conditions.network;
  const last = simulation.run().commands.findLast(({ command }) => command.type === 'network')?.command;
  return loss === 0 && duplicate === 0 && (last?.type !== 'network' || last.link === null);
}

/**
 * Makes the network reliable and fast, the disks fast, and slow nodes normal. No leader can be elected unless a request and its
 * reply take much less than an election timeout.
 */
export function quicken(run: WatchedRun): void {
  const { network, disk } = run.simulation.conditions;
  const quick = quickMs(run);
  const settings = { loss: 0, duplicate: 0, latencyMs: [0, quick / 2] } as const;
  run.mend({ type: 'network', link: null, settings }, network.latencyMs[1] > quick || !isReliable(run));
  run.mend({ type: 'disk', settings: { fsyncMs: [0, quick / 2] } }, disk.fsyncMs[1] > quick || disk.mode === 'manual');
  for (const { id, slow } of run.simulation.observed) if (slow) run.give({ type: 'slow', node: id, settings: {} });
}

/**
 * Shuts down the nodes outside the current committed configuration, as an operator would. A node that never learned of its
 * removal would start elections for ever, and without CheckQuorum or PreVote it would keep disrupting the others (paper §6).
 * Restarts any node that is a member according to the newest log or the highest commit index.
 */
function shutOutsidersDown(run: WatchedRun): void {
  const { observed } = run.simulation;
  const furthest = nodeWithMost(observed, ({ commitIndex }) => commitIndex);
  const newest = nodeWithMost(observed, ({ log }) => lastTerm(log) * 1e6 + lastIndex(log));
  if (furthest === null || newest === null) return;
  const committed = furthest.configIndex <= furthest.commitIndex;
  for (const { id, status } of [...observed]) {
    if (status !== 'down' && committed && !isMember(furthest, id) && !isMember(newest, id)) run.give({ type: 'crash', node: id });
    if (status === 'down' && (isMember(furthest, id) || isMember(newest, id))) run.give({ type: 'restart', node: id });
  }
}

function nodeWithMost(observed: readonly ObservedNode[], measure: (node: SeenNode) => number): SeenNode | null {
  const nodes = observed.flatMap(({ node }) => (node === null ? [] : [node]));
  return nodes.reduce<SeenNode | null>((most, node) => (most === null || measure(node) > measure(most) ? node : most), null);
}

function isMember({ config }: SeenNode, id: NodeId): boolean {
  return config.voters.includes(id) || config.votersOutgoing.includes(id) || config.learners.includes(id);
}

/**
 * Continues a run whose faults have been repaired, and reports a failure unless a leader emerges, all members converge, and the
 * replies to clients agree with the final log. Does nothing if the run checks only safety.
 */
export function converge(run: WatchedRun): void {
  if (run.terms.safetyOnly === true) return;
  const { simulation } = run;
  const [, high] = simulation.setup.cluster.options.electionTimeoutMs;
  run.waitFor({ for: 'agreement' });
  // Disk writes in progress still take as long as before the repair. Let them finish before the time limit starts.
  pass(run, 400);
  if (!until(run, TIMEOUTS_TO_LEAD, () => newestLeader(run) !== null)) {
    return run.report({ kind: 'noLeader', core: null, timeouts: TIMEOUTS_TO_LEAD });
  }
  // Give an old leader time to learn that it has been deposed.
  pass(run, 4 * high);
  if (run.isForeign && !restsUnasked(run)) return;
  propose(run);
  // User code may batch commands and append them to its log only with the next heartbeat.
  if (run.isForeign) pass(run, high);
  until(run, patience(run), () => {
    const waits = newestLeader(run)?.node;
    // Without a no-op entry, only a new command commits entries from earlier terms, so every new leader needs one.
    if (waits && waits.commitIndex < lastIndex(waits.log) && lastTerm(waits.log) < waits.currentTerm) propose(run);
    // User code may hold a command for a while before it appends it, so also wait for pending requests.
    return difference(run) === null && !(run.isForeign && simulation.requests.some(({ status }) => status === 'pending'));
  });
  const left = difference(run);
  if (left !== null) run.report({ kind: 'unequal', lag: left });
  if (run.finding === null) checkRequests(run);
}

/**
 * Returns the time allowed for convergence, in election timeouts. User code gets a limit that grows with the log: it may step
 * back and then forward by one entry per heartbeat, and a timeout spans at least five heartbeats.
 */
function patience(run: WatchedRun): number {
  if (!run.isForeign) return TIMEOUTS_TO_AGREE;
  return 10 + Math.max(...run.simulation.observed.map(({ disk }) => lastIndex(disk.log)));
}

/** In a network without faults, this many elections within this many timeouts count as a failure. */
const RESTLESS = { elections: 3, timeouts: 8 };

/**
 * Checks that the cluster converges and keeps its leader without any new command, and returns whether it did. A new command would
 * hide an implementation that repairs logs only when it has something new to send.
 */
function restsUnasked(run: WatchedRun): boolean {
  const latest = (): number => Math.max(...run.simulation.observed.map(({ node }) => node?.currentTerm ?? 0));
  if (!until(run, patience(run), () => behind(run) === null)) run.report({ kind: 'unequal', lag: behind(run) ?? { kind: 'leaderless' } });
  const before = latest();
  const restless = (): boolean => latest() - before >= RESTLESS.elections;
  if (until(run, RESTLESS.timeouts, restless)) run.report({ kind: 'restless', elections: latest() - before });
  return run.finding === null;
}

/**
 * Returns the first way in which a node lags behind the leader, counting only what can be fixed without a new command. Entries
 * from earlier terms may need one before they can be committed (paper §5.4.2). Null if no node lags.
 */
function behind(run: WatchedRun): ClusterLag | null {
  const leader = newestLeader(run)?.node ?? null;
  if (leader === null) return { kind: 'leaderless' };
  const last = lastIndex(leader.log);
  const hasOwn = lastTerm(leader.log) === leader.currentTerm;
  const due = hasOwn ? last : leader.commitIndex;
  const nodes = run.simulation.observed.flatMap(({ node }) => (node === null ? [] : [node]));
  for (const { id, log } of nodes) {
    const holds = last <= log.snapshotIndex || log.entries[last - log.snapshotIndex - 1]?.term === lastTerm(leader.log);
    if (!holds) return { kind: 'differs', node: id, leader: leader.id, part: 'log' };
  }
  for (const { id, commitIndex, lastApplied } of [leader, ...nodes]) {
    if (commitIndex < due) return { kind: 'uncommitted', node: id, index: commitIndex, last: due };
    if (hasOwn && lastApplied < due) return { kind: 'unapplied', node: id, index: lastApplied, last: due };
  }
  return null;
}

function propose(run: WatchedRun): void {
  const leader = newestLeader(run);
  if (leader !== null) run.try({ type: 'propose', to: leader.id, command: { set: ['end', 'last'] } });
}

/**
 * More events per node than this in a quarter of an election timeout suggest a message storm. Heartbeats cause at most 20, and
 * back-to-back messages 60.
 */
const STORM = 150;

/** Runs for `ms` of virtual time. With user code, also watches for a message storm. */
function pass(run: WatchedRun, ms: number): void {
  const end = run.simulation.now + ms;
  if (run.isForeign) until(run, Infinity, () => run.simulation.now >= end);
  else run.to(end);
}

/**
 * Runs until `done` returns true, for at most `timeouts` maximum election timeouts, and reports a message storm in user code.
 * Returns false only if the time ran out without a failure.
 */
function until(run: WatchedRun, timeouts: number, done: () => boolean): boolean {
  const [, high] = run.simulation.setup.cluster.options.electionTimeoutMs;
  let busy = 0;
  for (let quarter = 0; quarter < 4 * timeouts && run.finding === null; quarter += 1) {
    shutOutsidersDown(run);
    if (done()) return true;
    const before = run.simulation.eventCount;
    run.to(run.simulation.now + high / 4);
    const events = run.simulation.eventCount - before;
    const most = STORM * run.simulation.observed.length;
    busy = events > most ? busy + events : 0;
    if (busy > 10 * most && run.isForeign) run.report({ kind: 'storm', events: busy });
  }
  return run.finding !== null || done();
}

/** Returns a leader whose term no member of its configuration has moved past. Null if there is none. */
export function newestLeader(run: WatchedRun): ObservedNode | null {
  const { observed } = run.simulation;
  const leads = ({ node }: ObservedNode): boolean => {
    if (node?.role !== 'leader') return false;
    const { config, currentTerm } = node;
    const members = [...config.voters, ...config.votersOutgoing, ...config.learners];
    return observed.every((other) => !members.includes(other.id) || (other.node?.currentTerm ?? 0) <= currentTerm);
  };
  return observed.find(leads) ?? null;
}

/**
 * Returns whether `node` follows `leader`. For user code only the terms are compared, because it may store the leader's id under
 * any name, or not at all.
 */
export function follows(run: Pick<WatchedRun, 'isForeign'>, node: SeenNode | null, leader: SeenNode): boolean {
  return node?.currentTerm === leader.currentTerm && (run.isForeign || node.leaderId === leader.id);
}

/**
 * Returns the first reason why the members aren't yet identical, with everything committed, applied and on disk. Null if they
 * have converged.
 */
function difference(run: WatchedRun): ClusterLag | null {
  const { observed } = run.simulation;
  const first = newestLeader(run)?.node ?? null;
  if (first === null) return { kind: 'leaderless' };
  const { voters, votersOutgoing, learners } = first.config;
  if (votersOutgoing.length > 0) return { kind: 'joint', node: first.id };
  for (const { id, node, disk } of observed) {
    if (!voters.includes(id) && !learners.includes(id)) continue;
    if (node === null) return { kind: 'down', node: id };
    const last = node.log.snapshotIndex + node.log.entries.length;
    if (node.commitIndex !== last) return { kind: 'uncommitted', node: id, index: node.commitIndex, last };
    if (node.lastApplied !== last) return { kind: 'unapplied', node: id, index: node.lastApplied, last };
    if (!follows(run, node, first)) {
      return { kind: 'astray', node: id, leader: first.id };
    }
    // User code that persists its state explicitly only needs to have saved what it has promised.
    if (!run.isForeign && (disk.currentTerm !== node.currentTerm || JSON.stringify(disk.log) !== JSON.stringify(node.log))) {
      return { kind: 'unsaved', node: id };
    }
    if (node === first) continue;
    const differs = (part: NodePart): ClusterLag => ({ kind: 'differs', node: id, leader: first.id, part });
    const from = Math.max(node.log.snapshotIndex, first.log.snapshotIndex);
    if (tail(node, from) !== tail(first, from)) return differs('log');
    if (JSON.stringify(node.config) !== JSON.stringify(first.config)) return differs('members');
    // User code need not apply an empty entry, in which case its sessions count entries differently.
    if (!run.isForeign && JSON.stringify([...node.sessions]) !== JSON.stringify([...first.sessions])) return differs('sessions');
    if (JSON.stringify([...node.dict].sort()) !== JSON.stringify([...first.dict].sort())) return differs('data');
  }
  return null;
}

function tail({ log }: NonNullable<ObservedNode['node']>, from: LogIndex): string {
  return JSON.stringify(log.entries.slice(from - log.snapshotIndex).map(({ term, command }) => [term, command]));
}

// Checks the replies that clients received against the log on which all nodes finally agree (paper §8).

/** Returns the value that identifies a command within its run. Null if the command has no such value. */
function markOf(command: Command): string | null {
  if (command === null || 'delete' in command || 'config' in command || 'read' in command) return null;
  const value = 'set' in command ? command.set[1] : 'cas' in command ? command.cas[2] : command.append[1];
  // Only the fuzzer's own values (`v1`, `v2`, …) qualify. Automatic clients resend their commands.
  return value.startsWith('v') ? value : null;
}

/**
 * Reports a request that is still pending, or whose reply contradicts the final log. A command that got `ok` must be in the log
 * exactly once, with the result that applying the log gives. A command that was `refused` must not be in the log.
 *
 * Two cases are left to the invariant checkers: a compacted log, which no longer shows all its entries, and commands in a client
 * session, which may be in the log more than once.
 */
function checkRequests(run: WatchedRun): void {
  const { observed, requests } = run.simulation;
  const [leader] = observed.flatMap(({ node }) => (node?.role === 'leader' ? [node] : []));
  const whole = leader !== undefined && leader.log.snapshotIndex === 0;
  const entries = leader?.log.entries ?? [];
  const { options } = run.simulation.setup.cluster;
  const machine = { node: { dict: new Map(), sessions: new Map(), options }, rules: paperRules, notes: null };
  const results = new Map<string, { result: unknown; times: number }>();
  for (const entry of entries) {
    const { result } = applyEntry(machine, entry);
    const mark = markOf(entry.command);
    if (mark !== null) results.set(mark, { result, times: (results.get(mark)?.times ?? 0) + 1 });
  }
  for (const request of requests) {
    const { id, status, result } = request;
    if (status === 'pending') return run.report({ kind: 'unanswered', request: id });
    if (request.op !== 'propose' || request.command?.client !== undefined || !whole) continue;
    const mark = markOf(request.command);
    if (mark === null) continue;
    const applied = results.get(mark);
    if (status === 'ok' && applied?.times !== 1) {
      return run.report({ kind: 'misled', request: id, told: 'ok', times: applied?.times ?? 0 });
    }
    if (status === 'ok' && applied?.result !== result) {
      return run.report({ kind: 'wrongResult', request: id, told: String(result), right: String(applied?.result) });
    }
    if (status === 'refused' && applied !== undefined) {
      return run.report({ kind: 'misled', request: id, told: 'refused', times: applied.times });
    }
  }
}
