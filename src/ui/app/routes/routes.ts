// The route table, which maps each form of address (a URL hash) to the mode that it opens. Modes load their code on demand.

import type { PageController } from '../../../session/contract/page.ts';
import { detectShareLinkKind, isShareLinkFragment } from '../../../session/links/link.ts';
import { initialHistoryEntry, isOverlayPageName } from '../../state/address/historyEntry.ts';
import { parseShortUrlHash } from '../../state/address/shareLinks.ts';
import { openLab } from '../../state/lab/openLab.ts';
import { type AppMode, screenStore, showOverlayPage } from '../../state/mode.ts';
import { openBuiltInRunAt, openLessonAt, openRunLink } from './openRuns.ts';
import { prefetchMode } from './prefetchMode.ts';

interface Route {
  /** The mode that the address names. A run mode is only the usual one: a shared run with code, for example, opens in the editor. */
  readonly mode: AppMode;
  /** Returns a function that opens the content of the address, or null if the address has another form. */
  readonly match: (hash: string) => ((page: PageController) => Promise<boolean>) | null;
}

/** Builds a route from `parse`, which returns null for other addresses, and `open`, which shows a notice if it fails. */
function route<T>(mode: AppMode, parse: (hash: string) => T | null, open: (page: PageController, parsed: T) => Promise<boolean>): Route {
  const match: Route['match'] = (hash) => {
    const parsed = parse(hash);
    return parsed === null ? null : (page) => open(page, parsed);
  };
  return { mode, match };
}

/** Matches a pattern, and yields its first group or else the whole address. */
const pattern = (form: RegExp) => (hash: string) => form.exec(hash)?.at(-1) ?? null;
/** Matches a link of one kind, such as `#v1.t.…`, and yields the whole address. */
const link = (kind: ReturnType<typeof detectShareLinkKind>) => (hash: string) => (detectShareLinkKind(hash) === kind ? hash : null);

function lessonAddress(hash: string) {
  const named = parseShortUrlHash(hash);
  return named !== null && 'lesson' in named.offered ? { id: named.offered.lesson, at: named.at } : null;
}

function builtInRunAddress(hash: string) {
  const named = parseShortUrlHash(hash);
  return named === null || 'lesson' in named.offered ? null : { id: named.offered, at: named.at };
}

const homework = () => import('../../state/homework/openHomework.ts');
const openExercise = async (page: PageController, id: string) =>
  (await import('../../state/editor/openExercise.ts')).openExercise(page, id);
const openExperiment = async (page: PageController, hash: string) =>
  (await import('../../state/experiments/experimentStore.ts')).startExperimentFromHash(page, hash);

/** The first route that matches is taken. */
const routes: readonly Route[] = [
  route('numbers', pattern(/^#ask(?:=.*)?$/), openExperiment),
  route('numbers', link('q'), openExperiment),
  route('editor', pattern(/^#write$/), async (page) => (await import('../../state/editor/openEditor.ts')).openEditor(page)),
  route('editor', pattern(/^#write=(.+)$/), openExercise),
  route('editor', link('w'), (page, hash) => openExercise(page, hash.slice(1))),
  route('editor', link('c'), (page, hash) => openExercise(page, hash.slice(1))),
  route('lab', pattern(/^#lab$/), openLab),
  route('task', link('t'), async (page, hash) => (await homework()).openHomeworkTask(page, hash, null)),
  route('task', link('a'), async (page, hash) => (await homework()).openHomeworkAnswer(page, hash)),
  // This also takes links of an unknown kind, and explains why they can't be opened.
  route('freePlay', (hash) => (isShareLinkFragment(hash) ? hash : null), openRunLink),
  route('room', pattern(/^#talk=(\d{1,3})$/), async (page, minutes) =>
    (await import('../../state/presenting/presentation.ts')).openLectureByLength(page, minutes),
  ),
  route('lesson', lessonAddress, (page, { id, at }) => openLessonAt(page, id, at)),
  route('story', builtInRunAddress, (page, { id, at }) => openBuiltInRunAt(page, id, at)),
];

export function isKnownUrlHash(hash: string): boolean {
  return routes.some(({ match }) => match(hash) !== null);
}

/**
 * Opens what `hash` names and shows its mode. Returns true if that succeeded and the page has a run, which an experiment alone
 * doesn't provide. On failure the current run stays open, and a notice explains why, unless the hash names nothing at all.
 * The mode isn't shown if `isCurrent` says that the user has chosen something else in the meantime.
 */
export async function openUrlHash(page: PageController, hash: string, isCurrent = (): boolean => true): Promise<boolean> {
  for (const { mode, match } of routes) {
    const open = match(hash);
    if (open === null) continue;
    if (!(await open(page))) return false;
    if (isCurrent()) showMode(mode);
    return page.toSavedRun() !== null;
  }
  return false;
}

function showMode(mode: AppMode): void {
  // A run that is opened during a presentation is presented.
  if (mode === 'room' || isOverlayPageName(mode)) screenStore.setState(mode);
  else showOverlayPage(null);
}

/** Opens the address that the page was loaded with. After a reload, whatever covered the run still does. */
export async function openInitialUrlHash(page: PageController, hash: string): Promise<boolean> {
  const screen = screenStore.getState();
  const mode = routes.find(({ match }) => match(hash) !== null)?.mode;
  if (mode !== undefined) prefetchMode(mode);
  const isOpen = await openUrlHash(page, hash);
  if (initialHistoryEntry !== null) screenStore.setState(screen);
  return isOpen;
}
