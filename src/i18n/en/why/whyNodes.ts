// Words the Why panel's questions and answers about nodes: why one leads, follows or is behind.

import { unreachable } from '../../../base/assert.ts';
import type {
  NotFollowingReason,
  FollowerLag,
  MissingVotes,
  NodeWhyQuestions,
  CannotWinReason,
} from '../../../session/facts/why/whyQuestions.ts';
import { type RichTextTemplateArgument, joinTexts, say, type RichText } from '../../text.ts';
import { pluralize, countWithNoun, entries, entry, node, nodes, describeQuorumTally, term, formatTimelinePosition } from '../nouns.ts';
import { type WhyAnswerBuilderTable, BUG_LOSES_DISK_REMARK } from './answerTable.ts';
import { describeDiskContents, describeFailedWrite } from './whyStorage.ts';
import { WRITE_FAILED } from '../../../trace/diskCommand.ts';

const OWN_VOTE = {
  isWritten: 'It first writes its own vote to disk. Then it asks the others.',
  isMissing: 'It hasn’t voted for itself.',
  isPromised: 'Its own vote doesn’t count yet: the last leader that it heard may still read by its lease.',
};

/** The question and answer for each kind of explanation about a node. */
export const nodeExplanationSentences: WhyAnswerBuilderTable<NodeWhyQuestions> = {
  leads: ({ node: id, term: own, votes, followers, timed, timerRunsFreely, latest, enough, committed }, isUserCode) => ({
    question: say`Why does ${node(id)} lead?`,
    answer: say`${node(id)} won the election for ${term(own)} with ${votes === null ? 'a majority' : countWithNoun(votes, 'vote')}${latest ? ', and no node has won a later one' : ''}.${describeFollowers(followers, timed && !timerRunsFreely && !isUserCode)}${
      enough ? '' : ' But no majority can reply to it now, so it can’t commit anything new.'
    }`,
    ...(committed === null ? {} : { remark: say`All of its log is committed, up to ${entry(committed)}.` }),
  }),
  thinksItLeads: ({ node: id, term: own, successor, later, passedOver, commits }, isUserCode) => ({
    question: say`Why does ${node(id)} still think it leads?`,
    answer:
      passedOver === null
        ? say`${
            successor !== null
              ? say`${node(successor.node)} leads ${term(successor.term)} now`
              : later.up.length > 0
                ? say`${nodes(later.up)} ${pluralize(later.up.length, 'has', 'have')} gone on to a later term`
                : 'A later term has begun'
          }, but ${node(id)} hasn’t heard of that yet.`
        : isUserCode
          ? say`${node(id)} has heard of a later term from ${node(passedOver)}, but its code didn’t step down.`
          : say`${node(id)} has heard of a later term, but only from ${node(passedOver)}’s vote request. It ignored that, because a majority had just confirmed it as the leader of ${term(own)}.`,
    promise:
      commits === null
        ? say`${node(id)} can’t commit anything more.`
        : say`${node(id)} can still commit entries up to ${entry(commits)}, if the replies to them arrive. After that it can’t commit anything.`,
  }),
  notElected: ({ node: id, term: own, tally, missing, ownVote }) => ({
    question: say`Why isn’t ${node(id)} leader yet?`,
    answer: tally.reached
      ? say`A majority has voted for it in ${term(own)}, but its code hasn’t made it leader.`
      : say`It has ${describeQuorumTally(tally, 'votes')} in ${term(own)}. ${describeMissingVotes(missing)}`,
    ...(ownVote === 'counts' ? {} : { remark: [OWN_VOTE[ownVote]] }),
    promise: [],
  }),
  asks: ({ node: id, term: next, tally, missing }) => ({
    question: say`Why isn’t ${node(id)} a candidate yet?`,
    answer: tally.reached
      ? say`A majority would vote for it in ${term(next)}, but its code hasn’t started the election.`
      : say`It first asks whether it could win ${term(next)}. So far it’s promised ${describeQuorumTally(tally, 'votes')}. ${describeMissingVotes(missing)}`,
    remark: say`It stays in ${term(next - 1)} meanwhile, so it disturbs no leader. When its election timer fires, it asks again.`,
    promise: [],
  }),
  handsOver: ({ node: id, target, told, match, last }) => ({
    question: say`Why does ${node(id)} take no commands?`,
    answer: told
      ? say`${node(id)} is handing over to ${node(target)}, and has sent it a request to start an election at once. As far as ${node(id)} knows, ${node(target)} has ${match < last ? `${match} of ${countWithNoun(last, 'entry', 'entries')}` : 'all of its log'}.`
      : say`${node(id)} is handing over to ${node(target)}, which has to catch up first: as far as ${node(id)} knows, it has ${match} of ${countWithNoun(last, 'entry', 'entries')}.`,
    remark: say`${node(id)} still leads until it hears of a later term. If that takes too long, it gives up the handover and takes commands again.`,
    promise: [],
  }),
  follows: ({ node: id, leader, term: own, timed, timerRunsFreely }, isUserCode) => ({
    question: say`Why isn’t ${node(id)} a candidate?`,
    answer: say`It hears ${node(leader)}, the leader of ${term(own)}. ${
      timed
        ? timerRunsFreely
          ? say`Each time its election timer fires, it finds that it has heard ${node(leader)} recently.`
          : say`Each message from ${node(leader)} ${isUserCode ? 'should restart' : 'restarts'} its election timer.`
        : 'In this run its election timer fires only when you say so.'
    }`,
  }),
  learns: ({ node: id, leader, promoted }) => ({
    question: say`Why isn’t ${node(id)} a voter?`,
    answer: promoted
      ? say`${node(leader)} has made it a voter, but ${node(id)} hasn’t got that entry yet.`
      : say`${node(id)} is a learner: ${node(leader)} sends it every entry, but doesn’t count it in any majority.`,
  }),
  notFollowing: ({ node: id, term: own, leader, leaderTerm, because, next, short }) => ({
    question: say`Why doesn’t ${node(id)} ${because === 'paused' ? 'hear' : 'follow'} ${node(leader)}?`,
    answer: say`${notFollowingReasons[because](node(id), node(leader), term(own), term(leaderTerm))}${
      next === null
        ? ''
        : say` Unless ${node(id)} hears from a leader, its election timer fires at ${formatTimelinePosition('time', next)}.`
    }`,
    ...(short === null ? {} : { promise: cannotWin(id, short) }),
  }),
  behind: ({ node: id, leader, commitIndex, committed, lack, rollbacks }, isUserCode) => ({
    question: say`Why hasn’t ${node(id)} applied ${entries(commitIndex + 1, committed)} yet?`,
    answer: describeLag(node(id), node(leader), lack, committed === commitIndex + 1, isUserCode),
    ...(rollbacks === 0
      ? {}
      : {
          remark: say`In this term ${node(leader)} has moved its nextIndex for ${node(id)} back ${rollbacks === 1 ? 'once' : `${rollbacks} times`}.`,
        }),
  }),
  getsSnapshot: ({ node: id, leader, needs, compacted, has }) => ({
    question: say`Why does ${node(id)} get a snapshot?`,
    answer: say`As far as ${node(leader)} knows, ${node(id)} needs ${entry(needs)} next, but ${node(leader)} has compacted its log up to ${entry(compacted)}. So it sends the data that those entries produced. ${
      has === null ? 'None of it has arrived yet.' : `${has.bytes}${has.total === null ? '' : ` of ${has.total}`} characters have arrived.`
    }`,
    remark: say`The parts stay in memory until the last one is there. If ${node(id)} crashes before that, it needs them all again.`,
  }),
  nobodyLeads: ({ node: id, last, asks, next, short }) => ({
    question: say`Why is there no leader?`,
    answer: say`${
      asks.length > 0
        ? say`An election is under way: ${nodes(asks)} ${pluralize(asks.length, 'asks', 'ask')} for votes.`
        : last === null
          ? 'A node has to win an election first.'
          : say`${node(last.node)} led ${term(last.term)}${last.down ? ' and is down' : ', but no longer leads'}.`
    }${next === null ? '' : say` The next election timer is due at ${formatTimelinePosition('time', next.at)}, on ${node(next.node)}.`}`,
    ...(short === null ? {} : { promise: cannotWin(id, short) }),
  }),
  paused: ({ node: id }) => ({
    question: say`Why does ${node(id)} do nothing?`,
    answer: say`It is frozen: it does nothing, but time goes on. Messages wait in its inbox. The others can’t tell whether it is frozen or down.`,
  }),
  down: ({ node: id, error, isDiskFull, outOfSpace, disk, snapshotIndex, recovers, up, voters, majority }) => ({
    question: error === null ? say`What survived ${node(id)}’s crash?` : say`Why did ${node(id)} stop?`,
    answer:
      error === null
        ? say`It is down. Its disk keeps ${describeDiskContents(disk)}.${snapshotIndex === 0 ? '' : say` A snapshot stands in for ${entries(1, snapshotIndex)}.`} Everything else is gone. ${recovers ? 'After a restart it rebuilds its data from that.' : BUG_LOSES_DISK_REMARK}`
        : error === WRITE_FAILED
          ? describeFailedWrite(disk, isDiskFull)
          : say`It stopped because of an error of its own: ${error.replace(/\.$/, '')}.`,
    promise: say`${majority || up > voters / 2 ? '' : 'Only '}${up} of ${countWithNoun(voters, 'voter')} ${pluralize(up, 'is', 'are')} up${
      majority
        ? outOfSpace
          ? ', but too many of them have a full disk. So nothing new can be committed'
          : '. That’s enough to go on'
        : up > voters / 2
          ? ', but they aren’t a majority that can talk to each other. So nothing new can be committed'
          : '. That’s too few to elect a leader or to commit anything new'
    }.`,
  }),
};

