// Parses the log output of hashicorp/raft, as Consul, Nomad and Vault print it, in text or JSON.
//
// A line often can't be interpreted on its own. A node logs its address only when its role changes, and votes name servers by id
// rather than by address. Also, `entering candidate state` may start either an election or only a pre-vote, which only later
// lines reveal. So the reader stores the lines first, and turns them into events after all files have been read.

import type { NodeId, Term } from '../../raft/types.ts';
import type { ForeignEventKind } from '../foreignTrace.ts';
import { type JsonFields, nameOf, parseFields } from '../jsonFields.ts';
import type { Gathered, LineReader, LogFormat, Recorder } from '../recorder.ts';
import { type LogMs, type Stamp, stampAt } from '../stamps.ts';

/** The text that hashicorp/raft logged in one line, split into the message and its key-value pairs. */
export interface HashicorpMessage {
  readonly message: string;
  /** The line's text or JSON object, in which `valueOfKey` looks up values. */
  readonly keys: string | JsonFields;
}

/** A stored line of hashicorp/raft, with its position and its source. */
export interface HashicorpLine extends HashicorpMessage {
  readonly line: number;
  readonly time: LogMs | null;
  readonly origin: LineOrigin;
  /** The logging node's own address, if the line has one that can identify it. */
  readonly address: string | undefined;
}

/** The lines that one logger wrote under one writer name in one file. */
export interface LineOrigin {
  /** The file's path without its rotation number. */
  readonly path: string;
  readonly writer: string;
  readonly logger: string;
  readonly lines: HashicorpLine[];
}

/** Matches a prefix such as `[INFO] raft/raft.go:152: agent.server.raft: `. */
const TEXT_SIGN = /\[(?:TRACE|DEBUG|INFO|WARN|ERROR|ERR)\] +(?:\S{1,200}\.go:\d+: )?((?:[\w-]+\.){0,8}raft): /;
const JSON_SIGN = /"@module": ?"(?:[\w-]+\.){0,8}raft"/;
/** Only this many characters of a line are examined. The rest would be a list or an error text that adds nothing. */
const LOOKED_AT = 4000;

/** Returns the Raft library's message in a log line, `half` if the line is malformed, or null if another part of the program wrote it. */
function messageIn(text: string): (HashicorpMessage & { readonly logger: string }) | 'half' | null {
  if (text.startsWith('{')) {
    if (!JSON_SIGN.test(text)) return null;
    const fields = parseFields(text);
    const message = nameOf(fields?.['@message'])?.slice(0, LOOKED_AT);
    if (fields === null || message === undefined) return 'half';
    return { logger: nameOf(fields['@module']) ?? '', message, keys: fields };
  }
  const found = TEXT_SIGN.exec(text);
  if (found === null) return null;
  // The form is `message: key=value key="quoted"`. Older versions log no keys.
  const all = text.slice(found.index + found[0].length, found.index + LOOKED_AT);
  const keys = all.search(/: [\w-]+=/);
  return { logger: found[1] ?? '', message: keys < 0 ? all : all.slice(0, keys), keys: all };
}

function valueIn({ keys: text }: HashicorpMessage, key: string): string | undefined {
  if (typeof text !== 'string') return nameOf(text[key]);
  const at = text.indexOf(` ${key}=`);
  const [, quoted, plain] = (at < 0 ? null : /^(?:"([^"]+)"|([^\s"]+))/.exec(text.slice(at + key.length + 2))) ?? [];
  return quoted ?? plain;
}

/** Matches wildcard addresses, which any node may listen on. */
const ANY_ADDRESS = /^(?:\[::\]|0\.0\.0\.0|):\d+$/;
const LOOPBACK = /^(?:127\.0\.0\.1|localhost|\[::1\]):/;

