/** Verifies explanations of log entries: which nodes have the entry, what its leader knows, and whether it can survive. */
import type { Message } from '../../../raft/messages.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { EntryReplicationState, LogEntryWhyQuestions, EntryBeingExplained } from '../../../session/facts/why/whyQuestions.ts';
import type { ExplanationTruthChecks, TruthByClaim } from './claims.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';

export const entryExplanationChecks: ExplanationTruthChecks<LogEntryWhyQuestions> = {
  compacted: ({ node, index, through, isKept }, now) => ({
    is: {
      'it is compacted there': now.log(node).snapshotIndex === through && index <= through,
      'it is kept':
        isKept === ((now.slot(node).node ?? now.slot(node).disk).snapshot?.trailing?.entries ?? []).some((each) => each.index === index),
      'it was committed': now.committedTo >= index,
    },
  }),
  waits: ({ leader, copies, older, paused, stuck, ...of }, now) => {
    const { index } = of;
    const term = now.termAt(leader, index);
    const committing = now.run.after(
      now.at,
      (_, state) => state?.node === leader && state.role === 'leader' && state.term === now.term(leader) && state.commitIndex >= index,
      now.run.lastEventBeforeRepair(now.at),
    );
    return {
      is: {
        ...entryExistsClaim(of, now),
        'its leader has the same': now.memory(leader).role === 'leader' && term === now.termAt(of.node, index),
        'it isn’t committed': now.committed(index)?.term !== term,
        'the leader is paused': paused === (now.slot(leader).status === 'paused'),
        'it is of that term':
          older === null
            ? term === now.term(leader)
            : older.term === term && older.leaderTerm === now.term(leader) && term < older.leaderTerm,
        'a later entry is of the leader’s term':
          older === null || older.later === (now.termAt(leader, now.last(leader)) === older.leaderTerm),
        ...copyStateClaims(now, leader, index, copies.states),
      },
      underPaperRules: {
        'those that count have it on disk': [...copies.states].every(
          ([id, state]) => state !== 'counted' || now.hasOnDisk(id, index, term),
        ),
        'the leader can’t commit it': (!paused && stuck === null) || committing === null,
      },
    };
  },
  committed: ({ holders, majority, commitIndex, forgot, inOwnTerm, together, ...of }, now) => {
    const first = now.committed(of.index);
    const term = now.termAt(of.node, of.index);
    return {
      is: {
        ...entryExistsClaim(of, now),
        'it is committed': first?.term === term,
        'they have it on disk': holders.every((id) => now.hasOnDisk(id, of.index, term)),
        'they are a majority':
          majority === null ||
          now.slots.every(({ node }) => node === null) ||
          now.configs.some((config) => now.isMajority(config, (id) => holders.includes(id))),
        'this node doesn’t know yet':
          commitIndex === null
            ? (now.memory(of.node).commitIndex ?? Infinity) >= of.index
            : now.memory(of.node).commitIndex === commitIndex || !now.isUp(of.node),
        'it was committed in its own term':
          inOwnTerm === null ||
          (inOwnTerm.term === term &&
            now.run.before(now.at, (_, state) => state?.node === inOwnTerm.by && state.term === term && state.commitIndex >= of.index) !==
              null),
        'it knew before':
          !forgot || now.run.before(now.at, (_, state) => state?.node === of.node && state.commitIndex >= of.index) !== null,
        'that entry is from a later term':
          !together?.terms || (together.terms.term === term && together.terms.leaderTerm === now.committed(together.to)?.term),
        'with those up to there':
          together === null ||
          now.run
            .commitsOf(of.index)
            .some(({ event, node }) => event <= now.at && node === together.by && now.run.stateAfter(event)?.commitIndex === together.to),
      },
      underPaperRules: {
        'no other is ever committed there': now.run.guaranteedCommits(of.index).every((commit) => commit.term === term),
      },
    };
  },
  doomed: ({ from, last, mine, theirs, by, ...of }, now) => {
    const cut = now.run.after(
      now.at,
      ({ node, persist, message }) =>
        node === of.node && message?.message.type === 'AppendEntries' && persist.some(({ truncateFrom }) => truncateFrom !== null),
      now.run.firstRewriteOf(from),
    );
    return {
      is: {
        ...entryExistsClaim(of, now),
        'it has that one there': now.termAt(of.node, from) === mine && from <= of.index && now.last(of.node) === last,
        'another is committed there': (now.committed(from)?.term ?? mine) !== mine,
        'its term, unless compacted, is right': theirs === null || now.committed(from)?.term === theirs,
        'what is before agrees': Array.from({ length: from - 1 }, (_, i) => i + 1).every((index) =>
          now.has(of.node, index, now.committed(index)?.term ?? null),
        ),
        'that leader has the other': by === null || (now.memory(by).role === 'leader' && now.has(by, from, theirs)),
        'no client heard that it is done': !now.run.events
          .slice(0, now.at)
          .some(({ replies }) =>
            replies.some(
              ({ request, status }) =>
                status === 'ok' &&
                now.run.events.some(({ notes }) =>
                  notes.some(
                    ({ what, values }) =>
                      what === 'proposed' &&
                      values.request === request &&
                      values.index === of.index &&
                      values.term === now.termAt(of.node, of.index),
                  ),
                ),
            ),
          ),
      },
      underPaperRules: {
        'it is never committed': now.run.guaranteedCommits(of.index, from).every(({ term }) => term !== now.termAt(of.node, of.index)),
        'it goes from there on': cut === null || cut.persist.some(({ truncateFrom }) => truncateFrom === from),
      },
    };
  },
  undecided: ({ holders, majority, everyone, rivals, canHolderWin, leader, ...of }, now) => {
    const term = now.termAt(of.node, of.index);
    return {
      is: {
        ...entryExistsClaim(of, now),
        'it isn’t committed': now.committed(of.index)?.term !== term,
        'they have it, and nobody else': now.slots.every(({ id }) => holders.includes(id) === (now.termAt(id, of.index) === term)),
        'that one leads':
          leader === null
            ? now.slots.every(
                ({ node }) =>
                  node?.role !== 'leader' ||
                  now.run.before(now.at, (_, state) => state?.role === 'leader' && state.term > node.currentTerm) !== null,
              )
            : now.leads(leader.node, leader.term),
        'the leader hasn’t got it': leader === null || !now.has(leader.node, of.index, term),
        'the leader has another': leader === null || leader.another === now.last(leader.node) >= of.index,
        'no other node without it would win':
          leader !== null || now.slots.every(({ id }) => [...holders, ...rivals].includes(id) || !now.isUp(id) || !now.wouldWin(id)),
        'no node with it would win': leader !== null || canHolderWin || holders.every((id) => !now.isUp(id) || !now.wouldWin(id)),
        'every voter has it':
          !everyone ||
          now.slots.some(
            ({ node }) => node === null || [...node.config.voters, ...node.config.votersOutgoing].every((id) => holders.includes(id)),
          ),
        'that is a majority':
          now.slots.every(({ node }) => node === null) ||
          now.slots.some(({ node }) => node !== null && majority === now.isMajority(node.config, (id) => holders.includes(id))),
      },
    };
  },
  unsure: ({ same, other, ...of }, now) => {
    const takes = (id: NodeId) => (now.memory(id).commitIndex ?? now.log(id).snapshotIndex) >= of.index;
    const term = now.termAt(of.node, of.index);
    return {
      is: {
        ...entryExistsClaim(of, now),
        'they take it for committed': same.every((id) => takes(id) && now.has(id, of.index, term)),
        'they take another for committed': other.every((id) => takes(id) && !now.has(id, of.index, term)),
        'nobody else does': now.slots.every(({ id }) => !takes(id) || now.last(id) < of.index || same.includes(id) || other.includes(id)),
      },
    };
  },
};

