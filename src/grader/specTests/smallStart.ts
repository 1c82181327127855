/** The prepared cluster that a spec test begins with. */
import type { Entry, NodeId, RaftOptions, Term } from '../../raft/types.ts';
import { defaultDisk, defaultNetwork, freshCluster, type RunSetup } from '../../trace/run.ts';
import { LIST } from '../judgedRun.ts';

/** How the nodes stand when a test begins. */
export interface SmallStart {
  /** Left out: as many as there are logs, and at least three. */
  readonly size?: number;
  /** The terms of each node's entries, S1's first. */
  readonly logs?: readonly (readonly Term[])[];
  /** Left out: the latest in any log. */
  readonly term?: Term;
  readonly terms?: Readonly<Record<string, Term>>;
  readonly votes?: Readonly<Record<string, NodeId>>;
  readonly options?: Partial<RaftOptions>;
}

export const LATENCY_MS = 10;

/** The command of a prepared entry: a letter for its index, then its term. */
function preparedCommand(index: number, term: Term): string {
  return `${String.fromCharCode(97 + ((index - 1) % 26)).repeat(Math.ceil(index / 26))}${term}`;
}

export function commandsOf(terms: readonly Term[]): string[] {
  return terms.map((term, i) => preparedCommand(i + 1, term));
}

export function setupOf({ logs = [], size = Math.max(3, logs.length), term, terms = {}, votes = {}, options }: SmallStart): RunSetup {
  // Timers run out when the test says so.
  const cluster = freshCluster(size, { electionTimeoutMs: [20_000, 40_000], heartbeatMs: 10_000, noOpOnElection: false, ...options });
  const entry = (its: Term, i: number): Entry => ({ index: i + 1, term: its, command: { append: [LIST, preparedCommand(i + 1, its)] } });
  const common = term ?? Math.max(0, ...logs.flat());
  const nodes = cluster.nodes.map((node, i) => ({
    ...node,
    term: terms[node.id] ?? common,
    votedFor: votes[node.id] ?? null,
    log: (logs[i] ?? []).map(entry),
  }));
  return {
    seed: 1,
    cluster: { ...cluster, nodes },
    network: { ...defaultNetwork, latencyMs: [LATENCY_MS, LATENCY_MS] },
    disk: defaultDisk,
  };
}
