// Defines the messages about importing and checking other systems' logs that the page and the command line share.

import { formatWithCommas } from '../../base/numberFormat.ts';
import { quoteForMessage, formatQuotedList } from '../../base/quote.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type {
  LogCheckId,
  LogCheckVerdict,
  NonLinearizableHistory,
  InitialRegisterValue,
  LogViolation,
  CheckSkippedReason,
  CheckUndecidedReason,
  UncheckedLogVerdict,
} from '../../importers/checks/checkVerdict.ts';
import {
  assumesInitialValue,
  clusterTitleOfViolation,
  firstLogViolation,
  firstUnreadLines,
  mainDoubt,
  mayHoldSeveralRuns,
  hasForcedRecovery,
  linesToInspect,
  overallLogOutcome,
  unreadInputWarnings,
} from '../../importers/checks/coverage.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import type { ImportWarning } from '../../importers/importWarnings.ts';
import { type LogRegexError, LOG_REGEX_GROUP_NAMES } from '../../importers/formats/expression.ts';
import { describeSuspicion, describeUnconfirmed, HOW_TO_PRINT_VOTERS } from './majorityWords.ts';
import { describeWarning } from './importWarningWords.ts';
import { countWithNoun } from './nouns.ts';
import { fileName, formatLineRef, loggedName, namesIn } from './logNames.ts';
import { describeClientCall, describeFailedSwap, describeLogViolation, describeOperation } from './logViolationWords.ts';
import { logFormatNames } from './logFormatNames.ts';
import { describeTermResets } from './termResetWords.ts';

const checks: Readonly<Record<LogCheckId, string>> = {
  electionSafety: 'Election Safety',
  oneVote: 'One Vote',
  monotoneTerm: 'Monotone term',
  monotoneCommit: 'Monotone commit',
  commitWithinLog: 'Commit within the log',
  receiveHasSend: 'A receive has its send',
  linearizability: 'Linearizability',
  logMatching: 'Log Matching',
  leaderCompleteness: 'Leader Completeness',
  stateMachineSafety: 'State Machine Safety',
  truncationSafety: 'Truncation Safety',
  leaderAppendOnly: 'Leader Append-Only',
  commitRule: 'Commit Rule',
  electionMajority: 'Election by a majority',
  commitMajority: 'Commit by a majority',
  matchIndex: 'Match Index',
  configurations: 'Configurations',
  runInvariants: 'The run’s own checks',
};

const uncheckedReasons: Readonly<Record<CheckSkippedReason, string>> = {
  notSaid: 'No line says anything of the kind.',
  noPair: 'It compares two values, and the lines give no two that belong together.',
  notForSystem: 'This system’s logs can’t show whether this rule holds.',
  needsEntries: 'It needs the terms of log entries, and no line gives them.',
  nothingToCompare: 'The lines give terms of entries, but none that this rule could compare.',
  needsOwnCommit: 'No line shows a leader committing an entry of its own term.',
  needsVoters: `It needs each leader’s voters. ${HOW_TO_PRINT_VOTERS}`,
  needsTimes: 'It needs the time "t" in each line.',
  needsFinerTimes: 'Lines in different files have the same "t", so their order is unknown. Print "t" with fractions of a millisecond.',
  leaderNotShown: 'No line shows who won the term of some entries. The other leaders had their majorities.',
  majorityNotShown: 'The lines don’t show every majority.',
  noAnswers: 'No operation has succeeded, so there is no reply to check.',
  onlyWrites: 'Only writes have succeeded, so no reply shows a value.',
  unreadOperations: 'The history has operations other than read, write and compare-and-set, or a reply that doesn’t fit its request.',
  needsBeginning: 'Only a part of the history was read: what came before it may explain any reply.',
};

