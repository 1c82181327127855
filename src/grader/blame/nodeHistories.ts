/**
 * Records the inputs of the nodes that run user code. A node is a function of its inputs, so its history can be replayed with
 * changed code, without the network, the other nodes or the checkers. That is many times faster than a run.
 */
import { SameThreadHost, runToEventCount, startNodes } from '../../hosts/inline/sameThreadHost.ts';
import { createNodeProgram, type NodeProgram } from '../../hosts/nodeProgram.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import { LimitReached } from '../../simulation/limits.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { EventId } from '../../trace/ids.ts';
import type { ClusterUserCode, Run } from '../../trace/run.ts';
import { passesSpecCase, specCasesByTest } from '../specTests/gradeSpecTests.ts';
import { TESTED_NODE } from '../specTests/specSetup.ts';
import type { SpecTestId } from '../testList.ts';

/** The life of one node's process, from its start until it crashes or the run ends. */
export interface NodeHistory {
  readonly start: Readonly<RaftNode>;
  /** `order` is the step's event in a run, and 0 in a sample. */
  readonly steps: { readonly input: NodeInput; readonly order: number }[];
}

/** Wraps a program so that it appends the history of each node with user code to `histories`. A node stops after `maxSteps`. */
function recordHistories(program: NodeProgram, histories: NodeHistory[], maxSteps = Infinity, eventNow = (): EventId => 0): NodeProgram {
  const historyOf = new Map<RaftNode, NodeHistory>();
  return {
    create(start) {
      const node = program.create(start);
      if (node.code === undefined) return node;
      const history = { start: cloneNode(node), steps: [] };
      historyOf.set(node, history);
      histories.push(history);
      return node;
    },
    step(node, input) {
      const steps = historyOf.get(node)?.steps;
      if (steps?.length === maxSteps) throw new Error('The history is long enough.');
      steps?.push({ input, order: eventNow() });
      return program.step(node, input);
    },
  };
}

/** Replays a run up to `event`, and returns the histories of its nodes. */
export function historiesOfRun(run: Run, event: EventId): NodeHistory[] {
  const histories: NodeHistory[] = [];
  const simulation = Simulation.create(run, run.commands);
  const host = new SameThreadHost(recordHistories(createNodeProgram(run.cluster), histories, Infinity, () => simulation.eventCount + 1));
  startNodes(simulation, host);
  try {
    runToEventCount(simulation, host, event);
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return histories;
}

/** Short spec tests that between them put the tested node on both sides of each condition in Figure 2. */
const SAMPLE_TESTS: readonly SpecTestId[] = [
  'standsAgain',
  'majorityWins',
  'halfIsTooFew',
  'refusalIsNoVote',
  'oldVoteIsVoid',
  'secondGetsNone',
  'mayAskAgain',
  'newTermFreesVote',
  'oldTermGetsNone',
  'equalLogIsEnough',
  'shorterLogGetsNone',
  'laterTermWins',
  'candidateFollows',
  'oldLeaderIsRefused',
  'onlyLeaderTakes',
  'copiesCommands',
  'appliesInOrder',
  'majorityCommits',
  'minorityCommitsNothing',
  'checksEntryBefore',
  'backsUp',
  'deletesConflicts',
  'lateMessageDeletesNothing',
  'commitsOnlyChecked',
  'oldEntryIsNotCounted',
  'newEntryCommitsOld',
  'confirmsOnlyChecked',
  'oldAnswerIsVoid',
  'lateVoteChangesNothing',
];
const SAMPLE_SNAPSHOT_TESTS: readonly SpecTestId[] = ['votesAfterSnapshot', 'installsSnapshot', 'snapshotKeepsTail'];
const MAX_SAMPLE_CASES = 3;
const MAX_SAMPLE_STEPS = 30;

/** Returns the tested node's histories in a sample of the spec tests, and whether the test case of each passed. */
export function sampleHistories(code: ClusterUserCode, takesSnapshots: boolean): { history: NodeHistory; hasPassed: boolean }[] {
  const program = createNodeProgram({ bugs: [], code });
  return (takesSnapshots ? [...SAMPLE_TESTS, ...SAMPLE_SNAPSHOT_TESTS] : SAMPLE_TESTS).flatMap((test) =>
    specCasesByTest[test].slice(0, MAX_SAMPLE_CASES).flatMap((_, scene) => {
      const histories: NodeHistory[] = [];
      const hasPassed = passesSpecCase(test, scene, { code, program: recordHistories(program, histories, MAX_SAMPLE_STEPS) });
      return histories.flatMap((history) => (history.start.id === TESTED_NODE ? [{ history, hasPassed }] : []));
    }),
  );
}
