// Reads the part of a scenario document that describes how the run starts: seed, cluster, network and disk.

import { didYouMean } from '../../base/nearest.ts';
import { quoteList } from '../../base/quote.ts';
import { listUnionMembers, type KeysOfUnion } from '../../base/typeLevel.ts';
import { bugNames } from '../../bugs/registry.ts';
import { findBug } from '../../bugs/zoo.ts';
import { paperRules } from '../../raft/rules.ts';
import type { Command, Configuration, DictCommand, Entry, NodeId, RaftOptions, ReadMode, SessionFields, Term } from '../../raft/types.ts';
import type { DiskSettings, LinkSettings, NetworkSettings } from '../../trace/command.ts';
import { CLIENT_ID_MAX, CODE_MAX, KEY_MAX, NODES_MAX, VALUE_MAX } from '../../trace/inputLimits.ts';
import type { ClusterCode, ClusterSetup, PreparedNode, RunSetup } from '../../trace/run.ts';
import { disk1, network1, options1, seed1 } from '../defaults1.ts';
import {
  COUNT_MAX,
  describe,
  type DocumentFields,
  type DocumentValue,
  inDocumentOrder,
  nullable,
  optional,
  readBoolean,
  readFields,
  readInteger,
  readKnownId,
  readKnownIds,
  readList,
  readMsRange,
  readNewId,
  readNumber,
  readText,
  readWord,
  refuse,
} from './reader.ts';

// Log commands: the client commands `set`, `delete`, `cas` and `append`, each with an optional session, and the other kinds of entry.

type SessionKey = keyof SessionFields;
type CommandKey = Exclude<KeysOfUnion<DictCommand>, SessionKey>;

export const COMMAND_KEYS = listUnionMembers<CommandKey>({ set: true, delete: true, cas: true, append: true });
export const READ_MODES = listUnionMembers<ReadMode>({ readIndex: true, lease: true, log: true, local: true });
export const SESSION_KEYS = listUnionMembers<SessionKey>({ client: true, seq: true });
const LOG_ONLY_KEYS = listUnionMembers<Exclude<KeysOfUnion<NonNullable<Command>>, SessionKey | CommandKey>>({ read: true, config: true });
/** All keys allowed in the command of a log entry. */
const LOG_COMMAND_KEYS = [...COMMAND_KEYS, ...LOG_ONLY_KEYS, ...SESSION_KEYS] as const;

/** Reads the client command in `fields`, with its session's client and sequence number if given. Returns null if there is no command. */
export function readCommand(fields: DocumentFields): DictCommand | null {
  const key = onlyOne(fields, COMMAND_KEYS);
  const stamp = readStamp(fields);
  if (key !== null) return inDocumentOrder(fields, { ...readPlain(fields, key), ...stamp });
  return stamp === null ? null : refuse(fields.at('client'), 'a command beside it, as a no-op has no session');
}

/** Reads the command of a log entry from `fields`. Returns null for a no-op. */
function readLogCommand(fields: DocumentFields, ids: readonly NodeId[]): Command {
  const key = onlyOne(fields, [...COMMAND_KEYS, ...LOG_ONLY_KEYS]);
  if (key === 'read' || key === 'config') {
    for (const other of SESSION_KEYS) if (fields.has(other)) refuse(fields.at(other), `nothing beside "${key}"`);
    return key === 'read' ? { read: readKey(fields.at('read')) } : { config: readConfiguration(fields.at('config'), ids) };
  }
  return readCommand(fields);
}

function onlyOne<K extends string>(fields: DocumentFields, keys: readonly K[]): K | null {
  const given = keys.filter((key) => fields.has(key));
  if (given.length > 1) {
    refuse({ path: fields.path, value: null }, `one of ${quoteList(keys, 'or')}`, quoteList(given));
  }
  return given[0] ?? null;
}

/** Reads a session's `client` and `seq`. Returns null if both are absent; one without the other is an error. */
function readStamp(fields: DocumentFields): SessionFields | null {
  if (!SESSION_KEYS.some((key) => fields.has(key))) return null;
  const client = readText(fields.at('client'), "a client's name", CLIENT_ID_MAX);
  if (client === '') refuse(fields.at('client'), "a client's name that is not empty");
  return { client, seq: readInteger(fields.at('seq'), "the number of the client's command", { low: 0, high: COUNT_MAX }) };
}

