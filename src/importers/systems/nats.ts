/**
 * Describes the log of NATS JetStream, which has one Raft group for metadata and one for each stream and consumer. The lines name leaders, but
 * no terms or votes.
 */
import { connectionErrorEvidence, parseCrash } from '../why/parseEvidence.ts';
import {
  type LineFacts,
  type LinePattern,
  matchLine,
  msBetween,
  stated,
  type SystemDefinition,
  type SystemLogLine,
} from './systemDefinition.ts';
import { reactionTimes } from './systemProfile.ts';

const METADATA = 'JetStream metadata';
const LEVEL = /\[(?:DBG|INF|WRN|ERR|FTL)\] +/;
/** Linux assigns the ports from here on to outgoing connections, so they identify no server. */
const FIRST_EPHEMERAL_PORT = 32_768;

/** @param name the other server, which only newer versions log */
function closedRoute(host: string, port: string, reason: string, name: string): LineFacts {
  const address = `${host}:${port}`;
  const error = reason === 'Client Closed' ? 'closed' : reason === 'Stale Connection' ? 'timeout' : 'other';
  if (name === '' && Number(port) >= FIRST_EPHEMERAL_PORT)
    return { evidence: { kind: 'stated', detail: 'connectionClosed', peer: host, error } };
  return {
    endpoint: name !== '' && Number(port) < FIRST_EPHEMERAL_PORT ? { node: name, address } : undefined,
    evidence: { kind: 'link', peer: name || address, error },
  };
}

