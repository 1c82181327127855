/**
 * Writes the report that answers "Why did we lose our leader?" for imported logs, on the page and on the command line.
 *
 * The report has a headline about the main leader change, a summary of all changes, an open question with a shell command that
 * may settle it, and a note on missing logs. Logs are often incomplete, so the wording separates what the lines prove from what
 * is only probable. The sentences for single statements and causes are in lostLeaderClauses.ts.
 */
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { timestampCompletenessOf } from '../../importers/timestamps.ts';
import {
  type ElectionDelay,
  isAboutCandidates,
  isAboutElections,
  isAboutSecondCluster,
  isAboutVotes,
  isEveryLogComplete,
  isInitialElection,
  isSlow,
  type LeaderChange,
  type LeaderChangeReport,
  type LeaderLossStatement,
  SYMPTOM_KINDS,
} from '../../importers/why/leaderReport.ts';
import {
  leaderLossCauseNouns,
  formatLeaderLossCauses,
  leaderChangeHasStatement,
  formatDuration,
  formatMemberNames,
  formatMemberState,
  describeLeaderLossStatement,
  formatOccurrences,
  describeLeaderChangeCause,
  joinSentences,
  mainStatedReasons,
  statedReasonQuestion,
} from './lostLeaderClauses.ts';
import { describeMissingLogs } from './lostLeaderCoverage.ts';
import { clockChangeDoubt, formatLeaderlessTime, othersMayLead, withoutLeader } from './lostLeaderDuration.ts';
import {
  assumptionAboutVoters,
  cutOffFollowers,
  describeAbsence,
  frozenMembers,
  leaderWithoutMajority,
  otherMissingMembers,
  otherRestarts,
  possibleSecondLeader,
  sealedMembers,
  twoClustersOf,
  unexplainedWait,
} from './lostLeaderMembers.ts';
import { openQuestion } from './lostLeaderQuestions.ts';
import { pluralize, capitalize, spellNumber } from './nouns.ts';
import { inProductTerms, systemAdvice } from './systemAdvice.ts';

/** Summarises a group of leader changes that have the same cause: `twice: a slow disk`. */
function summarizeGroup(changes: readonly LeaderChange[]): string {
  const [clause] = changes.slice(0, 1).map(describeLeaderChangeCause);
  const areAlike = changes.every((change) => describeLeaderChangeCause(change) === clause);
  const cause = changes[0]?.cause ?? 'unknown';
  const tied = new Set(changes.flatMap(({ isTie, rivals = [] }) => (isTie === true ? rivals : [])));
  const isSure = cause === 'unknown' || changes.every(({ certain }) => certain);
  const common = tied.size > 0 ? formatLeaderLossCauses([cause, ...tied]) : `${isSure ? '' : 'probably '}${leaderLossCauseNouns[cause]}`;
  return `${formatOccurrences(changes.length)}: ${areAlike ? clause : common}`;
}

/** Turns a clause into a sentence. Only ordinary opening words are capitalised, so that a member's name keeps its case. */
const sentence = (clause: string): string => `${/^(?:the|a|no|probably) /.test(clause) ? capitalize(clause) : clause}.`;

/** Says what the cause was. Details may well suggest one that no rule knows. */
function causeSentence({ details, remarks }: LeaderChangeReport, change: LeaderChange): string {
  const hasClue = details.length > 0 || remarks.some(({ kind }) => kind === 'forcedMembers');
  const hasOnlyDetails = change.cause === 'unknown' && mainStatedReasons(change).length === 0 && hasClue;
  return hasOnlyDetails ? 'The cause isn’t certain.' : sentence(describeLeaderChangeCause(change));
}

/** Formats a time of day: `10:00:00 UTC`. Empty if the logs have no wall-clock times. */
function clock({ isTimed, isUtc }: LeaderChangeReport, ms: number): string {
  const time = isTimed && timestampCompletenessOf(ms) !== 'run' ? new Date(ms).toJSON() : null;
  return time === null ? '' : `${time.slice(11, 19)}${isUtc ? ' UTC' : ''}`;
}

/** Describes the elections in logs without a leader change. */
const describeElections = ({ remarks }: LeaderChangeReport): string =>
  joinSentences(...remarks.filter(isAboutElections).map(describeLeaderLossStatement));

