/** Runs one test, modelled on MIT's distributed systems course lab on Raft, against a user's code. */
import type { Resumable } from '../../base/resumable.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { type ProgramUnderTest, TestEndedSignal } from '../testRun.ts';
import type { TestFailureDetail } from '../testVerdict.ts';
import { LabCluster } from './labCluster.ts';
import type { LabTest } from './labTests.ts';

export interface LabTestResult {
  readonly cluster: LabCluster;
  /** Why the test failed, or null if it passed. */
  readonly finding: TestFailureDetail | null;
}

const EVENTS_PER_YIELD = 500;

/** Runs one test of the MIT lab to its end. Yields regularly, so that the caller can pause or cancel. */
export function* runLabTest(
  { setup, play }: LabTest,
  subject: ProgramUnderTest,
  seed = subject.seed ?? 1,
  onEvent?: (event: TraceEvent) => void,
): Resumable<null, LabTestResult> {
  const cluster = new LabCluster(setup, subject, seed);
  if (onEvent !== undefined) cluster.simulation.onEvent(onEvent);
  try {
    cluster.boot();
    for (const ms of play(cluster)) {
      const until = cluster.now + ms;
      while (!cluster.runUntil(until, EVENTS_PER_YIELD)) yield null;
      yield null;
    }
  } catch (ended) {
    if (!(ended instanceof TestEndedSignal)) throw ended;
    const broken = cluster.violationFinding();
    const { harm } = cluster.withWorstSeverity(ended.finding);
    return { cluster, finding: broken?.harm === harm ? broken : ended.finding };
  }
  return { cluster, finding: cluster.violationFinding() };
}