const shortUncheckedReasons: Readonly<Record<CheckSkippedReason, string>> = {
  notSaid: 'no line says it',
  noPair: 'nothing to compare',
  notForSystem: 'not for this system',
  needsEntries: 'needs terms of entries',
  nothingToCompare: 'nothing to compare',
  needsOwnCommit: 'nothing to compare',
  needsVoters: 'needs "voters"',
  needsTimes: 'needs "t"',
  needsFinerTimes: 'needs a finer "t"',
  leaderNotShown: 'a win isn’t shown',
  majorityNotShown: 'a majority isn’t shown',
  noAnswers: 'no replies',
  onlyWrites: 'only writes',
  unreadOperations: 'has other operations',
  needsBeginning: 'needs the beginning',
};

const undecided: Readonly<Record<CheckUndecidedReason, (compared: string) => string>> = {
  searchLimit: (compared) =>
    `Not decided: the search for an order of the ${compared} reached its limit. Operations that overlap or never complete make it harder. Spread the test over more keys, with fewer operations on each.`,
  inputUnread: (compared) => `Not decided: a part of the input couldn’t be checked. No violation is certain in the rest (${compared}).`,
  linesOutOfOrder: () =>
    'Not decided: the lines would violate it in this order, but a node’s timestamps step back. If its clock is right, sort them by time.',
  filesOverlap: () =>
    'Not decided: the lines would violate it in the order of their times, but two files of one node cover the same time. Check that "t" doesn’t start again with each process, and that the files are from one run.',
  maySpanRestore: () =>
    'Not decided: the lines would violate it, but the logs don’t show whether the cluster was restored between them. To decide, use every node’s unfiltered log from its start until after those lines, and check that the clocks agree.',
  linesMayBeLate: () =>
    'Not decided yet: the lines so far would violate it, but a late line could explain them. End the input, or check the files without following them.',
  termAssumed: () =>
    'Not decided: a line without a term would violate it, unless its node’s term had changed. Print and match the term with each role and vote.',
  mayPrecedeLoad: () =>
    'Not decided: a node restarts in term 0. It has lost its term, unless it printed that line before it loaded its state. Print the "start" line after loading.',
  mayHaveRestarted: () =>
    'Not decided: a commit index falls, as it may after a restart. Add a group (?<start>…) that matches the first line of a process.',
  beginningMissing: () =>
    'Not decided: these lines would violate it, but an operation from before the first line could explain them. Check the whole history.',
  lastLineOpen: () =>
    'Not decided: the last line of a file would violate it, but that line may be cut off. If it’s whole, add a line break after it.',
};

/** The unit, in singular and plural, of the evidence that each check examined, as in `3 votes`. */
const evidenceUnits: Readonly<Record<LogCheckId, readonly [one: string, many: string]>> = {
  electionSafety: ['term with a leader', 'terms with a leader'],
  oneVote: ['vote', 'votes'],
  monotoneTerm: ['line with a term', 'lines with a term'],
  monotoneCommit: ['line with a commit index', 'lines with a commit index'],
  commitWithinLog: ['line with commit index and log', 'lines with commit index and log'],
  receiveHasSend: ['message that came', 'messages that came'],
  linearizability: ['operation', 'operations'],
  logMatching: ['entry in two logs', 'entries in two logs'],
  leaderCompleteness: ['leader after a commit', 'leaders after a commit'],
  stateMachineSafety: ['entry that two nodes commit', 'entries that two nodes commit'],
  truncationSafety: ['change of a log', 'changes of a log'],
  leaderAppendOnly: ['change of a leader’s log', 'changes of a leader’s log'],
  commitRule: ['commit by a leader', 'commits by a leader'],
  electionMajority: ['election', 'elections'],
  commitMajority: ['commit', 'commits'],
  matchIndex: ['change of a matchIndex', 'changes of a matchIndex'],
  configurations: ['configuration compared', 'configurations compared'],
  runInvariants: ['line of the trace', 'lines of the trace'],
};

