import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { encode } from '@msgpack/msgpack';
import { zipSync } from 'fflate';
import { loadExcerpts } from '../src/importers/read.testkit.ts';
import { dropFiles } from './support/dropFiles.ts';
import { expectWithinBudget } from './support/frame.ts';
import { expect, test } from './support/test.ts';
import { accessibilityViolations } from './support/axe.ts';
import { Fingers } from './support/fingers.ts';
import { centerOf, Playground } from './support/playground.ts';

test.use({ everything: true });

async function samples(folder: string, names: readonly string[]): Promise<{ name: string; text: string }[]> {
  return Promise.all(
    names.map(async (name) => ({
      name,
      text: await readFile(new URL(`../src/importers/samples/${folder}${name}`, import.meta.url), 'utf8'),
    })),
  );
}

test('a dead member is down in its lane, and a commit index of 0 is left out', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  await dropFiles(page, await samples('etcd-faults/killed-then-frozen/', ['n1.log', 'n2.log', 'n3.log']));
  const lanes = page.getByRole('group', { name: 'The nodes over time' }).getByRole('paragraph');
  await expect(lanes.filter({ has: page.locator('[data-status="down"]') })).toHaveText(['n2']);
  await expect(page.getByRole('term')).toHaveText(['term', 'leader']);
});

test('the verdicts on a restored cluster say what wasn’t compared', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  await dropFiles(
    page,
    (loadExcerpts('etcdMaintenance.txt').get('restored') ?? []).map(([name, text]) => ({ name, text })),
  );
  await page.getByRole('button', { name: 'Verdicts' }).click();
  const verdicts = page.getByRole('region', { name: 'Verdicts' });
  await expect(verdicts).toContainText('n1, n2 and n3 restarted without data or from a backup.');
  await expect(verdicts.getByRole('listitem').filter({ hasText: 'Election Safety' })).toContainText('Not checked across a restore');
  await expect(page.getByText(/data loss possible/i)).toHaveAttribute('data-outcome', 'partial');
});

test('two clusters each have a leader on the stage, and the verdicts name them', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  await dropFiles(
    page,
    (loadExcerpts('etcdMaintenance.txt').get('forcedRestarted') ?? []).map(([name, text]) => ({ name, text })),
  );
  await expect(page.getByRole('img', { name: 'n1, leader, term 5' })).toBeVisible();
  await expect(page.getByRole('img', { name: 'n3, leader, term 3' })).not.toContainText('old leader');
  await expect(page.getByRole('definition').filter({ hasText: /^n\d$/ })).toHaveText(['n1', 'n3']);
  await page.getByRole('button', { name: 'Verdicts' }).click();
  await expect(page.getByRole('region', { name: 'Verdicts' })).toContainText('There were probably two clusters.');
  await page.getByRole('button', { name: 'Simulate these elections' }).click();
  await expect(page.getByText('it doesn’t show the split')).toBeVisible();
});

test('an outage without a later election opens during the outage, and is replayed', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  await dropFiles(
    page,
    (loadExcerpts('vaultAndNomad.txt').get('vaultAllSealed') ?? []).map(([name, text]) => ({ name, text })),
  );
  await expect(page.getByRole('img', { name: /^host\d, follower, .* sealed$/ })).toHaveCount(3);
  await expect(page.getByRole('heading', { name: /^host2 was probably sealed/ })).toBeVisible();
  await page.getByRole('button', { name: 'Simulate these elections' }).click();
  await page.getByRole('button', { name: 'Term 2: host1 wins', exact: true }).first().click();
  await page.getByRole('menu').getByText('Term 3: host1 wins').click();
  await expect(page.getByText('host1, host2 and host3 are sealed').first()).toBeVisible();
});

test('the previous run can’t be played while the replay is being prepared', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  await dropFiles(
    page,
    (loadExcerpts('vaultAndNomad.txt').get('vaultSealed') ?? []).map(([name, text]) => ({ name, text })),
  );
  await expect(page.getByText('host1 was sealed.').first()).toBeVisible();
  const held = await page.evaluateHandle(() => {
    const sends: (() => void)[] = [];
    window.Worker = class extends Worker {
      override postMessage(message: { kind?: string }, transfer?: unknown): void {
        const send = (): void => super.postMessage(message, transfer as Transferable[]);
        if (message.kind === 'follow') sends.push(send);
        else send();
      }
    };
    return sends;
  });
  await page.getByRole('button', { name: 'Simulate these elections' }).click();
  await expect.poll(() => held.evaluate(({ length }) => length)).toBe(1);
  await expect(page.getByRole('region', { name: 'The playground’s run' })).toHaveCount(0);
  await held.evaluate(([send]) => send?.());
  await expect(page.getByText('Term 2: host1 wins').first()).toBeVisible();
});

