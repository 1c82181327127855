/** Texts of other systems into one foreign trace. */
import type { Pieces } from '../base/pieces.ts';
import { groupBy, splitClusters } from './clusters.ts';
import { makeLanes } from './lanes.ts';
import type { Decode } from './lines.ts';
import { type ForeignSource, LogFile, rotationOf } from './logFile.ts';
import { mergeEvents, pairLetters, type Strand, strandOf } from './merge.ts';
import { type ForeignEventDraft, Gathered, type KeptLetter, Recorder } from './recorder.ts';
import type { ForeignEvent, ForeignFile, ForeignMessage, ForeignTrace, Lane, Life } from './trace.ts';
import { Troubles } from './trouble.ts';
import { explainLeaders } from './why/explainLeaders.ts';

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
  const logs: LogFile[] = [];
  for (const [file, source] of sources.entries()) {
    // Files of the same name come from different folders.
    const namesakes = sources.slice(0, file).filter(({ name }) => name === source.name).length;
    const path = rotationOf(source.name).path + (namesakes > 0 ? ` (${namesakes + 1})` : '');
    const log = new LogFile(source, new Recorder(file, path, gathered, troubles), troubles, decode);
    logs.push(log);
    for (const bytes of log.read()) yield { file, bytes, of: source.bytes.length, line: log.record.line };
  }
  const files = logs.map((log) => log.end());
  if (new Set(files.flatMap(({ clock }) => clock ?? [])).size > 1) troubles.add('clocksUnlike', { file: 0, line: 1 });
  const done: ReadProgress = { file: files.length, bytes: 0, of: 0, line: 0 };
  yield done;
  const strands = strandsOf(logs, files, troubles);
  const messageOf = pairLetters(strands, gathered.letters);
  yield done;
  const merged = mergeEvents(strands, messageOf, (a, b) => a.file - b.file || (a.line - b.line) * (logs[a.file]?.step ?? 1));
  const clusters = splitClusters(
    gathered,
    merged.filter(({ file }) => files[file]?.isServerLog === true),
  );
  for (let i = 1; i < clusters; i += 1) troubles.add('otherCluster', gathered.clusters.at(-i) ?? done);
  yield done;
  const messages = numberMessages(merged, gathered.letters, messageOf);
  compareClocks(messages, merged, files, troubles);
  const endOf = (last: ForeignEvent, start: number | null): Life['until'] => logs[last.file]?.endOfLife(last, start) ?? last;
  const trace = {
    files,
    clusters: gathered.clusters,
    lanes: makeLanes(labelled(gathered, merged, logs), merged, endOf),
    events: merged,
    messages,
    operations: gathered.operations.toSorted((a, b) => a.asked.file - b.asked.file || a.asked.line - b.asked.line),
    troubles: troubles.all,
  };
  yield done;
  const records = logs.map(({ record }) => record);
  return { ...trace, why: explainLeaders(trace, records) };
}

/** A file of one process, as a test's is, keeps its order. Lines of several processes were mixed by whatever collected them. */
function strandsOf(logs: readonly LogFile[], files: readonly ForeignFile[], troubles: Troubles): Strand[] {
  const strands: Strand[] = [];
  const ofNodes = new Map<number, ForeignEventDraft[]>();
  for (const { format, record } of logs) {
    const lanes = groupBy(record.events, ({ lane }) => lane);
    const isByNode = format?.isServerLog === true || record.lanesOf.size > 1 || (logs.length > 1 && lanes.size === 1);
    if (isByNode) for (const [lane, events] of lanes) ofNodes.set(lane, ofNodes.get(lane)?.concat(events) ?? events);
    else if (lanes.size === 0) continue;
    else if (logs.slice(0, record.file).some((other) => other.isCopy(logs[record.file])))
      for (const event of record.events) troubles.add('repeated', event);
    else strands.push(record.events);
  }
  const textOf = ({ file, line }: ForeignEventDraft): string => logs[file]?.textAt(line) ?? '';
  const ageOf = (file: number): number => rotationOf(files[file]?.name ?? '').age;
  for (const events of ofNodes.values()) strands.push(strandOf(events, textOf, ageOf, (event) => troubles.add('repeated', event)));
  return strands;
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
    if (sent === null || received === null) continue;
    const [from, to] = [events[sent], events[received]];
    if (from === undefined || to === undefined || from.time === null || to.time === null || from.file === to.file) continue;
    const apart = Math.max(files[from.file]?.resolution ?? 0, files[to.file]?.resolution ?? 0);
    if (from.time - to.time > apart) troubles.add('clocksDiffer', to, { ms: from.time - to.time });
  }
}

/** A node is called by what stands before its lines, else by its file or that file's folder, if no other node is called so. */
function labelled(gathered: Gathered, events: readonly ForeignEventDraft[], logs: readonly LogFile[]): Omit<Lane, 'spans' | 'lives'>[] {
  const { lanes } = gathered;
  const filesOf = lanes.map(() => new Set<number>());
  for (const { file, lane } of events) filesOf[lane]?.add(file);
  const writersOf = lanes.map(() => new Set<string>());
  for (const { record } of logs) for (const [writer, own] of record.lanesOf) for (const lane of own) writersOf[lane]?.add(writer);
  const isSeveral = new Set(logs.map(({ record }) => record.path)).size > 1;
  const partOfPath = (at: number): Set<string>[] =>
    filesOf.map(
      (own) =>
        new Set(
          Array.from(
            isSeveral ? own : [],
            (file) =>
              logs[file]?.record.path
                .split(/[\\/]/)
                .at(at)
                ?.replace(/\.(?:zip|tar|tgz)$/, '') ?? '',
          ),
        ),
    );
  const labels = lanes.map((): string | undefined => undefined);
  const taken = new Set<string>();
  for (const namesOf of [writersOf, ...[-1, -2, -3, -4].map(partOfPath)]) {
    const bearers = groupBy(
      namesOf.flatMap((names) => [...names]),
      (name) => name,
    );
    namesOf.forEach((names, lane) => {
      const [name, other] = [...names].filter((each) => each !== '');
      const isItsOwn = name !== undefined && other === undefined && bearers.get(name)?.length === 1 && !taken.has(name);
      if (!isItsOwn || labels[lane] !== undefined) return;
      labels[lane] = name;
      taken.add(name);
    });
    // A folder names a node only beside the folders of others.
    if (lanes.length === 1 && namesOf !== writersOf) break;
  }
  return lanes.map(({ cluster, node }, i) => ({
    cluster,
    node,
    label: labels[i] ?? node,
    isOnlyFile: gathered.about(node).isOnlyFile === true,
  }));
}
