/**
 * Pauses every built-in run at each kind of moment that it reaches, and checks that the header, headline, stage, logs, inspector
 * and properties indicator all match the state computed by support/expectedState.ts.
 */
import { expect, type Page, test } from './support/test.ts';
import { libraryScenarios } from '../src/scenarios/library.ts';
import { knownBugScenarios } from '../src/scenarios/scenarioZoo.ts';
import { Playground } from './support/playground.ts';
import { momentKindOf, type ExpectedMoment, distinctMomentsOf, type ExpectedNodeState } from './support/expectedState.ts';

test.use({ everything: true });

/** How many runs each test checks on one page. */
const TOGETHER = 24;

const offered = [
  ...libraryScenarios.map((run) => ({ ...run, kind: 'scenario' })),
  ...knownBugScenarios.map((run) => ({ ...run, kind: 'bug' })),
];
const parts = Array.from({ length: Math.ceil(offered.length / TOGETHER) }, (_, i) => offered.slice(i * TOGETHER, (i + 1) * TOGETHER));

for (const [i, part] of parts.entries()) {
  test(`every view matches the expected state in built-in runs: ${i + 1} of ${parts.length}`, { tag: '@full' }, async ({ page }) => {
    test.setTimeout(600_000);
    const playground = await Playground.open(page);
    for (const run of part) await visit(playground, run, distinctMomentsOf(run.text));
  });
}

/** Together, these runs reach every kind of moment. */
const SAMPLE = [
  'lease-never-ends',
  'forgets-its-vote',
  'new-voters-count-at-once',
  'writes-term-and-vote-apart',
  'promises-nothing',
  'keeps-timer-on-refusal',
];

test('every view matches the expected state at one moment of each kind', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const playground = await Playground.open(page);
  const seen = new Set<string>();
  for (const run of offered.filter(({ id }) => SAMPLE.includes(id))) {
    const moments = distinctMomentsOf(run.text).filter((moment) => !seen.has(momentKindOf(moment)));
    for (const moment of moments) seen.add(momentKindOf(moment));
    await visit(playground, run, moments);
  }
  expect(seen.size).toBe(18);
});

async function visit(playground: Playground, { kind, id }: (typeof offered)[number], moments: readonly ExpectedMoment[]): Promise<void> {
  const untrue: string[] = [];
  for (const [at, moment] of moments.entries()) {
    await playground.goTo(`#${kind}=${id}&at=${moment.event}`);
    // The raftos lab's story opens the terminals.
    if (id === 'raftos-lab') await playground.tab('Logs').click();
    const asked = at % Math.min(9, moment.nodes.length);
    await playground.key(String(asked + 1));
    await expect(playground.inspector.getByRole('heading', { name: `${moment.nodes[asked]?.id}, ` })).toBeVisible();
    const found = differences(await shown(playground.page), moment, moment.nodes[asked]);
    untrue.push(...found.map((what) => `event ${moment.event}: ${what}`));
  }
  expect.soft(untrue, id).toEqual([]);
}

type Shown = Awaited<ReturnType<typeof shown>>;

/** Reads the state that each view currently displays. */
async function shown(page: Page) {
  return page.evaluate(() => {
    const text = (element: Element | null | undefined) => (element?.textContent ?? '').trim();
    const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
    const inspector = document.querySelector('[data-testid=inspector]');
    return {
      facts: all('dl[aria-label=Facts] dd').map(text),
      tab: document.title,
      headline: text(document.querySelector('section[aria-label=Cluster] h2')),
      stage: all('[data-testid^=node-]').map((node) => `${node.getAttribute('aria-label')}`),
      timers: Object.fromEntries(all('[data-testid^=node-]').map((node) => [node.dataset['node'], /\bin (\d+ ms)/.exec(text(node))?.[1]])),
      rows: all('button[aria-pressed][aria-label*=", term "]').map((row) => `${row.getAttribute('aria-label')}`),
      cells: all('[data-testid^=cell-]').map((cell) => ({
        node: cell.dataset['node'] ?? '',
        index: Number(cell.dataset['index']),
        term: Number(/^t(?:erm\s)?(\d+)/.exec(text(cell))?.[1]),
        // With a bug enabled, entries are marked as believed to be committed.
        committed: /^(committed|believed)/.test(cell.dataset['fate'] ?? ''),
      })),
      inspector: {
        title: text(inspector?.querySelector('h2')),
        timer: /\bin (\d+ ms)/.exec(text(inspector?.querySelector('header')))?.[1],
      },
      pill: text(document.querySelector('[data-testid=invariants-pill]')),
      play: all('section[aria-label=Time] button:not([aria-disabled=true])').some((button) => text(button) === 'Play'),
    };
  });
}

