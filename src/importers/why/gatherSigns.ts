// Builds each cluster's `EvidenceIndex` from two sources: the trace's Raft events, and the other relevant lines that each file's
// `EvidenceCollector` kept. It also gives each member a single name, whether lines refer to it by id, address or host.

import type { ForeignEvent, ForeignTrace } from '../foreignTrace.ts';
import { Chronicle, type MemberSign, type WrittenLines } from './chronicle.ts';
import type { LoggedProgram, ReportedMember } from './leaderReport.ts';
import type { LineSign, SignKind } from './signs.ts';
import type { Witness, WriterLog } from './witness.ts';

/** An imported trace before its leader changes have been explained. */
export type ReadTrace = Omit<ForeignTrace, 'why'>;

/** The evidence from one file: its collector and its Raft events, including those that duplicate events of another file. */
export interface WitnessedFile {
  readonly witness: Witness;
  readonly events: readonly ForeignEvent[];
}

interface ClusterSigns {
  readonly roster: Roster;
  /** The evidence so far. Each `peer` is still named as in its line. */
  readonly signs: { -readonly [K in keyof MemberSign]: MemberSign[K] }[];
  readonly written: Map<string, WrittenLines[]>;
  /** The members that lines merely mention. */
  readonly mentioned: Set<string>;
  /** The members whose logs have routine lines, and so don't look filtered. */
  readonly unfiltered: Set<string>;
  program: LoggedProgram;
}

/** The cluster member that wrote some lines. */
interface SignAuthor {
  readonly cluster: ClusterSigns;
  readonly name: string;
}

/** If a process hosts more Raft groups than this, only its starts, signals and crashes are copied to each group. */
const GROUPS_MAX = 16;
const OF_PROCESS: ReadonlySet<SignKind> = new Set(['start', 'signal', 'crash']);

/** Returns one `EvidenceIndex` for each cluster of the trace, in the order of the clusters. */
export function gatherSigns(trace: ReadTrace, records: readonly WitnessedFile[]): Chronicle[] {
  const { files, lanes, events } = trace;
  const addresses = new Map(records.flatMap(({ witness }) => [...witness.addresses]));
  const clusters = Array.from({ length: Math.max(1, trace.clusters.length) }, (): ClusterSigns => ({
    roster: new Roster(addresses),
    signs: [],
    written: new Map(),
    mentioned: new Set(),
    unfiltered: new Set(),
    program: 'other',
  }));
  const eventsOf = eventsByLog(
    records,
    records.map((record) => record.events),
  );
  const countedOf = eventsByLog(records, [events]);
  const called = new Map<number, string>();
  for (const [log, own] of eventsOf) {
    const [name, lane] = [nameOf(log, trace), own[0]?.lane ?? -1];
    // A name like `etcd-2.log` identifies a member, but `etcd.log` doesn't.
    if (/^\D.{0,30}$/.test(name) && /\d/.test(name) && own.every((event) => event.lane === lane)) called.set(lane, name);
  }
  const authors = lanes.map(({ cluster: at, node, label }, lane): SignAuthor => {
    const cluster = clusters[at] as ClusterSigns;
    return { cluster, name: cluster.roster.writer(node, label, called.get(lane)) };
  });
  const isTimed = new Set(files.flatMap(({ clock }) => clock ?? [])).size <= 1 && events.every(({ time }) => time !== null);
  for (const [log, own] of eventsOf) {
    const ofLog = [...new Set(own.map(({ lane }) => lane))].flatMap((lane) => authors[lane] ?? []);
    const all = ofLog.length > 0 ? ofLog : authorWithoutEvents(log, trace, clusters);
    if (isTimed) takeLog(log, countedOf.get(log) ?? [], all, authors, trace);
  }
  const witnessed = new Set(isTimed ? Array.from(eventsOf.keys(), ({ file }) => file) : []);
  events.forEach((event, i) => {
    const author = authors[event.lane];
    if (witnessed.has(event.file) || author === undefined) return;
    author.cluster.unfiltered.add(author.name);
    const [at, resolution] = isTimed ? [event.time ?? 0, files[event.file]?.resolution ?? 0] : [i, 0];
    for (const sign of signsOfEvent(event, trace)) keep(author, sign, event.file, event.line, at, resolution > 1 ? resolution : 0);
  });
  const isHashicorp = files.some(({ format }) => format === 'hashicorp');
  const listed = listedVoters(trace);
  const isUtc = [...eventsOf.keys()].some(({ hasZone }) => hasZone);
  return clusters.map(({ roster, signs, mentioned, ...parts }, i) => {
    for (const id of mentioned) roster.peer(id);
    const named = eachOnce(withMembers(signs, roster).sort((a, b) => a.at - b.at));
    return new Chronicle({ ...parts, isHashicorp, isTimed, isUtc, listedVoters: listed[i] ?? 0, members: roster.members, signs: named });
  });
}

