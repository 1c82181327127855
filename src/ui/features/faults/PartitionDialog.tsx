/** The dialog for building a custom network partition. */
import { useState } from 'react';
import { type PartitionAssignment, partitionFromCuts, listPartitionGroups } from '../../../session/facts/partitionGroups.ts';
import { buildIsolatingPartition, countPartitionGroupVoters, partitionAroundLeader } from '../../../session/facts/partitionChoices.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { displayedClusterMembership } from '../../../session/facts/members/memberFacts.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/language.tsx';
import styles from './PartitionDialog.module.css';

const GROUP_LETTERS = 'ABCDEFGHI';

function PartitionPresets({ down, set }: { down: readonly string[]; set: (assignment: PartitionAssignment) => void }) {
  const words = useAllWords().faults.partition;
  const leader = useClusterState((state) => currentLeader(state.frame)?.id ?? null);
  const nodes = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const voters = useClusterState((state) => currentLeader(state.frame)?.config.voters ?? nodes, 'shallow');
  const alone = nodes.length < 2 ? words.oneNode : null;
  const reason = alone ?? (leader === null ? words.nobodyLeads : null);
  const around = (make: (leader: string) => PartitionAssignment) => () => leader !== null && set(make(leader));
  return (
    <div className={styles.shortcuts}>
      <Button disabledReason={reason} onClick={around((id) => partitionAroundLeader(nodes, id, 'minority', voters, down))}>
        {words.leaderInMinority}
      </Button>
      <Button disabledReason={reason} onClick={around((id) => partitionAroundLeader(nodes, id, 'majority', voters, down))}>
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
  const words = useAllWords().faults.partition;
  const nodes = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const leader = useClusterState((state) => currentLeader(state.frame)?.id ?? null);
  const voters = useClusterState((state) => displayedClusterMembership(state.frame).config.voters, 'shallow');
  const down = useClusterState((state) => state.frame.nodes.flatMap(({ id, status }) => (status === 'down' ? [id] : [])), 'shallow');
  // While a lesson asks for a prediction, hide which group has a majority: that may be the answer.
  const asked = useClusterState((state) => state.frame.hidesConclusions === true);
  const enough = useClusterState((state) => state.frame.enough);
  const [assignment, setAssignment] = useState(() => partitionFromCuts(nodes, cluster.store.getState().frame.cuts));
  const groups = listPartitionGroups(nodes, assignment);
  const count = (members: readonly string[]) => countPartitionGroupVoters(members, voters, enough === undefined ? {} : { enough });
  const options = nodes.slice(0, GROUP_LETTERS.length).map((_, i) => ({ value: String(i), label: GROUP_LETTERS[i] ?? '' }));
  const apply = () => {
    void cluster.command(groups.length < 2 ? { type: 'heal', links: null } : { type: 'partition', groups });
    onClose();
  };
  return (
    <Dialog
      title={words.title}
      detail={words.detail}
      onClose={onClose}
      width={560}
      footer={
        <>
          <Button
            gives="heal"
            onClick={() => {
              void cluster.command({ type: 'heal', links: null });
              onClose();
            }}
          >
            {words.healAll}
          </Button>
          <Button look="strong" gives="partition" onClick={apply}>
            {words.apply}
          </Button>
        </>
      }
    >
      <PartitionPresets down={down} set={setAssignment} />
      <ul className={styles.nodes}>
        {nodes.map((id) => (
          <li key={id} className={styles.node}>
            <span className={styles.name}>
              <strong>{id}</strong> {id === leader && <span className={styles.role}>{words.leader}</span>}
              {down.includes(id) && <span className={styles.role}>{words.down}</span>}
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
              <span className={styles.role}>{words.verdict(count(members), count(members.filter((id) => !down.includes(id))))}</span>
            )}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
