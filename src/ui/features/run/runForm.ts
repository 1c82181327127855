// Defines the New run form, its timing presets, and its validation into a run's starting configuration. Fields hold strings and
// booleans, so that half-typed numbers can be represented.

import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { emptyClusterSetup, type RunSetup } from '../../../trace/run.ts';
import type { LazyDialogWords, CoreUiWords } from '../../../i18n/catalogue.ts';
import {
  raftOptionsToDraft,
  type FormFieldError as Remark,
  FormValidator,
  type NumberBounds,
  type RaftOptionsDraft,
  type EditableRaftOptionKey,
  draftToRaftOptions,
  type NumberRangeDraft,
  toNumberRangeDraft,
} from '../../state/formDrafts.ts';

/** The timing fields of the form for a new run that a preset sets together, all in ms. */
export interface TimingFields {
  readonly election: NumberRangeDraft;
  readonly heartbeat: string;
  readonly latency: NumberRangeDraft;
  readonly fsync: NumberRangeDraft;
}

/** The fields of the New run form as typed, before validation. */
export interface RunForm extends TimingFields {
  readonly size: string;
  readonly seed: string;
  /** Message loss, in percent. */
  readonly loss: string;
  /** Message duplication, in percent. */
  readonly duplicate: string;
  readonly reorder: boolean;
  /** The Raft options, as typed. */
  readonly options: RaftOptionsDraft;
  /** The names of the enabled known bugs. */
  readonly bugs: readonly string[];
}

export type RunFormFieldName = Exclude<keyof RunForm, 'options' | 'bugs'> | EditableRaftOptionKey;

const percent = (probability: number): string => String(Math.round(probability * 10_000) / 100);

/**
 * The source of the initial values in the form for a new run: the page's default run, which follows the paper, or the current run
 * (`'present'`).
 */
export type RunFormPrefillSource = 'defaults' | 'present';

/**
 * Returns the initial values of the form for a new run. The deliberate Raft bugs always start disabled, so that nobody carries
 * one into a new run unawares.
 */
export function initialRunForm(beginning: RunFormPrefillSource, present: RunSetup): RunForm {
  return { ...setupToRunForm(beginning === 'present' ? present : firstVisitSetup), bugs: [] };
}

/** Returns the values of the form for a new run, filled in with an existing run's settings. The run's history isn't carried over. */
export function setupToRunForm({ seed, cluster, network, disk }: RunSetup): RunForm {
  const { options } = cluster;
  return {
    size: String(Math.min(9, cluster.nodes.length)),
    seed: String(seed),
    election: toNumberRangeDraft(options.electionTimeoutMs),
    heartbeat: String(options.heartbeatMs),
    latency: toNumberRangeDraft(network.latencyMs),
    fsync: toNumberRangeDraft(disk.fsyncMs),
    loss: percent(network.loss),
    duplicate: percent(network.duplicate),
    reorder: network.reorder,
    options: raftOptionsToDraft(options),
    bugs: cluster.bugs,
  };
}

/** Completes the form's result with what the form can't show of `present`: manual modes and, unless their number was changed, the nodes. */
export function keepHiddenSettings({ seed, cluster, network, disk }: RunSetup, present: RunSetup): RunSetup {
  const members = String(cluster.nodes.length) === setupToRunForm(present).size ? present.cluster : cluster;
  return {
    seed,
    cluster: { ...members, options: cluster.options, bugs: cluster.bugs },
    network: { ...network, mode: present.network.mode },
    disk: { ...present.disk, ...disk },
  };
}

/**
 * Counts the settings in the New run dialog, other than the cluster size, that differ from the defaults. The dialog shows this
 * count because those settings may be collapsed.
 */
export function countChangedSettings(form: RunForm): number {
  const settings = ({ options, ...rest }: RunForm): Record<string, unknown> => ({ ...rest, ...options, size: null });
  const usual = settings(setupToRunForm(firstVisitSetup));
  return Object.entries(settings(form)).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name])).length;
}

// A named set of timings that suit each other.

export interface TimingPreset {
  readonly name: Exclude<keyof LazyDialogWords['run']['presets'], 'custom'>;
  readonly timing: TimingFields;
}

const msRange = (low: number, high: number) => ({ low: String(low), high: String(high) });

