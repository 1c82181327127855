/**
 * Detects whether user code's messages differ from those of the built-in Raft. If they do, a failure in a cluster that mixes the
 * two proves nothing about the code: it may be waiting for a field that built-in nodes never send.
 */
import { nonStandardMessageFields } from '../userCode/userMessages.ts';
import { type ProgramUnderTest, TestEndedSignal } from './testRun.ts';
import { voterCases } from './specTests/electionCases.ts';
import { snapshotCases } from './specTests/snapshotCases.ts';
import { logRepairCases } from './specTests/logRepairCases.ts';
import { SpecTestCluster } from './specTests/specCluster.ts';
import type { MessageFormatDifference, TestFailureDetail } from './testVerdict.ts';

/** Fields from Figure 2 that built-in nodes don't send, but that are added to their messages before user code receives them. */
const SUPPLIED_FIELDS = ['candidateId', 'leaderId'];

/**
 * Returns how the messages of user code differ from those of the built-in Raft, or null if they don't. It observes test cases
 * that produce every kind of request, both accepted and rejected. `onAllNodes` must run the user code on every node.
 */
export function detectMessageFormatDifference(onAllNodes: ProgramUnderTest, takesSnapshots: boolean): MessageFormatDifference | null {
  const fields = new Set<string>();
  let preVotes = false;
  for (const scene of [...voterCases.secondGetsNone, ...logRepairCases.figure7, ...(takesSnapshots ? snapshotCases.sendsSnapshot : [])]) {
    const cluster = new SpecTestCluster(scene, onAllNodes);
    cluster.simulation.onEvent(({ sent }) => {
      for (const { message } of sent) {
        preVotes ||= message.type === 'PreVote';
        for (const name of nonStandardMessageFields(message)) if (!SUPPLIED_FIELDS.includes(name)) fields.add(name);
      }
    });
    try {
      cluster.boot();
      scene.play(cluster);
    } catch (ended) {
      if (!(ended instanceof TestEndedSignal)) throw ended;
    }
  }
  return preVotes || fields.size > 0 ? { fields: [...fields], preVotes } : null;
}

/**
 * Converts a test failure in a cluster that mixes the user's nodes with built-in ones into a result which says that the test was
 * skipped, because their message formats differ.
 */
export function markSkippedAsIncompatible(
  { scene, run, event, node }: TestFailureDetail,
  difference: MessageFormatDifference,
): TestFailureDetail {
  return { mismatch: { kind: 'otherFormat', ...difference }, scene, harm: 'differs', run, event, node, line: null };
}
