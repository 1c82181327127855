/**
 * Opens a coding task: an exercise on one Raft rule, a course step or homework. Puts the source into the editor, shows the
 * matching column, and opens a run in the cluster diagram.
 */
import { createHash, hashDigest, addTextToHash } from '../../../base/hash.ts';
import { homeworkStepsOfCoursePart, offsetsStep } from '../../../grader/course/courseSteps.ts';
import {
  mergeUpdatedStarterCode,
  unadaptedFunctionsIn,
  solutionSourceOfStep,
  coursePartStarterSource,
  starterSourceOfStep,
  withUneditedOffsetsUpdated,
} from '../../../grader/course/stepSources.ts';
import { declarationLineRanges } from '../../../grader/course/declarations.ts';
import { wrapInRuleSignature } from '../../../grader/rules/ruleExercises.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { readCodeAnswerLink, readCodeTaskLink } from '../../../session/homework/codeHomework.ts';
import { detectShareLinkKind } from '../../../session/links/link.ts';
import { LinkError } from '../../../session/links/linkContents.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { hasCodeCrashedTab } from '../../../session/page/code/consent.ts';
import { browserHistoryWriter } from '../address/historyWriter.ts';
import { editorStore, moveCursorToLine, openEditorDocument, showEditorColumn, type EditorDocumentSpec } from './editorStore.ts';
import { getSavedCodeDocument } from './savedSources.ts';
import { checkCodeInSandbox, getEditorRunSync } from './editorSync.ts';
import { rememberCodeTask } from '../homework/earlierCode.ts';
import { loadWords } from '../language.tsx';
import { waitForPreviews } from '../runPreview.ts';
import { showPanelBesideStage } from '../uiStore.ts';
import { showStage } from '../frameParts.ts';
import { getTestRunner, testsColumnOfExercise, buildDemoRun } from './testResults.ts';
import { getRuleGrader } from './ruleVerdicts.ts';
import { createDemoClusterRun, showCodePreviewRun } from './previewRuns.ts';
import { watchForLaterRun } from './chosenRun.ts';
import {
  type CourseExercise,
  findCourseExercise,
  saveExerciseProgress,
  firstUnsolvedExercise,
  exerciseProgressOf,
  type RuleExerciseRef,
  ruleExerciseIds,
  courseStepIds,
  getSavedLearnerCode,
} from './exercises.ts';
import { revealOpenedRun } from '../navigation.ts';

/**
 * Opens the exercise `id`, which is the text after `#write=` or a homework link without its `#`. Returns whether that succeeded;
 * a notice reports an invalid id or a run that can't be opened. `rule` and `course` stand for the first unsolved rule or step.
 */
export function openExercise(page: PageController, id: string): Promise<boolean> {
  return runAsPendingOperation(page.store, async () => {
    // A late preview of the previous document would switch the editor back to it.
    await waitForPreviews('editor');
    // On a phone, close the code now to show the task. Closing it once the run has opened would undo a tap on Code in between.
    showStage();
    const series = id === 'rule' ? ruleExerciseIds : id === 'course' ? courseStepIds : null;
    const place = findCourseExercise(series === null ? id : firstUnsolvedExercise(series));
    const isOpen = await (place === null ? openHomework(page, id) : place.is === 'rule' ? openRule(page, place) : openStep(page, place));
    if (!isOpen) return false;
    if (place !== null) saveExerciseProgress(place.id, { at: Date.now() });
    revealOpenedRun();
    showPanelBesideStage('code');
    return true;
  });
}

async function openRule(page: PageController, { id, exercise }: RuleExerciseRef): Promise<boolean> {
  getEditorRunSync(page);
  const saved = openEditorDocument({
    name: id,
    start: wrapInRuleSignature(exercise, ''),
    file: `${exercise.rule}.js`,
    place: id,
    remakes: false,
  });
  showEditorColumn('rule');
  const { text } = saved.store.getState();
  const isOpen = await getRuleGrader(page).begin();
  // A user who has started typing keeps their cursor.
  if (isOpen && saved.store.getState().text === text) moveCursorToLine(2);
  return isOpen;
}

async function openStep(page: PageController, { id, step }: Extract<CourseExercise, { is: 'step' }>): Promise<boolean> {
  const file = (await loadWords('editor')).stepFile(step);
  const written = withUneditedOffsetsUpdated(getSavedLearnerCode(), exerciseProgressOf(offsetsStep.id)?.start ?? '');
  const newest = starterSourceOfStep(step, written);
  const before = exerciseProgressOf(id)?.start ?? newest;
  const name = `step/${id}`;
  const saved = getSavedCodeDocument(name, before);
  const { text } = saved.store.getState();
  // Functions that aren't adapted to snapshots would break work that the learner has already done here, so they wait.
  const start = text !== before && unadaptedFunctionsIn(step, newest, written).length > 0 ? before : newest;
  saved.replace(mergeUpdatedStarterCode(text, before, start), 'version');
  saveExerciseProgress(id, { start });
  return openWithCluster(page, { name, start, file, place: id }, step.functions);
}

