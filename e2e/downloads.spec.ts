/** Tests that the page requests its files in few round trips, and reports one that fails. */
import { fatalErrorWords } from '../src/i18n/en/failure.ts';
import { buildSingleBranchFields } from '../src/session/contract/singleBranch.ts';
import { writeRunLink } from '../src/session/links/link.ts';
import { firstVisitSetup } from '../src/session/page/initialRun.ts';
import { RUN_VERSION } from '../src/trace/run.ts';
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { deploySite } from './support/deployedSite.ts';
import { Playground } from './support/playground.ts';
import { loadScriptNames, scriptOfChunk } from './support/scriptNames.ts';
import { expect, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

/** The scripts that every visit loads before it can open an address. */
const FIRST_SCRIPTS = /^(index|rolldown-runtime|thread|firstWords|laterWords|frame|picture|selection|narration|common|\w*[wW]orker)$/;

/** Holds back the chosen scripts until `release` is called. `requested` lists the names of all requested scripts. */
async function holdScripts(page: Page, isHeld: (name: string) => boolean): Promise<{ requested: string[]; release: () => void }> {
  const nameOf = await loadScriptNames();
  const requested: string[] = [];
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/assets/*.js', async (route) => {
    const name = nameOf(route.request().url());
    requested.push(name);
    if (isHeld(name)) await released;
    await route.continue();
  });
  return { requested, release };
}

/** Checks that the advice about a failed download is on screen. Playwright would also find it outside the window. */
async function expectAdviceInView(page: Page): Promise<void> {
  await expect(page.getByText(fatalErrorWords.missing).first()).toBeInViewport({ ratio: 1 });
}

// Each list has the code that opens the run, one of its indirect imports if it has any, the view, and the view's texts.
const links = [
  { hash: '#scenario=figure-7', scripts: ['library', 'GuidedMode'], region: 'Story' },
  { hash: '#lesson=a-write', scripts: ['lessonNavigation', 'objectModel', 'GuidedLesson', 'teachingWords'], region: 'Lesson' },
  { hash: '#write', scripts: ['openEditor', 'codeMirror', '_virtual_sandboxScript', 'EditorMode', 'editorWords'], region: 'Now' },
];

for (const { hash, scripts, region } of links) {
  test(`${hash} requests the scripts of its run and of its view together`, { tag: '@full' }, async ({ page }) => {
    const { requested, release } = await holdScripts(page, (name) => !FIRST_SCRIPTS.test(name));
    await page.goto(`./${hash}`, { waitUntil: 'commit' });
    await expect.poll(() => requested).toEqual(expect.arrayContaining(scripts));
    release();
    await expect(page.getByRole('region', { name: region, exact: true })).toBeVisible();
  });

  test(`${hash} opens without the script of the closed panels`, { tag: '@full' }, async ({ page }) => {
    await page.route(await scriptOfChunk('panels'), () => undefined);
    await page.goto(`./${hash}`);
    await expect(page.getByRole('region', { name: region, exact: true })).toBeVisible();
  });
}

test('the closed panels are prefetched after the text that follows Start', { tag: '@full' }, async ({ page }) => {
  const { requested, release } = await holdScripts(page, (name) => name === 'frame');
  await page.goto('./');
  // The narration's view and its texts have one name.
  await expect.poll(() => requested.filter((name) => name === 'narration')).toHaveLength(2);
  // A request that was made together with those is listed by the time that this later one is answered.
  await page.evaluate(() => new Promise((onerror) => Object.assign(new Image(), { src: 'assets/none.js', onerror })));
  expect(requested).not.toContain('panels');
  release();
  await expect.poll(() => requested).toContain('panels');
});

test.describe('a view’s style sheet', { tag: '@full' }, () => {
  test('doesn’t delay the view’s script, and the view waits for it', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/assets/*.css', (route) => released.then(() => route.continue()));
    const script = page.waitForResponse('**/assets/CommandPalette-*.js');
    await visitor.press(/^Find/);
    // Importing the script resolves once it has run, so the dialog could have opened by then.
    await page.evaluate((url) => import(url).then(() => new Promise(requestAnimationFrame)), (await script).url());
    await expect(page.getByRole('region', { name: 'Loading…' })).toBeVisible();
    await expect(page.getByRole('dialog')).toBeHidden();
    release();
    await expect(page.getByRole('dialog')).toBeVisible();
  });

  test('is reported if it fails', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await page.route('**/assets/*.css', (route) => route.abort());
    await visitor.press(/^Find/);
    await expectAdviceInView(page);
  });
});

