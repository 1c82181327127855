/** Formats the result of the `experiment` command as text or JSON. */
import { assertDefined } from '../../base/assert.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ExperimentResult } from '../../experiments/experimentResult.ts';
import type { ExperimentPlan } from '../../experiments/trials.ts';
import { builtInExperiment, builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import { buildAdvisedConfigSnippet } from '../../experiments/systemConfig.ts';
import { experimentWords as words } from '../../i18n/en/experimentWords.ts';
import type { AnsiTextStyles } from '../io/style.ts';

/** Lists the bundled experiments, with the default values of their adjustable settings. */
export function formatExperimentList(): string {
  return Object.keys(builtInExperimentJson)
    .map((id) => {
      const { name, fields } = assertDefined(builtInExperiment(id), id);
      const values = fields.map((field) => `${field.name}=${[field.value].flat().join('-')}`);
      return `${id.padEnd(19)}${name}\n${''.padEnd(19)}${values.join(' ')}\n`;
    })
    .join('\n');
}

export function formatExperimentReport(plan: ExperimentPlan, result: ExperimentResult, style: AnsiTextStyles): string {
  const { name, fields, measure, times } = plan.question;
  const leavesOut = words.leftOut(plan);
  const { headline, detail } = words.advice(plan, result);
  const rows = words.summaryTable(plan, result);
  const width = (at: number): number => Math.max(...rows.map((row) => row[at]?.length ?? 0));
  const advised = result.advice.kind === 'compare' || !('column' in result.advice) ? null : result.advice.column;
  const table = rows.map((row, line) => {
    const cells = row.map((cell, at) => (at === 0 ? cell.padEnd(width(at)) : cell.padStart(width(at))));
    return `${line - 1 === advised ? '>' : ' '} ${cells.join('   ')}`.trimEnd();
  });
  const hopeless = result.columns.flatMap((column, place) =>
    column.never === column.dots && !detail.includes(words.whyNever(plan, place, column))
      ? [`${words.column(plan, place)}: ${words.whyNever(plan, place, column)}`]
      : [],
  );
  const { axis, dots } = words.measures[measure];
  const parts = [
    [
      name,
      ...fields.map((field) => `  ${field.label}: ${words.value(field.name, plan.values[field.name] ?? field.value)} (${field.name})`),
    ],
    [headline, detail],
    [`${axis}, in ${formatWithCommas(times)} ${dots} each:`, ...table],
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
  const advice = { ...result.advice, ...words.advice(plan, result) };
  return `${JSON.stringify({ question: name, measure, fields: plan.values, times, advice, ...exported, columns, leavesOut: words.leftOut(plan) }, null, 2)}\n`;
}
