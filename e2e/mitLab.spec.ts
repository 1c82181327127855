/** Tests the page of a failed run that `raft-playground lab` has saved. */
import { readFileSync } from 'node:fs';
import { dropFiles } from './support/dropFiles.ts';
import { accessibilityViolations } from './support/axe.ts';
import { visibleControls } from './support/controls.ts';
import { expect, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

const [TRACE, REPORT] = ['TestOldLeaderReturns.log', 'TestOldLeaderReturns.report.json'];
const HEADLINE = 'S0 became leader although it lacks a committed entry.';
const sample = (name: string): string => readFileSync(new URL(`../src/session/importedLogs/lab/samples/${name}`, import.meta.url), 'utf8');
const saved = { [TRACE]: sample(TRACE), [REPORT]: sample(REPORT) };

async function drop(page: Page, files: Record<string, string>): Promise<void> {
  await dropFiles(
    page,
    Object.entries(files).map(([name, text]) => ({ name, text })),
  );
}

const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
const markedLine = (page: Page) => page.getByRole('group', { name: 'Source of raft.go' }).locator('[aria-current]');

test.describe('a failed run of the MIT lab', { tag: '@full' }, () => {
  test('opens at the failure’s source line, log entry and partition; steps select their lines, and a reload keeps the step', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await Visitor.arrive(page);
    await drop(page, saved);
    await expect(heading(page, HEADLINE)).toBeVisible();
    await expect(heading(page, 'S0 leads in term 3.')).toBeVisible();
    await expect(markedLine(page)).toHaveText(/rf\.choice = args\.CandidateId.*votes for S0/);
    await expect(markedLine(page)).toHaveAttribute('data-cause');
    await expect(markedLine(page)).toBeInViewport();
    const logs = page.getByRole('region', { name: 'Raft logs' });
    await expect(logs).toContainText('around entry 2');
    await expect(logs.getByRole('row', { name: /^S0/ }).locator('[aria-current]')).toHaveText('term 1');
    await expect(page.getByRole('img', { name: 'S1, leader, term 2, partitioned' })).toBeVisible();
    await expect(page.locator('line[data-cut]')).toHaveCount(2);
    await expect(page.getByRole('slider', { name: 'Time in the run' })).toContainText('property broken');
    expect((await visibleControls(page)).slice(28)).toEqual([]);
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByRole('button', { name: 'S1 committed entry 2' }).click();
    await expect(heading(page, 'S1 has committed up to 2.')).toBeVisible();
    await expect(markedLine(page)).toContainText('rf.committed = last');
    await expect(markedLine(page)).toBeInViewport();
    await expect(markedLine(page)).not.toHaveAttribute('data-cause');
    await expect(page.getByRole('img', { name: 'S0, leader, term 1, partitioned' })).toBeVisible();

    // The files are compressed for the tab's storage in the background.
    await page.waitForFunction(() => Object.values(sessionStorage).some((text: string) => text.includes('traceBytes')));
    await page.reload();
    await expect(page.getByRole('button', { name: 'S1 committed entry 2' })).toHaveAttribute('aria-current', 'step');
    await page.getByRole('button', { name: 'Next event' }).click();
    await expect(markedLine(page)).toContainText('end.Call("Raft.AppendEntries"');
    await page.getByRole('button', { name: 'Go to the failure' }).click();
    await page.getByRole('tab', { name: 'Log files' }).click();
    await expect(page.getByRole('option', { selected: true })).toContainText('S0 role=leader');
  });

  test('of an external program keeps the lines of its stack trace, and offers no fields to check', async ({ page }) => {
    const report = JSON.parse(sample(REPORT)) as { happened: object[] };
    const happened = report.happened.map((step, i) => (i === 0 ? { ...step, text: 'Traceback:\n  line 3\nIndexError' } : step));
    await Visitor.arrive(page);
    await drop(page, { ...saved, [REPORT]: JSON.stringify({ ...report, happened, fields: [] }) });
    await expect.poll(() => page.getByText('Traceback:').innerText()).toBe('Traceback:\n  line 3\nIndexError');
    await expect(page.getByText('Check the fields')).toBeHidden();
  });

  test('without a usable report is a plain trace, and the page says why', async ({ page }) => {
    await Visitor.arrive(page);
    await drop(page, { [REPORT]: sample(REPORT) });
    await expect(page.getByText('Open it together with that run’s .log file.').first()).toBeVisible();
    await drop(page, { [TRACE]: sample(TRACE) });
    await expect(page.getByText(`open it together with ${REPORT}`)).toBeVisible();
    await expect(page.getByRole('img', { name: 'S1, leader, term 2, partitioned' })).toBeVisible();
    await drop(page, { ...saved, [REPORT]: sample(REPORT).slice(0, 500) });
    await expect(page.getByText(`${REPORT} is damaged`)).toBeVisible();
    await drop(page, { 'crash.log': '@raft {"t":1,"n":"a","role":"leader","term":1}\n@raft {"t":2,"n":"a","stop":true}\n' });
    await expect(page.getByText(`${REPORT} is damaged`)).toBeHidden();
    await page.getByRole('button', { name: 'Next event' }).click();
    await expect(page.getByRole('img', { name: 'a, down, term 1' })).toBeVisible();
  });

  test('fits a phone, where the code replaces the stage', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await Visitor.arrive(page);
    await drop(page, saved);
    await expect(heading(page, HEADLINE)).toBeInViewport();
    expect((await visibleControls(page)).slice(10)).toEqual([]);
    await page.getByRole('button', { name: 'Go to step 1' }).click();
    await expect(page.locator('[aria-current=step]')).toBeInViewport();
    await page.getByRole('button', { name: 'Code' }).click();
    await expect(markedLine(page)).toContainText('rf.committed = last');
    await expect(markedLine(page)).toBeInViewport();

    await page.getByRole('button', { name: 'Code' }).click();
    await page.getByRole('menu').getByText('Raft logs').click();
    const firstIndex = page.getByRole('columnheader').nth(1);
    await page.getByRole('button', { name: 'Later entries' }).click();
    await expect(firstIndex).toHaveText('4');
    await page.getByRole('button', { name: 'Earlier entries' }).click();
    await expect(firstIndex).toHaveText('1');
    await page.getByRole('button', { name: 'Close' }).click();
    await expect(page.getByRole('img', { name: /^S1, leader/ })).toBeVisible();
  });
});

