/** Formats the result of the `experiment` command as text or JSON. */
import { assertDefined } from '../../base/assert.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ExperimentResult } from '../../experiments/experimentResult.ts';
import type { ExperimentPlan } from '../../experiments/trials.ts';
import { builtInExperiment, builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import type { PartialExperimentSettings } from '../../experiments/experimentSettings.ts';
import { type AdvisedTimeoutConfigSnippet, buildAdvisedConfigSnippet } from '../../experiments/systemConfig.ts';
import { experimentWords as words } from '../../i18n/en/experimentWords.ts';
import { describeHeartbeatDifference, describeTimeoutTuningRules } from '../../i18n/en/systemWords.ts';
import { type AnsiTextStyles, columnWidth, padToWidth } from '../io/style.ts';
import { formatListJson } from './listReport.ts';

/** Lists the bundled experiments, with the default values of their adjustable settings. */
export function formatExperimentList(isJson: boolean): string {
  const items = Object.keys(builtInExperimentJson).map((id) => {
    const { name, fields } = assertDefined(builtInExperiment(id), id);
    return { name: id, title: name, fields: Object.fromEntries(fields.map((field) => [field.name, field.value])) };
  });
  if (isJson) return formatListJson(items);
  return items.map(({ name, title, fields }) => `${name.padEnd(19)}${title}\n${''.padEnd(19)}${formatFieldArguments(fields)}\n`).join('\n');
}

/** Formats the values of fields as the `FIELD=VALUE` arguments that set them. */
export function formatFieldArguments(values: PartialExperimentSettings): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${[value].flat().join('-')}`)
    .join(' ');
}

/** Lists the experiment's inputs, with the names by which they are set. Those that aren't in `typed` are marked as presets. */
function inputLines({ question, values }: ExperimentPlan, typed: PartialExperimentSettings): string[] {
  return question.fields.map(({ name, label, value }) => {
    const remarks = [...(name === label ? [] : [name]), ...(name in typed ? [] : ['preset'])];
    return `  ${label}: ${words.value(name, values[name] ?? value)}${remarks.length === 0 ? '' : ` (${remarks.join(', ')})`}`;
  });
}

/** Returns the advice and its warnings, one to a line. */
export function adviceLines(plan: ExperimentPlan, result: ExperimentResult): string[] {
  const { headline, detail } = words.advice(plan, result);
  return [headline, detail, ...words.warnings(plan, result).map((warning) => `Warning: ${warning}`)];
}

/** Returns the lines that accompany a system's advised settings: their inputs, and how the trials differ from them. */
export function explainAdvisedSettings(
  plan: ExperimentPlan,
  flags: AdvisedTimeoutConfigSnippet,
  typed: PartialExperimentSettings,
): string[] {
  return [
    'This rests on:',
    ...inputLines(plan, typed),
    `  trials for each timeout: ${formatWithCommas(plan.question.times)} (--trials)`,
    describeTimeoutTuningRules(flags),
    `${words.leavesOut}:`,
    ...[...words.leftOut(plan), ...describeHeartbeatDifference(flags)].map((each) => `  ${each}`),
  ];
}

export function formatExperimentReport(
  plan: ExperimentPlan,
  result: ExperimentResult,
  typed: PartialExperimentSettings,
  style: AnsiTextStyles,
): string {
  const { name, measure, times } = plan.question;
  const leavesOut = words.leftOut(plan);
  const { detail } = words.advice(plan, result);
  const rows = words.summaryTable(plan, result);
  const width = (at: number): number => columnWidth(rows.map((row) => row[at] ?? ''));
  const advised = result.advice.kind === 'compare' || !('column' in result.advice) ? null : result.advice.column;
  const table = rows.map((row, line) => {
    const cells = row.map((cell, at) => (at === 0 ? padToWidth(cell, width(at)) : cell.padStart(width(at))));
    return `${line - 1 === advised ? '>' : ' '} ${cells.join('   ')}`.trimEnd();
  });
  const hopeless = result.columns.flatMap((column, place) =>
    column.never === column.dots && !detail.includes(words.whyNever(plan, place, column))
      ? [`${words.column(plan, place)}: ${words.whyNever(plan, place, column)}`]
      : [],
  );
  const { axis, dot, dots } = words.measures[measure];
  const parts = [
    [name, ...(plan.system === null ? [] : [`  system: ${plan.system}`]), ...inputLines(plan, typed)],
    adviceLines(plan, result),
    [`${axis}, in ${formatWithCommas(times)} ${times === 1 ? dot : dots} each:`, ...table],
    result.advice.kind === 'noMajority' ? [] : hopeless,
    leavesOut.length === 0 ? [] : [`${words.leavesOut}:`, ...leavesOut.map((sentence) => `  ${sentence}`)],
  ];
  const safe = (lines: readonly string[]): string => lines.map((line) => escapeAndTruncate(line, 1000)).join('\n');
  return `${parts
    .filter((lines) => lines.length > 0)
    .map(safe)
    .map((text, part) => (part <= 1 ? text.replace(/^.*/, style.bold) : text.replace(/^>.*/m, style.green)))
    .join('\n\n')}\n`;
}

export function formatExperimentResultJson(plan: ExperimentPlan, result: ExperimentResult): string {
  const { name, measure, times } = plan.question;
  const flags = buildAdvisedConfigSnippet(plan, result);
  const exported = plan.system !== null && {
    system: plan.system,
    flags: flags && { text: flags.text, timeoutMs: flags.timeoutMs, ...words.flagNotes(plan, flags) },
  };
  const columns = plan.columns.map(({ values, printed }, place) => ({
    label: words.column(plan, place),
    values,
    ...result.columns[place],
    ...(Object.keys(printed).length > 0 && { printed }),
  }));
  const advice = { ...result.advice, ...words.advice(plan, result), warnings: words.warnings(plan, result) };
  return `${JSON.stringify({ question: name, measure, fields: plan.values, times, advice, ...exported, columns, leavesOut: words.leftOut(plan) }, null, 2)}\n`;
}
