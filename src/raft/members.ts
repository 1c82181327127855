/** Lists the members of a configuration. A joint configuration has both the old and the new voters (paper §6). */
import type { Configuration, NodeId } from './types.ts';

/** Returns all voters and learners except `self`, without duplicates, voters first. */
export function otherMembers(config: Configuration, self: NodeId): NodeId[] {
  const members = new Set([...config.voters, ...config.votersOutgoing, ...config.learners]);
  members.delete(self);
  return [...members];
}

/** Returns all voters, including the outgoing ones of a joint configuration, without duplicates. */
export function allVoters(config: Configuration): NodeId[] {
  return config.votersOutgoing.length === 0 ? [...config.voters] : [...new Set([...config.voters, ...config.votersOutgoing])];
}