function ownAddress(text: string): string | undefined {
  const address = /Node at (\S{1,300}) \[/.exec(text)?.[1];
  return address === undefined || ANY_ADDRESS.test(address) ? undefined : address;
}

const NAMES_SERVERS = /^(?:initial|updating|asking|entering f|pipelining|(?:pre-)?voting)/i;

/**
 * Works out which node wrote which lines, using the lines of all files. Nodes are named by their addresses, so it also maps the
 * server ids in votes to addresses.
 */
class HashicorpNames {
  /** The name of each source. Sources that belong to the same process share a name. */
  readonly #names = new Map<LineOrigin, string>();
  readonly #addresses = new Map<string, Set<string>>();
  readonly #nodeOfId = new Map<string, NodeId>();

  constructor(origins: readonly LineOrigin[]) {
    this.#name(origins);
    const users = new Map<string, Set<string>>();
    const idsAt = new Map<string, Set<string>>();
    const ownIds = new Map<LineOrigin, string>();
    for (const [origin, name] of this.#names) {
      for (const line of origin.lines) {
        if (line.address !== undefined) addTo(users, line.address, name);
        if (!NAMES_SERVERS.test(line.message)) continue;
        for (const { id, address } of serversIn(line)) addTo(idsAt, address, id);
        const id = line.message.endsWith('voting for self') ? valueIn(line, 'id') : undefined;
        if (id !== undefined) ownIds.set(origin, id);
      }
    }
    const namesNobody = (address: string): boolean =>
      ANY_ADDRESS.test(address) || (LOOPBACK.test(address) && (users.get(address)?.size ?? 0) > 1);
    for (const [address, names] of users) if (!namesNobody(address)) for (const name of names) addTo(this.#addresses, name, address);
    for (const [address, [id = '', other]] of idsAt) if (other === undefined && !namesNobody(address)) this.#nodeOfId.set(id, address);
    for (const [origin, id] of ownIds) {
      const name = this.#names.get(origin) ?? '';
      const [said, other] = this.#addresses.get(name) ?? [];
      const node = said ?? this.#nodeOfId.get(id);
      if (other !== undefined) continue;
      if (node !== undefined) addTo(this.#addresses, name, node);
      this.#nodeOfId.set(id, node ?? name);
    }
  }

  /** Returns the node that wrote a source's lines, or null if several nodes did. */
  nodeOf(origin: LineOrigin): NodeId | null {
    const name = this.#names.get(origin) ?? '';
    const [address = name, other] = this.#addresses.get(name) ?? [];
    return other === undefined ? address : null;
  }

  /** Returns whether only the name of its file identifies a source. */
  isOnlyFile(origin: LineOrigin): boolean {
    return origin.writer === '' && !this.#addresses.has(this.#names.get(origin) ?? '');
  }

  /** Returns the node that has this server id, or the id itself if that is unknown. */
  server(id: string): NodeId {
    return this.#nodeOfId.get(id) ?? id;
  }

  /**
   * Gives each source the shortest name that is unique. Two sources that become leader at exactly the same time are copies of one
   * log, and share a name.
   */
  #name(origins: readonly LineOrigin[]): void {
    const ways = ({ path, writer, logger }: LineOrigin): string[] => {
      const short = writer || path.replace(/^.*[\\/]/, '');
      return [short, `${path} ${writer}`.trim(), `${short} ${logger}`, `${path} ${writer} ${logger}`];
    };
    const bearers = new Map<string, Set<string>>();
    for (const all of origins.map(ways)) for (const name of all) addTo(bearers, name, all.join());
    const first = new Map<string, LineOrigin>();
    for (const origin of origins) {
      const marks = origin.lines
        .filter(({ message, time }) => time !== null && /entering leader/i.test(message))
        .map(({ time, address }) => `${time} ${address} ${origin.logger}`);
      const original = marks.map((mark) => first.get(mark)).find((other) => other !== undefined && other.path !== origin.path);
      const own = ways(origin).find((name) => bearers.get(name)?.size === 1) ?? origin.path;
      this.#names.set(origin, this.#names.get(original ?? origin) ?? own);
      for (const mark of marks) first.set(mark, origin);
    }
  }
}

/** Returns the servers that a line names with both id and address. */
function serversIn(line: HashicorpMessage): { readonly id: string; readonly address: string; readonly votes: boolean }[] {
  const { message } = line;
  if (/^(?:initial|updating) configuration/i.test(message)) {
    const servers = (valueIn(line, 'servers') ?? message).matchAll(/\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}/g);
    return Array.from(servers, ([, suffrage, id = '', address = '']) => ({ id, address, votes: suffrage === 'Voter' }));
  }
  const keys = message.startsWith('asking for')
    ? ['from', 'address']
    : message.startsWith('entering f')
      ? ['leader-id', 'leader-address']
      : [];
  const [id, address] = message.startsWith('pipelining')
    ? (/^\{\w+ (\S+) (\S+)\}$/.exec(valueIn(line, 'peer') ?? '')?.slice(1) ?? [])
    : keys.map((key) => valueIn(line, key));
  return id === undefined || address === undefined ? [] : [{ id, address, votes: true }];
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  sets.set(key, (sets.get(key) ?? new Set<string>()).add(value));
}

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

/** The state that the readers of all files in one import share. */
interface AllOrigins {
  readonly origins: LineOrigin[];
  names?: HashicorpNames;
}
const originsOf = new WeakMap<Gathered, AllOrigins>();

const ENTERING = /entering (follower|candidate|leader) state/i;
/** With default settings, another election can start after this time. A later win may then belong to a term whose line is missing. */
const ELECTION_MS = 5000;

class HashicorpReader implements LineReader {
  readonly #record: Recorder;
  readonly #all: AllOrigins;
  readonly #origins = new Map<string, LineOrigin>();
  #last: LineOrigin | undefined;
  /** By node: the election in which it is a candidate. */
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
        const wins = unconfirmedWins(lines);
        record.gathered.about(node).product ??= productOf(origin.logger, node);
        if (this.#names.isOnlyFile(origin)) record.gathered.about(node).isOnlyFile = true;
        for (const line of lines) {
          record.line = line.line;
          record.time = line.time;
          const role = wins.has(line) ? 'leader' : ENTERING.exec(line.message)?.[1]?.toLowerCase();
          if (only === null && line.address === undefined) {
            record.tell(node, kindOf(line.message));
            record.lacks('writerUnknown');
          } else if (role === undefined) this.#tell(node, line);
          else this.#becomes(node, role, line, asking.has(line));
        }
      }
    }
  }

  /**
   * Records a role change. A candidate logs its new term. A leader logs none, but has the term of its candidacy. A follower may
   * be in any later term.
   */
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
      // The term in any other line may belong to a request or a snapshot.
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
    // A pre-vote line has the term that the node would use for its election, not its current term.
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

