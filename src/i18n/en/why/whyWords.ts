// Turns an explanation, which is plain data, into the text of the Why panel: the question, the answer, the rules that were
// checked, and the chain of causes. The answers about membership are here, and the others in the files beside this one.

import type { Note, NoteKind } from '../../../raft/notes.ts';
import { ruleDescriptions, type RuleDescription } from '../../../raft/ruleDescriptions.ts';
import type { DryRunResult } from '../../../session/contract/dryRun.ts';
import type {
  ExplanationEvidenceLine,
  SupportingEvidenceLine,
  SupportingEvidenceKind,
  RaftRuleCheck,
  DisplayedEvidenceValue,
} from '../../../session/facts/why/check.ts';
import type {
  CauseChainStep,
  MembershipWhyQuestions,
  ExplanationRemark,
  UserCodeOmission,
  NoRaftGuaranteeReason,
  Explanation,
  WhyQuestion,
  WhyQuestions,
} from '../../../session/facts/why/whyQuestions.ts';
import { pickEventSummaryNote } from '../../../trace/noteRanking.ts';
import { joinTexts, say, type RichText } from '../../text.ts';
import { describeEventBriefly, describeEvent } from '../events/describeEvent.ts';
import { type EventSideEffect, listEventSideEffects, mainRuleDecisionOf } from '../events/eventEffects.ts';
import { messageNoun, messageWithSender } from '../messageWords.ts';
import {
  pluralize,
  capitalize,
  describeClusterConfig,
  countWithNoun,
  formatMs,
  entry,
  joinWithAnd,
  node,
  nodes,
  describeQuorumTally,
  term,
} from '../nouns.ts';
import { nodeExplanationSentences } from './whyNodes.ts';
import { eventExplanationSentences } from './whyEvents.ts';
import type { WhyQuestionAndAnswer, WhyAnswerBuilderTable } from './answerTable.ts';
import { formatRuleCheckValue } from './checkValues.ts';
import { describeBlockedDisks, describeBrokenAssumption, describeRemedy, storageExplanationSentences } from './whyStorage.ts';
import { commandLabel, entryAnswers } from './whyEntries.ts';

// Answers about why a node has no vote, and why a joint configuration needs two majorities (paper §6, dissertation chapter 4).

