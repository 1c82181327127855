/** "Write Raft" as somebody at the keyboard uses it. */
import { WHOLE_RAFT } from '../../src/userCode/texts/wholeRaft.ts';
import { limitBackgroundHunt, paceFrames } from './pace.ts';
import { Playground } from './playground.ts';
import { expect, type Locator, type Page } from './test.ts';

/** The number of the first line of the page's Raft that has this. */
export function lineWith(code: string): number {
  const line = WHOLE_RAFT.split('\n').findIndex((each) => each.includes(code)) + 1;
  if (line === 0) throw new Error(`The page's Raft has no ${code}.`);
  return line;
}

/** The body of onRequestVote, as a learner might write it. */
export const VOTE = [
  'const mine = node.log.at(-1).term;',
  'const isNew = lastLogTerm === mine ? lastLogIndex >= node.log.length - 1 : lastLogTerm > mine;',
  'const yes = term === node.currentTerm && (node.votedFor ?? from) === from && isNew;',
  'if (yes) node.votedFor = from;',
  'if (yes) node.resetElectionTimer();',
  "node.send(from, { type: 'RequestVoteReply', term: node.currentTerm, voteGranted: yes });",
].join('\n');

export class WriteDesk {
  readonly playground: Playground;
  readonly text: Locator;
  readonly strip: Locator;
  readonly slip: Locator;
  readonly whoRuns: Locator;
  readonly decided: Locator;

  private constructor(readonly page: Page) {
    this.playground = new Playground(page);
    this.text = page.getByRole('textbox', { name: /^Code of / });
    this.strip = page.getByRole('group', { name: 'The step on show' });
    this.slip = page.getByTestId('slip');
    this.whoRuns = page.getByTestId('who-runs');
    this.decided = this.text.locator('.cm-line.cm-tone-decided');
  }

  /** Call it before the page is opened. `huntEvents`: the budget of each round of the background hunt, if the test is about that. */
  static async prepare(page: Page, huntEvents?: number): Promise<WriteDesk> {
    await limitBackgroundHunt(page, huntEvents);
    await paceFrames(page, 'sparse');
    return new WriteDesk(page);
  }

  /** At its address, paused wherever the run has come to. */
  static async open(page: Page, huntEvents?: number): Promise<WriteDesk> {
    const desk = await WriteDesk.prepare(page, huntEvents);
    await page.goto('./#write');
    await desk.#pause();
    return desk;
  }

  async #pause(): Promise<void> {
    await expect(this.strip).toBeVisible();
    await this.page.getByRole('button', { name: 'Pause', exact: true }).click();
    await this.playground.idle();
  }

  /** Goes to the end of the first election. The run plays from the start, and how far it has come depends on the machine. */
  async settle(): Promise<void> {
    await this.#pause();
    await this.toFirstLeader();
  }

  async toFirstLeader(): Promise<void> {
    await this.playground.key('Home');
    await this.playground.cluster.leader();
  }

  /** Finds `old` with the editor's search, and types over it. */
  async change(old: string, typed: string): Promise<void> {
    await this.retype(old, typed);
    await this.playground.idle();
  }

  /** The same, where the run may play on afterwards. */
  async retype(old: string, typed: string): Promise<void> {
    const { keyboard } = this.page;
    await this.text.focus();
    await keyboard.press('ControlOrMeta+Home');
    await keyboard.press('ControlOrMeta+f');
    await this.page.getByRole('textbox', { name: 'Find', exact: true }).fill(old);
    // The field reads its text when a key comes up.
    await keyboard.press('End');
    await keyboard.press('Enter');
    await keyboard.press('Escape');
    await expect(this.text).toBeFocused();
    await keyboard.insertText(typed);
    await expect(this.text).toContainText(typed.trim().split('\n')[0] ?? '');
  }

  /**
   * The page rests a moment after a key before it checks the text. While `look` runs, that moment doesn't end, so whatever is
   * typed has no verdict of its own, however slow or fast the machine is. Jobs that are under way go on.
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

  /** At the cursor, line by line. */
  async write(code: string): Promise<void> {
    await expect(this.text).toBeFocused();
    for (const [i, line] of code.split('\n').entries()) {
      if (i > 0) await this.page.keyboard.press('Enter');
      await this.page.keyboard.insertText(line);
    }
  }

  /** An entry of the menu at the text's name. */
  async choose(entry: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name: /-raft\.js$/ }).click();
    await this.page.getByRole('menuitem', { name: entry }).click();
  }

  /** The whole text, of which the editor draws only what is in sight. */
  async downloaded(): Promise<string> {
    const coming = this.page.waitForEvent('download');
    await this.choose('Download');
    const chunks = await (await (await coming).createReadStream()).toArray();
    return Buffer.concat(chunks as Buffer[]).toString();
  }
}
