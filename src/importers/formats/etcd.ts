/**
 * Parses the log output of etcd's Raft library, as etcd, TiKV, CockroachDB and raftexample print it. The library doesn't log
 * heartbeats, AppendEntries or commits, so only the last entry of a node's Raft log is known, and only at elections and starts.
 */
import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { ForeignEventDraft, Letter, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { parseFields } from '../jsonFields.ts';
import type { ForeignMessageType, LogSaid, ReportedState } from '../foreignTrace.ts';
import { messageIn, stampOf } from './etcdMessages.ts';

export const etcd: LogFormat = {
  id: 'etcd',
  sign: new RegExp(
    [
      /\braft\d{4}\/\d\d\/\d\d [\d:]{8} [A-Z]+:|^\d{4}\/\d\d\/\d\d [\d:]{8} (?:raft|etcdserver|rafthttp): /,
      /[A-Z] \| (?:raft|etcdserver|rafthttp|etcdmain|embed|wal)\b[\w/]*:/,
      /(?:"caller": ?"|\s)(?:etcdserver|rafthttp|embed|etcdmain|wal)\/\w+\.go|"caller": ?"raft\/\w+\.go|"logger": ?"raft"/,
      /\[(?:raft|raw_node)\.(?:go|rs):\d+\]|\braft_id"?[:=]/,
      /(?<![^\s"])[0-9a-f]{1,16} (?:(?:became [a-z-]+|is starting a new election|no leader) at term|switched to configuration|\[(?:log)?term: \d)/,
      /\b(?:newRaft|raft\.node:) [0-9a-f]{1,16} |^failed to send out heartbeat on time/,
    ]
      .map(({ source }) => source)
      .join('|'),
  ),
  reader: (record) => new EtcdReader(record),
  stampOf,
  isServerLog: true,
  boots: /etcd Version: |"Running: "|Deprecated '--logger|server has been already initialized|configuring peer listeners/,
};

const types: Readonly<Record<string, ForeignMessageType>> = {
  MsgVote: 'RequestVote',
  MsgRequestVote: 'RequestVote',
  vote: 'RequestVote',
  MsgVoteResp: 'RequestVoteReply',
  MsgRequestVoteResponse: 'RequestVoteReply',
  MsgPreVote: 'PreVote',
  MsgRequestPreVote: 'PreVote',
  MsgPreVoteResp: 'PreVoteReply',
  MsgRequestPreVoteResponse: 'PreVoteReply',
  MsgApp: 'AppendEntries',
  MsgAppend: 'AppendEntries',
  MsgHeartbeat: 'AppendEntries',
  MsgAppResp: 'AppendEntriesReply',
  MsgAppendResponse: 'AppendEntriesReply',
  MsgHeartbeatResp: 'AppendEntriesReply',
  MsgHeartbeatResponse: 'AppendEntriesReply',
  MsgSnap: 'InstallSnapshot',
  MsgSnapshot: 'InstallSnapshot',
  MsgTimeoutNow: 'TimeoutNow',
};

/** Matches the usual form of a message: `nodeId [key: 1, key: 2] rest`. */
const SHAPE = /^([0-9a-f]{1,20}) (?:\[([^\]]*)\] )?(.*)$/;
const NEW = /^newRaft ([0-9a-f]{1,20}) \[(.*)\]$/;
const BELIEF =
  /^raft\.node: ([0-9a-f]{1,16}) (?:elected leader ([0-9a-f]+)|lost leader [0-9a-f]+|changed leader from [0-9a-f]+ to ([0-9a-f]+)) at term (\d+)$/;

const BECAME = /^became (follower|pre-candidate|candidate|leader) at term (\d+)$/;
const STARTING = /^is starting a new election at term (\d+)$/;
const SENT = /^sent (\w+) request to ([0-9a-f,]+) at term (\d+)$/;
const ANSWER = /^received (\w+)( rejection)? from ([0-9a-f]+) at term (\d+)$/;
const TALLY = /^has received (\d+) (?:\w+ )?votes and (\d+) vote rejections$/;
const DECIDED = /^(cast|rejected|ignored|voted) (?:(\w+) )?(?:for|from) ([0-9a-f]+) \[(?:logterm: (\d+), index: (\d+))\] at term (\d+)/;
const LATER = /^received a (\w+) message with higher term from ([0-9a-f]+) \[term: (\d+)\]/;
const VOTERS = /^switched to configuration voters=(\([\d ]*\)(?:&&\([\d ]*\))?)/;
const LEADERLESS = /^no leader at term (\d+);/;
const SENT_SNAPSHOT = /^sent snapshot ?\[index: \d+, term: \d+\] to ([0-9a-f]+)/;
const IN_CLUSTER = /starting member ([0-9a-f]+) in cluster ([0-9a-f]+)/;
const HANDS_OVER = /^(?:starts to transfer leadership|sen(?:ds|t) MsgTimeoutNow) to ([0-9a-f]+)/;
const TOLD_TO_STAND = /^received MsgTimeoutNow from ([0-9a-f]+) /;
const MENDED = /^restored snapshot \[index: (\d+), term: (\d+)\]/;

/** The lines of one process start lie within this time and this number of events, even if other nodes' lines are interleaved. */
const START_MS = 2000;
const START_EVENTS = 50;

class EtcdReader implements LineReader {
  readonly #record: Recorder;
  /** By node: the request that it is handling. Several lines can report the same arrival. */
  readonly #deciding = new Map<NodeId, Letter>();
  /** By writer: the node that logs under that name. Null if several nodes do. */
  readonly #nodeOf = new Map<string, NodeId | null>();
  readonly #termOf = new Map<NodeId, Term>();
  readonly #configurations = new Map<string, ReportedState>();

  constructor(record: Recorder) {
    this.#record = record;
  }

  line(text: string): void {
    const record = this.#record;
    const found = messageIn(text);
    if (found === null && text.startsWith('{') && text.includes(' at term ') && parseFields(text) === null) return record.half();
    if (found === null) return this.#namesCluster(text);
    const { message, group } = found;
    const shape = SHAPE.exec(message);
    // This is the only message that doesn't name its node.
    const isConflict = message.startsWith('found conflict at index');
    const before = this.#nodeOf.get(record.writer);
    const named = shape?.[1] ?? (isConflict ? before : /^(?:newRaft|raft\.node:) (\w+)/.exec(message)?.[1]);
    if (typeof named !== 'string' || named === 'added') return this.#namesCluster(text);
    const node = record.gathered.shared(named);
    if (before !== node) {
      this.#nodeOf.set(record.writer, before === undefined ? node : null);
      record.gathered.about(node).product = 'etcd';
    }
    record.at(record.stamp, node);
    if (group !== null) record.group(group);
    if (isConflict) record.tell(node, 'log');
    else if (shape === null) this.#whole(message);
    else this.#about(node, numbersOf(shape[2]), shape[3] ?? '');
  }

  #namesCluster(text: string): void {
    if (!(text.endsWith('}') ? /"cluster-id"/ : /starting member /).test(text)) return;
    const [, node = /"local-member-id": ?"(\w+)"/.exec(text)?.[1], id = /"cluster-id": ?"(\w+)"/.exec(text)?.[1]] =
      IN_CLUSTER.exec(text) ?? [];
    if (node !== undefined && id !== undefined && id !== '0') this.#record.gathered.about(node).clusterId = id;
  }

  /** Parses the messages that don't start with a node id: `raft.node: …` and `newRaft …`. */
  #whole(message: string): void {
    const belief = BELIEF.exec(message);
    if (belief !== null) {
      const [, node = '', elected, leader = elected, term] = belief;
      this.#record.tell(node, 'leader', { term: Number(term), leader: leader === undefined ? null : this.#record.gathered.shared(leader) });
      return;
    }
    const [, node, state = ''] = NEW.exec(message) ?? [];
    if (node === undefined) return;
    const { term, commit, lastindex, lastterm } = numbersOf(state);
    const voters = /^peers: \[([0-9a-f,]+)\]/.exec(state)?.[1]?.split(',');
    this.#beginsAt(node, term);
    this.#record.tell(node, 'log', {
      ...(voters === undefined ? {} : { voters }),
      ...(term === undefined ? {} : { term }),
      ...(commit === undefined ? {} : { commit }),
      ...(lastindex === undefined ? {} : { log: endOfLog(lastindex, lastterm) }),
    });
  }

  /**
   * Marks the start of a process. A new process logs its configuration and role just before `newRaft`, so the first of those
   * events becomes the start.
   */
  #beginsAt(node: NodeId, term: Term | undefined): void {
    const { events, gathered, time } = this.#record;
    const isJustBefore = (event: ForeignEventDraft): boolean =>
      gathered.lanes[event.lane]?.node === node && (time ?? 0) - (event.time ?? 0) <= START_MS;
    const own = events.slice(-START_EVENTS).filter(isJustBefore);
    const last = own.at(-1);
    const follows = last?.says.role === 'follower' && last.says.term === term ? own.pop() : undefined;
    const first = own.at(-1)?.kind === 'members' ? own.at(-1) : follows;
    if (follows !== undefined) follows.kind = 'role';
    if (first === undefined) this.#record.tell(node, 'start');
    else first.kind = 'start';
  }

  #about(node: NodeId, state: EtcdNumbers, rest: string): void {
    const record = this.#record;
    const { term } = state;
    const log = state.logterm === undefined || state.index === undefined ? undefined : endOfLog(state.index, state.logterm);
    const says = log === undefined ? (term === undefined ? {} : { term }) : { log };
    if (term !== undefined) this.#termOf.set(node, term);
    let found: RegExpExecArray | null;
    if ((found = BECAME.exec(rest)) !== null) {
      // Only a new process is in term 0. This detects a start even if `newRaft` was filtered out.
      const isNew = found[2] === '0' && (this.#termOf.get(node) ?? 0) > 0;
      this.#termOf.set(node, Number(found[2]));
      record.tell(node, isNew ? 'start' : 'role', { role: roles[found[1] ?? ''] ?? 'follower', term: Number(found[2]) });
    } else if ((found = STARTING.exec(rest)) !== null) record.tell(node, 'timeout', { term: Number(found[1]) });
    else if ((found = SENT.exec(rest)) !== null) {
      const [, type = '', all = '', at] = found;
      const sends = all.split(',').map((to) => letterOf(type, node, to, Number(at), state));
      record.tell(node, 'send', log === undefined ? { term: Number(at) } : { log, term: Number(at) }, { sends });
    } else if ((found = ANSWER.exec(rest)) !== null) this.#answered(node, found);
    else if ((found = TALLY.exec(rest)) !== null)
      record.tell(node, 'tally', { tally: { granted: Number(found[1]), refused: Number(found[2]) } });
    else if ((found = DECIDED.exec(rest)) !== null) this.#decided(node, says, found);
    else if ((found = LATER.exec(rest)) !== null) {
      const [, type = '', from = '', theirs] = found;
      const letter = letterOf(type, from, node, Number(theirs), {});
      this.#deciding.set(node, letter);
      record.tell(node, 'receive', says, { receives: letter });
    } else this.#other(node, says, rest);
  }

  #answered(node: NodeId, [, type = '', refused, from = '', at]: RegExpExecArray): void {
    const term = Number(at);
    const granted = refused === undefined;
    const isVote = types[type] === 'RequestVoteReply' || type === 'vote';
    // A candidate logs its own vote as a received reply.
    if (from === node) this.#record.tell(node, 'vote', isVote && granted ? { term, vote: node } : { term });
    else this.#record.tell(node, 'receive', { term }, { receives: letterOf(isVote ? 'MsgVoteResp' : type, from, node, term, {}, granted) });
  }

  #decided(node: NodeId, says: ReportedState, [, how, type = 'vote', from = '', logterm, index, at]: RegExpExecArray): void {
    const term = Number(at);
    const candidate = { logterm: Number(logterm), index: Number(index) };
    // A node that ignores a request logs its own term, so the request's term is unknown.
    const asked = letterOf(type, from, node, how === 'ignored' ? null : term, candidate);
    const isVote = asked.type === 'RequestVote';
    const granted = how === 'cast' || how === 'voted';
    // The previous line may already have reported this arrival.
    const came = this.#deciding.get(node);
    const isKnown = isVote && came?.type === asked.type && came.from === from && came.term === asked.term;
    const sends = how === 'ignored' ? [] : [letterOf(isVote ? 'MsgVoteResp' : 'MsgPreVoteResp', node, from, term, {}, granted)];
    this.#deciding.delete(node);
    const decided = Object.assign(isVote && granted ? { term, vote: this.#record.gathered.shared(from) } : { term }, says);
    this.#record.tell(node, granted ? 'vote' : 'refusal', decided, isKnown ? { sends } : { sends, receives: asked });
  }

  #other(node: NodeId, says: ReportedState, rest: string): void {
    const record = this.#record;
    let found: RegExpExecArray | null;
    if ((found = VOTERS.exec(rest)) !== null) {
      record.tell(node, 'members', this.#configuration(found[1] ?? ''));
    } else if (rest.startsWith('has the voters ')) record.tell(node, 'members', { voters: [...new Set(rest.match(/\d+/g))] });
    else if ((found = LEADERLESS.exec(rest)) !== null) record.tell(node, 'note', { term: Number(found[1]), leader: null });
    else if ((found = SENT_SNAPSHOT.exec(rest)) !== null) {
      record.tell(node, 'snapshot', says, { sends: [letterOf('MsgSnap', node, found[1] ?? '', null, {})] });
    } else if ((found = HANDS_OVER.exec(rest)) !== null) {
      const letter = letterOf('MsgTimeoutNow', node, found[1] ?? '', this.#termOf.get(node) ?? null, {});
      record.tell(node, 'transfer', says, rest.startsWith('sen') ? { sends: [letter] } : {});
    } else if ((found = TOLD_TO_STAND.exec(rest)) !== null) {
      record.tell(node, 'transfer', says, {
        receives: letterOf('MsgTimeoutNow', found[1] ?? '', node, this.#termOf.get(node) ?? null, {}),
      });
    } else if ((found = MENDED.exec(rest)) !== null) {
      record.tell(node, 'snapshot', { log: endOfLog(Number(found[1]), Number(found[2])) });
    } else if (rest.startsWith('stepped down to follower')) record.tell(node, 'role', { ...says, role: 'follower' });
    else if (/snapshot/.test(rest)) record.tell(node, 'snapshot');
    // The term and index in front of this message belong to the requested entry, not to the end of the log.
    else if (/^rejected MsgApp/i.test(rest)) record.tell(node, 'refusal');
    else if (/^ignored a |^received Msg|^decreased progress/.test(rest)) record.tell(node, 'refusal', says);
    // The first word of an unrelated line can look like a short hexadecimal node id.
    else if (node.length > 8 || this.#termOf.has(node)) record.tell(node, 'note');
  }

  /** Parses the voters of a configuration, whose ids are logged in decimal. A joint configuration gives both the old and the new voters. */
  #configuration(text: string): ReportedState {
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
function numbersOf(text: string | undefined): EtcdNumbers {
  if (text === undefined) return {};
  const numbers: Record<string, number> = {};
  for (let found = NUMBER.exec(text); found !== null; found = NUMBER.exec(text)) numbers[found[1] ?? ''] = Number(found[2]);
  return numbers;
}

function endOfLog(last: LogIndex, term: Term | undefined): LogSaid {
  return last === 0 ? { last: 0, from: 1, terms: [] } : { last, from: last, terms: [term === undefined || term === 0 ? null : term] };
}

/**
 * Builds a message endpoint. A candidate sends each node one RequestVote per term, so the term and the two nodes identify it. A
 * PreVote is repeated within a term, and its receiver logs its own term, so only the candidate's last log entry can help to
 * distinguish PreVotes.
 */
function letterOf(name: string, from: NodeId, to: NodeId, term: Term | null, log: EtcdNumbers, granted: boolean | null = null): Letter {
  const type = types[name] ?? 'other';
  if (type === 'PreVote' || type === 'PreVoteReply')
    return { type, from, to, term: null, granted, key: `${type} ${from} ${to} ${log.logterm} ${log.index} ${granted}`, isVague: true };
  // A reply that is logged only because of its higher term may have no matching line in the sender's log.
  return { type, from, to, term, granted, hasSend: term !== null && (type === 'RequestVote' || granted !== null) };
}
