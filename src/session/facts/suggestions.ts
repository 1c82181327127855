/** Chooses the suggestions that the default layout shows at the current moment: up to three actions to try, and one "why?" question. */
import { isJoint } from '../../raft/configAt.ts';
import type { DictCommand, NodeId } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { ClusterSelection, ClusterState } from '../contract/cluster.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { firstConflictIndex, highestCommittedIndex, leadershipInFrame, currentLeader, logEntryAt, canSend } from './clusterFacts.ts';
import { eventAt } from './eventWindow.ts';
import type { FaultResult } from './headline/faultResults.ts';
import { narrationFacts } from './headline/narrationFacts.ts';
import { candidatesAboveTerm, canWinElection } from './headline/electionFacts.ts';
import { displayedClusterMembership, membershipStatus } from './members/memberFacts.ts';
import { planPartition } from './partitionShapes.ts';

/** An action that the page suggests to the user. `command` is null if the action needs a leader and there is none. */
export type SuggestedAction = {
  readonly command: RunCommand | null;
  /** True for the action that a guided mode asks for. */
  readonly isNext?: boolean;
} & (
  | { readonly kind: 'write'; readonly key: string; readonly value: string }
  | { readonly kind: 'crash' | 'restart'; readonly node: NodeId | null }
  | { readonly kind: 'resume' | 'freeSpace'; readonly node: NodeId }
  | { readonly kind: 'cut' | 'heal' }
);

/**
 * Returns the suggested actions in a fixed order: write a value, crash the leader, partition the network. While a fault is
 * active, its repair takes its place.
 */
export function suggestActions(frame: Frame, leader = currentLeader(frame)?.id ?? null): SuggestedAction[] {
  const [key, value] = nextWrite(frame);
  const actions: SuggestedAction[] = [
    { kind: 'write', key, value, command: leader === null ? null : { type: 'propose', to: leader, command: { set: [key, value] } } },
    suggestNodeRepair(frame) ?? { kind: 'crash', node: leader, command: leader === null ? null : { type: 'crash', node: leader } },
  ];
  if (frame.cuts.length > 0) return [...actions, { kind: 'heal', command: { type: 'heal', links: null } }];
  const halves = planPartition(frame, 'halves');
  return typeof halves === 'string' ? actions : [...actions, { kind: 'cut', command: halves.commands[0] ?? null }];
}

/** Returns the repair of a member that is down or frozen, or null if there is none. */
function suggestNodeRepair(frame: Frame): SuggestedAction | null {
  const { config } = displayedClusterMembership(frame);
  const members = frame.nodes.filter(({ id }) => membershipStatus(config, id) !== 'outside');
  const node =
    members.find(({ status, diskMode }) => status === 'down' && diskMode !== 'full') ??
    members.find(({ status }) => status === 'down') ??
    // A slow node's stall ends by itself.
    members.find(({ status, slow }) => status === 'paused' && !slow?.stall);
  return node === undefined ? null : repairOfNode(node);
}

/** Returns the next step towards running for a node that is down or frozen. With a full disk, it would stop again after a restart. */
export function repairOfNode({ id: node, status, diskMode }: NodeFrame): SuggestedAction {
  if (status === 'paused') return { kind: 'resume', node, command: { type: 'resume', node } };
  return diskMode === 'full'
    ? { kind: 'freeSpace', node, command: { type: 'nodeDisk', node, mode: 'timed' } }
    : { kind: 'restart', node, command: { type: 'restart', node } };
}

/** The values of the suggested writes. They are words, so that nobody mistakes them for terms or indexes. */
const VALUES = ['apple', 'pear', 'plum', 'fig', 'kiwi', 'lime', 'mango', 'peach', 'grape', 'lemon', 'melon', 'olive'];

/** Returns the key that the user wrote last and the next word as its value, so that successive writes look different in the logs. */
function nextWrite({ userActions }: Frame): readonly [key: string, value: string] {
  const writes = (userActions?.writes ?? []).flatMap(({ command }) => ('set' in command ? [command.set] : []));
  const last = writes.map(([, value]) => VALUES.indexOf(value)).findLast((at) => at >= 0) ?? -1;
  return [writes.at(-1)?.[0] ?? 'x', VALUES[(last + 1) % VALUES.length] ?? ''];
}

type SelectionOf<K extends ClusterSelection['kind']> = Extract<ClusterSelection, { readonly kind: K }>;

/**
 * A "why?" question that the page suggests, and the item whose inspector answers it. For a node or an entry, `kind` is the key
 * that `whyQuestionKeyOf` returns.
 */
export type SuggestedWhyQuestion =
  /** `hopeless` is true if the question is about a candidate that cannot win. */
  | { readonly kind: 'thinksItLeads' | 'notElected' | 'leads' | 'joint'; readonly about: SelectionOf<'node'>; readonly hopeless?: boolean }
  | { readonly kind: 'new' | 'getsSnapshot'; readonly about: SelectionOf<'node'> }
  | { readonly kind: 'down'; readonly about: SelectionOf<'node'>; readonly hasStopped: boolean }
  | { readonly kind: 'waits' | 'committed'; readonly about: SelectionOf<'entry'>; readonly write: DictCommand }
  | { readonly kind: 'stepDown' | 'gotSnapshot'; readonly about: SelectionOf<'event'>; readonly node: NodeId }
  | { readonly kind: 'deleted'; readonly about: SelectionOf<'event'>; readonly write: DictCommand };

