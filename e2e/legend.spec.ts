/** Browser tests of the legend, which labels the symbols that are on screen. */
import { assertDefined } from '../src/base/assert.ts';
import { helpWords } from '../src/i18n/en/helpWords.ts';
import { TEXT_CALLOUT } from '../src/ui/viz/labels/callouts.ts';
import { Playground } from './support/playground.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

type HelpSymbol = keyof typeof helpWords.marks;

const legendOf = (page: Page) => page.getByRole('dialog', { name: helpWords.marksTitle });

async function openLegend(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  await expect(legendOf(page).getByRole('listitem').first()).toBeVisible();
}

/** Returns the distance in px between the end of a label's line and the centre of the nearest message. */
function distanceToMessage(page: Page, symbol: HelpSymbol): Promise<number> {
  return legendOf(page).evaluate((legend, title) => {
    const centreOf = (element: Element | undefined) => {
      const { x = NaN, y = NaN, width = 0, height = 0 } = element?.getBoundingClientRect() ?? {};
      return { x: x + width / 2, y: y + height / 2 };
    };
    const index = [...legend.querySelectorAll('li')].findIndex((label) => label.textContent.startsWith(title));
    const end = centreOf(legend.querySelectorAll('circle')[index]);
    const messages = [...document.querySelectorAll('[data-message] > g > circle:first-child')].map(centreOf);
    return Math.min(...messages.map(({ x, y }) => Math.hypot(x - end.x, y - end.y)));
  }, helpWords.marks[symbol][0]);
}

/** Runs until every message in flight has this type, and then a moment longer, so that they have left their senders. */
async function runUntilOnly({ cluster }: Playground, type: string): Promise<void> {
  await cluster.until(({ inFlight }) => inFlight.length > 0 && inFlight.every((message) => message.type === type));
  await cluster.step({ run: 1 });
}

test('the legend labels each of its symbols at some moment of a run', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const { cluster } = playground;
  const labelled = new Set<string>();
  const expectLabels = async (present: HelpSymbol[], absent: HelpSymbol[] = []) => {
    await playground.idle();
    await openLegend(page);
    const labels = legendOf(page).getByRole('listitem');
    for (const symbol of present) {
      await expect(labels.filter({ hasText: helpWords.marks[symbol][0] })).toHaveCSS('height', `${TEXT_CALLOUT.height}px`);
      // A line that ended in the centre would hide what tells messages apart.
      expect(await distanceToMessage(page, symbol), symbol).toBeGreaterThan(5);
      labelled.add(symbol);
    }
    for (const symbol of absent) await expect(legendOf(page)).not.toContainText(helpWords.marks[symbol][0]);
    await page.keyboard.press('Escape');
  };

  await expectLabels(['computer']);
  await runUntilOnly(playground, 'RequestVote');
  await expectLabels(['request', 'candidate', 'term', 'timer'], ['vote']);
  await runUntilOnly(playground, 'RequestVoteReply');
  await expectLabels(['vote'], ['request']);
  await cluster.agreement();
  await runUntilOnly(playground, 'AppendEntries');
  await expectLabels(['heartbeat', 'leader', 'link', 'time'], ['reply']);
  await runUntilOnly(playground, 'AppendEntriesReply');
  await expectLabels(['reply'], ['heartbeat']);

  await cluster.step({ propose: { to: await cluster.leader(), set: ['x', 'apple'] } });
  await cluster.step({ run: 8 });
  await expectLabels(['entries', 'client']);
  await cluster.agreement();
  await playground.key('Shift+L');
  await playground.key('Shift+T');
  await expectLabels(['cell', 'lanes']);
  await playground.key('Shift+T');
  await playground.key('Shift+L');
  await expectLabels(['squares']);
  await cluster.step({
    partition: [
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ],
  });
  await expectLabels(['cut']);
  await cluster.until(({ leaders }) => leaders.length === 2);
  await cluster.step({ crash: 'S1' });
  await expectLabels(['oldLeader', 'crashed', 'lost']);

  const leader = await cluster.leader();
  await cluster.write('y', 'pear', { to: leader });
  await cluster.step({ compact: { node: leader } });
  await cluster.step({ heal: true });
  await cluster.until(({ inFlight }) => inFlight.some(({ type }) => type === 'InstallSnapshot'));
  await cluster.step({ run: 8 });
  await expectLabels(['snapshot']);
  expect([...labelled].toSorted()).toEqual(Object.keys(helpWords.marks).toSorted());
});

test('the label of a link never points at a message', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const { cluster } = playground;
  await cluster.open({ nodes: 2, network: { latencyMs: [10, 10] } });
  await cluster.step({ campaign: 'S1' });
  await cluster.step({ run: 5 });
  await playground.idle();
  await openLegend(page);
  // The only link's middle is under the vote request.
  await expect(legendOf(page)).toContainText(helpWords.marks.request[0]);
  await expect(legendOf(page)).not.toContainText(helpWords.marks.link[0]);
});

test(
  'the stage and the time bar respond while the legend is open, and other controls only close it',
  { tag: '@full' },
  async ({ page }) => {
    const playground = await Playground.openDefault(page);
    const leader = await playground.elect();
    const pressOn = async (target: Locator) => {
      const { x, y, width, height } = assertDefined(await target.boundingBox(), 'the target’s box');
      await openLegend(page);
      await page.mouse.click(x + width / 2, y + height / 2);
      await expect(legendOf(page)).toBeHidden();
      await playground.idle();
    };

    await pressOn(page.getByRole('button', { name: 'Partition the network' }));
    await expect(page.locator('[data-handle]')).toHaveCount(0);
    await pressOn(playground.node(leader).locator('[data-mark=disc]'));
    await expect(playground.node(leader)).toHaveAttribute('aria-pressed', 'true');
    const { time } = await playground.cluster.now();
    await pressOn(page.locator('[data-mark=time]'));
    expect((await playground.cluster.now()).time).toBeLessThan(time);
  },
);
