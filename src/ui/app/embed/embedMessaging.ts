// Implements the `postMessage` protocol between an embedded page and its host page. It carries out the host's commands and
// reports the playback state.

import { describeError } from '../../../base/downloadError.ts';
import {
  MAX_SCENARIO_NUMERIC_VALUE,
  type JsonObjectWithPath,
  type JsonValueWithPath,
  requireExactlyOneKey,
  readObjectFields,
  readInteger,
  readNumber,
  readEnum,
  throwUnexpectedValue,
} from '../../../scenarios/decode/reader.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../../session/contract/pageState.ts';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { canPlaybackAdvance } from '../../../session/facts/clusterFacts.ts';
import { clusterHeadlineFacts } from '../../../session/facts/headline/headlineFacts.ts';
import { storyPosition, storyOutlineRows, type StoryOutlineRow } from '../../../session/facts/story/storyFacts.ts';
import { isHomeworkRun, isPlaybackPastMoment, hasPlaybackReachedMoment } from '../../../session/facts/story/storyMoments.ts';
import { EVENTS_MAX } from '../../../trace/inputLimits.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import type { Json } from '../../../trace/scenario.ts';
import type { FirstRenderWords } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import { goToStoryMoment, restartStory, togglePlayOrRestart } from '../../state/storyNavigation.ts';
import { waitUntilIdle } from '../driving/pageCalls.ts';

/** Minimum interval between two `moment` messages, in real ms. */
const REPORT_INTERVAL_MS = 100;

/** The window of the page that contains the iframe. */
export type HostWindow = Pick<Window, 'postMessage'>;

/**
 * Posts a message from the embedded playground to the page that contains its iframe, whatever that page's origin. That is safe
 * because messages hold only what the iframe displays, and nothing about the user.
 */
export function postToHost(host: HostWindow, message: EmbedMessage): void {
  host.postMessage(encodeEmbedMessage(message), '*');
}

/**
 * Carries out commands from `host`, the window that embeds this page, and ignores all other senders. Commands wait until
 * `opening` resolves. If it resolves to an error, or a command is invalid, the host gets an `error` message.
 */
export function listenToHost(host: HostWindow, page: PageController, opening: Promise<string | null>): void {
  const answer = async (message: unknown): Promise<void> => {
    const openError = await opening;
    if (openError !== null) throw new Error(openError);
    await executeCommand(
      page,
      parseEmbedCommand(
        message,
        chaptersOf(page).map(({ letter }) => letter),
      ),
    );
  };
  let queue = Promise.resolve();
  addEventListener('message', ({ source, data }: MessageEvent<unknown>) => {
    if (source !== host || !isEmbedProtocolMessage(data)) return;
    queue = queue.then(() => answer(data)).catch((error: unknown) => postToHost(host, { type: 'error', error: describeError(error) }));
  });
}

/**
 * Sends the page that embeds this one a `ready` message, then a `moment` message whenever the state changes, and `end` when the
 * run finishes.
 */
export function reportStateToHost(host: HostWindow, page: PageController, words: FirstRenderWords): void {
  const chapters = chaptersOf(page).map(({ letter, chapter }) => ({ letter, name: chapter.name }));
  postToHost(host, { type: 'ready', title: page.first.store.getState().title, chapters });
  let last = '';
  let ended = false;
  const reportMoment = throttle(() => {
    const moment = momentOf(page, words);
    const text = JSON.stringify(moment);
    if (text !== last) postToHost(host, moment);
    last = text;
    const ends = !moment.playing && isAtEnd(page.first.store.getState());
    if (ends && !ended) postToHost(host, { type: 'end' });
    ended = ends;
  });
  page.clock.subscribe(reportMoment);
  page.store.subscribe(reportMoment);
  page.first.store.subscribe(reportMoment);
  reportMoment();
}

/** Pauses or plays. A finished story plays again at once, whereas the full page first waits at its introduction. */
export async function toggleEmbedPlayback(page: PageController): Promise<void> {
  if (page.store.getState().playing) return page.pause();
  await waitUntilIdle(page);
  const state = page.first.store.getState();
  // The full page would go on past the end of a story with a clock, but here the reader couldn't do anything there.
  if (state.story !== null && isAtEnd(state) && !isHomeworkRun(state)) restartStory(page);
  else togglePlayOrRestart(page);
  if (page.store.getState().playing) return;
  await waitUntilIdle(page);
  page.play();
}

async function executeCommand(page: PageController, command: EmbedCommand): Promise<void> {
  switch (command.type) {
    case 'play':
      if (!page.store.getState().playing) await toggleEmbedPlayback(page);
      return;
    case 'pause':
      page.pause();
      return;
    case 'seek':
      if ('ms' in command) page.seekTime(command.ms);
      else page.first.seekEvent(command.event);
      return;
    case 'chapter': {
      const row = chaptersOf(page).find(({ letter }) => letter === command.chapter);
      if (row !== undefined) goToStoryMoment(page, row.at);
      return;
    }
    case 'speed':
      page.setSpeed(command.speed);
  }
}

