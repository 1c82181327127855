/**
 * The components around the result on the experiments page: the experiment's title and chooser, its input fields, the limitations of
 * its model, and the progress of its simulated runs.
 */
import { Pencil } from 'lucide-react';
import { useEffect, useId, useState } from 'react';
import { builtInExperiment, builtInExperimentJson } from '../../../experiments/builtInExperiments.ts';
import {
  recommendsElectionTimeout,
  type ExperimentInputField,
  isPublishedExperiment,
  parseExperimentFieldInput,
} from '../../../experiments/experimentDefinition.ts';
import type { ExperimentSettingValue } from '../../../experiments/experimentSettings.ts';
import { MODELLED_RAFT_SYSTEMS } from '../../../experiments/systems.ts';
import { assertDefined } from '../../../base/assert.ts';
import { switchExperiment } from '../../../session/experiments/experimentInput.ts';
import { Button } from '../../components/Button.tsx';
import { TextMenu } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { translateToPageLanguage, useExperimentWords } from '../../state/language.tsx';
import {
  startExperiment,
  experimentStore,
  resumeTrials,
  markExperimentFieldInvalid,
  setExperimentField,
  setModelledRaftSystem,
  stopTrials,
  useExperiment,
} from '../../state/experiments/experimentStore.ts';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './Experiments.module.css';

export function ExperimentHeader({ onFile }: { onFile: () => void }) {
  const words = useExperimentWords().questions;
  const { source, question } = useExperiment((state) => state.input);
  const entries = (): MenuEntry[] => {
    const all = Object.keys(builtInExperimentJson).flatMap((id) => {
      const other = assertDefined(builtInExperiment(id), id);
      const run = (): void => startExperiment(switchExperiment(experimentStore.getState().input, id));
      return { published: isPublishedExperiment(other), label: translateToPageLanguage(other.name), checked: id === source, run };
    });
    return [
      ...all.filter(({ published }) => !published),
      'separator',
      ...all.filter(({ published }) => published),
      'separator',
      { label: words.open, detail: words.openDetail, run: onFile },
    ];
  };
  return (
    <header className={styles.question}>
      <h2 tabIndex={-1} data-heading>
        {translateToPageLanguage(question.name)}
      </h2>
      {question.description !== null && <p>{translateToPageLanguage(question.description)}</p>}
      <TextMenu look="plain" label={words.label} align="start" entries={entries}>
        {words.choose}
      </TextMenu>
    </header>
  );
}

/** Shows the inputs for the experiment's fields. If `collapsible` is true, it shows only their values, and a click opens them in a dialog. */
export function ExperimentFields({ collapsible }: { collapsible: boolean }) {
  const words = useExperimentWords();
  const { question, origins } = useExperiment((state) => state.input);
  const [isOpen, setOpen] = useState(false);
  const values = useExperiment((state) => state.plan.values);
  const system = useExperiment((state) => state.plan.system);
  if (question.fields.length === 0 && !recommendsElectionTimeout(question)) return null;
  const valueOf = (field: ExperimentInputField): ExperimentSettingValue => values[field.name] ?? field.value;
  const fields = (
    <div className={styles.fields} role="group" aria-label={words.fields.label}>
      {recommendsElectionTimeout(question) && <SystemRow />}
      {question.fields.map((field) => (
        <FieldRow key={`${question.name} ${field.name}`} field={field} value={valueOf(field)} />
      ))}
    </div>
  );
  if (!collapsible) return fields;
  return (
    <>
      <button type="button" className={styles.folded} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <strong>{words.fields.label}</strong>
        <Pencil size={15} aria-hidden />
        <span className={styles.values}>
          {system !== null && (
            <span>
              {words.fields.system.label} <b>{system}</b>{' '}
            </span>
          )}
          {question.fields.map((field) => (
            <span key={field.name}>
              {translateToPageLanguage(field.label)} <b>{words.value(field.name, valueOf(field))}</b>{' '}
              {origins?.[field.name] === 'assumed' && `(${words.fields.origins.assumed}) `}
            </span>
          ))}
        </span>
      </button>
      {isOpen && (
        <Dialog title={words.fields.label} onClose={() => setOpen(false)}>
          {fields}
        </Dialog>
      )}
    </>
  );
}

function SystemRow() {
  const words = useExperimentWords().fields.system;
  const id = useId();
  const system = useExperiment(({ plan }) => plan.system);
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{words.label}</label>
      <select
        id={id}
        value={system ?? ''}
        onChange={(event) => setModelledRaftSystem(MODELLED_RAFT_SYSTEMS.find((each) => each === event.target.value) ?? null)}
      >
        <option value="">{words.none}</option>
        {MODELLED_RAFT_SYSTEMS.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
    </div>
  );
}

/** Typed text is applied after this long without a key press, or immediately on Enter. */
const TYPING_DEBOUNCE_MS = 600;

