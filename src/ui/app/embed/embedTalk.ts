// An embedded page's talk with the one around it: does what that asks for, and tells what is on show.

import {
  MAX_DOCUMENT_NUMBER,
  type DocumentFields,
  type DocumentValue,
  requireOneKey,
  readFields,
  readInteger,
  readNumber,
  readEnum,
  rejectValue,
} from '../../../scenarios/decode/reader.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../../session/contract/pageState.ts';
import { violationBeforeCursor } from '../../../session/facts/brokenInvariants.ts';
import { canPlay } from '../../../session/facts/clusterFacts.ts';
import { headlineFacts } from '../../../session/facts/headline/headlineFacts.ts';
import { storyPosition, storyRows, type StoryRow } from '../../../session/facts/story/storyFacts.ts';
import { isPastMoment, hasReachedMoment } from '../../../session/facts/story/storyMoments.ts';
import { EVENTS_MAX } from '../../../trace/inputLimits.ts';
import type { EventId, VirtualMs } from '../../../trace/names.ts';
import type { Json } from '../../../trace/scenario.ts';
import type { FirstWords } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import { goToMoment, toggleOrAgain } from '../../state/storyWalk.ts';

/** Real ms between two moments that are told. */
const TOLD_EVERY_MS = 100;

/** The page around, as far as this one knows it. */
export type Around = Pick<Window, 'postMessage'>;

/** What is told is on the screen of whoever has the frame, and holds nothing of its reader: any page may hear it. */
export function tell(around: Around, told: EmbedMessage): void {
  around.postMessage(written(told), '*');
}

/** Does what `around` asks for, and nobody else, once `opening` is done: with null, or with why there is no run. */
export function hear(around: Around, page: Page, opening: Promise<string | null>): void {
  const answer = async (message: unknown): Promise<void> => {
    const trouble = await opening;
    if (trouble !== null) throw new Error(trouble);
    carryOut(
      page,
      readOrder(
        message,
        chaptersOf(page).map(({ letter }) => letter),
      ),
    );
  };
  addEventListener('message', ({ source, data }: MessageEvent<unknown>) => {
    if (source !== around || !isForEmbed(data)) return;
    answer(data).catch((error: unknown) => tell(around, { type: 'error', error: error instanceof Error ? error.message : String(error) }));
  });
}

/** Tells that the run is there, and from now on each moment. */
export function follow(around: Around, page: Page, words: FirstWords): void {
  const chapters = chaptersOf(page).map(({ letter, chapter }) => ({ letter, name: chapter.name }));
  tell(around, { type: 'ready', title: page.first.store.getState().title, chapters });
  let last = '';
  let ended = false;
  const tellMoment = sparingly(() => {
    const moment = momentOf(page, words);
    const text = JSON.stringify(moment);
    if (text !== last) tell(around, moment);
    last = text;
    const ends = !moment.playing && isAtEnd(page.first.store.getState());
    if (ends && !ended) tell(around, { type: 'end' });
    ended = ends;
  });
  page.clock.subscribe(tellMoment);
  page.store.subscribe(tellMoment);
  page.first.store.subscribe(tellMoment);
  tellMoment();
}

function carryOut(page: Page, order: Order): void {
  switch (order.type) {
    case 'play':
      if (!page.store.getState().playing) toggleOrAgain(page);
      return;
    case 'pause':
      page.pause();
      return;
    case 'seek':
      if ('ms' in order) page.seekTime(order.ms);
      else page.first.seekEvent(order.event);
      return;
    case 'chapter': {
      const row = chaptersOf(page).find(({ letter }) => letter === order.chapter);
      if (row !== undefined) goToMoment(page, row.at);
      return;
    }
    case 'speed':
      page.setSpeed(order.speed);
  }
}

function chaptersOf({ first }: Page): Extract<StoryRow, { kind: 'chapter' }>[] {
  const { story } = first.store.getState();
  return story === null ? [] : storyRows(story).filter((row) => row.kind === 'chapter');
}

function momentOf({ first, store, clock }: Page, words: FirstWords): Extract<EmbedMessage, { type: 'moment' }> {
  const { frame, setup, story } = first.store.getState();
  const { playing } = store.getState();
  const place = story === null ? null : storyPosition(story, frame);
  const { title } = words.headline(headlineFacts(frame, setup.cluster.options), violationBeforeCursor(frame), !playing);
  return {
    type: 'moment',
    ms: clock.now(),
    event: frame.eventCount,
    chapter: place?.is === 'in' && place.row.kind === 'chapter' ? place.row.letter : null,
    headline: title.map(({ text }) => plainText(text)).join(' '),
    playing,
  };
}

