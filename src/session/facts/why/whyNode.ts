// Chooses the "why?" questions that apply to a node at the cursor, and builds the explanations for leaders, candidates and
// membership changes.

import type { Message } from '../../../raft/messages.ts';
import type { Note, NoteKind } from '../../../raft/notes.ts';
import { allVoters } from '../../../raft/quorum.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Frame, NodeFrame, LeaderTransferFrame } from '../../contract/frame.ts';
import { committedIndex, doomedFrom, highestTerm, isCut, isOldLeader, lastLogIndex, newestLeader, nodeOf } from '../clusterFacts.ts';
import { countVotes, type VoteCount } from '../entryCopies.ts';
import { type Events, findBack, lastNote, noteOf } from '../eventWindow.ts';
import { clusterConfig, membershipIn } from '../members/memberFacts.ts';
import { canReach } from '../whoLeads.ts';
import { arriving, canTalk, chainOf, coming, mayStillCommit, waitsInInbox, whyEvent } from './chain.ts';
import { fact, order, rule } from './check.ts';
import { answer } from './whatIf.ts';
import { copiesOf, entryToAsk, whyEntry } from './whyEntry.ts';
import { whyListening, whyNotUp, whySnapshot } from './whyFollower.ts';
import type { CauseLink, Missing, NodeQuestions, Why } from './whyQuestions.ts';

/** For this many virtual ms, a rejection or a step-down remains a prominent question about a node. */
const FRESH_MS = 250;

/**
 * Returns a key for the question that an explanation answers. It distinguishes the questions about one node, and stays the same
 * when the answer changes.
 */
export function questionOf({ about }: Why): string {
  return about.kind === 'event' ? about.asks : about.kind;
}

/** Returns the explanations that apply to a node, with the most likely question first. There is always at least one. */
export function whysOf(frame: Frame, events: Events, node: NodeFrame): readonly [Why, ...Why[]] {
  if (node.status !== 'up') return [whyNotUp(frame, events, node)];
  const [first, ...rest] = [...ofRole(frame, events, node)].filter((why) => why !== null);
  return [first ?? whyListening(frame, events, node), ...rest];
}

function ofRole(frame: Frame, events: Events, node: NodeFrame): readonly (Why | null)[] {
  const index = entryToAsk(frame, node);
  const entry = index === null ? null : whyEntry(frame, events, node, index);
  switch (node.role) {
    case 'leader': {
      if (isOldLeader(node, frame)) return [whyOldLeader(frame, events, node), entry];
      const { transfer, config } = node;
      return [
        transfer === null ? null : whyHandingOver(frame, events, node, transfer),
        whyCatchingUp(frame, events, node),
        config.votersOutgoing.length === 0 ? null : whyJoint(frame, events, node),
        entry,
        whyLeading(frame, events, node),
      ];
    }
    case 'candidate':
      return [whyNotElected(frame, events, node), entry];
    case 'preCandidate':
      return [whyAsking(frame, events, node), entry];
    case 'follower':
    case 'learner': {
      const doomed = doomedFrom(frame, node) !== Infinity;
      const voteless = whyNoVoter(frame, events, node);
      // A node outside the configuration receives nothing, so it follows no leader.
      const listening = voteless === null || voteless.about.kind === 'catchesUp' ? whyListening(frame, events, node) : null;
      const decided = [whySnapshot(frame, events, node), freshDecision(frame, events, node), doomed ? entry : null, voteless];
      return [...decided, listening, doomed ? null : entry, whyVoted(frame, events, node)];
    }
  }
}

/** Explains why the node voted for another node in its current term. Null if it did not, or that event is outside the window. */
function whyVoted(frame: Frame, events: Events, { id, votedFor, currentTerm }: NodeFrame): Why | null {
  if (votedFor === null || votedFor === id) return null;
  const event = lastNote(
    events,
    frame.eventCount,
    id,
    'voteGranted',
    ({ candidate, messageTerm }) => candidate === votedFor && messageTerm === currentTerm,
  );
  return event === null
    ? null
    : whyEvent(
        events,
        event,
        'vote',
        event.notes.find(({ what }) => what === 'voteGranted'),
      );
}

