// Detects the format of a log file from its contents, never from its name, and lists all supported formats.

import { detectArchiveKind } from './archiveKind.ts';
import { etcdFormat } from './formats/etcd.ts';
import { etcdTlaFormat } from './formats/etcdTla.ts';
import { hashicorpFormat } from './formats/hashicorp.ts';
import { jepsenFormat } from './formats/jepsen.ts';
import { mitLabFormat } from './formats/mitLab.ts';
import { playgroundTraceFormat } from './formats/playgroundTrace.ts';
import { genericRaftLogFormat } from './formats/raftLine.ts';
import { raftosFormat } from './formats/raftos.ts';
import { type TextDecodeFunction, scanLines, detectEncoding } from './lines.ts';
import type { DetectableFormat } from './recorder.ts';
import type { LogFormatId } from './references.ts';
import { systemDefinitions } from './systems/definitions.ts';
import { systemFormat } from './systems/systemReader.ts';
import { stripLogLineWrappers } from './wrappers/unwrap.ts';
import { detectHardWrapping, rejoinLines } from './wrappers/hardWrapping.ts';
import { detectLogTableColumns } from './wrappers/fileLayout.ts';

/** The result of format detection: the format, and the line that identified it. */
export interface DetectedFormat {
  readonly format: LogFormatId;
  /** The number of the first line that matched. `text` is that line without its wrapper, and `from` and `to` delimit the match in it. */
  readonly line: number;
  readonly text: string;
  readonly from: number;
  readonly to: number;
  /** A second format that some of the examined lines matched. Null if there is none. */
  readonly also: { readonly format: LogFormatId; readonly line: number } | null;
}

/** The number of bytes that format detection examines closely, both at the start of a file and after the first matching line. */
export const FORMAT_DETECTION_BYTES = 1 << 16;

/** Only this many characters of a line are searched. Signatures occur near the start, and a pattern can be slow on a huge line. */
const MAX_SIGNATURE_OFFSET = 2000;
/** A cheap filter for lines beyond the first `FORMAT_DETECTION_BYTES`. Only lines that match it are unwrapped and tested. */
const CANDIDATE_LINE =
  /raft|etcd| term |entering \w+ state|:invoke|\d [A-Z]{3}[A-Z\d] |"nid| in vhost |JetStream| REPL |metadata store|QuorumController|"\$date"/i;

/** Matches the lines of each format that matter most to the checks. */
const SIGNIFICANT_LINE = /@raft|:invoke|became leader|entering leader|"nid":/;

/**
 * Returns the format of a line that could affect a verdict, such as "became leader", and undefined for any other line. It is fast
 * enough to call on every line of a file.
 */
export function detectSignificantLineFormat(text: string): LogFormatId | undefined {
  return SIGNIFICANT_LINE.test(text)
    ? logFormats.find(({ signature }) => signature.test(text.slice(0, MAX_SIGNATURE_OFFSET)))?.id
    : undefined;
}

/** Returns the lines in the first `FORMAT_DETECTION_BYTES` of a file. */
export function firstLinesOfFile(bytes: Uint8Array, decode: TextDecodeFunction, encoding = detectEncoding(bytes)): string[] {
  return decode(bytes.subarray(0, FORMAT_DETECTION_BYTES), encoding).split(/\r?\n/);
}

/** Returns the format that matches most of the examined lines. Returns null if no line matches any format, or if the file is an archive. */
export function detectFormat(bytes: Uint8Array, decode: TextDecodeFunction, encoding = detectEncoding(bytes)): DetectedFormat | null {
  if (detectArchiveKind(bytes) !== null) return null;
  const head = firstLinesOfFile(bytes, decode, encoding);
  const columns = detectLogTableColumns(head);
  const matches = new Map<DetectableFormat, { count: number; line: number; text: string; from: number; to: number }>();
  let [read, until] = [0, Infinity];
  const examine = (whole: string, line: number): void => {
    const at = read;
    read += whole.length + 1;
    if (at > until || (at > FORMAT_DETECTION_BYTES && !CANDIDATE_LINE.test(whole))) return;
    const text = stripLogLineWrappers(whole, columns).text.slice(0, MAX_SIGNATURE_OFFSET);
    for (const format of logFormats) {
      const found = format.signature.exec(text);
      if (found === null) continue;
      const match = matches.get(format);
      if (match === undefined) matches.set(format, { count: 1, line, text, from: found.index, to: found.index + found[0].length });
      else match.count += 1;
      until = Math.min(until, at + FORMAT_DETECTION_BYTES);
      break;
    }
  };
  const scan = scanLines(bytes, encoding, decode, { line: examine, warn: () => undefined });
  while (scan.next().done !== true) if (read > until) break;
  // Wrapping may have split every signature.
  const wrapping = matches.size === 0 ? detectHardWrapping(head) : null;
  if (wrapping !== null) {
    read = 0;
    rejoinLines(wrapping, head).forEach((line, i) => examine(line, i + 1));
  }
  const [best, second] = [...matches].toSorted(([, a], [, b]) => b.count - a.count);
  if (best === undefined) return null;
  const [{ id }, { line, text, from, to }] = best;
  return { format: id, line, text, from, to, also: second === undefined ? null : { format: second[0].id, line: second[1].line } };
}

/** All supported formats, the most specific first. A line belongs to the first format whose signature it matches. */
export const logFormats: readonly DetectableFormat[] = [
  genericRaftLogFormat,
  playgroundTraceFormat,
  etcdTlaFormat,
  raftosFormat,
  ...systemDefinitions.map(systemFormat),
  jepsenFormat,
  hashicorpFormat,
  mitLabFormat,
  etcdFormat,
];
