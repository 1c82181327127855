// Gives the page access to imported logs: the text of each line, its events and violations, each node's known state at that
// point, and text search.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { Resumable } from '../../base/resumable.ts';
import { logLinesProvingViolation } from '../../importers/checks/checkVerdict.ts';
import type { ImportedEvent, ImportedMessage } from '../../importers/importedTrace.ts';
import { type InferredNodeState, NodeStateTracker } from '../../importers/knownState.ts';
import { lineText } from '../../importers/lines.ts';
import type { LineRef } from '../../importers/references.ts';
import { decodeBytes } from './decodeBytes.ts';
import type { StatesAfterEvent } from './eventIndexes.ts';
import type { LogImportData } from './workerProtocol.ts';
import { compactProgramLine } from './lineSummaries.ts';

/** Wraps the result of an import, for navigating between log lines, events and node states. */
export class ImportedLogs {
  readonly read: LogImportData;
  readonly #violationLines: ReadonlyMap<string, LineOfViolation>;
  /** The last result of `knownAt`, which several views ask for. */
  #known: StatesAfterEvent | undefined;

  constructor(read: LogImportData) {
    this.read = read;
    this.#violationLines = findViolationLines(read);
  }

  event(at: number | null): ImportedEvent | null {
    return this.read.trace.events.get(at ?? -1) ?? null;
  }

  lineCount(file: number): number {
    return Math.max(0, (this.read.trace.files[file]?.lineStarts.length ?? 1) - 1);
  }

  /** Returns the number of the first line that was read from a file. */
  firstLine(file: number): number {
    return this.read.trace.files[file]?.firstLine ?? 1;
  }

  lastLine(file: number): number {
    return this.firstLine(file) + this.lineCount(file) - 1;
  }

  /** Returns the raw text of a line. */
  text({ file, line }: LineRef): string {
    const [info, bytes] = [this.read.trace.files[file], this.read.texts[file]];
    return info === undefined || bytes === undefined ? '' : lineText(info, bytes, line, decodeBytes);
  }

