/** Puts an experiment's advice into words. The parameter `place` is always the index of a column of the plot. */
import {
  type ExperimentAdvice,
  type ExperimentResult,
  type ExperimentVariantStatistics,
  NEAR_BEST_FACTOR,
} from '../../experiments/experimentResult.ts';
import { type ExperimentPlan, baselineIsSystemDefault } from '../../experiments/trials.ts';
import {
  settingDefinitions,
  type ExperimentSettingName,
  exceedsLeaseDrift,
  hasLeaderLease,
  longestLeaderSilenceMs,
  resolveClusterTiming,
} from '../../experiments/experimentSettings.ts';
import { usesTimeoutMultiplier, minAdvisedTimeout } from '../../experiments/systems.ts';
import { assertDefined } from '../../base/assert.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { formatMeasuredTime } from './trialReasons.ts';
import { describeElectionRate } from './electionRateWords.ts';
import { pluralize, capitalize, countWithNoun } from './nouns.ts';
import { describeMinElectionTimeout, formatToleratedStall, describeMaxElectionTimeout } from './systemWords.ts';
import {
  formatEstimate,
  formatSettingValue,
  EXPERIMENT_SETTING_LABELS,
  formatPlotColumnLabel,
  describePlotColumn,
  EXPERIMENT_METRIC_LABELS,
  STATISTIC_LABELS,
  listPublishedStatisticNames,
} from './experimentLabels.ts';

/** An experiment's advice: a short headline, and a detail paragraph with the supporting figures. */
export interface ExperimentAdviceText {
  readonly headline: string;
  readonly detail: string;
}

export function experimentBaselineLabel(plan: ExperimentPlan): string {
  return baselineIsSystemDefault(plan) ? `${plan.system}’s default` : (plan.question.usual?.label ?? '');
}

/**
 * Returns a caveat if the best timeout is in the first or last column, because a better one may lie outside the tested range.
 * Empty otherwise.
 */
function edgeOfPlot({ columns, system }: ExperimentPlan, best: number): string {
  if (best === 0)
    return system !== null && usesTimeoutMultiplier(system) ? `, the shortest that ${system} has` : ', the shortest in the plot';
  return best === columns.length - 1 ? ', the longest in the plot' : '';
}

/**
 * Returns a warning if a column's timeout is below the recommended minimum, or else an empty string. Used by experiments that
 * compare timeouts without advising one.
 */
function belowMinimum(plan: ExperimentPlan, place: number): string {
  const { values, settings } = assertDefined(plan.columns[place], 'the column');
  const minimum = minAdvisedTimeout(settings);
  if (values.timeoutMs === undefined || resolveClusterTiming(settings).nominalMs >= minimum.ms) return '';
  return ` That’s too short for a real cluster: ${describeMinElectionTimeout(null, minimum)}.`;
}

/** Describes how the median, or else the 95th percentile, rises from one column to another. Null if neither rises notably. */
function describeRise(before: ExperimentVariantStatistics, after: ExperimentVariantStatistics) {
  const key = (['half', 'p95'] as const).find((each) => (after[each] ?? 0) > NEAR_BEST_FACTOR * (before[each] ?? Infinity));
  if (key === undefined) return null;
  return {
    statistic: key === 'half' ? 'median' : '95th percentile',
    from: formatMeasuredTime(before[key]),
    to: formatMeasuredTime(after[key]),
  };
}

/** Builds the values and helpers that all advice sentences share. */
function adviceContext(plan: ExperimentPlan, answer: ExperimentResult) {
  const { measure } = plan.question;
  const { dots } = EXPERIMENT_METRIC_LABELS[measure];
  const at = (place: number): ExperimentVariantStatistics => assertDefined(answer.columns[place], 'the column');
  const name = (place: number): string => formatPlotColumnLabel(plan, place);
  const figures = (place: number): string =>
    `half of the ${dots} are over in ${formatMeasuredTime(at(place).half)}, and 95 of 100 in ${formatMeasuredTime(at(place).p95)}`;
  const unfinished = (place: number): string => {
    const { never, dots: all } = at(place);
    const missing = measure === 'write' ? 'nothing is committed' : measure === 'read' ? 'no reply comes' : 'no leader is elected';
    return `${missing} in ${formatWithCommas(never)} of ${formatWithCommas(all)} ${dots}`;
  };
  const withUsual = plan.usual === null ? '' : `With ${experimentBaselineLabel(plan)} of ${name(plan.usual)}`;
  const { settings } = assertDefined(plan.columns[0], 'a column');
  /** What keeps a live leader from sending heartbeats for longest. */
  const silence = longestLeaderSilenceMs(settings) > resolveClusterTiming(settings).stall[1] ? 'disk write' : 'stall';
  return { plan, answer, measure, dots, at, name, figures, unfinished, withUsual, silence };
}

