/** The notice shown at the step button when stepping forward finds no event of the chosen kind. */
import { useEffect, useState } from 'react';
import { isUp, computeLeadership } from '../../../trace/whoLeads.ts';
import { crashLeader } from '../../../session/page/faultActions.ts';
import type { StepUnit } from '../../../trace/stepUnit.ts';
import { AnchoredPopover } from '../../components/AnchoredPopover.tsx';
import { Button } from '../../components/Button.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/language.tsx';
import styles from './NoNextEventNotice.module.css';
import { raftGuaranteesApply } from '../../../session/facts/clusterFacts.ts';

const AUTO_DISMISS_MS = 4000;

/**
 * Tells the user that stepping the playback found no event of the chosen kind, and closes after a few seconds. If the cluster has
 * a healthy leader, the notice gives that as the reason and may offer to crash the leader. Otherwise it shows `searched`, which
 * says how far the search went, or at the end of a manual run how to go on.
 */
export function NoNextEventNotice({ notice, stepUnit, searched }: { notice: number; stepUnit: StepUnit; searched: string }) {
  const page = usePage();
  const words = useAllWords();
  const [hovered, setHovered] = useState(false);
  const leader = useClusterState(({ frame }) => {
    const { network, cuts, nodes, hidesConclusions } = frame;
    const id = computeLeadership(frame).leader?.id ?? null;
    const allFollowLeader = cuts.length === 0 && nodes.every((node) => isUp(node) && (node.id === id || node.leaderId === id));
    return allFollowLeader && raftGuaranteesApply(frame) && network.mode === 'timed' && hidesConclusions !== true ? id : null;
  });
  const isManual = useClusterState(({ frame }) => frame.network.mode === 'manual' && frame.eventCount === frame.endEvents);
  const reason = isManual ? words.story.manualRun : searched;
  const free = useClusterState(({ story }) => story === null);
  useEffect(() => {
    if (hovered) return;
    const timer = setTimeout(() => page.dismissNotice(notice), AUTO_DISMISS_MS);
    return () => clearTimeout(timer);
  }, [page, notice, hovered]);
  const close = () => page.dismissNotice(notice);
  const crash = () => {
    close();
    crashLeader(page, page.first);
  };
  return (
    <AnchoredPopover
      anchor="step"
      role="alert"
      className={styles.noneAhead}
      onClose={close}
      onPointerEnter={() => setHovered(true)}
      onPointerLeave={() => setHovered(false)}
    >
      <p>{leader === null || stepUnit === 'violation' ? reason : words.transport.grain.noneAhead(stepUnit, leader)}</p>
      {leader !== null && free && stepUnit !== 'commit' && <Button onClick={crash}>{words.faults.crashLeader(leader)}</Button>}
    </AnchoredPopover>
  );
}
