/** DOM tests of homework in which no code runs: a teacher sets a task, students answer it, and the teacher grades the answers. */
import { screen, within } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { answerUrl, makeAnswer, makeTask } from '../../session/homework/class.testkit.ts';
import { writeCodeAnswerLink } from '../../session/homework/codeHomework.ts';
import { readTaskLink } from '../../session/homework/taskLinks.ts';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import { navigateToFiles } from '../../ui/app/routes/navigateToFiles.ts';
import * as files from '../../ui/state/files.ts';
import { listen } from './support/announcements.ts';
import { labelled, rowsIn, textsIn, topBar } from './support/queries.ts';
import { clickIn, replaceText, user } from './support/input.ts';
import { openPage, settleAfter } from './support/page.tsx';

const form = () => labelled('Task');
const sheet = () => labelled('Homework');
const linkIn = (scope: HTMLElement) => within(scope).getByLabelText<HTMLInputElement>('Link').value;
const fill = (scope: HTMLElement, label: string, text: string) => replaceText(within(scope).getByLabelText(label), text);

async function openForm(): Promise<void> {
  await clickIn(topBar(), 'Explore');
  await clickIn(labelled('Teach'), /^Set homework/);
}

it('can undo New task after another run has opened', async () => {
  const { page } = await openPage();
  await openForm();
  await fill(form(), 'Title', 'Two down');
  await clickIn(form(), 'New task');
  await settleAfter(page.newRun(firstVisitSetup));
  await user.click(screen.getByText('Undo'));
  await openForm();
  expect(within(form()).getByLabelText<HTMLInputElement>('Title').value).toBe('Two down');
});

it('carries a task from the form to two students, and their answers to the table of grades', async () => {
  const { cluster } = await openPage();
  await cluster.open({ nodes: 3 });
  await cluster.step({ run: 100 });
  await openForm();
  expect(form().textContent).toContain('0.100 s');
  expect(textsIn(form(), '[role=status]')).toEqual(['Give the task a title first.']);
  await fill(form(), 'Title', 'Two down');
  await fill(form(), 'What to do', 'Be quick.');
  await fill(form(), 'actions', '4');
  await fill(form(), 'virtual seconds', '1.5');
  await user.click(within(form()).getByLabelText(/^Different seed/));
  for (const goal of ['S1 is down', 'S2 is down', 'S3 is down'])
    await user.selectOptions(within(form()).getByLabelText('Add a goal…'), goal);
  await clickIn(form(), 'Remove: S2 is down');
  await user.click(within(form()).getByLabelText('freeze'));
  await clickIn(form(), 'Copy the task’s link');
  const taskLink = linkIn(form());
  expect(readTaskLink(new URL(taskLink).hash).ownSeeds).toBe(false);
  await clickIn(form(), 'Try it');

  await fill(sheet(), 'Your name', 'Ann');
  await clickIn(sheet(), 'Start');
  expect(textsIn(sheet(), 'header p, h2, h2 + p')).toEqual(['Ann’s homework', 'Two down', 'Be quick.']);
  expect(sheet().textContent).toContain('You may not use “freeze”, “wipe, restore or fill a disk”.');
  await cluster.step({ run: 20 });
  await cluster.step({ crash: 'S3' });
  await cluster.step({ run: 10 });
  expect(sheet().textContent).toContain('your actions 1 of 40.030 of 1.500 s');
  expect(sheet().textContent).toContain('1 of 2 goals now');
  const heard = listen();
  await cluster.step({ crash: 'S1' });
  expect(await heard()).toContain('You’ve reached all goals. Hand in your answer.');
  await clickIn(sheet(), 'Hand in');
  expect(await heard()).toMatch(/Passed.* Send this link/);
  expect(textsIn(sheet(), 'strong')).toEqual(['Passed with 2 actions, 0.030 s after the start.']);
  const annsLink = linkIn(sheet());

  await clickIn(sheet(), 'Change the name');
  await fill(sheet(), 'Your name', 'Ben');
  await clickIn(sheet(), 'Start');
  await clickIn(sheet(), 'Hand in');
  expect(textsIn(sheet(), 'strong')).toEqual(['Not yet. Not reached: S1 is down (and 1 more unmet goal).']);
  await cluster.step({ crash: 'S1' });
  await clickIn(sheet(), 'Hand in again');
  expect(textsIn(sheet(), 'strong')).toEqual(['Not yet. Not reached: S3 is down.']);
  const bensLink = linkIn(sheet());

  await clickIn(topBar(), 'Leave');
  await fill(document.body, 'Links or a table', [taskLink, bensLink, annsLink].join('\n'));
  await user.click(screen.getByText('Grade answers'));
  const answers = screen.getByText('Answers').closest('[data-part]') as HTMLElement;
  expect(textsIn(answers, 'p > span')).toEqual(['1 of 2 passed', '1 not yet', 'fewest actions 2, median 2']);
  expect(rowsIn(answers)).toEqual([
    ['2', 'Ben', 'not yet', '1', '0.000', 'not reached: S3 is down', 'Open run'],
    ['3', 'Ann', 'passed', '2', '0.030', '', 'Open run'],
  ]);
  const download = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  await clickIn(answers, 'Save as CSV');
  expect(download).toHaveBeenCalledWith(expect.stringContaining('Ann,passed,2,0.03,,3'), 'homework.csv', 'text/csv');

  await clickIn(answers, 'Open run of Ann');
  expect(textsIn(sheet(), 'header p, li')).toEqual(['Ann’s answer', 'S1 is down0.030 s', 'S3 is down0.020 s']);
  await clickIn(sheet(), 'Go to when this was reached: S3 is down');
  expect(await cluster.now()).toMatchObject({ time: 120, nodes: { S1: { up: true }, S3: { up: false } } });
  await clickIn(sheet(), 'All answers');
  await user.click(screen.getByText('Paste others'));
  expect(screen.queryByText('Save as CSV')).toBeNull();

  await fill(document.body, 'Links or a table', ['name,link', `Ann,${annsLink}`, 'Cy,', `Ann,${annsLink}`].join('\n'));
  await user.click(screen.getByText('Grade answers'));
  expect(screen.getByText(/graded in/).textContent).toMatch(/^“Two down”: 3 rows from 2 students, /);
  expect(screen.getByText('Cy').closest('tr')?.textContent).toContain('missing');
});

