/** Browser tests of experiments. Most use a small custom experiment file, because the built-in experiments simulate thousands of runs. */
import { readFile } from 'node:fs/promises';
import { expect, test } from './support/test.ts';
import { builtInExperimentJson } from '../src/experiments/builtInExperiments.ts';
import { runTrials } from '../src/experiments/trials.ts';
import { courseLessons } from '../src/scenarios/course.ts';
import { extractRunFromImage } from '../src/session/links/runInImage.ts';
import { experimentHash, createExperimentInput, planExperimentWithinLimit } from '../src/session/experiments/experimentInput.ts';
import { accessibilityViolations, accessibilityViolationsInBothThemes } from './support/axe.ts';
import { expectWithinBudget, frameParts } from './support/frame.ts';
import { keyboardInput, answerPrediction, scrollToEndOfText } from './support/lessons.ts';
import { ExperimentsPageObject, smallExperiment, textsInPlot } from './support/experimentsPage.ts';
import { Playground } from './support/playground.ts';

test.use({ everything: true });

const ownAddress = experimentHash(createExperimentInput(smallExperiment));

test(
  'a dropped experiment runs, a trial opens with its explanation, and Back and Esc return to the user’s run',
  { tag: '@full' },
  async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const desk = new ExperimentsPageObject(page);
    await desk.dropFile('typo.json', JSON.stringify({ ...smallExperiment, measure: 'failure' }));
    await expect(playground.messages).toContainText('typo.json can’t be opened as a question.');
    await desk.dropFile('mine.md', `\uFEFF\`\`\`json\r\n${JSON.stringify(smallExperiment)}\r\n\`\`\`\r\n`);
    await desk.waitForResult();
    await expect(page.getByText('Writing to disk takes no time.')).toBeInViewport();
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);

    await desk.plot.focus();
    for (const key of ['ArrowRight', 'ArrowRight', 'End', 'Enter']) await page.keyboard.press(key);
    const longest = [...runTrials(planExperimentWithinLimit(createExperimentInput(smallExperiment)))].reduce((a, b) =>
      b.column === 2 && (b.ms ?? 0) > (a.ms ?? 0) ? b : a,
    );
    await expect(desk.run).toContainText(`Failure ${longest.number} of 60 at 1,000 ms`);
    await playground.idle();
    await expect(desk.run).toContainText(/S\d won term \d/);
    await expect(playground.node('S1')).toBeVisible();
    await expect(page.getByRole('region', { name: 'Time', exact: true })).toContainText('without a leader');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('w');
    const inspector = page.getByRole('group', { name: 'Inspector' });
    await expect(inspector).toContainText('becomes leader');
    await page.keyboard.press('Escape');
    await expect(inspector).toBeHidden();

    await desk.run.getByRole('button', { name: 'Open as your own run' }).click();
    await playground.expectRole('S1', 'down');
    await page.goBack();
    await expect(desk.run).toContainText(`Failure ${longest.number} of 60`);
    await playground.idle();
    await page.keyboard.press('Escape');
    await expect(desk.plot).toBeHidden();
    await expect.poll(() => playground.nodes()).toHaveLength(5);
    await playground.expectRole(leader, 'leader');
    expect(page.url()).not.toContain('#');
  },
);

