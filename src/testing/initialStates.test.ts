/** Checks that the logs with which the built-in runs begin could have been written by elected leaders. */
import { expect, it } from 'vitest';
import { comparisonPresets } from '../scenarios/comparisons.ts';
import { challengeLessons, courseLessons } from '../scenarios/course.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import type { Scenario } from '../scenarios/decodedScenario.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';

type Cluster = Scenario['setup']['cluster'];

/**
 * Returns the terms that have entries although no majority can have voted for their author. When it was elected, the author's log
 * ended just before its first entry. This condition is necessary for a reachable state, but not sufficient.
 */
function termsWithoutElection({ nodes, voters }: Cluster): number[] {
  const terms = nodes.flatMap(({ log }) =>
    log.flatMap(({ term }, lastIndex) => {
      const lastTerm = log[lastIndex - 1]?.term ?? 0;
      if (lastTerm === term) return [];
      const possibleVoters = nodes.filter((voter) => {
        if (!voters.includes(voter.id) || voter.term < term) return false;
        const ownLastTerm = voter.log.at(-1)?.term ?? 0;
        // This leader or a later one may have changed the log since the vote.
        if (voter.term > term || ownLastTerm === term) return true;
        return ownLastTerm < lastTerm || (ownLastTerm === lastTerm && voter.log.length <= lastIndex);
      });
      return possibleVoters.length > voters.length / 2 ? [] : [term];
    }),
  );
  return [...new Set(terms)];
}

it.each([
  { logs: [[1, 1], [1], [2]], terms: [2] },
  { logs: [[1, 1, 1], [1], [1, 2]], terms: [] },
])('the logs $logs lack an election for the terms $terms', ({ logs, terms }) => {
  const nodes = logs.map((log, i) => ({ id: `S${i + 1}`, term: 2, log }));
  const { setup } = decodeScenario(JSON.stringify({ version: 1, cluster: { nodes }, steps: [] }));
  expect(termsWithoutElection(setup.cluster)).toEqual(terms);
});

it('every initial entry of a story, comparison, lesson or challenge is from a leader that could have won', () => {
  const runs = [
    ...[...libraryScenarios, ...knownBugScenarios, ...comparisonPresets].map(({ id, text }) => ({ id, setup: decodeScenario(text).setup })),
    ...[...courseLessons, ...challengeLessons].flatMap(({ id, steps }) => steps.map(({ run }) => ({ id, setup: run.setup }))),
  ];
  expect(runs.flatMap(({ id, setup }) => termsWithoutElection(setup.cluster).map((term) => `${id}: term ${term}`))).toEqual([]);
});
