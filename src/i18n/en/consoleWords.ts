// Defines the text of each node's console, which prints a log line for everything that the node does, and the labels of the event list.

import { truncateText } from '../../base/truncateText.ts';
import type { Note } from '../../raft/notes.ts';
import type { Command, LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import type { EntryCommitStatus } from '../../session/facts/clusterFacts.ts';
import type { ConsoleLineContent } from '../../session/facts/console/consoleLines.ts';
import type { LogFileLine } from '../../session/facts/console/logFileLines.ts';
import type { NodeStateFileRemark } from '../../session/facts/console/nodeFiles.ts';
import { say, type RichText } from '../text.ts';
import { formatLogEntryCommand } from './entryCommandWords.ts';
import {
  formatCharRange,
  describeClusterConfig,
  describeConfigMembers,
  countWithNoun,
  entry,
  formatIndexRange,
  node,
  nodes,
  readModeWord,
  requestNouns,
  roleWord,
  term,
} from './nouns.ts';
import { describeRequestFailure } from './refusals.ts';

// The labels and line texts of the views that show a node's console output and its state files. The lines are terse, like the log
// output in the lab exercise for raftos, a Python Raft library.

export const nodeConsoleWords = {
  line,
  /** The separator between a file's durable lines and those only in memory, on screen and in downloads. */
  notOnDisk: '— not yet on disk —',
  remark,
  status,
  panel: 'Terminals and files',
  nodesShown: 'Nodes shown',
  nothingYet: 'Nothing yet.',
  terminalOf: (id: NodeId) => `Terminal of ${id}`,
  logFiles: 'The .log files',
  stateFiles: 'The .state_machine and .storage files',
  term: (number: Term) => `term ${number}`,
  logLine: logFileText,
  logLineLabel,
  moreLines: (count: number) => `… and ${countWithNoun(count, 'more line')} in the download`,
  saveFile: 'Download or copy a file',
  copy: (file: string) => `Copy ${file}`,
  download: (file: string) => `Download ${file}`,
  copied: (file: string) => `Copied ${file}.`,
  notCopied: (file: string) => `${file} can’t be copied: the browser doesn’t allow it here. Download it instead.`,
};

/** Commands on a console line are truncated to this many characters. */
const MAX_COMMAND_LENGTH = 120;

const processLines: Record<Extract<ConsoleLineContent, { kind: 'process' }>['did'], string> = {
  crashes: 'Crashed',
  restarts: 'Started from disk, as follower',
  isAdded: 'Started with an empty disk',
  pauses: 'Frozen',
  resumes: 'Resumed',
};

const electionCauses: Record<Extract<ConsoleLineContent, { kind: 'election' }>['because'], string> = {
  timeout: 'Election timeout',
  preVote: 'Pre-vote won',
  transfer: 'Told to take over',
};

function line(fact: ConsoleLineContent): RichText {
  switch (fact.kind) {
    case 'leader':
      return say`Leader is now: ${fact.leader === null ? 'None' : node(fact.leader)}`;
    case 'process':
      return [processLines[fact.did]];
    case 'failed':
      return say`Stopped: ${fact.error}`;
    case 'begins':
      return say`… earlier lines aren’t shown`;
    case 'election':
      return say`${electionCauses[fact.because]}: candidate for ${term(fact.note.values.term)}`;
    case 'entries':
      return entriesLine(fact);
    case 'wrote':
      return say`Done writing ${truncateText(fact.key, MAX_COMMAND_LENGTH)}`;
    case 'note':
      return noteLine(fact.note);
  }
}

/** Formats the line for appended or applied entries: `Appended 16–18: x = 9, z = 1, …`. */
function entriesLine({ did, from, to, commands, more }: Extract<ConsoleLineContent, { kind: 'entries' }>): RichText {
  const which = `${did === 'append' ? 'Appended' : 'Applied'} ${formatIndexRange(from, to)}`;
  if (commands.length === 0) return [which];
  return say`${which}: ${commands.map(formatCommand).join(', ')}${more ? ', …' : ''}`;
}

/** Formats a command for a terminal or a log file. A plain write reads `x = pear`, as everywhere on the page. */
function formatCommand(command: Command): string {
  const isPlainWrite = command !== null && 'set' in command && command.client === undefined;
  return truncateText(isPlainWrite ? command.set.join(' = ') : formatLogEntryCommand(command), MAX_COMMAND_LENGTH);
}

/** Returns the visible text of a line in a `.log` file. */
function logFileText(at: LogIndex, line: LogFileLine): string {
  if ('command' in line) return formatCommand(line.command);
  if (line.state === 'incoming') return `on its way from ${line.from}`;
  return line.state === 'compacted' ? 'in the snapshot' : at === 1 ? 'No entries yet.' : '';
}

const commitStates: Record<EntryCommitStatus, string> = {
  committed: 'committed',
  believed: 'considered committed',
  durable: 'not committed',
  memory: 'not committed, not yet on disk',
  doomed: 'not committed, will be overwritten',
};

/** Returns the accessible name of a line in a `.log` file, which includes what its colour and outline show. */
function logLineLabel(id: NodeId, at: LogIndex, line: LogFileLine): string {
  if (line.state === 'absent') return `${id} has no entry ${at}`;
  const rest = 'command' in line ? `term ${line.term}, ${logFileText(at, line)}, ${commitStates[line.state]}` : logFileText(at, line);
  return `${id}, entry ${at}, ${rest}`;
}

/** Explains why a node's `.state_machine` is empty. */
function remark(fact: NodeStateFileRemark): string {
  switch (fact.kind) {
    case 'dictDown':
      return `It was only in memory. ${fact.node} will rebuild it from ${fact.snapshot ? 'the snapshot and the log' : 'the log'}.`;
    case 'notApplied':
      return `${fact.node} fills it once it learns what is committed.`;
  }
}

const absences = { down: 'down', paused: 'frozen' };

/** Formats the node's role and term, or its status if it isn't up, for the console's heading. */
function status(node: Pick<NodeFrame, 'status' | 'role' | 'currentTerm'>, oldLeader: boolean): string {
  return node.status === 'up' ? `${oldLeader ? 'old leader' : roleWord(node.role)}, term ${node.currentTerm}` : absences[node.status];
}

// Console lines for notes, the records of a node's decisions.

/** Returns the console line for a note. Empty if this kind of note has no line. */
function noteLine(note: Note): RichText {
  return voteLine(note) ?? logLine(note) ?? electionLine(note) ?? snapshotLine(note) ?? membersLine(note) ?? clientLine(note) ?? [];
}

function voteLine(note: Note): RichText | null {
  switch (note.what) {
    case 'becameLeader':
      return say`Leader of ${term(note.values.term)}, with ${countWithNoun(note.values.votes, 'vote')}`;
    case 'steppedDown': {
      const { from, currentTerm, messageTerm } = note.values;
      if (note.rule === 'removedLeader') return say`Follower in ${term(currentTerm)}: removed from the members`;
      if (from !== 'leader' && from !== 'candidate') return say`Term is now ${messageTerm}`;
      return say`Follower in ${term(messageTerm)}, was ${from} in ${term(currentTerm)}`;
    }
    case 'voteGranted':
      return say`Vote for ${node(note.values.candidate)} in ${term(note.values.messageTerm)}`;
    case 'voteRefused':
      return say`No vote for ${node(note.values.candidate)} in ${term(note.values.messageTerm)}`;
    default:
      return null;
  }
}

function logLine(note: Note): RichText | null {
  switch (note.what) {
    case 'appendRefused': {
      const { leader, messageTerm, prevLogIndex, haveTerm } = note.values;
      const mismatch = haveTerm === null ? say`no ${entry(prevLogIndex)}` : say`${entry(prevLogIndex)} is from ${term(haveTerm)}`;
      return say`Refused AppendEntries from ${node(leader)}: ${note.rule === 'isStale' ? say`${term(messageTerm)} is over` : mismatch}`;
    }
    case 'rolledBack':
      return say`Rebuilding ${node(note.values.peer)}’s log: nextIndex ${note.values.from} → ${note.values.to}, step ${note.values.rollbacks}`;
    case 'truncated':
      return say`Deleted ${formatIndexRange(note.values.from, note.values.to)}`;
    case 'commitAdvanced':
      return say`Committed ${formatIndexRange(note.values.from + 1, note.values.to)}`;
    case 'proposalRefused':
      return say`Not a leader: ${note.values.leader === null ? 'no leader known' : say`client sent to ${node(note.values.leader)}`}`;
    case 'proposalLost':
      return say`Lost the client of ${entry(note.values.index)}`;
    default:
      return null;
  }
}

function electionLine(note: Note): RichText | null {
  switch (note.what) {
    case 'preVoteStarted':
      return say`Election timeout: pre-vote for ${term(note.values.proposedTerm)}, still in ${term(note.values.term)}`;
    case 'preVoteGranted':
      return say`Would vote for ${node(note.values.candidate)} in ${term(note.values.proposedTerm)}`;
    case 'preVoteRefused':
      return say`Would not vote for ${node(note.values.candidate)} in ${term(note.values.proposedTerm)}`;
    case 'preVoteDropped':
      return say`Dropped ${node(note.values.candidate)}’s pre-vote for ${term(note.values.proposedTerm)}`;
    case 'voteIgnored':
      return say`Ignored ${node(note.values.candidate)} in ${term(note.values.messageTerm)}: a leader may still be active`;
    case 'quorumLost':
      return say`Follower in ${term(note.values.term)}: heard no majority for ${note.values.timeoutMs} ms`;
    case 'transferStarted':
      return say`Handing over to ${node(note.values.target)}`;
    case 'timeoutNowSent':
      return say`Told ${node(note.values.target)} to take over`;
    case 'timeoutNowTaken':
      return say`${node(note.values.leader)} hands over`;
    case 'timeoutNowIgnored':
      return say`Ignored ${node(note.values.leader)}’s TimeoutNow`;
    case 'transferDone':
      return say`Handed over to ${node(note.values.target)}`;
    case 'transferGivenUp':
    case 'transferTargetLeft':
      return say`Gave up handing over to ${node(note.values.target)}`;
    case 'changeRests':
      return say`Change of members put on hold`;
    default:
      return null;
  }
}

function snapshotLine(note: Note): RichText | null {
  switch (note.what) {
    case 'snapshotTaken':
      return say`Snapshot up to ${note.values.to}, ${note.values.bytes} characters`;
    case 'compactRefused':
      return say`No snapshot up to ${note.values.upTo}`;
    case 'logKept':
      return say`Keeping the log from ${note.values.from} for ${node(note.values.peer)}`;
    case 'logReleased':
      return say`Stopped keeping the log for ${node(note.values.peer)}`;
    case 'snapshotSent': {
      const { peer, lastIncludedIndex, offset, bytes, total } = note.values;
      return say`Sent ${node(peer)} the snapshot up to ${lastIncludedIndex}${bytes < total ? `, ${formatCharRange(offset, bytes)} of ${total}` : ''}`;
    }
    case 'chunkTaken':
      return say`Got ${formatCharRange(note.values.offset, note.values.bytes)} of ${node(note.values.leader)}’s snapshot`;
    case 'chunkRefused':
      return say`Refused ${node(note.values.leader)}’s snapshot`;
    case 'snapshotInstalled': {
      const { lastIncludedIndex, kept, dropped } = note.values;
      const tail = kept > 0 ? `, kept ${kept} after it` : dropped > 0 ? `, dropped ${dropped} after it` : '';
      return say`Installed the snapshot up to ${lastIncludedIndex}${tail}`;
    }
    default:
      return null;
  }
}

function membersLine(note: Note): RichText | null {
  switch (note.what) {
    case 'configInForce':
      return say`Members now: ${describeConfigMembers(note.values.config)}`;
    case 'configReverted':
      return say`Members again: ${describeConfigMembers(note.values.config)}`;
    case 'catchUpStarted':
      return say`${nodes(note.values.peers)} to catch up to ${note.values.target}, round ${note.values.round}`;
    case 'catchUpGivenUp':
      return say`Gave up on ${node(note.values.peer)}: the members stay`;
    case 'changeDone':
      return say`Members changed: ${describeClusterConfig(note.values.config)}`;
    default:
      return null;
  }
}

function clientLine(note: Note): RichText | null {
  switch (note.what) {
    case 'readServed':
      return say`Read ${truncateText(note.values.key, 40)} (${readModeWord(note.values.mode)}${note.values.mode === 'local' ? ', perhaps stale' : ''})`;
    case 'leaseUnsafe':
      return say`No lease, because of the options of ${node(note.values.peer)}: asking a majority`;
    case 'readIndexAsked':
      return say`Asking ${node(note.values.leader)} for the read index`;
    case 'leaseMissing':
      return ['No lease: asking a majority'];
    case 'sessionExpired':
      return say`Session of ${truncateText(note.values.client, 40)} expired`;
    case 'commandRepeated':
      return say`Not applied again: command ${note.values.seq} of ${truncateText(note.values.client, 40)}`;
    case 'sessionRefused':
      return say`Refused ${entry(note.values.index)}: ${describeRequestFailure(note.values.reason)}`;
    case 'requestRefused':
      return say`Refused the ${requestNouns[note.values.op]}: ${describeRequestFailure(note.values.reason)}`;
    case 'requestLost':
      return say`Lost the client of a ${requestNouns[note.values.op]}`;
    default:
      return null;
  }
}

// Labels and filters of the event list.

export const eventListWords = {
  label: 'Events',
  ofNode: 'Events of one node',
  all: 'All',
  which: 'Which events',
  decisions: 'Only decisions',
  decisionsTitle: 'Show only what the nodes decided, and what was done to them',
  heartbeats: 'Heartbeats',
  heartbeatsTitle: 'Show every heartbeat instead of folding them',
  unfold: 'Show every heartbeat',
  nothingYet: 'Nothing has happened yet. Press play.',
  nothingFits: 'No event matches these filters.',
  toCursor: 'To the cursor',
  /** Labels a collapsed group of heartbeats. Counts its rounds, or else an earlier round's messages, or else timers that sent nothing. */
  fold: ({ beats, timers, events }: { beats: number; timers: number; events: number }) => {
    if (beats > 0) return countWithNoun(beats, 'heartbeat');
    return events > timers ? countWithNoun(events - timers, 'heartbeat message') : `${countWithNoun(timers, 'timeout')}, nothing sent`;
  },
  lost: (count: number) => `, ${count} lost`,
};
