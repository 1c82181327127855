// Produces traces for tests, as the same text that the command line writes.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrng } from '../../base/prng.ts';
import { randomFault, randomClientRequest } from '../../fuzzer/randomCommand.ts';
import { randomRunSetup } from '../../fuzzer/randomSetup.ts';
import { randomChance, pickRandomElement } from '../../base/random.ts';
import { openTraceFileWriter, TraceLineBuilder } from '../../cli/io/traceFile.ts';
import { startSameThreadRun, applyCommandNow, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { paperRules, type Rules } from '../../raft/rules.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { InitialNodeState } from '../../trace/run.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';

/** Runs a scenario document and returns its trace, written through a temporary file. */
export function scenarioTrace(document: string, isFull = true): string {
  const folder = mkdtempSync(join(tmpdir(), 'trace-'));
  try {
    const file = join(folder, 'trace.ndjson');
    const out = openTraceFileWriter(file, isFull);
    const scenario = decodeScenario(document);
    const world = createSameThreadSimulation(scenario.setup, { listener: (event) => out.add(event) });
    out.begin(world.simulation, () => world.violations());
    runScenario(scenario, world, englishScenarioReasonFormatter);
    out.close();
    return readFileSync(file, 'utf8');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export interface RandomTraceOptions {
  readonly seed: number;
  readonly events: number;
  readonly rules?: Partial<Rules>;
  /** The nodes' initial state. Fresh nodes by default. */
  readonly nodes?: readonly InitialNodeState[];
}

/** Returns the full trace of a run with the fuzzer's random faults and requests. No invariant checker is attached. */
export function randomTrace({ seed, events, rules = {}, nodes }: RandomTraceOptions): string {
  const prng = createPrng(seed, 0x7472);
  const setup = randomRunSetup(prng, seed);
  const { cluster } = setup;
  const start = nodes === undefined ? cluster : { ...cluster, nodes, voters: nodes.map(({ id }) => id), learners: [] };
  const { simulation, host } = startSameThreadRun({ ...setup, cluster: start }, [], { ...paperRules, ...rules });
  const lines = new TraceLineBuilder(simulation);
  const text = [JSON.stringify(lines.start())];
  simulation.onEvent((event) => text.push(JSON.stringify(lines.lineFor(event))));
  const attempt = (command: RunCommand): void => {
    if (simulation.checkCommand(command) === null) applyCommandNow(simulation, host, command);
  };
  const faults = pickRandomElement(prng, [0.01, 0.05, 0.15]);
  const requests = pickRandomElement(prng, [0.05, 0.2]);
  while (simulation.eventCount < events) {
    if (randomChance(prng, faults)) attempt(randomFault(prng, simulation));
    else if (randomChance(prng, requests)) attempt(randomClientRequest(prng, simulation));
    else if (!runOneEvent(simulation, host, Infinity)) attempt(randomFault(prng, simulation));
  }
  return text.join('\n');
}