test.describe('a new visitor', () => {
  test.use({ everything: false });

  test('a trial’s run opens beside the plot, which keeps its column, and closes again', { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const timeoutMs = Array.from({ length: 14 }, (_, i) => 100 * (i + 1));
    await Playground.openDefault(
      page,
      `./${experimentHash(createExperimentInput({ ...smallExperiment, vary: { timeoutMs }, times: 20 }))}`,
    );
    const desk = new ExperimentsPageObject(page);
    await desk.waitForResult();
    expect(await frameParts(page)).toEqual(['bar', 'column', 'stage']);
    const address = page.url();

    // With the run beside it, the plot has room for seven columns, and this isn't one of its usual seven.
    await desk.plot.focus();
    for (const key of [...timeoutMs.map(() => 'ArrowRight'), 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
    await expect(desk.run).toContainText('of 20 at 1,300 ms');
    expect(await frameParts(page)).toEqual(['bar', 'column', 'stage', 'side', 'time']);
    await expect.poll(async () => (await desk.plot.boundingBox())?.width).toBeLessThan(600);
    await expect(desk.plot.locator('[data-chosen]')).toBeAttached();
    await expectWithinBudget(page, 28);

    await desk.run.getByRole('button', { name: 'Back', exact: true }).click();
    await expect(page.getByRole('textbox', { name: 'round trip' })).toBeVisible();
    expect(await frameParts(page)).toEqual(['bar', 'column', 'stage']);
    await expect(page).toHaveURL(address);
  });

  test('a phone has a trial’s actions in the menu above its run', { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const playground = await Playground.openDefault(page, `./${ownAddress}`);
    for (const name of ['Back', 'Open as your own run']) {
      await new ExperimentsPageObject(page).waitForResult();
      await page.getByRole('button', { name: 'Show this run' }).click();
      await page.getByRole('button').filter({ hasText: 'Timeline' }).click();
      await page.getByRole('menu').getByText('Nodes').click();
      await expect(playground.node('S1')).toBeVisible();
      await page.getByRole('button', { name: 'Nodes', exact: true }).click();
      await page.getByRole('menuitem', { name }).click();
    }
    await expect(playground.node('S1')).toHaveAccessibleName(/down/);
  });
});

test('four workers give the same trials as one thread, and exported images embed the link', { tag: '@full' }, async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }));
  const playground = await Playground.openDefault(page, `./${ownAddress}`);
  const desk = new ExperimentsPageObject(page);
  await desk.waitForResult();
  await desk.type('round trip', '999');
  await expect(page.getByText('This field takes a time or two times from 1 to 200 ms')).toBeVisible();
  await expect(desk.advice).toHaveText('Correct “round trip” to get an answer.');
  await expect(page.getByRole('button', { name: 'For etcd…' })).toBeDisabled();
  await desk.type('round trip', '0.15 s');
  await expect(page.getByText('50 ms: never elected. A round trip of 135 ms doesn’t fit')).toBeVisible();
  await desk.waitForResult();
  await page.reload();
  await expect(page.getByRole('textbox', { name: 'round trip' })).toHaveValue('150 ms');
  await desk.waitForResult();

  const dots = [...runTrials(planExperimentWithinLimit({ ...createExperimentInput(smallExperiment), values: { roundTripMs: 150 } }))].sort(
    (a, b) => a.column - b.column,
  );
  const rows = String(await desk.save('CSV'))
    .trim()
    .split(/\r?\n/)
    .slice(1);
  expect(rows.map((row) => row.split(',')[2])).toEqual(dots.map(({ ms }) => String(ms ?? '')));
  for (const format of ['SVG', 'PNG']) expect(extractRunFromImage(await desk.save(format))).toBe(new URL(page.url()).hash);
  await page.getByRole('button', { name: 'For etcd…' }).click();
  await expect(page.getByRole('textbox', { name: 'Settings to copy' })).toHaveValue('--heartbeat-interval=150 --election-timeout=1500');
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');

  await playground.goTo(ownAddress.slice(0, -20));
  await expect(playground.messages).toContainText('This link was cut off');
});

test('SVG export replaces a control character, and inputs carry over to the next experiment', async ({ page }) => {
  await Playground.openDefault(page, `./${experimentHash(createExperimentInput({ ...smallExperiment, name: 'a \u001b b' }))}`);
  const desk = new ExperimentsPageObject(page);
  await desk.type('round trip', '7');
  await page.getByRole('combobox', { name: 'system' }).selectOption('Consul');
  await expect(desk.advice).toHaveText('Take 1,000 ms for Consul.', { timeout: 60_000 });
  await desk.waitForResult();
  const svg = String(await desk.save('SVG'));
  expect([svg.includes('a \uFFFD b'), svg.includes('\u001b')]).toEqual([true, false]);
  await page.getByRole('button', { name: 'Other questions' }).click();
  await page.getByText('How many elections a day?').click();
  await expect(page.getByRole('heading', { name: 'How many elections a day?' })).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'round trip' })).toHaveValue('7 ms');
  await expect(page.getByRole('combobox', { name: 'system' })).toHaveValue('Consul');
});

