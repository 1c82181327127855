// Verifies the remarks about what a user's Raft has left undone.

import type { NodeId } from '../../../raft/types.ts';
import type { UserCodeOmission } from '../../../session/facts/why/whyQuestions.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';

export function hasOmitted(now: SimulationGroundTruth, id: NodeId, omission: UserCodeOmission): boolean {
  const { commitIndex = 0, lastApplied = 0 } = now.memory(id);
  const own = now.run.events.slice(0, now.at).filter(({ node }) => node === id);
  if (omission === 'apply') return lastApplied < commitIndex;
  if (omission === 'heartbeat') return own.findLast(({ kind }) => kind === 'timer')?.sent.length === 0;
  const latest = own.findLast(({ kind, message }) => kind === 'deliver' && message?.message.type === 'AppendEntries');
  const request = latest?.message?.message;
  if (latest === undefined || request?.type !== 'AppendEntries') return false;
  if (omission === 'commit') return request.leaderCommit > commitIndex;
  if (omission === 'timer') return (now.slot(id).deadlineCause ?? 0) < latest.id;
  return own
    .slice(own.indexOf(latest))
    .every(({ sent }) => sent.every(({ message }) => message.type !== 'AppendEntriesReply' || message.to !== request.from));
}
