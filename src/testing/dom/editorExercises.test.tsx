/** DOM tests of the exercises of "Write Raft": a course step, a single rule, the ending and homework. */
import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { coursePartStarterSource } from '../../grader/course/stepSources.ts';
import { courseStepInstructions } from '../../i18n/en/courseTasks.ts';
import { readCodeAnswerLink, writeCodeAnswerLink, writeCodeTaskLink } from '../../session/homework/codeHomework.ts';
import { readRunLink } from '../../session/links/link.ts';
import { CourseTitle } from '../../ui/app/editor/CourseTitle.tsx';
import { openUrlHash } from '../../ui/app/routes/routes.ts';
import { CodeFileMenu } from '../../ui/features/editor/CodeFileMenu.tsx';
import { CourseStepColumn } from '../../ui/features/editor/TaskColumn.tsx';
import { openExercise } from '../../ui/state/editor/openExercise.ts';
import * as files from '../../ui/state/files.ts';
import { screenStore } from '../../ui/state/mode.ts';
import { onlyInFullTier } from '../sweep.ts';
import { cursorLine, editCode, fileName, findConsentDialog, openEditorPage, readCode } from './support/editor.ts';
import { ONE_TEST_PASSES, standInForJobs } from './support/sandboxJobs.ts';
import { openViewTab } from './support/singleView.tsx';
import { click, openMenu, user } from './support/input.ts';
import { settleAfter } from './support/page.tsx';

const task = (): string => screen.getByLabelText('Task').textContent;
const linkedHash = (): string => new URL(screen.getByRole<HTMLInputElement>('textbox', { name: /link/i }).value).hash;

