/**
 * Puts the results of experiments into words, for the page and the command line: warnings, and the summary and CSV tables.
 *
 * An experiment runs many trials for each column of its plot, and a column is one combination of settings. The parameter `place`
 * is always the index of a column.
 */
import { type ExperimentResult, minReliableTrials } from '../../experiments/experimentResult.ts';
import { type ExperimentTrial, type ExperimentPlan, type ReplayableTrial } from '../../experiments/trials.ts';
import { type AdvisedTimeoutConfigSnippet, buildAdvisedConfigSnippet } from '../../experiments/systemConfig.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { isSameJson } from '../../base/sameJson.ts';
import type { ExperimentInput } from '../../session/experiments/experimentInput.ts';
import type { RichText } from '../text.ts';
import { explainExperimentTrial, formatMeasuredTime } from './trialReasons.ts';
import { countWithNoun } from './nouns.ts';
import {
  describeHeartbeatDifference,
  listRecommendedConfigRisks,
  listTimerModelAssumptions,
  describeTimeoutTuningRules,
} from './systemWords.ts';
import {
  formatEstimate,
  formatSettingValue,
  describeAllowedValues,
  EXPERIMENT_SETTING_LABELS,
  formatPlotColumnLabel,
  describePlotColumn,
  EXPERIMENT_METRIC_LABELS,
  TRIAL_CAUSE_LABELS,
  STATISTIC_LABELS,
  listPublishedStatisticNames,
} from './experimentLabels.ts';
import { describeExperimentAdvice, experimentBaselineLabel, explainUnfinishedTrials } from './experimentAdvice.ts';

/** Lists the limitations of the experiment and of its model, each in a sentence or two. */
function listLimitations(plan: ExperimentPlan): string[] {
  return [...plan.question.leavesOut, ...listTimerModelAssumptions(plan)];
}

function warnOfFewTrials(plan: ExperimentPlan): string[] {
  const [{ times }, needed] = [plan.question, minReliableTrials(plan)];
  if (times >= needed) return [];
  return [
    `This result rests on only ${countWithNoun(times, 'trial')} for each setting, and may be chance. Run at least ${needed} before you rely on it.`,
  ];
}

/** Returns the warnings that must accompany the advice: too few trials, and the risks of a real system's settings. */
function listWarnings(plan: ExperimentPlan, answer: ExperimentResult): string[] {
  // These results don't depend on the measured times.
  if (['counting', 'noMajority', 'stallsTooLong'].includes(answer.advice.kind)) return [];
  const flags = buildAdvisedConfigSnippet(plan, answer);
  return [...warnOfFewTrials(plan), ...(flags === null ? [] : listRecommendedConfigRisks(flags))];
}

/**
 * Returns the warnings and notes that accompany an exported system configuration. `origins` has the fields whose values were
 * neither entered by the user nor presets.
 */
function systemConfigNotes(plan: ExperimentPlan, flags: AdvisedTimeoutConfigSnippet, origins: ExperimentInput['origins'] = null) {
  const inputs = plan.question.fields.map(({ name, label, value: preset }) => {
    const is = plan.values[name] ?? preset;
    const origin = origins?.[name] === 'logs' ? 'from your logs' : (origins?.[name] ?? (isSameJson(is, preset) ? 'preset' : null));
    return `${label}: ${formatSettingValue(name, is)}${origin === null ? '' : ` (${origin})`}`;
  });
  return {
    warnings: [...warnOfFewTrials(plan), ...listRecommendedConfigRisks(flags)],
    notes: [
      ...(inputs.length === 0 ? [] : [`This rests on ${inputs.join('; ')}.`]),
      describeTimeoutTuningRules(flags),
      ...describeHeartbeatDifference(flags),
    ],
  };
}

