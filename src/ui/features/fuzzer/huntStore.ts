/** The hunt that somebody starts in the panel, and the find that is on the stage. Both outlast the views that show them. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { HUNT_FAULTS, type HuntFault, type HuntFind, type HuntProgress, type HuntTarget } from '../../../fuzzer/huntFind.ts';
import type { KeptRun } from '../../../session/contract/engineProtocol.ts';
import type { Page } from '../../../session/contract/page.ts';
import { runOfFind } from '../../../session/links/findExports.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { type JobEnd, startJob } from '../../../session/sandbox/jobs.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { AboutText } from '../../state/editor/staleness.ts';
import { timelineStore } from '../../state/timelineStore.ts';

export interface HuntChoice {
  readonly kind: 'bug' | 'run' | 'core';
  readonly bug: string;
  readonly faults: readonly HuntFault[];
}

export interface PanelHunt extends AboutText {
  readonly choice: HuntChoice;
  readonly seed: number;
  /** Null: nothing has been heard of it yet. */
  readonly progress: HuntProgress | null;
  readonly seconds: number;
  /** Null: it goes on. */
  readonly end: JobEnd<HuntProgress> | null;
}

interface HuntState {
  /** Null: it follows from the run on show. */
  readonly choice: HuntChoice | null;
  /** Null: the choice is on show. */
  readonly hunt: PanelHunt | null;
  /** The find whose run is on the stage, and whether with its mistake. */
  readonly staged: { readonly find: HuntFind; readonly isWithout: boolean } | null;
  /** The run that was there before the first find. */
  readonly left: KeptRun | null;
}

export const huntStore = createStore<HuntState>(() => ({ choice: null, hunt: null, staged: null, left: null }));

export function useHunt<T>(selector: (state: HuntState) => T): T {
  return useStore(huntStore, selector);
}

let calledOff = new AbortController();
/** By choice: the seed of its last hunt. The first one is that of the command line, and each further one tries other runs. */
const seeds = new Map<string, number>();

function targetOf({ kind, bug, faults }: HuntChoice, { seed: _seed, ...setup }: RunSetup): HuntTarget {
  const trouble = faults.length < HUNT_FAULTS.length ? { faults } : {};
  if (kind === 'run') return { setup, ...trouble };
  return kind === 'bug' ? { bugs: [bug], ...trouble } : trouble;
}

/** `setup`: of the run on show. Its code runs already, so it's trusted. */
export async function startHunt(choice: HuntChoice, setup: RunSetup): Promise<void> {
  calledOff.abort();
  calledOff = new AbortController();
  const { signal } = calledOff;
  const target = targetOf(choice, setup);
  const seed = (seeds.get(JSON.stringify(target)) ?? 0) + 1;
  seeds.set(JSON.stringify(target), seed);
  const began = performance.now();
  const text = target.setup?.cluster.code?.text ?? null;
  let hunt: PanelHunt = { text, choice, seed, progress: null, seconds: 0, end: null };
  const tell = (news: Partial<PanelHunt>): void => {
    hunt = { ...hunt, ...news, seconds: (performance.now() - began) / 1000 };
    if (signal === calledOff.signal) huntStore.setState({ choice, hunt });
  };
  const withFind = (progress: HuntProgress): HuntProgress => ({ ...progress, find: sameFind(hunt.progress?.find ?? null, progress.find) });
  tell({});
  const end = await startJob('hunt', { target, seed, budget: {} }, { signal, onProgress: (now) => tell({ progress: withFind(now) }) });
  tell({ end, ...(end.is === 'done' && { progress: withFind(end.result) }) });
}

/** Each report brings a copy. As long as it's the same find, it stays the same object. */
export function sameFind(known: HuntFind | null, told: HuntFind | null): HuntFind | null {
  return known !== null && known.origin.run === told?.origin.run ? known : told;
}

export function cancelHunt(): void {
  calledOff.abort();
}

// A find on the stage.

const watched = new WeakSet<Page>();
/** Whether the run that is about to come is ours. */
let opening = false;

function stage(staged: HuntState['staged']): void {
  huntStore.setState({ staged });
  timelineStore.setState({ numbered: staged?.isWithout === false ? staged.find.moments.map(({ event }) => event) : [] });
}

async function opened(page: Page, open: () => Promise<boolean>): Promise<boolean> {
  if (!watched.has(page)) page.watchRuns({ leaves: () => opening || stage(null) });
  watched.add(page);
  opening = true;
  try {
    return await open();
  } finally {
    opening = false;
  }
}

/** Opens its run, paused at the harm. Gives whether it's open. */
export async function showFind(page: Page, find: HuntFind, title: string): Promise<boolean> {
  const before = huntStore.getState().staged === null ? page.kept() : huntStore.getState().left;
  const { code } = find.run.cluster;
  if (code !== undefined) trustCode(code.text);
  page.endComparison();
  if (!(await opened(page, async () => (await page.openKept(runOfFind(find, title))) === null))) return false;
  huntStore.setState({ left: before });
  stage({ find, isWithout: false });
  return true;
}

/** The staged find's steps by the paper's rules. */
export async function showWithout(page: Page, find: HuntFind, title: string): Promise<void> {
  page.endComparison();
  if (!(await opened(page, () => page.rerun({ bugs: [], core: true }, title)))) return;
  stage({ find, isWithout: true });
  page.seekEnd();
}

/** The editor has made the staged run again with a changed text. */
export function restage(find: HuntFind | null): void {
  const { staged } = huntStore.getState();
  if (staged !== null) stage(find === null ? { ...staged, find: { ...staged.find, moments: [] } } : { ...staged, find });
}

export async function backToOwnRun(page: Page): Promise<void> {
  const { left } = huntStore.getState();
  if (left === null) return;
  page.endComparison();
  if ((await page.openKept(left)) !== null || left.setup.cluster.code === undefined) return;
  // The text may have been mended meanwhile.
  (await import('../../state/editor/writing.ts')).writingOf(page).runText();
}
