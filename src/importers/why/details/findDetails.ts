/**
 * Finds the details that the lines around an incident state: how a connection failed, how many votes were missing, what error was logged.
 * An excerpt rarely proves a cause, so these are often all that it has to offer. They never change a diagnosis.
 */
import { memoizeByText } from '../../../base/memoizeByText.ts';
import type { LineRef } from '../../references.ts';
import { isErrorOnReturn, repeatsOldRefusal } from '../connectionErrors.ts';
import type { ConnectionError, LeaderLossEvidenceKind } from '../evidence.ts';
import { buildLeaderLossStatement, type EvidenceIndex, type LossEvidenceLine } from '../evidenceIndex.ts';
import {
  isEveryLogComplete,
  type LeaderChangeReport,
  type LeaderLossStatement,
  type LoggedDetailKind,
  SYMPTOM_KINDS,
} from '../leaderReport.ts';
import { MemberStateIndex, WAKING_MS } from '../stateIndex.ts';
import { CONTEXT_PATTERNS, type LineDetailKind, PROBLEM_PATTERNS } from './detailPatterns.ts';
import { type IncidentPeriod, MAX_LINE_LENGTH, type NearbyLine, readNearbyLines } from './nearbyLines.ts';

/** A line, with the other member and the values that its sentence names. */
type DetailLine = NearbyLine & Partial<Readonly<Record<'peer' | 'a' | 'b', string | undefined>>>;

const MAX_PER_KIND = 2;
const MAX_PEERS = 4;
/** A member that asks for votes within this time of its start may never have heard a leader. */
const JUST_STARTED_MS = 30_000;
/** A few elections in a row can fail by chance. */
const MANY_TERMS = 5;

/** These problems show when a server starts, and may mean that data was lost. */
const STARTUP_PROBLEMS: ReadonlySet<LineDetailKind> = new Set(['lostEntries', 'alreadyBootstrapped']);
const MAX_SEARCHED_STARTS = 7;

/**
 * Returns the details, the most telling first. If complete logs explain what happened, or if all went as planned, there are only the
 * problems at startup.
 */
export function findDetails(index: EvidenceIndex, report: LeaderChangeReport, textAt: (line: LineRef) => string): LeaderLossStatement[] {
  const change = report.changes[report.main];
  const isSealed = change?.missing.some(({ state }) => state === 'sealed') === true;
  const isExplained = change === undefined ? report.firstLeader !== null : change.cause !== 'unknown' && (change.to !== null || isSealed);
  const isPlanned = change?.wanted === true && change.certain && change.went.some(({ kind }) => kind === 'handedOver');
  const period = incidentPeriod(index, report);
  const atStartup = startupProblems(index, { ...period, at: change?.until ?? period.at }, textAt);
  if ((isExplained && isEveryLogComplete(report)) || isPlanned || report.forcedClusters.length > 0) return patternStatements(atStartup);
  const lines = withoutFinishedStarts(index, report, readNearbyLines(index, period, textAt));
  const searched = lines.map((line) => ({ line, matches: matchesIn(line) }));
  const [problems, context] = [matchPatterns(index, searched, 'problems'), matchPatterns(index, searched, 'context')];
  const connections = failedConnections(searched);
  const states = MemberStateIndex.of(report.members, report.memberStates);
  const isCurrent = (match: PatternMatch): boolean => !isOutdated(index, match, period.at);
  const understood = new Set([...problems, ...context, ...connections].map(({ text }) => text));
  const errors = otherErrors(lines.filter(({ text, evidence }) => evidence.every(omitsError) && !understood.has(text)));
  return [
    ...patternStatements(atStartup.filter(({ pattern, by }) => !problems.some((each) => each.pattern === pattern && each.by === by))),
    ...patternStatements(
      problems.filter((match) => isCurrent(match) && !isEffectOfRestart(index, match) && !isUnrelatedTimer(report, match)),
    ),
    ...unreportedSymptoms(report, lines),
    ...groupsOf(
      connections.filter(
        (line) =>
          !hadRecovered(index, report, line) &&
          !hadJoinedSince(lines, line, period.at) &&
          !line.evidence.some((item) => isErrorOnReturn(states, item) || repeatsOldRefusal(index, item)),
      ),
      ({ peer }) => peer,
      MAX_PEERS,
    ).flatMap(connectionStatement),
    ...unlistedAddress(lines),
    ...(change?.cause === 'moved' ? electionsByTimeout(lines) : []),
    ...staleLog(lines),
    ...(report.changes.length > 1 ? [] : repeatedWins(lines)),
    ...(typeof change?.to === 'string' ? [] : [...lastElection(index, lines), ...voterStates(lines)]),
    ...recentStart(index, lines),
    ...errors.slice(0, 1),
    ...patternStatements(context.filter(isCurrent)),
    ...errors.slice(1),
  ];
}

