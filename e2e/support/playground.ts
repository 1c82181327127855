/**
 * The page as its user has it: what can be seen, clicked and typed, by role and name. What a journey isn't about goes through
 * `cluster`, the fixture that the package gives everybody: which run, who leads, and when it has come to something.
 */
import { expect, type Locator, type Page } from 'playwright/test';
import type { NewCluster } from '../../src/cli/playwright/playwright.ts';
import { RaftCluster } from '../../src/cli/playwright/raftCluster.ts';
import { FrameClock } from './frameClock.ts';
import { untilElementMatches, untilMatches } from './waiting.ts';

/** What is chosen in the window for a new run. */
export interface RunChoice {
  readonly size?: number;
  readonly seed?: number;
  readonly preset?: 'Playground' | 'Paper' | 'raftos';
}

export interface Asked {
  readonly operation?: 'set' | 'delete' | 'compare-and-set' | 'append';
  readonly key: string;
  readonly value?: string;
  /** Compare-and-set; null: the key must be absent. */
  readonly expected?: string | null;
  /** `S2`; without it, whoever leads. */
  readonly to?: string;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export type Role = 'leader' | 'old leader' | 'follower' | 'candidate' | 'crashed' | 'paused';

export class Playground {
  /** Sentences that ask for attention, above the timeline. */
  readonly messages: Locator;
  readonly inspector: Locator;
  readonly facts: Locator;
  readonly cluster: RaftCluster;

  constructor(readonly page: Page) {
    this.messages = page.getByRole('status', { name: 'Messages' });
    this.inspector = page.getByTestId('inspector');
    this.facts = page.getByLabel('Facts');
    this.cluster = new RaftCluster(page, './');
  }

  /** Opens the page, paused before its first event. Every run is the same: the first one has a fixed seed. */
  static async open(page: Page, run?: NewCluster): Promise<Playground> {
    const playground = new Playground(page);
    await playground.load();
    if (run !== undefined) await playground.cluster.open(run);
    return playground;
  }

  /** Opens the page as a new visitor finds it, or at an address. */
  static async openCalm(page: Page, address = './'): Promise<Playground> {
    const playground = new Playground(page);
    await page.goto(address);
    await playground.idle();
    return playground;
  }

  /** Opens the whole page, and waits until the cluster is up. */
  async load(): Promise<void> {
    await this.page.goto('./');
    await expect(this.page.getByRole('heading', { name: 'Raft Playground' })).toBeVisible();
    await this.idle();
    // Where the choice couldn't be made beforehand: without storage, and in WebKit, which runs a test's scripts after the page's.
    if (await this.page.getByRole('switch', { name: 'Show everything', checked: false }).isVisible())
      await this.page.keyboard.press('Shift+E');
    // At the end of a run that was kept it plays again.
    await expect(this.page.getByRole('region', { name: 'Time' }).getByRole('button', { name: /^Play/ })).toBeVisible();
    // Journeys go event by event.
    await this.page.keyboard.press(',');
    await this.idle();
  }

  // Time

  /** Stops time, and waits until what was under way is on the screen. */
  async pause(): Promise<void> {
    await this.playButton('Pause').click();
    await this.idle();
  }

  async play(): Promise<void> {
    await this.playButton('Play').click();
    await expect(this.playButton('Pause')).toBeVisible();
  }

  /** Plays in frames that the test gives, from `start` until `isReached`, and then stops time by `stop`. */
  async playUntil(
    isReached: () => Promise<boolean>,
    start = () => this.play(),
    stop = () => this.playButton('Pause').click(),
  ): Promise<void> {
    const frames = await FrameClock.hold(this.page);
    await start();
    await frames.runUntil(isReached);
    await stop();
    await frames.release();
    await this.idle();
  }

  playButton(name: 'Play' | 'Pause'): Locator {
    return this.page.getByRole('region', { name: 'Time' }).getByRole('button', { name, exact: true });
  }

  /** Nothing plays and the engine owes no answer. */
  async idle(): Promise<void> {
    await untilMatches(this.page, 'html[data-idle=true]');
  }

