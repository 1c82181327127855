/** The good end of a run: everything is repaired, and then a leader emerges and all become equal. */
import type { SeenNode } from '../checking/logView.ts';
import { applyEntry } from '../raft/replicatedState.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import { paperRules } from '../raft/rules.ts';
import type { Command, LogIndex, NodeId } from '../raft/types.ts';
import type { ObservedNode } from '../trace/event.ts';
import type { ClusterLag, NodePart } from './huntFind.ts';
import type { WatchedRun } from './watchedRun.ts';

/** A leader has to emerge within this many times the longest election timeout. One campaign in a few is split. */
export const TIMEOUTS_TO_LEAD = 40;
/** And within this many more everybody has everything: entries may go one by one, a round trip each. */
export const TIMEOUTS_TO_AGREE = 200;

/** Ends what clients do by themselves and mends whatever is broken: links, processes, clocks, disks. Held messages are delivered, late as they are. */
export function healAll(run: WatchedRun): void {
  const { simulation } = run;
  run.mend({ type: 'heal', links: null }, simulation.conditions.cuts.length > 0);
  quicken(run);
  stopClients(run);
  for (const { id, status, clockRate } of [...simulation.observed]) {
    run.mend({ type: 'clockRate', node: id, rate: 1 }, clockRate !== 1);
    if (status === 'down') run.give({ type: 'restart', node: id });
    if (status === 'paused') run.give({ type: 'resume', node: id });
    // One that went on and left its inbox as it was.
    while (run.give({ type: 'take', node: id, nth: 1 }));
  }
  const soon = simulation.now + quickMs(run);
  for (const { id, deliverAt } of simulation.inFlight()) run.mend({ type: 'deliver', message: id }, deliverAt === null || deliverAt > soon);
}

export function stopClients(run: WatchedRun): void {
  for (const { id } of run.simulation.clients) run.give({ type: 'stopClient', client: id });
}

/** A message or a write that takes no longer than this needs no repair. */
function quickMs({ simulation }: WatchedRun): number {
  return simulation.setup.cluster.options.electionTimeoutMs[0] / 10;
}

/** Does every link deliver each message once? A link with settings of its own may not. */
export function isReliable({ simulation }: WatchedRun): boolean {
  const { loss, duplicate } = simulation.conditions.network;
  const last = simulation.run().commands.findLast(({ command }) => command.type === 'network')?.command;
  return loss === 0 && duplicate === 0 && (last?.type !== 'network' || last.link === null);
}

/** A message and its answer have to be quick against an election timeout, or nobody could ever lead. */
export function quicken(run: WatchedRun): void {
  const { network, disk } = run.simulation.conditions;
  const quick = quickMs(run);
  const settings = { loss: 0, duplicate: 0, latencyMs: [0, quick / 2] } as const;
  run.mend({ type: 'network', link: null, settings }, network.latencyMs[1] > quick || !isReliable(run));
  run.mend({ type: 'disk', settings: { fsyncMs: [0, quick / 2] } }, disk.fsyncMs[1] > quick || disk.mode === 'manual');
  for (const { id, slow } of run.simulation.observed) if (slow) run.give({ type: 'slow', node: id, settings: {} });
}

/**
 * Whoever is outside the configuration that is in force and committed is shut
 * down, as an operator does: one that never heard that it was removed would
 * campaign for ever, and with neither check-quorum nor pre-vote disturb the
 * others for ever (P6). Whom the newest log counts on is brought back.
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

/** Lets the repaired run go on and reports what isn't as it has to become. */
export function converge(run: WatchedRun): void {
  if (run.terms.safetyOnly === true) return;
  const { simulation } = run;
  const [, high] = simulation.setup.cluster.options.electionTimeoutMs;
  run.waitFor({ for: 'agreement' });
  // Writes that were under way take the old disk's time; only then does the bound count.
  pass(run, 400);
  if (!until(run, TIMEOUTS_TO_LEAD, () => newestLeader(run) !== null)) {
    return run.report({ kind: 'noLeader', core: null, timeouts: TIMEOUTS_TO_LEAD });
  }
  // An old leader may still have to hear of its end.
  pass(run, 4 * high);
  if (run.isForeign && !restsUnasked(run)) return;
  propose(run);
  // Code may gather commands, and put them into its log with the next heartbeat.
  if (run.isForeign) pass(run, high);
  until(run, patience(run), () => {
    const waits = newestLeader(run)?.node;
    // Without a no-op only a new command commits the old ones, in every term anew.
    if (waits && waits.commitIndex < lastIndex(waits.log) && lastTerm(waits.log) < waits.currentTerm) propose(run);
    // Code may keep a command for a while before it puts it into its log.
    return difference(run) === null && !(run.isForeign && simulation.requests.some(({ status }) => status === 'pending'));
  });
  const left = difference(run);
  if (left !== null) run.report({ kind: 'unequal', lag: left });
  if (run.finding === null) checkRequests(run);
}