function readConfiguration(place: DocumentValue, ids: readonly NodeId[]): Configuration {
  const fields = readFields(place, ['voters', 'votersOutgoing', 'learners'], 'a configuration (an object)');
  const voters = readKnownIds(fields.at('voters'), ids);
  if (voters.length === 0) refuse(fields.at('voters'), 'at least one voter');
  return {
    voters,
    votersOutgoing: optional(fields.at('votersOutgoing'), [], (at) => readKnownIds(at, ids)),
    learners: optional(fields.at('learners'), [], (at) => readKnownIds(at, ids, [...voters])),
  };
}

function readPlain(fields: DocumentFields, key: CommandKey): DictCommand {
  const place = fields.at(key);
  switch (key) {
    case 'set':
      return { set: readKeyValue(place) };
    case 'append':
      return { append: readKeyValue(place) };
    case 'delete':
      return { delete: readKey(place) };
    case 'cas':
      return { cas: readSwap(place) };
  }
}

function readKeyValue(place: DocumentValue): [key: string, value: string] {
  const [key, value] = readParts(place, 2, '[key, value]');
  return [readKey(key as DocumentValue), readValue(value as DocumentValue)];
}

function readSwap(place: DocumentValue): [key: string, expected: string | null, next: string] {
  const [key, expected, next] = readParts(place, 3, '[key, old value or null, new value]');
  return [readKey(key as DocumentValue), nullable(expected as DocumentValue, readValue), readValue(next as DocumentValue)];
}

function readParts(place: DocumentValue, size: number, shape: string): DocumentValue[] {
  const parts = readList(place, shape);
  return parts.length === size ? parts : refuse(place, shape);
}

export function readKey(place: DocumentValue): string {
  const key = readText(place, 'a key', KEY_MAX);
  return key === '' ? refuse(place, 'a key that is not empty') : key;
}

function readValue(place: DocumentValue): string {
  return readText(place, 'a value', VALUE_MAX);
}

// The `cluster` section: the nodes, their initial state, and the Raft options.

const TERM_MAX = COUNT_MAX;
const MEMBERSHIPS = listUnionMembers<RaftOptions['membership']>({ joint: true, single: true });
/** Timers need at least 1 ms. A timer of zero would fire for ever without time advancing. */
const TIMER_MS = { low: 1, high: COUNT_MAX };

function readCluster(place: DocumentValue): ClusterSetup {
  const fields = readFields(place, ['nodes', 'voters', 'learners', 'options', 'bugs', 'code']);
  const places = readList(fields.at('nodes'), 'a list of nodes', NODES_MAX);
  if (places.length === 0) refuse(fields.at('nodes'), 'at least one node');
  const ids = readIds(places);
  const learners = optional(fields.at('learners'), [], (at) => readKnownIds(at, ids));
  const others = ids.filter((id) => !learners.includes(id));
  const voters = optional(fields.at('voters'), others, (at) => readKnownIds(at, ids));
  for (const [i, id] of learners.entries()) {
    if (voters.includes(id)) {
      const at = { path: `${fields.at('learners').path}[${i}]`, value: id };
      refuse(at, 'a node that is not among the voters', `${describe(id)}, which is`);
    }
  }
  if (voters.length === 0) refuse(fields.at('voters'), 'at least one voter');
  return {
    nodes: places.map((at) => readNode(at, ids)),
    voters,
    learners,
    options: readOptions(fields.at('options')),
    bugs: readBugs(fields.at('bugs')),
    ...(fields.has('code') ? { code: readCode(fields.at('code'), ids) } : {}),
  };
}

function readCode(place: DocumentValue, ids: readonly NodeId[]): ClusterCode {
  const { at, has } = readFields(place, ['text', 'nodes', 'rule']);
  return {
    text: readCodeText(at('text')),
    ...(has('nodes') ? { nodes: readKnownIds(at('nodes'), ids) } : {}),
    ...(has('rule') ? { rule: readWord(at('rule'), Object.keys(paperRules)) } : {}),
  };
}

/** Reads user source code, given as one string or as a list of lines. The list form exists because JSON has no multi-line strings. */
export function readCodeText(place: DocumentValue): string {
  if (!Array.isArray(place.value)) return readText(place, 'code', CODE_MAX);
  const lines = readList(place, 'a list of lines', CODE_MAX + 1).map((line) => readText(line, 'a line of code', CODE_MAX));
  return readText({ path: place.path, value: lines.join('\n') }, 'code', CODE_MAX);
}

