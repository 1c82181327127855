/**
 * Implements each kind of measurement (a measure) that an experiment can make: what is done to the cluster during one trial (a
 * single simulated run), and which time is measured. Measures act only through commands, so every trial can be replayed like any
 * other run.
 */
import { assertDefined } from '../base/assert.ts';
import { nextIntBelow } from '../base/prng.ts';
import type { NodeId } from '../raft/types.ts';
import { type AutoClientSettings, defaultAutoClientSettings } from '../trace/client.ts';
import type { LinkEnd } from '../trace/command.ts';
import type { RequestRecord } from '../trace/event.ts';
import type { ExperimentMetricName } from './experimentDefinition.ts';
import type { MillisecondRange } from './experimentSettings.ts';
import type { ElectionHistory, TrialCluster } from './trialCluster.ts';

/** Explains the time that one run of an experiment measured, as data from which the page builds a sentence. */
export type TrialDurationExplanation =
  /** Only `up` of the `nodes` are up, which is not a majority. */
  | { readonly kind: 'noMajority'; readonly up: number; readonly nodes: number }
  | { readonly kind: 'failover'; readonly elections: ElectionHistory }
  /**
   * The leader `node` was frozen for `stallMs`. `steppedDown` is true if CheckQuorum then made it step down, before any election
   * deposed it.
   */
  | {
      readonly kind: 'stall';
      readonly node: NodeId;
      readonly stallMs: number;
      readonly steppedDown: boolean;
      readonly elections: ElectionHistory;
    }
  /**
   * `last` is the node whose copy completed the majority, or null if the write was never committed. `stalledMs` is how long the
   * leader itself was frozen during the write.
   */
  | {
      readonly kind: 'write';
      readonly leader: NodeId;
      readonly last: NodeId | null;
      readonly lastIsSlow: boolean;
      readonly stalledMs: number;
      readonly elections: ElectionHistory;
    }
  /**
   * Counts how often the leader was stopped and how often it handed over first. `disturbedBy` lists the nodes that deposed a
   * leader when they came back.
   */
  | { readonly kind: 'rollingRestart'; readonly stopped: number; readonly handedOver: number; readonly disturbedBy: readonly NodeId[] }
  /**
   * `missed` counts the acknowledged writes that the read didn't see. `cutOffMs` is how long the node had been cut off, or null
   * if it wasn't.
   */
  | { readonly kind: 'read'; readonly node: NodeId; readonly missed: number; readonly cutOffMs: number | null }
  /** The cluster never had a leader, or lost it for good, although no fault was injected. */
  | { readonly kind: 'neverLed' }
  /** The trial exceeded its limit of events. */
  | { readonly kind: 'tooLong' };

/** The raw outcome of one trial (a single simulated run of an experiment), as the function that measures it returns it. */
export interface TrialMeasurement {
  /** The intervals of virtual time whose lengths add up to the measured time. */
  readonly spans: readonly MillisecondRange[];
  /** False if the awaited leader, commit or reply never came. The spans then only say how long the trial waited. */
  readonly ended: boolean;
  readonly reason: TrialDurationExplanation;
  /** The number of terms that began during the measurement. */
  readonly elections: number;
  /**
   * An extra count, and the time in ms over which it was taken: elections before the stall (`stall`), writes of all clients
   * (`write`), or one answered read (`read`).
   */
  readonly tally?: readonly [count: number, ms: number];
}

/**
 * For each metric that an experiment can measure, the function that drives the cluster through one run (a trial) and takes the
 * measurement.
 */
export const trialMeasurersByMetric: Readonly<Record<ExperimentMetricName, (trial: TrialCluster) => TrialMeasurement>> = {
  failover,
  stall,
  write,
  rollingRestart,
  read,
};

const NO_LEADER_MEASUREMENT: TrialMeasurement = { spans: [], ended: false, reason: { kind: 'neverLed' }, elections: 0 };

/**
 * Measures the time without a leader after the leader crashes, at a random moment between two heartbeats, together with
 * `failing − 1` other nodes (paper §9.3, dissertation §9.4).
 */
