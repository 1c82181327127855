/**
 * Prepares the election-timeout experiment with values taken from a real cluster's imported logs, to answer "Would a shorter
 * timeout do?".
 */
import { builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import type { ExperimentSettingName } from '../../experiments/experimentSettings.ts';
import type { ModelledRaftSystem } from '../../experiments/systems.ts';
import type { LeaderChangeReport, ServerProduct, LeaderLossCause, MemberStateSpan } from '../../importers/why/leaderReport.ts';
import type { Json } from '../../trace/scenario.ts';
import { type ExperimentInput, createExperimentInput, DEFAULT_EXPERIMENT_ID, type ExperimentValueOrigin } from './experimentInput.ts';

export interface LogBasedExperimentTexts {
  /** The label under the column for the cluster's current timeout. */
  readonly timeout: string;
  /** A sentence about what these logs can't show. It comes first in the list of what the model leaves out. */
  readonly caveat: string;
}

const SYSTEMS: Partial<Record<ServerProduct, ModelledRaftSystem>> = {
  etcd: 'etcd',
  consul: 'Consul',
  vault: 'Vault',
  nomad: 'Nomad',
  tikv: 'TiKV',
};
/** A leader that was lost for one of these causes stalled for about an election timeout or longer, whatever durations the logs report. */
const STALL_CAUSES: ReadonlySet<LeaderLossCause> = new Set(['disk', 'cpu', 'stalled', 'blocked']);
/** The values used where the logs say nothing: a single data centre with healthy disks. */
const ASSUMED_VALUES = { roundTripMs: 2, writeMs: [1, 10], stallMs: 100 } as const;

/** etcd's connections time out after this much silence. */
const CONNECTION_TIMEOUT_MS = 5000;

/**
 * Returns the longest freeze of any member, unless a line reports a stall of about that length or more. Its span begins when another
 * member noticed it, so `estimatedMs` adds the time that this takes.
 */
export function longestUnreportedFreeze(report: LeaderChangeReport): { span: MemberStateSpan; estimatedMs: number } | undefined {
  return report.memberStates
    .filter(({ state, from, until }) => state === 'frozen' && until - from > (report.timing.longestStallMs ?? 0) + ASSUMED_VALUES.stallMs)
    .map((span) => ({ span, estimatedMs: estimateFreezeMs(span, report.electionTimeout.ms) }))
    .sort((a, b) => b.estimatedMs - a.estimatedMs)[0];
}

function estimateFreezeMs({ from, until, evidence }: MemberStateSpan, timeoutMs: number): number {
  const isSeenByConnection = evidence.some(({ kind, at }) => kind === 'unreachable' && at === from);
  const unnoticedMs = Math.max(2 * timeoutMs, isSeenByConnection ? CONNECTION_TIMEOUT_MS : 0);
  // The member was running when it wrote its last line.
  const silenceMs = evidence.find(({ kind }) => kind === 'silent')?.ms ?? Infinity;
  return Math.max(until - from, Math.min(until - from + unnoticedMs, silenceMs));
}

/**
 * Returns the experiment that compares election timeouts, with its input fields filled in from a report on a real cluster's logs.
 * That cluster's own timeout becomes the baseline for the comparison.
 */
export function experimentFromLogs(report: LeaderChangeReport, words: LogBasedExperimentTexts): ExperimentInput {
  const { members, electionTimeout, changes, timing, program } = report;
  const builtIn = builtInExperimentJson[DEFAULT_EXPERIMENT_ID] as {
    readonly vary: { readonly timeoutMs: number[] };
    readonly leavesOut: string[];
  };
  const timeoutMs = Math.min(120_000, Math.max(1, Math.round(electionTimeout.ms)));
  const document: Json = {
    ...builtIn,
    vary: { timeoutMs: [...new Set([...builtIn.vary.timeoutMs, timeoutMs])].sort((a, b) => a - b) },
    usual: { label: words.timeout, timeoutMs },
    // Replace the first built-in sentence: it explains what a stall is, and so does the caveat.
    leavesOut: [words.caveat, ...builtIn.leavesOut.slice(1)],
  };
  const input = createExperimentInput(document);
  // A silence that fits a network failure equally well is no evidence of a stall.
  const hasStalled = changes.some(
    ({ cause, wanted, isTie, rivals = [] }) =>
      !wanted && [cause, ...(isTie === true ? rivals : [])].every((each) => STALL_CAUSES.has(each)),
  );
  const stallMs = Math.max(longestUnreportedFreeze(report)?.estimatedMs ?? timing.longestStallMs ?? 0, hasStalled ? timeoutMs : 0);
  const logged: Partial<Record<ExperimentSettingName, number | null>> = {
    // If the logs name fewer than three members, they most likely cover only part of the cluster.
    nodes: members.length >= 3 ? members.length : null,
    roundTripMs: timing.quickestVoteMs,
    stallMs: stallMs > ASSUMED_VALUES.stallMs ? stallMs : null,
  };
  const values: Record<string, unknown> = { ...ASSUMED_VALUES };
  const origins: Partial<Record<ExperimentSettingName, ExperimentValueOrigin>> = {};
  for (const field of input.question.fields) {
    const value = logged[field.name] ?? null;
    if (value !== null && 'range' in field) values[field.name] = Math.min(field.range.high, Math.max(field.range.low, Math.ceil(value)));
    origins[field.name] = value === null ? 'assumed' : 'logs';
  }
  const system = SYSTEMS[program];
  return { ...input, values, origins, ...(system && { system }) };
}