/** Drops the lines of each member's first start, if that start ended with a leader before any incident. */
function withoutFinishedStarts(
  index: EvidenceIndex,
  { changes, main, firstLeader }: LeaderChangeReport,
  lines: NearbyLine[],
): NearbyLine[] {
  if (firstLeader === null) return lines;
  const finished = new Set(
    [...Map.groupBy(lines, ({ by }) => by)].flatMap(([member, own]) => {
      const startedAt = index.all('start', member)[0]?.at ?? Infinity;
      const signs = [
        ...(['reachedByLeader', 'follows', 'won'] as const).map((kind) => index.all(kind, member)[0]),
        index.all('linkUp').find(({ peer, detail }) => peer === member && detail === 'asLeader'),
      ];
      const changedAt = changes[main]?.at ?? Infinity;
      const ledAt = Math.min(...signs.map((sign) => sign?.at ?? Infinity));
      const joinedAt = ledAt < changedAt ? ledAt : (completedJoin(index, member, own)?.at ?? Infinity);
      return joinedAt < changedAt ? own.filter(({ at }) => at >= startedAt && at <= joinedAt) : [];
    }),
  );
  return lines.filter((line) => !finished.has(line));
}

const JOIN_COMPLETED = /retry join completed|Join (?:cluster|LAN) completed/;

/**
 * A hashicorp/raft follower doesn't log its first leader, and names it only on losing it. Returns the line with which such a member had
 * joined the others before that.
 */
function completedJoin(index: EvidenceIndex, member: string, own: readonly NearbyLine[]): NearbyLine | undefined {
  const lost = index.all('missed', member).find(({ peer }) => peer !== undefined);
  return lost && own.find(({ at, text }) => at < lost.at && JOIN_COMPLETED.test(text));
}

/** Searches the lines around each member's last start or crash up to `period.at`, which may be many lines away from the loss. */
function startupProblems(index: EvidenceIndex, period: IncidentPeriod, textAt: (line: LineRef) => string): PatternMatch[] {
  const starts = index.parts.members.flatMap(({ name }) => index.lastUpTo(['start', 'crash'], period.at, name) ?? []);
  const lines = starts
    .filter(({ at }) => at >= period.from)
    .slice(0, MAX_SEARCHED_STARTS)
    .flatMap(({ at, by }) => readNearbyLines(index, { ...period, at }, textAt, by));
  const searched = lines.map((line) => ({ line, matches: matchesIn(line) }));
  return matchPatterns(index, searched, 'problems').filter(({ pattern }) => STARTUP_PROBLEMS.has(pattern));
}