test(
  'a saved lab run opens from Explore, and its time, source files and report can be used',
  { tag: '@full' },
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const visitor = await Visitor.arrive(page);
    const report = JSON.parse(sample(REPORT)) as { text: string; sources: object[] };
    const doubt = 'The field of the vote was guessed.';
    const sources = [...report.sources, { name: 'util.go', text: 'const Debug = false' }];
    const files = { ...saved, [REPORT]: JSON.stringify({ ...report, sources, doubts: [doubt] }) };
    await visitor.open('Explore');
    await visitor.press(/^Check your MIT lab/);
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), visitor.press('Open a saved run')]);
    await chooser.setFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })));
    await expect(page.getByText(doubt)).toBeVisible();
    await visitor.press('Copy report');
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(`${report.text}\n${doubt}`);

    await visitor.press(/S1 committed entry 2/);
    await visitor.press('raft.go');
    await page.getByRole('menu').getByText('util.go').click();
    await expect(page.getByRole('group', { name: 'Source of util.go' })).toHaveText('const Debug = false');
    await visitor.press('replicate');
    await expect(page.locator('[data-line="211"][data-caller]')).toBeInViewport();

    const slider = page.getByRole('slider', { name: 'Time in the run' });
    const time = async () => Number(await slider.getAttribute('aria-valuenow'));
    await slider.press('Home');
    await expect.poll(time).toBeLessThan(1);
    await slider.hover();
    await page.mouse.down();
    await expect.poll(time).toBeGreaterThan(1);
    expect(await time()).toBeLessThan(4);
    await page.mouse.move(1430, 500);
    await page.mouse.up();
    await expect.poll(time).toBeGreaterThan(5);
    await visitor.press('Timeline');
    await expect(page.getByRole('group', { name: 'The nodes over time' }).getByRole('paragraph')).toHaveText(['S0', 'S1', 'S2']);
    await visitor.press('Leave');
    await expect(visitor.playground.node('S5')).toBeVisible();
  },
);
