// Holds elections on copies of the nodes, to predict who could win. Every message arrives and every disk write completes instantly.

import { rulesOfNode } from '../../bugs/registry.ts';
import { createNodeProgram } from '../../hosts/nodeProgram.ts';
import type { NodeInput } from '../../raft/contract.ts';
import type { Message } from '../../raft/messages.ts';
import { stepRaftNode } from '../../raft/node.ts';
import type { Rules } from '../../raft/rules.ts';
import type { NodeId } from '../../raft/types.ts';
import { toLocalTime } from '../../simulation/clock.ts';
import { isNetworkLinkCut, losesAllMessages } from '../../simulation/network.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import { failsNextWrite, type SimulatedNode } from '../../simulation/slots.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { DryRunElection } from '../contract/dryRun.ts';
import { WRITE_FAILED } from '../../trace/diskCommand.ts';

/**
 * Maximum number of trial elections per candidate. The first teaches the candidate the latest term, and in the second no node has
 * voted yet.
 */
const MAX_TRIAL_ELECTIONS = 3;

/** An election with a pre-vote takes four messages for each voter. User code may ask again after every refusal, and so never stop. */
const MAX_TRIAL_MESSAGES_PER_NODE = 20;

/**
 * Returns the final outcome if `candidate` is the only node that keeps starting elections. A later term or an earlier vote at
 * other nodes defeats it only once, whereas an outdated log defeats it every time. Mutates the nodes in `state`.
 */
export function simulateRepeatedElections(state: SimulationState, candidate: NodeId, at: VirtualMs, rules: Rules): DryRunElection {
  let poll = simulateElection(state, candidate, at, rules);
  for (let tries = 1; tries < MAX_TRIAL_ELECTIONS && !poll.wins; tries += 1) poll = simulateElection(state, candidate, at, rules);
  return poll;
}

/** Holds one trial election, in which `candidate`'s election timer fires at virtual time `at`. Mutates the nodes in `state`. */
export function simulateElection({ slots, network }: SimulationState, candidate: NodeId, at: VirtualMs, rules: Rules): DryRunElection {
  const slotOf = (id: NodeId): SimulatedNode | undefined => slots.find((slot) => slot.id === id);
  const asked = new Set<NodeId>();
  const unreached = new Set<NodeId>();
  const answers = new Map<NodeId, boolean>();
  const ahead = new Set<NodeId>();
  const subject = slotOf(candidate);
  const queue: Message[] = [];
  const send = (messages: readonly Message[]): void => {
    for (const message of messages) {
      const { from, to } = message;
      // Ignore messages that aren't part of this election, such as those that the winner sends as leader.
      if ((from !== candidate && to !== candidate) || !message.type.includes('Vote')) continue;
      const arrives = slotOf(to)?.status === 'up' && !isNetworkLinkCut(network, from, to) && !losesAllMessages(network, from, to);
      if (!arrives) unreached.add(from === candidate ? to : from);
      else queue.push(message);
      if (!arrives || !('voteGranted' in message)) continue;
      answers.set(from, message.voteGranted);
      // In etcd's design, a granted pre-vote carries the proposed term.
      if (!message.voteGranted && message.term > (subject?.node?.currentTerm ?? 0)) ahead.add(from);
    }
  };
  // A node that is being removed ignores `campaign`, but its timer still starts an election (thesis §4.2.2).
  const isByTimer = subject?.node?.config.voters.includes(candidate) === false;
  send(stepNodeInstantly(subject, { kind: isByTimer ? 'election' : 'campaign' }, at, rules));
  // Process every reply, even after a majority: one from a later term still makes the candidate step down.
  for (const [count, message] of queue.entries()) {
    if (count === MAX_TRIAL_MESSAGES_PER_NODE * slots.length) break;
    if (message.from === candidate) asked.add(message.to);
    send(stepNodeInstantly(slotOf(message.to), { kind: 'message', message }, at, rules));
  }
  const nodesWhere = (predicate: (id: NodeId) => boolean): NodeId[] => slots.map(({ id }) => id).filter(predicate);
  return {
    candidate,
    wins: subject?.node?.role === 'leader',
    yes: nodesWhere((id) => answers.get(id) === true && !ahead.has(id)),
    no: nodesWhere((id) => answers.get(id) === false && !ahead.has(id)),
    ahead: nodesWhere((id) => ahead.has(id)),
    silent: nodesWhere((id) => asked.has(id) && !answers.has(id) && !unreached.has(id)),
    unreached: nodesWhere((id) => unreached.has(id)),
  };
}

type ElectionInput = { readonly kind: 'campaign' | 'election' } | { readonly kind: 'message'; readonly message: Message };

/**
 * Feeds one input to a node, completes its disk writes immediately, and returns all the messages that it sends. A node that
 * throws, or writes to a full disk, is marked as down.
 */
function stepNodeInstantly(slot: SimulatedNode | undefined, input: ElectionInput, at: VirtualMs, rules: Rules): Message[] {
  if (slot?.status !== 'up' || slot.node === null) return [];
  // A write that is already pending fails first.
  if (failsNextWrite(slot) && slot.writes.length > 0) return [];
  const { node, clock } = slot;
  const now = toLocalTime(clock, at);
  const code = slot.code ?? node.code;
  const sent: Message[] = [];
  const feed = (next: NodeInput): void => {
    const { sendNow, persist, sendAfterPersist } = code
      ? createNodeProgram({ bugs: [], code }).step(node, { ...next, code })
      : stepRaftNode(node, next, rulesOfNode(node, rules));
    sent.push(...sendNow);
    if (slot.diskMode === 'full' && persist.length > 0) throw new Error(WRITE_FAILED);
    for (const { id } of persist) feed({ kind: 'persisted', now, write: id });
    sent.push(...sendAfterPersist);
  };
  try {
    // Earlier writes complete first. What they release isn't part of this election.
    for (const { write } of slot.writes.splice(0)) feed({ kind: 'persisted', now, write: write.id });
    sent.length = 0;
    feed({ ...input, now });
  } catch {
    slot.status = 'down';
  }
  return sent;
}
