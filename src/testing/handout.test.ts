import { expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { runScenarioResumable } from '../scenarios/runner.ts';
import type { TraceEvent } from '../trace/event.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import { handoutLogsAt } from '../session/facts/handout.ts';
import { replayRunStates } from './explanations/why/moments.ts';
import { RecordedRunHistory } from './explanations/why/recordedRunHistory.ts';
import { fuzzedRun } from './explanations/why/runs.ts';
import { onlyInFullTier } from './sweep.ts';

it('the handout’s logs match the nodes’ disks throughout a run', () => {
  for (const id of [
    'figure-8-overwritten',
    'crash-before-fsync',
    'partition-minority',
    'add-node',
    'replace-node',
    'restore-backup-stale',
    'lost-quorum',
    'full-disk-deleted',
  ]) {
    const scenario = decodeScenario(libraryScenarios.find((each) => each.id === id)?.text ?? '');
    const world = createSameThreadSimulation(scenario.setup);
    const events: TraceEvent[] = [];
    const disks: string[] = [];
    world.simulation.onEvent((event, observed) => {
      events.push(event);
      disks.push(observed.map((node) => `${node.id}: ${node.disk.log.entries.map(({ term }) => term).join()}`).join(' | '));
    });
    runToCompletion(runScenarioResumable(scenario, world, englishScenarioReasonFormatter));
    for (let until = 1; until <= events.length; until += 7) {
      const made = handoutLogsAt({ events, changes: [], setup: scenario.setup }, until);
      expect(
        made?.map(({ node, entries }) => `${node}: ${entries.map(({ term }) => term).join()}`).join(' | '),
        `${id}, event ${until}`,
      ).toBe(disks[until - 1]);
    }
  }
});

it('a conflicting entry at a committed index isn’t marked as committed (Figure 8 (e))', () => {
  const scenario = decodeScenario(libraryScenarios.find(({ id }) => id === 'crash-before-fsync')?.text ?? '');
  const prepared = (id: string, ...terms: number[]) => ({
    id,
    term: 5,
    votedFor: null,
    up: true,
    commitIndex: id === 'S2' ? 2 : 0,
    log: terms.map((term, i) => ({ index: i + 1, term, command: null })),
  });
  const nodes = [prepared('S1', 1, 2), prepared('S2', 1, 3), prepared('S3', 1, 3)];
  const logs = handoutLogsAt({ events: [], changes: [], setup: { ...scenario.setup, cluster: { ...scenario.setup.cluster, nodes } } }, 0);
  expect(logs?.map(({ entries }) => entries.map(({ committed }) => committed))).toEqual([
    [true, false],
    [true, true],
    [true, true],
  ]);
});

onlyInFullTier(it.each([1, 2, 3, 4, 5, 6, 7, 8]))(
  'the handout’s logs and commit marks are correct in random run %i, with disk faults',
  (seed) => {
    const run = fuzzedRun(seed, [], 'operations', true).make();
    const { events, commits } = new RecordedRunHistory(run);
    for (const { simulation } of replayRunStates(run, (event) => event % 50 === 0)) {
      const until = simulation.eventCount;
      const real = simulation.observed.map(({ disk }) =>
        disk.log.entries.map(({ index, term }) => ({
          index,
          term,
          committed: commits.some((commit) => commit.event <= until && commit.index === index && commit.term === term),
        })),
      );
      expect(handoutLogsAt({ events, changes: [], setup: run.setup }, until)?.map(({ entries }) => entries)).toEqual(real);
    }
  },
);
