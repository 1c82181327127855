/**
 * Defines the fuzzer's messages for the page and the command line: descriptions of failures and counterexamples, progress, and
 * the labels of its panel.
 */
import { formatWithCommas } from '../../base/numberFormat.ts';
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
import { pickEventSummaryNote } from '../../trace/noteRanking.ts';
import type { Violation } from '../../trace/verdict.ts';
import {
  plainText,
  say,
  type RichTextTemplateArgument,
  type SentenceBuildersByKind,
  type RichText,
  buildSentenceForKind,
} from '../text.ts';
import { describeEventBriefly, describeNote } from './events/describeEvent.ts';
import { pluralize, countWithNoun, entry, node, nodes, term } from './nouns.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';
import { describeViolationExactly } from './violations.ts';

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
      return say`${node(lag.node)} still has two lists of voters`;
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
  violated: (of) => describeViolationExactly(of.violation.detail),
  stopped: (of) => say`${node(of.node)} stopped${of.slip ? `. ${formatCodeDiagnostic(of.slip)}` : `: ${of.error}`}`,
  overlong: (of) => say`After ${formatWithCommas(of.events)} events the run still goes on.`,
  storm: () => say`Everything works again, but the nodes keep answering each other without a pause.`,
  restless: (of) => say`No node is down and every message arrives, but there were ${of.elections} new elections in a row.`,
  noLeader: ({ core, timeouts }) =>
    core === null
      ? say`Everything works again, but after ${timeouts} election timeouts there’s still no leader.`
      : say`${nodes(core)} ${pluralize(core.length, 'is', 'can reach each other and are')} a majority, but after ${timeouts} election timeouts there’s still no leader.`,
  noCommit: (of) => say`${nodes(of.core)} are a majority and have elected a leader, but a new command is never committed.`,
  unequal: (of) => say`Everything has worked again for a long time, but ${lagText(of.lag)}.`,
  neverCatchesUp: (of) =>
    say`${node(of.node)} is connected, but doesn’t catch up while writes continue: after ${countWithNoun(of.writes, 'write')} it has applied ${of.applied} of the ${of.committed} entries that ${node(of.leader)} has committed.`,
  unanswered: (of) => say`Everything works again and all logs are equal, but request ${of.request} still has no answer.`,
  misled: (of) =>
    of.told === 'ok'
      ? say`The client of request ${of.request} heard OK, but its command is in the log ${countWithNoun(of.times, 'time')}.`
      : say`The client of request ${of.request} was refused, but its command is in the log.`,
  wrongResult: (of) => say`The client of request ${of.request} was told ${of.told}, but the log gives ${of.right}.`,
};

/** Describes a failure that the fuzzer found, in a full sentence. */
export function describeFuzzFailure(harm: FailureKind): RichText {
  return buildSentenceForKind(failureSentences, harm);
}

// Titles and key moments of a counterexample.

function violationTitle({ detail: of, property, nodes: [first = ''] }: Violation): RichText {
  const who = node('node' in of ? of.node : first);
  if (of.kind === 'secondLeader') return say`${node(of.first)} and ${who} both lead ${term(of.term)}`;
  if (of.kind === 'electedWithoutQuorum') return say`${who} leads without a majority`;
  if (of.kind === 'secondVote') return say`${who} voted twice in ${term(of.term)}`;
  if (of.kind === 'voteTakenBack') return say`${who} forgot its vote in ${term(of.term)}`;
  if (of.kind === 'leaderLacks') return say`${who} leads without the committed ${entry(of.index)}`;
  if (of.kind === 'commitsOfOldTerm') return say`${who} committed an entry from an earlier term by counting`;
  if (of.kind === 'commitsWithoutQuorum') return say`${who} committed ${entry(of.index)} without a majority`;
  if (of.kind === 'fell') return say`${who}’s ${of.what} went down`;
  if (of.kind === 'matchFell') return say`${who}’s matchIndex for ${node(of.peer)} went down`;
  const titles: Readonly<Record<string, RichText>> = {
    'Leader Append-Only': say`${who} changed its own log while it led`,
    'Log Matching': say`${who}’s log is a mix of two leaders’ logs`,
    'State Machine Safety': say`${who} has other data than the rest`,
    'Truncation Safety': say`${who} deleted a committed entry`,
    'Match Index': say`${who} counts an entry that a follower doesn’t have`,
    'Persist Before Send': say`${who} promised what isn’t on its disk`,
    'Won Elections': say`${who} won an election and doesn’t lead`,
    'Votes For Oneself': say`${who} leads without its own vote`,
    Linearizability: say`A client got a wrong answer`,
  };
  return titles[property] ?? say`${who} broke ${property}`;
}

