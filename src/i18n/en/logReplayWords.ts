/**
 * Narrates a simulated run that replays the elections and crashes found in imported logs. Wherever the replay has to guess, the
 * narration says so.
 */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ElectionReplayDeviation, ElectionReplay } from '../../session/importedLogs/replay/replayElections.ts';
import type {
  NodeDownAtElection,
  LoggedNodeIndex,
  LoggedElection,
  LoggedElectionHistory,
} from '../../session/importedLogs/replay/electionsFromLogs.ts';
import { pluralize, countWithNoun } from './nouns.ts';

/** Limits for a chapter: the characters in its title, the characters of a node's name in the title, and the words in its text. */
const [TITLE_MAX, NAME_MAX, WORDS_MAX] = [40, 20, 60];

const list = new Intl.ListFormat('en-GB', { type: 'conjunction' });

function namesOf({ nodes }: Pick<LoggedElectionHistory, 'nodes'>, some: readonly LoggedNodeIndex[]): string {
  return list.format(some.map((node) => escapeAndTruncate(nodes[node] ?? '', 40)));
}

const again = (nodes: readonly NodeDownAtElection[]): string => (nodes.some(({ end }) => end === 'unborn') ? '' : ' again');

/** Returns the chapter title for an election: `Term 3: n3 wins`. */
function chapter(story: LoggedElectionHistory, { term, candidates, hasWinner }: LoggedElection): string {
  return `Term ${term}: ${hasWinner ? `${escapeAndTruncate(story.nodes[candidates[0] ?? -1] ?? '', NAME_MAX)} wins` : 'no node wins'}`.slice(
    0,
    TITLE_MAX,
  );
}

/** Describes what happened before the election at index `at`, including the crashes and cuts that the replay assumes. */
function describeBefore(story: LoggedElectionHistory, at: number, resigned: readonly LoggedNodeIndex[]): string[] {
  const [election, last] = [story.elections[at], story.elections[at - 1]];
  if (election === undefined) return [];
  const wasDown = (last?.down ?? []).filter(({ back }) => back === null);
  const fresh = election.down.filter(({ node }) => !wasDown.some((each) => each.node === node));
  const back = wasDown.filter(({ node }) => !election.down.some((each) => each.node === node));
  const outside = last === undefined ? [...story.nodes.keys()].filter((node) => !election.voters.includes(node)) : [];
  const listNames = (some: readonly NodeDownAtElection[]): string =>
    namesOf(
      story,
      some.map(({ node }) => node),
    );
  const ended = fresh.filter(({ end }) => end === 'file');
  const unborn = fresh.filter(({ node, end }) => end === 'unborn' && !outside.includes(node));
  const sure = fresh.filter(({ end }) => end !== 'file' && end !== 'unborn');
  const { unheard } = election;
  const cut = unheard.map(({ node }) => node);
  const [isLate, isNever] = [unheard.some(({ heard }) => heard !== null), unheard.some(({ heard }) => heard === null)];
  const gap = last === undefined ? 0 : election.term - last.term - 1;
  return [
    ...(outside.length > 0 ? [`${namesOf(story, outside)} ${pluralize(outside.length, 'isn’t a voter', 'aren’t voters')}.`] : []),
    ...(unborn.length > 0
      ? [`The lines from ${listNames(unborn)} begin later, so ${pluralize(unborn.length, 'it is', 'they are')} down here.`]
      : []),
    ...(back.length > 0 ? [`${listNames(back)} ${pluralize(back.length, 'is', 'are')} up${again(back)}.`] : []),
    ...(sure.length > 0 ? [`${listNames(sure)} ${pluralize(sure.length, 'is', 'are')} down.`] : []),
    ...(ended.length > 0 ? [`The lines from ${listNames(ended)} stop, so this run assumes a crash.`] : []),
    ...(cut.length > 0
      ? [
          `${namesOf(story, cut)} ${isLate ? '' : 'never '}${pluralize(cut.length, 'hears', 'hear')} of this term${isLate ? (isNever ? ' late or never' : ' late') : ''}, so this run assumes a cut.`,
        ]
      : []),
    ...(resigned.length > 0
      ? [`${namesOf(story, resigned)} no longer ${pluralize(resigned.length, 'leads', 'lead')} by then. This run uses a restart for that.`]
      : []),
    ...(election.isForced ? [`${namesOf(story, election.voters)} is forced to be the only voter.`] : []),
    ...(gap > 0 ? [`No line names a candidate in the ${gap === 1 ? 'term' : `${gap} terms`} before.`] : []),
  ];
}

function describeElection(
  story: LoggedElectionHistory,
  { term, candidates, hasWinner, isHandedOver, down, unheard, voters }: LoggedElection,
): string {
  const all = namesOf(story, candidates);
  const winner = namesOf(story, candidates.slice(0, 1));
  if (isHandedOver) return `${winner} is handed the leadership, and wins term ${term}.`;
  if (hasWinner)
    return candidates.length === 1
      ? `${winner} campaigns in term ${term} and wins.`
      : `${all} campaign in term ${term}, and ${winner} wins.`;
  const isAlone = down.filter(({ node }) => voters.includes(node)).length + unheard.length + candidates.length === voters.length;
  return `${all} ${pluralize(candidates.length, 'campaigns', 'campaign')} in term ${term}, and no node wins.${isAlone ? '' : ' This run drops the replies. The real reason may be another.'}`;
}