const memberAnswers: WhyAnswerBuilderTable<MembershipWhyQuestions> = {
  joint: ({ node: id, index, config, tally, isInherited, isTransferring }) => ({
    question: say`Why does ${node(id)} need two majorities?`,
    answer: say`The members are changing. Since ${entry(index)} is in the log, ${describeClusterConfig(config)}. ${
      tally === null
        ? isTransferring
          ? say`That entry is committed, but ${node(id)} appends nothing while it hands over.`
          : say`That entry is committed, so ${node(id)} moves on to the new members alone${isInherited ? ', once it has committed an entry of its own term' : ''}.`
        : isInherited
          ? say`That entry is from an earlier term, so ${node(id)} counts it as committed only with an entry of its own term.`
          : say`As far as ${node(id)} knows, that entry has ${describeQuorumTally(tally, 'copies')}.`
    }`,
    promise: say`Neither half decides without the other, so the old and the new members can’t elect a leader each.`,
  }),
  catchesUp: ({ joining, round, target, isTransferring }) => {
    const behind = joining.filter(({ match }) => match < target);
    const matches = (behind.length > 0 ? behind : joining).map((each) => say`${node(each.node)} has ${each.match}`);
    return {
      question: say`Why ${pluralize(joining.length, 'doesn’t', 'don’t')} ${nodes(joining.map((each) => each.node))} vote yet?`,
      answer: isTransferring
        ? say`The leader is handing over, and doesn’t change the members meanwhile. If it gives up the handover, the change goes on.`
        : say`${pluralize(joining.length, 'It has', 'They have')} to catch up first. Round ${round} goes up to ${entry(target)}, and as far as the leader knows, ${joinWithAnd(matches)}.`,
      ...(!isTransferring && { remark: say`A voter with an empty log would hold up every commit that needs it.` }),
    };
  },
  new: ({ node: id }) => ({
    question: say`Why does ${node(id)} do nothing?`,
    answer: say`${node(id)} isn’t a member yet, so it starts no election, and gets entries only from a leader that is adding it. To add it, choose Make voter or Make learner in its Membership menu.`,
  }),
  removed: ({ node: id, index, campaigns }) => ({
    question: campaigns ? say`Why may ${node(id)} still start an election?` : say`Why does ${node(id)} take no part?`,
    // Without the entry, it may also be a node that caught up and was never added.
    answer: say`${index === null ? say`${node(id)} isn’t a member` : removed(id, index)}, and knows it. ${
      campaigns
        ? 'But it doesn’t know yet that this is committed, so it still starts an election if it hears from no leader.'
        : 'It starts no election, and a leader with the same list of members doesn’t count it.'
    }`,
  }),
  mistaken: ({ node: id, index, leader }) => ({
    question: say`Why isn’t ${node(id)} a member?`,
    answer: say`Only its own log says that it is: ${entry(index)} there adds it, but that entry was never committed. ${leader === null ? 'The others use' : say`${node(leader)}, the leader, uses`} another list of members.`,
  }),
  disputedMember: ({ node: id }) => ({
    question: say`Is ${node(id)} still a member?`,
    answer: say`The nodes disagree: its own list of members includes it, and another node’s doesn’t. The operator broke an assumption of Raft earlier, so each list may get a leader of its own.`,
  }),
  notTold: ({ node: id, index, sends, campaigns }) => ({
    question: say`Why is ${node(id)} no longer a member?`,
    answer: say`${removed(id, index)}, but that hasn’t reached it yet. ${
      sends === null
        ? say`No leader sends it anything any more${campaigns ? ', so it starts an election when its timer fires' : ''}.`
        : say`${node(sends)} still sends to it until the change is committed.`
    }`,
    ...(sends === null
      ? { remark: say`Its vote requests can depose the leader, unless an option such as CheckQuorum or PreVote prevents that.` }
      : {}),
  }),
};

function removed(id: string, index: number | null): RichText {
  return say`${node(id)} was removed${index === null ? '' : say` with ${entry(index)}`}`;
}

// One row of an explanation's checklist, ready for display: either a rule that was checked or a supporting fact.

interface CheckText {
  readonly text: RichText;
  /** The rule's citation code, such as `P5.3`. Null for a fact. */
  readonly section: string | null;
  /** The numbers compared, or the fact's value. Empty if there is none. */
  readonly value: RichText;
  readonly state: RaftRuleCheck['state'] | 'fact';
  /** The result of the paper's rule, if it differs from what the node did. Empty otherwise. */
  readonly paper: RichText;
}

function formatCheck(check: ExplanationEvidenceLine): CheckText {
  if ('fact' in check) return { text: factLabel(check), section: null, value: formatRuleCheckValue(check.value), state: 'fact', paper: [] };
  const { state, value, paper } = check;
  const { sentence, section } = check.rule === 'commits' ? commitRule : ruleDescriptions[check.rule];
  return {
    text: [sentence],
    section,
    value: value === null ? [] : formatRuleCheckValue(value, state === 'moot'),
    state,
    paper: paper === undefined ? [] : paperSays(paper.says),
  };
}

/** The last rule for leaders in Figure 2, as one sentence. `ruleDescriptions` lists its two conditions separately. */
const commitRule: RuleDescription = {
  section: 'P5.3, P5.4.2',
  sentence: 'An entry commits once a majority has it on disk and it’s from the leader’s own term.',
};

function paperSays(says: boolean | DisplayedEvidenceValue | null): RichText {
  if (typeof says === 'boolean') return [`The correct rule says ${says ? 'yes' : 'no'}.`];
  return says === null ? ['The correct rule changes nothing here.'] : say`By the correct rule: ${formatRuleCheckValue(says)}.`;
}

function factLabel({ fact, of }: SupportingEvidenceLine): RichText {
  const name = factLabels[fact];
  return [typeof name === 'string' ? name : name(of ?? '')];
}