/** Returns the headline for logs without a leader change: who led, and for how long the logs prove it. */
function noChangeHeadline(report: LeaderChangeReport): string {
  const { firstLeader, ledUntil, isSingleServer } = report;
  if (firstLeader === null) {
    const led = report.remarks.filter(({ kind }) => kind === 'led').map(describeLeaderLossStatement);
    const hadLeader = led.length > 0 || report.remarks.some(({ kind, reason }) => kind === 'newConsumers' || reason === 'hasLeader');
    const limit = hadLeader ? 'No line shows a change of leader.' : 'No line says which node was elected.';
    const heard = report.details.find(({ detail }) => detail?.kind === 'heardLeader');
    const end = heard === undefined ? limit : `${formatMemberNames(heard.whom)} acted as the leader.`;
    return joinSentences(...led, frozenMembers(report), describeElections(report), describeWorstProblems(report), end);
  }
  const [leader, { at, term }] = [formatMemberNames(firstLeader.who), firstLeader];
  const [led, since] = [`${leader} led${term === null ? '' : ` term ${term}`}`, clock(report, at)];
  const when = since === '' ? '' : ` at ${since}`;
  if (isSingleServer) return `${leader} was elected alone${term === null ? '' : `, in term ${term}`}. No line names another node.`;
  if (ledUntil === null) return `${led}${when}.`;
  if (ledUntil - at < 1000) return `${led} as of its last line${when === '' ? '' : `,${when}`}.`;
  return `${led}${since === '' ? '' : ` from ${since}`} to its last line, ${formatDuration(ledUntil - at)} later.`;
}

/** Returns the headline for logs that begin without a leader. */
function openingHeadline(report: LeaderChangeReport, change: LeaderChange): string {
  const { to, term, cause, withoutLeaderMs, leaderless } = change;
  const [least = 0] = withoutLeaderMs ?? [];
  const gap = least < 1 ? '' : `No node led for at least ${formatDuration(least)}.`;
  if (to !== null) {
    const won = `${escapeAndTruncate(to, 40)} became leader${term === null ? '' : ` in term ${term}`}.`;
    return joinSentences(
      ...change.went.filter(({ attempts = 0 }) => attempts > 1).map(describeLeaderLossStatement),
      won,
      gap,
      cause === 'unknown' && mainStatedReasons(change).length === 0
        ? 'No line says who led before, or why it stopped.'
        : sentence(describeLeaderChangeCause(change)),
    );
  }
  const [waiting, stood] = [formatMemberNames(leaderless === null ? [] : [leaderless.who], 'A node'), change.went.find(isAboutCandidates)];
  const asked = stood === undefined ? '' : describeLeaderLossStatement(stood);
  const none = asked.startsWith(`${waiting} asked`)
    ? `${waiting} had no leader and${asked.slice(waiting.length)}`
    : joinSentences(`${waiting} had no leader.`, asked);
  const answers = describeVotes(change);
  // Such a candidate doesn't wait until it has lost its leader.
  const isTakeover = change.went.some(({ kind }) => kind === 'askedToLead' || kind === 'higherPriority' || kind === 'newerLog');
  return joinSentences(
    isTakeover ? asked : none,
    answers,
    'No line shows a node becoming leader.',
    gap === '' ? othersMayLead(report, change) : gap,
    cause === 'unknown' && answers !== '' && statedReasonQuestion(change) === undefined ? '' : causeSentence(report, change),
  );
}

/** Says how requests for votes were answered. Members that the cause names aren't also listed as silent. */
function describeVotes({ went, who }: LeaderChange): string {
  const isNew = ({ kind, whom }: LeaderLossStatement): boolean => kind !== 'noReply' || whom.some((name) => !who.includes(name));
  return joinSentences(...went.filter(isAboutVotes).filter(isNew).map(describeLeaderLossStatement));
}

/** Gives the measured delays, unless complete logs show their cause. */
function describeClues(report: LeaderChangeReport): string {
  const change = report.changes[report.main];
  if (change === undefined || change.loss === 'inferred' || (change.cause !== 'unknown' && isEveryLogComplete(report))) return '';
  return joinSentences(
    ...SYMPTOM_KINDS.flatMap((symptom) => change.went.filter(({ kind }) => kind === symptom)).map(describeLeaderLossStatement),
  );
}

