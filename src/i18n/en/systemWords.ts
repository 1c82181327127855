/**
 * Defines what experiments say about real systems such as etcd and Consul: their timeout limits, what their models leave out, and
 * the warnings that accompany an exported configuration.
 */
import type { ExperimentPlan } from '../../experiments/trials.ts';
import { recommendsElectionTimeout } from '../../experiments/experimentDefinition.ts';
import { type ExperimentSettings, maxToleratedStallMs, resolveClusterTiming } from '../../experiments/experimentSettings.ts';
import type { AdvisedTimeoutConfigSnippet } from '../../experiments/systemConfig.ts';
import {
  type ModelledRaftSystem,
  usesTimeoutMultiplier,
  configuredRoundTripMs,
  etcdHeartbeatMs,
  realSystemProfiles,
  type MinAdvisedTimeout,
} from '../../experiments/systems.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { formatMeasuredTime } from './trialReasons.ts';

const ms = (count: number): string => `${formatWithCommas(count)} ms`;

/** Cites the source of the minimum recommended timeout, as a clause: `etcd’s tuning guide asks for at least ten round trips, 1,300 ms`. */
export function describeMinElectionTimeout(system: ModelledRaftSystem | null, minimum: MinAdvisedTimeout): string {
  if (minimum.by === 'paper') return `the Raft paper recommends at least ${ms(minimum.ms)}`;
  const who = system === 'etcd' ? 'etcd’s tuning guide asks' : 'the Raft paper and etcd’s tuning guide ask';
  return `${who} for ${system === 'etcd' ? 'at least' : 'a margin of'} ten round trips, ${ms(minimum.ms)}`;
}

/** States the longest election timeout that a system allows, as a sentence. Empty if `system` is null or has no limit. */
export function describeMaxElectionTimeout(system: ModelledRaftSystem | null): string {
  if (system === null || realSystemProfiles[system].maxMs === Infinity) return '';
  const max = ms(realSystemProfiles[system].maxMs);
  return usesTimeoutMultiplier(system)
    ? `${system}’s documentation allows a multiplier of at most 10, which gives ${max}.`
    : `${system} allows at most ${max}.`;
}

/** Formats the longest stall that the election timeout tolerates. The value is rounded down, but not below the user's own stall. */
export function formatToleratedStall(settings: ExperimentSettings): string {
  const outlastedMs = maxToleratedStallMs(settings);
  const unit = 10 ** Math.floor(Math.log10(Math.max(10, outlastedMs)) - 1);
  const [, stallMs] = resolveClusterTiming(settings).stall;
  return formatMeasuredTime(Math.max(unit * Math.floor(outlastedMs / unit), stallMs <= outlastedMs ? stallMs : 0));
}

/**
 * Lists the simulation's assumptions about timers, which add to the limitations that an experiment itself declares. Empty unless
 * the experiment recommends a timeout.
 */
export function listTimerModelAssumptions({ system, question, columns }: ExperimentPlan): string[] {
  const [first] = columns;
  if (first === undefined || !recommendsElectionTimeout(question)) return [];
  const { timers, preVote, heartbeatShare } = first.settings;
  const asks = `PreVote is ${preVote ? 'on' : 'off'}`;
  if (system === null)
    return timers === 'paper'
      ? [
          `Timers are the paper’s, with ${Math.round(1 / heartbeatShare)} heartbeats in a timeout, and ${asks}. Choose your system to get its own.`,
        ]
      : [];
  if (timers === 'hashicorp')
    return [
      `Timers are hashicorp/raft’s, and ${asks}. Without PreVote, as before its version 1.7, three nodes take half as long again.`,
      'Only a freeze of the process is a stall, since heartbeats don’t wait for the disk. A vote has one write here, and several there.',
    ];
  return [
    `Timers count ten ticks in a timeout, and ${asks}. A slow write holds up heartbeats.`,
    ...(system === 'TiKV' ? ['This is one region. An idle region that hibernates takes longer to miss its leader.'] : []),
  ];
}

function describeDefault(system: ModelledRaftSystem): string {
  const { defaultMs, stepMs } = realSystemProfiles[system];
  if (usesTimeoutMultiplier(system)) return `a multiplier of ${defaultMs / stepMs}, or ${ms(defaultMs)}`;
  return `${ms(defaultMs)}${system === 'etcd' ? ', with a heartbeat of 100 ms' : system === 'TiKV' ? ', in ticks of 1 s' : ''}`;
}

/** Lists the risks of the configuration that an experiment recommends, which an operator should know before applying it. */
export function listRecommendedConfigRisks({
  system,
  settings,
  timeoutMs,
  isFarBelowDefault,
  isTooFarApart,
}: AdvisedTimeoutConfigSnippet): string[] {
  const { defaultMs, roundTripBelowMs } = realSystemProfiles[system];
  const [own, usual] = [timeoutMs, defaultMs].map((each) => formatToleratedStall({ ...settings, timeoutMs: each }));
  const ticks = system === 'TiKV' ? ' Every region ticks more often too, which costs processor time and messages.' : '';
  return [
    ...(isTooFarApart
      ? [
          `${system}’s documentation asks for round trips below ${ms(roundTripBelowMs ?? 0)}, and yours is ${formatMeasuredTime(configuredRoundTripMs(settings))}. No timeout changes that.`,
        ]
      : []),
    ...(isFarBelowDefault
      ? [
          `A timeout of ${ms(timeoutMs)} is far below ${system}’s default. It outlasts stalls of up to ${own}, while the default outlasts ${usual}. Try it under peak load first.${ticks}`,
        ]
      : []),
    ...(system === 'TiKV' && timeoutMs !== defaultMs
      ? ['While nodes have different values, one node’s lease can outlast another’s timeout, and reads can be stale.']
      : []),
  ];
}

/** Describes a system's default election timeout and its rules for tuning it. */
export function describeTimeoutTuningRules({ system }: AdvisedTimeoutConfigSnippet): string {
  const rule =
    system === 'etcd'
      ? ' Its tuning guide asks for a timeout of at least ten round trips, and a heartbeat of 0.5 to 1.5 round trips. Below a round trip of 10 ms, this heartbeat may be as long as the default.'
      : realSystemProfiles[system].model.timers === 'hashicorp'
        ? ' Its leader steps down after half the timeout without replies, so a freeze has to fit into that.'
        : '';
  return `${system}’s default is ${describeDefault(system)}.${rule} Give all nodes the same values.`;
}

/** The trials always have ten heartbeats in a timeout, whereas etcd's flags follow its tuning guide, which may ask for more. */
export function describeHeartbeatDifference({ system, settings, timeoutMs }: AdvisedTimeoutConfigSnippet): string[] {
  const advisedMs = system === 'etcd' ? etcdHeartbeatMs(timeoutMs, settings) : null;
  const simulatedMs = resolveClusterTiming(settings).heartbeatMs;
  if (advisedMs === null || simulatedMs - advisedMs < 1) return [];
  // At a failure, the last heartbeat is up to one interval old, and a follower's first tick comes up to one interval early.
  const laterMs = 2 * (simulatedMs - advisedMs);
  return [
    `The trials had a heartbeat of ${ms(Math.round(simulatedMs))} (ten ticks in a timeout), but the flags set ${ms(advisedMs)} (${formatWithCommas(timeoutMs / advisedMs)} ticks), to follow etcd’s tuning guide. With the flags, etcd outlasts somewhat longer stalls, and notices a failed leader up to ${ms(Math.round(laterMs))} later.`,
  ];
}
