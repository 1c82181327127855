/** Plays a test of the lab, and makes a run of it again to see that it comes out the same. */
import type { Pieces } from '../../base/pieces.ts';
import { InlineHost, restoreInline, runOne } from '../../hosts/inline/inlineHost.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { type JudgedProgram, TestEnded } from '../judgedRun.ts';
import type { TestFinding } from '../testVerdict.ts';
import { LabCluster } from './labCluster.ts';
import { type LabTest, labTests } from './labTests.ts';

export interface PlayedLab {
  readonly cluster: LabCluster;
  /** Why it has failed; null: it has passed. */
  readonly finding: TestFinding | null;
}

const EVENTS_OF_PIECE = 500;

export function* playLab(
  { start, play }: LabTest,
  judged: JudgedProgram,
  seed = judged.seed ?? 1,
  hear?: (event: TraceEvent) => void,
): Pieces<null, PlayedLab> {
  const cluster = new LabCluster(start, judged, seed);
  if (hear !== undefined) cluster.simulation.onEvent(hear);
  try {
    cluster.boot();
    for (const ms of play(cluster)) {
      const until = cluster.now + ms;
      while (!cluster.runTo(until, EVENTS_OF_PIECE)) yield null;
      yield null;
    }
  } catch (ended) {
    if (!(ended instanceof TestEnded)) throw ended;
    const broken = cluster.brokenFinding();
    const { harm } = cluster.withWorstHarm(ended.finding);
    return { cluster, finding: broken?.harm === harm ? broken : ended.finding };
  }
  return { cluster, finding: cluster.brokenFinding() };
}

const CHECKPOINTS = 5;
/** Enough for some elections and crashes, however talkative the code is. */
const MOST_COMPARED = 3000;

function outline({ time, node, sent, persist, replies, error }: TraceEvent): string {
  return JSON.stringify([time, node, sent, persist, replies, error]);
}

/**
 * Whether a run with crashes comes out the same when it's made again, and when it goes on from the middle. The second shows
 * what the first can't: state outside the node, which a checkpoint doesn't hold.
 */
export function* unsteadiness(judged: JudgedProgram): Pieces<null, TestFinding | null> {
  const first: string[] = [];
  const { cluster } = yield* playLab(labTests.Persist1, judged, judged.seed, (event) => {
    if (first.length < MOST_COMPARED) first.push(outline(event));
  });
  const run = cluster.simulation.run();
  const checkpoints: SimulationState[] = [];
  const every = Math.ceil(first.length / CHECKPOINTS);
  /** The first event that differs. */
  const compare = (simulation: Simulation, host: InlineHost, keeps: boolean): TraceEvent | undefined => {
    const differing: TraceEvent[] = [];
    simulation.onEvent((event) => {
      if (outline(event) !== first[event.id - 1]) differing.push(event);
    });
    while (differing.length === 0 && simulation.eventCount < first.length && runOne(simulation, host, Infinity)) {
      if (keeps && simulation.eventCount % every === Math.floor(every / 2)) checkpoints.push(simulation.checkpoint());
    }
    return differing[0];
  };
  const finding = (made: 'again' | 'fromCheckpoint', { id, node }: TraceEvent): TestFinding =>
    cluster.finding({ kind: 'unsteady', made }, 'differs', { event: id, node });

  if (first.length === 0) return null;
  const again = Simulation.create(run, run.commands);
  const host = new InlineHost(judged.program);
  for (const start of again.boot()) again.booted(start.id, host.start(start));
  const differs = compare(again, host, true);
  if (differs !== undefined) return finding('again', differs);
  for (const checkpoint of checkpoints) {
    yield null;
    const later = new InlineHost(judged.program);
    const astray = compare(restoreInline(checkpoint, later), later, false);
    if (astray !== undefined) return finding('fromCheckpoint', astray);
  }
  return null;
}
