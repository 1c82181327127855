/** Opening whatever comes in a file or a paste, and saving the run as one; nothing leaves the machine. */
import { useMemo } from 'react';
import { printable } from '../../../base/quote.ts';
import { CancelledError, failureOf } from '../../../session/page/channel/engineClient.ts';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import type { FirstWords } from '../../../i18n/catalogue.ts';
import { chooseFiles, saveScenario, scenarioFileName, toClipboard } from '../../state/files.ts';
import { useWords } from '../../state/language.tsx';

/** More than the largest document that is accepted; a larger file isn't even read, a larger paste goes no further. */
const SIZE_MAX = 20_000_000;

/** Most characters of a file's name in a sentence. */
const NAME_SHOWN = 60;

type FileWords = FirstWords['files'];

async function openText(page: Page, words: FileWords, name: string, size: number, text: () => Promise<string>): Promise<void> {
  if (size > SIZE_MAX) {
    page.notify('bad', words.tooLarge(name, size));
    return;
  }
  try {
    await page.openScenario(await text(), name);
  } catch (error) {
    page.notify('bad', words.notOpened(name, failureOf(error)));
  }
}

/** What holds no text to open, or that of other systems; else one scenario, the first. */
async function openFiles(page: Page, words: FileWords, given: readonly File[], entries: readonly FileSystemEntry[] = []): Promise<void> {
  // Without the part that knows others every file is taken for a scenario, whose reader says what is wrong with it.
  const others = await import('../../state/bringFiles.ts').catch(() => null);
  const inFolders = entries.some(({ isDirectory }) => isDirectory) ? await others?.filesIn(entries).catch(() => []) : [];
  const files = inFolders !== undefined && inFolders.length > 0 ? inFolders : given;
  const [file] = files;
  if (file === undefined || (await others?.bringOthers(page, files).catch(() => false)) === true) return;
  await openText(page, words, printable(file.name, NAME_SHOWN), file.size, () => others?.fileText(file) ?? file.text());
}

/** What was dropped or pasted: its files, else its text. Gives whether there was either. */
function openCarried(page: Page, words: FileWords, carried: DataTransfer): boolean {
  const text = carried.getData('text/plain');
  const files = carried.files.length > 0 ? [...carried.files] : text === '' ? [] : [new File([text], words.pasted)];
  if (files.length === 0) return false;
  // Folders can be asked for only while the drop lasts.
  const entries = Array.from(carried.items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  void openFiles(page, words, files, entries);
  return true;
}

async function exported(page: Page, cluster: Cluster, words: FileWords): Promise<string | null> {
  try {
    return await cluster.exportScenario();
  } catch (error) {
    if (error instanceof CancelledError) page.notify('info', words.cancelled);
    else page.notify('bad', words.notExported(failureOf(error)));
    return null;
  }
}

async function download(page: Page, cluster: Cluster, words: FileWords): Promise<void> {
  const text = await exported(page, cluster, words);
  if (text === null) return;
  const { title, setup } = cluster.store.getState();
  saveScenario(text, scenarioFileName(title, setup.seed));
}

/** Copies the run as a scenario, or as a Playwright test that does the same. */
async function copy(page: Page, cluster: Cluster, words: FileWords, form: 'scenario' | 'test'): Promise<void> {
  const text = exported(page, cluster, words).then((scenario) => (scenario === null || form === 'scenario' ? scenario : testOf(scenario)));
  try {
    await toClipboard(text.then((made) => made ?? Promise.reject(new Error('there is nothing to copy'))));
    page.notify('good', words.copied[form]);
  } catch {
    // Why there is no text is said already.
    if ((await text) !== null) page.notify('bad', words.notCopied);
  }
}

async function testOf(scenario: string): Promise<string> {
  const { playwrightTest } = await import('../../../session/driving/testText.ts');
  return playwrightTest(JSON.parse(scenario) as ScenarioDocument);
}

export interface RunFiles {
  /** Asks for files and opens them. */
  open(): void;
  openFiles(files: readonly File[]): void;
  openCarried(carried: DataTransfer): boolean;
  download(): void;
  copy(): void;
  /** Copies a Playwright test that does the same. */
  copyTest(): void;
}

export function useRunFiles(): RunFiles {
  const page = usePage();
  const cluster = useCluster();
  const { files: words } = useWords();
  return useMemo(
    () => ({
      open: () => chooseFiles((files) => void openFiles(page, words, files)),
      openFiles: (files) => void openFiles(page, words, files),
      openCarried: (carried) => openCarried(page, words, carried),
      download: () => void download(page, cluster, words),
      copy: () => void copy(page, cluster, words, 'scenario'),
      copyTest: () => void copy(page, cluster, words, 'test'),
    }),
    [page, cluster, words],
  );
}