/** Patterns for the kinds of event. The first match wins. */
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

/**
 * Returns the `entering candidate state` lines that start only a pre-vote. A pre-vote is recognised from lines that mention it,
 * or from the node proposing the same term again.
 */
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

/** Returns the `election won` lines that aren't followed by `entering leader state`, because the log was truncated or filtered. */
function unconfirmedWins(lines: readonly HashicorpLine[]): ReadonlySet<HashicorpLine> {
  const isWin = ({ message }: HashicorpLine): boolean => /^election won/i.test(message);
  const roles = lines.filter((line) => isWin(line) || ENTERING.test(line.message));
  // A log store may swap two lines that have the same timestamp.
  const confirms = (line: HashicorpLine | undefined): boolean => /entering leader/i.test(line?.message ?? '');
  return new Set(
    roles.filter((line, i) => isWin(line) && !confirms(roles[i + 1]) && !(roles[i - 1]?.time === line.time && confirms(roles[i - 1]))),
  );
}

/**
 * Divides the lines of several nodes that have no writer prefix. A line without an address is assigned to the node of a
 * neighbouring line, but only for display: the checks ignore it.
 */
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

/** Guesses the product from the name of the logger, or else from the product's default port. */
function productOf(logger: string, address: string): string | undefined {
  const products = [
    ['Consul', /(?:server|consul)\.raft$/, ':8300'],
    ['Nomad', /nomad\.raft$/, ':4647'],
    ['Vault', /(?:storage|ha)\.raft$/, ':8201'],
  ] as const;
  const known = (products.find(([, sign]) => sign.test(logger)) ?? products.find(([, , port]) => address.endsWith(port)))?.[0];
  // A logger name with a digit identifies a node, as in tests, and not a product.
  return known ?? (/^\D+\.raft$/.test(logger) ? logger : undefined);
}
