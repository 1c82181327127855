/** The calm page around a lesson, a story or a task. */
import type { DictValue, NodeId } from '../../raft/types.ts';
import { formatDictValue } from '../../session/facts/dictionaries.ts';

export const told = {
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
  /** Two nodes have run the same number of entries, and hold different values. */
  differs: (key: string, sides: readonly { readonly node: NodeId; readonly value: DictValue | undefined }[]) =>
    `${key} is ${sides.map(({ node, value }) => `${value === undefined ? 'missing' : formatDictValue(value)} on ${node}`).join(' and ')}.`,
};
