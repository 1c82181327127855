/**
 * A test oracle that finds out whether a leader can commit right now, by running the built-in Raft implementation on copies of
 * the nodes. It is independent of the page's own analysis.
 */
import { rulesWithBugs } from '../../../bugs/registry.ts';
import type { Message } from '../../../raft/messages.ts';
import type { NodeInput } from '../../../raft/contract.ts';
import { stepRaftNode } from '../../../raft/node.ts';
import { allVoters } from '../../../raft/members.ts';
import type { NodeId } from '../../../raft/types.ts';
import { toLocalTime } from '../../../simulation/clock.ts';
import { isNetworkLinkCut } from '../../../simulation/network.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { SimulatedNode } from '../../../simulation/slots.ts';

/** Enough heartbeat rounds to resend everything that a follower lacks, including a snapshot in small chunks. */
const MAX_ROUNDS = 400;

/** A node input without `now`, which is filled in from the receiving node's own clock. */
type InputWithoutTime = NodeInput extends infer Input ? (Input extends NodeInput ? Omit<Input, 'now'> : never) : never;

/**
 * Proposes one more entry and returns whether it commits under the best conditions: messages to and from the leader arrive
 * instantly wherever both directions are open, disk writes finish instantly, no other timer fires, and messages to or from nodes
 * in a later term are delivered last.
 */
export function leaderCanCommitProposal(simulation: Simulation, leader: NodeId): boolean {
  const { slots, network, setup } = simulation.checkpoint();
  const rules = rulesWithBugs(setup.cluster.bugs);
  const slotOf = (id: NodeId): SimulatedNode | undefined => slots.find((slot) => slot.id === id);
  const memory = slotOf(leader)?.node ?? null;
  if (memory === null || slotOf(leader)?.status !== 'up') return false;
  const led = memory.currentTerm;
  const queue: Message[] = [];

  const post = (message: Message): void => {
    const { from, to } = message;
    if (from !== leader && to !== leader) return;
    if (!isNetworkLinkCut(network, from, to) && !isNetworkLinkCut(network, to, from) && slotOf(to)?.status === 'up') queue.push(message);
  };
  const handle = (id: NodeId, input: InputWithoutTime): void => {
    const slot = slotOf(id);
    if (slot?.status !== 'up' || slot.node === null) return;
    const { node } = slot;
    const now = toLocalTime(slot.clock, simulation.now);
    const { sendNow, persist, sendAfterPersist } = stepRaftNode(node, { now, ...input }, rules);
    for (const message of sendNow) post(message);
    for (const { id: write } of persist) handle(id, { kind: 'persisted', write });
    for (const message of sendAfterPersist) post(message);
  };
  const isAhead = ({ from, to }: Message): boolean => (slotOf(from === leader ? to : from)?.node?.currentTerm ?? 0) > led;
  const deliver = (wanted: (message: Message) => boolean): boolean => {
    const at = queue.findIndex(wanted);
    const [message] = at === -1 ? [] : queue.splice(at, 1);
    if (message !== undefined) handle(message.to, { kind: 'message', message });
    return message !== undefined;
  };

  for (const { id, writes } of slots)
    for (const { write, gated } of writes) {
      handle(id, { kind: 'persisted', write: write.id });
      gated.forEach(post);
    }
  memory.transfer = null;
  handle(leader, { kind: 'propose', request: Number.MAX_SAFE_INTEGER, command: { set: ['tried', '1'] } });
  // A leader that is being removed steps down as soon as its removal commits (paper §6), so wait for that entry instead.
  const isLeaving = !allVoters(memory.config).includes(leader);
  const wanted = isLeaving ? memory.configIndex : memory.log.snapshotIndex + memory.log.entries.length;
  const isDone = (): boolean => memory.currentTerm === led && memory.commitIndex >= wanted;
  for (let round = 0; round < MAX_ROUNDS && memory.role === 'leader' && !isDone(); round += 1) {
    handle(leader, { kind: 'heartbeat' });
    while (!isDone() && deliver((message) => !isAhead(message)));
  }
  while (!isDone() && deliver(() => true));
  return isDone();
}
