// Imports other systems' log files into the page: unpacks archives and folders, starts parsing, and reads the files again with
// other settings on request. The current run is left unchanged.

import { describeError } from '../../../base/downloadError.ts';
import { fromBase64Url, toBase64Url } from '../../../base/base64url.ts';
import { detectArchiveKind } from '../../../importers/archiveKind.ts';
import { FORMAT_DETECTION_BYTES } from '../../../importers/sniff.ts';
import type { LineRef } from '../../../importers/references.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { isJunkFile, unpackArchives } from '../../../session/importedLogs/archives.ts';
import { commonFolder } from '../../../session/importedLogs/commonFolder.ts';
import { decodeFileBytes } from '../../../session/importedLogs/decodeBytes.ts';
import type { LogSelectionRange } from '../../../session/importedLogs/fileRanges.ts';
import { separateLabReport } from '../../../session/importedLogs/lab/labFiles.ts';
import type { LabSelection } from '../../../session/importedLogs/lab/labFocus.ts';
import { importLogsInWorker } from '../../../session/importedLogs/logReader.ts';
import { looksLikeLog } from '../../../session/importedLogs/looksLikeLog.ts';
import type { LogFormatChoice } from '../../../session/importedLogs/workerProtocol.ts';
import { createLocalStorageItem, createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { chooseFiles } from '../files.ts';
import { loadWords } from '../language.tsx';
import { showOverlayPage } from '../mode.ts';
import { navigationStore } from '../navigation.ts';
import { openDialog, uiStore } from '../uiStore.ts';
import {
  importedLogsStore,
  type LogImportState,
  openParsedLogs,
  type PageLogRequest,
  selectInLabReport,
  selectLogLine,
  selectLogsTab,
} from './importedLogsStore.ts';
import { followLiveLogs, isLivePage } from './liveLogs.ts';

// Open logs are compressed into the tab's storage so that they survive a reload, because a page can't read a dropped file a
// second time. They are discarded with the tab.

/** Logs larger than this aren't even compressed for saving. */
const MAX_SAVED_BYTES = 100_000_000;
/** Maximum size after compression. Browsers give a site about five million characters of storage. */
const MAX_COMPRESSED_BYTES = 3_500_000;

const storage = createSessionStorageItem('logs');
const placeStorage = createSessionStorageItem('logs-place');

/** The saved logs. The same tab writes and reads them, so they aren't validated. */
interface SavedLogs extends Omit<PageLogRequest, 'files' | 'lab'> {
  /** Earlier versions didn't save this. */
  readonly lab?: PageLogRequest['lab'];
  /** `text` is the file, gzipped and base64url-encoded, or null if it didn't fit. */
  readonly files: readonly { readonly name: string; readonly text: string | null }[];
}

interface SavedPosition extends LineRef {
  /** Earlier versions also saved the names of other tabs. */
  readonly tab?: string;
  readonly labSelection?: LabSelection;
}

export function hasSavedLogs(): boolean {
  return storage.read() !== null;
}

let saveCount = 0;

async function saveLogs(wanted: PageLogRequest): Promise<void> {
  const saveId = (saveCount += 1);
  const { choices, range, lab } = wanted;
  const write = (texts: readonly string[] | null): boolean => {
    const files = wanted.files.map(({ name }, i) => ({ name, text: texts?.[i] ?? null }));
    return storage.write(JSON.stringify({ files, choices, range, lab: texts && lab } satisfies SavedLogs));
  };
  // Save only the names first. They are all that remains if compression doesn't finish or the files are too large.
  write(null);
  const texts = await compressFiles(wanted.files);
  if (texts !== null && saveId === saveCount && !write(texts)) write(null);
}

function savePosition(place: SavedPosition): void {
  placeStorage.write(JSON.stringify(place));
}

/**
 * Loads the logs that this tab had open. Returns only the file names if the contents were too large to save, and null if nothing
 * was saved.
 */
async function loadSavedLogs(): Promise<{ readonly wanted: PageLogRequest; readonly place: SavedPosition } | readonly string[] | null> {
  try {
    const { files, choices, range, lab = null } = JSON.parse(storage.read() ?? '') as SavedLogs;
    const place = JSON.parse(placeStorage.read() ?? '{"file":0,"line":1}') as SavedPosition;
    const whole: File[] = [];
    for (const { name, text } of files) {
      if (text === null) return files.map((each) => each.name);
      whole.push(await decompressFile(name, text));
    }
    return { wanted: { files: whole, choices, range, lab }, place };
  } catch {
    return null;
  }
}

/** Compresses and encodes the files. Returns null if they are too large. */
async function compressFiles(files: readonly File[]): Promise<readonly string[] | null> {
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_SAVED_BYTES) return null;
  const texts: string[] = [];
  let remaining = MAX_COMPRESSED_BYTES;
  for (const file of files) {
    const bytes = new Uint8Array(await new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer());
    remaining -= bytes.length;
    if (remaining < 0) return null;
    texts.push(toBase64Url(bytes));
  }
  return texts;
}

