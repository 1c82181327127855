/** The dialog for proposing a change of the cluster's membership. */
import { useState } from 'react';
import type { RaftOptions } from '../../../raft/types.ts';
import type { ClientRequestRefusal } from '../../../session/contract/refusalReason.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import {
  displayedClusterMembership,
  membershipStatus,
  type MemberRole,
  type MemberRoles,
  memberRolesOf,
  targetMembersOf,
} from '../../../session/facts/members/memberFacts.ts';
import { symmetricDifference, type ConfigChangePlan, planConfigChange } from '../../../session/facts/members/configChangePlan.ts';
import { describeClientRequestRefusal } from '../../../session/facts/members/requestRefusal.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { scrollIntoView } from '../../components/scrollIntoView.ts';
import { SegmentedControl } from '../../components/Controls.tsx';
import { addNode, sendToBothLeaders, waitForRequestReply } from '../../state/clusterActions.ts';
import { useLazyDialogWords, useWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useUiState } from '../../state/uiStore.ts';
import styles from './MembersDialog.module.css';

const memberRoles: readonly MemberRole[] = ['voter', 'learner', 'out'];

/**
 * Lets the user make each node a voter, a learner or a non-member, and proposes all of that as one membership change. Previews
 * the steps of the change, and shows the reason if the leader refuses it.
 */
export function MembersDialog({ onClose }: { onClose: () => void }) {
  const { app } = useWords();
  const words = useLazyDialogWords().members;
  const page = usePage();
  const cluster = useCluster();
  const frame = useClusterState((state) => state.frame);
  const membership = useClusterState((state) => state.setup.cluster.options.membership);
  const starting = useUiState((state) => state.startingNode);
  const leader = currentLeader(frame);
  const activeConfig = displayedClusterMembership(frame);
  const nodes = frame.nodes.map((node) => node.id);
  const now = memberRolesOf(nodes, activeConfig.config);
  // Store only the user's choices. All other nodes follow the current configuration, even if it changes while the dialog is open.
  const [chosen, setChosen] = useState<MemberRoles>({});
  const [refused, setRefused] = useState<ClientRequestRefusal | null>(null);
  const target = targetMembersOf(nodes, { ...now, ...chosen });
  const plan = planConfigChange(activeConfig.config, target, membership, leader?.id ?? null);
  const moved =
    symmetricDifference(activeConfig.config.voters, target.voters).length +
    symmetricDifference(activeConfig.config.learners, target.learners).length;
  const disabledReason = leader === null ? words.nobodyToAsk : moved === 0 ? words.nothingChanges : null;
  const propose = async () => {
    if (leader === null) return;
    setRefused(null);
    const result = await sendToBothLeaders(page, cluster, { type: 'change', via: leader.id, ...target });
    if (result === null) return;
    const request = cluster.store.getState().frame.requests.find(({ id }) => id === result.request);
    if (request?.status !== 'refused') onClose();
    const answer = await waitForRequestReply(cluster, result);
    if (answer?.status !== 'refused') return;
    // An immediate refusal is shown in the dialog. A later one, such as for a node that never caught up, becomes a notice,
    // because the dialog has closed.
    const refusal = describeClientRequestRefusal(answer, cluster.store.getState().events);
    setRefused(refusal);
    if (answer.resolvedAt !== answer.submittedAt) page.notify('info', { kind: 'requestRefused', ...refusal });
  };
  return (
    <Dialog
      title={words.title}
      detail={<RichTextView text={words.now(activeConfig)} noLinks />}
      onClose={onClose}
      width={560}
      footer={
        <>
          <Button
            gives="addNode"
            disabledReason={starting === null ? null : app.noNodeAdded.starting(starting)}
            onClick={() => void addNode(page, cluster)}
          >
            {app.menu.addNode}
          </Button>
          <Button look="strong" gives="change" disabledReason={disabledReason} onClick={() => void propose()}>
            {words.propose}
          </Button>
        </>
      }
    >
      <ul className={styles.nodes}>
        {frame.nodes.map(({ id, status }) => (
          <li key={id} className={styles.node} data-changed={(chosen[id] ?? now[id]) !== now[id] || undefined}>
            <span className={styles.name}>
              <strong>{id}</strong>{' '}
              <span className={styles.role}>
                {id === leader?.id ? words.leader : words.memberships[membershipStatus(activeConfig.config, id)]}
                {status === 'down' && words.crashed}
              </span>
            </span>
            <SegmentedControl
              label={words.placeOf(id)}
              value={chosen[id] ?? now[id] ?? 'out'}
              options={memberRoles.map((value) => ({ value, ...words.seats[value] }))}
              onChange={(role) => {
                setChosen({ ...chosen, [id]: role });
                setRefused(null);
              }}
            />
          </li>
        ))}
      </ul>
      <PlanView plan={plan} option={membership} />
      {refused !== null && (
        <p ref={scrollIntoView} role="alert" className={styles.refused}>
          <RichTextView text={words.refused(refused)} />
        </p>
      )}
    </Dialog>
  );
}

/** Previews a membership change: a summary, and the majorities needed at each step. */
function PlanView({ plan, option }: { plan: ConfigChangePlan; option: RaftOptions['membership'] }) {
  const words = useLazyDialogWords().members;
  const { kind, steps } = plan;
  return (
    <section className={styles.plan} aria-label={words.willHappen} aria-live="polite" data-kind={kind}>
      <h3>{words.plans[kind === 'none' ? option : kind]}</h3>
      <p>
        <RichTextView text={words.plan(plan)} noLinks />
      </p>
      {steps.length > 0 && (
        <ol className={styles.steps}>
          {steps.map((halves, i) => (
            <li key={i}>
              {halves.map(({ name, voters, majority }) => (
                <span key={name} className={styles.half}>
                  <span className={styles.majority}>{words.majority(majority, voters.length)}</span>
                  <span className={styles.members}>{voters.join(' ')}</span>
                  {halves.length > 1 && <span className={styles.role}>{words.halves[name]}</span>}
                </span>
              ))}
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