/** Says what followed a loss, unless complete logs prove its cause: the elections, and their winner. */
function describeOutcome(report: LeaderChangeReport): string {
  const change = report.changes[report.main];
  if (change === undefined || change.from === null || (change.certain && isEveryLogComplete(report))) return '';
  if (possibleSecondLeader(change) !== '') return '';
  const { from, to, term, went } = change;
  if (to === null)
    return joinSentences(...went.filter(isAboutCandidates).slice(-1).map(describeLeaderLossStatement), describeVotes(change));
  if (!leaderChangeHasStatement(change, 'elected') || (change.certain && change.wanted)) return '';
  const ms = report.isTimed && change.withoutLeaderMs === null ? change.until - change.at : 0;
  const when = ms < 1000 ? '' : `, as a line ${formatDuration(ms)} later shows`;
  return `${formatMemberNames([to])} ${to === from ? 'was elected again' : 'took over'}${term === null ? '' : ` in term ${term}`}${when}.`;
}

function twoLeadersOf({ twoLeaders: [first], remarks }: LeaderChangeReport): string {
  if (first === undefined) return '';
  const forced = remarks.find(({ kind, at }) => kind === 'forcedMembers' && first.lines.some((line) => at <= line.at))?.who[0];
  const link =
    forced !== undefined && first.who.includes(forced)
      ? ` The earlier forced recovery of ${formatMemberNames([forced])} can explain that, as it lets a node win without the old majority.`
      : '';
  return `${describeLeaderLossStatement(first)} Raft allows only one leader in a term.${link}`;
}

/** Answers "Why did the leader go?" in one sentence. */
function whyLeaderWent(change: LeaderChange): string {
  const cause = sentence(describeLeaderChangeCause(change));
  if (!leaderChangeHasStatement(change, 'quorumLost')) return joinSentences(cause);
  return joinSentences(`${escapeAndTruncate(change.from ?? '', 40)} lost its majority, so it stepped down.`, cause);
}

/** Answers "Why did it take this long?". */
function whyElectionTookLong(report: LeaderChangeReport, change: LeaderChange, delay: ElectionDelay): string {
  const { cause, certain, voters, waiting, unheard, ms } = delay;
  if (cause === 'unknown')
    return joinSentences(
      unexplainedWait(change, delay),
      unheard.length === 0 ? '' : `None shows what ${formatMemberNames(unheard)} did meanwhile.`,
    );
  if (cause === 'votesRefused') return 'The nodes reached each other, but refused their votes.';
  if (voters === 1) return `The only voter was ${certain ? '' : 'probably '}missing.`;
  const needed = `An election needs ${voters === 2 ? 'both' : `${spellNumber(Math.floor(voters / 2) + 1)} of ${spellNumber(voters)}`} nodes${assumptionAboutVoters(delay)}.`;
  const [probably, time] = [certain ? '' : 'probably ', ms < report.electionTimeout.ms ? '' : ` for ${formatDuration(ms)}`];
  // Members that would be a majority together weren't all waiting at the same time.
  const left =
    waiting.length === 0 || waiting.length > voters / 2
      ? `Too few were ${probably}up and in touch with each other${time}.`
      : `${formatMemberNames(waiting)} ${pluralize(waiting.length, 'was', 'were')} ${probably}alone${time}.`;
  const mayBeElsewhere = change.missing.every(({ state }) => state === 'unreachable');
  return joinSentences(needed, left, mayBeElsewhere ? othersMayLead(report, change) : '');
}

/** One of the two questions about a change of leader, with its short answer and the statements that support it. */
interface AnsweredQuestion {
  readonly title: string;
  readonly answer: string;
  readonly statements: readonly LeaderLossStatement[];
}

/** If a new leader followed promptly, there is only the first question, and the headline has answered it. */
function questionsAbout(report: LeaderChangeReport, change: LeaderChange): AnsweredQuestion[] {
  const { from, to, went, delay } = change;
  const title = from === null ? 'Why was there no leader?' : 'Why did the leader go?';
  if (!isSlow(delay)) return [{ title, answer: '', statements: went }];
  return [
    { title, answer: whyLeaderWent(change), statements: went.filter(({ isAboutDelay }) => isAboutDelay !== true) },
    {
      title: to === null ? 'Why did no leader follow?' : 'Why did it take this long?',
      answer: whyElectionTookLong(report, change, delay),
      statements: went.filter(({ isAboutDelay }) => isAboutDelay === true),
    },
  ];
}

