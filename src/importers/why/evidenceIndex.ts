/**
 * Indexes one cluster's evidence about lost leaders by kind, member and time, so that the cause rules can ask questions such as
 * "did n2 log a slow sync in these ten seconds?". It also knows when each member logged any line at all, because silence can be
 * evidence too.
 */
import { type SystemProfile, UNKNOWN_SYSTEM } from '../systems/systemProfile.ts';
import type { LogTimeMs } from '../timestamps.ts';
import type {
  CitedLogLine,
  LeaderChangeReport,
  LeaderLossStatement,
  MemberInLeaderReport,
  LeaderLossStatementKind,
} from './leaderReport.ts';
import type { LeaderLossEvidence, LeaderLossEvidenceKind } from './evidence.ts';
import type { LossEvidenceLine } from './evidenceLine.ts';
import type { RestoreBoundaries } from '../restoreBoundaries.ts';
import type { FaultLookup } from './loggedFaults.ts';
import type { VoterList, VoterLists } from './voterLists.ts';
import { partitionPoint } from '../../base/partitionPoint.ts';

/** A log line that the member `by` wrote. Timestamps can be coarse, so the real time is somewhere from `at` to `latest`. */
export interface MemberLogLine extends CitedLogLine {
  readonly by: string;
  readonly latest: LogTimeMs;
}

export type { LossEvidenceLine };

/**
 * The timestamped lines that one process wrote to one log file, as parallel arrays sorted by time. `slacks` has each time's
 * uncertainty in ms.
 */
export interface TimestampedLines {
  readonly file: number;
  readonly lines: Int32Array;
  readonly times: Float64Array;
  readonly slacks: Float64Array;
}

/** All lines of one log in reading order, including those without a timestamp. `isShared` if other Raft groups write to it too. */
export interface MemberLog extends Omit<TimestampedLines, 'slacks'> {
  readonly by: string;
  readonly isShared: boolean;
  readonly isInterleaved: boolean;
}

/**
 * The data from which an `EvidenceIndex` is built: one cluster's members, the imported log lines that may explain its leader
 * changes, and general information about its logs.
 */
export interface EvidenceIndexData {
  readonly profile: SystemProfile;
  readonly isTimed: boolean;
  readonly isUtc: boolean;
  /** The number of voters in the last logged configuration, or 0 if none was logged. */
  readonly listedVoters: number;
  readonly voterLists: VoterLists;
  /** The changes of voters that only the leader of the time logged, sorted by time. */
  readonly leaderLists: readonly VoterList[];
  readonly restores: RestoreBoundaries;
  /** The members whose logs don't look filtered. Only for these is the absence of a line evidence. */
  readonly unfiltered: ReadonlySet<string>;
  /** The members whose log files go on with the start of a server that has another id. */
  readonly replaced: ReadonlySet<string>;
  readonly members: readonly MemberInLeaderReport[];
  /** The members that are known only by the name of their log, and how many of them may be in `members` twice. */
  readonly unidentified: { readonly names: readonly string[]; readonly duplicates: number };
  /** All evidence, sorted by time. */
  readonly items: readonly LossEvidenceLine[];
  readonly linesByMember: ReadonlyMap<string, readonly TimestampedLines[]>;
  readonly logs: readonly MemberLog[];
  readonly faultAt: FaultLookup;
}

/** The evidence of one kind. `times` is a lazy copy of its times, which is several times faster to search than the objects. */
interface EvidenceList {
  readonly items: LossEvidenceLine[];
  times: readonly LogTimeMs[] | undefined;
  /** Where the last query began. The next is usually about the same leader change. */
  lastLow: number;
  /** The same evidence by the member that logged it, built lazily. */
  byMember: Map<string, EvidenceList> | undefined;
}

/** The first and the last line that mention a term. */
interface TermLines {
  readonly term: number;
  readonly first: LossEvidenceLine;
  last: LossEvidenceLine;
}

/**
 * The maximum number of log lines of one kind that a query for evidence about a lost leader returns. In a flood of similar lines,
 * only the first and last ones matter.
 */
export const MAX_EVIDENCE_PER_KIND = 400;
const MAX_CITED_LINES = 3;
const NOBODY: readonly string[] = [];

/**
 * Finds, by time range, the lines in one cluster's imported logs that may explain its leader changes. Also knows or estimates the
 * cluster's election timeout.
 */
export class EvidenceIndex {
  readonly parts: EvidenceIndexData;
  /** True for the logs of a user's own program and for the playground's trace, as opposed to a server's logs. */
  readonly isProgramLog: boolean;
  readonly electionTimeout: LeaderChangeReport['electionTimeout'];
  readonly from: LogTimeMs;
  readonly until: LogTimeMs;
  readonly #byKind: ReadonlyMap<LeaderLossEvidenceKind, EvidenceList>;
  /** The evidence by kind and by the member that it mentions. Few queries need this, so it is built lazily for each kind. */
  readonly #byPeer = new Map<LeaderLossEvidenceKind, Map<string | undefined, LossEvidenceLine[]>>();
  /** Sorted by term, and built lazily. */
  #terms: readonly TermLines[] | undefined;

