/** Compares the failover time that the simulation predicts with that of real systems. See docs/reference/verification.md. */
import { summarizeTrials } from '../../experiments/experimentResult.ts';
import { runTrials, planExperiment } from '../../experiments/trials.ts';
import { builtInExperiment } from '../../experiments/builtInExperiments.ts';
import type { ModelledRaftSystem } from '../../experiments/systems.ts';
import { assertDefined } from '../../base/assert.ts';
import { type BenchRow, formatRoundedCount, median, formatRatio } from './benchTable.ts';
import { isEtcdInstalled } from './etcdCluster.ts';
import { hasGoLibrary } from './goProgram.ts';
import { measureEtcdFailovers, measureHashicorpFailovers } from './realFailover.ts';

interface Comparison {
  readonly system: ModelledRaftSystem;
  readonly nodes: number;
  readonly preVote: boolean;
  /** Measures failover times of the real system, in ms. Null if it isn't installed. */
  readonly measure: (() => Promise<number[]>) | null;
}

const ETCD_TRIALS = 150;
const HASHICORP_TRIALS = 300;

/** Returns the simulated median and 95th percentile in ms, for a cluster on one machine with an election timeout of 1 s. */
function predictFailover({ system, nodes, preVote }: Comparison): readonly [number, number] {
  const builtIn = assertDefined(builtInExperiment('election-timeout'), 'the experiment');
  const experiment = { ...builtIn, given: { ...builtIn.given, preVote }, times: 2000 };
  const all = planExperiment(experiment, { nodes, roundTripMs: 0.5, writeMs: system === 'etcd' ? [1, 10] : 0, stallMs: 0 }, system);
  const plan = { ...all, columns: all.columns.filter(({ settings }) => settings.timeoutMs === 1000) };
  const { half, p95 } = assertDefined(summarizeTrials(plan, [...runTrials(plan)]).columns[0], 'the column of 1 s');
  return [half ?? NaN, p95 ?? NaN];
}

export async function benchmarkFailoverTimes(): Promise<BenchRow[]> {
  const comparisons: Comparison[] = [
    ...[true, false].map((preVote) => ({
      system: 'etcd' as const,
      nodes: 3,
      preVote,
      measure: isEtcdInstalled() ? () => measureEtcdFailovers(preVote, ETCD_TRIALS) : null,
    })),
    // Debian's version of hashicorp/raft has no PreVote.
    ...[3, 5].map((nodes) => ({
      system: 'hashicorp/raft' as const,
      nodes,
      preVote: false,
      measure: hasGoLibrary('github.com/hashicorp/raft') ? () => measureHashicorpFailovers(nodes, HASHICORP_TRIALS) : null,
    })),
  ];
  // Measure sequentially, so that a failure in one measurement leaves no processes of another behind.
  const measured: (number[] | undefined)[] = [];
  for (const { measure } of comparisons) measured.push(await measure?.());
  return comparisons.map((comparison, i) => {
    const { system, nodes, preVote } = comparison;
    const [half, p95] = predictFailover(comparison);
    const real = measured[i]?.toSorted((a, b) => a - b);
    return {
      label: `failover with a timeout of 1 s: ${system}, ${nodes} nodes, PreVote ${preVote ? 'on' : 'off'}`,
      result: `predicted ${formatRoundedCount(half)} ms median, ${formatRoundedCount(p95)} ms at the 95th percentile`,
      baseline:
        real === undefined
          ? `${system} is not installed here`
          : `${formatRoundedCount(median(real))} ms and ${formatRoundedCount(real[Math.ceil(0.95 * real.length) - 1] ?? NaN)} ms in ${real.length} kills: ${formatRatio(half / median(real))}`,
    };
  });
}
