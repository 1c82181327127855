// The run on show as an address, with as much of it as is wanted.

import type { Page } from '../../../session/contract/page.ts';
import { storyRows } from '../../../session/facts/story/storyFacts.ts';
import { isPastMoment, hasReachedMoment, isOnStoryBranch } from '../../../session/facts/story/storyMoments.ts';
import { writeRunLink } from '../../../session/links/link.ts';
import { type LinkContents, fingerprintRun } from '../../../session/links/linkContents.ts';
import { captureView } from '../../../session/page/opening.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { RUN_VERSION } from '../../../trace/run.ts';
import { deskAddress, deskStore } from '../editor/desk.ts';
import { offeredBy, type OfferedName } from '../offered.ts';
import { offeredOnShow } from '../storyWalk.ts';
import { panelOnShow } from '../uiStore.ts';

// Short addresses of what comes with the page: `#scenario=figure-8-overwritten&at=c`, `#lesson=figure-8&at=3`.

export interface NamedAddress {
  readonly offered: OfferedName | LessonName;
  /** A chapter's letter, the number of an event, a time such as `1.25s`, or a lesson's step from 1; null: its beginning. */
  readonly at: string | null;
}

/** Of the course, a challenge, or a bug to find. */
export interface LessonName {
  readonly lesson: string;
}

/** The part of an address from its `#` on. */
export function addressOf({ offered, at }: NamedAddress): string {
  const [[kind, name] = []] = Object.entries(offered);
  return `#${kind}=${name}${at === null ? '' : `&at=${at}`}`;
}

/** What such a part names; null: nothing. */
export function namedBy(hash: string): NamedAddress | null {
  const said = new URLSearchParams(hash.slice(1));
  const at = said.get('at');
  const [scenario, bug, comparison, lesson] = ['scenario', 'bug', 'comparison', 'lesson'].map((kind) => said.get(kind) ?? '');
  if (scenario) return { offered: { scenario }, at };
  if (bug) return { offered: { bug }, at };
  if (comparison) return { offered: { comparison }, at };
  return lesson ? { offered: { lesson }, at } : null;
}

/** What a link holds besides the run. */
export interface LinkParts {
  readonly branches: boolean;
  readonly moment: boolean;
  readonly view: boolean;
}

/** The step of a lesson on show, where nobody has acted in it; null: none is, or somebody has. */
function stepOnShow(page: Page): NamedAddress | null {
  const { story, frame } = page.first.store.getState();
  if (story?.lesson === undefined || !isOnStoryBranch(story, frame) || isPastMoment(frame, story.end)) return null;
  return { offered: { lesson: story.lesson.id }, at: String(story.lesson.step + 1) };
}

/** The run on show where it is one that comes with the page, or where a step of a lesson begins, and nobody has acted in it; null: it is another. */
export function namedOnShow(page: Page): NamedAddress | null {
  const { story, frame } = page.first.store.getState();
  if (story?.lesson !== undefined) return frame.eventCount === story.lesson.begins.event ? stepOnShow(page) : null;
  const key = offeredOnShow({ story });
  const offered = key === null ? null : offeredBy(key);
  if (offered === null || story === null || !isOnStoryBranch(story, frame) || isPastMoment(frame, story.end)) return null;
  const chapter = storyRows(story).find((row) => row.kind === 'chapter' && row.at.event === frame.eventCount && row.at.time === frame.time);
  if (chapter?.kind === 'chapter') return { offered, at: chapter.letter };
  return { offered, at: frame.eventCount === 0 && frame.time === 0 ? null : placeOf(page) };
}

/** The short address of the run on show, with the last chapter that was reached, or of the lesson's step; null: it has none. */
export function addressOnShow(page: Page): string | null {
  const step = stepOnShow(page);
  if (step !== null) return addressOf(step);
  const { code } = page.first.store.getState().setup.cluster;
  if (code !== undefined) return deskStore.getState().open?.kept.knows(code.text) === true ? deskAddress() : null;
  const named = namedOnShow(page);
  const { story, frame } = page.first.store.getState();
  if (named === null || story === null) return null;
  const reached = storyRows(story).findLast((row) => row.kind === 'chapter' && hasReachedMoment(frame, row.at));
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
  return writeRunLink(linkOf(page, held));
}

/** The run on show with what is held of it. */
export function linkOf(page: Page, { branches, moment, view }: LinkParts): LinkContents {
  const run = page.toSavedRun();
  if (run === null) throw new Error('a run is on show');
  const { frame, events, story } = page.first.store.getState();
  const alone = run.branches
    .filter(({ id }) => id === run.branch)
    .map((branch) => ({ ...branch, id: 0, partedAt: 0, partedAfter: 0, begunBy: null }));
  return {
    run: { ...run, story: null, ...(branches ? {} : { branches: alone, branch: 0 }), ...(moment ? {} : { events: 0, time: 0 }) },
    made: { core: RUN_VERSION, seen: moment ? fingerprintRun(frame, events) : null },
    view: view ? { ...captureView(page), panel: panelOnShow() } : null,
    told: offeredOnShow({ story }),
  };
}
