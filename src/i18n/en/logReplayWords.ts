/**
 * Narrates a simulated run that replays the elections and faults found in imported logs. Wherever the replay has to guess, the
 * narration says so.
 */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type {
  ElectionFailure,
  ElectionReplayDeviation,
  ElectionReplay,
  ReplayDetails,
} from '../../session/importedLogs/replay/replayElections.ts';
import type { LoggedElection } from '../../session/importedLogs/replay/clusterLogs.ts';
import type { LoggedNodeIndex } from '../../session/importedLogs/replay/clusterNodes.ts';
import type { LoggedElectionHistory } from '../../session/importedLogs/replay/electionsFromLogs.ts';
import { type AbsenceKind, FAULT_OF } from '../../session/importedLogs/replay/nodeAbsence.ts';
import type { AbsenceChange } from '../../session/importedLogs/replay/scheduleAbsences.ts';
import { pluralize, countWithNoun } from './nouns.ts';

/** Limits for a chapter: the characters in its title, the characters of a node's name in the title, and the words in a paragraph. */
const [TITLE_MAX, NAME_MAX, WORDS_MAX] = [40, 20, 60];

const list = new Intl.ListFormat('en-GB', { type: 'conjunction' });

function namesOf({ nodes }: Pick<LoggedElectionHistory, 'nodes'>, some: readonly LoggedNodeIndex[]): string {
  return list.format(some.map((node) => escapeAndTruncate(nodes[node] ?? '', 40)));
}

/** Returns the chapter title for the election at index `at`: `Term 3: n3 wins`. */
function chapter(story: LoggedElectionHistory, at: number, { followedCount }: Pick<ElectionReplay, 'followedCount'>): string {
  const { term = 0, candidates = [], hasWinner = false } = story.elections[at] ?? {};
  const who = hasWinner ? escapeAndTruncate(story.nodes[candidates[0] ?? -1] ?? '', NAME_MAX) : 'no node';
  return `Term ${term}: ${who} ${at < followedCount ? 'wins' : 'loses here'}`.slice(0, TITLE_MAX);
}

function describeFault(who: string, count: number, kind: AbsenceKind, certain: boolean): string {
  const [is, hears] = [pluralize(count, 'is', 'are'), pluralize(count, 'hears', 'hear')];
  if (kind === 'notStarted') return `The lines from ${who} begin later, so ${pluralize(count, 'it is', 'they are')} down here.`;
  if (kind === 'logEnds') return `The lines from ${who} stop, so this run assumes a crash.`;
  if (kind === 'hearsLate') return `${who} ${hears} of this term late, so this run assumes a cut.`;
  if (kind === 'neverHears') return `${who} never ${hears} of this term, so this run assumes a cut.`;
  if (kind === 'missesEntries') return `${who} ${pluralize(count, 'misses', 'miss')} entries, so this run assumes a cut.`;
  if (kind === 'unheard') return `Other nodes stay in an earlier term, so this run cuts ${who} off.`;
  const state = { down: 'down', stopped: 'stopped', sealed: 'sealed, shown as down', frozen: 'frozen', unreachable: 'cut off' }[kind];
  return `${certain ? '' : 'This run assumes that '}${who} ${is} ${state}${kind === 'unreachable' && count > 1 ? ', here also from each other' : ''}.`;
}

function describeReturn(who: string, count: number, kind: AbsenceKind, certain: boolean): string {
  const [is, starts] = [pluralize(count, 'is', 'are'), pluralize(count, 'starts', 'start')];
  if (!certain) return `This run brings ${who} back.`;
  if (kind === 'notStarted') return `${who} ${starts}.`;
  if (kind === 'sealed') return `${who} ${is} unsealed.`;
  return `${who} ${{ crash: `${starts} again`, pause: pluralize(count, 'resumes', 'resume'), partition: `${is} in reach again` }[FAULT_OF[kind]]}.`;
}

/** Returns one sentence for each run of like changes. */
function describeChanges(story: LoggedElectionHistory, changes: readonly AbsenceChange[]): string[] {
  const nodes: LoggedNodeIndex[] = [];
  return changes.flatMap(({ node, kind, certain, isReturn }, i) => {
    const next = changes[i + 1];
    const count = nodes.push(node);
    if (next?.kind === kind && next.certain === certain && next.isReturn === isReturn) return [];
    return (isReturn ? describeReturn : describeFault)(namesOf(story, nodes.splice(0)), count, kind, certain);
  });
}