/** Lines that are far from a change of leader, or nearer to another, are likely to be about something else. */
function incidentPeriod(index: EvidenceIndex, report: LeaderChangeReport): IncidentPeriod {
  const { changes, main, until, isTimed } = report;
  const change = changes[main];
  if (change === undefined || !isTimed) return { from: -Infinity, at: change?.at ?? until, until: Infinity };
  const previous = changes[main - 1];
  // An excerpt may have been cut to show the previous election too. Logs that reach back to the creation of the cluster, or to
  // the start of that leader, weren't.
  const hasLeaderStart = change.from !== null && index.lastUpTo(['start'], change.at - 1, change.from) !== undefined;
  const isUncut = hasLeaderStart || isEveryLogComplete(report) || index.all('follower')[0]?.term === 0;
  const won =
    change.from !== null && isUncut
      ? (index.lastUpTo(['won'], change.at - 1, change.from) ?? index.mentioning(change.from, 'follows', change.at - 1).at(-1))
      : undefined;
  // A member that hung during the previous change reports that change only when it is back.
  const caughtUp = (previous?.missing ?? [])
    .flatMap((span) => (span.end?.kind === 'returned' ? span.until + WAKING_MS : []))
    .filter((time) => time < change.at - report.electionTimeout.ms);
  return {
    from: Math.max(
      ...caughtUp,
      change.at - 600_000,
      Math.min(change.at, (won?.latest ?? -Infinity) + 1),
      previous === undefined || previous.from === null ? -Infinity : previous.until + 1,
    ),
    at: change.at,
    until: Math.min(change.until + 600_000, (changes[main + 1]?.at ?? Infinity) - 1),
  };
}

const groupsOf = <T>(all: readonly T[], keyOf: (item: T) => unknown, max = Infinity): T[][] =>
  [...Map.groupBy(all, keyOf).values()].slice(0, max);

/** The values are those of the last line, which is therefore cited first. */
function statement(kind: LoggedDetailKind, lines: readonly DetailLine[], more: Partial<LeaderLossStatement> = {}): LeaderLossStatement[] {
  const { a = '', b = '' } = lines.at(-1) ?? {};
  return buildLeaderLossStatement('detail', lines.toReversed(), { detail: { kind, a, b }, ...more });
}

type PatternMatch = DetailLine & { readonly pattern: LineDetailKind };

interface SearchedLine {
  readonly line: NearbyLine;
  readonly matches: ReturnType<typeof searchLine>;
}

const [PROBLEM_TABLE, CONTEXT_TABLE] = [Object.entries(PROBLEM_PATTERNS), Object.entries(CONTEXT_PATTERNS)];

/** Returns the named groups for each kind of detail that a line states. */
function matchTable(table: readonly [string, RegExp[]][], text: string) {
  const matches = [];
  for (const [rank, [kind, patterns]] of table.entries()) {
    const pattern = patterns.find((each) => each.test(text));
    if (pattern !== undefined) matches.push({ rank, kind: kind as LineDetailKind, groups: pattern.exec(text)?.groups ?? {} });
  }
  return matches;
}

const searchLine = (text: string) => ({
  problems: matchTable(PROBLEM_TABLE, text),
  context: matchTable(CONTEXT_TABLE, text),
  connectionError: CONNECTION_ERROR.exec(text)?.[0],
});
const searchLineCached = memoizeByText(2000, searchLine);

/** Followed logs have the same lines searched at every update. A truncated line isn't cached, as it would keep the whole one in memory. */
const matchesIn = ({ text }: NearbyLine) => (text.length < MAX_LINE_LENGTH ? searchLineCached(text) : searchLine(text));

/** Returns the matches in the order of the table, and then of the lines. */
function matchPatterns({ parts }: EvidenceIndex, lines: readonly SearchedLine[], table: 'problems' | 'context'): PatternMatch[] {
  const nameOf = (id: string | undefined): string | undefined => parts.members.find(({ ids }) => ids.includes(id ?? ''))?.name ?? id;
  return lines
    .flatMap(({ line, matches }) => matches[table].map((match) => ({ line, ...match })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ line, kind, groups: { self, peer, a, b } }) => ({
      pattern: kind,
      ...line,
      by: nameOf(self) ?? line.by,
      peer: nameOf(peer),
      a,
      b,
    }))
    .filter(({ by, peer }) => by !== peer);
}

