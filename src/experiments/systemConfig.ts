/**
 * Formats the election timeout that an experiment advises as the configuration of a real system such as etcd or Consul, and
 * detects what its operator should be warned about.
 */
import { assertDefined } from '../base/assert.ts';
import { findRecommendedVariantIndex, type ExperimentResult } from './experimentResult.ts';
import type { ExperimentPlan } from './trials.ts';
import { type ExperimentSettings, resolveClusterTiming } from './experimentSettings.ts';
import { etcdHeartbeatMs, type ModelledRaftSystem, configuredRoundTripMs, realSystemProfiles } from './systems.ts';

export interface AdvisedTimeoutConfigSnippet {
  readonly system: ModelledRaftSystem;
  /** The text to copy into the system's command line, configuration file or code. */
  readonly text: string;
  /** The settings of the advised column. */
  readonly settings: ExperimentSettings;
  readonly timeoutMs: number;
  /** True if the timeout is less than half of the system's default. */
  readonly isFarBelowDefault: boolean;
  /** True if the round trip is longer than the system's documentation allows, whatever the timeout. */
  readonly isTooFarApart: boolean;
}

/**
 * Returns the advised election timeout as configuration for the plan's system. Null if the plan has no system or the result
 * advises no timeout, because only an advised timeout is ever exported.
 */
export function buildAdvisedConfigSnippet(plan: ExperimentPlan, result: ExperimentResult): AdvisedTimeoutConfigSnippet | null {
  const { system } = plan;
  const settings = plan.columns[findRecommendedVariantIndex(result) ?? -1]?.settings;
  if (system === null || settings === undefined) return null;
  const timeoutMs = resolveClusterTiming(settings).nominalMs;
  const { defaultMs, roundTripBelowMs } = realSystemProfiles[system];
  return {
    system,
    text: formatConfig(system, timeoutMs, settings),
    settings,
    timeoutMs,
    isFarBelowDefault: 2 * timeoutMs < defaultMs,
    isTooFarApart: configuredRoundTripMs(settings) >= (roundTripBelowMs ?? Infinity),
  };
}

function formatConfig(system: ModelledRaftSystem, ms: number, settings: ExperimentSettings): string {
  const multiplier = ms / realSystemProfiles[system].stepMs;
  switch (system) {
    case 'etcd':
      return `--heartbeat-interval=${assertDefined(etcdHeartbeatMs(ms, settings), 'a heartbeat that divides the timeout')} --election-timeout=${ms}`;
    case 'Consul':
      return `performance {\n  raft_multiplier = ${multiplier}\n}`;
    case 'Vault':
      return `storage "raft" {\n  performance_multiplier = ${multiplier}\n}`;
    case 'Nomad':
      return `server {\n  raft_multiplier = ${multiplier}\n}`;
    case 'hashicorp/raft':
      // In hashicorp/raft, HeartbeatTimeout is a follower's election timeout. The lease is half of it, as in the library's
      // defaults and in the trials.
      return Object.entries({ HeartbeatTimeout: ms, ElectionTimeout: ms, LeaderLeaseTimeout: Math.ceil(ms / 2) })
        .map(([name, value]) => `config.${name} = ${value} * time.Millisecond`)
        .join('\n');
    case 'TiKV':
      // The tick counts stay at their defaults. The lease must end one tick before the timeout.
      return [
        '[raftstore]',
        `raft-base-tick-interval = "${ms / 10}ms"`,
        'raft-heartbeat-ticks = 2',
        'raft-election-timeout-ticks = 10',
        `raft-store-max-leader-lease = "${(9 * ms) / 10}ms"`,
      ].join('\n');
  }
}