async function openWithCluster(page: PageController, toOpen: EditorDocumentSpec, writes: readonly string[]): Promise<boolean> {
  getEditorRunSync(page);
  const hasChosenAnother = watchForLaterRun(page);
  const saved = openEditorDocument(toOpen);
  showEditorColumn(testsColumnOfExercise(toOpen.place));
  const { text: now } = saved.store.getState();
  // The saved source may be half-written. If it doesn't load, run the initial source instead.
  const text = now === toOpen.start || (await checkCodeInSandbox(now, undefined)).runs || hasCodeCrashedTab(now) ? now : toOpen.start;
  // During the check, the user may have left the editor, or opened another document with a second click on Next.
  if ((await hasChosenAnother()) || editorStore.getState().open?.kept !== saved) return false;
  saved.markAsRun(text);
  getTestRunner(page);
  const shows = async (each: string): Promise<boolean> => showCodePreviewRun(page, await buildDemoRun(each));
  // A user who declines to run source that crashed a tab still gets the editor, to fix it.
  if (!(await shows(text)) && !(hasCodeCrashedTab(text) && text !== toOpen.start && (await shows(toOpen.start)))) return false;
  page.play();
  const [[from, to] = [1, 1]] = declarationLineRanges(now, writes);
  // A user who has started typing keeps their cursor, and the run gets their edit.
  if (saved.store.getState().text === now) moveCursorToLine(Math.max(from, to - 1));
  else getEditorRunSync(page).rerunNow();
  return true;
}

function documentNameOf(what: 'task' | 'answer', link: string): string {
  const hash = createHash();
  addTextToHash(hash, link);
  return `${what}/${hashDigest(hash)}`;
}

async function openHomework(page: PageController, place: string): Promise<boolean> {
  const link = `#${place}`;
  const words = await loadWords('write');
  try {
    if (detectShareLinkKind(link) === 'w') {
      const task = readCodeTaskLink(link);
      const { stage } = task;
      const name = documentNameOf('task', link);
      rememberCodeTask(name, task);
      return await openWithCluster(
        page,
        {
          name,
          start: coursePartStarterSource(stage),
          file: (await loadWords('editor')).homeworkFile,
          place,
        },
        homeworkStepsOfCoursePart(stage === 'holdOut' ? 'stand' : stage)[0]?.functions ?? [],
      );
    }
    if (detectShareLinkKind(link) === 'c') return await openAnswer(page, place);
    page.notify('bad', words.noPlace(place));
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    page.notify('bad', (await loadWords('asked')).share.trouble(error.reason));
  }
  return false;
}

/** Opens a student's submitted code. It doesn't run until the user consents. */
async function openAnswer(page: PageController, place: string): Promise<boolean> {
  const { name, code, task } = readCodeAnswerLink(`#${place}`);
  const title = (await loadWords('write')).homework.answerOf(name);
  const file = (await loadWords('editor')).answerFile;
  if (!(await showCodePreviewRun(page, createDemoClusterRun(title, { text: code }, 'S1', task.stage === 'snapshots'), false))) return false;
  getEditorRunSync(page);
  const saved = openEditorDocument({ name: documentNameOf('answer', place), start: code, file, place });
  // The verdict must be about the submitted code, so replace any edits made to it since.
  saved.replace(code, 'link');
  saved.markAsRun(code);
  showEditorColumn('homework');
  browserHistoryWriter.replaceHash(`#write=${place}`);
  getTestRunner(page);
  return true;
}

/** Replaces the editor's source, keeping the old one as a version. Returns a function that restores it. */
function replaceSource(textOf: (start: string) => string): () => void {
  const { open, text } = editorStore.getState();
  open?.kept.replace(textOf(open.start), 'solution');
  return () => open?.kept.replace(text, 'version');
}

/** Fills the rule's function in the editor with `body`. Returns a function that restores the previous source. */
export function showRuleExerciseSolution({ exercise }: RuleExerciseRef, body: string): () => void {
  return replaceSource(() => wrapInRuleSignature(exercise, body));
}

export function solutionOfExercise(place: CourseExercise, start: string): string {
  return place.is === 'rule' ? wrapInRuleSignature(place.exercise, place.exercise.solution) : solutionSourceOfStep(place.step, start);
}

export function showExerciseSolution(place: CourseExercise): () => void {
  return replaceSource((start) => solutionOfExercise(place, start));
}
