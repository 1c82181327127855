/**
 * The main page object of the browser tests: it finds and operates controls by ARIA role and name, as a user would. Setup that a
 * test isn't about (opening a run, finding the leader, advancing time) goes through `cluster`, the package's public fixture.
 */
import { expect, type Locator, type Page } from 'playwright/test';
import type { NewCluster } from '../../src/cli/playwright/playwright.ts';
import { RaftCluster } from '../../src/cli/playwright/raftCluster.ts';
import { FrameClock } from './frameClock.ts';
import { waitUntilElementMatches, waitForSelector } from './waiting.ts';

/** The values to enter in the New run dialog. */
export interface NewRunForm {
  readonly size?: number;
  readonly seed?: number;
  readonly preset?: 'Playground' | 'Paper' | 'raftos';
}

/** The values to enter in the client request form. */
export interface ClientRequestForm {
  readonly operation?: 'set' | 'delete' | 'compare-and-set' | 'append';
  readonly key: string;
  readonly value?: string;
  /** The expected value of a compare-and-set. Null means that the key must be absent. */
  readonly expected?: string | null;
  /** The node to send to, such as `S2`. Defaults to the leader. */
  readonly to?: string;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Matches the name of the button that shows the playback speed. */
export const SPEED_BUTTON = /^(top|[\d./×]+) speed/;

export type RoleLabel = 'leader' | 'old leader' | 'follower' | 'candidate' | 'learner' | 'down' | 'frozen';

export class Playground {
  readonly page: Page;
  /** The area for notices, above the timeline. */
  readonly messages: Locator;
  readonly inspector: Locator;
  readonly facts: Locator;
  readonly cluster: RaftCluster;

  constructor(page: Page) {
    this.page = page;
    this.messages = page.getByRole('status', { name: 'Messages' });
    this.inspector = page.getByTestId('inspector');
    this.facts = page.getByLabel('Facts');
    this.cluster = new RaftCluster(page, './');
  }

  /** Opens the page with *Show everything* on, paused before its first event. The default run has a fixed seed, so it is the same every time. */
  static async open(page: Page, run?: NewCluster): Promise<Playground> {
    const playground = new Playground(page);
    await playground.load();
    if (run !== undefined) await playground.cluster.open(run);
    return playground;
  }

  /** Opens the page at `address` as a new visitor gets it. */
  static async openDefault(page: Page, address = './'): Promise<Playground> {
    const playground = new Playground(page);
    await page.goto(address);
    await playground.idle();
    return playground;
  }

  /** Loads the page with *Show everything* on, and waits until the cluster is ready. */
  async load(): Promise<void> {
    await this.page.goto('./');
    await expect(this.page.getByRole('heading', { name: 'Raft Playground' })).toBeVisible();
    await this.idle();
    // Switch it on here if the preference couldn't be stored in advance: without storage, and in WebKit, which runs init
    // scripts after the page's own.
    if (await this.page.getByRole('switch', { name: 'Show everything', checked: false }).isVisible())
      await this.page.keyboard.press('Shift+E');
    await expect(this.page.getByTestId('clock')).toBeVisible();
    // Set the step unit to single events, which the tests assume.
    await this.page.keyboard.press(',');
    await this.idle();
  }

  // Time

  /** Pauses playback and waits until pending updates are on screen. */
  async pause(): Promise<void> {
    await this.playButton('Pause').click();
    await this.idle();
  }

  async play(): Promise<void> {
    await this.playButton('Play').click();
    await expect(this.playButton('Pause')).toBeVisible();
  }

  /**
   * Calls `start`, delivers animation frames until `isReached` returns true, and then calls `stop`. By default these press Play
   * and Pause.
   */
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

  /** Locates the play button, once it accepts clicks. `Play` also matches *Start*, its label before the run has begun. */
  playButton(name: 'Play' | 'Pause'): Locator {
    const button = this.page
      .getByRole('region', { name: 'Time' })
      .getByRole('button', { name: name === 'Play' ? /^(Play|Start)$/ : /^Pause$/ });
    return button.and(this.page.locator(':not([data-fresh])'));
  }

  /** Waits until nothing is playing and no engine request is pending. */
  async idle(): Promise<void> {
    await waitForSelector(this.page, 'html[data-idle=true]');
  }

  /** Chooses a playback speed from the speed menu. */
  async setSpeed(preset = '1×'): Promise<void> {
    await this.page.getByRole('button', { name: SPEED_BUTTON }).click();
    await this.page.getByRole('button', { name: preset, exact: true }).click();
    await expect(this.page.getByRole('button', { name: preset, exact: true, pressed: true })).toBeVisible();
    await this.page.getByRole('heading', { name: 'Raft Playground' }).click();
    await expect(this.page.getByRole('button', { name: preset, exact: true })).toBeHidden();
  }

  /** Chooses how far a step goes, from the menu in the open time bar. */
  async stepBy(unit: string): Promise<void> {
    await this.page.getByRole('button', { name: /^(auto step|step by )/ }).click();
    await this.page.getByRole('menuitem', { name: new RegExp(`^${unit}`) }).click();
  }