/** Builds the human-readable summary table: a header row, then one row for each column of the plot. */
function summaryTable(plan: ExperimentPlan, { columns }: ExperimentResult): string[][] {
  const words = EXPERIMENT_METRIC_LABELS[plan.question.measure];
  const hasFigure = columns.some((each) => each.figure !== null);
  const printed = plan.columns.map((each) =>
    listPublishedStatisticNames(each.printed)
      .map((key) => `${STATISTIC_LABELS[key]} ${formatMeasuredTime(each.printed[key] ?? null)}`)
      .join(', '),
  );
  const isPrinted = printed.some((text) => text !== '');
  const heads = ['half', '95 of 100', ...(isPrinted ? ['999 of 1,000'] : []), 'longest', 'mean', words.never];
  return [
    [variedSettings(plan), ...heads, ...(hasFigure ? [words.figure ?? ''] : []), ...(isPrinted ? ['as published'] : [])],
    ...columns.map((each, place) => [
      formatPlotColumnLabel(plan, place),
      ...[each.half, each.p95, ...(isPrinted ? [each.p999] : []), each.longest, each.mean].map(formatMeasuredTime),
      formatWithCommas(each.never),
      ...(hasFigure ? [each.figure === null ? '' : formatEstimate(each.figure)] : []),
      ...(isPrinted ? [printed[place] ?? ''] : []),
    ]),
  ];
}

/** Names the settings that differ between columns. Empty if the columns are identified by their labels. */
function variedSettings({ question }: ExperimentPlan): string {
  return question.varies.map((name) => EXPERIMENT_SETTING_LABELS[name]).join(' and ');
}

/**
 * Builds the table for a spreadsheet: a header row, then one row of plain numbers for each trial. `ms` is empty if the trial
 * never ended.
 */
function trialTable(plan: ExperimentPlan, dots: readonly ExperimentTrial[]): string[][] {
  const { varies } = plan.question;
  const keys = plan.columns.map(({ label, settings }) =>
    label === null ? varies.map((name) => [settings[name]].flat().join('–')) : [escapeAndTruncate(label, 400)],
  );
  return [
    [...(varies.length === 0 ? ['column'] : varies), 'number', 'ms', 'elections', 'why'],
    ...dots
      .toSorted((a, b) => a.column - b.column || a.number - b.number)
      .map((dot) => [
        ...(keys[dot.column] ?? []),
        String(dot.number),
        String(dot.ms ?? ''),
        String(dot.elections),
        TRIAL_CAUSE_LABELS[dot.cause],
      ]),
  ];
}

export const experimentWords = {
  time: formatMeasuredTime,
  about: formatEstimate,
  value: formatSettingValue,
  fieldTakes: describeAllowedValues,
  column: formatPlotColumnLabel,
  varied: variedSettings,
  measures: EXPERIMENT_METRIC_LABELS,
  causes: TRIAL_CAUSE_LABELS,
  printed: STATISTIC_LABELS,
  advice: describeExperimentAdvice,
  warnings: listWarnings,
  whyNever: explainUnfinishedTrials,
  /** Explains why one trial took as long as it did. */
  why: ({ reason, dot }: Pick<ReplayableTrial, 'reason' | 'dot'>): RichText => explainExperimentTrial(reason, dot.ms),
  /** Names one trial: `failure 841 of 1,000 at 300 ms`. */
  whichDot: (plan: ExperimentPlan, dot: Pick<ExperimentTrial, 'column' | 'number'>): string =>
    `${EXPERIMENT_METRIC_LABELS[plan.question.measure].dot} ${formatWithCommas(dot.number)} of ${formatWithCommas(plan.question.times)} ${plan.question.varies.join() === 'timeoutMs' ? `at ${formatPlotColumnLabel(plan, dot.column)}` : `with ${describePlotColumn(plan, dot.column)}`}`,
  usualLabel: experimentBaselineLabel,
  leftOut: listLimitations,
  flagNotes: systemConfigNotes,
  summaryTable,
  dotTable: trialTable,
  leavesOut: 'What this leaves out',
};