function headline(report: LeaderChangeReport, change = report.changes[report.main]): string {
  if (change === undefined) return twoLeadersOf(report) || joinSentences(noChangeHeadline(report), leaderWithoutMajority(report));
  const { from, certain, loss, went } = change;
  if (from === null) return openingHeadline(report, change);
  if (possibleSecondLeader(change) !== '') return possibleSecondLeader(change);
  const leader = escapeAndTruncate(from, 40);
  if (loss === 'inferred') {
    const delays = (['slowSync', 'lateHeartbeat'] as const).flatMap((kind) => went.find((each) => each.kind === kind) ?? []);
    const lost = 'That is longer than followers wait, so it probably lost the lead. No line shows the election.';
    return joinSentences(
      ...delays.map(describeLeaderLossStatement),
      lost,
      leaderChangeHasStatement(change, 'slowSync') ? '' : sentence(describeLeaderChangeCause(change)),
    );
  }
  const before = joinSentences(otherMissingMembers(change), otherRestarts(change), sealedMembers(change));
  const result = !change.who.includes(from) && leaderChangeHasStatement(change, 'quorumLost') ? `, so ${leader} lost its majority` : '';
  if (certain) return joinSentences(sentence(describeLeaderChangeCause(change) + result), before, withoutLeader(report, change));
  const how =
    loss === 'reported'
      ? 'was no longer heard'
      : leaderChangeHasStatement(change, 'quorumLost')
        ? 'stepped down, as it no longer heard a majority'
        : 'lost the lead';
  return joinSentences(`${leader} ${how}.`, before, withoutLeader(report, change), causeSentence(report, change));
}

function headlineWithDoubts(report: LeaderChangeReport, change = report.changes[report.main]): string {
  const cut = report.hasCutLines === true ? 'This may be wrong, because lines were cut off at the edge of the screen.' : '';
  const interleaved =
    report.coverage.isInterleaved === true
      ? 'This may be wrong, because the lines may be from several nodes, interleaved without host names.'
      : '';
  return [headline(report, change), clockChangeDoubt(change), cut, interleaved].filter((text) => text !== '').join(' ');
}

const MAX_SUMMARIZED_PROBLEMS = 3;

/** Describes the worst problems in the logs, other than elections and leader changes. */
function describeWorstProblems({ remarks, closeCalls, electionTimeout, changes: [change] }: LeaderChangeReport): string {
  const inHeadline = change === undefined ? [] : mainStatedReasons(change);
  const [longest] = closeCalls.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));
  const problems = remarks.filter(
    (each) => each.lines.length > 0 && !['notRaft', 'led'].includes(each.kind) && !isAboutSecondCluster(each) && !isAboutElections(each),
  );
  const worst = problems.filter(({ kind }) => !inHeadline.some((each) => each.kind === kind)).slice(0, MAX_SUMMARIZED_PROBLEMS);
  if (longest !== undefined && (worst.length < MAX_SUMMARIZED_PROBLEMS || (longest.ms ?? 0) >= electionTimeout.ms)) worst.push(longest);
  return joinSentences(...worst.map(describeLeaderLossStatement));
}

/** Returns the summary for logs that show no lost leader: the limits of that finding, and the worst problems that they do show. */
function noChangeSummary(report: LeaderChangeReport): string {
  const { firstLeader, remarks, coverage, ledUntil, isSingleServer } = report;
  if (firstLeader === null)
    return remarks.some(isAboutElections) || report.details.length > 0 ? '' : 'A log at level “warn”, or a filtered one, leaves that out.';
  const isPartial = !isSingleServer && (coverage.lacksMajority || ledUntil === null);
  const limit =
    coverage.filtered.length > 0 && ledUntil === null ? 'A filter may have removed such lines.' : 'The other nodes’ logs may show one.';
  const hasLimit = isPartial && (coverage.missing.length > 0 || coverage.hasUnnamed || coverage.filtered.length > 0);
  return joinSentences(
    'No line shows a later change of leader.',
    hasLimit ? limit : '',
    frozenMembers(report),
    cutOffFollowers(report),
    describeElections(report),
    describeWorstProblems(report),
  );
}

