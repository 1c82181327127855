/** Logs that are open stay with their tab when it is loaded again, and go with it: a page can't read a file twice that was dropped on it. */
import { fromBase64Url, toBase64Url } from '../../../base/base64url.ts';
import type { LineRef } from '../../../importers/lineRef.ts';
import type { ReadingRequest } from '../../../session/foreign/logReader.ts';
import { visitStorage } from '../../../session/page/keeping/deviceStorage.ts';
import type { LogTab } from './foreignStore.ts';

/** Bytes of logs; more isn't even squeezed. */
const SIZE_MOST = 100_000_000;
/** Bytes of what is left of them: browsers give a site five million characters. */
const ROOM = 3_500_000;

const storage = visitStorage('logs');
const placeStorage = visitStorage('logs-place');

/** Written and read by the same page. */
interface KeptLogs extends Omit<ReadingRequest, 'files'> {
  /** `text`: squeezed; null: there was no room. */
  readonly files: readonly { readonly name: string; readonly text: string | null }[];
}

interface KeptPlace extends LineRef {
  readonly tab?: LogTab;
}

export function hasKeptLogs(): boolean {
  return storage.read() !== null;
}

let turns = 0;

export async function keepLogs(wanted: ReadingRequest): Promise<void> {
  const turn = (turns += 1);
  const write = (texts: readonly string[] | null): boolean => {
    const files = wanted.files.map(({ name }, i) => ({ name, text: texts?.[i] ?? null }));
    return storage.write(JSON.stringify({ files, choices: wanted.choices, range: wanted.range } satisfies KeptLogs));
  };
  // Until they are squeezed, and if they are too much, their names have to do.
  write(null);
  const texts = await squeezed(wanted.files);
  if (texts !== null && turn === turns && !write(texts)) write(null);
}

export function keepPlace(place: KeptPlace): void {
  placeStorage.write(JSON.stringify(place));
}

/** What this tab had open; null: nothing. Names alone: it was too much to be kept. */
export async function keptLogs(): Promise<{ readonly wanted: ReadingRequest; readonly place: KeptPlace } | readonly string[] | null> {
  try {
    const { files, choices, range } = JSON.parse(storage.read() ?? '') as KeptLogs;
    const place = JSON.parse(placeStorage.read() ?? '{"file":0,"line":1}') as KeptPlace;
    const whole: File[] = [];
    for (const { name, text } of files) {
      if (text === null) return files.map((each) => each.name);
      whole.push(await unsqueezed(name, text));
    }
    return { wanted: { files: whole, choices, range }, place };
  } catch {
    return null;
  }
}

/** Null: they are too much. */
async function squeezed(files: readonly File[]): Promise<readonly string[] | null> {
  if (files.reduce((sum, { size }) => sum + size, 0) > SIZE_MOST) return null;
  const texts: string[] = [];
  let room = ROOM;
  for (const file of files) {
    const bytes = new Uint8Array(await new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer());
    room -= bytes.length;
    if (room < 0) return null;
    texts.push(toBase64Url(bytes));
  }
  return texts;
}

async function unsqueezed(name: string, text: string): Promise<File> {
  const bytes = new Blob([(fromBase64Url(text) ?? new Uint8Array()) as Uint8Array<ArrayBuffer>]);
  return new File([await new Response(bytes.stream().pipeThrough(new DecompressionStream('gzip'))).blob()], name);
}
