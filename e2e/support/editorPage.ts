/** Page object for the "Write Raft" code editor, operated by keyboard. */
import { WHOLE_RAFT } from '../../src/userCode/sources/wholeRaft.ts';
import { limitBackgroundFuzzer, paceFrames } from './pace.ts';
import { Playground } from './playground.ts';
import { expect, type Locator, type Page } from './test.ts';

/** Returns the number of the first line in the built-in Raft source that contains `code`. */
export function builtInRaftLineOf(code: string): number {
  const line = WHOLE_RAFT.split('\n').findIndex((each) => each.includes(code)) + 1;
  if (line === 0) throw new Error(`The page's Raft has no ${code}.`);
  return line;
}

/** A body for `onRequestVote`, as a student might write it. */
export const STUDENT_VOTE_HANDLER = [
  'const mine = node.log.at(-1).term;',
  'const isNew = lastLogTerm === mine ? lastLogIndex >= node.log.length - 1 : lastLogTerm > mine;',
  'const yes = term === node.currentTerm && (node.votedFor ?? from) === from && isNew;',
  'if (yes) node.votedFor = from;',
  'if (yes) node.resetElectionTimer();',
  "node.send(from, { type: 'RequestVoteReply', term: node.currentTerm, voteGranted: yes });",
].join('\n');

export class EditorPageObject {
  readonly page: Page;
  readonly playground: Playground;
  readonly text: Locator;
  readonly strip: Locator;
  readonly diagnostic: Locator;
  readonly whoRuns: Locator;
  readonly decided: Locator;

  private constructor(page: Page) {
    this.page = page;
    this.playground = new Playground(page);
    this.text = page.getByRole('textbox', { name: /^Code of / });
    this.strip = page.getByRole('group', { name: 'The step on show' });
    this.diagnostic = page.getByTestId('slip');
    this.whoRuns = page.getByTestId('who-runs');
    this.decided = this.text.locator('.cm-line.cm-tone-decided');
  }

  /**
   * Installs the init scripts; call it before the page is opened. `fuzzEvents` is the budget of each round of the background
   * fuzzer, for tests that need one.
   */
  static async prepare(page: Page, fuzzEvents?: number): Promise<EditorPageObject> {
    await limitBackgroundFuzzer(page, fuzzEvents);
    await paceFrames(page, 'sparse');
    return new EditorPageObject(page);
  }

  /** Opens the editor by its URL and pauses the run wherever it has got to. */
  static async open(page: Page, fuzzEvents?: number): Promise<EditorPageObject> {
    const editor = await EditorPageObject.prepare(page, fuzzEvents);
    await page.goto('./#write');
    await editor.#pause();
    return editor;
  }

  async #pause(): Promise<void> {
    await expect(this.strip).toBeVisible();
    await this.playground.pause();
  }

  /**
   * Pauses and moves to the end of the first election. The run plays automatically, so its position otherwise depends on the
   * machine's speed.
   */
  async settle(): Promise<void> {
    await this.#pause();
    await this.toFirstLeader();
  }

  async toFirstLeader(): Promise<void> {
    await this.playground.key('Home');
    await this.playground.cluster.leader();
  }

  /** Finds `old` with the editor's search, types `typed` over it, and waits until the page is idle. */
  async change(old: string, typed: string): Promise<void> {
    await this.retype(old, typed);
    await this.playground.idle();
  }

  /** Like `change`, but doesn't wait until the page is idle, for when the run may keep playing. */
  async retype(old: string, typed: string): Promise<void> {
    const { keyboard } = this.page;
    await this.text.focus();
    await keyboard.press('ControlOrMeta+Home');
    await keyboard.press('ControlOrMeta+f');
    await this.page.getByRole('textbox', { name: 'Find', exact: true }).fill(old);
    // The search field only reads its value on keyup.
    await keyboard.press('End');
    await keyboard.press('Enter');
    await keyboard.press('Escape');
    await expect(this.text).toBeFocused();
    await keyboard.insertText(typed);
    await expect(this.text).toContainText(typed.trim().split('\n')[0] ?? '');
  }

  /**
   * Runs `look` while the editor's debounce timers are held back, so that newly typed code isn't checked yet, however fast or
   * slow the machine is. Jobs that have already started continue.
   */
  async beforeAnyCheck(look: () => Promise<void>): Promise<void> {
    const release = await this.page.evaluateHandle(() => {
      const start = window.setTimeout;
      const held: (() => void)[] = [];
      const isRest = (ms = 0): boolean => ms >= 100 && ms < 1000;
      const holding = (run: () => void, ms?: number): number =>
        start(isRest(ms) ? () => (window.setTimeout === start ? run() : held.push(run)) : run, ms);
      Object.assign(window, { setTimeout: holding });
      return () => {
        Object.assign(window, { setTimeout: start });
        for (const run of held) run();
      };
    });
    await look();
    await release.evaluate((run) => run());
  }

  /** Types `code` at the cursor, line by line. */
  async write(code: string): Promise<void> {
    await expect(this.text).toBeFocused();
    for (const [i, line] of code.split('\n').entries()) {
      if (i > 0) await this.page.keyboard.press('Enter');
      await this.page.keyboard.insertText(line);
    }
  }

  /** Chooses an item from the editor's file menu. */
  async choose(entry: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name: /\.js$/ }).click();
    await this.page.getByRole('menuitem', { name: entry }).click();
  }

  /** Downloads and returns the complete source. The editor's DOM only contains the visible lines. */
  async downloadSource(): Promise<string> {
    const coming = this.page.waitForEvent('download');
    await this.choose('Download');
    const chunks = await (await (await coming).createReadStream()).toArray();
    return Buffer.concat(chunks as Buffer[]).toString();
  }
}
