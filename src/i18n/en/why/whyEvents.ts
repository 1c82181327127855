/** Provides the English text of the "why?" questions and answers about events and lost messages, including the "What if" predictions. */
import type { NodeId } from '../../../raft/types.ts';
import type { DryRunResult, CrashImpact, DryRunElection } from '../../../session/contract/dryRun.ts';
import type { EventWhyQuestions, WhatIfStep } from '../../../session/facts/why/whyQuestions.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { joinTexts, say, type RichText } from '../../text.ts';
import { describeEvent, messageLossReason } from '../events/describeEvent.ts';
import { getEntryIndexRange, messageWithSender } from '../messageWords.ts';
import { entries as entryRange, index, node, nodes, term } from '../nouns.ts';
import { type WhyQuestionAndAnswer, type WhyAnswerBuilderTable, BUG_LOSES_DISK_REMARK } from './answerTable.ts';
import type { Note } from '../../../raft/notes.ts';
import { isCandidateUpToDate } from '../events/eventSentences.ts';

/** The question and answer for each kind of explanation about an event, a lost message or a dry run. */
export const eventExplanationSentences: WhyAnswerBuilderTable<EventWhyQuestions> = {
  event: ({ asks, event, only }) => ({
    question: eventQuestion(asks, event),
    answer: describeEvent(only === undefined ? event : { ...event, notes: [only] }),
    ...((only ? [only] : event.notes).some(isVoteForOlderLog) && {
      remark: ['The candidate’s log is older, so a correct node would refuse.'],
    }),
  }),
  lost: ({ envelope, event, wasInInbox, lacks }) => {
    const { from, to } = envelope.message;
    const span = getEntryIndexRange(lacks);
    const reason = wasInInbox
      ? say`it was still in the inbox when ${node(to)} went down`
      : messageLossReason(event?.message ?? envelope, 'was');
    return {
      question: wasInInbox ? say`Why wasn’t it handled?` : say`Why didn’t it arrive?`,
      answer: say`It was lost: ${reason}. ${node(from)} isn’t told.${span === null ? '' : say` ${node(to)} lacks ${entryRange(span.from, span.to)}.`}`,
      remark: say`A leader keeps sending entries until they’re acknowledged.`,
    };
  },
  arrives: ({ dryRun }) => ({ question: say`What if it arrived now?`, answer: describeEvent(dryRun.event) }),
  whatIf: ({ step, dryRun }, isUserCode) => whatIfs[step](dryRun, isUserCode),
};

function isVoteForOlderLog({ what, values }: Note): boolean {
  return (what === 'voteGranted' || what === 'preVoteGranted') && !isCandidateUpToDate(values);
}

function eventQuestion(asks: EventWhyQuestions['event']['asks'], event: TraceEvent): RichText {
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

const whatIfs: {
  readonly [D in WhatIfStep]: (dryRun: DryRunResult, isUserCode: boolean) => ReturnType<WhyAnswerBuilderTable<EventWhyQuestions>['whatIf']>;
} = {
  crash: ({ before, loss, elections }, isUserCode) => ({
    question: say`What if ${node(before.node)} crashed now?`,
    answer: loss === null ? [] : describeCrashLosses(before, loss),
    ...(loss === null ? {} : describeCrashAftermath(loss, elections, isUserCode)),
  }),
  restart: ({ event, after, snapshotIndex, isRecovered }) => ({
    question: say`What if ${node(after.node)} restarted now?`,
    answer: event.error === null ? describeRestart(after, snapshotIndex, isRecovered) : [event.error],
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
    question: say`What if ${node(after.node)} heard ${event.message === null ? 'it' : messageWithSender(event.message)} now?`,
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
  if (!recovers) return say`Its disk has ${kept}. ${BUG_LOSES_DISK_REMARK}`;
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
  return say`${node(id)} loses nothing that counts: its disk has ${kept}. It can rebuild its data from that.`;
}

function logUpTo(last: number): RichText {
  return last === 0 ? ['an empty log'] : say`its log up to ${index(last)}`;
}

function describeCrashAftermath(
  { leader, goesOn, isChangingMembers, lacksNextMajority }: CrashImpact,
  polls: readonly DryRunElection[],
  isUserCode: boolean,
): Pick<WhyQuestionAndAnswer, 'remark' | 'promise'> {
  if (leader !== null) {
    if (lacksNextMajority)
      return {
        remark: say`${node(leader)} still leads and reaches a majority, but not of the voters that it is changing to. If that change takes effect, it can’t commit anything new.`,
      };
    return goesOn
      ? { remark: say`${node(leader)} still leads and reaches a majority.`, promise: ['So the cluster keeps working.'] }
      : {
          remark: say`${node(leader)} still leads, but can’t get replies from a majority.`,
          promise: say`So it can’t commit anything new${isChangingMembers ? ', unless its change of members gets through' : ''}.`,
        };
  }
  const who = (wins: boolean): NodeId[] => polls.filter((poll) => poll.wins === wins).map(({ candidate }) => candidate);
  const [winners, losers] = [who(true), who(false)];
  // The voters of a user's Raft may refuse until their own timers fire, so a lost trial election doesn't rule out a failover.
  if (winners.length === 0 && isUserCode) return { remark: ['No node that is left would win an election if only its own timer fired.'] };
  if (winners.length === 0) return { remark: ['No node that is left could win an election.'] };
  return {
    remark: say`${nodes(winners)} could win the election that follows${losers.length === 0 || isUserCode ? '' : say`, ${nodes(losers)} couldn’t`}.`,
  };
}

function describeRestart(
  { node: id, term: own, lastIndex, commitIndex, role }: DryRunResult['after'],
  snapshotIndex: number,
  isRecovered = false,
): RichText {
  const dict = isRecovered
    ? `It applies its log up to entry ${commitIndex}, which the recovery declared committed.`
    : commitIndex > snapshotIndex
      ? `It treats its log as committed up to entry ${commitIndex}, without waiting for a leader to say so.`
      : commitIndex > 0
        ? `Its data comes from its snapshot up to entry ${commitIndex}. It applies later entries once a leader says that they’re committed.`
        : 'Its data is empty until a leader says what is committed. Then the node applies the log again.';
  return say`${node(id)} comes back as a ${role} in ${term(own)} with ${logUpTo(lastIndex)}. ${dict}`;
}

/** Predicts how each node would vote for a candidate, and whether the candidate would win (paper §5.2). */
function describePredictedElection({ candidate, wins, yes, no, ahead, silent, unreached }: DryRunElection): RichText {
  const clause = (ids: readonly NodeId[], rest: string): RichText[] => (ids.length === 0 ? [] : [say`${nodes(ids)} ${rest}`]);
  const clauses = [
    ...clause(yes, 'would vote for it'),
    ...clause(no, yes.length === 0 ? 'would refuse' : 'would not'),
    ...clause(ahead, 'would name a later term'),
    ...clause(silent, 'wouldn’t reply'),
    ...clause(unreached, 'can’t exchange messages with it'),
  ];
  // The votes may arrive before the later term does.
  const defeat = ahead.length > 0 && yes.length > 0 ? 'would lose, or step down as soon as it heard of that term' : 'couldn’t win';
  return say`${joinTexts(clauses, ', ')}${clauses.length === 0 ? '' : ': '}${node(candidate)} ${wins ? 'would win' : defeat}.`;
}
