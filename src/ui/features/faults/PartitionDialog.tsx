/** The dialog for building a custom network partition. */
import { useState } from 'react';
import { type PartitionAssignment, partitionFromCuts, listPartitionGroups } from '../../../session/facts/partitionGroups.ts';
import { buildIsolatingPartition, partitionAroundLeader } from '../../../session/facts/partitionChoices.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { countVotes } from '../../../session/facts/entryCopies.ts';
import { displayedClusterMembership } from '../../../session/facts/members/memberFacts.ts';
import { isAvailable } from '../../../trace/whoLeads.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useAllWords, useLazyDialogWords } from '../../state/language.tsx';
import styles from './PartitionDialog.module.css';

const GROUP_LETTERS = 'ABCDEFGHI';

function PartitionPresets({ stopped, set }: { stopped: readonly string[]; set: (assignment: PartitionAssignment) => void }) {
  const words = useLazyDialogWords().partition;
  const leader = useClusterState((state) => currentLeader(state.frame)?.id ?? null);
  const nodes = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const voters = useClusterState((state) => currentLeader(state.frame)?.config.voters ?? nodes, 'shallow');
  const alone = nodes.length < 2 ? words.oneNode : null;
  const reason = alone ?? (leader === null ? words.nobodyLeads : null);
  const around = (make: (leader: string) => PartitionAssignment) => () => leader !== null && set(make(leader));
  return (
    <div className={styles.shortcuts}>
      <Button disabledReason={reason} onClick={around((id) => partitionAroundLeader(nodes, id, 'minority', voters, stopped))}>
        {words.leaderInMinority}
      </Button>
      <Button disabledReason={reason} onClick={around((id) => partitionAroundLeader(nodes, id, 'majority', voters, stopped))}>
        {words.leaderInMajority}
      </Button>
      <Button disabledReason={reason} onClick={around((id) => buildIsolatingPartition(nodes, id))}>
        {words.isolateLeader}
      </Button>
      <Button disabledReason={alone} onClick={() => set(Object.fromEntries(nodes.map((id, i) => [id, i])))}>
        {words.everybodyAlone}
      </Button>
    </div>
  );
}

/** Lets the user assign each node to a group, and partitions the network so that the groups can't reach each other. */
export function PartitionDialog({ onClose }: { onClose: () => void }) {
  const cluster = useCluster();
  const { title, healAll, noneCut } = useAllWords().faults.partition;
  const words = useLazyDialogWords().partition;
  const frame = useClusterState((state) => state.frame);
  const nodes = frame.nodes.map((node) => node.id);
  const leader = currentLeader(frame)?.id;
  const { config } = displayedClusterMembership(frame);
  const stopped = frame.nodes.filter((node) => !isAvailable(node)).map((node) => node.id);
  // While a lesson asks for a prediction, hide which group has a majority: that may be the answer.
  const asked = frame.hidesConclusions === true;
  const [assignment, setAssignment] = useState(() => partitionFromCuts(nodes, frame.cuts));
  const groups = listPartitionGroups(nodes, assignment);
  const count = (members: readonly string[]) => countVotes(config, (voter) => members.includes(voter), frame);
  const options = nodes.slice(0, GROUP_LETTERS.length).map((_, i) => ({ value: String(i), label: GROUP_LETTERS[i] ?? '' }));
  const isCut = frame.cuts.length > 0;
  const heal = () => {
    if (isCut) void cluster.command({ type: 'heal', links: null });
    onClose();
  };
  const apply = () => {
    if (groups.length < 2) return heal();
    void cluster.command({ type: 'partition', groups });
    onClose();
  };
  return (
    <Dialog
      title={title}
      detail={words.detail}
      onClose={onClose}
      width={560}
      footer={
        <>
          <Button gives="heal" disabledReason={isCut ? null : noneCut} onClick={heal}>
            {healAll}
          </Button>
          <Button look="strong" gives="partition" onClick={apply}>
            {words.apply}
          </Button>
        </>
      }
    >
      <PartitionPresets stopped={stopped} set={setAssignment} />
      <ul className={styles.nodes}>
        {frame.nodes.map(({ id, status }) => (
          <li key={id} className={styles.node}>
            <span className={styles.name}>
              <strong>{id}</strong> {id === leader && <span className={styles.role}>{words.leader}</span>}
              {status !== 'up' && stopped.includes(id) && <span className={styles.role}>{words.status[status]}</span>}
            </span>
            <SegmentedControl
              label={words.groupOf(id)}
              value={String(assignment[id] ?? 0)}
              options={options}
              onChange={(group) => setAssignment({ ...assignment, [id]: Number(group) })}
            />
          </li>
        ))}
      </ul>
      <ul className={styles.groups} aria-label={words.groups} aria-live="polite">
        {groups.map((members) => (
          <li key={members.join()}>
            <span className={styles.members}>{members.join(' ')}</span>
            {!asked && (
              <span className={styles.role}>{words.verdict(count(members), count(members.filter((id) => !stopped.includes(id))))}</span>
            )}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
