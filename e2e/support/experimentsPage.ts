/** Page object for the Experiments screen, which locates controls by their accessible names. */
import { readFile } from 'node:fs/promises';
import { dropFiles } from './dropFiles.ts';
import { expect, type Locator, type Page } from './test.ts';

/** A custom experiment definition, small enough to finish immediately. */
export const smallExperiment = {
  version: 1,
  name: 'Is a short timeout quicker?',
  measure: 'failover',
  fields: { roundTripMs: { label: 'round trip', value: 20, range: [1, 200] } },
  vary: { timeoutMs: [50, 150, 1000] },
  times: 60,
  advice: 'timeout',
  leavesOut: ['Writing to disk takes no time.'],
};

export class ExperimentsPageObject {
  readonly page: Page;
  readonly advice: Locator;
  readonly plot: Locator;
  readonly run: Locator;

  constructor(page: Page) {
    this.page = page;
    this.advice = page.getByRole('region', { name: 'Answer' }).getByRole('heading');
    this.plot = page.getByRole('application');
    this.run = page.getByRole('region', { name: 'The run of one dot' });
  }

  dropFile(name: string, text: string): Promise<void> {
    return this.dropFiles([{ name, text }]);
  }

  async dropFiles(files: readonly { name: string; text: string }[]): Promise<void> {
    await dropFiles(this.page, files);
  }

  async type(field: string, text: string): Promise<void> {
    await this.page.getByRole('textbox', { name: field }).fill(text);
    await this.page.keyboard.press('Enter');
  }

  /** Waits until all trials have finished and one of them is marked in the plot. */
  async waitForResult(): Promise<void> {
    await expect(this.page.getByText('run in this page')).toBeVisible({ timeout: 60_000 });
    await expect(this.page.getByRole('button', { name: 'Show this run' })).toBeVisible();
  }

  async save(format: string): Promise<Buffer> {
    await this.page.getByRole('button', { name: 'Save' }).click();
    const download = this.page.waitForEvent('download');
    await this.page.getByRole('menuitem', { name: format }).click();
    return readFile(await (await download).path());
  }
}

interface DrawnText {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

/** Makes the plot paint itself again, and returns each text that it draws, with its position on the canvas. */
export function textsInPlot(plot: Locator): Promise<DrawnText[]> {
  return plot.locator('canvas').evaluate(async (canvas: HTMLCanvasElement) => {
    const pen = canvas.getContext('2d');
    if (pen === null) throw new Error('the plot has no canvas');
    const texts = new Map<string, DrawnText>();
    const fillText = pen.fillText.bind(pen);
    pen.fillText = (text, x, y) => {
      const { actualBoundingBoxLeft, actualBoundingBoxRight } = pen.measureText(text);
      if (text !== '') texts.set(`${text} ${x} ${y}`, { text, left: x - actualBoundingBoxLeft, right: x + actualBoundingBoxRight, y });
      fillText(text, x, y);
    };
    const { dataset } = document.documentElement;
    dataset['theme'] = dataset['theme'] === 'dark' ? 'light' : 'dark';
    await new Promise(requestAnimationFrame);
    return [...texts.values()];
  });
}