/**
 * The label of each fact. The paper's variable names shouldn't be translated. For a count, the value beside the label compares it
 * with the number needed.
 */
const factLabels: Record<SupportingEvidenceKind, string | ((of: number | string) => string)> = {
  role: 'role',
  currentTerm: 'currentTerm',
  votedFor: 'votedFor',
  logEnd: 'its log ends at',
  commitIndex: 'commitIndex',
  reached: (node) => `voters that ${node} can get replies from, itself included`,
  notBeyond: 'voters that aren’t in a later term',
  wouldVote: (node) => `those of them whose log is no newer than ${node}’s`,
  commitIndexes: 'commitIndex here, at the leader',
  nextIndex: (node) => `nextIndex[${node}]`,
  matchIndex: (node) => `matchIndex[${node}]`,
  copies: (index) => `copies of index ${index}`,
  copiesThen: 'copies when it was committed',
  entryTerm: (index) => `log[${index}].term, currentTerm`,
  members: 'members',
  requestedMembers: 'requested members',
  goesBy: 'it still uses',
  inForceOn: 'used by',
  unsent: 'messages that wait for its disk, never sent',
  unknown: 'requests that would end with “outcome unknown”',
  unread: 'reads without a reply',
  leadsThen: 'would lead then',
};

/** The answer to a "why?" question as text, divided into the sections that the inspector panel displays. */
export interface ExplanationText {
  readonly question: RichText;
  readonly answer: RichText;
  readonly checks: readonly CheckText[];
  /** The distinct citations for the heading: those of the deciding rules, or of all checked rules if none was decisive. */
  readonly sections: readonly string[];
  readonly remark: RichText;
  /** The other effects of the same event. */
  readonly also: readonly EventSideEffect[];
}

/** The Why panel's formatters. `format` produces the text of a whole explanation, and `link` that of one step in its chain of causes. */
export const whyWords = { format: formatExplanation, question, link: describeCauseLink, command: commandLabel, others: 'Other questions' };

const answers: WhyAnswerBuilderTable<WhyQuestions> = {
  ...nodeExplanationSentences,
  ...storageExplanationSentences,
  ...memberAnswers,
  ...entryAnswers,
  ...eventExplanationSentences,
};

function sentencesOf({ about, isUserCode }: Explanation): WhyQuestionAndAnswer {
  return (answers[about.kind] as (question: WhyQuestion, isUserCode: boolean) => WhyQuestionAndAnswer)(about, isUserCode === true);
}

function question(answer: Explanation): RichText {
  return sentencesOf(answer).question;
}

function formatExplanation(answer: Explanation): ExplanationText {
  const { about, uncertainty } = answer;
  const { question, answer: text, remark = [], promise } = sentencesOf(answer);
  const checks = answer.checks.length === 0 ? decidingRuleCheck(about) : answer.checks.map(formatCheck);
  const expected = promise === undefined ? [] : uncertainty === null ? promise : describeUncertainty(uncertainty);
  return {
    question,
    answer: text,
    checks,
    sections: sectionsOf(checks),
    remark: joinTexts([...answer.remarks.map(remarkText), remark, expected]),
    also: sideEffectsOf(about),
  };
}

function describeUncertainty(reason: NoRaftGuaranteeReason): RichText {
  return typeof reason === 'string' ? [uncertaintyWarnings[reason]] : describeBrokenAssumption(reason);
}

const uncertaintyWarnings: Record<Extract<NoRaftGuaranteeReason, string>, string> = {
  bug: 'A bug is on, so Raft’s promises may not hold.',
  code: 'This run has code of its own, so Raft’s promises hold only if that code is right.',
  broken: 'A property is broken, so Raft’s promises no longer hold.',
};

/** Returns the deciding rule of an event as a single check, for explanations that bring no checks of their own. */
function decidingRuleCheck(about: WhyQuestion): readonly CheckText[] {
  if (about.kind !== 'event') return [];
  const event = about.only === undefined ? about.event : { ...about.event, notes: [about.only] };
  const { rule, numbers } = mainRuleDecisionOf(event);
  if (rule === null) return [];
  const { sentence, section } = closerRuleFor(pickEventSummaryNote(event)) ?? ruleDescriptions[rule];
  return [{ text: [sentence], section, value: numbers === null ? [] : [numbers], state: 'decides', paper: [] }];
}

