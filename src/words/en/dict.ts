/** The dicts of all nodes, side by side. */
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { DictColumn, DictSummary } from '../../session/facts/dictionaries.ts';
import { say, type Text } from '../text.ts';
import { agree, clip, nodes } from './nouns.ts';

export const dict = {
  title: 'Dictionary',
  subtitle: 'applied entries only',
  plainTitle: 'Data',
  plainSubtitle: 'what each node has stored',
  key: 'key',
  applied: 'applied',
  down: 'down',
  appliedUpTo: (index: LogIndex) => `applied ${index}`,
  empty: (coming: string | null) => `${coming === null ? 'A value' : clip(coming, 24)} appears here once it’s committed.`,
  summary,
  foot,
  restoredTitle: (node: NodeId, index: LogIndex) =>
    `${node} restored its data from the snapshot up to entry ${index}, and hasn’t applied anything since.`,
};

/** The line over the table: who is behind, or that something is wrong. */
function summary(fact: DictSummary): Text {
  switch (fact.kind) {
    case 'nothing':
      return [];
    case 'wrong':
      return say`${nodes(fact.nodes)} applied as many entries, but their data differs: State Machine Safety is broken`;
    case 'behind':
      return say`${nodes(fact.nodes)} ${agree(fact.nodes.length, 'is', 'are')} behind`;
    case 'agree':
      return [fact.all ? 'all nodes agree' : 'all running nodes agree'];
  }
}

/** Under a column: how far it is behind, whether a snapshot has just made it (`restored` up to there), or why it is empty. */
function foot(column: Pick<DictColumn, 'down' | 'wrong' | 'behind'>, restored: LogIndex | null): string {
  if (column.down) return 'memory lost';
  if (column.wrong) return 'differs';
  const behind = column.behind > 0 ? `${column.behind} behind` : '';
  if (restored === null) return behind;
  return behind === '' ? `restored ≤${restored}` : `restored ≤${restored}, ${behind}`;
}
