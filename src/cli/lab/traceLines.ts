/** Turns a recording into `@raft` lines (docs/operate/log-formats.md), with only the fields that its reading has confirmed. */
import { omitUndefined } from '../../importers/jsonFields.ts';
import type { Role } from '../../raft/types.ts';
import type { LogIndexing } from './logIndexing.ts';
import { isGrantedVote, type Rpc } from './messages.ts';
import type { Reading } from './reading.ts';
import { applyStateRecord, type RawState, type Recording, serverName, type ServerRecord, type StateRecord } from './recording.ts';

export interface TraceMessage {
  readonly type: string;
  readonly id: string;
  readonly to?: string;
  readonly from?: string;
  readonly term?: number;
  readonly ok?: boolean;
  /** For AppendEntries and its reply: the request's previous index and term, and its number of entries. */
  readonly prevIndex?: number;
  readonly prevTerm?: number;
  readonly entries?: number;
}

export interface LabTraceLine {
  readonly t: number;
  readonly n: string;
  readonly start?: true;
  readonly stop?: true;
  /** With `stop`: the call stacks of the assignments after the last save. The importer ignores it. */
  readonly unsaved?: readonly string[];
  readonly voters?: readonly string[];
  readonly cut?: readonly string[];
  readonly term?: number;
  readonly role?: Role;
  readonly vote?: string | null;
  readonly commit?: number;
  readonly logFrom?: number;
  readonly log?: readonly (number | null)[];
  readonly send?: TraceMessage;
  readonly recv?: TraceMessage;
  /** The index that the server sent on `applyCh`. The importer ignores `isSnapshot`. */
  readonly apply?: number;
  readonly isSnapshot?: true;
  readonly at?: Readonly<Record<string, string>>;
}

type LineFields = { -readonly [Name in keyof LabTraceLine]?: LabTraceLine[Name] };

/** One server's raw state, and what its lines have said so far. */
interface Server {
  readonly raw: RawState;
  role?: Role;
  vote?: string | null;
  commit?: number;
  indexing?: ReturnType<LogIndexing>;
}

export function toTraceLines(recording: Recording, rpcs: ReadonlyMap<number, Rpc>, reading: Reading): LabTraceLine[] {
  const writer = new LineWriter(recording, rpcs, reading);
  const lines: LabTraceLine[] = [];
  const cuts = new Map<number, string>();
  for (const record of recording.records) {
    if (record.is !== 'network') {
      const fields = writer.fieldsOf(record);
      if (Object.keys(fields).length > 0) lines.push({ t: record.t, n: serverName(record.n), ...fields });
      if (record.is === 'crash') cuts.delete(record.n);
      continue;
    }
    for (const n of writer.serversUp()) {
      const cut = record.cut.flatMap(([from, to]) => (from === n ? [serverName(to)] : [])).toSorted();
      if (cut.join() !== (cuts.get(n) ?? '')) lines.push({ t: record.t, n: serverName(n), cut });
      cuts.set(n, cut.join());
    }
  }
  // The lab has no changes of membership.
  const voters = [...new Set(lines.map(({ n }) => n))].toSorted();
  return lines.map((line) => (line.start ? { ...line, voters } : line));
}

/** The number of the line in a formatted trace that holds `lines[0]`. */
export const FIRST_MOMENT_LINE = 2;

export const reportFileName = (test: string): string => `${test}.report.json`;

/** Formats the trace of a test. Its first line names the report, so that the page can ask for a missing one. */
export function formatTrace(test: string, lines: readonly LabTraceLine[], passed: boolean): string {
  return [{ test, report: reportFileName(test) }, ...lines, { test, passed }].map((line) => `@raft ${JSON.stringify(line)}\n`).join('');
}

class LineWriter {
  readonly #rpcs: ReadonlyMap<number, Rpc>;
  readonly #reading: Reading;
  readonly #servers = new Map<number, Server>();
  /** Each voter, term and candidate for which a reply granted the vote. */
  readonly #grants = new Set<string>();
  /** Each server and term in which the server acted as the leader. */
  readonly #leaderships = new Set<string>();

  constructor({ records }: Recording, rpcs: ReadonlyMap<number, Rpc>, reading: Reading) {
    this.#rpcs = rpcs;
    this.#reading = reading;
    for (const rpc of rpcs.values()) {
      if (isGrantedVote(rpc)) this.#grants.add(`${rpc.to} ${rpc.term} ${rpc.from}`);
      if (rpc.type === 'AppendEntries') this.#leaderships.add(`${rpc.from} ${rpc.term}`);
    }
    for (const record of records)
      if (record.is === 'accepted' || (record.is === 'getState' && record.isLeader)) this.#leaderships.add(`${record.n} ${record.term}`);
  }

  serversUp(): Iterable<number> {
    return this.#servers.keys();
  }