const refusals: ReadonlySet<NoteKind> = new Set(['voteRefused', 'appendRefused', 'preVoteRefused', 'voteIgnored', 'chunkRefused']);
const acceptances: ReadonlySet<NoteKind> = new Set(['appended', 'heartbeatAccepted', 'voteGranted', 'chunkTaken']);

/** Explains a follower's step-down or rejection within the last `RECENT_DECISION_MS`. Null if there was none. */
function freshDecision(frame: Frame, events: Events, node: NodeFrame): Why | null {
  const latest = (fits: (event: TraceEvent) => boolean) =>
    findBack(events, frame.eventCount, (event) => event.node === node.id && fits(event), frame.time - FRESH_MS);
  const down = latest(({ notes }) => notes.some(isStepDown));
  if (down !== null) return whyEvent(events, down, 'stepDown', down.notes.find(isStepDown));
  const isRefusal = ({ what }: Note) => refusals.has(what);
  const refused = latest(({ notes }) => notes.some(isRefusal));
  if (refused === null) return null;
  // The rejection is no longer relevant once the node has accepted something from the same sender.
  const from = refused.message?.message.from;
  const since = latest(
    ({ id, message, notes }) => id > refused.id && message?.message.from === from && notes.some(({ what }) => acceptances.has(what)),
  );
  if (since !== null) return null;
  const note = refused.notes.find(isRefusal);
  return whyEvent(events, refused, note?.what === 'voteIgnored' ? 'ignore' : 'refuse', note);
}

function isStepDown({ what, values }: Note): boolean {
  return what === 'quorumLost' || (what === 'steppedDown' && (values.from === 'leader' || values.from === 'candidate'));
}

// Explanations about membership: joint configurations, and nodes that are joining or were removed (paper §6, dissertation chapter 4).

/** Explains why a leader in a joint configuration needs two majorities (paper §6). */
function whyJoint(frame: Frame, events: Events, leader: NodeFrame): Why {
  const { id, config, configIndex: index, commitIndex } = leader;
  const { tally } = copiesOf(frame, events, leader, index);
  const committed = index <= commitIndex;
  return answer(
    frame,
    { kind: 'joint', node: id, index, config, tally: committed ? null : tally },
    [rule('configTakesEffect', 'decides', { config }), rule('leavesJoint', committed ? 'passes' : 'moot'), fact('copies', tally, index)],
    inForceSince(frame, events, id, index),
  );
}

/** Explains why new voters must catch up before they get a vote. Null if the leader is not waiting for any (dissertation §4.2.1). */
function whyCatchingUp(frame: Frame, events: Events, leader: NodeFrame): Why | null {
  const { change, config } = leader;
  if (change === null || change.catchUp === null) return null;
  const {
    voters,
    learners,
    catchUp: { round, target },
  } = change;
  const joining = voters
    .filter((peer) => peer !== leader.id && !config.voters.includes(peer))
    .map((peer) => ({ node: peer, match: leader.progress[peer]?.matchIndex ?? 0 }));
  return answer(
    frame,
    { kind: 'catchesUp', joining, round, target },
    [
      ...joining.map(({ match }) => rule('isCaughtUp', 'decides', order(match, target))),
      fact('members', { config: { voters, votersOutgoing: [], learners } }),
    ],
    chainOf(events, lastNote(events, frame.eventCount, leader.id, 'catchUpStarted'), 3),
  );
}