/** Names a leader's followers and, if `timed`, says that its heartbeats restart their election timers. */
function describeFollowers(followers: readonly string[], timed: boolean): RichText {
  const [only] = followers;
  if (only === undefined) return [];
  const one = followers.length === 1;
  return say` ${nodes(followers)} ${pluralize(followers.length, 'follows', 'follow')} it${timed ? say`: each heartbeat restarts ${one ? say`${node(only)}’s election timer` : 'their election timers'}` : ''}.`;
}

const notFollowingReasons: Record<
  NotFollowingReason,
  (
    id: RichTextTemplateArgument,
    leader: RichTextTemplateArgument,
    own: RichTextTemplateArgument,
    leaderTerm: RichTextTemplateArgument,
  ) => RichText
> = {
  cut: (id, leader) => say`The link from ${leader} to ${id} is cut, so ${id} hears nothing from it.`,
  loss: (id, leader) => say`The link from ${leader} to ${id} loses every new message, so nothing that ${leader} sends now gets there.`,
  paused: (id, leader) => say`${leader} is frozen, so ${id} hears nothing from it.`,
  beyond: (id, leader, own, leaderTerm) =>
    say`${id} is in ${own} and ${leader} leads ${leaderTerm}, so ${id} refuses its messages. When ${leader} hears of the later term, it steps down.`,
  another: (id, _, own) => say`${id} follows another leader of ${own}. That must never happen.`,
  untold: (id, leader, _, leaderTerm) => say`${leader} leads ${leaderTerm}, but ${id} hasn’t heard that yet.`,
};