/** In election timeouts. Code may go back by one entry a heartbeat and forward by one again, and a timeout has five heartbeats or more. */
function patience(run: WatchedRun): number {
  if (!run.isForeign) return TIMEOUTS_TO_AGREE;
  return 10 + Math.max(...run.simulation.observed.map(({ disk }) => lastIndex(disk.log)));
}

/** In a network without faults, nobody has a reason to campaign this often. */
const RESTLESS = { elections: 3, timeouts: 8 };

/** New commands would hide a Raft that repairs logs only when it has something new to send. Says whether all got done without one. */
function restsUnasked(run: WatchedRun): boolean {
  const latest = (): number => Math.max(...run.simulation.observed.map(({ node }) => node?.currentTerm ?? 0));
  if (!until(run, patience(run), () => behind(run) === null)) run.report({ kind: 'unequal', lag: behind(run) ?? { kind: 'leaderless' } });
  const before = latest();
  const restless = (): boolean => latest() - before >= RESTLESS.elections;
  if (until(run, RESTLESS.timeouts, restless)) run.report({ kind: 'restless', elections: latest() - before });
  return run.finding === null;
}

/** What is missing of all that can be done without a new command. Entries from earlier terms may have to wait for one. P5.4.2 */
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

/** A client's last word, to whoever leads. */
function propose(run: WatchedRun): void {
  const leader = newestLeader(run);
  if (leader !== null) run.try({ type: 'propose', to: leader.id, command: { set: ['end', 'last'] } });
}

/** Events for each node in a quarter of an election timeout: heartbeats make 20 at most, and one message after the other 60. */
const STORM = 150;

/** Lets time pass. With code, somebody looks for a storm meanwhile. */
function pass(run: WatchedRun, ms: number): void {
  const end = run.simulation.now + ms;
  if (run.isForeign) until(run, Infinity, () => run.simulation.now >= end);
  else run.to(end);
}

/** Runs until `done`, for so many of the longest election timeouts; says whether it came to that. */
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

/** The leader that no member of its own configuration has left behind. */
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

/** Code may keep its leader under any name, or not at all. */
export function follows(run: Pick<WatchedRun, 'isForeign'>, node: SeenNode | null, leader: SeenNode): boolean {
  return node?.currentTerm === leader.currentTerm && (run.isForeign || node.leaderId === leader.id);
}

/** The first thing that keeps the members from being equal, committed and durable; null when nothing does. */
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
    // Code that saves by hand need only have saved what it has promised.
    if (!run.isForeign && (disk.currentTerm !== node.currentTerm || JSON.stringify(disk.log) !== JSON.stringify(node.log))) {
      return { kind: 'unsaved', node: id };
    }
    if (node === first) continue;
    const differs = (part: NodePart): ClusterLag => ({ kind: 'differs', node: id, leader: first.id, part });
    const from = Math.max(node.log.snapshotIndex, first.log.snapshotIndex);
    if (tail(node, from) !== tail(first, from)) return differs('log');
    if (JSON.stringify(node.config) !== JSON.stringify(first.config)) return differs('members');
    // Code need not apply an empty entry, and then its sessions count entries otherwise.
    if (!run.isForeign && JSON.stringify([...node.sessions]) !== JSON.stringify([...first.sessions])) return differs('sessions');
    if (JSON.stringify([...node.dict].sort()) !== JSON.stringify([...first.dict].sort())) return differs('data');
  }
  return null;
}

/** The entries after `from`, as text. */
function tail({ log }: NonNullable<ObservedNode['node']>, from: LogIndex): string {
  return JSON.stringify(log.entries.slice(from - log.snapshotIndex).map(({ term, command }) => [term, command]));
}

// What clients were told, against the log that all nodes agree on in the end. P8

/** The value that makes a command unique in its run; null for one that has none. */
function markOf(command: Command): string | null {
  if (command === null || 'delete' in command || 'config' in command || 'read' in command) return null;
  const value = 'set' in command ? command.set[1] : 'cas' in command ? command.cas[2] : command.append[1];
  // Clients that act by themselves send theirs again.
  return value.startsWith('v') ? value : null;
}

/**
 * `ok`: the command is in the log, once, and the result is what applying the
 * log gives. `refused`: it is not in the log. Nothing is pending any more. A log
 * that was compacted has no account of what was in it, and a command of a
 * session may be in it more than once: those are left to the checkers.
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
