// Chooses the lines that stand for the quiet stretches of a server's log.
//
// Routine lines can't simply be removed, because a node's silence is evidence that it was frozen. So time is divided into intervals,
// and each keeps its first and its last line of every writer and kind. Intervals are short near an event and grow with the distance
// from it, so the number of lines for a quiet stretch grows only with the logarithm of its length.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import type { TextDecodeFunction } from '../lines.ts';
import type { LineRef } from '../references.ts';
import { logFormats } from '../sniff.ts';
import { systemDefinitions } from '../systems/definitions.ts';
import type { SystemDefinition } from '../systems/systemDefinition.ts';
import { parseSystemLine } from '../systems/systemReader.ts';
import type { LeaderLossEvidence } from '../why/evidence.ts';
import { parseLeaderLossEvidence } from '../why/parseEvidence.ts';
import { LogFileLayout } from '../wrappers/fileLayout.ts';
import type { GrowingFile, RetainedLine } from './growingFile.ts';

export interface ClassifiedLine extends RetainedLine {
  /** The line's timestamp, or else that of the nearest line above. Null if there is none. */
  readonly time: number | null;
  /** Lines of the same kind can stand for each other. Null if the line must be kept. */
  readonly kind: string | null;
}

const MIN_INTERVAL_MS = 128;
/** An interval is at most this share of its distance from the nearest event. */
const INTERVAL_SHARE = 1 / 4;
/** Each file keeps the first line of this many wordings. They include the startup lines, which have names and settings. */
const MAX_WORDINGS = 250;
/** Matches numbers and hexadecimal ids. */
const VARIABLE_PARTS = /[\da-f]+/g;
const WORDING_LENGTH = 160;

/** Classifies the lines of each file. `trace` is the import of exactly these lines. */
export function classifyLines(files: readonly GrowingFile[], trace: ImportedTrace, decode: TextDecodeFunction): ClassifiedLine[][] {
  const needed = files.map(() => new Set<number>());
  for (const { file, line } of neededLines(trace)) needed[file]?.add(line - (trace.files[file]?.firstLine ?? 1));
  return files.map(({ lines, detected }, file) => {
    const format = logFormats.find(({ id }) => id === detected.format);
    if (format === undefined) return lines.map(({ bytes, number }) => ({ bytes, number, time: null, kind: null }));
    const layout = new LogFileLayout(detected.head ?? [], format);
    const system = systemDefinitions.find(({ id }) => id === format.id);
    const wordings = new Set<string>();
    const isNewWording = (text: string): boolean => wordings.size < MAX_WORDINGS && wordings.size < wordings.add(text).size;
    let time: number | null = null;
    return lines.map(({ bytes, number }, i) => {
      const line = layout.unwrap(decode(bytes, trace.files[file]?.encoding ?? 'utf-8'));
      time = layout.stampOf(line)?.ms ?? time;
      const isNeeded = format.isServerLog !== true || needed[file]?.has(i) === true;
      if (isNeeded || isNewWording(line.writer + line.text.slice(0, WORDING_LENGTH).replace(VARIABLE_PARTS, '')))
        return { bytes, number, time, kind: null };
      return { bytes, number, time, kind: line.writer + meaningOf(line.text, system) };
    });
  });
}

/** Returns what a line tells its system's reader, without the values that differ each time it is repeated. Empty for a routine line. */
function meaningOf(text: string, system: SystemDefinition | undefined): string {
  if (system === undefined) return evidenceKey(parseLeaderLossEvidence(text));
  const facts = parseSystemLine(system, text);
  if (facts === null || facts === 'malformed') return facts ?? '';
  return JSON.stringify({ ...facts, evidence: evidenceKey(facts.evidence ?? null) });
}

const evidenceKey = (evidence: LeaderLossEvidence | null): string =>
  evidence === null ? '' : ` ${evidence.kind} ${evidence.peer} ${evidence.error} ${evidence.detail}`;

/** Returns the lines that have a Raft event or a warning, or that an explanation cites. */
function neededLines({ events, warnings, why }: ImportedTrace): LineRef[] {
  const statements = why.flatMap(({ changes, memberStates, closeCalls, remarks, details }) => [
    ...changes.flatMap(({ went, wasnt }) => [...went, ...wasnt]),
    ...memberStates.flatMap(({ evidence, end }) => (end === null ? evidence : [...evidence, end])),
    ...closeCalls,
    ...remarks,
    ...details,
  ]);
  // A node without a leader may log a note for every request.
  return [...events.filter(({ kind }) => kind !== 'note'), ...warnings, ...statements.flatMap(({ lines }) => lines)];
}

/** Returns the times at which something happened, in ascending order. */
export function eventTimes({ events, why }: ImportedTrace): number[] {
  return [
    ...events.flatMap(({ kind, time }) => (kind === 'note' ? [] : (time ?? []))),
    ...why.flatMap(({ changes, memberStates }) => [...changes.map(({ at }) => at), ...memberStates.map(({ from }) => from)]),
  ].sort((a, b) => a - b);
}

/**
 * Returns the lines of one file to keep.
 * @param times the result of `eventTimes`
 * @param newest the number of lines at the end that are all kept
 */
export function summariseQuietStretches(
  lines: readonly ClassifiedLine[],
  times: readonly number[],
  newest: number,
  maxIntervalMs: number,
): ClassifiedLine[] {
  const end = lines.at(-1)?.time ?? 0;
  const kept = new Set<ClassifiedLine>();
  const previousOfKind = new Map<string, { readonly line: ClassifiedLine; readonly interval: number }>();
  for (const line of lines) {
    if (line.kind === null) continue;
    const time = line.time ?? 0;
    const next = partitionPoint(times, (each) => each < time);
    // The end counts as an event, because the next line may be one.
    const distance = Math.min(Math.abs(end - time), (times[next] ?? Infinity) - time, time - (times[next - 1] ?? -Infinity));
    // Powers of two nest, so a later pass merges whole intervals.
    const length = 2 ** Math.floor(Math.log2(Math.min(maxIntervalMs, Math.max(MIN_INTERVAL_MS, distance * INTERVAL_SHARE))));
    const interval = time - (time % length);
    const previous = previousOfKind.get(line.kind);
    if (previous?.interval !== interval) kept.add(line).add(previous?.line ?? line);
    previousOfKind.set(line.kind, { line, interval });
  }
  for (const { line } of previousOfKind.values()) kept.add(line);
  return lines.filter((line, i) => line.kind === null || kept.has(line) || i >= lines.length - newest);
}