/** Describes what happened before an election, including the faults that the replay assumes. */
function describeBefore(story: LoggedElectionHistory, election: LoggedElection, resigned: readonly LoggedNodeIndex[]): string[] {
  const last = story.elections[story.elections.indexOf(election) - 1];
  const outside = last === undefined ? [...story.nodes.keys()].filter((node) => !election.voters.includes(node)) : [];
  const changes = election.before.filter(({ node }) => !outside.includes(node));
  const gap = last === undefined ? 0 : election.term - last.term - 1;
  const skippedTerms = `the ${gap === 1 ? 'term' : `${gap} terms`} before`;
  return [
    ...(last === undefined && story.assumedNodes.length > 0
      ? [`This run assumes ${story.nodes.length} nodes, although the lines name fewer.`]
      : []),
    ...(last === undefined && story.ignoresVoters ? ['The lines don’t show the voters of each election, so every node votes here.'] : []),
    ...(outside.length > 0 ? [`${namesOf(story, outside)} ${pluralize(outside.length, 'isn’t a voter', 'aren’t voters')}.`] : []),
    ...describeChanges(story, changes),
    ...(resigned.length > 0
      ? [`${namesOf(story, resigned)} no longer ${pluralize(resigned.length, 'leads', 'lead')} by then. This run uses a restart for that.`]
      : []),
    ...(election.hasCutLink ? ['The lines have a cut link, which this run doesn’t show.'] : []),
    ...(election.isForced ? [`${namesOf(story, election.voters)} is forced to be the only voter.`] : []),
    ...(gap > 0 && last?.removedCandidates.length === 0 ? [`No campaign is logged in ${skippedTerms}.`] : []),
    ...(gap > 0 && election.voters.length === 1 ? [`In this run, the only voter also wins ${skippedTerms}.`] : []),
  ];
}

function describeElection(story: LoggedElectionHistory, { term, candidates, hasWinner, isHandedOver }: LoggedElection): string {
  const all = namesOf(story, candidates);
  const winner = namesOf(story, candidates.slice(0, 1));
  if (isHandedOver) return `${winner} is handed the leadership, and wins term ${term}.`;
  if (hasWinner)
    return candidates.length === 1
      ? `${winner} campaigns in term ${term} and wins.`
      : `${all} campaign in term ${term}, and ${winner} wins.`;
  return `${all} ${pluralize(candidates.length, 'campaigns', 'campaign')} in term ${term}, and no line shows a winner.`;
}

function describeFailure(story: LoggedElectionHistory, { refusals }: LoggedElection, { kind, nodes }: ElectionFailure): string {
  const logged = refusals.map(
    ({ candidate, voters, isBehind }) =>
      `${namesOf(story, voters)} ${pluralize(voters.length, 'refuses', 'refuse')} ${namesOf(story, [candidate])}${isBehind ? ', whose log is behind' : ''}`,
  );
  return {
    tooFewReachable: 'In this run, no candidate can reach a majority.',
    logBehind: `In this run, ${namesOf(story, nodes)} ${pluralize(nodes.length, 'has a more up-to-date log, and refuses its vote', 'have more up-to-date logs, and refuse their votes')}.`,
    splitVote: 'In this run, the votes are split.',
    droppedReplies:
      logged.length > 0
        ? `In the logs, ${logged.join('; ')}. This run doesn’t reproduce that, and drops the replies instead.`
        : 'A node would win here, so this run drops the replies. The real reason may be another.',
  }[kind];
}

function describeWrites(logged: number, replayed: number): string {
  const entries = `${countWithNoun(logged, 'entry', 'entries')} ${pluralize(logged, 'follows', 'follow')}`;
  if (replayed === 0) return `${entries}, which this run leaves out.`;
  return `${entries}${logged > replayed ? `, and this run writes ${replayed}` : ''}; what ${pluralize(replayed, 'it holds', 'they hold')} is made up.`;
}

function describeAfter(story: LoggedElectionHistory, election: LoggedElection, details: ReplayDetails | undefined): string[] {
  const { written, hasWinner, omittedAbsences, removedCandidates } = election;
  return [
    ...(details?.failure ? [describeFailure(story, election, details.failure)] : []),
    ...(omittedAbsences > 0 ? [`This run leaves out ${countWithNoun(omittedAbsences, 'fault')} of this term.`] : []),
    ...describeChanges(story, election.beforeWrites),
    ...(hasWinner && written > 0 ? [describeWrites(written, details?.writes ?? 0)] : []),
    ...describeVoterChange(story, election, details?.backBriefly ?? []),
    ...describeChanges(story, election.afterWrites),
    ...(removedCandidates.length > 0
      ? [
          `${namesOf(story, removedCandidates)} ${pluralize(removedCandidates.length, 'campaigns', 'campaign')} too in the logs. This run leaves out the campaigns of removed nodes.`,
        ]
      : []),
  ];
}

