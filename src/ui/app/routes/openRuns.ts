// Opens the runs that addresses name: a lesson's step, a built-in run, or a run that is encoded in the address itself.

import { errorToFailure } from '../../../session/page/channel/engineClient.ts';
import { storyOutlineRows } from '../../../session/facts/story/storyFacts.ts';
import { type RunLinkContents, LinkError, fingerprintRun } from '../../../session/links/linkContents.ts';
import { readRunLink } from '../../../session/links/link.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { captureViewSettings, restoreViewSettings } from '../../../session/page/savedView.ts';
import type { RunStory } from '../../../session/contract/runStory.ts';
import { RUN_VERSION } from '../../../trace/run.ts';
import type { LazyDialogWords } from '../../../i18n/catalogue.ts';
import { loadWords } from '../../state/language.tsx';
import { builtInRunKey, parseBuiltInRunKey, type BuiltInRunId, openBuiltInRun } from '../../state/builtInRuns.ts';
import { showPanelBesideStage } from '../../state/uiStore.ts';
import { currentShortUrlHash } from '../../state/address/shareLinks.ts';

/** Opens a lesson at the step `at`, counted from 1, or else where the student left off. */
export async function openLessonAt(page: PageController, lesson: string, at: string | null): Promise<boolean> {
  const step = /^[1-9]\d?$/.test(at ?? '') ? Number(at) - 1 : undefined;
  const isOpen = await (await import('../../state/lessons/lessonNavigation.ts')).openLesson(page, lesson, step);
  if (!isOpen) page.notify('bad', (await loadWords('asked')).share.noLesson(lesson));
  return isOpen;
}

/** Opens a built-in run at `at`: a chapter's letter, an event number or a time. */
export async function openBuiltInRunAt(page: PageController, runId: BuiltInRunId, at: string | null): Promise<boolean> {
  if (at !== null && isAlreadyOpen(page, runId)) page.pause();
  else if (!(await openBuiltInRun(page, await loadWords('first'), runId))) return false;
  const { story, frame } = page.first.store.getState();
  if (at === null || story === null) return true;
  const chapter = storyOutlineRows(story).find((row) => row.kind === 'chapter' && row.letter === at);
  const event = /^\d{1,9}$/.test(at) ? Number(at) : Infinity;
  const [, seconds] = /^(\d+(?:\.\d+)?)s$/.exec(at) ?? [];
  if (chapter !== undefined) page.first.seekEvent(chapter.at.event, chapter.at.time);
  else if (event <= frame.endEvents) page.first.seekEvent(event);
  else if (seconds !== undefined) page.seekTime(Number(seconds) * 1000);
  else page.notify('info', (await loadWords('asked')).share.noChapter(at));
  return true;
}

/** Returns true if this built-in run is already open and unchanged, so that seeking is enough. */
function isAlreadyOpen(page: PageController, runId: BuiltInRunId): boolean {
  const shown = currentShortUrlHash(page)?.offered;
  return (
    shown !== undefined &&
    !('lesson' in shown) &&
    !('comparison' in runId) &&
    builtInRunKey(shown) === builtInRunKey(runId) &&
    page.store.getState().compared === null
  );
}

export async function openRunLink(page: PageController, hash: string): Promise<boolean> {
  const { share: words } = await loadWords('asked');
  try {
    const link = readRunLink(hash);
    const story = await storyOf(page, link);
    const { compared } = captureViewSettings(page);
    const failure = await page.openSavedRun({ ...link.run, story });
    if (failure !== null) {
      page.notify('bad', words.notOpened(failure));
      return false;
    }
    if (link.view !== null) await restoreViewSettings(page, link.view);
    // The story of a built-in comparison makes no sense without its second cluster.
    else if (story !== null && compared !== null) await page.compare(compared);
    if (typeof link.view?.panel === 'string') showPanelBesideStage(link.view.panel);
    warnIfDiverged(page, link, words);
    return true;
  } catch (error) {
    page.notify('bad', error instanceof LinkError ? words.trouble(error.reason) : words.notOpened(errorToFailure(error)));
    return false;
  }
}

/**
 * Returns the story that a link refers to. Its scenario must be opened first, because the ends of its chapters are found by
 * playing it.
 */
async function storyOf(page: PageController, { run, told, document }: RunLinkContents): Promise<RunStory | null> {
  if (document !== undefined) return (await page.openScenario(document, run.title ?? '')) ? page.first.store.getState().story : null;
  const runId = told === null ? null : parseBuiltInRunKey(told);
  if (runId === null || !(await openBuiltInRun(page, await loadWords('first'), runId))) return null;
  return page.first.store.getState().story;
}

/** Warns if the link plays differently than it did for its author, which can happen with another version of the Raft core. */
function warnIfDiverged(page: PageController, { made: { core, seen } }: RunLinkContents, words: LazyDialogWords['share']): void {
  const { frame, events } = page.first.store.getState();
  if (seen !== null && fingerprintRun(frame, events).mark !== seen.mark)
    page.notify('info', words.playsDifferently(core, RUN_VERSION, seen));
}