test.describe('a dialog or the presenter that can’t be downloaded', { tag: '@full' }, () => {
  const cases = [
    { place: null, failing: /^Share/, script: 'ShareView', other: /^New run/ },
    { place: 'Explore', failing: /^Paste log lines/, script: 'PasteLogsDialog', other: /^Check your MIT lab/ },
  ] as const;
  for (const { place, failing, script, other } of cases) {
    test(`is reported in view, and doesn’t block later dialogs: ${script}`, async ({ page }) => {
      const visitor = await Visitor.arrive(page);
      await visitor.playground.elect();
      if (place !== null) await visitor.open(place);
      await page.route(await scriptOfChunk(script), (route) => route.abort());
      await visitor.press(failing);
      await expectAdviceInView(page);
      await visitor.press(other);
      await expect(page.getByRole('dialog')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();

      await visitor.press(/^(Close|Dismiss)/, visitor.playground.messages);
      await expect(visitor.playground.messages).toHaveText('');
      await visitor.press(failing);
      await expectAdviceInView(page);
    });
  }

  for (const end of ['Escape', 'a click']) {
    test(`the rest of a query for Find doesn’t act as shortcuts, until ${end}`, async ({ page }) => {
      const visitor = await Visitor.arrive(page);
      await visitor.playground.elect();
      await page.route(await scriptOfChunk('CommandPalette'), (route) => route.abort());
      await page.keyboard.press('ControlOrMeta+k');
      await expectAdviceInView(page);
      await page.keyboard.type('Autopilot');
      await (end === 'Escape' ? page.keyboard.press(end) : visitor.press('Close this message'));
      await page.keyboard.press('n');
      await expect(page.getByRole('dialog')).toBeVisible();
      await visitor.playground.idle();
      await expect(page.getByTestId(/^node-/)).toHaveCount(5);
    });
  }

  test('Escape cancels only the stalled dialog, and not the page behind it', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await visitor.open('Explore');
    await holdScripts(page, (name) => name === 'NewRunDialog');
    await visitor.press(/^New run/);
    const loading = page.getByRole('region', { name: 'Loading…' });
    await expect(loading).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(loading).toBeHidden();
    await visitor.playground.idle();
    await expect(page.getByRole('heading', { name: 'What do you want to do?' })).toBeVisible();
  });

  test('a stalled presenter says so once, ignores the key for notes, and Escape keeps the selection', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const node = page.getByTestId(`node-${await visitor.playground.elect()}`);
    await node.click();
    const closeSelection = page.locator('[aria-keyshortcuts=Escape]');
    await expect(closeSelection).toBeVisible();
    await holdScripts(page, (name) => name === 'Presenter');
    await page.keyboard.press('Shift+P');
    const loading = page.getByRole('region', { name: 'Loading…' });
    await expect(loading).toBeVisible();
    await expect.soft(page.getByRole('main')).not.toContainText('Loading…');
    // As the page's shortcut, this would open a dialog, which would take the Escape.
    await page.keyboard.press('n');
    await page.keyboard.press('Escape');
    await expect(loading).toBeHidden();
    await visitor.playground.idle();
    await expect(closeSelection).toBeVisible();
  });

  for (const { script, key } of [
    { script: 'NewRunDialog', key: 'n' },
    { script: 'Presenter', key: 'Shift+P' },
  ]) {
    test(`can be cancelled while its download is stalled: ${script}`, async ({ page }) => {
      const visitor = await Visitor.arrive(page);
      await visitor.playground.elect();
      const { release } = await holdScripts(page, (name) => name === script);
      await page.keyboard.press(key);
      const loading = page.getByRole('region', { name: 'Loading…' });
      await visitor.press('Cancel', loading);
      await expect(loading).toBeHidden();
      release();
      await visitor.playground.idle();
      await expect(page.getByRole('dialog')).toBeHidden();
      await expect(visitor.button(/^Share/)).toBeVisible();
    });
  }
});