test('the advice and its SVG warn when the round trip exceeds the system’s documented limit', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, `./${ownAddress}`);
  const desk = new ExperimentsPageObject(page);
  const warning = page
    .getByRole('region', { name: 'Answer' })
    .getByRole('paragraph')
    .filter({ hasText: /^Warning:.*below 50 ms/ });
  await desk.type('round trip', '130');
  await page.getByRole('combobox', { name: 'system' }).selectOption('Consul');
  await expect(desk.advice).toContainText('Take 2,000 ms for Consul.', { timeout: 60_000 });
  await desk.waitForResult();
  await expect(warning).toBeInViewport();
  const svg = String(await desk.save('SVG'));
  expect(svg).toContain('below 50 ms');
  await page.emulateMedia({ forcedColors: 'active' });
  expect(String(await desk.save('SVG')) === svg, 'high-contrast mode leaves the export unchanged').toBe(true);
  await desk.type('round trip', '7');
  await expect(desk.advice).toHaveText('Take 1,000 ms for Consul.', { timeout: 60_000 });
  await expect(warning).toBeHidden();
});

test('imported logs prefill an experiment, Stop ends its workers, and Back returns to the logs', { tag: '@full' }, async ({ page }) => {
  await Playground.open(page);
  const desk = new ExperimentsPageObject(page);
  await desk.dropFile('n3.log', await readFile(new URL('../src/importers/samples/etcd-zap/n3.log', import.meta.url), 'utf8'));
  await page.getByRole('button', { name: 'Would a shorter timeout do?' }).click();
  await expect(page.getByRole('textbox', { name: 'longest stall from your log files' })).toHaveValue('268 ms');
  await expect(page.getByRole('textbox', { name: 'one write to disk assumed' })).toBeVisible();
  await desk.type('nodes from your log files', '9');
  await desk.type('one write to disk', '0-5000');
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(desk.advice).toHaveText('Stopped before there were enough runs for advice.');
  await page.setViewportSize({ width: 1280, height: 551 });
  await page.getByRole('button', { name: 'Other questions' }).hover();
  await expect(page.getByRole('progressbar')).toBeInViewport();
  await expect.poll(() => page.workers().filter((worker) => worker.url().includes('dotWorker'))).toEqual([]);
  await page.goBack();
  await expect(page.getByRole('region', { name: 'Why the leader changed' })).toBeVisible();
  await page.getByRole('button', { name: 'Would a shorter timeout do?' }).click();
  await expect(page.getByRole('textbox', { name: 'nodes', exact: true })).toHaveValue('9');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.getByRole('button', { name: /^Your numbers/ })).toContainText('nodes that fail 1 (assumed)');
});

test('lesson 3 links to the paper’s experiment, and Esc returns to the lesson’s summary', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await Playground.openDefault(page, './#lesson=random-timeouts&at=5');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  const last = courseLessons[2]?.steps.at(-1);
  if (last?.kind !== 'predict') throw new Error('lesson 3 ends with a question');
  await answerPrediction(lesson, last, true, keyboardInput);
  await scrollToEndOfText(lesson, keyboardInput);
  await lesson.getByRole('button', { name: 'Finish' }).click();
  await lesson.getByRole('button', { name: 'Experiments' }).click();
  await new ExperimentsPageObject(page).waitForResult();
  await expect(page.getByRole('region', { name: 'Answer' })).toContainText('287 ms as published');
  await page.keyboard.press('Escape');
  await expect(lesson.getByRole('heading', { name: 'One node has to ask first.' })).toBeVisible();
  await expect(page).toHaveURL(/#lesson=random-timeouts/);
});