/**
 * Returns, for each cluster, the number of voters in its last logged configuration. Without a configuration, a candidate that
 * asks the same peer twice in a row shows that there are two, because a candidate asks every voter.
 */
function listedVoters({ events, lanes, messages }: ReadTrace): number[] {
  const counts: number[] = [];
  const lastAsked = new Map<number, string>();
  for (const { lane, says, sends } of events) {
    const cluster = lanes[lane]?.cluster ?? 0;
    if (says.voters !== undefined) counts[cluster] = says.voters.length;
    for (const sent of sends) {
      const { type, to = '' } = messages[sent] ?? {};
      if (type !== 'RequestVote' && type !== 'PreVote') continue;
      if (lastAsked.get(lane) === to) counts[cluster] ??= 2;
      lastAsked.set(lane, to);
    }
  }
  return counts;
}

function eventsByLog(records: readonly WitnessedFile[], lists: readonly (readonly ForeignEvent[])[]): Map<WriterLog, ForeignEvent[]> {
  const byLog = new Map<WriterLog, ForeignEvent[]>();
  const listAt = new Map<number, (line: number) => ForeignEvent[] | undefined>();
  for (const { logs } of records.map(({ witness }) => witness)) {
    const byLine = new Map<number, ForeignEvent[]>();
    for (const log of logs.values()) {
      const list: ForeignEvent[] = [];
      byLog.set(log, list);
      if (logs.size > 1) for (const line of log.lines) byLine.set(line, list);
      listAt.set(log.file, logs.size > 1 ? (line) => byLine.get(line) : () => list);
    }
  }
  for (const events of lists) for (const event of events) listAt.get(event.file)?.(event.line)?.push(event);
  return byLog;
}

function nameOf({ writer, file }: WriterLog, { files }: ReadTrace): string {
  return writer ?? (files[file]?.name ?? '').replace(/^.*[\\/]/, '').replace(/\.(?:log|txt|json|out)\b.*$/, '');
}

/** Finds the author of a log that has no Raft events. A log at level warn has none, but can still have plenty of evidence. */
function authorWithoutEvents(log: WriterLog, trace: ReadTrace, clusters: readonly ClusterSigns[]): SignAuthor[] {
  const name = nameOf(log, trace);
  const id = log.self ?? name;
  const cluster = clusters.length === 1 ? clusters[0] : clusters.find(({ roster }) => roster.known(id) !== undefined);
  return cluster === undefined || log.signs.every((sign) => sign === undefined)
    ? []
    : [{ cluster, name: cluster.roster.writer(id, name, name) }];
}

/**
 * Adds the evidence from one writer's log to its clusters.
 * @param all the members that wrote this log
 * @param authors the member of each lane
 */
function takeLog(
  log: WriterLog,
  events: readonly ForeignEvent[],
  all: readonly SignAuthor[],
  authors: readonly SignAuthor[],
  trace: ReadTrace,
): void {
  const { file, lines, times, slacks } = log;
  narrowSeconds(log);
  // If several members' logs were pasted one after another, each line belongs to the member that the last Raft line named.
  const isMixed = new Set(all.map(({ cluster }) => cluster)).size < all.length;
  const written = writtenLines(log);
  for (const { cluster, name } of all) {
    if (!isMixed && log.self !== undefined) cluster.roster.calledItself(name, log.self);
    if (log.filters.length === 0) cluster.unfiltered.add(name);
    cluster.program = log.program ?? cluster.program;
    if (!isMixed) cluster.written.set(name, [...(cluster.written.get(name) ?? []), written]);
  }
  const step = (lines[0] ?? 0) <= (lines.at(-1) ?? 0) ? 1 : -1;
  const ordered = events.toSorted((a, b) => step * (a.line - b.line));
  let next = 0;
  lines.forEach((line, i) => {
    const from = next;
    while (next < ordered.length && step * ((ordered[next]?.line ?? 0) - line) <= 0) next += 1;
    const sign = log.signs[i];
    if (sign === undefined && from === next) return;
    const at = timeAt(log, i, sign?.kind === 'start') ?? ordered[from]?.time ?? times[i] ?? NaN;
    const author = authors[ordered[Math.max(0, next - 1)]?.lane ?? -1];
    if (Number.isNaN(at)) return;
    if (sign !== undefined) {
      const isOwn = author !== undefined && (from < next || isMixed);
      const owners = isOwn ? [author] : all.length <= GROUPS_MAX || OF_PROCESS.has(sign.kind) ? all : [];
      for (const owner of owners) keep(owner, sign, file, line, at, slacks[i] || 0);
    }
    for (let place = from; place < next; place += 1) {
      const event = ordered[place] as ForeignEvent;
      for (const each of signsOfEvent(event, trace)) keep(authors[event.lane] as SignAuthor, each, file, line, at, slacks[i] || 0);
    }
  });
}

