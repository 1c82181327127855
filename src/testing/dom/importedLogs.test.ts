/** DOM tests of importing the log files of another system, and of the views that show them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { loadExcerpts } from '../../importers/read.testkit.ts';
import { showSimulationBesideLogs } from '../../ui/state/importedLogs/importedLogsStore.ts';
import { screenStore } from '../../ui/state/mode.ts';
import { dropFiles, pasteText } from './support/fileTransfers.ts';
import { drawFramesUntil } from './support/time.ts';
import { provideWebWorkers } from './support/webWorkers.ts';
import { findDialog, textOf, topBar } from './support/queries.ts';
import { chooseFromFind, clickIn, openMenu, replaceText, user } from './support/input.ts';
import { openPage, settle } from './support/page.tsx';

/** In these logs n1 leads term 2 and is killed, n3 leads term 3 and hands over to n1, and then all nodes stop. */
function etcdLogs(...names: string[]): Record<string, string> {
  const folder = join(import.meta.dirname, '../../importers/samples/etcd-text');
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

async function shownPart(label: string): Promise<HTMLElement> {
  await drawFramesUntil(() => screen.queryByLabelText(label));
  return screen.getByLabelText(label);
}

const nodes = () =>
  within(screen.getByLabelText('The nodes at the selected line'))
    .getAllByRole('img')
    .map((node) => node.getAttribute('aria-label'));
/** Returns the file and the number of the line that the stage's headline cites. */
const citedLine = () => screen.getByLabelText('The nodes at the selected line').parentElement?.previousElementSibling?.textContent;

it('explains each change of leader in etcd logs, and leads from a statement to its lines', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles(etcdLogs('n1.log', 'n2.log', 'n3.log'));
  const report = await shownPart('Why the leader changed');
  expect(textOf(topBar())).toContain('3 log files of etcd Raft');
  const headline = () => textOf(within(report).getByRole('heading', { level: 2 }));
  const changes = within(report).getByLabelText('Changes of leader');
  expect(within(changes).getAllByRole('button').map(textOf)).toEqual([
    '17:44:23 n1 → n3 n1’s process ended 1.1 to 1.4 s',
    '17:44:34 n3 → n1 n3 handed over to n1, as asked up to 0.51 s',
    expect.stringMatching(/^17:44:38 n1 → none /),
  ]);
  expect(headline()).toBe('n1’s process ended.');
  expect(nodes()).toEqual(['n1, leader, term 2, down', 'n2, follower, term 3', 'n3, leader, term 3']);

  const statement = () => textOf(within(report).getByRole('button', { name: /^\d+ /, pressed: true }));
  const evidence = screen.getByLabelText('The lines behind it');
  await clickIn(report, '1 n1 was the leader in term 2.');
  expect(textOf(evidence.querySelector('[data-chosen]') ?? evidence)).toBe('117:44:19 n1.log:69 n1 became leader at term 2');
  expect(citedLine()).toMatch(/ n1\.log:69$/);
  await user.click(within(evidence).getByText('n3.log:86'));
  expect(statement()).toBe('6 n3 became the leader in term 3.');
  expect(citedLine()).toMatch(/ n3\.log:86$/);
  await user.keyboard('1');
  expect(statement()).toBe('1 n1 was the leader in term 2.');

  await clickIn(changes, /n3 → n1/);
  expect(headline()).toBe('n3 handed over to n1, as asked.');
  expect(textOf(within(changes).getByRole('button', { pressed: true }))).toContain('n3 → n1');
  expect(nodes()).toContain('n1, leader, term 4');
  await user.keyboard('{ArrowUp}');
  expect(headline()).toBe('n1’s process ended.');
  await user.keyboard('{ArrowDown}');
  expect(headline()).toBe('n3 handed over to n1, as asked.');
  await openMenu(screen.getByLabelText('Side panel'), 'Only the evidence', 'Whole files');
  expect(screen.queryByLabelText('Lines of the file')).not.toBeNull();

  await user.click(screen.getByText('Verdicts'));
  expect(textOf(screen.getByLabelText('Verdicts'))).toMatch(/Election Safety3 terms with a leader.*Can’t be checked.*Linearizability/);
  expect(textOf(topBar())).toContain('5 of 5 checked rules hold, 8 unchecked');
});