const failureTitles: SentenceBuildersByKind<FailureKind> = {
  violated: (of) => violationTitle(of.violation),
  stopped: (of) => say`${node(of.node)} stopped with an error`,
  overlong: () => say`The run doesn’t end`,
  storm: () => say`The nodes never come to rest`,
  restless: () => say`No leader lasts`,
  noLeader: () => say`No leader is elected`,
  noCommit: () => say`A majority commits nothing`,
  unequal({ lag }) {
    if (lag.kind === 'leaderless') return say`No leader lasts`;
    if (lag.kind === 'uncommitted') return say`${node(lag.node)} never commits ${entry(lag.index + 1)}`;
    return lag.kind === 'unapplied'
      ? say`${node(lag.node)} never applies ${entry(lag.index + 1)}`
      : say`${node(lag.node)} never catches up`;
  },
  neverCatchesUp: (of) => say`${node(of.node)} never catches up`,
  unanswered: () => say`A client never gets an answer`,
  misled: () => say`A client got a wrong answer`,
  wrongResult: () => say`A client got a wrong answer`,
};

const valueOf = (value: DivergenceFromPaper['is']): string => (value === null ? 'empty' : String(value));
const differs =
  (name: string) =>
  (who: RichTextTemplateArgument, { is, paper }: DivergenceFromPaper): RichText =>
    say`${who}’s ${name} is ${valueOf(is)} now. By the paper it’s ${valueOf(paper)}.`;
const would =
  (yes: string, no: string) =>
  (who: RichTextTemplateArgument, { paper }: DivergenceFromPaper): RichText =>
    say`By the paper, ${who} ${paper === true ? yes : no} here.`;

const divergenceSentences: Readonly<
  Record<ComparedOutputField, (who: RichTextTemplateArgument, departure: DivergenceFromPaper) => RichText>
> = {
  term: differs('currentTerm'),
  claims: (who, { is, paper }) => say`${who} says that its log ends with ${valueOf(is)}, but it ends with ${valueOf(paper)}.`,
  grants: would('gives its vote', 'refuses its vote'),
  vote: differs('votedFor'),
  accepts: would('accepts the message', 'refuses the message'),
  role: (who, { is, paper }) => say`${who} is a ${valueOf(is)} now. By the paper it’s a ${valueOf(paper)}.`,
  lastIndex: (who, { is, paper }) => say`${who}’s log ends at index ${valueOf(is)} now. By the paper it ends at ${valueOf(paper)}.`,
  lastTerm: (who, { is, paper }) => say`${who}’s last entry is from term ${valueOf(is)}. By the paper it’s from term ${valueOf(paper)}.`,
  acknowledges: (who, { is, paper }) =>
    say`${who} confirms its log up to ${valueOf(is)}, but the message proves it up to ${valueOf(paper)}.`,
  matchIndex: differs('matchIndex for the sender'),
  commitIndex: differs('commitIndex'),
  lastApplied: differs('lastApplied'),
  writes: (who) => say`By the paper, ${who} writes something else to its disk here.`,
  replies: (who) => say`By the paper, ${who} doesn’t give the client this answer here.`,
  sends: (who, { is, paper }) => say`${who} sends ${countWithNoun(Number(is), 'message')}. By the paper it sends ${valueOf(paper)}.`,
  timer: would('restarts its election timer', 'lets its election timer run'),
};

/** Describes a key moment of a counterexample. The title says what happened, and the detail says why it matters. */
function moment(
  { harm, event: last }: FuzzCounterexample,
  { event, divergence }: CounterexampleKeyEvent,
): { readonly title: RichText; readonly detail: RichText } {
  // For a manually triggered step, describe what the node did instead of the command that triggered it.
  const note = event.kind === 'command' ? pickEventSummaryNote(event) : null;
  const title = say`${note === null ? describeEventBriefly(event) : describeNote(event, note).brief}.`;
  if (divergence !== null) return { title, detail: divergenceSentences[divergence.aspect](node(event.node ?? ''), divergence) };
  return { title, detail: event.id === last ? describeFuzzFailure(harm) : [] };
}