/** Returns a description for a decision that no sentence in `ruleDescriptions` covers, and otherwise null. */
function closerRuleFor(note: Note | null): RuleDescription | null {
  if (note?.what === 'changeDone') return commitRule;
  return note?.what === 'leaseUnsafe' || (note?.what === 'leaseMissing' && note.values.sinceMs === null) ? leaseRule : null;
}

/** The conditions for having a lease at all. The rule `leaseMs` is about how long one lasts. */
const leaseRule: RuleDescription = {
  section: 'T6.4.1',
  sentence: 'A lease needs CheckQuorum: it rests on the promise of a majority not to vote for a while after hearing the leader.',
};

function sectionsOf(checks: readonly CheckText[]): string[] {
  const decided = checks.filter(({ state }) => state === 'decides');
  return [...new Set((decided.length > 0 ? decided : checks).flatMap(({ section }) => section ?? []))];
}

function sideEffectsOf(about: WhyQuestion): readonly EventSideEffect[] {
  if (about.kind === 'event') return about.only === undefined ? listEventSideEffects(about.event) : [];
  return about.kind === 'arrives' || about.kind === 'whatIf' ? listEventSideEffects(about.dryRun.event) : [];
}

const omissions: Record<UserCodeOmission, string> = {
  timer: 'didn’t restart its election timer for the latest AppendEntries',
  reply: 'hasn’t replied to the latest AppendEntries',
  commit: 'didn’t advance its commitIndex as far as the latest AppendEntries allows',
  apply: 'hasn’t applied all that it has committed',
  heartbeat: 'sent nothing when its heartbeat timer last fired',
};

function remarkText(remark: ExplanationRemark): RichText {
  switch (remark.kind) {
    case 'omission':
      return say`${node(remark.node)} ${omissions[remark.omission]}.`;
    case 'inForce':
      return say`${nodes(remark.nodes)} ${pluralize(remark.nodes.length, 'uses', 'use')} this list of members: it counts as soon as it’s in the log, even before it’s committed.`;
    case 'read':
      return say`A read changes nothing. Its place in the log says which writes it has to see.`;
    case 'otherLeaders':
      return say`${nodes(remark.nodes)} also ${pluralize(remark.nodes.length, 'leads', 'lead')} ${term(remark.term)}. That must never happen.`;
    case 'splitVote':
      return say`The vote is split between ${nodes(remark.nodes)}: the nodes that are up have too few votes left to elect a leader in ${term(remark.term)}.`;
    case 'slowDisks':
      return say`A disk write on ${nodes(remark.nodes)} takes longer than this election’s timeout of ${formatMs(remark.timeoutMs)}, and only a saved vote counts.`;
    case 'followOldLeader':
      return say`${nodes(remark.nodes)} still ${pluralize(remark.nodes.length, 'follows', 'follow')} ${node(remark.leader)}, the old leader of ${term(remark.term)}, and won’t start an election while its heartbeats arrive in time.`;
    case 'earlierVoters':
      return describeEarlierVoters(remark);
    case 'uncountedCopies':
      return say`${nodes(remark.nodes)} ${pluralize(remark.nodes.length, 'has', 'have')} it, but only the copies of voters count.`;
    case 'stalled':
      return say`${nodes(remark.nodes)} ${pluralize(remark.nodes.length, 'is', 'are')} slow and frozen only for a while, so this may change without your help.`;
    case 'changedRule':
      return say`The rules above are the correct ones. A bug changes at least one of them, so a node may decide otherwise.`;
    case 'otherChangedRule':
      return say`A rule that isn’t listed here is changed by the ${pluralize(remark.bugs.length, 'bug', 'bugs')} ${remark.bugs.join(', ')}.`;
    case 'blockedDisks':
      return describeBlockedDisks(remark);
    case 'lostEntries':
    case 'needsSpace':
      return describeRemedy(remark);
    case 'repeats': {
      const condition = remark.isCommitted ? '' : ' if this entry commits';
      if (remark.again)
        return say`It repeats a command that ${entry(remark.index)} has already carried out, and with this bug it is applied again${condition}.`;
      return remark.later === null
        ? say`It repeats ${entry(remark.index)}, so nothing is applied twice: the client gets the same reply again${condition}.`
        : say`Command ${remark.later} of ${remark.client} came before it, in ${entry(remark.index)}, so it is refused${condition}.`;
    }
    case 'foreseen':
      return dryRunRemarks(remark);
  }
}

