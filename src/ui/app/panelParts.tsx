// Components that the all-panels layout and the phone layout need for their first paint: the cluster diagram's panel with its
// toolbar, and the footers below a phone's panels.

import { Ellipsis } from 'lucide-react';
import { hasStoryToShow } from '../../session/facts/story/storyMoments.ts';
import { NODES_MAX } from '../../trace/inputLimits.ts';
import { IconMenu } from '../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../components/lazyComponent.tsx';
import { ClientBar } from '../features/client/ClientBar.tsx';
import { RandomFaultsStatusBar, CrashLeaderButton, NetworkPopover, PartitionButton } from '../features/faults/FaultButtons.tsx';
import { StagePanel } from '../features/stage/StagePanel.tsx';
import { StatusLine, useStatusLineKind } from '../features/statusLine/StatusLine.tsx';
import { useWords } from '../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { useUiState } from '../state/uiStore.ts';
import { useActionMenu } from './useActionMenu.ts';
import styles from './MobileLayout.module.css';

const paces = [null, 'calm', 'lively', 'wild'] as const;

/**
 * Renders the overflow menu of the cluster diagram's toolbar, with the less common actions: adding a node, changing membership
 * and injecting random faults automatically.
 */
export function MoreToolsMenu() {
  const page = usePage();
  const menu = useActionMenu('wide');
  const { app, stage, faults } = useWords();
  const full = useClusterState((state) => state.frame.nodes.length >= NODES_MAX);
  const pace = usePageState((state) => state.autopilot);
  const starting = useUiState((state) => state.startingNode);
  const disabledReason = starting !== null ? app.noNodeAdded.starting(starting) : full ? app.noNodeAdded.full(NODES_MAX) : null;
  return (
    <IconMenu
      label={stage.moreTools}
      align="start"
      icon={<Ellipsis size={16} />}
      entries={[
        ...menu('cluster').map((entry) => (entry.action.id === 'addNode' ? { ...entry, disabledReason } : entry)),
        'separator',
        ...paces.map((choice) => ({
          label: faults.autopilot.named[choice ?? 'off'],
          checked: choice === pace,
          run: () => page.setAutopilot(choice),
        })),
      ]}
    />
  );
}

/** Renders the toolbar's buttons for faults, membership and network settings. */
function StageExtras() {
  return (
    <>
      <CrashLeaderButton />
      <PartitionButton />
      <MoreToolsMenu />
      <NetworkPopover />
    </>
  );
}

const StoryStrip = lazyComponent(async () => (await import('../features/story/StoryPage.tsx')).PhoneStorySummary);

export interface PanelProps {
  /** True if the panel shares the page with another view, such as the second cluster of a comparison. */
  readonly half?: boolean;
}

export function StageView() {
  const phone = useLayoutBreakpoint() === 'mobile';
  const invited = useStatusLineKind() === 'invitation';
  const hasStory = useClusterState(hasStoryToShow);
  // A phone has no space for the toolbar beside the invitation or a story. Its menu and a long press offer the same tools.
  return (
    <StagePanel underCaption={<RandomFaultsStatusBar />} toolbarExtras={<StageExtras />} hideToolbar={phone && (invited || hasStory)} />
  );
}

/** Renders a two-line strip of the run's narration, if it has one, and the status line, below the cluster diagram on a phone. */
export function MobileStageFooter() {
  const hasStory = useClusterState(hasStoryToShow);
  return (
    <>
      <LazyBoundary>{hasStory && <StoryStrip />}</LazyBoundary>
      <StatusLine place="phone" />
    </>
  );
}

export function MobileClientBar() {
  return (
    <div className={styles.client} data-region="client">
      <ClientBar />
    </div>
  );
}