function failover(trial: TrialCluster): TrialMeasurement {
  const { settings, timing, ids, simulation } = trial;
  const logsDiffer = settings.logs === 'different';
  if (settings.begin === 'crash' || logsDiffer) trial.startWithLeader(logsDiffer ? () => staggerLogs(trial) : undefined);
  else trial.applySlowness();
  if (settings.begin === 'crash' && settings.timers === 'hashicorp' && !logsDiffer) {
    // Free-running timers all start at time 0. Let them drift apart for a few rounds, as they have in a long-running cluster.
    trial.runFor(trial.randomMs([1.5 * timing.timeout[0], 3 * timing.timeout[0]]));
    if (trial.leader()?.id !== 'S1') return NO_LEADER_MEASUREMENT;
  }
  if (settings.begin === 'crash') trial.runFor(timing.heartbeatMs + trial.randomMs([0, timing.heartbeatMs - 0.001]));
  const down = ids.slice(0, settings.failing);
  for (const node of down) trial.apply({ type: 'crash', node });
  if (logsDiffer) trial.apply({ type: 'heal', links: null });
  // If no node is to fail, the leader was only needed to fill the logs. Restart it so that it loses its leadership.
  if (logsDiffer && down.length === 0) for (const type of ['crash', 'restart'] as const) trial.apply({ type, node: 'S1' });
  const from = trial.now;
  const before = trial.term;
  const up = simulation.observed.slice(down.length);
  if (2 * up.length <= ids.length) {
    trial.runFor(3 * timing.timeout[1]);
    return { spans: [[from, trial.now]], ended: false, reason: { kind: 'noMajority', up: up.length, nodes: ids.length }, elections: 0 };
  }
  const electionHistory = trial.watchElections();
  const ended = trial.waitUntil(() => {
    const leader = trial.leader()?.node;
    if (!leader || settings.until === 'elected') return Boolean(leader);
    if (settings.until === 'committed') return leader.commitIndex === leader.log.entries.length;
    return up.every(({ node }) => node?.leaderId === leader.id && node.currentTerm === leader.currentTerm);
  });
  return { spans: [[from, trial.now]], ended, reason: { kind: 'failover', elections: electionHistory() }, elections: trial.term - before };
}

/**
 * Gives each node one log entry fewer than the node before it. Replies to the leader are then cut off, so that it can't repair
 * the logs.
 */
function staggerLogs(trial: TrialCluster): void {
  const followers = trial.ids.slice(1);
  for (const to of followers.toReversed()) {
    trial.apply({ type: 'cut', links: [{ from: 'S1', to }] });
    trial.apply({ type: 'propose', to: 'S1', command: null });
    trial.runFor(0);
  }
  trial.apply({ type: 'heal', links: null });
  trial.apply({ type: 'cut', links: linksTo(trial, 'S1') });
}

function linksTo({ ids }: TrialCluster, to: NodeId): LinkEnd[] {
  return ids.filter((from) => from !== to).map((from) => ({ from, to }));
}

/** Returns settings for a client with almost no latency to any node, so that only the cluster's own time is measured. */
function clientSettingsFor({ timing }: TrialCluster, thinkMs: MillisecondRange): AutoClientSettings {
  const { roundTrip, write, timeout } = timing;
  const timeoutMs = Math.max(timeout[0], 4 * (roundTrip[1] + write[1]));
  return { ...defaultAutoClientSettings, does: 'set', key: 'x', thinkMs, latencyMs: [0.01, 0.01], timeoutMs };
}

/** The number of election timeouts for which the cluster is observed before its leader stalls. */
const QUIET_TIMEOUTS = 5;

/** Measures the time without a working leader when the cluster takes writes for a while and its leader then freezes once. */
function stall(trial: TrialCluster): TrialMeasurement {
  const { settings, timing } = trial;
  trial.startWithLeader();
  // More than one write per heartbeat interval would cost events without changing the result.
  const everyMs = Math.max(settings.writeEveryMs, timing.heartbeatMs);
  trial.apply({ type: 'startClient', client: 'c1', settings: clientSettingsFor(trial, [everyMs, 3 * everyMs]) });
  trial.runFor(QUIET_TIMEOUTS * timing.timeout[0] + trial.randomMs([0, timing.heartbeatMs]));
  const tally = [trial.term - 1, trial.now] as const;
  trial.apply({ type: 'stopClient', client: 'c1' });
  const node = awaitLeader(trial);
  if (node === null) return { ...NO_LEADER_MEASUREMENT, tally };
  const before = trial.term;
  const stallMs = trial.randomMs(timing.stall);
  const [gaps, electionHistory] = [trial.watchLeaderlessSpans(), trial.watchElections()];
  let steppedDown = false;
  trial.simulation.onEvent((event, observed) => {
    const stalledNode = event.node === node ? observed.find(({ id }) => id === node)?.node : null;
    if (stalledNode?.role === 'follower' && stalledNode.currentTerm === before) steppedDown = true;
  });
  trial.apply({ type: 'pause', node });
  // If the leader is replaced during the stall, there is no need to resume it: it would come back as a follower and change nothing.
  const replaced = trial.waitUntil(() => trial.leader() !== null, stallMs);
  if (!replaced) {
    trial.apply({ type: 'resume', node });
    // Wait for any vote request that is still on its way to the resumed node.
    trial.runFor(timing.roundTrip[1] + 2 * timing.write[1]);
  }
  const ended = awaitLeader(trial) !== null;
  return {
    spans: gaps(),
    ended,
    reason: { kind: 'stall', node, stallMs, steppedDown, elections: electionHistory() },
    elections: trial.term - before,
    tally,
  };
}

