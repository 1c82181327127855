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
import { WHOLE_RAFT } from '../../../userCode/texts/wholeRaft.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { Page } from '../../../session/contract/page.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { isCodeTrusted, openTabs, trustCode } from '../../../session/page/code/consent.ts';
import { tabOnlyStorage } from '../../../session/page/storage/deviceStorage.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import { changedLineRange, type Diagnostic } from '../../../trace/code.ts';
import type { EventId } from '../../../trace/names.ts';
import { addressBar } from '../address/runHistory.ts';
import { fieldsIn } from '../shared.ts';
import { deskAddress, deskStore, openText, showRail, type TextToOpen } from './desk.ts';
import { keptText, MY_RAFT } from './keptTexts.ts';

/** The delay after the last keystroke. Checking the source and rerunning take the rest of half a second. */
const REST_MS = 350;

/**
 * The delay after typing `node.`, while the user reads the completions. Together with the next line that is valid JavaScript, and
 * it would stop a node.
 */
const CHOOSING_MS = 3000;

function restAfter(before: string, text: string): number {
  const [line = 1] = changedLineRange(before, text);
  return text.split('\n', line).at(-1)?.endsWith('node.') === true ? CHOOSING_MS : REST_MS;
}

export const myRaft: TextToOpen = { name: MY_RAFT, start: WHOLE_RAFT };
/** The name of the document for source that came with a run and isn't the user's. */
export const GUEST = 'guest';

export interface CheckedText {
  readonly text: string;
  /** False if the source can't be loaded, in which case the nodes keep their current code. */
  readonly runs: boolean;
  readonly slips: readonly Diagnostic[];
  /** The check didn't finish and was terminated, so no line can be blamed. */
  readonly stuck?: true;
}

interface WritingState {
  /** The result of the latest check. Null if the open document hasn't been checked yet. */
  readonly checked: CheckedText | null;
  /** True while a change is being checked or applied to the run. */
  readonly busy: boolean;
  /** The run's source before the last change, for as long as that change can still be applied "from now on" instead. */
  readonly before: string | null;
  /** The event that the run was at after its latest rerun. */
  readonly remadeAt: EventId | null;
}

const nothing: WritingState = { checked: null, busy: false, before: null, remadeAt: null };
export const writingStore = createStore<WritingState>(() => nothing);

export function useWriting<T>(selector: (state: WritingState) => T): T {
  return useStore(writingStore, selector);
}

/** Returns the `code` commands of the current branch, which replace the nodes' source during the run, in order. */
export function laterTexts(
  page: Page,
): { readonly text: string; readonly nodes: readonly NodeId[] | undefined; readonly after: EventId }[] {
  const run = page.toSavedRun();
  const commands = run?.branches.find(({ id }) => id === run.branch)?.commands ?? [];
  return commands.flatMap(({ command, afterEvents }) =>
    command.type === 'code' ? [{ text: command.text, nodes: command.nodes, after: afterEvents }] : [],
  );
}

/** Returns the source that `node` was running at `event`. Without those arguments, returns the latest source given to any node. */
export function textOfRun(page: Page, node: NodeId | null = null, event: EventId = Infinity): string | undefined {
  const given = laterTexts(page).findLast(({ nodes, after }) => after < event && (node === null || nodes?.includes(node) !== false));
  return given?.text ?? page.first.store.getState().setup.cluster.code?.text;
}

/** Saves the open document and rail for this tab, so that a reload restores them. */
const remembered = tabOnlyStorage('desk');

function lastDesk(): { readonly text: TextToOpen; readonly rail: string | null } | null {
  try {
    const { text, rail } = fieldsIn(JSON.parse(remembered.read() ?? 'null'));
    const { name, start } = fieldsIn(text);
    if (typeof name !== 'string' || typeof start !== 'string') return null;
    return { text: name === MY_RAFT ? myRaft : (text as TextToOpen), rail: typeof rail === 'string' ? rail : null };
  } catch {
    return null;
  }
}

class Writing {
  readonly #page: Page;
  /** Cancels the work on the previous source. */
  #work = new AbortController();
  /** The documents that have been open in this page, newest first. Back may return to a run of any of them. */
  #desks = [lastDesk()].filter((desk) => desk !== null);

