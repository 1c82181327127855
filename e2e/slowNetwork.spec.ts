/** Tests that the user's latest choice wins while an earlier one is still loading. */
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { Playground } from './support/playground.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

/** Holds back a script. `requested` resolves when the page asks for it. */
async function holdScript(page: Page, name: string): Promise<{ requested: Promise<unknown>; release: () => void }> {
  const url = await scriptOfChunk(name);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(url, (route) => released.then(() => route.continue()));
  return { requested: page.waitForRequest((request) => url(new URL(request.url()))), release };
}

/** Chooses an entry of Explore whose script is held back. `finish` delivers the script, and waits until the page has dealt with it. */
async function chooseSlowly(page: Page, entry: RegExp, script: string, card?: string) {
  const visitor = await Visitor.arrive(page);
  const { requested, release } = await holdScript(page, script);
  await visitor.open('Explore');
  await visitor.press(entry);
  if (card !== undefined) await page.locator(`[data-card="${card}"]`).click();
  await requested;
  const finish = async (): Promise<void> => {
    await expect(page.locator('html')).toHaveAttribute('data-idle', 'false');
    release();
    await visitor.playground.idle();
    visitor.expectNoErrors();
  };
  return { visitor, finish };
}

const loadingStrip = (page: Page) => page.getByRole('region', { name: 'Loading…' });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true, level: 2 });

async function openFile(visitor: Visitor, name: string, text: string): Promise<void> {
  const picker = visitor.page.waitForEvent('filechooser');
  await visitor.press(/^Open a scenario/);
  await (await picker).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
}

const scenarioText = JSON.stringify({ version: 1, name: 'From a file', cluster: { nodes: [{ id: 'S1' }] }, steps: [] });

test.describe('while a choice is loading', { tag: '@full' }, () => {
  test('the page says so, and Cancel keeps the user where they are', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Edit a finished Raft/, '_virtual_sandboxScript');
    const loading = loadingStrip(page);
    await visitor.press('Cancel', loading);
    await expect(loading).toBeHidden();
    await finish();
    await expect(heading(page, 'What do you want to do?')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(visitor.button(/^Start/)).toBeVisible();
  });

  test('Escape cancels a choice that was made by a shortcut', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const { release } = await holdScript(page, '_virtual_sandboxScript');
    await page.keyboard.press('Shift+W');
    await expect(visitor.button('Cancel', loadingStrip(page))).toBeVisible();
    await page.keyboard.press('Escape');
    release();
    await visitor.playground.idle();
    await expect(visitor.button(/^Start/)).toBeVisible();
  });

  test('a dialog shows that it is loading, until it opens', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const { release } = await holdScript(page, 'CommandPalette');
    await visitor.press(/^Find/);
    const loading = loadingStrip(page);
    await expect(loading).toBeVisible();
    release();
    await expect(page.getByRole('dialog')).toBeVisible();
    await expect(loading).toBeHidden();
  });

  test('the example logs don’t replace a dialog in which the user is typing', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Try an example/, 'exampleLogs');
    await visitor.press(/^Paste log lines/);
    const field = page.getByRole('dialog').getByRole('textbox').first();
    await field.fill('my logs');
    // Logs are parsed in a worker after the page is idle again, so check that none was started.
    const workers = await page.evaluateHandle(() => {
      const urls: string[] = [];
      window.Worker = class extends Worker {
        constructor(url: string | URL, options?: WorkerOptions) {
          super(url, options);
          urls.push(String(url));
        }
      };
      return urls;
    });
    await finish();
    expect(await workers.jsonValue()).toEqual([]);
    await expect(field).toHaveValue('my logs');
  });

  const files = [
    { name: 'run.raft.json', text: scenarioText, script: 'openFiles' },
    { name: 'raft.js', text: WHOLE_RAFT, script: 'openEditor' },
    { name: 'experiment.json', text: '{ "measure": 1 }', script: 'experimentStore' },
  ];
  for (const { name, text, script } of files) {
    test(`opening ${name} can be cancelled`, async ({ page }) => {
      const visitor = await Visitor.arrive(page);
      const { requested, release } = await holdScript(page, script);
      await visitor.open('Explore');
      await openFile(visitor, name, text);
      await requested;
      await visitor.press('Cancel', loadingStrip(page));
      release();
      await visitor.playground.idle();
      await expect(heading(page, 'What do you want to do?')).toBeVisible();
      await expect(visitor.playground.messages).toHaveText('');
    });
  }

  test('a code file isn’t blamed for a script that can’t be downloaded', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await page.route(await scriptOfChunk('openEditor'), (route) => route.abort());
    await visitor.open('Explore');
    await openFile(visitor, 'raft.js', WHOLE_RAFT);
    await expect(visitor.button(/^Reload/, visitor.playground.messages)).toBeVisible();
    await expect(visitor.playground.messages).not.toContainText('raft.js');
  });

  test('a lecture says so, and Escape leaves it', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const { requested, release } = await holdScript(page, 'Presenter');
    await visitor.open('Explore');
    await visitor.press(/^Present a lecture/);
    await visitor.press(/^50 minutes/);
    await requested;
    await expect(page.getByText('Loading…').filter({ visible: true }).first()).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
    release();
  });

  test('a comparison doesn’t close the page that the user went to', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Comparisons/, 'comparisonCluster', 'comparison/pre-vote');
    await expect(page.getByRole('main').getByText('Loading…')).toBeVisible();
    await visitor.open('Learn');
    await finish();
    await expect(heading(page, 'Learn')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
  });

  test('a comparison isn’t shown as a story while its second cluster starts', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const story = page.getByRole('region', { name: 'Story' });
    // Open a story first, so that its view has loaded and could appear at once.
    await visitor.open('Library');
    await page.locator('[data-card="scenario/figure-7"]').click();
    await expect(story).toBeVisible();
    const { requested, release } = await holdScript(page, 'comparisonCluster');
    await visitor.open('Library');
    await page.locator('[data-card="comparison/pre-vote"]').click();
    await requested;
    await expect(heading(page, 'Library')).toBeHidden();
    await expect(story).toBeHidden();
    release();
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
  });

  test('Back leaves a comparison, and Forward restores both of its clusters', async ({ page }) => {
    const { visitor, finish } = await chooseSlowly(page, /^Comparisons/, 'comparisonCluster', 'comparison/pre-vote');
    await expect(page).toHaveURL(/#comparison=pre-vote/);
    await page.goBack();
    await expect(heading(page, 'Library')).toBeVisible();
    await finish();
    await expect(heading(page, 'Library')).toBeVisible();
    await expect(visitor.playground.messages).toHaveText('');
    await page.goForward();
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
  });
});