function readIds(places: readonly DocumentValue[]): NodeId[] {
  const ids: NodeId[] = [];
  for (const place of places) {
    const at = typeof place.value === 'string' ? place : readFields(place, null, 'a node id or an object').at('id');
    const id = readNewId(at);
    if (ids.includes(id)) refuse(at, 'each node id once', `${describe(id)} a second time`);
    ids.push(id);
  }
  return ids;
}

function readNode(place: DocumentValue, ids: readonly NodeId[]): PreparedNode {
  const { path, value } = place;
  const fields = readFields({ path, value: typeof value === 'string' ? { id: value } : value }, [
    'id',
    'term',
    'votedFor',
    'log',
    'commitIndex',
    'up',
  ]);
  const log = optional(fields.at('log'), [], (at) => readLog(at, ids));
  const lastTerm = log.at(-1)?.term ?? 0;
  const term = optional(fields.at('term'), lastTerm, (at) => readInteger(at, 'a term', { low: 0, high: TERM_MAX }));
  if (term < lastTerm) refuse(fields.at('term'), `a term of at least ${lastTerm} (that of the last entry)`);
  return {
    id: readNewId(fields.at('id')),
    term,
    votedFor: optional(fields.at('votedFor'), null, (at) => nullable(at, (id) => readKnownId(id, ids))),
    log,
    commitIndex: optional(fields.at('commitIndex'), 0, (at) => readCommitIndex(at, log.length)),
    up: optional(fields.at('up'), true, readBoolean),
  };
}

function readCommitIndex(place: DocumentValue, lastIndex: number): number {
  const index = readInteger(place, 'an index', { low: 0, high: COUNT_MAX });
  return index <= lastIndex ? index : refuse(place, `an index of at most ${lastIndex} (where the log ends)`);
}

function readLog(place: DocumentValue, ids: readonly NodeId[]): Entry[] {
  const entries: Entry[] = [];
  let floor = 1;
  for (const at of readList(place, 'a list of entries')) {
    const entry = readEntry(at, entries.length + 1, floor, ids);
    floor = entry.term;
    entries.push(entry);
  }
  return entries;
}

/**
 * Reads a log entry in any of its three forms: a bare term, `{term, set: …}`, or `{index, term, command}` as printed in the final
 * state.
 */
function readEntry(place: DocumentValue, index: number, floor: Term, ids: readonly NodeId[]): Entry {
  if (typeof place.value === 'number') return { index, term: readEntryTerm(place, floor), command: null };
  const fields = readFields(place, ['index', 'term', 'command', ...LOG_COMMAND_KEYS], 'a term or an entry');
  const term = readEntryTerm(fields.at('term'), floor);
  const indexAt = fields.at('index');
  if (indexAt.value !== undefined && indexAt.value !== index) refuse(indexAt, `${index}, the entry's place`);
  const commandAt = fields.at('command');
  const beside = readLogCommand(fields, ids);
  if (commandAt.value === undefined || commandAt.value === null) return { index, term, command: beside };
  if (beside !== null) refuse(commandAt, 'one command only');
  const command = readLogCommand(readFields(commandAt, LOG_COMMAND_KEYS), ids);
  return command === null ? refuse(commandAt, 'a command or null') : { index, term, command };
}

function readEntryTerm(place: DocumentValue, floor: Term): Term {
  if (typeof place.value === 'number' && place.value < floor && place.value >= 1) {
    refuse(place, `a term of at least ${floor} (terms never fall in a log)`);
  }
  return readInteger(place, 'a term', { low: 1, high: TERM_MAX });
}

function readOptions(place: DocumentValue): RaftOptions {
  if (place.value === undefined) return options1;
  const fields = readFields(place, Object.keys(options1));
  const read = <K extends keyof RaftOptions>(key: K, by: (at: DocumentValue) => RaftOptions[K]): RaftOptions[K] =>
    optional(fields.at(key), options1[key], by);
  const limit = (at: DocumentValue): number | null => nullable(at, (one) => readInteger(one, 'a limit', { low: 1, high: COUNT_MAX }));
  return {
    electionTimeoutMs: read('electionTimeoutMs', (at) => readMsRange(at, TIMER_MS)),
    heartbeatMs: read('heartbeatMs', (at) => readNumber(at, 'a number of milliseconds', TIMER_MS)),
    noOpOnElection: read('noOpOnElection', readBoolean),
    fastBacktracking: read('fastBacktracking', readBoolean),
    maxEntriesPerAppend: read('maxEntriesPerAppend', limit),
    maxInflightAppends: read('maxInflightAppends', limit),
    probeWithEntries: read('probeWithEntries', readBoolean),
    preVote: read('preVote', readBoolean),
    checkQuorum: read('checkQuorum', readBoolean),
    snapshotThreshold: read('snapshotThreshold', limit),
    snapshotChunkBytes: read('snapshotChunkBytes', limit),
    membership: read('membership', (at) => readWord(at, MEMBERSHIPS)),
    clockDriftBound: read('clockDriftBound', (at) => readNumber(at, 'a share of a second', { low: 0, high: 10 })),
    maxSessions: read('maxSessions', limit),
    hashicorpTimers: read('hashicorpTimers', readBoolean),
  };
}