  constructor(page: Page) {
    this.#page = page;
    page.watchRuns({ beforeSwitch: () => this.#work.abort(), opened: () => this.#adopt() });
    deskStore.subscribe((now, before) => {
      if (now.open !== before.open || now.rail !== before.rail) this.#remember();
      if (now.open?.kept !== before.open?.kept) {
        writingStore.setState(nothing);
        this.#take(0, false);
      } else if (now.text !== before.text) this.#take(restAfter(before.text, now.text), true);
    });
    this.#remember();
    this.#adopt();
  }

  /** Reruns with the editor's source at once, without the usual delay. */
  runText(): void {
    this.#take(0, true);
  }

  /**
   * Applies the last change only from the current moment, to `nodes` or by default to all nodes with user code. The earlier part
   * of the run gets its old source back.
   */
  async fromNowOn(nodes?: readonly NodeId[]): Promise<void> {
    const { before } = writingStore.getState();
    const { whole } = deskStore.getState();
    const { code } = this.#page.first.store.getState().setup.cluster;
    if (before === null || whole === null || code === undefined) return;
    writingStore.setState({ busy: true });
    const { signal } = this.#work;
    await whileBusy(this.#page.store, async () => {
      if (code.text !== before && (await (await this.#page.code()).remake({ ...code, text: before })) !== 'done') return;
      const to = nodes ?? code.nodes;
      await this.#page.first.command({ type: 'code', text: whole, lines: changedLineRange(before, whole), ...(to && { nodes: to }) });
      if (nodes === undefined) writingStore.setState({ before: null });
    }).finally(() => this.#rest(signal));
  }

  #remember(): void {
    const { open, rail } = deskStore.getState();
    if (open === null) return;
    const { kept: _kept, ...text } = open;
    this.#desks = [{ text, rail }, ...this.#desks.filter((desk) => desk.text.name !== text.name)];
    remembered.write(JSON.stringify({ text, rail }));
  }

  /** Opens the document that a newly opened run's source belongs to: one of the user's, or else the guest document. */
  #adopt(): void {
    const text = textOfRun(this.#page);
    writingStore.setState({ before: null, remadeAt: null });
    if (text === undefined) return;
    const known = [...this.#desks, { text: myRaft, rail: null }].filter(({ text: { name, start } }) => keptText(name, start).knows(text));
    const desk = known.find((each) => each.text.name !== GUEST) ?? known[0];
    if (desk === undefined) {
      keptText(GUEST, text).replace(text, 'link');
      openText({ name: GUEST, start: text });
      showRail(null);
    } else if (desk.text.name !== deskStore.getState().open?.name) {
      openText(desk.text);
      showRail(desk.rail);
    }
    deskStore.getState().open?.kept.runs(text);
    this.#take(0, false);
  }

  #take(afterMs: number, remakes: boolean): void {
    this.#work.abort();
    this.#work = new AbortController();
    const { signal } = this.#work;
    const rest = new Promise((resolve) => setTimeout(resolve, afterMs));
    writingStore.setState({ busy: true });
    void whileBusy(this.#page.store, () => rest.then(() => (signal.aborted ? undefined : this.#check(remakes, signal)))).finally(() =>
      this.#rest(signal),
    );
  }

  /** Clears `busy`, unless a newer change is already being handled. */
  #rest(work: AbortSignal): void {
    if (work === this.#work.signal) writingStore.setState({ busy: false });
  }

  async #check(remakes: boolean, signal: AbortSignal): Promise<void> {
    const { open, text } = deskStore.getState();
    const { code } = this.#page.first.store.getState().setup.cluster;
    if (open === null || code === undefined) return;
    const known = writingStore.getState().checked;
    const checked = known?.text === text && known.stuck === undefined ? known : await check(text, code.rule, signal);
    if (signal.aborted) return;
    writingStore.setState({ checked });
    if (!checked.runs) return;
    const had = textOfRun(this.#page);
    const before = open.kept.beforeLastChange();
    if (remakes && open.remakes !== false && (had !== text || code.text !== text)) {
      const end = await (await this.#page.code()).remake({ ...code, text });
      if (end === 'stopped' && !signal.aborted) writingStore.setState({ checked: { ...checked, runs: false, stuck: true } });
      if (end !== 'done') return;
      const remadeAt = this.#page.first.store.getState().frame.eventCount;
      writingStore.setState({ before: before?.ran === true && code.rule === undefined ? before.text : null, remadeAt });
      // A link in the address bar no longer describes this run.
      addressBar.rename(deskAddress() ?? '');
    }
    open.kept.runs(text);
    if (!signal.aborted) deskStore.setState({ whole: text });
  }
}

/** Checks whether `text` loads, and returns its diagnostics. Loading runs its top-level code, so this happens in the sandbox. */
export async function check(text: string, rule: string | undefined, signal?: AbortSignal): Promise<CheckedText> {
  await openTabs.ready;
  trustCode(text);
  const end = isCodeTrusted(text) ? await startJob('checkCode', { text, rule }, signal && { signal }) : null;
  return end?.is === 'done' ? { text, ...end.result } : { text, runs: false, slips: [], stuck: true };
}

const writings = new WeakMap<Page, Writing>();

/** Returns the page's `EditorSync`. The first call starts it, and from then on edits are applied to the page's run. */
export function writingOf(page: Page): Writing {
  const writing = writings.get(page) ?? new Writing(page);
  writings.set(page, writing);
  return writing;
}
