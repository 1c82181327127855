/**
 * Indexes one cluster's evidence about lost leaders by kind, member and time, so that the cause rules can ask questions such as
 * "did n2 log a slow sync in these ten seconds?". It also knows when each member logged any line at all, because silence can be
 * evidence too.
 */
import type { LogMs } from '../stamps.ts';
import type { EvidenceLine, LeaderReport, LoggedProgram, LogStatement, ReportedMember, StatementKind } from './leaderReport.ts';
import type { LineSign, SignKind } from './signs.ts';

/** A log line that the member `by` wrote. Timestamps can be coarse, so the real time is somewhere from `at` to `latest`. */
export interface MemberLine extends EvidenceLine {
  readonly by: string;
  readonly latest: LogMs;
}

/** A piece of evidence with its line, time and author. Here `peer` has been resolved to a member's name. */
export interface MemberSign extends LineSign, MemberLine {}

/** The timestamped lines of one writer in one file, as parallel arrays sorted by time. `slacks` has each time's uncertainty in ms. */
export interface WrittenLines {
  readonly file: number;
  readonly lines: readonly number[];
  readonly times: readonly LogMs[];
  readonly slacks: readonly number[];
}

/** The data from which an `EvidenceIndex` is built: one cluster's members, its evidence, and facts about its logs. */
export interface ChronicleParts {
  readonly program: LoggedProgram;
  readonly isHashicorp: boolean;
  readonly isTimed: boolean;
  readonly isUtc: boolean;
  /** The number of voters in the last logged configuration, or 0 if none was logged. */
  readonly listedVoters: number;
  /** The members whose logs don't look filtered. Only for these is the absence of a line evidence. */
  readonly unfiltered: ReadonlySet<string>;
  readonly members: readonly ReportedMember[];
  /** All evidence, sorted by time. */
  readonly signs: readonly MemberSign[];
  readonly written: ReadonlyMap<string, readonly WrittenLines[]>;
}

/** The evidence of one kind. `times` is a lazy copy of its times, which is several times faster to search than the objects. */
interface TimedSigns {
  readonly signs: MemberSign[];
  times: readonly LogMs[] | undefined;
}

/** The first and the last line that mention a term. */
interface TermLines {
  readonly term: number;
  readonly first: MemberSign;
  last: MemberSign;
}

/** The maximum number of matches of one kind that a query returns. In a flood of similar lines, only the first and last ones matter. */
export const FLOOD = 400;
const LINES_SHOWN = 3;

/** Answers time-range queries about one cluster's evidence, and knows or estimates the cluster's election timeout. */
export class Chronicle {
  readonly parts: ChronicleParts;
  readonly electionTimeout: LeaderReport['electionTimeout'];
  readonly from: LogMs;
  readonly until: LogMs;
  /** The evidence by member and kind. The key `undefined` holds that of all members. */
  readonly #lists = new Map<string | undefined, Map<SignKind, TimedSigns>>();
  /** The evidence by kind and by the member that it mentions. Few queries need this, so it is built lazily for each kind. */
  readonly #byPeer = new Map<SignKind, Map<string | undefined, MemberSign[]>>();
  /** Sorted by term, and built lazily. */
  #terms: readonly TermLines[] | undefined;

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
    let lists = this.#lists.get(by);
    if (lists === undefined) this.#lists.set(by, (lists = new Map<SignKind, TimedSigns>()));
    if (lists.get(sign.kind)?.signs.push(sign) === undefined) lists.set(sign.kind, { signs: [sign], times: undefined });
  }

  /**
   * Estimates the election timeout if no line states it. A hashicorp/raft leader logs "failed to contact" when its lease expires,
   * which takes half the timeout. Otherwise the product's default is used.
   */
  #usualTimeout(): number {
    const { program, isHashicorp } = this.parts;
    if (!isHashicorp) return program === 'tikv' ? 10_000 : 1000;
    const usual = program === 'consul' || program === 'vault' ? 5000 : 1000;
    const lease = this.all('noContact').reduce((least, { ms = least }) => Math.min(least, ms), Infinity);
    return lease <= 2600 ? Math.max(100, Math.floor(lease / 50) * 100) : usual;
  }

  /** Returns all evidence of one kind in time order, from the member `by` or else from all members. */
  all(kind: SignKind, by?: string): readonly MemberSign[] {
    return this.#lists.get(by)?.get(kind)?.signs ?? [];
  }

  /**
   * Returns the evidence of these kinds that may have been logged between two times, by the member `by` or else by any member. Of
   * a flood of one kind, only the two ends are returned.
   */
  find(kinds: SignKind | readonly SignKind[], from: LogMs, to: LogMs, by?: string): MemberSign[] {
    const found: MemberSign[] = [];
    for (const kind of typeof kinds === 'string' ? [kinds] : kinds) {
      const list = this.#lists.get(by)?.get(kind);
      if (list === undefined) continue;
      const times = timesOf(list);
      const low = countBefore(times, from - 1000);
      if ((times[low] ?? Infinity) > to) continue;
      const high = countWhile(times, (at) => at <= to);
      for (let i = low; i < high; i += 1) {
        if (i === low + FLOOD / 2) i = Math.max(i, high - FLOOD / 2);
        const sign = list.signs[i] as MemberSign;
        if (sign.latest >= from) found.push(sign);
      }
    }
    return typeof kinds === 'string' || found.length < 2 ? found : found.sort((a, b) => a.at - b.at);
  }

  /** Returns the newest evidence of one kind, up to time `to`, in which another member mentions `peer`. */
  naming(peer: string, kind: SignKind, to: LogMs): MemberSign[] {
    let lists = this.#byPeer.get(kind);
    if (lists === undefined) {
      this.#byPeer.set(kind, (lists = new Map<string | undefined, MemberSign[]>()));
      for (const sign of this.all(kind))
        if (sign.peer !== sign.by && lists.get(sign.peer)?.push(sign) === undefined) lists.set(sign.peer, [sign]);
    }
    const list = lists.get(peer) ?? [];
    const high = countWhile(list, ({ at }) => at <= to);
    return list.slice(Math.max(0, high - FLOOD), high);
  }

  /** Returns a member's last evidence of any of these kinds up to time `to`. */
  lastUpTo(kinds: readonly SignKind[], to: LogMs, by: string): MemberSign | undefined {
    const lasts = kinds.flatMap((kind) => {
      const list = this.all(kind, by);
      return list[countWhile(list, ({ at }) => at <= to) - 1] ?? [];
    });
    return lasts.toSorted((a, b) => a.at - b.at).at(-1);
  }

  /** Returns the first evidence of one kind that may have been logged at time `from` or later. */
  firstFrom(kind: SignKind, from: LogMs, by?: string): MemberSign | undefined {
    const list = this.#lists.get(by)?.get(kind);
    if (list === undefined) return undefined;
    return this.find(kind, from, from, by)[0] ?? list.signs[countBefore(timesOf(list), from)];
  }

  /** Returns the terms from `low` to `high` inclusive that some line mentions. */
  termsBetween(low: number, high: number): TermLines[] {
    const terms = (this.#terms ??= termLines(this.parts.signs));
    return terms.slice(
      countWhile(terms, ({ term }) => term < low),
      countWhile(terms, ({ term }) => term <= high),
    );
  }

  /** Returns a member's last line of any kind before `time`. */
  lineBefore(by: string, time: LogMs): MemberLine | undefined {
    return this.#lines(by, time, -1).at(-1);
  }

  /** Returns a member's first line of any kind at or after `time`. */
  lineFrom(by: string, time: LogMs): MemberLine | undefined {
    return this.#lines(by, time, 0)[0];
  }

  #lines(by: string, time: LogMs, step: 0 | -1): MemberLine[] {
    const found: MemberLine[] = [];
    for (const { file, lines, times, slacks } of this.parts.written.get(by) ?? []) {
      const i = countBefore(times, time) + step;
      const at = times[i];
      if (at !== undefined) found.push({ file, line: lines[i] ?? 0, at, latest: at + (slacks[i] ?? 0), by });
    }
    return found.length < 2 ? found : found.sort((a, b) => a.at - b.at);
  }
}

