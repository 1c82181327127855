/**
 * Keeps the editor and the open run in sync, in both directions.
 *
 * From editor to run: shortly after the last keystroke, the source is checked in the sandbox. If it loads, the run is simulated
 * again from the start with the new source. A further keystroke cancels that work. The user can instead apply the last change
 * "from now on", which restores the old source for the past and records a `code` command at the current moment.
 *
 * From run to editor: when a run with user code opens, for example through Back or a link, the editor switches to the document
 * that its source came from. Unknown source goes into a guest document, so it never overwrites the user's own.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { isCodeTrusted, openTabs, trustCode } from '../../../session/page/code/consent.ts';
import { createInheritedTabStorage, createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import type { SandboxFailure } from '../../../session/sandbox/sandboxThread.ts';
import type { Diagnostic } from '../../../trace/userCodeReport.ts';
import { changedLineRange } from '../../../base/lineDiff.ts';
import type { EventId } from '../../../trace/ids.ts';
import { browserHistoryWriter } from '../address/historyWriter.ts';
import { asRecord } from '../persistentStore.ts';
import { editorUrlHash, editorStore, openEditorDocument, showEditorColumn, type EditorDocumentSpec } from './editorStore.ts';
import { codeRunningOnNode } from './runningCode.ts';
import { getSavedCodeDocument, MY_RAFT_DOCUMENT_NAME } from './savedSources.ts';

/** The delay after the last keystroke. Checking the source and rerunning take the rest of half a second. */
const DEBOUNCE_MS = 350;

/**
 * The delay after typing `node.`, while the user reads the completions. Together with the next line that is valid JavaScript, and
 * it would stop a node.
 */
const COMPLETION_DEBOUNCE_MS = 3000;

function debounceFor(before: string, text: string): number {
  const [line] = changedLineRange(before, text);
  return text.split('\n', line).at(-1)?.endsWith('node.') === true ? COMPLETION_DEBOUNCE_MS : DEBOUNCE_MS;
}

export const myRaftDocument: EditorDocumentSpec = { name: MY_RAFT_DOCUMENT_NAME, start: WHOLE_RAFT };
/** The name of the editor document for source code that arrived with an opened run and isn't the user's own. */
export const SHARED_CODE_DOCUMENT_NAME = 'guest';

export interface CodeLoadCheckResult {
  readonly text: string;
  /** False if the source can't be loaded, in which case the nodes keep their current code. */
  readonly runs: boolean;
  readonly slips: readonly Diagnostic[];
  /** Why the check didn't finish. No line can be blamed then. */
  readonly failure?: SandboxFailure;
}

interface EditorSyncState {
  /** The result of the latest check. Null if the open document hasn't been checked yet. */
  readonly checked: CodeLoadCheckResult | null;
  /** True while a change is being checked or applied to the run. */
  readonly busy: boolean;
  /** The run's source before the last change, for as long as that change can still be applied "from now on" instead. */
  readonly previousSource: string | null;
  /** The event that the run was at after its latest rerun. */
  readonly rerunAtEvent: EventId | null;
}

const initialState: EditorSyncState = { checked: null, busy: false, previousSource: null, rerunAtEvent: null };
export const editorSyncStore = createStore<EditorSyncState>(() => initialState);

export function useEditorSyncState<T>(selector: (state: EditorSyncState) => T): T {
  return useStore(editorSyncStore, selector);
}

/** Saves the open document and column for this tab, so that a reload or a new tab restores them. The column is stored as `rail`. */
const editorStorage = createInheritedTabStorage('desk');

function loadLastDocument(): { readonly text: EditorDocumentSpec; readonly column: string | null } | null {
  try {
    // A tab that reloads to update from an earlier version has the value under another key.
    const { text, rail: column } = asRecord(JSON.parse(editorStorage.read() ?? createSessionStorageItem('desk').read() ?? 'null'));
    const { name, start } = asRecord(text);
    if (typeof name !== 'string' || typeof start !== 'string') return null;
    return {
      text: name === MY_RAFT_DOCUMENT_NAME ? myRaftDocument : (text as EditorDocumentSpec),
      column: typeof column === 'string' ? column : null,
    };
  } catch {
    return null;
  }
}

class EditorSync {
  readonly #page: PageController;
  /** Cancels the work on the previous source. */
  #job = new AbortController();
  /** The documents that have been open in this page, newest first. Back may return to a run of any of them. */
  #recentDocuments = [loadLastDocument()].filter((entry) => entry !== null);

