/**
 * Defines the fuzzer's messages for the page and the command line: descriptions of failures and counterexamples, progress, and
 * the labels of its panel.
 */
import type { CounterexampleExportTexts } from '../../session/driving/counterexampleExport.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { findKnownBug } from '../../bugs/zoo.ts';
import {
  type NonConvergenceReason,
  type DivergenceFromPaper,
  type CounterexampleKeyEvent,
  type FailureKind,
  type BudgetedFuzzStrategy,
  type FuzzRunCounts,
  type FaultCategory,
  type FuzzCounterexample,
  isFuzzPassConclusive,
  type UnconvergedStatePart,
  type ComparedOutputField,
} from '../../fuzzer/fuzzTypes.ts';
import type { NoteKind } from '../../raft/notes.ts';
import { documentedRuleId, ruleDescriptions } from '../../raft/ruleDescriptions.ts';
import { mostImportantNote, pickEventSummaryNote } from '../../trace/noteRanking.ts';
import {
  plainText,
  say,
  type RichTextTemplateArgument,
  type SentenceBuildersByKind,
  type RichText,
  buildSentenceForKind,
} from '../text.ts';
import { describeBlamedCode } from './blameWords.ts';
import { describeRunConditions } from './counterexampleConditions.ts';
import { describeEventBriefly, describeNote } from './events/describeEvent.ts';
import { pluralize, countWithNoun, entry, node, nodes } from './nouns.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';
import { describeSandboxError } from './refusals.ts';
import { explainInvariantViolation } from './violations.ts';
import { violationTitle } from './violationTitles.ts';

const parts: Readonly<Record<UnconvergedStatePart, string>> = {
  log: 'log',
  members: 'list of members',
  sessions: 'table of sessions',
  data: 'data',
};

function lagText(lag: NonConvergenceReason): RichText {
  switch (lag.kind) {
    case 'leaderless':
      return say`the latest term still has no leader`;
    case 'joint':
      return say`${node(lag.node)} is still in a joint configuration`;
    case 'down':
      return say`${node(lag.node)} is still down`;
    case 'unsaved':
      return say`${node(lag.node)}’s disk still differs from its memory`;
    case 'uncommitted':
      return say`${node(lag.node)} has committed only ${lag.index} of its ${countWithNoun(lag.last, 'entry', 'entries')}`;
    case 'unapplied':
      return say`${node(lag.node)} has applied only ${lag.index} of its ${countWithNoun(lag.last, 'entry', 'entries')}`;
    case 'astray':
      return say`${node(lag.node)} still doesn’t follow ${node(lag.leader)}`;
    case 'differs':
      return say`${node(lag.node)}’s ${parts[lag.part]} still differs from ${node(lag.leader)}’s`;
  }
}

const failureSentences: SentenceBuildersByKind<FailureKind> = {
  violated: (of) => explainInvariantViolation(of.violation.detail),
  stopped: (of) => say`${node(of.node)} stopped${of.slip ? `. ${formatCodeDiagnostic(of.slip)}` : `: ${of.error}`}`,
  overlong: (of) => say`After ${formatWithCommas(of.events)} events, the run still hasn’t ended.`,
  storm: () => say`All faults have ended, but the nodes keep exchanging messages without a pause.`,
  restless: (of) => say`No node is down and every message arrives, but there were at least ${of.elections} new elections in a row.`,
  noLeader({ core, timeouts, emptyVoters }) {
    const result = `after ${timeouts} election timeouts there’s still no working leader`;
    if (core === null) return say`All faults have ended, but ${result}.`;
    if (emptyVoters === undefined)
      return say`${nodes(core)} ${pluralize(core.length, 'is', 'can reach each other and are')} a majority, but ${result}.`;
    return say`${nodes(core)} would be a majority, but ${nodes(emptyVoters)} became ${pluralize(emptyVoters.length, 'a voter', 'voters')} without any entry. So ${result}.`;
  },
  noCommit: (of) => say`${nodes(of.core)} are a majority and have elected a leader, but a new command is never committed.`,
  unequal: (of) => say`All faults ended long ago, but ${lagText(of.lag)}.`,
  neverCatchesUp: (of) =>
    say`${node(of.node)} is connected, but doesn’t catch up while writes continue: after ${countWithNoun(of.writes, 'write')} it has applied ${of.applied} of the ${countWithNoun(of.committed, 'entry', 'entries')} that ${node(of.leader)} has committed.`,
  unanswered: (of) => say`All faults have ended and all logs are equal, but request ${of.request} still has no reply.`,
  misled: (of) =>
    of.told === 'ok'
      ? say`The client of request ${of.request} got OK, but its command is in the log ${countWithNoun(of.times, 'time')}.`
      : say`The client of request ${of.request} was refused, but its command is in the log.`,
  wrongResult: (of) => say`The client of request ${of.request} got ${of.told}, but the log gives ${of.right}.`,
};

