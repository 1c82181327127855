// Defines the page's messages for logs imported from other systems: the labels of their views, a sentence for each event, and the
// history of client operations.

import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { KeyValueOperation } from '../../checking/linearizability/objectModel.ts';
import type { LogCheckVerdict } from '../../importers/checks/checkVerdict.ts';
import type { LogCheckOutcome } from '../../importers/checks/coverage.ts';
import type {
  FaultPeriod,
  ImportedEvent,
  ImportedFile,
  ImportedMessage,
  ImportedMessageType,
  ImportedOperation,
} from '../../importers/importedTrace.ts';
import type { InferredNodeState } from '../../importers/knownState.ts';
import type { Role } from '../../raft/types.ts';
import { importedLogReplayWords } from './logReplayWords.ts';
import { importDialogWords } from './importDialogWords.ts';
import { logImporterWords } from './importerWords.ts';
import { liveLogWords, sourceLineWords } from './liveLogWords.ts';
import { raftosWords } from './raftosWords.ts';
import { lostLeaderWords } from './lostLeader.ts';
import { mitLabWords } from './mitLabWords.ts';
import { countWithNoun } from './nouns.ts';

// Client histories, as written by tests such as Jepsen's. Values and names are truncated to this many characters.

const MAX_VALUE_LENGTH = 24;

function value(text: string | null): string {
  return text === null ? 'nil' : escapeAndTruncate(text, MAX_VALUE_LENGTH);
}

/** Formats a client's name. Jepsen identifies clients by number, so a number gets the prefix `P`. */
function client(name: string): string {
  return /^\d+$/.test(name) ? `P${name}` : escapeAndTruncate(name, MAX_VALUE_LENGTH);
}

/**
 * Formats a client operation: `write 3`, `read 4`, `cas 1→2 ×`. The suffix `×` means that it failed, and `?` that its outcome is
 * unknown.
 */
function operation({ what, answer, outcome }: ImportedOperation): string {
  const end = outcome === 'refused' || answer === false ? ' ×' : outcome === 'unknown' ? ' ?' : '';
  const heard = outcome === 'ok' ? ` ${value(answer === null ? null : String(answer))}` : '';
  if (what.of === 'unread') return `${escapeAndTruncate(what.words, MAX_VALUE_LENGTH)}${end}`;
  if (what.of === 'dict') return `${dictCall(what.call)}${'read' in what.call ? heard : ''}${end}`;
  if (what.call.op === 'read') return `read${heard}${end}`;
  return what.call.op === 'write'
    ? `write ${value(what.call.value)}${end}`
    : `cas ${value(what.call.expected)}→${value(what.call.next)}${end}`;
}

function dictCall(call: KeyValueOperation): string {
  if ('read' in call) return 'read';
  if ('delete' in call) return 'delete';
  if ('set' in call) return `set ${value(call.set[1])}`;
  return 'append' in call ? `append ${value(call.append[1])}` : `cas ${value(call.cas[1])}→${value(call.cas[2])}`;
}

const outcomes = { ok: 'request to reply', refused: 'refused ×', unknown: 'no reply ?' } as const;

