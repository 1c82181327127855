/** The texts of the recorder's JSON and Playwright tabs, and of trying other seeds. */
import type { SuggestedWaits } from '../../../scenarios/recording/suggestWaits.ts';
import type { SeedProblem, SeedSweepResult } from '../../../scenarios/seedSweep.ts';
import { countWithNoun } from '../nouns.ts';

export const recorderToolWords = {
  playwright: {
    source: 'The generated test',
    step: (number: number) => `Step ${number} in Playwright`,
    download: 'Download',
    save: '1. Save the test in an empty folder.',
    run: '2. Run these commands there.',
    commands: 'Commands that run the test',
    address: 'ADDRESS is the URL of Raft Playground’s git repository, such as file:///home/me/raft-playground. It isn’t on npm yet.',
  },
  json: {
    label: 'The scenario as JSON',
    hint: 'The run follows as you type. Ctrl Space lists what fits.',
    error: (expected: string, found: string) => `Expected ${expected}, found ${found}.`,
    invalid: (line: number) => `Line ${line} has an error. The last valid run stays.`,
    discard: 'Discard the edit',
  },
  seeds: {
    start: (count: number) => `Try ${count} seeds`,
    hint: 'Does it pass with other timing?',
    manual: 'In manual mode the steps decide the timing, not the seed.',
    cancel: 'Cancel',
    progress: 'Seeds tried',
    stopped: (tried: number) => `Stopped after ${countWithNoun(tried, 'seed')}.`,
    failed: (reason: string | null) => `The remaining seeds couldn’t be run${reason === null ? '' : `: ${reason.replace(/\.$/, '')}`}.`,
    summary: describeSweep,
    problem: (problem: SeedProblem, count: number) => `${describeProblem(problem)} with ${countWithNoun(count, 'seed')}.`,
    tryingWaits: 'Trying it with waits…',
    withWaits: describeWaits,
    addWaits: ({ changesAssertion, electionBefore }: SuggestedWaits) =>
      changesAssertion && electionBefore !== undefined ? 'Add the waits' : 'Add the wait',
    advice:
      'Open a seed to see why. Fixed times, node ids and terms often fit only one seed: wait for a condition, and name nodes by role.',
    open: (seed: number) => `Open seed ${seed}`,
  },
};

function describeSweep({ tried, problems, hasAssertions }: SeedSweepResult): string {
  const passed = problems.reduce((rest, { count }) => rest - count, tried);
  const seeds = tried === 1 ? 'seed 1' : `seeds 1 to ${tried}`;
  if (passed < tried) return `It passes with ${passed} of ${countWithNoun(tried, 'seed')}.`;
  return hasAssertions ? `Every assertion passes with ${seeds}.` : `No property is violated with ${seeds}. Nothing else is asserted.`;
}

function describeWaits({ index, electionBefore, changesAssertion, passed }: SuggestedWaits, tried: number): string {
  const changes = [
    electionBefore !== undefined && `step ${electionBefore + 1} waits for a leader`,
    changesAssertion && `step ${index + 1} waits until it’s true`,
  ];
  return `If ${changes.filter(Boolean).join(' and ')}, it passes with ${passed === tried ? 'all ' : ''}${countWithNoun(passed, 'seed')}.`;
}

function describeProblem(problem: SeedProblem): string {
  switch (problem.kind) {
    case 'assertion':
      return `Step ${problem.step} fails`;
    case 'failed':
      return `Step ${problem.step} can’t be carried out`;
    case 'skipped':
      return `Nothing fails, but step ${problem.step} has no effect`;
    case 'violation':
      return `${problem.property} is violated`;
    case 'undecided':
      return 'Linearizability is undecided';
  }
}
