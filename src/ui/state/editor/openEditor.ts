/** Opens and leaves the Write Raft editor, from a button, a URL, an opened file or a watched file. Also downloads its source. */
import { escapeAndTruncate } from '../../../base/escapeText.ts';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { Notice, NoticeAction } from '../../../session/contract/pageState.ts';
import { buildSingleBranchFields } from '../../../session/contract/singleBranch.ts';
import { writeRunLink } from '../../../session/links/link.ts';
import { RUN_VERSION, type RunSetup } from '../../../trace/run.ts';
import { readFileText } from '../../../session/importedLogs/decodeBytes.ts';
import { normalizePastedCode } from '../../../userCode/pastedCode.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { hasCodeCrashedTab, isCodeTrusted, trustCode } from '../../../session/page/code/consent.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { loadWords } from '../language.tsx';
import { downloadTextFile } from '../files.ts';
import { showPanel } from '../uiStore.ts';
import { previewRun, returnFromPreview, waitForPreviews } from '../runPreview.ts';
import { editorStore, type OpenEditorDocument, openEditorDocument, showEditorColumn, type EditorDocumentSpec } from './editorStore.ts';
import { getSavedCodeDocument, MY_RAFT_DOCUMENT_NAME } from './savedSources.ts';
import { checkCodeInSandbox, myRaftDocument, getEditorRunSync } from './editorSync.ts';
import { triedTaskLink } from '../homework/draftStore.ts';
import { showOverlayPage } from '../mode.ts';
import { navigate, navigateNow, revealOpenedRun } from '../navigation.ts';
import { dismissLatestNoticeWhen } from '../outdatedNotices.ts';
import { watchForLaterRun } from './chosenRun.ts';

const setupWithCode = (text: string): RunSetup => ({ ...firstVisitSetup, cluster: { ...firstVisitSetup.cluster, code: { text } } });

/** Set while the user has left the editor, but its run hasn't been replaced yet. */
let leaving: Promise<unknown> | null = null;

function hasCode(page: PageController): boolean {
  return page.first.store.getState().setup.cluster.code !== undefined;
}

/** Shows a notice about the editor's text. It outlasts the runs that the editor opens, but not an edit or a change of document. */
function notifyAboutDocument(page: PageController, tone: Notice['tone'], message: string, undo?: NoticeAction): void {
  const before = editorStore.getState();
  page.notify(tone, message, undo, 'page');
  dismissLatestNoticeWhen(page, page.first, () => {
    const { open, text } = editorStore.getState();
    return !hasCode(page) || open?.kept !== before.open?.kept || text !== before.text;
  });
}

/**
 * Opens the code editor on a source text, with five nodes running it. The default is the user's own Raft, which starts as a
 * complete implementation. Returns whether the run opened.
 */
export function openEditor(page: PageController, text: EditorDocumentSpec = myRaftDocument): Promise<boolean> {
  return runAsPendingOperation(page.store, async () => {
    if (leaving !== null) await leaving;
    const { open } = editorStore.getState();
    const isOpen = hasCode(page) && open?.name === text.name && open.place === undefined;
    showPanel('code');
    if (isOpen) revealOpenedRun();
    return isOpen || openRun(page, text);
  });
}

async function openRun(page: PageController, toOpen: EditorDocumentSpec): Promise<boolean> {
  // A run that opens loads its own source into the editor, so a late preview of the previous document would switch back to that.
  await waitForPreviews('editor');
  getEditorRunSync(page);
  showEditorColumn(null);
  const hasChosenAnother = watchForLaterRun(page);
  const saved = openEditorDocument(toOpen);
  const { text: now, versions } = saved.store.getState();
  // The saved source may be half-written. If it doesn't load, run the latest version that did.
  const earlier = versions.find((version) => version.ran && isCodeTrusted(version.text))?.text ?? WHOLE_RAFT;
  const text = now === WHOLE_RAFT || (await checkCodeInSandbox(now, undefined)).runs || hasCodeCrashedTab(now) ? now : earlier;
  if (await hasChosenAnother()) return false;
  for (const each of new Set([text, WHOLE_RAFT])) {
    trustCode(each);
    saved.markAsRun(each);
    if (await previewRun(page, 'editor', () => page.newRun(setupWithCode(each)))) {
      revealOpenedRun();
      page.play();
      if (saved.store.getState().text !== now) getEditorRunSync(page).rerunNow();
      return true;
    }
  }
  return false;
}

/** Returns to the run that was open before the editor, or starts a new one. The user's source stays saved. */
export async function leaveEditor(page: PageController): Promise<void> {
  const isTriedTask = `#${editorStore.getState().open?.place}` === triedTaskLink.read();
  const left = navigateNow(page, async (isCurrent) => {
    if (!(await returnFromPreview(page, 'editor'))) await page.newRun(firstVisitSetup);
    if (isTriedTask && isCurrent()) showOverlayPage('homework');
  });
  await (leaving = left.finally(() => (leaving = null)));
}

