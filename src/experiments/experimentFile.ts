/** Writes an experiment's file with the user's choices in it. */
import type { ExperimentPlan } from './trials.ts';

/** `document` is the valid JSON value from which the experiment of the plan was read. */
export function formatExperimentFile(document: unknown, plan: Pick<ExperimentPlan, 'question' | 'values' | 'system'>): string {
  const original = document as { fields?: Record<string, object> };
  const { question, values, system } = plan;
  const fields = Object.fromEntries(question.fields.map(({ name }) => [name, { ...original.fields?.[name], value: values[name] }]));
  return `${JSON.stringify({ ...original, fields, times: question.times, system: system ?? undefined }, null, 2)}\n`;
}
