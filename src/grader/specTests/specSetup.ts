/** Builds the cluster that a test against Raft's specification starts with, from a short description of each node's log, term and vote. */
import type { Entry, NodeId, RaftOptions, Term } from '../../raft/types.ts';
import { defaultDiskSettings, defaultNetworkSettings, defaultRaftOptions, emptyClusterSetup, type RunSetup } from '../../trace/run.ts';
import { TEST_APPEND_KEY } from '../testRun.ts';

/** The initial state of the nodes in a spec test (a short test of a learner's Raft against one statement of the specification). */
export interface SpecTestSetup {
  /** The number of nodes. Defaults to the number of logs, and at least three. */
  readonly size?: number;
  /** Each node's log as the terms of its entries, starting with S1. */
  readonly logs?: readonly (readonly Term[])[];
  /** A node whose log grows by the cluster's padding, so that it stays longer than the leader's. */
  readonly paddedLog?: NodeId;
  /** The current term of all nodes, unless `terms` overrides it. Defaults to the highest term in any log. */
  readonly term?: Term;
  readonly terms?: Readonly<Record<string, Term>>;
  readonly votes?: Readonly<Record<string, NodeId>>;
  readonly options?: Partial<RaftOptions>;
}

/** The fixed network latency in the tests of user code against the Raft specification. */
export const SPEC_TEST_LATENCY_MS = 10;

/** Returns the command of a prepared entry: a letter for its index and then its term, such as `b2`. */
function preparedCommand(index: number, term: Term): string {
  return `${String.fromCharCode(97 + ((index - 1) % 26)).repeat(Math.ceil(index / 26))}${term}`;
}

/** Returns the commands in a log that a test pre-fills with entries of these terms. For example, `[1, 2]` gives `['a1', 'b2']`. */
export function commandsForLogTerms(terms: readonly Term[]): string[] {
  return terms.map((term, i) => preparedCommand(i + 1, term));
}

/** Expands a grader test's short description of its cluster into the full starting configuration of a run. */
export function buildSpecRunSetup(
  { logs = [], size = Math.max(3, logs.length), term, terms = {}, votes = {}, options, paddedLog }: SpecTestSetup,
  padding: number,
): RunSetup {
  // The timeouts are so long that timers fire only when the test triggers them.
  const cluster = emptyClusterSetup(size, { electionTimeoutMs: [20_000, 40_000], heartbeatMs: 10_000, noOpOnElection: false, ...options });
  const entry = (entryTerm: Term, i: number): Entry => ({
    index: i + 1,
    term: entryTerm,
    command: { append: [TEST_APPEND_KEY, preparedCommand(i + 1, entryTerm)] },
  });
  const common = term ?? Math.max(0, ...logs.flat());
  const padded = (log: readonly Term[]): Term[] => [...log, ...Array.from({ length: padding }, () => log.at(-1) ?? common)];
  const nodes = cluster.nodes.map((node, i) => ({
    ...node,
    term: terms[node.id] ?? common,
    votedFor: votes[node.id] ?? null,
    log: (node.id === paddedLog ? padded(logs[i] ?? []) : (logs[i] ?? [])).map(entry),
  }));
  return {
    seed: 1,
    cluster: { ...cluster, nodes },
    network: { ...defaultNetworkSettings, latencyMs: [SPEC_TEST_LATENCY_MS, SPEC_TEST_LATENCY_MS] },
    disk: defaultDiskSettings,
  };
}

/**
 * Returns a copy of a test's run configuration whose heartbeat interval and election timeout are shortened as far as possible
 * towards the defaults, but stay long enough that no timer fires before virtual time `now`.
 */
export function withShorterTimers<R extends RunSetup>(run: R, now: number): R {
  const heartbeatMs = Math.max(defaultRaftOptions.heartbeatMs, now + SPEC_TEST_LATENCY_MS);
  if (heartbeatMs >= run.cluster.options.heartbeatMs) return run;
  const low = Math.max(defaultRaftOptions.electionTimeoutMs[0], heartbeatMs + defaultRaftOptions.heartbeatMs);
  const options = { ...run.cluster.options, heartbeatMs, electionTimeoutMs: [low, 2 * low] as const };
  return { ...run, cluster: { ...run.cluster, options } };
}

/**
 * The node whose behaviour the tests of a learner's Raft examine. In a cluster that also has built-in nodes, it is the only one
 * that runs user code.
 */
export const TESTED_NODE = 'S2';

/** The initial state of the cluster in one case of a test against Raft's specification. */
export interface SpecClusterOptions {
  readonly setup: SpecTestSetup;
  /**
   * Marks a special kind of case:
   * - `amongOurs`: it runs among built-in nodes, because it needs a leader to do something that the user's leader might never do.
   * - `remark`: failing it deviates from the paper but is harmless, so it gives only a remark.
   * - `whole`: it tests all nodes, whereas other cases test S2.
   */
  readonly is?: 'amongOurs' | 'remark' | 'whole';
}
