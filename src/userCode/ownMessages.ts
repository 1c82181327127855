/**
 * Converts messages between the form that user code sends and the standard form on the simulated network, which the built-in
 * core, the checkers and the page understand.
 *
 * User code may omit, rename and add fields. On sending, each missing standard field is inferred from a similarly named field,
 * the request being answered, or the sender's state, and is flagged in the bit mask `filled`. Non-standard fields are packed into
 * `extra`. On receiving, both steps are undone, so the receiver sees what the sender wrote:
 *
 *   sent:      { type: 'RequestVoteReply', term: 2, ok: true }
 *   network:   { type, from, to, term: 2, forTerm: 2, voteGranted: true, filled: 0b110, extra: packed({ ok: true }) }
 *   received:  { type: 'RequestVoteReply', from: 'S2', term: 2, ok: true }
 */
import { nearest } from '../base/nearest.ts';
import { entryAt, firstIndexOfTerm, lastIndex, lastTerm, termAt } from '../raft/log.ts';
import type { AppendEntries, Message, MessageType } from '../raft/messages.ts';
import type { PackedValue } from '../raft/state.ts';
import type { NodeId } from '../raft/types.ts';
import type { WantedValue } from '../trace/code.ts';
import { described, slip } from './guards.ts';
import type { OwnFields } from './loadCode.ts';
import { entryOf, isRecord, isWhole, sameOwnEntry, snapshotIn, writtenOf, type OwnEntry } from './ownEntries.ts';
import { packed, type OwnProcess, type OwnStep } from './ownProcess.ts';
import { NO_CONSTANTS, pack, unpack } from './packedValue.ts';

/**
 * A network message. If user code sent it, `filled` has a bit set for each standard field that was inferred, and `extra` holds
 * the packed non-standard fields.
 */
type OwnMessage = Message & { readonly filled?: number; readonly extra?: PackedValue };

/** Returns whether a message was sent by user code, as opposed to the built-in core. */
export function isFromOwnCode({ filled }: Pick<OwnMessage, 'filled' | 'type'> | OwnFields): boolean {
  return filled !== undefined;
}

/** Returns the names of the non-standard fields that user code put in a message, or in those of its entries that hold a client command. */
export function ownFieldNames(message: OwnMessage): string[] {
  const namesIn = (fields?: PackedValue): string[] => (fields === undefined ? [] : Object.keys(unpack(fields, NO_CONSTANTS) as OwnFields));
  const entries: readonly OwnEntry[] = message.type === 'AppendEntries' ? message.entries : [];
  const inEntries = entries.flatMap(({ command, written }) => (command === null ? [] : namesIn(written)));
  return [...namesIn(message.extra), ...inEntries.filter((name) => !['index', 'term', 'command'].includes(name))];
}

/**
 * The inputs for inferring missing fields. `said` is the object that user code passed to `send`, and `message` is the network
 * message being built. `asked` is the request that it replies to, or an empty object.
 */
interface Sending {
  readonly process: OwnProcess;
  readonly said: OwnFields;
  readonly message: OwnFields;
  readonly asked: OwnFields;
}

interface MessageField {
  readonly name: string;
  /**
   * How the user's value is treated:
   * - `whole`, `entries`: a value of another type is an error.
   * - `hint`: anything but a whole number is sent as an extra field.
   * - `core`: only the built-in core uses the field, so it is always inferred.
   */
  readonly kind: 'whole' | 'boolean' | 'entries' | 'hint' | 'text' | 'core';
  readonly fill: (sending: Sending) => unknown;
}

const field = (name: string, kind: MessageField['kind'], fill: MessageField['fill']): MessageField => ({ name, kind, fill });

/**
 * Returns the value of the first field whose name matches the pattern and whose value has the right type. This finds fields that
 * user code has renamed.
 */
function alias(said: OwnFields, name: RegExp, fits: (value: unknown) => boolean = isWhole): unknown {
  for (const key in said) if (name.test(key) && fits(said[key])) return said[key];
  return undefined;
}

const isBoolean = (value: unknown): boolean => typeof value === 'boolean';