for (const [id, label] of [
  ['commands-a-second', '7nodes,100ms'],
  ['stale-reads', 'local,atafollower'],
  ['rolling-restart', 'PreVoteandhand-over'],
] as const)
  test(`no label of ${id} is cut or overprinted on a phone`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await Playground.openDefault(
      page,
      `./${experimentHash(createExperimentInput({ ...(builtInExperimentJson[id] as object), times: 30 }))}`,
    );
    const desk = new ExperimentsPageObject(page);
    await desk.waitForResult();
    const texts = await textsInPlot(desk.plot);
    const { width = 0, height = 0 } = (await desk.plot.boundingBox()) ?? {};
    expect(texts.map(({ text }) => text.replaceAll(' ', '')).join('')).toContain(label);
    expect(texts.filter(({ left, right, y }) => left < 0 || right > width || y > height - 5)).toEqual([]);
    expect(texts.filter((a) => texts.some((b) => a !== b && Math.abs(a.y - b.y) < 11 && a.left < b.right && b.left < a.right))).toEqual([]);
    await expect(page.getByText('Scroll sideways')).toBeVisible({ visible: id === 'commands-a-second' });
  });

test('the label of a run’s downtime stays inside the timeline', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const experiment = { ...(builtInExperimentJson['rolling-restart'] as object), times: 143 };
  // In this trial, the longest time without a leader is right at the start.
  await Playground.openDefault(page, `./${experimentHash({ ...createExperimentInput(experiment), trial: { column: 4, number: 143 } })}`);
  const label = page.locator('p > span', { hasText: 'without a leader, in all' });
  await expect(label).toBeVisible();
  await expect
    .poll(() =>
      label.evaluate((span) => {
        const overlay = span.closest('div') as HTMLElement;
        const clippedLeft = Number(/(\d+)px\)$/.exec(overlay.style.clipPath)?.[1]);
        return span.getBoundingClientRect().left - overlay.getBoundingClientRect().left - clippedLeft;
      }),
    )
    .toBeCloseTo(0, 0);
});

test('a changed question is shown as a table, linked, saved and opened again', { tag: '@full' }, async ({ page }) => {
  const fields = { ...smallExperiment.fields, preVote: { label: 'PreVote', value: false } };
  const playground = await Playground.openDefault(page, `./${experimentHash(createExperimentInput({ ...smallExperiment, fields }))}`);
  const desk = new ExperimentsPageObject(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const [roundTrip, preVote] = [page.getByRole('textbox', { name: 'round trip' }), page.getByRole('combobox', { name: 'PreVote' })];
  await preVote.selectOption('true');
  // A number applies without Enter.
  await roundTrip.fill('150');
  await expect(page.getByText('50 ms: never elected.')).toBeVisible();
  await desk.waitForResult();

  const { x = 0, y = 0 } = (await desk.plot.locator('[data-chosen]').boundingBox()) ?? {};
  await page.mouse.move(x, y);
  await expect(desk.plot.getByText(/\d\sm?s: /)).toBeVisible();
  await button('Dots').click();
  await page.getByRole('menu').getByText('Table').click();
  await expect(page.getByRole('rowheader')).toHaveText(['50 ms', '150 ms', '1,000 ms']);

  await button('For etcd…').click();
  await page.getByRole('radio', { name: 'TiKV' }).click();
  await expect(page.getByRole('textbox', { name: 'Settings to copy' })).toHaveValue(/raft-election-timeout-ticks/);
  await page.keyboard.press('Escape');
  const buffer = await desk.save('This question');
  await button('Save or share').click();
  await page.getByRole('menuitem', { name: 'Link' }).click();
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(page.url());
  await page.keyboard.press('Escape');

  await desk.type('round trip', '7');
  await preVote.selectOption('false');
  await page.getByRole('combobox', { name: 'system' }).selectOption('Vault');
  await button('Other questions').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByText('Open a question file…').click()]);
  await chooser.setFiles({ name: 'saved.json', mimeType: 'application/json', buffer });
  await expect(roundTrip).toHaveValue('150 ms');
  await expect(preVote).toHaveValue('true');
  await expect(page.getByRole('combobox', { name: 'system' })).toHaveValue('TiKV');
  await button('Leave').click();
  await expect(playground.node('S5')).toBeVisible();
});
