/**
 * Scans every line of a server log, not only Raft's, and keeps what may explain a lost leader: when each writer logged, the
 * evidence in its lines, the addresses of members, and whether the log looks filtered.
 */
import { nextCapacity, resized } from '../numberColumn.ts';
import type { Timestamp } from '../timestamps.ts';
import type { SystemProfile } from '../systems/systemProfile.ts';
import type { LeaderLossEvidence } from './evidence.ts';
import { MAX_EVIDENCE_LINE_LENGTH, parseLeaderLossEvidence } from './parseEvidence.ts';
import { RecentEvidence } from './recentEvidence.ts';

/**
 * The log lines of one writer (a host, pod or container) in one imported file, in reading order. `lines`, `times`, `slacks` (how
 * much later than its timestamp a line may have been logged) and `evidence` are parallel arrays.
 */
export interface LogLinesOfWriter {
  readonly file: number;
  /** The name in front of the lines. Null if they have none. */
  readonly writer: string | null;
  lines: Int32Array;
  /** A line without a timestamp gets the time of the previous line, or NaN if there is none. */
  times: Float64Array;
  /** How much later than its timestamp each line may have been logged, in ms: up to 1,000 for whole seconds. NaN if it has no timestamp. */
  slacks: Float64Array;
  readonly evidence: (LeaderLossEvidence | undefined)[];
  /** The id or name that the writer uses for itself. */
  self: string | undefined;
  /** The names under which Consul, Nomad or Vault started, without a datacenter. Several show that the lines aren't one server's. */
  readonly namesAtStart: Set<string>;
  profile: SystemProfile | undefined;
  /**
   * The common filters that every line so far would pass. If any is left at the end, the log may have been filtered, and the
   * absence of a line proves nothing.
   */
  filters: readonly LineFilter[];
  /** True if the timestamps name a time zone, so that the times are in UTC. */
  hasZone: boolean;
  /** True if the file goes on with the start of a server that has another id. */
  readonly isReplaced?: boolean;
  /** True if the addresses in hashicorp/raft's lines show that all changes of role are one server's. */
  hasRolesOfOneServer?: boolean;
  /** The peers that etcd's text logger called inactive. It gives no reason, so that isn't evidence about them. */
  inactivePeers?: Set<string> | undefined;
}

type LineFilter = (text: string, evidence: LeaderLossEvidence | null) => boolean;

/**
 * Matches lines about elections. The lookahead excludes etcd's routine startup line, which lists `"election-timeout"` among its
 * settings.
 */
const ABOUT_ELECTIONS = /lead|elect(?!ion-t|ion = )|vot|term\b|candidate|follower|quorum/i;

/** The filters that people commonly apply before pasting a log: `grep leader`, `grep -i elect`, `grep raft`, and a log level of warn. */
const FILTERS: readonly LineFilter[] = [
  (text, evidence) => ABOUT_ELECTIONS.test(text) || (evidence !== null && evidence.kind !== 'start' && evidence.kind !== 'electionTimeout'),
  (text) => /elect/i.test(text),
  (text) => /raft/i.test(text),
  (text) => /warn|err|fatal|panic| [WEC] \| |^[WEF]\d{4}/i.test(text),
];

/** Patterns that each capture a member's name or id together with its address. */
const ALIASES = [
  /\{(?:Voter|Nonvoter|Staging) (?<name>\S+) (?<address>[^\s}]+)\}/g,
  /\bID"?:"?(?<name>[^\s"]+)(?: |",")Address"?:"?(?<address>[^\s"}]+)/g,
  /(?:server-id|from)=(?<name>\S+) (?:server-addr|address)=(?<address>\S+)/g,
  /leader-addr(?:ess)?"?[=:]"?(?<address>[^\s"]+)"?[ ,]"?(?:last-)?leader-id"?[=:]"?(?<name>[^\s"]+)/g,
  /[ "](?<name>[\w.-]+) \(Addr: (?:tcp\/)?(?<address>[^)]+)\)/g,
  /adding server: name=(?<name>\S+) addr=(?<address>\S+)/g,
  /"addr":\{"IP":"(?<address>[\d.]+)","Port":(?<port>\d+)[^}]*\}.{0,200}?"name":"(?<name>[^"]+)/g,
  /EventMember\w+: (?<name>\S+) (?<address>[\d.]+)/g,
];
const HAS_ALIAS = /oter |Addr|addr|EventMember/;
const OWN_ID = /"local-member-id": ?"(\w+)"/;
/** Matches the few lines of etcd's text logger, other than Raft's, that name their writer. */
const OWN_ID_IN_TEXT = /etcdserver: (?:forcing restart of member |(?=\w+ (?:starts leadership transfer|failed to transfer)))([0-9a-f]+) /;
const ownIdInText = (text: string): string | undefined => OWN_ID_IN_TEXT.exec(text)?.[1];
const INACTIVE_PEER = /rafthttp: peer ([0-9a-f]{1,16}) became inactive/;
const VAULT_ID = /LocalID:\\?"([^\s"\\]+)/;
/** Matches the lines of a startup banner in which Consul, Vault and Nomad identify themselves. */
const SELF_IN_BANNER = /(?:Node ID: '|Cluster Address: https:\/\/|Advertise Addrs: [^;]*; RPC: )([^\s;"']+)/;
const PEER_HOST = /https?:\/\/([\w.-]+):\d/;
const DIALED_HOST = /dial tcp ([\d.]+):\d+: /;

