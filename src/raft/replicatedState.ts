// The replicated state machine: the dict, the clients' sessions, and what a committed entry does to them. P5.3, T6.3

import { present, unreachable } from '../base/assert.ts';
import type { ClientReply } from './contract.ts';
import { entryAt } from './log.ts';
import { note, type SessionReason } from './notes.ts';
import { decodeState } from './snapshotState.ts';
import type { RaftNode } from './state.ts';
import { addNote, type Step } from './step.ts';
import type { ClientId, DictCommand, DictValue, Entry, LogIndex } from './types.ts';

/** What an entry returned; `refused`: why its session didn't let it take effect. */
export interface AppliedEntry {
  readonly result: ApplyResult;
  readonly refused: SessionReason | null;
}

/** What entries are applied to. */
export type StateMachine = Pick<RaftNode, 'dict' | 'sessions' | 'options'>;

/** A machine, the rules it goes by, and where its reasons are kept: a step, or a replay of what was applied. */
export interface Applying extends Pick<Step, 'rules' | 'notes'> {
  readonly node: StateMachine;
}

// The replicated dict: the state machine that committed entries are applied to, in log order. P5.3

/** What a command returns to its client. set: null; delete: was it there; cas: did it swap; append: the new length. */
export type ApplyResult = ClientReply['result'];

/**
 * Applies one command to `dict`. Deterministic: the same commands in the same
 * order give the same dict on every node.
 *
 * An append to a key that holds text makes no list of it and returns null.
 */
export function applyCommand(dict: Map<string, DictValue>, command: DictCommand): ApplyResult {
  if ('set' in command) {
    dict.set(command.set[0], command.set[1]);
    return null;
  }
  if ('delete' in command) return dict.delete(command.delete);
  if ('cas' in command) {
    const [key, expected, next] = command.cas;
    const have = dict.get(key) ?? null;
    if (have !== expected) return false;
    dict.set(key, next);
    return true;
  }
  if ('append' in command) return append(dict, command.append[0], command.append[1]);
  return unreachable(command);
}

function append(dict: Map<string, DictValue>, key: string, value: string): number | null {
  const have = dict.get(key);
  if (typeof have === 'string') return null;
  const list = have === undefined ? [value] : [...have, value];
  dict.set(key, list);
  return list.length;
}

// Client sessions: each command of a client takes effect once, however often it
// is sent. The table is part of the replicated state, and so of snapshots. T6.3
//
// The dissertation hands out client ids by an entry of their own. Here clients
// bring their names, the first command opens the session, and the name of an
// expired session is kept, so that a late retry is refused and not taken for a
// new client.

/** Applies the command of entry `index` once for its client. */
function applyInSession(applying: Applying, index: LogIndex, command: DictCommand): AppliedEntry {
  const { node, rules } = applying;
  const { client = '', seq = 0 } = command;
  const session = node.sessions.get(client);
  if (session?.expired === true) return refuse(applying, index, client, seq, { kind: 'sessionExpired', client });
  if (session !== undefined && rules.isRepeated(seq, session.seq)) {
    if (seq < session.seq) {
      return refuse(applying, index, client, seq, { kind: 'sequencePassed', client, seq, lastSeq: session.seq });
    }
    addNote(applying, note('commandRepeated', 'isRepeated', { client, seq, lastSeq: session.seq, index }));
    node.sessions.set(client, { ...session, usedAt: index });
    return { result: session.result, refused: null };
  }
  const result = applyCommand(node.dict, command);
  node.sessions.set(client, { seq, result, usedAt: index, expired: false });
  if (session === undefined) {
    addNote(applying, note('sessionOpened', 'isRepeated', { client, index }));
    expireOldest(applying, index);
  }
  return { result, refused: null };
}

function refuse(applying: Applying, index: LogIndex, client: ClientId, seq: number, refused: SessionReason): AppliedEntry {
  addNote(applying, note('sessionRefused', 'sessionExpired', { client, seq, index, reason: refused }));
  return { result: null, refused };
}

/** Every node decides this by the log alone, so all expire the same sessions at the same entry. */
function expireOldest(applying: Applying, index: LogIndex): void {
  const { node } = applying;
  const { maxSessions } = node.options;
  if (maxSessions === null) return;
  const open = [...node.sessions].filter(([, session]) => !session.expired);
  if (open.length <= maxSessions) return;
  const [client, session] = open.reduce((oldest, one) => (one[1].usedAt < oldest[1].usedAt ? one : oldest));
  node.sessions.set(client, { ...session, result: null, expired: true });
  addNote(applying, note('sessionExpired', 'sessionExpired', { client, index, usedAt: session.usedAt }));
}

// The state machine: what one committed entry does to dict and sessions. P5.3, T6.3

const NOTHING: AppliedEntry = { result: null, refused: null };

/** Applies `entry`. Its whole input is the entry, so every node gets the same. Configurations took effect when appended (P6). */
export function applyEntry(applying: Applying, { index, command }: Entry): AppliedEntry {
  const { node } = applying;
  if (command === null || 'config' in command) return NOTHING;
  if ('read' in command) return { result: node.dict.get(command.read) ?? null, refused: null };
  if (command.client !== undefined) return applyInSession(applying, index, command);
  const result = applyCommand(node.dict, command);
  return result === null ? NOTHING : { result, refused: null };
}

// The state machine's state at an earlier index, made again from the snapshot and the entries after it. P7

/** Dict and sessions when `upTo` had been applied. O(entries since the snapshot) */
export function replayState({ node, rules }: Step, upTo: LogIndex): Pick<StateMachine, 'dict' | 'sessions'> {
  const { snapshot, options } = node;
  const { dict, sessions } = snapshot === null ? { dict: new Map(), sessions: new Map() } : decodeState(snapshot);
  const again = { node: { dict, sessions, options }, rules, notes: null };
  for (let index = node.log.snapshotIndex + 1; index <= upTo; index += 1) {
    applyEntry(again, present(entryAt(node.log, index), `applied entry ${index}`));
  }
  return { dict, sessions };
}
