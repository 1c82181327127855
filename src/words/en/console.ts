/** A node's console, line by line: the tone of a terminal, as the lab's own tails had it. */
import type { NodeId } from '../../raft/types.ts';
import type { FileRemark, NodeFile } from '../../session/facts/console/nodeFiles.ts';
import type { ConsoleFact } from '../../session/facts/console/consoleLines.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import { say, type Text } from '../text.ts';
import { formatCommand } from './commands.ts';
import { noteLine } from './consoleNotes.ts';
import { clip, indexRange, node, roleWord, term } from './nouns.ts';

export const console = {
  line,
  /** What parts memory from disk, on screen and in downloads. */
  notOnDisk: '— not yet on disk —',
  inMemory: 'in memory',
  remark,
  durability,
  status,
  fileLabel: (file: string, parted: boolean) => `${file}${parted ? ', on disk and in memory' : ''}`,
  downDisk: (id: NodeId) => `${id} is down: this is its disk`,
  copied: (file: string) => `Copied ${file}.`,
  notCopied: (file: string) => `${file} can’t be copied: the browser doesn’t allow it here. Download it instead.`,
  panel: 'Consoles and files',
  open: 'What to open',
  node: 'Node',
  all: 'All',
  nothingYet: 'Nothing yet.',
  consoleOf: (id: NodeId) => `Console of ${id}`,
  /** What the views show, as their tooltips. */
  views: {
    tail: 'What the node says while it runs',
    '.log': 'Its log, one entry per line',
    '.storage': 'Its term and vote',
    '.state_machine': 'Its dictionary, as JSON',
  },
};

/** More of a command than this doesn't help on a line. */
const COMMAND_LENGTH = 120;

const process: Record<Extract<ConsoleFact, { kind: 'process' }>['did'], string> = {
  crashes: 'Crashed',
  restarts: 'Started from disk, as follower',
  isAdded: 'Started with an empty disk',
  pauses: 'Paused',
  resumes: 'Resumed',
};

const elections: Record<Extract<ConsoleFact, { kind: 'election' }>['because'], string> = {
  timeout: 'Election timeout',
  preVote: 'Pre-vote won',
  transfer: 'Told to take over',
};

function line(fact: ConsoleFact): Text {
  switch (fact.kind) {
    case 'leader':
      return say`Leader is now: ${fact.leader === null ? 'None' : node(fact.leader)}`;
    case 'process':
      return [process[fact.did]];
    case 'failed':
      return say`Stopped: ${fact.error}`;
    case 'begins':
      return say`… earlier lines aren’t shown`;
    case 'election':
      return say`${elections[fact.because]}: candidate for ${term(fact.note.values.term)}`;
    case 'entries':
      return entries(fact);
    case 'note':
      return noteLine(fact.note);
  }
}

/** `Appended 16–18: set x=9, set z=1, …` */
function entries({ did, from, to, commands, more }: Extract<ConsoleFact, { kind: 'entries' }>): Text {
  const which = `${did === 'append' ? 'Appended' : 'Applied'} ${indexRange(from, to)}`;
  if (commands.length === 0) return [which];
  return say`${which}: ${commands.map((command) => clip(formatCommand(command), COMMAND_LENGTH)).join(', ')}${more ? ', …' : ''}`;
}

/** Why a file is empty, or what lies outside of it. */
function remark(fact: FileRemark): string {
  switch (fact.kind) {
    case 'snapshot':
      return `Entries up to ${fact.upTo} are in the snapshot.`;
    case 'noEntries':
      return 'No entries yet.';
    case 'dictDown':
      return `${fact.node} is down. It will rebuild its dictionary from ${sources(fact.snapshot)} when it starts.`;
    case 'dict':
      return `This is the result of the entries up to ${fact.lastApplied}. After a crash the node rebuilds it from ${sources(fact.snapshot)}.`;
  }
}

function durability({ name, volatile }: NodeFile): string {
  if (name === '.state_machine') return 'The dictionary is only in memory. The node builds it from its committed entries.';
  return volatile.length === 0
    ? 'The whole file is on disk, so it survives a crash.'
    : 'Everything below the line would be lost in a crash.';
}

/** Beside a console's name. */
function status(node: Pick<NodeFrame, 'status' | 'role' | 'currentTerm'>, oldLeader: boolean): string {
  return node.status === 'up' ? `${oldLeader ? 'old leader' : roleWord(node.role)}, term ${node.currentTerm}` : node.status;
}

function sources(snapshot: boolean): string {
  return snapshot ? 'the snapshot and the log' : 'the log';
}
