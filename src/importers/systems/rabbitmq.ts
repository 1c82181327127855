/**
 * Describes the log of RabbitMQ's quorum queues, its metadata store and its coordinators, each of which is a Raft group of the Ra
 * library. Followers watch the leader's process and node instead of waiting for heartbeats, and a leader doesn't
 * step down when it loses its majority.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import {
  discardFacts,
  type LineFacts,
  type LinePattern,
  matchLine,
  msBetween,
  START_WITHOUT_DATA,
  stated,
  type SystemDefinition,
  type SystemLogLine,
} from './systemDefinition.ts';
import { reactionTimes } from './systemProfile.ts';

const GROUP = /(queue '.{1,255}?' in vhost '[^']*'|RabbitMQ metadata store|rabbit_stream_coordinator|mqtt_node)(?:,\S{1,255}\})?:? /;
const STORE = 'RabbitMQ metadata store';
/** A starting node waits this long for the metadata store's leader. */
const STORE_WAIT_MS = 300_000;
/** A new node elects itself in a metadata store of its own, in terms up to this, before it joins the cluster's. */
const LAST_TERM_BEFORE_JOINING = 3;
/** A follower finds out within this time that the leader it has named is gone. */
const WITHDRAWAL_MS = 1000;
/** All votes and wins of one term happen within this time, even by clocks that differ. */
const ELECTION_MS = 60_000;
/** The target of a transfer campaigns within this time. A leader whose log writer has failed waits longer before it gives up. */
const TRANSFER_MS = 2000;

/** In `source`, MEMBER stands for a member's id, such as `{'%2F_orders',rabbit@n1}`, and captures its node. */
const withMember = (source: string): RegExp => new RegExp(source.replace('MEMBER', String.raw`\{.{1,600}?, ?'?([\w.-]+@[\w.:-]+)'?\}`));

const removalOf = (peer: string): LineFacts => ({ kind: 'note', evidence: { kind: 'removed', peer } });
const DELETED_REPLICA = /Deleted a replica of quorum .{1,600}? on node '?([\w.-]+@[\w.:-]+)/;

