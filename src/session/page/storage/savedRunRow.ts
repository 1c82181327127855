// Defines the row of metadata that is stored with each saved run, so that runs can be listed without being opened. Also parses
// stored rows, and decides which runs to evict when space runs out.

import { createHash, hashDigest, addTextToHash } from '../../../base/hash.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import type { SavedRun } from '../../contract/engineProtocol.ts';
import type { SavedRunName, RunCursorPosition } from '../../contract/notice.ts';
import { thumbnailLayers, type ThumbnailSvgPath } from '../../facts/thumbnail.ts';
import { firstVisitSetup } from '../initialRun.ts';

/**
 * The version of the storage format, for both a run's row and its text. Increase it when a page that only knows the previous
 * version would misread the data.
 */
export const SAVE_FORMAT_VERSION = 1;

/** The metadata of a saved run, as shown in the list of saved runs. Its field names are part of the storage format. */
export interface SavedRunMetadata extends SavedRunName {
  readonly id: string;
  readonly pinned: boolean;
  /** When the run was last saved, in ms since 1970. */
  readonly usedAt: number;
  /** The storage that the run takes, in characters. */
  readonly size: number;
  /** The `RUN_VERSION` of the Raft core that produced the run. Another version may play it differently. */
  readonly core: number;
  /**
   * A hash that identifies the run by its setup, title and commands, whatever the cursor position. All unmodified steps of a
   * lesson share one hash.
   */
  readonly contents: string;
  readonly facts: SavedRunSummary;
  /** The run's thumbnail, or null if it has none. */
  readonly picture: RunThumbnail | null;
}

/** A user's edit of a saved run: a new name, or pinning or unpinning it. */
export type SavedRunEdit = Partial<Pick<SavedRunMetadata, 'name' | 'pinned'>>;

/** The figures about a saved run that the list shows. */
export interface SavedRunSummary {
  readonly nodes: number;
  readonly branches: number;
  /** The number of events played in the branch that was being shown. */
  readonly events: EventId;
  /** The cursor position. */
  readonly at: RunCursorPosition;
  /** True if the cursor is at the end of what was played. */
  readonly atEnd: boolean;
  /** True if two clusters were being compared. */
  readonly compared: boolean;
}

/** A small drawing of a saved run's timeline. */
export interface RunThumbnail {
  readonly paths: readonly ThumbnailSvgPath[];
  /** The cursor position as a fraction of the thumbnail's width. */
  readonly playhead: number;
}

/** The limit on the total size of all saved runs, in characters. The largest scenario that can be opened takes a third of it. */
export const MAX_SAVED_RUNS_SIZE = 50_000_000;

/** Computes the summary of a run that is stored in its row. `compared` says whether a comparison is open. */
export function summarizeSavedRun({ setup, branches, branch, events, time }: SavedRun, compared: boolean): SavedRunSummary {
  const { endEvents = 0, endTime = 0 } = branches.find(({ id }) => id === branch) ?? {};
  const at = cursorPositionOf(setup, events, time);
  return {
    nodes: setup.cluster.nodes.length,
    branches: branches.length,
    events: endEvents,
    at,
    atEnd: events >= endEvents && time >= endTime,
    compared,
  };
}

/**
 * Returns the playback position to display for a saved run: the virtual time, or the event number if the user triggers every
 * event by hand (manual mode), where time stands still.
 */
export function cursorPositionOf({ network }: SavedRun['setup'], event: EventId, time: VirtualMs): RunCursorPosition {
  return network.mode === 'manual' ? { event } : { time };
}

/**
 * The version of the core when runs were first saved. It is part of the contents hash and must never change, so that runs still
 * find their rows after the core changes.
 */
const CONTENTS_HASH_VERSION = 4;

/** Returns a hash of a run's contents, which is used to find an earlier save of the same run. */
export function hashRunContents(run: SavedRun): string {
  const { setup, title, branches } = run;
  const lesson = unmodifiedLessonId(run);
  const hash = createHash();
  const contents = lesson === null ? [CONTENTS_HASH_VERSION, setup, title, branches.map(({ commands }) => commands)] : { lesson };
  // Omit these options when they are off, so that runs saved before they existed keep their hash.
  addTextToHash(
    hash,
    JSON.stringify(contents, (key, value: unknown) =>
      (key === 'hashicorpTimers' && value === false) || (key === 'keepEntries' && value === 0) ? undefined : value,
    ),
  );
  // A recording must not share the row of a run with the same commands, which lacks its assertions.
  if (run.story?.recording) addTextToHash(hash, run.story.document);
  // A student who opens their own answer's link must not overwrite the attempt that it came from.
  if (run.story?.task?.answer) addTextToHash(hash, 'answer');
  // Nor must another student at this browser, who may have the same seed and actions.
  if (run.story?.task?.isSavedByName) addTextToHash(hash, `by ${run.story.task.name}`);
  return hashDigest(hash);
}

/** Returns the lesson's id if the run is an unmodified step of a lesson, otherwise null. This lets all steps of a lesson share one row. */
function unmodifiedLessonId({ story, branches: [branch, ...others] }: SavedRun): string | null {
  if (story?.lesson === undefined || branch === undefined || others.length > 0) return null;
  return branch.endEvents > story.end.event || branch.endTime > story.end.time ? null : story.lesson.id;
}

const firstVisitSetupJson = JSON.stringify(firstVisitSetup);

