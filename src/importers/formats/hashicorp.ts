/**
 * The log of hashicorp/raft, as Consul, Nomad and Vault print it. Who wrote a line, and whether a candidate only asks for
 * pre-votes, often stands further down or in another file. So lines are kept, and told once all files are read.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import type { LineReader, LogFormat } from '../format.ts';
import type { Gathered, Recorder } from '../recorder.ts';
import { type Stamp, stampAt } from '../stamps.ts';
import type { ForeignEventKind } from '../trace.ts';
import {
  type HashicorpLine,
  HashicorpNames,
  JSON_SIGN,
  type LineOrigin,
  messageIn,
  ownAddress,
  serversIn,
  TEXT_SIGN,
  valueIn,
} from './hashicorpLines.ts';

export const hashicorp: LogFormat = {
  id: 'hashicorp',
  sign: new RegExp(`${TEXT_SIGN.source}|${JSON_SIGN.source}`),
  reader: (record) => new HashicorpReader(record),
  stampOf,
  isServerLog: true,
};

function stampOf(line: string): Stamp | null {
  const key = line.startsWith('{') ? /"@timestamp": ?"/.exec(line) : null;
  return stampAt(line, key === null ? 0 : key.index + key[0].length);
}

/** What the readers of files that were brought together have in common. */
interface AllOrigins {
  readonly origins: LineOrigin[];
  names?: HashicorpNames;
}
const originsOf = new WeakMap<Gathered, AllOrigins>();

const ENTERING = /entering (follower|candidate|leader) state/i;
/** By default the next election can begin after this long, so the line of a later win's term may be missing. */
const ELECTION_MS = 5000;

class HashicorpReader implements LineReader {
  readonly #record: Recorder;
  readonly #all: AllOrigins;
  readonly #origins = new Map<string, LineOrigin>();
  #last: LineOrigin | undefined;
  /** The election that a node is in. */
  readonly #standing = new Map<NodeId, { readonly term: Term; readonly time: number; readonly isPreVote: boolean }>();

  constructor(record: Recorder) {
    this.#record = record;
    this.#all = originsOf.get(record.gathered) ?? { origins: [] };
    originsOf.set(record.gathered, this.#all);
  }

  line(text: string): void {
    const record = this.#record;
    const found = messageIn(text);
    if (found === null) return;
    if (found === 'half') return record.half();
    record.at(record.stamp);
    const { logger, message, keys } = found;
    const origin = this.#originOf(record.writer, logger);
    origin.lines.push({
      message,
      keys,
      origin,
      line: record.line,
      time: record.time,
      address: ENTERING.test(message) ? ownAddress(text) : undefined,
    });
  }

  #originOf(writer: string, logger: string): LineOrigin {
    if (this.#last?.writer === writer && this.#last.logger === logger) return this.#last;
    const key = `${writer} ${logger}`;
    this.#last = this.#origins.get(key) ?? { path: this.#record.path, writer, logger, lines: [] };
    if (this.#last.lines.length === 0) this.#all.origins.push(this.#last);
    this.#origins.set(key, this.#last);
    return this.#last;
  }

  get #names(): HashicorpNames {
    return (this.#all.names ??= new HashicorpNames(this.#all.origins));
  }

  end(): void {
    const record = this.#record;
    for (const origin of this.#origins.values()) {
      record.writer = origin.writer;
      const only = this.#names.nodeOf(origin);
      for (const [node, lines] of only === null ? byNearestAddress(origin.lines) : [[only, origin.lines] as const]) {
        const asking = preVoteRounds(lines);
        record.gathered.about(node).product ??= productOf(origin.logger, node);
        if (this.#names.isOnlyFile(origin)) record.gathered.about(node).isOnlyFile = true;
        for (const line of lines) {
          record.line = line.line;
          record.time = line.time;
          const role = ENTERING.exec(line.message)?.[1]?.toLowerCase();
          if (only === null && line.address === undefined) record.tell(node, kindOf(line.message));
          else if (role === undefined) this.#tell(node, line);
          else this.#becomes(node, role, line, asking.has(line));
        }
      }
    }
  }

  /** A candidate says the term that it wants, a leader has the same one without saying it; a follower may be in a later one. */
  #becomes(self: NodeId, role: string, line: HashicorpLine, isPreVote: boolean): void {
    const stood = this.#standing.get(self);
    const [term = null, time] = [termIn(line), line.time ?? 0];
    this.#standing.delete(self);
    if (role === 'candidate') {
      if (term !== null) this.#standing.set(self, { term, time, isPreVote });
      this.#record.tell(self, 'role', isPreVote ? { role: 'preCandidate', term: null } : { role, term });
    } else if (role === 'leader') {
      const won = stood !== undefined && Math.abs(time - stood.time) <= ELECTION_MS ? stood.term : null;
      this.#record.tell(self, 'role', { role, term: term ?? won });
    } else {
      const leader = valueIn(line, 'leader-id') ?? valueIn(line, 'leader-address') ?? valueIn(line, 'leader');
      this.#record.tell(self, 'role', { role: 'follower', term, leader: leader === undefined ? null : this.#names.server(leader) });
    }
  }

  #tell(self: NodeId, line: HashicorpLine): void {
    const { message } = line;
    const kind = kindOf(message);
    if (kind === 'start' || kind === 'timeout') this.#standing.delete(self);
    if (kind === 'start' || kind === 'members') {
      const voters = serversIn(line).flatMap(({ id, votes }) => (votes ? this.#names.server(id) : []));
      const isEmpty = kind === 'start' && (valueIn(line, 'index') === '0' || message.includes('(index=0)'));
      this.#record.tell(self, kind, {
        ...(voters.length > 0 ? { voters } : {}),
        ...(isEmpty ? { log: { last: 0, from: 1, terms: [] } } : {}),
      });
    } else if (kind === 'vote' || kind === 'send' || kind === 'tally' || message === 'pre-vote denied') this.#campaigns(self, kind, line);
    else {
      // The term in any other line may be a request's or a snapshot's.
      const term = /newer term(?: discovered|, falling back)|^duplicate requestvote for same term/i.test(message)
        ? termIn(line)
        : undefined;
      this.#record.tell(self, kind, term === undefined ? undefined : { term });
    }
  }

  #campaigns(self: NodeId, kind: ForeignEventKind, line: HashicorpLine): void {
    const { message } = line;
    const stood = this.#standing.get(self);
    const hasBegun = message.startsWith('pre-vote successful');
    const isPreVote = !hasBegun && message.includes('pre-vot');
    const term = termIn(line);
    // The term in a pre-vote's line is the one that the node would stand in.
    const isOwn = term !== undefined && !isPreVote;
    if (isOwn) this.#standing.set(self, { term, time: line.time ?? 0, isPreVote });
    const says = !isOwn ? {} : hasBegun || stood?.isPreVote === true ? { term, role: 'candidate' as const } : { term };
    const id = valueIn(line, 'from') ?? /granted from (\S+?)\.? /.exec(message)?.[1];
    const peer = id === undefined ? self : this.#names.server(id);
    if (peer === self) {
      const votes = kind === 'vote' && isOwn && (id !== undefined || message.endsWith('self'));
      this.#record.tell(
        self,
        hasBegun && isOwn ? 'role' : kind === 'vote' && isPreVote ? 'note' : kind,
        votes ? { ...says, vote: self } : says,
      );
    } else if (kind === 'send') {
      this.#record.tell(self, kind, says, {
        sends: [{ type: isPreVote ? 'PreVote' : 'RequestVote', from: self, to: peer, term: term ?? null }],
      });
    } else {
      const type = isPreVote ? 'PreVoteReply' : 'RequestVoteReply';
      this.#record.tell(self, 'receive', says, { receives: { type, from: peer, to: self, term: term ?? null, granted: kind === 'vote' } });
    }
  }
}

