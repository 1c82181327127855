/** Visits the states of each mode that have the most controls, for the tests of the budgets on the desktop and on a phone. */
import { readFileSync } from 'node:fs';
import { createExperimentInput, experimentHash } from '../../src/session/experiments/experimentInput.ts';
import { ExperimentsPageObject } from './experimentsPage.ts';
import { tinyExperiment } from './modes.ts';
import { Playground } from './playground.ts';
import { RecorderPage } from './recorder.ts';
import { expect, type Page } from './test.ts';

interface Tour {
  readonly page: Page;
  readonly phone: boolean;
  /** Counts the controls. It is called in each state, once that has settled. */
  readonly check: () => Promise<unknown>;
}

async function recorder({ page, phone, check }: Tour): Promise<void> {
  const recording = new RecorderPage(page);
  await recording.recordWrite(phone);
  await check();
  await recording.press('Close the side panel');
  await check();
}

async function importedLogs({ page, phone, check }: Tour): Promise<void> {
  const playground = await Playground.openDefault(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const files = ['n1.log', 'n2.log', 'n3.log'].map((name) => ({
    name,
    text: readFileSync(new URL(`../../src/importers/samples/etcd-text/${name}`, import.meta.url), 'utf8'),
  }));
  await new ExperimentsPageObject(page).dropFiles(files);
  await expect(page.getByRole('heading', { name: 'n1’s process ended.' })).toBeVisible();
  await check();

  if (phone) {
    await button('Change of leader 1 of 3').click();
    await page.getByRole('button', { name: 'n3 handed over to n1' }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(button('Change of leader 2 of 3')).toBeVisible();
    await button('Log files').click();
    await expect(page.getByRole('region', { name: 'The lines behind it' })).toBeVisible();
    await check();
    await button('Close the side panel').click();
    await button('Leader').click();
  }
  await page.getByRole(phone ? 'menuitem' : 'button', { name: 'Simulated run' }).click();
  await button('Simulate these elections').click();
  await expect(button('Term 2: n1 wins')).toBeVisible();
  await expect(page.getByText(phone ? 'Press Play for each one.' : 'Start the replay')).toBeVisible();
  await playground.idle();
  await check();

  await button('n1.log:69').click();
  await expect(page.getByRole('option', { selected: true })).toContainText('became leader at term 2');
  await check();
}

async function experiments({ page, check }: Tour): Promise<void> {
  const playground = await Playground.openDefault(page, `./${experimentHash(createExperimentInput(tinyExperiment))}`);
  await new ExperimentsPageObject(page).waitForResult();
  await page.getByRole('button', { name: 'Show this run' }).click();
  await expect(page.getByRole('group', { name: 'Timeline' })).toBeVisible();
  await playground.idle();
  await check();
}

async function explore({ page, check }: Tour): Promise<void> {
  await Playground.openDefault(page);
  await page.getByRole('button', { name: 'Explore' }).click();
  await expect(page.getByRole('button', { name: /^Lessons/ })).toBeVisible();
  await check();
}

/** Each tour, with its mode's budget on the desktop. */
export const crowdedStates = [
  { name: 'imported logs with a simulated run', budget: 28, visit: importedLogs },
  { name: 'an experiment with the run of a trial', budget: 28, visit: experiments },
  { name: 'Explore', budget: 40, visit: explore },
  { name: 'the recorder', budget: 32, visit: recorder },
];
