/** Texts of other systems into one foreign trace. */
import type { Pieces } from '../base/pieces.ts';
import type { LineFormat, LineReader } from './format.ts';
import type { LineExpression } from './formats/expression.ts';
import { formats } from './formats.ts';
import { makeLanes } from './lanes.ts';
import { type Decode, eatLines, encodingOf, lastLineOf, textOf } from './lines.ts';
import { mergeEvents } from './merge.ts';
import { pairLetters } from './pairs.ts';
import { type ForeignEventDraft, Gathered, type KeptLetter, Recorder } from './recorder.ts';
import { recognise } from './sniff.ts';
import type { ForeignEvent, ForeignFile, ForeignMessage, ForeignTrace, Lane, Life } from './trace.ts';
import type { FormatId } from './lineRef.ts';
import { clockOf } from './stamps.ts';
import { Troubles } from './trouble.ts';

export interface ForeignSource {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** What somebody has said that it is; absent: what it is taken for. */
  readonly format?: FormatId | undefined;
  /** Instead of a format. */
  readonly expression?: LineExpression | undefined;
  /** Where `bytes` are a part of the file: the number of its first line. */
  readonly firstLine?: number | undefined;
}

/** Bytes of one file that are read, and of how many; the lists are put together after the last. */
export interface ReadProgress {
  readonly file: number;
  readonly bytes: number;
  readonly of: number;
  /** The last line that is read. */
  readonly line: number;
}

/** Reads all files; what can't be read is left out, and `troubles` says so. Never throws. */
export function* readForeign(sources: readonly ForeignSource[], decode: Decode): Pieces<ReadProgress, ForeignTrace> {
  const troubles = new Troubles();
  const gathered = new Gathered();
  const files: ForeignFile[] = [];
  const drafts: (readonly ForeignEventDraft[])[] = [];
  const formatsOf: (LineFormat | undefined)[] = [];
  for (const [file, source] of sources.entries()) {
    const record = new Recorder(file, gathered, troubles);
    const format = formatFor(source, file, troubles, decode);
    formatsOf.push(format);
    files.push(yield* readFile(source, format, record, troubles, decode));
    drafts.push(record.events);
  }
  if (new Set(files.flatMap(({ clock }) => clock ?? [])).size > 1) troubles.add('clocksUnlike', { file: 0, line: 1 });
  const done: ReadProgress = { file: files.length, bytes: 0, of: 0, line: 0 };
  yield done;
  const messageOf = pairLetters(gathered.letters);
  yield done;
  const merged = mergeEvents(drafts, gathered.letters, messageOf);
  yield done;
  const messages = numberMessages(merged, gathered.letters, messageOf);
  compareClocks(messages, merged, files, troubles);
  const endOf = (file: number, after: number, start: number | null): Life['until'] => {
    const [read, bytes] = [files[file], sources[file]?.bytes];
    return read === undefined || bytes === undefined
      ? { file, line: after, time: null }
      : endOfLife(file, after, start, (line) => textOf(read, bytes, line, decode), read, formatsOf[file]);
  };
  return {
    files,
    clusters: gathered.clusters,
    lanes: makeLanes(labelled(gathered.lanes, merged, files), merged, endOf),
    events: merged,
    messages,
    operations: gathered.operations.toSorted((a, b) => a.asked.file - b.asked.file || a.asked.line - b.asked.line),
    troubles: troubles.all,
  };
}

/** How a file is to be read; undefined: nobody knows. */
function formatFor(
  { name, bytes, format, expression }: ForeignSource,
  file: number,
  troubles: Troubles,
  decode: Decode,
): LineFormat | undefined {
  if (expression !== undefined) return expression.format(name);
  const recognised = format === undefined ? recognise(bytes, decode) : null;
  const other = recognised?.also ?? null;
  if (other !== null) troubles.add('mixed', { file, line: other.line }, { format: other.format });
  return formats.find(({ id }) => id === (format ?? recognised?.format));
}

