/**
 * The most important user journeys, few and long, which also run in Firefox and WebKit (`npm run browsers`). They describe what
 * the user does rather than how the page implements it.
 */
import { readFile } from 'node:fs/promises';
import { dropFiles } from './support/dropFiles.ts';
import { expect, test, type Page } from './support/test.ts';
import { ClipDialogDriver } from '../src/cli/bench/clipDialogDriver.ts';
import { courseLessons } from '../src/scenarios/course.ts';
import { experimentHash, createExperimentInput } from '../src/session/experiments/experimentInput.ts';
import { makeTask } from '../src/session/homework/class.testkit.ts';
import { writeTaskLink } from '../src/session/homework/taskLinks.ts';
import { FrameClock } from './support/frameClock.ts';
import { keyboardInput, mouseInput, answerPrediction } from './support/lessons.ts';
import { ExperimentsPageObject, smallExperiment } from './support/experimentsPage.ts';
import { paceFrames } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { RecorderPage } from './support/recorder.ts';
import { playStory, shippedStory } from './support/stories.ts';
import { Visitor } from './support/visitor.ts';
import { builtInRaftLineOf, STUDENT_VOTE_HANDLER, EditorPageObject } from './support/editorPage.ts';
import { specTestWords } from '../src/i18n/en/graderTestTitles.ts';
import { writeRaftCourseWords } from '../src/i18n/en/writeRaftWords.ts';
import { editorWords } from '../src/i18n/en/editorWords.ts';
import { fatalErrorWords } from '../src/i18n/en/failure.ts';
import { deploySite } from './support/deployedSite.ts';

test.use({ everything: true });

