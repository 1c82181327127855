// Defines the texts of the panels beside the cluster diagram: the nodes' key-value data, the controls of the step-by-step
// (guided) layout, and the suggested actions. It also holds the text of the printed handout.

import { truncateText } from '../../base/truncateText.ts';
import type { DictValue, LogIndex, NodeId, Role } from '../../raft/types.ts';
import { type NodeKeyValueColumn, type KeyValueAgreement, formatDictValue } from '../../session/facts/dictTable.ts';
import type { SuggestedAction } from '../../session/facts/suggestions.ts';
import { say, type RichText } from '../text.ts';
import { pluralize, formatKeyValueWrite, nodes, formatTimelinePosition, roleWord } from './nouns.ts';

// Labels of the table that shows every node's key-value data side by side.

export const keyValuePanelWords = {
  title: 'Data',
  subtitle: 'after applying the committed entries',
  key: 'key',
  down: 'down',
  appliedUpTo: (index: LogIndex) => `applied ${index}`,
  empty: (coming: string | null) =>
    `${coming === null ? 'A value' : truncateText(coming, 24)} appears here once it’s committed and applied.`,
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
    case 'diverged':
      return say`the data of ${nodes(fact.nodes)} has diverged`;
    case 'behind':
      return say`${nodes(fact.nodes)} ${pluralize(fact.nodes.length, 'is', 'are')} behind`;
    case 'agree':
      return [fact.all ? 'same on all nodes' : 'same on nodes that are up'];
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
  now: (time: number | null, event: number) =>
    `The logs ${time === null ? '' : `at ${formatTimelinePosition('time', time)}, `}after event ${event}`,
  role: (role: Role, old: boolean) => (old ? 'old leader' : roleWord(role)),
  status: { down: 'down', paused: 'frozen' },
  marks: 'Marks',
  committed: 'committed by at least one node',
  onDisk: 'on disk, not committed',
  compacted: 'replaced by a snapshot',
  index: 'index',
  numbers: 'The number in an entry is its term. Entries that are only in memory aren’t drawn.',
  notes: 'Notes',
  from: 'Raft Playground',
  onlyFirstCluster: 'The logs shown are those of cluster A.',
  cites: (codes: readonly string[]) => (codes.length === 0 ? '' : `${codes.join(', ')}. P is the Raft paper, and T is Ongaro’s thesis.`),
};

// Labels of the frame's parts that the first screen doesn't have.

export const frameWords = {
  place: (at: number, of: number) => `${at} of ${of}`,
  /** Marks what shows only the first cluster of a comparison. */
  ofFirstCluster: (name: string) => `${name}, cluster A`,
  leave: 'Leave',
  newRun: 'New run',
  newRunTitle: 'New run (N)',
  share: 'Share',
  record: 'Record',
  recordTitle: 'Turn what you do into a scenario or a Playwright test (R)',
  shareTitle: 'A link to this run at this moment (Shift S)',
  allTools: 'Show all tools',
  write: 'Write or read',
  networkTools: 'Network tools',
  morePlayback: 'More playback controls',
  timelineTitle: 'Show or hide the timeline (Shift T)',
  facts: {
    label: 'Facts',
    term: 'term',
    leader: 'leader',
    nobody: 'none',
    /** Shown after the leader's name when the leader can't commit. */
    hindered: 'can’t commit',
    /** `believer` is the node whose commitIndex is shown, or null if the cluster's commit index is shown. */
    commitIndex: (believer: NodeId | null) => (believer === null ? 'commit index' : `${believer}’s commitIndex`),
  },
  side: {
    label: 'Side panel',
    tabs: 'Views',
    open: 'Open the side panel (Shift L)',
    close: 'Close the side panel',
    views: 'More views',
    knows: { label: 'What the leader knows', detail: 'Copies, matchIndex and nextIndex' },
  },
  acts: {
    label: 'What you can do',
    choose: 'Choose a node or a message. Play lets time run.',
    chooseManually: 'Choose a node, or a message to deliver.',
    message: 'Message',
    /** Names an action and its node for screen readers: `Crash S1`, `Trigger timeout on S1`. */
    onNode: (action: string, id: NodeId) => `${action}${action.includes(' ') ? ' on' : ''} ${id}`,
    more: 'More actions',
    why: 'Why?',
  },
  /** Describes a key whose value differs between nodes that have applied the same number of entries. */
  differs: (key: string, sides: readonly { readonly node: NodeId; readonly value: DictValue | undefined }[]) =>
    `${key} is ${sides.map(({ node, value }) => `${value === undefined ? 'missing' : formatDictValue(value)} on ${node}`).join(' and ')}.`,
};

// Labels of the actions that free play suggests once the run has started.

export const suggestedActionWords = {
  label: 'Your turn',
  skip: 'Skip to your turn',
  offer: suggestionLabel,
  titles: {
    write: 'Ask the leader to store this value',
    crash: 'Switch the leader off. It keeps what’s on its disk',
    restart: 'Switch this node on again',
    resume: 'Let this frozen node run again',
    freeSpace: 'Make room on this node’s full disk, so that it can be restarted',
    cut: 'Divide the nodes into two groups that can’t reach each other',
    heal: 'Let all nodes reach each other again',
  } satisfies Record<SuggestedAction['kind'], string>,
  noLeader: 'There’s no leader right now.',
  otherRequest: 'Write something else',
  request: { title: 'Your request', close: 'Close the request' },
  slice: { hint: 'Drag a line across the links to cut them, or cancel and use a node’s menu.', stop: 'Cancel' },
  back: (headline: string) => `Back: ${headline}`,
  showFigure2: 'Show Figure 2 of the paper',
  more: 'More',
  allFields: (node: NodeId) => `Everything that ${node} stores`,
};

function suggestionLabel(what: SuggestedAction): string {
  switch (what.kind) {
    case 'write':
      return `Write ${formatKeyValueWrite(what)}`;
    case 'resume':
      return `Resume ${what.node}`;
    case 'freeSpace':
      return `Free up space on ${what.node}`;
    case 'crash':
    case 'restart':
      return `${what.kind === 'crash' ? 'Crash' : 'Restart'} ${what.node ?? 'the leader'}`;
    case 'cut':
      return 'Partition the network';
    case 'heal':
      return 'Heal the network';
  }
}