/** etcd logs its peers' requests as coming from unknown members while it shuts down, and until it has replayed its log at a start. */
function isEffectOfRestart(index: EvidenceIndex, { pattern, by, peer = '', at }: PatternMatch): boolean {
  const last = pattern === 'unknownSender' ? index.lastUpTo(['signal', 'start'], at, by) : undefined;
  return last !== undefined && (last.kind === 'signal' || index.parts.voterLists.knownTo(by, at + 1000)?.includes(peer) === true);
}

/** Returns whether a detail about the membership had ceased to hold by `time`. */
function isOutdated(index: EvidenceIndex, { pattern, by, peer, at }: PatternMatch, time: number): boolean {
  if (!['leaving', 'peerLeft', 'peerRemoved', 'twoVoters'].includes(pattern)) return false;
  if (pattern === 'leaving' && index.find('start', at + 1, time, by).length > 0) return true;
  // A new leader also logs its existing peers as added.
  if (pattern === 'twoVoters') return index.parts.leaderLists.some((list) => list.at > at && list.at <= time && list.voters.length !== 2);
  return index.find('added', at + 1, time).some((line) => line.peer === (peer ?? by));
}

/** Every etcd member shortens its first election timeout. That can matter only if it does so just before the loss, or during the outage. */
function isUnrelatedTimer(
  { changes, main, electionTimeout, isTimed, firstLeader }: LeaderChangeReport,
  { pattern, at }: PatternMatch,
): boolean {
  const change = changes[main];
  if (pattern !== 'fastForwarded' || !isTimed) return false;
  if (change === undefined) return firstLeader !== null;
  return at < change.at - 2 * electionTimeout.ms || at > change.until;
}

/** Several peers share a sentence, unless it has values, which may differ between them. */
function patternStatements(matches: readonly PatternMatch[]): LeaderLossStatement[] {
  return [...Map.groupBy(matches, ({ pattern }) => pattern)].flatMap(([kind, all]) =>
    groupsOf(all, ({ by, peer, a }) => (a === undefined ? by : `${by} ${peer}`), MAX_PER_KIND).flatMap((own) => statement(kind, own)),
  );
}

/** A diagnosis cites only the evidence for its own cause. */
function unreportedSymptoms(
  { changes, main, remarks, closeCalls }: LeaderChangeReport,
  lines: readonly NearbyLine[],
): LeaderLossStatement[] {
  const reported = new Set([...(changes[main]?.went ?? []), ...remarks, ...closeCalls].map(({ kind }) => kind));
  const evidence = lines.flatMap((line) => line.evidence);
  return SYMPTOM_KINDS.filter((kind) => !reported.has(kind)).flatMap((kind) =>
    groupsOf(
      evidence.filter((item) => item.kind === kind),
      ({ by }) => by,
      MAX_PER_KIND,
    ).flatMap((own) => buildLeaderLossStatement(kind, own)),
  );
}

const CONNECTION_ERROR =
  /connection refused|actively refused|no route to host|network is unreachable|host is down|no such host|host not found|server misbehaving|i\/o timeout|(?:connection |operation |request )?timed out|deadline exceeded|(?:handshake|request|setup) timeout|connection (?:reset|closed) by peer|broken pipe|\bEOF\b|end of file|could not be established|net_tick_timeout|connection_closed|stale connection|slow consumer|(?<=is )busy|couldn't get a connection within the time limit/i;
/** The usual texts of the errors that some systems log only as a number. */
const ERROR_TEXTS: Partial<Record<ConnectionError, string>> = { refused: 'connection refused', noRoute: 'no route to host' };
/** In `lookup host on server`, the second address is that of the name server. */
const REMOTE_ADDRESS =
  /lookup (?!for )([\w.-]+)|(?:dial tcp (?!\S*-[>＞\\])|-(?:[>＞]|\\u003e))([\w.:[\]-]+:\d+)|node \d+ \(\/?([^\s)]+)\)/;