const ADVICE: {
  readonly [Kind in ExperimentAdvice['kind']]: (
    given: ExperimentAdvice & { readonly kind: Kind },
    terms: ReturnType<typeof adviceContext>,
  ) => ExperimentAdviceText;
} = {
  counting: (_given, { dots }) => ({ headline: `Counting ${dots}…`, detail: '' }),
  noMajority: () => ({
    headline: 'No setting helps: too many nodes fail.',
    detail: 'A leader needs the votes of more than half of all nodes.',
  }),
  noAnswer: (_given, { plan, at }) => ({
    headline: 'None of these settings works reliably.',
    detail: explainUnfinishedTrials(plan, plan.columns.length - 1, at(plan.columns.length - 1)),
  }),
  stallsTooLong(given, { plan, silence }) {
    const lease = hasLeaderLease(assertDefined(plan.columns[0], 'a column').settings)
      ? 'The leader steps down when its lease, half of the timeout, ends without replies. '
      : '';
    const limit = plan.system !== null && usesTimeoutMultiplier(plan.system) ? ` ${describeMaxElectionTimeout(plan.system)}` : '';
    return {
      headline: `Every one of these timeouts is too short for a ${silence} of ${formatMeasuredTime(given.stallMs)}.`,
      detail: `${lease}It would take a timeout of more than ${formatMeasuredTime(given.neededMs)}.${limit} Find the cause of the long ${silence}s instead.`,
    };
  },
  belowMinimum: ({ best, minimum }, { plan, name }) => ({
    headline: 'None of these timeouts leaves enough margin.',
    detail:
      `${name(best)} is enough for these runs, which have no sudden delays. But ${describeMinElectionTimeout(plan.system, minimum)}. ${describeMaxElectionTimeout(plan.system)}`.trim(),
  }),
  timeout(given, { plan, answer, at, name, figures, unfinished, withUsual, silence }) {
    const longestTripped = answer.columns.findLastIndex(({ trippedByStalls }, place) => trippedByStalls && place < given.column);
    const shorter = {
      gainsLittle: ' A shorter timeout gains almost nothing.',
      stalls: ` ${name(Math.max(0, longestTripped))} or less may not outlast a ${silence} of ${formatMeasuredTime(given.stallMs)}.`,
      minimum: ' A shorter timeout leaves too little margin.',
    };
    const other = plan.usual === null || plan.usual === given.column ? null : at(plan.usual);
    const isUsualTooShort =
      plan.usual !== null &&
      resolveClusterTiming(assertDefined(plan.columns[plan.usual], 'the column').settings).nominalMs < given.minimum.ms;
    const against = other?.trippedByStalls
      ? `, your longest ${silence} can set off an election.`
      : other?.p95 === null
        ? `, ${unfinished(plan.usual ?? 0)}.`
        : isUsualTooShort
          ? ' the margin is too small.'
          : ` it’s ${formatMeasuredTime(other?.half ?? null)} and ${formatMeasuredTime(other?.p95 ?? null)}.`;
    const { settings } = assertDefined(plan.columns[given.column], 'the column');
    const edge = edgeOfPlot(plan, given.best);
    const costMs = Math.max(0, (at(given.column).half ?? 0) - (at(given.best).half ?? 0));
    const best =
      given.shorter === 'minimum'
        ? `These runs have no sudden delays, and would suggest ${name(given.best)}${edge}. But ${describeMinElectionTimeout(plan.system, given.minimum)}. Taking ${name(given.column)} costs ${formatMeasuredTime(costMs)} more in a typical crash. `
        : edge === ''
          ? ''
          : `That’s${edge.slice(1)}. `;
    const why =
      (given.shorter === 'gainsLittle' && explainRetries(plan, answer, given.column)) ||
      ` At ${name(given.column)}, a ${silence} of more than ${formatToleratedStall(settings)} can set off an election.`;
    return {
      headline: `Take ${name(given.column)}${plan.system === null ? '' : ` for ${plan.system}`}.${given.shorter === null ? '' : shorter[given.shorter]}`,
      detail: `${best}Then ${figures(given.column)}.${other === null ? '' : ` ${withUsual}${against}`}${why}`,
    };
  },
  fewElections(given, context) {
    const { plan, answer, at, name, withUsual, silence } = context;
    const place = plan.usual ?? 0;
    const { forecast, evidence } = describeElectionRate(plan, answer, place);
    const headline = `${withUsual || `With ${name(place)}`}, ${forecast}.`;
    if (given.column === null) return { headline, detail: `${evidence} ${explainUnavoidableElections(context)}`.trim() };
    const best = given.best ?? 0;
    const losesMessages = plan.columns.some(({ settings }) => settings.lossPercent > 0);
    const calm =
      given.column === best
        ? `With ${name(best)} or more, ${losesMessages ? 'these runs had none, but lost messages can still cause some' : 'expect none'}${best === 0 ? '; no shorter timeout was tried' : ''}.`
        : `These runs have none from ${name(best)} on${edgeOfPlot(plan, best)}. But ${describeMinElectionTimeout(plan.system, given.minimum)}, so take ${name(given.column)} or more.`;
    const rise = given.column > place ? describeRise(at(place), at(given.column)) : null;
    const cost =
      rise === null
        ? ''
        : ` But waiting out a stall takes longer than replacing the leader: the ${rise.statistic} time without a working leader rises from ${rise.from} at ${name(place)} to ${rise.to} at ${name(given.column)}.`;
    const before = given.column === best ? best - 1 : -1;
    const risk =
      before >= 0 && at(before).figure === 0 && at(before).trippedByStalls
        ? ` At ${name(before)} these runs had none, but the longest ${silence} could set one off.`
        : '';
    return {
      headline,
      detail: `${evidence} ${calm}${cost}${risk} With a longer timeout, the nodes also take longer to notice a real crash.`.trim(),
    };
  },
  slowNodes(given, { plan, at, figures, unfinished }) {
    const { slowNodes, nodes: all, slowFirst } = assertDefined(plan.columns[given.column], 'the column').settings;
    const none = slowFirst === 'leader' ? 'A slow leader slows down every write.' : 'No node may be slow.';
    const others = [...(given.column === 0 ? [] : [0]), ...(given.next === null ? [] : [given.next])];
    const more = others
      .map((place) =>
        at(place).p95 === null
          ? ` With ${describePlotColumn(plan, place)}, ${unfinished(place)}.`
          : ` With ${describePlotColumn(plan, place)} it’s ${formatMeasuredTime(at(place).half)} and ${formatMeasuredTime(at(place).p95)}.`,
      )
      .join('');
    const rise = describeRise(at(0), at(given.column));
    const allSlow =
      rise === null
        ? 'This much slowness makes little difference.'
        : `With ${describePlotColumn(plan, given.column)}, the ${rise.statistic} rises from ${rise.from} to ${rise.to}.`;
    return {
      headline:
        slowNodes === 0
          ? none
          : given.next === null
            ? allSlow
            : `${slowNodes} of ${all} nodes may be slow${slowFirst === 'leader' ? '' : ', as long as the leader isn’t'}.`,
      detail: `With ${describePlotColumn(plan, given.column)}, ${figures(given.column)}.${more}`,
    };
  },
  best: (given, { plan, dots, at, name, figures, unfinished }) =>
    given.column === 0
      ? {
          headline: `Nothing here does much better than ${describePlotColumn(plan, 0)}.`,
          detail: `${capitalize(figures(0))}.${belowMinimum(plan, 0)}`,
        }
      : {
          headline:
            belowMinimum(plan, given.column) === ''
              ? `Take ${plan.question.varies.length === 0 ? name(given.column) : describePlotColumn(plan, given.column)}.`
              : `Nothing here does much better than ${describePlotColumn(plan, given.column)}.${belowMinimum(plan, given.column)}`,
          detail: `Half of the ${dots} then cost ${formatMeasuredTime(at(given.column).half)} or less, and 95 of 100 cost ${formatMeasuredTime(at(given.column).p95)} or less. With ${describePlotColumn(plan, 0)}${at(0).p95 === null ? `, ${unfinished(0)}` : ` it’s ${formatMeasuredTime(at(0).half)} and ${formatMeasuredTime(at(0).p95)}`}.`,
        },
  freshRead(given, { plan, at }) {
    const { column: fresh } = given;
    const stale = [...plan.columns.keys()]
      .filter((place) => at(place).aboveZero > 0)
      .map(
        (place) =>
          `With ${describePlotColumn(plan, place)}, ${formatWithCommas(at(place).aboveZero)} of ${formatWithCommas(at(place).dots)} ${pluralize(at(place).dots, 'read', 'reads')} ${pluralize(at(place).aboveZero, 'was', 'were')} stale, by up to ${formatMeasuredTime(at(place).longest)}.`,
      );
    const drifting = plan.columns.findIndex(({ settings }) => exceedsLeaseDrift(settings));
    const clock = plan.columns[drifting]?.settings.clockPercent;
    const drift =
      clock === undefined
        ? ''
        : `A clock at ${formatSettingValue('clockPercent', clock)} is further off than a lease allows for, so lease reads aren’t safe${clock > 100 ? ' once another node leads' : ''}${at(drifting).aboveZero === 0 ? ', although none was stale here' : ''}. `;
    const lease = fresh !== null && plan.columns[fresh]?.settings.read === 'lease' ? ' A lease is only as good as your clocks.' : '';
    return {
      headline:
        fresh === null
          ? 'None of these reads can be relied on.'
          : `Of the reads that are ${drift === '' ? 'never stale' : 'safe'} here, ${describePlotColumn(plan, fresh)} is the quickest.`,
      detail: drift + (stale.join(' ') || 'No read was stale in these runs, but a local read can be.') + lease,
    };
  },
  compare(given, { plan, measure, dots, at, name, unfinished }) {
    const [quick, slow] = [at(given.column), at(given.slowest)];
    const [most, least] = given.factors.toSorted((a, b) => Math.abs(Math.log(b.times)) - Math.abs(Math.log(a.times)));
    const named = (setting: ExperimentSettingName): string =>
      (settingDefinitions[setting][0].kind === 'count' ? 'number of ' : '') + EXPERIMENT_SETTING_LABELS[setting];
    const growth =
      most && least
        ? ` The ${named(most.setting)} changes the time by a factor of ${formatEstimate(most.times)}, and the ${named(least.setting)} by ${formatEstimate(least.times)}.`
        : '';
    const published = plan.columns.flatMap(({ printed }, place) =>
      listPublishedStatisticNames(printed).map(
        (key) =>
          `With ${name(place)}, the ${STATISTIC_LABELS[key]} is ${formatMeasuredTime(at(place)[key])} here and ${formatMeasuredTime(printed[key] ?? null)} as published.`,
      ),
    );
    const apart = plan.columns.flatMap(({ printed }, place) =>
      listPublishedStatisticNames(printed).map((key) => Math.abs((at(place)[key] ?? Infinity) / (printed[key] ?? 1) - 1)),
    );
    if (apart.length > 0) {
      const percent = Math.ceil(100 * Math.max(...apart));
      const agreement =
        percent <= 25 ? `These runs come within ${percent} % of the published figures.` : 'These runs differ from the published figures.';
      if (plan.columns.every(({ values }) => values.timeoutMs === undefined)) return { headline: agreement, detail: published.join(' ') };
      const worst =
        slow.half === null
          ? `With ${name(given.slowest)}, ${unfinished(given.slowest)}`
          : `${name(given.slowest)} takes ${formatMeasuredTime(slow.half)}`;
      return {
        headline: `Half of the ${dots} are over in ${formatMeasuredTime(quick.half)} with ${name(given.column)}. ${worst}.`,
        detail: `${agreement} ${published.join(' ')}`,
      };
    }
    if (measure === 'write' && quick.figure !== null && slow.figure !== null)
      return {
        headline: `From ${formatEstimate(slow.figure)} to ${formatEstimate(quick.figure)} commands a second, at most, from ${countWithNoun(plan.columns[given.column]?.settings.clients ?? 0, 'client')}.`,
        detail: `With ${describePlotColumn(plan, given.column)} it’s ${formatEstimate(quick.figure)} a second, and one more command takes about ${formatMeasuredTime(quick.half)}. With ${describePlotColumn(plan, given.slowest)} it’s ${formatEstimate(slow.figure)} a second and ${formatMeasuredTime(slow.half)}.${growth}`,
      };
    return {
      headline: `${capitalize(describePlotColumn(plan, given.column))} is the quickest: half of the ${dots} are over in ${formatMeasuredTime(quick.half)}.${belowMinimum(plan, given.column)}`,
      detail: `With ${describePlotColumn(plan, given.slowest)} ${slow.half === null ? unfinished(given.slowest) : `it’s ${formatMeasuredTime(slow.half)}`}.${growth}`,
    };
  },
};

