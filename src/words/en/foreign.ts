/** Other systems' logs on the page. What is said of the logs themselves is in importers.ts, which the command line has too. */
import { grouped } from '../../base/grouped.ts';
import { printable } from '../../base/quote.ts';
import type { CheckId } from '../../importers/checks/checkVerdict.ts';
import type { Known } from '../../importers/known.ts';
import type { ForeignFile, ForeignMessage, ForeignMessageType } from '../../importers/trace.ts';
import type { Role } from '../../raft/types.ts';
import { told } from './foreignEvents.ts';
import { history } from './foreignHistory.ts';
import { played } from './foreignPlayed.ts';
import { reading } from './foreignReading.ts';
import { importers } from './importers.ts';
import { lostLeader } from './lostLeader.ts';
import { counted } from './nouns.ts';

const roles: Readonly<Record<Role, string>> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
  learner: 'learner',
};

const types: Readonly<Record<ForeignMessageType, string>> = {
  RequestVote: 'request for a vote',
  RequestVoteReply: 'answer to a request for a vote',
  PreVote: 'request for a pre-vote',
  PreVoteReply: 'answer to a request for a pre-vote',
  AppendEntries: 'AppendEntries',
  AppendEntriesReply: 'answer to AppendEntries',
  InstallSnapshot: 'snapshot',
  InstallSnapshotReply: 'answer to a snapshot',
  TimeoutNow: 'TimeoutNow',
  other: 'message',
};

/** `3 logs of etcd Raft`, or the one file’s name. */
function title(files: readonly ForeignFile[]): string {
  const read = files.filter(({ told, isServerLog }) => told > 0 || isServerLog);
  const [first] = read;
  if (first === undefined) return 'Nothing';
  const format = first.format === null ? '' : importers.formats[first.format];
  if (read.length === 1) return `${printable(first.name, 60)}, ${format}`;
  return first.format !== 'expression' && read.every((file) => file.format === first.format)
    ? `${read.length} logs of ${format}`
    : `${read.length} logs`;
}

/** What came of all that could be asked. */
function pill(asked: number, violated: readonly CheckId[], undecided: number, short: boolean): string {
  const [first] = violated;
  if (violated.length === 1 && first !== undefined)
    return first === 'linearizability' ? 'Not linearizable' : `${importers.checks[first]} violated`;
  if (violated.length > 1) return `${violated.length} of ${asked} violated`;
  if (asked === 0) return 'No rule to check';
  return undecided > 0
    ? `${asked - undecided} of ${asked} hold, ${undecided} undecided`
    : `${asked} of ${asked}${short ? '' : ' checked rules'} hold`;
}

export const foreign = {
  ...importers,
  history,
  lostLeader,
  played,
  told,
  roles,
  types,
  title,
  observed: 'observed, not simulated',
  role: (role: Role | null) => (role === null ? 'role unknown' : roles[role]),
  term: (term: number | null) => (term === null ? 'term unknown' : `term ${term}`),
  unknownTerm: '?',
  /** Of a node on the picture, for who can’t see it. */
  node: (label: string, { role, term }: Pick<Known, 'role' | 'term'>) =>
    `${label}, ${role === null ? 'role unknown' : roles[role]}, ${term === null ? 'term unknown' : `term ${term}`}`,
  noEvent: 'Nothing has happened yet.',
  votedFor: (label: string) => `voted for ${label}`,
  votes: (granted: number, refused: number) => `${counted(granted, 'vote')}${refused === 0 ? '' : `, ${refused} refused`}`,
  picture: 'The nodes at the selected line',
  dotted: 'Dotted means that no line says it. These logs don’t show timers.',
  facts: {
    term: 'term',
    leader: 'leader',
    none: 'none known',
    commit: 'commit index',
    atLeast: (index: number) => `≥ ${index}`,
    unknown: 'unknown',
  },
  pill,
  text: {
    label: 'The logs’ text',
    files: 'Files',
    lines: 'Lines of the file',
    find: (lines: number) => `Find in ${grouped(lines)} lines`,
    findLabel: 'Find in the text of all files',
    notFound: 'Nowhere',
    finding: 'Searching',
    shown: 'Which lines',
    all: 'All lines',
    told: 'Raft only',
    toldOf: (told: number, lines: number) => `${grouped(told)} of ${grouped(lines)} lines are Raft’s`,
    nothing: 'This line says nothing about Raft.',
    sentAt: (type: ForeignMessageType) => `The ${types[type]} was sent at`,
    arrivedAt: (type: ForeignMessageType) => `The ${types[type]} arrived at`,
    notArrived: ({ type }: ForeignMessage, to: string) => `No line says that ${to} got the ${types[type]}.`,
    notSent: ({ type }: ForeignMessage, from: string) => `No line says when ${from} sent the ${types[type]}.`,
  },
  asked: {
    title: 'Rules checked in these logs',
    detail: 'after every line',
    unasked: 'Can’t be checked',
    unaskedDetail: 'no verdict',
    violated: 'violated',
    holds: 'holds',
    undecided: 'not decided',
    more: (count: number) => `and ${grouped(count)} more`,
  },
  logs: {
    title: 'Raft logs, from what the lines say',
    none: 'No line says how long a log is.',
    node: 'Node',
    there: 'there, its term unknown',
    entry: (index: number, term: number | null) =>
      term === null ? `Entry ${index} is there; no line names its term` : `Entry ${index}, term ${term}`,
    key: 'Numbers are terms. A dotted entry exists, but no line gives its term. Entries up to the bar are committed.',
  },
  steps: {
    back: 'Previous event',
    on: 'Next event',
    event: (event: number, of: number) => `event ${grouped(event)} of ${grouped(of)}`,
  },
  again: {
    closed: (names: readonly string[]) =>
      names.length === 1
        ? `${printable(names[0] ?? '', 60)} is closed: it’s too large to stay open when the page is reloaded. Choose it again to go on.`
        : `Your ${names.length} logs are closed: they’re too large to stay open when the page is reloaded. Choose them again to go on.`,
    choose: 'Choose files…',
  },
  troubles: 'About the text',
  showLine: 'Show the line',
  lanes: {
    label: 'The nodes over time',
    order: 'Some times can’t be compared, so the axis shows only the order.',
    seconds: 'These lines give only whole seconds. Inside a shaded second, the axis shows only their order.',
    keys: 'Drag to move, turn the wheel or press + and − to zoom, 0 shows all.',
    cluster: 'Which cluster',
  },
  cluster: (number: number, title: string | null, passed: boolean | null) =>
    `${title === null ? `Cluster ${number}` : printable(title, 60)}${passed === null ? '' : passed ? ', passed' : ', failed'}`,
  tabs: {
    label: 'Views',
    leader: 'Leader',
    stage: 'Stage and lines',
    text: 'Text',
    picture: 'Nodes',
    lanes: 'Timeline',
    history: 'Operations',
    verdicts: 'Verdicts',
    run: played.tab,
  },
  reading,
};
