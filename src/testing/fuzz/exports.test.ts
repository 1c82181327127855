/** Checks that an exported liveness counterexample fails with the bug and passes without it. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { checkScenarioSteps } from '../../cli/userCode/checkScenarioSteps.ts';
import { regressionTestOf } from '../../cli/userCode/regressionFile.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { fuzzWords } from '../../i18n/en/fuzzWords.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { counterexampleToPlaywrightTest, counterexampleToScenarioJson } from '../../session/driving/counterexampleExport.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { onlyInFullTier, sampleForTestTier } from '../sweep.ts';
import { raftsWithCommonMistakes, raftsWithSubtleMistakes } from '../userRafts/buggyRafts.ts';

allowUserCode(createUserCodeProgram);

const STORM = 'can’t back up to the beginning';

function codeThat(does: string): { text: string } {
  return {
    text: assertDefined(
      [...raftsWithCommonMistakes, ...raftsWithSubtleMistakes].find((each) => each.does === does),
      does,
    ).text,
  };
}

function exportsOf(does: string) {
  const { counterexample } = runToCompletion(runFuzzer({ code: codeThat(does) }, 1, { events: 20_000, polish: 0 }));
  const found = assertDefined(counterexample, 'a counterexample');
  const texts = fuzzWords.exported(found);
  const scenario = JSON.parse(counterexampleToScenarioJson(found, texts)) as ScenarioDocument;
  return { kind: found.harm.kind, scenario, test: counterexampleToPlaywrightTest(found, texts) };
}

it.each(
  sampleForTestTier(
    [
      ['keeps the timer when it hears the leader', 'restless'],
      ['wants a longer log', 'noLeader'],
      ['waits for all nodes', 'noCommit'],
      ['sends entries only with a command', 'noCommit'],
      ['commits as a follower only with entries', 'unequal'],
      ['takes commands as a candidate', 'unanswered'],
    ],
    1,
  ),
)('the counterexample to a Raft that %s fails until that is fixed', (does, expectedKind) => {
  const { kind, scenario, test } = exportsOf(does);
  expect(kind).toBe(expectedKind);
  expect(checkScenarioSteps(scenario, codeThat(does))?.problem).toContain('expected');
  expect(checkScenarioSteps(scenario, { text: WHOLE_RAFT })).toBeNull();
  expect(test).toContain('within: ');
});

onlyInFullTier(it)('an export that can’t detect its failure says so', () => {
  const { scenario, test } = exportsOf(STORM);
  for (const text of [scenario.description, test]) expect(text).toContain('no assertion detects it');
  const kept = [regressionTestOf('found.json', scenario)];
  const statusWith = (code: { text: string }) => runToCompletion(gradeUserCode({ code, stages: [], kept })).verdicts[0]?.status;
  expect([statusWith(codeThat(STORM)), statusWith({ text: WHOLE_RAFT })]).toEqual(['failed', 'passed']);
});

onlyInFullTier(it)('a lab test that isn’t run after a message storm doesn’t report the other test’s run', () => {
  const grading = gradeUserCode({ code: codeThat(STORM) });
  // The fuzzer comes after the lab tests, and would take far longer than they do.
  let next = grading.next();
  while (next.done !== true && next.value?.test !== 'UnreliableChurn') next = grading.next();
  const verdict = assertDefined(next.done === true ? null : next.value, 'the last lab test');
  expect(JSON.stringify(graderWords.finding(verdict)?.did)).toContain('wasn’t run');
});