test.describe('a newcomer', () => {
  test.use({ everything: false, contextOptions: { reducedMotion: 'no-preference' } });

  test('starts, stores a value, crashes the leader, and finds the value still there', async ({ page }) => {
    await paceFrames(page, 'sparse');
    const playground = await Playground.openDefault(page);
    const now = page.getByRole('region', { name: 'Now' });
    await page.getByRole('button', { name: 'Start' }).press('Enter');
    await playground.playButton('Pause').press('Enter');
    await playground.idle();
    // How far it has played depends on the machine.
    await playground.key('Home');
    const first = await playground.elect();
    await playground.takeSuggestedAction('Write x = apple');
    await playground.cluster.agreement();
    await playground.takeSuggestedAction(`Crash ${first}`);
    const second = await playground.elect();
    await expect(now).toContainText('x = apple survived the crash.');
    await playground.expectDicts([second], 'x', 'apple');
    await now.getByRole('button', { name: `Why did ${second} win?` }).click();
    await expect(now.getByTestId('why')).toContainText(`Why does ${second} lead?`);
  });

  test('records a test, breaks it with an edit, sees why, and tries other seeds', { tag: '@full' }, async ({ page }) => {
    const recorder = new RecorderPage(page);
    await recorder.recordWrite();
    await recorder.press('Add assertion');
    await recorder.playground.node('S1').click();
    await page.getByRole('menuitem', { name: 'x is apple on every node that is up' }).click();
    await expect(page.getByTestId('verdict')).toContainText('The assertion passes in this run.');
    await recorder.press('500 ms');
    await page.getByRole('textbox', { name: 'New value for 500 ms' }).fill('5');
    await page.keyboard.press('Enter');
    await expect(recorder.steps.nth(2)).toHaveText('Run for 5 ms was 500 ms');
    await expect(page.getByText('Step 4 passed until you changed step 3 from 500 ms to 5 ms.')).toBeVisible();
    await expect(page.getByText('S1 doesn’t know who leads.')).toBeVisible();
    await expect(recorder.playground.node('S1')).toContainText('has no x');
    // The labels of the entries have no room between the messages around S2.
    await expect(page.getByText(/^(granted|entry \d)$/)).toHaveText(['granted', 'granted']);
    await recorder.press('Wait until it passes');
    await expect(recorder.playground.node('S1')).not.toContainText('has no x');
    await recorder.playground.takeSuggestedAction('Crash S2');
    await expect(recorder.steps).toHaveCount(6);
    await recorder.press('Try 200 seeds');
    await expect(page.getByText(/seeds 1 to 200|of 200 seeds/)).toBeVisible({ timeout: 120_000 });
    await page.reload();
    await page.getByRole('tab', { name: 'JSON' }).click();
    await expect(page.getByRole('textbox', { name: 'The scenario as JSON' })).toContainText('{"run":5}');
    await page.getByRole('tab', { name: 'Playwright' }).click();
    await expect(page.getByRole('region', { name: 'The generated test' })).toContainText('await cluster.crash(old);');
  });

  test('plays The raftos lab from its first sentence to its last', { tag: '@full' }, async ({ page }) => {
    test.slow();
    await playStory(await Visitor.arrive(page), shippedStory('scenario/raftos-lab'), '10×');
  });

  test('breaks one line of a working Raft, sees what that breaks and why, and fixes it', { tag: '@full' }, async ({ page }) => {
    const desk = await EditorPageObject.prepare(page);
    const playground = await Playground.openDefault(page);
    await page.getByRole('button', { name: 'Write Raft' }).click();
    await page.getByRole('button', { name: 'Edit a finished Raft' }).click();
    await expect(page.getByText(`in line ${builtInRaftLineOf('term <= node')}, change <= to <`)).toBeVisible();
    await desk.settle();
    await expect(desk.whoRuns).toHaveText(editorWords.who.run(['S1', 'S2', 'S3', 'S4', 'S5'], 5));
    expect(page.url()).toMatch(/#write$/);

    await desk.change('term <= node', 'term < node');
    await expect(desk.strip).toContainText('One Vote');
    await expect(desk.text.locator('.cm-line', { hasText: 'if (term < node.currentTerm) return;' })).toContainText('1 < 1 no');
    await expect(desk.text.locator('.cm-line', { hasText: 'node.votedFor = null;' })).toContainText('S2 → null');

    await playground.key('ControlOrMeta+z');
    await expect(desk.strip).not.toContainText('One Vote');
    await expect(playground.headline).toContainText('S2');

    // Browsers differ in how they handle typing at the end of a line with a diagnostic below it, and multi-line input.
    await desk.change('if (voteGranted) {', 'if (voteGranted {');
    await expect(desk.diagnostic).toBeVisible();
    await page.keyboard.type(' x');
    await page.keyboard.insertText('a\nb');
    await expect(desk.text.locator('.cm-line', { hasText: 'node.votedFor = from;' })).toHaveText('    node.votedFor = from;');

    // In Firefox, Playwright's `goBack` misses this navigation within the page, and waits for ever.
    await page.evaluate(() => history.back());
    await playground.backToRun();
    await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeVisible();
  });
});

test('free play: elect, crash, partition, write, branch from the past, share and reload', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const playground = await Playground.open(page);
  // Glossary terms have a dotted underline.
  await expect(page.getByRole('button', { name: 'commit index', exact: true })).toHaveCSS('text-decoration-style', 'dotted');
  const first = await playground.elect();
  await playground.key('c');
  await playground.expectRole(first, 'down');
  const second = await playground.elect();
  await playground.restart(first);

  // Partition the leader and one neighbour from the rest, so that its writes can't commit.
  const ring = await playground.nodes();
  const companion = ring[(ring.indexOf(second) + 1) % ring.length] ?? '';
  const majority = await playground.others(second, companion);
  await playground.slice([second, companion]);
  await playground.send({ key: 'x', value: 'lost', to: second });
  await expect(playground.cell(second, 3)).toHaveText(/x = lost/);
  expect(majority).toContain(await playground.cluster.leader());
  await playground.send({ key: 'x', value: 'kept' });
  await playground.cluster.agreement(...majority);
  await playground.expectDicts(majority, 'x', 'kept');
  await expect(playground.dict(second, 'x')).not.toContainText(/lost|kept/);

  const branches = page.getByRole('button', { name: /^Branch: / });
  await playground.key('Home');
  await playground.cluster.leader();
  await playground.crash(majority.find((node) => node !== first) ?? '');
  await expect(branches).toHaveAccessibleName(/one of 2$/);
  const there = await standing(playground);

  await page.keyboard.press('Shift+S');
  const link = await page.getByRole('dialog', { name: 'Share' }).getByRole('textbox', { name: 'Link' }).inputValue();
  await page.keyboard.press('Escape');
  await playground.key('End');
  await page.reload();
  await expect(playground.playButton('Play')).toBeVisible();
  await playground.idle();
  await expect(branches).toHaveAccessibleName(/one of 2$/);

  await page.goto('about:blank');
  await page.goto(link);
  await expect(playground.playButton('Play')).toBeVisible();
  await playground.idle();
  expect(await standing(playground)).toBe(there);
});

