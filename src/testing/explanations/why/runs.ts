/** Every run that comes with the page, and some of the fuzzer's: setup, commands, and how far it goes. */
import { assertDefined } from '../../../base/assert.ts';
import { runToCompletion } from '../../../base/pieces.ts';
import { fuzzSeed } from '../../../fuzzer/fuzzRun.ts';
import { challenges, courseLessons, findTheBugLessons } from '../../../scenarios/course.ts';
import { comparisonPresets } from '../../../scenarios/comparisons.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { libraryScenarios } from '../../../scenarios/library.ts';
import { runScenarioResumable } from '../../../scenarios/runner.ts';
import { kindOnlyFormatter, type Scenario } from '../../../scenarios/decodedScenario.ts';
import { zooScenarios } from '../../../scenarios/scenarioZoo.ts';
import { createInlineWorld } from '../../../session/engine/inlineWorld.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { RecordedCommand } from '../../../trace/command.ts';
import type { EventId } from '../../../trace/names.ts';
import type { RunSetup } from '../../../trace/run.ts';

/** What makes a run, and after how many events it ends. */
export interface MadeRun {
  readonly setup: RunSetup;
  readonly commands: readonly RecordedCommand[];
  readonly events: EventId;
}

/** A run by its name, made when somebody wants it. */
export interface NamedRun {
  readonly name: string;
  readonly make: () => MadeRun;
}

/** The run that a scenario makes. */
export function runOf(scenario: Scenario): MadeRun {
  const world = createInlineWorld(scenario.setup);
  const { commands } = runToCompletion(runScenarioResumable(scenario, world, kindOnlyFormatter)).run;
  return { setup: scenario.setup, commands, events: world.simulation.eventCount };
}

/** The runs of lessons are shared by their steps; each once. */
function taught(): NamedRun[] {
  const seen = new Map<Scenario, string>();
  for (const { name, steps } of [...courseLessons, ...challenges]) {
    for (const [i, { run }] of steps.entries()) if (!seen.has(run)) seen.set(run, `${name}, step ${i + 1}`);
  }
  for (const { bug, steps } of findTheBugLessons) {
    for (const { run } of steps) if (!seen.has(run)) seen.set(run, `find ${bug.name}`);
  }
  return [...seen].map(([run, name]) => ({ name, make: () => runOf(run) }));
}

/** Stories of the library, each made when somebody wants it; by their ids, if any are given. */
export function libraryRuns(ids: readonly string[] = libraryScenarios.map(({ id }) => id)): NamedRun[] {
  return libraryScenarios
    .filter(({ id }) => ids.includes(id))
    .map(({ id, text }) => ({ name: id, make: () => runOf(decodeScenario(text)) }));
}

/** Stories, the zoo, comparisons with both of their sides, lessons, challenges, bugs to find; each run once. */
export function offeredRuns(): NamedRun[] {
  const told = [...libraryScenarios, ...zooScenarios, ...comparisonPresets].map(({ id, text }) => ({
    name: id,
    make: () => runOf(decodeScenario(text)),
  }));
  const others = comparisonPresets.map(({ id, text, options }) => ({
    name: `${id}, the other side`,
    make: () => {
      const scenario = decodeScenario(text);
      const { cluster } = scenario.setup;
      return runOf({ ...scenario, setup: { ...scenario.setup, cluster: { ...cluster, options: { ...cluster.options, ...options } } } });
    },
  }));
  const seen = new Set<string>();
  return [...told, ...others, ...taught()].flatMap(({ name, make }) => {
    const made = make();
    const same = JSON.stringify(made);
    if (seen.has(same)) return [];
    seen.add(same);
    return [{ name, make: () => made }];
  });
}

/** Random trouble with every feature. */
export function fuzzedRun(seed: number, bugs: readonly string[] = []): NamedRun {
  return {
    name: `seed ${seed}${bugs.length === 0 ? '' : ` with ${bugs.join(', ')}`}`,
    make: () => {
      let made: Simulation | null = null;
      fuzzSeed(seed, { bugs, watch: (simulation) => (made = simulation) });
      const simulation = assertDefined<Simulation>(made, 'a run');
      return { setup: simulation.setup, commands: simulation.toRun().commands, events: simulation.eventCount };
    },
  };
}
