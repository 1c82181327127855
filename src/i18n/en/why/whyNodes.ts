// Words the Why panel's questions and answers about nodes (why one leads, follows or is behind) and about events, including "What
// if" predictions.

import { unreachable } from '../../../base/assert.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { DryRunResult, CrashImpact, DryRunElection } from '../../../session/contract/dryRun.ts';
import type { CheckComparison, CheckOperand, CheckPhraseId, CheckValue } from '../../../session/facts/why/check.ts';
import type {
  NotFollowingReason,
  DiskContents,
  EventQuestions,
  FollowerLag,
  MissingVotes,
  NodeQuestions,
  CannotWinReason,
  WhatIfStep,
  WhyQuestionOf,
  WhyQuestions,
} from '../../../session/facts/why/whyQuestions.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import { joinTexts, type ReferencePart, type TextArgument, say, type RichText } from '../../text.ts';
import { describeEvent, describeNote, messageLossReason } from '../events/describeEvent.ts';
import { messageNoun, indexSpanOf } from '../messageWords.ts';
import {
  pluralize,
  configLabel,
  countWithNoun,
  entries,
  entries as entryRange,
  entry,
  index,
  formatIndexRange,
  joinWithAnd,
  formatMs,
  node,
  nodes,
  roleWord,
  describeTally,
  formatTally,
  term,
} from '../nouns.ts';

const OWN_VOTE = {
  isWritten: 'It first writes its own vote to disk. Then it asks the others.',
  isPromised: 'Its own vote doesn’t count yet: the last leader that it heard may still read by its lease.',
};

/** Appended when an enabled bug makes a node lose its disk on restart. */
const DISK_LOST_BY_BUG = 'But with this bug it finds nothing there when it restarts.';

