import { expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import { makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import { traceEvent } from '../../../trace/event.testkit.ts';
import { restoredSnapshotIndex } from './KeyValueDataPanel.tsx';

const installed = note('snapshotInstalled', 'keepsTail', {
  lastIncludedIndex: 12,
  lastIncludedTerm: 3,
  haveTerm: null,
  kept: 0,
  dropped: 0,
});
const taken = note('snapshotTaken', 'mayCompact', { from: 0, to: 12, term: 3, bytes: 90 });
const node = makeNodeFrame('S1', { snapshotIndex: 12, lastApplied: 12 });
const at = (id: number, of: string, notes: readonly (typeof taken)[]) => traceEvent({ id, time: id, node: of, notes });

it('a node’s data counts as restored after a snapshot install or a restart, until it applies an entry', () => {
  expect(restoredSnapshotIndex(node, [at(1, 'S1', [installed])], 1)).toBe(12);
  const restart = traceEvent({ id: 1, time: 1, kind: 'command', node: 'S1', command: { type: 'restart', node: 'S1' } });
  expect(restoredSnapshotIndex(node, [restart], 1)).toBe(12);
  expect(restoredSnapshotIndex({ ...node, lastApplied: 13 }, [at(1, 'S1', [installed])], 1)).toBeNull();
});

it('a node’s data doesn’t count as restored after its own snapshot, another node’s install or a future install', () => {
  expect(restoredSnapshotIndex(node, [at(1, 'S1', [installed]), at(2, 'S1', [taken])], 2)).toBeNull();
  expect(restoredSnapshotIndex(node, [at(1, 'S2', [installed])], 1)).toBeNull();
  expect(restoredSnapshotIndex(node, [at(1, 'S2', []), at(2, 'S1', [installed])], 1)).toBeNull();
});
