// Parses the log output of hashicorp/raft, as Consul, Nomad, Vault, rqlite and others print it, in text or JSON.
//
// A line often can't be interpreted on its own. A node logs its address only when its role changes, and votes name servers by id
// rather than by address. Also, `entering candidate state` may start either an election or only a pre-vote, which only later
// lines reveal. So the reader stores the lines first, and turns them into events after all files have been read.

import { hashicorpProfiles } from '../systems/hashicorp.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { ImportedEventKind } from '../importedTrace.ts';
import type { CrossFileImportState, LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import { type HashicorpLogLine, HashicorpLineStore } from './hashicorpLines.ts';
import {
  extractMessage,
  type HashicorpLogMessage,
  HASHICORP_SIGNATURE,
  hashicorpLineTimestamp,
  hasLibraryWording,
  valueOfKey,
} from './hashicorpMessages.ts';
import { type HashicorpLoggerLines, NodeResolver, ownAddress, serversIn } from './hashicorpNodes.ts';

export const hashicorpFormat: DetectableFormat = {
  id: 'hashicorp',
  signature: HASHICORP_SIGNATURE,
  reader: (record) => new HashicorpReader(record),
  stampOf: hashicorpLineTimestamp,
  startupPattern: /Loaded configuration from|Starting (?:Consul|Nomad) agent|Vault server configuration|proxy environment/,
  isServerLog: true,
  profiles: hashicorpProfiles,
};

/** The state that the readers of all files in one import share. */
interface SharedSources {
  readonly origins: HashicorpLoggerLines[];
  readonly records: ParsedEventCollector[];
  /** The terms for which some server won a pre-vote. */
  readonly preVoteTerms: Set<Term>;
  libraryOrigins?: ReadonlySet<HashicorpLoggerLines>;
  names?: NodeResolver;
}
const sourcesByImport = new WeakMap<CrossFileImportState, SharedSources>();

const ENTERING = /entering (follower|candidate|leader) state/i;
/** With default settings, another election can start after this time. A later win may then belong to a term whose line is missing. */
const ELECTION_MS = 5000;

class HashicorpReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  readonly #all: SharedSources;
  readonly #origins = new Map<string, HashicorpLoggerLines>();
  #last: HashicorpLoggerLines | undefined;
  /** By node: the election in which it is a candidate. */
  readonly #candidacies = new Map<NodeId, { readonly term: Term; readonly time: number; readonly isPreVote: boolean }>();

  constructor(record: ParsedEventCollector) {
    this.#record = record;
    this.#all = sourcesByImport.get(record.shared) ?? { origins: [], records: [], preVoteTerms: new Set() };
    this.#all.records.push(record);
    sourcesByImport.set(record.shared, this.#all);
  }

  line(text: string): void {
    const record = this.#record;
    const found = extractMessage(text);
    if (found === null) return;
    if (found === 'half') return record.warnMalformed();
    record.setTime(record.stamp);
    const { logger, message, keys } = found;
    if (message.startsWith('pre-vote successful')) this.#all.preVoteTerms.add(termIn(found) ?? -1);
    const origin = this.#originOf(record.writer, logger);
    origin.lines.add({ message, keys, address: ENTERING.test(message) ? ownAddress(text, logger) : undefined }, record.line, record.time);
  }

  #originOf(writer: string, logger: string): HashicorpLoggerLines {
    if (this.#last?.writer === writer && this.#last.logger === logger) return this.#last;
    const key = `${writer} ${logger}`;
    this.#last = this.#origins.get(key) ?? { path: this.#record.path, writer, logger, lines: new HashicorpLineStore() };
    if (this.#last.lines.texts.length === 0) this.#all.origins.push(this.#last);
    this.#origins.set(key, this.#last);
    return this.#last;
  }

  get #names(): NodeResolver {
    return (this.#all.names ??= new NodeResolver([...this.#libraryOrigins], this.#all.records));
  }

  get #libraryOrigins(): ReadonlySet<HashicorpLoggerLines> {
    return (this.#all.libraryOrigins ??= new Set(withoutProgramLoggers(this.#all.origins)));
  }

  end(): void {
    const record = this.#record;
    for (const origin of this.#origins.values()) {
      if (!this.#libraryOrigins.has(origin)) continue;
      record.writer = origin.writer;
      const only = this.#names.nodeOf(origin);
      const all = origin.lines.take();
      if (this.#isUnattributable(origin, all)) {
        record.collector.logs.delete(null);
        for (const { line } of all) {
          record.line = line;
          record.markLineParsed();
          record.warnMissing('writerUnknown');
        }
        continue;
      }
      const log = record.collector.logs.get(origin.writer || null);
      // A second logger may be another server's.
      if (log !== undefined) log.hasRolesOfOneServer = log.hasRolesOfOneServer === undefined && hasAddressesOfOneServer(all);
      for (const [node, lines] of only === null ? byNearestAddress(all, origin.path) : [[only, all] as const]) {
        const preVoteLines = preVoteRounds(lines, this.#all.preVoteTerms);
        const wins = unconfirmedWins(lines);
        record.shared.nodeInfo(node).product ??= productOf(origin.logger, node);
        if (this.#names.isOnlyFile(origin)) record.shared.nodeInfo(node).isOnlyFile = true;
        for (const line of lines) {
          record.line = line.line;
          record.time = line.time;
          if (line === lines[0] && this.#names.identityOf(origin)?.isInferred === true) record.warnMissing('writerInferred');
          const role = wins.has(line) ? 'leader' : ENTERING.exec(line.message)?.[1]?.toLowerCase();
          if (only === null && line.address === undefined) {
            record.addEvent(node, kindOf(line.message));
            record.warnMissing('writerUnknown');
          } else if (role === undefined) this.#recordLine(node, line);
          else this.#recordRoleChange(node, role, line, preVoteLines.has(line));
        }
      }
    }
  }

  /** Returns whether several servers wrote JSON lines to one stream. No such line says which of them did. */
  #isUnattributable({ writer }: HashicorpLoggerLines, lines: readonly HashicorpLogLine[]): boolean {
    const servers = writer === '' ? (this.#record.collector.logs.get(null)?.namesAtStart.size ?? 0) : 0;
    return servers > 1 && lines.every(({ address }) => address === undefined);
  }

  /**
   * Records a role change. A candidate logs its new term. A leader logs none, but has the term of its candidacy. A follower may
   * be in any later term.
   */
  #recordRoleChange(self: NodeId, role: string, line: HashicorpLogLine, isPreVote: boolean): void {
    const candidacy = this.#candidacies.get(self);
    const [term = null, time] = [termIn(line), line.time ?? 0];
    this.#candidacies.delete(self);
    if (role === 'candidate') {
      if (term !== null) this.#candidacies.set(self, { term, time, isPreVote });
      this.#record.addEvent(self, 'role', isPreVote ? { role: 'preCandidate', term: null } : { role, term });
    } else if (role === 'leader') {
      const won = candidacy !== undefined && Math.abs(time - candidacy.time) <= ELECTION_MS ? candidacy.term : null;
      this.#record.addEvent(self, 'role', { role, term: term ?? won });
    } else {
      const leader = valueOfKey(line, 'leader-id') ?? valueOfKey(line, 'leader-address') ?? valueOfKey(line, 'leader');
      this.#record.addEvent(self, 'role', {
        role: 'follower',
        term,
        leader: leader === undefined ? null : this.#names.nodeOfServerId(leader),
      });
    }
  }

  #recordLine(self: NodeId, line: HashicorpLogLine): void {
    const { message } = line;
    const kind = kindOf(message);
    if (kind === 'start' || kind === 'timeout') this.#candidacies.delete(self);
    if (kind === 'start' || kind === 'members') {
      const voters = serversIn(line).flatMap(({ id, votes }) => (votes ? this.#names.nodeOfServerId(id) : []));
      const isEmpty = kind === 'start' && (valueOfKey(line, 'index') === '0' || message.includes('(index=0)'));
      this.#record.addEvent(self, kind, {
        ...(voters.length > 0 ? { voters } : {}),
        ...(isEmpty ? { log: { last: 0, from: 1, terms: [] } } : {}),
      });
    } else if (kind === 'vote' || kind === 'send' || kind === 'tally' || message === 'pre-vote denied')
      this.#recordElectionLine(self, kind, line);
    else {
      // The term in any other line may belong to a request or a snapshot.
      const term = /newer term(?: discovered|, falling back)|^duplicate requestvote for same term/i.test(message)
        ? termIn(line)
        : undefined;
      this.#record.addEvent(self, kind, term === undefined ? undefined : { term });
    }
  }

  #recordElectionLine(self: NodeId, kind: ImportedEventKind, line: HashicorpLogLine): void {
    const { message } = line;
    const candidacy = this.#candidacies.get(self);
    const hasBegun = message.startsWith('pre-vote successful');
    const isPreVote = !hasBegun && message.includes('pre-vot');
    const term = termIn(line);
    // A pre-vote line has the term that the node would use for its election, not its current term.
    const isOwn = term !== undefined && !isPreVote;
    if (isOwn) this.#candidacies.set(self, { term, time: line.time ?? 0, isPreVote });
    const reported = !isOwn ? {} : hasBegun || candidacy?.isPreVote === true ? { term, role: 'candidate' as const } : { term };
    const id = valueOfKey(line, 'from') ?? /granted from (\S+?)\.? /.exec(message)?.[1];
    const peer = id === undefined ? self : this.#names.nodeOfServerId(id);
    if (peer === self) {
      const votes = kind === 'vote' && isOwn && (id !== undefined || message.endsWith('self'));
      this.#record.addEvent(
        self,
        hasBegun && isOwn ? 'role' : kind === 'vote' && isPreVote ? 'note' : kind,
        votes ? { ...reported, vote: self } : reported,
      );
    } else if (kind === 'send') {
      this.#record.addEvent(self, kind, reported, {
        sends: [{ type: isPreVote ? 'PreVote' : 'RequestVote', from: self, to: peer, term: term ?? null }],
      });
    } else {
      const type = isPreVote ? 'PreVoteReply' : 'RequestVoteReply';
      this.#record.addEvent(self, 'receive', reported, {
        receives: { type, from: peer, to: self, term: term ?? null, granted: kind === 'vote' },
      });
    }
  }
}