/**
 * Copies the source of the editor's open document into the user's own Raft implementation, and opens that. The source that it
 * replaces is kept in the version history.
 */
export async function copyToMyRaft(page: PageController): Promise<void> {
  const { text } = editorStore.getState();
  const saved = getSavedCodeDocument(MY_RAFT_DOCUMENT_NAME, WHOLE_RAFT);
  const before = saved.store.getState().text;
  saved.replace(text, 'link');
  await navigate(page, () => openEditor(page));
  if (before === text || before === WHOLE_RAFT) return;
  const { menu, files } = await loadWords('editor');
  notifyAboutDocument(page, 'info', menu.taken, { label: files.undo, run: () => saved.replace(before, 'version') });
}

/** Returns the URL hash of a link to a new run, in which five nodes run `text`. */
export function linkToSource(text: string): string {
  const branches = buildSingleBranchFields({ endTime: 0, endEvents: 0, commands: [] });
  const run = { setup: setupWithCode(text), title: null, story: null, ...branches, time: 0, events: 0 };
  return writeRunLink({ run, made: { core: RUN_VERSION, seen: null }, view: null, told: null });
}

/** Downloads the source of a document in the code editor. The extension is `.ts` instead of `.js` if the source has type annotations. */
export async function downloadSource({ file, kept }: OpenEditorDocument): Promise<void> {
  const { text } = kept.store.getState();
  const name = file ?? (await loadWords('editor')).file;
  const hasTypes = /^\s*(export )?(interface|type) \w|function \w+\(\s*\w+: /m.test(text);
  downloadTextFile(text, hasTypes ? name.replace(/\.js$/, '.ts') : name, 'text/plain');
}

/**
 * Maximum size of a code file in bytes. It is far above what nodes accept, so that the editor can explain why a long source is
 * rejected.
 */
const MAX_FILE_BYTES = 4_000_000;
const MAX_NAME_LENGTH = 60;

/** Reads a code file, without changing the page. The returned function opens the file, or shows what is wrong with it. */
export async function codeFileOpener(page: PageController, file: File): Promise<() => unknown> {
  const { files: words } = await loadWords('editor');
  const name = escapeAndTruncate(file.name, MAX_NAME_LENGTH);
  const showError = (message: string) => () => (hasCode(page) ? notifyAboutDocument(page, 'bad', message) : page.notify('bad', message));
  if (file.size > MAX_FILE_BYTES) return showError(words.tooLarge(name, file.size));
  const read = await readFileText(file).catch(() => null);
  if (read === null || read.includes('\0')) return showError(words.noText(name));
  if (read.trim() === '') return showError(words.empty(name));
  return () => openFileText(page, name, normalizePastedCode(read));
}

/**
 * Loads a file's code into the editor's open document, or into the user's own Raft implementation if the editor is closed. The
 * replaced source is kept in the document's version history.
 */
async function openFileText(page: PageController, name: string, text: string): Promise<void> {
  const open = hasCode(page) ? editorStore.getState().open : null;
  const saved = open?.kept ?? getSavedCodeDocument(MY_RAFT_DOCUMENT_NAME, WHOLE_RAFT);
  const before = saved.store.getState().text;
  saved.replace(text, 'file');
  if (open === null) await openEditor(page);
  revealOpenedRun();
  showPanel('code');
  const { files: words } = await loadWords('editor');
  if (saved.store.getState().text === before) return notifyAboutDocument(page, 'info', words.same(name));
  return notifyAboutDocument(page, 'good', words.opened(name), { label: words.undo, run: () => saved.replace(before, 'version') });
}

/**
 * Shows in the editor the latest contents of a file that the command-line server is watching. The file gets a separate editor
 * document, so the Raft code that the user wrote in the page isn't overwritten.
 */
export async function showWatchedFile(page: PageController, file: string, read: string): Promise<void> {
  const text = normalizePastedCode(read);
  const name = 'watched';
  getSavedCodeDocument(name, text).replace(text, 'file');
  // If the document is already open, keep the column and run that the user has chosen.
  if (!hasCode(page) || editorStore.getState().open?.name !== name) await openEditor(page, { name, start: text, file });
}

/** Resets the editor to the starter code. A notice then offers to undo the reset. */
export async function resetSource(page: PageController): Promise<void> {
  const { open, text } = editorStore.getState();
  if (open === null || text === open.start) return;
  open.kept.replace(open.start, 'reset');
  const { menu, files } = await loadWords('editor');
  notifyAboutDocument(page, 'good', menu.wasReset, { label: files.undo, run: () => open.kept.replace(text, 'version') });
}
