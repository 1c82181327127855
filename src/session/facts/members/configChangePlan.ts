/** Previews a configuration change: the steps that it needs and its effect on the quorum (paper §6, dissertation chapter 4). */
import type { Configuration, NodeId, RaftOptions } from '../../../raft/types.ts';
import { type VoterSet, voterSetsOf, type TargetMembers } from './memberFacts.ts';

/**
 * A preview of a configuration change. `steps` lists, for each configuration entry that must commit, the sets of voters whose
 * majorities it needs.
 */
export type ConfigChangePlan =
  | { readonly kind: 'none'; readonly steps: readonly [] }
  /** Any leader would refuse the change. */
  | { readonly kind: 'refused'; readonly because: InvalidConfigChangeReason; readonly steps: readonly [] }
  /** Only learners change; the voters stay the same. */
  | { readonly kind: 'learners'; readonly steps: readonly (readonly VoterSet[])[] }
  | { readonly kind: 'single' | 'joint'; readonly consequences: ConfigChangeEffects; readonly steps: readonly (readonly VoterSet[])[] };

/**
 * Why a configuration change is invalid: it leaves no voters (paper §6), or it adds or removes several voters without joint
 * consensus (dissertation §4.1).
 */
export type InvalidConfigChangeReason = { readonly is: 'noVoter' } | { readonly is: 'severalVoters'; readonly moved: readonly NodeId[] };

/** The side effects of changing the set of voters. */
export interface ConfigChangeEffects {
  /** The new voters, which must first catch up with the leader's log (dissertation §4.2.1). */
  readonly catchUp: readonly NodeId[];
  /** The leader, if it is not among the new voters and must therefore step down. Otherwise null (dissertation §4.2.2). */
  readonly stepsDown: NodeId | null;
}

/** Previews what will happen if the leader is asked to change the configuration from `config` to `target`. */
export function planConfigChange(
  config: Configuration,
  target: TargetMembers,
  membership: RaftOptions['membership'],
  leader: NodeId | null,
): ConfigChangePlan {
  const moved = symmetricDifference(config.voters, target.voters);
  const final = voterSetsOf({ voters: target.voters, votersOutgoing: [] });
  if (target.voters.length === 0) return { kind: 'refused', because: { is: 'noVoter' }, steps: [] };
  if (moved.length === 0) {
    const learn = symmetricDifference(config.learners, target.learners);
    return learn.length === 0 ? { kind: 'none', steps: [] } : { kind: 'learners', steps: [final] };
  }
  const consequences = {
    catchUp: target.voters.filter((id) => !config.voters.includes(id)),
    stepsDown: leader === null || target.voters.includes(leader) ? null : leader,
  };
  if (membership === 'single') {
    if (moved.length > 1) return { kind: 'refused', because: { is: 'severalVoters', moved }, steps: [] };
    return { kind: 'single', consequences, steps: [final] };
  }
  const both = voterSetsOf({ voters: target.voters, votersOutgoing: config.voters });
  return { kind: 'joint', consequences, steps: [both, final] };
}

/** Returns the nodes that are in exactly one of the two lists. */
export function symmetricDifference(before: readonly NodeId[], after: readonly NodeId[]): NodeId[] {
  return [...before.filter((id) => !after.includes(id)), ...after.filter((id) => !before.includes(id))];
}
