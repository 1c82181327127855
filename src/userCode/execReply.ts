/** Validates the replies of an external program (`--exec`), and applies them to its node. */
import { escapeAndTruncate } from '../base/escapeText.ts';
import { findClosestSpelling } from '../base/spelling.ts';
import { isRecord, isWholeNumber } from '../base/typeGuards.ts';
import type { Command, LocalMs, NodeId, Snapshot } from '../raft/types.ts';
import type { ExpectedReplyValue } from '../trace/userCodeReport.ts';
import { truncateText, formatAsJsLiteral } from './describeValue.ts';
import { inferCommitIndex } from './execCommitIndex.ts';
import type { UnvalidatedUserObject } from './loadCode.ts';
import { UserCodeError, type DiagnosticWithoutLine } from './runtimeChecks.ts';
import { extractClientCommand } from './userEntries.ts';
import { standardMessageFieldNames } from './userMessages.ts';

/** The fields and methods of the `node` argument (see userNode.ts) that the adapter for external programs uses. */
export interface HandlerNode {
  readonly id: NodeId;
  readonly peers: NodeId[];
  currentTerm: unknown;
  votedFor: unknown;
  log: unknown[];
  snapshot: Snapshot | null;
  /** The latest `save.extra`, as JSON. Absent until the program saves one. */
  extra?: string;
  role: unknown;
  commitIndex: unknown;
  send(to: unknown, message: unknown): void;
  resetElectionTimer(): void;
  apply(command: unknown): void;
  restore(snapshot: unknown): void;
}

const REPLY_FIELDS = ['role', 'commitIndex', 'save', 'restore', 'apply', 'send', 'resetElectionTimer', 'wakeAt'];
/** The fields with which a reply to `start` declares the program's features. */
const FEATURE_FIELDS = ['snapshots', 'opaqueMessages', 'ownTimers'];
const SAVE_FIELDS = ['currentTerm', 'votedFor', 'snapshot', 'logFrom', 'entries', 'extra'];
/** The longest JSON text of a message's body, or of `save.extra`. */
const MAX_OPAQUE_LENGTH = 1_000_000;
const MAX_SLEEP_MS = 24 * 60 * 60 * 1000;

export function fail(diagnostic: DiagnosticWithoutLine): never {
  throw new UserCodeError({ ...diagnostic, line: null });
}

export function badReply(field: string, value: unknown, wanted?: ExpectedReplyValue): never {
  return fail({ kind: 'badReply', field, value: formatAsJsLiteral(value), ...(wanted && { wanted }) });
}

function unknownField(field: string, near: string | null): never {
  return fail({
    kind: 'unknownReplyField',
    field: escapeAndTruncate(field, 60),
    near: SAVE_FIELDS.includes(near ?? '') ? `save.${near}` : near,
  });
}

/** Refuses `voted_for` or `VotedFor` in place of `votedFor`, which would look like a Raft that doesn't save. Other fields are ignored. */
function checkSaveNames(node: HandlerNode, save: UnvalidatedUserObject): void {
  // `term` may be a field of the program's own, unless it holds a later term that would otherwise go unsaved.
  if (!('currentTerm' in save) && Number(save['term']) > Number(node.currentTerm)) unknownField('save.term', 'currentTerm');
  for (const field in save) {
    if (SAVE_FIELDS.includes(field)) continue;
    const meant = SAVE_FIELDS.find((name) => name.toLowerCase() === field.replaceAll(/[_-]/g, '').toLowerCase());
    if (meant !== undefined && !(meant in save)) unknownField(`save.${field}`, meant);
  }
}

/** Reads a flag. A value such as 1 is refused, because ignoring it would look like a mistake in the Raft. */
function isSet(field: string, value: unknown): boolean {
  return value === true || (Boolean(value) && badReply(field, value, 'boolean'));
}

/** Reads an array from a reply. Null counts as empty, because Go encodes a nil slice as null. */
function listOf(field: string, value: unknown): unknown[] {
  return Array.isArray(value) ? value : value === null || value === undefined ? [] : badReply(field, value);
}

/** Encodes a command as an opaque string, so that the program needn't know the shapes of commands or preserve the order of their keys. */
export const encodeCommand = (command: unknown): string | null => (command === null ? null : JSON.stringify(command));

function decodeCommand(text: unknown): Command {
  try {
    return typeof text === 'string' ? extractClientCommand(JSON.parse(text)) : null;
  } catch {
    return null;
  }
}

/** Decodes `apply`. A value that holds no command is a no-op. A wrapped or parsed command is refused, since it would look like lost data. */
function decodeApplied(apply: unknown): Command[] {
  return listOf('apply', apply).map((value) =>
    isRecord(value) && (decodeCommand(value['command']) ?? extractClientCommand(value)) !== null
      ? badReply('an item of apply', value, 'command')
      : decodeCommand(value),
  );
}

export const encodeEntry = (entry: unknown): object => ({
  ...(entry as object),
  command: encodeCommand((entry as UnvalidatedUserObject)['command']),
});
const decodeEntry = (entry: unknown): unknown => (isRecord(entry) ? { ...entry, command: decodeCommand(entry['command']) } : entry);

/** Parses and validates a reply. Its messages are sorted by receiver, because a program may iterate over its peers in any order. */
export function parseReply(line: string): UnvalidatedUserObject {
  let answer: unknown;
  try {
    // Some writers, as in .NET, start their output with a byte order mark.
    answer = JSON.parse(line.replace(/^\uFEFF/, ''));
  } catch {
    answer = null;
  }
  if (!isRecord(answer) || Array.isArray(answer)) fail({ kind: 'garbage', text: truncateText(line, 200) });
  for (const field in answer)
    if (!REPLY_FIELDS.includes(field) && !FEATURE_FIELDS.includes(field))
      unknownField(field, findClosestSpelling(field, [...REPLY_FIELDS, ...FEATURE_FIELDS, ...SAVE_FIELDS]));
  const send = listOf('send', answer['send']).map((message) => (isRecord(message) ? message : badReply('send', answer['send'])));
  return { ...answer, send: send.sort((a, b) => Number(String(a['to']) > String(b['to'])) - Number(String(a['to']) < String(b['to']))) };
}

