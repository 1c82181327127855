/** Browser tests of Back, Forward, reload and Esc between the page's modes, on the page that a new visitor gets. */
import { courseStepInstructions } from '../src/i18n/en/courseTasks.ts';
import { createExperimentInput, experimentHash } from '../src/session/experiments/experimentInput.ts';
import { mouseInput } from './support/lessons.ts';
import { allModes, isRunMode, type Mode, ModeNavigator, type Place, tinyExperiment } from './support/modes.ts';
import { expect, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';
import { solveAndContinue } from './support/writeCourse.ts';

/**
 * Returns a walk from the first mode in which each two modes are neighbours at least once. Going Back and Forward at every step then
 * crosses each pair in both directions, at half the cost of also opening each mode from the other.
 */
function walkThroughAllPairs(modes: readonly Mode[]): Mode[] {
  const pairs = modes.flatMap((a, i) => modes.slice(i + 1).map((b) => [a, b]));
  const walk = modes.slice(0, 1);
  while (pairs.length > 0) {
    const here = walk.at(-1);
    const at = pairs.findIndex((pair) => pair.some((mode) => mode === here));
    walk.push(...(pairs.splice(Math.max(0, at), 1)[0] ?? []).filter((mode) => mode !== here));
  }
  return walk;
}

// A small window is cheaper to paint. The action timeout is for the long tests, whose own timeout is generous.
test.use({ viewport: { width: 1280, height: 720 }, actionTimeout: 20_000 });

test.describe('between modes', { tag: '@full' }, () => {
  test('Back, Forward and Esc work between every two modes', async ({ page }) => {
    test.setTimeout(600_000);
    const modes = await ModeNavigator.open(page);
    let here = await modes.arriveAt({ mode: 'freePlay' });
    /** Where Esc leads from a mode that covers the run. */
    let run: Pick<Place, 'mode'> & Partial<Place> = here;
    for (const to of walkThroughAllPairs(allModes).slice(1)) {
      await test.step(`${here.mode} to ${to}`, async () => {
        const from = here;
        // A run that is opened during a presentation is presented.
        const mode = from.mode === 'presenter' && isRunMode(to) ? 'presenter' : to;
        await modes.enter(to, from.mode);
        here = await modes.arriveAt({ mode }, from);
        await modes.go(-1);
        await modes.arriveAt(from);
        await modes.go(1);
        await modes.arriveAt(here);

        await modes.press('Escape');
        if (isRunMode(to)) {
          run = here = await modes.arriveAt({ mode: to, hash: here.hash });
          return;
        }
        await modes.arriveAt(run);
        await modes.go((JSON.parse(here.entry) as { above: number }).above);
        await modes.arriveAt(here);
      });
    }
  });

  test('a reload keeps each mode, and Esc then leads to the run that it covered', async ({ page }) => {
    test.setTimeout(300_000);
    const modes = await ModeNavigator.open(page);
    let run = await modes.arriveAt({ mode: 'freePlay' });
    const order: Mode[] = [
      'freePlay',
      'recorder',
      'homework',
      'comparison',
      'editor',
      'library',
      'story',
      'presenter',
      'course',
      'lab',
      'lesson',
    ];
    for (const mode of [...order, 'importedLogs', 'experiments'] as const) {
      await test.step(mode, async () => {
        const saved = await modes.savedRunId();
        await modes.enter(mode, run.mode);
        const here = await modes.arriveAt({ mode }, run);
        if (isRunMode(mode)) {
          run = here;
          await expect.poll(() => modes.savedRunId()).not.toBe(saved);
        }
        await page.reload();
        await modes.arriveAt(here);
        await modes.press('Escape');
        await modes.arriveAt(run);
      });
    }
  });

  test('leaving the experiments or the editor returns to the user’s run, however they were opened', async ({ page }) => {
    const modes = await ModeNavigator.open(page, './#lesson=first-election&at=2');
    const { hash } = await modes.arriveAt({ mode: 'lesson' });
    await modes.setHash(experimentHash(createExperimentInput(tinyExperiment)));
    const experiments = await modes.arriveAt({ mode: 'experiments' });
    await modes.press('Escape');
    await modes.arriveAt({ mode: 'lesson', hash });
    await modes.go(-1);
    await modes.arriveAt(experiments);
    await modes.enter('editor', 'experiments');
    await modes.arriveAt({ mode: 'editor' });
    await page.getByRole('button', { name: 'Leave' }).click();
    await modes.arriveAt({ mode: 'lesson', hash });
  });
});

test.describe('a URL hash is opened', { tag: '@full' }, () => {
  const hash = '#lesson=a-write&at=2';

  test('with a single write to the history, and Back and Forward need none', async ({ page }) => {
    const modes = await ModeNavigator.open(page, `./${hash}`);
    const lesson = await modes.arriveAt({ mode: 'lesson' });
    const written = await page.evaluateHandle(() => {
      const hashes: string[] = [];
      const replace = history.replaceState.bind(history);
      history.replaceState = (...change) => {
        replace(...change);
        hashes.push(location.hash);
      };
      return hashes;
    });
    await modes.setHash('#scenario=first-election&at=a');
    const story = await modes.arriveAt({ mode: 'story' });
    await modes.go(-1);
    await modes.arriveAt(lesson);
    await modes.go(1);
    await modes.arriveAt(story);
    expect(await written.jsonValue()).toEqual(['#scenario=first-election&at=a']);
  });

  test('if it is set while the previous address is still opening', async ({ page }) => {
    const modes = await ModeNavigator.open(page, './#lesson=first-election&at=2');
    await modes.arriveAt({ mode: 'lesson' });
    await page.evaluate(async (second) => {
      location.hash = '#scenario=first-election&at=a';
      // The page starts to open the first address within microtasks, and needs a worker's reply to finish.
      for (let i = 0; i < 20; i += 1) await Promise.resolve();
      location.hash = second;
    }, hash);
    await modes.arriveAt({ mode: 'lesson', hash });
  });

  test('if it is set just after a prediction is answered, and the outcome opens before the browser reports it', async ({ page }) => {
    // Suppress the popstate event, to simulate a browser that fires it in a later task.
    await page.addInitScript(() => addEventListener('popstate', (event) => event.stopImmediatePropagation(), { once: true }));
    const modes = await ModeNavigator.open(page, './#lesson=first-election&at=2');
    await modes.arriveAt({ mode: 'lesson' });
    await mouseInput.choose(page.getByRole('radio', { name: 'S1', exact: true }));
    await page.getByRole('button', { name: 'Find out', disabled: false }).evaluate((button: HTMLElement, to) => {
      button.click();
      location.hash = to;
    }, hash);
    await expect(page.getByRole('banner')).toContainText('3 of 5');
    await modes.playground.idle();
    await page.evaluate(() => dispatchEvent(new PopStateEvent('popstate', { state: null })));
    await modes.arriveAt({ mode: 'lesson', hash });
    await expect(page.getByRole('banner')).toContainText('A write');
  });
});

test('Back and Forward visit each exercise, also if several have the same code', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const visitor = await Visitor.arrive(page, mouseInput, 'sparse');
  // The solution of “append” is also that of “apply”, and the code that “repair” starts with.
  await page.goto('./#write=append');
  for (const id of ['append', 'apply']) await solveAndContinue(visitor, id);
  await expect(page).toHaveURL(/#write=repair$/);

  for (const [entries, id] of [
    [-1, 'apply'],
    [-1, 'append'],
    [1, 'apply'],
    [1, 'repair'],
  ] as const) {
    await page.evaluate((delta) => history.go(delta), entries);
    await expect(page.getByRole('heading', { name: courseStepInstructions[id].question })).toBeVisible();
    await expect(page.locator('[data-tests]')).toHaveAttribute('data-tests', /passed|failed|remark/);
    await expect(page).toHaveURL(new RegExp(`#write=${id}$`));
  }
});

test('after a reload, Back leads through an experiment to the run before it', { tag: '@full' }, async ({ page }) => {
  const visitor = await Visitor.arrive(page);
  await visitor.open('Explore');
  await visitor.press(/^The raftos lab, by hand/);
  await expect(page).toHaveURL(/#lab$/);
  await page.keyboard.press('Shift+N');
  await expect(page).toHaveURL(/#ask/);
  await page.goto('./#scenario=figure-7');
  const story = page.getByRole('region', { name: 'Story' });
  await expect(story).toBeVisible();
  await visitor.playground.idle();
  await page.reload();
  await expect(story).toBeVisible();
  await visitor.open('Explore');
  // Explore gets its entry once the page follows the browser's history again.
  await expect.poll(() => page.evaluate(() => history.state as unknown)).toMatchObject({ shows: 'explore' });
  await page.evaluate(() => history.go(-2));
  await expect(page.getByRole('banner')).toContainText('Experiments');
  await page.goBack();
  await expect(page.getByRole('banner')).toContainText('The raftos lab, by hand');
  await expect(page).toHaveURL(/#lab$/);
});

test('after a reload, Leave and Back return to the user’s run', { tag: '@full' }, async ({ page }) => {
  const modes = await ModeNavigator.open(page);
  await modes.arriveAt({ mode: 'freePlay' });
  const leave = (): Promise<void> => page.getByRole('button', { name: 'Leave' }).click();
  const back = (): Promise<void> => modes.go(-1);
  const reloadIn = async (mode: Mode, from: Mode, goHome: () => Promise<void>): Promise<void> => {
    await modes.enter(mode, from);
    const here = await modes.arriveAt({ mode });
    await page.reload();
    await modes.arriveAt(here);
    // The library gets its entry once the page follows the browser's history again.
    await modes.enter('library', mode);
    await modes.arriveAt({ mode: 'library' });
    await back();
    await modes.arriveAt(here);
    await goHome();
    await modes.arriveAt({ mode: from });
  };
  await reloadIn('story', 'freePlay', back);

  const saved = await modes.savedRunId();
  await modes.playground.cluster.crash('S2');
  await expect.poll(async () => ['', saved].includes(await modes.savedRunId())).toBe(false);
  for (const [mode, goHome] of [
    ['story', leave],
    ['lesson', back],
    ['editor', leave],
  ] as const) {
    await reloadIn(mode, 'freePlay', goHome);
    await expect(page.getByRole('button', { name: /^S2\b.*down/ }), mode).toBeVisible();
  }
  await modes.enter('recorder', 'freePlay');
  await modes.arriveAt({ mode: 'recorder' });
  await reloadIn('story', 'recorder', leave);

  await modes.setHash('#scenario=figure-8-overwritten&at=c');
  await modes.arriveAt({ mode: 'story' });
  await modes.playground.chooseFromNodeMenu('S1', 'Crash');
  const intervention = page.getByRole('heading', { name: 'You’ve left the story' });
  await expect(intervention).toBeVisible();
  await reloadIn('lesson', 'story', back);
  await expect(intervention).toBeVisible();
});