/** A line that names no member counts only if the writer was the caller, since the other end may otherwise be a client. */
function failedConnections(lines: readonly SearchedLine[]): DetailLine[] {
  const found = lines.flatMap(({ line, matches }) => {
    const error = matches.connectionError ?? ERROR_TEXTS[line.evidence[0]?.error ?? 'other'];
    if (error === undefined) return [];
    const address = REMOTE_ADDRESS.exec(line.text)?.slice(1).join('');
    const peer = line.evidence.find(({ kind }) => kind === 'link' || kind === 'stated')?.peer;
    const isCaller = address !== undefined && /dial tcp|fallback ping|lookup |Connection to node/.test(line.text);
    const a = /lookup \S+ on /.test(line.text) ? `name lookup: ${error}` : error;
    return peer !== undefined || isCaller ? { peer, a, b: address, ...line } : [];
  });
  const named = found.filter(({ peer }) => peer !== undefined);
  const others = found.filter(({ peer, b }) => peer === undefined && !named.some((line) => line.b === b));
  for (const line of others) line.peer = line.b;
  return [...named, ...others];
}

/** Returns whether a connection that failed worked again well before the loss. */
function hadRecovered(index: EvidenceIndex, { changes, main, electionTimeout }: LeaderChangeReport, { by, peer, at }: DetailLine): boolean {
  const until = (changes[main]?.at ?? -Infinity) - 2 * electionTimeout.ms;
  return at < until && index.find('linkUp', at, until, by).some((line) => line.peer === peer);
}

/** Returns whether a line is about a failed attempt to join, and a later attempt had succeeded by `time`. */
function hadJoinedSince(lines: readonly NearbyLine[], failed: DetailLine, time: number): boolean {
  return (
    /failed to join/i.test(failed.text) &&
    lines.some(({ by, at, text }) => by === failed.by && at >= failed.at && at < time && JOIN_COMPLETED.test(text))
  );
}

function connectionStatement(lines: readonly DetailLine[]): LeaderLossStatement[] {
  const errors = [...new Set(lines.map(({ a }) => a))].slice(-3).join(', ');
  const address = lines.findLast(({ b, peer }) => b !== undefined && b !== peer)?.b ?? '';
  return statement('connectionFailed', lines, { detail: { kind: 'connectionFailed', a: errors, b: address } });
}

const TERM_AND_LAST_ENTRY = [
  /newRaft .* term: (?<a>\d+),.* lastterm: (?<b>\d+)\]/,
  /\[logterm: (?<b>\d+), index: \d+\] sent \w+ request to \w+ at term (?<a>\d+)/,
  /VOTE INIT\] .* term (?<a>\d+), log idx \d+, log term (?<b>\d+)/,
];

/** Every leader appends an entry, so a log that ends many terms ago shows for how long none has reached this member. */
function staleLog(lines: readonly NearbyLine[]): LeaderLossStatement[] {
  const stale = lines.flatMap((line) => {
    const { a, b } = TERM_AND_LAST_ENTRY.find((pattern) => pattern.test(line.text))?.exec(line.text)?.groups ?? {};
    return Number(a) - Number(b) >= MANY_TERMS ? { ...line, a, b } : [];
  });
  return statement('staleLog', stale.slice(-1));
}

const OWN_VOTE = /\b(\w+) received (?:Msg(?:Pre)?VoteResp|vote) from \1 |ote granted.*[Tt]ally(?:=|: )1\b/;
const OTHER_VOTE =
  /\b(\w+) received (?:Msg(?:Pre)?VoteResp|vote) from (?!\1 )|[Tt]ally(?:=|: )[2-9]|has received [2-9]|became leader|lection won/;