/** The first that fits. */
const kinds: readonly (readonly [RegExp, ForeignEventKind])[] = [
  [/^failed to (?:contact|heartbeat|append|make|pipeline)/i, 'note'],
  [/^initial configuration/i, 'start'],
  [/timeout (?:from \S* )?reached/i, 'timeout'],
  [/^(?:pre-)?vot(?:e granted|ing for self)/i, 'vote'],
  [/^asking for (?:pre-)?vote/i, 'send'],
  [/^election won|^pre-vote (?:successful|campaign failed)/i, 'tally'],
  [/^rejecting|^duplicate requestvote|^previous log term mis-?match|^failed to get previous log|^appendentries/i, 'refusal'],
  [/^clearing log suffix/i, 'log'],
  [/snapshot|^compacting logs/i, 'snapshot'],
  [/^updating configuration|^added peer|^removed peer/i, 'members'],
  [/leadership transfer/i, 'transfer'],
];

function kindOf(message: string): ForeignEventKind {
  return kinds.find(([sign]) => sign.test(message))?.[1] ?? 'note';
}

function termIn(line: HashicorpLine): Term | undefined {
  const text = valueIn(line, 'term') ?? /in term (\d+)/.exec(line.message)?.[1];
  return text === undefined || !/^\d{1,15}$/.test(text) ? undefined : Number(text);
}

/** The lines `entering candidate state` after which a node only asks for pre-votes: it says so, or it wants the same term again. */
function preVoteRounds(lines: readonly HashicorpLine[]): ReadonlySet<HashicorpLine> {
  const asking = new Set<HashicorpLine>();
  let round: HashicorpLine | undefined;
  let asksFirst = false;
  for (const line of lines) {
    if (/^(?:asking for )?pre-vot/.test(line.message)) {
      asksFirst = true;
      if (round !== undefined) asking.add(round);
    } else if (line.message === 'entering candidate state') {
      if (round !== undefined && (round.time ?? 0) < (line.time ?? 0) && termIn(round) === termIn(line)) {
        asksFirst = true;
        asking.add(round);
      }
      if (asksFirst) asking.add(line);
      round = line;
    } else if (line.message === 'initial configuration') [round, asksFirst] = [undefined, false];
  }
  return asking;
}

/** Lines of several nodes with nothing before them. One without an address is shown with its neighbour, and proves nothing. */
function byNearestAddress(lines: readonly HashicorpLine[]): ReadonlyMap<NodeId, readonly HashicorpLine[]> {
  const nodes = new Map<NodeId, HashicorpLine[]>();
  let above = lines.find(({ address }) => address !== undefined)?.address;
  lines.forEach((line, i) => {
    above = line.address ?? above;
    const leadsToRole = /reached|^election won|^initial conf|stepping down/i.test(line.message);
    const node = (leadsToRole ? lines[i + 1]?.address : undefined) ?? above ?? line.origin.path;
    if (nodes.get(node)?.push(line) === undefined) nodes.set(node, [line]);
  });
  return nodes;
}

/** By the name of the logger, else by the port that each has by default. */
function productOf(logger: string, address: string): string | undefined {
  const products = [
    ['Consul', /(?:server|consul)\.raft$/, ':8300'],
    ['Nomad', /nomad\.raft$/, ':4647'],
    ['Vault', /(?:storage|ha)\.raft$/, ':8201'],
  ] as const;
  const known = (products.find(([, sign]) => sign.test(logger)) ?? products.find(([, , port]) => address.endsWith(port)))?.[0];
  // A number in a logger's name counts nodes, as in tests.
  return known ?? (/^\D+\.raft$/.test(logger) ? logger : undefined);
}
