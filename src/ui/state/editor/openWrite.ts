/** Opens and leaves the Write Raft editor, from a button, a URL, an opened file or a watched file. Also downloads its source. */
import { escapeAndTruncate } from '../../../base/quote.ts';
import { WHOLE_RAFT } from '../../../userCode/texts/wholeRaft.ts';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { Page } from '../../../session/contract/page.ts';
import { readFileText, normalizePastedCode } from '../../../session/importedLogs/decodeBytes.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { hasCodeCrashedTab, isCodeTrusted, trustCode } from '../../../session/page/code/consent.ts';
import { firstVisitSetup } from '../../../session/page/opening.ts';
import { loadWords } from '../language.tsx';
import { saveText } from '../files.ts';
import { showOverRun, showTab } from '../uiStore.ts';
import { pendingRunsOpened } from './stageRuns.ts';
import { deskStore, type OpenText, openText, showRail, type TextToOpen } from './desk.ts';
import { keptText, MY_RAFT } from './keptTexts.ts';
import { check, myRaft, writingOf } from './writing.ts';

/** The run without user code that was open before the editor, restored on leaving. */
let left: SavedRun | null = null;

function hasCode(page: Page): boolean {
  return page.first.store.getState().setup.cluster.code !== undefined;
}

/**
 * Opens the editor with five nodes running a document. The default is the user's own Raft, which starts as a complete
 * implementation. Returns whether the run opened.
 */
export function openWrite(page: Page, text: TextToOpen = myRaft): Promise<boolean> {
  return whileBusy(page.store, async () => {
    const { open } = deskStore.getState();
    const isOpen = hasCode(page) && open?.name === text.name && open.place === undefined;
    showTab('right', 'code');
    showTab('phone', 'code');
    if (isOpen) showOverRun(null);
    return isOpen || openRun(page, text);
  });
}

async function openRun(page: Page, toOpen: TextToOpen): Promise<boolean> {
  await pendingRunsOpened();
  if (!hasCode(page)) left = page.toSavedRun();
  writingOf(page);
  showRail(null);
  const kept = openText(toOpen);
  const { text: now, versions } = kept.store.getState();
  // The saved source may be half-written. If it doesn't load, run the latest version that did.
  const earlier = versions.find((version) => version.ran && isCodeTrusted(version.text))?.text ?? WHOLE_RAFT;
  const text = now === WHOLE_RAFT || (await check(now, undefined)).runs || hasCodeCrashedTab(now) ? now : earlier;
  for (const each of new Set([text, WHOLE_RAFT])) {
    trustCode(each);
    kept.runs(each);
    if (await page.newRun({ ...firstVisitSetup, cluster: { ...firstVisitSetup.cluster, code: { text: each } } })) {
      page.play();
      return true;
    }
  }
  return false;
}

/** Opens the editor for `#write` (if `place` is null) or for `#write=PLACE`. */
export async function openWriteAt(page: Page, place: string | null): Promise<boolean> {
  return place === null ? openWrite(page) : (await import('./openPlace.ts')).openPlace(page, place);
}

/** Returns to the run that was open before the editor, or starts a new one. The user's source stays saved. */
export async function leaveWrite(page: Page): Promise<void> {
  if (left === null || (await page.openSavedRun(left)) !== null) await page.newRun(firstVisitSetup);
}

/** Copies the open document's source into the user's own Raft and opens that. Its previous source is kept as a version. */
export async function takeAsMine(page: Page): Promise<void> {
  keptText(MY_RAFT, WHOLE_RAFT).replace(deskStore.getState().text, 'link');
  await openWrite(page);
}

/** Downloads a document's source. The extension is `.ts` instead of `.js` if the source has type annotations. */
export async function downloadText({ file, kept }: OpenText): Promise<void> {
  const { text } = kept.store.getState();
  const name = file ?? (await loadWords('editor')).file;
  const hasTypes = /^\s*(export )?(interface|type) \w|function \w+\(\s*\w+: /m.test(text);
  saveText(text, hasTypes ? name.replace(/\.js$/, '.ts') : name, 'text/plain');
}

/**
 * Maximum size of a code file in bytes. It is far above what nodes accept, so that the editor can explain why a long source is
 * rejected.
 */
const FILE_MAX = 4_000_000;
const NAME_SHOWN = 60;

/**
 * Loads a code file into the open document, or into the user's own Raft if the editor is closed. The previous source is kept as a
 * version.
 */
export async function bringCode(page: Page, file: File): Promise<void> {
  const { files: words } = await loadWords('editor');
  const name = escapeAndTruncate(file.name, NAME_SHOWN);
  if (file.size > FILE_MAX) return page.notify('bad', words.tooLarge(name, file.size));
  const read = await readFileText(file).catch(() => null);
  if (read === null || read.includes('\0')) return page.notify('bad', words.noText(name));
  if (read.trim() === '') return page.notify('bad', words.empty(name));
  const open = hasCode(page) ? deskStore.getState().open : null;
  const kept = open?.kept ?? keptText(MY_RAFT, WHOLE_RAFT);
  const before = kept.store.getState().text;
  kept.replace(normalizePastedCode(read), 'file');
  if (open === null) await openWrite(page);
  showOverRun(null);
  showTab('right', 'code');
  if (kept.store.getState().text === before) return page.notify('info', words.same(name));
  return page.notify('good', words.opened(name), { label: words.undo, run: () => kept.replace(before, 'version') });
}

/** Shows the latest contents of a watched file. It gets a separate document, so the user's own Raft isn't overwritten. */
export async function followFile(page: Page, file: string, read: string): Promise<void> {
  const text = normalizePastedCode(read);
  const name = 'watched';
  keptText(name, text).replace(text, 'file');
  // If the document is already open, keep the rail and run that the user has chosen.
  if (!hasCode(page) || deskStore.getState().open?.name !== name) await openWrite(page, { name, start: text, file });
}