test('the stage and the legend call MongoDB’s leader the primary', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  await dropFiles(page, await samples('systems/mongodb/', ['n1.log', 'n2.log', 'n3.log']));
  await expect(page.getByRole('img', { name: 'n1, primary, term 6' })).toBeVisible();
  await expect(page.getByRole('term')).toHaveText(['term', 'primary']);
  await expect(page.getByRole('listitem').filter({ hasText: /^ *primary$/ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Primary', exact: true })).toBeVisible();
});

test('the files of raftos open as one table', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  const names = [8000, 8001, 8002].flatMap((port) => ['log', 'storage', 'state_machine'].map((kind) => `127.0.0.1_${port}.${kind}`));
  await dropFiles(page, await samples('raftos/', names));
  const table = page.getByRole('region', { name: 'What each node has on disk' });
  const row = (name: string) => table.getByRole('row', { name: new RegExp(`^${name} `) }).getByRole('cell');
  await expect(row('Term')).toHaveText(['1', '1', '1']);
  await expect(row('Voted for').nth(1)).toHaveText('127.0.0.1:8001');
  await expect(row('data_id').nth(1)).toHaveText('620');
  await expect(row('13')).toHaveText(['', 'term 1 {"data_id":620}', 'term 1 {"data_id":620}']);
  await expectWithinBudget(page, 28);

  await page.getByRole('button', { name: 'Explore' }).click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByRole('button', { name: 'Choose log files' }).click()]);
  const packed = (a: number) => Buffer.from([...encode({ term: 10, command: { a } }), 10]);
  await chooser.setFiles([1, 2].map((a) => ({ name: `h_${a}.log`, mimeType: 'application/octet-stream', buffer: packed(a) })));
  await expect(row('1')).toHaveText([/term 10 {"a":1}violates/, /term 10 {"a":2}violates/]);
  expect(await accessibilityViolations(page)).toEqual([]);
});

test('a single member’s log reports the missing logs, and doesn’t claim that no data was lost', async ({ page }) => {
  await Playground.open(page);
  const answer = page.getByRole('region', { name: 'Why the leader changed' });
  const [leader, ...others] = await samples('etcd-faults/killed/', ['n2.log', 'n1.log', 'n3.log']);
  await dropFiles(page, leader === undefined ? [] : [leader]);
  await expect(answer.getByRole('heading', { level: 2 })).toContainText(/n2 led term 2 .*its last line/);
  await expect(answer).toContainText('are missing');
  await expect(answer).not.toContainText('Nothing was lost');
  await expect(answer).toContainText('can’t show whether any data was lost');
  await expect(answer.locator('.lucide-check')).toHaveCount(0);
  await dropFiles(page, others, answer.getByText('or drop them here'));
  await expect(answer.getByRole('heading', { level: 2 })).toContainText('n2’s process ended.');
  await expect(answer).not.toContainText('missing');
});