function entryExistsClaim({ node, index, command }: EntryBeingExplained, now: SimulationGroundTruth): TruthByClaim {
  const { entries, snapshotIndex } = now.log(node);
  return { 'it stands there': entries[index - snapshotIndex - 1]?.command === command };
}

/** Verifies the state that the explanation gives for each voter's copy of an entry, such as counted, in flight or being written. */
function copyStateClaims(
  now: SimulationGroundTruth,
  leader: NodeId,
  index: LogIndex,
  states: ReadonlyMap<NodeId, EntryReplicationState>,
): TruthByClaim {
  const { config, progress = {} } = now.memory(leader);
  const term = now.termAt(leader, index);
  const acknowledged = (voter: NodeId) => (message: Message) =>
    message.from === voter &&
    message.to === leader &&
    'forTerm' in message &&
    message.forTerm === now.term(leader) &&
    ((message.type === 'AppendEntriesReply' && message.success && message.matchIndex >= index) ||
      (message.type === 'InstallSnapshotReply' && message.installed && message.lastIncludedIndex >= index));
  const brings = (voter: NodeId) => (message: Message) =>
    message.type === 'AppendEntries' &&
    message.to === voter &&
    message.from === leader &&
    message.entries.some((entry) => entry.index === index);
  const is: { readonly [S in EntryReplicationState]: (voter: NodeId) => boolean } = {
    counted: (voter) => (voter === leader ? (now.memory(voter).durableIndex ?? 0) : (progress[voter]?.matchIndex ?? 0)) >= index,
    answering: (voter) =>
      (now.isInFlight(acknowledged(voter)) || now.isInInbox(leader, acknowledged(voter))) && now.hasOnDisk(voter, index, term),
    forgotten: (voter) =>
      (now.isInFlight(acknowledged(voter)) || now.isInInbox(leader, acknowledged(voter))) && !now.hasOnDisk(voter, index, term),
    unheard: (voter) => now.hasOnDisk(voter, index, term) && !now.isInFlight(acknowledged(voter)),
    writing: (voter) => now.has(voter, index, term) && !now.hasOnDisk(voter, index, term),
    unsaved: (voter) => is.writing(voter),
    unsavedReply: (voter) => is.forgotten(voter),
    unnoticed: (voter) => now.hasOnDisk(voter, index, term) && (now.memory(voter).durableIndex ?? 0) < index,
    refuses: (voter) => !now.has(voter, index, term) && now.staysBehind(leader, voter),
    inFlight: (voter) => now.isInFlight(brings(voter)) && !now.has(voter, index, term),
    beyond: (voter) => now.term(voter) > now.term(leader),
    down: (voter) => now.slots.every(({ id }) => id !== voter) || now.slot(voter).status === 'down',
    paused: (voter) => now.slot(voter).status === 'paused',
    cut: (voter) => !now.canSend(leader, voter),
    repliesLost: (voter) => now.canSend(leader, voter) && now.isLinkDead(voter, leader),
    repliesCut: (voter) => now.isLinkOpen(leader, voter) && !now.isLinkOpen(voter, leader),
    missing: (voter) => !now.has(voter, index, term) && !now.isInFlight(brings(voter)),
  };
  return {
    'every voter is named': [...(config?.voters ?? []), ...(config?.votersOutgoing ?? [])].every((voter) => states.has(voter)),
    ...Object.fromEntries([...states].map(([voter, state]) => [`${voter} ${state}: it is so`, is[state](voter)])),
  };
}
