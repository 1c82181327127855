/**
 * Page object for free play on the calm page, the reduced layout that new visitors get. Its panels start closed, so each action
 * first opens the panel that it needs through a visible control.
 */
import { expect, type Locator, type Page } from 'playwright/test';
import type { NewCluster } from '../../src/cli/playwright/playwright.ts';
import { type ClientRequestForm, Playground, type RoleLabel } from './playground.ts';

export class CalmPage extends Playground {
  /** Opens the first screen, with the usual first run or with `run`. */
  static override async open(page: Page, run?: NewCluster): Promise<CalmPage> {
    const calm = new CalmPage(page);
    await page.goto('./');
    await calm.idle();
    if (run !== undefined) await calm.cluster.open(run);
    return calm;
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
    await this.button('Send another request').click();
  }

  get #form(): Locator {
    return this.page.getByRole('form', { name: 'Client request' });
  }

  /** Shows another view in the place of the logs, which have to be open. */
  async showView(name: 'Logs' | 'Events' | 'Console' | 'Clients' | 'Figure 2'): Promise<void> {
    await this.button('More views').click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Opens the palette by its button, and takes the action whose name begins with `name`. */
  async choose(name: string): Promise<void> {
    await this.button(/^Find anything/).click();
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
    return this.choose('Slice');
  }

  /** Turns *Show everything* on and returns a page object for the layout with all panels. */
  async showEverything(): Promise<Playground> {
    await this.page.getByRole('switch', { name: 'Show everything' }).click();
    const whole = new Playground(this.page);
    await expect(whole.facts).toBeVisible();
    await whole.idle();
    return whole;
  }
}