function awaitLeader(trial: TrialCluster): NodeId | null {
  trial.waitUntil(() => trial.leader() !== null);
  return trial.leader()?.id ?? null;
}

/** Waits up to `ms` for the most recent request to finish, and returns its record. */
function awaitLastRequest(trial: TrialCluster, ms?: number): RequestRecord {
  const { requests } = trial.simulation;
  const at = requests.length - 1;
  trial.waitUntil(() => requests[at]?.status !== 'pending', ms);
  return assertDefined(requests[at], 'the request');
}

/**
 * Measures the time to commit one write that reaches the leader at a random moment. Meanwhile, `clients` other clients each send
 * a new write as soon as their last one gets a reply.
 */
function write(trial: TrialCluster): TrialMeasurement {
  const { settings, simulation } = trial;
  trial.startWithLeader();
  if (settings.slowNodes > 0) trial.runFor(trial.randomMs([settings.slowMs, 3 * settings.slowMs]));
  const tally = settings.clients > 0 ? loadWithClients(trial) : undefined;
  const [from, before, electionHistory] = [trial.now, trial.term, trial.watchElections()];
  let leader: NodeId | null = null;
  let request = 0;
  let last: NodeId | null = null;
  let stalledMs = 0;
  let lookedAt = from;
  let isStalled = false;
  simulation.onEvent(({ time, node, message, replies }, observed) => {
    if (isStalled) stalledMs += time - lookedAt;
    lookedAt = time;
    isStalled = observed.some(({ id, status }) => id === leader && status === 'paused');
    if (replies.some((reply) => reply.request === request && reply.status === 'ok')) last = message?.message.from ?? node;
  });
  let ended = false;
  while (!ended && trial.now - from < trial.maxWaitMs) {
    const next = awaitLeader(trial);
    if (next === null) break;
    leader = next;
    request = simulation.requests.length + 1;
    trial.apply({ type: 'propose', to: leader, command: { set: ['y', 'measured'] } });
    ended = awaitLastRequest(trial).status === 'ok';
  }
  if (leader === null) return NO_LEADER_MEASUREMENT;
  const lastIsSlow = trial.slowIds.some((id) => id === last);
  const reason = { kind: 'write', leader, last, lastIsSlow, stalledMs, elections: electionHistory() } as const;
  return { spans: [[from, trial.now]], ended, reason, elections: trial.term - before, ...(tally && { tally }) };
}

/** Starts the clients, lets each find the leader, and times two rounds of their writes. */
function loadWithClients(trial: TrialCluster): readonly [count: number, ms: number] {
  const { clients } = trial.settings;
  let done = 0;
  trial.simulation.onEvent(({ client }) => {
    if (client?.reply?.status === 'ok') done += 1;
  });
  const settings = { ...clientSettingsFor(trial, [0, 0]), timeoutMs: trial.maxWaitMs / 10 };
  for (let number = 1; number <= clients; number += 1) trial.apply({ type: 'startClient', client: `c${number}`, settings });
  trial.waitUntil(() => done >= 2 * clients);
  const [since, before] = [trial.now, done];
  trial.waitUntil(() => done >= 4 * clients);
  const tally = [done - before, trial.now - since] as const;
  trial.runFor(trial.randomMs([0, tally[1] / 2]));
  return tally;
}

/**
 * Measures the time without a leader while the nodes are stopped and restarted one by one. Each node is stopped once the previous
 * one has rejoined and caught up with the leader.
 */
