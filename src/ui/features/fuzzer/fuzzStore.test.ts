import { expect, it, onTestFinished, vi } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import type { FuzzProgress } from '../../../fuzzer/fuzzTypes.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import * as jobs from '../../../session/sandbox/jobs.ts';
import { describedCounterexample, fuzzStore, startFuzzTest } from './fuzzStore.ts';

const foundInRun = (run: number) => ({ counterexample: { origin: { run } } }) as FuzzProgress;
const described = () => assertDefined(describedCounterexample(fuzzStore.getState()), 'a counterexample');

it('keeps describing the counterexample on the stage after a better one is found', async () => {
  const spy = vi.spyOn(jobs, 'startJob').mockImplementation((_name, _input, options) => {
    options?.onProgress?.(foundInRun(1));
    fuzzStore.setState({ staged: { counterexample: described(), usesPaperRules: false } });
    return Promise.resolve({ is: 'done', result: foundInRun(2) });
  });
  onTestFinished(() => {
    spy.mockRestore();
    fuzzStore.setState(fuzzStore.getInitialState());
  });
  await startFuzzTest({ kind: 'core', bug: '', faults: [] }, firstVisitSetup);
  expect(described().origin.run).toBe(1);
  fuzzStore.setState({ staged: null });
  expect(described().origin.run).toBe(2);
});
