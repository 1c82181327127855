/**
 * Checks that the diagnosis for "Why did we lose our leader?" may get vaguer with less evidence, but never wrong. Generates
 * filtered and truncated versions of a cluster's logs, and compares each diagnosis with the known fault.
 */
import { type NamedText, importNamedTexts } from '../importers/read.testkit.ts';
import type { LeaderChange, LeaderChangeReport, LeaderLossCause, LeaderLossStatementKind } from '../importers/why/leaderReport.ts';

export interface FilteredLogSubset {
  /** How the logs were reduced, written like a shell command. */
  readonly how: string;
  readonly files: readonly NamedText[];
}

/** The fault that was injected into a real cluster while its logs were recorded. Tests compare the diagnosis from those logs with it. */
export interface ActuallyInjectedFault {
  /** All causes that describe it correctly. For example, a clean stop is both a leadership transfer and a process exit. */
  readonly causes: readonly LeaderLossCause[];
  /** An upper bound on the time without a leader, taken from the complete logs. */
  readonly leaderlessMs: number;
  /** Whether the change of leader was intended by the operator. */
  readonly isWanted: boolean;
  /** Whether every leader that was lost had been killed. */
  readonly isLeaderKilled: boolean;
  /** Whether the recording ends with a leader, either a new one or the same one throughout. */
  readonly endsWithLeader: boolean;
  readonly keepsLeader: boolean;
}

const linesOf = (text: string): string[] => text.split(/(?<=\n)/);

/**
 * When a log with its beginning removed is combined with the others, only every fourth cut is tried: these cases are the slowest
 * and the most alike.
 */
const TAIL_STEP = 4;

