// Detects the format of a log file from its contents, never from its name, and lists all supported formats.

import { archiveKind } from './archiveKind.ts';
import { etcd } from './formats/etcd.ts';
import { etcdTla } from './formats/etcdTla.ts';
import { hashicorp } from './formats/hashicorp.ts';
import { jepsen } from './formats/jepsen.ts';
import { lab } from './formats/lab.ts';
import { playground } from './formats/ownTrace.ts';
import { raftLine } from './formats/raftLine.ts';
import { type Decode, eatLines, encodingOf } from './lines.ts';
import type { LogFormat } from './recorder.ts';
import type { FormatId } from './stamps.ts';
import { columnsOf, unwrap } from './wrappers/unwrap.ts';

/** The result of format detection: the format, and the line that identified it. */
export interface Recognised {
  readonly format: FormatId;
  /** The number of the first line that matched. `text` is that line without its wrapper, and `from` and `to` delimit the match in it. */
  readonly line: number;
  readonly text: string;
  readonly from: number;
  readonly to: number;
  /** A second format that some of the examined lines matched. Null if there is none. */
  readonly also: { readonly format: FormatId; readonly line: number } | null;
}

/** The number of bytes that format detection examines closely, both at the start of a file and after the first matching line. */
export const SNIFFED_BYTES = 1 << 16;

/** Only this many characters of a line are searched. Signatures occur near the start, and a pattern can be slow on a huge line. */
const SIGN_WITHIN = 2000;
/** A cheap filter for lines beyond the first `SNIFFED_BYTES`. Only lines that match it are unwrapped and tested. */
const WORTH_A_LOOK = /raft|etcd| term |:invoke|\d [A-Z]{3}[A-Z\d] |"nid/i;

/** Matches the lines of each format that matter most to the checks. */
const TELLING = /@raft|:invoke|became leader|entering leader|"nid":/;

/**
 * Returns the format of a line that could affect a verdict, such as "became leader", and undefined for any other line. It is fast
 * enough to call on every line of a file.
 */
export function tellingFormat(text: string): FormatId | undefined {
  return TELLING.test(text) ? formats.find(({ sign }) => sign.test(text.slice(0, SIGN_WITHIN)))?.id : undefined;
}

/** Returns the lines in the first `SNIFFED_BYTES` of a file. */
export function headOf(bytes: Uint8Array, decode: Decode): string[] {
  return decode(bytes.subarray(0, SNIFFED_BYTES), encodingOf(bytes)).split(/\r?\n/);
}

/** Returns the format that matches most of the examined lines. Returns null if no line matches any format, or if the file is an archive. */
export function recognise(bytes: Uint8Array, decode: Decode): Recognised | null {
  if (archiveKind(bytes) !== null) return null;
  const columns = columnsOf(headOf(bytes, decode));
  const signs = new Map<LogFormat, { count: number; line: number; text: string; from: number; to: number }>();
  let [read, until] = [0, Infinity];
  const look = (whole: string, line: number): void => {
    const at = read;
    read += whole.length + 1;
    if (at > until || (at > SNIFFED_BYTES && !WORTH_A_LOOK.test(whole))) return;
    const text = unwrap(whole, columns).text.slice(0, SIGN_WITHIN);
    for (const format of formats) {
      const found = format.sign.exec(text);
      if (found === null) continue;
      const sign = signs.get(format);
      if (sign === undefined) signs.set(format, { count: 1, line, text, from: found.index, to: found.index + found[0].length });
      else sign.count += 1;
      until = Math.min(until, at + SNIFFED_BYTES);
      break;
    }
  };
  const pieces = eatLines(bytes, encodingOf(bytes), decode, { line: look, complain: () => undefined });
  while (pieces.next().done !== true) if (read > until) break;
  const [best, second] = [...signs].toSorted(([, a], [, b]) => b.count - a.count);
  if (best === undefined) return null;
  const [{ id }, { line, text, from, to }] = best;
  return { format: id, line, text, from, to, also: second === undefined ? null : { format: second[0].id, line: second[1].line } };
}

/** All supported formats, the most specific first. A line belongs to the first format whose signature it matches. */
export const formats: readonly LogFormat[] = [raftLine, playground, etcdTla, jepsen, hashicorp, lab, etcd];
