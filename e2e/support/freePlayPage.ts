/**
 * Page object for free play as new visitors get it. Its panels start closed, so each action
 * first opens the panel that it needs through a visible control.
 */
import { expect, type Locator, type Page } from 'playwright/test';
import type { NewCluster } from '../../src/cli/playwright/playwright.ts';
import { type ClientRequestForm, Playground, type RoleLabel } from './playground.ts';

export class FreePlayPage extends Playground {
  /** Opens the first screen, with the usual first run or with `run`. */
  static override async open(page: Page, run?: NewCluster): Promise<FreePlayPage> {
    const playground = new FreePlayPage(page);
    await page.goto('./');
    await playground.idle();
    if (run !== undefined) await playground.cluster.open(run);
    return playground;
  }

  /** The narration column beside the stage, labelled "Now". */
  get narration(): Locator {
    return this.page.getByRole('region', { name: 'Now', exact: true });
  }

  /** The heading of the narration column: the headline, or the inspector's heading while something is selected. */
  override get headline(): Locator {
    return this.narration.getByRole('heading', { level: 2 });
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  override async expectRole(node: string, role: RoleLabel): Promise<void> {
    await expect(this.node(node)).toHaveAccessibleName(new RegExp(`^${node}, ${role}\\b`));
  }

  override async select(node: string): Promise<void> {
    // While the request form is open, clicking a node would choose the request's target instead of selecting the node.
    if (await this.#form.isVisible()) await this.button('Close the request').click();
    await this.node(node).locator('circle').first().click({ force: true });
    await expect(this.inspector.getByRole('heading', { name: new RegExp(`^${node}, `) })).toBeVisible();
  }

  /** Sends a client request and leaves the form open, with the request shown below it. The first write also opens the logs. */
  override async send(request: ClientRequestForm): Promise<void> {
    await this.openRequestForm();
    await this.submitRequest(request);
    await this.idle();
  }

  async openRequestForm(): Promise<void> {
    if (await this.#form.isVisible()) return;
    if (await this.inspector.isVisible()) await this.button(/^Back: /).click();
    await this.button('Write something else').click();
  }

  get #form(): Locator {
    return this.page.getByRole('form', { name: 'Client request' });
  }

  /** Shows another view in the place of the logs, which have to be open. */
  async showView(name: 'Logs' | 'Events' | 'Terminals and files' | 'Clients' | 'Figure 2' | 'Fuzz test'): Promise<void> {
    await this.button('More views').click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Opens the palette by its button, and takes the action whose name begins with `name`. */
  async choose(name: string): Promise<void> {
    await this.button(/^Find/).click();
    const palette = this.page.getByRole('dialog', { name: 'Find anything' });
    await palette.getByRole('combobox').fill(name);
    await palette
      .getByRole('option', { name: new RegExp(`^${name}`) })
      .first()
      .click();
    await expect(palette).toBeHidden();
    await this.idle();
  }

  protected override takeSliceTool(): Promise<void> {
    return this.choose('Cut links');
  }

  /** Turns *Show everything* on and returns a page object for that. */
  async showEverything(): Promise<Playground> {
    const toggle = this.page.getByRole('switch', { name: 'Show everything' });
    await this.waitUntilClickable(toggle);
    await toggle.click();
    const whole = new Playground(this.page);
    await expect(whole.facts).toBeVisible();
    await whole.idle();
    return whole;
  }
}
