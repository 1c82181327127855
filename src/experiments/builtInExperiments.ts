/** Lists the built-in experiments. To add one, put its file in ../scenarios/questions, then import and list it here. */
import commandsASecond from '../scenarios/questions/commands-a-second.json' with { type: 'json' };
import electionTimeout from '../scenarios/questions/election-timeout.json' with { type: 'json' };
import electionsADay from '../scenarios/questions/elections-a-day.json' with { type: 'json' };
import paperRandomness from '../scenarios/questions/paper-randomness.json' with { type: 'json' };
import paperTimeouts from '../scenarios/questions/paper-timeouts.json' with { type: 'json' };
import rollingRestart from '../scenarios/questions/rolling-restart.json' with { type: 'json' };
import slowNodes from '../scenarios/questions/slow-nodes.json' with { type: 'json' };
import staleReads from '../scenarios/questions/stale-reads.json' with { type: 'json' };
import wideArea from '../scenarios/questions/wide-area.json' with { type: 'json' };
import type { Json } from '../trace/scenario.ts';
import { type ExperimentDefinition, readExperimentDefinition } from './experimentDefinition.ts';

/** The JSON documents of the built-in experiments, keyed by file name, in the order in which they are offered to the user. */
export const builtInExperimentJson: Readonly<Record<string, unknown>> = {
  'election-timeout': electionTimeout,
  'elections-a-day': electionsADay,
  'slow-nodes': slowNodes,
  'rolling-restart': rollingRestart,
  'commands-a-second': commandsASecond,
  'stale-reads': staleReads,
  'paper-randomness': paperRandomness,
  'paper-timeouts': paperTimeouts,
  'wide-area': wideArea,
};

/** Returns the definition of the built-in experiment named `id`. Null if there is none. */
export function builtInExperiment(id: string): ExperimentDefinition | null {
  return Object.hasOwn(builtInExperimentJson, id) ? readExperimentDefinition(builtInExperimentJson[id] as Json) : null;
}
