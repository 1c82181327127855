/** With less evidence, the answer to "Why did we lose our leader?" may get vaguer, never wrong. This takes evidence away, and checks that. */
import { type NamedText, importNamedTexts } from '../importers/read.testkit.ts';
import type { LeaderChange, LeaderReport, LeaderLossCause, StatementKind } from '../importers/why/leaderReport.ts';

export interface ReducedLogs {
  /** What was taken away. */
  readonly how: string;
  readonly files: readonly NamedText[];
}

/** What was really done to a cluster. */
export interface KnownFault {
  /** The causes that are true of it. A stop is also a hand-over, and a process that ends. */
  readonly causes: readonly LeaderLossCause[];
  /** A bound on the time without a leader, from the whole logs. */
  readonly leaderlessMs: number;
  readonly isWanted: boolean;
  /** Each leader that was lost was killed. */
  readonly isLeaderKilled: boolean;
  /** Another member led afterwards, or the same one throughout. */
  readonly endsWithLeader: boolean;
  readonly keepsLeader: boolean;
}

const linesOf = (text: string): string[] => text.split(/(?<=\n)/);

/** Beside the other logs, one that begins late is tried at every fourth line: those cases cost the most and differ the least. */
const TAIL_STEP = 4;

const KEPT = [/leader/, /elect/i, /raft/, /term/, /leader|vote/i, /warn|WARN|ERR|error"| [WEC] \| /];
const DROPPED = [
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

/** Every subset of the files but the empty one. */
export const memberChoices = (files: readonly NamedText[]): NamedText[][] =>
  Array.from({ length: 2 ** files.length - 1 }, (_, n) => files.filter((_file, i) => ((n + 1) >> i) % 2 === 1));

/** Each choice of members' logs, whole and through each filter; and each log cut at every line, alone and beside the others. */
export function reductions(files: readonly NamedText[]): ReducedLogs[] {
  const filtered = memberChoices(files).flatMap((chosen) => {
    const names = chosen.map(([name]) => name).join(' ');
    const grep = (how: string, passes: (line: string) => boolean): ReducedLogs => ({
      how: `${how} ${names}`,
      files: chosen.map(([name, text]) => [name, linesOf(text).filter(passes).join('')]),
    });
    return [
      grep('cat', () => true),
      ...KEPT.map((pattern) => grep(`grep ${String(pattern)}`, (line) => pattern.test(line))),
      ...DROPPED.map((pattern) => grep(`grep -v ${String(pattern)}`, (line) => !pattern.test(line))),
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

/** Everything that the answer for these logs claims against the truth. @param whole the changes that the whole logs show */
export function falseClaims({ how, files }: ReducedLogs, truth: KnownFault, whole: readonly LeaderChange[] = []): string[] {
  const claims = importNamedTexts(files).why.flatMap((report) => [
    ...contradictions(report, whole),
    ...(report.twoLeaders.length > 0 ? ['two leaders'] : []),
    ...(report.isSingleServer ? ['a single server'] : []),
    ...report.changes.flatMap((change) => falseOfChange(report, change, truth)),
  ]);
  return claims.map((claim) => `${how}: ${claim}`);
}

function falseOfChange({ electionTimeout }: LeaderReport, change: LeaderChange, truth: KnownFault): string[] {
  const { cause, certain, isTie, rivals = [], withoutLeaderMs, leaderlessUntil, until, from } = change;
  const named = isTie === true ? [cause, ...rivals] : [cause];
  const isTrue = cause === 'unknown' || named.some((each) => truth.causes.includes(each));
  const [least = 0] = withoutLeaderMs ?? [];
  const rulesOut = (kind: StatementKind): boolean => change.wasnt.some((each) => each.kind === kind);
  const suspects = (other: LeaderLossCause): boolean => [cause, ...rivals].includes(other) && change.who.includes(from ?? '');
  // Recordings begin with a first election, before which there is no leader either.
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

/** Times of two members that differ by less may be the same moment: some stamps are whole seconds. */
const STAMP_MS = 1000;
/** A follower's timer starts at the last heartbeat, and so up to one heartbeat before the leader was lost. */
const HEARTBEAT_MS = 100;

/** Where the answer for reduced logs contradicts itself, or the times without a leader that the whole logs give. */
export function contradictions({ changes, coverage }: LeaderReport, whole: readonly LeaderChange[]): string[] {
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

/** The changes of the whole logs that this one stands for: by their terms, else by their times. */
function changesWithin({ went: [led], term, until }: LeaderChange, whole: readonly LeaderChange[]): LeaderChange[] {
  const [oldTerm, since] = [led?.term ?? null, led?.at ?? -Infinity];
  const ended = whole.filter(({ from, to }) => from !== null && to !== null);
  const upTo = ended.filter((each) => (term !== null && each.term !== null ? each.term <= term : each.until <= until + STAMP_MS));
  const after = upTo.filter((each) => (oldTerm !== null && each.term !== null ? each.term > oldTerm : each.at > since + STAMP_MS));
  return after.length > 0 ? after : upTo.slice(-1);
}