const KEEP_PATTERNS = [/leader/, /elect/i, /raft/, /term/, /leader|vote/i, /warn|WARN|ERR|error"| [WEC] \| /];
const DROP_PATTERNS = [
  /leader/,
  /raft/,
  /rafthttp/,
  /signal/,
  /elect/,
  /quorum/,
  /heartbeat/,
  /refused/,
  /EOF/,
  /[Vv]ote/,
  /follower/,
  /[Tt]ransfer|MsgTimeoutNow/,
  /warn|WARN/,
];

/** Returns every non-empty subset of the given log files, for testing an analysis with some of the logs missing. */
export const nonEmptySubsets = (files: readonly NamedText[]): NamedText[][] =>
  Array.from({ length: 2 ** files.length - 1 }, (_, n) => files.filter((_file, i) => ((n + 1) >> i) % 2 === 1));

/**
 * Returns incomplete versions of a set of log files, for tests: each subset of files, unfiltered and through each grep filter,
 * and each log cut at every line, both alone and with the others.
 */
export function generateFilteredLogSubsets(files: readonly NamedText[]): FilteredLogSubset[] {
  const filtered = nonEmptySubsets(files).flatMap((chosen) => {
    const names = chosen.map(([name]) => name).join(' ');
    const grep = (how: string, passes: (line: string) => boolean): FilteredLogSubset => ({
      how: `${how} ${names}`,
      files: chosen.map(([name, text]) => [name, linesOf(text).filter(passes).join('')]),
    });
    return [
      grep('cat', () => true),
      ...KEEP_PATTERNS.map((pattern) => grep(`grep ${String(pattern)}`, (line) => pattern.test(line))),
      ...DROP_PATTERNS.map((pattern) => grep(`grep -v ${String(pattern)}`, (line) => !pattern.test(line))),
    ];
  });
  const cut = files.flatMap(([name, text], i) =>
    linesOf(text).flatMap((_, count, lines) => {
      const [head, tail]: [NamedText, NamedText] = [
        [name, lines.slice(0, count).join('')],
        [name, lines.slice(count).join('')],
      ];
      return [
        { how: `head -${count} ${name}`, files: [head] },
        { how: `head -${count} ${name}, and the others`, files: files.with(i, head) },
        { how: `tail +${count + 1} ${name}`, files: [tail] },
        ...(count % TAIL_STEP === 0 ? [{ how: `tail +${count + 1} ${name}, and the others`, files: files.with(i, tail) }] : []),
      ];
    }),
  );
  return [...filtered, ...cut];
}

/**
 * Diagnoses a leader loss from a filtered or truncated copy of a cluster's logs, and returns every claim of the diagnosis that
 * contradicts the fault that was really injected.
 * @param whole the leader changes that the complete logs show
 */
export function findFalseDiagnosisClaims(
  { how, files }: FilteredLogSubset,
  truth: ActuallyInjectedFault,
  whole: readonly LeaderChange[] = [],
): string[] {
  const claims = importNamedTexts(files).why.flatMap((report) => [
    ...findLeaderReportContradictions(report, whole),
    ...(report.twoLeaders.length > 0 ? ['two leaders'] : []),
    ...(report.isSingleServer ? ['a single server'] : []),
    ...report.changes.flatMap((change) => falseClaimsOfChange(report, change, truth)),
  ]);
  return claims.map((claim) => `${how}: ${claim}`);
}

function falseClaimsOfChange({ electionTimeout }: LeaderChangeReport, change: LeaderChange, truth: ActuallyInjectedFault): string[] {
  const { cause, certain, isTie, rivals = [], withoutLeaderMs, leaderlessUntil, until, from } = change;
  const named = isTie === true ? [cause, ...rivals] : [cause];
  const isTrue = cause === 'unknown' || named.some((each) => truth.causes.includes(each));
  const [least = 0] = withoutLeaderMs ?? [];
  const rulesOut = (kind: LeaderLossStatementKind): boolean => change.wasnt.some((each) => each.kind === kind);
  const suspects = (other: LeaderLossCause): boolean => [cause, ...rivals].includes(other) && change.who.includes(from ?? '');
  // Allow extra time for the first election, with which every recording begins.
  const claims = {
    [`${certain ? 'certainly' : 'probably'} ${named.join(' or ')}`]: !isTrue,
    [`no leader for ${least} ms`]: least > truth.leaderlessMs + (from === null ? 2 * electionTimeout.ms : 0),
    'no leader at the end': truth.endsWithLeader && leaderlessUntil === until && until - change.at > truth.leaderlessMs,
    'not a crash': rulesOut('notEnded') && (truth.isLeaderKilled || suspects('ended')),
    'not a standstill': rulesOut('notStalled') && (truth.causes.includes('stalled') || suspects('stalled')),
    wanted: change.wanted && !truth.isWanted,
    'a lost leader': truth.keepsLeader && from !== null && change.loss === 'shown',
  };
  return Object.keys(claims).filter((claim) => claims[claim]);
}

/** Timestamps of two nodes that are closer than this may be the same moment, because some logs only have whole seconds. */
const STAMP_MS = 1000;
/** A follower's timer starts at the last heartbeat, and so up to one heartbeat before the leader was lost. */
const HEARTBEAT_MS = 100;

/** Returns the places where a report on reduced logs contradicts itself, or contradicts the leaderless times from the complete logs. */
export function findLeaderReportContradictions({ changes, coverage }: LeaderChangeReport, whole: readonly LeaderChange[]): string[] {
  const silences = changes
    .flatMap(({ went }) => went)
    .filter(({ kind, who }) => (kind === 'silent' || kind === 'logStops') && who.some((name) => coverage.filtered.includes(name)));
  const bounds = changes.flatMap((change) => {
    if (change.from === null || change.to === null || change.withoutLeaderMs === null) return [];
    const [least, most] = change.withoutLeaderMs;
    const ranges = changesWithin(change, whole).flatMap(({ withoutLeaderMs }) => (withoutLeaderMs === null ? [] : [withoutLeaderMs]));
    const [wholeLeast = 0, wholeMost = 0] = ([0, 1] as const).map((end) => ranges.reduce((sum, range) => sum + range[end], 0));
    const fits = ranges.length === 0 || (most >= wholeLeast - HEARTBEAT_MS && least <= wholeMost + HEARTBEAT_MS);
    return fits ? [] : `no leader for ${least} to ${most} ms, but the whole logs say ${wholeLeast} to ${wholeMost}`;
  });
  return [...silences.map(({ who }) => `cites the silence of the filtered log of ${who.join()}`), ...bounds];
}

/** Returns the leader changes in the complete logs that this change corresponds to, matched by term or else by time. */
function changesWithin({ went: [led], term, until }: LeaderChange, whole: readonly LeaderChange[]): LeaderChange[] {
  const [oldTerm, since] = [led?.term ?? null, led?.at ?? -Infinity];
  const ended = whole.filter(({ from, to }) => from !== null && to !== null);
  const upTo = ended.filter((each) => (term !== null && each.term !== null ? each.term <= term : each.until <= until + STAMP_MS));
  const after = upTo.filter((each) => (oldTerm !== null && each.term !== null ? each.term > oldTerm : each.at > since + STAMP_MS));
  return after.length > 0 ? after : upTo.slice(-1);
}

/** Returns the lower bounds that exceed what the complete logs allow during that time, including those of outages without a start or end. */
export function findOverstatedOutages({ changes }: LeaderChangeReport, whole: readonly LeaderChange[]): string[] {
  return changes.flatMap(({ at, until, withoutLeaderMs }) => {
    const [least = 0] = withoutLeaderMs ?? [];
    const most = whole
      .filter((each) => each.until >= at - STAMP_MS && Math.min(each.at, each.until - (each.withoutLeaderMs?.[1] ?? 0)) <= until + STAMP_MS)
      .reduce((sum, each) => sum + (each.withoutLeaderMs?.[1] ?? Infinity), 0);
    // The report states no lower bound under 1 ms.
    return least >= 1 && least > most ? `no leader for at least ${least} ms, but the whole logs say at most ${most}` : [];
  });
}

/** Members log one event, such as a closed connection, up to this far apart. The report prints so narrow a range as one figure. */
const LOGGING_DELAY_MS = 5;

/** Returns the upper bounds that are stated without reservation, although the complete logs show that the outage was longer. */
export function findUnderstatedOutages({ changes }: LeaderChangeReport, whole: readonly LeaderChange[]): string[] {
  return changes.flatMap(({ from, to, term, until, withoutLeaderMs, mayBeLonger }) => {
    if (from === null || to === null || withoutLeaderMs === null || mayBeLonger) return [];
    const [, most] = withoutLeaderMs;
    const distance = (each: LeaderChange): number => Math.abs(each.until - until);
    const [same] = whole
      .filter((each) => each.to !== null && (term !== null && each.term !== null ? each.term === term : distance(each) <= STAMP_MS))
      .toSorted((a, b) => distance(a) - distance(b));
    const [least = 0] = same?.withoutLeaderMs ?? [];
    return least - most >= LOGGING_DELAY_MS
      ? `no leader for at most ${most} ms before term ${term}, but the whole logs say at least ${least}`
      : [];
  });
}
