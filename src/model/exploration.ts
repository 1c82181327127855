// A search with everything on: the real core or the model, within bounds, every invariant, and the model as its measure.

import type { Message } from '../raft/messages.ts';
import type { Rules } from '../raft/rules.ts';
import { ClusterSpace } from './clusterSpace.ts';
import type { CoreNode } from './coreKeys.ts';
import { type CoreBounds, coreMachine, coreMessageView, coreNodeView, seenLog } from './coreMachine.ts';
import { nameOf, type NodeAction } from './machine.ts';
import {
  appendEntries,
  clientRequest,
  type ModelBounds,
  modelMachine,
  type ModelMessage,
  modelMessageKey,
  type ModelNode,
  modelNodeKey,
  type ModelRules,
  modelRules,
  ownActs,
  receive,
} from './modelMachine.ts';
import { search, type SearchLimits, type SearchResult } from './stateSearch.ts';

/** What `npm test` explores to its end: the bounds of the model, its own messages and more, disks that write at once. */
export const testedBounds: CoreBounds = {
  nodes: 3,
  terms: 2,
  entries: 2,
  crashes: 1,
  slowDisks: false,
  noOp: false,
  anyAppends: true,
};

export interface ExploreOptions extends SearchLimits {
  /** Count states that differ only in names once; on unless told. */
  readonly symmetry?: boolean;
  /** Answer at once and forget what can't matter any more (clusterSpace.ts); on unless told. */
  readonly reduced?: boolean;
  /** Hold every step of the core against the model; on unless told, where disks write at once. */
  readonly refine?: boolean;
}

export interface Explored extends SearchResult {
  /** Different states of a single node. */
  readonly nodeStates: number;
  /** Different steps of a single node; each was taken by the machine once. */
  readonly steps: number;
}

/** Drives the real core through everything within `bounds`. */
export function exploreCore(bounds: CoreBounds, rules?: Rules, options: ExploreOptions = {}): Explored {
  const { symmetry = true, reduced = true, refine = true } = options;
  const space = new ClusterSpace(coreMachine(bounds, rules), {
    symmetry,
    reduced,
    ...(refine && !bounds.slowDisks ? { onStep: (before, message, act) => unmatchedStep(bounds, before, message, act) } : {}),
  });
  return { ...search(space, options), nodeStates: space.nodeStates, steps: space.steps };
}

/** Drives the model through everything within `bounds`. */
export function exploreModel(bounds: ModelBounds, rules?: ModelRules, options: ExploreOptions = {}): Explored {
  const { symmetry = true, reduced = true } = options;
  const space = new ClusterSpace(modelMachine(bounds, rules), { symmetry, reduced });
  return { ...search(space, options), nodeStates: space.nodeStates, steps: space.steps };
}

// Does every step of the real core have its counterpart in the abstract model?
// Each different step of a single node that a search meets is compared once:
// the node before and after as the model sees it, and what was sent. The core
// may do in one step what the model does in a few (count the last vote, lead,
// append a no-op), or what the model doesn't see at all (move nextIndex). As a
// step touches one node and the messages, and all steps of a node that occur
// are compared, every run within the bounds is a run of the model.
//
// Only with disks that write at once: a crash that loses a write under way
// takes back what the node did, and the model's steps are durable.

/** Most steps of the model for one of the core: the last vote counted, leading, a no-op, committing. */
const MOST_STEPS = 4;

/** Says why `act` from `before` is no step of the model; null when it is one, several or none. */
export function unmatchedStep(
  bounds: CoreBounds,
  before: CoreNode,
  message: Message | null,
  act: NodeAction<CoreNode, Message>,
): string | null {
  const goal = toModel(act.node);
  const sent = act.sent.map((each) => modelMessageKey(messageToModel(each)));
  const walk = (node: ModelNode, allowed: ReadonlySet<string>, left: number): boolean => {
    const may = new Set([...allowed, ...appendEntries(node, bounds).map(modelMessageKey)]);
    if (modelNodeKey(node) === modelNodeKey(goal) && sent.every((key) => may.has(key))) return true;
    if (left === 0) return false;
    return stepsOf(node, goal, bounds).some((next) => walk(next.node, new Set([...may, ...next.sent.map(modelMessageKey)]), left - 1));
  };
  const start = toModel(before);
  const first = message === null ? { node: start, sent: [] } : receive(start, messageToModel(message), modelRules);
  if (walk(first.node, new Set(first.sent.map(modelMessageKey)), MOST_STEPS)) return null;
  return `Refinement: no steps of the model do what "${act.label}" does: ${modelNodeKey(start)} → ${modelNodeKey(goal)}, sent ${sent.join('; ')}`;
}

/** What the model may do next by itself; of the commands that clients may give, only the one that the core was given. */
function stepsOf(node: ModelNode, goal: ModelNode, bounds: CoreBounds): readonly NodeAction<ModelNode, ModelMessage>[] {
  const given = goal.log[node.log.length];
  const acts = ownActs(node, { entries: Infinity, crashes: 0 }, bounds, modelRules);
  return given === undefined ? acts : [...acts, ...clientRequest(node, given.command)];
}

/** A real node as the model sees it. */
function toModel(node: CoreNode): ModelNode {
  const { place, role, term, votedFor, log, commitIndex, match } = coreNodeView(node);
  // The order of `voters` is that of a renamed node, so places are gone through by number.
  const votes = node.memory.config.voters.map((_, at) => at).filter((at) => role === 'candidate' && node.memory.votes[nameOf(at)] === true);
  return { place, term, votedFor, log, role, commitIndex, votes, match: match ?? [] };
}

/** A real message as the model sees it; a refusal says nothing but its term. */
function messageToModel(message: Message): ModelMessage {
  const { from, to, term, match } = coreMessageView(message);
  const envelope = { from, to, term };
  switch (message.type) {
    case 'RequestVote':
      return { ...envelope, type: 'RequestVote', lastIndex: message.lastLogIndex, lastTerm: message.lastLogTerm };
    case 'RequestVoteReply':
      return { ...envelope, type: 'Vote', granted: message.voteGranted };
    case 'AppendEntries': {
      const { prevLogIndex: prevIndex, prevLogTerm: prevTerm, leaderCommit: commit } = message;
      const entries = seenLog({ entries: [...message.entries], snapshotIndex: 0, snapshotTerm: 0 });
      return { ...envelope, type: 'AppendEntries', prevIndex, prevTerm, entries, commit };
    }
    case 'AppendEntriesReply':
      return { ...envelope, type: 'Ack', success: message.success, match };
    default:
      throw new Error(`the model has no ${message.type} of ${nameOf(from)}`);
  }
}
