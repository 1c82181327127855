/** The Logs panel: the table of all nodes' Raft logs with its header, sized to the available space. */
import { useMemo, useRef, useState, type ReactNode } from 'react';
import { displayedClusterMembership, voterSetsOf } from '../../../session/facts/members/memberFacts.ts';
import { tolerableNodeFailures } from '../../../session/facts/faultTolerance.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { findDeletedWrites } from '../../../session/facts/deletedWrites.ts';
import type { ReplicaCountingMode } from '../../../session/facts/entryCopies.ts';
import { isFreePlayRun } from '../../../session/facts/story/storyMoments.ts';
import { GlossaryWord } from '../../components/GlossaryText.tsx';
import { useLayoutBreakpoint, useMediaQuery } from '../../state/layoutStore.ts';
import { logColumnRangeOf, chooseCellWidth, matrixSizesFor } from './geometry.ts';
import { LogMatrix } from './LogMatrix.tsx';
import { useColumnsToFit } from './removedEntriesLayout.ts';
import styles from './LogsPanel.module.css';
import { useElementSize } from '../../state/useElementSize.ts';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import { usePartShown } from '../../state/frameParts.ts';

/** The padding on each side of the matrix, in px. */
const PADDING = 16;
/** The width in px that the header needs for the full names of both views and the majority next to them. */
const FULL_HEADER_PX = 490;

/**
 * Shows every node's log. The user chooses whether copies of an entry are counted as the leader knows them or as they really are
 * on disk.
 */
export function LogsPanel() {
  const words = useAllWords().logs;
  const frame = useFrameIgnoringHeartbeats();
  // Lessons strike out the entries that they are about, and a story's writes aren't the user's.
  const isFreePlay = useClusterState(isFreePlayRun);
  const [chosen, setChosen] = useState<ReplicaCountingMode>('leader');
  const layout = useLayoutBreakpoint();
  const mobile = layout === 'mobile';
  const tall = useMediaQuery('(min-height: 960px)');
  const low = useMediaQuery('(max-height: 767px)');
  const narrow = mobile || layout === 'laptop';
  const count = frame.nodes.length;
  const panel = useRef<HTMLElement>(null);
  const { base, hasSnapshot } = logColumnRangeOf(frame.nodes);
  const toFit = useColumnsToFit(frame);
  // Deleted writes keep their columns, so the cells mustn't grow when the logs get shorter.
  const deleted = isFreePlay ? [...findDeletedWrites(frame).values()].flat() : [];
  const columns = Math.max(toFit.columns, ...deleted.map(({ entry }) => entry.index - base + (hasSnapshot ? 1 : 0)));
  const width = useElementSize(panel)?.width ?? 0;
  // If no entry has a command, allow narrow cells that show only the term, so that more entries fit.
  const termsSuffice = deleted.length === 0 && frame.nodes.every(({ entries }) => entries.every(({ command }) => command === null));
  const highestTerm = Math.max(...frame.nodes.map(({ entries }) => entries.at(-1)?.term ?? 0));
  const cell = chooseCellWidth(width - 2 * PADDING - toFit.extraPx, columns, narrow, termsSuffice ? highestTerm : undefined);
  const height = tall ? 'tall' : low ? 'low' : 'usual';
  const plain = !usePartShown('knows');
  const sizes = useMemo(() => matrixSizesFor(count, cell, height), [count, cell, height]);
  const short = width < FULL_HEADER_PX;
  const leader = currentLeader(frame);
  const spare = tolerableNodeFailures(frame);
  const view = leader === null || plain ? 'disks' : chosen;
  return (
    <section ref={panel} className={styles.panel} aria-label={words.title}>
      {!plain && (
        <header className={styles.header}>
          <div className={styles.views} role="group" aria-label={words.views}>
            {leader !== null && (
              <ViewButton on={view === 'leader'} onClick={() => setChosen('leader')}>
                {words.asLeaderSees(leader.id, short)}
              </ViewButton>
            )}
            <ViewButton on={view === 'disks'} onClick={() => setChosen('disks')}>
              {words.onDisks(leader === null, short)}
            </ViewButton>
          </div>
          {frame.hidesConclusions !== true && (
            <span className={styles.majority}>
              <GlossaryWord entry="majority">{words.majority(voterSetsOf(displayedClusterMembership(frame).config, frame))}</GlossaryWord>
              {spare !== null && (
                <span className={styles.spare} title={words.spareTitle(spare)}>
                  {words.spare(spare)}
                </span>
              )}
            </span>
          )}
        </header>
      )}
      <LogMatrix frame={frame} sizes={sizes} view={view} plain={plain} showsDeleted={isFreePlay} />
    </section>
  );
}

function ViewButton({ on, onClick, children }: { on: boolean; onClick: () => void; children: ReactNode }) {
  return (
    <button type="button" className={styles.view} aria-pressed={on} onClick={onClick}>
      {children}
    </button>
  );
}