function describeBlame({ blame: of }: FuzzCounterexample): string | null {
  if (of === null) return null;
  if (of.by === 'change') return `Your line ${of.line} did it.`;
  return of.by === 'gap' ? `Something is missing after your line ${of.line}.` : `Begin to look at your line ${of.line}.`;
}

/** Returns a counterexample's short label: the violated property, or the kind of failure if no property is violated. */
function label({ harm, property }: FuzzCounterexample): string {
  if (harm.kind === 'violated') return property;
  if (harm.kind === 'misled' || harm.kind === 'wrongResult') return 'Wrong answer';
  return harm.kind === 'stopped' ? 'A node stops' : 'No progress';
}

const runs = (count: number): string => `${formatWithCommas(count)} ${pluralize(count, 'run', 'runs')}`;
const steps = ({ scenario }: FuzzCounterexample): string => countWithNoun(scenario.steps?.length ?? 0, 'step');

/** Summarises a fuzzing session that found no counterexample, and says whether that result is conclusive. */
export function describeNoCounterexample(evidence: FuzzRunCounts): string {
  const { runs: all, incomplete, unreproduced } = evidence;
  if (unreproduced > 0) return `No verdict: ${runs(unreproduced)} went wrong, but not again as a scenario.`;
  if (!isFuzzPassConclusive(evidence)) return `No verdict: ${runs(incomplete)} of ${formatWithCommas(all)} couldn’t be checked to the end.`;
  return `Nothing wrong: ${runs(all - incomplete)}.${incomplete === 0 ? '' : ` ${formatWithCommas(incomplete)} more couldn’t be checked to the end.`}`;
}

/** Summarises a cancelled fuzzing session. `isShrinking` means that a run had failed and was still being shrunk. */
function cancelled(evidence: FuzzRunCounts, isShrinking: boolean): string {
  const head = `Cancelled after ${runs(evidence.runs)}.`;
  if (isShrinking) return `${head} The last one broke, and wasn’t made short yet.`;
  if (evidence.runs === 0) return head;
  return `${head} ${isFuzzPassConclusive(evidence) ? 'Nothing had broken.' : describeNoCounterexample(evidence)}`;
}