const queuePatterns: readonly LinePattern[] = [
  [/^\w+ -> leader in term: (\d{1,15})/, (term) => ({ kind: 'role', state: { role: 'leader', term: Number(term) } })],
  [
    /^leader -> follower in term: (\d{1,15})/,
    (term) => ({ kind: 'role', state: { role: 'follower', term: Number(term) }, evidence: { kind: 'deposed' } }),
  ],
  [/^leader -> await_condition in term: (\d{1,15})/, (term) => ({ kind: 'transfer', state: { term: Number(term) } })],
  // Candidacies and suspicions are logged only at level debug.
  [/^pre_vote election called for in term/, { kind: 'role', state: { role: 'preCandidate' } }],
  [/^election called for in term (\d{1,15})/, (term) => ({ kind: 'role', state: { role: 'candidate', term: Number(term) } })],
  [/^(?:await_condition - )?Leader node '?([\w.-]+@[\w.:-]+)'? m\w+ be down/, (peer) => stated('leaderSuspected', peer)],
  [/^leader ca\w+ - leader not known/, { kind: 'note', evidence: { kind: 'leaderless' } }],
  [withMember('^transfer leadership to MEMBER requested'), (peer) => ({ kind: 'transfer', evidence: { kind: 'handsOver', peer } })],
  [
    withMember('^(?:follower did not have entry|term mismatch) .{1,120}? (?:Requesting|Asking leader) MEMBER'),
    (peer) => stated('missingEntries', peer),
  ],
  [/^removing member \(replica\) on node '?([\w.-]+@[\w.:-]+)/, removalOf],
  [/^failed to remove member \(replica\) on node '?([\w.-]+@[\w.:-]+)'?, error/, (peer) => ({ evidence: { kind: 'added', peer } })],
  [/^Forcing cluster change/, { kind: 'note', evidence: { kind: 'forcedMembers' } }],
  [/^leader not in new cluster/, { kind: 'role', state: { role: 'follower' }, evidence: { kind: 'deposed', detail: 'notMember' } }],
  [withMember('^granting pre-vote for MEMBER'), (peer) => ({ kind: 'note', evidence: { kind: 'askedBy', peer, detail: 'preVote' } })],
  [
    withMember(String.raw`^declining (?:pre-)?vote for MEMBER for term \d+, candidate last`),
    (peer) => ({ kind: 'refusal', evidence: { kind: 'denies', peer, detail: 'logBehind' } }),
  ],
  [
    /^terminating with (?!shutdown|normal|reason|\{shutdown).{1,200}? in state leader/,
    { kind: 'role', state: { role: 'follower' }, evidence: { kind: 'deposed' } },
  ],
  [/^leader -> terminating_leader/, { kind: 'note', endsGroup: true }],
  [
    withMember(String.raw`^detected a new leader MEMBER in term (\d{1,15})`),
    (leader, term) => ({ kind: 'leader', state: { role: 'follower', term: Number(term), leader } }),
  ],
  [
    withMember(String.raw`^granting vote for MEMBER .*? for term (\d{1,15}) `),
    (vote, term) => ({ kind: 'vote', state: { term: Number(term), vote } }),
  ],
  [withMember('^declining (?:pre-)?vote (?:for|to) MEMBER'), (peer) => ({ kind: 'refusal', evidence: { kind: 'denies', peer } })],
  [
    withMember(String.raw`^leader saw \w+ from MEMBER for term \d+,? abdicates`),
    (peer) => ({ kind: 'note', evidence: { kind: 'laterRequest', peer, detail: 'sawLaterTerm' } }),
  ],
  [
    /^Leader monitor down with shutdown,/,
    { kind: 'leader', state: { leader: null }, evidence: { kind: 'leaderless', detail: 'leaderStopping' } },
  ],
  [
    /^Leader monitor down with noconnection/,
    { kind: 'leader', state: { leader: null }, evidence: { kind: 'leaderless', detail: 'leaderDisconnected' } },
  ],
  [/^(?:\w+ - )?Leader monitor down/, { kind: 'leader', state: { leader: null }, evidence: { kind: 'leaderless' } }],
  [/^(?:candidate -> leader|granting vote for)/, 'malformed'],
];

const STORE_STARTS: LineFacts = {};
const JOINS: LineFacts = {};
const HAS_NO_DATA: LineFacts = {};

const nodePatterns: readonly LinePattern[] = [
  [/ra: starting system coordination/, STORE_STARTS],
  [/(?:^|> +|"msg":"\\n )Starting RabbitMQ \d/, { kind: 'start' }],
  [/DB: virgin node/, HAS_NO_DATA],
  [/DB: joining cluster using remote nodes/, JOINS],
  [/(?:^|> +|"msg":"\\n )node {2,}: ([\w.-]+@[\w.:-]+)/, (self) => ({ self })],
  [/Cluster minority(?:\/secondary)? status detected/, { evidence: stated('noMajority').evidence }],
  [/\*\* Node '?([\w.-]+@[\w.:-]+)'? not responding/, (peer) => ({ evidence: { kind: 'link', peer, error: 'timeout' } })],
  // "rabbit on node … up" is also logged about nodes that never left.
  [/(?:> |"msg":")node '?([\w.-]+@[\w.:-]+)'? up/, (peer) => ({ evidence: { kind: 'linkUp', peer, detail: 'anyPeer' } })],
  [/Will transfer leadership of [1-9]\d* quorum queues/, { evidence: stated('askedToStepDown').evidence }],
  [/SIGTERM received - shutting down/, { evidence: { kind: 'signal' } }],
  // The node also stops itself in this way, under pause_minority.
  [/RabbitMQ is asked to stop/, { evidence: { kind: 'signal', detail: 'reasonUnknown' } }],
  [
    /\bnode '?([\w.-]+@[\w.:-]+)'? down: (\w+)/,
    (peer, reason) => ({
      evidence: {
        kind: 'link',
        peer,
        error: reason === 'connection_closed' ? 'closed' : reason === 'net_tick_timeout' ? 'timeout' : 'other',
      },
    }),
  ],
];

/**
 * A follower that has lost the connection to its leader keeps that leader's id. On the next message, it logs "detected a new leader"
 * with the dead leader and its own current term, which another node may have won. This drops the lines that may be of that kind.
 */
function dropRememberedLeaders(lines: readonly SystemLogLine[]): void {
  for (const ofQueue of Map.groupBy(
    lines.filter(({ facts }) => facts.kind !== 'note'),
    ({ facts }) => facts.group,
  ).values()) {
    let known: NodeId | undefined;
    // An excerpt may begin just after the loss.
    let isLost = ofQueue.length > 1;
    const votes = new Map<Term | null | undefined, NodeId>();
    for (const [i, line] of ofQueue.entries()) {
      const { leader, term, vote, role } = line.facts.state ?? {};
      if (typeof vote === 'string') votes.set(term, vote);
      if (leader === null) votes.clear();
      isLost = leader === null || (isLost && role !== 'leader');
      if (typeof leader !== 'string') continue;
      const [next, voted] = [ofQueue[i + 1], votes.get(term)];
      const isWithdrawn =
        next === undefined
          ? msBetween(line, ofQueue[i - 1] ?? line) < WITHDRAWAL_MS
          : msBetween(line, next) < WITHDRAWAL_MS && next.facts.state?.leader !== undefined;
      const mayBeOld = leader === (known ?? leader) && voted !== leader;
      if (mayBeOld && (voted !== undefined || (isLost && isWithdrawn))) discardFacts(line);
      else [known, isLost] = [leader, false];
    }
  }
}

/**
 * Splits a queue's lines wherever it may have been deleted and declared again, which starts its terms over: after a deletion, where
 * a node's term falls, and where term 1 or a long past term is won or voted in again.
 */
function splitAtRedeclarations(lines: readonly SystemLogLine[]): SystemLogLine[][] {
  const parts: SystemLogLine[][] = [[]];
  const terms = new Map<NodeId | undefined, Term>();
  const decisions = new Map<string, SystemLogLine>();
  let isDeleted = false;
  for (const line of lines) {
    const { term, role, vote } = line.facts.state ?? {};
    if (typeof term === 'number') {
      const key = role === 'leader' ? `won ${term}` : vote === undefined ? undefined : `${line.node} voted ${term}`;
      const earlier = decisions.get(key ?? '');
      const differs = earlier !== undefined && (earlier.node !== line.node || earlier.facts.state?.vote !== vote);
      if (
        isDeleted ||
        term < (terms.get(line.node) ?? 0) ||
        (differs && (term <= (line.facts.group === STORE ? LAST_TERM_BEFORE_JOINING : 1) || msBetween(earlier, line) > ELECTION_MS))
      ) {
        parts.push([]);
        terms.clear();
        decisions.clear();
        isDeleted = false;
      }
      terms.set(line.node, term);
      if (key !== undefined) decisions.set(key, line);
    }
    isDeleted ||= line.facts.endsGroup === true;
    parts.at(-1)?.push(line);
  }
  return parts;
}

/** Drops a follower's line about its leader if any other line disagrees, since an excerpt may hide that the leader was only remembered. */
function dropDisputedLeaders(lines: readonly SystemLogLine[]): void {
  for (const ofTerm of Map.groupBy(lines, ({ facts }) => facts.state?.term).values()) {
    const winner = ofTerm.find(({ facts }) => facts.state?.role === 'leader')?.node;
    const claims = ofTerm.filter(({ facts }) => typeof facts.state?.leader === 'string');
    // A follower's later line corrects its earlier one.
    const [agreed, other] = new Set(new Map(claims.map(({ node, facts }) => [node, facts.state?.leader])).values());
    const leader = winner ?? (other === undefined ? agreed : undefined);
    for (const line of claims) if (line.facts.state?.leader !== leader) discardFacts(line);
  }
}

/** The metadata store can hold an election before the banner "Starting RabbitMQ", which mustn't count as a restart of the winner. */
function moveStartsBeforeStore(lines: readonly SystemLogLine[]): void {
  let start: SystemLogLine | undefined;
  for (const line of lines) {
    const { kind, group = STORE, evidence } = line.facts;
    if (kind === 'start' && start !== undefined && msBetween(start, line) < STORE_WAIT_MS) [start.facts, line.facts] = [line.facts, {}];
    if (line.facts === STORE_STARTS) start = line;
    else if (kind === 'start' || group !== STORE || evidence?.kind === 'signal') start = undefined;
  }
}

/**
 * At the default level, a leader that hands over logs only that it waits, as it also does for its log writer. It has handed over if the
 * next term follows at once. In between, it may log that it has "detected a new leader", which is itself.
 */
function findTransfers(lines: readonly SystemLogLine[]): void {
  const waits = new Map<string | undefined, { readonly line: SystemLogLine; readonly term: Term }>();
  for (const line of lines) {
    const { kind, group, state: { term, leader, vote } = {} } = line.facts;
    if (typeof term !== 'number') continue;
    const wait = waits.get(group);
    if (kind === 'transfer') waits.set(group, { line, term });
    else if (term !== wait?.term || typeof leader !== 'string') waits.delete(group);
    if (waits.has(group)) discardFacts(line);
    const peer = vote ?? leader;
    if (wait?.term === term - 1 && typeof peer === 'string' && msBetween(wait.line, line) < TRANSFER_MS)
      wait.line.facts = { group, kind: 'transfer', state: { role: 'follower', term: wait.term }, evidence: { kind: 'handsOver', peer } };
  }
}

/** A removal is logged before it is tried. Its failure is parsed as `added`, and the two cancel out. */
function dropFailedRemovals(lines: readonly SystemLogLine[]): void {
  const attempts = new Map<string, SystemLogLine>();
  for (const line of lines) {
    const { group, evidence } = line.facts;
    if (evidence?.kind === 'removed') attempts.set(`${group} ${evidence.peer}`, line);
    else if (evidence?.kind === 'added') for (const each of [attempts.get(`${group} ${evidence.peer}`) ?? line, line]) discardFacts(each);
  }
}

const showsMembership = ({ facts: { state, group = STORE } }: SystemLogLine): boolean =>
  group !== STORE || (state?.leader ?? state?.vote) !== undefined;

/** `join_cluster` stops and starts the new node, which isn't a member until then. */
function dropRestartsBeforeJoining(lines: readonly SystemLogLine[]): void {
  const before = lines.slice(
    0,
    Math.max(
      0,
      lines.findIndex(({ facts }) => facts === JOINS),
    ),
  );
  if (before.some(showsMembership)) return;
  for (const line of before) if (line.facts.evidence?.kind === 'signal') line.facts = {};
}

/** Marks the starts of a node that had been in a cluster, and has since lost its data. */
function markStartsWithoutData(lines: readonly SystemLogLine[]): void {
  let restart: SystemLogLine | undefined;
  let wasMember = false;
  for (const line of lines) {
    if (line.facts.kind === 'start') restart = wasMember ? line : undefined;
    if (line.facts === HAS_NO_DATA && restart !== undefined) restart.facts = START_WITHOUT_DATA;
    wasMember ||= showsMembership(line);
  }
}

/** Drops the elections of a node's own metadata store. It has one until it joins a cluster, and for good if that uses Mnesia. */
function dropUnclusteredStores(lines: readonly SystemLogLine[]): void {
  const isClustered = lines.some(({ facts: { state, evidence } }) => (state?.leader ?? state?.vote ?? evidence) !== undefined);
  if (!isClustered) for (const line of lines) line.facts = {};
  const mentions = Map.groupBy(lines, ({ facts: { state } }) => `${state?.leader ?? state?.vote} ${state?.term}`);
  for (const own of Map.groupBy(lines, ({ node }) => node).values()) {
    const alone = own.findLastIndex(({ facts: { state } }) => state?.role === 'leader' && state.term === 1);
    let nextWinAt = Infinity;
    for (const line of own.slice(0, alone + 1).reverse()) {
      const [{ role = 'follower', term } = {}, at] = [line.facts.state, line.time ?? 0];
      // The store that the others joined is the cluster's.
      const isFollowed = mentions
        .get(`${line.node} ${term}`)
        ?.some(({ time }) => (time ?? 0) >= at - WITHDRAWAL_MS && (time ?? 0) < nextWinAt);
      if (role === 'leader') nextWinAt = at;
      if (role !== 'follower' && isFollowed !== true) discardFacts(line);
    }
  }
}

export const rabbitmq: SystemDefinition = {
  id: 'rabbitmq',
  name: 'RabbitMQ',
  profile: {
    product: 'rabbitmq',
    // Ra has no single election timeout. This is roughly how long its failure detector takes to suspect a silent node.
    electionTimeoutMs: 5000,
    // Erlang can take 75 s to give up on a connection.
    reactions: { ...reactionTimes(15, 15), leaderSilence: Infinity },
    noticesClose: 'atOnce',
    followerNamesLeader: 'sometimes',
    logsSparsely: true,
    reportsErrorsOnce: true,
    hostsManyGroups: true,
    commonFilter: /queue/,
  },
  checks: ['electionSafety', 'oneVote'],
  signature:
    /(?:<\d+\.\d+\.\d+> +|"msg":")(?:queue '.{1,255}?' in vhost '|Starting RabbitMQ \d|RabbitMQ metadata store:|rabbit on node |Cluster minority|(?:\*\* N|n)ode '?rabbit@|\{?(?:rabbit_stream_coordinator|mqtt_node)[:,])/,
  lineStart: /\d{4}-\d\d-\d\d [\d:]{8}\.[\d:+Z-]+ \[[a-z]+\] <\d/,
  startupPattern: /Feature flags: list of|Logging: (?:switching|configured)|Application syslog exited/,
  parse(text) {
    const queue = GROUP.exec(text);
    if (queue === null) return matchLine(nodePatterns, text);
    const deleted = DELETED_REPLICA.exec(text)?.[1];
    const facts = deleted !== undefined ? removalOf(deleted) : matchLine(queuePatterns, text.slice(queue.index + queue[0].length));
    return facts === null || facts === 'malformed' ? facts : { ...facts, group: queue[1] };
  },
  membersIn: ({ self, state, evidence }) => [self, state?.leader, state?.vote, evidence?.peer],
  reviseLog(lines) {
    findTransfers(lines);
    dropFailedRemovals(lines);
    dropRememberedLeaders(lines);
    moveStartsBeforeStore(lines);
    dropRestartsBeforeJoining(lines);
    markStartsWithoutData(lines);
  },
  reviseGroup(lines) {
    if (lines[0]?.facts.group === STORE) dropUnclusteredStores(lines);
    splitAtRedeclarations(lines).forEach((part, i, parts) => {
      dropDisputedLeaders(part);
      if (i > 0) for (const line of part) line.facts = { ...line.facts, group: `${line.facts.group} (${i + 1})` };
      const last = i + 1 < parts.length ? part.at(-1) : undefined;
      if (last !== undefined) last.facts = { ...last.facts, endsGroup: true };
    });
  },
};
