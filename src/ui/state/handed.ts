/** Files that were named on the command line of `raft-playground`: its server hands them to the page, which opens them. */
import type { Page } from '../../session/contract/page.ts';
import { entryAtFirst } from './address/historyEntry.ts';
import { bringLogs } from './importedLogs/bringLogs.ts';

/** After a reload the run is what has become of them; logs are read anew, as they may have grown. */
export async function openHanded(page: Page, open: (files: readonly File[]) => void): Promise<void> {
  if (new URLSearchParams(location.search).get('handed') === 'watched') return followWatched(page);
  const files = await handedFiles();
  if (entryAtFirst !== null) await bringLogs(files);
  else open(files);
}

/** `test --watch`: the server sends the file whenever it's saved. The browser connects again by itself if the server was away. */
async function followWatched(page: Page): Promise<void> {
  const { followFile } = await import('./editor/openWrite.ts');
  return new Promise((_, failed) => {
    const source = new EventSource('./handed/watched');
    // One text after the other: the first has to open a run before the second can change it.
    let shown = Promise.resolve();
    source.addEventListener('message', ({ data }: MessageEvent<string>) => {
      const { name, text } = JSON.parse(data) as { readonly name: string; readonly text: string };
      shown = shown.then(() => followFile(page, name, text)).catch(failed);
    });
    source.addEventListener('error', failed);
  });
}

/** @throws Error when the server is gone, or was started anew without them */
async function handedFiles(): Promise<File[]> {
  const names = (await (await asked('')).json()) as string[];
  return Promise.all(names.map(async (name, i) => new File([await (await asked(String(i))).blob()], name)));
}

async function asked(which: string): Promise<Response> {
  const response = await fetch(`./handed/${which}`);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  return response;
}
