/** The calm page's column, once something has happened: what the reader can do and ask. */
import type { NodeId } from '../../raft/types.ts';
import type { OfferedQuestion, TurnOffer } from '../../session/facts/yourTurn.ts';
import { assignment } from './nouns.ts';

export const yourTurn = {
  label: 'Your turn',
  /** For a screen reader, when the buttons come. */
  announced: 'You can write now.',
  offer,
  titles: {
    write: 'Ask the leader to store this value',
    crash: 'Switch the leader off. It keeps what’s on its disk',
    restart: 'Switch this node on again',
    cut: 'Split the nodes into two groups that can’t reach each other',
    heal: 'Let all nodes reach each other again',
  } satisfies Record<TurnOffer['kind'], string>,
  noLeader: 'There’s no leader right now.',
  otherRequest: 'Send another request',
  request: { title: 'Your request', close: 'Close the request' },
  slice: { hint: 'Drag a line across the links to cut them.', stop: 'Cancel' },
  question,
  justNow: 'Just now',
  whyEvent: 'Why did this happen?',
  back: (headline: string) => `Back: ${headline}`,
  showFigure2: 'Show Figure 2 of the paper',
  more: 'More',
  allFields: (node: NodeId) => `Everything that ${node} stores`,
};

function offer(what: TurnOffer): string {
  switch (what.kind) {
    case 'write':
      return `Write ${assignment(what)}`;
    case 'crash':
    case 'restart':
      return `${what.kind === 'crash' ? 'Crash' : 'Restart'} ${what.node ?? 'the leader'}`;
    case 'cut':
      return 'Cut the network';
    case 'heal':
      return 'Heal the cut';
  }
}

function question({ kind, about: { node }, hopeless = false, write }: OfferedQuestion): string {
  const entry = write === undefined ? 'this entry' : assignment(write);
  return {
    thinksItLeads: `Why does ${node} still think it leads?`,
    notElected: hopeless ? `Why can’t ${node} win?` : `Why isn’t ${node} the leader yet?`,
    waits: `Why isn’t ${entry} committed yet?`,
    committed: `Why is ${entry} committed?`,
    leads: `Why did ${node} win?`,
    down: `What’s left of ${node}?`,
  }[kind];
}
