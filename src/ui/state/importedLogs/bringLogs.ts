// Imports other systems' log files into the page: unpacks archives and folders, starts parsing, and reads the files again with
// other settings on request. The current run is left unchanged.

import { fromBase64Url, toBase64Url } from '../../../base/base64url.ts';
import { detectArchiveKind } from '../../../importers/archiveKind.ts';
import { detectFormat, SNIFFED_BYTES } from '../../../importers/sniff.ts';
import type { LineRef } from '../../../importers/stamps.ts';
import type { Page } from '../../../session/contract/page.ts';
import { isJunkFile, unpackArchives } from '../../../session/importedLogs/archives.ts';
import { decodeBytes, decodeFileBytes } from '../../../session/importedLogs/decodeBytes.ts';
import type { LogRange } from '../../../session/importedLogs/fileRanges.ts';
import { type LogFormatChoice, type LogImportRequest, importLogsInWorker } from '../../../session/importedLogs/logReader.ts';
import { deviceStorage, tabOnlyStorage } from '../../../session/page/storage/deviceStorage.ts';
import { chooseFiles } from '../files.ts';
import { loadWords } from '../language.tsx';
import { openDialog, showOverRun, uiStore } from '../uiStore.ts';
import { foreignStore, type Intake, type LogTab, openRead, selectLine, showTabOfLogs } from './foreignStore.ts';

// Open logs are compressed into the tab's storage so that they survive a reload, because a page can't read a dropped file a
// second time. They are discarded with the tab.

/** Logs larger than this aren't even compressed for saving. */
const SIZE_MOST = 100_000_000;
/** Maximum size after compression. Browsers give a site about five million characters of storage. */
const ROOM = 3_500_000;

const storage = tabOnlyStorage('logs');
const placeStorage = tabOnlyStorage('logs-place');

/** The saved logs. The same tab writes and reads them, so they aren't validated. */
interface KeptLogs extends Omit<LogImportRequest, 'files'> {
  /** `text` is the file, gzipped and base64url-encoded, or null if it didn't fit. */
  readonly files: readonly { readonly name: string; readonly text: string | null }[];
}

interface KeptPlace extends LineRef {
  readonly tab?: LogTab;
}

export function hasKeptLogs(): boolean {
  return storage.read() !== null;
}

let turns = 0;

async function keepLogs(wanted: LogImportRequest): Promise<void> {
  const turn = (turns += 1);
  const write = (texts: readonly string[] | null): boolean => {
    const files = wanted.files.map(({ name }, i) => ({ name, text: texts?.[i] ?? null }));
    return storage.write(JSON.stringify({ files, choices: wanted.choices, range: wanted.range } satisfies KeptLogs));
  };
  // Save only the names first. They are all that remains if compression doesn't finish or the files are too large.
  write(null);
  const texts = await squeezed(wanted.files);
  if (texts !== null && turn === turns && !write(texts)) write(null);
}

function keepPlace(place: KeptPlace): void {
  placeStorage.write(JSON.stringify(place));
}

/**
 * Loads the logs that this tab had open. Returns only the file names if the contents were too large to save, and null if nothing
 * was saved.
 */
