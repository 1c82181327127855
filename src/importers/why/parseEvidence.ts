// Recognises the server log lines that are evidence about a lost leader, such as slow syncs, stop signals and connection errors.
// Each kind is found by a fixed phrase in the line. A line's own guess at the cause ("likely from slow disk") is ignored.

import { parseDateTimeAt } from '../timestamps.ts';
import type { ConnectionError, LeaderLossEvidence, LeaderLossEvidenceKind } from './evidence.ts';
import type { StatedReason } from './leaderReport.ts';
import { createPhraseFinder } from './phraseSearch.ts';

type EvidenceParser = (text: string) => LeaderLossEvidence | null;

const firstGroup = (pattern: RegExp, text: string): string | undefined =>
  pattern.exec(text)?.find((group, i) => i > 0 && group !== undefined);

/** Returns a pattern that captures the value of any of these keys, in JSON, logfmt or TiKV's brackets. */
const field = (keys: string): string => String.raw`[ "[](?:${keys})(?:": ?"?|="?)((?:\[[\da-f:]+\])?[^\s",\]{}[]+)`;
const either = (...patterns: readonly string[]): RegExp => new RegExp(patterns.join('|'));

const COUNTED_UNIT = /(\d+(?:\.\d+)?)(ms|µs|us|ns|h|m|s)/g;
const UNIT_MS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1, µs: 1e-3, us: 1e-3, ns: 1e-6 };

/**
 * Extracts a duration in ms, written as in Go (`1m2.5s`) or as nanoseconds in hclog's JSON. A number that is truncated at the end
 * of a paste has no unit, and gives undefined.
 */
function parseDuration(pattern: RegExp, text: string): number | undefined {
  const written = firstGroup(pattern, text)?.slice(0, 40) ?? '';
  if (/^\d+$/.test(written)) return text.includes('"@message"') && text.endsWith('}') ? Number(written) / 1e6 : undefined;
  if (!/s\W*$/.test(written)) return undefined;
  let ms = 0;
  for (let found = COUNTED_UNIT.exec(written); found !== null; found = COUNTED_UNIT.exec(written))
    ms += Number(found[1]) * (UNIT_MS[found[2] ?? ''] ?? 0);
  return ms;
}

const PEER = either(
  field(
    'remote-peer-id|remote-member-id|peer-id|added-peer-id|removed-remote-peer-id|transferee-member-id|server-id|peer|from|candidate|Address|member',
  ),
  String.raw`\{(?:Voter|Nonvoter|Staging) \S+ ([^\s}]+)\}`,
  String.raw`(?:peer|member|read|dial|write|from|to|with) ([0-9a-f]{12,16})\b`,
  String.raw`(?:to|contact|peer|from) ([\w.-]+:\d+|[0-9a-f-]{36})`,
  String.raw`(?:from|leadership to|MsgTimeoutNow to) ([0-9a-f]{1,11})(?: |"|$)`,
  String.raw`(?:Suspect|EventMemberFailed:) ([\w.-]+)`,
  String.raw`(?:AddStaging|AddVoter|RemoveServer) \(([^,]+),`,
  String.raw`(?:"remote-addr": ?|connection from )"([^"]+):\d+"`,
);
const RECEIVER = either(field('remote-peer-id'), ' to ([0-9a-f]+) since');
const TOOK = either(field('took|time|takes'), String.raw`(?:duration of |too long \(| in )(\d[\w.µ]+)`);
const EXPECTED = either(field('expected-duration'));
const EXCEEDED = either(field('exceeded-duration'), String.raw`(?:timeout|exceeded) for (\d[\w.µ]+)`);
const DRIFT = either(field('clock-drift'), String.raw`too high \[(\S+)`);
const LAST_LEADER = either(field('last-leader-addr|last-leader'), 'timeout from "([^"]+)"');
const LEADER = either(field('leader-address|leader'), 'Leader: "([^"]+)"');
const ANNOUNCED = either(field('payload'), String.raw`elected: ([\w.-]+)\s*$`);
const ELECTION = either(field('election-timeout'), String.raw`election = (\w+)`);
const LATER_TERM = either(field('message_term'), String.raw`from \w+ \[term: (\d+)\]`);

