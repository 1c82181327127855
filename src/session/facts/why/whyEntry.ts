// Explains why a log entry is committed, is not committed yet, or never will be (paper §5.3, §5.4.2).

import { rulesWithBugs } from '../../../bugs/registry.ts';
import type { Message } from '../../../raft/messages.ts';
import { allVoters } from '../../../raft/members.ts';
import { paperRules } from '../../../raft/rules.ts';
import type { ClientId, Entry, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import {
  highestCommittedIndex,
  committedTermAt,
  firstConflictIndex,
  firstDoomedIndex,
  logEntryAt,
  entryCommitStatus,
  mayShowPredictions,
  canSend,
  hasNoNewerLog,
  isLinkCut,
  lastDiscardedIndex,
  lastLogIndex,
  currentLeader,
  findNode,
  storedEntryAt,
  termAt,
  votesForMajority,
} from '../clusterFacts.ts';
import { countVotes } from '../entryCopies.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward, findEventForward, findLastDecisionEvent, findEventDecisionNote } from '../findEvents.ts';
import { displayedClusterMembership } from '../members/memberFacts.ts';
import { buildCauseChain, eventCauseLink } from './causeChain.ts';
import { buildExpectedArrivalSteps } from './commitProspects.ts';
import { deliverableMessages, isStuckOnLostEntries } from '../deliveryProspects.ts';
import { acknowledgesEntry, lostEntriesRemarks, messagesInInbox } from './commitProspects.ts';
import { buildSupportingFactEvidence, buildNumberComparison, buildRaftRuleEvidence } from './check.ts';
import { makeExplanation } from './makeExplanation.ts';
import type {
  CauseChainStep,
  EntryReplicationByVoter,
  EntryReplicationState,
  EntryBeingExplained,
  VoterSetWithoutQuorum,
  Explanation,
  ExplanationRemark,
} from './whyQuestions.ts';
import { votersAtDecision } from './earlierVoters.ts';
import { countVotesOfNode } from './nodeQuorum.ts';

/** Describes what one node holds at the index of a given log entry. */
export interface EntryOnNode {
  readonly node: NodeId;
  /**
   * `disk` or `memory`: the same entry. `snapshot`: the index is compacted. `other`: an entry from another term. `none`: the log
   * is shorter.
   */
  readonly holds: 'disk' | 'memory' | 'snapshot' | 'other' | 'none';
  readonly term: Term | null;
}

/** Reports, for every node in cluster order, whether it has the entry that `node` holds at `index`. */
export function locateEntryOnNodes(frame: Frame, node: NodeFrame, index: LogIndex): EntryOnNode[] {
  const termOn = (each: NodeFrame) => termAt(each, index) ?? storedEntryAt(each, index)?.term ?? null;
  const own = termOn(node);
  return frame.nodes.map((each) => {
    const term = termOn(each);
    const held = index <= (each.savedIndex ?? each.durableIndex) ? 'disk' : 'memory';
    return {
      node: each.id,
      holds: index <= each.snapshotIndex ? 'snapshot' : term === null ? 'none' : term === own ? held : 'other',
      term,
    };
  });
}

/** Explains the status of the entry that `node` holds at `index`. Null if the index is outside its log. */
export function explainEntry(frame: Frame, events: EventWindow, node: NodeFrame, index: LogIndex): Explanation | null {
  if (index > lastLogIndex(node) || index < 1) return null;
  const entry = logEntryAt(node, index);
  if (entry === null)
    return makeExplanation(
      frame,
      { kind: 'compacted', node: node.id, index, through: node.snapshotIndex, isKept: index > lastDiscardedIndex(node) },
      [],
    );
  const why = explainUncompactedEntry(frame, events, node, { node: node.id, index, command: entry.command });
  const { checks, remarks } = commandExtras(frame, node, entry);
  return { ...why, checks: [...why.checks, ...checks], remarks: [...why.remarks, ...remarks] };
}

function explainUncompactedEntry(frame: Frame, events: EventWindow, node: NodeFrame, entry: EntryBeingExplained): Explanation {
  const { index } = entry;
  const fate = entryCommitStatus(frame, node, index);
  const leader = currentLeader(frame);
  // Without Raft's guarantees, the outcome for a conflicting entry cannot be predicted.
  const conflicts = leader === null || firstConflictIndex(frame, node) <= index;
  if (fate === 'believed' || (!mayShowPredictions(frame) && conflicts)) return explainUncertainEntry(frame, node, entry);
  if (fate === 'committed') return explainCommitted(frame, events, node, entry);
  if (fate === 'doomed') return explainDoomed(frame, events, node, entry);
  if (leader === null || termAt(leader, index) !== termAt(node, index)) return explainUndecided(frame, node, entry, leader);
  return explainNotCommitted(frame, events, leader, entry);
}

/** Makes no prediction, and reports only which nodes consider this entry, or another one at its index, committed. */
function explainUncertainEntry(frame: Frame, node: NodeFrame, entry: EntryBeingExplained): Explanation {
  const places = locateEntryOnNodes(frame, node, entry.index);
  const copies = places.filter(({ holds }) => holds !== 'other' && holds !== 'none').length;
  const believers = (...held: EntryOnNode['holds'][]) =>
    frame.nodes.filter(({ commitIndex }, i) => commitIndex >= entry.index && held.includes(places[i]?.holds ?? 'none')).map(({ id }) => id);
  return makeExplanation(frame, { kind: 'unsure', ...entry, same: believers('disk', 'memory', 'snapshot'), other: believers('other') }, [
    buildSupportingFactEvidence('copies', buildNumberComparison(copies, votesForMajority(node.config)), entry.index),
  ]);
}

/** Explains why the leader has not committed the entry yet: it has too few copies, or is from an earlier term. */
function explainNotCommitted(frame: Frame, events: EventWindow, leader: NodeFrame, entry: EntryBeingExplained): Explanation {
  const { index } = entry;
  const { currentTerm: leaderTerm } = leader;
  const copies = entryReplicationByVoter(frame, events, leader, index);
  const term = termAt(leader, index) ?? 0;
  const ownTerm = paperRules.mayCommit(term, leaderTerm);
  const later = leader.entries.some((each) => each.index > index && each.term === leaderTerm);
  const inState = (state: EntryReplicationState) => frame.nodes.filter(({ id }) => copies.states.get(id) === state);
  const full = inState('down').flatMap(({ id, diskMode }) => (diskMode === 'full' ? [id] : []));
  return makeExplanation(
    frame,
    {
      kind: 'waits',
      ...entry,
      leader: leader.id,
      copies,
      older: ownTerm ? null : { term, leaderTerm, later },
      paused: leader.status === 'paused',
      stuck: findBlockedVoterSet(copies),
    },
    [
      buildRaftRuleEvidence(ownTerm ? 'commits' : 'mayCommit', 'decides'),
      buildSupportingFactEvidence('copies', copies.tally, index),
      buildSupportingFactEvidence('entryTerm', { left: term, is: ownTerm ? '=' : '≠', right: leaderTerm }, index),
    ],
    commitChain(frame, events, leader, index),
    [
      ...lostEntriesRemarks(frame, inState('refuses')),
      ...(full.length === 0 ? [] : [{ kind: 'needsSpace', nodes: full } as const]),
      ...uncountedCopyRemarks(frame, leader, index),
    ],
  );
}

/** Returns the nodes whose log has the entry that `node` holds at `index`, on disk or in memory. */
function holdersOf(frame: Frame, node: NodeFrame, index: LogIndex): NodeId[] {
  return locateEntryOnNodes(frame, node, index).flatMap(({ node: id, holds }) => (holds === 'disk' || holds === 'memory' ? [id] : []));
}

function uncountedCopyRemarks(frame: Frame, leader: NodeFrame, index: LogIndex): ExplanationRemark[] {
  const nodes = holdersOf(frame, leader, index).filter((id) => !allVoters(leader.config).includes(id));
  return nodes.length === 0 ? [] : [{ kind: 'uncountedCopies', nodes }];
}

/** The commands that can let a blocked leader commit again. */
const REPAIRS: readonly RunCommand['type'][] = ['heal', 'partition', 'restart', 'resume'];

/** Builds the chain from the client's request to the expected commit. */
function commitChain(frame: Frame, events: EventWindow, leader: NodeFrame, index: LogIndex): CauseChainStep[] {
  const { id } = leader;
  const next = buildExpectedArrivalSteps(
    frame,
    (message) =>
      (message.from === id && messageCarriesEntry(message, index)) ||
      (message.to === id && message.type === 'AppendEntriesReply' && message.success && message.matchIndex >= index),
    4,
  );
  const commit = findEventForward(events, frame.eventCount, (event) => event.node === id && commitsIndex(event, index));
  // A recorded commit that comes only after a repair doesn't follow from the present state.
  const repair = findEventForward(events, frame.eventCount, ({ command }) => command !== null && REPAIRS.includes(command.type));
  const expected =
    commit === null || (repair !== null && repair.id <= commit.id)
      ? next
      : [...next, eventCauseLink(commit, 'expected')].sort((a, b) => (a.time ?? Infinity) - (b.time ?? Infinity));
  return [...buildCauseChain(events, findProposalEvent(frame, events, leader, index), 3), ...expected];
}

/** Returns the event in which `node`, as leader, appended the entry. */
function findProposalEvent(frame: Frame, events: EventWindow, node: NodeFrame, index: LogIndex): TraceEvent | null {
  return findLastDecisionEvent(
    events,
    frame.eventCount,
    node.id,
    'proposed',
    (values) => values.index === index && values.term === termAt(node, index),
  );
}

function commitsIndex(event: TraceEvent, index: LogIndex): boolean {
  const found = findEventDecisionNote(event, 'commitAdvanced');
  return found !== null && found.values.from < index && index <= found.values.to;
}

function explainCommitted(frame: Frame, events: EventWindow, node: NodeFrame, entry: EntryBeingExplained): Explanation {
  const { index } = entry;
  const { config } = displayedClusterMembership(frame);
  const isOnDisk = ({ holds, node: id }: EntryOnNode) =>
    holds === 'disk' || (holds === 'snapshot' && findNode(frame, id)?.logBeforeSnapshot === undefined);
  const onDisk = locateEntryOnNodes(frame, node, index).filter(isOnDisk);
  const holders = allVoters(config).filter((voter) => onDisk.some((place) => place.node === voter));
  // A later leader that does not know of the commit commits the entry again, so look for the first commit.
  const first = findEventForward(
    events,
    0,
    (each) => commitsIndex(each, index) && findEventDecisionNote(each, 'commitAdvanced')?.values.copies !== null,
  );
  const event = first === null || first.id > frame.eventCount ? null : first;
  const then = event === null ? null : (findEventDecisionNote(event, 'commitAdvanced')?.values ?? null);
  const term = termAt(node, index) ?? 0;
  const leaderTerm = committedTermAt(frame, then?.to ?? index) ?? term;
  const { wasJoint, remarks } = votersAtDecision(frame, events, event, 'commitAdvanced', config);
  const majority = config.votersOutgoing.length > 0 ? 'joint' : votesForMajority(config);
  const knewIt = (each: TraceEvent) => each.node === node.id && commitsIndex(each, index);
  return makeExplanation(
    frame,
    {
      kind: 'committed',
      ...entry,
      holders,
      majority: countVotes(config, (voter) => holders.includes(voter)).reached ? majority : null,
      ...(remarks.length > 0 && { hadOtherVoters: true }),
      forgot: node.commitIndex < index && findEventBackward(events, frame.eventCount, knewIt) !== null,
      commitIndex: node.commitIndex >= index ? null : node.commitIndex,
      inOwnTerm: event?.node && committedTermAt(frame, then?.to ?? index) === term ? { by: event.node, term } : null,
      together:
        then !== null && then.to > index && event !== null && event.node !== null
          ? { by: event.node, to: then.to, terms: term === leaderTerm ? null : { term, leaderTerm } }
          : null,
    },
    [
      buildRaftRuleEvidence('mayCommit', 'decides'),
      ...(then === null || wasJoint ? [] : [buildSupportingFactEvidence('copiesThen', { left: then.copies, is: '≥', right: then.needed })]),
    ],
    // The same event may go on to change the configuration, which would otherwise be its summary.
    buildCauseChain(events, event).map((link) =>
      link.kind === 'event' && link.event === event
        ? { ...link, notes: event.notes.filter(({ what }) => what === 'commitAdvanced') }
        : link,
    ),
    remarks,
  );
}

/** Explains why a leader will remove this entry and all later ones. */
function explainDoomed(frame: Frame, events: EventWindow, node: NodeFrame, entry: EntryBeingExplained): Explanation {
  const { index } = entry;
  const from = Math.min(firstDoomedIndex(frame, node), index);
  const mine = termAt(node, from) ?? 0;
  const theirs = committedTermAt(frame, from);
  const leader = currentLeader(frame);
  const holders = holdersOf(frame, node, index);
  const copies = countVotes(node.config, (voter) => holders.includes(voter));
  return makeExplanation(
    frame,
    {
      kind: 'doomed',
      ...entry,
      from,
      last: lastLogIndex(node),
      mine,
      theirs,
      by:
        leader?.progress[node.id] !== undefined && leader !== node && lastLogIndex(leader) >= from && termAt(leader, from) === theirs
          ? leader.id
          : null,
    },
    [
      buildRaftRuleEvidence('truncationPoint', 'decides', {
        left: { term: mine },
        is: '≠',
        right: theirs === null ? null : { term: theirs },
      }),
      buildSupportingFactEvidence('copies', copies, index),
    ],
    buildCauseChain(events, findProposalEvent(frame, events, node, index)),
  );
}

/** Explains an uncommitted entry when there is no leader, or the leader does not have the entry. */
function explainUndecided(frame: Frame, node: NodeFrame, entry: EntryBeingExplained, leader: NodeFrame | null): Explanation {
  const { index } = entry;
  const holders = holdersOf(frame, node, index);
  const led = leader === null ? null : { node: leader.id, term: leader.currentTerm, another: lastLogIndex(leader) >= index };
  const { config } = displayedClusterMembership(frame);
  const copies = countVotes(config, (voter) => holders.includes(voter));
  return makeExplanation(
    frame,
    {
      kind: 'undecided',
      ...entry,
      holders,
      leader: led,
      canHolderWin: frame.nodes.some((each) => holders.includes(each.id) && hasElectableLog(frame, each)),
      rivals: frame.nodes.filter((each) => !holders.includes(each.id) && hasElectableLog(frame, each)).map(({ id }) => id),
      majority: copies.reached,
      everyone: allVoters(config).every((voter) => holders.includes(voter)),
    },
    [buildRaftRuleEvidence('logIsUpToDate', 'passes'), buildSupportingFactEvidence('copies', copies, index)],
  );
}

/** Returns whether the node may start an election, and a majority would accept its log if every node ran and every link worked. */
function hasElectableLog(frame: Frame, node: NodeFrame): boolean {
  const willing = frame.nodes.filter((voter) => hasNoNewerLog(voter, node)).map(({ id }) => id);
  const mayCampaign = node.isBeingRemoved === true || paperRules.mayCampaign(node.config, node.id);
  return mayCampaign && countVotesOfNode(frame, node, (voter) => willing.includes(voter)).reached;
}

/**
 * Picks the node's entry that is most worth explaining: the first that will be overwritten, or else the first uncommitted one,
 * preferring entries with a command. Null if there is none.
 */
export function entryWorthExplaining(frame: Frame, node: NodeFrame): LogIndex | null {
  const doomed = firstDoomedIndex(frame, node);
  if (doomed !== Infinity) return doomed;
  const committed = highestCommittedIndex(frame);
  const waiting = node.entries.filter(({ index }) => index > (node.role === 'leader' ? node.commitIndex : committed));
  return (waiting.find(({ command }) => command !== null) ?? waiting[0])?.index ?? null;
}

// Extra checks and remarks that depend on the entry's command: a configuration, a client's retry or a read (paper §6,
// dissertation §6.3, §6.4).

type CommandExtras = Pick<Explanation, 'checks' | 'remarks'>;

const NO_EXTRAS: CommandExtras = { checks: [], remarks: [] };

function commandExtras(frame: Frame, node: NodeFrame, { index, command }: Entry): CommandExtras {
  if (command === null) return NO_EXTRAS;
  if ('config' in command) return configExtras(frame, node, index);
  if ('read' in command) return { checks: [], remarks: [{ kind: 'read' }] };
  return command.client === undefined ? NO_EXTRAS : sessionExtras(frame, node, index, command.client, command.seq ?? 0);
}

function configExtras(frame: Frame, node: NodeFrame, index: LogIndex): CommandExtras {
  const nodes = frame.nodes
    .filter((each) => each.status !== 'down' && each.configIndex === index && termAt(each, index) === termAt(node, index))
    .map(({ id }) => id);
  const own = node.configIndex === index ? [buildRaftRuleEvidence('configTakesEffect', 'passes', { config: node.config })] : [];
  return {
    checks: [...own, buildSupportingFactEvidence('inForceOn', { nodes })],
    remarks: nodes.length === 0 ? [] : [{ kind: 'inForce', nodes }],
  };
}

/**
 * Reports whether the command repeats an earlier one from the same client, and whether this run's rules would apply it again
 * (dissertation §6.3).
 */
function sessionExtras(frame: Frame, node: NodeFrame, index: LogIndex, client: ClientId, seq: number): CommandExtras {
  const { entries, bugs = frame.bugs ?? [] } = node;
  let [latest, had]: [LogIndex, number] = [0, 0];
  for (const { index: at, command } of entries) {
    if (at >= index) break;
    const before = command !== null && 'client' in command && command.client === client ? (command.seq ?? 0) : 0;
    if (before > had) [latest, had] = [at, before];
  }
  if (had < seq) return NO_EXTRAS;
  const refused = rulesWithBugs(bugs).isRepeated(seq, had);
  const isCommitted = entryCommitStatus(frame, node, index) === 'committed';
  const value = { left: seq, is: '≤', right: had } as const;
  return {
    checks: [buildRaftRuleEvidence('isRepeated', 'decides', value)],
    remarks: [{ kind: 'repeats', client, index: latest, later: had > seq ? had : null, again: !refused, isCommitted }],
  };
}

// The replication of one entry, from the leader's point of view (paper §5.3, §5.4.2).

/** Reports, for each voter, how far the leader's entry at `index` has been replicated to it, and counts the acknowledged copies. */
export function entryReplicationByVoter(frame: Frame, events: EventWindow, leader: NodeFrame, index: LogIndex): EntryReplicationByVoter {
  const voters = [...new Set([...leader.config.voters, ...leader.config.votersOutgoing])];
  const states = new Map(voters.map((voter) => [voter, copyState(frame, events, leader, voter, index)]));
  return { states, tally: countVotesOfNode(frame, leader, (voter) => states.get(voter) === 'counted') };
}

function copyState(frame: Frame, events: EventWindow, leader: NodeFrame, voter: NodeId, index: LogIndex): EntryReplicationState {
  // A paused leader does not learn that its own disk write has completed.
  if (voter === leader.id)
    return leader.durableIndex >= index ? 'counted' : leader.status === 'paused' ? 'paused' : writeState(frame, leader, index);
  if ((leader.progress[voter]?.matchIndex ?? 0) >= index) return 'counted';
  const peer = findNode(frame, voter);
  // An acknowledgement in flight counts even if its sender has crashed since.
  const isAck = (message: Message) => message.from === voter && acknowledgesEntry(message, leader, index);
  if (deliverableMessages(frame, isAck).length > 0 || messagesInInbox(frame, events, leader.id).some(isAck)) {
    if (peer === null || peer.durableIndex >= index) return 'answering';
    return peer.lastDiskChange ? 'forgotten' : frame.hasCode ? 'unsavedReply' : 'answering';
  }
  if (peer === null || peer.status !== 'up') return peer?.status === 'paused' ? 'paused' : 'down';
  const holds = termAt(peer, index) !== null && termAt(peer, index) === termAt(leader, index);
  // A voter that is saving the entry replies without another message from the leader.
  if (holds && peer.durableIndex < index && canSend(frame, voter, leader.id)) return writeState(frame, peer, index);
  if (!canSend(frame, leader.id, voter)) return 'cut';
  if (isLinkCut(frame, voter, leader.id)) return 'repliesCut';
  if (!canSend(frame, voter, leader.id)) return 'repliesLost';
  if (peer.currentTerm > leader.currentTerm) return 'beyond';
  if (holds) return 'unheard';
  if (isStuckOnLostEntries(frame, leader, peer)) return 'refuses';
  return deliverableMessages(frame, (message) => message.from === leader.id && message.to === voter && messageCarriesEntry(message, index))
    .length > 0
    ? 'inFlight'
    : 'missing';
}

function writeState({ hasCode }: Frame, { savedIndex = 0 }: NodeFrame, index: LogIndex): EntryReplicationState {
  return savedIndex >= index ? 'unnoticed' : hasCode ? 'unsaved' : 'writing';
}

/** Returns whether the message is an AppendEntries that contains the entry at `index`. */
export function messageCarriesEntry(message: Message, index: LogIndex): boolean {
  return message.type === 'AppendEntries' && message.entries.some((entry) => entry.index === index);
}

/** Returns a set of voters in which too few can acknowledge the entry to form a majority. Null if every set can reach one. */
function findBlockedVoterSet({ states, tally }: EntryReplicationByVoter): VoterSetWithoutQuorum | null {
  const canAnswer = (voter: NodeId): boolean =>
    !['down', 'paused', 'cut', 'repliesCut', 'repliesLost', 'beyond', 'refuses'].includes(states.get(voter) ?? 'down');
  const halves = tally.halves.map(({ name, voters, majority }) => ({
    half: name,
    left: voters.filter(canAnswer).length,
    voters: voters.length,
    majority,
  }));
  return halves.find(({ left, majority }) => left < majority) ?? null;
}