/** Explains a node that is still catching up to become a voter, has not been added, or was removed. Null for any other voter or learner. */
function whyNoVoter(frame: Frame, events: Events, node: NodeFrame): Why | null {
  const { id } = node;
  const leader = newestLeader(frame);
  const joins = leader !== null && leader.change?.voters.includes(id) === true && !leader.config.voters.includes(id);
  const catchingUp = joins ? whyCatchingUp(frame, events, leader) : null;
  if (catchingUp !== null) return catchingUp;
  const { config } = clusterConfig(frame);
  if (membershipIn(config, id) !== 'outside') return null;
  const members = fact('members', { config });
  const index = removedWith(frame, events, leader ?? node, id);
  const campaigns = node.electionAt !== null;
  if (membershipIn(node.config, id) !== 'outside') {
    if (index === 'never')
      return answer(frame, { kind: 'mistaken', node: id, index: node.configIndex, leader: leader?.id ?? null }, [
        rule('configTakesEffect', 'decides'),
        members,
        fact('goesBy', { config: node.config }),
      ]);
    const checks = [rule('configTakesEffect', 'decides'), members, fact('goesBy', { config: node.config })];
    return answer(
      frame,
      { kind: 'notTold', node: id, index, sends: leader?.progress[id] === undefined ? null : leader.id, campaigns },
      checks,
    );
  }
  const checks = [rule('mayCampaign', 'decides'), members];
  const isNew = node.configIndex === 0 && node.entries.length === 0 && node.snapshotIndex === 0;
  if (isNew || index === 'never') return answer(frame, { kind: 'new', node: id }, checks);
  return answer(frame, { kind: 'removed', node: id, index, campaigns }, checks, inForceSince(frame, events, id, node.configIndex));
}

/**
 * Returns the index of the entry in the log of `holder` that removed `id` from the configuration. Null if that entry has been
 * compacted, and `never` if `id` was never a member.
 */
function removedWith(frame: Frame, events: Events, holder: NodeFrame, id: NodeId): LogIndex | null | 'never' {
  const changes = holder.entries.flatMap(({ index, command }) =>
    command !== null && 'config' in command ? [{ index, config: command.config }] : [],
  );
  const [first] = changes;
  const before =
    first === undefined ? null : lastNote(events, frame.eventCount, holder.id, 'configInForce', ({ index }) => index === first.index);
  if (holder.configIndex === 0) return 'never';
  const start = holder.snapshot?.config ?? (before === null ? undefined : noteOf(before, 'configInForce')?.values.before);
  let isMember = start === undefined || membershipIn(start, id) !== 'outside';
  let removed: LogIndex | null | 'never' = isMember || holder.snapshot !== null ? null : 'never';
  for (const { index, config } of changes) {
    const stays = membershipIn(config, id) !== 'outside';
    if (isMember && !stays) removed = index;
    isMember = stays;
  }
  return removed;
}

function inForceSince(frame: Frame, events: Events, node: NodeId, index: LogIndex): CauseLink[] {
  return chainOf(
    events,
    lastNote(events, frame.eventCount, node, 'configInForce', (values) => values.index === index),
    4,
  );
}

// Explanations for candidates and pre-candidates (paper §5.2, dissertation §9.6).

/** Explains why a candidate has not won yet, and which votes are missing. */
function whyNotElected(frame: Frame, events: Events, node: NodeFrame): Why {
  const { id, currentTerm: term } = node;
  const tally = votesOf(node);
  const began = lastNote(events, frame.eventCount, id, 'electionStarted', (values) => values.term === term);
  return answer(
    frame,
    { kind: 'notElected', node: id, term, tally, missing: missingVotes(frame, events, node), ownVote: ownVoteOf(frame, events, node) },
    [rule('quorumSize', 'decides', tally)],
    [...chainOf(events, began, 3), ...coming(frame, (message) => isAnswer(message, node, message.from))],
  );
}

function ownVoteOf(frame: Frame, events: Events, { id, votes, currentTerm }: NodeFrame): NodeQuestions['notElected']['ownVote'] {
  if (votes[id] === true) return 'counts';
  return lastNote(events, frame.eventCount, id, 'ownVoteWaits', ({ term }) => term === currentTerm) === null ? 'isWritten' : 'isPromised';
}