test(
  'three etcd logs merge into one cluster, explain a leader change, link lines to events, and reveal a double vote',
  { tag: '@full' },
  async ({ page }) => {
    const playground = await Playground.open(page);
    const logs = await samples('etcd-text/', ['n1.log', 'n2.log', 'n3.log']);
    await dropFiles(page, logs.slice(1));
    const answer = page.getByRole('region', { name: 'Why the leader changed' });
    await expect(answer).toContainText('The log of bdae… is missing.');
    await dropFiles(page, logs.slice(0, 1), answer.getByText('or drop them here'));
    await expect(answer.getByRole('heading', { level: 2 })).toHaveText('n1’s process ended.');
    await expect(answer).toContainText('No node led for 1.1 to 1.4 s.');
    const behind = page.getByRole('region', { name: 'The lines behind it' });
    await behind.getByRole('button', { name: 'n2.log:76' }).first().click();
    await expect(answer.getByRole('button', { name: 'refused new connections', pressed: true })).toBeVisible();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('5');
    await page.keyboard.press('a');
    await expect(page.getByRole('option', { selected: true })).toContainText('n3 lost leader n1');
    await page.keyboard.press('a');
    await page.keyboard.press('ArrowDown');
    await expect(answer.getByRole('heading', { level: 2 })).toContainText('n3 handed over to n1, as asked.');

    await page.getByRole('button', { name: 'Verdicts' }).click();
    const lines = page.getByRole('listbox', { name: 'Lines of the file' });
    await expect(page.getByRole('banner')).toContainText('3 log files of etcd Raft');
    await expect(page.getByRole('banner')).toContainText('5 of 5 checked rules hold, 8 unchecked');
    await expect(lines.getByRole('option', { selected: true })).toContainText('n1 became leader at term 4');

    await lines.getByRole('option', { name: 'received MsgVoteResp from n3 at term 4' }).click();
    await expect(page.getByRole('heading', { name: 'n1 has the vote of n3 in term 4.' })).toBeVisible();
    await expect(page.getByRole('img', { name: 'n1, candidate, term 4' })).toBeVisible();
    await page.getByRole('button', { name: 'n3.log:120' }).click();
    await expect(lines.getByRole('option', { selected: true })).toContainText('cast MsgVote for n1');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('3');
    await expect(lines.getByRole('option', { selected: true })).toContainText('n1');
    expect(await accessibilityViolations(page)).toEqual([]);

    // The same logs, but n3 gives its vote in term 4 to n2 as well, which never asked for it.
    const [n1, n2, n3] = logs;
    const twice = (n3?.text ?? '')
      .split('\n')
      .flatMap((line) =>
        line.includes('cast MsgVote for bdae9bbc11dd390d') && line.endsWith('at term 4')
          ? [line, line.replace('for bdae9bbc11dd390d', 'for 2943212f5e2cf73')]
          : [line],
      );
    await dropFiles(
      page,
      [n1, n2, n3 === undefined ? undefined : { name: n3.name, text: twice.join('\r\n') }].filter((file) => file !== undefined),
    );
    await expect(page.getByRole('banner')).toContainText('2 of 5 violated');
    await expect(lines.getByRole('option', { selected: true })).toContainText('cast MsgVote for n2');
    await expect(page.getByRole('region', { name: 'Verdicts' })).toContainText(
      /votes for .*n3\.log:120.* and for .*n3\.log:121.* in term 4/,
    );

    // A file in an unknown format keeps the current logs open, and the dialog lists the formats tried.
    await dropFiles(page, [{ name: 'notes.txt', text: 'dear diary\r\ntoday the cluster\r\nfell over\r\n<img src=x>' }]);
    const dialog = page.getByRole('dialog', { name: 'Nothing here can be read' });
    await expect(dialog).toContainText('today the cluster');
    await expect(dialog).toContainText('hashicorp/raft');
    await dialog.getByRole('button', { name: 'Close' }).last().click();
    await expect(page.getByRole('banner')).toContainText('2 of 5 violated');
    await page.getByRole('button', { name: 'Leave' }).click();
    await playground.idle();
    expect(await playground.nodes()).toHaveLength(5);
  },
);

test.describe('a new visitor', () => {
  test.use({ everything: false });

  test('drops a zip with too many entries, and is told the limit', { tag: '@full' }, async ({ page }) => {
    const zip = zipSync(Object.fromEntries(Array.from({ length: 5001 }, (_, i) => [`${i}.log`, Uint8Array.of(10)])), { level: 0 });
    await Playground.open(page);
    const carried = await page.evaluateHandle((base64) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(atob(base64), (each) => each.charCodeAt(0))], 'bundle.zip'));
      return transfer;
    }, Buffer.from(zip).toString('base64'));
    await page.getByRole('main').dispatchEvent('drop', { dataTransfer: carried });
    await expect(page.getByRole('dialog')).toContainText(/bundle\.zip.*5,000 entries/);
    // No line of it was read, so no format was tried.
    await expect(page.getByRole('dialog')).not.toContainText(/no format fits|Tried:|expression/);
  });
});

