// Holds the text in the recorder's open forms and fields, so that it outlasts the list of steps and a reload.

import { createStore } from 'zustand/vanilla';
import { normalizeTypedNumbers } from '../../../base/typedNumbers.ts';
import { parseJson } from '../../../scenarios/decode/json.ts';
import { findChapterStep, spliceSteps, type ValuePath, withChapters, withValueAt } from '../../../scenarios/recording/editSteps.ts';
import { findIndexAfterEdit } from '../../../session/facts/recorder/recordingEdit.ts';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import type { ScenarioDocument, StepDocument } from '../../../trace/scenario.ts';
import { asRecord, parseJsonOrNull } from '../persistentStore.ts';

/** A value in a step's sentence, as it was when its field opened. */
interface EditedValue {
  readonly path: ValuePath;
  readonly value?: string | number | undefined;
}

export interface StepDraft {
  readonly id: number;
  /** The index of the step that has the form. -1 is the start of the run, whose values belong to the document. */
  readonly step: number;
  /** What is edited: the step's JSON, a new chapter, the chapter with this index, or one value. */
  readonly subject: 'json' | 'newChapter' | number | EditedValue;
  /** The chapter's title. */
  readonly name: string;
  readonly text: string;
  readonly isEdited: boolean;
}

const savedDrafts = createSessionStorageItem('stepDrafts');

export const stepDraftStore = createStore<readonly StepDraft[]>(() => [parseJsonOrNull(savedDrafts.read())].flat().filter(isDraft));

function isDraft(saved: unknown): saved is StepDraft {
  const { id, step, name, text } = asRecord(saved);
  return typeof id === 'number' && typeof step === 'number' && typeof name === 'string' && typeof text === 'string';
}

export function setDrafts(drafts: readonly StepDraft[]): void {
  stepDraftStore.setState(drafts, true);
  // If the storage is full, older drafts must not come back.
  if (!savedDrafts.write(JSON.stringify(drafts))) savedDrafts.write('');
}

/** Opens a form with the document's text, unless it is open already. */
export function openDraft({ steps, chapters }: ScenarioDocument, step: number, subject: StepDraft['subject']): void {
  const drafts = stepDraftStore.getState();
  if (drafts.some((each) => each.step === step && each.subject === subject)) return;
  const chapter = typeof subject === 'number' ? chapters?.[subject] : undefined;
  const shown = typeof subject === 'object' ? subject.value : chapter?.text;
  const text = subject === 'json' ? JSON.stringify(steps?.[step]) : [shown ?? []].flat().join('\n\n');
  setDrafts([...drafts, { id: (drafts.at(-1)?.id ?? 0) + 1, step, subject, name: chapter?.name ?? '', text, isEdited: false }]);
}

export function changeDraft(id: number, typed: Partial<Pick<StepDraft, 'name' | 'text'>>): void {
  setDrafts(stepDraftStore.getState().map((each) => (each.id === id ? { ...each, ...typed, isEdited: true } : each)));
}

export function closeDraft(id: number): void {
  setDrafts(stepDraftStore.getState().filter((each) => each.id !== id));
}

/** Keeps each form at its step. If that was changed or deleted, its JSON form closes, and a chapter's form stays at the nearest step. */
export function moveDraftsWithSteps(earlier: ScenarioDocument, later: ScenarioDocument): void {
  const [old, steps] = [earlier.steps ?? [], later.steps ?? []];
  const chaptersOf = ({ chapters = [] }: ScenarioDocument) => chapters.map(({ name, text }) => [name, text]);
  const moved = stepDraftStore.getState().flatMap((draft): StepDraft[] => {
    const found = findIndexAfterEdit(old, steps, draft.step);
    const { subject } = draft;
    if (typeof subject === 'object') {
      const isUnchanged = found !== null && valueAt(earlier, draft.step, subject) === valueAt(later, found, subject);
      return isUnchanged ? [{ ...draft, step: found }] : [];
    }
    const step = found ?? Math.min(draft.step, steps.length - 1);
    if (step < 0 || (subject === 'json' && JSON.stringify(old[draft.step]) !== JSON.stringify(steps[step]))) return [];
    if (typeof subject !== 'number') return [{ ...draft, step }];
    return [{ ...draft, step, subject: findIndexAfterEdit(chaptersOf(earlier), chaptersOf(later), subject) ?? 'newChapter' }];
  });
  setDrafts(moved);
}

function pathInDocument(step: number, { path }: EditedValue): ValuePath {
  return step < 0 ? path : ['steps', step, ...path];
}

function valueAt(document: ScenarioDocument, step: number, subject: EditedValue): unknown {
  return pathInDocument(step, subject).reduce<unknown>((parent, key) => (parent as Record<string, unknown> | undefined)?.[key], document);
}

/**
 * Returns the document with a form's text in it. `endTimes` has the virtual time after each step.
 * @throws ScenarioError if a step's text isn't JSON
 */
export function applyDraft(
  document: ScenarioDocument,
  { step, subject, name, text }: StepDraft,
  endTimes: readonly number[],
): ScenarioDocument {
  if (subject === 'json') return spliceSteps(document, step, 1, [parseJson(text) as StepDocument]);
  if (typeof subject === 'object') {
    const number = Number(normalizeTypedNumbers(text));
    // Text in place of a number goes to the scenario's reader, which says what it expected.
    const isNumber = typeof subject.value === 'number' && text.trim() !== '' && Number.isFinite(number);
    const isRemoved = step < 0 && text === '';
    return withValueAt(document, pathInDocument(step, subject), isRemoved ? undefined : isNumber ? number : text);
  }
  const { chapters = [] } = document;
  const written = { name, text: text.trim().split(/\n\s*\n/) };
  if (subject !== 'newChapter') return withChapters(document, chapters.with(subject, { ...chapters[subject], ...written }));
  const position = chapters.filter((each) => findChapterStep(each, endTimes) < step).length;
  return withChapters(document, chapters.toSpliced(position, 0, { until: { step: step + 1 }, ...written }));
}