const history = {
  label: 'What clients asked and heard',
  intervals: 'Operations as intervals',
  explained: 'No reply is wrong.',
  unwrittenValue: 'A reply shows a value that no operation had written.',
  assumesValue: 'Assumes an initial value',
  unjudged: 'The replies aren’t judged.',
  otherKey: 'The wrong reply is about another key.',
  falseDetail: 'No order of the operations explains that reply.',
  key: 'About which key',
  named: (key: string, isFalse: boolean, earlierTests = 0) =>
    `${key === '' ? 'the register' : `key ${escapeAndTruncate(key, MAX_VALUE_LENGTH)}`}${earlierTests > 0 ? ` in test ${earlierTests + 1}` : ''}${isFalse ? ', not linearizable' : ''}`,
  places: 'The axis shows line numbers.',
  outcomes,
  client,
  operation,
  value,
  spoken: (told: ImportedOperation) =>
    `${client(told.client)}: ${operation(told)}, asked in line ${told.asked.line}, ${told.answered === null ? 'never answered' : `answered in line ${told.answered.line}`}`,
  register: 'Could hold',
  line: (line: number) => `line ${line}`,
  lines: (asked: number, answered: number | null) => (answered === null ? `${asked}–` : `${asked}–${answered}`),
  smallest: 'The smallest part that can’t be explained',
  small: 'A part that can’t be explained',
  partOf: (part: number, all: number) => `${part} of ${countWithNoun(all, 'operation')}`,
  wholeHistory: 'Verdict',
  upTo: (line: number) => `Up to line ${formatWithCommas(line)}`,
  theLine: (line: number) => `Line ${formatWithCommas(line)}`,
  linesFrom: (from: number, to: number) => `Lines ${formatWithCommas(from)}–${formatWithCommas(to)}`,
  ordered: 'can be put in order',
  notOrdered: 'can’t',
  notJudged: 'not judged: nothing after a wrong reply counts',
  answers: 'Answered',
  counts: (ok: number, refused: number, unknown: number) =>
    `${formatWithCommas(ok)} ok, ${formatWithCommas(refused)} refused, ${formatWithCommas(unknown)} unknown`,
  whole: (key: string) => (key === '' ? 'Whole history' : `Whole history of key ${escapeAndTruncate(key, MAX_VALUE_LENGTH)}`),
  wholeDetail: (operations: number, clients: number, lines: number) =>
    `${countWithNoun(operations, 'operation')} of ${countWithNoun(clients, 'client')} in ${countWithNoun(lines, 'line')}`,
};

// Sentences for the events in imported logs.

/** An imported event with the context needed to describe it. `label` maps a node's id to its display name. */
export interface ImportedEventWithLabels {
  readonly event: ImportedEvent;
  readonly message: ImportedMessage | null;
  readonly node: string;
  readonly known: InferredNodeState | null;
  readonly label: (node: string) => string;
}

const becomes: Readonly<Record<Role, string>> = {
  follower: 'follows',
  preCandidate: 'asks whether it could win',
  candidate: 'becomes a candidate',
  leader: 'leads',
  learner: 'learns',
};

/** Returns whether a follower's line has the source of a vote, which then is what changed rather than its role. */
function castsVote({ reported, source }: ImportedEvent): boolean {
  return reported.role === 'follower' && typeof reported.vote === 'string' && source?.['vote'] !== undefined;
}

function describeImportedEvent({ event, message, node, known, label }: ImportedEventWithLabels): string {
  const { reported, kind } = event;
  const inTerm = known?.term === null || known === null ? '' : ` in term ${known.term}`;
  if (reported.tally !== undefined)
    return `${node} counts ${reported.tally.granted} for it and ${reported.tally.refused} against${inTerm}.`;
  switch (kind) {
    case 'start':
      return `${node} starts${inTerm}.`;
    case 'stop':
      return `${node} stops.`;
    case 'role':
      if (reported.role === undefined) return `${node} changes its role.`;
      return `${node} ${castsVote(event) ? `votes for ${label(reported.vote ?? '')}` : becomes[reported.role]}${inTerm}.`;
    case 'timeout':
      return `${node} begins an election.`;
    case 'vote':
      if (reported.vote === null) return `${node} has no vote recorded${inTerm}.`;
      return typeof reported.vote === 'string'
        ? `${node} votes for ${label(reported.vote) === node ? 'itself' : label(reported.vote)}${inTerm}.`
        : `${node} says yes${inTerm}.`;
    case 'log':
      return reported.log === undefined ? `${node} mentions its log.` : `The log of ${node} ends at ${reported.log.last}.`;
    case 'commit':
      return reported.commit === undefined ? `${node} commits.` : `${node} has committed up to ${reported.commit}.`;
    case 'snapshot':
      return `${node} mentions a snapshot.`;
    case 'members':
      return reported.voters === undefined || reported.voters.length === 0
        ? `${node} mentions its configuration.`
        : `In ${node}’s configuration, ${new Intl.ListFormat('en-GB').format(reported.voters.map(label))} vote.`;
    case 'leader':
      return typeof reported.leader === 'string'
        ? `${node} thinks ${label(reported.leader) === node ? 'it' : label(reported.leader)} is the leader${inTerm}.`
        : `${node} knows of no leader${inTerm}.`;
    case 'transfer':
      return message === null ? `${node} hands leadership over.` : describeMessage(message, event.receives !== null, label);
    case 'send':
    case 'receive':
    case 'refusal': {
      // A leader also logs its followers' refusals, so the event doesn't tell who refused.
      const does = { send: 'sends a message', receive: 'receives a message', refusal: 'logs a refused or ignored message' }[kind];
      return message === null ? `${node} ${does}${inTerm}.` : describeMessage(message, kind === 'receive', label);
    }
    case 'tally':
    case 'note':
      return describeNote(event, node, label);
  }
}