  /** Jumps to a chapter or a violation of the open story, by the top bar's menu. */
  async goToChapter(name: RegExp): Promise<void> {
    await this.page.getByRole('banner').getByTitle('Chapters').click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Chooses an item from the top bar's *More* menu. */
  async chooseFromMore(name: string | RegExp): Promise<void> {
    await this.page.getByRole('banner').getByRole('button', { name: 'More', exact: true }).click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Presses a keyboard shortcut and waits until the page is idle. The focus must not be in a text field. */
  async key(name: string): Promise<void> {
    await this.page.keyboard.press(name);
    await this.idle();
  }

  /** Types a query into the command palette and chooses the first result that matches `name`. */
  async find(query: string, name: string | RegExp = /./): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k');
    const palette = this.page.getByRole('dialog', { name: 'Find anything' });
    await palette.getByRole('combobox').fill(query);
    await palette.getByRole('option', { name }).first().click();
    await expect(palette).toBeHidden();
    await this.idle();
  }

  /** Opens a built-in run by name, paused at its beginning. */
  async openNamed(name: string): Promise<void> {
    await this.find(name, `Open “${name}”`);
  }

  /** Navigates within the page by setting `location.hash`, which must differ from the current hash. */
  async goTo(hash: string): Promise<void> {
    await this.page.evaluate(
      (to) =>
        new Promise<void>((taken) => {
          // This listener was added after the page's own, so it runs after it.
          addEventListener('hashchange', () => taken(), { once: true });
          location.hash = to;
        }),
      hash,
    );
    await this.idle();
  }

  /** Waits until a button accepts clicks. It ignores them briefly after it appears or changes its meaning. */
  async waitUntilClickable(button: Locator): Promise<void> {
    await waitUntilElementMatches(button, ':not([data-fresh])');
  }

  /** Clicks one of the three suggested actions of free play. */
  async takeSuggestedAction(name: string | RegExp): Promise<void> {
    const button = this.page.getByRole('group', { name: 'Your turn' }).getByRole('button', { name });
    await this.waitUntilClickable(button);
    await button.click();
    await this.idle();
  }

  // The cluster

  fact(name: 'term' | 'leader' | 'commit index'): Locator {
    return this.facts.locator('div', { has: this.page.getByText(name, { exact: true }) }).getByRole('definition');
  }

  /** Runs until a leader is elected and every node has its first entry, and waits until that is drawn. Returns the leader's name. */
  async elect(): Promise<string> {
    const leader = await this.cluster.leader();
    await this.cluster.agreement();
    await this.idle();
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

  /** Locates the header of the node's row in the logs, which shows its symbol, name and role. */
  row(node: string): Locator {
    return this.page.getByRole('region', { name: 'Logs', exact: true }).getByRole('button', { name: new RegExp(`^${node}, `) });
  }

  async expectRole(node: string, role: RoleLabel): Promise<void> {
    await expect(this.row(node)).toHaveAccessibleName(new RegExp(`^${node}, ${role}, term \\d+$`));
  }

  /** Locates the log entry of `node` at `index`. */
  cell(node: string, index: number): Locator {
    return this.page.getByTestId(`cell-${node}-${index}`);
  }

  /** Locates the cells of the node's log that are on screen. */
  log(node: string): Locator {
    return this.page.getByRole('row', { name: new RegExp(`^${node}, `) }).getByRole('gridcell');
  }

  /** Locates the value of `key` in the node's key-value data. */
  dict(node: string, key: string): Locator {
    return this.page.getByTestId(`dict-${node}-${key}`);
  }

  async expectDicts(nodes: readonly string[], key: string, value: string): Promise<void> {
    for (const node of nodes) await expect(this.dict(node, key)).toHaveText(new RegExp(`${RegExp.escape(value)}$`));
  }

  // The stage

  /** The headline above the stage. */
  get headline(): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('heading', { level: 2 });
  }

  /** Locates the node on the stage. */
  node(node: string): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('button', { name: new RegExp(`^${node}, `) });
  }

  /** Returns the centre of the node's circle, in viewport pixels. */
  async positionOf(node: string): Promise<Point> {
    return centerOf(this.node(node).locator('circle').first());
  }

  /** Opens the node's context menu on the stage and chooses `action`. */
  async chooseFromNodeMenu(node: string, action: string): Promise<void> {
    const { x, y } = await this.positionOf(node);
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

  /** Locates in-flight messages by accessible name, such as `AppendEntries S2 to S1, 1 entry, …`. */
  messageInFlight(name: string | RegExp): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('button', { name });
  }

  /** Uses the link-cutting tool to draw a line that separates two neighbours on the ring from all other nodes. */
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
    await this.page.getByRole('button', { name: 'Cut links' }).click();
  }