/** Most of these are logged only at level debug. */
const raftPatterns: readonly LinePattern[] = [
  [/^Sending out voteRequest \{term:(\d{1,15}) /, (term) => ({ kind: 'note', evidence: { kind: 'stands', term: Number(term) } })],
  [/^Switching to candidate/, { kind: 'timeout' }],
  [/^Switching to leader/, { kind: 'leader', evidence: { kind: 'won' } }],
  [/^AppendEntry updating leader to "(\w+)"/, (peer) => ({ kind: 'leader', evidence: { kind: 'follows', peer } })],
  [
    /^(?:Detected another leader with higher term|Stepping down from leader, detected higher term)/,
    { kind: 'note', evidence: { kind: 'deposed', detail: 'sawLaterTerm' } },
  ],
  [/^Leader falling behind, stepping down/, { kind: 'note', evidence: { kind: 'deposed', detail: 'behind' } }],
  [/^Critical write error/, stated('storageFailed')],
];

/** These lines name groups and servers by hashes. For the metadata group, other lines give the leader's real name. */
function parseRaftLine(group: string, message: string): LineFacts {
  const facts = matchLine(raftPatterns, message);
  if (facts === null || facts === 'malformed' || (group === '_meta_' && facts.kind === 'leader')) return {};
  return { ...facts, group: group === '_meta_' ? METADATA : `Raft group ${group}` };
}

/** Clients create consumers by the thousand, so those with a single election share one group. */
function mergeUneventfulConsumer([only, second]: readonly SystemLogLine[]): void {
  if (second === undefined && only?.facts.evidence?.kind === 'won' && only.facts.group?.startsWith('consumer ') === true)
    only.facts = { ...stated('newConsumers'), group: 'JetStream consumers' };
}

const patterns: readonly LinePattern[] = [
  [/^Starting nats-server/, { kind: 'start' }],
  [/^JetStream cluster bootstrapping/, { evidence: { kind: 'joining' } }],
  [/^Name: +(\S+)/, (self) => ({ self })],
  [/^Listening for route connections on (?!0\.0\.0\.0|\[::\])(\S+)/, (address) => ({ endpoint: { address } })],
  [/^Self is new JetStream cluster metadata leader/, { group: METADATA, kind: 'role', state: { role: 'leader', term: null } }],
  [
    /^JetStream cluster new metadata leader: ([^\s/]+)/,
    (leader) => ({ group: METADATA, kind: 'role', state: { role: 'follower', leader } }),
  ],
  [/^JetStream cluster new remote metadata leader/, { group: METADATA, kind: 'role', state: { role: 'follower', leader: null } }],
  [
    /^JetStream cluster no metadata leader/,
    { group: METADATA, kind: 'role', state: { role: 'follower', leader: null }, evidence: { kind: 'leaderless' } },
  ],
  // A stream's leader doesn't log stepping down. With a role, every former leader would appear to be leading still.
  [
    /^JetStream cluster new (stream|consumer) leader for '([^']+)'/,
    (type, name) => ({ group: `${type} ${name}`, kind: 'leader', evidence: { kind: 'won' } }),
  ],
  [
    /^JetStream cluster (stream|consumer) '([^']+)' has NO quorum/,
    (type, name) => ({ group: `${type} ${name}`, kind: 'note', evidence: { kind: 'leaderless', detail: 'noMajority' } }),
  ],
  [
    /^Transfer of (stream|consumer) leader for '([^']+)' to '([^']+)'/,
    (type, name, peer) => ({
      group: `${type} ${name}`,
      kind: 'transfer',
      evidence: { kind: 'handsOver', peer, detail: 'askedToStepDown' },
    }),
  ],
  [
    /^(?:Healthcheck failed: ")?JetStream has not established contact with a meta leader/,
    { group: METADATA, kind: 'note', evidence: { kind: 'leaderless' } },
  ],
  [/^(?:Healthcheck failed: ")?JetStream is not current with the meta leader/, { ...stated('behind'), group: METADATA }],
  [
    /^Healthcheck failed: "JetStream (stream|consumer) '([^']+)' is not current/,
    (type, name) => ({ ...stated('behind'), group: `${type} ${name}` }),
  ],
  [/^RAFT \[\w+ - ([\w-]+)[^\]]*\] (.*)/, parseRaftLine],
  [/^JetStream out of (?:\w+ )?resources, will be DISABLED/, { evidence: stated('storageFailed').evidence }],
  [/^JetStream being DISABLED, our server was removed/, { group: METADATA, kind: 'note', evidence: { kind: 'removed' } }],
  [/^Waiting for routing to be established/, { ...stated('noConnections'), group: METADATA }],
  [
    /^\S+ - [rc]id:\d+ - .{0,200}?Readloop processing time: (?:(\d{1,4})m)?(\d{1,2}(?:\.\d+)?)s/,
    (minutes, seconds) => ({
      evidence: { kind: 'stated', detail: 'slowProcessing', ms: 60_000 * Number(minutes) + 1000 * Number(seconds) },
    }),
  ],
  [
    /^Error trying to connect to route \(attempt \d+\): lookup for host "([^"]+)": (.*)/,
    (peer, error) => ({ evidence: connectionErrorEvidence(peer, error) }),
  ],
  [/^Entering lame duck mode/, { evidence: { kind: 'signal', detail: 'lameDuck' } }],
  [/^(?:Trapped "(?:terminated|interrupt)" signal|Initiating Shutdown)/, { evidence: { kind: 'signal' } }],
  [
    /^Error trying to connect to route \(attempt \d+\): dial tcp (\S+:\d+): (.*)/,
    (peer, error) => ({ evidence: connectionErrorEvidence(peer, error) }),
  ],
  [
    /^(\S+):(\d+) - rid:(\d+) - Router connection closed: (Client Closed|Stale Connection|Read Error|Write Error|Slow Consumer \([\w ]+\))(?: - Remote: (\S+))?/,
    (host, port, connection, reason, name) => ({ connection, ...closedRoute(host, port, reason, name) }),
  ],
  [/^\S+ - rid:(\d+) - Route connection created/, (connection) => ({ connection })],
];

const HANDSHAKE_MS = 500;

/** Servers that dial each other drop the surplus routes at once. The other end logs that as it would a crash. */
function ignoreDuplicateRoutes(lines: readonly SystemLogLine[]): void {
  const created = new Map<string, SystemLogLine>();
  for (const line of lines) {
    const { connection, evidence, endpoint } = line.facts;
    if (connection === undefined || line.time === null) continue;
    const start = created.get(connection);
    if (evidence === undefined) created.set(connection, line);
    else if (start !== undefined && msBetween(start, line) < HANDSHAKE_MS) line.facts = { endpoint };
  }
}

