// Defines the row of metadata that is stored with each saved run, so that runs can be listed without being opened. Also parses
// stored rows, and decides which runs to evict when space runs out.

import { createHash, hashDigest, hashText } from '../../../base/hash.ts';
import type { EventId, VirtualMs } from '../../../trace/names.ts';
import type { SavedRun } from '../../contract/engineProtocol.ts';
import type { SavedRunName, CursorPosition } from '../../contract/notice.ts';
import { thumbnailLayers, type ThumbnailPath } from '../../facts/sketch.ts';
import { firstRun } from '../opening.ts';

/**
 * The version of the storage format, for both a run's row and its text. Increase it when a page that only knows the previous
 * version would misread the data.
 */
export const KEPT_VERSION = 1;

/** The metadata of a saved run, as shown in the list of saved runs. Its field names are part of the storage format. */
export interface KeptRow extends SavedRunName {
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
  readonly facts: RunFacts;
  /** The run's thumbnail, or null if it has none. */
  readonly picture: RunPicture | null;
}

/** A user's edit of a saved run: a new name, or pinning or unpinning it. */
export type KeptChange = Partial<Pick<KeptRow, 'name' | 'pinned'>>;

/** The figures about a saved run that the list shows. */
export interface RunFacts {
  readonly nodes: number;
  readonly branches: number;
  /** The number of events played in the branch that was being shown. */
  readonly events: EventId;
  /** The cursor position. */
  readonly at: CursorPosition;
  /** True if the cursor is at the end of what was played. */
  readonly atEnd: boolean;
  /** True if two clusters were being compared. */
  readonly compared: boolean;
}

/** A small drawing of a saved run's timeline. */
export interface RunPicture {
  readonly paths: readonly ThumbnailPath[];
  /** The cursor position as a fraction of the thumbnail's width. */
  readonly playhead: number;
}

/** The limit on the total size of all saved runs, in characters. The largest scenario that can be opened takes a third of it. */
export const KEPT_MOST = 50_000_000;

/** Computes the summary of a run that is stored in its row. `compared` says whether a comparison is open. */
export function factsOf({ setup, branches, branch, events, time }: SavedRun, compared: boolean): RunFacts {
  const { endEvents = 0, endTime = 0 } = branches.find(({ id }) => id === branch) ?? {};
  const at = placeOf(setup, events, time);
  return {
    nodes: setup.cluster.nodes.length,
    branches: branches.length,
    events: endEvents,
    at,
    atEnd: events >= endEvents && time >= endTime,
    compared,
  };
}

/** Returns the cursor position to display: the virtual time, or the event number in manual mode, where time stands still. */
export function placeOf({ network }: SavedRun['setup'], event: EventId, time: VirtualMs): CursorPosition {
  return network.mode === 'manual' ? { event } : { time };
}

/**
 * The version of the core when runs were first saved. It is part of the contents hash and must never change, so that runs still
 * find their rows after the core changes.
 */
const FIRST_CORE = 4;

/** Returns the hash by which a run finds the row that it was saved in before. */
export function contentsOf(run: SavedRun): string {
  const { setup, title, branches } = run;
  const lesson = lessonWatched(run);
  const hash = createHash();
  const contents = lesson === null ? [FIRST_CORE, setup, title, branches.map(({ commands }) => commands)] : { lesson };
  // Omit this option when it is off, so that runs saved before it existed keep their hash.
  hashText(
    hash,
    JSON.stringify(contents, (key, value: unknown) => (key === 'hashicorpTimers' && value === false ? undefined : value)),
  );
  return hashDigest(hash);
}

/** Returns the lesson's id if the run is an unmodified step of a lesson, otherwise null. This lets all steps of a lesson share one row. */
function lessonWatched({ story, branches: [branch, ...others] }: SavedRun): string | null {
  if (story?.lesson === undefined || branch === undefined || others.length > 0) return null;
  return branch.endEvents > story.end.event || branch.endTime > story.end.time ? null : story.lesson.id;
}

const newcomer = JSON.stringify(firstRun);

/**
 * Returns whether a run isn't worth saving: it is either the unchanged default run, or a temporary preview that the user hasn't
 * branched.
 */
export function isUntouched({ setup, title, story, branches }: SavedRun): boolean {
  if (story?.passing === true) return branches.length === 1;
  return (
    title === null &&
    branches.every(({ commands, endTime }) => commands.length === 0 && endTime === 0) &&
    JSON.stringify(setup) === newcomer
  );
}