/** Explains why no timeout is advised against needless elections, although shorter ones may have had none in the trials. */
function explainUnavoidableElections({ plan, answer, name, silence }: ReturnType<typeof adviceContext>): string {
  const last = plan.columns.length - 1;
  const observed = (place: number): string => describeElectionRate(plan, answer, place).observed;
  const calm = answer.columns.findLastIndex(({ figure, never }) => figure === 0 && never === 0);
  const limit = plan.system !== null && usesTimeoutMultiplier(plan.system) ? ` ${describeMaxElectionTimeout(plan.system)}` : '';
  if (calm === last)
    return `At ${name(last)}, the longest timeout, these runs had none, but the longest ${silence} could set one off.${limit}`;
  const chance = calm < 0 ? '' : ` At ${name(calm)} there was ${observed(calm)}, which may be chance.`;
  return `The longest timeout, ${name(last)}, still had ${observed(last)}.${chance}${limit}`;
}

/**
 * Explains why a shorter timeout gains little, by comparing how often the first election fails. The advised timeout is compared
 * with the longest one that is at most a third of it, or else with the shortest. Empty if the shorter one doesn't fail more
 * often.
 */
function explainRetries(plan: ExperimentPlan, { columns }: ExperimentResult, advised: number): string {
  const timeoutAt = (place: number): number => resolveClusterTiming(assertDefined(plan.columns[place], 'the column').settings).timeout[0];
  const shorter = Math.max(
    0,
    plan.columns.findLastIndex((_, place) => 3 * timeoutAt(place) <= timeoutAt(advised)),
  );
  const [there = 0, here = 0] = [shorter, advised].map((place) => {
    const { causes, dots } = assertDefined(columns[place], 'the column');
    return Math.round(100 - (100 * (causes.firstTry ?? 0)) / dots);
  });
  if (there <= here) return '';
  return ` A shorter timeout starts the election sooner, but then the first try fails more often: ${countWithNoun(there, 'time')} in 100 at ${formatPlotColumnLabel(plan, shorter)}, and ${here} at ${formatPlotColumnLabel(plan, advised)}.`;
}

