/** Uses the recorder as a new visitor does, by visible controls. */
import { Playground } from './playground.ts';
import { expect, type Page } from './test.ts';

export class RecorderPage {
  readonly page: Page;
  readonly playground: Playground;

  constructor(page: Page) {
    this.page = page;
    this.playground = new Playground(page);
  }

  get steps() {
    return this.page.getByTestId('step');
  }

  button(name: string | RegExp) {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** Presses a button and then, if given, an item of its menu. */
  async press(name: string | RegExp, item?: string | RegExp): Promise<void> {
    await this.button(name).click();
    if (item !== undefined) await this.page.getByRole('menuitem', { name: item }).click();
    await this.playground.idle();
  }

  /** Presses *Record*. Free play has buttons of the same names, so this waits until the recorder has replaced them. */
  async start(): Promise<void> {
    await this.button('Record').click();
    await expect(this.button('Add assertion')).toBeVisible();
    await this.playground.idle();
  }

  /** From the first screen: partition the leader, write to it, heal, and assert that the write is gone. */
  async recordLostWrite(address?: string): Promise<void> {
    const { page, playground } = this;
    await Playground.openDefault(page, address);
    await playground.playUntil(() => this.button('Write x = apple').isVisible());
    await this.start();
    await playground.takeSuggestedAction('Partition the leader');
    await playground.playUntil(() => this.button(/to old leader$/).isVisible());
    await playground.takeSuggestedAction(/to old leader$/);
    await playground.takeSuggestedAction('Heal the network');
    await this.press('Add assertion');
    await this.press(/^x = apple is absent/);
    await expect(page.getByRole('heading', { name: 'The assertion fails.' })).toBeVisible();
    await this.press('Wait until it passes');
    await expect(page.getByTestId('verdict')).toContainText('The assertion passes in this run.');
  }

  /** Opens Explore's entry, and adds an election and a committed write. */
  async recordWrite(phone = false): Promise<void> {
    await Playground.openDefault(this.page);
    await this.press('Explore');
    await this.press('Record a scenario test');
    if (phone) await this.press('Steps');
    for (const step of ['a leader exists', 'Write x', 'Run for 500 ms']) await this.press('Add a step', step);
  }
}