/** Finds a reply's yes or no under another name, such as `ok` or `rejected`. */
function answerIn(said: OwnFields): unknown {
  const no = alias(said, /reject|refus|fail|den[iy]/i, isBoolean);
  return no === undefined ? alias(said, /^ok$|grant|vote|accept|succe|agree|yes|^ack|install|result/i, isBoolean) : no === false;
}

/** Infers `prevLogIndex`: from the position of the first entry in the sender's log, or else from a field with a similar name. */
function indexBefore({ said, process: { node, module, memory } }: Sending): unknown {
  const entries = (alias(said, /./, Array.isArray) ?? []) as unknown[];
  const place = entries.length > 0 && Array.isArray(node['log']) ? node['log'].lastIndexOf(entries[0]) : -1;
  if (place >= module.base) return memory.log.snapshotIndex + place - module.base;
  const named = alias(said, /^(?!.*(term|commit)).*(prev|before|after|prefix|index|idx)/i);
  return named ?? Math.max(0, lastIndex(memory.log) - entries.length);
}

const ownLog = ({ process }: Sending) => process.memory.log;
const isCurrent = ({ asked, process }: Sending): boolean => asked['term'] === process.node['currentTerm'];
const askedIndex = ({ asked }: Sending): number => (asked['prevLogIndex'] as number | undefined) ?? 0;
const askedCount = ({ asked }: Sending): number => (asked['entries'] as unknown[] | undefined)?.length ?? 0;

/**
 * Infers the `matchIndex` of a successful AppendEntries reply that doesn't state one.
 *
 * A built-in leader takes success to confirm the whole request. A user's leader never sees the inferred number, and success may
 * mean less to it: a heartbeat may check nothing, or entries may be accepted in part. The checkers hold a node to whatever it
 * confirms, so in that case only the part of the request that is in the node's log is confirmed.
 */
function confirmedIndex(sending: Sending): number {
  const { asked, process } = sending;
  const before = askedIndex(sending);
  if (!isFromOwnCode(asked)) return before + askedCount(sending);
  // Read the user's log array, because new entries reach the `RaftNode` only after the handler has returned.
  const log = (Array.isArray(process.node['log']) ? process.node['log'] : []) as readonly (OwnFields | undefined)[];
  const { snapshotIndex } = ownLog(sending);
  const holds = (index: number, term: unknown): boolean =>
    index <= snapshotIndex || log[index - snapshotIndex - 1 + process.module.base]?.['term'] === term;
  if (!holds(before, asked['prevLogTerm'])) return 0;
  const lacking = ((asked['entries'] ?? []) as readonly OwnEntry[]).findIndex(({ index, term }) => !holds(index, term));
  return before + (lacking < 0 ? askedCount(sending) : lacking);
}

/** Defines a field of InstallSnapshot that can be inferred from a nested snapshot object, or else from the node's snapshot. */
const ofSnapshot = (name: string, kind: MessageField['kind']): MessageField =>
  field(name, kind, ({ said, process }) => ((alias(said, /snapshot/i, isRecord) ?? process.node['snapshot'] ?? {}) as OwnFields)[name]);

const TERM = field('term', 'whole', ({ process }) => process.node['currentTerm']);
const FOR_TERM = field('forTerm', 'core', ({ asked, message }) => asked['term'] ?? message['term']);
const ROUND = field('round', 'core', ({ asked }) => asked['round'] ?? 0);
const NO_ROUND = field('round', 'core', () => 0);
const LAST_LOG = [
  field('lastLogIndex', 'whole', (sending) => lastIndex(ownLog(sending))),
  field('lastLogTerm', 'whole', (sending) => lastTerm(ownLog(sending))),
];

