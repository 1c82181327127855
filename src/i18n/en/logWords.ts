// Defines the text of the log matrix, the grid that shows every node's log: its cells, headers, annotations and legend.

import { unreachable } from '../../base/assert.ts';
import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import type { Command, Configuration, Entry, LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import type { LogCellStatus } from '../../session/facts/clusterFacts.ts';
import type { CommitBlocker } from '../../session/facts/entryCopies.ts';
import type { DoomedEntryBlock } from '../../session/facts/logFacts.ts';
import type { VoterSet, MembershipStatus } from '../../session/facts/members/memberFacts.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { plainText } from '../text.ts';
import { formatLogEntryCommand } from './entryCommandWords.ts';
import { formatAtTime, pluralize, countWithNoun, nodes } from './nouns.ts';

// The text of one cell.

// A cell shows about five characters, so longer text is cut here to save layout work.
const MAX_CELL_LENGTH = 24;

/**
 * Abbreviates a command to fit a cell of the log matrix: `x = 7`, `no-op`, `del x`, `x:7→8`, `l+v`, `?x`. A configuration is `3v`
 * for three voters, `3v+1` with a learner, or `3▸4v` while joint.
 */
export function logCellText(command: Command, wide = true): string {
  // Appends to one list differ only in their values, which the key would push out of a narrow cell.
  if (!wide && command !== null && 'append' in command) return `+${command.append[1]}`.slice(0, MAX_CELL_LENGTH);
  return longText(command).slice(0, MAX_CELL_LENGTH);
}

function longText(command: Command): string {
  if (command === null) return 'no-op';
  if ('read' in command) return `?${command.read}`;
  if ('config' in command) return configText(command.config);
  if ('set' in command) return `${shortKey(command.set[0])} = ${command.set[1]}`;
  if ('delete' in command) return `del ${command.delete}`;
  if ('cas' in command) {
    const [key, expected, next] = command.cas;
    return `${shortKey(key)}:${(expected ?? '∅').slice(0, MAX_CELL_LENGTH)}→${next}`;
  }
  if ('append' in command) return `${shortKey(command.append[0])}+${command.append[1]}`;
  return unreachable(command);
}

/** Abbreviates a configuration to its numbers of voters (old and new, if joint) and learners. The cell's tooltip names the nodes. */
function configText({ voters, votersOutgoing, learners }: Configuration): string {
  const learn = learners.length === 0 ? '' : `+${learners.length}`;
  return `${votersOutgoing.length === 0 ? '' : `${votersOutgoing.length}▸`}${voters.length}v${learn}`;
}

/** Explains the cell of a configuration entry, for the legend. */
function configKey(config: Configuration): string {
  const { voters, votersOutgoing, learners } = config;
  const from = votersOutgoing.length === 0 ? '' : `from ${votersOutgoing.length} `;
  const learn = learners.length === 0 ? '' : ` and ${countWithNoun(learners.length, 'learner')}`;
  return `cfg ${configText(config)}: a change ${from}to ${countWithNoun(voters.length, 'voter')}${learn}`;
}

/**
 * Returns the badge in the corner of a displayed log entry: its sequence number in the client's session such as `#2`, `cfg` for a
 * configuration entry, or null if there is none.
 */
export function logCellBadge(command: Command): string | null {
  if (command !== null && 'config' in command) return 'cfg';
  if (command === null || 'read' in command || command.seq === undefined) return null;
  return `#${command.seq}`;
}

function shortKey(key: string): string {
  return key.length > 8 ? `${key.slice(0, 7)}…` : key;
}

const statusWords: Record<LogCellStatus, string> = {
  committed: 'committed',
  committedHere: 'committed, though not yet on this node’s disk',
  believed: 'believed committed: with a bug, custom code, a changed disk or a violation, nothing is promised',
  durable: 'on disk, not committed',
  memory: 'not yet on disk, not committed',
  doomed: 'not committed, will be overwritten',
};

/** Returns the tooltip and accessible name of a cell in the log matrix: the whole entry, and whether it is committed. */
export function logCellTooltip(node: NodeId, entry: Entry, fate: LogCellStatus, down: boolean): string {
  const where = down ? `${node} (down)` : node;
  return `${where}, entry ${entry.index}, term ${entry.term}: ${formatLogEntryCommand(entry.command)}\n${statusWords[fate]}`;
}

// Labels, annotations and legend of the table that shows all nodes' Raft logs.

export const logMatrixWords = {
  title: 'Logs',
  grid: 'Logs: arrow keys go from entry to entry',
  views: 'Whose knowledge is shown',
  asLeaderSees: (leader: NodeId, short: boolean) => (short ? `as ${leader} sees them` : `as leader ${leader} sees them`),
  onDisks: (nobodyLeads: boolean, short: boolean) => `${nobodyLeads ? 'no leader: ' : ''}${short ? 'on each disk' : 'what’s on each disk'}`,
  majority,
  /** Says how many more nodes may fail before the majority is lost. A negative count means that it is already lost. */
  spare: (count: number) => (count < 0 ? 'too few left' : count === 0 ? 'none can fail' : `${count} can fail`),
  spareTitle: (count: number) => {
    if (count < 0) return 'No majority is up and connected, so no node can be elected and nothing commits.';
    if (count === 0) return 'If one more voter fails, no node can be elected and nothing commits.';
    return `Whichever ${countWithNoun(count, 'voter fails', 'voters fail')} now, the others can still elect a leader and commit.`;
  },
  follow: 'follow',
  followTitle: 'Follow the commit line again',
  noEntries: (led: boolean) => `Entries appear here once ${led ? 'the leader accepts a write' : 'there’s a leader'}.`,
  /** Labels the commit line. `believers` is null if the entries really are committed, or else the nodes that only believe so. */
  committed,
  index: 'index',
  /**
   * Heads the row that counts each entry's copies. `knower` is the leader whose matchIndex values are counted, or null if copies
   * on disk are counted.
   */
  copies: (knower: NodeId | null) => (knower === null ? 'copies on disk' : `copies ${knower} knows`),
  copiesTitle,
  noEntry: (index: LogIndex) => `index ${index}: no entry yet`,
  need: describeCommitBlocker,
  doomCopies: ({ copies, voters }: Pick<DoomedEntryBlock, 'copies' | 'voters'>) => `${copies} of ${voters} copies:`,
  doom: describeDoomedEntries,
  role,
  rowLabel: (node: Pick<NodeFrame, 'id' | 'currentTerm'>, role: string) => `${node.id}, ${role}, term ${node.currentTerm}`,
  applied: (node: NodeId, upTo: LogIndex) => `${node} has applied everything up to index ${upTo}`,
  snapshotShort: 'snap',
  snapshot: (term: Term) => `snapshot, term ${term}`,
  snapshotTitle,
  matchTitle: (leader: NodeId, peer: NodeId, match: LogIndex) =>
    match === 0
      ? `${leader}’s matchIndex[${peer}] = 0. ${leader} hasn’t heard that ${peer} has any of its entries.`
      : `${leader}’s matchIndex[${peer}] = ${match}. ${leader} knows that ${peer} has saved everything up to this entry.`,
  nextTitle: (leader: NodeId, peer: NodeId, next: LogIndex) =>
    `${leader}’s nextIndex[${peer}] = ${next}. ${leader} will send ${peer} this entry next.`,
  cellText: logCellText,
  cellStamp: logCellBadge,
  cellTitle: logCellTooltip,
  /** Labels the log that the user drew as a prediction in a lesson. */
  drawing: 'your drawing',
  /** Labels a cell's term, in full if the cell is `wide` enough. */
  cellTerm: (term: Term, wide = false) => (wide ? `term ${term}` : `t${term}`),
  columnIndex: (index: LogIndex, wide: boolean) => (wide ? `entry ${index}` : String(index)),
  /** Says when a node deleted the entries that are shown struck out. */
  deletedAt: (times: readonly VirtualMs[]) => `deleted at ${[...new Set(times.map((time) => formatMsAsSeconds(time)))].join(', ')} s`,
  /** Replaces `deletedAt` in a manual run. */
  deleted: 'deleted',
  deletedTitle: (node: NodeId, { index, term, command }: Entry, time: VirtualMs | null) =>
    `${node}, former entry ${index}, term ${term}: ${formatLogEntryCommand(command)}\ndeleted${formatAtTime(time)}`,
  key: 'Key',
  configKey,
  /** The legend's labels. */
  keys: {
    committed: 'committed',
    committedHere: 'committed, not yet on this disk',
    believed: 'believed committed',
    durable: 'on disk, not committed',
    memory: 'not yet on disk',
    doomed: 'will be overwritten',
    down: 'down',
    applied: 'applied',
    noOp: 'no-op',
    matchIndex: 'matchIndex',
    nextIndex: 'nextIndex',
  },
};

/**
 * Formats the quorum size: `majority = 3 of 5`. For a joint configuration, lists the old voters' majority and then the new
 * voters' (paper §6).
 */
function majority(halves: readonly VoterSet[]): string {
  const parts = halves.map(({ voters, majority }) => `${majority} of ${voters.length}`);
  return halves.length > 1 ? `joint: ${parts.join(' and ')}` : `majority = ${parts.join('')}`;
}

/** Returns the tooltip that lists which nodes hold an index, how that is known, and how many make a majority. */
function copiesTitle({
  index,
  knower,
  holders,
  voters,
  needed,
}: {
  index: LogIndex;
  knower: NodeId | null;
  holders: readonly NodeId[];
  voters: number;
  /** The size of a majority, or null if it should be hidden. */
  needed: number | null;
}): string {
  const who = holders.length === 0 ? 'no node' : holders.join(', ');
  const how = knower === null ? 'on disk at' : `as ${knower} knows by matchIndex:`;
  return `index ${index}, ${how} ${who}\n${holders.length} of ${voters} copies${needed === null ? '' : `, ${needed} are a majority`}`;
}

function committed(believers: readonly NodeId[] | null): string {
  if (believers === null) return 'committed';
  const [first] = believers;
  if (first === undefined) return 'was believed committed';
  return believers.length === 1 ? `${first} believes committed` : `${believers.length} believe committed`;
}

/** Says what the next entry still needs to be committed. Shown to the right of the commit line. */
function describeCommitBlocker(fact: CommitBlocker): string {
  switch (fact.kind) {
    case 'none':
      return '';
    case 'asked':
      return 'not yet';
    case 'leader':
      return 'needs a leader';
    case 'ownTerm':
      return `needs an entry from term ${fact.term}`;
    case 'copies':
      return (fact.of === undefined ? '' : `entry ${fact.of} `) + (fact.missing === 0 ? 'has enough copies' : `needs ${fact.missing} more`);
  }
}

/** Says why a block of entries will be overwritten, which is usually `can never commit`. */
function describeDoomedEntries({ why, leader, believers }: Pick<DoomedEntryBlock, 'why' | 'leader' | 'believers'>): string {
  switch (why) {
    case 'never':
      return 'can never commit';
    case 'many':
      return 'but not committed';
    case 'believed':
      return `${plainText(nodes(believers))} ${pluralize(believers.length, 'thinks', 'think')} another entry is committed`;
    case 'leader':
      return leader === null ? 'another log differs' : `${leader} has other entries here`;
  }
}

/** Returns the role or status shown under a node's name. */
function role(node: Pick<NodeFrame, 'status' | 'error' | 'role'>, oldLeader: boolean, membership: MembershipStatus): string {
  if (node.status === 'down') return node.error === null ? 'down' : 'stopped';
  if (node.status === 'paused') return 'frozen';
  if (oldLeader) return 'old leader';
  if (node.role === 'preCandidate') return 'pre-candidate';
  // Show a non-voter's membership status, unless its role (such as candidate or leader) matters more.
  return membership !== 'voter' && (node.role === 'follower' || node.role === 'learner') ? membership : node.role;
}

function snapshotTitle({
  id,
  snapshotIndex,
  snapshotTerm,
  snapshot,
}: Pick<NodeFrame, 'id' | 'snapshotIndex' | 'snapshotTerm' | 'snapshot'>): string {
  const size =
    snapshot === null
      ? ''
      : `; ${snapshot.bytes} characters: ${countWithNoun(snapshot.keys, 'key')}, ${countWithNoun(snapshot.sessions, 'session')}, the configuration`;
  const kept = snapshot?.trailing ? `. The log still has the last ${snapshot.trailing.length} of them` : '';
  return `${id}’s snapshot: every entry up to index ${snapshotIndex}, the last one from term ${snapshotTerm}${size}${kept}`;
}
