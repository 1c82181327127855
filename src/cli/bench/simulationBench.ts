// Benchmarks how fast a run is simulated, and how fast the simulation engine seeks to any point in it.

import { readFileSync } from 'node:fs';
import { createPrng, nextIntBelow } from '../../base/prng.ts';
import { attachChecker } from '../../hosts/inline/harness.ts';
import { startSameThreadRun, applyCommandNow, runUntilTime } from '../../hosts/inline/sameThreadHost.ts';
import { BranchHistory } from '../../session/engine/history.ts';
import { takeCheckpoint, monitorSimulation } from '../../session/engine/replay.ts';
import { TestPage } from '../../session/engine/page.testkit.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { median } from './benchTable.ts';

// The result of simulating one long run with every invariant checked.

export interface SimulationBenchResult {
  readonly virtualSeconds: number;
  readonly realSeconds: number;
  /** The processor time used. */
  readonly busySeconds: number;
  readonly events: number;
  readonly committed: number;
  readonly violations: number;
}

const SECONDS = 600;
const PROPOSALS = 5000;

/**
 * Simulates five nodes with 5,000 proposals over 600 virtual seconds, and checks every invariant. Latency is 10–15 ms, the
 * heartbeat interval 50 ms and the election timeout 100–200 ms.
 * @param recorded the value `run` records commands and checkpoints, as the page does. `trace` also keeps every event in memory.
 */
export function benchSimulation(seed: number, recorded: 'nothing' | 'run' | 'trace' = 'run'): SimulationBenchResult {
  const cluster = emptyClusterSetup(5, { electionTimeoutMs: [100, 200], heartbeatMs: 50 });
  const { simulation, host } = startSameThreadRun({ seed, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings });
  const history = new BranchHistory(0, 0, 0, null);
  const world =
    recorded === 'nothing'
      ? null
      : monitorSimulation(
          simulation,
          null,
          () => history,
          () => undefined,
        );
  const checker = world?.checker ?? attachChecker(simulation);
  const trace: TraceEvent[] = [];
  if (recorded === 'trace') simulation.onEvent((event) => trace.push(event));
  if (world !== null) takeCheckpoint(world, history);
  const began = performance.now();
  const busy = process.cpuUsage();
  for (let i = 1; i <= PROPOSALS; i += 1) {
    runUntilTime(simulation, host, (i * SECONDS * 1000) / PROPOSALS);
    const leader = simulation.observed.find(({ node }) => node?.role === 'leader');
    if (leader === undefined) continue;
    const command = { set: [`key${i % 100}`, `value ${i}`] } as const;
    applyCommandNow(simulation, host, { type: 'propose', to: leader.id, command });
  }
  runUntilTime(simulation, host, SECONDS * 1000 + 500);
  const realSeconds = (performance.now() - began) / 1000;
  const { user, system } = process.cpuUsage(busy);
  return {
    virtualSeconds: SECONDS,
    realSeconds,
    busySeconds: (user + system) / 1e6,
    events: simulation.eventCount,
    committed: Math.max(...simulation.observed.map(({ node }) => node?.commitIndex ?? 0)),
    violations: checker.violations.length,
  };
}

/** Returns the processor time of a simulation that records its history divided by that of one that doesn't, as the median of 15 pairs. */
export function benchRecordingOverhead(): number {
  const pair = (seed: number): number => benchSimulation(seed, 'run').busySeconds / benchSimulation(seed, 'nothing').busySeconds;
  for (let seed = 1; seed <= 5; seed += 1) pair(seed);
  return median(Array.from({ length: 15 }, (_, i) => pair(i + 1)));
}

/** Returns this process's peak resident memory in MB, as reported by the Linux kernel. */
export function peakMemoryMb(): number {
  try {
    const found = /VmHWM:\s+(\d+) kB/.exec(readFileSync('/proc/self/status', 'utf8'));
    if (found?.[1] !== undefined) return Number(found[1]) / 1000;
  } catch {
    // On other systems, fall back to the current memory use.
  }
  return process.memoryUsage().rss / 1e6;
}

// The time needed to seek to a random moment of a very long run.

export interface TimelineSeekBenchResult {
  readonly events: number;
  readonly p95Ms: number;
  readonly medianMs: number;
  readonly memoryMb: number;
}

const EVENTS = 1_000_000;
const SEEKS = 400;

/**
 * Plays five nodes with one write per virtual second up to a million events, then times random seeks in the `Engine`, which runs
 * the simulation for the page.
 */
export async function benchTimelineSeek(): Promise<TimelineSeekBenchResult> {
  const page = new TestPage();
  await page.open({ seed: 1, cluster: emptyClusterSetup(5), network: defaultNetworkSettings, disk: defaultDiskSettings });
  while (page.state.frame.endEvents < EVENTS) {
    const time = page.state.frame.time + 1000;
    await page.play(time);
    const leader = page.state.frame.nodes.find(({ role }) => role === 'leader');
    if (leader !== undefined)
      await page.command({ type: 'propose', to: leader.id, command: { set: [`key${time % 100_000}`, 'value'] } }, time);
  }
  const events = page.state.frame.endEvents;
  const prng = createPrng(1, 0);
  const durations: number[] = [];
  for (let i = 0; i < SEEKS; i += 1) {
    const began = performance.now();
    await page.engine.seekEvent(1 + nextIntBelow(prng, events));
    durations.push(performance.now() - began);
  }
  durations.sort((a, b) => a - b);
  const at = (share: number): number => durations[Math.floor(durations.length * share)] ?? NaN;
  return { events, medianMs: at(0.5), p95Ms: at(0.95), memoryMb: peakMemoryMb() };
}