const FIELDS: Readonly<Record<MessageType, readonly MessageField[]>> = {
  RequestVote: [TERM, ...LAST_LOG, field('transfer', 'core', () => false)],
  RequestVoteReply: [
    TERM,
    FOR_TERM,
    field('voteGranted', 'boolean', (sending) => {
      const { said, process, message } = sending;
      return answerIn(said) ?? (isCurrent(sending) && process.node['votedFor'] === message['to']);
    }),
  ],
  PreVote: [TERM, NO_ROUND, ...LAST_LOG],
  PreVoteReply: [TERM, FOR_TERM, ROUND, field('voteGranted', 'boolean', ({ said }) => answerIn(said) ?? false)],
  AppendEntries: [
    TERM,
    field('prevLogIndex', 'whole', indexBefore),
    field('prevLogTerm', 'whole', (sending) => {
      return (
        alias(sending.said, /(prev|before|prefix|after|^log).*term/i) ??
        termAt(ownLog(sending), sending.message['prevLogIndex'] as number) ??
        0
      );
    }),
    field('entries', 'entries', ({ said }) => alias(said, /./, Array.isArray) ?? []),
    field('leaderCommit', 'whole', ({ said }) => alias(said, /commit/i) ?? 0),
    NO_ROUND,
  ],
  AppendEntriesReply: [
    TERM,
    FOR_TERM,
    field('success', 'boolean', (sending) => {
      const [log, index] = [ownLog(sending), askedIndex(sending)];
      const matches = index < log.snapshotIndex || termAt(log, index) === sending.asked['prevLogTerm'];
      return answerIn(sending.said) ?? (isCurrent(sending) && matches);
    }),
    field('matchIndex', 'hint', (sending) => (sending.message['success'] === true ? confirmedIndex(sending) : 0)),
    field('prevLogIndex', 'hint', askedIndex),
    field('conflictTerm', 'hint', (sending) => (sending.message['success'] === true ? null : termAt(ownLog(sending), askedIndex(sending)))),
    field('conflictIndex', 'hint', (sending) => {
      const [log, index] = [ownLog(sending), askedIndex(sending)];
      if (sending.message['success'] === true) return 0;
      return termAt(log, index) === null ? lastIndex(log) + 1 : firstIndexOfTerm(log, index);
    }),
    ROUND,
  ],
  InstallSnapshot: [
    TERM,
    ofSnapshot('lastIncludedIndex', 'whole'),
    ofSnapshot('lastIncludedTerm', 'whole'),
    field('offset', 'core', () => 0),
    ofSnapshot('data', 'text'),
    field('done', 'core', () => true),
    NO_ROUND,
  ],
  InstallSnapshotReply: [
    TERM,
    FOR_TERM,
    field('lastIncludedIndex', 'hint', ({ asked }) => asked['lastIncludedIndex'] ?? 0),
    field('installed', 'boolean', (sending) => answerIn(sending.said) ?? isCurrent(sending)),
    field('nextOffset', 'core', () => 0),
    ROUND,
  ],
  TimeoutNow: [TERM],
};

const TYPES = Object.keys(FIELDS);
const NOTHING_ASKED: OwnFields = {};

/**
 * Returns the standard fields of a network message of this type, apart from `type`, `from` and `to`. Returns undefined for an
 * unknown type.
 */
export function fieldNamesOf(type: unknown): readonly string[] | undefined {
  return TYPES.includes(type as string) ? FIELDS[type as MessageType].map(({ name }) => name) : undefined;
}

/**
 * Validates the object that user code passed to `node.send`, and converts it into a standard network message.
 * @throws UserCodeError
 */
export function posted({ process, heard }: OwnStep, to: NodeId, said: unknown): Message {
  const type = isRecord(said) ? said['type'] : undefined;
  if (!isRecord(said) || typeof type !== 'string' || !Object.hasOwn(FIELDS, type)) {
    const near = typeof type === 'string' ? nearest(type.replace(/Response$|Result$/i, 'Reply'), TYPES) : null;
    slip({ kind: 'unknownType', value: described(type), near });
  }
  const fields = FIELDS[type as MessageType];
  const message: OwnFields = { type, from: process.memory.id, to };
  const isAnswer = heard !== null && heard.from === to && type.startsWith(heard.type) && type !== heard.type;
  const sending = { process, said, message, asked: isAnswer ? (heard as unknown as OwnFields) : NOTHING_ASKED };
  let filled = 0;
  let taken = 1;
  for (let at = 0; at < fields.length; at += 1) {
    const { name, kind, fill } = fields[at] as MessageField;
    let value = kind === 'core' ? undefined : said[name];
    if (kind === 'hint' ? isWhole(value) : value !== undefined || (kind !== 'core' && name in said)) taken += 1;
    else {
      filled |= 1 << at;
      value = fill(sending);
    }
    if (kind === 'boolean') value = Boolean(value);
    else if (kind === 'entries') value = postedEntries(sending, value, (filled & (1 << at)) === 0);
    else if (kind === 'whole' && !isWhole(value)) badMessage(sending, name, value, 'whole');
    message[name] = value;
  }
  if (type === 'InstallSnapshot' && !snapshotIn(message, process.memory.snapshot)) badMessage(sending, 'data', message['data'], 'snapshot');
  message['filled'] = filled;
  if (Object.keys(said).length !== taken) addExtra(sending, fields, filled);
  return message as unknown as Message;
}

