/** States, for each kind of violation detail, what its message claims about the run, as a predicate over the recorded node history. */
import { isSameJson } from '../../../base/sameJson.ts';
import type { Message } from '../../../raft/messages.ts';
import { decodeSnapshotState } from '../../../raft/snapshotState.ts';
import type { Configuration, Entry, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { ViolationDetail } from '../../../trace/verdict.ts';
import type { NodeStateHistory, RecordedLog, RecordedNodeState } from './history.ts';

type DetailOfKind<K extends ViolationDetail['kind']> = Extract<ViolationDetail, { readonly kind: K }>;
type SeenEntry = Pick<Entry, 'index' | 'term' | 'command'>;

const lastOf = ({ snapshotIndex, entries }: RecordedLog): LogIndex => snapshotIndex + entries.length;
const entryOf = (log: RecordedLog, index: LogIndex) => log.entries[index - log.snapshotIndex - 1];
const termOf = (log: RecordedLog, index: LogIndex): Term | null =>
  index === log.snapshotIndex ? log.snapshotTerm : (entryOf(log, index)?.term ?? null);
const logsOf = ({ node, disk }: RecordedNodeState): RecordedLog[] => (node === null ? [disk.log] : [node.log, disk.log]);
const holds = (state: RecordedNodeState, { index, term, command }: SeenEntry): boolean =>
  logsOf(state).some((log) => isSameJson([entryOf(log, index)?.term, entryOf(log, index)?.command], [term, command]));
const majority = (ids: readonly NodeId[], voters: readonly NodeId[]): boolean =>
  voters.filter((id) => ids.includes(id)).length > voters.length / 2;
const isQuorum = (ids: readonly NodeId[], { voters, votersOutgoing }: Pick<Configuration, 'voters' | 'votersOutgoing'>): boolean =>
  majority(ids, voters) && (votersOutgoing.length === 0 || majority(ids, votersOutgoing));

/** Checks whether the voter's memory or disk ever showed this vote. */
const hasVoted = (run: NodeStateHistory, voter: NodeId, term: Term, candidate: NodeId): boolean =>
  run
    .all(voter)
    .some(
      ({ node, disk }) =>
        (node?.currentTerm === term && node.votedFor === candidate) || (disk.currentTerm === term && disk.votedFor === candidate),
    );
const leads = ({ node }: RecordedNodeState, term: Term): boolean => node?.role === 'leader' && node.currentTerm === term;
const sent = (run: NodeStateHistory, wanted: (message: Message) => boolean): boolean =>
  run.event?.sent.some(({ message }) => wanted(message)) === true;

/**
 * Checks whether `id` ever had this entry committed while it was in `commitTerm`. The term isn't compared for the initial state,
 * where it is unknown.
 */
function hadCommitted(run: NodeStateHistory, id: NodeId, index: LogIndex, term: Term, commitTerm: Term | null): boolean {
  const held = run.all(id).map((state) => logsOf(state).some((log) => termOf(log, index) === term));
  return run.all(id).some(({ node }, i) => {
    if (node === null || node.commitIndex < index) return false;
    if (i > 0 && commitTerm !== null && node.currentTerm !== commitTerm) return false;
    return held[i] === true || (index <= node.log.snapshotIndex && (held.slice(0, i).includes(true) || index < node.log.snapshotIndex));
  });
}

/** Returns the node's in-memory or on-disk log before the latest event. For a node that was down, both are the log on its disk. */
function oldLog(run: NodeStateHistory, id: NodeId, where: 'log' | 'disk'): RecordedLog {
  const { node, disk } = run.before(id);
  return where === 'disk' || node === null ? disk.log : node.log;
}

/** Checks whether the latest event removed, changed or rewrote the entry at `index`. */
function isReplaced(run: NodeStateHistory, id: NodeId, where: 'log' | 'disk', index: LogIndex): boolean {
  const { node, disk } = run.now(id);
  const log = where === 'disk' || node === null ? disk.log : node.log;
  const [was, is] = [entryOf(oldLog(run, id, where), index), entryOf(log, index)];
  const rewritten = run.event?.persist.some(({ truncateFrom }) => truncateFrom !== null && truncateFrom <= index) === true;
  const isGone = index <= lastOf(oldLog(run, id, where)) && index > lastOf(log);
  return isGone || rewritten || (index > log.snapshotIndex && !isSameJson(was, is));
}

function isCut(
  run: NodeStateHistory,
  { node, where, index, lastIndex }: Pick<DetailOfKind<'cutCommitted'>, 'node' | 'where' | 'index' | 'lastIndex'>,
): boolean {
  return lastOf(oldLog(run, node, where)) === lastIndex && isReplaced(run, node, where, index);
}

const acknowledges = (run: NodeStateHistory, matchIndex: LogIndex): boolean =>
  sent(run, (message) => message.type === 'AppendEntriesReply' && message.success && message.matchIndex === matchIndex);

/** Checks whether any log of `other` ever held an entry with `index` and `term` directly after one of `prevTerm`. */
const everHeldAfterTerm = (run: NodeStateHistory, other: NodeId, index: LogIndex, term: Term, prevTerm: Term): boolean =>
  run
    .all(other)
    .some((state) => logsOf(state).some((log) => entryOf(log, index)?.term === term && (termOf(log, index - 1) ?? 0) === prevTerm));

const configAt = (log: RecordedLog, index: LogIndex): Configuration | null => {
  const command = entryOf(log, index)?.command ?? null;
  return command !== null && 'config' in command ? command.config : null;
};

export const violationTruthChecks: { readonly [K in ViolationDetail['kind']]: (of: DetailOfKind<K>, run: NodeStateHistory) => boolean } = {
  leadsWithoutOwnVote: ({ node, term, votedFor }, run) => leads(run.now(node), term) && run.now(node).node?.votedFor === votedFor,
  electedWithoutQuorum: ({ node, term, voters, config }, run) =>
    leads(run.now(node), term) &&
    !leads(run.before(node), term) &&
    voters.every((id) => hasVoted(run, id, term, node)) &&
    !isQuorum(voters, config),
  secondLeader: ({ node, term, first }, run) => leads(run.now(node), term) && run.all(first).some((state) => leads(state, term)),
  wonAndDoesNotLead: ({ node, term, voters, config }, run) =>
    !leads(run.now(node), term) && voters.every((id) => hasVoted(run, id, term, node)) && isQuorum(voters, config),
  voteTakenBack: ({ node, term, votedFor }, run) =>
    hasVoted(run, node, term, votedFor) && isSameJson([run.now(node).node?.currentTerm, run.now(node).node?.votedFor], [term, null]),
  savesOldVote: ({ node, term, votedFor, earlierTerm }, run) =>
    earlierTerm < term &&
    hasVoted(run, node, earlierTerm, votedFor) &&
    run.event?.persist.some(({ hardState }) => hardState?.currentTerm === term && hardState.votedFor === votedFor) === true,
  secondVote: ({ node, term, first, second, shown }, run) => {
    const { node: memory, disk } = run.now(node);
    const so = {
      memory: () => memory?.currentTerm === term && memory.votedFor === second,
      disk: () => disk.currentTerm === term && disk.votedFor === second,
      reply: () =>
        sent(
          run,
          (message) => message.type === 'RequestVoteReply' && message.voteGranted && message.term === term && message.to === second,
        ),
      request: () => sent(run, (message) => message.type === 'RequestVote' && message.term === term && message.from === second),
    };
    return hasVoted(run, node, term, first) && so[shown]();
  },
  campaignsUnasked: ({ node, term }, run) => run.now(node).node?.currentTerm === term && run.now(node).node?.votedFor === node,
  preVoteBinds: ({ node, before, after }, run) => {
    const ballots = [run.before(node), run.now(node)].map((state) => ({ term: state.node?.currentTerm, votedFor: state.node?.votedFor }));
    return isSameJson(ballots, [before, after]);
  },

  entriesDiffer: ({ node, entry, other, otherEntry }, run) =>
    holds(run.now(node), entry) && run.all(other).some((state) => holds(state, otherEntry)),
  entriesBeforeDiffer: ({ node, index, term, prevTerm, other, otherPrevTerm }, run) =>
    logsOf(run.now(node)).some((log) => entryOf(log, index)?.term === term && (termOf(log, index - 1) ?? 0) === prevTerm) &&
    everHeldAfterTerm(run, other, index, term, otherPrevTerm),
  entryMisplaced: ({ node, index, itsIndex }, run) => logsOf(run.now(node)).some((log) => entryOf(log, index)?.index === itsIndex),
  termFallsInLog: ({ node, index, term, prevTerm }, run) =>
    logsOf(run.now(node)).some((log) => termOf(log, index) === term && termOf(log, index - 1) === prevTerm) && term < prevTerm,
  leaderOverwrites: ({ node, term, index, lastIndex }, run) =>
    leads(run.now(node), term) &&
    leads(run.before(node), term) &&
    lastOf(oldLog(run, node, 'log')) === lastIndex &&
    isReplaced(run, node, 'log', index),
  cutIntoSnapshot: (of, run) => isCut(run, of) && oldLog(run, of.node, of.where).snapshotIndex === of.snapshotIndex,
  cutCommitted: (of, run) =>
    isCut(run, of) &&
    termOf(oldLog(run, of.node, of.where), of.index) === of.term &&
    hadCommitted(run, of.other, of.index, of.term, of.commitTerm),
  cutBelowCommitIndex: (of, run) =>
    isCut(run, of) && (run.before(of.node).node?.commitIndex ?? run.before(of.node).disk.log.snapshotIndex) === of.commitIndex,
  nextNotAfterMatch: ({ node, peer, nextIndex, matchIndex }, run) => {
    const known = run.now(node).node?.progress[peer];
    return known?.nextIndex === nextIndex && known.matchIndex === matchIndex;
  },
  matchBeyondDisk: ({ node, term, peer, matchIndex, lastIndex }, run) =>
    leads(run.now(node), term) &&
    run.now(node).node?.progress[peer]?.matchIndex === matchIndex &&
    lastOf(run.now(peer).disk.log) === lastIndex,
  matchOfOtherTerm: ({ node, term, peer, matchIndex, ownTerm, peerTerm }, run) => {
    const { node: memory } = run.now(node);
    return (
      leads(run.now(node), term) &&
      memory?.progress[peer]?.matchIndex === matchIndex &&
      termOf(memory.log, matchIndex) === ownTerm &&
      termOf(run.now(peer).disk.log, matchIndex) === peerTerm
    );
  },

  commitsOfOldTerm: ({ node, currentTerm, from, index, term }, run) => {
    const { node: memory } = run.now(node);
    const led = leads(run.now(node), currentTerm) || leads(run.before(node), currentTerm);
    return led && run.before(node).node?.commitIndex === from && memory?.commitIndex === index && termOf(memory.log, index) === term;
  },
  commitsWithoutQuorum: ({ node, index, term, voters, votersOutgoing, holders }, run) =>
    run.now(node).node?.commitIndex === index &&
    !isQuorum(holders, { voters, votersOutgoing }) &&
    run.ids.every(
      (id) => (termOf(run.now(id).disk.log, index) === term || index < run.now(id).disk.log.snapshotIndex) === holders.includes(id),
    ),
  leaderLacks: ({ node, term, index, entryTerm, committedBy, commitTerm, has, past }, run) => {
    const lacks = (state: RecordedNodeState): boolean => leads(state, term) && state.node !== null && termOf(state.node.log, index) === has;
    return (
      (past ? run.all(node).some(lacks) : lacks(run.now(node))) &&
      has !== entryTerm &&
      hadCommitted(run, committedBy, index, entryTerm, commitTerm)
    );
  },
  commitsOther: ({ node, entry, other, otherEntry, commitTerm }, run) => {
    const message = run.event?.message?.message;
    // An entry that arrives, commits and is compacted in one step never appears in a log, so look in the message and the writes too.
    const came = message?.type === 'AppendEntries' && message.entries.some((each) => isSameJson(each, entry));
    const appended = came || run.event?.persist.some(({ append }) => append.some((each) => isSameJson(each, entry))) === true;
    return (
      (run.now(node).node?.commitIndex ?? 0) >= entry.index &&
      (appended || holds(run.now(node), entry) || holds(run.before(node), entry)) &&
      hadCommitted(run, other, otherEntry.index, otherEntry.term, commitTerm)
    );
  },
  appliesOther: ({ node, entry, other, otherEntry }, run) =>
    (run.now(node).node?.lastApplied ?? 0) >= entry.index &&
    holds(run.now(node), entry) &&
    hadCommitted(run, other, otherEntry.index, otherEntry.term, null),
  appliesOutOfOrder: ({ from, lastApplied }, run) =>
    run.event?.notes.some(({ what, values }) => what === 'applied' && values.from === from) === true && from !== lastApplied + 1,
  committedTwoWays: ({ node, entry, other, otherEntry }, run) => holds(run.now(node), entry) && holds(run.now(other), otherEntry),
  dictsDiffer: () => true,
  otherEffect: ({ node, key, has }, run) => isSameJson(run.now(node).node?.dict.get(key) ?? null, has),
  effectTwice: ({ node, index, key, has }, run) => {
    const { node: memory } = run.now(node);
    const [was, is] = [run.before(node).node?.dict.get(key) ?? null, memory?.dict.get(key) ?? null];
    return isSameJson(is, has) && (memory?.lastApplied ?? 0) >= index && !isSameJson(was, is);
  },

  fell: ({ node, what, from, to }, run) => {
    const of = ({ node: memory, disk }: RecordedNodeState) => ({
      currentTerm: memory?.currentTerm ?? disk.currentTerm,
      commitIndex: memory?.commitIndex ?? disk.log.snapshotIndex,
      lastApplied: memory?.lastApplied ?? disk.log.snapshotIndex,
      snapshotIndex: memory?.log.snapshotIndex ?? disk.log.snapshotIndex,
      'durable currentTerm': disk.currentTerm,
      'durable snapshotIndex': disk.log.snapshotIndex,
    });
    return of(run.before(node))[what] === from && of(run.now(node))[what] === to;
  },
  matchFell: ({ node, peer, from, to, term }, run) =>
    leads(run.before(node), term) &&
    leads(run.now(node), term) &&
    run.before(node).node?.progress[peer]?.matchIndex === from &&
    run.now(node).node?.progress[peer]?.matchIndex === to,
  memoryBehindDisk: ({ node, term, diskTerm }, run) =>
    run.now(node).node?.currentTerm === term && run.now(node).disk.currentTerm === diskTerm,
  indexesOutOfOrder: ({ node, snapshotIndex, lastApplied, commitIndex, lastIndex }, run) => {
    const { node: memory } = run.now(node);
    return (
      memory !== null &&
      isSameJson(
        [memory.log.snapshotIndex, memory.lastApplied, memory.commitIndex, lastOf(memory.log)],
        [snapshotIndex, lastApplied, commitIndex, lastIndex],
      )
    );
  },
  lastTermAboveOwn: ({ node, lastIndex, lastTerm, currentTerm }, run) => {
    const { node: memory } = run.now(node);
    return (
      memory !== null &&
      isSameJson([lastOf(memory.log), termOf(memory.log, lastIndex), memory.currentTerm], [lastIndex, lastTerm, currentTerm])
    );
  },
  voteNotDurable: ({ node, did, peer, term, disk }, run) =>
    isSameJson({ term: run.now(node).disk.currentTerm, votedFor: run.now(node).disk.votedFor }, disk) &&
    sent(
      run,
      (message) => message.type === (did === 'asks' ? 'RequestVote' : 'RequestVoteReply') && message.to === peer && message.term === term,
    ),
  installedNotDurable: ({ node, term, index, disk }, run) => {
    const { currentTerm, log } = run.now(node).disk;
    const lacks = {
      earlier: () => currentTerm < term,
      shorter: () => lastOf(log) < index,
      other: () => disk.is === 'other' && termOf(log, index) === disk.term,
    };
    return (
      lacks[disk.is]() &&
      sent(run, (message) => message.type === 'InstallSnapshotReply' && message.installed && message.lastIncludedIndex === index)
    );
  },
  acknowledgedNotDurable: ({ node, term, index, disk }, run) => {
    const { currentTerm, log } = run.now(node).disk;
    return (
      acknowledges(run, index) &&
      (disk.is === 'earlier' ? currentTerm === disk.term && currentTerm < term : lastOf(log) === disk.lastIndex && lastOf(log) < index)
    );
  },
  acknowledgedOther: ({ node, index, term, diskTerm }, run) => {
    const { node: memory, disk } = run.now(node);
    return acknowledges(run, index) && memory !== null && termOf(memory.log, index) === term && termOf(disk.log, index) === diskTerm;
  },
  acknowledgedAfterOther: ({ matchIndex }, run) => acknowledges(run, matchIndex),

  snapshotMissing: ({ node, index, term }, run) =>
    logsOf(run.now(node)).some(({ snapshotIndex, snapshotTerm }) => snapshotIndex === index && snapshotTerm === term),
  snapshotOfUncommitted: ({ node, index, term, committed }, run) =>
    logsOf(run.now(node)).some(({ snapshotIndex, snapshotTerm }) => snapshotIndex === index && snapshotTerm === term) &&
    (committed === null
      ? run.ids.every((id) => id === node || !hadCommitted(run, id, index, term, null))
      : hadCommitted(run, committed.node, index, committed.term, null)),
  snapshotFollowedByOther: ({ node, index, term, snapshotTerm, other, otherPrevTerm }, run) =>
    logsOf(run.now(node)).some(
      (log) => log.snapshotIndex === index - 1 && log.snapshotTerm === snapshotTerm && entryOf(log, index)?.term === term,
    ) && everHeldAfterTerm(run, other, index, term, otherPrevTerm),
  snapshotsDiffer: ({ node, index, other }, run) =>
    [node, other].every((id) =>
      run
        .all(id)
        .some(({ node: memory, disk }) => [memory?.snapshot, disk.snapshot].some((snapshot) => snapshot?.lastIncludedIndex === index)),
    ),
  snapshotHoldsOther: () => true,
  restoredOther: ({ node, index, key }, run) => {
    const { node: memory } = run.now(node);
    const snapshot = memory?.snapshot ?? null;
    return snapshot?.lastIncludedIndex === index && !isSameJson(decodeSnapshotState(snapshot).dict.get(key), memory?.dict.get(key));
  },

  twoChanges: ({ node, index, config, before }, run) => {
    const log = run.now(node).node?.log;
    if (log === undefined || !isSameJson(configAt(log, index), config)) return false;
    const term = termOf(log, before.index);
    return (
      isSameJson(configAt(log, before.index), before.config) &&
      term !== null &&
      run.ids.every((id) => !hadCommitted(run, id, before.index, term, null))
    );
  },
  changedTooSoon: ({ node, index, term, config, commitIndex, commitTerm }, run) => {
    const { node: memory } = run.now(node);
    return (
      memory !== null &&
      (leads(run.now(node), term) || leads(run.before(node), term)) &&
      isSameJson(configAt(memory.log, index), config) &&
      memory.commitIndex === commitIndex &&
      (termOf(memory.log, commitIndex) ?? 0) === commitTerm
    );
  },
  noVoter: ({ node, index }, run) => logsOf(run.now(node)).some((log) => configAt(log, index)?.voters.length === 0),
  quorumsApart: ({ node, index, config }, run) => logsOf(run.now(node)).some((log) => isSameJson(configAt(log, index), config)),
  goesByOther: ({ node, goesBy, latest, lastIndex }, run) => {
    const { node: memory } = run.now(node);
    return (
      memory !== null &&
      isSameJson([memory.config, memory.configIndex], [goesBy.config, goesBy.index]) &&
      lastOf(memory.log) === lastIndex &&
      goesBy.index !== latest.index
    );
  },

  // Linearizability isn't verified here: testing/linearizability has histories with known verdicts for that.
  noOrder: () => true,
  answeredTwoWays: () => true,
};

/** Checks whether the evidence reported for an invariant violation agrees with the recorded history of the run. */
export function isViolationDetailTrue(of: ViolationDetail, run: NodeStateHistory): boolean {
  return (violationTruthChecks[of.kind] as (of: ViolationDetail, run: NodeStateHistory) => boolean)(of, run);
}