test.describe('a script that can’t be downloaded', { tag: '@full' }, () => {
  const cases = [
    { hash: '#lesson=a-write', script: 'lessonNavigation', region: 'Lesson' },
    { hash: '#lesson=a-write', script: 'teachingWords', region: 'Lesson' },
    { hash: '#lesson=a-write', script: 'prepareSavedRun', region: 'Lesson' },
    { hash: '#scenario=figure-7', script: 'scenarioDocuments', region: 'Story' },
  ];
  for (const { hash, script, region } of cases) {
    test(`is reported, and Reload opens the link: ${script}`, async ({ page }) => {
      await page.route(await scriptOfChunk(script), (route) => route.abort());
      await page.goto(`./${hash}`);
      await expectAdviceInView(page);
      await page.unrouteAll();
      await page.getByRole('button', { name: 'Reload' }).click();
      await expect(page.getByRole('region', { name: region, exact: true })).toBeVisible();
    });
  }

  test('is reported when the address is typed into an open page', async ({ page }) => {
    const { playground } = await Visitor.arrive(page);
    await page.route(await scriptOfChunk('lessonNavigation'), (route) => route.abort());
    await page.goto('./#lesson=a-write');
    await expect(playground.messages).toContainText(fatalErrorWords.missing);
  });
});

test.describe('a script that fails while a run is open', { tag: '@full' }, () => {
  /** Elects a leader, and then chooses `action` in Find without its script. */
  async function chooseWithout(page: Page, script: string, action: string) {
    const visitor = await Visitor.arrive(page);
    const leader = await visitor.playground.elect();
    await page.route(await scriptOfChunk(script), (route) => route.abort());
    await visitor.press(/^Find/);
    await page.getByRole('combobox', { name: 'Find anything' }).fill(action);
    await page.getByRole('option', { name: action }).first().click();
    await expectAdviceInView(page);
    return { playground: visitor.playground, leader };
  }

  const actions = [
    { script: 'labTracker', action: 'The raftos lab, by hand' },
    { script: 'recorder', action: 'Record a test' },
    { script: 'schedule', action: 'Download the event schedule' },
    { script: 'exportRunText', action: 'Copy as Playwright test' },
    { script: '_virtual_sandboxScript', action: 'Write Raft' },
    { script: 'Presenter', action: 'Present to a room' },
  ];
  for (const { script, action } of actions) {
    test(`is explained, and the run continues: ${script}`, async ({ page }) => {
      const { playground, leader } = await chooseWithout(page, script, action);
      await expect(page.getByRole('alert', { name: 'Engine' })).toBeHidden();
      await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible();
      await playground.takeSuggestedAction('Write x = apple');
      await playground.cluster.agreement();
      await playground.expectDicts([leader], 'x', 'apple');
    });
  }

  test('leaves the autopilot off, and the run paused', async ({ page }) => {
    await chooseWithout(page, 'randomFaultAutopilot', 'Autopilot calm');
    await expect(page.getByRole('group', { name: 'Autopilot' })).toBeHidden();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  });

  test('leaves Explore’s other cards in place', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await page.route(await scriptOfChunk('ContinueCards'), (route) => route.abort());
    await visitor.open('Explore');
    await expectAdviceInView(page);
    await expect(visitor.button(/^The raftos lab/)).toBeVisible();
  });
});

test('a script that fails while a dialog is open is reported in the dialog, with Reload', { tag: '@full' }, async ({ page }) => {
  await page.route(await scriptOfChunk('gifEncoder'), (route) => route.abort());
  const visitor = await Visitor.arrive(page);
  await visitor.playground.elect();
  for (const name of [/^Share/, 'Make a clip…', 'Save GIF']) await visitor.press(name);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByText(fatalErrorWords.missing)).toBeInViewport({ ratio: 1 });
  await Promise.all([page.waitForEvent('load'), visitor.press('Reload', dialog)]);
});

