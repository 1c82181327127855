/** The stage of a lesson, a story or a task: one line over it, and under it what the reader can do. */
import { Ellipsis, Scissors, SquareTerminal } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import { nodeOf } from '../../../session/facts/clusterFacts.ts';
import { dictTable } from '../../../session/facts/dictionaries.ts';
import { tellsStory } from '../../../session/facts/story/moments.ts';
import { latestViolation } from '../../../session/facts/violations.ts';
import type { Words } from '../../../words/catalogue.ts';
import { plain } from '../../../words/text.ts';
import { Button } from '../../components/Button.tsx';
import { IconMenu } from '../../components/IconMenu.tsx';
import { ContextMenu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { Spoken } from '../../components/Spoken.tsx';
import { AutopilotBar } from '../../features/faults/AutopilotBar.tsx';
import { NetworkPopover } from '../../features/faults/NetworkPopover.tsx';
import { PartitionButton } from '../../features/faults/PartitionButton.tsx';
import { HeadlineTitle } from '../../features/stage/HeadlineTitle.tsx';
import { type MenuTools, messageMenu, nodeMenu, type StageMenu } from '../../features/stage/menus.ts';
import { StageField } from '../../features/stage/StagePanel.tsx';
import { useHeadline } from '../../features/stage/useHeadline.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { hurry } from '../../state/storyWalk.ts';
import { showTab } from '../../state/uiStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { MoreTools } from '../MoreTools.tsx';
import styles from './ToldFrame.module.css';

const QUIET_MS = 1000;

interface ToldStageProps {
  readonly acts: boolean;
  readonly tools: boolean;
  /** Shows the client's form; null: it's in sight, or isn't needed. */
  readonly onWrite: (() => void) | null;
  /** Stands at the end of the line. */
  readonly corner: ReactNode;
}

export function ToldStage({ acts, tools, onWrite, corner }: ToldStageProps) {
  const page = usePage();
  // A click that skips to a question's outcome chooses nothing, or its answer would cover the text.
  const skip = (): void => {
    if (hurry(page)) page.first.select(null);
  };
  return (
    <div className={styles.stage}>
      <div className={styles.over}>
        <Line />
        {corner}
      </div>
      <AutopilotBar />
      <div className={styles.field} onClick={skip}>
        <StageField />
      </div>
      {acts && <Acts />}
      {(tools || onWrite !== null) && <Tools network={tools} onWrite={onWrite} />}
    </div>
  );
}

function Tools({ network, onWrite }: { network: boolean } & Pick<ToldStageProps, 'onWrite'>) {
  const page = usePage();
  const { stage, told } = useAllWords();
  const write = onWrite !== null;
  const slices = usePageState((state) => state.tool === 'slice');
  return (
    <div className={styles.tools} role="toolbar" aria-label={stage.toolbar} data-write={write || undefined}>
      {write && (
        <Button look="quiet" icon={<SquareTerminal size={15} aria-hidden />} onClick={onWrite}>
          {told.write}
        </Button>
      )}
      {network && (
        <>
          <Button
            look="quiet"
            icon={<Scissors size={15} aria-hidden />}
            title={stage.tools.slice.title}
            aria-pressed={slices}
            onClick={() => page.setTool(slices ? 'select' : 'slice')}
          >
            {stage.tools.slice.name}
          </Button>
          <PartitionButton />
          <NetworkPopover />
          <MoreTools />
        </>
      )}
    </div>
  );
}

function Line() {
  const words = useAllWords();
  const { title } = useHeadline();
  const alarm = useClusterState((state) => alarmOf(state, words));
  const text = alarm ?? title.map((sentence) => plain(sentence.text)).join(' ');
  return (
    <>
      <h2 className={styles.line} title={text} data-alarm={alarm !== null || undefined}>
        {alarm ?? <HeadlineTitle title={title} />}
      </h2>
      <Spoken text={text} quietMs={QUIET_MS} first={text} />
    </>
  );
}

/** What went wrong, in one plain sentence; null: nothing has. A story says that in its text. */
function alarmOf(state: ClusterState, { told, breach }: Words): string | null {
  const violation = tellsStory(state) ? null : latestViolation(state.frame);
  if (violation === null) return null;
  const { conflicts, columns } = dictTable(state.frame.nodes);
  const [key] = conflicts;
  if (key === undefined) return plain(breach(violation.detail));
  const sides = columns.filter(({ wrong }) => wrong).map(({ node, dict }) => ({ node, value: dict.get(key) }));
  return told.differs(key, sides);
}

/** The menu of the chosen node or message as a row, so that a task's goals stay in view while the reader acts. */
function Acts() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords();
  const { acts } = words.told;
  const row = useRef<HTMLDivElement>(null);
  const [next, setNext] = useState<StageMenu | null>(null);
  const selection = useClusterState((state) => state.selection);
  const node = useClusterState(({ frame }) => (selection?.kind === 'node' ? nodeOf(frame, selection.node) : null)) ?? null;
  const message = useClusterState(({ frame }) =>
    frame.inFlight.find(({ id }) => selection?.kind === 'message' && id === selection.message),
  );
  const tools: MenuTools = {
    words,
    sendTo: () => page.setTool('client'),
    openNext: (label, entries) => setNext({ at: row.current?.getBoundingClientRect() ?? { x: 0, y: 0 }, label, entries }),
  };
  const entries = (): MenuEntry[] =>
    node !== null ? nodeMenu(page, cluster, node, tools) : message === undefined ? [] : messageMenu(cluster, words.stage, message);
  const { crash, restart, campaign, deliver, drop } = words.stage.menu;
  const usual = entries().flatMap((entry) =>
    entry !== 'separator' && [crash, restart, campaign, deliver, drop].includes(entry.label) ? [entry] : [],
  );
  return (
    <div ref={row} className={styles.acts} role="group" aria-label={acts.label}>
      {usual.length === 0 ? <p className="clip">{acts.choose}</p> : <strong>{node?.id ?? acts.message}</strong>}
      {usual.map(({ label, run, disabledReason = null }, i) => (
        <Button key={i} disabledReason={disabledReason} onClick={run}>
          {label}
        </Button>
      ))}
      {usual.length > 0 && <IconMenu label={acts.more} icon={<Ellipsis size={16} />} entries={entries} />}
      {selection !== null && (
        <Button look="quiet" onClick={() => showTab('phone', 'inspector')}>
          {acts.why}
        </Button>
      )}
      {next !== null && <ContextMenu {...next} onClose={() => setNext(null)} />}
    </div>
  );
}
