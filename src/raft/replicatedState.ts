// The replicated state machine: a key-value store (the dict) and the client sessions that deduplicate retries (paper §5.3, thesis §6.3).

import { assertDefined, unreachable } from '../base/assert.ts';
import type { ClientReply } from './contract.ts';
import { entryAt } from './log.ts';
import { note } from './notes.ts';
import type { SessionFailureReason } from './failureReasons.ts';
import { decodeSnapshotState } from './snapshotState.ts';
import type { RaftNode } from './state.ts';
import { recordDecisionNote, type StepInProgress } from './step.ts';
import type { ClientId, DictCommand, DictValue, Entry, LogIndex } from './types.ts';

/** The result of applying one entry. `refused` is set if the client's session prevented the command from taking effect. */
export interface EntryApplyOutcome {
  readonly result: CommandReturnValue;
  readonly refused: SessionFailureReason | null;
}

/** The parts of a node that applying an entry reads or changes. */
export type StateMachine = Pick<RaftNode, 'dict' | 'sessions' | 'options'>;

/**
 * The context for applying entries: the state machine, the rules, and the list that collects the reasons for the node's decisions
 * (`Note`). The entries may be applied in a live step or in a replay.
 */
export interface StateMachineApplyContext extends Pick<StepInProgress, 'rules' | 'notes'> {
  readonly node: StateMachine;
}

/**
 * The value that a command returns to its client: null for set, whether the key existed for delete, whether it swapped for cas,
 * and the new length for append.
 */
export type CommandReturnValue = ClientReply['result'];

/**
 * Applies one command to `dict` and returns its result. Deterministic, so the same commands in the same order give the same dict
 * on every node. Appending to a key that holds a string changes nothing and returns null.
 */
export function applyCommand(dict: Map<string, DictValue>, command: DictCommand): CommandReturnValue {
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

// Client sessions make each command take effect once, however often it is sent (thesis §6.3). The session table is part of the
// replicated state, and therefore of snapshots.
//
// The thesis assigns client ids through a separate log entry. Here clients choose their own names, and the first command opens
// the session. The name of an expired session is remembered, so that a late retry is refused instead of being mistaken for a new
// client.

/** Applies the command of entry `index`, unless its session has already applied it or has expired. */
function applyInSession(context: StateMachineApplyContext, index: LogIndex, command: DictCommand): EntryApplyOutcome {
  const { node, rules } = context;
  const { client = '', seq = 0 } = command;
  const session = node.sessions.get(client);
  if (session?.expired === true) return refuseCommand(context, index, client, seq, { kind: 'sessionExpired', client });
  if (session !== undefined && rules.isRepeated(seq, session.seq)) {
    if (seq < session.seq) {
      return refuseCommand(context, index, client, seq, { kind: 'sequencePassed', client, seq, lastSeq: session.seq });
    }
    recordDecisionNote(context, note('commandRepeated', 'isRepeated', { client, seq, lastSeq: session.seq, index }));
    node.sessions.set(client, { ...session, usedAt: index });
    return { result: session.result, refused: null };
  }
  const result = applyCommand(node.dict, command);
  node.sessions.set(client, { seq, result, usedAt: index, expired: false });
  if (session === undefined) {
    recordDecisionNote(context, note('sessionOpened', 'isRepeated', { client, index }));
    expireOldestSession(context, index);
  }
  return { result, refused: null };
}

function refuseCommand(
  context: StateMachineApplyContext,
  index: LogIndex,
  client: ClientId,
  seq: number,
  refused: SessionFailureReason,
): EntryApplyOutcome {
  recordDecisionNote(context, note('sessionRefused', 'sessionExpired', { client, seq, index, reason: refused }));
  return { result: null, refused };
}

/**
 * Expires the least recently used session if there are too many. Depends only on the log, so all nodes expire the same session at
 * the same entry.
 */
function expireOldestSession(context: StateMachineApplyContext, index: LogIndex): void {
  const { node } = context;
  const { maxSessions } = node.options;
  if (maxSessions === null) return;
  const open = [...node.sessions].filter(([, session]) => !session.expired);
  if (open.length <= maxSessions) return;
  const [client, session] = open.reduce((oldest, one) => (one[1].usedAt < oldest[1].usedAt ? one : oldest));
  node.sessions.set(client, { ...session, result: null, expired: true });
  recordDecisionNote(context, note('sessionExpired', 'sessionExpired', { client, index, usedAt: session.usedAt }));
}

const NO_RESULT: EntryApplyOutcome = { result: null, refused: null };

/**
 * Applies one committed entry to the state machine. Configuration entries do nothing here, since they took effect when appended
 * (paper §6).
 */
export function applyEntry(context: StateMachineApplyContext, { index, command }: Entry): EntryApplyOutcome {
  const { node } = context;
  if (command === null || 'config' in command) return NO_RESULT;
  if ('read' in command) return { result: node.dict.get(command.read) ?? null, refused: null };
  if (command.client !== undefined) return applyInSession(context, index, command);
  const result = applyCommand(node.dict, command);
  return result === null ? NO_RESULT : { result, refused: null };
}

/**
 * Rebuilds the dict and sessions as of index `upTo`, by replaying entries on top of the snapshot (paper §7). O(entries since the
 * snapshot).
 */
export function replayStateMachine({ node, rules }: StepInProgress, upTo: LogIndex): Pick<StateMachine, 'dict' | 'sessions'> {
  const { snapshot, options } = node;
  const { dict, sessions } = snapshot === null ? { dict: new Map(), sessions: new Map() } : decodeSnapshotState(snapshot);
  const replay = { node: { dict, sessions, options }, rules, notes: null };
  for (let index = node.log.snapshotIndex + 1; index <= upTo; index += 1) {
    applyEntry(replay, assertDefined(entryAt(node.log, index), `applied entry ${index}`));
  }
  return { dict, sessions };
}
