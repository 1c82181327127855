/** The client bar: what is asked of the cluster by hand. P8, T6.3, T6.4 */
import type { DictRefusal } from '../../trace/refusal.ts';
import type { ClientId, NodeId } from '../../raft/types.ts';
import { milliseconds } from './nouns.ts';
import { plain } from '../text.ts';
import { refused } from './refusals.ts';
import { answerAhead, asked, outcome } from './requests.ts';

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