export function describeExperimentAdvice(plan: ExperimentPlan, answer: ExperimentResult): ExperimentAdviceText {
  const buildAdvice = ADVICE[answer.advice.kind] as (
    given: ExperimentAdvice,
    terms: ReturnType<typeof adviceContext>,
  ) => ExperimentAdviceText;
  return buildAdvice(answer.advice, adviceContext(plan, answer));
}

/** Explains why the trials of a column never end. */
export function explainUnfinishedTrials(plan: ExperimentPlan, place: number, { causes, dots }: ExperimentVariantStatistics): string {
  const { settings } = assertDefined(plan.columns[place], 'the column');
  const { roundTrip, write, timeout, heartbeatMs } = resolveClusterTiming(settings);
  if (causes.noMajority === dots) return 'Too few nodes are up to elect a leader.';
  if (2 * (causes.tooLong ?? 0) > dots) return 'These runs need too many events to simulate.';
  if (plan.question.measure === 'read') return 'The node can’t confirm that it leads, so it doesn’t answer.';
  if (hasLeaderLease(settings) && 2 * (roundTrip[1] + heartbeatMs) >= timeout[0])
    return `A heartbeat interval and a round trip of ${formatMeasuredTime(roundTrip[1])} don’t fit into the leader’s lease, half of the timeout.`;
  if (roundTrip[0] >= timeout[1])
    return `A round trip of ${formatMeasuredTime(roundTrip[0])} doesn’t fit into a timeout of at most ${formatMeasuredTime(timeout[1])}.`;
  if (roundTrip[1] + 2 * write[1] >= timeout[0])
    return `A vote needs a round trip and two writes, up to ${formatMeasuredTime(roundTrip[1] + 2 * write[1])}. That rarely fits into a timeout of ${formatMeasuredTime(timeout[0])}.`;
  if (timeout[1] - timeout[0] <= roundTrip[1] + write[1])
    return 'The timeouts are so much alike that the nodes keep asking at the same time.';
  return 'Too many messages are lost or late for a leader to last.';
}