function keep(
  { cluster, name }: SignAuthor,
  { kind, peer, term, ms, error, detail }: LineSign,
  file: number,
  line: number,
  at: number,
  slack: number,
): void {
  if (kind === 'naming') cluster.mentioned.add(peer ?? name);
  else cluster.signs.push({ kind, peer, term, ms, error, detail, file, line, at, latest: at + slack, by: name });
}

/**
 * Returns the time of line `i`. Without a timestamp, a startup banner takes the time of the lines below it, and anything else,
 * such as a panic, takes that of the lines above.
 */
function timeAt({ times, slacks }: WriterLog, i: number, isBanner: boolean): number | undefined {
  if (!isBanner && !Number.isNaN(times[i])) return times[i];
  for (let below = i; below < i + 60; below += 1) if (!Number.isNaN(slacks[below])) return times[below];
  return undefined;
}

/**
 * Narrows whole-second timestamps using the precise ones around them. etcd 3.4 logs Raft's lines in whole seconds, but other
 * lines more precisely.
 */
function narrowSeconds({ times, slacks }: WriterLog): void {
  for (let i = 1; i < times.length; i += 1) {
    if (slacks[i] === 0) continue;
    const time = times[i] ?? 0;
    const slack = slacks[i] ?? 0;
    const before = times[i - 1] ?? 0;
    if (before > time && before < time + slack) [times[i], slacks[i]] = [before, time + slack - before];
  }
  for (let i = times.length - 2; i >= 0; i -= 1) {
    const left = (times[i + 1] ?? 0) + (slacks[i + 1] ?? 0) - (times[i] ?? 0);
    if (left >= 0 && left < (slacks[i] ?? 0)) slacks[i] = left;
  }
}

function writtenLines(log: WriterLog): WrittenLines {
  const { file, lines, times, slacks } = log;
  if (times.every((time, i) => time >= (times[i - 1] ?? time) && !Number.isNaN(slacks[i]))) return log;
  const order: number[] = [];
  for (let i = 0; i < lines.length; i += 1) if (!Number.isNaN(slacks[i])) order.push(i);
  order.sort((a, b) => (times[a] ?? 0) - (times[b] ?? 0));
  const sorted = (list: readonly number[]): number[] => order.map((i) => list[i] ?? 0);
  return { file, lines: sorted(lines), times: sorted(times), slacks: sorted(slacks) };
}

/** Creates evidence with the same object shape as that from an `EvidenceCollector`. */
function eventSign(kind: SignKind, peer?: string, term?: number): LineSign {
  return { kind, peer, term, ms: undefined, error: undefined, detail: undefined };
}

function signsOfEvent({ kind, says, sends, receives }: ForeignEvent, { messages }: ReadTrace): LineSign[] {
  const signs: LineSign[] = [];
  const term = says.term ?? undefined;
  if (kind === 'start') signs.push({ ...eventSign('start'), detail: says.log?.last === 0 || term === 0 ? 'empty' : undefined });
  else if (says.role === 'leader') signs.push(eventSign('won', undefined, term));
  else if (says.role === 'follower' || kind === 'stop') signs.push(eventSign('follower', undefined, term));
  else if (says.role === 'candidate') signs.push(eventSign('stands', undefined, term));
  else if (says.role === 'preCandidate') signs.push({ ...eventSign('stands'), detail: 'preVote' });
  if (kind === 'timeout') signs.push(eventSign('timerFired'));
  if (typeof says.leader === 'string') signs.push(eventSign('follows', says.leader, term));
  if (typeof says.vote === 'string') signs.push(eventSign('votes', says.vote, term));
  const letter = sends[0] ?? receives;
  const message = letter === null ? undefined : messages[letter];
  if (message?.granted === false && message.type.endsWith('VoteReply')) signs.push(eventSign('refuses', message.from));
  if (message !== undefined && receives !== null) signs.push(eventSign('heard', messages[receives]?.from, term));
  else if (message !== undefined) signs.push(eventSign('naming', message.to));
  for (const peer of says.voters ?? []) signs.push(eventSign('naming', peer));
  return signs;
}

/** Removes evidence that is duplicated because the same lines appear in two files. */
function eachOnce(signs: readonly MemberSign[]): MemberSign[] {
  const firstOf = new Map<string, MemberSign>();
  return signs.filter((sign) => {
    const first = firstOf.get(sign.by);
    if (first?.at === sign.at) return first.file === sign.file || sign.term !== undefined || sign.latest > sign.at;
    firstOf.set(sign.by, sign);
    return true;
  });
}

