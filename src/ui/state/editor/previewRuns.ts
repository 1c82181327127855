/**
 * Opens the preview runs that the editor shows automatically: the run of a test, of a rule exercise, or of a demonstration
 * cluster. Callers can check first that they won't replace a run that the user has chosen or changed.
 */
import type { PageController } from '../../../session/contract/page.ts';
import type { RunStory } from '../../../session/contract/runStory.ts';
import { emptyStory } from '../../../session/facts/story/emptyStory.ts';
import { trustCode } from '../../../session/page/code/consent.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { defaultAutoClientSettings } from '../../../trace/client.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { EventId } from '../../../trace/ids.ts';
import { type ClusterUserCode, type Run, RUN_VERSION } from '../../../trace/run.ts';
import { buildSingleBranchFields } from '../../../session/contract/singleBranch.ts';
import { loadWords } from '../language.tsx';
import { previewRun, previewStore } from '../runPreview.ts';

export interface CodePreviewRun {
  readonly title: string;
  readonly run: Run;
  /** The event at which the run opens, and at which playback stops. */
  readonly event: EventId;
  /** The number of events to load. Defaults to `event`. */
  readonly events?: EventId;
  /** What went wrong at `event`, if this is the run of a failed test. It becomes the headline. */
  readonly failure?: string;
}

/** Returns true for the run of a spec test, in which no timers fire and only messages take time, 10 ms each. */
const isSpecTestRun = ({ cluster, network }: Run): boolean =>
  cluster.code?.rule === undefined && network.mode === 'timed' && network.latencyMs.every((ms) => ms === 10);
const SPEC_TEST_SPEED = 1 / 100;

function storyOf({ title, run, event, failure }: CodePreviewRun, time: number): RunStory {
  const story = emptyStory(title, { event, time }, isSpecTestRun(run) ? SPEC_TEST_SPEED : null);
  return { ...story, passing: true, ...(failure !== undefined && { failure: { kind: 'test', at: story.end, sentence: failure } }) };
}

/** Gives a preview its story while the page is at its event. Playback stops at that event's time, which is known only then. */
export function attachPreviewStory(page: PageController, preview: CodePreviewRun): void {
  page.first.store.setState(({ frame }) => ({ story: storyOf(preview, frame.time) }));
}

/**
 * Opens a run that the code editor shows as a preview of the code (such as a test's run), paused at its `event`, and returns
 * whether that succeeded. For the user's own code, a failure is reported in a notice.
 * @param isOwn false if the code is someone else's and needs the user's consent to run
 */
export function showCodePreviewRun(page: PageController, preview: CodePreviewRun, isOwn = true): Promise<boolean> {
  const { title, run, event, events = event } = preview;
  const { version: _version, commands: all, ...setup } = run;
  const commands = all.filter(({ afterEvents }) => afterEvents < events);
  if (isOwn && setup.cluster.code !== undefined) trustCode(setup.cluster.code.text);
  const branches = buildSingleBranchFields({ endTime: 0, endEvents: events, commands });
  return previewRun(page, 'editor', async () => {
    const failure = await page.openSavedRun({ setup, title, story: storyOf(preview, 0), ...branches, time: 0, events: event });
    if (failure === null) attachPreviewStory(page, preview);
    else if (isOwn) page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
    return failure === null;
  });
}

/**
 * Returns true if the cluster diagram still shows the run that the code editor last opened automatically (for a test, an exercise
 * or a demonstration), and the user hasn't acted in that run.
 */
export function isCodePreviewUnmodified(page: PageController): boolean {
  const run = page.toSavedRun();
  const [branch, another] = run?.branches ?? [];
  const { editor: preview } = previewStore.getState().latest;
  return (
    preview?.story?.passing === true &&
    run?.title === preview.title &&
    another === undefined &&
    (branch?.commands.length ?? 0) <= (preview.branches[0]?.commands.length ?? 0)
  );
}

/** Returns true if the page shows exactly this run, which the code editor opens as a preview of the user's code, at this event. */
export function isCodePreviewShown(page: PageController, { title, run, event }: CodePreviewRun): boolean {
  const now = page.toSavedRun();
  const given = run.commands.filter(({ afterEvents }) => afterEvents < event);
  const has = now?.branches[0]?.commands.filter(({ afterEvents }) => afterEvents < event);
  return now?.title === title && now.events === event && JSON.stringify([now.setup.cluster, has]) === JSON.stringify([run.cluster, given]);
}

/** How much of a preview is played before its event: this many events, or this many virtual ms in a spec test. */
const LEAD_IN = { events: 60, specTestMs: 80 };

export async function playCodePreviewRun(page: PageController, run: CodePreviewRun): Promise<void> {
  if (!(await showCodePreviewRun(page, run))) return;
  const { time } = page.first.store.getState().frame;
  if (!isSpecTestRun(run.run)) page.first.seekEvent(Math.max(0, run.event - LEAD_IN.events));
  else if (time > LEAD_IN.specTestMs) page.seekTime(time - LEAD_IN.specTestMs);
  else page.seekStart();
  page.play();
}

/** Builds a run of five nodes with a client that keeps writing. The node `first` starts an election before the others. */
export function createDemoClusterRun(title: string, code: ClusterUserCode, first: string, takesSnapshots: boolean): CodePreviewRun {
  const given: RunCommand[] = [
    { type: 'startClient', client: 'C1', settings: defaultAutoClientSettings },
    { type: 'campaign', node: first },
  ];
  const options = { ...firstVisitSetup.cluster.options, snapshotThreshold: takesSnapshots ? 4 : null };
  const commands = given.map((command, afterEvents) => ({ time: 0, afterEvents, command }));
  const run: Run = { ...firstVisitSetup, version: RUN_VERSION, cluster: { ...firstVisitSetup.cluster, options, code }, commands };
  return { title, run, event: commands.length };
}
