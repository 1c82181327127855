/** Verifies explanations of membership: joint configurations, and nodes that are joining or have been removed. */
import type { Configuration, LogIndex, NodeId } from '../../../raft/types.ts';
import type { MembershipWhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { ExplanationTruthChecks } from './claims.ts';
import { HandSteppedSimulationCopy } from './handSteppedSimulationCopy.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';
import { isSameJson } from './whatIfChecks.ts';

export const membershipExplanationChecks: ExplanationTruthChecks<MembershipWhyQuestions> = {
  joint: ({ node, index, config, tally }, now) => {
    const { config: own, configIndex, commitIndex = 0 } = now.memory(node);
    return {
      is: {
        'it leads by that configuration':
          now.memory(node).role === 'leader' && own === config && configIndex === index && config.votersOutgoing.length > 0,
        'the entry is committed': (tally === null) === commitIndex >= index,
        'so many copies are known':
          tally === null ||
          tally.halves.every(({ voters, have }) => have === voters.filter((id) => knownMatchIndex(now, node, id) >= index).length),
      },
    };
  },
  catchesUp: ({ joining, round, target }, now) => ({
    is: {
      'a leader waits for them': now.slots.some(({ id, node }) => {
        const catchUp = node?.role === 'leader' ? node.change?.catchUp : null;
        return (
          catchUp?.round === round &&
          catchUp.target === target &&
          joining.every((each) => each.match === knownMatchIndex(now, id, each.node) && !node?.config.voters.includes(each.node))
        );
      }),
    },
  }),
  new: ({ node }, now) => ({
    is: {
      'no configuration in force has it': now.slots.every(
        ({ node: each }) => each === null || each.role !== 'leader' || !isMember(each.config, node),
      ),
      'nobody sends it anything': !now.isInFlight(({ to }) => to === node),
      'it doesn’t campaign': now.simulation.timersOf(node).electionAt === null,
    },
  }),
  removed: ({ node, index, campaigns }, now) => ({
    is: {
      'that entry took it out': index === null || wasRemovedAt(now, node, index),
      'it knows': !isMember(now.memory(node).config, node),
      'its own log has that entry': index === null || hasRemovalInLog(now, node, index),
      'it campaigns': campaigns === startsElection(now, node),
      'it doesn’t know yet that this is committed': !campaigns || (now.memory(node).commitIndex ?? 0) < (now.memory(node).configIndex ?? 0),
    },
    underPaperRules: {
      'no leader with its configuration counts it': campaigns || now.slots.every(({ id }) => !completesMajority(now, id, node)),
    },
  }),
  mistaken: ({ node, index, leader }, now) => ({
    is: {
      'it goes by that entry': isMember(now.memory(node).config, node) && now.memory(node).configIndex === index,
      'that was never committed': now.committed(index)?.term !== now.termAt(node, index),
      'the leader goes by another one':
        leader === null || (now.memory(leader).role === 'leader' && !isMember(now.memory(leader).config, node)),
    },
  }),
  disputedMember: ({ node }, now) => ({
    is: { 'it takes itself for a member': isMember(now.memory(node).config, node) },
  }),
  notTold: ({ node, index, sends, campaigns }, now) => ({
    is: {
      'that entry took it out': wasRemovedAt(now, node, index),
      'it takes itself for a member': isMember(now.memory(node).config, node),
      'that leader still sends to it, or none does':
        sends === null
          ? now.slots.every(({ node: each }) => each?.role !== 'leader' || each.progress[node] === undefined)
          : now.memory(sends).role === 'leader' && now.memory(sends).progress?.[node] !== undefined,
      'its election timer runs': campaigns === (now.simulation.timersOf(node).electionAt !== null),
    },
  }),
};

function hasRemovalInLog(now: SimulationGroundTruth, node: NodeId, index: LogIndex): boolean {
  const { entries, snapshotIndex } = now.log(node);
  const command = entries.find((entry) => entry.index === index)?.command ?? null;
  return index <= snapshotIndex || (command !== null && 'config' in command && !isMember(command.config, node));
}

/** Fires the node's election timer on a copy of the run. */
function startsElection(now: SimulationGroundTruth, node: NodeId): boolean {
  const event = new HandSteppedSimulationCopy(now.simulation).apply({ type: 'timer', node, which: 'election' });
  return event?.notes.some(({ what }) => what === 'electionStarted' || what === 'preVoteStarted') === true;
}

/** Checks on a copy of the run whether `leader`, if it has the members that `node` has, commits with it and one voter too few. */
function completesMajority(now: SimulationGroundTruth, leader: NodeId, node: NodeId): boolean {
  const { role, config, transfer, change } = now.memory(leader);
  if (role !== 'leader' || config === undefined || !isSameJson(config, now.memory(node).config)) return false;
  // These leaders accept no entry, are about to have other members, or need nobody's help.
  if (!now.isUp(leader) || transfer !== null || change?.catchUp || config.voters.length === 1) return false;
  const voters = config.voters.toSorted((a, b) => Number(b === leader) - Number(a === leader));
  const fork = new HandSteppedSimulationCopy(now.simulation);
  fork.apply({ type: 'partition', groups: [[...new Set([leader, node, ...voters.slice(0, voters.length >> 1)])]] });
  return fork.canCommitMore(leader);
}

/** Returns the last index that `leader` knows to be stored on `id`: the match index, or its own durable index. */
export function knownMatchIndex(now: SimulationGroundTruth, leader: NodeId, id: NodeId): LogIndex {
  const { durableIndex = 0, progress = {} } = now.memory(leader);
  return id === leader ? durableIndex : (progress[id]?.matchIndex ?? 0);
}

function isMember(config: Configuration | undefined, id: NodeId): boolean {
  return config !== undefined && [...config.voters, ...config.votersOutgoing, ...config.learners].includes(id);
}

/** Checks whether a configuration entry at `index` (null: at any index) has removed the node from the cluster. */
function wasRemovedAt(now: SimulationGroundTruth, node: NodeId, index: LogIndex | null): boolean {
  return now.run.events
    .slice(0, now.at)
    .some(({ notes }) =>
      notes.some(
        ({ what, values }) =>
          what === 'configInForce' &&
          (index === null || values.index === index) &&
          !isMember(values.config, node) &&
          isMember(values.before, node),
      ),
    );
}
