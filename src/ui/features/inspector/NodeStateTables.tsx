// The inspector's tables of one node's state: the fields of the paper's Figure 2, and those for leases, reads, membership,
// snapshots and client sessions.

import type { ReactNode } from 'react';
import { allVoters } from '../../../raft/members.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { votesForMajority } from '../../../session/facts/clusterFacts.ts';
import { membershipSeenByNode, voterSetsOf, membershipStatus } from '../../../session/facts/members/memberFacts.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { InspectionWords } from '../../../i18n/catalogue.ts';
import { useInspectionWords, useLazyDialogWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import { ElapsedMs, Countdown, type FieldValueRow, FieldValueTable, ColoredTermNumber } from './InspectorParts.tsx';
import styles from './FactTable.module.css';
import { optionsOfNode } from '../../../trace/nodeOverrides.ts';

/**
 * Shows a node's deadlines and ongoing operations. For a leader these are its lease, quorum check, leadership transfer and
 * membership change. For other nodes, it shows whether they currently ignore vote requests.
 */
function DutiesTable({ node, time }: { node: NodeFrame; time: VirtualMs }) {
  const words = useInspectionWords().inspector.duties;
  const { checkQuorum, electionTimeoutMs } = optionsOfNode(
    useClusterState((state) => state.setup.cluster),
    node,
  );
  const rows =
    node.role === 'leader'
      ? leaderRows(words, node, time, checkQuorum)
      : followerRows(words, node, time, checkQuorum ? electionTimeoutMs[0] : null);
  return rows.length === 0 ? null : <FieldValueTable title={words.title} topic="lease" columns={['']} rows={rows} />;
}

type Duties = InspectionWords['inspector']['duties'];

function leaderRows(
  words: Duties,
  { leaseUntil, quorumDeadline, transfer, change }: NodeFrame,
  time: VirtualMs,
  checkQuorum: boolean,
): FieldValueRow[] {
  const rows: FieldValueRow[] = [];
  if (checkQuorum) {
    const held = leaseUntil !== null && leaseUntil > time;
    rows.push({
      label: words.lease,
      hint: words.leaseHint,
      values: [held ? <Countdown key="l" at={leaseUntil} format={words.ends} /> : words.none],
    });
  }
  if (quorumDeadline !== null) {
    rows.push({ label: words.majorityCheck, hint: words.majorityHint, values: [<Countdown key="q" at={quorumDeadline} />] });
  }
  if (transfer !== null) {
    const { target, told, until } = transfer;
    const format = (left: string | null) => words.transferTo(target, told, left);
    rows.push({
      label: words.transfer,
      hint: words.transferHint,
      values: [until === null ? format(null) : <Countdown key="t" at={until} format={format} />],
    });
  }
  if (change !== null) {
    const { voters, learners, catchUp } = change;
    rows.push({ label: words.change, hint: words.changeHint, values: [[...voters, ...learners.map((id) => `+${id}`)].join(' ')] });
    if (catchUp !== null) {
      const { round, target, until } = catchUp;
      const format = (left: string | null) => words.round(round, target, left);
      rows.push({
        label: words.catchUp,
        hint: words.catchUpHint,
        values: [until === null ? format(null) : <Countdown key="c" at={until} format={format} />],
      });
    } else rows.push({ label: '', values: [words.inLog] });
  }
  return rows;
}

/**
 * Returns the rows for a node that isn't leader. `ignoreVotesMs` is how long it ignores vote requests after hearing from a
 * leader, or null if CheckQuorum is off.
 */
function followerRows(words: Duties, node: NodeFrame, time: VirtualMs, ignoreVotesMs: number | null): FieldValueRow[] {
  const { leaderHeardAt, transfer } = node;
  const rows: FieldValueRow[] = [];
  if (leaderHeardAt !== null)
    rows.push({ label: words.leaderHeard, values: [<ElapsedMs key="h" since={leaderHeardAt} format={words.msAgo} />] });
  if (node.timerRunsFreely && node.leaderId !== null && node.electionAt !== null) {
    rows.push({ label: words.voteRequests, hint: words.keepsLeaderHint, values: [words.keepsLeader] });
  } else if (leaderHeardAt !== null && ignoreVotesMs !== null) {
    const until = leaderHeardAt + ignoreVotesMs;
    rows.push({
      label: words.voteRequests,
      hint: words.loyalHint,
      values: [until > time ? <Countdown key="v" at={until} format={words.ignored} /> : words.lookedAt],
    });
  }
  if (transfer !== null) rows.push({ label: words.transfer, hint: words.handedOverHint, values: [words.handedOver(transfer.target)] });
  return rows;
}

/** Renders all tables of one node's state, starting with those of the paper's Figure 2. */
export function NodeStateTables({ node, time }: { node: NodeFrame; time: VirtualMs }) {
  const words = useInspectionWords().inspector.state;
  const up = node.status !== 'down';
  return (
    <>
      <FieldValueTable
        title={words.persistent}
        topic="disk"
        columns={[words.onDisk, up ? words.notFsynced : '']}
        rows={[
          {
            label: 'currentTerm',
            values: [
              <ColoredTermNumber key="t" term={node.diskTerm} />,
              up && node.currentTerm !== node.diskTerm ? <ColoredTermNumber key="m" term={node.currentTerm} /> : '',
            ],
          },
          {
            label: 'votedFor',
            values: [
              node.diskVotedFor,
              up && (node.votedFor !== node.diskVotedFor || node.currentTerm !== node.diskTerm) ? (node.votedFor ?? 'null') : '',
            ],
          },
          { label: 'log[]', values: [words.diskLog(node), up ? words.memoryLog(node) : ''] },
        ]}
      />
      {up && (
        <FieldValueTable
          title={words.volatile}
          columns={['', '']}
          rows={[
            { label: 'commitIndex', values: [node.commitIndex, ''] },
            { label: 'lastApplied', values: [node.lastApplied, ''] },
            ...(node.role === 'leader' ? [] : [{ label: words.knownLeader, values: [node.leaderId, ''] }]),
          ]}
        />
      )}
      {up && node.role === 'leader' && <LeaderTable node={node} />}
      {up && (node.role === 'candidate' || node.role === 'preCandidate') && <VotesTable node={node} />}
      {up && <DutiesTable node={node} time={time} />}
      {up && <ReadsTable node={node} />}
      <ConfigTable node={node} />
      <IncomingSnapshotTable node={node} />
      <SnapshotTable node={node} />
      {up && <SessionsTable node={node} />}
    </>
  );
}

function LeaderTable({ node }: { node: NodeFrame }) {
  const words = useInspectionWords().inspector.state;
  const nodes = useClusterState(({ frame }) => frame.nodes, 'shallow');
  const peers = nodes.flatMap(({ id }) => {
    const known = node.progress[id];
    return known === undefined ? [] : [[id, known] as const];
  });
  if (peers.length === 0) return null;
  const short = peers.length > 4;
  const row = (label: string, hint: string, value: (progress: (typeof peers)[number][1]) => ReactNode): FieldValueRow => ({
    label,
    hint,
    values: peers.map(([, progress]) => value(progress)),
  });
  return (
    <FieldValueTable
      title={words.leader}
      columns={peers.map(([id]) => (
        <strong key={id}>{id}</strong>
      ))}
      rows={[
        row('nextIndex[]', words.nextHint, (progress) => progress.nextIndex),
        row('matchIndex[]', words.matchHint, (progress) => progress.matchIndex),
        row(short ? words.stateShort : words.state, words.stateHint, (progress) => words.peerState(progress.state, short)),
        ...(peers.some(([, progress]) => progress.state === 'snapshot')
          ? [row(words.chunkAt, words.chunkHint, (progress) => (progress.state === 'snapshot' ? progress.snapshotOffset : '–'))]
          : []),
        row(words.heard, words.heardHint, (progress) => <ElapsedMs key="h" since={progress.heardAt} />),
        row(words.rollbacks, words.rollbacksHint, (progress) => progress.rollbacks),
      ]}
    />
  );
}

function VotesTable({ node }: { node: NodeFrame }) {
  const words = useInspectionWords().inspector.state;
  return (
    <FieldValueTable
      title={node.role === 'candidate' ? words.candidate : words.preCandidate}
      columns={[words.needs(votesForMajority(node.config, node))]}
      rows={allVoters(node.config).map((id) => ({ label: words.voteOf(id), values: [words.vote(node.votes[id])] }))}
    />
  );
}

/** Lists the reads that are waiting for a majority to confirm the leader, or for their read index to be applied (thesis §6.4). */
function ReadsTable({ node }: { node: NodeFrame }) {
  const words = useInspectionWords().inspector.reads;
  const { reads, followerReads = [] } = node;
  if (reads.length + followerReads.length === 0) return null;
  return (
    <FieldValueTable
      title={words.title}
      columns={[words.atIndex, words.confirmed]}
      rows={[
        ...reads.map(({ request, key, mode, readIndex, round, follower }) => ({
          label: follower === undefined ? `${key} (${words.mode(mode)})` : words.forFollower(follower),
          hint:
            follower !== undefined
              ? words.roundHint(round)
              : round === 0
                ? words.applyHint(request)
                : words.hint(request, round, readIndex),
          values: [readIndex ?? words.waitsForTerm, readIndex === null || round === 0 ? '' : words.confirmations(node, round)],
        })),
        ...followerReads.map(({ request, key, leader, readIndex }) => ({
          label: `${key} (${words.mode('follower')})`,
          hint: words.applyHint(request),
          values: [readIndex ?? words.asks(leader), ''],
        })),
      ]}
    />
  );
}

/** The most sessions to list. The rest are only counted. */
const MAX_LISTED_SESSIONS = 12;

/** Lists the client sessions in the node's state machine, most recently used first (thesis §6.3). */
function SessionsTable({ node: { sessions } }: { node: NodeFrame }) {
  const words = useInspectionWords().inspector.sessions;
  if (sessions.size === 0) return null;
  const newest = [...sessions].sort(([, a], [, b]) => b.usedAt - a.usedAt);
  const more = newest.length - MAX_LISTED_SESSIONS;
  return (
    <FieldValueTable
      title={words.title}
      topic="sessions"
      columns={[words.last, words.returned, words.entry]}
      rows={[
        ...newest.slice(0, MAX_LISTED_SESSIONS).map(([client, { seq, result, usedAt, expired }]) => ({
          label: client,
          hint: words.hint(client),
          values: expired ? [words.expired, '', usedAt] : [`#${seq}`, result === null ? words.ok : String(result), usedAt],
        })),
        ...(more > 0 ? [{ label: words.more(more), values: ['', '', ''] }] : []),
      ]}
    />
  );
}

/** Shows the configuration that the node uses: its log index, whether it is committed, and the majority of each voter set (paper §6). */
function ConfigTable({ node }: { node: NodeFrame }) {
  const { config: words } = useInspectionWords().inspector;
  const { members } = useLazyDialogWords();
  const { config, index, committed } = membershipSeenByNode(node);
  return (
    <FieldValueTable
      title={words.title}
      topic="voters"
      columns={[<span key="s">{words.since(index, committed)}</span>]}
      rows={[
        ...voterSetsOf(config, node).map(({ name, voters, majority }) => ({
          label: members.halves[name],
          hint: words.inForceHint,
          values: [words.half(voters, majority)],
        })),
        ...(config.learners.length > 0 ? [{ label: words.learners, hint: words.learnersHint, values: [config.learners.join(' ')] }] : []),
        { label: words.inIt(node.id), values: [members.memberships[membershipStatus(config, node.id)]] },
      ]}
    />
  );
}

/** Shows the snapshot that replaces the node's compacted entries (paper §7). */
function SnapshotTable({ node: { snapshot, logBeforeSnapshot, snapshotIndex, snapshotTerm } }: { node: NodeFrame }) {
  const words = useInspectionWords().inspector.snapshot;
  if (snapshotIndex === 0) return null;
  const rows = [
    {
      label: words.lastEntry,
      hint: words.lastEntryHint,
      values: [
        <span key="i">
          {words.indexAndTerm(snapshotIndex)}
          <ColoredTermNumber term={snapshotTerm} />
        </span>,
      ],
    },
  ];
  if (snapshot === null) return <FieldValueTable title={words.title} columns={['']} rows={rows} />;
  const { bytes, keys, sessions, config, trailing } = snapshot;
  const row = (label: string, value: string) => ({ label, values: [<span key="v">{value}</span>] });
  return (
    <FieldValueTable
      title={words.title}
      columns={['']}
      rows={[
        ...rows,
        ...(trailing ? [row(words.kept, words.keptRange(snapshotIndex - trailing.length + 1, snapshotIndex))] : []),
        row(words.size, words.characters(bytes)),
        row(words.onDisk, words.durable(logBeforeSnapshot === undefined)),
        row(words.holds, words.contents(keys, sessions)),
        row(words.configuration, words.members(config)),
      ]}
    />
  );
}

/** Shows the progress of a snapshot that the node is receiving in chunks (paper §7). A crash loses the chunks received so far. */
function IncomingSnapshotTable({ node: { incoming } }: { node: NodeFrame }) {
  const words = useInspectionWords().inspector.snapshot;
  if (incoming === null) return null;
  const { leader, lastIncludedIndex, lastIncludedTerm, bytes, total } = incoming;
  return (
    <FieldValueTable
      title={words.incoming}
      columns={[words.from(leader)]}
      rows={[
        {
          label: words.lastEntry,
          values: [
            <span key="i">
              {words.indexAndTerm(lastIncludedIndex)}
              <ColoredTermNumber term={lastIncludedTerm} />
            </span>,
          ],
        },
        {
          label: words.received,
          hint: words.receivedHint,
          values: [
            <span key="b">
              {words.bytes(bytes, total)}
              {total !== null && <progress className={styles.bar} max={total} value={bytes} aria-label={words.receivedLabel} />}
            </span>,
          ],
        },
      ]}
    />
  );
}