/** Describes a failure that the fuzzer found, in a full sentence. */
export function describeFuzzFailure(harm: FailureKind): RichText {
  return buildSentenceForKind(failureSentences, harm);
}

// Titles and key moments of a counterexample.

const failureTitles: SentenceBuildersByKind<FailureKind> = {
  violated: (of) => violationTitle(of.violation),
  stopped: (of) => say`${node(of.node)} stopped with an error`,
  overlong: () => say`The run doesn’t end`,
  storm: () => say`The nodes exchange messages without end`,
  restless: () => say`No leader stays in place`,
  noLeader: () => say`No working leader`,
  noCommit: () => say`A majority commits nothing`,
  unequal({ lag }) {
    if (lag.kind === 'leaderless') return say`No leader stays in place`;
    if (lag.kind === 'uncommitted') return say`${node(lag.node)} never commits ${entry(lag.index + 1)}`;
    return lag.kind === 'unapplied'
      ? say`${node(lag.node)} never applies ${entry(lag.index + 1)}`
      : say`${node(lag.node)} never catches up`;
  },
  neverCatchesUp: (of) => say`${node(of.node)} never catches up`,
  unanswered: () => say`A client never gets a reply`,
  misled: () => say`A client got a wrong reply`,
  wrongResult: () => say`A client got a wrong reply`,
};

const valueOf = (value: DivergenceFromPaper['is']): string => (value === null ? 'empty' : String(value));
const differs =
  (name: string) =>
  (who: RichTextTemplateArgument, { is, paper }: DivergenceFromPaper): RichText =>
    say`${who}’s ${name} is now ${valueOf(is)}. By the correct rules, it should be ${valueOf(paper)}.`;
const would =
  (yes: string, no: string) =>
  (who: RichTextTemplateArgument, { paper }: DivergenceFromPaper): RichText =>
    say`By the correct rules, ${who} should ${paper === true ? yes : no} here.`;

const divergenceSentences: Readonly<
  Record<ComparedOutputField, (who: RichTextTemplateArgument, departure: DivergenceFromPaper) => RichText>
> = {
  term: differs('currentTerm'),
  claims: (who, { is, paper }) => say`${who} says that its log ends with ${valueOf(is)}, but it ends with ${valueOf(paper)}.`,
  grants: would('grant its vote', 'refuse its vote'),
  vote: differs('votedFor'),
  accepts: would('accept the message', 'refuse the message'),
  role: (who, { is, paper }) => say`${who} is now a ${valueOf(is)}. By the correct rules, it should be a ${valueOf(paper)}.`,
  lastIndex: (who, { is, paper }) =>
    say`${who}’s log now ends at index ${valueOf(is)}. By the correct rules, it should end at ${valueOf(paper)}.`,
  lastTerm: (who, { is, paper }) =>
    say`${who}’s last entry is from term ${valueOf(is)}. By the correct rules, it should be from term ${valueOf(paper)}.`,
  acknowledges: (who, { is, paper }) =>
    say`${who} acknowledges its log up to ${valueOf(is)}, but the message verifies it up to ${valueOf(paper)}.`,
  matchIndex: differs('matchIndex for the sender'),
  commitIndex: differs('commitIndex'),
  lastApplied: differs('lastApplied'),
  writes: (who, { is, paper }) => say`${who} saves ${valueOf(is)}. By the correct rules, it should save ${valueOf(paper)}.`,
  replies: (who) => say`By the correct rules, ${who} shouldn’t give the client this reply here.`,
  sends: (who, { is, paper }) =>
    say`${who} sends ${countWithNoun(Number(is), 'message')}. By the correct rules, it should send ${valueOf(paper)}.`,
  timer: would('reset its election timer', 'let its election timer run'),
};

