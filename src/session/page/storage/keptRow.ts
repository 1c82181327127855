// A kept run as a list shows it, without opening it.

import { createHash, hashDigest, hashText } from '../../../base/hash.ts';
import type { EventId, VirtualMs } from '../../../trace/names.ts';
import type { KeptRun } from '../../contract/engineProtocol.ts';
import type { RunName, RunPlace } from '../../contract/notice.ts';
import { sketchMarks, type SketchPath } from '../../facts/sketch.ts';
import { firstRun } from '../opening.ts';

/** Of what is written, row and text alike; raised when a page that knows only the one before would misread it. */
export const KEPT_VERSION = 1;

export interface KeptRow extends RunName {
  readonly id: string;
  readonly pinned: boolean;
  /** In ms since 1970. */
  readonly usedAt: number;
  /** What it takes, in characters. */
  readonly size: number;
  /** The RUN_VERSION of the core that made it; another may play it differently. */
  readonly core: number;
  /** The same for runs with the same setup, title and commands, wherever they stand, and for the steps of a lesson. */
  readonly contents: string;
  readonly facts: RunFacts;
  readonly picture: RunPicture | null;
}

/** What the user makes of a kept run. */
export type KeptChange = Partial<Pick<KeptRow, 'name' | 'pinned'>>;

export interface RunFacts {
  readonly nodes: number;
  readonly branches: number;
  /** Of the branch on show, as far as it was played. */
  readonly events: EventId;
  readonly at: RunPlace;
  /** Nothing that was played lies ahead. */
  readonly atEnd: boolean;
  /** Two clusters were side by side. */
  readonly compared: boolean;
}

export interface RunPicture {
  readonly paths: readonly SketchPath[];
  /** Where the run stands, as a share of the picture's width. */
  readonly playhead: number;
}

/** Characters of all kept runs together; the largest scenario that can be opened takes a third of it. */
export const KEPT_MOST = 50_000_000;

export function factsOf({ setup, branches, branch, events, time }: KeptRun, compared: boolean): RunFacts {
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

/** Where time stands still, events say how far it is. */
export function placeOf({ network }: KeptRun['setup'], event: EventId, time: VirtualMs): RunPlace {
  return network.mode === 'manual' ? { event } : { time };
}

/** Of the core whose page was the first to keep runs. It never changes, so that a run finds its row after every change of the core. */
const FIRST_CORE = 4;

export function contentsOf(run: KeptRun): string {
  const { setup, title, branches } = run;
  const lesson = lessonWatched(run);
  const hash = createHash();
  const contents = lesson === null ? [FIRST_CORE, setup, title, branches.map(({ commands }) => commands)] : { lesson };
  // Runs that were kept before this option existed have to keep their digest.
  hashText(
    hash,
    JSON.stringify(contents, (key, value: unknown) => (key === 'hashicorpTimers' && value === false ? undefined : value)),
  );
  return hashDigest(hash);
}

/** The lesson of which this is a step that nobody has done anything to: its steps are one row, not eight. */
function lessonWatched({ story, branches: [branch, ...others] }: KeptRun): string | null {
  if (story?.lesson === undefined || branch === undefined || others.length > 0) return null;
  return branch.endEvents > story.end.event || branch.endTime > story.end.time ? null : story.lesson.id;
}

const newcomer = JSON.stringify(firstRun);

/** What every first visit begins with, and nobody has done anything with it. */
export function isUntouched({ setup, title, story, branches }: KeptRun): boolean {
  if (story?.passing === true) return branches.length === 1;
  return (
    title === null &&
    branches.every(({ commands, endTime }) => commands.length === 0 && endTime === 0) &&
    JSON.stringify(setup) === newcomer
  );
}

/** The name for one more run that is called like `row`. */
export function nextCopy(rows: readonly KeptRow[], { name, title }: RunName): RunName {
  const alike = rows.filter((row) => row.name === name && row.title === title);
  return { name, title, copy: 1 + Math.max(1, ...alike.map(({ copy }) => copy)) };
}

/**
 * What has to go so that the others have room: those used longest ago, but none that is pinned or `own`. One that alone
 * is more than there is room for pushes nobody out: it goes itself, once it isn't `own` any more.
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

export function sizeOf(rows: readonly KeptRow[]): number {
  return rows.reduce((sum, { size }) => sum + size, 0);
}

// A row as it lies there: another version of this page may have written it, such as one in a tab beside this.

/** What `T` may turn out to be. */
type Unread<T> = Partial<Record<keyof T, unknown>>;

/** A kept run of which this page can't read the row. */
export interface UnreadRow {
  readonly id: string;
  /** What it seems to be called. */
  readonly title: string | null;
  /** A newer version of this page has written it. */
  readonly newer: boolean;
  /** As it lies there. */
  readonly row: unknown;
}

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

function readPlace(value: unknown): RunPlace | null {
  const { time, event } = fieldsOf<{ time: number; event: number }>(value);
  if (isNumber(time)) return { time };
  return isNumber(event) ? { event } : null;
}

/** A run can do without. */
function readPicture(value: unknown): RunPicture | null {
  const { paths, playhead } = fieldsOf<RunPicture>(value);
  return Array.isArray(paths) && isNumber(playhead) ? { paths: paths.filter(isPath), playhead } : null;
}

function isPath(value: unknown): value is SketchPath {
  if (!Array.isArray(value)) return false;
  const [mark, term, path] = value as unknown[];
  return sketchMarks.some((each) => each === mark) && isNumber(term) && typeof path === 'string';
}

function fieldsOf<T>(value: unknown): Unread<T> {
  return typeof value === 'object' && value !== null ? value : {};
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value);
}

/** undefined: it is neither. */
function textOrNull(value: unknown): string | null | undefined {
  return typeof value === 'string' || value === null ? value : undefined;
}
