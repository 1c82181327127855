/** The runs that the page puts on the stage for a text: a test's, a rule's, or a cluster at work. They give way to whatever the reader chooses. */
import type { Page } from '../../../session/contract/page.ts';
import { emptyStory } from '../../../session/facts/story/untold.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { firstVisitSetup } from '../../../session/page/opening.ts';
import { defaultClient } from '../../../trace/client.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { EventId } from '../../../trace/names.ts';
import { type ClusterCode, type Run, RUN_VERSION } from '../../../trace/run.ts';
import { loadWords } from '../language.tsx';

export interface StageRun {
  readonly title: string;
  readonly run: Run;
  /** Where the stage stands, and where playing stops. */
  readonly event: EventId;
  /** How far the run is known; left out: up to `event`. */
  readonly events?: EventId;
}

/** In the tests of one sentence nothing waits for a timer. Only their messages take time, 10 ms each. */
const isHops = ({ cluster, network }: Run): boolean =>
  cluster.code?.rule === undefined && network.mode === 'timed' && network.latencyMs.every((ms) => ms === 10);
const HOPS_SPEED = 1 / 100;

/** What was put there last, and how many commands it came with. */
let shown: { readonly title: string; readonly commands: number } | null = null;

/** The runs that `showRun` has asked for and that haven't opened yet. */
const opening = new Set<Promise<unknown>>();

/**
 * Wait for this before putting another text into the editor. A run that opens brings its own text into the editor, so one that was
 * requested for the previous text would switch the editor back.
 */
export async function pendingRunsOpened(): Promise<void> {
  while (opening.size > 0) await Promise.allSettled(opening);
}

/**
 * Gives whether the run is on show. If not, the page has said why.
 * @param isOwn false: the code is somebody else's, and waits for the reader's click
 */
export async function showRun(page: Page, { title, run, event, events = event }: StageRun, isOwn = true): Promise<boolean> {
  const { version: _version, commands: all, ...setup } = run;
  const commands = all.filter(({ afterEvents }) => afterEvents < events);
  if (isOwn && setup.cluster.code !== undefined) trustCode(setup.cluster.code.text);
  const branch = { id: 0, partedAt: 0, partedAfter: 0, begunBy: null, endTime: 0, endEvents: events, commands };
  const story = { ...emptyStory(title, { event, time: 0 }, isHops(run) ? HOPS_SPEED : null), passing: true as const };
  const opened = page.openSavedRun({ setup, title, story, branches: [branch], branch: 0, time: 0, events: event });
  opening.add(opened);
  const failure = await opened.finally(() => opening.delete(opened));
  if (failure === null) {
    shown = { title, commands: commands.length };
    // Only the run that was made knows when its event is, and time doesn't play past the story's end.
    page.first.store.setState(({ frame }) => ({ story: { ...story, end: { event, time: frame.time } } }));
  } else if (isOwn) page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
  return failure === null;
}

/** The stage still has the run that was put there, and the reader has done nothing in it. */
export function isStageFree(page: Page): boolean {
  const run = page.toSavedRun();
  const [branch, another] = run?.branches ?? [];
  return shown !== null && run?.title === shown.title && another === undefined && (branch?.commands.length ?? 0) <= shown.commands;
}

/** The stage has this very run, at this event. */
export function isOnStage(page: Page, { title, run, event }: StageRun): boolean {
  const now = page.toSavedRun();
  const given = run.commands.filter(({ afterEvents }) => afterEvents < event);
  const has = now?.branches[0]?.commands.filter(({ afterEvents }) => afterEvents < event);
  return now?.title === title && now.events === event && JSON.stringify([now.setup.cluster, has]) === JSON.stringify([run.cluster, given]);
}

/** As much as somebody will watch. A longer run is played from this far before the event. */
const WATCHED = { events: 60, hopsMs: 80 };

export async function playRun(page: Page, run: StageRun): Promise<void> {
  if (!(await showRun(page, run))) return;
  const { time } = page.first.store.getState().frame;
  if (!isHops(run.run)) page.first.seekEvent(Math.max(0, run.event - WATCHED.events));
  else if (time > WATCHED.hopsMs) page.seekTime(time - WATCHED.hopsMs);
  else page.seekStart();
  page.play();
}

/** Five nodes and a client that keeps writing. `first`: the node that asks for votes before the others do. */
export function clusterAtWork(title: string, code: ClusterCode, first: string, takesSnapshots: boolean): StageRun {
  const given: RunCommand[] = [
    { type: 'startClient', client: 'C1', settings: defaultClient },
    { type: 'campaign', node: first },
  ];
  const options = { ...firstVisitSetup.cluster.options, snapshotThreshold: takesSnapshots ? 4 : null };
  const commands = given.map((command, afterEvents) => ({ time: 0, afterEvents, command }));
  const run: Run = { ...firstVisitSetup, version: RUN_VERSION, cluster: { ...firstVisitSetup.cluster, options, code }, commands };
  return { title, run, event: commands.length };
}
