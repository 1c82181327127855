/**
 * Describes an experiment's number of elections a day, and the evidence for it. The trials cover minutes or hours, so a single
 * election in them can become dozens a day.
 */
import { assertDefined } from '../../base/assert.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { DAY_MS, type ExperimentResult } from '../../experiments/experimentResult.ts';
import type { ExperimentPlan } from '../../experiments/trials.ts';
import { formatEstimate } from './experimentLabels.ts';
import { pluralize } from './nouns.ts';

/** A rate is uncertain if its standard error is above this share of it, as with fewer than ten events. */
const MAX_RELATIVE_ERROR = 0.32;
/** If no event was seen, the expected number is below this with 95 % confidence (the rule of three). */
const MAX_UNSEEN_EVENTS = 3;

const counted = (count: number, noun: string): string => `${formatWithCommas(count)} ${pluralize(count, noun, `${noun}s`)}`;

function estimated(value: number, noun: string): string {
  const text = formatEstimate(value);
  return `${text} ${noun}${text === '1' ? '' : 's'}`;
}

function formatSimulatedTime(ms: number): string {
  const [size, unit] = ms >= 3_600_000 ? [3_600_000, 'hour'] : ms >= 60_000 ? [60_000, 'minute'] : [1000, 'second'];
  return estimated(ms / size, `simulated ${unit}`);
}

interface ElectionRateText {
  /** A clause for the headline: `expect about 50 elections a day`. */
  readonly forecast: string;
  /** What the trials showed: `1 election in 2.1 simulated hours`. */
  readonly observed: string;
  /** Sentences on what the forecast rests on. Empty if it needs no caveat. */
  readonly evidence: string;
}

/** Describes the elections in the column with the index `place`. */
export function describeElectionRate(plan: ExperimentPlan, result: ExperimentResult, place: number): ElectionRateText {
  const { stallsPerDay, lossPercent } = assertDefined(plan.columns[place], 'the column').settings;
  const { figure, never, dots, trippedByStalls, elections } = assertDefined(result.columns[place], 'the column');
  if (never > 0 || figure === null || elections === undefined)
    return {
      forecast: 'expect long times without a leader',
      observed: `${counted(never, 'run')} that ended without a leader`,
      evidence: '',
    };
  const { quiet, quietMs, afterStalls } = elections;
  const time = formatSimulatedTime(quietMs);
  const unseen =
    lossPercent > 0 && quiet === 0
      ? ` The runs cover only ${time}, so they can’t rule out up to ${estimated((MAX_UNSEEN_EVENTS * DAY_MS) / quietMs, 'election')} a day from lost messages.`
      : '';
  if (figure === 0) {
    const forecast = lossPercent > 0 || (trippedByStalls && stallsPerDay > 0) ? 'these runs had no elections' : 'expect no elections';
    if (afterStalls === 0 || stallsPerDay > 0) return { forecast, observed: `no election in ${time}`, evidence: unseen.trim() };
    return {
      forecast: `${forecast} without a stall`,
      observed: `no election in ${time} without a stall`,
      evidence: `Each run ends with a stall. The elections after it don’t count, because you have 0 stalls a day.${unseen}`,
    };
  }
  const observed = [
    ...(afterStalls > 0 && stallsPerDay > 0 ? [`${counted(afterStalls, 'election')} in ${counted(dots, 'stall')}`] : []),
    ...(quiet > 0 ? [`${counted(quiet, 'election')} in ${time} without a stall`] : []),
  ].join(' and ');
  // Both counts are taken as Poisson counts, each with its own scale.
  const error = Math.hypot((Math.sqrt(quiet) * DAY_MS) / quietMs, (Math.sqrt(afterStalls) * stallsPerDay) / dots);
  if (error > MAX_RELATIVE_ERROR * figure)
    return {
      forecast: 'the number of elections a day is uncertain',
      observed,
      evidence: `The estimate of ${formatEstimate(figure)} a day is scaled up from ${observed}, so it may be far off.${unseen}`,
    };
  const forecast = `expect ${figure < 1 ? 'less than one election' : `about ${estimated(figure, 'election')}`} a day`;
  return { forecast, observed, evidence: `That’s based on ${observed}.${unseen}` };
}