/** Returns whether a reply to `start` declares the feature. */
export function declaresFeature(answer: UnvalidatedUserObject, feature: 'opaqueMessages' | 'ownTimers'): boolean {
  const value = answer[feature] ?? false;
  return typeof value === 'boolean' ? value : badReply(feature, value, 'boolean');
}

/**
 * Returns the time of the node's next wake-up call after a reply, or null for none. `pending` is the time that was set before. A
 * reply may repeat it even if it has passed, because a frozen node handles its inbox before its timers.
 */
export function nextWakeAt({ wakeAt }: UnvalidatedUserObject, now: LocalMs, pending: LocalMs | null): LocalMs | null {
  if (wakeAt === undefined || wakeAt === pending) return pending;
  if (wakeAt === null) return null;
  return typeof wakeAt === 'number' && wakeAt >= now && wakeAt <= now + MAX_SLEEP_MS ? wakeAt : badReply('wakeAt', wakeAt, 'time');
}

/** Returns the JSON text of a value that the playground only stores and hands back. */
function encodeOpaque(field: string, value: unknown): string {
  let text: string | null = null;
  try {
    text = JSON.stringify(value ?? null);
  } catch {
    // The value is nested too deeply.
  }
  return text !== null && text.length <= MAX_OPAQUE_LENGTH ? text : badReply(field, value, 'small');
}

function applySave(node: HandlerNode, save: unknown): void {
  if (save === undefined || save === null) return;
  if (!isRecord(save)) badReply('save', save);
  checkSaveNames(node, save);
  const { currentTerm, votedFor, snapshot, logFrom, entries, extra } = save as UnvalidatedUserObject;
  if (currentTerm !== undefined) node.currentTerm = currentTerm;
  if (votedFor !== undefined) node.votedFor = votedFor;
  if (extra !== undefined) node.extra = encodeOpaque('save.extra', extra);
  if (isRecord(snapshot)) {
    const gone = Number(snapshot['lastIncludedIndex']) - (node.snapshot?.lastIncludedIndex ?? 0);
    node.log = node.log.slice(gone >= 0 ? gone : Infinity);
    node.snapshot = snapshot as unknown as Snapshot;
  }
  const added = listOf('save.entries', entries);
  if (!logFrom && added.length === 0) return;
  const kept = isWholeNumber(logFrom) ? logFrom - 1 - (node.snapshot?.lastIncludedIndex ?? 0) : -1;
  if (kept < 0 || kept > node.log.length) badReply('save.logFrom', logFrom, 'logIndex');
  node.log.length = kept;
  for (const entry of added) node.log.push(decodeEntry(entry));
}

function decodeOpaqueMessage({ type, body, ...others }: UnvalidatedUserObject): object {
  if (typeof type !== 'string' || !/^\P{C}{1,64}$/u.test(type)) badReply('a message’s type', type, 'name');
  for (const field in others) badReply(`a message’s ${truncateText(field, 40)}`, others[field], 'inBody');
  return { type, body: encodeOpaque('a message’s body', body) };
}

function decodeStandardMessage(message: UnvalidatedUserObject): object {
  const { type, entries } = message;
  if ('body' in message && standardMessageFieldNames(type) === undefined) badReply('a message’s type', type, 'standardType');
  return type === 'AppendEntries' ? { ...message, entries: listOf('entries', entries).map(decodeEntry) } : message;
}

/** Whether any reply since the node's start, including the latest, has had these fields. */
export interface ReportedReplyFields {
  hasRole: boolean;
  hasCommitIndex: boolean;
}

/** Applies the entries that a program replays when it starts. Those that a test has prepared as committed are applied already. */
export function applyStartReply(node: HandlerNode, { commitIndex, apply }: UnvalidatedUserObject): void {
  const applied = decodeApplied(apply);
  if (applied.length === 0 || node.commitIndex !== (node.snapshot?.lastIncludedIndex ?? 0)) return;
  node.commitIndex = commitIndex ?? inferCommitIndex(node, applied);
  for (const command of applied) node.apply(command);
}

/** Carries out a reply from `parseReply`, apart from its `wakeAt`. */
export function applyReply(node: HandlerNode, answer: UnvalidatedUserObject, opaqueMessages: boolean, reported: ReportedReplyFields): void {
  const { role, commitIndex, save, restore, apply, send, resetElectionTimer } = answer;
  const termBefore = node.currentTerm;
  applySave(node, save);
  // The role can't be inferred: no other field shows when a node steps down.
  if (!reported.hasRole && node.currentTerm !== termBefore && isRecord(save) && save['votedFor'] === node.id)
    badReply('role', role, 'role');
  const applied = decodeApplied(apply);
  node.role = role ?? node.role;
  node.commitIndex = commitIndex ?? (reported.hasCommitIndex ? node.commitIndex : inferCommitIndex(node, applied));
  if (isSet('restore', restore)) node.restore(node.snapshot);
  for (const command of applied) node.apply(command);
  if (isSet('resetElectionTimer', resetElectionTimer)) node.resetElectionTimer();
  for (const { to, ...message } of send as UnvalidatedUserObject[]) {
    node.send(to, opaqueMessages ? decodeOpaqueMessage(message) : decodeStandardMessage(message));
  }
}