/** Explains why a node is holding a pre-vote and has not started an election yet (dissertation §9.6). */
function whyAsking(frame: Frame, events: Events, node: NodeFrame): Why {
  const { id, currentTerm: term } = node;
  const tally = votesOf(node);
  const began = lastNote(events, frame.eventCount, id, 'preVoteStarted', (values) => values.term === term);
  return answer(
    frame,
    { kind: 'asks', node: id, term: term + 1, tally, missing: missingVotes(frame, events, node) },
    [rule('preVote', 'decides', tally)],
    [...chainOf(events, began, 3), ...coming(frame, (message) => isAnswer(message, node, message.from))],
  );
}

function votesOf({ config, votes }: NodeFrame): VoteCount {
  return countVotes(config, (voter) => votes[voter] === true);
}

/** Returns whether the message is the RequestVote or PreVote that `requester` sent to `voter` in its current round. */
function isRequest(message: Message, { id, role, currentTerm, preVoteRound }: NodeFrame, voter: NodeId): boolean {
  if (message.from !== id || message.to !== voter) return false;
  if (role === 'candidate') return message.type === 'RequestVote' && message.term === currentTerm;
  return message.type === 'PreVote' && message.term === currentTerm + 1 && message.round === preVoteRound;
}

function isAnswer(message: Message, { id, role, currentTerm, preVoteRound }: NodeFrame, voter: NodeId): boolean {
  if (message.to !== id || message.from !== voter) return false;
  if (role === 'candidate') return message.type === 'RequestVoteReply' && message.forTerm === currentTerm;
  return message.type === 'PreVoteReply' && message.forTerm === currentTerm + 1 && message.round === preVoteRound;
}

/**
 * Groups the voters that have not granted their vote by the reason. Voters that have not been asked yet are left out; requests
 * are sent only once the candidate's own vote is on disk.
 */
function missingVotes(frame: Frame, events: Events, asker: NodeFrame): Missing[] {
  const groups = new Map<Missing['because'], NodeId[]>();
  for (const voter of allVoters(asker.config)) {
    if (voter === asker.id || asker.votes[voter] === true) continue;
    const because = asker.votes[voter] === false ? 'no' : whyNoAnswer(frame, events, asker, voter);
    if (because !== null) groups.set(because, [...(groups.get(because) ?? []), voter]);
  }
  return [...groups].map(([because, nodes]) => ({ because, nodes }));
}

/** Returns why no reply from `voter` has been received, or null if the request has not been sent yet. */
function whyNoAnswer(frame: Frame, events: Events, asker: NodeFrame, voter: NodeId): Missing['because'] | null {
  const { status } = nodeOf(frame, voter) ?? { status: 'down' };
  const last = (fits: (event: Events[number]) => boolean) => findBack(events, frame.eventCount, fits);
  const isHis = (message: Message) => isAnswer(message, asker, voter);
  if (arriving(frame, isHis).length > 0 || waitsInInbox(frame, events, asker.id, isHis)) return 'answering';
  if (status !== 'up') return status;
  if (isCut(frame, asker.id, voter) || isCut(frame, voter, asker.id)) return 'cut';
  if (arriving(frame, (message) => isRequest(message, asker, voter)).length > 0) return 'asked';
  const came = last(
    ({ kind, message }) => (kind === 'deliver' || kind === 'inbox') && message !== null && isRequest(message.message, asker, voter),
  );
  if (came === null) return last(({ sent }) => sent.some(({ message }) => isRequest(message, asker, voter))) === null ? null : 'lost';
  // The request was queued while the voter was paused, and is about to be handled.
  if (came.kind === 'inbox') return 'asked';
  if (noteOf(came, 'voteIgnored') !== null || noteOf(came, 'preVoteDropped') !== null) return 'ignores';
  const gone = last(
    ({ id, node, command, sent }) =>
      id >= came.id && ((node === voter && command?.type === 'crash') || sent.some(({ message }) => isAnswer(message, asker, voter))),
  );
  return gone === null ? 'writing' : 'lost';
}