function describeExpressionError(found: LogRegexError): string {
  switch (found.fault) {
    case 'invalid':
      return `This is no regular expression: ${escapeAndTruncate(found.why, 100)}.`;
    case 'unknownGroup':
      return `There is no group ${quoteForMessage(found.group)}. ${found.meant === null ? `There are ${formatQuotedList(LOG_REGEX_GROUP_NAMES)}.` : `Did you mean ${quoteForMessage(found.meant)}?`}`;
    case 'noGroup':
      return 'It needs a named group that tells something of a node, such as (?<role>leader|follower).';
  }
}

function slowExpression(where: string): string {
  return `${where}: here the expression didn’t come to an end within 2 s. Some part of it can match the same text in many ways, as (a+)+ does.`;
}

function verdict(trace: ImportedTrace, verdict: LogCheckVerdict): string {
  switch (verdict.result) {
    case 'holds':
      return `Holds${verdict.isPartial === true ? ' in the lines that were read' : ''}: ${basis(verdict)}.${verdict.excludesTermResets === true ? ' Not checked across a restore or a loss of data.' : ''}${describeAssumptions(verdict.initial)}`;
    case 'violated':
      return `Violated ${verdict.count === 1 ? 'once' : `${formatWithCommas(verdict.count)} times`}${verdict.asked === 0 ? '' : `: ${countWithNoun(verdict.asked, ...evidenceUnits[verdict.check])}`}.`;
    case 'undecided':
      return (
        undecided[verdict.why](basis(verdict)) +
        (verdict.conflict === undefined ? '' : ` In doubt: ${describeLogViolation(trace, verdict.conflict)}`)
      );
    case 'unasked':
      if (verdict.suspected !== undefined) return describeSuspicion(verdict.suspected, namesIn(trace));
      if (verdict.unconfirmed !== undefined) return describeUnconfirmed(verdict.unconfirmed, namesIn(trace));
      return uncheckedReasons[verdict.why] + (verdict.why === 'unreadOperations' ? describeUnreadOperation(trace) : '');
  }
}

/** Says why the logs didn't pass. A warning is the reason if they have a gap, or if no check is `open`. */
function describeMissingVerdict(trace: ImportedTrace, open: LogCheckVerdict | undefined, warning: ImportWarning | undefined): string {
  const hasGap = firstUnreadLines(trace).some(Number.isFinite);
  if (open !== undefined && !hasGap) return `${checks[open.check]}: ${verdict(trace, open)}`;
  return warning === undefined ? '' : describeWarning(trace, warning);
}

function describeUnreadOperation(trace: ImportedTrace): string {
  const first = trace.operations.find(({ what }) => what.of === 'unread');
  return first === undefined ? '' : ` The first is ${describeClientCall(first)} (${formatLineRef(trace, first.asked)}).`;
}

const MAX_INITIAL_VALUES = 3;

function describeAssumptions(initial: readonly InitialRegisterValue[] = []): string {
  if (initial.length === 0) return '';
  const shown = initial
    .slice(0, MAX_INITIAL_VALUES)
    .map(({ key, value }) => `${key === '' ? 'the register' : `key ${loggedName(key)}`} began as ${loggedName(value)}`);
  const more =
    initial.length > MAX_INITIAL_VALUES ? `, and the like of ${countWithNoun(initial.length - MAX_INITIAL_VALUES, 'more key')}` : '';
  return ` This assumes that ${shown.join(', ')}${more}: no operation before writes that initial value.`;
}

/** Says in a few words how much evidence a check examined, or why it couldn't run. */
function basis(verdict: LogCheckVerdict): string {
  return verdict.result === 'unasked' ? shortUncheckedReasons[verdict.why] : countWithNoun(verdict.asked, ...evidenceUnits[verdict.check]);
}

/** Returns the heading for a failed check: `Election Safety is violated`. */
function violationHeading(check: LogCheckId): string {
  return check === 'runInvariants' ? 'A property is violated' : `${checks[check]} is violated`;
}

const doubtHeading = ({ check, suspected }: UncheckedLogVerdict): string =>
  `${checks[check]} ${suspected ? 'may be violated' : 'isn’t confirmed'}`;