function* readFile(
  { name, bytes, firstLine: partFrom }: ForeignSource,
  format: LineFormat | undefined,
  record: Recorder,
  troubles: Troubles,
  decode: Decode,
): Pieces<ReadProgress, ForeignFile> {
  const { file } = record;
  const encoding = encodingOf(bytes);
  const firstLine = partFrom ?? 1;
  if (format === undefined || bytes.length === 0) {
    troubles.add(bytes.length > 0 ? 'unknownFormat' : partFrom === undefined ? 'empty' : 'outside', { file, line: firstLine });
    return {
      name,
      encoding,
      format: null,
      lineStarts: new Uint32Array(1),
      firstLine,
      told: 0,
      clock: null,
      resolution: 0,
      first: null,
      last: null,
      isOpen: false,
    };
  }
  const reader: LineReader = format.reader(record);
  const before = firstLine - 1;
  const pieces = eatLines(bytes, encoding, decode, {
    line(text, number) {
      record.line = before + number;
      if (format.id === 'etcd' || format.id === 'hashicorp') record.witness.line(text, record.line, null, format.stampOf(text));
      reader.line(text);
    },
    complain: (kind, line) => troubles.add(kind, { file, line: before + line }),
  });
  let step = pieces.next();
  for (; step.done !== true; step = pieces.next()) yield { file, bytes: step.value, of: bytes.length, line: record.line };
  reader.end?.();
  const { starts, isOpen } = step.value;
  if (record.told === 0) troubles.add('nothingTold', { file, line: firstLine });
  const { first, time, told, resolution } = record;
  return {
    name,
    format: format.id,
    encoding,
    lineStarts: starts,
    firstLine,
    told,
    clock: first === null ? null : clockOf(first),
    resolution: first === null ? 0 : resolution,
    first,
    last: time,
    isOpen,
  };
}

/** Gives messages their numbers, in the order in which they are first told of, and events those numbers. */
function numberMessages(events: ForeignEventDraft[], letters: readonly KeptLetter[], messageOf: Int32Array): ForeignMessage[] {
  const messages: { -readonly [K in keyof ForeignMessage]: ForeignMessage[K] }[] = [];
  const numbers = new Int32Array(letters.length).fill(-1);
  const number = (letter: number): number => {
    const own = messageOf[letter] ?? letter;
    const known = numbers[own] ?? -1;
    if (known >= 0) return known;
    const { type, from, to, term, granted = null, hasSend = false } = letters[own] as KeptLetter;
    numbers[own] = messages.length;
    return messages.push({ type, from, to, term, granted, sent: null, received: null, isTraced: hasSend }) - 1;
  };
  events.forEach((event, i) => {
    if (event.sends.length > 0) event.sends = event.sends.map(number);
    for (const message of event.sends) (messages[message] as { sent: number | null }).sent ??= i;
    if (event.receives === null) return;
    event.receives = number(event.receives);
    (messages[event.receives] as { received: number | null }).received ??= i;
  });
  return messages;
}

/** A message that came before it left, by more than whole seconds explain. */
function compareClocks(
  messages: readonly ForeignMessage[],
  events: readonly ForeignEvent[],
  files: readonly ForeignFile[],
  troubles: Troubles,
): void {
  for (const { sent, received } of messages) {
    const [from, to] = [events[sent ?? -1], events[received ?? -1]];
    if (from === undefined || to === undefined || from.time === null || to.time === null || from.file === to.file) continue;
    const apart = Math.max(files[from.file]?.resolution ?? 0, files[to.file]?.resolution ?? 0);
    if (from.time - to.time > apart) troubles.add('clocksDiffer', to, { ms: from.time - to.time });
  }
}

/** Lines that are looked at in search of a time, or of the beginning of a process. */
const LOOKED_AT = 100;

/** The last line of a process with its time, also when another part of the program wrote it. */
function endOfLife(
  file: number,
  after: number,
  start: number | null,
  textAt: (line: number) => string,
  read: ForeignFile,
  format: LineFormat | undefined,
): Life['until'] {
  let line = start === null ? lastLineOf(read) : start - 1;
  if (start !== null && format?.boots !== undefined) {
    for (let at = line; at > Math.max(after, start - LOOKED_AT); at -= 1) if (format.boots.test(textAt(at))) line = at - 1;
  }
  for (let at = line; at >= Math.max(after, line - LOOKED_AT); at -= 1) {
    const stamp = format?.stampOf(textAt(at)) ?? null;
    if (stamp !== null) return { file, line, time: stamp.ms };
  }
  return { file, line, time: null };
}

/** A file that tells of one node gives it its name, if no other file is called so. */
function labelled(
  lanes: readonly Pick<Lane, 'cluster' | 'node'>[],
  events: readonly ForeignEventDraft[],
  files: readonly ForeignFile[],
): Pick<Lane, 'cluster' | 'node' | 'label'>[] {
  const lanesOf = files.map(() => new Set<number>());
  const filesOf = lanes.map(() => new Set<number>());
  for (const { file, lane } of events) {
    lanesOf[file]?.add(lane);
    filesOf[lane]?.add(file);
  }
  const stems = files.map(({ name }) => name.replace(/^.*[\\/]/, '').replace(/\.\w+$/, ''));
  return lanes.map(({ cluster, node }, i) => {
    const [file, ...more] = filesOf[i] ?? [];
    const stem = stems[file ?? -1] ?? '';
    const isItsOwn =
      files.length > 1 && more.length === 0 && lanesOf[file ?? -1]?.size === 1 && stems.filter((other) => other === stem).length === 1;
    return { cluster, node, label: isItsOwn && stem !== '' ? stem : node };
  });
}
