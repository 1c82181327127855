/** Describes the log of ClickHouse Keeper, whose Raft lines come from the NuRaft library. */
import type { ConnectionError, LeaderLossEvidence } from '../why/evidence.ts';
import { connectionErrorEvidence } from '../why/parseEvidence.ts';
import { type LineFacts, type LinePattern, matchLine, stated, type SystemDefinition, type SystemLogLine } from './systemDefinition.ts';
import { reactionTimes } from './systemProfile.ts';

const LOGGER = /(?:^|<\w+> )RaftInstance: +/;

/** Under systemd, the console log has the bare messages. These identify it. */
const BARE_MESSAGE =
  /^(?:Election timeout, initiate leader election|too many pre-vote rejections|\[(?:PRE-VOTE|VOTE|BECOME) ?[A-Z]*\] |will yield the leadership)/;
/** Older versions log only Linux's error number, or Asio's for the end of a stream. */
const ERROR_NUMBERS: Readonly<Record<number, ConnectionError>> = {
  2: 'closed',
  104: 'closed',
  110: 'timeout',
  111: 'refused',
  113: 'noRoute',
};

function peerError(peer: string, text: string): LeaderLossEvidence | undefined {
  const error = text.startsWith('failed to resolve') ? 'address' : ERROR_NUMBERS[Number(/error (\d+)$/.exec(text)?.[1])];
  return error === undefined ? connectionErrorEvidence(peer, text) : { kind: 'link', peer, error };
}

const NEW_CONFIGURATION: LineFacts = {};

