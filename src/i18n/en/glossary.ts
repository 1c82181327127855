// Defines the glossary of Raft terms.

import type { NodeId } from '../../raft/types.ts';
import { say, type RichText } from '../text.ts';
import { nodeCommaList } from './nouns.ts';

// One entry of the glossary. `sentence` is a short definition that has to be true in every case. `forms` lists the spellings to
// recognise in texts, and includes only those that can't mean anything else.

export interface GlossaryEntry {
  readonly name: string;
  readonly sentence: string;
  /** The sources, in the notation that `formatPaperCitation` parses: `P5.1` is §5.1 of the paper, and `T9.6` is §9.6 of the dissertation. */
  readonly sections: readonly string[];
  /** Describes where and how the page shows this concept. */
  readonly where?: string;
  readonly forms?: readonly string[];
}

const terms = {
  term: {
    name: 'term',
    sentence:
      'Raft’s clock: a number that goes up with every election. A term has at most one leader. A node that hears of a higher term switches to it.',
    sections: ['P5.1'],
    where: 'The number in a node’s disc, and the colour of everything from that term.',
    forms: ['term', 'terms'],
  },
  leader: {
    name: 'leader',
    sentence: 'The node that takes commands from clients and copies them to the others. Each term has at most one.',
    sections: ['P5', 'P5.2'],
    where: 'A filled disc with three notches; a wide lane on the timeline.',
    forms: ['leader', 'leaders'],
  },
  commitIndex: {
    name: 'commit index',
    sentence: 'Entries up to this one are safe: Raft promises that every later leader has them.',
    sections: ['P5.3', 'P Fig. 2'],
    where: 'The line through the logs.',
    forms: ['commitIndex', 'commit index'],
  },
  majority: {
    name: 'majority',
    sentence: 'More than half of the voters. Any two majorities share a node, so the next majority always hears what the last one decided.',
    sections: ['P5.2'],
    forms: ['majority', 'majorities'],
  },
  follower: {
    name: 'follower',
    sentence: 'Replies to candidates and leaders, and starts nothing until its election timer fires.',
    sections: ['P5.1'],
    where: 'An empty disc.',
    forms: ['follower', 'followers'],
  },
  learner: {
    name: 'learner',
    sentence: 'Gets the log like every other node, but has no vote.',
    sections: ['T4.2.1'],
    where: 'A dotted disc.',
    forms: ['learner', 'learners'],
  },
  preCandidate: {
    name: 'pre-candidate',
    sentence: 'Asks whether it could win an election, before it raises the term.',
    sections: ['T9.6'],
    where: 'A dashed disc with a dot.',
    forms: ['pre-candidate'],
  },
  candidate: {
    name: 'candidate',
    sentence: 'Asks for votes in a new term. It becomes the leader once a majority of all voters has voted for it.',
    sections: ['P5.2'],
    where: 'A dashed disc, and a dashed lane on the timeline.',
    forms: ['candidate', 'candidates'],
  },
  oldLeader: {
    name: 'old leader',
    sentence:
      'This node still thinks it leads, but can’t commit anything new: another leader was elected, or the others are about to elect one.',
    sections: ['P5.1'],
    where: 'Two rings.',
    forms: ['old leader'],
  },
  paused: {
    name: 'frozen',
    sentence: 'The node does nothing while time goes on. Its messages wait until it’s resumed.',
    sections: [],
    where: 'Two bars on its disc.',
  },
  election: {
    name: 'election timeout',
    sentence: 'The node hasn’t heard from a leader for too long, so it becomes a candidate.',
    sections: ['P5.2'],
    where: 'A triangle on the timeline.',
  },
  preVote: {
    name: 'pre-vote',
    sentence: 'The node hasn’t heard from a leader for too long, so it asks whether it could win.',
    sections: ['T9.6'],
    where: 'A faint triangle on the timeline.',
    forms: ['pre-vote', 'pre-votes'],
  },
  commit: {
    name: 'entry committed',
    sentence: 'The leader knows that entries up to this index are on enough disks.',
    sections: ['P5.3', 'P5.4.2'],
    where: 'A number on the leader’s lane.',
  },
  snapshot: {
    name: 'snapshot',
    sentence: 'The data that the applied entries produced, saved in place of those entries.',
    sections: ['P7'],
    where: 'The first cell of a log, with a spine.',
    forms: ['snapshot', 'snapshots'],
  },
  members: {
    name: 'members',
    sentence: 'From here on, another list of voters counts.',
    sections: ['P6'],
    where: 'A square on the timeline.',
  },
  handover: {
    name: 'TimeoutNow',
    sentence: 'The leader tells the node that should take over to start an election at once.',
    sections: ['T3.10'],
    where: 'A bolt.',
    forms: ['TimeoutNow'],
  },
  restart: {
    name: 'restart',
    sentence: 'The node is back, with everything that was on its disk.',
    sections: [],
    where: 'A ring on the timeline.',
  },
  crash: {
    name: 'crash',
    sentence: 'The node is down. What was only in its memory is lost.',
    sections: [],
    where: 'A cross on the timeline.',
  },
  lost: {
    name: 'lost',
    sentence:
      'A message that doesn’t arrive. A leader sends its entries again. A lost vote isn’t asked for again here, so at worst the election fails and another follows.',
    sections: ['P5.5'],
    where: 'A small cross where its way ends.',
  },
  violation: {
    name: 'violation',
    sentence: 'A property that Raft promises doesn’t hold here.',
    sections: ['P Fig. 3'],
    where: 'A red line through all lanes.',
  },

  entry: {
    name: 'entry',
    sentence: 'One command in a log, with its index and the term in which a leader took it.',
    sections: ['P5.3'],
    where: 'A cell of the logs, in its term’s colour.',
    forms: ['entry', 'entries'],
  },
  log: {
    name: 'log',
    sentence: 'A node’s list of entries. Nodes that run the same list in the same order end up with the same data.',
    sections: ['P2', 'P5.3'],
    where: 'A row of cells for each node.',
    forms: ['log', 'logs'],
  },
  committed: {
    name: 'committed',
    sentence: 'Decided for good. Raft promises that every later leader has this entry, and that no other ever replaces it.',
    sections: ['P5.3', 'P5.4'],
    where: 'Full cells, up to the line through the logs.',
    forms: ['committed'],
  },
  dict: {
    name: 'data',
    sentence: 'The keys and values that clients read and write. Committed commands change them. The paper calls this the state machine.',
    sections: ['P2'],
    where: 'Under the logs.',
    forms: ['data'],
  },
  vote: {
    name: 'vote',
    sentence: 'A node gives at most one in each term, to the first candidate whose log isn’t older than its own.',
    sections: ['P5.2', 'P5.4.1'],
    where: 'A request is a diamond on its way.',
    forms: ['vote', 'votes'],
  },
  heartbeat: {
    name: 'heartbeat',
    sentence: 'A message without entries. It tells the others that the leader is still there, and how far the log is committed.',
    sections: ['P5.2'],
    where: 'A small dot on its way.',
    forms: ['heartbeat', 'heartbeats'],
  },
  index: {
    name: 'index',
    sentence: 'An entry’s place in its log, from 1.',
    sections: ['P5.3'],
    where: 'Over the columns of the logs.',
    forms: ['index'],
  },
  nextIndex: {
    name: 'nextIndex',
    sentence:
      'The entry that a leader will send next to this follower. At first it’s a guess. When the follower refuses, the leader goes further back.',
    sections: ['P5.3', 'P Fig. 2'],
    where: 'A triangle under the follower’s log, as the leader sees it.',
    forms: ['nextIndex'],
  },
  matchIndex: {
    name: 'matchIndex',
    sentence: 'The leader knows that the follower’s log matches its own up to this entry.',
    sections: ['P Fig. 2'],
    where: 'A dot under the follower’s log, as the leader sees it.',
    forms: ['matchIndex'],
  },
  applied: {
    name: 'applied',
    sentence: 'The node has run this entry’s command on its own data. It does that once it knows that the entry is committed.',
    sections: ['P5.3', 'P Fig. 2'],
    where: 'The line under a node’s log.',
  },
  noOp: {
    name: 'no-op',
    sentence: 'An entry that changes nothing. A new leader writes one so that older entries can be committed with it.',
    sections: ['P8'],
    forms: ['no-op', 'no-ops'],
  },
  voter: {
    name: 'voter',
    sentence: 'A node that counts towards a majority, in elections and when entries are committed.',
    sections: ['P6'],
    forms: ['voter', 'voters'],
  },
  lease: {
    name: 'lease',
    sentence:
      'For a while after a majority has replied, no other node can be elected. So the leader may answer reads without asking again.',
    sections: ['T6.4.1'],
    where: 'In the panel of a leader, when you select it.',
    forms: ['lease', 'leases'],
  },
} satisfies Record<string, GlossaryEntry>;

export const glossaryWords = {
  terms: terms as Readonly<Record<keyof typeof terms, GlossaryEntry>>,
  now: (value: string) => `Now: ${value}`,
  /** Lists the nodes to which a term such as "leader" currently applies. */
  nodes: (ids: readonly NodeId[]): RichText => (ids.length === 0 ? ['Now: none'] : say`Now: ${nodeCommaList(ids)}`),
};