  /** Returns the index of a line's first event, or null if it has none. */
  eventAt({ file, line }: LineRef): number | null {
    const events = this.read.eventsByLine[file];
    const at = events?.[this.#firstFrom(file, line)];
    return at !== undefined && this.event(at)?.line === line ? at : null;
  }

  /** Returns the numbers of a file's lines that have an event or a client operation, in ascending order. */
  parsedLines(file: number): Int32Array {
    return this.read.parsedLines[file] ?? new Int32Array();
  }

  /** Returns how many lines before `line` have an event or a client operation. */
  countParsedBefore(file: number, line: number): number {
    return countBelow(this.parsedLines(file), line, (each) => each);
  }

  isParsed({ file, line }: LineRef): boolean {
    return this.parsedLines(file)[this.countParsedBefore(file, line)] === line;
  }

  /** Returns `breaks` if the line violates a rule, `supports` if it is a part of the evidence for a violation, and otherwise null. */
  violationAt({ file, line }: LineRef): LineOfViolation | null {
    return this.#violationLines.get(`${file} ${line}`) ?? null;
  }

  /** Returns the term of an event's node after that event, or null if it is unknown. */
  termAt(event: number | null): number | null {
    const term = this.read.terms[event ?? -1] ?? -1;
    return term < 0 ? null : term;
  }

  /** Returns the message that an event is mainly about: the first one that it sends, or else the one that it receives. */
  messageOf({ receives, sends }: ImportedEvent): ImportedMessage | null {
    // A line that handles a request is about the reply.
    return this.read.trace.messages[sends[0] ?? receives ?? -1] ?? null;
  }

  /** Returns the line of `file` that corresponds in time to `place`: its last line with an event by then, or else its first line. */
  correspondingLine(file: number, place: LineRef, moment = this.momentAt(place)): LineRef {
    if (file === place.file) return place;
    const events = this.read.eventsByTime[file] ?? new Int32Array();
    const before = countBelow(events, moment + 1, (each) => each);
    return { file, line: this.event(events[before - 1] ?? null)?.line ?? this.firstLine(file) };
  }

  /**
   * Returns the index of the file's last event at or before this line, or -1 if there is none. Pass it to `knownAt` for the state
   * at the line.
   */
  momentAt({ file, line }: LineRef): number {
    return this.read.eventsByLine[file]?.[this.#firstFrom(file, line + 1) - 1] ?? -1;
  }

  /** Like `momentAt`, but prefers the event of `cluster` if the line has one in several, as the start of a process with many groups does. */
  momentInCluster(place: LineRef, cluster: number): number {
    const { trace, eventsByLine } = this.read;
    const own = eventsByLine[place.file]?.subarray(this.#firstFrom(place.file, place.line), this.#firstFrom(place.file, place.line + 1));
    return own?.findLast((event) => trace.lanes[trace.events.laneOf(event)]?.cluster === cluster) ?? this.momentAt(place);
  }

  /** Like `momentAt`, for a line whose time is known: returns a cluster's last event in any file by then. */
  momentAtTime(place: LineRef, time: number, cluster: number): number {
    const { trace, axis, eventsByLine } = this.read;
    const own = this.momentAt(place);
    if (axis.of !== 'time') return own;
    // The line comes before the next event of its file, even if both have the same time.
    const next = eventsByLine[place.file]?.[this.#firstFrom(place.file, place.line + 1)] ?? Infinity;
    let moment = Math.max(
      own,
      Math.min(
        next,
        partitionPoint(axis.at, (at) => at <= time),
      ) - 1,
    );
    while (moment >= 0 && trace.lanes[trace.events.laneOf(moment)]?.cluster !== cluster) moment -= 1;
    return moment;
  }

  /** Returns the previous or next event from a line, in the merged order of all files. Returns null if there is none. */
  adjacentEvent(place: LineRef, step: -1 | 1, moment = this.momentAt(place)): number | null {
    const at = this.eventAt(place);
    const from = at ?? moment + (step < 0 ? 1 : 0);
    const line = this.event(at);
    // All events of one line count as a single step.
    for (let next = from + step; ; next += step) {
      const event = this.event(next);
      if (event === null) return null;
      if (event.file !== line?.file || event.line !== line.line) return this.eventAt(event);
    }
  }

  /** Returns the known state of each lane's node after the event with index `moment`. */
  knownAt(moment: number): readonly InferredNodeState[] {
    if (this.#known?.event === moment) return this.#known.nodes;
    const { trace, checkpoints } = this.read;
    const start = checkpoints.findLast(({ event }) => event <= moment);
    const nodes = trace.lanes.map((_, lane) => new NodeStateTracker(start?.nodes[lane]));
    trace.events.slice((start?.event ?? -1) + 1, moment + 1).forEach((event) => nodes[event.lane]?.add(event));
    this.#known = { event: moment, nodes };
    return nodes;
  }

  /** Returns the indexes of a line's events. */
  eventsAt({ file, line }: LineRef): number[] {
    return [...(this.read.eventsByLine[file]?.subarray(this.#firstFrom(file, line), this.#firstFrom(file, line + 1)) ?? [])];
  }

  /** Returns the lines that violate a rule. */
  violatingLines(): LineRef[] {
    const { trace, verdicts } = this.read;
    return verdicts
      .flatMap((verdict) => (verdict.result === 'violated' ? verdict.found : []))
      .flatMap((found) => logLinesProvingViolation(trace, found))
      .filter((line) => this.violationAt(line) === 'breaks');
  }

  /** Returns the position in `eventsByLine[file]` of the first event at or after `line`. */
  #firstFrom(file: number, line: number): number {
    return countBelow(this.read.eventsByLine[file] ?? new Int32Array(), line, (event) => this.event(event)?.line ?? 0);
  }
}

/** Returns the number of elements of a sorted list whose value is below `limit`. */
function countBelow(list: Int32Array, limit: number, valueOf: (each: number) => number): number {
  return partitionPoint(list, (each) => valueOf(each) < limit);
}

type LineOfViolation = 'breaks' | 'supports';

/**
 * Marks the lines of all stored violations. For linearizability and majorities, only the last line breaks the rule, and the others
 * support it. For any other violation, such as two votes, all its lines break the rule.
 */
function findViolationLines({ trace, verdicts }: Pick<LogImportData, 'trace' | 'verdicts'>): Map<string, LineOfViolation> {
  const lines = new Map<string, LineOfViolation>();
  for (const found of verdicts.flatMap((verdict) => (verdict.result === 'violated' ? verdict.found : []))) {
    const places = logLinesProvingViolation(trace, found);
    places.forEach(({ file, line }, i) => {
      const breaks = (found.kind !== 'notLinearizable' && found.kind !== 'noMajority') || i === places.length - 1;
      if (breaks || !lines.has(`${file} ${line}`)) lines.set(`${file} ${line}`, breaks ? 'breaks' : 'supports');
    });
  }
  return lines;
}

/** The number of lines between two yields. */
const LINES_PER_YIELD = 5000;

/**
 * Finds the next line after `from` (or before it, if `step` is -1) that contains any of the `wanted` strings, ignoring case. The
 * search continues through all files and wraps around. Returns null if no line matches.
 */
export function* searchLogLines(
  logs: ImportedLogs,
  wanted: readonly string[],
  from: LineRef,
  step: -1 | 1,
): Resumable<null, LineRef | null> {
  const needles = wanted.map((text) => text.toLowerCase());
  // Users also search for what they see, such as role=leader.
  const mayBeCompact = needles.some((needle) => /[=:,]/.test(needle));
  const count = logs.read.trace.files.length;
  let all = 0;
  for (let i = 0; i < count; i += 1) all += logs.lineCount(i);
  let { file, line } = from;
  for (let searched = 1; searched <= all; searched += 1) {
    line += step;
    while (line < logs.firstLine(file) || line > logs.lastLine(file)) {
      file = (file + step + count) % count;
      line = step > 0 ? logs.firstLine(file) : logs.lastLine(file);
    }
    const original = logs.text({ file, line });
    const text = (mayBeCompact ? [original, compactProgramLine(original)].join('\n') : original).toLowerCase();
    if (needles.some((needle) => text.includes(needle))) return { file, line };
    if (searched % LINES_PER_YIELD === 0) yield null;
  }
  return null;
}