  constructor(parts: EvidenceIndexData) {
    this.parts = parts;
    this.isProgramLog = (parts.isTimed ? parts.linesByMember.size : parts.logs.length) === 0 && parts.profile === UNKNOWN_SYSTEM;
    this.#byKind = listsBy(parts.items, ({ kind }) => kind);
    const written = [...parts.linesByMember.values()].flat();
    this.from = written.reduce((min, { times }) => Math.min(min, times[0] ?? min), parts.items[0]?.at ?? Infinity);
    this.until = written.reduce((max, { times }) => Math.max(max, times.at(-1) ?? max), parts.items.at(-1)?.at ?? -Infinity);
    const logged = this.all('electionTimeout').at(-1)?.ms;
    this.electionTimeout = { ms: logged ?? this.#estimateTimeout(), isLogged: logged !== undefined };
  }

  #list(kind: LeaderLossEvidenceKind, member: string | undefined): EvidenceList | undefined {
    const list = this.#byKind.get(kind);
    return list === undefined || member === undefined ? list : (list.byMember ??= listsBy(list.items, ({ by }) => by)).get(member);
  }

  /**
   * Estimates the election timeout if no line states it. A hashicorp/raft leader logs "failed to contact" when its lease expires,
   * which takes half the timeout. Otherwise the product's default is used.
   */
  #estimateTimeout(): number {
    const { electionTimeoutMs: usual, hasLeaderLease } = this.parts.profile;
    if (hasLeaderLease !== true) return usual;
    const lease = this.all('noContact').reduce((min, { ms = min }) => Math.min(min, ms), Infinity);
    return lease <= 2600 ? Math.max(100, Math.floor(lease / 50) * 100) : usual;
  }

  /** Returns all evidence of one kind in time order, from the member `by` or else from all members. */
  all(kind: LeaderLossEvidenceKind, by?: string): readonly LossEvidenceLine[] {
    return this.#list(kind, by)?.items ?? [];
  }

  /**
   * Returns the evidence of these kinds that may have been logged between two times, by the member `by` or else by any member. Of
   * a flood of one kind, only the two ends are returned.
   */
  find(kinds: LeaderLossEvidenceKind | readonly LeaderLossEvidenceKind[], from: LogTimeMs, to: LogTimeMs, by?: string): LossEvidenceLine[] {
    const found: LossEvidenceLine[] = [];
    for (const kind of typeof kinds === 'string' ? [kinds] : kinds) {
      const list = this.#list(kind, by);
      if (list === undefined) continue;
      const times = timesOf(list);
      const low = (list.lastLow = countBeforeNear(times, from - 1000, list.lastLow));
      if ((times[low] ?? Infinity) > to) continue;
      let high = low;
      while (high < low + NEAR && (times[high] ?? NaN) <= to) high += 1;
      if (high === low + NEAR) high = partitionPoint(times, (at) => at <= to);
      for (let i = low; i < high; i += 1) {
        if (i === low + MAX_EVIDENCE_PER_KIND / 2) i = Math.max(i, high - MAX_EVIDENCE_PER_KIND / 2);
        const item = list.items[i] as LossEvidenceLine;
        if (item.latest >= from) found.push(item);
      }
    }
    return typeof kinds === 'string' || found.length < 2 ? found : found.sort((a, b) => a.at - b.at);
  }

  /** Returns the newest evidence of one kind, up to time `to`, in which another member mentions `peer`. */
  mentioning(peer: string, kind: LeaderLossEvidenceKind, to: LogTimeMs): LossEvidenceLine[] {
    let lists = this.#byPeer.get(kind);
    if (lists === undefined) {
      this.#byPeer.set(kind, (lists = new Map<string | undefined, LossEvidenceLine[]>()));
      for (const item of this.all(kind))
        if (item.peer !== item.by && lists.get(item.peer)?.push(item) === undefined) lists.set(item.peer, [item]);
    }
    const list = lists.get(peer) ?? [];
    const high = partitionPoint(list, ({ at }) => at <= to);
    return list.slice(Math.max(0, high - MAX_EVIDENCE_PER_KIND), high);
  }

  /** Returns a member's last evidence of any of these kinds up to time `to`. */
  lastUpTo(kinds: readonly LeaderLossEvidenceKind[], to: LogTimeMs, by: string): LossEvidenceLine | undefined {
    const lasts = kinds.flatMap((kind) => {
      const list = this.all(kind, by);
      return list[partitionPoint(list, ({ at }) => at <= to) - 1] ?? [];
    });
    return lasts.toSorted((a, b) => a.at - b.at).at(-1);
  }

  /** Returns the first evidence of one kind that may have been logged at time `from` or later. */
  firstFrom(kind: LeaderLossEvidenceKind, from: LogTimeMs, by?: string): LossEvidenceLine | undefined {
    const list = this.#list(kind, by);
    if (list === undefined) return undefined;
    return this.find(kind, from, from, by)[0] ?? list.items[countBefore(timesOf(list), from)];
  }

  /** Returns the terms from `low` to `high` inclusive that some line mentions. */
  termsBetween(low: number, high: number): TermLines[] {
    const terms = (this.#terms ??= termLines(this.parts.items));
    return terms.slice(
      partitionPoint(terms, ({ term }) => term < low),
      partitionPoint(terms, ({ term }) => term <= high),
    );
  }

  /** Returns a member's last line of any kind before `time`. */
  lineBefore(by: string, time: LogTimeMs): MemberLogLine | undefined {
    return this.#lines(by, time, -1).at(-1);
  }

  /** Returns a member's first line of any kind at or after `time`. */
  lineFrom(by: string, time: LogTimeMs): MemberLogLine | undefined {
    return this.#lines(by, time, 0)[0];
  }

  #lines(by: string, time: LogTimeMs, step: 0 | -1): MemberLogLine[] {
    const found: MemberLogLine[] = [];
    for (const { file, lines, times, slacks } of this.parts.linesByMember.get(by) ?? []) {
      const i = countBefore(times, time) + step;
      const at = times[i];
      if (at !== undefined) found.push({ file, line: lines[i] ?? 0, at, latest: at + (slacks[i] ?? 0), by });
    }
    return found.length < 2 ? found : found.sort((a, b) => a.at - b.at);
  }
}