function describeNote({ reported: { cut, applied, term } }: ImportedEvent, node: string, label: (node: string) => string): string {
  if (cut !== undefined)
    return cut.length === 0 ? `No link from ${node} is cut any more.` : `${node} can’t reach ${either(cut.map(label))}.`;
  if (applied !== undefined) return `${node} has applied up to ${applied}.`;
  return typeof term === 'number' ? `${node} is in term ${term}.` : `${node} logs no change of role or term here.`;
}

function either(names: readonly string[]): string {
  return new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names);
}

function describeFault({ state, peers }: FaultPeriod, label: (node: string) => string): string {
  return state === 'linksCut' ? `no link to ${either(peers.map(label))}` : state;
}

/** Describes a message from the receiver's point of view if `isReceived`, or else from the sender's. */
function describeMessage({ type, from, to, term, granted }: ImportedMessage, isReceived: boolean, label: (node: string) => string): string {
  const [a, b] = [label(from), label(to)];
  const inTerm = term === null ? '' : ` in term ${term}`;
  switch (type) {
    case 'RequestVote':
      return isReceived ? `${b} is asked by ${a} for its vote${inTerm}.` : `${a} asks ${b} for its vote${inTerm}.`;
    case 'PreVote':
      return isReceived ? `${b} is asked by ${a} whether it would vote for it.` : `${a} asks ${b} whether it would vote for it.`;
    case 'RequestVoteReply':
      if (granted === false) return `${a} refuses ${b} its vote${inTerm}.`;
      return isReceived ? `${b} has the vote of ${a}${inTerm}.` : `${a} gives ${b} its vote${inTerm}.`;
    case 'PreVoteReply':
      return `${a} ${granted === false ? 'wouldn’t' : 'would'} vote for ${b}.`;
    case 'TimeoutNow':
      return isReceived ? `${b} is told by ${a} to start an election now.` : `${a} tells ${b} to start an election now.`;
    case 'AppendEntries':
      return isReceived ? `${b} hears from its leader ${a}${inTerm}.` : `${a} sends ${b} entries or a heartbeat${inTerm}.`;
    case 'AppendEntriesReply':
      return `${a} ${granted === false ? 'refuses what' : 'has what'} ${b} sent${inTerm}.`;
    case 'InstallSnapshot':
      return isReceived ? `${b} gets a snapshot from ${a}.` : `${a} sends ${b} a snapshot.`;
    case 'InstallSnapshotReply':
      return `${a} replies to the snapshot of ${b}.`;
    case 'other':
      return isReceived ? `${b} gets a message from ${a}.` : `${a} sends ${b} a message.`;
  }
}

// Labels that only the page uses. Messages shared with the command line are in importerWords.ts.

const roles: Readonly<Record<Role, string>> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
  learner: 'learner',
};