test('a dropped folder opens, with gzipped, prefixed and newest-first logs', { tag: '@full' }, async ({ page }, testInfo) => {
  const folder = testInfo.outputPath('logs');
  await mkdir(`${folder}/old`, { recursive: true });
  for (const { name, text } of await samples('etcd-text/', ['n1.log', 'n2.log', 'n3.log'])) {
    const lines = text.trimEnd().split('\n').toReversed();
    await writeFile(`${folder}/old/${name}.gz`, gzipSync(lines.map((line) => `[pod/etcd-${name[1]}/etcd] ${line}\n`).join('')));
  }
  await Playground.open(page);
  // Page scripts can't create a folder to drop, so use the DevTools protocol.
  const browser = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 400, y: 300, data: { items: [], files: [folder], dragOperationsMask: 1 } });
  await expect(page.getByRole('heading', { name: 'etcd-1’s process ended.' })).toBeVisible();
  await page.getByRole('button', { name: 'Verdicts' }).click();
  await expect(page.getByRole('option', { selected: true })).toContainText('etcd-3 became leader at term 3');
  await expect(page.getByRole('region', { name: 'Verdicts' })).toContainText('n1.log has its newest line first');
});

test('a non-linearizable history opens at the offending reply', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await Playground.open(page);
  await dropFiles(page, await samples('', ['jepsen.log']));
  await expect(page.getByRole('banner')).toContainText('Not linearizable');
  await expect(page.getByRole('heading', { name: '3 of 79 operations' })).toBeVisible();
  await expect(page.getByRole('option', { selected: true })).toContainText(/:ok\s+:read\s+3/);
  await page.getByRole('button', { name: /^P1: write 1, asked in line 39/ }).click();
  await expect(page.getByRole('option', { selected: true })).toContainText(/1\s+:ok\s+:write\s+1/);
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.locator('button[data-misfit]').click();
  await expect(page.getByRole('option', { selected: true })).toContainText(/:ok\s+:read\s+3/);
  await page.getByRole('button', { name: /^P1: write 1, asked in line 39/ }).press('Enter');
  await expect(page.getByRole('option', { selected: true })).toContainText(/1\s+:ok\s+:write\s+1/);
  await page
    .getByRole('region', { name: 'Whole history' })
    .locator('svg')
    .click({ position: { x: 16, y: 8 } });
  await expect(page.getByRole('option', { selected: true })).toHaveId('line-1');
});

test.describe('a new visitor', () => {
  test.use({ everything: false });

  test('sees a violation across views, and an undecided verdict for truncated input', { tag: '@full' }, async ({ page }) => {
    await Playground.open(page);
    const finding = page.getByRole('region', { name: 'Result of the checks' });
    const badge = page.getByRole('banner').locator('[data-outcome]');
    await dropFiles(page, [
      { name: 'a.log', text: '2021-03-04 10:00:00.000000 I | raft: a1 became leader at term 4\n' },
      { name: 'b.log', text: '2021-03-04 12:00:00.000000 I | raft: raft.node: b1 elected leader c1 at term 4\n' },
    ]);
    await expect(finding.getByRole('heading')).toContainText('Election Safety');
    await finding.getByRole('button', { name: 'a.log:1' }).click();
    await expect(page.getByRole('option', { selected: true })).toContainText('became leader');
    await page.getByRole('button', { name: 'Leader', exact: true }).click();
    await expect(finding.getByRole('button', { name: 'b.log:1' })).toBeVisible();

    const leads = '@raft {"n":"S1","role":"leader","term":1}\n';
    await dropFiles(page, [{ name: 'half.log', text: `${leads}@raft {"n":"S2","role":"lea\n${leads}` }]);
    await expect(finding).toContainText('half.log:2');
    await expect(badge).toHaveAttribute('data-outcome', 'undecided');
    await expect(page.locator('[data-result=holds]')).toHaveCount(0);

    const done = (f: string, value: string): string =>
      ['invoke', 'ok'].map((type) => `{:process 0, :type :${type}, :f :${f}, :value ${value}}`).join(' ');
    await dropFiles(page, [{ name: 'cut.edn', text: `[${done('write', '1')} ${done('write', '2').slice(0, -9)}` }]);
    await expect(page.getByRole('heading', { name: 'The replies aren’t judged.' })).toBeVisible();
    await expect(badge).toHaveAttribute('data-outcome', 'undecided');

    await dropFiles(page, [{ name: 'keys.edn', text: `[${done('write', '[0 1]')} ${done('write', '[1 1]')} ${done('read', '[0 nil]')}]` }]);
    await expect(badge).toHaveAttribute('data-outcome', 'violated');
    await page.getByRole('combobox', { name: 'About which key' }).selectOption({ label: 'key 1' });
    await expect(page.getByRole('heading', { name: 'The wrong reply is about another key.' })).toBeVisible();
  });
});