it('shows the lines around a clicked statement on Enter, as its hint says', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles(etcdLogs('n1.log', 'n2.log', 'n3.log'));
  const report = await shownPart('Why the leader changed');
  await clickIn(report, '1 n1 was the leader in term 2.');
  await user.keyboard('{Enter}');
  expect(screen.queryByLabelText('Lines of the file')).not.toBeNull();
  expect(textOf(within(report).getByRole('button', { name: /^\d+ /, pressed: true }))).toBe('1 n1 was the leader in term 2.');
});

it('returns to the logs from the experiment that they offered, but not from one that is opened later', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles(etcdLogs('n1.log', 'n2.log', 'n3.log'));
  const report = await shownPart('Why the leader changed');
  (await provideWebWorkers('dots')).hold();
  await clickIn(report, /timeout.*\?$/);
  expect(screenStore.getState()).toBe('numbers');
  await clickIn(topBar(), 'Leave');
  expect(textOf(topBar())).toContain('3 log files of etcd Raft');

  await clickIn(topBar(), 'Leave');
  await user.keyboard('{Shift>}N{/Shift}');
  expect(screenStore.getState()).toBe('numbers');
  await clickIn(topBar(), 'Leave');
  expect(screenStore.getState()).toBe('run');
});

it('shows the report on new logs in place of the run beside the old ones', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles(etcdLogs('n1.log', 'n2.log', 'n3.log'));
  const report = await shownPart('Why the leader changed');
  showSimulationBesideLogs();
  await settle();
  expect(report.isConnected).toBe(false);
  await dropFiles(etcdLogs('n2.log'));
  await drawFramesUntil(() => textOf(topBar()).includes('n2.log'));
  expect(screen.queryByLabelText('Why the leader changed')).not.toBeNull();
});

it('shows the details of the main change only while that one is selected', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles(Object.fromEntries(loadExcerpts('etcdRepeatedFaults.txt').get('one-fault-after-another')?.slice(1, 2) ?? []));
  const report = await shownPart('Why the leader changed');
  expect(textOf(report)).toContain('What else the lines show');
  await clickIn(within(report).getByLabelText('Changes of leader'), /handed over/);
  expect(textOf(report)).not.toContain('What else the lines show');
});

it('offers to read pasted lines together with the logs that they replace', async () => {
  await provideWebWorkers('logs');
  await openPage();
  const [first = '', second = ''] = Object.values(etcdLogs('n1.log', 'n2.log'));
  await pasteText(first);
  await shownPart('Why the leader changed');
  expect(screen.queryByText('Read them together')).toBeNull();
  await pasteText(second);
  await drawFramesUntil(() => screen.queryByText('Read them together'));
  await user.click(screen.getByText('Read them together'));
  await drawFramesUntil(() => textOf(topBar()).includes('2 log files'));
  expect(nodes().map((label) => label?.split(',')[0])).toEqual(expect.arrayContaining(['n1', 'n2']));
  expect(textOf(screen.getByLabelText('The lines behind it'))).toMatch(/Pasted text:\d+.*Pasted text \(2\):\d+/);
});