function describeVoterChange(
  story: LoggedElectionHistory,
  { voters, nextVoters, candidates: [leader = -1] }: LoggedElection,
  backBriefly: readonly LoggedNodeIndex[],
): string[] {
  if (nextVoters === null) return [];
  const added = nextVoters.filter((node) => !voters.includes(node));
  const removed = voters.filter((node) => !nextVoters.includes(node));
  return [
    ...(removed.length > 0 ? [`${namesOf(story, removed)} ${pluralize(removed.length, 'is', 'are')} removed from the voters.`] : []),
    ...(added.length > 0 ? [`${namesOf(story, added)} ${pluralize(added.length, 'becomes a voter', 'become voters')}.`] : []),
    ...(backBriefly.length > 0 ? [`This run makes ${namesOf(story, backBriefly)} available briefly for that.`] : []),
    ...(removed.includes(leader) ? [`${namesOf(story, [leader])} then steps down.`] : []),
  ];
}

/** Fills paragraphs with whole sentences. Only a sentence with very many names is cut short. */
function toParagraphs(sentences: readonly string[]): string[] {
  const paragraphs: string[][] = [];
  for (const sentence of sentences) {
    const [words, last] = [sentence.split(/\s+/).slice(0, WORDS_MAX), paragraphs.at(-1)];
    if (last !== undefined && last.length + words.length <= WORDS_MAX) last.push(...words);
    else paragraphs.push(words);
  }
  return paragraphs.map((words) => words.join(' '));
}

const deviationReasons: Readonly<Record<ElectionReplayDeviation, (who: string, logged: LoggedElection) => string>> = {
  noMajority: (who, { voters }) =>
    `${who} needs ${Math.floor(voters.length / 2) + 1} of ${voters.length} votes, and gets fewer here. It may have miscounted, or the lines lack a node, a return or a change of voters.`,
  refused: (who, { isWinnerBehind }) =>
    isWinnerBehind
      ? `according to the lines, ${who} lacks an entry that a majority has, so no correct Raft elects it.`
      : `the log of ${who} is behind in this run, so it isn’t elected. The real entries may have spread differently.`,
  laterTerm: (who) => `${who} is in a later term here already.`,
  gap: () => 'no line mentions the many terms before it.',
  votersUnchanged: (who) => `${who} changed the voters in its term, and can’t commit that change here.`,
  wins: () => 'a node wins here that didn’t win in the logs.',
};

export const importedLogReplayWords = {
  chapter,
  /** Returns the paragraphs of the chapter for the election at index `at`. */
  text: (story: LoggedElectionHistory, at: number, { details, followedCount }: ElectionReplay): string[] => {
    const logged = story.elections[at];
    if (logged === undefined) return [];
    return toParagraphs([
      ...describeBefore(story, logged, details[at]?.resigned ?? []),
      ...(at < followedCount
        ? [describeElection(story, logged), ...describeAfter(story, logged, details[at])]
        : [`${namesOf(story, logged.candidates.slice(0, 1))} wins term ${logged.term} in the logs, but not here.`]),
    ]);
  },
  name: (logs: string) => `Following ${logs}`,
  description:
    'Made from other systems’ logs: the same nodes campaign, win, fail and come back in the same order. Times, delays and the entries’ contents are made up.',
  ending: 'The run followed the logs up to here. From now on the nodes act on their own.',
  pastEnd: 'The replay is over. What the nodes do now isn’t in the logs.',
  /** Explains why the replay stopped following the logs at the log position `where`. */
  stopped: (story: LoggedElectionHistory, logged: LoggedElection, why: ElectionReplayDeviation, where: string) =>
    `Not followed from ${where} on: ${deviationReasons[why](namesOf(story, logged.candidates.slice(0, 1)), logged)}`,
  twoLeaders: (term: number, where: string) =>
    `Not followed from ${where} on: the lines name two leaders of term ${term}, and Raft allows only one.`,
  twoClusters: 'The logs probably show two clusters. This run puts the elections of both into one, so it doesn’t show the split.',
  termsRestart: (where: string) => `Not followed from ${where} on: terms start again, as after a restore from a backup.`,
  leftOut: (before: number, after: number) =>
    `${[before > 0 ? `${countWithNoun(before, 'election')} before` : '', after > 0 ? `${countWithNoun(after, 'election')} after` : ''].filter((part) => part !== '').join(' and ')} ${before + after === 1 ? 'is' : 'are'} left out.`,
  progress: (number: number, count: number) => `Election ${number} of ${count}.`,
  pressPlay: 'Press Play for each one.',
  changed: 'You changed something, so this run no longer follows the logs.',
  back: 'Return to the replay',
  first: 'Start the replay',
  play: 'Simulate these elections',
  playTitle: 'Replay the log files’ elections, crashes and cuts with this page’s nodes',
  again: 'Simulate again',
  noElection: 'No line names both a candidate and its term.',
  failed: (why: string) => `The log files could not be played: ${why}`,
  about: 'The stage shows the playground’s run, which has its own time. It can replay the elections in the log files.',
  run: 'The playground’s run',
  tab: 'Simulated run',
  own: 'Your run',
  elections: 'Show an election in the run and in the log files',
  afterElections: 'After the last election',
};