async function decompressFile(name: string, text: string): Promise<File> {
  const bytes = new Blob([(fromBase64Url(text) ?? new Uint8Array()) as Uint8Array<ArrayBuffer>]);
  return new File([await new Response(bytes.stream().pipeThrough(new DecompressionStream('gzip'))).blob()], name);
}

importedLogsStore.subscribe(
  (now, before) =>
    (now.selectedLine !== before.selectedLine || now.tab !== before.tab) &&
    savePosition({ ...now.selectedLine, tab: now.tab, labSelection: now.labSelection }),
);

/** The progress dialog opens only if reading takes longer than this, in real ms. */
const DIALOG_DELAY_MS = 300;
/** The number of lines shown from a file whose format isn't recognised. */
const PREVIEW_LINES = 3;

/**
 * Starts importing the files, and shows them once they are parsed. Returns false, having done nothing, if none of them is a log
 * or an archive.
 */
export async function importLogFiles(files: readonly File[]): Promise<boolean> {
  const start = await prepareLogImport(files);
  void start?.();
  return start !== null;
}

/** Unpacks the files, and returns a function that starts importing them. Returns null if none of them is a log or an archive. */
export async function prepareLogImport(brought: readonly File[]): Promise<(() => Promise<void>) | null> {
  const unpacked = await unpackArchives(brought.map((file) => ({ name: file.name, blob: file })));
  const from = commonFolder(unpacked.map(({ name }) => name)).length;
  const all = unpacked.map(({ name, blob }) => (blob instanceof File && from === 0 ? blob : new File([blob], name.slice(from))));
  const { files, lab } = await separateLabReport(all);
  const logs = await Promise.all(files.map(isLog));
  if (!logs.includes(true) && files.every(({ name }, i) => name === brought[i]?.name)) return null;
  return () => read({ files, choices: files.map(() => ({})), range: null, lab });
}

/** Lists the dropped files, including those inside dropped folders. Each is named by its path. */
export async function listDroppedFiles(entries: readonly FileSystemEntry[]): Promise<File[]> {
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
    for (let some = await more(); some.length > 0; some = await more()) files.push(...(await listDroppedFiles(some)));
  }
  return files.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
}

