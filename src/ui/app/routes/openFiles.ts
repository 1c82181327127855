// Recognises files other than scenarios: user code, images with an embedded run, saved runs, experiments, homework answers and
// other systems' logs. Each `…Opener` function resolves to null for another kind of file. None changes the page, so the user can
// cancel until the opener is called.

import type { PageController } from '../../../session/contract/page.ts';
import { readFileText } from '../../../session/importedLogs/decodeBytes.ts';
import { separateLabReport } from '../../../session/importedLogs/lab/labFiles.ts';
import { mayHaveLinks, readAnswerFile } from '../../../session/homework/readAnswerFile.ts';
import { findSubmissions } from '../../../session/homework/submissions.ts';
import { isPng, extractRunFromImage } from '../../../session/links/runInImage.ts';
import { SAVED_RUN_TEXT_PATTERN, parseSavedRun } from '../../../session/page/storage/parseSavedRun.ts';
import { openRunWithView } from '../../../session/page/savedView.ts';
import { isKnownUrlHash, openUrlHash } from './routes.ts';
import { importedLogsStore } from '../../state/importedLogs/importedLogsStore.ts';
import { importLogFiles, prepareLogImport } from '../../state/importedLogs/importLogFiles.ts';
import { gradeAnswerFiles } from '../../state/homework/openHomework.ts';
import { loadWords } from '../../state/language.tsx';
import { downloadEditor } from '../../state/lazyModes.ts';
import { screenStore, showOverlayPage } from '../../state/mode.ts';

export { listDroppedFiles } from '../../state/importedLogs/importLogFiles.ts';
export { readFileText };

/** Opens a recognised file, or shows what is wrong with it. `isCurrent` is false after the user has chosen something else. */
export type FileOpener = (isCurrent: () => boolean) => unknown;

/**
 * Recognises a single code file; or the first file if it is an image, a saved run or an experiment; or else all files as homework
 * answers, a link or logs. `name` is the first file's name, for messages.
 */
export async function findNonScenarioOpener(page: PageController, files: readonly File[], name: string): Promise<FileOpener | null> {
  const [first] = files;
  if (first === undefined) return null;
  if (files.length === 1 && /\.[cm]?[jt]s$/i.test(first.name)) return (await downloadEditor()).codeFileOpener(page, first);
  return (
    (await clipOpener(page, first)) ??
    (await imageOpener(page, first)) ??
    (await savedRunOpener(page, first, name)) ??
    (await experimentOpener(page, first, name)) ??
    (await answersOpener(page, files)) ??
    (await linkOpener(page, first)) ??
    (await logsOpener(page, files)) ??
    labReportOpener(page, files)
  );
}

/** A saved run becomes a file when the page can't read or replay it and the user downloads it. Another version may be able to open it. */
async function savedRunOpener(page: PageController, file: File, name: string): Promise<FileOpener | null> {
  if (!SAVED_RUN_TEXT_PATTERN.test(await readFileText(file.slice(0, 200)))) return null;
  const saved = parseSavedRun(await readFileText(file));
  return async () => {
    const failure = 'run' in saved ? await openRunWithView(page, saved) : saved;
    if (failure === null) return;
    const reason = typeof failure === 'string' ? { kind: 'notMade' as const, error: failure } : failure;
    page.notify('bad', { kind: 'documentRefused', document: name, reason });
  };
}

async function clipOpener(page: PageController, file: File): Promise<FileOpener | null> {
  if (!['image/gif', 'video/mp4', 'video/webm'].includes(file.type)) return null;
  const { pictures } = await loadWords('asked');
  return () => page.notify('info', pictures.noRunInClip);
}

/** Number of bytes read to recognise an image. */
const IMAGE_SNIFF_BYTES = 1000;
/** Number of bytes searched for the run, which is stored near the start of an image. */
const MAX_IMAGE_BYTES = 20_000_000;

/** Exported images contain their run, which opens at the moment that the image shows. */
async function imageOpener(page: PageController, file: File): Promise<FileOpener | null> {
  if (!(await isImage(file))) return null;
  const run = extractRunFromImage(new Uint8Array(await file.slice(0, MAX_IMAGE_BYTES).arrayBuffer()));
  const { pictures } = await loadWords('asked');
  return (isCurrent) => (run === null ? page.notify('info', pictures.noRun) : openUrlHash(page, run, isCurrent));
}