/** Patterns for the kinds of connection error. The first match wins. Null means that the writer closed the connection itself. */
const connectionErrors: readonly (readonly [RegExp, ConnectionError | null])[] = [
  [/context canceled|use of closed network|transport shutdown|pipeline closed|: <nil>|\(stopped\)/, null],
  [/permanently removed/, 'removed'],
  // These come before `refused`, because a name server that refuses a connection says nothing about the member.
  [/no such host|Host not found|cluster ID mismatch/, 'address'],
  [/lookup \S+ on /, 'other'],
  // An internal error is no verdict on a certificate: the other end couldn't do its part of the handshake.
  [/x509:|tls: (?!first record|internal error)|bad certificate/, 'certificate'],
  [/connection refused|actively refused/i, 'refused'],
  [/no route to host|network is unreachable|host is down/i, 'noRoute'],
  [
    /i\/o timeout|timed out|deadline exceeded|handshake timeout|within the time limit|Timed out|ExceededTimeLimit|no response within/,
    'timeout',
  ],
  [/EOF|End of file|closed by peer|reset by peer|broken pipe|forcibly closed/, 'closed'],
];

/** Returns the evidence in the text of an error on the connection to `peer`. Undefined if the writer closed the connection itself. */
export function connectionErrorEvidence(peer: string, text: string): LeaderLossEvidence | undefined {
  const [, error = 'other'] = connectionErrors.find(([pattern]) => pattern.test(text)) ?? [];
  return error === null ? undefined : { kind: 'link', peer, error };
}

function parseConnectionError(text: string): LeaderLossEvidence | null {
  const [, error = 'other'] = connectionErrors.find(([pattern]) => pattern.test(text)) ?? [];
  const peer = firstGroup(PEER, text);
  if (error === null || peer === undefined) return null;
  if (/rejected connection|no acks|EventMember/.test(text)) return { kind: 'link', peer, error, detail: 'anyPeer' };
  if (text.includes('cluster ID mismatch')) return { kind: 'link', peer, error, detail: 'otherCluster' };
  if (text.includes('Vote RPC')) return { kind: 'link', peer, error, detail: 'asCandidate' };
  return { kind: 'link', peer, error, detail: /to (?:heartbeat|appendEntries) to/i.test(text) ? 'asLeader' : undefined };
}

/** Accepts a line only with one of these errors. This is for phrases that are also logged in normal operation, or about clients. */
const connectionErrorOf =
  (...errors: readonly ConnectionError[]): EvidenceParser =>
  (text) => {
    const evidence = parseConnectionError(text);
    return errors.some((error) => error === evidence?.error) ? evidence : null;
  };

const kindOnly =
  (kind: LeaderLossEvidenceKind): EvidenceParser =>
  () => ({ kind });

const stated =
  (detail: StatedReason): EvidenceParser =>
  () => ({ kind: 'stated', detail });

const withOptionalPeer =
  (kind: LeaderLossEvidenceKind, pattern = PEER): EvidenceParser =>
  (text) => ({ kind, peer: firstGroup(pattern, text) });

const withRequiredPeer =
  (kind: LeaderLossEvidenceKind, pattern: RegExp): EvidenceParser =>
  (text) => {
    const peer = firstGroup(pattern, text);
    return peer === undefined ? null : { kind, peer };
  };

const withDuration =
  (kind: LeaderLossEvidenceKind, pattern = TOOK): EvidenceParser =>
  (text) => {
    const ms = parseDuration(pattern, text);
    return ms === undefined ? null : { kind, ms };
  };

const withPeer =
  (read: EvidenceParser): EvidenceParser =>
  (text) => {
    const evidence = read(text);
    return evidence && { kind: evidence.kind, ms: evidence.ms, peer: firstGroup(PEER, text) };
  };

/** Reads how long the leader was silent: the expected time, which is two heartbeat intervals, plus the excess. */
function parseLateHeartbeat(text: string): LeaderLossEvidence {
  const expected = parseDuration(EXPECTED, text) ?? 2 * (parseDuration(/exceeded the (\w+) timeout/, text) ?? 100);
  return { kind: 'lateHeartbeat', ms: expected + (parseDuration(EXCEEDED, text) ?? 0), detail: 'asLeader' };
}

function parseLaterTerm(text: string): LeaderLossEvidence {
  const term = firstGroup(LATER_TERM, text);
  // This is the only line in which raft-rs reveals which leader a member follows.
  const isOfLeader = /=Msg(?:Append|Heartbeat|Snapshot)\]/.test(text);
  return {
    kind: isOfLeader ? 'follows' : /Msg(?:App|Append|Heartbeat)Resp/.test(text) ? 'laterAnswer' : 'laterRequest',
    peer: firstGroup(PEER, text),
    term: term === undefined ? undefined : Number(term),
  };
}