function termLines(signs: readonly MemberSign[]): TermLines[] {
  const byTerm = new Map<number, TermLines>();
  for (const sign of signs) {
    if (sign.term === undefined) continue;
    const known = byTerm.get(sign.term);
    if (known === undefined) byTerm.set(sign.term, { term: sign.term, first: sign, last: sign });
    else known.last = sign;
  }
  return [...byTerm.values()].toSorted((a, b) => a.term - b.term);
}

const timesOf = (list: TimedSigns): readonly LogMs[] => (list.times ??= list.signs.map(({ at }) => at));

const countBefore = (times: readonly LogMs[], time: LogMs): number => countWhile(times, (at) => at < time);

/** Returns the number of leading elements that satisfy `passes`, by binary search. All such elements must come before all others. */
export function countWhile<T>(list: readonly T[], passes: (each: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the time at which a logged activity started. A line that reports a duration is written at the activity's end. */
export const beginOf = ({ at, ms = 0 }: Pick<MemberSign, 'at' | 'ms'>): LogMs => at - ms;

/** Returns the distinct members that wrote these lines. */
export const writersOf = (lines: readonly MemberLine[]): string[] => [...new Set(lines.map(({ by }) => by))];

/**
 * Builds a statement for the report from the lines that support it. Returns a list with that one statement, or an empty list if
 * there are no lines, so that callers can spread the result. The statement cites up to three lines: the one with the longest
 * duration, and the first line of each member.
 */
export function stated(
  kind: StatementKind,
  given: readonly ((MemberLine & Partial<LineSign>) | undefined)[],
  instead: Partial<LogStatement> = {},
): LogStatement[] {
  const all = given.filter((line) => line !== undefined);
  const [first] = all;
  if (first === undefined) return [];
  const who: string[] = [];
  const whom: string[] = [];
  const longest = all.reduce((best, line) => ((line.ms ?? 0) > (best.ms ?? 0) ? line : best));
  const shown = [longest];
  const show = (line: typeof first): void => {
    if (shown.length < LINES_SHOWN && !shown.includes(line)) shown.push(line);
  };
  for (const line of all) {
    if (line.peer !== undefined && !whom.includes(line.peer)) whom.push(line.peer);
    if (who.includes(line.by)) continue;
    who.push(line.by);
    show(line);
  }
  if (who.length === 1) all.slice(0, LINES_SHOWN).forEach(show);
  if (shown.length > 1) shown.sort((a, b) => all.indexOf(a) - all.indexOf(b));
  const lines = shown.map(({ file, line, at }) => ({ file, line, at }));
  // Copy the lists, because an array that was grown by `push` keeps spare capacity.
  return [
    {
      kind,
      who: [...who],
      whom: [...whom],
      at: beginOf(first),
      ms: longest.ms ?? null,
      term: first.term ?? null,
      lines,
      count: all.length,
      ...instead,
    },
  ];
}