/** Adds dropped files and folders to the open logs. */
export async function addDroppedLogFiles({ files, items }: DataTransfer): Promise<void> {
  const entries = Array.from(items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  addLogFiles(entries.some(({ isDirectory }) => isDirectory) ? await listDroppedFiles(entries) : [...files]);
}

/** Imports more log files together with those that are already open. */
export function addLogFiles(files: readonly File[]): void {
  if (files.length > 0) void importLogFiles([...(importedLogsStore.getState().request?.files ?? []), ...files]);
}

/**
 * Reopens the logs that this tab had open before a reload. Returns whether any are open now. If they were too large to save, a
 * notice asks the user to choose them again.
 */
export async function restoreImportedLogs(page: PageController): Promise<boolean> {
  if (isLivePage()) await followLiveLogs().opened;
  const { logs, importState } = importedLogsStore.getState();
  if (logs !== null || importState !== null) return logs !== null;
  const saved = await loadSavedLogs();
  if (saved === null) return false;
  if ('wanted' in saved) {
    await read(saved.wanted);
    if (importedLogsStore.getState().logs === null) return false;
    selectLogLine(saved.place);
    const { labSelection = null } = saved.place;
    if (labSelection !== null) selectInLabReport(labSelection);
    if (saved.place.tab !== undefined) selectLogsTab(saved.place.tab === 'leader' ? 'leader' : 'verdicts');
    return true;
  }
  const { again } = await loadWords('foreign');
  page.notify('info', again.closed(saved), { label: again.choose, run: () => chooseFiles((files) => void importLogFiles(files)) });
  return false;
}

async function isLog(file: File): Promise<boolean> {
  return looksLikeLog(file.name, new Uint8Array(await file.slice(0, FORMAT_DETECTION_BYTES).arrayBuffer()));
}

async function read(wanted: PageLogRequest): Promise<void> {
  const { files } = wanted;
  importedLogsStore.getState().importState?.cancel();
  // The identity of `choices` distinguishes this import from later ones, even of the same files.
  const isCurrent = (): boolean => importedLogsStore.getState().importState?.choices === wanted.choices;
  const change = (changed: Partial<LogImportState>): void => {
    const { importState } = importedLogsStore.getState();
    if (importState !== null && isCurrent()) importedLogsStore.setState({ importState: { ...importState, ...changed } });
  };
  const reading = importLogsInWorker(wanted, change);
  const timer = setTimeout(() => openDialog('reading'), DIALOG_DELAY_MS);
  const cancel = (): void => {
    clearTimeout(timer);
    reading.cancel();
  };
  importedLogsStore.setState({
    importState: { ...wanted, signs: null, done: files.map(() => 0), state: 'reading', expressionFile: null, cancel },
  });
  const stop = (state: LogImportState['state']): void => {
    change({ state });
    openDialog('reading');
  };
  try {
    const outcome = await reading.done;
    if (outcome.kind === 'cancelled') return;
    if (outcome.kind === 'tooMuch') stop({ tooMuch: outcome.tooMuch });
    else if (outcome.kind === 'slow') stop({ slow: outcome });
    else if (outcome.logs.trace.files.some(({ told }) => told > 0) || outcome.logs.trace.why.length > 0) {
      openParsedLogs(outcome.logs, wanted);
      void saveLogs(wanted);
      if (isCurrent()) cancelLogImport();
      showOverlayPage('foreign');
    } else {
      const heads = await Promise.all(files.map(firstLines));
      stop({ unread: outcome.logs, heads });
    }
  } catch (error) {
    stop({ failed: describeError(error) });
  } finally {
    clearTimeout(timer);
  }
}

/** Cancels the import in progress and closes its dialog. Logs that are already open stay open. */
export function cancelLogImport(): void {
  importedLogsStore.getState().importState?.cancel();
  if (uiStore.getState().dialog === 'reading') openDialog(null);
  importedLogsStore.setState({ importState: null });
}

// An import that the user has abandoned must not replace what they choose next.
uiStore.subscribe(({ dialog }, before) => before.dialog === 'reading' && dialog !== 'reading' && cancelLogImport());
navigationStore.subscribe(({ current }, before) => current !== before.current && current?.phase === 'download' && cancelLogImport());

/** Parses the same files again with changed settings. */
function reimport(changed: Partial<PageLogRequest> = {}): void {
  const { importState } = importedLogsStore.getState();
  if (importState !== null)
    void read({ files: importState.files, range: importState.range, lab: importState.lab, choices: [...importState.choices], ...changed });
}

/** Parses the files again, with other format settings for the file at index `file`. */
export function reimportFileAs(file: number, choice: LogFormatChoice): void {
  if (choice.expression !== undefined) lastParsingRegexStorage.write(choice.expression);
  reimport({ choices: importedLogsStore.getState().importState?.choices.map((before, i) => (i === file ? choice : before)) ?? [] });
}

export function reimportLogRange(range: LogSelectionRange): void {
  reimport({ range });
}

/** Opens the form for a custom regular expression that parses the log file at index `file`. Null closes the form. */
export function editLogParsingRegex(file: number | null): void {
  const { importState } = importedLogsStore.getState();
  if (importState === null) return;
  // Cancel the import in progress, which would close the dialog when it finishes.
  importState.cancel();
  if (file === null && importState.state === 'reading') reimport();
  else importedLogsStore.setState({ importState: { ...importState, expressionFile: file } });
}

/**
 * Opens the dialog that shows how the open logs were parsed, and lets the user change that.
 * @param expressing the index of a file for which to open the form for a custom regular expression
 */
export function showImportSettings(expressing: number | null = null): void {
  const { logs, request } = importedLogsStore.getState();
  if (logs === null || request === null) return;
  importedLogsStore.setState({
    importState: {
      ...request,
      signs: logs.read.signs,
      done: request.files.map(() => 1),
      state: 'open',
      expressionFile: expressing,
      cancel: () => undefined,
    },
  });
  openDialog('reading');
}

/** Saves the regular expression most recently used for parsing logs, on this device. */
export const lastParsingRegexStorage = createLocalStorageItem('log-expression');

async function firstLines(file: File): Promise<string[]> {
  const head = new Uint8Array(await file.slice(0, FORMAT_DETECTION_BYTES).arrayBuffer());
  const lines = detectArchiveKind(head) === null ? decodeFileBytes(head).split(/\r?\n/) : [];
  return lines.filter((line) => line.trim() !== '').slice(0, PREVIEW_LINES);
}