function badMessage({ message }: Sending, name: string, value: unknown, wanted: WantedValue): never {
  return slip({ kind: 'badMessage', type: message['type'] as MessageType, field: name, value: described(value), wanted });
}

/**
 * Converts the entries of an outgoing message. `isExplicit` is true if the field was called `entries`. An array of another name
 * that doesn't hold entries is no error, just an extra field.
 */
function postedEntries(sending: Sending, list: unknown, isSaid: boolean): readonly OwnEntry[] {
  if (!Array.isArray(list)) badMessage(sending, 'entries', list, 'entries');
  const { process, message } = sending;
  const { log } = process.memory;
  const first = (message['prevLogIndex'] as number) + 1;
  const entries: OwnEntry[] = [];
  for (let at = 0; at < list.length; at += 1) {
    const written: unknown = list[at];
    const place = first + at - log.snapshotIndex - 1;
    const known = place >= 0 && process.written[place] === written ? log.entries[place] : undefined;
    const entry = known ?? packed(process, () => entryOf(written, first + at, process.module.constants), 'message');
    if (entry === null) return isSaid ? badMessage(sending, 'entries', list, 'entries') : [];
    entries.push(entry);
  }
  return entries;
}

function addExtra({ process, said, message }: Sending, fields: readonly MessageField[], filled: number): void {
  const extra: OwnFields = {};
  for (const key of Object.keys(said)) {
    const at = fields.findIndex(({ name }) => name === key);
    const isOurs = at < 0 ? key === 'type' || key === 'from' : (filled & (1 << at)) === 0;
    if (!isOurs) extra[key] = said[key];
  }
  if (Object.keys(extra).length > 0) message['extra'] = packed(process, () => pack(extra, process.module.constants), 'message');
}

/**
 * Converts a network message into the object that a user's handler receives: the fields that the sender wrote, plus `from`. The
 * receiver gets its own copy.
 */
export function received(process: OwnProcess, message: OwnMessage): OwnFields {
  const { type, from, filled, extra } = message;
  const fields = FIELDS[type];
  const given: OwnFields = { type, from };
  for (let at = 0; at < fields.length; at += 1) {
    const { name, kind } = fields[at] as MessageField;
    if (kind === 'core' || ((filled ?? 0) & (1 << at)) !== 0) continue;
    given[name] = kind === 'entries' ? receivedEntries(process, message as AppendEntries) : (message as unknown as OwnFields)[name];
  }
  if (extra !== undefined) Object.assign(given, unpack(extra, process.module.constants));
  // The built-in core sends only `from`, where Figure 2 has `candidateId` or `leaderId`.
  if (filled === undefined && !type.endsWith('Reply')) given[type.endsWith('Vote') ? 'candidateId' : 'leaderId'] = from;
  return given;
}

/**
 * Converts the entries of an incoming message. An entry that the node already has is returned as the very object in its log, so
 * `===` in user code gives the same result on every host.
 */
function receivedEntries({ memory: { log }, written, module }: OwnProcess, { entries }: AppendEntries): unknown[] {
  return entries.map((entry) => {
    const mine = entry.index > log.snapshotIndex ? entryAt(log, entry.index) : undefined;
    return mine !== undefined && sameOwnEntry(mine, entry)
      ? written[entry.index - log.snapshotIndex - 1]
      : writtenOf(entry, module.constants);
  });
}