test('a reload right after an action keeps that action', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page, { nodes: 3 });
  const { cluster } = playground;
  await cluster.leader();
  await cluster.write('x', '1');
  // Longer timers never fire, so the delayed save doesn't happen, and only the one at unloading can keep the next write.
  await page.evaluate(() => {
    const start = setTimeout;
    Object.assign(window, { setTimeout: (run: () => void, ms = 0) => (ms < 100 ? start(run, ms) : 0) });
  });
  await cluster.write('x', '2');
  const { event, nodes } = await cluster.now();
  await page.reload();
  await playground.idle();
  expect(await cluster.now()).toMatchObject({ event, nodes });
});

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('built-in content plays: a lesson’s question, a story and a comparison', { tag: '@full' }, async ({ page }) => {
    test.slow();
    const playground = await Playground.open(page);
    const [lesson] = courseLessons;
    const at = lesson?.steps.findIndex(({ kind }) => kind === 'predict') ?? -1;
    const step = lesson?.steps[at];
    if (lesson === undefined || step?.kind !== 'predict') throw new Error('The first lesson asks nothing.');
    await page.goto(`./#lesson=${lesson.id}&at=${at + 1}`);
    const panel = page.getByRole('region', { name: 'Lesson' });
    await answerPrediction(panel, step, true, keyboardInput);

    await page.goto('./#scenario=figure-8-overwritten&at=c');
    const story = page.getByRole('region', { name: 'Story' });
    const chapter = page.getByTitle('Chapters');
    await expect(chapter).toHaveText('3 of 5');
    // The Skip ahead button exists only while the chapter plays.
    const frames = await FrameClock.hold(page);
    await page.keyboard.press('PageDown');
    await frames.runUntil(async () => (await chapter.textContent()) === '4 of 5');
    await story.getByRole('button', { name: /^Skip ahead/ }).press('Enter');
    await frames.release();
    await playground.idle();
    await expect(playground.fact('leader')).toHaveText('S5');

    await playground.openFromLibrary(/^Fast backtracking, off and on/);
    await playground.key('End');
    await expect(page.getByRole('row', { name: 'nextIndex backoffs' }).getByRole('cell')).toHaveText(['24', '2']);
    await page.getByRole('button', { name: 'Leave' }).click();
    await expect(page.getByRole('region', { name: 'Cluster', exact: true })).toBeVisible();
  });
});

test('the disk-space comparison ends with a violation in cluster A and none in B', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await playStory(await Visitor.arrive(page, mouseInput), shippedStory('comparison/disk-space'));
  await expect(page.getByRole('region', { name: 'Verdict for A' })).toContainText('After that, Leader Completeness was violated.');
  await expect(page.getByRole('region', { name: 'Verdict for B' })).toContainText('B: No property is violated so far.');
});