  async #between(a: string, b: string): Promise<Point> {
    const [from, to] = [await this.positionOf(a), await this.positionOf(b)];
    return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  }

  // Actions on the cluster

  /** The toolbar button that crashes the leader. Its label names the node, as in `Crash S3`. */
  get crashLeader(): Locator {
    return this.page.getByRole('toolbar').getByRole('button', { name: /^Crash / });
  }

  async select(node: string): Promise<void> {
    await this.row(node).click();
    await expect(this.inspector.getByRole('heading', { name: new RegExp(`^${node}, `) })).toBeVisible();
  }

  /** Clicks a button in the inspector, which acts on the current selection. */
  async clickInInspector(name: string): Promise<void> {
    await this.inspector.getByRole('button', { name, exact: true }).click();
    await this.idle();
  }

  async crash(node: string): Promise<void> {
    await this.select(node);
    await this.clickInInspector('Crash');
    await this.expectRole(node, 'down');
  }

  async restart(node: string): Promise<void> {
    await this.select(node);
    await this.clickInInspector('Restart');
    await expect(this.row(node)).not.toHaveAccessibleName(/, down\b/);
  }

  /** Fills in the client bar and sends the request. Doesn't wait for the cluster's reply. */
  async send(request: ClientRequestForm): Promise<void> {
    await this.submitRequest(request);
    // Leave the form, so that keys act as shortcuts again instead of typing the next value.
    await this.page.keyboard.press('Escape');
  }

  protected async submitRequest({ operation = 'set', key, value, expected, to }: ClientRequestForm): Promise<void> {
    const form = this.page.getByRole('form', { name: 'Client request' });
    await form.getByRole('combobox', { name: 'Operation' }).selectOption({ label: operation });
    await form.getByRole('textbox', { name: 'key' }).fill(key);
    if (expected !== undefined) {
      const absent = form.getByRole('button', { name: 'Expect the key to be absent', pressed: expected !== null });
      if (await absent.isVisible()) await absent.click();
      if (expected !== null) await form.getByRole('textbox', { name: 'expected' }).fill(expected);
    }
    if (value !== undefined) await form.getByRole('textbox', { name: /^(new )?value$/ }).fill(value);
    await form.getByRole('combobox', { name: 'Target node' }).selectOption({ label: to === undefined ? 'to leader' : `to ${to}` });
    await form.getByRole('button', { name: 'Write', exact: true }).click();
  }

  /** The client bar's button that shows the newest request. */
  get newestRequest(): Locator {
    return this.page.getByTitle('Show the recent requests');
  }

  /** Chooses an item from the menu of the stage's *Partition* button. */
  async chooseFromPartitionMenu(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Partition', exact: true }).click();
    await this.page.getByRole('menuitem', { name }).click();
    await this.idle();
  }

  /** Opens the Partition dialog and returns it. */
  async chooseGroups(): Promise<Locator> {
    await this.chooseFromPartitionMenu('Choose groups');
    return this.page.getByRole('dialog', { name: 'Partition' });
  }

  /** Partitions the cluster through the Partition dialog. Nodes that aren't in `group` form the second group. */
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

  /** Chooses an item from the overflow menu of the stage's toolbar. */
  async chooseFromMoreTools(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'More tools' }).click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  async healAll(): Promise<void> {
    await this.chooseFromPartitionMenu('Heal the network');
  }

  // The run

  /** Starts a run through the New run dialog. The run is paused before its first event. */
  async newRun({ size, seed, preset }: NewRunForm): Promise<void> {
    const button = this.page.getByRole('button', { name: /^New run/ });
    // The first screen has the button only in Explore.
    if (!(await button.isVisible())) await this.page.getByRole('button', { name: 'Explore' }).click();
    await button.click();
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

  tab(name: 'Logs' | 'Events' | 'Terminals and files'): Locator {
    return this.page.getByRole('tab', { name });
  }

  /**
   * Returns the times and descriptions of the last `count` events in the feed. The cursor must be at an event, with no later
   * events recorded.
   */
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

  /** Opens the library and returns its list of runs. */
  async openLibrary(): Promise<Locator> {
    await this.page.getByRole('button', { name: 'Explore', exact: true }).click();
    await this.page.getByRole('button', { name: /^Stories/ }).click();
    await expect(this.page.getByRole('heading', { name: 'Library', level: 2 })).toBeVisible();
    return this.page.getByRole('region', { name: 'Runs', exact: true });
  }

  /** Opens the first run in the library that matches `name`, paused at its beginning. */
  async openFromLibrary(name: RegExp): Promise<void> {
    const library = await this.openLibrary();
    await library.getByRole('button', { name }).first().click();
    await expect(this.page.getByRole('heading', { name: 'Library', level: 2 })).toBeHidden();
    await this.idle();
  }

  /** Leaves the library, which stays open after a file was rejected or its loading was cancelled. */
  async backToRun(): Promise<void> {
    await this.page.getByRole('button', { name: 'Back to your run' }).click();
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

/** Returns the centre of an element's bounding box, in viewport pixels. */
export async function centerOf(element: Locator): Promise<Point> {
  const box = await element.boundingBox();
  if (box === null) throw new Error('It is not on the screen.');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}
