/** Real systems: how each is modelled, which timeouts it accepts, and its default. docs/numbers.md names the sources. */
import { type AskSettings, type AskValues, timingOf } from './askSettings.ts';

export const FLAG_SYSTEMS = ['etcd', 'Consul', 'Vault', 'Nomad', 'hashicorp/raft', 'TiKV'] as const;
export type FlagSystem = (typeof FLAG_SYSTEMS)[number];

export interface SystemProfile {
  /** The settings with which runs behave as this system does. */
  readonly model: AskValues;
  readonly defaultMs: number;
  /** Its election timeout is a multiple of this. */
  readonly stepMs: number;
  /** The longest timeout that its code or its documentation allows. */
  readonly mostMs: number;
  /** Its documentation asks for round trips below this; null: it names no limit. */
  readonly roundTripBelowMs: number | null;
}

const TICKING: AskValues = { timers: 'ticks', heartbeatShare: 0.1, waitsForDisk: true, checkQuorum: true };
const HASHICORP: AskValues = { timers: 'hashicorp', heartbeatShare: 0.1, waitsForDisk: false, checkQuorum: true };
/** Consul, Vault and Nomad multiply hashicorp/raft's timeout of 1 s by 1 to 10. */
const MULTIPLIED = { model: HASHICORP, stepMs: 1000, mostMs: 10_000 };

export const systemProfiles: Readonly<Record<FlagSystem, SystemProfile>> = {
  etcd: { model: TICKING, defaultMs: 1000, stepMs: 5, mostMs: 50_000, roundTripBelowMs: null },
  Consul: { ...MULTIPLIED, defaultMs: 5000, roundTripBelowMs: 50 },
  Vault: { ...MULTIPLIED, defaultMs: 5000, roundTripBelowMs: 8 },
  Nomad: { ...MULTIPLIED, defaultMs: 1000, roundTripBelowMs: 10 },
  'hashicorp/raft': { model: HASHICORP, defaultMs: 1000, stepMs: 5, mostMs: Infinity, roundTripBelowMs: null },
  // Twice its timeout has to fit into `peer-stale-state-check-interval`, five minutes by default.
  TiKV: { model: { ...TICKING, heartbeatShare: 0.2 }, defaultMs: 10_000, stepMs: 10, mostMs: 150_000, roundTripBelowMs: null },
};

export function hasMultiplier(system: FlagSystem): boolean {
  return systemProfiles[system].stepMs === MULTIPLIED.stepMs;
}

/** The least timeout that is ever advised, whatever the runs show, and the rule that sets it. */
export interface TimeoutMinimum {
  readonly ms: number;
  /** `roundTrips`: ten of them (etcd's tuning guide; P5.6). `paper`: the shortest timeout that the paper recommends (P9.3). */
  readonly by: 'roundTrips' | 'paper';
}

const ROUND_TRIPS_LEAST = 10;
const PAPER_LEAST_MS = 150;

/** The round trip as it was entered; of a range, the slow end. */
export function statedRoundTripMs({ roundTripMs }: AskSettings): number {
  return typeof roundTripMs === 'number' ? roundTripMs : roundTripMs[1];
}

export function minimumTimeout(settings: AskSettings): TimeoutMinimum {
  const ms = Math.ceil(ROUND_TRIPS_LEAST * statedRoundTripMs(settings) - 1e-9);
  return ms >= PAPER_LEAST_MS ? { ms, by: 'roundTrips' } : { ms: PAPER_LEAST_MS, by: 'paper' };
}

const ETCD_DEFAULT_HEARTBEAT_MS = 100;
/** Below this round trip a network counts as local, where etcd's guide says that the default heartbeat works well. */
const LOCAL_ROUND_TRIP_MS = 10;

/**
 * etcd's heartbeat interval for a timeout; null: none fits. etcd counts the timeout in whole heartbeats and drops the
 * rest, so the interval has to divide it. It is the longest such that leaves ten heartbeats in the timeout, as the runs have
 * it, and lies within the guide's 0.5 to 1.5 round trips. On a local network it may be as long as the default instead.
 */
export function etcdHeartbeatMs(timeoutMs: number, settings: AskSettings): number | null {
  const roundTripMs = statedRoundTripMs(settings);
  const longest = Math.min(timeoutMs / 10, roundTripMs < LOCAL_ROUND_TRIP_MS ? ETCD_DEFAULT_HEARTBEAT_MS : 1.5 * roundTripMs);
  for (let ms = Math.floor(longest); ms >= Math.max(1, roundTripMs / 2); ms -= 1) if (timeoutMs % ms === 0) return ms;
  return null;
}

/** The shortest timeout from `wantedMs` on that the system can be given; null: it allows none that long. */
export function settableTimeout(system: FlagSystem, wantedMs: number, settings: AskSettings): number | null {
  const { stepMs, mostMs } = systemProfiles[system];
  // Below the minimum no heartbeat follows etcd's guide, but such a timeout is only compared with and never advised.
  const needsHeartbeat = system === 'etcd' && wantedMs >= minimumTimeout(settings).ms;
  for (let ms = stepMs * Math.ceil(wantedMs / stepMs); ms <= mostMs; ms += stepMs) {
    if (!needsHeartbeat || etcdHeartbeatMs(ms, settings) !== null) return ms;
  }
  return null;
}

/** Can the system be given exactly this column's timeout? Without a system, any timeout can. */
export function isSettable(system: FlagSystem | null, settings: AskSettings): boolean {
  const { nominalMs } = timingOf(settings);
  return system === null || settableTimeout(system, nominalMs, settings) === nominalMs;
}
