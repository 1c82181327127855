/** Measures events per second with each node in a worker, and bare MessageChannel round trips as a baseline. It runs in the browser. */
import { bootNodes, runUntilTimeAsync } from '../../hosts/drive.ts';
import { WorkerHost } from '../../hosts/worker/workerHost.ts';
import { Simulation } from '../../simulation/simulation.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';

export interface WorkerBenchResult {
  /** Round trips to a single worker. */
  readonly roundTripsPerSecond: number;
  /** Round trips to five workers in turn, which resembles a cluster's traffic. */
  readonly roundTripsInTurnPerSecond: number;
  readonly eventsPerSecond: number;
  readonly events: number;
}

const ROUND_TRIPS = 4000;
/** Virtual time to run before measuring, so that the new workers' code has been JIT-compiled. */
const WARM_UP_MS = 20_000;

/** Benchmarks nodes that run in workers. Measures message round trips and a run of five nodes three times each, and returns the medians. */
export async function benchWorkers(virtualMs: number): Promise<WorkerBenchResult> {
  const trips: number[] = [];
  const inTurn: number[] = [];
  const rates: number[] = [];
  let events = 0;
  for (let i = 0; i < 3; i += 1) {
    trips.push(await roundTrips(1));
    inTurn.push(await roundTrips(5));
    const run = await runEvents(virtualMs);
    rates.push(run.perSecond);
    events = run.events;
  }
  return {
    roundTripsPerSecond: median(trips),
    roundTripsInTurnPerSecond: median(inTurn),
    eventsPerSecond: median(rates),
    events,
  };
}

async function roundTrips(workers: number): Promise<number> {
  const echoes = Array.from({ length: workers }, () => {
    const worker = new Worker(new URL('./echoWorker.ts', import.meta.url), { type: 'module' });
    const { port1: port, port2 } = new MessageChannel();
    worker.postMessage({ port: port2 }, [port2]);
    return { worker, port };
  });
  const trip = (port: MessagePort): Promise<void> =>
    new Promise((resolve) => {
      port.onmessage = () => {
        resolve();
      };
      port.postMessage(1);
    });
  const trips = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i += 1) await trip((echoes[i % workers] as { port: MessagePort }).port);
  };
  await trips(200);
  const began = performance.now();
  await trips(ROUND_TRIPS);
  const perSecond = (ROUND_TRIPS * 1000) / (performance.now() - began);
  for (const { worker, port } of echoes) {
    worker.terminate();
    port.close();
  }
  return perSecond;
}

async function runEvents(virtualMs: number): Promise<{ perSecond: number; events: number }> {
  const host = new WorkerHost();
  const cluster = emptyClusterSetup(5);
  const simulation = Simulation.create({ seed: 1, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings });
  await bootNodes(simulation, host);
  await runUntilTimeAsync(simulation, host, WARM_UP_MS, () => false);
  const before = simulation.eventCount;
  const began = performance.now();
  await runUntilTimeAsync(simulation, host, WARM_UP_MS + virtualMs, () => false);
  const seconds = (performance.now() - began) / 1000;
  host.dispose();
  const events = simulation.eventCount - before;
  return { perSecond: events / seconds, events };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
