/** DOM tests of what the editor says when the sandbox fails. That is no evidence against the user's code. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { trustCode } from '../../session/page/code/consent.ts';
import { backgroundFuzzStore, getBackgroundFuzzer } from '../../ui/features/fuzzer/backgroundFuzzer.ts';
import { BackgroundFuzzStatus } from '../../ui/features/fuzzer/CounterexampleColumn.tsx';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { editCode, openEditorPage } from './support/editor.ts';
import { ONE_TEST_PASSES, runJob, standInForJobs } from './support/sandboxJobs.ts';
import { openViewTab } from './support/singleView.tsx';
import { passTimeUntil } from './support/time.ts';

const fail = (): Error => new Error('its worker could not be loaded');
const SENTENCE = 'The sandbox that runs the code failed: its worker could not be loaded.';

it('names the sandbox’s error when the tests can’t finish', async () => {
  standInForJobs({ judge: fail });
  await openEditorPage('#write=terms');
  expect(screen.getByLabelText('Task').textContent).toContain(`${SENTENCE} The tests have no result.`);
  expect(document.body.textContent).not.toMatch(/hung|fails/);
});

it('names the sandbox’s error when an edit can’t be checked, and checks the next edit', async () => {
  standInForJobs({
    judge: () => ONE_TEST_PASSES,
    checkCode: (input) => (input.text.startsWith('// 1') ? fail() : runJob('checkCode', input)),
  });
  await openEditorPage('#write=terms');
  await editCode('', '// 1\n');
  expect(screen.getByTestId('slip').textContent).toBe(
    `${SENTENCE} This edit wasn’t checked. Meanwhile the nodes run your last valid code.`,
  );
  expect(document.body.textContent).not.toMatch(/hung|can’t run/);
  await editCode('// 1', '// 2');
  expect(screen.queryByTestId('slip')).toBeNull();
});

it('names the sandbox’s error when a rule can’t be judged', async () => {
  standInForJobs();
  await openEditorPage('#write=rule');
  standInForJobs({ rule: fail });
  await editCode('{\n', '{\n  return voters;');
  expect(document.querySelector('[data-verdict]')?.textContent).toBe(SENTENCE);
});

it('names the sandbox’s error when the background fuzzer can’t run', async () => {
  standInForJobs({ hunt: fail });
  await (await openViewTab()).show(<BackgroundFuzzStatus />);
  trustCode(WHOLE_RAFT);
  getBackgroundFuzzer().setCode('mine', { text: WHOLE_RAFT }, true);
  await passTimeUntil(() => backgroundFuzzStore.getState().phase === 'stopped');
  expect(screen.getByTestId('hunt-status').textContent).toBe(`${SENTENCE}Try again`);
});