/** Reads Raft options and returns only those that the document gives, without filling in defaults. */
export function readOptionChanges(place: DocumentValue): Partial<RaftOptions> {
  const given = readFields(place, null).keys;
  return Object.fromEntries(Object.entries(readOptions(place)).filter(([key]) => given.includes(key)));
}

/** Reads a list of known bugs, each given by name or number, and returns their names. */
export function readBugs(place: DocumentValue): string[] {
  const names: string[] = [];
  for (const at of optional(place, [], (list) => readList(list, 'a list of bugs of the zoo'))) {
    const bug = typeof at.value === 'string' || typeof at.value === 'number' ? findBug(String(at.value)) : null;
    if (bug === null) {
      const guess = typeof at.value === 'string' ? didYouMean(at.value, bugNames) : '';
      return refuse(at, 'the name or number of a bug of the zoo, such as "commits-old-term"', describe(at.value) + guess);
    }
    if (names.includes(bug.name)) refuse(at, 'each bug once', `${describe(at.value)} a second time`);
    names.push(bug.name);
  }
  return names;
}

// The `network` and `disk` settings, both in the initial setup and in steps that change them.

export const MS = { low: 0, high: COUNT_MAX };
export const PROBABILITY = { low: 0, high: 1 };
const probability = (place: DocumentValue): number => readNumber(place, 'a probability', PROBABILITY);
const readers: { readonly [K in keyof Required<LinkSettings>]: (place: DocumentValue) => Required<LinkSettings>[K] } = {
  latencyMs: (place) => readMsRange(place, MS),
  loss: probability,
  duplicate: probability,
  reorder: readBoolean,
};
export const LINK_KEYS = Object.keys(readers) as (keyof typeof readers)[];
const MODES = listUnionMembers<NetworkSettings['mode']>({ timed: true, manual: true });
const DISK_KEYS = listUnionMembers<keyof DiskSettings>({ fsyncMs: true, mode: true });

function readNetwork(place: DocumentValue): NetworkSettings {
  if (place.value === undefined) return network1;
  const fields = readFields(place, ['mode', ...LINK_KEYS]);
  const mode = optional(fields.at('mode'), network1.mode, (at) => readWord(at, MODES));
  return { ...network1, ...readLinkSettings(fields), mode };
}

/** Reads the network link settings (latency, loss, duplication, reordering) that `fields` has, without filling in defaults. */
export function readLinkSettings(fields: DocumentFields): LinkSettings {
  const given = LINK_KEYS.filter((key) => fields.has(key)).map((key) => [key, readers[key](fields.at(key))] as const);
  return inDocumentOrder<LinkSettings>(fields, Object.fromEntries(given));
}

export function readDisk(place: DocumentValue): DiskSettings {
  if (place.value === undefined) return disk1;
  const fields = readFields(place, DISK_KEYS);
  const fsyncMs = optional(fields.at('fsyncMs'), disk1.fsyncMs, (at) => readMsRange(at, MS));
  const mode = optional(fields.at('mode'), 'timed', (at) => readWord(at, ['timed', 'manual']));
  return mode === 'manual' ? { fsyncMs, mode } : { fsyncMs };
}

/** The top-level keys of a document that `readSetup` reads. */
export const SETUP_KEYS = listUnionMembers<keyof RunSetup>({ seed: true, cluster: true, network: true, disk: true });
const SEED = { low: Number.MIN_SAFE_INTEGER, high: Number.MAX_SAFE_INTEGER };

export function readSetup(fields: DocumentFields): RunSetup {
  const seed = optional(fields.at('seed'), seed1, (at) => readInteger(at, 'a seed', SEED));
  const cluster = readCluster(fields.at('cluster'));
  const network = readNetwork(fields.at('network'));
  return { seed, cluster, network, disk: readDisk(fields.at('disk')) };
}