function rollingRestart(trial: TrialCluster): TrialMeasurement {
  const { settings, timing, ids, simulation } = trial;
  trial.startWithLeader();
  const gaps = trial.watchLeaderlessSpans();
  const first = nextIntBelow(trial.prng, ids.length);
  const order = [...ids.slice(first), ...ids.slice(0, first)];
  const reason = { kind: 'rollingRestart' as const, stopped: 0, handedOver: 0, disturbedBy: [] as NodeId[] };
  const isSettled = (): boolean => {
    const leader = trial.leader()?.node;
    return (
      Boolean(leader) &&
      simulation.observed.every(({ node }) => node?.leaderId === leader?.id && node?.commitIndex === leader?.log.entries.length)
    );
  };
  let ended = true;
  for (const [at, node] of order.entries()) {
    trial.runFor(trial.randomMs([timing.heartbeatMs, 2 * timing.heartbeatMs]));
    if (settings.handOver && trial.leader()?.id === node) {
      // Hand over to the node that was restarted last, so that it won't have to hand over again.
      trial.apply({ type: 'transfer', from: node, to: assertDefined(order.at(at - 1), 'another node') });
      // On a slow network the request can time out although the successor takes over.
      if (awaitLastRequest(trial).status === 'ok' || trial.leader()?.id !== node) reason.handedOver += 1;
    }
    if (trial.leader()?.id === node) reason.stopped += 1;
    trial.apply({ type: 'crash', node });
    trial.runFor(settings.downMs);
    const ledTerm = trial.leader()?.node?.currentTerm;
    if (settings.unreachableMs > 0) trial.apply({ type: 'cut', links: linksTo(trial, node) });
    trial.apply({ type: 'restart', node });
    trial.runFor(settings.unreachableMs);
    if (settings.unreachableMs > 0) trial.apply({ type: 'heal', links: null });
    ended = trial.waitUntil(isSettled);
    if (ledTerm !== undefined && trial.term > ledTerm) reason.disturbedBy.push(node);
    if (!ended) break;
  }
  return { spans: gaps(), ended, reason, elections: trial.term - 1 };
}

/**
 * Measures how stale one read is that arrives at a random moment while a client keeps writing. If `cutOffMs` is set, the node has
 * been cut off by then in about half of the trials. The staleness is the time since the first write that the read missed was
 * acknowledged.
 */
function read(trial: TrialCluster): TrialMeasurement {
  const { settings, timing, simulation } = trial;
  const { writeEveryMs, cutOffMs, clockPercent } = settings;
  trial.startWithLeader();
  const node = settings.readAt === 'leader' ? 'S1' : 'S2';
  if (clockPercent !== 100) trial.apply({ type: 'clockRate', node, rate: clockPercent / 100 });
  trial.apply({ type: 'startClient', client: 'c1', settings: clientSettingsFor(trial, [writeEveryMs / 2, 1.5 * writeEveryMs]) });
  if (!trial.waitUntil(() => simulation.operations.length > 2)) return NO_LEADER_MEASUREMENT;
  trial.runFor(trial.randomMs([0, 2 * (writeEveryMs + timing.heartbeatMs)]));
  const cutFor = cutOffMs > 0 && nextIntBelow(trial.prng, 2) === 0 ? trial.randomMs([0, cutOffMs]) : null;
  if (cutFor !== null) {
    trial.apply({ type: 'partition', groups: [trial.ids.filter((id) => id !== node), [node]] });
    trial.runFor(cutFor);
  }
  const readStartedAt = trial.now;
  const acknowledged = simulation.operations.filter(({ outcome }) => outcome === 'ok');
  trial.apply({ type: 'read', to: node, key: 'x', mode: settings.read });
  const { status, result } = awaitLastRequest(trial, 2 * timing.timeout[1] + 4 * (timing.roundTrip[1] + timing.write[1]));
  const seen = typeof result === 'string' ? Number(result.split('.')[1]) : 0;
  const missed = status === 'ok' ? acknowledged.filter(({ number }) => number > seen) : [];
  const reason = { kind: 'read', node, missed: missed.length, cutOffMs: cutFor } as const;
  const elections = trial.term - 1;
  if (status !== 'ok') return { spans: [[readStartedAt, trial.now]], ended: false, reason, elections };
  return {
    spans: [[missed[0]?.endedAt ?? readStartedAt, readStartedAt]],
    ended: true,
    reason,
    elections,
    tally: [1, trial.now - readStartedAt],
  };
}