/** The question and answer for each kind of explanation about a node. */
export const nodeAnswers: AnswerTable<NodeQuestions> = {
  leads: ({ node: id, term: own, votes, followers, timed, timerRunsFreely, latest, enough, committed }) => ({
    question: say`Why does ${node(id)} lead?`,
    answer: say`${node(id)} won the election for ${term(own)} with ${votes === null ? 'a majority' : countWithNoun(votes, 'vote')}${latest ? ', and no node has won a later one' : ''}.${describeFollowers(followers, timed && !timerRunsFreely)}${
      enough ? '' : ' But no majority can answer it now, so it can’t commit anything new.'
    }`,
    ...(committed === null ? {} : { remark: say`All of its log is committed, up to ${entry(committed)}.` }),
  }),
  thinksItLeads: ({ node: id, term: own, successor, later, passedOver, commits }) => ({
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
        : say`${node(id)} has heard of a later term, but only from ${node(passedOver)}’s vote request. It ignored that, because a majority had just answered it as the leader of ${term(own)}.`,
    promise:
      commits === null
        ? say`${node(id)} can’t commit anything more.`
        : say`${node(id)} can still commit entries up to ${entry(commits)}, if the answers to them arrive. After that it can’t commit anything.`,
  }),
  notElected: ({ node: id, term: own, tally, missing, ownVote }) => ({
    question: say`Why isn’t ${node(id)} leader yet?`,
    answer: say`It has ${describeTally(tally, 'votes')} in ${term(own)}. ${describeMissingVotes(missing)}`,
    ...(ownVote === 'counts' ? {} : { remark: [OWN_VOTE[ownVote]] }),
    promise: [],
  }),
  asks: ({ node: id, term: next, tally, missing }) => ({
    question: say`Why isn’t ${node(id)} a candidate yet?`,
    answer: say`It first asks whether it could win ${term(next)}. So far it’s promised ${describeTally(tally, 'votes')}. ${describeMissingVotes(missing)}`,
    remark: say`It stays in ${term(next - 1)} meanwhile, so it disturbs no leader. When its election timer fires, it asks again.`,
    promise: [],
  }),
  handsOver: ({ node: id, target, told, match, last }) => ({
    question: say`Why does ${node(id)} take no commands?`,
    answer: told
      ? say`${node(id)} is handing over to ${node(target)}, which has all of its log and was told to start an election at once.`
      : say`${node(id)} is handing over to ${node(target)}, which has to catch up first: as far as ${node(id)} knows, it has ${match} of ${last} entries.`,
    remark: say`${node(id)} still leads until it hears of a later term.`,
  }),
  follows: ({ node: id, leader, term: own, timed, timerRunsFreely }) => ({
    question: say`Why isn’t ${node(id)} a candidate?`,
    answer: say`It hears ${node(leader)}, the leader of ${term(own)}. ${
      timed
        ? timerRunsFreely
          ? say`Each time its election timer fires, it finds that it has heard ${node(leader)} recently.`
          : say`Each message from ${node(leader)} restarts its election timer.`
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
    question: say`Why doesn’t ${node(id)} follow ${node(leader)}?`,
    answer: say`${notFollowingReasons[because](node(id), node(leader), term(own), term(leaderTerm))}${
      next === null ? '' : say` Unless ${node(id)} hears from a leader, its election timer fires at ${instant(next)}.`
    }`,
    ...(short === null ? {} : { promise: cannotWin(id, short) }),
  }),
  behind: ({ node: id, leader, applied, committed, lack, rollbacks }) => ({
    question: say`Why hasn’t ${node(id)} applied ${entries(applied + 1, committed)} yet?`,
    answer: describeLag(node(id), node(leader), lack, committed === applied + 1),
    ...(rollbacks === 0
      ? {}
      : {
          remark: say`In this term ${node(leader)} has moved its nextIndex for ${node(id)} back ${rollbacks === 1 ? 'once' : `${rollbacks} times`}.`,
        }),
  }),
  getsSnapshot: ({ node: id, leader, needs, compacted, has }) => ({
    question: say`Why does ${node(id)} get a snapshot?`,
    answer: say`${node(leader)} should send it ${entry(needs)} next, but has compacted its log up to ${entry(compacted)}. So it sends the data that those entries produced. ${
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
          : say`${node(last.node)} led ${term(last.term)}${last.down ? ' and has crashed' : ', but no longer leads'}.`
    }${next === null ? '' : say` The next election timer fires at ${instant(next.at)}, on ${node(next.node)}.`}`,
    ...(short === null ? {} : { promise: cannotWin(id, short) }),
  }),
  paused: ({ node: id }) => ({
    question: say`Why does ${node(id)} do nothing?`,
    answer: say`It is paused: it does nothing, but time goes on. Messages wait in its inbox. The others can’t tell a pause from a crash.`,
  }),
  down: ({ node: id, error, disk, recovers, up, voters, majority }) => ({
    question: error === null ? say`What is left of ${node(id)}?` : say`Why did ${node(id)} stop?`,
    answer:
      error === null
        ? say`It has crashed. Its disk keeps ${onDisk(disk)}. Everything else is gone. ${recovers ? 'After a restart it rebuilds its data from that.' : DISK_LOST_BY_BUG}`
        : say`It stopped because of an error of its own: ${error.replace(/\.$/, '')}.`,
    promise: say`${majority || up > voters / 2 ? '' : 'Only '}${up} of ${voters} voters ${pluralize(up, 'is', 'are')} up${
      majority
        ? '. That’s enough to go on'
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
  (id: TextArgument, leader: TextArgument, own: TextArgument, leaderTerm: TextArgument) => RichText
> = {
  cut: (id, leader) => say`The link from ${leader} to ${id} is cut, so ${id} hears nothing from it.`,
  paused: (id, leader) => say`${leader} is paused, so ${id} hears nothing from it.`,
  beyond: (id, leader, own, leaderTerm) =>
    say`${id} is in ${own} and ${leader} leads ${leaderTerm}, so ${id} refuses its messages. When ${leader} hears of the later term, it steps down.`,
  another: (id, _, own) => say`${id} follows another leader of ${own}. That must never happen.`,
  untold: (id, leader, _, leaderTerm) => say`${leader} leads ${leaderTerm}, but ${id} hasn’t heard that yet.`,
};

function cannotWin(id: string, short: CannotWinReason): RichText {
  return say`${node(id)} can’t win an election now: ${short === 'reach' ? 'it can’t reach a majority' : 'too many voters have a newer log'}.`;
}

/** Explains why a follower hasn't applied committed entries yet. `one` selects the singular. */
function describeLag(id: TextArgument, leader: TextArgument, lack: FollowerLag, one: boolean): RichText {
  switch (lack.of) {
    case 'word':
      return say`${id} has ${one ? 'it' : 'them'}, but doesn’t know yet that ${one ? 'it’s' : 'they’re'} committed. ${
        lack.leaderKnows ? say`${leader} says so in its next heartbeat.` : say`${leader}, the leader, doesn’t know it yet either.`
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

const sending: Record<Extract<FollowerLag, { of: 'entries' }>['state'], (leader: TextArgument) => RichText> = {
  coming: () => say`, which is on its way`,
  searched: (leader) => say`. ${leader} is still looking for the point up to which both logs agree`,
  next: (leader) => say`, which ${leader} sends next`,
  compacted: (leader) => say`. ${leader} has that only in its snapshot, and sends the snapshot`,
  lost: (leader) => say`. It had that entry and told ${leader} so. ${leader} relies on it, and won’t send it again`,
  believed: (leader) => say`, and ${leader} doesn’t know that yet`,
};

function onDisk({ term: own, votedFor, last }: DiskContents): RichText {
  const log = last === 0 ? 'an empty log' : say`its log up to ${entry(last)}`;
  return joinWithAnd([[term(own)], ...(votedFor === null ? [] : [say`its vote for ${node(votedFor)}`]), log]);
}

const reasons: Record<MissingVotes['because'], readonly [one: string, many: string]> = {
  no: ['said no', 'said no'],
  asked: ['is being asked', 'are being asked'],
  writing: ['is still writing to its disk', 'are still writing to their disks'],
  answering: ['has just answered', 'have just answered'],
  ignores: ['ignored the request', 'ignored the request'],
  lost: ['won’t answer (a message was lost)', 'won’t answer (messages were lost)'],
  down: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
  cut: ['can’t be reached', 'can’t be reached'],
};

/** Says which nodes' votes are missing, and why. */
function describeMissingVotes(missing: readonly MissingVotes[]): RichText {
  if (missing.length === 0) return [];
  return say`${joinWithAnd(missing.map((each) => say`${nodes(each.nodes)} ${pluralize(each.nodes.length, ...reasons[each.because])}`))}.`;
}

// Compact formatting of the values shown beside a checked rule.

/**
 * Formats the value or comparison shown beside a checked rule. `moot` words it as hypothetical, for a rule that wasn't reached
 * because an earlier rule decided.
 */
export function formatCheckValue(value: CheckValue, moot = false): RichText {
  if (value === null || typeof value !== 'object') return quantity(value);
  if ('told' in value) return [checkPhrases[value.told]];
  if ('halves' in value) return [formatTally(value)];
  if ('note' in value) return [describeNote(value.event, value.note).numbers ?? ''].filter((text) => text !== '');
  if ('deletes' in value) {
    const { deletes } = value;
    return [`${moot ? 'would delete' : 'deletes'} ${deletes === null ? 'nothing' : formatIndexRange(deletes.from, deletes.to)}`];
  }
  return 'left' in value ? comparison(value, moot) : quantity(value);
}

function comparison({ left, is, right, at }: CheckComparison, moot: boolean): RichText {
  return say`${at === undefined ? '' : `${at}: `}${moot && is === '→' ? 'would be ' : ''}${quantity(left)} ${is} ${quantity(right)}`;
}

function quantity(of: CheckOperand): RichText {
  if (of === null) return ['none'];
  if (typeof of === 'number') return [String(of)];
  if ('term' in of) return [of.at === undefined ? `t${of.term}` : `t${of.term}@${of.at}`];
  if ('ms' in of) return [formatMs(of.ms)];
  if ('time' in of) return [instant(of.time)];
  if ('nodes' in of)
    return of.nodes.length === 0
      ? ['none']
      : joinTexts(
          of.nodes.map((id) => [node(id)]),
          ', ',
        );
  if ('votedFor' in of) return say`votedFor ${of.votedFor === null ? 'none' : node(of.votedFor)}`;
  if ('role' in of) return [of.role === 'down' ? 'down' : roleWord(of.role)];
  if ('config' in of) return [configLabel(of.config)];
  return [of.writes.map(({ currentTerm, votedFor }) => `t${currentTerm}, vote ${votedFor ?? 'none'}`).join('; ') || 'nothing'];
}

/** Formats an absolute virtual time: `12.480 s`. Unlike a countdown, it stays correct during playback. */
function instant(at: VirtualMs): string {
  return `${(at / 1000).toFixed(3)} s`;
}

const checkPhrases: Record<CheckPhraseId, string> = {
  restarts: 'it restarts',
  runsOn: 'it keeps running',
  askedAgain: 'has asked again since',
  answered: 'has answered already',
  isntAsking: 'isn’t asking',
  fromTheStart: 'from the start',
  voter: 'a voter',
  noVoter: 'not a voter',
  learner: 'learner',
  joint: 'joint',
  handingOver: 'handing over',
};

// The wording of one explanation: the question, its answer, and optional further remarks.

export interface AnswerSentences {
  readonly question: RichText;
  readonly answer: RichText;
  readonly remark?: RichText;
  /**
   * A conclusion that is valid only if the run follows the paper's rules. If the run may not (a bug, user code or a violation), a
   * warning is shown instead. Set it to an empty text to get that warning when the answer itself depends on the rules.
   */
  readonly promise?: RichText;
}

/** A table with a sentence builder for each kind of question in `M`. A missing kind is a compile error. */
export type AnswerTable<M extends Partial<WhyQuestions>> = {
  readonly [K in keyof M & keyof WhyQuestions]: (question: WhyQuestionOf<K>) => AnswerSentences;
};

// The question and answer for each kind of explanation about an event, a lost message or a dry run.

export const eventAnswers: AnswerTable<EventQuestions> = {
  event: ({ asks, event, only }) => ({
    question: eventQuestion(asks, event),
    answer: describeEvent(only === undefined ? event : { ...event, notes: [only] }),
  }),
  lost: ({ envelope, event, lacks }) => {
    const { from, to } = envelope.message;
    const span = indexSpanOf(lacks);
    return {
      question: say`Why didn’t it arrive?`,
      answer: say`It was lost: ${messageLossReason(event?.message ?? envelope, 'was')}. ${node(from)} isn’t told.${span === null ? '' : say` ${node(to)} lacks ${entryRange(span.from, span.to)}.`}`,
      remark: say`A leader keeps sending entries until they’re acknowledged.`,
    };
  },
  arrives: ({ dryRun }) => ({ question: say`What if it arrived now?`, answer: describeEvent(dryRun.event) }),
  whatIf: ({ step, dryRun }) => whatIfs[step](dryRun),
};

function eventQuestion(asks: EventQuestions['event']['asks'], event: TraceEvent): RichText {
  const who = event.node === null ? 'it' : node(event.node);
  const from = event.message === null ? 'it' : node(event.message.message.from);
  switch (asks) {
    case 'why':
      return say`Why?`;
    case 'did':
      return say`What did it do?`;
    case 'where':
      return say`Where is it?`;
    case 'stepDown':
      return say`Why did ${who} step down?`;
    case 'refuse':
    case 'ignore':
      return say`Why did ${who} ${asks} ${from}?`;
    case 'vote':
      return say`Why did ${who} vote for ${from}?`;
  }
}

/** Names a message and its sender as clickable text: `S5’s heartbeat`. */
export function messageWithSenderName({ id, message }: Envelope): RichText {
  const noun: ReferencePart = { text: messageNoun(message), names: { message: id } };
  return say`${node(message.from)}’s ${noun}`;
}

const whatIfs: { readonly [D in WhatIfStep]: (foresight: DryRunResult) => ReturnType<AnswerTable<EventQuestions>['whatIf']> } = {
  crash: ({ before, loss, elections }) => ({
    question: say`What if ${node(before.node)} crashed now?`,
    answer: loss === null ? [] : describeCrashLosses(before, loss),
    ...(loss === null ? {} : describeCrashAftermath(loss, elections)),
  }),
  restart: ({ event, after }) => ({
    question: say`What if ${node(after.node)} restarted now?`,
    answer: event.error === null ? describeRestart(after) : [event.error],
  }),
  campaign: ({ event, after, elections }) => ({
    question: say`What if ${node(after.node)}’s election timer fired now?`,
    answer: describeEvent(event),
    remark: joinTexts(elections.map(describePredictedElection)),
  }),
  heartbeat: ({ event, after }) => ({
    question: say`What if ${node(after.node)}’s heartbeat timer fired now?`,
    answer: describeEvent(event),
  }),
  hear: ({ event, after }) => ({
    question: say`What if ${node(after.node)} heard ${event.message === null ? 'it' : messageWithSenderName(event.message)} now?`,
    answer: describeEvent(event),
  }),
};

/** Describes what a node would lose in a crash, and what its disk would keep (Figure 2 of the paper). */
function describeCrashLosses(
  { node: id, term: own, votedFor }: DryRunResult['before'],
  { entries, returns, diskTerm, diskVotedFor, diskLastIndex, recovers }: CrashImpact,
): RichText {
  const vote = diskVotedFor === null ? 'no vote' : say`its vote for ${node(diskVotedFor)}`;
  const kept = say`${term(diskTerm)}, ${vote} and ${logUpTo(diskLastIndex)}`;
  if (!recovers) return say`Its disk has ${kept}. ${DISK_LOST_BY_BUG}`;
  const sentences: RichText[] = [];
  const one = (range: NonNullable<CrashImpact['entries']>) => range.from === range.to;
  if (entries !== null)
    sentences.push(say`${node(id)} loses ${entryRange(entries.from, entries.to)}: ${one(entries) ? 'it is' : 'they are'} in memory only.`);
  if (returns !== null) {
    sentences.push(say`Its disk still has ${entryRange(returns.from, returns.to)} as ${one(returns) ? 'it was' : 'they were'} before.`);
  }
  if (diskTerm !== own) sentences.push(say`It forgets ${term(own)}: its disk says ${term(diskTerm)}.`);
  else if (diskVotedFor !== votedFor)
    sentences.push(
      say`It forgets ${votedFor === null ? 'that it cleared its vote' : say`its vote for ${node(votedFor)}`}: its disk says ${diskVotedFor === null ? 'none' : node(diskVotedFor)}.`,
    );
  if (sentences.length > 0) return joinTexts(sentences);
  return say`${node(id)} loses nothing that counts: its disk has ${kept}. It can rebuild its dictionary from that.`;
}

function logUpTo(last: number): RichText {
  return last === 0 ? ['an empty log'] : say`its log up to ${index(last)}`;
}

function describeCrashAftermath(
  { leader, goesOn }: CrashImpact,
  polls: readonly DryRunElection[],
): Pick<AnswerSentences, 'remark' | 'promise'> {
  if (leader !== null) {
    return goesOn
      ? { remark: say`${node(leader)} still leads and reaches a majority.`, promise: ['So the cluster keeps working.'] }
      : { remark: say`${node(leader)} still leads, but reaches no majority. So it can’t commit anything new.` };
  }
  const who = (wins: boolean): NodeId[] => polls.filter((poll) => poll.wins === wins).map(({ candidate }) => candidate);
  const [winners, losers] = [who(true), who(false)];
  if (winners.length === 0) return { remark: ['No node that is left could win an election.'] };
  return {
    remark: say`${nodes(winners)} could win the election that follows${losers.length === 0 ? '' : say`, ${nodes(losers)} couldn’t`}.`,
  };
}

function describeRestart({ node: id, term: own, lastIndex, commitIndex, role }: DryRunResult['after']): RichText {
  const dict =
    commitIndex > 0
      ? `Its dictionary comes from its snapshot up to entry ${commitIndex}. It applies later entries once a leader says that they’re committed.`
      : 'Its dictionary is empty until a leader says what is committed. Then the node applies the log again.';
  return say`${node(id)} comes back as a ${role} in ${term(own)} with ${logUpTo(lastIndex)}. ${dict}`;
}

/** Predicts how each node would vote for a candidate, and whether the candidate would win (paper §5.2). */
function describePredictedElection({ candidate, wins, yes, no, ahead, silent, unreached }: DryRunElection): RichText {
  const clause = (ids: readonly NodeId[], rest: string): RichText[] => (ids.length === 0 ? [] : [say`${nodes(ids)} ${rest}`]);
  const clauses = [
    ...clause(yes, 'would vote for it'),
    ...clause(no, 'would not'),
    ...clause(ahead, 'would name a later term'),
    ...clause(silent, 'wouldn’t answer'),
    ...clause(unreached, `${pluralize(unreached.length, 'is', 'are')} out of reach`),
  ];
  return say`${joinTexts(clauses, ', ')}${clauses.length === 0 ? '' : ': '}${node(candidate)} ${wins ? 'would win' : 'couldn’t win'}.`;
}
