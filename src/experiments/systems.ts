/**
 * Describes the real Raft systems that experiments can model: how each one's timers behave, which election timeouts it accepts,
 * and its default. docs/operate/experiments.md names the sources.
 */
import { type ExperimentSettings, type PartialExperimentSettings, resolveClusterTiming } from './experimentSettings.ts';

export const MODELLED_RAFT_SYSTEMS = ['etcd', 'Consul', 'Vault', 'Nomad', 'hashicorp/raft', 'TiKV'] as const;
export type ModelledRaftSystem = (typeof MODELLED_RAFT_SYSTEMS)[number];

/** How one real system is simulated, and the limits on its election timeout. */
export interface RealSystemProfile {
  /** The settings that make a simulated cluster behave like this system. */
  readonly model: PartialExperimentSettings;
  readonly defaultMs: number;
  /** The system's election timeout must be a multiple of this. */
  readonly stepMs: number;
  /** The longest election timeout that the system's code or documentation allows. */
  readonly maxMs: number;
  /** The system's documentation requires round trips below this. Null if it names no limit. */
  readonly roundTripBelowMs: number | null;
}

const TICK_BASED_MODEL: PartialExperimentSettings = { timers: 'ticks', heartbeatShare: 0.1, waitsForDisk: true, checkQuorum: true };
const HASHICORP_MODEL: PartialExperimentSettings = { timers: 'hashicorp', heartbeatShare: 0.1, waitsForDisk: false, checkQuorum: true };
/** Consul, Vault and Nomad multiply hashicorp/raft's timeout of 1 s by a factor from 1 to 10. */
const MULTIPLIER_PROFILE = { model: HASHICORP_MODEL, stepMs: 1000, maxMs: 10_000 };

export const realSystemProfiles: Readonly<Record<ModelledRaftSystem, RealSystemProfile>> = {
  etcd: { model: TICK_BASED_MODEL, defaultMs: 1000, stepMs: 5, maxMs: 50_000, roundTripBelowMs: null },
  Consul: { ...MULTIPLIER_PROFILE, defaultMs: 5000, roundTripBelowMs: 50 },
  Vault: { ...MULTIPLIER_PROFILE, defaultMs: 5000, roundTripBelowMs: 8 },
  Nomad: { ...MULTIPLIER_PROFILE, defaultMs: 1000, roundTripBelowMs: 10 },
  'hashicorp/raft': { model: HASHICORP_MODEL, defaultMs: 1000, stepMs: 5, maxMs: Infinity, roundTripBelowMs: null },
  // Twice TiKV's timeout must fit into `peer-stale-state-check-interval`, which is five minutes by default.
  TiKV: { model: { ...TICK_BASED_MODEL, heartbeatShare: 0.2 }, defaultMs: 10_000, stepMs: 10, maxMs: 150_000, roundTripBelowMs: null },
};

/** Returns whether a real system's election timeout is configured as a multiplier of 1 s, as in Consul, Vault and Nomad. */
export function usesTimeoutMultiplier(system: ModelledRaftSystem): boolean {
  return realSystemProfiles[system].stepMs === MULTIPLIER_PROFILE.stepMs;
}

/** The shortest election timeout that an experiment may advise, whatever it measured, and the rule that sets this minimum. */
export interface MinAdvisedTimeout {
  readonly ms: number;
  /**
   * `roundTrips` means ten round trips (etcd's tuning guide; paper §5.6). `paper` means the shortest timeout that the paper
   * recommends (§9.3).
   */
  readonly by: 'roundTrips' | 'paper';
}

const MIN_ROUND_TRIPS = 10;
const PAPER_MIN_TIMEOUT_MS = 150;

/** Returns the round-trip time as the user entered it, or the slow end if it is a range. */
export function configuredRoundTripMs({ roundTripMs }: ExperimentSettings): number {
  return typeof roundTripMs === 'number' ? roundTripMs : roundTripMs[1];
}

/** Returns the shortest election timeout that an experiment may recommend: ten round trips or 150 ms, whichever is longer. */
export function minAdvisedTimeout(settings: ExperimentSettings): MinAdvisedTimeout {
  const ms = Math.ceil(MIN_ROUND_TRIPS * configuredRoundTripMs(settings) - 1e-9);
  return ms >= PAPER_MIN_TIMEOUT_MS ? { ms, by: 'roundTrips' } : { ms: PAPER_MIN_TIMEOUT_MS, by: 'paper' };
}

const ETCD_DEFAULT_HEARTBEAT_MS = 100;
/** A network with round trips below this counts as local. etcd's tuning guide says that the default heartbeat interval works well there. */
const LOCAL_ROUND_TRIP_MS = 10;

/**
 * Returns the heartbeat interval to configure in etcd for an election timeout. Null if none fits.
 *
 * etcd counts the timeout in whole heartbeats and drops the remainder, so the interval must divide the timeout. This picks the
 * longest divisor that leaves at least ten heartbeats per timeout (the trials use ten) and lies within the 0.5 to 1.5 round trips
 * of etcd's tuning guide. On a local network the upper limit is etcd's default interval instead. For example, a timeout of 2,000
 * ms and a round trip of 20 ms give 25 ms.
 */
export function etcdHeartbeatMs(timeoutMs: number, settings: ExperimentSettings): number | null {
  const roundTripMs = configuredRoundTripMs(settings);
  const longest = Math.min(timeoutMs / 10, roundTripMs < LOCAL_ROUND_TRIP_MS ? ETCD_DEFAULT_HEARTBEAT_MS : 1.5 * roundTripMs);
  for (let ms = Math.floor(longest); ms >= Math.max(1, roundTripMs / 2); ms -= 1) if (timeoutMs % ms === 0) return ms;
  return null;
}

/** Returns the shortest election timeout of at least `wantedMs` that the system accepts. Null if it accepts none that long. */
export function nextConfigurableElectionTimeout(system: ModelledRaftSystem, wantedMs: number, settings: ExperimentSettings): number | null {
  const { stepMs, maxMs } = realSystemProfiles[system];
  // Below the advisable minimum no heartbeat interval satisfies etcd's guide. That is fine, since such timeouts are only shown
  // for comparison.
  const needsHeartbeat = system === 'etcd' && wantedMs >= minAdvisedTimeout(settings).ms;
  for (let ms = stepMs * Math.ceil(wantedMs / stepMs); ms <= maxMs; ms += stepMs) {
    if (!needsHeartbeat || etcdHeartbeatMs(ms, settings) !== null) return ms;
  }
  return null;
}

/**
 * Returns whether the real system (such as etcd or Consul) can be configured with exactly the election timeout in `settings`.
 * Always true if `system` is null.
 */
export function systemAcceptsTimeout(system: ModelledRaftSystem | null, settings: ExperimentSettings): boolean {
  const { nominalMs } = resolveClusterTiming(settings);
  return system === null || nextConfigurableElectionTimeout(system, nominalMs, settings) === nominalMs;
}