function isAtEnd(state: ClusterState): boolean {
  const { story, frame } = state;
  if (story === null) return !canPlay(state);
  return hasReachedMoment(frame, story.end) && !isPastMoment(frame, story.end);
}

/** `run` soon after a call, and seldom enough for who listens: of several calls the last counts. */
function sparingly(run: () => void): () => void {
  let last = -Infinity;
  let waits = false;
  return () => {
    if (waits) return;
    waits = true;
    setTimeout(
      () => {
        waits = false;
        last = performance.now();
        run();
      },
      Math.max(0, last + TOLD_EVERY_MS - performance.now()),
    );
  };
}

// What an embedded page and the one around it say to each other, version 1: docs/embedding.md. A message is a plain object with our mark.
// What comes is data and nothing else: it is read key by key, like a document of a stranger.

const MARK = 'raftPlayground';
const VERSION = 1;

/** What the page around may ask for. */
export type Order =
  | { readonly type: 'play' }
  | { readonly type: 'pause' }
  | { readonly type: 'seek'; readonly ms: VirtualMs }
  | { readonly type: 'seek'; readonly event: EventId }
  /** By its letter. */
  | { readonly type: 'chapter'; readonly chapter: string }
  /** Virtual seconds a second. */
  | { readonly type: 'speed'; readonly speed: number };

/** What it is told. */
export type EmbedMessage =
  /** The run is there. */
  | {
      readonly type: 'ready';
      readonly title: string | null;
      readonly chapters: readonly { readonly letter: string; readonly name: string }[];
    }
  | {
      readonly type: 'moment';
      readonly ms: VirtualMs;
      readonly event: EventId;
      readonly chapter: string | null;
      readonly headline: string;
      readonly playing: boolean;
    }
  /** The run stands where its story ends, or where nothing is left to happen. */
  | { readonly type: 'end' }
  | { readonly type: 'error'; readonly error: string };

/** `told` as it is sent. */
export function written(told: EmbedMessage): object {
  return { [MARK]: VERSION, ...told };
}

/** Whether a message says that it is meant for us; what others say to each other is none of our business. */
export function isForEmbed(message: unknown): boolean {
  return typeof message === 'object' && message !== null && Object.hasOwn(message, MARK);
}

/** The keys of each order, besides its type. */
const keys = {
  play: [],
  pause: [],
  seek: ['ms', 'event'],
  chapter: ['chapter'],
  speed: ['speed'],
} as const satisfies Record<Order['type'], readonly string[]>;
const types = Object.keys(keys) as Order['type'][];

/** `letters`: those of the run's chapters. @throws ScenarioDefect, which says what was expected */
export function readOrder(message: unknown, letters: readonly string[]): Order {
  const place: DocumentValue = { path: 'message', value: message as Json };
  const all = readFields(place, null);
  readInteger(all.at(MARK), 'a version of these messages', { low: VERSION, high: VERSION });
  const type = readEnum(all.at('type'), types);
  const fields = readFields(place, [MARK, 'type', ...keys[type]]);
  switch (type) {
    case 'play':
    case 'pause':
      return { type };
    case 'seek':
      return readSeek(fields);
    case 'chapter':
      return { type, chapter: readChapter(fields.at('chapter'), letters) };
    case 'speed':
      return {
        type,
        speed: readNumber(fields.at('speed'), 'virtual seconds a second', { low: MIN_PLAYBACK_SPEED, high: MAX_PLAYBACK_SPEED }),
      };
  }
}

function readSeek(fields: DocumentFields): Order {
  if (requireOneKey(fields, keys.seek) === 'ms')
    return { type: 'seek', ms: readNumber(fields.at('ms'), 'a virtual time in ms', { low: 0, high: MAX_DOCUMENT_NUMBER }) };
  return { type: 'seek', event: readInteger(fields.at('event'), 'the number of an event', { low: 0, high: EVENTS_MAX }) };
}

/** `c`, or 3. */
function readChapter(place: DocumentValue, letters: readonly string[]): string {
  if (letters.length === 0) return rejectValue(place, 'a run that has chapters', 'one without');
  if (typeof place.value !== 'number') return readEnum(place, letters);
  return letters[readInteger(place, 'a chapter', { low: 1, high: letters.length }) - 1] ?? '';
}