test.describe('Reload keeps the page open while the server is gone', { tag: '@full' }, () => {
  for (const { where, role, key } of [
    { where: 'a notice', role: 'status', key: 'n' },
    { where: 'a panel', role: 'alert', key: 'o' },
  ] as const) {
    test(`in ${where}`, async ({ page }) => {
      const site = await deploySite('/', '127.0.0.1');
      const playground = await Playground.openDefault(page, site.url);
      const leader = await playground.elect();
      await playground.idle();
      await site.close();
      await playground.key(key);
      await page.getByRole(role).getByRole('button', { name: 'Reload' }).click();
      await expect(page.getByText(fatalErrorWords.notReloaded)).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      await expect(playground.headline).toContainText(`${leader} leads term 1`);
    });
  }
});

test('a dialog that throws is reported at every attempt, with details to copy', { tag: '@full' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const visitor = await Visitor.arrive(page);
  const { messages } = visitor.playground;
  const body = 'export function NewRunDialog() { throw new Error("cosmic ray"); }';
  await page.route(await scriptOfChunk('NewRunDialog'), (route) => route.fulfill({ body, contentType: 'text/javascript' }));
  await page.keyboard.press('n');
  await expect(messages).toContainText(fatalErrorWords.inPage('cosmic ray'));
  await visitor.press('Close this message', messages);
  await expect(messages).toHaveText('');
  await page.keyboard.press('n');
  await visitor.press(fatalErrorWords.copy, messages);
  await expect(messages).toContainText(fatalErrorWords.copied);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/cosmic ray\n\s+at NewRunDialog[^]*Mozilla/);
});

test('without the engine’s script, the page says that it didn’t start', { tag: '@full' }, async ({ page }) => {
  await page.route(await scriptOfChunk('engineWorker'), (route) => route.abort());
  await page.goto('./');
  await expect(page.getByRole('alert')).toContainText(`${fatalErrorWords.noStart}.The engine’s script couldn’t be loaded.`);
});

test('a failed style sheet of the first screen is reported', { tag: '@full' }, async ({ page }) => {
  await page.route('**/assets/*.css', (route) => route.abort());
  await page.goto('./');
  await expect(page.getByRole('alert')).toContainText(`${fatalErrorWords.noStart}.${fatalErrorWords.missing}`);
});

test.describe('while a download is stalled', { tag: '@full' }, () => {
  test('the page says that it is loading, in the system’s theme, before its script has arrived', async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.route(await scriptOfChunk('index'), () => undefined);
    await page.goto('./', { waitUntil: 'commit' });
    await expect(page.getByText('Loading…')).toBeVisible();
    await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(20, 21, 23)');
  });

  test('an embed that asks for the light theme has it before its script has arrived', async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.route(await scriptOfChunk('index'), () => undefined);
    await page.goto('./?embed=1&theme=light', { waitUntil: 'commit' });
    await expect(page.getByText('Loading…')).toBeVisible();
    await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  });

  test('an embed says that it is loading', async ({ page }) => {
    await page.route(await scriptOfChunk('library'), () => undefined);
    await page.goto('./?embed=1#scenario=figure-7');
    await expect(page.getByRole('main')).toHaveText('Loading…');
  });

  test('a link suggests a reload after a while', async ({ page }) => {
    await page.clock.install();
    await page.route(await scriptOfChunk('lessonNavigation'), () => undefined);
    await page.goto('./#lesson=a-write');
    await expect(async () => {
      await page.clock.fastForward(20_000);
      expect(await page.getByRole('main').innerText()).toContain('reload the page');
    }).toPass();
  });
});

test('a link with code doesn’t blame the connection while it waits for consent', { tag: '@full' }, async ({ page }) => {
  const setup = { ...firstVisitSetup, cluster: { ...firstVisitSetup.cluster, code: { text: `${WHOLE_RAFT}// changed` } } };
  const branches = buildSingleBranchFields({ endTime: 0, endEvents: 0, commands: [] });
  const run = { setup, title: null, story: null, ...branches, time: 0, events: 0 };
  await page.clock.install();
  await page.goto(`./${writeRunLink({ run, made: { core: RUN_VERSION, seen: null }, view: null, told: null })}`);
  await expect(page.getByRole('button', { name: 'Run it', exact: true })).toBeVisible();
  // The second jump lets React render what the first one's timers have changed.
  for (let jump = 0; jump < 2; jump += 1) await page.clock.fastForward(20_000);
  await expect(page.locator('main[aria-busy]')).not.toContainText(/loading/i);
});