const REJECTED_VOTE = /\[log_?term: (\d+), index: (\d+), vote: (\w+)\] rejected \w+ from (\w+) \[log_?term: (\d+), index: (\d+)\]/;

/** etcd gives no reason for refusing a vote, but logs the values that it compared. */
function parseEtcdRefusal(text: string): LeaderLossEvidence | null {
  const [, ownTerm, ownIndex, vote, peer, term, index] = REJECTED_VOTE.exec(text) ?? [];
  if (peer === undefined) return null;
  const isBehind = (Number(term) - Number(ownTerm) || Number(index) - Number(ownIndex)) < 0;
  // A pre-vote for a later term is granted whatever the voter did in its own.
  const otherwise = text.includes('PreVote') ? 'termBehind' : vote === '0' ? 'hasLeader' : 'alreadyVoted';
  return { kind: 'denies', peer, detail: isBehind ? 'logBehind' : otherwise };
}

function parseHashicorpRefusal(text: string): LeaderLossEvidence {
  const peer = firstGroup(PEER, text);
  if (text.includes('since we have a leader')) return { kind: 'content', peer };
  return {
    kind: 'denies',
    peer,
    detail: text.includes('since our last') ? 'logBehind' : text.includes('node is not') ? 'notVoter' : undefined,
  };
}

/** Only a leader sends heartbeats and entries, so one of an earlier term shows who led then, and so does the reply to it. */
function parseLateMessage(text: string): LeaderLossEvidence | null {
  const [, reply, peer] = /Msg(?:App|Heartbeat)(Resp)? message with lower term from (\w+)/.exec(text) ?? [];
  return peer === undefined ? null : { kind: 'stated', peer, detail: reply === undefined ? 'heardFormerLeader' : 'answeredAsFormerLeader' };
}

/** Returns the evidence in the text of a fatal error. */
export function parseCrash(text: string): LeaderLossEvidence {
  if (/address already in use|open bolt file: timeout/.test(text)) return { kind: 'crash', detail: 'inUse' };
  return { kind: 'crash', detail: /memory|oom-kill/i.test(text) ? 'memory' : text.includes('no space left') ? 'space' : undefined };
}

/** Accepts a line only if it names a known server, since a journal also has the lines of other programs. */
const onlyForServers =
  (read: EvidenceParser): EvidenceParser =>
  (text) =>
    /\b(?:etcd|consul|vault|nomad|tikv|k3s|rke2)[\w-]*(?:\.service|\))/.test(text) && !text.includes('status=0/') ? read(text) : null;

/**
 * Reads a clock warning from TiKV's Placement Driver, which logs two readings of both the wall clock and the monotonic clock. If
 * both advanced equally, the clock didn't jump, and the process was paused.
 */
function parseClockOffset(text: string): LeaderLossEvidence | null {
  const [before, now] = Array.from(text.matchAll(/\d{4}-\d\d-\d\d [^m]{8,40}m=\+([\d.]+)/g), (found) => ({
    wall: parseDateTimeAt(text, found.index)?.ms ?? 0,
    monotonic: Number(found[1]) * 1000,
  }));
  if (before === undefined || now === undefined) return withDuration('pause', either(field('jet-lag'), String.raw`offset: ([\w.]+)`))(text);
  const ms = now.monotonic - before.monotonic;
  const jump = Math.abs(now.wall - before.wall - ms);
  return jump > 100 ? { kind: 'clockJump', ms: jump } : { kind: 'pause', ms };
}

/** In JSON, the command is a number. */
function parseConfigurationChange(text: string): LeaderLossEvidence | null {
  if (/AddNonvoter|"command":1/.test(text)) return withOptionalPeer('addedNonVoter')(text);
  return withOptionalPeer(
    /RemoveServer|"command":3/.test(text) ? 'removed' : /AddVoter|AddStaging|"command":0/.test(text) ? 'added' : 'naming',
  )(text);
}

/**
 * Maps phrases, separated by `|`, to the parser for their lines. The first phrase in a line wins. A phrase omits its first letter
 * if versions differ in capitalising it.
 */
