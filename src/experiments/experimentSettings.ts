/**
 * Defines every setting that an experiment can fix, vary or let the user change, with its range and default. Also works out which
 * election timeouts would expire when a node stalls. docs/operate/experiments.md explains each setting.
 */
import type { ReadMode } from '../raft/types.ts';
import {
  type JsonValueWithPath,
  type NumberRange,
  readBoolean,
  readInteger,
  readMsRange,
  readNumber,
  readEnum,
} from '../scenarios/decode/reader.ts';
import { defaultRaftOptions } from '../trace/run.ts';
import type { Json } from '../trace/scenario.ts';
import { normalizeTypedNumbers } from '../base/typedNumbers.ts';

export type MillisecondRange = readonly [low: number, high: number];

export interface ExperimentSettings {
  readonly nodes: number;
  /** A single number means a range of ±10 % around it. */
  readonly roundTripMs: number | MillisecondRange;
  readonly lossPercent: number;
  readonly writeMs: number | MillisecondRange;
  readonly waitsForDisk: boolean;
  /** The election timeout. A single number means the range from it to twice as much. */
  readonly timeoutMs: number | MillisecondRange;
  /** The heartbeat interval, as a fraction of the minimum election timeout. */
  readonly heartbeatShare: number;
  /**
   * How election timers work. `ticks` counts in tenths of the minimum timeout, as etcd does. `hashicorp` turns on the cluster
   * option `hashicorpTimers`.
   */
  readonly timers: 'paper' | 'ticks' | 'hashicorp';
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly stallMs: number | MillisecondRange;
  readonly stallsPerDay: number;
  readonly failing: number;
  readonly logs: 'same' | 'different';
  readonly begin: 'crash' | 'freshTimers';
  readonly until: 'elected' | 'heard' | 'committed';
  readonly clients: number;
  readonly entriesPerAppend: number;
  readonly appendsInFlight: number;
  readonly slowNodes: number;
  readonly slowBy: 'disk' | 'pauses' | 'busy';
  readonly slowMs: number;
  readonly slowFirst: 'followers' | 'leader';
  readonly handOver: boolean;
  readonly downMs: number;
  readonly unreachableMs: number;
  readonly read: ReadMode;
  readonly readAt: 'leader' | 'follower';
  readonly writeEveryMs: number;
  readonly cutOffMs: number;
  readonly clockPercent: number;
}

export type ExperimentSettingName = keyof ExperimentSettings;
export type ExperimentSettingValue = ExperimentSettings[ExperimentSettingName];
/** Values for a subset of the settings, such as those that the user has entered in an experiment's fields. */
export type PartialExperimentSettings = Partial<ExperimentSettings>;

/** Describes the type and the allowed values of a setting. A `span` is either one number or a range `[low, high]`. */
export type SettingTypeAndRange =
  | { readonly kind: 'count' | 'number' | 'span'; readonly unit: '' | 'ms' | '%'; readonly range: NumberRange }
  | { readonly kind: 'switch' }
  | { readonly kind: 'choice'; readonly choices: readonly string[] };

const count = (low: number, high: number): SettingTypeAndRange => ({ kind: 'count', unit: '', range: { low, high } });
const number = (low: number, high: number, unit: '' | 'ms' | '%'): SettingTypeAndRange => ({ kind: 'number', unit, range: { low, high } });
const span = (low: number, high: number): SettingTypeAndRange => ({ kind: 'span', unit: 'ms', range: { low, high } });
const choice = (...choices: string[]): SettingTypeAndRange => ({ kind: 'choice', choices });
const SWITCH: SettingTypeAndRange = { kind: 'switch' };

