// Detects and opens files other than scenarios: user code, images with an embedded run, saved runs, experiments, homework answers
// and other systems' logs.

import { escapeAndTruncate } from '../../../base/escapeText.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { readFileText } from '../../../session/importedLogs/decodeBytes.ts';
import { separateLabReport } from '../../../session/importedLogs/lab/labFiles.ts';
import { findSubmissions } from '../../../session/homework/submissions.ts';
import { isPng, extractRunFromImage } from '../../../session/links/runInImage.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { SAVED_RUN_TEXT_PATTERN, parseSavedRun } from '../../../session/page/storage/parseSavedRun.ts';
import { openRunWithView } from '../../../session/page/savedView.ts';
import { openUrlHash } from './routes.ts';
import { importLogFiles } from '../../state/importedLogs/importLogFiles.ts';
import { gradePastedAnswers } from '../../state/homework/openHomework.ts';
import { loadWords } from '../../state/language.tsx';
import { showOverlayPage } from '../../state/mode.ts';

// A saved run becomes a file when the page can't read or replay it and the user downloads it. Another version of the page may be
// able to open it.

/** Maximum characters of a file name in a notice. */
const MAX_NAME_LENGTH = 60;

/**
 * Opens `file` if it is a saved run, or shows why it can't be opened. Returns false, having done nothing, if it is another kind
 * of file.
 */
async function tryOpenSavedRun(page: PageController, file: File): Promise<boolean> {
  if (!SAVED_RUN_TEXT_PATTERN.test(await readFileText(file.slice(0, 200)))) return false;
  const saved = parseSavedRun(await readFileText(file));
  const failure = 'run' in saved ? await openRunWithView(page, saved) : saved;
  if (failure !== null) {
    const reason = typeof failure === 'string' ? { kind: 'notMade' as const, error: failure } : failure;
    page.notify('bad', { kind: 'documentRefused', document: escapeAndTruncate(file.name, MAX_NAME_LENGTH), reason });
  }
  return true;
}

// Exported images contain their run, which opens at the moment that the image shows.

/** Number of bytes read to recognise an image. */
const IMAGE_SNIFF_BYTES = 1000;
/** Number of bytes searched for the run, which is stored near the start of an image. */
const MAX_IMAGE_BYTES = 20_000_000;

/** Opens the run in `file` if it is an image, or says that the image has none. Returns false, having done nothing, if it isn't an image. */
async function tryOpenImage(page: PageController, file: File): Promise<boolean> {
  if (!(await isImage(file))) return false;
  await runAsPendingOperation(page.store, async () => {
    const run = extractRunFromImage(new Uint8Array(await file.slice(0, MAX_IMAGE_BYTES).arrayBuffer()));
    if (run === null) page.notify('info', (await loadWords('asked')).pictures.noRun);
    else await navigate(page, () => openUrlHash(page, run));
  });
  return true;
}

async function isImage(file: File): Promise<boolean> {
  if (file.type.startsWith('image/')) return true;
  const head = await file.slice(0, IMAGE_SNIFF_BYTES).arrayBuffer();
  return isPng(new Uint8Array(head)) || /^\s*(<[?!][^>]*>\s*)*<svg\b/.test(new TextDecoder().decode(head));
}

// Homework answers come as a file exported from a course management system or a spreadsheet.

/** Number of bytes searched for the first answer. */
const ANSWERS_SNIFF_BYTES = 100_000;

/** Grades the answers in `file` and shows the homework page. Returns false, having done nothing, if it contains no answer. */
async function tryOpenAnswers(file: File): Promise<boolean> {
  const head = await readFileText(file.slice(0, ANSWERS_SNIFF_BYTES));
  // Try a cheap pattern first, because log files are long and rarely contain a link.
  if (!/(#|%23)v\d/i.test(head) || findSubmissions(head).submissions.every(({ link }) => link === null)) return false;
  showOverlayPage('homework');
  await gradePastedAnswers(await readFileText(file));
  return true;
}

/** Size in bytes above which a file can't be an experiment. */
const MAX_EXPERIMENT_BYTES = 200_000;

/**
 * Opens `file` if it defines an experiment, or shows what is wrong with it. Returns false, having done nothing, if it is another
 * kind of file.
 */
async function tryOpenExperiment(page: PageController, file: File): Promise<boolean> {
  const text = file.size > MAX_EXPERIMENT_BYTES ? '' : await readFileText(file);
  // A scenario has none of these keys, and an experiment with a typo in one of them still has another.
  if (!/^\s*(?:(?:```|~~~).*\s*)?\{/.test(text) || !/"(?:measure|vary|leavesOut)"\s*:/.test(text) || /"cluster"\s*:/.test(text))
    return false;
  await (
    await import('../../state/experiments/experimentStore.ts')
  ).openExperimentFile(page, escapeAndTruncate(file.name, MAX_NAME_LENGTH), text);
  return true;
}

/** Asks for the trace if the files are only reports of `raft-playground lab`. Returns false, having done nothing, otherwise. */
async function tryRefuseLabReports(page: PageController, all: readonly File[]): Promise<boolean> {
  const { files, lab } = await separateLabReport(all);
  if (files.length > 0 || lab === null || !('problem' in lab)) return false;
  page.notify('bad', (await loadWords('foreign')).mitLab.problem(lab.problem));
  return true;
}

export { listDroppedFiles } from '../../state/importedLogs/importLogFiles.ts';
export { readFileText } from '../../../session/importedLogs/decodeBytes.ts';
import { navigate } from '../../state/navigation.ts';

/**
 * Opens a single code file; or the first file if it is an image, a saved run, an experiment or homework answers; or else all
 * files as logs. Returns false, having done nothing, if none of these fits.
 */
export async function openNonScenarioFiles(page: PageController, files: readonly File[]): Promise<boolean> {
  const [first] = files;
  if (first !== undefined && files.length === 1 && /\.[cm]?[jt]s$/i.test(first.name))
    return (await import('../../state/editor/openEditor.ts')).openCodeFile(page, first).then(() => true);
  if (
    first !== undefined &&
    ((await tryOpenImage(page, first)) ||
      (await tryOpenSavedRun(page, first)) ||
      (await tryOpenExperiment(page, first)) ||
      (await tryOpenAnswers(first)))
  )
    return true;
  return (await importLogFiles(files)) || tryRefuseLabReports(page, files);
}