/** The checks that fail when a committed entry is lost. */
const DATA_LOSS_CHECKS: ReadonlySet<LogCheckId> = new Set(['leaderCompleteness', 'stateMachineSafety', 'truncationSafety']);

/** Answers the question "Was any data lost?" in one sentence. */
function lostEntries(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]): string {
  if (firstLogViolation(verdicts) !== null && mayHoldSeveralRuns(trace))
    return 'Nodes go back to term 0, so they have lost saved state. If these files hold several runs, check them apart, or begin each with @raft {"test": "NAME"}.';
  const rules = verdicts.filter(({ check }) => DATA_LOSS_CHECKS.has(check));
  if (rules.some(({ result }) => result === 'violated')) return 'These lines show that a node lost, or led without, a committed entry.';
  const held = rules.filter(({ result }) => result === 'holds');
  if (verdicts.some((each) => each.result === 'violated' && each.found.some(({ kind }) => kind === 'termForgotten')))
    return 'A node came back with outdated data, as from an old copy of its disk or a write that wasn’t synced. Committed entries may have been lost.';
  // What could be compared may all be from before the restart.
  if (trace.termResets.length > 0 || trace.why.some(({ remarks }) => remarks.some(({ kind }) => kind === 'restoredSnapshot')))
    return 'Committed entries may have been lost in a restore or with a node’s disk. These checks can’t rule that out.';
  if (hasForcedRecovery(trace)) return 'Committed entries may have been lost in a forced recovery. These checks can’t rule that out.';
  if (verdicts.some((each) => each.result === 'violated' && each.found.some(({ kind }) => kind === 'noMajority')))
    return 'A leader acted without a majority, so committed entries can be lost.';
  if (held.length > 0)
    return `No committed entry is missing in what could be compared (${held.map(basis).join(', ')}), but these lines can’t show more than that.`;
  const history = verdicts.find(({ check }) => check === 'linearizability')?.result;
  if (history === 'violated') return 'A reply is wrong. The history doesn’t show whether a lost write is the cause.';
  if (history === 'holds') return 'No reply shows a lost write, but these lines can’t show one that no later operation looked for.';
  return 'These lines can’t show whether any data was lost.';
}

/** Names a check, and the field that a program would have to print for it. */
function nameWithRemedy(verdict: LogCheckVerdict): string {
  const needsField = verdict.result === 'unasked' && ['needsVoters', 'needsTimes', 'needsFinerTimes'].includes(verdict.why);
  return needsField ? `${checks[verdict.check]} (${basis(verdict)})` : checks[verdict.check];
}

