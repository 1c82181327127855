// Starts, edits and stops a recording, with undo and redo. The document itself is part of the open run, and is saved with it.

import { createStore } from 'zustand/vanilla';
import { parseJson } from '../../../scenarios/decode/json.ts';
import { ScenarioError } from '../../../scenarios/decode/reader.ts';
import { formatScenarioJson } from '../../../scenarios/export/export.ts';
import { setupToScenarioFields } from '../../../scenarios/export/writeRun.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { RecordingChange } from '../../../session/contract/recording.ts';
import type { RefusalOrErrorMessage } from '../../../session/contract/refusalReason.ts';
import type { RunStory } from '../../../session/contract/runStory.ts';
import { compareRecordings, findEditedStep, type RecordingEdit } from '../../../session/facts/recorder/recordingEdit.ts';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { isAssertionStep } from '../../../session/facts/recorder/recordingFacts.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { createSessionStorageItem, tryOr } from '../../../session/page/storage/deviceStorage.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { ScenarioDocument, StepDocument } from '../../../trace/scenario.ts';
import { loadWords } from '../language.tsx';
import { modeOfRun } from '../mode.ts';
import { asRecord } from '../persistentStore.ts';
import { forgetRecording, previewStore, returnToFreePlay } from '../runPreview.ts';
import { revealOpenedRun } from '../navigation.ts';
import { showPanel } from '../uiStore.ts';
import { applyDraft, closeDraft, moveDraftsWithSteps, setDrafts, stepDraftStore } from './stepDrafts.ts';

/** The texts that the document has had, oldest first, and the index of the current one. */
interface UndoHistory {
  readonly versions: readonly string[];
  readonly version: number;
}

interface RecorderState extends UndoHistory {
  /** The index of the selected step. -1 is the start of the run. */
  readonly selected: number;
  /** The latest edit if it was refused, and the step at which it was made. */
  readonly refused: { readonly step: number; readonly reason: RefusalOrErrorMessage } | null;
  /** How the document differs from the one that was shown before it. */
  readonly edit: RecordingEdit | null;
  /** True while a click chooses the subject of an assertion. */
  readonly isPicking: boolean;
}

/** The undo history is limited by its size, because it shares the tab's storage with imported logs. */
const MAX_HISTORY_CHARACTERS = 500_000;
const savedHistory = createSessionStorageItem('recorderUndo');

export const recorderStore = createStore<RecorderState>(() => ({
  ...readHistory(),
  selected: -1,
  edit: null,
  refused: null,
  isPicking: false,
}));

function readHistory(): UndoHistory {
  const { versions, version } = asRecord(tryOr((): unknown => JSON.parse(savedHistory.read() ?? ''), null));
  const isValid = Array.isArray(versions) && versions.every((each) => typeof each === 'string') && typeof version === 'number';
  return isValid ? { versions, version } : { versions: [], version: 0 };
}

function setHistory(history: UndoHistory): void {
  recorderStore.setState(history);
  savedHistory.write(JSON.stringify(history));
}

function addVersion(text: string, isSameRecording: boolean): void {
  const { versions, version } = recorderStore.getState();
  if (versions[version] === text) return;
  if (!isSameRecording) setDrafts([]);
  const earlier = isSameRecording ? versions.slice(0, version + 1).slice(-Math.ceil(MAX_HISTORY_CHARACTERS / text.length)) : [];
  setHistory({ versions: [...earlier, text], version: earlier.length });
}

/** Parses the text of a document that the engine has accepted. */
export function parseRecording(text: string): ScenarioDocument {
  return parseJson(text) as unknown as ScenarioDocument;
}

const watchedPages = new WeakSet<PageController>();

/** Keeps the undo history and the selected step up to date from now on, and records the time that leads to a violation. */
export function watchRecordings(page: PageController): void {
  if (watchedPages.has(page)) return;
  watchedPages.add(page);
  const { store } = page.first;
  const follow = (isSameRecording: boolean, before: RunStory | null): void => {
    const { story, setup } = store.getState();
    if (story?.recording === undefined) return;
    addVersion(story.document, isSameRecording);
    let edit: RecordingEdit | null = null;
    if (isSameRecording && before?.recording) {
      const [earlier, later] = [parseRecording(before.document), parseRecording(story.document)];
      edit = compareRecordings(earlier, before.recording, later);
      moveDraftsWithSteps(earlier, later);
    }
    recorderStore.setState({ selected: story.recording.changedStep, edit, refused: null, ...(!isSameRecording && { isPicking: false }) });
    // The user has run it again without its bug, which bypasses the document.
    if (story.changed) void changeRecordingSetup(page, setup);
  };
  store.subscribe((now, before) => {
    if (now.story !== before.story) follow(now.openedAs === before.openedAs, before.story);
    else if (violatesAfterLastStep(now) && !violatesAfterLastStep(before))
      void enqueue(page, async () => violatesAfterLastStep(store.getState()) && send(page, { kind: 'extend' }));
  });
  follow(false, null);
}

/** True if the page shows a violation although the recorded steps, and so their exports, would pass. */
function violatesAfterLastStep({ story, frame }: ClusterState): boolean {
  return story?.recording?.violated.length === 0 && (latestViolation(frame)?.event ?? 0) > story.end.event;
}

/** Opens the current run or story in the recorder. From a lesson, a task or the editor, it opens the user's free play. */
export function startRecording(page: PageController): Promise<void> {
  return runAsPendingOperation(page.store, async () => {
    const mode = modeOfRun(page.first.store.getState());
    if (mode === 'lesson' || mode === 'task' || mode === 'editor') await returnToFreePlay(page);
    if (mode !== 'recorder') await recordOpenRun(page);
    revealOpenedRun();
  });
}

