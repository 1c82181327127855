/** The ways into "Write Raft" and out of it: its address, a file that is brought, a file that is watched. */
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

/** The run without code from which somebody came. */
let left: SavedRun | null = null;

function hasCode(page: Page): boolean {
  return page.first.store.getState().setup.cluster.code !== undefined;
}

/** Five nodes run the reader's own Raft, which at first is the page's. Gives whether they do. */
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
  // Somebody may have left in the middle of a line.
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

/** What `#write` names, or `#write=PLACE`. */
export async function openWriteAt(page: Page, place: string | null): Promise<boolean> {
  return place === null ? openWrite(page) : (await import('./openPlace.ts')).openPlace(page, place);
}

/** Back to the run from which somebody came, or to a new one. Their text stays where it is. */
export async function leaveWrite(page: Page): Promise<void> {
  if (left === null || (await page.openSavedRun(left)) !== null) await page.newRun(firstVisitSetup);
}

/** The open text becomes the reader's own Raft. What that was stays as a version. */
export async function takeAsMine(page: Page): Promise<void> {
  keptText(MY_RAFT, WHOLE_RAFT).replace(deskStore.getState().text, 'link');
  await openWrite(page);
}

/** A text with types gets the ending that goes with them. */
export async function downloadText({ file, kept }: OpenText): Promise<void> {
  const { text } = kept.store.getState();
  const name = file ?? (await loadWords('editor')).file;
  const hasTypes = /^\s*(export )?(interface|type) \w|function \w+\(\s*\w+: /m.test(text);
  saveText(text, hasTypes ? name.replace(/\.js$/, '.ts') : name, 'text/plain');
}

/** Far more than nodes take, so that the editor can say what is wrong with a long text. Anything larger isn't read. */
const FILE_MAX = 4_000_000;
const NAME_SHOWN = 60;

/** The file becomes the text that is open, or the reader's own Raft. What was there stays as a version. */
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

/** The page shows what a file on the reader's machine says now. It's kept apart from the Raft that they write here. */
export async function followFile(page: Page, file: string, read: string): Promise<void> {
  const text = normalizePastedCode(read);
  const name = 'watched';
  keptText(name, text).replace(text, 'file');
  // A rail or a run that somebody has opened meanwhile stays.
  if (!hasCode(page) || deskStore.getState().open?.name !== name) await openWrite(page, { name, start: text, file });
}