/**
 * Suggests a "Why?" question about the most surprising thing in the cluster, such as a lost write, a stale leader or a candidate.
 * Null if there is no running leader and nothing else to ask about.
 */
export function suggestWhyQuestion({ frame, events }: Pick<ClusterState, 'frame' | 'events'>): SuggestedWhyQuestion | null {
  const facts = narrationFacts(frame);
  const topic = facts.kind;
  const write = topic === 'write' || (topic !== 'broken' && isLatestWriteWaiting(frame)) ? frame.userActions?.writes.at(-1) : undefined;
  const deletion = write?.fate === 'gone' ? eventAt(events, write.deletions.at(-1)?.event ?? null) : null;
  if (write !== undefined && deletion !== null)
    return { kind: 'deleted', about: { kind: 'event', event: deletion.id }, write: write.command };
  const aboutOutcome = facts.kind === 'fault' ? questionAboutOutcome(facts.fault) : null;
  if (aboutOutcome !== null && eventAt(events, aboutOutcome.about.event) !== null) return aboutOutcome;
  const { leader, replaced, old } = leadershipInFrame(frame);
  const of = ({ id }: { id: NodeId }) => ({ kind: 'node', node: id }) as const;
  const unaware = replaced.find(({ id, status }) => status === 'up' && old.has(id));
  if (unaware !== undefined) return { kind: 'thinksItLeads', about: of(unaware) };
  const [candidate] = candidatesAboveTerm(frame, leader?.currentTerm ?? 0).sort((a, b) => b.currentTerm - a.currentTerm);
  if (candidate !== undefined) return { kind: 'notElected', about: of(candidate), hopeless: !canWinElection(frame, candidate) };
  if (leader?.status !== 'up') {
    const down = frame.nodes.find(({ status }) => status === 'down');
    return down === undefined ? null : { kind: 'down', about: of(down), hasStopped: down.error !== null };
  }
  if (old.has(leader.id)) return { kind: 'thinksItLeads', about: of(leader) };
  if (write === undefined || write.entry === null || logEntryAt(leader, write.entry.index)?.term !== write.entry.term)
    return isJoint(leader.config) ? { kind: 'joint', about: of(leader) } : questionUnderStableLeader(frame, leader);
  const about = { kind: 'entry', node: leader.id, index: write.entry.index } as const;
  return { kind: write.fate === 'committed' ? 'committed' : 'waits', about, write: write.command };
}

/** Asks about a node that is receiving a snapshot or waits to be added, and otherwise about the election. */
function questionUnderStableLeader(frame: Frame, leader: NodeFrame): SuggestedWhyQuestion {
  const running = frame.nodes.filter(({ status }) => status === 'up');
  const receiver = running.find(({ id, commitIndex, leaderId, currentTerm }) => {
    const progress = leader.progress[id];
    const follows = leaderId === leader.id && currentTerm === leader.currentTerm && canSend(frame, leader.id, id);
    return follows && progress?.state === 'snapshot' && progress.snapshotIndex > commitIndex;
  });
  if (receiver !== undefined) return { kind: 'getsSnapshot', about: { kind: 'node', node: receiver.id } };
  const newcomer = running.find(
    (node) =>
      leader.progress[node.id] === undefined &&
      node !== leader &&
      membershipStatus(node.config, node.id) === 'outside' &&
      node.currentTerm === 0,
  );
  return { kind: newcomer === undefined ? 'leads' : 'new', about: { kind: 'node', node: (newcomer ?? leader).id } };
}

/** Returns the question about the event that explains the outcome in the headline, if there is such an event. */
function questionAboutOutcome(fault: FaultResult): Extract<SuggestedWhyQuestion, { about: SelectionOf<'event'> }> | null {
  const [snapshot] = 'snapshots' in fault ? fault.snapshots : [];
  if (snapshot !== undefined && snapshot.sent !== null)
    return { kind: 'gotSnapshot', about: { kind: 'event', event: snapshot.sent }, node: snapshot.node };
  if (fault.kind !== 'membersChanged' || fault.steppedDown === null) return null;
  return { kind: 'stepDown', about: { kind: 'event', event: fault.event }, node: fault.steppedDown };
}

/** Unlike the narration of a write, this predicts nothing, so it doesn't need Raft's guarantees. */
function isLatestWriteWaiting(frame: Frame): boolean {
  const write = frame.userActions?.writes.at(-1);
  const leader = currentLeader(frame);
  if (frame.hidesConclusions || leader === null || write?.reply !== 'pending' || write.entry === null) return false;
  return highestCommittedIndex(frame) < write.entry.index && write.entry.index < firstConflictIndex(frame, leader);
}