/** Says how many of the leader changes were intentional. Empty if none was. */
function wantedChanges({ changes, details }: LeaderChangeReport, lost: number): string {
  const wanted = changes.filter((change) => change.wanted);
  if (wanted.length === 0) return '';
  const verdict = wanted.every(({ certain }) => certain) ? 'wanted' : 'probably wanted';
  const areAllKnown = !details.some(({ detail }) => detail?.kind === 'otherElections');
  if (areAllKnown && wanted.length === changes.length)
    return `${wanted.length === 1 ? 'This change of leader' : 'Every change of leader in these logs'} was ${verdict}.`;
  const isRest = areAllKnown && wanted.length + lost === changes.length;
  if (wanted.length === 1) return `${isRest ? 'The other change' : 'One change'} was ${verdict}.`;
  return `${isRest ? `The other ${spellNumber(wanted.length)}` : capitalize(spellNumber(wanted.length))} changes were ${verdict}.`;
}

const MAX_SUMMARIZED_CHANGES = 6;

/** Lists the changes in an excerpt, whose headline is about only one of them. */
function describeSuccession(report: LeaderChangeReport): string {
  const { changes } = report;
  if (report.forcedClusters.length > 0) return '';
  if (changes.length < 2 || changes.length > MAX_SUMMARIZED_CHANGES || isEveryLogComplete(report)) return '';
  const leaders = changes.flatMap(({ from, to, term }, i) => [
    ...(i === 0 && from !== null ? [formatMemberNames([from])] : []),
    ...(to === null ? [] : [`${formatMemberNames([to])}${term === null ? '' : ` in term ${term}`}`]),
  ]);
  return `The lines show as leader ${leaders.join(', then ')}.`;
}

const MAX_SUMMARIZED_DETAILS = { certain: 3, inDoubt: 7 };

/** Appends the most telling details that the summary doesn't have yet. */
function withDetails({ details, sharesLogs, changes, main }: LeaderChangeReport, told: string): string {
  const added = details.map(describeLeaderLossStatement).filter((text) => !told.includes(text));
  return joinSentences(
    told,
    sharesLogs && added.length > 0 ? 'In this or another Raft group:' : '',
    ...added.slice(0, MAX_SUMMARIZED_DETAILS[changes[main]?.certain === true ? 'certain' : 'inDoubt']),
  );
}

/** Returns the summary shown below the headline. */
function summary(report: LeaderChangeReport): string {
  const { changes, remarks, twoLeaders } = report;
  if (twoLeaders.length > 0 && changes.length === 0) return '';
  if (changes.every(isInitialElection)) return joinSentences(noChangeSummary(report), twoLeadersOf(report));
  const overlong = changes.filter(({ isOverlong }) => isOverlong).length;
  const lost = changes
    .filter((change) => possibleSecondLeader(change) === '')
    .filter(({ from, loss, wanted, isOverlong }) => from !== null && loss === 'shown' && !wanted && !isOverlong).length;
  const unproved = changes.some(({ from, loss }) => from !== null && loss !== 'shown') ? ', and possibly once more at their end' : '';
  const planned = overlong === 1 ? 'A planned change' : `${capitalize(spellNumber(overlong))} planned changes`;
  const skips = changes.flatMap(({ went }) => went.filter(({ kind }) => kind === 'termsSkipped'));
  return joinSentences(
    ...changes.flatMap((change, i) => (i === report.main ? [] : possibleSecondLeader(change) || [])),
    describeClues(report),
    describeOutcome(report),
    describeSuccession(report),
    lost === 0 ? '' : `The leader was lost ${skips.length > 0 ? 'at least ' : ''}${formatOccurrences(lost)} in these logs${unproved}.`,
    skips.length > 1
      ? 'The lines skip several runs of terms, in which other nodes may have led.'
      : skips.map(describeLeaderLossStatement).join(''),
    overlong === 0 ? '' : `${planned} of leader went wrong: no new leader followed in time.`,
    wantedChanges(report, lost),
    leaderWithoutMajority(report),
    remarks.some(({ kind }) => kind === 'full') ? 'Space ran out, and writes fail then even with a leader.' : describeWorstProblems(report),
    twoLeadersOf(report),
  );
}

