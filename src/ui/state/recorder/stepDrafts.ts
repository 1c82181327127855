// Holds the text in the recorder's open forms, so that it outlasts the list of steps and a reload.

import { createStore } from 'zustand/vanilla';
import { parseJson } from '../../../scenarios/decode/json.ts';
import { findChapterStep, spliceSteps, withChapters } from '../../../scenarios/recording/editSteps.ts';
import { findIndexAfterEdit } from '../../../session/facts/recorder/recordingEdit.ts';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import type { ScenarioDocument, StepDocument } from '../../../trace/scenario.ts';
import { asRecord, parseJsonOrNull } from '../persistentStore.ts';

export interface StepDraft {
  readonly id: number;
  /** The index of the step that has the form. */
  readonly step: number;
  /** What is edited: the step's JSON, a new chapter, or the chapter with this index. */
  readonly subject: 'json' | 'newChapter' | number;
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
  const text = subject === 'json' ? JSON.stringify(steps?.[step]) : [chapter?.text ?? []].flat().join('\n\n');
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
    const step = findIndexAfterEdit(old, steps, draft.step) ?? Math.min(draft.step, steps.length - 1);
    const { subject } = draft;
    if (step < 0 || (subject === 'json' && JSON.stringify(old[draft.step]) !== JSON.stringify(steps[step]))) return [];
    if (typeof subject !== 'number') return [{ ...draft, step }];
    return [{ ...draft, step, subject: findIndexAfterEdit(chaptersOf(earlier), chaptersOf(later), subject) ?? 'newChapter' }];
  });
  setDrafts(moved);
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
  const { chapters = [] } = document;
  const written = { name, text: text.trim().split(/\n\s*\n/) };
  if (subject !== 'newChapter') return withChapters(document, chapters.with(subject, { ...chapters[subject], ...written }));
  const position = chapters.filter((each) => findChapterStep(each, endTimes) < step).length;
  return withChapters(document, chapters.toSpliced(position, 0, { until: { step: step + 1 }, ...written }));
}