/** Says who voted for the last candidate. */
function lastElection({ parts }: EvidenceIndex, lines: readonly NearbyLine[]): LeaderLossStatement[] {
  const evidence = lines.flatMap((line) => line.evidence);
  const votes = evidence.filter(({ kind, term }) => kind === 'votes' && term !== undefined);
  const last = votes.at(-1);
  const given = votes.filter(({ by, peer, term }) => peer === last?.peer && term === last?.term && by !== peer);
  const voters = Math.max(3, parts.listedVoters, parts.members.length);
  if (new Set(given.map(({ by }) => by)).size + 1 > voters / 2 && parts.members.length === voters)
    return buildLeaderLossStatement('detail', given, { detail: { kind: 'majorityVoted', a: `${last?.term}`, b: `${voters}` } });
  const own = lines.findLast(({ text }) => OWN_VOTE.test(text));
  if (own === undefined || lines.some(({ by, text }) => by === own.by && OTHER_VOTE.test(text))) return [];
  const asked = evidence.flatMap(({ kind, by, peer }) => (kind === 'asks' && by === own.by ? (peer ?? []) : []));
  return statement('onlyOwnVote', [own], { whom: [...new Set(asked)] });
}

const VOTER_STATE = /(\d+)=(?:VoterState\(replicaKey=ReplicaKey\([^)]*\), state=)?(REJECTED|UNRECORDED)/g;

/** Kafka lists each voter's answer. A transition's new state has none yet, so only the state after "from" counts. */
function voterStates(lines: readonly NearbyLine[]): LeaderLossStatement[] {
  const statesIn = ({ text }: NearbyLine): RegExpExecArray[] => [
    ...(/(?: from (?:Candidate|Prospective)|election state: ).*/.exec(text)?.[0] ?? '').matchAll(VOTER_STATE),
  ];
  const last = lines.findLast((line) => statesIn(line).length > 0);
  if (last === undefined) return [];
  return [...Map.groupBy(statesIn(last), ([, , state]) => state)].flatMap(([state, all]) =>
    statement(state === 'REJECTED' ? 'refusedBy' : 'noVoteRecorded', [last], { whom: all.map(([, id = '']) => id) }),
  );
}

/** Finds a hashicorp/raft server whose IP address isn't among those in its stored configuration. Host names can't be compared. */
function unlistedAddress(lines: readonly NearbyLine[]): LeaderLossStatement[] {
  const start = lines.findLast(({ text }) => /nitial configuration.*\}\]/.test(text));
  if (start === undefined) return [];
  const listed = Array.from(start.text.matchAll(/Address:([^\s}]+)/g), ([, address = '']) => address);
  const role = lines.find(({ by, at, text }) => by === start.by && at >= start.at && text.includes('Node at '));
  const a = /Node at ([1-9][\d.]+:\d+)/.exec(role?.text ?? '')?.[1];
  if (role === undefined || a === undefined || listed.length === 0 || listed.some((each) => each === a || /[a-z]/i.test(each))) return [];
  return statement('unlistedAddress', [start, { ...role, a, b: listed.join(', ') }]);
}

const electionsByTimeout = (lines: readonly NearbyLine[]): LeaderLossStatement[] =>
  statement(
    'otherElections',
    lines.filter(({ evidence }) => evidence.some(({ kind }) => kind === 'timerFired')),
  );

/** Without terms or lines about stepping down, one member's wins look like a single tenure. */
function repeatedWins(lines: readonly NearbyLine[]): LeaderLossStatement[] {
  const wins = lines.filter(({ evidence }) => evidence.some(({ kind, term }) => kind === 'won' && term === undefined));
  const ms = (wins.at(-1)?.at ?? 0) - (wins[0]?.at ?? 0);
  return ms > 1000 && wins.every(({ by }) => by === wins[0]?.by) ? statement('repeatedWins', wins, { ms }) : [];
}