  /** Chooses how fast virtual time goes. */
  async setSpeed(preset = '1×'): Promise<void> {
    const button = this.page.getByRole('button', { name: /^Speed, / });
    await button.click();
    await this.page.getByRole('button', { name: preset, exact: true }).click();
    await expect(button).toHaveAccessibleName(`Speed, ${preset}`);
    await this.page.getByRole('heading', { name: 'Raft Playground' }).click();
    await expect(this.page.getByRole('button', { name: preset, exact: true })).toBeHidden();
  }

  /** Presses a key of the page, not of a field, and waits for its effect. */
  async key(name: string): Promise<void> {
    await this.page.keyboard.press(name);
    await this.idle();
  }

  /** Types into the palette, and takes the first that it finds of that name. */
  async find(wish: string, name: string | RegExp = /./): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k');
    const palette = this.page.getByRole('dialog', { name: 'Find anything' });
    await palette.getByRole('combobox').fill(wish);
    await palette.getByRole('option', { name }).first().click();
    await expect(palette).toBeHidden();
    await this.idle();
  }

  /** Opens a run that comes with the page by its name, paused at its beginning. */
  async openNamed(name: string): Promise<void> {
    await this.find(name, `Open “${name}”`);
  }

  /** Goes to an address within the page: what follows its `#`, which is not there yet. */
  async goTo(hash: string): Promise<void> {
    await this.page.evaluate(
      (to) =>
        new Promise<void>((taken) => {
          // After the page's own listener.
          addEventListener('hashchange', () => taken(), { once: true });
          location.hash = to;
        }),
      hash,
    );
    await this.idle();
  }

  /** A button that has just appeared, or changed its meaning, takes no click yet. */
  async ready(button: Locator): Promise<void> {
    await untilElementMatches(button, ':not([data-fresh])');
  }

  /** Clicks one of the calm page's three buttons. */
  async takeTurn(name: string | RegExp): Promise<void> {
    const button = this.page.getByRole('group', { name: 'Your turn' }).getByRole('button', { name });
    await this.ready(button);
    await button.click();
    await this.idle();
  }

  // The cluster

  fact(name: 'term' | 'leader' | 'commit index'): Locator {
    return this.facts.locator('div', { has: this.page.getByText(name, { exact: true }) }).getByRole('definition');
  }

  /** Plays until somebody leads and all have its first entry; gives its name. */
  async elect(): Promise<string> {
    const leader = await this.cluster.leader();
    await this.cluster.agreement();
    return leader;
  }

  leader(): Promise<string> {
    return this.cluster.leader();
  }

  async term(): Promise<number> {
    return (await this.cluster.now()).term;
  }

  async nodes(): Promise<string[]> {
    return Object.keys((await this.cluster.now()).nodes);
  }

  async others(...without: string[]): Promise<string[]> {
    return (await this.nodes()).filter((node) => !without.includes(node));
  }

  /** The head of the node's row in the logs: form, name and role. */
  row(node: string): Locator {
    return this.page.getByRole('region', { name: 'Logs', exact: true }).getByRole('button', { name: new RegExp(`^${node}, `) });
  }

  async expectRole(node: string, role: Role): Promise<void> {
    await expect(this.row(node)).toHaveAccessibleName(new RegExp(`^${node}, ${role}, term \\d+$`));
  }

  /** The log entry of `node` at `index`. */
  cell(node: string, index: number): Locator {
    return this.page.getByTestId(`cell-${node}-${index}`);
  }

  /** What the log of `node` reads, cell by cell, in the columns that are on screen. */
  log(node: string): Locator {
    return this.page.getByRole('row', { name: new RegExp(`^${node}, `) }).getByRole('gridcell');
  }

  /** The value of `key` in the dict of `node`. */
  dict(node: string, key: string): Locator {
    return this.page.getByTestId(`dict-${node}-${key}`);
  }

  async expectDicts(nodes: readonly string[], key: string, value: string): Promise<void> {
    for (const node of nodes) await expect(this.dict(node, key)).toHaveText(new RegExp(`${escaped(value)}$`));
  }

  // The stage