test('an unknown log format is parsed with a custom regex, which can’t hang the page', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  const text = [
    'boot',
    '17:44:19.100 n1 becomes candidate, epoch 1',
    '17:44:19.200 n2 votes n1, epoch 1',
    '17:44:19.300 n1 becomes leader, epoch 1',
    `${'a'.repeat(60)}!`,
  ];
  await dropFiles(page, [{ name: 'own.log', text: text.join('\n') }]);
  const unread = page.getByRole('dialog', { name: 'Nothing here can be read' });
  await unread.getByRole('button', { name: 'Read with an expression…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Read own.log with an expression' });
  const expression = dialog.getByRole('textbox', { name: 'Regular expression' });
  await expression.fill('^(a+)+$|(?<term>1)');
  await expect(dialog.getByRole('status')).toContainText('own.log:5: here the expression didn’t come to an end');
  await expression.fill('(?<role');
  await expect(dialog.getByRole('status')).toContainText('This is no regular expression');
  const own = '^(?<time>\\S+) (?<node>n\\d)|becomes (?<role>\\w+)|votes (?<vote>\\w+)|epoch (?<term>\\d+)';
  await expression.fill(own);
  await expect(dialog.getByRole('status')).toHaveText('3 of 5 lines tell something of a node.');
  await expect(dialog.getByRole('listitem').filter({ hasText: 'votes' }).locator('mark')).toHaveText([/17:44:19.200/, /n2/, /n1/, /1/]);
  expect(await accessibilityViolations(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Read the log' }).click();
  await expect(page.getByRole('img', { name: 'n1, leader, term 1' })).toBeVisible();
  await expect(page.getByRole('img', { name: /^n2, / })).toBeVisible();

  // The expression is remembered, and another format can be selected.
  await page.getByRole('button', { name: 'own.log', exact: true }).click();
  await page.getByRole('menuitem', { name: 'own expression' }).click();
  const read = page.getByRole('dialog', { name: 'How this log was read' });
  await read.getByRole('button', { name: 'Read with an expression…' }).click();
  await expect(expression).toHaveValue(own);
  await dialog.getByRole('button', { name: 'Back' }).click();
  await read.getByRole('combobox', { name: 'Format of own.log' }).selectOption('etcd Raft');
  await expect(unread).toContainText('own.log:1: no line of this file tells anything');
  await unread.getByRole('button', { name: 'Close' }).last().click();

  // The line that causes catastrophic backtracking is beyond the preview.
  await dropFiles(page, [{ name: 'late.log', text: `${'n1 in epoch 1\n'.repeat(30_000)}${'a'.repeat(60)}!\n` }]);
  await unread.getByRole('button', { name: 'Read with an expression…' }).click();
  await page.getByRole('textbox', { name: 'Regular expression' }).fill('^(a+)+$|(?<term>1)$');
  await page.getByRole('button', { name: 'Read the log' }).click();
  await expect(page.getByRole('dialog', { name: 'Reading stopped' }).getByRole('alert')).toContainText(
    'late.log:30001: here the expression didn’t come to an end',
  );
});

test('elections from etcd logs are simulated beside the logs, with independent playback', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await dropFiles(page, await samples('etcd-text/', ['n1.log', 'n2.log', 'n3.log']));
  const line = page.getByRole('listbox', { name: 'Lines of the file' }).getByRole('option', { selected: true });
  const run = page.getByRole('region', { name: 'The playground’s run' });
  const text = page.getByRole('region', { name: 'Log files of a cluster' });
  await page.getByRole('button', { name: 'n3 handed over to n1' }).click();
  await page.getByRole('button', { name: 'Simulated run' }).click();
  await expect(text.getByRole('heading', { name: 'Your run' })).toBeVisible();
  await expect(line).toContainText('n1 became leader at term 4');

  await text.getByRole('button', { name: 'Simulate these elections' }).click();
  const electionMenu = text.getByRole('button', { name: /^Term \d/ });
  await expect(electionMenu).toHaveText('Term 2: n1 wins');
  // Playing the simulated run doesn't change the selected log line.
  await expect(line).toContainText('n1 became leader at term 4');
  await expect(text).toContainText('n1 campaigns in term 2 and wins.');
  await run.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(run).toContainText('n1 leads term 2');
  await expect(line).toContainText('n1 became leader at term 4');

  // Choosing an election moves both the logs and the simulated run to it.
  await electionMenu.click();
  const elections = page.getByRole('menuitem', { name: /Term \d/ });
  await expect(elections).toHaveText([/2: n1/, /3: n3/, /4: n1/, /5: no node/, /6: no node/, /7: no node/]);
  await elections.nth(1).click();
  await expect(line).toContainText('n3 became leader at term 3');
  await expect(run).toContainText('n3 leads term 3');
  await expect(text).toContainText('n1 is down.');
  await page.getByRole('tab', { name: 'Logged nodes' }).click();
  await expect(page.getByRole('img', { name: 'n3, leader, term 3' })).toBeVisible();

  // Escape closes only the inspector, and the imported logs stay open.
  await playground.node('n3').click();
  await expect(page.getByRole('group', { name: 'Inspector' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(electionMenu).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Leave' }).click();
  await playground.idle();
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('Term 3: n3 wins');
});

test('logs with too many events get a time range, and a part of them opens', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await Playground.open(page);
  const carried = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    const seconds = Array.from({ length: 1600 }, (_, i) => `@raft {"n":"S1","t":${1000 * i},"term":1}\n`.repeat(1000));
    transfer.items.add(new File(seconds, 'large.log'));
    return transfer;
  });
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer: carried });
  const dialog = page.getByRole('dialog', { name: 'Which part do you want to read?' });
  await dialog.waitFor({ timeout: 0 });
  await expect(dialog).toContainText('too many Raft events. At most 1,500,000');
  await dialog.getByRole('textbox', { name: 'From' }).fill('1595000');
  await dialog.getByRole('textbox', { name: 'To' }).fill('1596500');
  await dialog.getByRole('button', { name: 'Read this part' }).click();
  await expect(page.getByRole('img', { name: /^S1, .*term 1/ })).toBeVisible();
  await expect(page.getByText(/event .* of 2,000/i)).toBeVisible();
});

