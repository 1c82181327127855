/** Chooses the speed at which a run is played. */
import type { RunSetup } from '../../../trace/run.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../contract/pageState.ts';

/** At the default speed, an average election timeout takes this many real ms, long enough to see whose timer fires first. */
const REAL_MS_PER_ELECTION_TIMEOUT = 4000;
/** The default speed in manual mode, slow enough to see each event. */
const MANUAL_MODE_SPEED = 1 / 10;
/** In manual mode, where virtual time does not advance, each event is displayed as if it took this many virtual ms (a typical latency). */
export const NOMINAL_EVENT_MS = 30;
/** The limits, in real ms, for how long one event is displayed in manual mode. */
const EVENT_DISPLAY_MS = { min: 200, max: 2000 };

/**
 * Returns a playback speed, in virtual seconds per real second, at which an election is easy to follow. It is a round number or
 * the reciprocal of one.
 */
export function defaultPlaybackSpeed({ cluster, network }: RunSetup): number {
  if (network.mode === 'manual') return MANUAL_MODE_SPEED;
  const [low, high] = cluster.options.electionTimeoutMs;
  const speed = roundSpeed((low + high) / 2 / REAL_MS_PER_ELECTION_TIMEOUT);
  return Math.min(MAX_PLAYBACK_SPEED, Math.max(MIN_PLAYBACK_SPEED, speed));
}

/** Rounds a playback speed to one significant digit. Below 1, its reciprocal is rounded instead: 0.056 becomes 1/20. */
export function roundSpeed(speed: number): number {
  return speed < 1 ? 1 / Number((1 / speed).toPrecision(1)) : Number(speed.toPrecision(1));
}

/**
 * Returns for how many real ms each event is displayed at this playback speed in manual mode, where messages are delivered on
 * command and virtual time does not advance.
 */
export function eventDisplayMs(speed: number): number {
  return speed === Infinity ? 0 : Math.min(EVENT_DISPLAY_MS.max, Math.max(EVENT_DISPLAY_MS.min, NOMINAL_EVENT_MS / speed));
}