export const timingPresets: readonly TimingPreset[] = [
  {
    name: 'playground',
    timing: { election: msRange(150, 300), heartbeat: '50', latency: msRange(20, 40), fsync: msRange(2, 6) },
  },
  {
    name: 'paper',
    timing: { election: msRange(150, 300), heartbeat: '75', latency: msRange(5, 8), fsync: msRange(0, 2) },
  },
  {
    name: 'raftos',
    timing: { election: msRange(1500, 4500), heartbeat: '300', latency: msRange(1, 3), fsync: msRange(0, 2) },
  },
];

const sameTiming = (a: TimingFields, b: TimingFields): boolean =>
  a.heartbeat === b.heartbeat &&
  (['election', 'latency', 'fsync'] as const).every((key) => a[key].low === b[key].low && a[key].high === b[key].high);

/** Returns the preset that matches the form's timings, or null if they are custom. */
export function findMatchingTimingPreset(form: RunForm): TimingPreset | null {
  return timingPresets.find((preset) => sameTiming(preset.timing, form)) ?? null;
}

// An error or warning about one field of the New run form.

export type RunFormValidationMessage = Remark<RunFormFieldName>;

/** The result of validating the New run form. */
export interface RunFormValidation {
  /** The parsed setup, or null if there are errors. */
  readonly setup: RunSetup | null;
  readonly errors: readonly RunFormValidationMessage[];
  /** Remarks on values that are allowed but probably unintended. */
  readonly warnings: readonly RunFormValidationMessage[];
}

export const MAX_CLUSTER_SIZE = 9;
export const MAX_SEED = Number.MAX_SAFE_INTEGER;
/** The largest duration that the form accepts. A minute is longer than anyone would wait for a timeout in front of a screen. */
export const MAX_TIMING_FIELD_MS = 60_000;

const count = (high: number): NumberBounds => ({ low: 1, high, whole: true, unit: '' });
export const msFrom = (low: number): NumberBounds => ({ low, high: MAX_TIMING_FIELD_MS, whole: false, unit: ' ms' });
const percentBounds: NumberBounds = { low: 0, high: 100, whole: false, unit: ' %' };

/** Validates every field of the form for a new run and, if there are no errors, returns the run's starting configuration. */
export function validateRunForm(form: RunForm, words: CoreUiWords & LazyDialogWords): RunFormValidation {
  const remarks = new FormValidator<RunFormFieldName>(words.forms);
  const { fields } = words.run;
  const size = remarks.number('size', fields.size.label, form.size, count(MAX_CLUSTER_SIZE));
  const seed = remarks.number('seed', fields.seed.label, form.seed, { low: 0, high: MAX_SEED, whole: true, unit: '' });
  const election = remarks.range('election', fields.election.label, form.election, msFrom(1));
  const heartbeat = remarks.number('heartbeat', fields.heartbeat.label, form.heartbeat, msFrom(1));
  const latency = remarks.range('latency', fields.latency.label, form.latency, msFrom(0));
  const fsync = remarks.range('fsync', fields.fsync.label, form.fsync, msFrom(0));
  const loss = remarks.number('loss', fields.loss.label, form.loss, percentBounds);
  const duplicate = remarks.number('duplicate', fields.duplicate.label, form.duplicate, percentBounds);
  const options = draftToRaftOptions(form.options, remarks, words.options);
  const { errors } = remarks;
  const warnings = warningsOf({ size, election, heartbeat, latency, fsync, loss }, words.run.warnings);
  if (errors.length > 0) return { setup: null, errors, warnings };
  const setup: RunSetup = {
    seed,
    cluster: { ...emptyClusterSetup(size, { electionTimeoutMs: election, heartbeatMs: heartbeat, ...options }), bugs: form.bugs },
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

/**
 * Returns warnings about risky combinations of settings. An invalid field is NaN, which compares as false, so it gets no warning
 * on top of its error.
 */
function warningsOf(
  { size, election, heartbeat, latency, fsync, loss }: FormNumbers,
  words: LazyDialogWords['run']['warnings'],
): RunFormValidationMessage[] {
  const warnings: RunFormValidationMessage[] = [];
  const warn = (field: RunFormFieldName, text: string) => warnings.push({ field, text });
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