function termLines(items: readonly LossEvidenceLine[]): TermLines[] {
  const byTerm = new Map<number, TermLines>();
  for (const item of items) {
    if (item.term === undefined) continue;
    const known = byTerm.get(item.term);
    if (known === undefined) byTerm.set(item.term, { term: item.term, first: item, last: item });
    else known.last = item;
  }
  return [...byTerm.values()].toSorted((a, b) => a.term - b.term);
}

function listsBy<K>(all: readonly LossEvidenceLine[], keyOf: (item: LossEvidenceLine) => K): Map<K, EvidenceList> {
  return new Map(
    Array.from(Map.groupBy(all, keyOf), ([key, items]) => [key, { items, times: undefined, lastLow: 0, byMember: undefined }]),
  );
}

const timesOf = (list: EvidenceList): readonly LogTimeMs[] => (list.times ??= list.items.map(({ at }) => at));

const countBefore = (times: ArrayLike<LogTimeMs>, time: LogTimeMs): number => partitionPoint(times, (at) => at < time);

/** So many items are tried one by one, before a binary search. */
const NEAR = 12;

/** Like `countBefore`, but faster if the result is close to `guess`. */
function countBeforeNear(times: readonly LogTimeMs[], time: LogTimeMs, guess: number): number {
  for (let count = guess; Math.abs(count - guess) < NEAR;) {
    if (count < times.length && (times[count] as number) < time) count += 1;
    else if (count > 0 && (times[count - 1] as number) >= time) count -= 1;
    else return count;
  }
  return countBefore(times, time);
}

/** Returns the time at which a logged activity started. A line that reports a duration is written at the activity's end. */
export const loggedActivityStartTime = ({ at, ms = 0 }: Pick<MemberLogLine & LeaderLossEvidence, 'at' | 'ms'>): LogTimeMs => at - ms;

/** Returns the distinct members that wrote these lines. */
export const membersThatLoggedLines = (lines: readonly MemberLogLine[]): string[] => [...new Set(lines.map(({ by }) => by))];

/**
 * Builds a statement for the report from the lines that support it. Returns a list with that one statement, or an empty list if
 * there are no lines, so that callers can spread the result. The statement cites up to three lines: the one with the longest
 * duration, and the first line of each member.
 */
export function buildLeaderLossStatement(
  kind: LeaderLossStatementKind,
  given: readonly ((MemberLogLine & Partial<LeaderLossEvidence>) | undefined)[],
  overrides: Partial<LeaderLossStatement> = {},
): LeaderLossStatement[] {
  const all = given.filter((line) => line !== undefined);
  const [first] = all;
  if (first === undefined) return [];
  const who: string[] = [];
  const whom: string[] = [];
  const longest = all.reduce((best, line) => ((line.ms ?? 0) > (best.ms ?? 0) ? line : best));
  const cited = [longest];
  const cite = (line: typeof first): void => {
    if (cited.length < MAX_CITED_LINES && !cited.includes(line)) cited.push(line);
  };
  for (const line of all) {
    if (line.peer !== undefined && !whom.includes(line.peer)) whom.push(line.peer);
    if (who.includes(line.by)) continue;
    who.push(line.by);
    cite(line);
  }
  if (who.length === 1) all.slice(0, MAX_CITED_LINES).forEach(cite);
  if (cited.length > 1) cited.sort((a, b) => all.indexOf(a) - all.indexOf(b));
  const lines = cited.map(({ file, line, at }) => ({ file, line, at }));
  // Copy the lists, because an array that was grown by `push` keeps spare capacity.
  return [
    {
      kind,
      who: [...who],
      whom: whom.length === 0 ? NOBODY : [...whom],
      at: loggedActivityStartTime(first),
      ms: longest.ms ?? null,
      term: first.term ?? null,
      lines,
      count: all.length,
      ...overrides,
    },
  ];
}
