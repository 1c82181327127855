/**
 * Browser tests that reproduce the student's raftos lab report, which this project grew out of: once as a story, and once
 * manually with the mouse and form fields.
 */
import { type ClientRequestForm, Playground } from './support/playground.ts';
import { playStory, shippedStory } from './support/stories.ts';
import { expect, type Locator, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('a new visitor plays the raftos lab as a story', async ({ page }) => {
    test.slow();
    await playStory(await Visitor.arrive(page), shippedStory('scenario/raftos-lab'), '10×');
  });
});

test('a new visitor does the raftos lab by hand', async ({ page }) => {
  test.slow();
  await doLab(await Playground.openCalm(page), calmControls);
});

test.describe('with everything shown', () => {
  test.use({ everything: true });

  test('the raftos lab is done by hand', { tag: '@full' }, async ({ page }) => {
    await doLab(await Playground.open(page), panelControls);
  });
});

/** What the two layouts have different controls for. */
interface Controls {
  show(playground: Playground, view: 'Console' | 'Logs'): Promise<void>;
  send(playground: Playground, request: ClientRequestForm): Promise<void>;
  crashLeader(playground: Playground, leader: string): Promise<void>;
  restart(playground: Playground, node: string): Promise<void>;
  showProperties(playground: Playground): Promise<void>;
}

const panelControls: Controls = {
  show: (playground, view) => playground.tab(view).click(),
  send: (playground, request) => playground.send(request),
  crashLeader: (playground) => playground.crashLeader.click(),
  restart: (playground, node) => playground.restart(node),
  showProperties: () => Promise.resolve(),
};

const calmControls: Controls = {
  async show({ page }, view) {
    const [logs, views] = [page.getByRole('button', { name: 'Logs', exact: true }), page.getByRole('button', { name: 'More views' })];
    await expect(logs.or(views)).toBeVisible();
    if (await logs.isVisible()) await logs.click();
    await views.click();
    await page.getByRole('menu').getByText(view, { exact: true }).click();
    await expect(page.getByRole('menu')).toBeHidden();
  },
  async send(playground, request) {
    await playground.page.getByRole('group', { name: 'Your turn' }).getByRole('button', { expanded: false }).click();
    await playground.send(request);
    await playground.idle();
    const open = playground.page.getByRole('group', { name: 'Your turn' }).getByRole('button', { expanded: true });
    if (await open.isVisible()) await open.click();
  },
  crashLeader: (playground, leader) => playground.takeSuggestedAction(`Crash ${leader}`),
  restart: (playground, node) => playground.takeSuggestedAction(`Restart ${node}`),
  async showProperties(playground) {
    const everything = playground.page.getByRole('switch', { name: 'Show everything', checked: false });
    await playground.waitUntilClickable(everything);
    await everything.click();
  },
};

async function doLab(playground: Playground, controls: Controls): Promise<void> {
  const { page } = playground;
  await playground.newRun({ size: 3, preset: 'raftos', seed: 1 });
  const nodes = await playground.nodes();
  expect(nodes).toEqual(['S1', 'S2', 'S3']);
  const tail = (node: string): Locator => page.getByRole('log', { name: `Console of ${node}` });
  const open = (what: string): Promise<void> =>
    page.getByRole('radiogroup', { name: 'What to open' }).getByRole('radio', { name: what, exact: true }).click();
  const file = async (node: string, name: string): Promise<Locator> => {
    await open(name);
    await page.getByRole('radiogroup', { name: 'Node', exact: true }).getByRole('radio', { name: node, exact: true }).click();
    return page.getByRole('log', { name: `${node}${name}` });
  };
  const tails = async (): Promise<void> => {
    await open('tail -f');
    await page.getByRole('radio', { name: 'All', exact: true }).click();
  };

  await test.step('three nodes start; all three consoles name the leader', async () => {
    await playground.elect();
    await controls.show(playground, 'Console');
    for (const node of nodes) await expect(tail(node)).toContainText(/Leader is now: S[123]/);
  });
  const old = await playground.leader();
  const survivors = await playground.others(old);
  for (const node of nodes) await expect(tail(node)).toContainText(`Leader is now: ${old}`);

  await test.step('a value is written; .log and .state_machine of each node have it', async () => {
    await controls.send(playground, { key: 'BEST_HACKATHON', value: 'HashCode 10.0' });
    await playground.cluster.agreement();
    for (const node of nodes) await expect(tail(node)).toContainText(/Applied \d+: set BEST_HACKATHON=HashCode 10/);
    for (const node of nodes) {
      await expect(await file(node, '.log')).toContainText('{"set":["BEST_HACKATHON","HashCode 10.0"]}');
      await expect(await file(node, '.state_machine')).toContainText('"BEST_HACKATHON": "HashCode 10.0"');
      await expect(await file(node, '.storage')).toContainText('"currentTerm":');
    }
    await tails();
  });

  await test.step('the leader is killed; the others hear of nobody, then of a new one', async () => {
    await controls.crashLeader(playground, old);
    await expect(tail(old)).toContainText('Crashed');
    await playground.elect();
    for (const node of survivors) {
      await expect(tail(node)).toContainText(new RegExp(`Leader is now: None.*Leader is now: (${survivors.join('|')})`, 's'));
    }
  });
  const next = await playground.leader();
  expect(survivors).toContain(next);

  await test.step('a second value is replicated to the survivors', async () => {
    await controls.send(playground, { key: 'BEST_HACKATHON', value: 'HashCode 11.0; Go register!' });
    await playground.cluster.agreement();
    for (const node of survivors) await expect(tail(node)).toContainText(/Applied \d+: set BEST_HACKATHON=HashCode 11\.0; Go re/);
    for (const node of survivors) {
      await expect(await file(node, '.state_machine')).toContainText('"BEST_HACKATHON": "HashCode 11.0; Go register!"');
    }
    await expect(await file(old, '.log')).not.toContainText('HashCode 11.0');
  });

  await test.step('the old leader starts again, falls back to follower, and takes the new entries', async () => {
    await controls.show(playground, 'Logs');
    await controls.restart(playground, old);
    await playground.expectRole(old, 'follower');
    await playground.cluster.agreement();
    await playground.expectDicts([old], 'BEST_HACKATHON', 'HashCode 11.0; Go register!');
    await playground.expectRole(old, 'follower');
    expect((await playground.cluster.now()).nodes[old]?.term).toBe((await playground.cluster.now()).nodes[next]?.term);
    await controls.show(playground, 'Console');
    await expect(await file(old, '.log')).toContainText('HashCode 11.0; Go register!');
    await expect(await file(old, '.state_machine')).toContainText('"BEST_HACKATHON": "HashCode 11.0; Go register!"');
    await tails();
    await expect(tail(old)).toContainText(`Leader is now: ${next}`);
  });
  await controls.showProperties(playground);
  await expect(page.getByTestId('invariants-pill')).toHaveText(/5\/5 properties hold/);
}
