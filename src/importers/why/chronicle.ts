/** The signs of one cluster in the order of time, and when each member wrote anything at all. */
import type { LogMs } from '../lineRef.ts';
import type { EvidenceLine, LeaderReport, LoggedProgram, LogStatement, ReportedMember, StatementKind } from './leaderReport.ts';
import type { LineSign, SignKind } from './signs.ts';

/** A line by a member. `at` is the earliest that it can have been written, `latest` the latest. */
export interface MemberLine extends EvidenceLine {
  readonly by: string;
  readonly latest: LogMs;
}

/** `peer` is a member's name here. */
export interface MemberSign extends LineSign, MemberLine {}

/** One writer's lines that have a stamp, by rising time. */
export interface WrittenLines {
  readonly file: number;
  readonly lines: readonly number[];
  readonly times: readonly LogMs[];
  readonly slacks: readonly number[];
}

export interface ChronicleParts {
  readonly program: LoggedProgram;
  readonly isHashicorp: boolean;
  readonly isTimed: boolean;
  readonly members: readonly ReportedMember[];
  /** By rising time. */
  readonly signs: readonly MemberSign[];
  readonly written: ReadonlyMap<string, readonly WrittenLines[]>;
}

/** A flood of one kind of line says no more than its two ends. */
const FLOOD = 400;
const LINES_SHOWN = 3;

export class Chronicle {
  readonly parts: ChronicleParts;
  readonly electionTimeout: LeaderReport['electionTimeout'];
  readonly from: LogMs;
  readonly until: LogMs;
  /** By writer, and under undefined those of all. */
  readonly #lists = new Map<string | undefined, Map<SignKind, MemberSign[]>>();

  constructor(parts: ChronicleParts) {
    this.parts = parts;
    for (const sign of parts.signs) {
      this.#list(sign, undefined);
      this.#list(sign, sign.by);
    }
    const written = [...parts.written.values()].flat();
    this.from = written.reduce((least, { times }) => Math.min(least, times[0] ?? least), parts.signs[0]?.at ?? Infinity);
    this.until = written.reduce((most, { times }) => Math.max(most, times.at(-1) ?? most), parts.signs.at(-1)?.at ?? -Infinity);
    const logged = this.all('electionTimeout').at(-1)?.ms;
    this.electionTimeout = { ms: logged ?? this.#usualTimeout(), isLogged: logged !== undefined };
  }

  #list(sign: MemberSign, by: string | undefined): void {
    const lists = this.#lists.get(by);
    if (lists === undefined) this.#lists.set(by, new Map([[sign.kind, [sign]]]));
    else if (lists.get(sign.kind)?.push(sign) === undefined) lists.set(sign.kind, [sign]);
  }

  /** hashicorp's leader complains when its lease is over, and that is half the timeout. */
  #usualTimeout(): number {
    const { program, isHashicorp } = this.parts;
    if (!isHashicorp) return program === 'tikv' ? 10_000 : 1000;
    const usual = program === 'consul' || program === 'vault' ? 5000 : 1000;
    const lease = this.all('noContact').reduce((least, { ms = least }) => Math.min(least, ms), Infinity);
    return lease <= 2600 ? Math.max(100, Math.floor(lease / 50) * 100) : usual;
  }

  all(kind: SignKind, by?: string): readonly MemberSign[] {
    return this.#lists.get(by)?.get(kind) ?? [];
  }

  /** Signs that may have been written between two times, by one member or by any. */
  find(kinds: SignKind | readonly SignKind[], from: LogMs, to: LogMs, by?: string): MemberSign[] {
    if (typeof kinds !== 'string') return kinds.flatMap((kind) => this.find(kind, from, to, by)).toSorted((a, b) => a.at - b.at);
    const list = this.all(kinds, by);
    if (list.length === 0) return [];
    const [low, high] = [countWhile(list, ({ at }) => at < from - 1000), countWhile(list, ({ at }) => at <= to)];
    const near = high - low > FLOOD ? [...list.slice(low, low + FLOOD / 2), ...list.slice(high - FLOOD / 2, high)] : list.slice(low, high);
    return near.filter(({ latest }) => latest >= from);
  }

  /** A member's last line of any kind before a time. */
  lineBefore(by: string, time: LogMs): MemberLine | undefined {
    return this.#lines(by, (times) => countWhile(times, (at) => at < time) - 1).at(-1);
  }

  /** Its first line at that time or later. */
  lineFrom(by: string, time: LogMs): MemberLine | undefined {
    return this.#lines(by, (times) => countWhile(times, (at) => at < time))[0];
  }

  #lines(by: string, placeIn: (times: readonly LogMs[]) => number): MemberLine[] {
    const found = (this.parts.written.get(by) ?? []).flatMap(({ file, lines, times, slacks }) => {
      const i = placeIn(times);
      const at = times[i];
      return at === undefined ? [] : [{ file, line: lines[i] ?? 0, at, latest: at + (slacks[i] ?? 0), by }];
    });
    return found.toSorted((a, b) => a.at - b.at);
  }
}

/** How many at the beginning of a sorted list pass. */
export function countWhile<T>(list: readonly T[], passes: (each: T) => boolean): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A line with a duration tells of the past. */
export const beginOf = ({ at, ms = 0 }: Pick<MemberSign, 'at' | 'ms'>): LogMs => at - ms;

export const writersOf = (lines: readonly MemberLine[]): string[] => [...new Set(lines.map(({ by }) => by))];

/** A statement that rests on these lines, or none if there are none. It shows each writer's first line, and the one that took longest. */
export function stated(
  kind: StatementKind,
  given: readonly ((MemberLine & Partial<LineSign>) | undefined)[],
  instead: Partial<LogStatement> = {},
): LogStatement[] {
  const all = given.filter((line) => line !== undefined);
  const [first] = all;
  if (first === undefined) return [];
  const who = writersOf(all);
  const longest = all.reduce((best, line) => ((line.ms ?? 0) > (best.ms ?? 0) ? line : best));
  const firsts = who.slice(0, LINES_SHOWN).flatMap((writer) => all.find(({ by }) => by === writer) ?? []);
  const shown = [...new Set([longest, ...firsts, ...all.slice(0, who.length > 1 ? 0 : LINES_SHOWN)])].slice(0, LINES_SHOWN);
  const lines = shown.toSorted((a, b) => all.indexOf(a) - all.indexOf(b)).map(({ file, line, at }) => ({ file, line, at }));
  const whom = [...new Set(all.map(({ peer }) => peer))].filter((peer) => peer !== undefined);
  return [{ kind, who, whom, at: beginOf(first), ms: longest.ms ?? null, term: first.term ?? null, lines, count: all.length, ...instead }];
}