/**
 * Returns whether a run isn't worth saving: it is either the unchanged default run, or a temporary preview in which the user
 * hasn't started an alternative history (a branch).
 */
export function isUntouchedRun({ setup, title, story, branches }: SavedRun): boolean {
  if (story?.passing === true) return branches.length === 1;
  return (
    title === null &&
    !story?.recording &&
    branches.every(({ commands, endTime }) => commands.length === 0 && endTime === 0) &&
    JSON.stringify(setup) === firstVisitSetupJson
  );
}

/** Returns the name for another copy of a run: the same name and title, with the next free copy number. */
export function nextRunCopyName(rows: readonly SavedRunMetadata[], { name, title }: SavedRunName): SavedRunName {
  const alike = rows.filter((row) => row.name === name && row.title === title);
  return { name, title, copy: 1 + Math.max(1, ...alike.map(({ copy }) => copy)) };
}

/**
 * Selects the runs to delete so that the rest fit into `maxSize`. The least recently used go first, and pinned runs and the
 * current run are never selected. A run that exceeds the limit on its own doesn't displace others; it is itself evicted once it
 * is no longer current.
 */
export function selectRunsToEvict(
  rows: readonly SavedRunMetadata[],
  currentId: string | null,
  maxSize = MAX_SAVED_RUNS_SIZE,
): SavedRunMetadata[] {
  const oldest = rows.filter(({ id, pinned }) => !pinned && id !== currentId).sort((a, b) => a.usedAt - b.usedAt);
  let size = totalSavedRunsSize(rows.filter((row) => row.size <= maxSize));
  return oldest.filter((row) => {
    if (row.size > maxSize) return true;
    const shouldEvict = size > maxSize;
    if (shouldEvict) size -= row.size;
    return shouldEvict;
  });
}

/** Returns the total size of these saved runs, in characters. */
export function totalSavedRunsSize(rows: readonly SavedRunMetadata[]): number {
  return rows.reduce((sum, { size }) => sum + size, 0);
}

/** A stored value that should be a `T`, but whose fields haven't been validated. */
type Unvalidated<T> = Partial<Record<keyof T, unknown>>;

/** A saved run in the browser's database that this version of the page can't parse. */
export interface UnreadableSavedRun {
  readonly id: string;
  /** The run's name or title, if one could be read. */
  readonly title: string | null;
  /** True if a newer version of the page wrote the row. */
  readonly newer: boolean;
  /** The raw stored value. */
  readonly row: unknown;
}

/** Validates a saved run's metadata from browser storage field by field, since another version of the page may have written it. */
export function parseSavedRunMetadata(id: string, value: unknown): SavedRunMetadata | UnreadableSavedRun {
  const {
    version = 1,
    name,
    title,
    copy,
    pinned,
    usedAt,
    size,
    core,
    contents,
    facts,
    picture,
  } = fieldsOf<SavedRunMetadata & { version: number }>(value);
  const [parsedName, parsedTitle] = [textOrNull(name), textOrNull(title)];
  const summary = parseSummary(facts);
  const isValid = version === SAVE_FORMAT_VERSION && parsedName !== undefined && parsedTitle !== undefined && summary !== null;
  if (
    isValid &&
    isNumber(copy) &&
    typeof pinned === 'boolean' &&
    isNumber(usedAt) &&
    isNumber(size) &&
    isNumber(core) &&
    typeof contents === 'string'
  ) {
    return {
      id,
      name: parsedName,
      title: parsedTitle,
      copy,
      pinned,
      usedAt,
      size,
      core,
      contents,
      facts: summary,
      picture: parseThumbnail(picture),
    };
  }
  return { id, title: parsedName ?? parsedTitle ?? null, newer: isNumber(version) && version > SAVE_FORMAT_VERSION, row: value };
}

function parseSummary(value: unknown): SavedRunSummary | null {
  const { nodes, branches, events, at, atEnd, compared } = fieldsOf<SavedRunSummary>(value);
  const place = parsePosition(at);
  const isValid = isNumber(nodes) && isNumber(branches) && isNumber(events) && typeof atEnd === 'boolean' && typeof compared === 'boolean';
  return isValid && place !== null ? { nodes, branches, events, at: place, atEnd, compared } : null;
}

function parsePosition(value: unknown): RunCursorPosition | null {
  const { time, event } = fieldsOf<{ time: number; event: number }>(value);
  if (isNumber(time)) return { time };
  return isNumber(event) ? { event } : null;
}

/** Parses a row's thumbnail. The thumbnail is optional: returns null if it is missing or malformed. */
function parseThumbnail(value: unknown): RunThumbnail | null {
  const { paths, playhead } = fieldsOf<RunThumbnail>(value);
  return Array.isArray(paths) && isNumber(playhead) ? { paths: paths.filter(isPath), playhead } : null;
}

function isPath(value: unknown): value is ThumbnailSvgPath {
  if (!Array.isArray(value)) return false;
  const [mark, term, path] = value as unknown[];
  return thumbnailLayers.some((each) => each === mark) && isNumber(term) && typeof path === 'string';
}

function fieldsOf<T>(value: unknown): Unvalidated<T> {
  return typeof value === 'object' && value !== null ? value : {};
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value);
}

/** Returns `value` if it is a string or null, otherwise undefined. */
function textOrNull(value: unknown): string | null | undefined {
  return typeof value === 'string' || value === null ? value : undefined;
}