async function recordOpenRun(page: PageController): Promise<void> {
  const { story, frame } = page.first.store.getState();
  const { playing, speed } = page.store.getState();
  const base = story !== null && story.document !== '' && !story.changed ? story.document : (previewStore.getState().scenario ?? null);
  watchRecordings(page);
  // Steps that end before a violation would give a test that passes.
  const reason = await page.record({ kind: 'start', base, untilCursor: latestViolation(frame) !== null });
  if (reason !== null) return page.notify('bad', (await loadWords('recorder')).refused(reason));
  if (countAssertions(page.first.store.getState().story) < countAssertions(story)) page.notify('info', { kind: 'assertionsLeftOut' });
  page.setSpeed(speed);
  if (playing) page.play();
}

function countAssertions(story: RunStory | null): number {
  return story?.document ? (parseRecording(story.document).steps ?? []).filter(isAssertionStep).length : 0;
}

/** Saves the open forms, and opens the document as any other scenario: a story from its start, and otherwise at the same time. */
export async function stopRecording(page: PageController): Promise<void> {
  const time = page.clock.now();
  const { store } = page.first;
  for (const { id, step, isEdited, name, text } of stepDraftStore.getState()) {
    if (!isEdited || name + text === '') closeDraft(id);
    else if (!(await saveDraft(page, id))) {
      selectStep(page, step);
      return showPanel('steps');
    }
  }
  if (!(await page.openScenario(store.getState().story?.document ?? '', ''))) return;
  forgetRecording();
  if (modeOfRun(store.getState()) === 'story') return;
  if (time > 0) await page.playTo(time);
  else page.seekEnd();
}

let lastEdit: Promise<unknown> = Promise.resolve();

/** Each edit starts from the result of the one before, so edits wait for each other. */
function enqueue(page: PageController, edit: (text: string) => Promise<boolean>): Promise<boolean> {
  const done = lastEdit.then(() => {
    const { story } = page.first.store.getState();
    return story?.recording !== undefined && edit(story.document);
  });
  lastEdit = done.catch(() => undefined);
  return runAsPendingOperation(page.store, () => done);
}

async function send(page: PageController, change: RecordingChange, step = recorderStore.getState().selected): Promise<boolean> {
  const reason = await page.record(change);
  if (reason !== null) recorderStore.setState({ refused: { step, reason }, isPicking: false });
  return reason === null;
}

/** Changes the document and selects the step `show`. If the result is invalid, the run stays, and `step` gets the message. */
export function editRecording(
  page: PageController,
  edit: (document: ScenarioDocument) => ScenarioDocument,
  step: number,
  show = step,
): Promise<boolean> {
  return enqueue(page, (text) => send(page, { kind: 'edit', text: formatScenarioJson(edit(parseRecording(text))), show }, step));
}

/** Applies a form's text and closes the form. If the text is invalid, the form stays, and its step gets the message. */
export function saveDraft(page: PageController, id: number): Promise<boolean> {
  return enqueue(page, async (current) => {
    const draft = stepDraftStore.getState().find((each) => each.id === id);
    if (draft === undefined) return true;
    const { step } = draft;
    const endTimes = page.first.store.getState().story?.recording?.steps.map(({ at }) => at.time) ?? [];
    try {
      const text = formatScenarioJson(applyDraft(parseRecording(current), draft, endTimes));
      const isSaved = await send(page, { kind: 'edit', text, show: step < 0 ? Infinity : step }, step);
      if (isSaved) closeDraft(id);
      return isSaved;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      recorderStore.setState({ refused: { step, reason: { kind: 'document', defect: error.message } } });
      return false;
    }
  });
}

/** Runs the same steps with other settings. */
export function changeRecordingSetup(page: PageController, setup: RunSetup): Promise<boolean> {
  return editRecording(page, ({ network: _network, disk: _disk, ...rest }) => ({ ...rest, ...setupToScenarioFields(setup) }), -1, Infinity);
}

/** Adds a step at the moment that is shown, and closes the list of assertions if the step was chosen there. */
export function insertStep(page: PageController, step: StepDocument): Promise<boolean> {
  const { isPicking } = recorderStore.getState();
  return enqueue(page, async () => {
    const isInserted = await send(page, { kind: 'insert', step, time: page.clock.now() });
    if (isPicking) recorderStore.setState({ isPicking: false });
    return isInserted;
  });
}

/** Undoes (-1) or redoes (1) a change of the document. */
export function moveInUndoHistory(page: PageController, by: -1 | 1): Promise<boolean> {
  return enqueue(page, async (current) => {
    const { versions, version, selected } = recorderStore.getState();
    const text = versions[version + by];
    if (text === undefined) {
      page.notify('info', { kind: by < 0 ? 'nothingToUndo' : 'nothingToRedo' });
      return false;
    }
    const show = tryOr(() => findEditedStep(parseRecording(current), parseRecording(text), selected), null) ?? Infinity;
    // A notice such as "the same run without the bug" describes the version that is being left.
    for (const { id, tone } of page.store.getState().notices) if (tone === 'info') page.dismissNotice(id);
    setHistory({ versions, version: version + by });
    const isDone = await send(page, { kind: 'edit', text, show });
    if (!isDone) setHistory({ versions, version });
    return isDone;
  });
}

/** Selects a step, and shows the moment after it. */
export function selectStep({ first }: PageController, selected: number): void {
  const steps = first.store.getState().story?.recording?.steps ?? [];
  const { event = 0, time = 0 } = steps[Math.min(selected, steps.length - 1)]?.at ?? {};
  recorderStore.setState({ selected });
  first.seekEvent(event, time);
}

export function setPicking(page: PageController, isPicking: boolean): void {
  page.pause();
  page.setTool('select');
  page.first.select(null);
  recorderStore.setState({ isPicking });
}
