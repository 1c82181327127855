/** Simulates a first-time visitor, who navigates by visible controls only, and records the page's uncaught errors. */
import { type InputMethod, mouseInput } from './lessons.ts';
import { type FramePace, limitBackgroundFuzzer, paceFrames } from './pace.ts';
import { Playground } from './playground.ts';
import { expect, type Locator, type Page } from './test.ts';

/** A playthrough has a long time limit, so a control that never appears needs a limit of its own. */
const CONTROL_TIMEOUT_MS = 60_000;

/** The entry of Explore's overview that expands each section. */
const sectionEntries = { Learn: /^Lessons/, 'Write Raft': /^Write it step by step/, Library: /^Stories/ };

export class Visitor {
  readonly page: Page;
  readonly input: InputMethod;
  readonly playground: Playground;
  readonly #errors: string[] = [];

  private constructor(page: Page, input: InputMethod) {
    this.page = page;
    this.input = input;
    this.playground = new Playground(page);
    page.on('pageerror', ({ message }) => this.#errors.push(message));
  }

  /** Opens the first screen. */
  static async arrive(page: Page, input: InputMethod = mouseInput, pace: FramePace = 'fast'): Promise<Visitor> {
    const visitor = new Visitor(page, input);
    await paceFrames(page, pace);
    await limitBackgroundFuzzer(page);
    page.setDefaultTimeout(CONTROL_TIMEOUT_MS);
    await page.goto('./');
    await visitor.playground.idle();
    return visitor;
  }

  button(name: string | RegExp, within: Page | Locator = this.page): Locator {
    return within.getByRole('button', { name, exact: true });
  }

  async press(name: string | RegExp, within?: Locator): Promise<void> {
    await this.input.press(this.button(name, within));
  }

  /** Opens Explore or one of its sections: by its button in the top bar, or else from the overview. */
  async open(place: 'Explore' | keyof typeof sectionEntries): Promise<void> {
    const bar = this.page.getByRole('banner');
    if (place === 'Explore' || (await this.button(place, bar).isVisible())) await this.press(place, bar);
    else {
      await this.press('Explore', bar);
      await this.press(sectionEntries[place]);
    }
    const name = place === 'Explore' ? 'What do you want to do?' : place;
    await expect(this.page.getByRole('heading', { name, exact: true, level: 2 })).toBeVisible();
  }

  /** Fails if the page has thrown an uncaught error since the visitor arrived. */
  expectNoErrors(): void {
    expect(this.#errors).toEqual([]);
  }
}