function FieldRow({ field, value }: { field: ExperimentInputField; value: ExperimentSettingValue }) {
  const words = useExperimentWords();
  const id = useId();
  const origin = useExperiment(({ input }) => input.origins?.[field.name]);
  /** The text being edited. Null while the field shows its current value. */
  const [typed, setTyped] = useState<string | null>(null);
  const [isValidated, setValidated] = useState(false);
  const applyText = (text: string): boolean => {
    const parsed = parseExperimentFieldInput(field, text);
    if (parsed !== null) setExperimentField(field.name, parsed);
    setValidated(true);
    return parsed !== null;
  };
  useEffect(() => {
    const timer = typed === null ? undefined : setTimeout(() => applyText(typed), TYPING_DEBOUNCE_MS);
    return () => clearTimeout(timer);
    // oxlint-disable-next-line react/exhaustive-deps -- only a key starts the wait again
  }, [typed]);
  const finish = (): void => {
    if (typed !== null && applyText(typed)) setTyped(null);
  };
  const isWrong = isValidated && typed !== null && parseExperimentFieldInput(field, typed) === null;
  useEffect(() => (isWrong ? markExperimentFieldInvalid(field.name) : undefined), [isWrong, field.name]);
  const onlyPauses = useExperiment(({ plan }) => field.name === 'stallMs' && plan.columns[0]?.settings.timers === 'hashicorp');
  const defaultHint = onlyPauses ? words.fields.onlyPauses : words.fields.hints[field.name];
  const meaning = origin === 'logs' && field.name === 'roundTripMs' ? words.fields.loggedRoundTrip : defaultHint;
  const hint = isWrong ? words.fields.wrong(words.fieldTakes(field)) : meaning;
  const text = typed ?? words.value(field.name, value);
  const choices =
    field.kind === 'switch' ? [true, false] : field.kind === 'choice' ? (field.choices as readonly ExperimentSettingValue[]) : null;
  return (
    <div className={styles.field}>
      <label htmlFor={id}>
        {translateToPageLanguage(field.label)} {origin !== undefined && <small data-origin={origin}>{words.fields.origins[origin]}</small>}
      </label>
      {choices === null ? (
        <input
          id={id}
          value={text}
          style={{ width: `${Math.min(18, Math.max(field.kind === 'count' ? 3 : 9, text.length + 1)) + 2}ch` }}
          autoComplete="off"
          {...VERBATIM_INPUT}
          aria-invalid={isWrong || undefined}
          aria-describedby={`${id}-hint`}
          onFocus={(event) => event.target.select()}
          onChange={(event) => {
            setTyped(event.target.value);
            // Keep an invalid field marked until it holds a valid value, so that the old advice doesn't reappear between two key presses.
            setValidated(isWrong);
          }}
          onBlur={finish}
          onKeyDown={(event) => {
            if (event.key === 'Enter') finish();
            if (event.key === 'Escape') setTyped(null);
          }}
        />
      ) : (
        <select
          id={id}
          value={String(value)}
          onChange={(event) => setExperimentField(field.name, choices[event.target.selectedIndex] ?? value)}
        >
          {choices.map((choice) => (
            <option key={String(choice)} value={String(choice)}>
              {words.fields.choices[String(choice)] ?? words.value(field.name, choice)}
            </option>
          ))}
        </select>
      )}
      <p id={`${id}-hint`} className={styles.fieldHint} data-wrong={isWrong || undefined} aria-live="polite">
        {hint}
      </p>
    </div>
  );
}

/** Lists what an experiment's simulation leaves out, compared with a real cluster. */
export function SimulationLimitationsList() {
  const words = useExperimentWords();
  const leavesOut = words.leftOut(useExperiment((state) => state.plan));
  return (
    <section className={styles.leftOut}>
      <h3>{words.leavesOut}</h3>
      {(leavesOut.length > 0 ? leavesOut : [words.alwaysLeftOut]).map((sentence, i) => (
        <p key={i}>{translateToPageLanguage(sentence)}</p>
      ))}
    </section>
  );
}

export function TrialProgress() {
  const words = useExperimentWords().count;
  const plan = useExperiment((state) => state.plan);
  const count = useExperiment((state) => state.count);
  const finished = useExperiment(({ columns }) => columns.reduce((sum, columnTrials) => sum + columnTrials.length, 0));
  const tookMs = useExperiment((state) => state.tookMs);
  const wanted = useExperiment(({ input }) => input.question.times);
  if (count === 'complete')
    return (
      <p className={styles.progress}>
        {words.all(plan, finished, tookMs)}
        {wanted > plan.question.times && `. ${words.fewer(wanted)}`}
      </p>
    );
  const isRunning = count === 'counting' || count === 'waiting';
  return (
    <div className={styles.progress} data-unfinished>
      <span>
        {words.soFar(plan, finished)}
        <progress aria-label={words.label} value={finished} max={plan.question.times * plan.columns.length} />
      </span>
      <Button onClick={isRunning ? stopTrials : resumeTrials}>
        {isRunning ? words.stop : count === 'stopped' ? words.goOn : words.again}
      </Button>
    </div>
  );
}
