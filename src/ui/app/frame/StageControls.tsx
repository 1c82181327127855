// The parts of the frame's stage that the first screen doesn't have: the line of fact above the nodes, and the tools below them.

import { Ellipsis, Pencil, Scissors } from 'lucide-react';
import type { ReactNode } from 'react';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import { latestViolation, latestViolationBeforeCursor } from '../../../session/facts/brokenInvariants.ts';
import { buildKeyValueTable } from '../../../session/facts/dictTable.ts';
import { hasStoryToShow } from '../../../session/facts/story/storyMoments.ts';
import { NODES_MAX } from '../../../trace/inputLimits.ts';
import { Button } from '../../components/Button.tsx';
import { IconMenu } from '../../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { RichTextView, RunAnnouncement } from '../../components/RichTextView.tsx';
import { CrashLeaderButton, NetworkPopover, PartitionButton, RandomFaultsStatusBar } from '../../features/faults/FaultButtons.tsx';
import { InvariantsStatusBadge } from '../../features/invariants/InvariantsStatusBadge.tsx';
import { HeadlineTitle, useClusterHeadline } from '../../features/stage/StageHeadline.tsx';
import { useShowsEverything } from '../../state/frameParts.ts';
import { useAllWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useUiState } from '../../state/uiStore.ts';
import { useActionMenu } from '../useActionMenu.ts';
import { MoreControls } from './MoreControls.tsx';
import styles from './StageControls.module.css';

export interface StageLineProps {
  /** The text column narrates the run. It then describes violations and speaks to screen readers, and the line doesn't. */
  readonly narrated?: boolean;
  /** The stage's heading shows the status of the properties, so the line doesn't. */
  readonly hidesProperties?: boolean;
  /** The text column has the same headline, so the line leaves it out. */
  readonly hidesHeadline?: boolean;
  /** Rendered at the end of the line. */
  readonly corner?: ReactNode;
}

/** Says who leads, or which property was violated. *Show everything* adds a line of detail and the status of the properties. */
export function StageLine({ narrated = false, hidesProperties = false, hidesHeadline = false, corner }: StageLineProps) {
  const words = useAllWords();
  const everything = useShowsEverything();
  const { title, detail } = useClusterHeadline();
  // The editor describes a violation above the code.
  const violation = useClusterState((state) =>
    narrated || state.setup.cluster.code !== undefined ? null : describeViolation(state, words),
  );
  // A phone has no room for the violation after the leaders, which a story's stage and text show anyway.
  const phone = useLayoutState((state) => state.phone);
  const showsOnlyViolation = useClusterState(
    (state) => phone && hasStoryToShow(state) && latestViolationBeforeCursor(state.frame) !== null,
  );
  const hasAlarm = useUiState((state) => state.alarm !== null);
  const text = violation ?? title.map((sentence) => plainText(sentence.text)).join(' ');
  return (
    <>
      <div className={styles.facts} title={`${text} ${plainText(detail)}`}>
        {!hidesHeadline && (
          <h2 data-headline data-violation={violation !== null || undefined}>
            {violation ?? <HeadlineTitle title={showsOnlyViolation ? title.filter(({ tone }) => tone === 'bad') : title} />}
          </h2>
        )}{' '}
        {everything && !narrated && <RichTextView text={detail} noLinks />}
      </div>
      {!narrated && <RunAnnouncement text={text} initialText={text} />}
      {(everything || hasAlarm) && !hidesProperties && <InvariantsStatusBadge />}
      {corner}
    </>
  );
}

/** Describes the latest violation in one sentence. Null if there is none, and in stories, whose text describes it. */
function describeViolation(state: ClusterState, { frame: words, breach }: CoreUiWords): string | null {
  const violation = hasStoryToShow(state) ? null : latestViolation(state.frame);
  if (violation === null) return null;
  const { conflicts, columns } = buildKeyValueTable(state.frame.nodes);
  const [key] = conflicts;
  if (key === undefined || violation.brokenAssumptions) return plainText(breach(violation));
  const sides = columns.filter(({ wrong }) => wrong).map(({ node, dict }) => ({ node, value: dict.get(key) }));
  return words.differs(key, sides);
}

export interface StageControlsProps {
  /** Shows the buttons for the selected node or message. */
  readonly selectionActions?: boolean;
  /** Shows the network tools even if *Show everything* is off. */
  readonly tools?: boolean;
  /** Adds a button that opens the request form. */
  readonly onWrite?: (() => void) | null;
}

const SelectionActions = lazyComponent(async () => (await import('./SelectionActions.tsx')).SelectionActions);

/** Renders the rows of buttons below the nodes. */
export function StageControls({ selectionActions = false, tools = false, onWrite = null }: StageControlsProps) {
  const { stage, frame: words } = useAllWords();
  // A phone has these tools in the top bar's menu.
  const everything = useLayoutState((state) => state.everything && !state.phone);
  const hasTools = tools || everything;
  // A lesson's text names these buttons, so they stay in view there.
  const isTask = useClusterState(({ story }) => story?.task !== undefined);
  const folds = useLayoutState((state) => state.phone) && isTask;
  const networkTools = (
    <>
      <CutLinksButton />
      <PartitionButton />
      <NetworkPopover />
      <MoreToolsMenu />
    </>
  );
  return (
    <>
      <RandomFaultsStatusBar />
      {selectionActions && (
        <LazyBoundary fallback={<div className={styles.acts} />}>
          <SelectionActions />
        </LazyBoundary>
      )}
      {(hasTools || onWrite !== null) && (
        <div className={styles.tools} role="toolbar" aria-label={stage.toolbar} data-below-actions={selectionActions}>
          {onWrite !== null && (
            <Button look="quiet" gives="propose" icon={<Pencil size={15} aria-hidden />} onClick={onWrite}>
              {words.write}
            </Button>
          )}
          {everything && <CrashLeaderButton />}
          {hasTools && (folds ? <MoreControls label={words.networkTools}>{networkTools}</MoreControls> : networkTools)}
        </div>
      )}
    </>
  );
}

function CutLinksButton() {
  const page = usePage();
  const { cutLinks: words } = useAllWords().stage;
  const isOn = usePageState((state) => state.tool === 'slice');
  return (
    <Button
      look="quiet"
      gives="cut"
      icon={<Scissors size={15} aria-hidden />}
      title={words.title}
      aria-pressed={isOn}
      onClick={() => page.setTool(isOn ? 'select' : 'slice')}
    >
      {words.name}
    </Button>
  );
}

const paces = [null, 'calm', 'lively', 'wild'] as const;

/** Renders the menu of the less common tools: adding a node, changing membership and injecting random faults automatically. */
function MoreToolsMenu() {
  const page = usePage();
  const menu = useActionMenu();
  const { app, stage, faults } = useAllWords();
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