test('an embedded run follows its host page, and etcd logs can be imported', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await page.goto('./embed.html');
  const element = page.getByTitle('An old leader returns', { exact: true });
  await element.scrollIntoViewIfNeeded();
  const frame = element.contentFrame();
  await expect(frame.getByRole('group', { name: 'Time' })).toBeVisible();
  await page.getByRole('button', { name: 'the others elect S3' }).click();
  await expect(frame.getByRole('button', { name: '(c) The others elect S3' })).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('output')).toContainText('S3 leads term 2.');

  await Playground.open(page);
  await drop(page, ['n1.log', 'n2.log', 'n3.log']);
  await expect(page.getByRole('banner')).toContainText('3 log files of etcd Raft');
  await expect(page.getByRole('heading', { name: 'n1’s process ended.' })).toBeVisible();
  await page.getByRole('button', { name: 'Verdicts' }).click();
  const lines = page.getByRole('listbox', { name: 'Lines of the file' });
  await lines.getByRole('option', { name: 'received MsgVoteResp from n2 at term 3' }).click();
  await expect(page.getByRole('img', { name: 'n3, candidate, term 3' })).toBeVisible();
});

/** Returns the clock, headline and facts, which identify the displayed moment. */
async function standing({ page, facts, headline }: Playground): Promise<string> {
  return [await page.getByTestId('clock').innerText(), await headline.innerText(), await facts.innerText()].join('\n');
}

async function drop(page: Page, names: readonly string[]): Promise<void> {
  const files = await Promise.all(
    names.map(async (name) => ({
      name,
      text: await readFile(new URL(`../src/importers/samples/etcd-text/${name}`, import.meta.url), 'utf8'),
    })),
  );
  await dropFiles(page, files);
}

test('an operator enters a round trip, gets a timeout, and looks at one failure', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, `./${experimentHash(createExperimentInput(smallExperiment))}`);
  const desk = new ExperimentsPageObject(page);
  await desk.waitForResult();
  await desk.type('round trip', '2');
  await expect(desk.advice).toContainText('Take 150 ms.');
  await desk.waitForResult();
  await desk.plot.focus();
  for (const key of ['ArrowLeft', 'Enter']) await page.keyboard.press(key);
  await expect(desk.run).toContainText('of 60 at 50 ms');
  await playground.idle();
  await desk.run.getByRole('button', { name: 'Open as your own run' }).click();
  await expect(page.getByRole('banner')).toContainText(/Failure \d+ of 60 at 50 ms/);
  await expect(playground.node('S1')).toBeVisible();
});

test('a learner implements the vote handler, guided by failing tests', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const desk = await EditorPageObject.prepare(page);
  await page.goto('./#write=vote');
  const column = page.getByRole('region', { name: 'Task' });
  const failed = column.locator('[data-open]');
  await expect(failed).toContainText(specTestWords.firstGetsVote[0]);
  await expect(desk.whoRuns).toContainText('S2 runs this');

  // Comparing only log lengths leaves one failing test, whose run is shown on the stage.
  await desk.write(STUDENT_VOTE_HANDLER.replace(/lastLogTerm === mine.*;/, 'lastLogIndex >= node.log.length - 1;'));
  await expect(failed).toContainText(specTestWords.laterTermWins[0]);
  await expect(failed.getByRole('term')).toHaveText(['Expected', 'What happened', 'Why it matters Differs from the paper']);
  await expect(page.getByRole('heading', { name: 'S1 didn’t win, though it needed only S2’s vote.' })).toBeVisible();
  await expect(desk.strip).toContainText('S2 replies to S1');
  await expect(desk.text.locator('.cm-line.cm-tone-blamed')).toContainText('isNew');
  await page.keyboard.press('ControlOrMeta+Enter');
  await desk.playground.idle();
  await expect(desk.text.locator('.cm-line.cm-tone-blamed')).toContainText('isNew');

  // Omitting the log comparison is reported as missing code, so no line is marked red.
  await desk.retype('&& isNew;', '/* isNew */;');
  await expect(failed.getByRole('button', { name: /Something may be missing near line/ })).toBeVisible();
  await expect(desk.text.locator('.cm-line.cm-tone-warn')).toContainText('const yes');
  await expect(desk.text.locator('.cm-tone-blamed')).toHaveCount(0);
  await desk.retype('/* isNew */;', '&& isNew;');

  await desk.retype(
    'lastLogIndex >= node.log.length - 1;',
    'lastLogTerm === mine ? lastLogIndex >= node.log.length - 1 : lastLogTerm > mine;',
  );
  await expect(page.locator('[data-tests]')).toContainText(/All \d+ tests pass/);
  await expect(desk.whoRuns).toContainText('S2 runs this');
  await expect(page.getByRole('heading', { name: /S1 leads term 1/ })).toBeVisible();

  // The next exercise keeps this code, even after a reload.
  await column.getByRole('button', { name: 'Next' }).click();
  await expect(column).toContainText(writeRaftCourseWords.steps.terms.question);
  await expect(page).toHaveURL(/#write=terms$/);
  await page.reload();
  await expect(column).toContainText(writeRaftCourseWords.steps.terms.question);
  await desk.retype('voteGranted: yes }', 'voteGranted: !yes }');
  await expect(desk.text).toContainText('term: node.currentTerm, voteGranted: !yes });');
});