/** Summarises all verdicts as lines for a terminal. The last line is the overall result, which is the first violation if there is one. */
function summary(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]): string[] {
  const named = (result: LogCheckVerdict['result']): string[] =>
    verdicts.flatMap((each) =>
      each.result === result && (result === 'undecided' || linesToInspect(trace, each).length === 0) ? nameWithRemedy(each) : [],
    );
  const main = firstLogViolation(verdicts);
  const resets = describeTermResets(trace).map(
    ({ says, lines }) => `${says} (${lines.map((line) => formatLineRef(trace, line)).join(', ')})`,
  );
  const doubts = verdicts.flatMap((each) =>
    linesToInspect(trace, each).length > 0 ? `${checks[each.check]}: ${verdict(trace, each)}` : [],
  );
  if (main !== null) {
    const sentence = (check: LogCheckId, found: LogViolation): string =>
      `${violationHeading(check)}${inCluster(trace, found)}: ${describeLogViolation(trace, found)}${found.kind === 'notLinearizable' ? ` (${answerPlace(trace, found.history)})` : ''}`;
    const others = verdicts.flatMap((each) =>
      each.result === 'violated' && each.check !== main.check ? each.found.slice(0, 1).map((found) => sentence(each.check, found)) : [],
    );
    return [
      ...doubts,
      ...resets,
      lostEntries(trace, verdicts),
      ...others,
      ...historyEvidence(trace, verdicts),
      sentence(main.check, main.found),
    ];
  }
  const held = verdicts.filter((each) => each.result === 'holds');
  const open = verdicts.filter(
    (each) => each.result === 'undecided' || (each.check === 'linearizability' && each.result === 'unasked' && trace.operations.length > 0),
  );
  const unread = unreadInputWarnings(trace);
  const skipped = unread.find(({ kind }) => kind !== 'writerInferred');
  const cause = describeMissingVerdict(trace, open[0], skipped ?? unread[0]);
  const doubt = mainDoubt(verdicts);
  const isOnlyHistory = trace.events.length === 0 && trace.operations.length > 0;
  const answers = {
    violated: '',
    undecided: `No verdict. ${cause.replace(': Not decided: ', ': ')}`,
    unchecked: 'No rule could be checked: these lines say too little.',
    partial:
      skipped === undefined && unread.length > 0
        ? `No violation, if each log is from the node that was inferred. ${cause}`
        : `No violation in the lines that were read, but not all were. ${cause}`,
    holds: isOnlyHistory
      ? `The history is linearizable${assumesInitialValue(verdicts) ? ' only if a register didn’t start empty' : ''}.`
      : `No violation of the ${held.length === 1 ? 'one rule' : `${held.length} rules`} that could be checked.`,
  };
  const list = (title: string, items: readonly string[]): string[] => (items.length === 0 ? [] : [`${title}: ${items.join(', ')}.`]);
  return [
    ...list(
      'Checked',
      held.map((each) => `${checks[each.check]} (${basis(each)})`),
    ),
    ...list('Not decided', named('undecided')),
    ...list('Not checked', isOnlyHistory ? [] : named('unasked')),
    ...doubts.filter((each) => each !== cause),
    ...resets,
    lostEntries(trace, verdicts),
    answers[overallLogOutcome(trace, verdicts)] +
      held.map(({ initial }) => describeAssumptions(initial)).join('') +
      (doubt === undefined ? '' : ` ${doubtHeading(doubt)}.`),
  ];
}

function inCluster(trace: ImportedTrace, found: LogViolation): string {
  const title = clusterTitleOfViolation(trace, found);
  return title === null ? '' : ` in ${loggedName(title)}`;
}

const MAX_LISTED_OPERATIONS = 12;

/** Lists the operations that show the first violation of linearizability, and counts the other histories that have one. */
function historyEvidence(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]): string[] {
  const violated = verdicts.find((each) => each.check === 'linearizability' && each.result === 'violated');
  const [found] = violated?.result === 'violated' ? violated.found : [];
  if (violated?.result !== 'violated' || found?.kind !== 'notLinearizable') return [];
  const part = found.history.part.flatMap((id) => trace.operations[id] ?? []);
  return [
    ...(violated.count > 1 ? [`${formatWithCommas(violated.count)} keys or tests aren’t linearizable. This is the first.`] : []),
    `No order explains these operations${part.length > MAX_LISTED_OPERATIONS ? ` (the last ${MAX_LISTED_OPERATIONS} of ${formatWithCommas(part.length)})` : ''}:`,
    ...part.slice(-MAX_LISTED_OPERATIONS).map((operation) => `  ${describeOperation(operation)}`),
    ...describeFailedSwap(trace, found.history),
  ];
}

function answerPlace(trace: ImportedTrace, { operation, line }: NonLinearizableHistory): string {
  return formatLineRef(trace, { file: trace.operations[operation]?.asked.file ?? 0, line });
}

export const logImporterWords = {
  formats: logFormatNames,
  checks,
  fileName,
  place: formatLineRef,
  trouble: describeWarning,
  verdict,
  basis,
  violation: describeLogViolation,
  failedSwap: describeFailedSwap,
  broken: violationHeading,
  doubt: doubtHeading,
  lostEntries,
  termResets: describeTermResets,
  summary,
  call: describeClientCall,
  expressionFault: describeExpressionError,
  slowExpression,
};
