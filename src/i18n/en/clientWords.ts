// Clients and their requests: what is asked for, and what became of it. P8

import { unreachable } from '../../base/assert.ts';
import type { ClientReply } from '../../raft/contract.ts';
import type { ClientId, ClientRequest, DictCommand, LogIndex, NodeId } from '../../raft/types.ts';
import type { ClientAnswer } from '../../session/facts/requestAttempts.ts';
import type { ClientOperation } from '../../trace/client.ts';
import type { DictRefusal } from '../../trace/command.ts';
import type { RequestRecord } from '../../trace/event.ts';
import { plain } from '../text.ts';
import { formatCommand, formatMembers } from './commandWords.ts';
import { clip, milliseconds, readModeWord } from './nouns.ts';
import { refused, replyReason } from './refusals.ts';

/** On one line: `set x=7`, `read x (lease)`, `members S1 S2 +S3`, `hand over to S3`. */
export function asked(request: ClientRequest): string {
  switch (request.op) {
    case 'propose':
      return formatCommand(request.command);
    case 'read':
      return `read ${request.key} (${readModeWord(request.mode)})`;
    case 'change':
      return `members ${formatMembers(request.voters, request.learners)}`;
    case 'transfer':
      return `hand over to ${request.target}`;
    default:
      return unreachable(request);
  }
}

/** A clause: `done at index 19`, `S2 is not the leader; ask S5`. `index`: where the leader put it; null: not known. */
function outcome(request: RequestRecord, index: LogIndex | null): string {
  const at = index === null ? '' : ` at index ${index}`;
  switch (request.status) {
    case 'pending':
      return index === null ? waiting(request) : `waiting for a majority${at}`;
    case 'ok':
      return `${result(request)}${at}`;
    case 'refused':
      return request.reason === null ? `${request.to} refused` : plain(replyReason(request.reason));
    case 'unknown':
      return request.reason === null ? `${request.to} stopped leading before it could tell` : plain(replyReason(request.reason));
  }
}

/** What a client that waits will hear in the end. */
function answerAhead(answer: ClientAnswer): string {
  if (answer.kind === 'doomed') {
    return `Entry ${answer.index} on ${answer.node} will never be committed. The client will hear “outcome unknown” once ${answer.node} stops leading.`;
  }
  if (answer.kind === 'open') {
    const { node, index } = answer;
    return `The client will hear “done” once ${node} has applied entry ${index}, or “outcome unknown” if ${node} stops leading first.`;
  }
  const told = { ok: '“done”', refused: '“refused”', unknown: '“outcome unknown”' }[answer.status];
  return `The client will hear ${told}, in event ${answer.event}.`;
}

/** What a request waits for that has no place in the log, as far as it can be told from outside. */
function waiting(request: RequestRecord): string {
  if (request.op === 'change') return 'waiting until the new members are committed';
  return request.op === 'transfer' ? `waiting until ${request.target} leads` : `waiting for ${request.to}`;
}

/** What came of it: `swapped`, `list of 3`, `was not there`, `is 7`. */
function result(request: RequestRecord): string {
  switch (request.op) {
    case 'propose':
      return commandResult(request.command, request.result);
    case 'read':
      return readResult(request.mode === 'local', request.result);
    case 'change':
      return 'done, committed';
    case 'transfer':
      return `done, ${request.target} leads`;
    default:
      return unreachable(request);
  }
}

function commandResult(command: DictCommand | null, result: RequestRecord['result']): string {
  if (command === null || 'set' in command) return 'done';
  if ('delete' in command) return result === false ? 'done, nothing was there' : 'deleted';
  if ('cas' in command) return result === false ? 'not swapped, another value was there' : 'swapped';
  return typeof result === 'number' ? `appended, ${result} in the list` : 'appended';
}

function readResult(local: boolean, result: RequestRecord['result']): string {
  const stale = local ? ', perhaps stale' : '';
  if (result === null) return `is not there${stale}`;
  return `is ${clip(Array.isArray(result) ? `[${result.join(', ')}]` : String(result))}${stale}`;
}

// The client bar: what is asked of the cluster by hand. P8, T6.3, T6.4

