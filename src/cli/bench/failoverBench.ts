/** Compares the failover time that the simulation predicts with that of real systems. See docs/reference/verification.md. */
import { summarizeTrials } from '../../experiments/experimentResult.ts';
import { runTrials, planExperiment } from '../../experiments/trials.ts';
import { builtInExperiment } from '../../experiments/builtInExperiments.ts';
import type { ModelledSystem } from '../../experiments/systems.ts';
import { assertDefined } from '../../base/assert.ts';
import { type BenchRow, count, median, ratio } from './benchTable.ts';
import { hasEtcd } from './etcdCluster.ts';
import { hasGoLibrary } from './goProgram.ts';
import { etcdFailovers, hashicorpFailovers } from './realFailover.ts';

interface Comparison {
  readonly system: ModelledSystem;
  readonly nodes: number;
  readonly preVote: boolean;
  /** Null: the system isn't installed. */
  readonly measure: (() => Promise<number[]>) | null;
}

const ETCD_TRIALS = 150;
const HASHICORP_TRIALS = 300;

/** Median and 95th percentile of the model, with a timeout of 1 s on one machine. */
function predicted({ system, nodes, preVote }: Comparison): readonly [number, number] {
  const whole = assertDefined(builtInExperiment('election-timeout'), 'the question');
  const question = { ...whole, given: { ...whole.given, preVote }, times: 2000 };
  const all = planExperiment(question, { nodes, roundTripMs: 0.5, writeMs: system === 'etcd' ? [1, 10] : 0, stallMs: 0 }, system);
  const plan = { ...all, columns: all.columns.filter(({ settings }) => settings.timeoutMs === 1000) };
  const { half, p95 } = assertDefined(summarizeTrials(plan, [...runTrials(plan)]).columns[0], 'the column of 1 s');
  return [half ?? NaN, p95 ?? NaN];
}

export async function failoverRows(): Promise<BenchRow[]> {
  const comparisons: Comparison[] = [
    ...[true, false].map((preVote) => ({
      system: 'etcd' as const,
      nodes: 3,
      preVote,
      measure: hasEtcd() ? () => etcdFailovers(preVote, ETCD_TRIALS) : null,
    })),
    // Debian's version has no PreVote.
    ...[3, 5].map((nodes) => ({
      system: 'hashicorp/raft' as const,
      nodes,
      preVote: false,
      measure: hasGoLibrary('github.com/hashicorp/raft') ? () => hashicorpFailovers(nodes, HASHICORP_TRIALS) : null,
    })),
  ];
  // One after the other, so that a failure of one leaves no processes of another behind.
  const measured: (number[] | undefined)[] = [];
  for (const { measure } of comparisons) measured.push(await measure?.());
  return comparisons.map((comparison, i) => {
    const { system, nodes, preVote } = comparison;
    const [half, p95] = predicted(comparison);
    const real = measured[i]?.toSorted((a, b) => a - b);
    return {
      what: `failover with a timeout of 1 s: ${system}, ${nodes} nodes, PreVote ${preVote ? 'on' : 'off'}`,
      figure: `predicted ${count(half)} ms median, ${count(p95)} ms at the 95th percentile`,
      against:
        real === undefined
          ? `${system} is not installed here`
          : `${count(median(real))} ms and ${count(real[Math.ceil(0.95 * real.length) - 1] ?? NaN)} ms in ${real.length} kills: ${ratio(half / median(real))}`,
    };
  });
}