/** Lists the mismatches between the displayed state and the expected state. */
function differences(page: Shown, moment: ExpectedMoment, asked: ExpectedNodeState | undefined): string[] {
  const { nodes, leaders, hindered, committed, broken } = moment;
  const leader = nodes.find(({ id }) => id === leaders[0]);
  const term = leader?.term ?? Math.max(...nodes.map((node) => node.term));
  const untrue: string[] = [];
  const hold = (what: string, said: unknown, so: unknown) => {
    if (said !== so) untrue.push(`${what} says ${JSON.stringify(said)}, and it is ${JSON.stringify(so)}`);
  };

  hold(
    'the header',
    page.facts.join(' '),
    [`${leaders.join(', ') || 'none'}${hindered ? ', can’t commit' : ''}`, term, Math.max(0, ...committed.keys())].join(' '),
  );
  for (const [, id, of] of page.headline.matchAll(/(?!node )\b(\S+) (?:still thinks it )?leads term (\d+)/g)) {
    hold(
      `the headline “${page.headline}”`,
      true,
      nodes.some((node) => node.id === id && node.leads && node.term === Number(of)),
    );
  }
  const named =
    /^(No node|\S+) leads (?:term|yet)/.exec(page.headline)?.[1] ?? /^(.+) both lead term/.exec(page.headline)?.[1]?.replace(' and ', ', ');
  if (!/^(No node can lead|Every node is down|No working leader)/.test(page.headline))
    hold(`the headline “${page.headline}”`, named?.replace('No node', ''), leaders.join(', '));
  hold(
    `the browser’s tab, “${page.tab}”,`,
    /^(.+?) leads? (?:term|yet)/.exec(page.tab)?.[1]?.replace(' and ', ', ').replace('No node', ''),
    broken.length > 0 ? undefined : leaders.join(', '),
  );

  for (const node of nodes) {
    const view = page.stage.find((label) => label.startsWith(`${node.id}, `)) ?? '';
    const row = page.rows.find((label) => label.startsWith(`${node.id}, `)) ?? '';
    hold(`the stage of ${node.id}`, /term.*?(?=, no link to|$)/.exec(view)?.[0], `term ${node.term}, log up to ${node.lastIndex}`);
    hold(`the row of ${node.id}`, /term.*$/.exec(row)?.[0], `term ${node.term}`);
    for (const [where, label] of [
      ['stage', view],
      ['row', row],
    ] as const) {
      if (node.status !== 'paused') hold(`the ${where}, “${label}”, leads:`, /leader/.test(label), node.leads);
      if (node.status !== 'paused') hold(`the ${where}, “${label}”, is an old leader:`, /old leader/.test(label), node.old);
      hold(`the ${where}, “${label}”, down:`, /, (down|stopped)\b/.test(label), node.status === 'down');
    }
  }
  for (const cell of page.cells) {
    const where = `cell ${cell.index} of ${cell.node}`;
    const own = nodes.find(({ id }) => id === cell.node)?.terms.get(cell.index);
    hold(`the term in ${where}`, cell.term, own);
    if (broken.length === 0) hold(`“committed” in ${where}`, cell.committed, committed.get(cell.index) === own);
  }
  if (asked !== undefined) {
    hold('the inspector’s title', /term.*/.exec(page.inspector.title)?.[0], `term ${asked.term}`);
    if (page.timers[asked.id] !== undefined) hold(`the inspector’s timer of ${asked.id}`, page.inspector.timer, page.timers[asked.id]);
  }
  hold('the pill', /violated/.test(page.pill), broken.length > 0);
  if (moment.before) hold('▶', page.play, true);
  return untrue;
}