/** The kind and the default value of each setting. Experiment files of version 1 rely on these defaults, so they must never change. */
export const settingDefinitions: { readonly [Name in ExperimentSettingName]: readonly [SettingTypeAndRange, ExperimentSettings[Name]] } = {
  nodes: [count(2, 15), 3],
  roundTripMs: [span(0.01, 5000), 20],
  lossPercent: [number(0, 90, '%'), 0],
  writeMs: [span(0, 10_000), 0],
  waitsForDisk: [SWITCH, false],
  timeoutMs: [span(1, 120_000), 1000],
  heartbeatShare: [number(0.02, 0.5, ''), 0.1],
  timers: [choice('paper', 'ticks', 'hashicorp'), 'paper'],
  preVote: [SWITCH, false],
  checkQuorum: [SWITCH, false],
  stallMs: [span(0, 60_000), 0],
  stallsPerDay: [number(0, 10_000, ''), 0],
  failing: [count(0, 14), 1],
  logs: [choice('same', 'different'), 'same'],
  begin: [choice('crash', 'freshTimers'), 'crash'],
  until: [choice('elected', 'heard', 'committed'), 'elected'],
  clients: [count(0, 256), 0],
  entriesPerAppend: [count(1, 10_000), 10_000],
  appendsInFlight: [count(1, 10_000), 10_000],
  slowNodes: [count(0, 15), 0],
  slowBy: [choice('disk', 'pauses', 'busy'), 'disk'],
  slowMs: [number(2, 10_000, 'ms'), 200],
  slowFirst: [choice('followers', 'leader'), 'followers'],
  handOver: [SWITCH, false],
  downMs: [number(0, 60_000, 'ms'), 2000],
  unreachableMs: [number(0, 60_000, 'ms'), 0],
  read: [choice('log', 'readIndex', 'lease', 'local'), 'readIndex'],
  readAt: [choice('leader', 'follower'), 'leader'],
  writeEveryMs: [number(1, 10_000, 'ms'), 100],
  cutOffMs: [number(0, 60_000, 'ms'), 0],
  clockPercent: [number(1, 200, '%'), 100],
};

export const experimentSettingNames = Object.keys(settingDefinitions) as ExperimentSettingName[];

export const defaultExperimentSettings = Object.fromEntries(
  experimentSettingNames.map((name) => [name, settingDefinitions[name][1]]),
) as unknown as ExperimentSettings;

/**
 * Reads one setting's value from a JSON document and checks it against the setting's kind.
 * @throws `ScenarioError` if the value has the wrong type or is out of range
 */
export function readSettingValue(place: JsonValueWithPath, of: SettingTypeAndRange): ExperimentSettingValue {
  if (of.kind === 'switch') return readBoolean(place);
  if (of.kind === 'choice') return readEnum(place, of.choices) as ExperimentSettingValue;
  if (of.kind === 'count') return readInteger(place, 'a count', of.range);
  if (of.kind === 'span' && Array.isArray(place.value)) return readMsRange(place, of.range);
  return readNumber(place, { ms: 'a time in ms', '%': 'a percentage', '': 'a value' }[of.unit], of.range);
}

const TYPED = /^([\d.]+)\s*(ms|s|[uµμ]s|%)?(?:\s*(?:[-–—]|\.\.|to)\s*([\d.]+)\s*(ms|s|[uµμ]s)?)?$/;
const EXPONENTS: Partial<Record<string, string>> = { s: 'e3', us: 'e-3', µs: 'e-3', μs: 'e-3' };
const SWITCH_WORDS = new Map(Object.entries({ on: true, yes: true, true: true, off: false, no: false, false: false }));

/**
 * Converts text that the user typed (`20`, `5–95 ms`, `1.5 s`, `300us`, `1,000`, `on`) to the JSON value that an experiment file
 * would hold, with times in ms. Unrecognised text is returned as a string.
 */
export function parseSettingText(text: string): Json {
  const plain = normalizeTypedNumbers(text).toLowerCase();
  const [, first, firstUnit, second, secondUnit] = TYPED.exec(plain) ?? [];
  const inMs = (digits: string, unit = ''): number => Number(`${digits}${EXPONENTS[unit] ?? ''}`);
  if (first === undefined) return SWITCH_WORDS.get(plain) ?? text.trim();
  const numbers = [inMs(first, firstUnit ?? secondUnit), ...(second === undefined ? [] : [inMs(second, secondUnit ?? firstUnit)])];
  if (numbers.some(Number.isNaN)) return text.trim();
  return numbers.length === 1 ? (numbers[0] ?? 0) : numbers.toSorted((a, b) => a - b);
}

/** The time settings of an experiment in ms, with single numbers expanded to ranges. */
export interface ClusterTiming {
  readonly roundTrip: MillisecondRange;
  readonly write: MillisecondRange;
  /** The range that election timers actually wait. With tick-based timers it is one tick shorter than configured. */
  readonly timeout: MillisecondRange;
  /** The minimum election timeout as it is configured. */
  readonly nominalMs: number;
  readonly stall: MillisecondRange;
  readonly heartbeatMs: number;
}

const TICK_SHARE = 0.1;

