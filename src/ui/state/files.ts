// How a run comes in and goes out of the page: files that are chosen, files that are saved, and the clipboard.

import { useCallback } from 'react';
import { errorToFailure } from '../../session/page/channel/engineClient.ts';
import type { EventId } from '../../trace/names.ts';
import { useWords } from './language.tsx';
import { useCluster, usePage } from './PageProvider.tsx';

/** Asks for files. The browser allows it while something is pressed; nothing comes when nobody chooses. */
export function chooseFiles(take: (files: readonly File[]) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.addEventListener('change', () => take([...(input.files ?? [])]));
  input.click();
}

/**
 * Puts a text or a picture on the clipboard. WebKit allows that only in the turn of a click or a key, so what is still to be made is
 * handed over as a promise. Rejects where the browser refuses, and if it couldn't be made.
 */
export async function toClipboard(made: string | Promise<string | Blob>, type: 'text/plain' | 'image/png' = 'text/plain'): Promise<void> {
  // oxlint-disable-next-line no-restricted-properties -- this is where all copying goes through
  const { clipboard } = navigator;
  if (typeof made === 'string') return clipboard.writeText(made);
  const item = made.then((whole) => new Blob([whole], { type }));
  // A browser that refuses at once doesn't wait for it.
  item.catch(() => undefined);
  if (!('ClipboardItem' in globalThis)) return clipboard.writeText(await (await item).text());
  await clipboard.write([new ClipboardItem({ [type]: item })]);
}

/** Saves the run up to the cursor by hand, a step a delivery; with an event only what led to it. */
export function useSchedule(): (event: EventId | null) => void {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords().schedule;
  return useCallback(
    (event) => {
      const { title, setup } = cluster.store.getState();
      const name = scenarioFileName(words.fileTitle(title, setup.seed, event), setup.seed);
      cluster.exportSchedule(event).then(
        (text) => saveScenario(text, name),
        (error: unknown) => page.notify('bad', words.failed(errorToFailure(error))),
      );
    },
    [page, cluster, words],
  );
}

// Scenario documents, and what else a run becomes, as files that the browser saves.

/** `the-old-leader-returns.raft.json`; without a title `run-seed-42.raft.json`. Letters of any script stay. */
export function scenarioFileName(title: string | null, seed: number): string {
  return runFileName(title, seed, 'json');
}

/** The same for a file of another format. */
export function runFileName(title: string | null, seed: number, ending: string): string {
  const words = (title ?? '')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60);
  return `${words === '' ? `run-seed-${seed}` : words}.raft.${ending}`;
}

/** Has the browser save `text` under `name`. */
export function saveScenario(text: string, name: string): void {
  saveText(text, name, 'application/json');
}

export function saveText(text: string, name: string, type: string): void {
  saveFile(new Blob([text], { type }), name);
}

export function saveFile(content: Blob, name: string): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // The download reads the blob after this turn.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
