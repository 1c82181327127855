/**
 * Parses the log output of etcd's Raft library, as etcd, TiKV, CockroachDB and raftexample print it. The library doesn't log
 * heartbeats, AppendEntries or commits, so only the last entry of a node's Raft log is known, and only at elections and starts.
 */
import { etcdProfiles } from '../systems/etcd.ts';
import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { LoggedSendOrReceive, LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import { parseJsonObject } from '../jsonFields.ts';
import type { ImportedEvent, ImportedMessageType, ReportedRaftLogTerms, LoggedNodeState } from '../importedTrace.ts';
import { MAX_INITIAL_TERM } from '../termResets.ts';
import { extractRaftLogText, etcdLineTimestamp } from './etcdMessages.ts';

export const etcdFormat: DetectableFormat = {
  id: 'etcd',
  signature: new RegExp(
    [
      /\braft\d{4}\/\d\d\/\d\d [\d:]{8} [A-Z]+:|^\d{4}\/\d\d\/\d\d [\d:]{8} (?:raft|etcdserver|rafthttp): /,
      /[A-Z] \| (?:raft|etcdserver|rafthttp|etcdmain|embed|wal)\b[\w/]*:/,
      /(?:"caller": ?"|\s)(?:etcdserver|rafthttp|embed|etcdmain|wal)\/\w+\.go|"caller": ?"raft\/\w+\.go|"logger": ?"raft"/,
      /\[(?:raft|raw_node)\.(?:go|rs):\d+\]|\braft_id"?[:=]/,
      /(?<![^\s"])[0-9a-f]{1,16} (?:(?:became [a-z-]+|is starting a new election|no leader) at term|switched to configuration|\[(?:log)?term: \d)/,
      /\b(?:newRaft|raft\.node:) [0-9a-f]{1,16} |^failed to send out heartbeat on time/,
      /(?:health check for|streaming connection with) peer [0-9a-f]{12,16} |sync duration of \S+ expected less|"remote-peer-id":/,
    ]
      .map(({ source }) => source)
      .join('|'),
  ),
  reader: (record) => new EtcdReader(record),
  stampOf: etcdLineTimestamp,
  isServerLog: true,
  profiles: etcdProfiles,
  startupPattern: /etcd Version: |"Running: "|Deprecated '--logger|server has been already initialized|configuring peer listeners/,
};

const messageTypes: ReadonlyMap<string, ImportedMessageType> = new Map([
  ['MsgVote', 'RequestVote'],
  ['MsgRequestVote', 'RequestVote'],
  ['vote', 'RequestVote'],
  ['MsgVoteResp', 'RequestVoteReply'],
  ['MsgRequestVoteResponse', 'RequestVoteReply'],
  ['MsgPreVote', 'PreVote'],
  ['MsgRequestPreVote', 'PreVote'],
  ['MsgPreVoteResp', 'PreVoteReply'],
  ['MsgRequestPreVoteResponse', 'PreVoteReply'],
  ['MsgApp', 'AppendEntries'],
  ['MsgAppend', 'AppendEntries'],
  ['MsgHeartbeat', 'AppendEntries'],
  ['MsgAppResp', 'AppendEntriesReply'],
  ['MsgAppendResponse', 'AppendEntriesReply'],
  ['MsgHeartbeatResp', 'AppendEntriesReply'],
  ['MsgHeartbeatResponse', 'AppendEntriesReply'],
  ['MsgSnap', 'InstallSnapshot'],
  ['MsgSnapshot', 'InstallSnapshot'],
  ['MsgTimeoutNow', 'TimeoutNow'],
]);

/** Matches the usual form of a message: `nodeId [key: 1, key: 2] rest`. */
const NODE_MESSAGE = /^([0-9a-f]{1,20}) (?:\[([^\]]*)\] )?(.*)$/;
const NEW_RAFT = /^newRaft ([0-9a-f]{1,20}) \[(.*)\]$/;
const LEADER_CHANGE =
  /^raft\.node: ([0-9a-f]{1,16}) (?:elected leader ([0-9a-f]+)|lost leader [0-9a-f]+|changed leader from [0-9a-f]+ to ([0-9a-f]+)) at term (\d+)$/;

const BECAME = /^became (follower|pre-candidate|candidate|leader) at term (\d+)$/;
const STARTING = /^is starting a new election at term (\d+)$/;
const SENT = /^sent (\w+) request to ([0-9a-f,]+) at term (\d+)$/;
const REPLY = /^received (\w+)( rejection)? from ([0-9a-f]+) at term (\d+)$/;
const TALLY = /^has received (\d+) (?:\w+ )?votes and (\d+) vote rejections$/;
const VOTE_DECISION =
  /^(cast|rejected|ignored|voted) (?:(\w+) )?(?:for|from) ([0-9a-f]+) \[(?:logterm: (\d+), index: (\d+))\] at term ([0-9a-f]+)/;
const HIGHER_TERM = /^received a (\w+) message with higher term from ([0-9a-f]+) \[term: (\d+)\]/;
const VOTERS = /^switched to configuration voters=(\([\d ]*\)(?:&&\([\d ]*\))?)/;
const LEADERLESS = /^no leader at term (\d+);/;
const SENT_SNAPSHOT = /^sent snapshot ?\[index: \d+, term: \d+\] to ([0-9a-f]+)/;
const IN_CLUSTER = /(?:starting|restart of) member ([0-9a-f]+) in cluster ([0-9a-f]+)/;
const HAS_NAME = /\{Name:|: name = |starting member /;
const PUBLISHED = /"local-member-id": ?"(\w+)", ?"local-member-attributes": ?"\{Name:([\w.-]{1,100}) /;
const NAME_OR_START = /(?:etcdserver|embed): (?:name = ([\w.-]{1,100})$|(?:re)?starting member ([0-9a-f]+) )/;
const TRANSFER = /^(?:starts to transfer leadership|sen(?:ds|t) MsgTimeoutNow) to ([0-9a-f]+)/;
const RECEIVED_TIMEOUT_NOW = /^received MsgTimeoutNow from ([0-9a-f]+) /;
const RESTORED_SNAPSHOT = /^restored snapshot \[index: (\d+), term: (\d+)\]/;

/** The lines of one process start lie within this time and this number of events, even if other nodes' lines are interleaved. */
const START_MS = 2000;
const START_EVENTS = 50;

class EtcdReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  /** By node: the request that it is handling. Several lines can report the same arrival. */
  readonly #pendingRequests = new Map<NodeId, LoggedSendOrReceive>();
  /** By writer: the node that logs under that name. Null if several nodes do. */
  readonly #nodeByWriter = new Map<string, NodeId | null>();
  /** The names of the members that have begun to start, but haven't logged their ids yet. */
  readonly #startingNames: (string | null)[] = [];
  readonly #termOf = new Map<NodeId, Term>();
  /** By node that is starting with `--force-new-cluster`: its term and last index, or null until it has logged them. */
  readonly #forcedStarts = new Map<NodeId, { readonly term: Term; readonly last: LogIndex } | null>();
  readonly #configurations = new Map<string, LoggedNodeState>();

  constructor(record: ParsedEventCollector) {
    this.#record = record;
  }

  line(text: string): void {
    const record = this.#record;
    const found = extractRaftLogText(text);
    if (found === null && text.startsWith('{') && text.includes(' at term ') && parseJsonObject(text) === null)
      return record.warnMalformed();
    if (found === null) return this.#readClusterId(text);
    const { message, group } = found;
    const shape = NODE_MESSAGE.exec(message);
    // This is the only message that doesn't name its node.
    const isConflict = message.startsWith('found conflict at index');
    const before = this.#nodeByWriter.get(record.writer);
    const named = shape?.[1] ?? (isConflict ? before : /^(?:newRaft|raft\.node:) (\w+)/.exec(message)?.[1]);
    if (typeof named !== 'string' || named === 'added') return this.#readClusterId(text);
    const node = record.shared.intern(named);
    if (before !== node) {
      this.#nodeByWriter.set(record.writer, before === undefined ? node : null);
      record.shared.nodeInfo(node).product = 'etcd';
    }
    record.setTime(record.stamp, node);
    if (group !== null) record.setCluster(group);
    if (isConflict) record.addEvent(node, 'log');
    else if (shape === null) this.#readUnprefixedMessage(message);
    else this.#readNodeMessage(node, parseNumbers(shape[2]), shape[3] ?? '');
  }

  /** Reads a member's name from the lines that it logs at a start. The text logger puts the name and the id in separate lines. */
  #readName(text: string): void {
    const { shared } = this.#record;
    const [, node, name] = PUBLISHED.exec(text) ?? [];
    if (node !== undefined && name !== undefined) shared.nodeInfo(node).name = name;
    const [, own, started] = NAME_OR_START.exec(text) ?? [];
    if (own !== undefined) this.#startingNames.push(own);
    if (started === undefined) return;
    // If the starts of several members overlap in one stream, their names can't be matched with their ids.
    const pending = this.#startingNames.pop();
    if (this.#startingNames.length > 0) this.#startingNames.fill(null);
    else if (typeof pending === 'string') shared.nodeInfo(started).name ??= pending;
  }

  #readClusterId(text: string): void {
    if (HAS_NAME.test(text)) this.#readName(text.slice(0, 2000));
    if (!(text.endsWith('}') ? /"cluster-id"/ : /start(?:ing| of) member /).test(text)) return;
    const [, node = /"local-member-id": ?"(\w+)"/.exec(text)?.[1], id = /"cluster-id": ?"(\w+)"/.exec(text)?.[1]] =
      IN_CLUSTER.exec(text) ?? [];
    if (node === undefined || id === undefined || id === '0') return;
    const info = this.#record.shared.nodeInfo(node);
    info.hasChangedClusterId ||= (info.clusterId ?? id) !== id;
    info.clusterId = id;
    if (text.includes('forcing restart')) this.#forcedStarts.set(node, null);
  }

  /** Parses the messages that don't start with a node id: `raft.node: …` and `newRaft …`. */
  #readUnprefixedMessage(message: string): void {
    const leaderChange = LEADER_CHANGE.exec(message);
    if (leaderChange !== null) {
      const [, node = '', elected, leader = elected, term] = leaderChange;
      this.#record.addEvent(node, 'leader', {
        term: Number(term),
        leader: leader === undefined ? null : this.#record.shared.intern(leader),
      });
      return;
    }
    const [, node, state = ''] = NEW_RAFT.exec(message) ?? [];
    if (node === undefined) return;
    const { term, commit, lastindex, lastterm } = parseNumbers(state);
    const voters = /^peers: \[([0-9a-f,]+)\]/.exec(state)?.[1]?.split(',');
    this.#markStart(node, term);
    const isForced = this.#forcedStarts.get(node) === null;
    if (isForced && term !== undefined && lastindex !== undefined) this.#forcedStarts.set(node, { term, last: lastindex });
    else this.#forcedStarts.delete(node);
    this.#record.addEvent(node, 'log', {
      ...(voters === undefined ? {} : { voters }),
      ...(term === undefined ? {} : { term }),
      // A forced member appends the removal of the others and counts it as committed, although no leader ever had those entries.
      ...(commit === undefined || isForced ? {} : { commit }),
      ...(lastindex === undefined ? {} : { log: endOfLog(lastindex, lastterm) }),
    });
  }

  /**
   * Marks the start of a process. A new process logs its configuration and role just before `newRaft`, so the first of those
   * events becomes the start.
   */
  #markStart(node: NodeId, term: Term | undefined): void {
    const { events, shared, time } = this.#record;
    const isJustBefore = (event: ImportedEvent): boolean =>
      shared.lanes[event.lane]?.node === node && (time ?? 0) - (event.time ?? 0) <= START_MS;
    const recent = events.slice(-START_EVENTS);
    const last = recent.findLastIndex(isJustBefore);
    const reported = recent.get(last)?.reported;
    const follows = reported?.role === 'follower' && reported.term === term ? recent.rows[last] : undefined;
    const before = follows === undefined ? last : recent.slice(0, last).findLastIndex(isJustBefore);
    const first = recent.get(before)?.kind === 'members' ? recent.rows[before] : follows;
    if (follows !== undefined) shared.events.setKind(follows, 'role');
    if (first === undefined) this.#record.addEvent(node, 'start');
    else shared.events.setKind(first, 'start');
  }

  #readNodeMessage(node: NodeId, state: EtcdNumbers, rest: string): void {
    const record = this.#record;
    const { term } = state;
    const log = state.logterm === undefined || state.index === undefined ? undefined : endOfLog(state.index, state.logterm);
    const reported = log === undefined ? (term === undefined ? {} : { term }) : { log };
    if (term !== undefined) this.#termOf.set(node, term);
    let found: RegExpExecArray | null;
    if ((found = BECAME.exec(rest)) !== null) {
      // Only a new process goes back to an initial term. This detects a start even if `newRaft` was filtered out.
      const isNew = found[1] === 'follower' && Number(found[2]) <= MAX_INITIAL_TERM && Number(found[2]) < (this.#termOf.get(node) ?? 0);
      this.#termOf.set(node, Number(found[2]));
      const became = { role: roles[found[1] ?? ''] ?? 'follower', term: Number(found[2]) };
      record.addEvent(node, isNew ? 'start' : 'role', this.#withForcedLog(node, became));
    } else if ((found = STARTING.exec(rest)) !== null) record.addEvent(node, 'timeout', { term: Number(found[1]) });
    else if ((found = SENT.exec(rest)) !== null) {
      const [, type = '', all = '', at] = found;
      const sends = all.split(',').map((to) => makeEndpoint(type, node, to, Number(at), state));
      record.addEvent(node, 'send', log === undefined ? { term: Number(at) } : { log, term: Number(at) }, { sends });
    } else if ((found = REPLY.exec(rest)) !== null) this.#readReply(node, found);
    else if ((found = TALLY.exec(rest)) !== null)
      record.addEvent(node, 'tally', { tally: { granted: Number(found[1]), refused: Number(found[2]) } });
    else if ((found = VOTE_DECISION.exec(rest)) !== null) this.#readVoteDecision(node, reported, found);
    else if ((found = HIGHER_TERM.exec(rest)) !== null) {
      const [, type = '', from = '', theirs] = found;
      const endpoint = makeEndpoint(type, from, node, Number(theirs), {});
      this.#pendingRequests.set(node, endpoint);
      record.addEvent(node, 'receive', reported, { receives: endpoint });
    } else this.#readOtherMessage(node, reported, rest);
  }

  /**
   * A member that was forced to be the only voter asks for no votes, so it wins the next term with the log that it loaded. Only the
   * length counts, since etcd has appended entries of its own under the old term.
   */
  #withForcedLog(node: NodeId, became: LoggedNodeState): LoggedNodeState {
    const forced = this.#forcedStarts.get(node);
    if (became.role !== 'leader' || forced === undefined) return became;
    this.#forcedStarts.delete(node);
    return forced !== null && became.term === forced.term + 1
      ? { ...became, voters: [node], log: endOfLog(forced.last, undefined) }
      : became;
  }

  #readReply(node: NodeId, [, type = '', refused, from = '', at]: RegExpExecArray): void {
    const term = Number(at);
    const granted = refused === undefined;
    const isVote = messageTypes.get(type) === 'RequestVoteReply' || type === 'vote';
    // A candidate logs its own vote as a received reply.
    if (from === node) this.#record.addEvent(node, 'vote', isVote && granted ? { term, vote: node } : { term });
    else
      this.#record.addEvent(
        node,
        'receive',
        { term },
        { receives: makeEndpoint(isVote ? 'MsgVoteResp' : type, from, node, term, {}, granted) },
      );
  }

  #readVoteDecision(
    node: NodeId,
    reported: LoggedNodeState,
    [, how, type = 'vote', from = '', logterm, index, at = '']: RegExpExecArray,
  ): void {
    // Some versions of etcd 2 log this term in hexadecimal.
    const isHex = /[a-f]/.test(at) || (type === 'vote' && this.#termOf.get(node)?.toString(16) === at);
    const term = parseInt(at, isHex ? 16 : 10);
    const candidate = { logterm: Number(logterm), index: Number(index) };
    // A node that ignores a request logs its own term, so the request's term is unknown.
    const request = makeEndpoint(type, from, node, how === 'ignored' ? null : term, candidate);
    const isVote = request.type === 'RequestVote';
    const granted = how === 'cast' || how === 'voted';
    // The previous line may already have reported this arrival.
    const pending = this.#pendingRequests.get(node);
    const isKnown = isVote && pending?.type === request.type && pending.from === from && pending.term === request.term;
    const sends = how === 'ignored' ? [] : [makeEndpoint(isVote ? 'MsgVoteResp' : 'MsgPreVoteResp', node, from, term, {}, granted)];
    this.#pendingRequests.delete(node);
    const candidateLog = endOfLog(candidate.index, candidate.logterm);
    const decided = Object.assign(isVote && granted ? { term, vote: this.#record.shared.intern(from), candidateLog } : { term }, reported);
    this.#record.addEvent(node, granted ? 'vote' : 'refusal', decided, isKnown ? { sends } : { sends, receives: request });
  }

  #readOtherMessage(node: NodeId, reported: LoggedNodeState, rest: string): void {
    const record = this.#record;
    let found: RegExpExecArray | null;
    if ((found = VOTERS.exec(rest)) !== null) {
      record.addEvent(node, 'members', this.#configuration(found[1] ?? ''));
    } else if (rest.startsWith('has the voters ')) record.addEvent(node, 'members', { voters: [...new Set(rest.match(/\d+/g))] });
    else if ((found = LEADERLESS.exec(rest)) !== null) record.addEvent(node, 'note', { term: Number(found[1]), leader: null });
    else if ((found = SENT_SNAPSHOT.exec(rest)) !== null) {
      record.addEvent(node, 'snapshot', reported, { sends: [makeEndpoint('MsgSnap', node, found[1] ?? '', null, {})] });
    } else if ((found = TRANSFER.exec(rest)) !== null) {
      const endpoint = makeEndpoint('MsgTimeoutNow', node, found[1] ?? '', this.#termOf.get(node) ?? null, {});
      record.addEvent(node, 'transfer', reported, rest.startsWith('sen') ? { sends: [endpoint] } : {});
    } else if ((found = RECEIVED_TIMEOUT_NOW.exec(rest)) !== null) {
      record.addEvent(node, 'transfer', reported, {
        receives: makeEndpoint('MsgTimeoutNow', found[1] ?? '', node, this.#termOf.get(node) ?? null, {}),
      });
    } else if ((found = RESTORED_SNAPSHOT.exec(rest)) !== null) {
      record.addEvent(node, 'snapshot', { log: endOfLog(Number(found[1]), Number(found[2])) });
    } else if (rest.startsWith('stepped down to follower')) record.addEvent(node, 'role', { ...reported, role: 'follower' });
    else if (/snapshot/.test(rest)) record.addEvent(node, 'snapshot');
    // The term and index in front of this message belong to the requested entry, not to the end of the log.
    else if (/^rejected MsgApp/i.test(rest)) record.addEvent(node, 'refusal');
    else if (/^ignored a |^received Msg|^decreased progress/.test(rest)) record.addEvent(node, 'refusal', reported);
    // The first word of an unrelated line can look like a short hexadecimal node id.
    else if (node.length > 8 || this.#termOf.has(node)) record.addEvent(node, 'note');
  }

  /** Parses the voters of a configuration, whose ids are logged in decimal. A joint configuration gives both the old and the new voters. */
  #configuration(text: string): LoggedNodeState {
    const known = this.#configurations.get(text) ?? {
      voters: Array.from(new Set(text.match(/\d{1,20}/g)), (id) => BigInt(id).toString(16)),
    };
    this.#configurations.set(text, known);
    return known;
  }
}

const roles: Readonly<Record<string, Role>> = {
  follower: 'follower',
  'pre-candidate': 'preCandidate',
  candidate: 'candidate',
  leader: 'leader',
};

interface EtcdNumbers {
  readonly term?: number;
  readonly logterm?: number;
  readonly index?: number;
  readonly commit?: number;
  readonly lastindex?: number;
  readonly lastterm?: number;
}

const NUMBER = /\b(term|logterm|index|commit|lastindex|lastterm):? (\d+)(?=,|$)/g;

/** Parses the numbers in a text such as `term: 2, commit: 8` or `term 3`. */
function parseNumbers(text: string | undefined): EtcdNumbers {
  if (text === undefined) return {};
  const numbers: Record<string, number> = {};
  for (let found = NUMBER.exec(text); found !== null; found = NUMBER.exec(text)) numbers[found[1] ?? ''] = Number(found[2]);
  return numbers;
}

function endOfLog(last: LogIndex, term: Term | undefined): ReportedRaftLogTerms {
  return last === 0 ? { last: 0, from: 1, terms: [] } : { last, from: last, terms: [term === undefined || term === 0 ? null : term] };
}

/**
 * Builds a message endpoint. A candidate sends each node one RequestVote per term, so the term and the two nodes identify it. A
 * PreVote is repeated within a term, and its receiver logs its own term, so only the candidate's last log entry can help to
 * distinguish PreVotes.
 */
function makeEndpoint(
  name: string,
  from: NodeId,
  to: NodeId,
  term: Term | null,
  log: EtcdNumbers,
  granted: boolean | null = null,
): LoggedSendOrReceive {
  const type = messageTypes.get(name) ?? 'other';
  if (type === 'PreVote' || type === 'PreVoteReply')
    return { type, from, to, term: null, granted, key: `${type} ${from} ${to} ${log.logterm} ${log.index} ${granted}`, isAmbiguous: true };
  // A reply that is logged only because of its higher term may have no matching line in the sender's log.
  return { type, from, to, term, granted, isSendLogged: term !== null && (type === 'RequestVote' || granted !== null) };
}