/** Patterns for the kinds of event. The first match wins. */
const eventKinds: readonly (readonly [RegExp, ImportedEventKind])[] = [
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

function kindOf(message: string): ImportedEventKind {
  return eventKinds.find(([pattern]) => pattern.test(message))?.[1] ?? 'note';
}

function termIn(line: HashicorpLogMessage): Term | undefined {
  const text = valueOfKey(line, 'term') ?? /in term (\d+)/.exec(line.message)?.[1];
  return text === undefined || !/^\d{1,15}$/.test(text) ? undefined : Number(text);
}

/**
 * Returns the `entering candidate state` lines that start only a pre-vote. A pre-vote is recognised from lines that mention it,
 * or from the node proposing the same term again. One that gets too few answers has no line of its own, so a lost round also counts
 * if another server needed a pre-vote for that term.
 */
function preVoteRounds(lines: readonly HashicorpLogLine[], preVoteTerms: ReadonlySet<Term>): ReadonlySet<HashicorpLogLine> {
  const preVoteLines = new Set<HashicorpLogLine>();
  let round: HashicorpLogLine | undefined;
  let usesPreVote = false;
  let lastRole: HashicorpLogLine | undefined;
  for (const line of lines) {
    if (line.message === 'entering follower state' && round !== undefined && round === lastRole && preVoteTerms.has(termIn(round) ?? 0))
      preVoteLines.add(round);
    if (line.message.startsWith('entering ')) lastRole = line;
    if (/^(?:asking for )?pre-vot/.test(line.message)) {
      usesPreVote = true;
      if (round !== undefined) preVoteLines.add(round);
    } else if (line.message === 'entering candidate state') {
      if (round !== undefined && (round.time ?? 0) < (line.time ?? 0) && termIn(round) === termIn(line)) {
        usesPreVote = true;
        preVoteLines.add(round);
      }
      if (usesPreVote) preVoteLines.add(line);
      round = line;
    } else if (line.message === 'initial configuration') [round, usesPreVote] = [undefined, false];
  }
  return preVoteLines;
}

/** Returns the `election won` lines that aren't followed by `entering leader state`, because the log was truncated or filtered. */
function unconfirmedWins(lines: readonly HashicorpLogLine[]): ReadonlySet<HashicorpLogLine> {
  const isWin = ({ message }: HashicorpLogLine): boolean => /^election won/i.test(message);
  const roles = lines.filter((line) => isWin(line) || ENTERING.test(line.message));
  // A log store may swap two lines that have the same timestamp.
  const confirms = (line: HashicorpLogLine | undefined): boolean => /entering leader/i.test(line?.message ?? '');
  return new Set(
    roles.filter((line, i) => isWin(line) && !confirms(roles[i + 1]) && !(roles[i - 1]?.time === line.time && confirms(roles[i - 1]))),
  );
}

/**
 * Divides the lines of several nodes that have no writer prefix. A line without an address is assigned to the node of a
 * neighbouring line, but only for display: the checks ignore it.
 */
function byNearestAddress(lines: readonly HashicorpLogLine[], path: string): ReadonlyMap<NodeId, readonly HashicorpLogLine[]> {
  const nodes = new Map<NodeId, HashicorpLogLine[]>();
  let above = lines.find(({ address }) => address !== undefined)?.address;
  lines.forEach((line, i) => {
    above = line.address ?? above;
    const leadsToRole = /reached|^election won|^initial conf|stepping down/i.test(line.message);
    const node = (leadsToRole ? lines[i + 1]?.address : undefined) ?? above ?? path;
    if (nodes.get(node)?.push(line) === undefined) nodes.set(node, [line]);
  });
  return nodes;
}

/** Returns whether the lines have an address that changes only at a restart, when the stored configuration still has the old one. */
function hasAddressesOfOneServer(lines: readonly HashicorpLogLine[]): boolean {
  let current: string | undefined;
  for (const [i, { address }] of lines.entries()) {
    if (address === undefined || address === current) continue;
    const above = lines[i - 1];
    const stored = above !== undefined && kindOf(above.message) === 'start' ? serversIn(above).map((server) => server.address) : [];
    if (current !== undefined && (!stored.includes(current) || stored.includes(address))) return false;
    current = address;
  }
  return current !== undefined;
}

/** Each product's name for the library's logger, and its default port. */
const products = [
  ['Consul', /(?:server|consul)\.raft$/, ':8300'],
  ['Nomad', /nomad\.raft$/, ':4647'],
  ['Vault', /(?:storage|ha)\.raft$/, ':8201'],
] as const;

/**
 * A program can have a logger of its own whose name ends in `raft`, such as Vault's `core.raft`. Beside the library's logger, an unknown one
 * counts only if it has one of the library's messages.
 */
function withoutProgramLoggers(origins: readonly HashicorpLoggerLines[]): readonly HashicorpLoggerLines[] {
  const isOfLibrary = ({ logger, lines }: HashicorpLoggerLines): boolean =>
    logger === 'raft' || products.some(([, pattern]) => pattern.test(logger)) || lines.texts.some(hasLibraryWording);
  const loggers = new Set(origins.filter(isOfLibrary).map(({ logger }) => logger));
  return loggers.size === 0 ? origins : origins.filter(({ logger }) => loggers.has(logger));
}

/** Guesses the product from the name of the logger, or else from the product's default port. */
function productOf(logger: string, address: string): string | undefined {
  const known = (products.find(([, pattern]) => pattern.test(logger)) ?? products.find(([, , port]) => address.endsWith(port)))?.[0];
  // A logger name with a digit identifies a node, as in tests, and not a product.
  return known ?? (/^\D+\.raft$/.test(logger) ? logger : undefined);
}
