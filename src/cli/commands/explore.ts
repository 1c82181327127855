/** `raft-playground explore`: model checking, within bounds that may be larger than those of the tests. */
import { countWithNoun } from '../../i18n/en/nouns.ts';
import type { RealRaftSearchBounds } from '../../model/coreMachine.ts';
import { modelCheckRealRaft, modelCheckAbstractRaft, exhaustivelyTestedBounds } from '../../model/exploration.ts';
import { joinLines } from '../io/terminal.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import type { OptionValues } from '../parser/options.ts';
import { integerParser } from '../parser/values.ts';

const DEFAULT_MAX_STATES = 20_000_000;

export const EXPLORE_OPTIONS = {
  nodes: { value: 'N', parse: integerParser(1, 5), help: `The size of the cluster. Default: ${exhaustivelyTestedBounds.nodes}` },
  terms: { value: 'N', parse: integerParser(1, 9), help: `At most N terms. Default: ${exhaustivelyTestedBounds.terms}` },
  entries: { value: 'N', parse: integerParser(0, 9), help: `At most N entries. Default: ${exhaustivelyTestedBounds.entries}` },
  crashes: { value: 'N', parse: integerParser(0, 9), help: `At most N crashes. Default: ${exhaustivelyTestedBounds.crashes}` },
  'max-states': { value: 'N', parse: integerParser(1, 100_000_000), help: `Stop after N states. Default: ${DEFAULT_MAX_STATES}` },
  'own-messages': { help: 'Try only the AppendEntries that the implementation sends, not all that the paper allows' },
  'slow-disks': { help: 'Let a write take any time, and a crash lose it' },
  'no-op': { help: 'Let a new leader append a no-op' },
  model: { help: 'Check the abstract model instead of the implementation' },
} as const;

export function parseModelCheckBounds(options: OptionValues<typeof EXPLORE_OPTIONS>): RealRaftSearchBounds {
  const {
    nodes = exhaustivelyTestedBounds.nodes,
    terms = exhaustivelyTestedBounds.terms,
    entries = exhaustivelyTestedBounds.entries,
    crashes = exhaustivelyTestedBounds.crashes,
  } = options;
  return {
    ...exhaustivelyTestedBounds,
    nodes,
    terms,
    entries,
    crashes,
    ...(options['own-messages'] && { anyAppends: false }),
    ...(options['slow-disks'] && { slowDisks: true }),
    ...(options['no-op'] && { noOp: true }),
  };
}

export const exploreCommand = defineCommand(
  {
    name: 'explore',
    summary: 'Model-check the built-in Raft',
    description: 'It tries every order of events within the bounds, and prints a shortest counterexample if there is one.',
    usage: ['[OPTIONS]'],
    maxOperands: 0,
    options: EXPLORE_OPTIONS,
    examples: [['--terms 2 --entries 1 --crashes 0', 'Check three nodes without crashes']],
    exitCodes: '0: every property holds. 1: there is a counterexample. 2: invalid input. 3: --max-states was reached.',
  },
  ({ options }, { print, printError, progress, now, style }) => {
    const bounds = parseModelCheckBounds(options);
    if (options.model && (bounds.slowDisks || bounds.noOp || !bounds.anyAppends)) {
      printError('note: the model has no --slow-disks, --no-op or --own-messages, so its result says nothing about them');
    }
    const startedAt = now();
    const seconds = (): string => ((now() - startedAt) / 1000).toFixed(1);
    const onLevel = (depth: number, states: number): void =>
      progress(`${countWithNoun(depth, 'action')} deep: ${countWithNoun(states, 'state')}, ${seconds()} s`, 0);
    const limits = { maxStates: options['max-states'] ?? DEFAULT_MAX_STATES, onLevel };
    const result = options.model ? modelCheckAbstractRaft(bounds, undefined, limits) : modelCheckRealRaft(bounds, undefined, limits);
    const { states, represented, transitions, depth, nodeStates, steps, complete, counterexample } = result;
    print(
      `${countWithNoun(states, 'state')} (${represented} with all names), ${countWithNoun(transitions, 'transition')}, depth ${depth}\n`,
    );
    print(`${countWithNoun(nodeStates, 'state')} of a node, ${countWithNoun(steps, 'different step')} of a node, ${seconds()} s\n`);
    if (counterexample !== null) {
      const schedule = counterexample.schedule.map((action, i) => `${String(i + 1).padStart(4)}  ${action}`);
      print(joinLines(['', style.red(counterexample.violation), ...schedule]));
      return EXIT_CODES.failed;
    }
    print(
      `${complete ? style.green('Every property holds in all of them.') : style.yellow('Stopped before the end; every property holds so far.')}\n`,
    );
    return complete ? EXIT_CODES.ok : EXIT_CODES.undecided;
  },
);