export function resolveClusterTiming({
  roundTripMs,
  writeMs,
  timeoutMs,
  stallMs,
  heartbeatShare,
  timers,
}: ExperimentSettings): ClusterTiming {
  const spanOf = (value: number | MillisecondRange, low = 1, high = 1): MillisecondRange =>
    typeof value === 'number' ? [roundToMicros(low * value), roundToMicros(high * value)] : value;
  const [nominalMs, longestMs] = spanOf(timeoutMs, 1, 2);
  // A timer that waits 10 to 19 ticks starts anywhere between two ticks, so it fires after 9 to 19 tick intervals.
  const earlyMs = timers === 'ticks' ? TICK_SHARE * nominalMs : 0;
  return {
    roundTrip: spanOf(roundTripMs, 0.9, 1.1),
    write: spanOf(writeMs),
    timeout:
      earlyMs === 0
        ? [nominalMs, longestMs]
        : [Math.max(1, roundToMicros(nominalMs - earlyMs)), Math.max(1, roundToMicros(longestMs - earlyMs))],
    nominalMs,
    stall: spanOf(stallMs),
    heartbeatMs: Math.max(1, roundToMicros(heartbeatShare * nominalMs)),
  };
}

function roundToMicros(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/**
 * Returns the longest time for which a live leader may send nothing, on top of its heartbeat interval. The cause is a stall, or a
 * disk write if the node waits for its disk.
 */
export function longestLeaderSilenceMs(settings: ExperimentSettings): number {
  const { stall, write } = resolveClusterTiming(settings);
  return Math.max(stall[1], settings.waitsForDisk ? write[1] : 0);
}

/** hashicorp/raft waits one to two heartbeat intervals between heartbeats, but sends an idle follower its commit index at this interval. */
const HASHICORP_COMMIT_MS = 100;

/**
 * Returns whether the leader has hashicorp/raft's leader lease. The lease lasts half an election timeout, so it expires long
 * before any follower's timer does.
 */
export function hasLeaderLease({ timers, checkQuorum }: ExperimentSettings): boolean {
  return timers === 'hashicorp' && checkQuorum;
}

/**
 * Returns the value that the configured election timeout must exceed, so that the cluster's own stalls can't depose its leader.
 *
 * In the worst case a heartbeat arrives quickly, the longest stall begins a whole heartbeat interval later, and the next
 * heartbeat arrives slowly. For example, take a stall of 170 ms, round trips of 10 to 30 ms, the paper's timers and ten
 * heartbeats per timeout T. A follower may hear nothing for T/10 + 170 + (15 − 5) ms, so T must exceed 200 ms.
 *
 * With a leader lease, the interval, the stall and a whole round trip must fit into half of the timeout.
 */
export function minStallSafeTimeoutMs(settings: ExperimentSettings): number {
  const { heartbeatShare, timers } = settings;
  const [quick, slow] = resolveClusterTiming(settings).roundTrip;
  if (!hasLeaderLease(settings)) {
    return (longestLeaderSilenceMs(settings) + (slow - quick) / 2) / (1 - heartbeatShare - (timers === 'ticks' ? TICK_SHARE : 0));
  }
  const silentMs = longestLeaderSilenceMs(settings) + slow;
  const withIntervals = (intervals: number): number => silentMs / Math.max(0.001, 0.5 - intervals * heartbeatShare);
  return Math.max(withIntervals(1), Math.min(withIntervals(2), 2 * (silentMs + HASHICORP_COMMIT_MS)));
}

/**
 * Returns the longest pause of the leader that the election timeout in `settings` is sure to outlast. This is the inverse of
 * `minStallSafeTimeoutMs`.
 */
export function maxToleratedStallMs(settings: ExperimentSettings): number {
  const { timeout, roundTrip, heartbeatMs } = resolveClusterTiming(settings);
  if (!hasLeaderLease(settings)) return Math.max(0, timeout[0] - heartbeatMs - (roundTrip[1] - roundTrip[0]) / 2);
  const intervalMs = Math.max(heartbeatMs, Math.min(2 * heartbeatMs, HASHICORP_COMMIT_MS));
  return Math.max(0, timeout[0] / 2 - intervalMs - roundTrip[1]);
}

/**
 * Returns whether reads rely on a lease although the clocks differ by more than it allows for. A fast clock counts too, because it
 * undercuts the lease as soon as another node leads.
 */
export function exceedsLeaseDrift({ read, checkQuorum, clockPercent }: ExperimentSettings): boolean {
  return read === 'lease' && checkQuorum && Math.max(clockPercent / 100, 100 / clockPercent) > 1 + defaultRaftOptions.clockDriftBound;
}
