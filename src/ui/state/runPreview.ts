// Shows a run in place of the user's own, and returns to theirs afterwards. The experiments preview a trial, the fuzzer a
// counterexample, and the editor the runs of the user's code.

import { createStore } from 'zustand/vanilla';
import type { SavedRun } from '../../session/contract/engineProtocol.ts';
import type { PageController } from '../../session/contract/page.ts';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import { captureRunWithView, openRunWithView, type RunWithViewSettings } from '../../session/page/savedView.ts';
import { openLeftRun, rememberLeftRun } from '../../session/page/storage/leftRuns.ts';
import { modeOfRun } from './mode.ts';
import { navigate } from './navigation.ts';

export type PreviewOwner = 'experiment' | 'fuzzer' | 'editor';

interface PreviewState {
  /** Whose preview is the open run. Null if it was opened in any other way. */
  readonly owner: PreviewOwner | null;
  /** The run that each owner returns to. They differ because previews nest, as a counterexample does in the editor. */
  readonly returnTo: Partial<Record<PreviewOwner, RunWithViewSettings | null>>;
  /** Each owner's latest preview, as it was when it opened. */
  readonly latest: Partial<Record<PreviewOwner, SavedRun | null>>;
  /** The open preview as a scenario for the recorder, if it takes assertions to detect its failure. */
  readonly scenario?: string | null;
}

export const previewStore = createStore<PreviewState>(() => ({ owner: null, returnTo: {}, latest: {} }));

/** The previews that have been requested and haven't opened yet. */
const opening = new Map<Promise<unknown>, PreviewOwner>();
const watchedPages = new WeakSet<PageController>();

/**
 * Opens a preview with `open`, which resolves to whether it succeeded. The first of several previews in a row remembers the
 * current run for `returnFromPreview`. For the editor, all runs with user code count as such a row, however they were opened.
 */
export function previewRun(page: PageController, owner: PreviewOwner, open: () => Promise<boolean>): Promise<boolean> {
  if (!watchedPages.has(page)) page.watchRuns({ opened: () => recordOpenedRun(page) });
  watchedPages.add(page);
  const state = previewStore.getState();
  const current = captureUserRun(page);
  const isFirst = owner === 'editor' ? current?.run.setup.cluster.code === undefined : state.owner !== owner;
  if (isFirst) previewStore.setState({ returnTo: { ...state.returnTo, [owner]: current } });
  // Only the editor reopens its preview after a reload. No run is open yet when it does.
  if (isFirst && owner === 'editor' && current !== null) rememberLeftRun(owner, current.run);
  const opened: Promise<boolean> = open().finally(() => opening.delete(opened));
  opening.set(opened, owner);
  return opened;
}

function recordOpenedRun(page: PageController): void {
  const owner = [...opening.values()].at(-1) ?? null;
  previewStore.setState(({ latest }) => ({ owner, latest: owner === null ? latest : { ...latest, [owner]: page.toSavedRun() } }));
}

/** Reopens the run that `owner`'s previews replaced, as the user left it. Returns false if there is none or it can't be opened. */
export function returnFromPreview(page: PageController, owner: PreviewOwner): Promise<boolean> {
  return reopen(page, owner, previewStore.getState().returnTo[owner]);
}

/** Captures the open run or, if that is an experiment's trial, the run that the trial replaced. */
export function captureUserRun(page: PageController): RunWithViewSettings | null {
  const { owner, returnTo } = previewStore.getState();
  return owner === 'experiment' ? (returnTo.experiment ?? null) : captureRunWithView(page);
}

export function isPreviewOpening(owner: PreviewOwner): boolean {
  return [...opening.values()].includes(owner);
}

/** Resolves once none of `owner`'s previews is still opening. */
export async function waitForPreviews(owner: PreviewOwner): Promise<void> {
  while (isPreviewOpening(owner)) await Promise.allSettled([...opening].flatMap(([opened, of]) => (of === owner ? [opened] : [])));
}

export function isFreePlay(page: PageController): boolean {
  return page.store.getState().compared === null && modeOfRun(page.first.store.getState()) === 'freePlay';
}

/** The latest free play that another run has replaced, and the interrupted recording, unless there has been free play since. */
const ownRuns: Record<'freePlay' | 'recording', RunWithViewSettings | null> = { freePlay: null, recording: null };

function setOwnRun(kind: keyof typeof ownRuns, left: RunWithViewSettings | null): void {
  ownRuns[kind] = left;
  rememberLeftRun(kind, left?.run ?? null);
}

/** Remembers the open run, if it is the user's own free play, recording or work in a lesson. Call it before another run opens. */
export function rememberOwnRun(page: PageController): void {
  if (previewStore.getState().owner !== null) return;
  const open = captureRunWithView(page);
  if (open?.run.story?.lesson) {
    const { id, step, begins } = open.run.story.lesson;
    const hasActions = open.run.branches.some(({ commands }) => commands.length > begins.commands);
    rememberLeftRun(lessonWorkKey(id, step), hasActions ? open.run : null);
  } else if (open?.run.story?.recording) setOwnRun('recording', open);
  else if (open !== null && isFreePlay(page)) {
    setOwnRun('freePlay', open);
    forgetRecording();
  }
}

/** Returns the key with which `openLeftRun` finds a lesson's step as the student left it. */
export function lessonWorkKey(lesson: string, step: number): string {
  return `lesson.${lesson}.${step}`;
}

export function forgetRecording(): void {
  setOwnRun('recording', null);
}

/** Leaves a lesson, a story or the like for the user's latest free play, or for a new run if there was none. */
export async function returnToFreePlay(page: PageController): Promise<void> {
  if (!(await reopen(page, 'freePlay', ownRuns.freePlay))) await page.newRun(firstVisitSetup);
}

/** Opens `run` or, if a reload has cleared it from memory, the saved run that is remembered under `key`. */
async function reopen(page: PageController, key: string, run?: RunWithViewSettings | null): Promise<boolean> {
  return run ? (await openRunWithView(page, run)) === null : openLeftRun(page, key);
}

/** Returns to the interrupted recording, or else to free play, as the user's choice. Resolves to false if they have chosen something else since. */
export function navigateToOwnRun(page: PageController): Promise<boolean> {
  return navigate(page, async (isCurrent) => {
    if (!(await reopen(page, 'recording', ownRuns.recording)) && isCurrent()) await returnToFreePlay(page);
    return isCurrent();
  });
}