it('reads an unknown format with an expression, shows its violation, and moves through its lines', async () => {
  await provideWebWorkers('logs');
  await openPage();
  const lines = [
    'boot',
    '17:44:19.100 n1 becomes candidate, epoch 4',
    '17:44:19.300 n1 becomes leader, epoch 4',
    'disk is slow',
    '17:44:20.500 n2 becomes candidate, epoch 4',
    '17:44:20.700 n2 becomes leader, epoch 4',
    '17:44:21.900 n1 becomes follower, epoch 7',
  ];
  await dropFiles({ 'own.log': lines.join('\n') });
  const unread = await findDialog('Nothing here can be read');
  expect(unread.querySelector('pre')?.textContent).toBe(lines.slice(0, 3).join('\n'));
  await clickIn(unread, 'Read with an expression…');
  const dialog = await findDialog('Read own.log with an expression');
  const status = () => textOf(within(dialog).getByRole('status'));
  const expression = within(dialog).getByLabelText('Regular expression');
  await replaceText(expression, '(?<role');
  expect(status()).toContain('This is no regular expression');
  await replaceText(expression, String.raw`^(?<time>\S+) (?<node>n\d)|becomes (?<role>\w+)|epoch (?<term>\d+)`);
  await drawFramesUntil(() => dialog.querySelector('mark'));
  expect(status()).toBe('5 of 7 lines tell something of a node.');
  expect(within(dialog).getAllByRole('listitem').map(textOf)).toContain('17:44:21.900 time n1 node becomes follower role, epoch 7 term');
  await clickIn(dialog, 'Read the log');

  const text = await shownPart('Text of the log files');
  const lineNumbers = (selected?: true) =>
    within(text)
      .getAllByRole('option', selected && { selected })
      .map(({ firstElementChild }) => Number(firstElementChild?.textContent));
  const selectedLine = () => lineNumbers(true)[0];
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(textOf(topBar())).toContain('Election Safety violated');
  expect([selectedLine(), nodes()]).toEqual([6, ['n1, leader, term 4', 'n2, leader, term 4']]);
  const verdicts = screen.getByLabelText('Verdicts');
  expect(textOf(within(verdicts).getAllByRole('listitem')[0] ?? verdicts)).toMatch(/^Election Safety/);
  await clickIn(verdicts, 'own.log:3');
  expect(selectedLine()).toBe(3);

  await user.click(screen.getByLabelText('Next event'));
  expect([selectedLine(), nodes()]).toEqual([5, ['n1, leader, term 4', 'n2, candidate, term 4']]);
  expect(textOf(screen.getByRole('region', { name: 'Time' }))).toContain('17:44:20.500event 3 of 5');
  await user.click(screen.getByLabelText('Previous event'));
  await user.keyboard('{ArrowDown}');
  expect(selectedLine()).toBe(4);

  await replaceText(within(text).getByRole('textbox'), 'candidate');
  await user.keyboard('{Shift>}{Enter}{/Shift}');
  expect(selectedLine()).toBe(2);
  await user.keyboard('{Enter}');
  expect(selectedLine()).toBe(5);
  await openMenu(text, 'own.log', 'Raft only 5 of 7');
  expect(lineNumbers()).toEqual([2, 3, 5, 6, 7]);
  await user.click(within(text).getByText(/epoch 7/));
  expect([selectedLine(), nodes()]).toEqual([7, ['n1, follower, term 7', 'n2, leader, term 4']]);
  await clickIn(topBar(), 'Leave');
  expect(text.isConnected).toBe(false);
});

it('doesn’t show a history as correct if that assumes an initial value', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles({ 'history.txt': '0 :invoke :write [1 7]\n0 :ok :write [1 7]\n0 :invoke :read [2 nil]\n0 :ok :read [2 7]\n' });
  await shownPart('Whole history of key 1');
  expect(textOf(topBar())).toContain('Assumes an initial value');
  expect(screen.getByText('A reply shows a value that no operation had written.').parentElement?.textContent).toContain('key 2 began as 7');
});

it('shows the warnings about a history beside its verdict', async () => {
  await provideWebWorkers('logs');
  await openPage();
  const lines = [
    '{:index 0 :process 0 :type :invoke :f :write :value 1}',
    '{:index 1 :process 0 :type :ok :f :write :value 1}',
    '{:index 4 :process 0 :type :invoke :f :read :value nil}',
    '{:index 5 :process 0 :type :ok :f :read :value 2}',
  ];
  await dropFiles({ 'history.edn': lines.join('\n') });
  expect(textOf(await shownPart('Linearizability'))).toContain('history.edn:3: :index skips numbers.');
});

it('says that Share and the exports of the run leave out the imported logs', async () => {
  await provideWebWorkers('logs');
  await openPage();
  await dropFiles(etcdLogs('n1.log'));
  await shownPart('Why the leader changed');
  await clickIn(topBar(), /^Find/);
  await user.paste('Download this run');
  expect(textOf(await screen.findByRole('option', { name: /^Download this run as a scenario/ }))).toContain('not of the imported logs');
  await user.keyboard('{Escape}');
  await chooseFromFind('Share');
  expect(textOf(await findDialog('Share'))).toContain('Imported logs can’t be shared.');
});