async function keptLogs(): Promise<{ readonly wanted: LogImportRequest; readonly place: KeptPlace } | readonly string[] | null> {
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

/** Compresses and encodes the files. Returns null if they are too large. */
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

foreignStore.subscribe(
  (now, before) => (now.place !== before.place || now.tab !== before.tab) && keepPlace({ ...now.place, tab: now.tab }),
);

/** The progress dialog opens only if reading takes longer than this, in real ms. */
const UNSEEN_MS = 300;
/** The number of lines shown from a file whose format isn't recognised. */
const SHOWN_LINES = 3;

/**
 * Starts importing the files, and shows them once they are parsed. Returns false, having done nothing, if none of them is a log
 * or an archive.
 */
export async function bringLogs(brought: readonly File[]): Promise<boolean> {
  const unpacked = await unpackArchives(brought.map((file) => ({ name: file.name, blob: file })));
  const from = commonFolder(unpacked.map(({ name }) => name)).length;
  const files = unpacked.map(({ name, blob }) => (blob instanceof File && from === 0 ? blob : new File([blob], name.slice(from))));
  const logs = await Promise.all(files.map(isLog));
  if (!logs.includes(true) && files.every(({ name }, i) => name === brought[i]?.name)) return false;
  void read({ files, choices: files.map(() => ({})), range: null });
  return true;
}

/**
 * Returns the folder prefix that all paths share. It is removed from the names, because tabs have little space and it doesn't
 * tell the files apart.
 */
function commonFolder(paths: readonly string[]): string {
  let folder = paths[0]?.slice(0, paths[0].lastIndexOf('/') + 1) ?? '';
  for (const path of paths) while (!path.startsWith(folder)) folder = folder.replace(/[^/]*\/$/, '');
  return folder;
}

/** Lists the dropped files, including those inside dropped folders. Each is named by its path. */
export async function filesIn(entries: readonly FileSystemEntry[]): Promise<File[]> {
  const files: File[] = [];
  for (const entry of entries.filter(({ name }) => !isJunkFile(name))) {
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      files.push(new File([file], entry.fullPath.slice(1)));
      continue;
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    // Browsers list a folder in batches of a hundred entries.
    const more = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    for (let some = await more(); some.length > 0; some = await more()) files.push(...(await filesIn(some)));
  }
  return files.toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Adds dropped files and folders to the open logs. */
export async function addDropped({ files, items }: DataTransfer): Promise<void> {
  const entries = Array.from(items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  addLogs(entries.some(({ isDirectory }) => isDirectory) ? await filesIn(entries) : [...files]);
}

/** Imports more files together with those that are already open. */
export function addLogs(files: readonly File[]): void {
  if (files.length > 0) void bringLogs([...(foreignStore.getState().wanted?.files ?? []), ...files]);
}

/**
 * Reopens the logs that this tab had open before a reload. Returns whether any are open now. If they were too large to save, a
 * notice asks the user to choose them again.
 */
export async function logsAgain(page: Page): Promise<boolean> {
  const { logs, intake } = foreignStore.getState();
  if (logs !== null || intake !== null) return logs !== null;
  const kept = await keptLogs();
  if (kept === null) return false;
  if ('wanted' in kept) {
    await read(kept.wanted);
    selectLine(kept.place);
    if (kept.place.tab !== undefined) showTabOfLogs(kept.place.tab);
    return foreignStore.getState().logs !== null;
  }
  const { again } = await loadWords('foreign');
  page.notify('info', again.closed(kept), { label: again.choose, run: () => chooseFiles((files) => void bringLogs(files)) });
  return false;
}

const JSON_LINES = /^\{.*\}\r?\n\{/;

/**
 * Guesses whether a file is a log. A scenario is a single JSON document; several lines of anything else count as a log, even if
 * the format is unknown.
 */
async function isLog(file: File): Promise<boolean> {
  const head = new Uint8Array(await file.slice(0, SNIFFED_BYTES).arrayBuffer());
  const text = decodeFileBytes(head);
  // Rule out scenarios first, because one may quote a log in its description.
  if (/^\s*(?:\/[/*]|\{\s*"(?:\$schema|version|seed|cluster|steps)")/.test(text) && !JSON_LINES.test(text)) return false;
  if (detectArchiveKind(head) !== null || JSON_LINES.test(text) || detectFormat(head, decodeBytes) !== null) return true;
  return !file.name.endsWith('.json') && !/^\s*\{/.test(text) && head.includes(10);
}

async function read(wanted: LogImportRequest): Promise<void> {
  const { files } = wanted;
  foreignStore.getState().intake?.cancel();
  // The identity of `choices` distinguishes this import from later ones, even of the same files.
  const isCurrent = (): boolean => foreignStore.getState().intake?.choices === wanted.choices;
  const change = (changed: Partial<Intake>): void => {
    const { intake } = foreignStore.getState();
    if (intake !== null && isCurrent()) foreignStore.setState({ intake: { ...intake, ...changed } });
  };
  const reading = importLogsInWorker(wanted, change);
  const timer = setTimeout(() => openDialog('reading'), UNSEEN_MS);
  const cancel = (): void => {
    clearTimeout(timer);
    reading.cancel();
  };
  foreignStore.setState({ intake: { ...wanted, signs: null, done: files.map(() => 0), state: 'reading', expressing: null, cancel } });
  const stop = (state: Intake['state']): void => {
    change({ state });
    openDialog('reading');
  };
  try {
    const outcome = await reading.done;
    if (outcome.kind === 'tooMuch') stop({ tooMuch: outcome.tooMuch });
    else if (outcome.kind === 'slow') stop({ slow: outcome });
    else if (outcome.logs.trace.files.some(({ told }) => told > 0) || outcome.logs.trace.why.length > 0) {
      openRead(outcome.logs, wanted);
      void keepLogs(wanted);
      if (isCurrent()) closeIntake();
      showOverRun('foreign');
    } else {
      const heads = await Promise.all(files.map(firstLines));
      stop({ unread: outcome.logs, heads });
    }
  } catch (error) {
    stop({ failed: error instanceof Error ? error.message : String(error) });
  } finally {
    clearTimeout(timer);
  }
}

/** Cancels the import in progress and closes its dialog. Logs that are already open stay open. */
export function closeIntake(): void {
  foreignStore.getState().intake?.cancel();
  if (uiStore.getState().dialog === 'reading') openDialog(null);
  foreignStore.setState({ intake: null });
}

/** Parses the same files again with changed settings. */
function readAgain(changed: Partial<LogImportRequest> = {}): void {
  const { intake } = foreignStore.getState();
  if (intake !== null) void read({ files: intake.files, range: intake.range, choices: [...intake.choices], ...changed });
}

/** Parses the files again, with other format settings for the file at index `file`. */
export function readAs(file: number, choice: LogFormatChoice): void {
  if (choice.expression !== undefined) lastExpression.write(choice.expression);
  readAgain({ choices: foreignStore.getState().intake?.choices.map((before, i) => (i === file ? choice : before)) ?? [] });
}

export function readRange(range: LogRange): void {
  readAgain({ range });
}

/** Opens the form for a custom parsing expression for the file at index `file`. Null closes the form. */
export function express(file: number | null): void {
  const { intake } = foreignStore.getState();
  if (intake === null) return;
  // Cancel the import in progress, which would close the dialog when it finishes.
  intake.cancel();
  if (file === null && intake.state === 'reading') readAgain();
  else foreignStore.setState({ intake: { ...intake, expressing: file } });
}

/**
 * Opens the dialog that shows how the open logs were parsed, and lets the user change that.
 * @param expressing the index of a file for which to open the expression form
 */
export function showReading(expressing: number | null = null): void {
  const { logs, wanted } = foreignStore.getState();
  if (logs === null || wanted === null) return;
  foreignStore.setState({
    intake: { ...wanted, signs: logs.read.signs, done: wanted.files.map(() => 1), state: 'open', expressing, cancel: () => undefined },
  });
  openDialog('reading');
}

/** Saves the most recently used parsing expression on this device. */
export const lastExpression = deviceStorage('log-expression');

async function firstLines(file: File): Promise<string[]> {
  const head = new Uint8Array(await file.slice(0, SNIFFED_BYTES).arrayBuffer());
  const lines = detectArchiveKind(head) === null ? decodeFileBytes(head).split(/\r?\n/) : [];
  return lines.filter((line) => line.trim() !== '').slice(0, SHOWN_LINES);
}