it('gives a step’s hints one at a time, then its solution, and takes that back', async () => {
  standInForJobs();
  await openEditorPage('#write=terms');
  const start = readCode();
  const { question, hints } = courseStepInstructions.terms;
  expect(screen.getByTitle('Vote').textContent + screen.getByTitle('Parts').textContent).toBe('Part 2 of 8 Vote2 of 2');
  expect(task()).toContain(question);
  await click('onMessage');
  expect(start.split('\n')[cursorLine() - 2]).toMatch(/^export function onMessage/);
  await click(/^fails ?\d+ of 12 tests pass/);
  expect(screen.getByLabelText('Tests').querySelectorAll('li')).toHaveLength(12);

  for (const [i, hint] of hints.entries()) {
    expect(task()).not.toContain(`Hint ${i + 1}`);
    await click('Hint');
    expect(task()).toContain(`Hint ${i + 1} ${hint.replaceAll('`', '')}`);
  }
  expect(readCode()).toBe(start);
  await click('Solution');
  expect(readCode()).toContain('if (term <= node.currentTerm) return;');
  expect(task()).toMatch(/Our solution is in the editor now.*tests pass.*BackSolutionNext$/);
  await click('Bring my text back');
  expect(readCode()).toBe(start);
  expect(task()).toMatch(/BackSolutionSkipReplay test$/);
});

it('moves between steps and parts, and chooses which nodes run the code', async () => {
  standInForJobs({ judge: () => ONE_TEST_PASSES });
  const { page, show } = await openViewTab();
  await settleAfter(openExercise(page, 'terms'));
  await show(
    <>
      <CourseTitle onLeave={() => undefined} />
      <CourseStepColumn />
      <CodeFileMenu />
    </>,
  );
  await click('Next');
  expect(fileName()).toBe('part3-step1.js');
  await click('Back');
  expect(fileName()).toBe('part2-step2.js');
  await openMenu(document.body, 'More', 'Previous step');
  expect(fileName()).toBe('part2-step1.js');

  const nodesWithCode = () => page.first.store.getState().setup.cluster.code?.nodes ?? 'all';
  await openMenu(document.body, 'More', 'Watch your code on all five nodes');
  expect(nodesWithCode()).toBe('all');
  await openMenu(document.body, 'More', 'Watch your code on S2');
  expect(nodesWithCode()).toEqual(['S2']);

  await user.click(screen.getByTitle('Parts'));
  expect(screen.getByRole('menu').textContent).toMatch(/^One ruleStart an electionVote\S*doneReplicateRepair/);
  await click('Replicate', 'menuitem');
  // Step 1 passed when it was open.
  expect(fileName()).toBe('part3-step2.js');
  await user.click(screen.getByTitle('Parts'));
  await click('All parts', 'menuitem');
  expect(screenStore.getState()).toBe('write');
});

it('judges a rule as it is typed, and names the systems that made the same mistake', async () => {
  standInForJobs();
  const { page } = await openEditorPage('#write=rule');
  const start = readCode();
  const verdict = (): string => document.querySelector('[data-verdict]')?.textContent ?? '';
  expect(task()).toMatch(/What S1 has in hand at event 2voters4nodes that may vote, up or downHintSkip$/);
  expect(verdict()).toMatch(/^Your function returns nothing yet\.The cluster has 4 nodes\./);

  await editCode('{\n', '{\n  return Math.ceil(voters / 2);');
  expect(verdict()).toMatch(/right in 7 of 13 cases.*Your rule gives 2, and should give 3\. In this run that breaks Election Safety/);
  expect(screen.getByText('This very mistake was made before').nextElementSibling?.textContent).toMatch(/^raftos/);
  await click('Replay test');
  expect(page.store.getState().playing).toBe(true);

  await editCode('voters / 2', '(voters + 1) / 2');
  expect(verdict()).toMatch(/^That’s right\.right in all 13 cases/);
  expect(task()).toMatch(/Next$/);
  await openMenu(document.body, 'More', 'Start again');
  expect(readCode()).toBe(start);
  await click('Skip');
  expect([fileName(), screen.getByTitle('Parts').textContent]).toEqual(['stepsDown.js', '2 of 20']);
});

it('keeps the run that belongs to the verdict when Ctrl Z is pressed outside the code', async () => {
  standInForJobs();
  const { page, cluster } = await openEditorPage('#write=rule');
  const undo = async (): Promise<void> => {
    (document.activeElement as HTMLElement).blur();
    await user.keyboard('{Control>}z{/Control}');
  };
  await editCode('{\n', '{\n  return voters;');
  const run = page.toSavedRun();
  await undo();
  expect(page.toSavedRun()).toEqual(run);
  expect(page.store.getState().notices.at(-1)?.message).toEqual({ kind: 'nothingToUndo' });

  // The user's own actions in that run can be undone.
  const before = await cluster.now();
  await cluster.step({ crash: 'S1' });
  await undo();
  expect((await cluster.now()).nodes['S1']).toEqual(before.nodes['S1']);
});

it('offers the code as a file, as a link and to play with at the end of the course', async () => {
  standInForJobs({ judge: () => ONE_TEST_PASSES });
  await openEditorPage('#write=hold-out');
  const code = readCode();
  await click('Finish');
  await click('Back');
  await click('Finish');
  const download = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  await click('Download');
  expect(download.mock.calls).toEqual([[code, 'course-raft.js', 'text/plain']]);
  await click('Get a link');
  expect(readRunLink(linkedHash()).run.setup.cluster.code).toEqual({ text: code });
  await click('Play with my Raft');
  expect([fileName(), readCode()]).toEqual(['my-raft.js', code]);
});

const homework = { title: 'Week 3', text: 'Due on Friday.', stage: 'vote' } as const;

it('hands in homework with the name and the current code, and carries the code over to a reworded task', async () => {
  standInForJobs({ judge: () => ONE_TEST_PASSES });
  const { page } = await openEditorPage(writeCodeTaskLink(homework));
  expect(task()).toMatch(/^HomeworkWeek 3Due on Friday\.Write onRequestVote/);
  expect(screen.getByText('Hand in').title).toBe('Write your name first.');
  await user.click(screen.getByLabelText('Your name'));
  await user.paste(' Ada ');
  await click('Hand in');
  expect(task()).toContain('your code and the name Ada.');

  await editCode('', '// By Ada.\n');
  const code = `// By Ada.\n${coursePartStarterSource('vote')}`;
  await click('Hand in');
  expect(readCodeAnswerLink(linkedHash())).toEqual({ task: homework, name: 'Ada', code });
  await click('Change the name');

  await settleAfter(openUrlHash(page, writeCodeTaskLink({ ...homework, title: 'Week 4' })));
  expect(screen.getByLabelText<HTMLInputElement>('Your name').value).toBe(' Ada ');
  await click('Continue with that code');
  expect(readCode()).toBe(code);
  await click('Start again');
  expect(readCode()).toBe(coursePartStarterSource('vote'));
});

onlyInFullTier(it)('shows a teacher the verdict on an answer, and says when they have changed its code', async () => {
  standInForJobs({ judge: () => ONE_TEST_PASSES });
  const code = `// By Ben.\n${coursePartStarterSource('vote')}`;
  await openEditorPage(writeCodeAnswerLink({ task: homework, name: 'Ben', code }));
  await findConsentDialog();
  await click('Run it');
  expect([fileName(), readCode()]).toEqual(['answer-raft.js', code]);
  expect(task()).toMatch(/^Ben’s answerWeek 3.*1 test passes\.This is the editor’s verdict/s);
  await editCode('Ben', 'the teacher');
  expect(task()).toMatch(/no longer the verdict on what was handed in\.$/);
});