export const client = {
  form: 'Client request',
  operation: 'Operation',
  operations: { set: 'set', delete: 'delete', cas: 'compare-and-set', append: 'append', read: 'read' },
  /** The fields: their names, and what stands in them while they are empty. */
  fields: { key: 'key', expected: 'expected', absent: 'absent', value: 'value', newValue: 'new value' },
  expectAbsent: 'Expect the key to be absent',
  read: 'Read',
  modes: { log: 'through the log', readIndex: 'ReadIndex', lease: 'by lease', local: 'local, may be stale' },
  sendTo: 'Send to',
  nobodyLeads: 'There’s no leader right now',
  leads: (leader: NodeId) => `${leader} leads`,
  toLeader: 'to leader',
  toNode: (node: NodeId) => `to ${node}`,
  send: 'Send',
  sendTitle: 'Send (Enter)',
  noLeader: 'There’s no leader right now. Wait for an election, or choose a node to send to.',
  noNode: (node: NodeId) => `There’s no node ${node} in this cluster. Choose another one.`,
  /** Why a command can't be sent. */
  problem: (of: DictRefusal) => plain(refused(of)),
  addActing: 'Add an automatic client',
  session: {
    label: 'Client session',
    named: (session: string) => `Client session: ${session}`,
    none: 'none',
    sentAs: (client: ClientId, seq: number) => `Sent as command ${seq} of ${client}`,
    noneTitle: 'Client session: none, so a retry is another command',
    name: 'Client name',
    explained:
      'A client with a name numbers its commands. The cluster applies each number only once, even if several nodes get it. ' +
      'Without a name, a retry takes effect again.',
  },
  asked,
  outcome,
  answerAhead,
  states: { waiting: 'waiting', done: 'done', refused: 'refused', unknown: 'unknown' },
  took,
  notAgain: ', not applied again',
  fromSession: ', answered from its session, not applied again',
  none: 'nothing sent yet',
  requests: 'Requests',
  byHand: 'Requests sent by hand',
  show: 'Show the recent requests',
  recent: 'Recent requests, newest first',
  whereAndWhen: (node: NodeId, at: number) => `to ${node} at ${(at / 1000).toFixed(3)} s`,
  follow: { label: 'Follow the redirect', detail: 'If a node refuses and names the leader, the client asks the leader.' },
  ask: (node: NodeId) => `Ask ${node}`,
  retry: 'Retry',
  retryAt: 'Retry at',
  retryTitle: {
    read: 'Send it again',
    once: 'Send it again. It will take effect only once',
    again: 'Send it again. It may take effect twice',
  },
  retryChoice: (node: NodeId, is: 'leader' | 'before' | null) =>
    `Retry at ${node}${is === 'leader' ? ', the leader' : is === 'before' ? ', as before' : ''}`,
};

/** `34 ms`, in virtual time; `at once` for an answer in the same event. */
function took(ms: number | null): string {
  if (ms === null) return '';
  return ms === 0 ? 'at once' : milliseconds(ms);
}

// What clients that act by themselves ask for, and what came of it, as short as a mark has room for. P8, T6.3

/** `append list←c1.3`, `set x=c1.4`, `read x`. Whose command it is, its value says. */
export function asks(request: ClientRequest): string {
  if (request.op === 'propose' && request.command !== null) {
    const { client: _client, seq: _seq, ...command } = request.command;
    return formatCommand(command);
  }
  return request.op === 'read' ? `read ${request.key}` : request.op;
}

/** `→ 4`: the list's length, what was read, whether there was something to delete. Empty for what says nothing. */
export function resultMark({ outcome, asks: asked, result }: ClientOperation): string {
  if (outcome !== 'ok') return '';
  const words = resultWords(result);
  if (asked.op === 'read') return `→ ${words || 'nothing'}`;
  return words === '' ? '' : `→ ${words}`;
}

/** The interval's label: `append list←c1.3 → 4`. */
export function operation(of: ClientOperation): string {
  return both(asks(of.asks), resultMark(of));
}

/** The interval's label in several lengths, the longest first: whole, without the verb, what it is about alone, its number. */
export function labels(of: ClientOperation): readonly string[] {
  const { asks: asked, number, result: found } = of;
  const result = Array.isArray(found) && found.length > 1 ? `→ ${found.length} values` : resultMark(of);
  const about = aboutOf(asked);
  // A list by its name alone says little.
  const brief = asked.op === 'read' && Array.isArray(found) ? 'read' : about;
  return [both(asks(asked), result), both(about, result), brief, `#${number}`, String(number)];
}

/** The value that is written, or else the key. */
function aboutOf(asked: ClientRequest): string {
  if (asked.op === 'read') return asked.key;
  if (asked.op !== 'propose' || asked.command === null) return asked.op;
  const { command } = asked;
  if ('set' in command) return command.set[1];
  if ('append' in command) return command.append[1];
  return 'delete' in command ? command.delete : command.cas[2];
}

function both(first: string, second: string): string {
  return second === '' ? first : `${first} ${second}`;
}

function resultWords(result: ClientReply['result']): string {
  if (result === null) return '';
  if (typeof result === 'boolean') return result ? 'was there' : 'was not there';
  return clip(Array.isArray(result) ? `[${result.join(', ')}]` : String(result));
}
