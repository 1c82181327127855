// Builds the table of metrics for a side-by-side comparison of two clusters, and finds the settings in which they differ.

import type { NodeId, Term } from '../../raft/types.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { Frame } from '../contract/frame.ts';
import { highestCommittedIndex, highestTerm, isLeaderBlocked, currentLeaders, displayedClusterTerm } from './clusterFacts.ts';
import { differingClusterOptions, type ClusterOptionDescriptor } from './optionTable.ts';
import { bugsOfNodes } from '../../trace/nodeOverrides.ts';

/** Identifies a row of the comparison table. The ids are listed in table order. */
export type ComparisonMetricId =
  | 'term'
  | 'leader'
  | 'elections'
  | 'leaders'
  | 'leaderless'
  | 'messages'
  | 'refusals'
  | 'rollbacks'
  | 'refusedWrites'
  | 'committed';

export type ComparisonMetricValue =
  | { readonly kind: 'count'; readonly count: number }
  /** A duration in whole virtual ms. */
  | { readonly kind: 'ms'; readonly ms: number }
  | { readonly kind: 'term'; readonly term: Term }
  /** `hindered` means that the leader cannot commit. There are several leaders only if Election Safety is violated. */
  | { readonly kind: 'leader'; readonly leaders: readonly NodeId[]; readonly term: Term; readonly hindered: boolean }
  | { readonly kind: 'nobody' };

export interface ComparedMetric {
  readonly id: ComparisonMetricId;
  readonly a: ComparisonMetricValue;
  readonly b: ComparisonMetricValue;
  readonly differs: boolean;
}

const count = (value: number): ComparisonMetricValue => ({ kind: 'count', count: value });

const metricReaders: Readonly<Record<ComparisonMetricId, (frame: Frame) => ComparisonMetricValue>> = {
  term: (frame) => ({ kind: 'term', term: highestTerm(frame) }),
  leader: (frame) => {
    const leaders = currentLeaders(frame).map(({ id }) => id);
    return leaders.length === 0
      ? { kind: 'nobody' }
      : { kind: 'leader', leaders, term: displayedClusterTerm(frame), hindered: isLeaderBlocked(frame) };
  },
  elections: ({ metrics: { elections } }) => count(elections),
  leaders: ({ metrics: { leaders } }) => count(leaders),
  leaderless: ({ metrics: { leaderlessMs } }) => ({ kind: 'ms', ms: Math.round(leaderlessMs) }),
  messages: ({ metrics: { messages } }) => count(messages),
  refusals: ({ metrics: { refusals } }) => count(refusals),
  rollbacks: ({ metrics: { rollbacks } }) => count(rollbacks),
  refusedWrites: ({ metrics: { refusedWrites } }) => count(refusedWrites),
  committed: (frame) => count(highestCommittedIndex(frame)),
};

const ids = Object.keys(metricReaders) as ComparisonMetricId[];

/**
 * Serialises one cluster's metrics into a string that changes exactly when they do, so that the table that compares two clusters
 * is re-rendered only then.
 */
export function metricsCacheKey(frame: Frame): string {
  return JSON.stringify(ids.map((id) => metricReaders[id](frame)));
}

/**
 * Returns the rows of the comparison table: every metric for both clusters, and whether the values differ. A manual run
 * has no row for a duration, because its clock doesn't advance by itself.
 */
export function compareMetrics(a: Frame, b: Frame): ComparedMetric[] {
  const shown = ids.filter((id) => id !== 'leaderless' || a.network.mode === 'timed');
  return shown.map((id) => {
    const [left, right] = [metricReaders[id](a), metricReaders[id](b)];
    return { id, a: left, b: right, differs: comparableValue(left) !== comparableValue(right) };
  });
}

/** The metrics in order of how much a difference says about a setting. The leader is left out, because each stage names it. */
const BY_SIGNIFICANCE: readonly ComparisonMetricId[] = [
  'leaders',
  'term',
  'rollbacks',
  'refusedWrites',
  'committed',
  'leaderless',
  'elections',
  'refusals',
  'messages',
];

/**
 * Picks up to `limit` metrics that differ between the clusters, the most significant first. A metric with the same two values as
 * an earlier one is left out, because it usually counts the same events. No other metric counts refused writes.
 */
export function pickKeyMetrics(metrics: readonly ComparedMetric[], limit: number): ComparedMetric[] {
  const differing = BY_SIGNIFICANCE.flatMap((id) => metrics.filter((metric) => metric.id === id && metric.differs));
  const values = differing.map(({ id, a, b }) => (id === 'refusedWrites' ? id : `${comparableValue(a)} ${comparableValue(b)}`));
  return differing.filter((_, i) => values.indexOf(values[i] ?? '') === i).slice(0, limit);
}

/**
 * Reduces a metric to the value that decides whether two clusters differ. Leaders are compared by id and ability to commit,
 * ignoring the term.
 */
function comparableValue(value: ComparisonMetricValue): number | string | null {
  switch (value.kind) {
    case 'count':
      return value.count;
    case 'ms':
      return value.ms;
    case 'term':
      return value.term;
    case 'leader':
      return `${value.leaders.join()} ${value.hindered}`;
    case 'nobody':
      return null;
  }
}

// The settings in which the two clusters of a comparison differ.

export interface SetupDifferences {
  readonly options: readonly ClusterOptionDescriptor[];
  /** True if they have different bugs switched on. */
  readonly bugs: boolean;
  /** True if they run user code on different sets of nodes. */
  readonly code: boolean;
}

export function diffSetups(a: RunSetup, b: RunSetup): SetupDifferences {
  return {
    options: differingClusterOptions(a.cluster.options, b.cluster.options),
    bugs: bugsOfNodes(a.cluster, a.cluster.nodes).join() !== bugsOfNodes(b.cluster, b.cluster.nodes).join(),
    code: a.cluster.code?.nodes?.join() !== b.cluster.code?.nodes?.join(),
  };
}
