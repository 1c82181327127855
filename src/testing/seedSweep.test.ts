/** Tests that trying many seeds claims only what it has checked. */
import { expect, it } from 'vitest';
import { recorderToolWords } from '../i18n/en/recorder/recorderToolWords.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { sandboxJobsByName } from '../session/sandbox/jobTable.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';

function sweep(steps: StepDocument[], cluster: ScenarioDocument['cluster'] = { nodes: ['S1', 'S2', 'S3'] }): string {
  const text = JSON.stringify({ version: 1, cluster, steps });
  const result =
    [...sandboxJobsByName.seeds({ text, count: 6 }, () => 0, englishScenarioReasonFormatter)].findLast((progress) => progress !== null) ??
    expect.unreachable();
  const words = recorderToolWords.seeds;
  return [words.summary(result), ...result.problems.map(({ problem, count }) => words.problem(problem, count))].join(' ');
}

const elect = { until: { leader: { not: null } } };

it('distinguishes an assertion that always passes from one that depends on the seed', () => {
  expect(sweep([elect])).toBe('Every assertion passes with seeds 1 to 6.');
  expect(sweep([elect, { expect: { leader: 'S2' } }])).toMatch(/^It passes with [1-5] of 6 seeds. Step 2 fails with/);
});

it('doesn’t count a run with a refused step as passed, unless the refusal is expected', () => {
  const steps = [{ crash: { who: 'leader' } }, elect];
  expect(sweep(steps)).toBe('It passes with 0 of 6 seeds. Nothing fails, but step 1 has no effect with 6 seeds.');
  expect(sweep([...steps, { expect: { refusals: [{ step: 1 }] } }])).toContain('Every assertion passes');
});

it('says if nothing is asserted, or an assertion can’t be checked', () => {
  expect(sweep([{ run: 1 }, { expect: {} }])).toContain('Nothing else is asserted');
  expect(sweep([{ expect: { leader: { who: 'leader' } } }])).toContain('Step 1 can’t be carried out with 6 seeds');
});

it('reports a violation unless it is expected', () => {
  const cluster = {
    nodes: [
      { id: 'S1', log: [1], commitIndex: 1 },
      { id: 'S2', log: [1] },
      { id: 'S3', term: 1 },
    ],
    bugs: ['votes-blindly'],
  };
  const steps = [{ campaign: 'S3' }, elect];
  expect(sweep(steps, cluster)).toContain('Leader Completeness is violated with 6 seeds');
  expect(sweep([...steps, { expect: { violated: ['Leader Completeness'] } }], cluster)).toContain('Every assertion passes');
});
