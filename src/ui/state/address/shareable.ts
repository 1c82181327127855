/** The run on show as an address, with as much of it as is wanted. */
import { rowsOf } from '../../../session/facts/story/storyFacts.ts';
import type { LinkContents } from '../../../session/links/linkContents.ts';
import { writeLink } from '../../../session/links/link.ts';
import { seenOf } from '../../../session/links/authorView.ts';
import type { Page } from '../../../session/contract/page.ts';
import { viewOf } from '../../../session/page/view.ts';
import { isPast, isReached, isTold } from '../../../session/facts/story/moments.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { RUN_VERSION } from '../../../trace/run.ts';
import { offeredOnShow } from '../bookmarks.ts';
import { offeredBy } from '../offered.ts';
import { panelOnShow } from '../uiStore.ts';
import { addressOf, type NamedAddress } from './namedAddress.ts';

/** What a link holds besides the run. */
export interface LinkParts {
  readonly branches: boolean;
  readonly moment: boolean;
  readonly view: boolean;
}

/** The step of a lesson on show, where nobody has acted in it; null: none is, or somebody has. */
function stepOnShow(page: Page): NamedAddress | null {
  const { story, frame } = page.first.store.getState();
  if (story?.lesson === undefined || !isTold(story, frame) || isPast(frame, story.end)) return null;
  return { offered: { lesson: story.lesson.id }, at: String(story.lesson.step + 1) };
}

/** The run on show where it is one that comes with the page, or where a step of a lesson begins, and nobody has acted in it; null: it is another. */
export function namedOnShow(page: Page): NamedAddress | null {
  const { story, frame } = page.first.store.getState();
  if (story?.lesson !== undefined) return frame.eventCount === story.lesson.begins.event ? stepOnShow(page) : null;
  const key = offeredOnShow({ story });
  const offered = key === null ? null : offeredBy(key);
  if (offered === null || story === null || !isTold(story, frame) || isPast(frame, story.end)) return null;
  const chapter = rowsOf(story).find((row) => row.kind === 'chapter' && row.at.event === frame.eventCount && row.at.time === frame.time);
  if (chapter?.kind === 'chapter') return { offered, at: chapter.letter };
  return { offered, at: frame.eventCount === 0 && frame.time === 0 ? null : placeOf(page) };
}

/** The short address of the run on show, with the last chapter that was reached, or of the lesson's step; null: it has none. */
export function addressOnShow(page: Page): string | null {
  const step = stepOnShow(page);
  if (step !== null) return addressOf(step);
  const named = namedOnShow(page);
  const { story, frame } = page.first.store.getState();
  if (named === null || story === null) return null;
  const reached = rowsOf(story).findLast((row) => row.kind === 'chapter' && isReached(frame, row.at));
  return addressOf({ ...named, at: reached?.kind === 'chapter' ? reached.letter : null });
}

/** The number of the event that has just happened, or a time since. */
function placeOf({ first }: Page): string {
  const { frame, events } = first.store.getState();
  const last = events.findLast(({ id }) => id <= frame.eventCount);
  return last === undefined || frame.time > last.time ? timeText(frame.time) : String(frame.eventCount);
}

function timeText(time: VirtualMs): string {
  return `${time / 1000}s`;
}

/** The part of an address from its `#` on. */
export function addressOfRun(page: Page, held: LinkParts): string {
  const named = namedOnShow(page);
  const { branches } = page.first.store.getState().frame;
  if (named !== null && !held.view && (!held.branches || branches.length === 1)) {
    return addressOf(held.moment ? named : { ...named, at: null });
  }
  return linkOfRun(page, held);
}

/** The same, and always the run itself: it opens as it is whatever becomes of those that come with the page. */
export function linkOfRun(page: Page, held: LinkParts): string {
  return writeLink(linkOf(page, held));
}

/** The run on show with what is held of it. */
export function linkOf(page: Page, { branches, moment, view }: LinkParts): LinkContents {
  const run = page.kept();
  if (run === null) throw new Error('a run is on show');
  const { frame, events, story } = page.first.store.getState();
  const alone = run.branches
    .filter(({ id }) => id === run.branch)
    .map((branch) => ({ ...branch, id: 0, partedAt: 0, partedAfter: 0, begunBy: null }));
  return {
    run: { ...run, story: null, ...(branches ? {} : { branches: alone, branch: 0 }), ...(moment ? {} : { events: 0, time: 0 }) },
    made: { core: RUN_VERSION, seen: moment ? seenOf(frame, events) : null },
    view: view ? { ...viewOf(page), panel: panelOnShow() } : null,
    told: offeredOnShow({ story }),
  };
}
