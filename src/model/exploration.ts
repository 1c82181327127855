// The entry points of the model checker. They explore the real Raft implementation or the abstract model within given bounds,
// check every invariant, and check that the implementation refines the model.

import type { Message } from '../raft/messages.ts';
import type { Rules } from '../raft/rules.ts';
import { ClusterStateSpace } from './clusterStateSpace.ts';
import type { RealNodeWithDisk } from './coreKeys.ts';
import {
  type RealRaftSearchBounds,
  createRealRaftMachine,
  realMessageInvariantView,
  realNodeInvariantView,
  toModelLog,
} from './coreMachine.ts';
import { nodeNameAt, type NodeTransition } from './machine.ts';
import {
  possibleAppendEntries,
  leaderAppendTransitions,
  type ModelBounds,
  createAbstractRaftMachine,
  type ModelMessage,
  abstractMessageStateKey,
  type ModelNode,
  abstractNodeStateKey,
  type ModelRules,
  correctModelRules,
  spontaneousNodeTransitions,
  receiveModelMessage,
} from './modelMachine.ts';
import { searchStateSpace, type SearchLimits, type SearchResult } from './stateSearch.ts';

/** The bounds that the test suite explores exhaustively: three nodes, two terms, two entries, one crash, and instant disks. */
export const exhaustivelyTestedBounds: RealRaftSearchBounds = {
  nodes: 3,
  terms: 2,
  entries: 2,
  crashes: 1,
  slowDisks: false,
  noOp: false,
  anyAppends: true,
};

export interface ExploreOptions extends SearchLimits {
  /** Count states that differ only in node names once. Defaults to true. */
  readonly symmetry?: boolean;
  /** Send replies eagerly and discard obsolete messages (see clusterStateSpace.ts). Defaults to true. */
  readonly reduced?: boolean;
  /** Check every step of the implementation against the model. Defaults to true, but has no effect with `slowDisks`. */
  readonly refine?: boolean;
}

export interface ExplorationResult extends SearchResult {
  /** The number of distinct single-node states. */
  readonly nodeStates: number;
  /** The number of distinct single-node steps. Each was executed once. */
  readonly steps: number;
}

/** Explores every reachable state of the real Raft implementation within `bounds`, stopping at the first violation. */
export function modelCheckRealRaft(bounds: RealRaftSearchBounds, rules?: Rules, options: ExploreOptions = {}): ExplorationResult {
  const { symmetry = true, reduced = true, refine = true } = options;
  const space = new ClusterStateSpace(createRealRaftMachine(bounds, rules), {
    symmetry,
    reduced,
    ...(refine && !bounds.slowDisks ? { onStep: (before, message, action) => checkRefinement(bounds, before, message, action) } : {}),
  });
  return { ...searchStateSpace(space, options), nodeStates: space.nodeStates, steps: space.steps };
}

/** Explores every reachable state of the abstract model within `bounds`, stopping at the first violation. */
export function modelCheckAbstractRaft(bounds: ModelBounds, rules?: ModelRules, options: ExploreOptions = {}): ExplorationResult {
  const { symmetry = true, reduced = true } = options;
  const space = new ClusterStateSpace(createAbstractRaftMachine(bounds, rules), { symmetry, reduced });
  return { ...searchStateSpace(space, options), nodeStates: space.nodeStates, steps: space.steps };
}

// Refinement: every step of the real implementation must correspond to zero or more steps of the abstract model.
//
// Each distinct single-node step is compared once: the node before and after, as the model sees it, and the messages sent. The
// implementation may do in one step what takes the model several (count the last vote, become leader, append a no-op), or
// something that the model can't see (move nextIndex). A step touches only one node and the messages, and every step that occurs
// is compared, so every run within the bounds is also a run of the model.
//
// The check needs instant disks. The model's steps are durable, whereas a crash that loses a pending write undoes a step.

/** The maximum number of model steps for one real step: count the last vote, become leader, append a no-op, commit. */
const MAX_MODEL_STEPS = 4;

/**
 * Checks that a step of the real implementation corresponds to zero or more steps of the model. Returns the violation, or null if
 * it does.
 */
export function checkRefinement(
  bounds: RealRaftSearchBounds,
  before: RealNodeWithDisk,
  message: Message | null,
  action: NodeTransition<RealNodeWithDisk, Message>,
): string | null {
  const goal = toModel(action.node);
  const sent = action.sent.map((each) => abstractMessageStateKey(messageToModel(each)));
  const walk = (node: ModelNode, allowed: ReadonlySet<string>, left: number): boolean => {
    const sendable = new Set([...allowed, ...possibleAppendEntries(node, bounds).map(abstractMessageStateKey)]);
    if (abstractNodeStateKey(node) === abstractNodeStateKey(goal) && sent.every((key) => sendable.has(key))) return true;
    if (left === 0) return false;
    return modelActionsTowards(node, goal, bounds).some((next) =>
      walk(next.node, new Set([...sendable, ...next.sent.map(abstractMessageStateKey)]), left - 1),
    );
  };
  const start = toModel(before);
  const first = message === null ? { node: start, sent: [] } : receiveModelMessage(start, messageToModel(message), correctModelRules);
  if (walk(first.node, new Set(first.sent.map(abstractMessageStateKey)), MAX_MODEL_STEPS)) return null;
  return `Refinement: no steps of the model do what "${action.label}" does: ${abstractNodeStateKey(start)} → ${abstractNodeStateKey(goal)}, sent ${sent.join('; ')}`;
}

/** Returns the model's spontaneous actions. The only client command considered is the one that the real node appended. */
function modelActionsTowards(
  node: ModelNode,
  goal: ModelNode,
  bounds: RealRaftSearchBounds,
): readonly NodeTransition<ModelNode, ModelMessage>[] {
  const given = goal.log[node.log.length];
  const actions = spontaneousNodeTransitions(node, { entries: Infinity, crashes: 0 }, bounds, correctModelRules);
  return given === undefined ? actions : [...actions, ...leaderAppendTransitions(node, given.command)];
}

/** Converts a real node to a node of the model. */
function toModel(node: RealNodeWithDisk): ModelNode {
  const { position, role, term, votedFor, log, commitIndex, match } = realNodeInvariantView(node);
  // Renaming permutes `voters`, so iterate over positions instead of names.
  const votes = node.memory.config.voters
    .map((_, at) => at)
    .filter((at) => role === 'candidate' && node.memory.votes[nodeNameAt(at)] === true);
  return { position, term, votedFor, log, role, commitIndex, votes, match: match ?? [] };
}

/** Converts a real message to a message of the model, in which a refusal carries only its term. */
function messageToModel(message: Message): ModelMessage {
  const { from, to, term, match } = realMessageInvariantView(message);
  const envelope = { from, to, term };
  switch (message.type) {
    case 'RequestVote':
      return { ...envelope, type: 'RequestVote', lastIndex: message.lastLogIndex, lastTerm: message.lastLogTerm };
    case 'RequestVoteReply':
      return { ...envelope, type: 'Vote', granted: message.voteGranted };
    case 'AppendEntries': {
      const { prevLogIndex: prevIndex, prevLogTerm: prevTerm, leaderCommit: commit } = message;
      const entries = toModelLog({ entries: [...message.entries], snapshotIndex: 0, snapshotTerm: 0 });
      return { ...envelope, type: 'AppendEntries', prevIndex, prevTerm, entries, commit };
    }
    case 'AppendEntriesReply':
      return { ...envelope, type: 'Ack', success: message.success, match };
    default:
      throw new Error(`the model has no ${message.type} of ${nodeNameAt(from)}`);
  }
}
