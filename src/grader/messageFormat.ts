/**
 * Whether the code's messages differ from those of our nodes. If they do, a test that goes wrong in a mixed cluster proves
 * nothing about the code: it may wait for a field that our nodes never send.
 */
import { ownFieldNames } from '../userCode/ownMessages.ts';
import { type JudgedProgram, TestEnded } from './judgedRun.ts';
import { voteScenes } from './specTests/electionScenes.ts';
import { snapshotScenes } from './specTests/lastingScenes.ts';
import { repairScenes } from './specTests/logScenes.ts';
import { SmallCluster } from './specTests/smallCluster.ts';
import type { FormatDifference, TestFinding } from './testVerdict.ts';

/** Figure 2 has these, and code that runs among our nodes is given them. */
const SUPPLIED = ['candidateId', 'leaderId'];

/**
 * Watches what the nodes send each other in runs that have every kind of request, with yes and no for an answer.
 * `everywhere`: the code on all nodes. Null: its messages are like ours.
 */
export function formatDifference(everywhere: JudgedProgram, takesSnapshots: boolean): FormatDifference | null {
  const fields = new Set<string>();
  let preVotes = false;
  for (const scene of [...voteScenes.secondGetsNone, ...repairScenes.figure7, ...(takesSnapshots ? snapshotScenes.sendsSnapshot : [])]) {
    const cluster = new SmallCluster(scene, everywhere);
    cluster.simulation.onEvent(({ sent }) => {
      for (const { message } of sent) {
        preVotes ||= message.type === 'PreVote';
        for (const name of ownFieldNames(message)) if (!SUPPLIED.includes(name)) fields.add(name);
      }
    });
    try {
      cluster.boot();
      scene.play(cluster);
    } catch (ended) {
      if (!(ended instanceof TestEnded)) throw ended;
    }
  }
  return preVotes || fields.size > 0 ? { fields: [...fields], preVotes } : null;
}

/** Turns what went wrong among our nodes into the reason for skipping the test. */
export function skippedForFormat({ scene, run, event, node }: TestFinding, difference: FormatDifference): TestFinding {
  return { mismatch: { kind: 'otherFormat', ...difference }, scene, harm: 'differs', run, event, node, line: null };
}
