/** Opens files and pasted text, and exports the current run as a file or to the clipboard. Nothing leaves the user's machine. */
import { useMemo } from 'react';
import { EngineCallCancelledError, errorToFailure } from '../../session/page/channel/engineClient.ts';
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';
import { useCluster, usePage } from '../state/PageProvider.tsx';
import type { FirstRenderWords } from '../../i18n/catalogue.ts';
import { chooseFiles, downloadScenario, scenarioFileName, copyToClipboard } from '../state/files.ts';
import { useWords } from '../state/language.tsx';

type FileWords = FirstRenderWords['files'];

async function openFiles(page: PageController, files: readonly File[], entries: readonly FileSystemEntry[] = []): Promise<void> {
  await (await import('./routes/navigateToFiles.ts')).navigateToFiles(page, files, entries);
}

/** Opens the files of a drop or paste, or else its text. Returns whether there was anything to open. */
function openDataTransfer(page: PageController, words: FileWords, dataTransfer: DataTransfer): boolean {
  const text = dataTransfer.getData('text/plain');
  const files = dataTransfer.files.length > 0 ? [...dataTransfer.files] : text === '' ? [] : [new File([text], words.pasted)];
  if (files.length === 0) return false;
  // Folder entries are only available during the drop event.
  const entries = Array.from(dataTransfer.items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  void openFiles(page, files, entries);
  return true;
}

async function tryExportScenario(
  page: PageController,
  cluster: ClusterHandle,
  words: FileWords,
  form: 'scenario' | 'test',
): Promise<string | null> {
  try {
    const { story, frame } = cluster.store.getState();
    // Saving free play must not depend on fetching another script.
    const text = await (form === 'scenario' && story === null
      ? cluster.exportScenario()
      : (await import('./exportRunText.ts')).exportRunText(cluster, form));
    if (frame.eventCount < frame.endEvents && !story?.recording && text !== story?.document) page.notify('info', words.partial);
    return text;
  } catch (error) {
    if (error instanceof EngineCallCancelledError) page.notify('info', words.cancelled);
    else page.notify('bad', { kind: 'runNotExported', reason: errorToFailure(error) });
    return null;
  }
}

async function download(page: PageController, cluster: ClusterHandle, words: FileWords): Promise<void> {
  const text = await tryExportScenario(page, cluster, words, 'scenario');
  if (text === null) return;
  const { title, setup } = cluster.store.getState();
  downloadScenario(text, scenarioFileName(title, setup.seed));
}

/** Copies the run to the clipboard, as a scenario or as an equivalent Playwright test. */
async function copy(page: PageController, cluster: ClusterHandle, words: FileWords, form: 'scenario' | 'test'): Promise<void> {
  const text = tryExportScenario(page, cluster, words, form);
  try {
    await copyToClipboard(text.then((made) => made ?? Promise.reject(new Error('there is nothing to copy'))));
    page.notify('good', words.copied[form]);
  } catch {
    // If the export failed, the reason has already been shown.
    if ((await text) !== null) page.notify('bad', words.notCopied);
  }
}

/** The actions for opening files and for exporting the current run. Failures are shown as notices. */
export interface RunFileActions {
  /** Shows the file picker, and opens the chosen files. */
  readonly open: () => void;
  readonly openFiles: (files: readonly File[]) => void;
  readonly openDataTransfer: (dataTransfer: DataTransfer) => boolean;
  readonly download: () => void;
  readonly copy: () => void;
  /** Copies the run to the clipboard as a Playwright test. */
  readonly copyTest: () => void;
}

export function useRunFiles(): RunFileActions {
  const page = usePage();
  const cluster = useCluster();
  const { files: words } = useWords();
  return useMemo(
    () => ({
      open: () => chooseFiles((files) => void openFiles(page, files)),
      openFiles: (files) => void openFiles(page, files),
      openDataTransfer: (dataTransfer) => openDataTransfer(page, words, dataTransfer),
      download: () => void download(page, cluster, words),
      copy: () => void copy(page, cluster, words, 'scenario'),
      copyTest: () => void copy(page, cluster, words, 'test'),
    }),
    [page, cluster, words],
  );
}
