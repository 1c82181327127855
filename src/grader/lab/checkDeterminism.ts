/** Checks that user code is deterministic, by replaying a run of one of the tests modelled on MIT's Raft lab. */
import type { Resumable } from '../../base/resumable.ts';
import { SameThreadHost, restoreSameThreadRun, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { ProgramUnderTest } from '../testRun.ts';
import type { TestFailureDetail } from '../testVerdict.ts';
import { labTests } from './labTests.ts';
import { runLabTest } from './runLabTest.ts';

const CHECKPOINTS = 5;
/** The number of events to compare. It covers several elections and crashes, however many messages the code sends. */
const MAX_COMPARED_EVENTS = 3000;

function eventFingerprint({ time, node, sent, persist, replies, error }: TraceEvent): string {
  return JSON.stringify([time, node, sent, persist, replies, error]);
}

/**
 * Checks that the code is deterministic, and returns a finding for the first event that differs, or null.
 *
 * A run with crashes is replayed from the start, and then resumed from several checkpoints. Resuming reveals what a full replay
 * can't: state kept outside the node, which a checkpoint doesn't contain.
 */
export function* checkDeterminism(subject: ProgramUnderTest): Resumable<null, TestFailureDetail | null> {
  const first: string[] = [];
  const { cluster } = yield* runLabTest(labTests.Persist1, subject, subject.seed, (event) => {
    if (first.length < MAX_COMPARED_EVENTS) first.push(eventFingerprint(event));
  });
  const run = cluster.simulation.toRun();
  const checkpoints: SimulationState[] = [];
  const every = Math.ceil(first.length / CHECKPOINTS);
  /** Runs the simulation, and returns the first event that differs from the original run. */
  const compare = (simulation: Simulation, host: SameThreadHost, takesCheckpoints: boolean): TraceEvent | undefined => {
    const differing: TraceEvent[] = [];
    simulation.onEvent((event) => {
      if (eventFingerprint(event) !== first[event.id - 1]) differing.push(event);
    });
    while (differing.length === 0 && simulation.eventCount < first.length && runOneEvent(simulation, host, Infinity)) {
      if (takesCheckpoints && simulation.eventCount % every === Math.floor(every / 2)) checkpoints.push(simulation.checkpoint());
    }
    return differing[0];
  };
  const finding = (made: 'again' | 'fromCheckpoint', { id, node }: TraceEvent): TestFailureDetail =>
    cluster.createFinding({ kind: 'unsteady', made }, 'differs', { event: id, node });

  if (first.length === 0) return null;
  const again = Simulation.create(run, run.commands);
  const host = new SameThreadHost(subject.program);
  for (const start of again.initialStarts()) again.attachNode(start.id, host.start(start));
  const differs = compare(again, host, true);
  if (differs !== undefined) return finding('again', differs);
  for (const checkpoint of checkpoints) {
    yield null;
    const later = new SameThreadHost(subject.program);
    const diverged = compare(restoreSameThreadRun(checkpoint, later), later, false);
    if (diverged !== undefined) return finding('fromCheckpoint', diverged);
  }
  return null;
}