/** One event can do several things. These are the ones that a divergence is about. */
const notesByDivergence: Partial<Record<ComparedOutputField, readonly NoteKind[]>> = {
  grants: ['voteGranted', 'voteRefused'],
  timer: ['voteGranted', 'voteRefused', 'appendRefused'],
  lastIndex: ['appended', 'truncated', 'snapshotInstalled'],
  commitIndex: ['commitAdvanced'],
  writes: ['electionStarted', 'voteGranted'],
  sends: ['readStarted'],
};

/**
 * Returns a sentence with the correct rule, to follow "S1 sends 2 messages" or the like, which alone doesn't explain the mistake. Empty
 * for other divergences, and unless the run has exactly one known bug.
 */
function correctRuleSuffix({ cluster }: FuzzCounterexample['run'], { aspect }: DivergenceFromPaper): string {
  const bug = cluster.bugs.length === 1 && cluster.code === undefined ? findKnownBug(cluster.bugs[0] ?? '') : null;
  if (bug === null || (aspect !== 'sends' && aspect !== 'replies')) return '';
  return ` The rule: ${ruleDescriptions[documentedRuleId(bug.rule)].sentence}`;
}

/** Describes a key moment of a counterexample. The title says what happened, and the detail says why it matters. */
function moment(
  { harm, run, event: last }: FuzzCounterexample,
  { event, divergence, part }: CounterexampleKeyEvent,
): { readonly title: RichText; readonly detail: RichText } {
  const related = event.notes.filter(({ what }) => divergence && notesByDivergence[divergence.aspect]?.includes(what));
  // For a manually triggered step, describe what the node did instead of the command that triggered it.
  const note = mostImportantNote(related) ?? (event.kind === 'command' ? pickEventSummaryNote(event) : null);
  const title = say`${note === null ? describeEventBriefly(event) : describeNote(event, note).brief}.`;
  const doubt = part === 'deviation' ? ' This may not be the cause.' : '';
  if (divergence !== null)
    return {
      title,
      detail: say`${divergenceSentences[divergence.aspect](node(event.node ?? ''), divergence)}${correctRuleSuffix(run, divergence)}${doubt}`,
    };
  if (part === 'repeats') return { title, detail: say`This happens again and again.` };
  return { title, detail: event.id === last ? describeFuzzFailure(harm) : [] };
}

/** Returns a counterexample's short label: the violated property, or the kind of failure if no property is violated. */
function label({ harm, property }: FuzzCounterexample): string {
  if (harm.kind === 'violated') return property;
  if (harm.kind === 'misled' || harm.kind === 'wrongResult') return 'Wrong reply';
  return harm.kind === 'stopped' ? 'A node stops' : 'No progress';
}

const runs = (count: number): string => `${formatWithCommas(count)} ${pluralize(count, 'run', 'runs')}`;
const steps = ({ scenario }: FuzzCounterexample): string => countWithNoun(scenario.steps?.length ?? 0, 'step');

/** Summarises a fuzzing session that found no counterexample, and says whether that result is conclusive. */
export function describeNoCounterexample(evidence: FuzzRunCounts): string {
  const { runs: all, incomplete, unreproduced } = evidence;
  if (unreproduced > 0) return `No verdict: ${runs(unreproduced)} failed, but the failure couldn’t be reproduced.`;
  if (!isFuzzPassConclusive(evidence)) return `No verdict: ${runs(incomplete)} of ${formatWithCommas(all)} couldn’t be checked to the end.`;
  return `No failure in ${runs(all - incomplete)}.${incomplete === 0 ? '' : ` ${formatWithCommas(incomplete)} more couldn’t be checked to the end.`}`;
}