test('the presenter, which zooms the page, fills the window', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#lesson=first-election&at=4');
  await page.keyboard.press('Shift+P');
  await expect(page.getByRole('region', { name: 'Slide' })).toBeVisible();
  const isFrameAtBottom = () => document.elementFromPoint(10, innerHeight - 5)?.closest('[data-frame]') instanceof Element;
  await expect.poll(() => page.evaluate(isFrameAtBottom)).toBe(true);
});

test(
  'with larger text, panels adapt to their width, cuts follow the pointer, and a node’s menu opens',
  { tag: '@full' },
  async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.find('Text size', '150 %');
    await expect.soft(page.getByRole('button', { name: 'Write', exact: true })).toBeInViewport({ ratio: 0.99 });

    await playground.slice(['S1', 'S2']);
    await expect(page.locator('[data-cut=both]')).toHaveCount(6);
    const pointer = await playground.positionOf('S5');
    await page.mouse.click(pointer.x, pointer.y, { button: 'right' });
    // Hit testing uses window px in every browser, unlike bounding boxes.
    const menuBesidePointer = () =>
      page.evaluate(({ x, y }) => document.elementFromPoint(x + 20, y + 20)?.closest('[role=menu]')?.ariaLabel, pointer);
    await expect.poll(menuBesidePointer).toBe('Actions on S5');

    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toBeHidden();
    await playground.node('S1').press('Shift+F10');
    await expect(page.getByRole('menu', { name: 'Actions on S1' })).toBeVisible();
  },
);

test('a teacher saves a GIF of the first election, and a video if the browser can encode one', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page);
  const clip = await ClipDialogDriver.open(page);
  await clip.choose({ from: 0, to: 400, speed: '1× speed' });
  await clip.saveButton.click();
  await expect(clip.dialog.getByRole('status')).toContainText(/^Saved .*\.gif/);

  await clip.dialog.getByRole('radio', { name: 'Video' }).click();
  await expect(clip.dialog).toContainText(/Save (MP4|WebM)|can’t encode MP4 or WebM/);
  if ((await clip.saveButton.innerText()).includes('GIF')) return;
  await clip.saveButton.click();
  await expect(clip.dialog.getByRole('status')).toContainText(/^Saved .*\.(mp4|webm)/);
});