const phrases: Readonly<Record<string, EvidenceParser>> = {
  ' lost leader |changed leader from': withRequiredPeer('missed', /(?:lost leader|leader from) ([0-9a-f]+) /),
  'eartbeat timeout ': (text) =>
    text.includes('not part of') ? { kind: 'leaderless', detail: 'cannotStand' } : withRequiredPeer('missed', LAST_LEADER)(text),
  'not part of stable configuration': () => ({ kind: 'leaderless', detail: 'cannotStand' }),
  'no known peers': () => ({ kind: 'leaderless', detail: 'noPeers' }),
  'ailed to get previous log': (text) => (/last-index"?[=:]0\b/.test(text) ? { kind: 'reachedByLeader' } : null),
  'is unpromotable and|still pending configuration changes': stated('notElectable'),
  'equestVote for same term': stated('askedAfterVoting'),
  'publish error: etcdserver: request timed out|failed to publish local member': stated('notPublished'),
  'ailed to commit logs|ailed to append to logs|ailed to persist vote': (text) =>
    text.includes('no space left') ? { kind: 'full' } : stated('storageFailed')(text),
  'entering follower state|entering Follower state': withRequiredPeer('follows', LEADER),
  'New leader elected': withRequiredPeer('announced', ANNOUNCED),
  'lease is not expired|since we have a leader': withOptionalPeer('content'),
  'rejected MsgVote|rejected MsgPreVote|rejected vote from': parseEtcdRefusal,
  'ejecting vote |ejecting pre-vote ': parseHashicorpRefusal,
  'quorum is not active|contact quorum of nodes': kindOnly('quorumLost'),
  'cluster leadership lost|server lost leadership|leadership lost, stopping|new leader elected, stepping down': kindOnly('deposed'),
  'cluster leadership acquired|server became leader, performing|acquired lock, enabling active': kindOnly('acquired'),
  'is now Leader': (text) =>
    text.includes('this node') ? { kind: 'acquired' } : withRequiredPeer('announced', /(?:node|at) (\S+) is now/)(text),
  'no leader at term|No cluster leader|Leader is now unknown|false; no leader|/health error; no leader': kindOnly('leaderless'),
  'active cluster node not found|etcdserver: no leader': kindOnly('leaderless'),
  'with lower term from': parseLateMessage,
  'with higher term': parseLaterTerm,
  'has newer term': (text) => ({
    kind: 'laterAnswer',
    peer: firstGroup(PEER, text),
    detail: /Nonvoter|"Suffrage":1/.test(text) ? 'nonVoter' : 'asLeader',
  }),
  'starts to transfer leadership|sends MsgTimeoutNow|sent MsgTimeoutNow|leadership transfer starting': withOptionalPeer('handsOver'),
  'starts leadership transfer|starting leadership transfer|attempting to transfer leadership': kindOnly('handsOver'),
  'successfully transferred leadership|stepping down from active operation': kindOnly('handsOver'),
  'received MsgTimeoutNow': withOptionalPeer('takesOver'),
  'leadership transfer failed|failed to transfer leadership|leadership transfer timeout': kindOnly('handOverFailed'),

  'etcd Version: |"Running: "|been already initialized|configuring peer listeners|Welcome to TiKV|Welcome to Placement': kindOnly('start'),
  // This is the only line of etcd's start at level warn.
  'simple token is not cryptographically': kindOnly('start'),
  'Starting Consul agent|Starting Nomad agent': kindOnly('start'),
  'Vault server configuration|proxy environment: http_proxy|"proxy environment"': () => ({ kind: 'start', detail: 'sealed' }),
  'core: marked as sealed|"marked as sealed"': () => ({ kind: 'signal', detail: 'sealed' }),
  'security barrier not initialized': kindOnly('uninitialized'),
  'security barrier initialized': kindOnly('initialized'),
  'estored user snapshot': kindOnly('restoredSnapshot'),
  'agent: requesting shutdown|"requesting shutdown"': () => ({ kind: 'signal', detail: 'reasonUnknown' }),
  'forcing restart member|forcing restart of member|found peers.json file, recovering|raft recovery initiated': kindOnly('forcedMembers'),
  'uncommitted WAL entries': kindOnly('discardedEntries'),
  'received signal; shutting|signal, shutting down|Vault shutdown triggered|server starting leave|racefully shutting down':
    kindOnly('signal'),
  'Got signal to exit|, stopping server|skipped leadership transfer; local|transfer for stopping non-leader': kindOnly('signal'),
  'stepping down as Leader before shutdown': () => ({ kind: 'signal', detail: 'asLeader' }),
  'received signal "|Caught signal|Caught: signal|"@message":"Caught"': (text) =>
    /terminated|interrupt/.test(text) ? { kind: 'signal' } : null,
  '"level":"fatal"|"level":"panic"|[FATAL]|fatal error: |panic: |raft save state and entries error': parseCrash,
  'rror starting agent|Error initializing storage|Error initializing listener': (text) => ({
    kind: 'crash',
    detail: parseCrash(text).detail === 'inUse' ? 'inUse' : 'atStart',
  }),
  "ain process exited|Killed process|result 'oom-kill'": onlyForServers(parseCrash),

  'send out heartbeat on time': parseLateHeartbeat,
  'slow fdatasync|sync duration of': withDuration('slowSync'),
  'took too long': withDuration('slowRequest'),
  'ailed to contact': (text) => (text.includes('quorum of') ? { kind: 'quorumLost' } : withPeer(withDuration('noContact'))(text)),
  'clock offset': parseClockOffset,
  '"defragmenting"|starting to defragment|tarting snapshot up to|triggering snapshot|start to snapshot': kindOnly('choreBegins'),
  'finished defragmenting|"defragmented"|finished scheduled compaction|snapshot complete up to|saved snapshot': (text) => ({
    kind: 'choreEnds',
    ms: parseDuration(TOOK, text),
  }),

  'TCP streaming connection with remote|became inactive|prober detected unhealthy': connectionErrorOf(
    'refused',
    'closed',
    'timeout',
    'noRoute',
    'address',
    'certificate',
    'removed',
  ),
  'health check for peer|failed to read |failed to dial|failed to write ': parseConnectionError,
  'cluster ID mismatch': (text) => parseConnectionError(text) ?? stated('otherCluster')(text),
  'failed to reach the peer|error posting to': parseConnectionError,
  'ailed to heartbeat to|to appendEntries to|to AppendEntries to|Vote RPC|ailed to pipeline|no acks received|EventMemberFailed':
    parseConnectionError,
  'rejected connection': connectionErrorOf('certificate'),
  'became active': withOptionalPeer('linkUp'),
  'pipelining replication': (text) => ({ kind: 'linkUp', peer: firstGroup(PEER, text), detail: 'asLeader' }),
  'aborting pipeline replication': withOptionalPeer('replicationEnds'),
  'answered the raft bootstrap challenge': withRequiredPeer('joining', either(field('follower_server_id'))),
  'sending buffer is full': (text) => ({
    kind: 'bufferFull',
    peer: firstGroup(RECEIVER, text),
    detail: /Msg(?:Heartbeat|App)\b/.test(text) ? 'asLeader' : undefined,
  }),

  'added member': (text) => (/is-learner": ?true|from store/.test(text) ? null : withOptionalPeer('added')(text)),
  'removed member': withRequiredPeer('removed', PEER),
  'pdating configuration': parseConfigurationChange,
  'emoved ourself|permanently removed from': kindOnly('removed'),
  'high clock drift|clock difference against': withPeer(withDuration('clockApart', DRIFT)),
  'NOSPACE|database space exceeded|exceeded backend quota|no space left on device': (text) =>
    /disarm|deactivat/i.test(text) ? null : { kind: 'full' },
  'leaderelection lost|leader election lost|error retrieving resource lock|ailed to renew lease': kindOnly('lock'),
  'starting an etcd server|election = ': withDuration('electionTimeout', ELECTION),
  'nitial configuration|EventMemberJoin|(Addr: |asking for |creating Raft|Cluster Address: |Advertise Addrs: |Node ID: |adding server':
    kindOnly('naming'),
};

const parsers = new Map(Object.entries(phrases).flatMap(([all, read]) => all.split('|').map((phrase) => [phrase, read] as const)));
const findPhrase = createPhraseFinder([...parsers.keys()]);
/** Only this many characters of a line are parsed for evidence. No relevant line is longer. */
export const MAX_EVIDENCE_LINE_LENGTH = 4000;
/** Where etcd's text logger puts the level. It exits after a line at level C, for critical. */
const TEXT_LEVEL_OFFSET = 'YYYY-MM-DD hh:mm:ss.ffffff'.length;

/** Returns the evidence about a lost leader in one log line, or null if it has none. */
export function parseLeaderLossEvidence(text: string): LeaderLossEvidence | null {
  if (text.startsWith(' C | ', TEXT_LEVEL_OFFSET)) return parseCrash(text.slice(0, MAX_EVIDENCE_LINE_LENGTH));
  const phrase = findPhrase(text);
  return phrase === undefined ? null : (parsers.get(phrase)?.(text.slice(0, MAX_EVIDENCE_LINE_LENGTH)) ?? null);
}
