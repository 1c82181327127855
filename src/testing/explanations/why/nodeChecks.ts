/** Verifies explanations of a node's state: why it leads, follows, campaigns, lags behind, or is frozen or down. */
import type { Message } from '../../../raft/messages.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { MissingVotes, NodeWhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { VoteCount } from '../../../session/facts/entryCopies.ts';
import type { ExplanationTruthChecks, TruthByClaim } from './claims.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';
import type { Note, NoteValuesByKind } from '../../../raft/notes.ts';

export const nodeExplanationChecks: ExplanationTruthChecks<NodeWhyQuestions> = {
  leads: ({ node, term, votes, followers, timed, latest, enough, committed }, now) => {
    const { votes: given = {}, config } = now.memory(node);
    // A node that is being removed doesn't count its own vote.
    const won = now.run.after(0, (_, state) => state?.node === node && state.role === 'leader' && state.term === term);
    const counts = (id: NodeId) => given[id] === true && (id !== node || now.run.stateAfter(won?.id ?? 0)?.isVoter === true);
    return {
      is: {
        'it leads that term': now.leads(node, term),
        'nobody has won a later one':
          latest === (now.run.before(now.at, (_, state) => state?.role === 'leader' && state.term > term) === null),
        'so many voted for it': votes === null || Object.keys(given).filter(counts).length === votes,
        'they follow it': followers.every(
          (id) => now.isUp(id) && now.memory(id).leaderId === node && now.term(id) === term && now.canSend(node, id),
        ),
        'they are voters, which get heartbeats and have timers': followers.every((id) =>
          [config?.voters, config?.votersOutgoing].flat().includes(id),
        ),
        'timers run': timed === (now.simulation.setup.network.mode === 'timed'),
        'it reaches a majority':
          config !== undefined && enough === now.isQuorumByRules(config, (id) => now.canTalk(node, id, 'afterStalls')),
        'all of its log is committed':
          committed === null ||
          (committed === now.last(node) &&
            committed === now.committedTo &&
            now.has(node, committed, now.committed(committed)?.term ?? null)),
      },
    };
  },
  thinksItLeads: ({ node, term, successor, later, passedOver, commits }, now) => {
    const heard = now.run.before(now.at, (event, state) => {
      const message = event.kind === 'deliver' && event.node === node ? event.message?.message : undefined;
      return message !== undefined && !message.type.startsWith('PreVote') && message.term > term && state?.term === term;
    });
    const more = now.run.after(
      now.at,
      (_, state) =>
        state?.node === node &&
        state.role === 'leader' &&
        state.term === term &&
        state.commitIndex > (commits ?? now.memory(node).commitIndex ?? 0),
      now.run.lastEventBeforeRepair(now.at),
    );
    return {
      is: {
        'it leads that term': now.leads(node, term),
        'its successor leads a later one': successor === null || (now.leads(successor.node, successor.term) && successor.term > term),
        'nobody else leads a later one':
          successor !== null || now.slots.every(({ id, node: other }) => other?.role !== 'leader' || now.term(id) <= term),
        'they are in a later term': later.term > term && later.up.every((id) => now.term(id) > term && now.slot(id).status !== 'down'),
        'it has heard of no later term, or only by that request': (passedOver === null) === (heard === null),
      },
      underPaperRules: { 'it commits no more than that': more === null },
    };
  },
  notElected: ({ node, term, tally, missing, ownVote }, now) => ({
    is: {
      'it is a candidate of that term': now.memory(node).role === 'candidate' && now.term(node) === term,
      'its own vote counts': (ownVote === 'counts') === (now.memory(node).votes?.[node] === true),
      'its vote waits for what it promised': (ownVote === 'isPromised') === (typeof now.memory(node).ownVoteAt === 'number'),
      ...voteClaims(now, node, term, 'RequestVote', tally, missing),
    },
  }),
  asks: ({ node, term, tally, missing }, now) => ({
    is: {
      'it asks first': now.memory(node).role === 'preCandidate' && now.term(node) === term - 1,
      ...voteClaims(now, node, term, 'PreVote', tally, missing),
    },
  }),
  handsOver: ({ node, target, told, match, last }, now) => {
    const { transfer, progress = {} } = now.memory(node);
    return {
      is: {
        'it hands over to that node': transfer?.target === target && transfer.told === told,
        'it knows that much': progress[target]?.matchIndex === match && now.last(node) === last,
        'the other has all of its log, unless its disk was rewritten':
          !told || now.slot(target).lastDiskChange !== undefined || now.has(target, last, now.termAt(node, last)),
      },
    };
  },
  follows: ({ node, leader, term, timed }, now) => ({
    is: {
      'that one leads': now.leads(leader, term) && now.isUp(leader),
      'it follows': now.memory(node).role === 'follower' && now.memory(node).leaderId === leader && now.term(node) === term,
      'it has heard it in this term': heard(now, node, leader, term),
      'it goes on hearing it': now.canSend(leader, node) && now.memory(leader).progress?.[node] !== undefined,
      'timers run': timed === (now.simulation.setup.network.mode === 'timed'),
      'it has an election timer': !timed || now.simulation.timersOf(node).electionAt !== null,
    },
  }),
  learns: ({ node, leader, promoted }, now) => ({
    is: {
      'that one leads': now.memory(leader).role === 'leader',
      'its own configuration gives it no vote': ![
        ...(now.memory(node).config?.voters ?? [node]),
        ...(now.memory(node).config?.votersOutgoing ?? []),
      ].includes(node),
      'it counts in a majority':
        promoted === [...(now.memory(leader).config?.voters ?? []), ...(now.memory(leader).config?.votersOutgoing ?? [])].includes(node),
      'it is sent entries': now.memory(leader).progress?.[node] !== undefined && now.canSend(leader, node),
    },
  }),
  notFollowing: ({ node, term, leader, leaderTerm, because, next, short }, now) => ({
    is: {
      'that one leads': now.leads(leader, leaderTerm),
      'it is in that term': now.term(node) === term,
      'every message is lost': because !== 'loss' || now.isLinkDead(leader, node),
      'the link is cut': because !== 'cut' || !now.isLinkOpen(leader, node),
      'the leader is paused': because !== 'paused' || now.slot(leader).status === 'paused',
      'its term is later': (because === 'beyond') === term > leaderTerm,
      'it hasn’t heard that this one leads': because !== 'untold' || now.term(node) < leaderTerm || now.memory(node).leaderId === null,
      'it follows another of that term':
        (because === 'another') ===
        (term === leaderTerm &&
          ![null, undefined, leader].includes(now.memory(node).leaderId) &&
          now.canSend(leader, node) &&
          now.isUp(leader)),
      'its timer fires then': (because === 'untold' && next === null) || next === now.simulation.timersOf(node).electionAt,
    },
    underPaperRules: { 'it can’t win': short === null || !now.wouldWin(node) },
  }),
  behind: ({ node, leader, commitIndex: own, committed, lack, rollbacks }, now) => {
    const { progress = {}, commitIndex = 0 } = now.memory(leader);
    const known = progress[node];
    const agreesTo = (to: number) =>
      Array.from({ length: to }, (_, i) => i + 1).every(
        (index) => now.has(node, index, now.termAt(leader, index)) || index <= now.log(leader).snapshotIndex,
      );
    const claims: TruthByClaim =
      lack.of === 'word'
        ? { 'it has all that is committed': agreesTo(committed), 'its leader knows': lack.leaderKnows === commitIndex >= committed }
        : lack.of === 'nothing'
          ? { 'its leader hasn’t got them': now.last(leader) < committed }
          : lack.of === 'other'
            ? {
                'it has another entry there':
                  now.termAt(node, lack.from) !== null && !now.has(node, lack.from, now.termAt(leader, lack.from)),
                'what is before agrees': agreesTo(lack.from - 1),
                'its log ends there': lack.to === now.last(node),
              }
            : {
                'its log ends before': now.last(node) === lack.from - 1 && lack.from <= committed,
                'what it has agrees': agreesTo(lack.from - 1),
                'it is on its way':
                  (lack.state === 'coming') ===
                  now.isInFlight(
                    (message) =>
                      message.type === 'AppendEntries' &&
                      message.to === node &&
                      message.from === leader &&
                      message.entries.some(({ index }) => index === lack.from),
                  ),
                'the leader looks for where they agree': lack.state !== 'searched' || known?.state === 'probe',
                'the leader sends it next': lack.state !== 'next' || (known?.nextIndex ?? Infinity) <= lack.from,
                'the leader has compacted it, and sends its snapshot':
                  (lack.state === 'compacted') ===
                  (lack.state !== 'coming' &&
                    lack.from <= (now.memory(leader).snapshot?.trailing ?? now.log(leader)).snapshotIndex &&
                    !(lack.state === 'lost' && now.staysBehind(leader, node))),
                'it was acknowledged, and is gone':
                  (lack.state === 'lost') ===
                  (lack.state !== 'coming' && lack.state !== 'compacted' && (known?.matchIndex ?? 0) >= lack.from),
                'the leader takes it for sent': lack.state !== 'believed' || (known?.nextIndex ?? 0) > lack.from,
              };
    return {
      is: {
        'it knows that much to be committed': now.memory(node).commitIndex === own,
        'that much is committed': now.committedTo === committed,
        'it follows that leader': now.memory(node).leaderId === leader && now.memory(leader).role === 'leader' && now.canSend(leader, node),
        'nextIndex has moved back so often': (known?.rollbacks ?? 0) === rollbacks,
        ...claims,
      },
      underPaperRules: {
        'its leader has all that is committed': Array.from({ length: committed }, (_, i) => i + 1).every((index) =>
          now.has(leader, index, now.committed(index)?.term ?? null),
        ),
      },
    };
  },
  getsSnapshot: ({ node, leader, needs, compacted, has }, now) => {
    const { incoming } = now.memory(node);
    return {
      is: {
        'the leader has compacted what it needs':
          (now.memory(leader).snapshot?.trailing ?? now.log(leader)).snapshotIndex === compacted && needs <= compacted,
        'the leader sends that next': now.memory(leader).progress?.[node]?.nextIndex === needs,
        'that much is there': has === null ? incoming === null : incoming?.data.length === has.bytes,
        'it can be sent': now.canSend(leader, node) && now.isUp(leader),
      },
    };
  },
  nobodyLeads: ({ node, last, asks, next, short }, now) => {
    const hearsLeader = (id: NodeId) => {
      const { role, leaderId } = now.memory(id);
      return (
        role === 'follower' &&
        leaderId &&
        now.isUp(leaderId) &&
        now.leads(leaderId, now.term(id)) &&
        now.memory(leaderId).progress?.[id] &&
        now.canSend(leaderId, id)
      );
    };
    const timers = now.slots
      .filter(({ id }) => now.isUp(id) && !hearsLeader(id))
      .flatMap(({ id }) => now.simulation.timersOf(id).electionAt ?? []);
    const latest = now.run.before(now.at, ({ notes }) => notes.some(({ what }) => what === 'becameLeader'));
    return {
      is: {
        // A replaced leader may not know it yet, and its successor may be gone again.
        'nobody leads': now.slots.every(({ node: each }) => each?.role !== 'leader' || each.currentTerm < (last?.term ?? 0)),
        'that one led last': last === null ? latest === null : latest?.node === last.node && !now.leads(last.node, last.term),
        'it is down': last === null || last.down === (now.slot(last.node).status === 'down'),
        'they ask for votes': asks.every((id) => now.isUp(id) && now.memory(id).role === 'candidate'),
        'that timer is the next':
          next === null
            ? timers.length === 0
            : next.at === Math.min(...timers) && now.simulation.timersOf(next.node).electionAt === next.at,
      },
      underPaperRules: { 'it can’t win': short === null || !now.wouldWin(node) },
    };
  },
  paused: ({ node }, now) => ({ is: { 'it is paused': now.slot(node).status === 'paused' } }),
  down: ({ node, error, isDiskFull, outOfSpace, disk, recovers, up, voters, majority }, now) => {
    const slot = now.slot(node);
    const canWrite = (id: NodeId) => now.isUp(id) && now.slot(id).diskMode !== 'full';
    const back = now.afterCommand({ type: 'restart', node });
    return {
      is: {
        'it is down': slot.status === 'down' && slot.error === error,
        'its disk is full': isDiskFull === (slot.diskMode === 'full'),
        'a restart finds that, or nothing':
          back.isUp(node) &&
          back.term(node) === (recovers ? disk.term : 0) &&
          back.last(node) === (recovers ? disk.last : 0) &&
          back.memory(node).votedFor === (recovers ? disk.votedFor : null),
        'its disk has that': slot.disk.currentTerm === disk.term && slot.disk.votedFor === disk.votedFor && now.last(node) === disk.last,
      },
      underPaperRules: {
        'so many are up, and a majority can talk':
          now.slots.every(({ status }) => status === 'down') ||
          now.configs.some((config) => {
            const all = [...new Set([...config.voters, ...config.votersOutgoing])];
            return (
              all.length === voters &&
              (majority && !outOfSpace) ===
                all.some((id) => canWrite(id) && now.isMajority(config, (other) => canWrite(other) && now.canTalk(id, other))) &&
              all.filter((id) => now.isUp(id)).length === up &&
              majority === all.some((id) => now.isUp(id) && now.isMajority(config, (other) => now.canTalk(id, other)))
            );
          }),
      },
    };
  },
};

