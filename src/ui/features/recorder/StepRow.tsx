// One row of the list of steps: its sentence, its result, and the controls that move, change or delete it.

import { BookOpen, Check, Ellipsis, GripVertical, Minus, Trash2, TriangleAlert, X } from 'lucide-react';
import { type KeyboardEvent, memo, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { addWaits, moveStep, spliceSteps } from '../../../scenarios/recording/editSteps.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { RecordedStepResult } from '../../../session/contract/recording.ts';
import { statusOfStep } from '../../../session/facts/recorder/recordingFacts.ts';
import type { ScenarioDocument, StepDocument } from '../../../trace/scenario.ts';
import { Button } from '../../components/Button.tsx';
import { IconMenu } from '../../components/Controls.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { editRecording, recorderStore, selectStep } from '../../state/recorder/recording.ts';
import { openDraft, type StepDraft, stepDraftStore } from '../../state/recorder/stepDrafts.ts';
import { useRecorderWords } from '../../state/recorder/useRecording.ts';
import { StepForm } from './StepForms.tsx';
import { StepSentence } from './StepSentence.tsx';
import styles from './Steps.module.css';

interface StepRowProps {
  readonly scenario: ScenarioDocument;
  readonly step: StepDocument;
  readonly index: number;
  readonly result: RecordedStepResult | undefined;
  readonly ids: readonly string[];
  /** For each chapter, the index of the step that it ends with. */
  readonly chapterSteps: readonly number[];
  /** True if the step comes after the moment that is shown. */
  readonly isAhead: boolean;
}

const statusIcons = { passes: Check, vacuous: TriangleAlert, fails: X, noEffect: Minus, notReached: Minus, done: null };
const DRAG_TYPE = 'application/x-raft-step';

const move = (page: PageController, from: number, to: number) =>
  void editRecording(page, (document) => moveStep(document, from, to), from, to);
const replace = (page: PageController, index: number, ...steps: StepDocument[]) =>
  editRecording(page, (document) => spliceSteps(document, index, 1, steps), index);

export const StepRow = memo(function Row({ scenario, step, index, result, ids, chapterSteps, isAhead }: StepRowProps) {
  const page = usePage();
  const words = useRecorderWords();
  const isSelected = useStore(recorderStore, ({ selected }) => selected === index);
  const earlierValue = useStore(recorderStore, ({ edit }) => (edit?.replaced?.index === index ? words.earlierValue(edit) : null));
  const { drafts, opened, openForm } = useStepForms(scenario, index);
  const [isDropTarget, setDropTarget] = useState(false);
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (!isSelected) return;
    row.current?.scrollIntoView({ block: 'nearest' });
    if (document.activeElement?.hasAttribute('data-step-handle') === true) row.current?.querySelector('button')?.focus();
  }, [isSelected, result]);
  const status = statusOfStep(step, result);
  const Icon = statusIcons[status];
  const names = result?.names ?? [];
  const count = scenario.steps?.length ?? 0;
  const entries = [
    ...(index > 0 ? [{ ...words.moveUp, run: () => move(page, index, index - 1) }] : []),
    ...(index < count - 1 ? [{ ...words.moveDown, run: () => move(page, index, index + 1) }] : []),
    { label: words.editJson, run: () => openForm('json') },
    ...(chapterSteps.includes(index) ? [] : [{ label: words.chapter.add, run: () => openForm('newChapter') }]),
    { ...words.remove, bad: true, run: () => void replace(page, index) },
  ];
  return (
    <li
      ref={row}
      className={styles.row}
      aria-current={isSelected ? 'step' : undefined}
      data-status={status}
      data-ahead={isAhead || undefined}
      data-drop={isDropTarget || undefined}
      onClick={({ target }) => (target as Element).closest('button, input, form, [role=menu]') === null && selectStep(page, index)}
      onDragOver={(event) => {
        if (!event.dataTransfer.types.includes(DRAG_TYPE)) return;
        event.preventDefault();
        setDropTarget(true);
      }}
      onDragLeave={() => setDropTarget(false)}
      onDrop={({ dataTransfer }) => {
        setDropTarget(false);
        const from = Number.parseInt(dataTransfer.getData(DRAG_TYPE));
        if (from < count) move(page, from, index);
      }}
    >
      <StepHandle index={index} count={count} />
      <span className={styles.status}>{Icon && <Icon size={16} role="img" aria-label={words.statuses[status]} />}</span>
      <p className={styles.sentence} data-testid="step">
        {'expect' in step && <strong className={styles.assert}>{words.assert} </strong>}
        <StepSentence
          text={words.step(step)}
          nodes={[{ who: 'leader' }, { who: 'follower' }, ...names.map(([who]) => ({ who })), ...ids]}
          scenario={scenario}
          index={index}
        />
        {'let' in step && <small> {words.namedNodes(names.filter(([name]) => Object.hasOwn(step.let, name)))}</small>}
        {earlierValue !== null && <small> {earlierValue}</small>}
        {step.note !== undefined && <small> {step.note}</small>}
      </p>
      <span className={styles.time}>{result && words.moment(result.at, scenario.network?.mode === 'manual')}</span>
      <IconMenu label={words.stepMenu(index + 1)} icon={<Ellipsis size={15} aria-hidden />} entries={entries} />
      {result && <StepProblem index={index} result={result} />}
      {drafts.map((draft) => (
        <StepForm key={draft.id} draft={draft} autoFocus={draft.subject === opened && !draft.isEdited} />
      ))}
      <RefusedEdit index={index} />
      {drafts.length === 0 &&
        scenario.chapters?.map(
          ({ name, text }, chapter) =>
            chapterSteps[chapter] === index && (
              <button key={chapter} type="button" className={styles.chapter} title={words.chapter.edit} onClick={() => openForm(chapter)}>
                <BookOpen size={14} aria-hidden /> <strong>{name}</strong> {[text].flat().join(' ')}
              </button>
            ),
        )}
    </li>
  );
});