export const lostLeaderWords = {
  label: 'Why the leader changed',
  inProductTerms,
  headline: (report: LeaderChangeReport, change?: LeaderChange) =>
    inProductTerms(report, twoClustersOf(report, change) + headlineWithDoubts(report, change)),
  summary(report: LeaderChangeReport, change?: LeaderChange) {
    const main = change === undefined ? report.main : report.changes.indexOf(change);
    // The details are from the lines around the main change.
    return inProductTerms(report, main === report.main ? withDetails(report, summary(report)) : summary({ ...report, main }));
  },
  statement: describeLeaderLossStatement,
  why: describeLeaderChangeCause,
  questions: questionsAbout,
  state: formatMemberState,
  absence: describeAbsence,
  open(report: LeaderChangeReport, change: LeaderChange | undefined) {
    const question = openQuestion(report, change);
    return question && { ...question, text: inProductTerms(report, question.text) };
  },
  absent: (report: LeaderChangeReport, change?: LeaderChange) => inProductTerms(report, describeMissingLogs(report, change)),
  length: formatDuration,
  gap: formatLeaderlessTime,
  fromTo: ({ from, to, leaderlessUntil, forcedBy }: LeaderChange) =>
    `${escapeAndTruncate(from ?? '?', 40)} → ${escapeAndTruncate(to ?? (leaderlessUntil === null ? '?' : 'none'), 40)}${forcedBy === undefined ? '' : ' (new cluster)'}`,
  group: summarizeGroup,
  band: (report: LeaderChangeReport, change: LeaderChange) =>
    (report.forcedClusters.length === 0 ? '' : `${change.forcedBy === undefined ? 'old' : 'new'} cluster: `) +
    (change.to !== null && change.withoutLeaderMs !== null
      ? `no leader for ${formatLeaderlessTime(change)}`
      : (change.leaderlessUntil ?? -Infinity) >= change.until
        ? 'no leader'
        : 'no leader shown'),
  omitted: (count: number) => `Left out here: ${formatWithCommas(count)} ${pluralize(count, 'statement', 'statements')}.`,
  clocksApart: (ms: number) => `The nodes’ clocks differ by ${formatDuration(ms)}. Times from different files may be off by that much.`,
  sections: {
    twoLeaders: 'Lines that name two leaders in one term',
    missing: 'Missing nodes',
    wasnt: 'What it wasn’t',
    open: 'What no line says',
    close: 'How close was it?',
    looked: 'What else the lines show',
  },
  closeness: ({ electionTimeout: { ms, isLogged } }: LeaderChangeReport) =>
    `After ${formatDuration(ms)} without a heartbeat, a follower may ask for votes${isLogged ? '' : ', unless you changed the election timeout'}. These silences came closest.`,
  left: (ms: number) => (ms > 0 ? `${formatDuration(ms, 1000)} left` : 'too long'),
  table: {
    label: 'Changes of leader',
    place: (at: number, of: number) => `Change of leader ${formatWithCommas(at)} of ${formatWithCommas(of)}`,
    when: 'when',
    leader: 'leader',
    gap: 'no leader for',
    all: (count: number) => `Show all ${formatWithCommas(count)}`,
    byCause: 'Group by cause',
  },
  lines: {
    title: 'The lines behind it',
    shown: 'Which lines',
    only: 'Only the evidence',
    around: 'Whole files',
    more: (count: number) => `${count > 99 ? 'many' : count} more of this kind`,
    keys: '↑ ↓ choose a change, 1–9 a sentence. Enter or A shows the lines around it. Times with a zone are shown in UTC.',
  },
  otherTimeout: ({ program, electionTimeout: { ms, isLogged } }: LeaderChangeReport, change: LeaderChange | undefined) => ({
    text:
      systemAdvice[program].timers?.concat(' The experiment simulates plain Raft, and not this system.') ??
      `${isLogged ? 'The election timeout is' : `No line names the election timeout. ${program === 'other' ? 'The experiment assumes' : 'It’s probably'}`} ${formatWithCommas(Math.round(ms))} ms.`,
    ask: ['disk', 'cpu', 'stalled', 'blocked', 'timeouts'].includes(change?.cause ?? '')
      ? 'Would a longer timeout help?'
      : 'Would a shorter timeout do?',
  }),
  addLogs: 'Add logs…',
  dropHere: 'or drop them here',
  copy: 'Copy the command',
  copied: 'Copied',
};