const types: Readonly<Record<ImportedMessageType, string>> = {
  RequestVote: 'request for a vote',
  RequestVoteReply: 'reply to a request for a vote',
  PreVote: 'request for a pre-vote',
  PreVoteReply: 'reply to a request for a pre-vote',
  AppendEntries: 'AppendEntries',
  AppendEntriesReply: 'reply to AppendEntries',
  InstallSnapshot: 'snapshot',
  InstallSnapshotReply: 'reply to a snapshot',
  TimeoutNow: 'TimeoutNow',
  other: 'message',
};

/** Returns a title for the imported files: `3 log files of etcd Raft`, or the file's name and format if there is only one. */
function title(files: readonly ImportedFile[]): string {
  const read = files.filter(({ told, isServerLog }) => told > 0 || isServerLog);
  const [first] = read;
  if (first === undefined) return 'Nothing';
  const format = first.format === null ? '' : logImporterWords.formats[first.format];
  if (read.length === 1) return `${escapeAndTruncate(first.name, 60)}, ${format}`;
  return first.format !== 'expression' && read.every((file) => file.format === first.format)
    ? `${read.length} log files of ${format}`
    : `${read.length} log files`;
}

/** Summarises the verdicts of all checks for the status badge. */
function statusBadge(verdicts: readonly LogCheckVerdict[], outcome: LogCheckOutcome, short: boolean): string {
  const asked = verdicts.filter(({ result }) => result !== 'unasked').length;
  const violated = verdicts.filter(({ result }) => result === 'violated');
  const held = `${asked} of ${asked}${short ? '' : ' checked rules'} hold`;
  switch (outcome) {
    case 'violated': {
      const check = violated.length === 1 ? violated[0]?.check : undefined;
      if (check === undefined) return `${violated.length} of ${asked} violated`;
      return check === 'linearizability' ? 'Not linearizable' : `${logImporterWords.checks[check]} violated`;
    }
    case 'undecided':
      return 'No verdict';
    case 'unchecked':
      return 'No rule to check';
    case 'partial':
      return short ? 'Partly read' : 'No violation in what was read';
    case 'holds':
      return asked === verdicts.length ? held : `${held}, ${verdicts.length - asked} unchecked`;
  }
}