const raftPatterns: readonly LinePattern[] = [
  [/^new configuration: log idx/, NEW_CONFIGURATION],
  [/^=== INIT RAFT SERVER/, { kind: 'start' }],
  [/^parameters: timeout (\d{1,9}) - /, (ms) => ({ evidence: { kind: 'electionTimeout', ms: Number(ms) } })],
  [/^Election timeout, initiate leader election/, { kind: 'timeout' }],
  [
    /^\[PRE-VOTE INIT\] my id (\d+), my role \w+, term (\d{1,15}),/,
    (self, term) => ({ self, kind: 'role', state: { role: 'preCandidate', term: Number(term) } }),
  ],
  [
    /^\[VOTE INIT\] my id (\d+), my role \w+, term (\d{1,15}),/,
    (self, term) => ({ self, kind: 'role', state: { role: 'candidate', term: Number(term), vote: self } }),
  ],
  [/^decision: O \(grant\), voted_for (\d+), term (\d{1,15})/, (vote, term) => ({ kind: 'vote', state: { term: Number(term), vote } })],
  [
    /^\[VOTE RESP\] peer (\d+) \(([OX])\), resp term (\d{1,15}),/,
    (from, mark, term) => ({ kind: 'receive', replies: [{ from, term: Number(term), granted: mark === 'O' }] }),
  ],
  [
    /^\[PRE-VOTE RESP\] peer (\d+) \(([OX])\)/,
    (peer, mark) => ({ kind: 'note', evidence: { kind: mark === 'O' ? 'heard' : 'refuses', peer } }),
  ],
  [
    /^(?:Server is elected as leader for |=== LEADER \()term (\d{1,15})/,
    (term) => ({ kind: 'role', state: { role: 'leader', term: Number(term) } }),
  ],
  [/^\[BECOME LEADER\] appended/, { kind: 'role', state: { role: 'leader' } }],
  [
    /^\[BECOME FOLLOWER\](?: term (\d{1,15}))?/,
    (term) => ({ kind: 'role', state: { role: 'follower', term: term === '' ? null : Number(term) } }),
  ],
  [/^total \d+ nodes \(including this node\) responded for pre-vote/, { kind: 'note', evidence: { kind: 'tooFewReplies' } }],
  [
    /^(?:\[PRE-VOTE\] rejected by quorum|too many pre-vote rejections)/,
    { kind: 'note', evidence: { kind: 'leaderless', detail: 'othersHaveLeader' } },
  ],
  [/^\[PRIORITY\] will not initiate pre-vote/, stated('notElectable')],
  [/^(?:\[PRE-VOTE DONE\] this node has been removed|no hearing further news from leader, remove)/, stated('notMember')],
  [
    /^\[(PRE-)?VOTE REQ\] my role \w+, from peer (\d+),/,
    (pre, peer) => ({ kind: 'note', evidence: { kind: 'askedBy', peer, detail: pre === '' ? undefined : 'preVote' } }),
  ],
  // A peer is busy while it hasn't answered the previous request.
  [/^failed to send (?:pre)?vote request: peer (\d+) .*is busy/, (peer) => ({ evidence: { kind: 'link', peer, error: 'timeout' } })],
  [
    /^(?:skipped sending msg|long pause warning) to (\d+) /,
    (peer) => ({ evidence: { kind: 'link', peer, error: 'timeout', detail: 'asLeader' } }),
  ],
  [/^\d+ nodes \(out of .{1,40}\) are not responding longer than/, stated('noMajority')],
  [
    /^appending entries from peer \d+ took long time \((\d{1,9}) ms/,
    (ms) => ({ evidence: { kind: 'stated', detail: 'slowProcessing', ms: Number(ms) } }),
  ],
  [/^log appending failed, resign/, stated('storageFailed')],
  [/^going to transfer leadership to (\d+),/, (peer) => ({ kind: 'transfer', evidence: { kind: 'handsOver', peer } })],
  [/^peer (\d+)[:,] DC ID \d+, (\S+), /, (node, address) => ({ endpoint: { node, address } })],
  [/^will yield the leadership of this node/, { kind: 'note', evidence: { kind: 'quorumLost' } }],
  [/^got graceful re-elect request/, { kind: 'transfer', evidence: { kind: 'handsOver' } }],
  [/^resign by timeout/, { kind: 'transfer', evidence: { kind: 'handOverFailed' } }],
  [/^\[LEADERSHIP TAKEOVER\] got request/, { kind: 'transfer', evidence: { kind: 'takesOver', detail: 'askedToLead' } }],
  [/^\w+ connected to (\S+) \(as a client\)/, (peer) => ({ evidence: { kind: 'linkUp', peer } })],
  [
    /^peer \((\d+)\) response error: failed to [a-z ]+ \d+, (\S+), (.*)/,
    (node, address, error) => ({ endpoint: { node, address }, evidence: peerError(node, error) }),
  ],
  [/^peer \((\d+)\) response error: (.*)/, (peer, error) => ({ evidence: peerError(peer, error) })],
  [/^shutting down raft core/, { evidence: { kind: 'signal', detail: 'reasonUnknown' } }],
  [/^(?:\[VOTE INIT\]|\[VOTE RESP\] peer|decision: O|Server is elected)/, 'malformed'],
];

const otherPatterns: readonly LinePattern[] = [
  // These continue the message that lists the members. The leader and the term are read separately, so no rule checks them.
  [
    /^my id: (\d+), leader: (?!\1,)(\d+), term: (\d{1,15})/,
    (self, peer, term) => ({ self, evidence: { kind: 'follows', peer, term: Number(term) } }),
  ],
  [/^my id: (\d+), /, (self) => ({ self })],
  [/(?:^|Application: )Received termination signal/, { evidence: { kind: 'signal' } }],
  ...raftPatterns,
];

/** A new connection is logged by address. This replaces that with the id that an earlier line gave, or else drops the line. */
function nameReconnectedPeers(lines: readonly SystemLogLine[]): void {
  const ids = new Map<string | undefined, string | undefined>();
  for (const line of lines) {
    const { endpoint, evidence } = line.facts;
    if (endpoint !== undefined) ids.set(endpoint.address, endpoint.node);
    if (evidence?.kind === 'linkUp')
      line.facts = ids.has(evidence.peer) ? { evidence: { kind: 'linkUp', peer: ids.get(evidence.peer) } } : {};
  }
}

/** The line that names the leader has no timestamp, so it counts only directly below the rest of its message. */
function dropUndatedLeaders(lines: readonly SystemLogLine[]): void {
  let lastOfMessage = NaN;
  for (const line of lines) {
    if (line.facts === NEW_CONFIGURATION || line.line === lastOfMessage + 1)
      lastOfMessage = line.facts.self === undefined ? line.line : NaN;
    else if (line.facts.evidence?.kind === 'follows') line.facts = { self: line.facts.self };
  }
}

export const keeper: SystemDefinition = {
  id: 'keeper',
  name: 'ClickHouse Keeper',
  profile: {
    product: 'keeper',
    electionTimeoutMs: 1000,
    // Leadership expires after 20 heartbeats of 500 ms.
    reactions: reactionTimes(2, 11),
    heartbeatShare: 0.5,
    noticesClose: 'onNextRequest',
    followerNamesLeader: 'sometimes',
    logsSparsely: true,
  },
  checks: ['electionSafety', 'oneVote', 'monotoneTerm'],
  signature: new RegExp(`${LOGGER.source}|${BARE_MESSAGE.source}`),
  lineStart: /\d{4}\.\d\d\.\d\d [\d:]{8}\.\d+ \[ /,
  startupPattern: /Starting ClickHouse|spawned asio worker|Raft ASIO listener initiated/,
  // Only complete lists count: the errors of one cluster's nodes may have no peer in common.
  membersIn: ({ endpoint, evidence }) => (evidence === undefined ? [endpoint?.address] : []),
  reviseLog(lines) {
    nameReconnectedPeers(lines);
    dropUndatedLeaders(lines);
  },
  parse(text) {
    const logger = LOGGER.exec(text);
    return logger === null ? matchLine(otherPatterns, text) : matchLine(raftPatterns, text.slice(logger.index + logger[0].length));
  },
};