function describeAfter(story: LoggedElectionHistory, { written, down, unheard, hasWinner }: LoggedElection, writes: number): string[] {
  const back = down.flatMap(({ node, back: at }) => (at === null ? [] : [node]));
  const heard = unheard.flatMap(({ node, heard: at }) => (at === null ? [] : [node]));
  return [
    ...(hasWinner && written > 0
      ? [
          `${countWithNoun(written, 'entry', 'entries')} ${pluralize(written, 'follows', 'follow')}${written > writes ? `, ${writes} of them here` : ''}; what ${pluralize(written, 'it holds', 'they hold')} is made up.`,
        ]
      : []),
    ...(back.length > 0
      ? [`${namesOf(story, back)} ${pluralize(back.length, 'starts', 'start')}${again(down.filter(({ node }) => back.includes(node)))}.`]
      : []),
    ...(heard.length > 0 ? [`${namesOf(story, heard)} ${pluralize(heard.length, 'is', 'are')} in reach again.`] : []),
  ];
}

function describeVoterChange(story: LoggedElectionHistory, { voters, nextVoters, down }: LoggedElection): string[] {
  if (nextVoters === null) return [];
  const added = nextVoters.filter((node) => !voters.includes(node));
  const removed = voters.filter((node) => !nextVoters.includes(node));
  const started = added.filter((node) => down.some((each) => each.node === node && each.back === null));
  return [
    ...(removed.length > 0 ? [`${namesOf(story, removed)} ${pluralize(removed.length, 'is', 'are')} removed from the voters.`] : []),
    ...(added.length > 0 ? [`${namesOf(story, added)} ${pluralize(added.length, 'becomes a voter', 'become voters')}.`] : []),
    ...(started.length > 0 ? [`This run starts ${namesOf(story, started)} briefly for that.`] : []),
  ];
}

const deviationReasons: Readonly<Record<ElectionReplayDeviation, (who: string) => string>> = {
  noMajority: (who) => `according to the lines, too few nodes can be reached for ${who} to win. The real voters may have been others.`,
  refused: (who) => `according to the lines, the log of ${who} is behind, so it isn’t elected here.`,
  laterTerm: (who) => `${who} is in a later term here already.`,
  gap: () => 'no line mentions the many terms before it.',
  votersUnchanged: (who) => `${who} changed the voters in its term, and can’t commit that change here.`,
  wins: () => 'a node wins here that didn’t win in the logs.',
};

export const importedLogReplayWords = {
  chapter,
  /** Returns the chapter text for the election at index `at`. */
  text: (story: LoggedElectionHistory, at: number, { writes, resigned }: Pick<ElectionReplay, 'writes' | 'resigned'>): string => {
    const logged = story.elections[at];
    return logged === undefined
      ? ''
      : [
          ...describeBefore(story, at, resigned[at] ?? []),
          describeElection(story, logged),
          ...describeAfter(story, logged, writes),
          ...describeVoterChange(story, logged),
        ]
          .join(' ')
          .split(/\s+/)
          .slice(0, WORDS_MAX)
          .join(' ');
  },
  name: (logs: string) => `Following ${logs}`,
  description:
    'Made from other systems’ logs: the same nodes campaign, win, fail and come back in the same order. Times, delays and the entries’ contents are made up.',
  ending: 'The run followed the logs up to here. From now on the nodes act on their own.',
  /** Explains why the replay stopped following the logs at the log position `where`. */
  stopped: (story: LoggedElectionHistory, logged: LoggedElection, why: ElectionReplayDeviation, where: string) =>
    `Not followed from ${where} on: ${deviationReasons[why](namesOf(story, logged.candidates.slice(0, 1)))}`,
  twoLeaders: (term: number, where: string) => `Not followed from ${where} on: two nodes lead term ${term}, which no correct Raft does.`,
  twoClusters: 'The logs probably show two clusters. This run puts the elections of both into one, so it doesn’t show the split.',
  termsRestart: (where: string) => `Not followed from ${where} on: terms start again, as after a restore from a backup.`,
  leftOut: (before: number, after: number) =>
    `${[before > 0 ? `${countWithNoun(before, 'election')} before` : '', after > 0 ? `${countWithNoun(after, 'election')} after` : ''].filter((part) => part !== '').join(' and ')} ${before + after === 1 ? 'is' : 'are'} left out.`,
  play: 'Simulate these elections',
  playTitle: 'Replay the log files’ elections, crashes and cuts with this page’s nodes',
  again: 'Simulate again',
  noElection: 'No line names a candidate.',
  failed: (why: string) => `The log files could not be played: ${why}`,
  about: 'The stage shows the playground’s run, which has its own time. It can replay the elections in the log files.',
  run: 'The playground’s run',
  tab: 'Simulated run',
  own: 'Your run',
  elections: 'Show an election in the run and in the log files',
  afterElections: 'After the last election',
};