/** Checks whether the node has handled a message from that leader in that term. */
function heard(now: SimulationGroundTruth, node: NodeId, leader: NodeId, term: Term): boolean {
  return (
    now.run.before(
      now.at,
      ({ kind, message, node: at }) =>
        kind === 'deliver' && at === node && message?.message.from === leader && message.message.term === term,
    ) !== null
  );
}

/** Checks whether a matching message was lost or dropped by the user, or may never have been sent because `voter` crashed. */
function wasLost(now: SimulationGroundTruth, voter: NodeId, fits: (message: Message) => boolean): boolean {
  return (
    now.run.before(
      now.at,
      ({ kind, node, command, message, sent }) =>
        sent.some((envelope) => envelope.lost !== null && fits(envelope.message)) ||
        ((kind === 'lost' || command?.type === 'drop') && message !== null && fits(message.message)) ||
        (command?.type === 'crash' && node === voter),
    ) !== null
  );
}

/** Verifies the tally of a candidate or pre-candidate: who has granted a vote, and the reason given for each missing vote. */
function voteClaims(
  now: SimulationGroundTruth,
  node: NodeId,
  term: Term,
  type: 'RequestVote' | 'PreVote',
  { halves, reached }: VoteCount,
  missing: readonly MissingVotes[],
): TruthByClaim {
  const { votes: given = {}, config = { voters: [], votersOutgoing: [], learners: [] }, preVoteRound } = now.memory(node);
  const round = (message: Message) => type === 'RequestVote' || ('round' in message && message.round === preVoteRound);
  const asks = (voter: NodeId) => (message: Message) =>
    message.type === type && message.from === node && message.to === voter && message.term === term && round(message);
  const answers = (voter: NodeId) => (message: Message) =>
    message.type === `${type}Reply` &&
    message.from === voter &&
    message.to === node &&
    'forTerm' in message &&
    message.forTerm === term &&
    round(message);
  const hears = (voter: NodeId) =>
    now.run.after(
      now.at,
      (event, state) =>
        event.kind === 'deliver' &&
        event.message !== null &&
        answers(voter)(event.message.message) &&
        state?.node === node &&
        state.term <= term,
      now.run.lastEventBeforeRepair(now.at),
    ) !== null;
  const refusedWith = (fits: RefusalTest) => (voter: NodeId) => given[voter] === false && wasRefused(now, asks(voter), fits);
  const because: Record<MissingVotes['because'], (voter: NodeId) => boolean> = {
    no: (voter) => given[voter] === false,
    newerLog: refusedWith((it) => (it.lastLogTerm - it.candidateLastTerm || it.lastLogIndex - it.candidateLastIndex) > 0),
    votedElsewhere: refusedWith((it) =>
      'votedFor' in it ? it.votedFor !== null && it.votedFor !== node : it.proposedTerm === it.currentTerm,
    ),
    knowsLeader: refusedWith(() => type === 'PreVote'),
    asked: (voter) => now.isInFlight(asks(voter)) || now.isInInbox(voter, asks(voter)),
    writing: (voter) => now.isHeldBack(voter, answers(voter)),
    unnoticed: (voter) => now.unnoticedWrites(voter).some(({ gated }) => gated.some(answers(voter))),
    answering: (voter) => now.isInFlight(answers(voter)) || now.isInInbox(node, answers(voter)),
    unasked: (voter) => !wasSent(now, asks(voter)),
    unanswered: (voter) => wasDelivered(now, asks(voter)) && !wasSent(now, answers(voter)),
    ignores: (voter) =>
      !hears(voter) &&
      now.run.before(
        now.at,
        (event) =>
          event.node === voter &&
          event.message !== null &&
          asks(voter)(event.message.message) &&
          event.notes.some(({ what }) => what === 'voteIgnored' || what === 'preVoteDropped'),
      ) !== null,
    lost: (voter) => !hears(voter) && wasLost(now, voter, (message) => asks(voter)(message) || answers(voter)(message)),
    down: (voter) => now.slots.every(({ id }) => id !== voter) || now.slot(voter).status === 'down',
    paused: (voter) => now.slot(voter).status === 'paused',
    cut: (voter) => !now.canSend(node, voter),
    repliesLost: (voter) => now.canSend(node, voter) && now.isLinkDead(voter, node),
    repliesCut: (voter) => now.isLinkOpen(node, voter) && !now.isLinkOpen(voter, node),
  };
  const named = missing.flatMap(({ nodes }) => nodes);
  const others = [...new Set([...config.voters, ...config.votersOutgoing])].filter((id) => id !== node && given[id] !== true);
  return {
    'so many have said yes': halves.every(({ voters, have }) => voters.filter((id) => given[id] === true).length === have),
    'only user code can have a majority and not act on it': !reached || now.simulation.setup.cluster.code !== undefined,
    'each of the others is named': given[node] !== true || others.every((id) => named.includes(id)),
    ...Object.fromEntries(missing.map(({ because: why, nodes }) => [`${why}: it is so`, nodes.every(because[why])])),
  };
}

function wasSent(now: SimulationGroundTruth, fits: (message: Message) => boolean): boolean {
  return now.run.before(now.at, ({ sent }) => sent.some(({ message }) => fits(message))) !== null;
}

function wasDelivered(now: SimulationGroundTruth, fits: (message: Message) => boolean): boolean {
  return now.run.before(now.at, ({ kind, message }) => kind === 'deliver' && message !== null && fits(message.message)) !== null;
}

type RefusalTest = (values: NoteValuesByKind['voteRefused' | 'preVoteRefused']) => boolean;

function wasRefused(now: SimulationGroundTruth, isRequest: (message: Message) => boolean, fits: RefusalTest): boolean {
  const isRefusal = ({ what, values }: Note) => (what === 'voteRefused' || what === 'preVoteRefused') && fits(values);
  return now.run.before(now.at, ({ message, notes }) => message !== null && isRequest(message.message) && notes.some(isRefusal)) !== null;
}