/** Goes back to the editor after a reload, which has to download it again. */
async function goBackSlowly(page: Page) {
  const visitor = await Visitor.arrive(page, undefined, 'sparse');
  await visitor.open('Explore');
  await visitor.press(/^Edit a finished Raft/);
  await expect(page).toHaveURL(/#write$/);
  await visitor.press('Leave');
  await expect(page).not.toHaveURL(/#write/);
  await page.goto('./#lab');
  await visitor.playground.idle();
  await page.reload();
  await visitor.playground.idle();
  const { requested, release } = await holdScript(page, 'openEditor');
  await page.evaluate(() => history.go(-2));
  await requested;
  return { visitor, release };
}

test.describe('while Back is loading', { tag: '@full' }, () => {
  test('the page says so, and then stays where the user has gone since', async ({ page }) => {
    const { visitor, release } = await goBackSlowly(page);
    await expect(loadingStrip(page)).toBeVisible();
    await visitor.open('Learn');
    release();
    await visitor.playground.idle();
    await expect(heading(page, 'Learn')).toBeVisible();
    await expect(loadingStrip(page)).toBeHidden();
  });

  test('Forward, which waits for it, doesn’t override a later choice either', async ({ page }) => {
    const { visitor, release } = await goBackSlowly(page);
    await page.evaluate(() => history.go(2));
    await expect(page).toHaveURL(/#lab$/);
    await visitor.open('Learn');
    await visitor.press(/^Find/);
    await expect(page.getByRole('dialog')).toBeVisible();
    release();
    await visitor.playground.idle();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(heading(page, 'Learn')).toBeVisible();
  });

  const inExplore =
    (...buttons: RegExp[]) =>
    async (visitor: Visitor) => {
      await visitor.open('Explore');
      for (const name of buttons) await visitor.button(name).first().click();
    };
  const otherChoices: readonly { what: string; choose: (visitor: Visitor) => Promise<void>; shows: (page: Page) => Locator }[] = [
    {
      what: 'New run',
      async choose(visitor) {
        await visitor.page.keyboard.press('n');
        await visitor.page.getByRole('radio', { name: '7' }).click();
        await visitor.press('Start', visitor.page.getByRole('dialog'));
      },
      shows: (page) => page.getByTestId(/^node-/).nth(6),
    },
    {
      what: 'a file',
      choose: (visitor) => visitor.open('Explore').then(() => openFile(visitor, 'run.raft.json', scenarioText)),
      shows: (page) => page.getByRole('banner').getByText('From a file'),
    },
    { what: 'Leave', choose: (visitor) => visitor.press('Leave'), shows: (page) => page.getByRole('button', { name: 'Learn' }) },
    { what: 'the fuzzer', choose: inExplore(/^Fuzz/), shows: (page) => page.getByRole('tab', { name: /Fuzz/, selected: true }) },
    { what: 'a lecture', choose: inExplore(/^Present a lecture/, /minutes/), shows: (page) => page.getByTestId(/^node-/).first() },
  ];
  for (const { what, choose, shows } of otherChoices) {
    test(`${what} isn’t replaced by it`, async ({ page }) => {
      const { visitor, release } = await goBackSlowly(page);
      await choose(visitor);
      await expect(visitor.button('Cancel', loadingStrip(page))).toBeVisible();
      release();
      await visitor.playground.idle();
      await expect(page).not.toHaveURL(/#write|#lab/);
      await expect(shows(page)).toBeVisible();
      visitor.expectNoErrors();
    });
  }

  const choices = [
    { what: 'a story', place: 'Library', card: /^Figure 7/, address: /#scenario=figure-7/ },
    { what: 'a lesson', place: 'Learn', card: /^2 First election/, address: /#lesson=/ },
  ] as const;
  for (const { what, place, card, address } of choices) {
    test(`${what} that the user chooses opens last, with a history entry of its own`, async ({ page }) => {
      const { visitor, release } = await goBackSlowly(page);
      await visitor.open(place);
      await visitor.button(card).first().click();
      release();
      await expect(page).toHaveURL(address);
      await expect(page.getByRole('region', { name: /^(Story|Lesson)$/ })).toBeVisible();
      await page.goBack();
      await expect(heading(page, place)).toBeVisible();
      visitor.expectNoErrors();
    });
  }
});

test.describe('an address that doesn’t finish opening', { tag: '@full' }, () => {
  test('logs whose reading is cancelled after a reload don’t block later choices', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await visitor.open('Explore');
    await visitor.press(/^Try an example/);
    await expect(page.getByTitle(/^3 log files/)).toBeVisible();
    await expect(page).toHaveTitle('Log files · Raft Playground');
    await page.waitForFunction(() => Object.values<string>(sessionStorage).some((saved) => saved.includes('"text":"')));
    await holdScript(page, 'readLogs');
    await page.reload();
    await visitor.press('Cancel', page.getByRole('dialog'));
    await visitor.open('Library');
    await visitor.press(/^Figure 7/);
    await expect(page).toHaveURL(/#scenario=figure-7/);
    await page.goBack();
    await expect(heading(page, 'Library')).toBeVisible();
  });

  test('Back declines to run the code in a link', async ({ page }) => {
    const author = await Playground.open(page, { nodes: 3, code: { text: `${WHOLE_RAFT}// By a stranger.` } });
    const link = await author.cluster.link();
    await page.evaluate(() => localStorage.clear());
    await page.goto('about:blank');
    await page.goto('./#lab');
    await author.idle();
    await page.goto(`./${link}`);
    const runIt = page.getByRole('button', { name: 'Run it', exact: true });
    await expect(runIt).toBeVisible();
    await page.goBack();
    await expect(runIt).toBeHidden();
    await author.idle();
    await expect(page).toHaveURL(/#lab$/);
    await expect(page.locator('iframe')).toHaveCount(0);
    await page.goForward();
    await expect(runIt).toBeVisible();
  });
});

test.describe('while Find is loading', { tag: '@full' }, () => {
  test('a click elsewhere closes it, with the keys pressed so far', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    const { release } = await holdScript(page, 'CommandPalette');
    await visitor.press(/^Find/);
    await page.keyboard.type('lab\n');
    await expect(loadingStrip(page)).toBeVisible();
    await visitor.open('Learn');
    await expect(loadingStrip(page)).toBeHidden();
    release();
    await visitor.press(/^Find/);
    await expect(page.getByRole('combobox', { name: 'Find anything' })).toHaveValue('');
  });

  for (const script of ['CommandPalette', 'paletteLibraryItems']) {
    const typeSlowly = async (page: Page, keys: readonly string[]): Promise<void> => {
      const visitor = await Visitor.arrive(page);
      const { requested, release } = await holdScript(page, script);
      await visitor.press(/^Find/);
      await requested;
      for (const key of keys) await page.keyboard.press(key);
      release();
    };
    const query = 'figure 8 overwritten'.split('');

    test(`Backspace and Enter take effect once ${script} has arrived`, async ({ page }) => {
      await typeSlowly(page, ['q', 'Backspace', ...query, 'Enter']);
      await expect(page.getByRole('region', { name: 'Story' })).toContainText('Figure 8: an entry on a majority, overwritten');
    });

    test(`typing after Enter keeps Find open once ${script} has arrived`, async ({ page }) => {
      await typeSlowly(page, [...query, 'Enter', 'Backspace']);
      await expect(page.getByRole('option').first()).toContainText('Figure 8');
      await expect(page.getByRole('combobox')).toHaveValue('figure 8 overwritte');
    });

    test(`Enter after an arrow key keeps Find open once ${script} has arrived`, async ({ page }) => {
      await typeSlowly(page, [...query, 'ArrowDown', 'Enter']);
      await expect(page.getByRole('option').first()).toContainText('Figure 8');
    });

    test(`Enter runs no approximate match once ${script} has arrived`, async ({ page }) => {
      await typeSlowly(page, [...'crash qqqq'.split(''), 'Enter']);
      await expect(page.getByRole('option').first()).toBeVisible();
      await expect(page.getByRole('combobox')).toHaveValue('crash qqqq');
    });
  }
});
