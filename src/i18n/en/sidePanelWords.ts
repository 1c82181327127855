// Defines the texts of the panels beside the cluster diagram: the nodes' key-value data, the controls of the step-by-step
// (guided) layout, and the suggested actions. It also holds the text of the printed handout.

import type { DictValue, LogIndex, NodeId, Role } from '../../raft/types.ts';
import { type NodeKeyValueColumn, type KeyValueAgreement, formatDictValue } from '../../session/facts/dictTable.ts';
import type { SuggestedAction } from '../../session/facts/suggestions.ts';
import { say, type RichText } from '../text.ts';
import { pluralize, formatKeyValueWrite, truncateText, nodes, formatTimelinePosition, roleWord } from './nouns.ts';

// Labels of the table that shows every node's key-value data side by side.

export const keyValuePanelWords = {
  title: 'Dictionary',
  subtitle: 'applied entries only',
  plainTitle: 'Data',
  plainSubtitle: 'what each node has stored',
  key: 'key',
  applied: 'applied',
  down: 'down',
  appliedUpTo: (index: LogIndex) => `applied ${index}`,
  empty: (coming: string | null) => `${coming === null ? 'A value' : truncateText(coming, 24)} appears here once it’s committed.`,
  summary,
  foot: columnFooter,
  restoredTitle: (node: NodeId, index: LogIndex) =>
    `${node} restored its data from the snapshot up to entry ${index}, and hasn’t applied anything since.`,
};

/** Returns the line above the table, which says whether the nodes agree, are behind, or have different data. */
function summary(fact: KeyValueAgreement): RichText {
  switch (fact.kind) {
    case 'nothing':
      return [];
    case 'wrong':
      return say`${nodes(fact.nodes)} applied as many entries, but their data differs: State Machine Safety is broken`;
    case 'behind':
      return say`${nodes(fact.nodes)} ${pluralize(fact.nodes.length, 'is', 'are')} behind`;
    case 'agree':
      return [fact.all ? 'all nodes agree' : 'all running nodes agree'];
  }
}

/**
 * Returns the footer of a node's column: how far the node is behind, or why its data is missing or wrong. `restored` is the last
 * index of a snapshot that it has just restored, or null.
 */
function columnFooter(column: Pick<NodeKeyValueColumn, 'down' | 'wrong' | 'behind'>, restored: LogIndex | null): string {
  if (column.down) return 'memory lost';
  if (column.wrong) return 'differs';
  const behind = column.behind > 0 ? `${column.behind} behind` : '';
  if (restored === null) return behind;
  return behind === '' ? `restored ≤${restored}` : `restored ≤${restored}, ${behind}`;
}

// Text that appears only when the page is printed.

export const printedHandoutWords = {
  untitled: 'A Raft cluster',
  now: (time: number, event: number) => `The logs at ${formatTimelinePosition('time', time)}, after event ${event}`,
  role: (role: Role, old: boolean) => (old ? 'old leader' : roleWord(role)),
  status: { down: 'crashed', paused: 'paused' },
  marks: 'Marks',
  committed: 'committed by at least one node',
  onDisk: 'on disk, not committed',
  numbers: 'The number in an entry is its term.',
  notes: 'Notes',
  from: 'Raft Playground',
};

// Labels of the guided layout, which shows a lesson, a story (a narrated run) or a homework task beside the cluster diagram.

export const guidedLayoutWords = {
  place: (at: number, of: number) => `${at} of ${of}`,
  leave: 'Leave',
  leaveTitle: 'Leave, and play on your own',
  allTools: 'Show all tools',
  write: 'Write or read',
  nodes: 'Nodes',
  show: (panel: string) => `Show the ${panel.toLowerCase()}`,
  closeSide: (panel: string) => `Close the ${panel.toLowerCase()}`,
  acts: {
    label: 'What you can do',
    choose: 'Choose a node or a message. Play lets time run.',
    message: 'Message',
    more: 'More actions',
    why: 'Why?',
  },
  /** Describes a key whose value differs between nodes that have applied the same number of entries. */
  differs: (key: string, sides: readonly { readonly node: NodeId; readonly value: DictValue | undefined }[]) =>
    `${key} is ${sides.map(({ node, value }) => `${value === undefined ? 'missing' : formatDictValue(value)} on ${node}`).join(' and ')}.`,
};

// Labels of the actions that the default, simplified layout suggests once the run has started.

export const suggestedActionWords = {
  label: 'Your turn',
  offer: suggestionLabel,
  titles: {
    write: 'Ask the leader to store this value',
    crash: 'Switch the leader off. It keeps what’s on its disk',
    restart: 'Switch this node on again',
    cut: 'Split the nodes into two groups that can’t reach each other',
    heal: 'Let all nodes reach each other again',
  } satisfies Record<SuggestedAction['kind'], string>,
  noLeader: 'There’s no leader right now.',
  otherRequest: 'Send another request',
  request: { title: 'Your request', close: 'Close the request' },
  slice: { hint: 'Drag a line across the links to cut them.', stop: 'Cancel' },
  back: (headline: string) => `Back: ${headline}`,
  showFigure2: 'Show Figure 2 of the paper',
  more: 'More',
  allFields: (node: NodeId) => `Everything that ${node} stores`,
};

function suggestionLabel(what: SuggestedAction): string {
  switch (what.kind) {
    case 'write':
      return `Write ${formatKeyValueWrite(what)}`;
    case 'crash':
    case 'restart':
      return `${what.kind === 'crash' ? 'Crash' : 'Restart'} ${what.node ?? 'the leader'}`;
    case 'cut':
      return 'Cut the network';
    case 'heal':
      return 'Heal the cut';
  }
}
