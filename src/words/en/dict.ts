/** The dicts of all nodes, side by side. */
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { DictColumn, DictSummary } from '../../session/facts/dictionaries.ts';
import { joined, say, type Text } from '../text.ts';
import { clip, node } from './nouns.ts';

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
  restoredTitle: (node: NodeId, index: LogIndex) => `${node}’s dict is restored from the snapshot ≤${index}; it has applied nothing since`,
};

/** The line over the table: who is behind, or that something is wrong. */
function summary(fact: DictSummary): Text {
  switch (fact.kind) {
    case 'nothing':
      return [];
    case 'wrong':
      return say`${inRow(fact.nodes)} applied as much and differ: State Machine Safety is broken`;
    case 'behind':
      return say`${inRow(fact.nodes)} behind, not wrong`;
    case 'agree':
      return [fact.all ? 'all nodes agree' : 'all running nodes agree'];
  }
}

function inRow(ids: readonly NodeId[]): Text {
  return joined(
    ids.map((id) => [node(id)]),
    ', ',
  );
}

/** Under a column: how far it is behind, whether a snapshot has just made it (`restored` up to there), or why it is empty. */
function foot(column: Pick<DictColumn, 'down' | 'wrong' | 'behind'>, restored: LogIndex | null): string {
  if (column.down) return 'memory lost';
  if (column.wrong) return 'differs';
  const behind = column.behind > 0 ? `${column.behind} behind` : '';
  if (restored === null) return behind;
  return behind === '' ? `restored ≤${restored}` : `restored ≤${restored}, ${behind}`;
}