export const fuzzWords = {
  title: ({ harm }: FuzzCounterexample): RichText => buildSentenceForKind(failureTitles, harm),
  harm: ({ harm }: FuzzCounterexample): RichText => describeFuzzFailure(harm),
  label,
  moment,
  blame: describeBlame,
  origin: (counterexample: FuzzCounterexample) =>
    `Random run ${formatWithCommas(counterexample.origin.run)} broke after ${formatWithCommas(counterexample.origin.events)} events. It’s down to ${steps(counterexample)}.`,
  noFind: describeNoCounterexample,
  testName: (counterexample: FuzzCounterexample) => `Never again: ${plainText(buildSentenceForKind(failureTitles, counterexample.harm))}`,
  runTitle: (counterexample: FuzzCounterexample) => `Found: ${label(counterexample)}`,
  find: {
    moments: 'How it comes about',
    line: (line: number) => `Line ${line}`,
    /** Labels for the role of each key moment, shown beside the moments' numbers above the code. */
    parts: { before: 'before', mistake: 'the mistake', effect: 'what it led to', harm: 'the harm' } satisfies Record<
      CounterexampleKeyEvent['part'],
      string
    >,
    ran: 'The lines that did it',
    prepared: 'The nodes begin with terms and logs on their disks.',
    alike: (bug: string) => `The zoo’s bug ${bug} goes wrong in the same way.`,
    seenIn: (systems: string) => `Seen in ${systems}.`,
    show: 'Show it',
    play: 'Play it',
    back: 'Back to my run',
    without: 'Without the mistake',
    with: 'With the mistake',
    isWithout: 'The same steps, with every node following the paper.',
    sideBySide: 'Side by side',
    withoutTitle: (counterexample: FuzzCounterexample) => `Found: ${label(counterexample)}, by the paper’s rules`,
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
    waits: 'Random runs will try your code in the background',
    status: (evidence: FuzzRunCounts) =>
      isFuzzPassConclusive(evidence)
        ? `${runs(evidence.runs - evidence.incomplete)} in the background: nothing broken`
        : describeNoCounterexample(evidence),
    shrinks: 'A run in the background broke something. Making it short …',
    broken: (counterexample: FuzzCounterexample) => `Found in the background: ${label(counterexample)}`,
    alarmTitle: 'Found in the background. Click to see the run.',
    more: 'Keep looking',
    stuck: 'A run in the background didn’t come back and was ended',
    tryAgain: 'Try again',
    earlier: (counterexample: FuzzCounterexample) => `Before your change: ${label(counterexample)}`,
    changed: 'The code has changed',
    checking: 'The steps haven’t run with your change yet.',
    mended: 'Mended',
    isMended: (counterexample: FuzzCounterexample) =>
      `With your change, the same ${steps(counterexample)} ${counterexample.scenario.steps?.length === 1 ? 'breaks' : 'break'} nothing.`,
    was: (title: string) => `Before the change: ${title}.`,
    next: (counterexample: FuzzCounterexample) => `Show the next find: ${label(counterexample)}`,
    better: (counterexample: FuzzCounterexample) => `Show a better one: ${steps(counterexample)}`,
    still: 'It still breaks after your change.',
    nothing: 'Nothing has been found in this text.',
  },
  panel: {
    title: 'Hunt for a run that goes wrong',
    lead: 'Thousands of random runs, with every property checked. If one breaks, you get the shortest run that shows it.',
    earlier: 'The code in the editor has changed since this hunt began.',
    what: 'What to hunt',
    kinds: { bug: 'A bug of the zoo', run: 'This cluster', core: 'Plain Raft' },
    about: {
      run: (size: number) =>
        `Every run has this cluster’s ${countWithNoun(size, 'node')}, options, network and disks, and its bugs or code.`,
      core: 'The paper’s rules, in clusters of 1 to 7 nodes with random options. Nothing should break.',
    },
    bug: 'Bug',
    bugOption: (number: number, name: string) => `${number} · ${name}`,
    bugDoes: (does: string) => `A node ${does}.`,
    trouble: 'Trouble',
    faults: {
      crashes: 'crashes',
      pauses: 'pauses',
      partitions: 'partitions',
      messages: 'lost and late messages',
      clocks: 'wrong clocks',
      disks: 'slow disks',
      snapshots: 'snapshots',
      members: 'changes of members',
    } satisfies Record<FaultCategory, string>,
    start: 'Start the hunt',
    again: 'Hunt again',
    cancel: 'Cancel',
    change: 'Change',
    figures: { seconds: 'seconds', runs: 'runs', events: 'events', pace: 'events a second' },
    phases: { shrinking: 'A run broke. Making it short …', polishing: 'Looking for a shorter or a worse one …' },
    share: (percent: number) => `Hunting … ${percent} %`,
    noProof: 'That isn’t proof. Another hunt tries other runs.',
    cancelled,
    stuck: 'One run didn’t come back, so the hunt was ended.',
    failed: (error: string) => `The hunt couldn’t go on: ${error}`,
    tried: 'What was tried',
    columns: { arm: 'Kind of run', share: 'share of the work', runs: 'runs', departed: 'left the paper' },
    departedTitle: 'Runs in which a node decided differently from the paper, whether or not that did harm',
    arms: {
      stories: ['Stories', 'sequences that known mistakes needed'],
      again: ['Second tries', 'go on from a promising moment'],
      swarm: ['Swarm', 'short, with some kinds of trouble left out'],
      liveness: ['Majority alone', 'it has to elect a leader'],
      hands: ['By hand', 'timers and writes out of turn'],
      broad: ['Everything', 'long runs, up to seven nodes'],
      slow: ['Slow nodes', 'stalls and slow disks'],
      reported: ['Reports', 'what mistakes of real systems needed'],
    } satisfies Record<BudgetedFuzzStrategy, readonly [name: string, does: string]>,
    command: 'The same hunt on the command line',
  },
};