const codeLink = (name: string, title = 'Votes') => writeCodeAnswerLink({ task: { title, text: '', stage: 'vote' }, name, code: name });
const answersPart = () => screen.getByText('Answers').closest('[data-part]') as HTMLElement;

async function paste(...lines: string[]): Promise<void> {
  await fill(document.body, 'Links or a table', lines.join('\n'));
  await user.click(screen.getByText('Grade answers'));
  await screen.findByText('Paste others');
}

it('counts the rows and the students above a table of code', async () => {
  await openPage();
  await openForm();
  await paste('name,link', `Ann,${codeLink('Ann')}`, `Ann,${codeLink('Ann')}`, `Ben,${codeLink('Ben', 'Other')}`, 'Cy,');
  expect(textsIn(answersPart(), '[role=status]')).toEqual(['“Votes”: 4 rows from 3 students']);
});

it('doesn’t choose between a student’s answers before they have run', async () => {
  await openPage();
  await openForm();
  await paste('name,link', `Ann,${codeLink('Ann')}`, `Ann,${codeLink('Ann Lee')}`);
  expect(answersPart().textContent).toContain('same name as row 2, and the better answer will count');
  expect(answersPart().textContent).not.toContain('not counted');
});

it('warns if two tasks have equally many answers', async () => {
  await openPage();
  await openForm();
  await paste(codeLink('Ann'), codeLink('Ben', 'Other'));
  expect(answersPart().textContent).toMatch(/“Other” has as many answers as “Votes”.*add its link/);
  await user.click(screen.getByText('Paste others'));
  const task = await makeTask();
  await paste(answerUrl(await makeAnswer(task, 'Ann')), answerUrl(await makeAnswer({ ...task, title: 'Other' }, 'Ben')));
  expect(answersPart().textContent).toContain('“Other” has as many answers as “Another leader”');
});

const zip = () => new File(['PK\u0003\u0004'], 'all.zip');

it('grades several chosen files, and says what to do with an archive', async () => {
  await openPage();
  await openForm();
  const choose = vi.spyOn(files, 'chooseFiles').mockImplementation((take) => take([zip()]));
  await clickIn(answersPart(), 'From files…');
  expect((await within(answersPart()).findByRole('alert')).textContent).toMatch(/^all\.zip is an archive.* [Uu]npack it/);
  choose.mockImplementation((take) =>
    take([new File(['x'], '.DS_Store'), new File([codeLink('Ann')], 'a.txt'), new File([codeLink('Ben')], 'b.txt'), zip()]),
  );
  await clickIn(answersPart(), 'From files…');
  await screen.findByText('Paste others');
  expect(textsIn(answersPart(), 'tbody th')).toEqual(['Ann', 'Ben', 'all.zip']);
});

it('grades all dropped files, and takes an archive dropped on the homework page for answers', async () => {
  const { page } = await openPage();
  await settleAfter(navigateToFiles(page, [new File([], 'a.txt'), new File([codeLink('Ben')], 'b.txt')], []));
  await screen.findByText('Paste others');
  expect(textsIn(answersPart(), 'tbody th')).toEqual(['a.txt', 'Ben']);
  await user.click(screen.getByText('Paste others'));
  await settleAfter(navigateToFiles(page, [zip()], []));
  expect((await within(answersPart()).findByRole('alert')).textContent).toMatch(/^all\.zip is an archive/);
});
