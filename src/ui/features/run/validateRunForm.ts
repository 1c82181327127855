/** From what was typed to a setup, or to sentences that say what is wrong, where, and what was expected. */
import { freshCluster, type RunSetup } from '../../../trace/run.ts';
import type { AskedWords, FirstWords } from '../../../words/catalogue.ts';
import { FormRemarks, type NumberBounds, type FormRemark as Remark } from '../../state/formRemarks.ts';
import { optionsOfDraft } from '../../state/optionDraft.ts';
import type { RunField, RunForm } from './runForm.ts';

export type RunFormRemark = Remark<RunField>;

export interface CheckedRunForm {
  /** Null as long as there are errors. */
  readonly setup: RunSetup | null;
  readonly errors: readonly RunFormRemark[];
  /** What is allowed and yet likely not meant. */
  readonly warnings: readonly RunFormRemark[];
}

export const SIZE_MAX = 9;
export const SEED_MAX = Number.MAX_SAFE_INTEGER;
/** A minute: longer than any timeout that somebody waits for in front of a screen. */
export const MS_MAX = 60_000;

const count = (high: number): NumberBounds => ({ low: 1, high, whole: true, unit: '' });
const ms = (low: number): NumberBounds => ({ low, high: MS_MAX, whole: false, unit: ' ms' });
const percent: NumberBounds = { low: 0, high: 100, whole: false, unit: ' %' };

/** Checks every field; gives the setup of the new run when none is wrong. */
export function validateRunForm(form: RunForm, words: FirstWords & AskedWords): CheckedRunForm {
  const remarks = new FormRemarks<RunField>(words.forms);
  const { fields } = words.run;
  const size = remarks.number('size', fields.size.label, form.size, count(SIZE_MAX));
  const seed = remarks.number('seed', fields.seed.label, form.seed, { low: 0, high: SEED_MAX, whole: true, unit: '' });
  const election = remarks.range('election', fields.election.label, form.election, ms(1));
  const heartbeat = remarks.number('heartbeat', fields.heartbeat.label, form.heartbeat, ms(1));
  const latency = remarks.range('latency', fields.latency.label, form.latency, ms(0));
  const fsync = remarks.range('fsync', fields.fsync.label, form.fsync, ms(0));
  const loss = remarks.number('loss', fields.loss.label, form.loss, percent);
  const duplicate = remarks.number('duplicate', fields.duplicate.label, form.duplicate, percent);
  const options = optionsOfDraft(form.options, remarks, words.options);
  const { errors } = remarks;
  const warnings = warningsOf({ size, election, heartbeat, latency, fsync, loss }, words.run.warnings);
  if (errors.length > 0) return { setup: null, errors, warnings };
  const setup: RunSetup = {
    seed,
    cluster: { ...freshCluster(size, { electionTimeoutMs: election, heartbeatMs: heartbeat, ...options }), bugs: form.bugs },
    network: { mode: 'timed', latencyMs: latency, loss: loss / 100, duplicate: duplicate / 100, reorder: form.reorder },
    disk: { fsyncMs: fsync },
  };
  return { setup, errors, warnings };
}

interface FormNumbers {
  readonly size: number;
  readonly election: readonly [number, number];
  readonly heartbeat: number;
  readonly latency: readonly [number, number];
  readonly fsync: readonly [number, number];
  readonly loss: number;
}

/** NaN compares as false, so a field that is wrong already gets no warning as well. */
function warningsOf(
  { size, election, heartbeat, latency, fsync, loss }: FormNumbers,
  words: AskedWords['run']['warnings'],
): RunFormRemark[] {
  const warnings: RunFormRemark[] = [];
  const warn = (field: RunField, text: string) => warnings.push({ field, text });
  const [shortest, longest] = election;
  const round = 2 * latency[1] + fsync[1];
  if (heartbeat >= shortest) {
    warn('heartbeat', words.rareHeartbeat(heartbeat, shortest));
  } else if (heartbeat + latency[1] >= shortest) {
    warn('heartbeat', words.lateHeartbeat(heartbeat, latency[1], shortest));
  }
  if (shortest === longest && size > 1) warn('election', words.sameTimeouts);
  if (round >= longest) warn('election', words.slowVotes(round, longest));
  if (loss === 100) warn('loss', words.nothingArrives);
  return warnings;
}