/** `opened` is the form that was opened from this row. One that comes back with the list must not take the focus. */
function useStepForms(scenario: ScenarioDocument, index: number) {
  const drafts = useStore(
    stepDraftStore,
    useShallow((all) => all.filter(({ step, subject }) => step === index && typeof subject !== 'object')),
  );
  const [opened, setOpened] = useState<StepDraft['subject'] | null>(null);
  const openForm = (subject: StepDraft['subject']) => {
    setOpened(subject);
    openDraft(scenario, index, subject);
  };
  return { drafts, opened, openForm };
}

/** The step's number, which selects it, drags it, and takes the keys. */
function StepHandle({ index, count }: { index: number; count: number }) {
  const page = usePage();
  const words = useRecorderWords();
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!['ArrowUp', 'ArrowDown', 'Delete', 'Backspace'].includes(event.key)) return;
    event.preventDefault();
    const to = Math.max(0, Math.min(count - 1, index + (event.key === 'ArrowUp' ? -1 : 1)));
    if (!event.key.startsWith('Arrow')) {
      // The last row is about to disappear, and the focus with it.
      if (index === count - 1) event.currentTarget.closest('li')?.previousElementSibling?.querySelector('button')?.focus();
      void replace(page, index);
    } else if (event.altKey) move(page, index, to);
    else selectStep(page, to);
  };
  return (
    <button
      type="button"
      className={styles.handle}
      data-step-handle
      // Safari focuses a clicked button only if it has a tabindex, and the keys that move the step need the focus.
      tabIndex={0}
      aria-label={words.stepNumber(index + 1)}
      title={words.handle}
      onClick={() => selectStep(page, index)}
      onKeyDown={onKeyDown}
    >
      <span
        draggable
        onDragStart={({ dataTransfer, currentTarget }) => {
          dataTransfer.setData(DRAG_TYPE, String(index));
          dataTransfer.setDragImage(currentTarget.closest('li') ?? currentTarget, 16, 16);
        }}
      >
        <GripVertical size={14} aria-hidden />
        {index + 1}
      </span>
    </button>
  );
}

function StepProblem({ index, result }: { index: number; result: RecordedStepResult }) {
  const { problem, passesAfterMs, electionBefore } = result;
  const page = usePage();
  const words = useRecorderWords();
  if (problem === null) return result.vacuous && <p className={styles.problem}>{words.vacuous(result.vacuous)}</p>;
  const wait = () =>
    void editRecording(
      page,
      (document) => addWaits(document, index, electionBefore),
      index,
      electionBefore === undefined ? index : index + 1,
    );
  return (
    <div className={styles.problem}>
      <p>
        <strong>{words.problem(problem)}</strong> {words.moreDifferences(problem)}{' '}
        {passesAfterMs !== undefined && words.passesAfter(passesAfterMs, electionBefore)}
      </p>
      {problem.kind !== 'idle' && (
        <div className={styles.buttons}>
          {typeof (passesAfterMs ?? electionBefore) === 'number' && (
            <Button onClick={wait}>{electionBefore === undefined ? words.waitUntil : words.waitForElection}</Button>
          )}
          <Button look="quiet" icon={<Trash2 size={14} aria-hidden />} onClick={() => void replace(page, index)}>
            {words.remove.label}
          </Button>
        </div>
      )}
    </div>
  );
}

/** Says why the latest edit was refused, if it was made at this step. */
export function RefusedEdit({ index }: { index: number }) {
  const words = useRecorderWords();
  const reason = useStore(recorderStore, ({ refused }) => (refused?.step === index ? refused.reason : null));
  return (
    reason !== null && (
      <p role="alert" className={styles.refused}>
        {words.refused(reason)}
      </p>
    )
  );
}