function chaptersOf({ first }: PageController): Extract<StoryOutlineRow, { kind: 'chapter' }>[] {
  const { story } = first.store.getState();
  return story === null ? [] : storyOutlineRows(story).filter((row) => row.kind === 'chapter');
}

function momentOf({ first, store, clock }: PageController, words: FirstRenderWords): Extract<EmbedMessage, { type: 'moment' }> {
  const { frame, setup, story } = first.store.getState();
  const { playing } = store.getState();
  const place = story === null ? null : storyPosition(story, frame);
  const { title } = words.headline(clusterHeadlineFacts(frame, setup.cluster.options), latestViolation(frame), !playing);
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
  if (story === null) return !canPlaybackAdvance(state);
  return hasPlaybackReachedMoment(frame, story.end) && !isPlaybackPastMoment(frame, story.end);
}

/**
 * Returns a function that schedules `run`, at most once every `REPORT_INTERVAL_MS`. Calls made while one is scheduled are merged
 * into it.
 */
function throttle(run: () => void): () => void {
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
      Math.max(0, last + REPORT_INTERVAL_MS - performance.now()),
    );
  };
}

// The message format, version 1, as described in docs/teach/embedding.md. A message is a plain object with the key `raftPlayground`.
// Incoming messages are untrusted and are validated field by field.

const PROTOCOL_KEY = 'raftPlayground';
const VERSION = 1;

/** A command that the host page can send to the embed. */
export type EmbedCommand =
  | { readonly type: 'play' }
  | { readonly type: 'pause' }
  | { readonly type: 'seek'; readonly ms: VirtualMs }
  | { readonly type: 'seek'; readonly event: EventId }
  /** Jumps to the chapter with this letter. */
  | { readonly type: 'chapter'; readonly chapter: string }
  /** Sets the playback speed, in virtual seconds per real second. */
  | { readonly type: 'speed'; readonly speed: number };

/** A message that the playground, when embedded in an iframe, sends to the surrounding page. */
export type EmbedMessage =
  /** The run has opened. */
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
  /** The run has reached the end of its story, or has no events left. */
  | { readonly type: 'end' }
  | { readonly type: 'error'; readonly error: string };

/** Adds the protocol's marker and version to an outgoing message. */
export function encodeEmbedMessage(message: EmbedMessage): object {
  return { [PROTOCOL_KEY]: VERSION, ...message };
}

/**
 * Returns true if a `postMessage` message carries the marker of the protocol for controlling an embedded playground. Other
 * messages are ignored.
 */
export function isEmbedProtocolMessage(message: unknown): boolean {
  return typeof message === 'object' && message !== null && Object.hasOwn(message, PROTOCOL_KEY);
}

/** The keys that each command may have besides `type`. */
const keys = {
  play: [],
  pause: [],
  seek: ['ms', 'event'],
  chapter: ['chapter'],
  speed: ['speed'],
} as const satisfies Record<EmbedCommand['type'], readonly string[]>;
const types = Object.keys(keys) as EmbedCommand['type'][];

/**
 * Validates a message from the page that embeds this one and returns its command. `letters` are the letters that identify the
 * chapters of the run's narration.
 * @throws `ScenarioError` with a description of what was expected
 */
export function parseEmbedCommand(message: unknown, letters: readonly string[]): EmbedCommand {
  const place: JsonValueWithPath = { path: 'message', value: message as Json };
  const all = readObjectFields(place, null);
  readInteger(all.at(PROTOCOL_KEY), 'a version of these messages', { low: VERSION, high: VERSION });
  const type = readEnum(all.at('type'), types);
  const fields = readObjectFields(place, [PROTOCOL_KEY, 'type', ...keys[type]]);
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

function readSeek(fields: JsonObjectWithPath): EmbedCommand {
  if (requireExactlyOneKey(fields, keys.seek) === 'ms')
    return { type: 'seek', ms: readNumber(fields.at('ms'), 'a virtual time in ms', { low: 0, high: MAX_SCENARIO_NUMERIC_VALUE }) };
  return { type: 'seek', event: readInteger(fields.at('event'), 'the number of an event', { low: 0, high: EVENTS_MAX }) };
}

/** Reads a chapter given by letter (`c`) or by 1-based number (3), and returns its letter. */
function readChapter(place: JsonValueWithPath, letters: readonly string[]): string {
  if (letters.length === 0) return throwUnexpectedValue(place, 'a run that has chapters', 'one without');
  if (typeof place.value !== 'number') return readEnum(place, letters);
  return letters[readInteger(place, 'a chapter', { low: 1, high: letters.length }) - 1] ?? '';
}