/** A server dials a lost route again after 1 to 1.1 s, and then every second. */
const REDIAL_MS = [950, 1250] as const;
/** Keeps a flood of closed routes from making the search quadratic. */
const MAX_RECENT_ROUTES = 16;

/**
 * The line about a closed incoming route has only the other server's host. Its full address is in the first failed attempt to dial it
 * again, so this copies that address to the route's line, unless several routes or several addresses fit.
 */
function identifyClosedRoutes(lines: readonly SystemLogLine[]): void {
  const lastErrors = new Map<string, SystemLogLine>();
  // For each closed route, its server's address, or null if that is ambiguous.
  const addresses = new Map<SystemLogLine, string | null>();
  let recent: SystemLogLine[] = [];
  for (const line of lines) {
    const { kind, detail, peer } = line.facts.evidence ?? {};
    if (line.time === null || peer === undefined) continue;
    recent = recent.filter((closed) => msBetween(closed, line) <= REDIAL_MS[1]).slice(-MAX_RECENT_ROUTES);
    if (detail === 'connectionClosed') recent.push(line);
    if (kind !== 'link') continue;
    const previous = lastErrors.get(peer);
    lastErrors.set(peer, line);
    if (line.facts.connection !== undefined || (previous !== undefined && msBetween(previous, line) < 2 * REDIAL_MS[1])) continue;
    const candidates = recent.filter(
      (closed) => msBetween(closed, line) >= REDIAL_MS[0] && peer.startsWith(`${closed.facts.evidence?.peer}:`),
    );
    for (const closed of candidates) addresses.set(closed, candidates.length > 1 || addresses.has(closed) ? null : peer);
  }
  for (const [closed, peer] of addresses)
    if (peer !== null) closed.facts = { evidence: { kind: 'link', peer, error: closed.facts.evidence?.error } };
}

/** A removed leader names the successor that it has chosen at once, although the election may take seconds. */
function ignoreLeadersAfterRemoval(lines: readonly SystemLogLine[]): void {
  let isRemoved = false;
  for (const line of lines) {
    const { kind, evidence, state } = line.facts;
    isRemoved = evidence?.kind === 'removed' || (isRemoved && kind !== 'start');
    if (!isRemoved || typeof state?.leader !== 'string') continue;
    line.facts = { ...line.facts, state: { ...state, leader: null } };
    isRemoved = false;
  }
}

export const nats: SystemDefinition = {
  id: 'nats',
  name: 'NATS JetStream',
  profile: {
    product: 'nats',
    electionTimeoutMs: 4000,
    // A follower waits for 4 to 9 s. A leader checks every 10 s whether it has heard a majority in the last 10 s.
    reactions: reactionTimes(2.25, 5.25),
    noticesClose: 'atOnce',
    followerNamesLeader: 'sometimes',
    stepsDownBeforeStopLine: true,
    logsSparsely: true,
    hostsManyGroups: true,
    commonFilter: /JetStream|\[(?:WRN|ERR)\]/,
  },
  checks: [],
  signature:
    /\[(?:DBG|INF|WRN|ERR)\] (?:(?:Self is new |Healthcheck failed: ")?JetStream |Starting nats-server|Error trying to connect to route \(attempt|Waiting for routing|Catchup for stream '|RAFT \[\w+ - )/,
  lineStart: /\[\d+\] \d{4}\/\d\d\/\d\d [\d:.]{8,15} \[[A-Z]{3}\] /,
  startupPattern: /Starting nats-server/,
  reviseLog(lines) {
    ignoreDuplicateRoutes(lines);
    identifyClosedRoutes(lines);
    ignoreLeadersAfterRemoval(lines);
  },
  reviseGroup: mergeUneventfulConsumer,
  parse(text) {
    const level = LEVEL.exec(text);
    if (level?.[0].startsWith('[FTL]') === true) return { evidence: parseCrash(text) };
    return level && matchLine(patterns, text.slice(level.index + level[0].length));
  },
};