  fieldsOf(record: ServerRecord): LineFields {
    if (record.is === 'state') return this.#state(record.n, record);
    if (record.is === 'crash')
      return this.#servers.delete(record.n) ? { stop: true, ...(record.unsaved?.length && { unsaved: record.unsaved }) } : {};
    if (record.is === 'apply') return { apply: record.index, ...(record.isSnapshot && { isSnapshot: true }), at: { apply: record.at } };
    const rpc = 'id' in record ? this.#rpcs.get(record.id) : undefined;
    if (rpc === undefined || !('id' in record)) return {};
    const isReply = record.is === 'reply' || record.is === 'returned';
    const message = this.#message(record.id, rpc, isReply);
    const other = serverName(record.is === 'call' || record.is === 'returned' ? rpc.to : rpc.from);
    return 'at' in record ? { send: { ...message, to: other }, at: { send: record.at } } : { recv: { ...message, from: other } };
  }

  #message(id: number, rpc: Rpc, isReply: boolean): TraceMessage {
    const { type, prevIndex, prevTerm, entries, reply } = rpc;
    // Many handlers fill in the reply's term before they adopt the request's, but a vote is always for the request's term.
    const term = isReply && !isGrantedVote(rpc) ? reply?.term : rpc.term;
    const details = omitUndefined<TraceMessage>({
      type: undefined,
      id: undefined,
      term: this.#reading.term.meaning && term,
      ok: isReply ? reply?.ok : undefined,
      prevIndex,
      prevTerm,
      entries,
    });
    return { type: isReply ? `${type}Reply` : type, id: isReply ? `${id}r` : `${id}`, ...details };
  }

  #state(n: number, record: StateRecord): LineFields {
    if (record.start) this.#servers.set(n, { raw: { slots: [], lastIndex: null } });
    const server = this.#servers.get(n);
    if (server === undefined) return {};
    applyStateRecord(server.raw, record);
    const { term, commit } = this.#reading;
    const fields: LineFields = { ...this.#role(n, server, record), ...this.#vote(n, server, record), ...this.#log(server, record) };
    if (term.meaning && typeof record.term === 'number' && record.term >= 0) fields.term = record.term;
    const index = Math.max(0, commit.meaning?.(server.raw) ?? 0);
    if (commit.meaning !== undefined && index !== server.commit) fields.commit = server.commit = index;
    if (record.start) return { start: true, ...fields };
    const positions = { ...(record.at?.['snapshot'] !== undefined && { log: record.at['snapshot'] }), ...record.at };
    const at = Object.entries(positions).filter(([name, position]) => name in fields && position !== '');
    return at.length === 0 ? fields : { ...fields, at: Object.fromEntries(at) };
  }

  #role(n: number, server: Server, record: StateRecord): LineFields {
    let role = this.#reading.role.meaning?.(server.raw.role);
    // Some leaders adopt a later term first, and step down a moment later. That is harmless unless they act in between.
    if (role === 'leader' && record.role === undefined && !this.#leaderships.has(`${n} ${server.raw.term}`))
      role = record.term === undefined ? server.role : 'follower';
    if (role === undefined || (role === server.role && record.term === undefined)) return {};
    server.role = role;
    return { role };
  }

  #vote(n: number, server: Server, record: StateRecord): LineFields {
    if (!this.#reading.vote.meaning) return {};
    const { vote: raw, term } = server.raw;
    // Some followers store their leader in the same field. Only a vote for oneself or one that was granted counts.
    const isCast = typeof raw === 'number' && (raw === n || this.#grants.has(`${n} ${term} ${raw}`));
    const vote = isCast ? serverName(raw) : null;
    // A field that merely keeps its value into a new term isn't a vote in that term, unless it was granted again.
    if (record.vote === undefined && (record.term === undefined || (raw === n && server.role !== 'candidate'))) return {};
    if (vote === server.vote && record.term === undefined) return {};
    server.vote = vote;
    return { vote };
  }

  #log(server: Server, record: StateRecord): LineFields {
    const before = server.indexing;
    const now = this.#reading.log.meaning?.(server.raw);
    if (now === undefined) return {};
    server.indexing = now;
    const termsFrom = (slot: number) => server.raw.slots.slice(slot).map((term) => (term < 0 ? null : term));
    const start = now.first + now.firstSlot;
    if (before?.first === now.first && before.firstSlot === now.firstSlot) {
      const slot = Math.max(record.log?.kept ?? 0, now.firstSlot);
      return record.log === undefined ? {} : { logFrom: Math.max(1, now.first + slot), log: termsFrom(slot) };
    }
    const logFrom = Math.max(1, Math.min(start, before === undefined ? 1 : before.first + before.firstSlot));
    return { logFrom, log: [...Array.from({ length: start - logFrom }, () => null), ...termsFrom(now.firstSlot)] };
  }
}