  /** What the sentence above the stage says. */
  get headline(): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('heading', { level: 2 });
  }

  /** The node's mark on the stage. */
  node(node: string): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('button', { name: new RegExp(`^${node}, `) });
  }

  /** The middle of the node's disc, in px of the window. */
  async placeOf(node: string): Promise<Point> {
    return middleOf(this.node(node).locator('circle').first());
  }

  /** Opens the menu of a node's mark, and chooses. */
  async chooseOn(node: string, action: string): Promise<void> {
    const { x, y } = await this.placeOf(node);
    await this.page.mouse.click(x, y, { button: 'right' });
    await this.page
      .getByRole('menu', { name: `Actions on ${node}` })
      .getByRole('menuitem', { name: action })
      .click();
    await this.idle();
  }

  link(a: string, b: string): Locator {
    return this.page.getByTestId(a < b ? `link-${a}-${b}` : `link-${b}-${a}`);
  }

  /** Messages on their way, by what a screen reader says: `AppendEntries S2 to S1, 1 entry, …`. */
  flying(name: string | RegExp): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('button', { name });
  }

  /** Takes the slice tool and draws a line that parts two neighbours on the ring from all the others. */
  async slice(pair: readonly [string, string]): Promise<void> {
    await this.takeSliceTool();
    const ring = await this.nodes();
    const at = ring.indexOf(pair[0]);
    const before = ring.at(at - 1) ?? '';
    const after = ring[(at + 2) % ring.length] ?? '';
    const [a, b] = [await this.#between(before, pair[0]), await this.#between(pair[1], after)];
    // A little beyond the outer links on either side.
    const beyond = 0.12;
    await this.page.mouse.move(a.x - (b.x - a.x) * beyond, a.y - (b.y - a.y) * beyond);
    await this.page.mouse.down();
    await this.page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2, { steps: 4 });
    await this.page.mouse.move(b.x + (b.x - a.x) * beyond, b.y + (b.y - a.y) * beyond, { steps: 4 });
    await this.page.mouse.up();
    await this.idle();
  }

  protected async takeSliceTool(): Promise<void> {
    await this.page.getByRole('button', { name: 'Slice' }).click();
  }

  async #between(a: string, b: string): Promise<Point> {
    const [from, to] = [await this.placeOf(a), await this.placeOf(b)];
    return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  }

  // What is done to it

  /** It names whom it crashes: `Crash S3`. */
  get crashLeader(): Locator {
    return this.page.getByRole('toolbar').getByRole('button', { name: /^Crash / });
  }

  async select(node: string): Promise<void> {
    await this.row(node).click();
    await expect(this.inspector.getByRole('heading', { name: new RegExp(`^${node}, `) })).toBeVisible();
  }

  /** A button of the inspector, on what is selected. */
  async act(name: string): Promise<void> {
    await this.inspector.getByRole('button', { name, exact: true }).click();
    await this.idle();
  }

  async crash(node: string): Promise<void> {
    await this.select(node);
    await this.act('Crash');
    await this.expectRole(node, 'crashed');
  }

  async restart(node: string): Promise<void> {
    await this.select(node);
    await this.act('Restart');
    await expect(this.row(node)).not.toHaveAccessibleName(/crashed/);
  }

  /** Fills the client bar and sends. The page's answer is waited for, not the cluster's. */
  async send(asked: Asked): Promise<void> {
    await this.submitRequest(asked);
    // Out of the form, whose next value could be typed now: keys are the page's again.
    await this.page.keyboard.press('Escape');
  }

  protected async submitRequest({ operation = 'set', key, value, expected, to }: Asked): Promise<void> {
    const form = this.page.getByRole('form', { name: 'Client request' });
    await form.getByRole('combobox', { name: 'Operation' }).selectOption({ label: operation });
    await form.getByRole('textbox', { name: 'key' }).fill(key);
    if (expected !== undefined) {
      const absent = form.getByRole('button', { name: 'Expect the key to be absent', pressed: expected !== null });
      if (await absent.isVisible()) await absent.click();
      if (expected !== null) await form.getByRole('textbox', { name: 'expected' }).fill(expected);
    }
    if (value !== undefined) await form.getByRole('textbox', { name: /^(new )?value$/ }).fill(value);
    await form.getByRole('combobox', { name: 'Send to' }).selectOption({ label: to === undefined ? 'to leader' : `to ${to}` });
    await form.getByRole('button', { name: 'Send', exact: true }).click();
  }

  /** The newest request, in the client bar. */
  get newestRequest(): Locator {
    return this.page.getByRole('button', { name: 'Show the recent requests' });
  }

  /** Chooses in the menu of the stage's *Partition* button. */
  async cut(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Partition' }).click();
    await this.page.getByRole('menuitem', { name }).click();
    await this.idle();
  }

  /** Opens the partition window. */
  async chooseGroups(): Promise<Locator> {
    await this.cut('Choose groups');
    return this.page.getByRole('dialog', { name: 'Partition' });
  }

  /** Divides the cluster with the partition window; nodes that are not named make up the second group. */
  async partition(group: readonly string[]): Promise<void> {
    const dialog = await this.chooseGroups();
    for (const node of await this.nodes()) {
      await dialog
        .getByRole('radiogroup', { name: `Group of ${node}` })
        .getByRole('radio', { name: group.includes(node) ? 'A' : 'B' })
        .click();
    }
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await expect(dialog).toBeHidden();
    await this.idle();
  }

  /** Chooses from what the stage's toolbar has no room for. */
  async more(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'More tools' }).click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  async healAll(): Promise<void> {
    await this.cut('Heal all');
  }

  // The run

  /** Starts a new run through its window; it waits before its first event. */
  async newRun({ size, seed, preset }: RunChoice): Promise<void> {
    await this.page.getByRole('button', { name: 'New run' }).click();
    const dialog = this.page.getByRole('dialog', { name: 'New run' });
    if (preset !== undefined || seed !== undefined) await dialog.getByRole('button', { name: 'More settings' }).click();
    if (preset !== undefined) await dialog.getByRole('radio', { name: preset, exact: true }).click();
    if (size !== undefined)
      await dialog
        .getByRole('radiogroup', { name: 'Nodes' })
        .getByRole('radio', { name: String(size) })
        .click();
    if (seed !== undefined) await dialog.getByRole('textbox', { name: 'Seed' }).fill(String(seed));
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(dialog).toBeHidden();
    await this.idle();
  }

  tab(name: 'Logs' | 'Events' | 'Console'): Locator {
    return this.page.getByRole('tab', { name });
  }

  /** Times and sentences of the newest events, from the feed; for a cursor that stands at an event, with no future known. */
  async newestEvents(count: number): Promise<string[]> {
    const now = (await this.page.getByTestId('clock').innerText()).replace(/[^\d.]/g, '');
    await this.tab('Events').click();
    // Folded heartbeats would hide events.
    await this.page.getByRole('button', { name: 'Heartbeats', exact: true, pressed: false }).click();
    const rows = this.page.getByTestId(/^event-\d+$/);
    await expect(rows.last()).toContainText(now);
    const texts = await rows.allInnerTexts();
    await this.tab('Logs').click();
    return texts.slice(-count);
  }

  /** Shows the library; gives its list of runs. */
  async openLibrary(): Promise<Locator> {
    await this.page.getByRole('button', { name: 'Library', exact: true }).click();
    await expect(this.page.getByRole('heading', { name: 'Library', level: 2 })).toBeVisible();
    return this.page.getByRole('main');
  }

  /** Opens a run of the library by how its name begins, paused at its beginning. */
  async openOffered(name: RegExp): Promise<void> {
    const library = await this.openLibrary();
    await library.getByRole('button', { name }).first().click();
    await expect(this.page.getByRole('heading', { name: 'Library', level: 2 })).toBeHidden();
    await this.idle();
  }

  /** Leaves the library, which stays where a file was refused or called off. */
  async backToRun(): Promise<void> {
    await this.page.getByRole('button', { name: 'Back to the run' }).click();
    await this.idle();
  }

  /** Opens a scenario document through the page's file chooser. */
  async openFile(name: string, text: string): Promise<void> {
    await this.openLibrary();
    const chooser = this.page.waitForEvent('filechooser');
    await this.page.getByRole('button', { name: 'From a file…' }).click();
    await (await chooser).setFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) });
  }
}

/** The middle of what is on the screen of an element. */
export async function middleOf(element: Locator): Promise<Point> {
  const box = await element.boundingBox();
  if (box === null) throw new Error('It is not on the screen.');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