test('of an outage with hundreds of restarts, the report shows the beginning and the end', { tag: '@full' }, async ({ page }) => {
  const line = (seconds: number, text: string): string =>
    `${new Date(1.7e12 + seconds * 1000).toISOString().replace('T', ' ').replace('Z', '000')} I | ${text}\n`;
  const [a, b] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2'];
  const leader = [
    line(0, `raft: ${a} became leader at term 5`),
    line(62, `raft: ${a} stepped down to follower since quorum is not active`),
    line(20_000, `raft: ${a} became leader at term 6`),
  ];
  const restarts = Array.from({ length: 300 }, (_, i) => [
    line(60 * i + 60, 'pkg/osutil: received terminated signal, shutting down...'),
    line(60 * i + 110, `raft: newRaft ${b} [peers: [${a},${b}], term: 5, commit: 3, applied: 0, lastindex: 3, lastterm: 5]`),
  ]);
  await Playground.open(page);
  await dropFiles(page, [
    { name: 'n1.log', text: leader.join('') },
    { name: 'n2.log', text: restarts.flat().join('') },
  ]);
  await expect(page.getByText(/^Left out here: \d{3} statements\.$/)).toBeVisible();
  await expect(page.getByRole('button', { name: /n1 became the leader in term 6/ })).toBeVisible();
  const evidence = page.getByRole('region', { name: 'The lines behind it' }).getByRole('listitem');
  await expect(evidence.nth(90)).toBeAttached();
  await expect(evidence.nth(110)).not.toBeAttached();
});

test.describe('on a touch screen', { tag: '@full' }, () => {
  test.use({ hasTouch: true });

  test('two fingers zoom the timeline, and select nothing', async ({ page }) => {
    await Playground.open(page);
    await dropFiles(page, await samples('etcd-faults/killed/', ['n1.log', 'n2.log', 'n3.log']));
    const timeline = page.getByRole('group', { name: 'The nodes over time' });
    const picture = () =>
      timeline.locator('canvas').evaluate(async (canvas: HTMLCanvasElement) => {
        await document.fonts.ready;
        await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
        return canvas.toDataURL();
      });
    await expect(timeline.getByRole('paragraph')).toHaveCount(3);
    const whole = await picture();
    const fingers = await Fingers.on(page);
    await fingers.pinch(await centerOf(timeline), 3);
    await expect.poll(async () => (await picture()) === whole).toBe(false);
    await timeline.press('0');
    await expect.poll(async () => (await picture()) === whole).toBe(true);
  });
});