/** The number of a writer's lines that are searched for a product's signature. */
const FIRST_LINES = 200;
/** A leader commits its own removal within this time. An older line about a removal may be about a peer. */
const OWN_REMOVAL_MS = 1000;

/** Collects the evidence about lost leaders from one server log file, separately for each host, pod or container that wrote to it. */
export class EvidenceCollector {
  readonly logs = new Map<string | null, LogLinesOfWriter>();
  /** Maps the ids and names of members to their addresses, which include a port if one is known. */
  readonly addresses = new Map<string, string>();
  /** The systems that may have written the file. */
  profiles: readonly SystemProfile[] = [];
  /** False if the file's reader calls `setEvidence` instead. */
  searchesPhrases = true;
  readonly #recent = new RecentEvidence((a, b) => a.writer === b.writer);
  readonly #file: number;
  readonly #startedWithoutData = new Set<LogLinesOfWriter>();
  readonly #intern: (name: string) => string;

  /** @param intern returns the single shared copy of a name */
  constructor(file: number, intern: (name: string) => string) {
    this.#intern = intern;
    this.#file = file;
  }

  /** Examines one line, whose wrapper has been removed. Each line must be passed exactly once, the oldest first. */
  line(text: string, line: number, writer: string | null, stamp: Timestamp | null): void {
    const evidence = this.searchesPhrases ? parseLeaderLossEvidence(text) : null;
    const log = this.logs.get(writer) ?? this.#addWriter(writer);
    const head = evidence === null ? '' : text.slice(0, MAX_EVIDENCE_LINE_LENGTH);
    const id = evidence === null ? undefined : OWN_ID.exec(head)?.[1];
    log.self ??= id;
    const inactive = INACTIVE_PEER.exec(text)?.[1];
    if (inactive !== undefined) (log.inactivePeers ??= new Set()).add(this.#intern(inactive));
    if (evidence !== null) this.#readNames(head, evidence, log);
    if (head.includes('emoved ourself')) this.#markOwnRemoval(log, stamp);
    const at = log.evidence.length;
    if (at === log.lines.length) resizeLog(log, nextCapacity(at));
    log.evidence.push(evidence === null || evidence.kind === 'naming' ? undefined : this.#normalize(evidence, id ?? ownIdInText(head)));
    if (at < FIRST_LINES && log.profile?.signature === undefined)
      log.profile = this.profiles.find(({ signature }) => signature?.test(text) ?? true);
    // Ignore lines without a timestamp, which are shell prompts, comments or grep's separators.
    if (stamp !== null && !log.filters.every((passes) => passes(text, evidence)))
      log.filters = log.filters.filter((passes) => passes(text, evidence));
    log.hasZone ||= stamp !== null && stamp.zone !== null;
    log.lines[at] = line;
    log.times[at] = stamp?.ms ?? log.times[at - 1] ?? NaN;
    log.slacks[at] = stamp === null ? NaN : stamp.resolution > 1 ? stamp.resolution : 0;
  }

  /** Releases the spare capacity of the logs. Call it after the last line, before `logs` is read. */
  endOfLines(): void {
    for (const log of this.logs.values()) resizeLog(log, log.evidence.length);
  }

  /** Sets the evidence of a writer's lines, by line number. */
  setEvidence(writer: string | null, byLine: ReadonlyMap<number, LeaderLossEvidence | undefined>): void {
    const log = this.logs.get(writer);
    log?.lines.forEach((line, i) => {
      const evidence = byLine.get(line);
      log.evidence[i] = evidence && this.#normalize(evidence, evidence.writer);
    });
  }

  get hasEvidence(): boolean {
    return [...this.logs.values()].some(({ evidence }) => evidence.some((evidence) => evidence !== undefined));
  }

  /** Copies the evidence into a uniform object shape, which is faster to access. Repeated lines share one copy. */
  #normalize({ kind, peer, term, ms, error, detail }: LeaderLossEvidence, id: string | undefined): LeaderLossEvidence {
    return this.#recent.share({
      kind,
      peer: peer === undefined ? peer : this.#intern(peer),
      term,
      ms,
      error,
      detail,
      writer: id === undefined ? id : this.#intern(id),
    });
  }

  /** A leader that removes itself first logs its server id, which no other line of its log links to it. */
  #markOwnRemoval({ evidence, times }: LogLinesOfWriter, stamp: Timestamp | null): void {
    const at = evidence.findLastIndex((item) => item?.kind === 'removed');
    const isJustBefore = stamp !== null && stamp.ms - (times[at] ?? -Infinity) <= OWN_REMOVAL_MS;
    if (isJustBefore) evidence[at] = this.#normalize({ kind: 'removed' }, undefined);
  }

  #addWriter(writer: string | null): LogLinesOfWriter {
    const log: LogLinesOfWriter = {
      file: this.#file,
      writer,
      lines: new Int32Array(),
      times: new Float64Array(),
      slacks: new Float64Array(),
      evidence: [],
      self: undefined,
      namesAtStart: new Set(),
      profile: undefined,
      filters: [
        ...FILTERS,
        ...this.profiles.flatMap(({ commonFilter }) => (commonFilter === undefined ? [] : (text: string) => commonFilter.test(text))),
      ],
      hasZone: false,
    };
    this.logs.set(writer, log);
    return log;
  }

  /**
   * Vault states its id. The first member that a Consul or Nomad server without data sees joining is the server itself. After a restart,
   * it can be a peer that was waiting for it.
   */
  #readOwnName(text: string, log: LogLinesOfWriter): void {
    const name = (VAULT_ID.exec(text) ?? (this.#startedWithoutData.has(log) ? /EventMemberJoin: (\S+)/.exec(text) : null))?.[1];
    log.self = SELF_IN_BANNER.exec(text)?.[1] ?? log.self ?? name;
    if (name === undefined) return;
    this.#startedWithoutData.delete(log);
    log.namesAtStart.add(name.replace(/\.[a-z].*/i, ''));
  }

  #readNames(text: string, { kind, peer }: LeaderLossEvidence, log: LogLinesOfWriter): void {
    if (text.includes('nitial configuration') && /index"?[=:]0\b/.test(text)) this.#startedWithoutData.add(log);
    if (kind === 'naming') this.#readOwnName(text, log);
    const host = kind === 'added' ? PEER_HOST.exec(text)?.[1] : undefined;
    if (host !== undefined && peer !== undefined) this.addresses.set(peer, host);
    // TLS errors name only a host, and etcd's failed dials reveal which member has that host.
    const dialed =
      kind === 'link' && /^[0-9a-f]+$/.test(peer ?? '') && !this.addresses.has(peer ?? '') ? DIALED_HOST.exec(text)?.[1] : undefined;
    if (dialed !== undefined && peer !== undefined) this.addresses.set(peer, dialed);
    if (!HAS_ALIAS.test(text) || (kind === 'link' && this.addresses.has(peer ?? ''))) return;
    for (const pattern of ALIASES) {
      for (let found = pattern.exec(text); found !== null; found = pattern.exec(text)) {
        const { name = '', address: logged = '', port } = found.groups ?? {};
        const address = port === undefined ? logged : `${logged}:${port}`;
        if (address.includes(':') || !this.addresses.has(name)) this.addresses.set(name, address);
      }
    }
  }
}

function resizeLog(log: LogLinesOfWriter, length: number): void {
  log.lines = resized(log.lines, length);
  log.times = resized(log.times, length);
  log.slacks = resized(log.slacks, length);
}