const STORED_TERM = /(?:\(epoch=|at term |term: )(\d+)/;
const STARTUP = /agent: [Ss]tarted (?:DNS|HTTP|state syncer)|vault is unsealed|etcdserver: (?:re)?starting (?:member|server)/;

function recentStart(index: EvidenceIndex, lines: readonly NearbyLine[]): LeaderLossStatement[] {
  // etcd's warning about tokens also appears at level warn, where no leader is ever logged.
  const start = lines.findLast(
    ({ text, evidence }) => STARTUP.test(text) || (evidence.some(({ kind }) => kind === 'start') && !text.includes('simple token')),
  );
  if (start === undefined) return [];
  const later = lines.slice(lines.indexOf(start)).flatMap(({ by, evidence }) => (by === start.by ? evidence : []));
  const kinds: readonly LeaderLossEvidenceKind[] = ['stands', 'timerFired', 'follows', 'won'];
  // The nearby lines may end in the middle of the start.
  const next = later.find(({ kind }) => kinds.includes(kind)) ?? index.find(kinds, start.at + 1, start.at + JUST_STARTED_MS, start.by)[0];
  if (next === undefined) return statement('started', [{ ...start, a: STORED_TERM.exec(start.text)?.[1] }]);
  const isSoon = next.kind !== 'follows' && next.kind !== 'won' && next.at - start.at < JUST_STARTED_MS;
  return isSoon ? statement('stoodAfterStart', [start], { ms: index.parts.isTimed ? next.at - start.at : null }) : [];
}

/** Each captures a line's message, and the error that JSON has in a field of its own. Errors come before warnings. */
const SEVERE_LINES = [
  /(?:\[(?:ERR|ERROR|error|FATAL|critical)\]|<Error>|\] ERROR| E \||\d [EF] (?= ?[A-Z]{4})) *(?:<[\d.]+> )?(.{10,})/,
  /"(?:@?level|s)": ?"(?:error|fatal|panic|E|F)".*?"(?:msg|@message)": ?"((?:[^"\\]|\\.)+)(?:.*"(?:error|errmsg)": ?"((?:[^"\\]|\\.)+))?/,
  /\blevel=(?:error|fatal) msg="((?:[^"\\]|\\.)+)(?:" error="((?:[^"\\]|\\.)+))?/,
  /^((?:\w+\.)+\w+(?:Exception|Error): .+)/,
  /(?:\[(?:WRN|WARN|warning)\]|<Warning>|\] WARN| W \|) +(?:<[\d.]+> )?(?=.*(?:[Ff]ail|[Ee]rror|[Cc]annot|ould not|nable to))(.{10,})/,
  /"(?:@?level|s)": ?"(?:warn|W)".*?"(?:msg|@message)": ?"((?:[^"\\]|\\.)+).*"(?:error|errmsg)": ?"((?:[^"\\]|\\.)+)/,
];

/** Returns whether the sentence for a piece of evidence leaves out what the error was. */
const omitsError = ({ kind, detail, error }: LossEvidenceLine): boolean =>
  kind === 'crash' || detail === 'storageFailed' || error === 'other';

/** Quotes errors that no pattern knows, so that the answer doesn't pass over them. */
function otherErrors(lines: readonly NearbyLine[]): LeaderLossStatement[] {
  const errors = SEVERE_LINES.flatMap((pattern) =>
    lines.flatMap((line) => {
      const [, message, error] = pattern.exec(line.text) ?? [];
      if (message === undefined || /context canceled|use of closed network|transport shutdown|Raft RPC layer closed/.test(line.text))
        return [];
      const quote = error === undefined ? message : `${message}: ${error}`;
      return { ...line, a: line.text.startsWith('{') ? quote.replaceAll('\\"', '"') : quote };
    }),
  );
  return groupsOf(errors, ({ a }) => a.replaceAll(/\d+/g, '').slice(0, 40), MAX_PER_KIND).flatMap((alike) =>
    statement('otherError', alike.slice(0, 1)),
  );
}
