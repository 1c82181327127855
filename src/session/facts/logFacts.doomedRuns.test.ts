import { describe, expect, it } from 'vitest';
import { nodesAtHighestCommit, entryCommitStatus } from './clusterFacts.ts';
import { findDoomedEntryBlocks } from './logFacts.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';

const config = makeVoterConfig(5);
const node = (id: string, terms: number[], is = {}) => makeNodeFrame(id, { config, entries: makeEntries(terms), ...is });

describe('blocks of doomed entries', () => {
  it('merge adjacent rows that will lose the same entry', () => {
    const frame = makeFrame([
      node('S1', [1, 3], { commitIndex: 2 }),
      node('S2', [1, 3]),
      node('S3', [1, 2, 2, 2]),
      node('S4', [1, 2, 2]),
      node('S5', [1, 3], { role: 'leader', currentTerm: 4 }),
    ]);
    expect(findDoomedEntryBlocks(frame)).toEqual([
      { fromRow: 2, toRow: 3, from: 2, to: 4, copies: 2, voters: 5, why: 'never', leader: 'S5', believers: [] },
    ]);
  });

  it('stay apart when a row lies between, or when the entries differ', () => {
    const frame = makeFrame([node('S1', [2]), node('S2', [4], { commitIndex: 1 }), node('S3', [2]), node('S4', [3]), node('S5', [4])]);
    expect(findDoomedEntryBlocks(frame).map(({ fromRow, toRow, copies }) => [fromRow, toRow, copies])).toEqual([
      [0, 0, 2],
      [2, 2, 2],
      [3, 3, 1],
    ]);
  });

  it('only list the nodes that believe in the commit if a bug is on or a property is violated', () => {
    const nodes = [node('S1', [1, 3], { commitIndex: 2 }), node('S2', [1, 2], { role: 'leader', currentTerm: 4 }), node('S3', [1, 2])];
    const violation = {
      property: 'Commit Rule',
      time: 1,
      event: 1,
      detail: { kind: 'noVoter', node: 'S1', index: 2 } as const,
      nodes: [],
      index: 2,
    };
    const invariants = [{ number: 9, property: 'Commit Rule', section: 'P5.4.2', sentence: '', figure3: false, violation }];
    for (const unsound of [{ bugs: ['commits-old-term'] }, { invariants }]) {
      const frame = makeFrame(nodes, unsound);
      expect(findDoomedEntryBlocks(frame).at(-1)).toMatchObject({ from: 2, why: 'believed', believers: ['S1'] });
      // Only S1 considers its entry committed. The other nodes' entries aren't marked as doomed.
      expect(frame.nodes.map((each) => entryCommitStatus(frame, each, 2))).toEqual(['believed', 'durable', 'durable']);
      expect(nodesAtHighestCommit(frame)).toEqual(['S1']);
    }
  });

  it('do not claim “never” while nothing is committed there', () => {
    const frame = makeFrame([node('S1', [3], { role: 'leader', currentTerm: 3 }), node('S2', [2])]);
    expect(findDoomedEntryBlocks(frame)[0]).toMatchObject({ why: 'leader', leader: 'S1' });
  });

  it('report an entry that is doomed despite being on a majority (Figure 8)', () => {
    const frame = makeFrame([
      node('S1', [1, 2]),
      node('S2', [1, 2]),
      node('S3', [1, 2]),
      node('S4', [1, 3], { commitIndex: 2 }),
      node('S5', [1, 3], { role: 'leader', currentTerm: 5 }),
    ]);
    expect(findDoomedEntryBlocks(frame)[0]).toMatchObject({ why: 'many', copies: 3, voters: 5 });
  });

  it('are absent if no logs conflict', () => {
    expect(findDoomedEntryBlocks(makeFrame([node('S1', [1, 2], { commitIndex: 2 }), node('S2', [1])]))).toEqual([]);
  });
});