async function isImage(file: File): Promise<boolean> {
  if (file.type.startsWith('image/')) return true;
  const head = await file.slice(0, IMAGE_SNIFF_BYTES).arrayBuffer();
  return isPng(new Uint8Array(head)) || /^\s*(<[?!][^>]*>\s*)*<svg\b/.test(new TextDecoder().decode(head));
}

/** Number of bytes searched for the first answer. */
const ANSWERS_SNIFF_BYTES = 100_000;

/** Number of files searched for the first answer. Some students' files have none, and a folder of logs may have thousands. */
const ANSWERS_SNIFF_FILES = 20;

/** Homework answers come as files exported from a course management system or a spreadsheet. */
async function answersOpener(page: PageController, files: readonly File[]): Promise<FileOpener | null> {
  for (const file of files.slice(0, ANSWERS_SNIFF_FILES)) {
    const { text, kind } = readAnswerFile(file.name, new Uint8Array(await file.slice(0, ANSWERS_SNIFF_BYTES).arrayBuffer()));
    // On other pages, an archive is taken for logs.
    const isDownload = kind !== undefined && screenStore.getState() === 'homework';
    // Try a cheap pattern first, because log files are long and rarely contain a link.
    if (!isDownload && (!mayHaveLinks(text) || findSubmissions(text).submissions.every(({ link }) => link === null))) continue;
    return () => {
      showOverlayPage('homework');
      void gradeAnswerFiles(page, files);
    };
  }
  return null;
}

/** Size in bytes above which a text isn't taken for a link. */
const MAX_LINK_BYTES = 2_000_000;

/** A link opens on this page whichever site it names, because its fragment holds all of its content. */
async function linkOpener(page: PageController, file: File): Promise<FileOpener | null> {
  const hash = file.size > MAX_LINK_BYTES ? undefined : /^https?:\/\/[^\s#]+(#\S+)$/.exec((await readFileText(file)).trim())?.[1];
  return hash !== undefined && isKnownUrlHash(hash) ? (isCurrent) => openUrlHash(page, hash, isCurrent) : null;
}

/** Size in bytes above which a file can't be an experiment. */
const MAX_EXPERIMENT_BYTES = 200_000;

async function experimentOpener(page: PageController, file: File, name: string): Promise<FileOpener | null> {
  const text = file.size > MAX_EXPERIMENT_BYTES ? '' : await readFileText(file);
  // A scenario has none of these keys, and an experiment with a typo in one of them still has another.
  if (!/^\s*(?:(?:```|~~~).*\s*)?\{/.test(text) || !/"(?:measure|vary|leavesOut)"\s*:/.test(text) || /"cluster"\s*:/.test(text))
    return null;
  const { openExperimentFile } = await import('../../state/experiments/experimentStore.ts');
  return () => openExperimentFile(page, name, text);
}

/** New logs replace the open ones. Only one log can be pasted at a time, so a paste comes with an offer to keep the others too. */
async function logsOpener(page: PageController, files: readonly File[]): Promise<FileOpener | null> {
  const startImport = await prepareLogImport(files);
  if (startImport === null) return null;
  const importAndOffer = async (): Promise<void> => {
    const { request: earlier } = importedLogsStore.getState();
    await startImport();
    const [opened] = importedLogsStore.getState().request?.files ?? [];
    if (earlier === null || opened !== files[0] || opened?.name !== (await loadWords('first')).files.pasted) return;
    const { replacedByPaste } = await loadWords('foreign');
    // Lines are cited by the name of their file.
    const numbered = new File([opened], `${opened.name} (${earlier.files.length + 1})`);
    page.notify('info', replacedByPaste.text, {
      label: replacedByPaste.keep,
      run: () => void importLogFiles([...earlier.files, numbered]),
    });
  };
  return () => void importAndOffer();
}

/** If the files are only reports of `raft-playground lab`, their opener asks for the trace. */
async function labReportOpener(page: PageController, all: readonly File[]): Promise<FileOpener | null> {
  const { files, lab } = await separateLabReport(all);
  if (files.length > 0 || lab === null || !('problem' in lab)) return null;
  const { mitLab } = await loadWords('foreign');
  return () => page.notify('bad', mitLab.problem(lab.problem));
}