// Explanations for leaders: current, stale, or transferring leadership (paper §5.2, dissertation §3.10).

function whyLeading(frame: Frame, events: Events, node: NodeFrame): Why {
  const { id, currentTerm: term } = node;
  const event = lastNote(events, frame.eventCount, id, 'becameLeader', (values) => values.term === term);
  const won = event === null ? null : noteOf(event, 'becameLeader');
  const committed = lastLogIndex(node) > 0 && lastLogIndex(node) === committedIndex(frame) ? committedIndex(frame) : null;
  const followers = frame.nodes.filter(
    (each) => each.leaderId === id && each !== node && each.currentTerm === term && each.status === 'up' && !isCut(frame, id, each.id),
  );
  return answer(
    frame,
    {
      kind: 'leads',
      node: id,
      term,
      votes: won?.values.votes ?? null,
      followers: followers.map((each) => each.id),
      timed: frame.network.mode === 'timed',
      ...(node.timerRunsFreely && { timerRunsFreely: true }),
      latest: (frame.ledTerm ?? term) <= term,
      enough: canReach(frame, node).majority,
      committed,
    },
    [
      rule('quorumSize', 'decides', won === null ? null : { left: won.values.votes, is: '≥', right: won.values.needed }),
      rule('sendsHeartbeats', 'passes'),
    ],
    chainOf(events, event),
  );
}

/** Explains why a stale leader still considers itself leader. */
function whyOldLeader(frame: Frame, events: Events, node: NodeFrame): Why {
  const { id, currentTerm: term, config } = node;
  const newerTerm = highestTerm(frame);
  const leader = newestLeader(frame);
  const reached = countVotes(config, (voter) => voter === id || canTalk(frame, id, voter));
  const believers = countVotes(config, (voter) => (nodeOf(frame, voter)?.currentTerm ?? Infinity) <= term);
  const ignored = findBack(
    events,
    frame.eventCount,
    (event) => event.node === id && (noteOf(event, 'voteIgnored')?.values.messageTerm ?? 0) > term,
  );
  return answer(
    frame,
    {
      kind: 'thinksItLeads',
      node: id,
      term,
      successor: leader === null || leader === node ? null : { node: leader.id, term: leader.currentTerm },
      later: {
        term: newerTerm,
        up: frame.nodes.filter((each) => each.currentTerm > term && each.status !== 'down').map((each) => each.id),
      },
      passedOver: ignored?.message?.message.from ?? null,
      commits: mayStillCommit(frame, node),
    },
    [rule('stepsDown', 'decides', order(newerTerm, term)), fact('reached', reached, id), fact('notBeyond', believers)],
    // A pre-vote carries a term that no node has entered yet, so it does not make the leader step down.
    coming(frame, (message) => message.to === id && message.term > term && !message.type.startsWith('PreVote'), 2).map((link) => ({
      ...link,
      brings: link.envelope.message.term,
    })),
  );
}

/** Explains why a leader accepts no commands while it transfers leadership (dissertation §3.10). */
function whyHandingOver(frame: Frame, events: Events, leader: NodeFrame, { target, told, until }: LeaderTransferFrame): Why {
  const { id } = leader;
  const last = lastLogIndex(leader);
  const match = leader.progress[target]?.matchIndex ?? 0;
  const began = lastNote(events, frame.eventCount, id, 'transferStarted', (values) => values.target === target);
  return answer(
    frame,
    { kind: 'handsOver', node: id, target, told, match, last },
    [
      rule('transfersLeadership', 'decides', order(match, last)),
      ...(until === null ? [] : [rule('givesUpTransfer', 'passes', { time: until })]),
    ],
    [...chainOf(events, began, 3), ...coming(frame, ({ type, from, to }) => type === 'TimeoutNow' && from === id && to === target)],
  );
}