function cannotWin(id: string, short: CannotWinReason): RichText {
  return say`${node(id)} can’t win an election now: ${short === 'reach' ? 'it can’t get replies from a majority' : 'too many voters have a newer log'}.`;
}

/** Explains why a follower hasn't applied committed entries yet. `one` selects the singular. */
function describeLag(
  id: RichTextTemplateArgument,
  leader: RichTextTemplateArgument,
  lack: FollowerLag,
  one: boolean,
  isUserCode: boolean,
): RichText {
  switch (lack.of) {
    case 'word':
      return say`${id} has ${one ? 'it' : 'them'}, but doesn’t know yet that ${one ? 'it’s' : 'they’re'} committed. ${
        lack.leaderKnows
          ? isUserCode
            ? say`It should learn that from ${leader}’s AppendEntries.`
            : say`${leader} says so in its next heartbeat.`
          : say`${leader}, the leader, doesn’t know it yet either.`
      }`;
    case 'other':
      return say`From ${entry(lack.from)} on, ${id} and its leader ${leader} have different entries. ${leader} has to replace ${entries(lack.from, lack.to)} first.`;
    case 'entries':
      return say`${id}’s log ends before ${entry(lack.from)}${sending[lack.state](leader)}.`;
    case 'nothing':
      return say`${leader}, the leader, doesn’t have ${one ? 'it' : 'them'} either. That must never happen.`;
    default:
      return unreachable(lack);
  }
}

const sending: Record<Extract<FollowerLag, { of: 'entries' }>['state'], (leader: RichTextTemplateArgument) => RichText> = {
  coming: () => say`, which is on its way`,
  searched: (leader) => say`. ${leader} is still looking for the point up to which both logs agree`,
  next: (leader) => say`, which ${leader} sends next`,
  compacted: (leader) => say`. ${leader} has that only in its snapshot, and sends the snapshot`,
  lost: (leader) => say`. It had that entry and told ${leader} so. ${leader} relies on it, and won’t send it again`,
  believed: (leader) => say`, and ${leader} doesn’t know that yet`,
};

const reasons: Record<MissingVotes['because'], readonly [one: string, many: string]> = {
  no: ['said no', 'said no'],
  newerLog: ['said no, because its log was newer', 'said no, because their logs were newer'],
  votedElsewhere: ['said no, because it had already voted', 'said no, because they had already voted'],
  knowsLeader: ['said no, because it knew of a leader', 'said no, because they knew of a leader'],
  unasked: ['hasn’t been asked yet', 'haven’t been asked yet'],
  unanswered: ['got the request but hasn’t replied', 'got the request but haven’t replied'],
  asked: ['is being asked', 'are being asked'],
  writing: ['is still writing to its disk', 'are still writing to their disks'],
  unnoticed: ['has finished writing but hasn’t replied yet', 'have finished writing but haven’t replied yet'],
  answering: ['has just replied', 'have just replied'],
  ignores: ['ignored the request', 'ignored the request'],
  lost: ['won’t reply (a message was lost)', 'won’t reply (messages were lost)'],
  down: ['is down', 'are down'],
  paused: ['is frozen', 'are frozen'],
  cut: ['can’t be reached', 'can’t be reached'],
  repliesCut: ['can’t reply, because its link back is cut', 'can’t reply, because their links back are cut'],
  repliesLost: ['can’t reply, because its link back loses every message', 'can’t reply, because their links back lose every message'],
};

/** Says which nodes' votes are missing, and why. */
function describeMissingVotes(missing: readonly MissingVotes[]): RichText {
  return joinTexts(missing.map((each) => say`${nodes(each.nodes)} ${pluralize(each.nodes.length, ...reasons[each.because])}.`));
}