/** Resolves each `peer` to a member's name. Gossip and TLS lines can also name clients, so they don't add members. */
function withMembers(signs: ClusterSigns['signs'], roster: Roster): MemberSign[] {
  const isHearsay = ({ kind, detail }: LineSign): boolean => kind === 'announced' || detail === 'anyPeer';
  for (const sign of signs) if (sign.peer !== undefined && !isHearsay(sign)) sign.peer = roster.peer(sign.peer);
  for (const sign of signs) {
    if (sign.peer === undefined || !isHearsay(sign)) continue;
    sign.peer = roster.known(sign.peer) ?? (sign.kind === 'announced' ? sign.peer : undefined);
  }
  return signs.filter(({ kind, peer, error }) => kind !== 'link' || peer !== undefined || error === 'certificate');
}

/** A member in the `Roster`, with all the ids, addresses and hosts by which lines refer to it. */
interface ListedMember extends ReportedMember {
  readonly ids: string[];
  hasLog: boolean;
}

const IS_ID = /^[0-9a-f-]{12,}$|:\d+$/;
const hostOf = (address: string): string => address.replace(/:\d+$/, '');

/** Gives each member of a cluster one name, whether a line refers to it by id, address or host. */
class Roster {
  readonly members: ListedMember[] = [];
  readonly #byId = new Map<string, ListedMember>();
  readonly #taken = new Set<string>();
  readonly #addresses: ReadonlyMap<string, string>;

  /** @param addresses the address of each id or name; some are hosts without a port */
  constructor(addresses: ReadonlyMap<string, string>) {
    this.#addresses = addresses;
  }

  /**
   * Registers a member whose own log is present, and returns its name.
   * @param called the name of its writer or its file
   */
  writer(id: string, label: string, called: string | undefined): string {
    const member = this.#byId.get(id) ?? this.#add(id, label, IS_ID.test(label) ? (called ?? this.#nameOf(id)) : label);
    member.hasLog = true;
    return member.name;
  }

  /** Records that the member `name` uses `id` for itself. */
  calledItself(name: string, id: string): void {
    const member = this.#byId.get(name);
    const address = this.#addresses.get(id) ?? '';
    if (member !== undefined) for (const each of address.includes(':') ? [id, address] : [id]) this.#call(member, each);
  }

  /** Returns the name of the member that a Raft line refers to as `id`, adding the member if it is new. */
  peer(id: string): string {
    const known = this.#byId.get(id);
    if (known !== undefined) return known.name;
    // Several members may share a host, so only an address with a port identifies one.
    const address = this.#addresses.get(id) ?? '';
    const main = address.includes(':') ? address : id;
    const member = this.#at(main) ?? this.#add(main, main, this.#nameOf(main));
    this.#call(member, id);
    return member.name;
  }

  /** Returns the name of the known member that `id` refers to. Returns undefined if it fits no member, or several. */
  known(id: string): string | undefined {
    const member = this.#byId.get(id) ?? this.#at(this.#addresses.get(id) ?? id);
    if (member !== undefined) this.#call(member, id);
    return member?.name;
  }

  #at(address: string): ListedMember | undefined {
    const known = this.#byId.get(address) ?? this.#byId.get(/^[a-z][\w-]*(?=[.:])/i.exec(address)?.[0] ?? '');
    if (known !== undefined || !/[.:]/.test(address)) return known;
    const isThere = (id: string): boolean => [id, this.#addresses.get(id) ?? ''].some((own) => own === address || hostOf(own) === address);
    const there = this.members.filter(({ ids }) => ids.some(isThere));
    return there.length === 1 ? there[0] : undefined;
  }

  /** Chooses a display name: a name that an operator gave the member, else its address, else the start of its id. */
  #nameOf(id: string): string {
    if (!id.includes(':')) return IS_ID.test(id) ? `${id.slice(0, 4)}…` : id;
    const names = [...this.#addresses].filter(([name, address]) => !IS_ID.test(name) && (address === id || address === hostOf(id)));
    const stems = [...new Set(names.map(([name]) => name.split('.')[0]))];
    return (stems.length === 1 ? stems[0] : undefined) ?? /^[a-z][\w-]*(?=\.)/i.exec(id)?.[0] ?? id;
  }

  #add(id: string, label: string, wished: string): ListedMember {
    const member = { name: this.#taken.has(wished) ? id : wished, label, ids: [], hasLog: false };
    this.members.push(member);
    this.#taken.add(member.name);
    for (const each of [id, label, member.name]) this.#call(member, each);
    return member;
  }

  #call(member: ListedMember, id: string): void {
    if (this.#byId.has(id)) return;
    this.#byId.set(id, member);
    member.ids.push(id);
  }
}