  constructor(page: PageController) {
    this.#page = page;
    page.watchRuns({ beforeSwitch: () => this.#job.abort(), opened: () => this.#adopt() });
    editorStore.subscribe((now, before) => {
      if (now.open !== before.open || now.column !== before.column) this.#remember();
      if (now.open?.kept !== before.open?.kept) {
        editorSyncStore.setState(initialState);
        this.#scheduleCheck(0, false);
      } else if (now.text !== before.text) this.#scheduleCheck(debounceFor(before.text, now.text), true);
    });
    this.#remember();
    this.#adopt();
  }

  /** Reruns with the editor's source at once, without the usual delay. */
  rerunNow(): void {
    this.#scheduleCheck(0, true);
  }

  /**
   * Applies the last change only from the current moment, to `nodes` or by default to all nodes with user code. The earlier part
   * of the run gets its old source back.
   */
  async applyFromNowOn(nodes?: readonly NodeId[]): Promise<void> {
    const { previousSource } = editorSyncStore.getState();
    const { lastValidSource } = editorStore.getState();
    const { code } = this.#page.first.store.getState().setup.cluster;
    if (previousSource === null || lastValidSource === null || code === undefined) return;
    editorSyncStore.setState({ busy: true });
    const { signal } = this.#job;
    await runAsPendingOperation(this.#page.store, async () => {
      if (code.text !== previousSource && (await (await this.#page.code()).remake({ ...code, text: previousSource })) !== 'done') return;
      const to = nodes ?? code.nodes;
      await this.#page.first.command({
        type: 'code',
        text: lastValidSource,
        lines: changedLineRange(previousSource, lastValidSource),
        ...(to && { nodes: to }),
      });
      if (nodes === undefined) editorSyncStore.setState({ previousSource: null });
    }).finally(() => this.#finish(signal));
  }

  #remember(): void {
    const { open, column } = editorStore.getState();
    if (open === null) return;
    const { kept: _kept, ...text } = open;
    this.#recentDocuments = [{ text, column }, ...this.#recentDocuments.filter((entry) => entry.text.name !== text.name)];
    editorStorage.write(JSON.stringify({ text, rail: column }));
  }

  /** Opens the document that a newly opened run's source belongs to: one of the user's, or else the guest document. */
  #adopt(): void {
    const text = codeRunningOnNode(this.#page);
    editorSyncStore.setState({ previousSource: null, rerunAtEvent: null });
    if (text === undefined) return;
    const known = [...this.#recentDocuments, { text: myRaftDocument, column: null }].filter(({ text: { name, start } }) =>
      getSavedCodeDocument(name, start).isKnownSource(text),
    );
    // Several exercises may have had the same source. After Back or Forward, the address says which one is meant.
    const { restoringHash } = browserHistoryWriter;
    const entry =
      known.find((each) => restoringHash !== null && editorUrlHash(each.text) === restoringHash) ??
      known.find((each) => each.text.name !== SHARED_CODE_DOCUMENT_NAME) ??
      known[0];
    if (entry === undefined) {
      getSavedCodeDocument(SHARED_CODE_DOCUMENT_NAME, text).replace(text, 'link');
      openEditorDocument({ name: SHARED_CODE_DOCUMENT_NAME, start: text });
      showEditorColumn(null);
    } else if (entry.text.name !== editorStore.getState().open?.name) {
      openEditorDocument(entry.text);
      showEditorColumn(entry.column);
    }
    editorStore.getState().open?.kept.markAsRun(text);
    this.#scheduleCheck(0, false);
  }

  #scheduleCheck(afterMs: number, remakes: boolean): void {
    this.#job.abort();
    this.#job = new AbortController();
    const { signal } = this.#job;
    const { hash } = browserHistoryWriter;
    const rest = new Promise((resolve) => setTimeout(resolve, afterMs));
    editorSyncStore.setState({ busy: true });
    void runAsPendingOperation(this.#page.store, () =>
      rest.then(() => (signal.aborted ? undefined : this.#check(remakes, hash, signal))),
    ).finally(() => this.#finish(signal));
  }

  /** Clears `busy`, unless a newer change is already being handled. */
  #finish(work: AbortSignal): void {
    if (work === this.#job.signal) editorSyncStore.setState({ busy: false });
  }

  /** @param hashAtEdit the URL hash at the time of the edit */
  async #check(remakes: boolean, hashAtEdit: string, signal: AbortSignal): Promise<void> {
    const { open, text } = editorStore.getState();
    const { code } = this.#page.first.store.getState().setup.cluster;
    if (open === null || code === undefined) return;
    const known = editorSyncStore.getState().checked;
    // A document opens before its run does, so the run on the stage may still be that of another exercise.
    const rule = open.name === SHARED_CODE_DOCUMENT_NAME ? code.rule : /^rule\/(.+)/.exec(open.place ?? '')?.[1];
    const checked = known?.text === text && known.failure === undefined ? known : await checkCodeInSandbox(text, rule, signal);
    if (signal.aborted) return;
    editorSyncStore.setState({ checked });
    if (!checked.runs) return;
    const had = codeRunningOnNode(this.#page);
    const before = open.kept.beforeLastChange();
    if (remakes && open.remakes !== false && (had !== text || code.text !== text)) {
      const end = await (await this.#page.code()).remake({ ...code, text });
      if (end === 'stopped' && !signal.aborted)
        editorSyncStore.setState({ checked: { ...checked, runs: false, failure: { is: 'stuck' } } });
      if (end !== 'done') return;
      const remadeAt = this.#page.first.store.getState().frame.eventCount;
      editorSyncStore.setState({
        previousSource: before?.ran === true && code.rule === undefined ? before.text : null,
        rerunAtEvent: remadeAt,
      });
      // A link in the address bar no longer describes this run. By now, the user may have opened another document or address.
      if (browserHistoryWriter.hash === hashAtEdit) browserHistoryWriter.replaceHash(editorUrlHash(open) ?? '');
    }
    open.kept.markAsRun(text);
    if (!signal.aborted) editorStore.setState({ lastValidSource: text });
  }
}

/** Checks whether `text` loads, and returns its diagnostics. Loading runs its top-level code, so this happens in the sandbox. */
export async function checkCodeInSandbox(text: string, rule: string | undefined, signal?: AbortSignal): Promise<CodeLoadCheckResult> {
  await openTabs.ready;
  trustCode(text);
  const end = isCodeTrusted(text) ? await startJob('checkCode', { text, rule }, signal && { signal }) : null;
  if (end?.is === 'done') return { text, ...end.result };
  return { text, runs: false, slips: [], failure: end?.is === 'failed' ? end : { is: 'stuck' } };
}

const syncs = new WeakMap<PageController, EditorSync>();

/** Returns the page's `EditorSync`, which applies edits in the code editor to the current run. The first call creates and starts it. */
export function getEditorRunSync(page: PageController): EditorSync {
  const sync = syncs.get(page) ?? new EditorSync(page);
  syncs.set(page, sync);
  return sync;
}