function describeEarlierVoters({ decision, config }: Extract<ExplanationRemark, { kind: 'earlierVoters' }>): RichText {
  const what = decision === 'becameLeader' ? 'election' : 'commit';
  return config.votersOutgoing.length === 0
    ? say`The ${what} took a majority of the voters at that time: ${nodes(config.voters)}.`
    : say`The ${what} took two majorities: one of ${nodes(config.votersOutgoing)}, and one of ${nodes(config.voters)}.`;
}

/** Describes one step in the chain of causes. */
function describeCauseLink(of: CauseChainStep): RichText {
  switch (of.kind) {
    case 'event':
      return describeEventBriefly({ ...of.event, notes: of.notes ?? of.event.notes });
    case 'foreseen':
      return describeEventBriefly(of.event);
    case 'sent': {
      const { message } = of.envelope;
      return say`${capitalize(messageNoun(message))}, ${node(message.from)} to ${node(message.to)}`;
    }
    case 'arrives':
      return say`${messageWithSender(of.envelope)}${of.brings === undefined ? '' : say` from ${term(of.brings)}`} reaches ${node(of.envelope.message.to)}`;
    case 'lostOnItsWay':
      return say`It is lost on its way`;
    case 'campaigns':
      return of.unlessHeard
        ? say`Unless it hears a leader, ${node(of.node)} starts an election`
        : say`${node(of.node)} becomes a candidate`;
  }
}

// Returns the remarks that follow the main sentence about a dry run.

function dryRunRemarks({ dryRun, spared }: Extract<ExplanationRemark, { kind: 'foreseen' }>): RichText {
  const { event, paper, waits, before } = dryRun;
  const byTerm = event.notes.some(({ what, rule }) => what === 'appendRefused' && rule === 'isStale');
  return joinTexts([
    waits ? say`${node(before.node)} is frozen: the message waits in its inbox until it resumes.` : [],
    spared === 0
      ? messageTypeRemark(dryRun)
      : say`${byTerm ? 'The term alone' : 'This check'} keeps ${countWithNoun(spared, 'committed entry', 'committed entries')} safe here.`,
    paper === null ? [] : say`By Raft’s rules: ${describeEvent(paper)}`,
  ]);
}

/** Returns a general remark on the type of the message that a dry run delivers. Empty for most types. */
function messageTypeRemark({ event, after }: DryRunResult): RichText {
  const message = event.kind === 'deliver' ? event.message?.message : undefined;
  const has = (what: NoteKind): boolean => event.notes.some((note) => note.what === what);
  switch (message?.type) {
    case 'RequestVote':
      return message.transfer ? say`The leader itself asked for this election, so no node ignores the request.` : [];
    case 'PreVote':
      return say`A pre-vote is only a question, so terms and votes stay as they are.`;
    case 'PreVoteReply':
      return has('preVoteCounted') && !has('electionStarted')
        ? say`Until then its term stays ${after.term}, so it disturbs no leader.`
        : [];
    case 'TimeoutNow':
      return has('timeoutNowTaken') ? say`It skips the pre-vote, and its requests say that the leader wants this election.` : [];
    case 'InstallSnapshot':
      return has('snapshotInstalled') ? say`It takes its data, its client sessions and its configuration from the snapshot.` : [];
    case 'InstallSnapshotReply':
      return message.installed && after.role === 'leader' ? say`From now on ${node(message.from)} gets entries again.` : [];
    default:
      return [];
  }
}