/** Returns the name for another copy of a run: the same name and title, with the next free copy number. */
export function nextCopy(rows: readonly KeptRow[], { name, title }: SavedRunName): SavedRunName {
  const alike = rows.filter((row) => row.name === name && row.title === title);
  return { name, title, copy: 1 + Math.max(1, ...alike.map(({ copy }) => copy)) };
}

/**
 * Selects the runs to delete so that the rest fit into `maxSize`. The least recently used go first, and pinned runs and the
 * current run are never selected. A run that exceeds the limit on its own doesn't displace others; it is itself evicted once it
 * is no longer current.
 */
export function toLetGo(rows: readonly KeptRow[], own: string | null, most = KEPT_MOST): KeptRow[] {
  const oldest = rows.filter(({ id, pinned }) => !pinned && id !== own).sort((a, b) => a.usedAt - b.usedAt);
  let size = sizeOf(rows.filter((row) => row.size <= most));
  return oldest.filter((row) => {
    if (row.size > most) return true;
    const goes = size > most;
    if (goes) size -= row.size;
    return goes;
  });
}

/** Returns the total size of these saved runs, in characters. */
export function sizeOf(rows: readonly KeptRow[]): number {
  return rows.reduce((sum, { size }) => sum + size, 0);
}

/** A stored value that should be a `T`, but whose fields haven't been validated. */
type Unread<T> = Partial<Record<keyof T, unknown>>;

/** A stored row that this version of the page can't parse. */
export interface UnreadRow {
  readonly id: string;
  /** The run's name or title, if one could be read. */
  readonly title: string | null;
  /** True if a newer version of the page wrote the row. */
  readonly newer: boolean;
  /** The raw stored value. */
  readonly row: unknown;
}

/** Validates a stored row field by field, since another version of the page may have written it. */
export function readRow(id: string, value: unknown): KeptRow | UnreadRow {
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
  } = fieldsOf<KeptRow & { version: number }>(value);
  const [called, known] = [textOrNull(name), textOrNull(title)];
  const told = readFacts(facts);
  const isRead = version === KEPT_VERSION && called !== undefined && known !== undefined && told !== null;
  if (
    isRead &&
    isNumber(copy) &&
    typeof pinned === 'boolean' &&
    isNumber(usedAt) &&
    isNumber(size) &&
    isNumber(core) &&
    typeof contents === 'string'
  ) {
    return { id, name: called, title: known, copy, pinned, usedAt, size, core, contents, facts: told, picture: readPicture(picture) };
  }
  return { id, title: called ?? known ?? null, newer: isNumber(version) && version > KEPT_VERSION, row: value };
}

function readFacts(value: unknown): RunFacts | null {
  const { nodes, branches, events, at, atEnd, compared } = fieldsOf<RunFacts>(value);
  const place = readPlace(at);
  const isRead = isNumber(nodes) && isNumber(branches) && isNumber(events) && typeof atEnd === 'boolean' && typeof compared === 'boolean';
  return isRead && place !== null ? { nodes, branches, events, at: place, atEnd, compared } : null;
}

function readPlace(value: unknown): CursorPosition | null {
  const { time, event } = fieldsOf<{ time: number; event: number }>(value);
  if (isNumber(time)) return { time };
  return isNumber(event) ? { event } : null;
}

/** Parses a row's thumbnail. The thumbnail is optional: returns null if it is missing or malformed. */
function readPicture(value: unknown): RunPicture | null {
  const { paths, playhead } = fieldsOf<RunPicture>(value);
  return Array.isArray(paths) && isNumber(playhead) ? { paths: paths.filter(isPath), playhead } : null;
}

function isPath(value: unknown): value is ThumbnailPath {
  if (!Array.isArray(value)) return false;
  const [mark, term, path] = value as unknown[];
  return thumbnailLayers.some((each) => each === mark) && isNumber(term) && typeof path === 'string';
}

function fieldsOf<T>(value: unknown): Unread<T> {
  return typeof value === 'object' && value !== null ? value : {};
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value);
}

/** Returns `value` if it is a string or null, otherwise undefined. */
function textOrNull(value: unknown): string | null | undefined {
  return typeof value === 'string' || value === null ? value : undefined;
}
