// The cluster diagram and the playback bars of the guided layout, which shows lessons, narrated runs and homework tasks.

import { Ellipsis, Pause, Play, Scissors, SquareTerminal } from 'lucide-react';
import { type ReactNode, useContext, useRef, useState } from 'react';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { findNode } from '../../../session/facts/clusterFacts.ts';
import { buildKeyValueTable } from '../../../session/facts/dictTable.ts';
import { hasStoryToShow } from '../../../session/facts/story/storyMoments.ts';
import { cursorAxisPosition, getSimulationEndPosition, eventAxisPosition } from '../../../session/facts/timeline/timelineData.ts';
import type { StoryPlaybackPosition } from '../../../trace/scenario.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button, type ButtonProps } from '../../components/Button.tsx';
import { IconMenu } from '../../components/Controls.tsx';
import { ForbiddenCommandsContext } from '../../components/forbiddenCommands.ts';
import { ContextMenu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { RandomFaultsStatusBar, NetworkPopover, PartitionButton } from '../../features/faults/FaultButtons.tsx';
import { HeadlineTitle, useClusterHeadline } from '../../features/stage/StageHeadline.tsx';
import { type NodeMenuContext, buildMessageMenu, buildNodeMenu, type StageMenu } from '../../features/stage/menus.ts';
import { AutoSizedStage } from '../../features/stage/StagePanel.tsx';
import { StepUnitField, StepBackButton, StepForwardButton } from '../../features/transport/PlayButtons.tsx';
import { MiniTimeline, axisToMiniTimelineX, miniTimelineRange } from '../../features/transport/MiniTimeline.tsx';
import { BranchMenu } from '../../features/transport/PlaybackBar.tsx';
import { SpeedControl } from '../../features/transport/SpeedControl.tsx';
import { usePlayButtonAction } from '../../features/transport/usePlayButtonAction.ts';
import { useAllWords, useWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { skipLessonAnswerPlayback, togglePlayOrRestart } from '../../state/storyNavigation.ts';
import { timelineOf } from '../../state/timelineStore.ts';
import { showTab } from '../../state/uiStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { MoreToolsMenu } from '../panelParts.tsx';
import { pickQuickActions } from './quickActions.ts';
import frameStyles from './GuidedLayoutGrid.module.css';
import styles from './GuidedStage.module.css';

/** Minimum interval between screen reader announcements of the headline. */
const QUIET_MS = 1000;

interface GuidedStageProps {
  readonly acts: boolean;
  readonly tools: boolean;
  /** Opens the request form. Null if the form is already visible or isn't needed. */
  readonly onWrite: (() => void) | null;
  /** Rendered at the end of the headline. */
  readonly corner: ReactNode;
}

/**
 * Renders the cluster diagram in the step-by-step (guided) layout, with a one-line headline above it and, below it, the actions
 * that the current step allows.
 */
export function GuidedStage({ acts, tools, onWrite, corner }: GuidedStageProps) {
  const page = usePage();
  // A click that skips to a question's outcome must not select anything, or the inspector would cover the text.
  const skip = (): void => {
    if (skipLessonAnswerPlayback(page)) page.first.select(null);
  };
  return (
    <div className={frameStyles.stage}>
      <div className={frameStyles.over}>
        <StageHeadline />
        {corner}
      </div>
      <RandomFaultsStatusBar />
      <div className={frameStyles.field} onClick={skip}>
        <AutoSizedStage />
      </div>
      {acts && <SelectionActions />}
      {(tools || onWrite !== null) && <Tools network={tools} onWrite={onWrite} />}
    </div>
  );
}

function Tools({ network, onWrite }: { network: boolean } & Pick<GuidedStageProps, 'onWrite'>) {
  const page = usePage();
  const { stage, told } = useAllWords();
  const write = onWrite !== null;
  const slices = usePageState((state) => state.tool === 'slice');
  return (
    <div className={frameStyles.tools} role="toolbar" aria-label={stage.toolbar} data-write={write || undefined}>
      {write && (
        <Button look="quiet" gives="propose" icon={<SquareTerminal size={15} aria-hidden />} onClick={onWrite}>
          {told.write}
        </Button>
      )}
      {network && (
        <>
          <Button
            look="quiet"
            gives="cut"
            icon={<Scissors size={15} aria-hidden />}
            title={stage.tools.slice.title}
            aria-pressed={slices}
            onClick={() => page.setTool(slices ? 'select' : 'slice')}
          >
            {stage.tools.slice.name}
          </Button>
          <PartitionButton />
          <NetworkPopover />
          <MoreToolsMenu />
        </>
      )}
    </div>
  );
}

function StageHeadline() {
  const words = useAllWords();
  const { title } = useClusterHeadline();
  const alarm = useClusterState((state) => describeViolation(state, words));
  const text = alarm ?? title.map((sentence) => plainText(sentence.text)).join(' ');
  return (
    <>
      <h2 className={frameStyles.line} title={text} data-alarm={alarm !== null || undefined}>
        {alarm ?? <HeadlineTitle title={title} />}
      </h2>
      <LiveAnnouncement text={text} minIntervalMs={QUIET_MS} initialText={text} />
    </>
  );
}

/** Describes the latest violation in one sentence. Null if there is none, and in stories, whose text describes it. */
function describeViolation(state: ClusterState, { told, breach }: CoreUiWords): string | null {
  const violation = hasStoryToShow(state) ? null : latestViolation(state.frame);
  if (violation === null) return null;
  const { conflicts, columns } = buildKeyValueTable(state.frame.nodes);
  const [key] = conflicts;
  if (key === undefined) return plainText(breach(violation.detail));
  const sides = columns.filter(({ wrong }) => wrong).map(({ node, dict }) => ({ node, value: dict.get(key) }));
  return told.differs(key, sides);
}

/** Renders the menu of the selected node or message as a row of buttons, so that a task's goals stay visible while the user acts. */
function SelectionActions() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords();
  const { acts } = words.told;
  const row = useRef<HTMLDivElement>(null);
  const [next, setNext] = useState<StageMenu | null>(null);
  const selection = useClusterState((state) => state.selection);
  const node = useClusterState(({ frame }) => (selection?.kind === 'node' ? findNode(frame, selection.node) : null)) ?? null;
  const message = useClusterState(({ frame }) =>
    frame.inFlight.find(({ id }) => selection?.kind === 'message' && id === selection.message),
  );
  const tools: NodeMenuContext = {
    words,
    sendTo: () => page.setTool('client'),
    openNext: (label, entries) => setNext({ at: row.current?.getBoundingClientRect() ?? { x: 0, y: 0 }, label, entries }),
  };
  const entries = (): MenuEntry[] =>
    node !== null
      ? buildNodeMenu(page, cluster, node, tools)
      : message === undefined
        ? []
        : buildMessageMenu(cluster, words.stage, message);
  const shown = pickQuickActions(entries(), words.stage.menu, useContext(ForbiddenCommandsContext)?.types ?? []);
  const isChosen = node !== null || message !== undefined;
  return (
    <div ref={row} className={frameStyles.acts} role="group" aria-label={acts.label}>
      {isChosen ? <strong>{node?.id ?? acts.message}</strong> : <p className="clip">{acts.choose}</p>}
      {shown.map(({ label, run, gives, disabledReason = null }, i) => (
        <Button key={i} gives={gives} disabledReason={disabledReason} onClick={run}>
          {label}
        </Button>
      ))}
      {isChosen && <IconMenu label={acts.more} icon={<Ellipsis size={16} />} entries={entries} />}
      {selection !== null && (
        <Button look="quiet" onClick={() => showTab('phone', 'inspector')}>
          {acts.why}
        </Button>
      )}
      {next !== null && <ContextMenu {...next} onClose={() => setNext(null)} />}
    </div>
  );
}

// The playback bars below the stage. The primary button belongs to the text, so these use plain buttons.

/** Minimum distance between two numbered markers, in px. */
const MIN_MARKER_GAP = 24;

/**
 * Renders the play button. `instead` replaces its label and action when there is nothing to play; it remains the same element, so
 * it keeps the focus.
 */
function PlayButton({ instead = null }: { instead?: ButtonProps | null }) {
  const page = usePage();
  const { transport: words } = useWords();
  const does = usePlayButtonAction();
  const Icon = does === 'pause' ? Pause : Play;
  const props = instead ?? {
    icon: <Icon size={13} fill="currentColor" />,
    disabledReason: does === 'off' ? words.atEnd : null,
    onClick: () => togglePlayOrRestart(page),
    children: does === 'pause' ? words.pause : words.play,
  };
  return <Button className={styles.play} {...props} />;
}

/** Renders playback controls for the whole run: play, step, scrub and speed. */
export function RunPlaybackBar() {
  return (
    <div className={styles.time}>
      <PlayButton />
      <span className={styles.back}>
        <StepBackButton />
      </span>
      <StepForwardButton />
      <div className={styles.line}>
        <MiniTimeline />
      </div>
      <BranchMenu />
      <SpeedControl inWords more={<StepUnitField />} />
    </div>
  );
}

interface SegmentPlaybackProps {
  readonly instead: ButtonProps | null;
  readonly moments: readonly (StoryPlaybackPosition & { readonly number: number; readonly label: string })[];
}

/**
 * Renders playback controls for the part of a run that a lesson or narration plays. The progress bar marks the end of that part,
 * and the numbered points of interest in `moments`.
 */
export function RunExcerptPlaybackBar({ instead, moments }: SegmentPlaybackProps) {
  const cluster = useCluster();
  const marks = useRef<HTMLDivElement>(null);
  const width = useElementSize(marks)?.width ?? 0;
  const end = useClusterState(({ story }) => story?.end ?? null);
  const span = useClusterState(
    (state) => miniTimelineRange(timelineOf(cluster), getSimulationEndPosition(state), cursorAxisPosition(state, state.frame.time)),
    'shallow',
  );
  const px = ({ event, time }: StoryPlaybackPosition): number =>
    axisToMiniTimelineX({ left: 0, right: width }, span, eventAxisPosition(timelineOf(cluster).axis, { id: event, time }));
  const inOrder = moments.toSorted((a, b) => a.event - b.event);
  return (
    <div className={styles.time}>
      <PlayButton instead={instead} />
      <div className={styles.line}>
        <MiniTimeline bare />
        <div ref={marks} className={styles.marks}>
          {end !== null && instead === null && <i className={styles.end} style={{ left: px(end) }} />}
          {inOrder.map(({ number, label, event }, i) => (
            <button
              key={number}
              type="button"
              // Keyboard users reach these moments through the text.
              tabIndex={-1}
              className={styles.moment}
              style={{ left: Math.min(...inOrder.slice(i).map((later, after) => px(later) - after * MIN_MARKER_GAP)) }}
              aria-label={label}
              onClick={() => cluster.seekEvent(event)}
            >
              {number}
            </button>
          ))}
        </div>
      </div>
    </div>
  );
}