export const importedLogViewWords = {
  ...logImporterWords,
  ...sourceLineWords,
  live: liveLogWords,
  raftos: raftosWords,
  history,
  lostLeader: lostLeaderWords,
  mitLab: mitLabWords,
  fault: describeFault,
  replaced: 'replaced',
  stopping: 'shutting down',
  oldLeader: 'old leader',
  played: importedLogReplayWords,
  told: describeImportedEvent,
  roles,
  types,
  title,
  role: (role: Role | null) => (role === null ? 'role unknown' : roles[role]),
  term: (term: number | null) => (term === null ? 'term unknown' : `term ${term}`),
  unknownTerm: '?',
  /** Describes a node on the stage for screen readers. */
  node: (label: string, { role, term }: Pick<InferredNodeState, 'role' | 'term'>, fault: string | null) =>
    [label, role === null ? (fault ?? 'role unknown') : roles[role], term === null ? 'term unknown' : `term ${term}`, role && fault]
      .filter(Boolean)
      .join(', '),
  noEvent: 'Nothing has happened yet.',
  votedFor: (label: string) => `voted for ${label}`,
  votes: (granted: number, refused: number) => `${countWithNoun(granted, 'vote')}${refused === 0 ? '' : `, ${refused} refused`}`,
  picture: 'The nodes at the selected line',
  dotted: 'Read from log files, not simulated. Dotted: no line says it.',
  facts: {
    term: 'term',
    leader: 'leader',
    none: 'none known',
    commit: 'commit index',
    atLeast: (index: number) => `≥ ${index}`,
    unknown: 'unknown',
  },
  pill: statusBadge,
  doubtBadge: (isSuspected: boolean) => (isSuspected ? 'Possible violation' : 'Majority not confirmed'),
  lossPossible: (short: boolean) => (short ? 'Data loss possible' : 'No violation, data loss possible'),
  finding: 'Result of the checks',
  text: {
    label: 'Text of the log files',
    files: 'Files',
    lines: 'Lines of the file',
    find: (lines: number) => `Find in ${formatWithCommas(lines)} lines`,
    findLabel: 'Find in the text of all files',
    notFound: 'Nowhere',
    finding: 'Searching',
    lineCount: (lines: number) => (lines === 1 ? '1 line' : `${formatWithCommas(lines)} lines`),
    onlyParsed: 'Raft only',
    parsedOf: (parsed: number, lines: number) => `${formatWithCommas(parsed)} of ${formatWithCommas(lines)} lines are Raft’s`,
    nothing: 'This line says nothing about Raft.',
    sentAt: (type: ImportedMessageType) => `The ${types[type]} was sent at`,
    arrivedAt: (type: ImportedMessageType) => `The ${types[type]} arrived at`,
    notArrived: ({ type }: ImportedMessage, to: string) => `No line says that ${to} got the ${types[type]}.`,
    notSent: ({ type }: ImportedMessage, from: string) => `No line says when ${from} sent the ${types[type]}.`,
  },
  asked: {
    title: 'Rules checked in these log files',
    detail: 'after every line',
    unasked: 'Can’t be checked',
    unaskedDetail: 'no verdict',
    violated: 'violated',
    holds: 'holds',
    undecided: 'not decided',
    more: (count: number) => `and ${formatWithCommas(count)} more`,
  },
  logs: {
    title: 'Raft logs, from what the lines say',
    none: 'No line says how long a log is.',
    node: 'Node',
    there: 'there, its term unknown',
    entry: (index: number, term: number | null) =>
      term === null ? `Entry ${index} is there; no line names its term` : `Entry ${index}, term ${term}`,
    short: 'Raft logs',
    around: (index: number) => `around entry ${index}`,
    inQuestion: (index: number) => `entry ${index}`,
    last: 'last entry',
    earlier: 'Earlier entries',
    later: 'Later entries',
    committed: 'committed',
    notCommitted: 'not committed on this node',
    inSnapshot: 'snapshot',
    noEarlier: 'There are no earlier entries.',
    noLater: 'There are no later entries.',
    key: 'Numbers are terms. A dotted entry exists, but no line gives its term. Entries up to the bar are committed.',
  },
  steps: {
    back: 'Previous event',
    on: 'Next event',
    event: (event: number, of: number) => `event ${formatWithCommas(event)} of ${formatWithCommas(of)}`,
  },
  again: {
    closed: (names: readonly string[]) =>
      names.length === 1
        ? `${escapeAndTruncate(names[0] ?? '', 60)} is closed: it’s too large to stay open when the page is reloaded. Choose it again to go on.`
        : `Your ${names.length} log files are closed: they’re too large to stay open when the page is reloaded. Choose them again to go on.`,
    choose: 'Choose files…',
  },
  replacedByPaste: { text: 'The pasted lines replaced the logs that were open.', keep: 'Read them together' },
  troubles: 'About the text',
  showLine: 'Show the line',
  lanes: {
    label: 'The nodes over time',
    order: 'Some times can’t be compared, so the axis shows only the order.',
    seconds: 'These events have only whole seconds. Inside a shaded second, the axis shows one possible order.',
    keys: 'Drag to move. Pinch, scroll or press + and − to zoom. 0 shows all.',
    cluster: 'Which cluster',
  },
  cluster: (number: number, title: string | null, passed: boolean | null) =>
    `${title === null ? `Cluster ${number}` : escapeAndTruncate(title, 60)}${passed === null ? '' : passed ? ', passed' : ', failed'}`,
  tabs: {
    label: 'Views',
    leader: 'Leader',
    verdicts: 'Verdicts',
    run: importedLogReplayWords.tab,
  },
  panels: { code: 'Code', verdicts: 'Verdicts', files: 'Log files', logs: 'Raft logs', nodes: 'Logged nodes', timeline: 'Timeline' },
  reading: importDialogWords,
};