test('homework is handed in, and its panel stays in place', { tag: '@full' }, async ({ page }) => {
  await page.goto(`./${writeTaskLink(await makeTask())}`);
  const panel = page.getByRole('region', { name: 'Homework' });
  await panel.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await panel.getByRole('button', { name: 'Start', exact: true }).click();
  await panel.getByRole('button', { name: 'Hand in' }).click();
  await expect(panel.getByRole('textbox', { name: 'Link' })).toHaveValue(/#v1\.a\./);
  await panel.getByRole('textbox', { name: 'Link' }).focus();
  const scrolled = await panel.evaluate(async (element) => {
    // WebKit reveals a selection when it next draws.
    for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
    return Math.max(...Array.from(element.querySelectorAll('div'), ({ scrollLeft }) => scrollLeft));
  });
  expect(scrolled).toBe(0);
});

test.describe('after a script has failed to download', { tag: '@full' }, () => {
  test.use({ everything: false });

  // WebKit would remember the failure if the script had been preloaded.
  test('loading the page again starts it, and opens the lesson', async ({ page }) => {
    const site = await deploySite('/', '127.0.0.1');
    try {
      site.hideScripts(['rolldown-runtime', 'thread', 'firstWords']);
      await page.goto(`${site.url}?first#lesson=a-write`);
      await expect(page.getByText('The page’s scripts could not be loaded')).toBeVisible();
      site.hideScripts(['objectModel']);
      await page.goto(`${site.url}?second#lesson=a-write`);
      await expect(page.getByText(fatalErrorWords.missing).first()).toBeVisible();
      site.hideScripts([]);
      await page.goto(`${site.url}?third#lesson=a-write`);
      await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
    } finally {
      await site.close();
    }
  });

  test('Reload waits until the site answers', async ({ page }) => {
    const site = await deploySite('/', '127.0.0.1');
    try {
      const playground = await Playground.openDefault(page, site.url);
      site.hideScripts(['NewRunDialog']);
      site.overrideFile('favicon.svg', 'Not an image, as from a network’s login page');
      await playground.key('n');
      const reload = page.getByRole('button', { name: 'Reload' });
      await reload.click();
      await expect(playground.messages).toContainText(fatalErrorWords.notReloaded);
      site.overrideFile('favicon.svg', null);
      await reload.click();
      await expect(reload).toHaveCount(0);
      await expect(page.getByRole('button', { name: 'Learn' })).toBeVisible();
    } finally {
      await site.close();
    }
  });

  // A worker's failed import is recognised by its message, which differs between browsers.
  test('in the engine, the run continues, and an embed tells its host page', async ({ page }) => {
    const site = await deploySite('/', '127.0.0.1');
    try {
      site.hideScripts(['labTracker']);
      const playground = await Playground.openDefault(page, site.url);
      await playground.find('raftos lab', /^The raftos lab, by hand/);
      await expect(playground.messages).toContainText(fatalErrorWords.missing);
      await expect(playground.headline).toContainText(`${await playground.elect()} leads term 1`);

      site.overrideFile('embed.html', '<!doctype html><body>');
      await page.goto(`${site.url}embed`);
      const firstMessage = await page.evaluate((src) => {
        document.body.append(Object.assign(document.createElement('iframe'), { src }));
        return new Promise((resolve) => addEventListener('message', ({ data }) => resolve(data)));
      }, `${site.url}?embed=1#lab`);
      expect(firstMessage).toEqual({ raftPlayground: 1, type: 'error', error: fatalErrorWords.missing });
    } finally {
      await site.close();
    }
  });
});

test.describe('with a service worker', { tag: '@full' }, () => {
  test.use({ serviceWorkers: 'allow', everything: false });

  test('the nodes, and two embeds at once, start after the server has gone', async ({ page }) => {
    const site = await deploySite('/', '127.0.0.1');
    try {
      await site.allowCachingOnLoopback();
      await page.goto(site.url);
      await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
    } finally {
      await site.close();
    }
    const playground = await Playground.openDefault(page, site.url);
    await page.getByRole('switch', { name: 'Show everything' }).click();
    await playground.cluster.write('x', 'apple');
    await playground.cluster.agreement();
    await playground.expectDicts(['S1', 'S2', 'S3', 'S4', 'S5'], 'x', 'apple');
    await page.keyboard.press('?');
    await page.keyboard.press('?');
    await expect(page.getByText('so it also works offline')).toBeVisible();

    await page.setViewportSize({ width: 900, height: 1600 });
    await page.goto(`${site.url}embed`);
    const embedTexts = () =>
      Array.from(document.querySelectorAll('iframe'), (frame) => frame.contentDocument?.body?.textContent).slice(0, 2);
    await expect.poll(() => page.evaluate(embedTexts)).toEqual(Array(2).fill(expect.stringContaining('follower')));
  });
});
