// Describes the outcomes of client requests, and defines the labels of the form for sending a request manually (paper §8).

import { truncateText } from '../../base/truncateText.ts';
import { unreachable } from '../../base/assert.ts';
import type { ClientId, DictCommand, LogIndex, NodeId } from '../../raft/types.ts';
import type { PredictedClientReply } from '../../session/facts/requestAttempts.ts';
import type { InvalidDictWriteRefusal } from '../../trace/command.ts';
import type { RequestRecord } from '../../trace/event.ts';
import { plainText } from '../text.ts';
import { formatAtTime, formatMs } from './nouns.ts';
import { formatClientRequest } from './requestLabels.ts';
import { describeCommandRefusal, describeRequestFailure } from './refusals.ts';

/** These reasons stay on the page after it has shown that the command is gone. */
const MAY_STILL_COMMIT: ReadonlySet<string> = new Set(['leadLostBeforeApplied', 'leadLostBeforeChange', 'crashed']);

/**
 * Describes a request's outcome as a clause: `done at index 19`, `S2 is not the leader; ask S5`. `index` is the request's log
 * index, or null if unknown.
 */
function describeOutcome(request: RequestRecord, index: LogIndex | null): string {
  const at = index === null ? '' : ` at index ${index}`;
  switch (request.status) {
    case 'pending':
      return index === null ? describeWait(request) : `waiting for a majority${at}`;
    case 'ok':
      return `${describeResult(request)}${at}`;
    case 'refused':
      return request.reason === null ? `${request.to} refused` : plainText(describeRequestFailure(request.reason));
    case 'unknown':
      return request.reason === null
        ? `${request.to} stopped leading before it could tell`
        : `${plainText(describeRequestFailure(request.reason))}${MAY_STILL_COMMIT.has(request.reason.kind) ? ', for all the client knows' : ''}`;
  }
}

/** Describes the reply that a waiting client will eventually get. */
function describeExpectedReply(answer: PredictedClientReply): string {
  if (answer.kind === 'doomed') {
    return `Entry ${answer.index} on ${answer.node} will never be committed. The client will get “outcome unknown” once ${answer.node} stops leading.`;
  }
  if (answer.kind === 'open') {
    const { node, index } = answer;
    return `The client will get OK once ${node} has applied entry ${index}, or “outcome unknown” if ${node} stops leading first.`;
  }
  const reply = { ok: 'OK', refused: '“refused”', unknown: '“outcome unknown”' }[answer.status];
  return `The client will get ${reply}, in event ${answer.event}.`;
}

/** Says what a pending request without a log index is waiting for, as far as that is visible from outside the node. */
function describeWait(request: RequestRecord): string {
  if (request.op === 'change') return 'waiting until the new members are committed';
  return request.op === 'transfer' ? `waiting until ${request.target} leads` : `waiting for ${request.to}`;
}

/** Describes the result of a successful request: `swapped`, `deleted`, `is 7`. */
function describeResult(request: RequestRecord): string {
  switch (request.op) {
    case 'propose':
      return commandResult(request.command, request.result);
    case 'read':
      return readResult(request.mode === 'local', request.result);
    case 'change':
      return 'got OK, committed';
    case 'transfer':
      return `got OK, ${request.target} leads`;
    default:
      return unreachable(request);
  }
}

function commandResult(command: DictCommand | null, result: RequestRecord['result']): string {
  if (command === null || 'set' in command) return 'got OK';
  if ('delete' in command) return result === false ? 'got OK, nothing was there' : 'deleted';
  if ('cas' in command) return result === false ? 'not swapped, the comparison failed' : 'swapped';
  return typeof result === 'number' ? `appended, ${result} in the list` : 'not appended, the value isn’t a list';
}

function readResult(local: boolean, result: RequestRecord['result']): string {
  const stale = local ? ', perhaps stale' : '';
  if (result === null) return `is not there${stale}`;
  return `is ${truncateText(Array.isArray(result) ? `[${result.join(', ')}]` : String(result))}${stale}`;
}

// Labels of the form in which the user sends client requests to the cluster by hand (paper §8, dissertation §6.3 and §6.4).

export const clientRequestFormWords = {
  form: 'Client request',
  operation: 'Operation',
  operations: { set: 'set', delete: 'delete', cas: 'compare-and-set', append: 'append', read: 'read' },
  /** The names of the input fields, which are also their placeholders. */
  fields: { key: 'key', expected: 'expected', absent: 'absent', value: 'value', newValue: 'new value' },
  expectAbsent: 'Expect the key to be absent',
  read: 'Read',
  noLeases: 'A lease needs CheckQuorum. Without it, the built-in Raft answers by ReadIndex instead.',
  modes: { log: 'through the log', readIndex: 'ReadIndex', lease: 'by lease', follower: 'at a follower', local: 'local, may be stale' },
  sendTo: 'Target node',
  nobodyLeads: 'There’s no leader right now',
  leads: (leader: NodeId) => `${leader} leads`,
  toLeader: 'to leader',
  toNode: (node: NodeId) => `to ${node}`,
  write: 'Write',
  submitTitle: (label: string) => `${label} (Enter)`,
  noLeader: 'There’s no leader right now. Wait for an election, or choose a node.',
  noNode: (node: NodeId) => `There’s no node ${node} in this cluster. Choose another one.`,
  /** Explains why a command can't be sent. */
  problem: (of: InvalidDictWriteRefusal) => plainText(describeCommandRefusal(of)),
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
  asked: formatClientRequest,
  outcome: describeOutcome,
  answerAhead: describeExpectedReply,
  states: { waiting: 'waiting', done: 'got OK', refused: 'refused', unknown: 'unknown' },
  took: formatDuration,
  notAgain: ', not applied again',
  fromSession: ', reply taken from its session, not applied again',
  none: 'nothing sent yet',
  requests: 'Requests',
  byHand: 'Requests sent by hand',
  show: 'Show the recent requests',
  recent: 'Recent requests, newest first',
  whereAndWhen: (node: NodeId, at: number | null) => `to ${node}${formatAtTime(at)}`,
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

/** Formats a request's duration in virtual time: `34 ms`, or `at once` if it took no time. Empty for null. */
function formatDuration(ms: number | null): string {
  if (ms === null) return '';
  return ms === 0 ? 'at once' : formatMs(ms);
}