/** Summarises a cancelled fuzzing session. `isShrinking` means that a run had failed and was still being shrunk. */
function cancelled(evidence: FuzzRunCounts, isShrinking: boolean): string {
  const head = `Cancelled after ${runs(evidence.runs)}.`;
  if (isShrinking) return `${head} The last one failed, and hadn’t been shrunk yet.`;
  if (evidence.runs === 0) return head;
  return `${head} ${isFuzzPassConclusive(evidence) ? 'None had failed.' : describeNoCounterexample(evidence)}`;
}

export const fuzzWords = {
  title: ({ harm }: FuzzCounterexample): RichText => buildSentenceForKind(failureTitles, harm),
  harm: ({ harm }: FuzzCounterexample): RichText => describeFuzzFailure(harm),
  label,
  moment,
  blame: ({ blame }: FuzzCounterexample) => blame && describeBlamedCode(blame),
  origin: (counterexample: FuzzCounterexample) =>
    `Random run ${formatWithCommas(counterexample.origin.run)} failed after ${formatWithCommas(counterexample.origin.events)} ${pluralize(counterexample.origin.events, 'event', 'events')}. It was shrunk to ${steps(counterexample)}.`,
  conditions: ({ run }: FuzzCounterexample) => describeRunConditions(run),
  noFind: describeNoCounterexample,
  testName: (counterexample: FuzzCounterexample) => `Regression: ${plainText(buildSentenceForKind(failureTitles, counterexample.harm))}`,
  runTitle: (counterexample: FuzzCounterexample) => `Found: ${label(counterexample)}`,
  exported: (counterexample: FuzzCounterexample): CounterexampleExportTexts => ({
    name: fuzzWords.runTitle(counterexample),
    description: plainText(fuzzWords.harm(counterexample)),
    warning:
      counterexample.assertions === null
        ? 'These steps replay the failure, but no assertion detects it. To check a fix, run the fuzzer again.'
        : null,
  }),
  find: {
    moments: 'How it happens',
    line: (line: number) => `Line ${line}`,
    /** Labels for the role of each key moment, shown beside the moments' numbers above the code. */
    parts: {
      before: 'before',
      mistake: 'the mistake',
      deviation: 'a deviation',
      repeats: 'repeats',
      effect: 'its effect',
      harm: 'the failure',
    } satisfies Record<CounterexampleKeyEvent['part'], string>,
    ran: 'The lines involved',
    alike: (bug: string) => `The known bug ${bug} fails in the same way.`,
    seenIn: (systems: string) => `Seen in ${systems}.`,
    show: 'Show it',
    showBetter: 'Show a better example',
    play: 'Play it',
    back: 'Back to my run',
    without: 'Without the mistake',
    with: 'With the mistake',
    isWithout: 'The stage shows the same steps, with every node following the correct rules. This text describes the run with the mistake.',
    notShown: 'This happened in a run that the fuzzer made. Press Show it to open that run.',
    sideBySide: 'Compare both',
    withoutTitle: 'The same steps by the correct rules',
    keep: 'Keep',
    share: 'Share',
    keepTest: 'Keep as a test',
    kept: 'Kept as a test',
    keptTitle: 'These steps run with your tests. Click to remove them.',
    download: 'Download as a scenario',
    copyLink: 'Copy a link',
    copyTest: 'Copy as a Playwright test',
    copied: 'Copied.',
    notCopied: 'Your browser didn’t let the page copy. Download the scenario instead.',
    notOpened: 'The run that was found couldn’t be opened.',
  },
  background: {
    found: 'Found in the background',
    close: 'Close',
    waits: 'Random runs will test your code in the background',
    status: (evidence: FuzzRunCounts) =>
      isFuzzPassConclusive(evidence)
        ? `${runs(evidence.runs - evidence.incomplete)} in the background: no failure`
        : describeNoCounterexample(evidence),
    shrinks: 'A run in the background failed. Shrinking it…',
    broken: (counterexample: FuzzCounterexample) => `Found in the background: ${label(counterexample)}`,
    /** This badge is above the current run, so a property's name alone would read as a verdict on that run. */
    alarm: 'A random run fails',
    alarmTitle: (counterexample: FuzzCounterexample) => `Found in the background: ${label(counterexample)}. Click to see the run.`,
    more: 'Keep looking',
    stuck: 'A run in the background hung and was stopped',
    failed: describeSandboxError,
    tryAgain: 'Try again',
    earlier: (counterexample: FuzzCounterexample) => `Before your change: ${label(counterexample)}`,
    changed: 'The code has changed',
    checking: 'The steps haven’t run with your change yet.',
    fixed: 'Fixed',
    passes: 'These steps pass now',
    mayBeTiming: 'That isn’t proof of a fix: this run depends on timers, and your edit may only have changed its timing.',
    isFixed: (counterexample: FuzzCounterexample) =>
      `With your change, the same ${steps(counterexample)} ${counterexample.scenario.steps?.length === 1 ? 'passes' : 'pass'}.`,
    harmless: (property: string) =>
      `${property} is violated in this run, but in a way that endangers no data and no election, so it isn’t a failure.`,
    otherRunFails: (property: string) => `The run on the stage differs from the one that was checked, and it violates ${property}.`,
    was: (title: string) => `Before the change: ${title}.`,
    next: (counterexample: FuzzCounterexample) => `Next failure: ${label(counterexample)}`,
    better: (counterexample: FuzzCounterexample) => `Show a better example: ${steps(counterexample)}`,
    still: 'It still fails after your change.',
    nothing: 'No failure has been found in this code.',
  },
  panel: {
    title: 'Search for a failing run',
    lead: 'Thousands of random runs, with every property checked. If one fails, it is shrunk to a short run that shows the failure.',
    earlier: 'The code in the editor has changed since this fuzz test began.',
    what: 'What to test',
    kinds: { bug: 'A known bug', run: 'This cluster', core: 'Plain Raft' },
    about: {
      run: (size: number) =>
        `Every run has this cluster’s ${countWithNoun(size, 'node')}, options, network and disks, and its bugs or code.`,
      core: 'The correct rules, in clusters of 1 to 7 nodes with random options. No run should fail.',
    },
    bug: 'Bug',
    bugOption: (number: number, name: string) => `${number} · ${name}`,
    bugDoes: (does: string) => `A node ${does}.`,
    trouble: 'Faults',
    faults: {
      crashes: 'crashes',
      pauses: 'freezes',
      partitions: 'partitions',
      messages: 'lost and late messages',
      clocks: 'clock drift',
      disks: 'slow disks',
      snapshots: 'snapshots',
      members: 'membership changes',
    } satisfies Record<FaultCategory, string>,
    start: 'Start the fuzz test',
    again: 'Test again',
    cancel: 'Cancel',
    change: 'Change',
    figures: { seconds: 'seconds', runs: 'runs', events: 'events', pace: 'events per second' },
    phases: { shrinking: 'A run failed. Shrinking it…', polishing: 'Looking for a shorter or more severe failure…' },
    share: (percent: number) => `Testing… ${percent} %`,
    noProof: 'This isn’t a proof. Another fuzz test tries other runs.',
    cancelled,
    stuck: 'One run hung, so the fuzz test was stopped.',
    failed: (error: string) => `The fuzz test couldn’t continue: ${error}`,
    tried: 'What was tried',
    columns: { arm: 'Kind of run', share: 'share of the work', runs: 'runs', departed: 'deviated' },
    departedTitle: 'Runs in which a node decided differently from the built-in Raft, whether or not that did harm',
    arms: {
      operations: ['Operations', 'unequal nodes, slow applying and follower reads'],
      stories: ['Scripts', 'fault sequences that expose known bugs'],
      again: ['Retries', 'continue from a promising moment'],
      swarm: ['Swarm', 'short, with some kinds of fault left out'],
      liveness: ['Liveness', 'a connected majority has to elect a leader'],
      hands: ['Manual', 'timers and disk writes out of order'],
      broad: ['Everything', 'long runs, up to seven nodes'],
      slow: ['Slow nodes', 'stalls and slow disks'],
      reported: ['Reports', 'faults from real systems’ bug reports'],
    } satisfies Record<BudgetedFuzzStrategy, readonly [name: string, does: string]>,
    command: 'The same fuzz test on the command line',
  },
};
