// Helpers for the browser's file picker, downloads and clipboard.

import { useCallback } from 'react';
import { errorToFailure } from '../../session/page/channel/engineClient.ts';
import type { EventId } from '../../trace/ids.ts';
import { useWords } from './language.tsx';
import { useCluster, usePage } from './PageProvider.tsx';

/**
 * Opens the file picker and passes the chosen files to `take`, which isn't called if the user cancels. Browsers allow this only
 * during a click or key press.
 */
export function chooseFiles(take: (files: readonly File[]) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.addEventListener('change', () => take([...(input.files ?? [])]));
  input.click();
}

/**
 * Copies text or an image to the clipboard. WebKit allows this only synchronously within a click or key press, so content that
 * isn't ready yet must be passed as a promise. Rejects if the browser refuses or that promise rejects.
 */
export async function copyToClipboard(
  content: string | Promise<string | Blob>,
  type: 'text/plain' | 'image/png' = 'text/plain',
): Promise<void> {
  // oxlint-disable-next-line no-restricted-properties -- this is where all copying goes through
  const { clipboard } = navigator as Partial<Navigator>;
  if (!clipboard) return copyByCommand(await content);
  if (typeof content === 'string') return clipboard.writeText(content);
  const item = content.then((whole) => new Blob([whole], { type }));
  // A browser that refuses at once never awaits `item`, so avoid an unhandled rejection.
  item.catch(() => undefined);
  if (!('ClipboardItem' in globalThis)) return clipboard.writeText(await (await item).text());
  await clipboard.write([new ClipboardItem({ [type]: item })]);
}

/** Copies text over plain HTTP, where there is no Clipboard API. Browsers allow this for a few seconds after a click or key press. */
function copyByCommand(content: string | Blob): void {
  const fill = (event: ClipboardEvent): void => {
    event.preventDefault();
    // Copying a picture isn't offered without that API.
    event.clipboardData?.setData('text/plain', content as string);
  };
  document.addEventListener('copy', fill);
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', fill);
  if (!copied) throw new Error('copy refused');
}

/**
 * Returns a function that downloads the run, up to the current playback position, as a scenario with an explicit step for each
 * message delivery. Given an event, it exports only the steps that led to that event.
 */
export function useDownloadStepwiseScenario(): (event: EventId | null) => void {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords().schedule;
  return useCallback(
    (event) => {
      const { title, setup } = cluster.store.getState();
      const name = scenarioFileName(words.fileTitle(title, setup.seed, event), setup.seed);
      cluster.exportSchedule(event).then(
        (text) => downloadScenario(text, name),
        (error: unknown) => page.notify('bad', { kind: 'scheduleNotExported', reason: errorToFailure(error) }),
      );
    },
    [page, cluster, words],
  );
}

/**
 * Returns a file name such as `the-old-leader-returns.raft.json`, or `run-seed-42.raft.json` for a run without a title. Letters
 * of any script are preserved.
 */
export function scenarioFileName(title: string | null, seed: number): string {
  return runFileName(title, seed, 'json');
}

/** Returns a file name for a run, made from its title (or its seed if it has none) and ending in `.raft.` and `extension`. */
export function runFileName(title: string | null, seed: number, extension: string): string {
  const words = (title ?? '')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60);
  return `${words === '' ? `run-seed-${seed}` : words}.raft.${extension}`;
}

/** Downloads a scenario's JSON text as a file called `name`. */
export function downloadScenario(text: string, name: string): void {
  downloadTextFile(text, name, 'application/json');
}

export function downloadTextFile(text: string, name: string, type: string): void {
  downloadBlob(new Blob([text], { type }), name);
}

export function downloadBlob(content: Blob, name: string): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // The browser reads the blob asynchronously, so the URL can't be revoked yet.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
