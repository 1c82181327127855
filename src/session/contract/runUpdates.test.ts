import { describe, expect, it } from 'vitest';
import type { ClientSession } from '../../raft/state.ts';
import { makeEntries, makeNodeFrame } from '../facts/frame.testkit.ts';
import type { NodeFrame } from './frame.ts';
import { applyNodeDelta, diffNodeFrames } from './runUpdates.ts';

const session = (seq: number): ClientSession => ({ seq, result: null, usedAt: seq, expired: false });

function passed(before: NodeFrame | null, after: NodeFrame): NodeFrame {
  const delta = diffNodeFrames(before, after);
  return delta === null ? (before as NodeFrame) : applyNodeDelta(before, delta);
}

describe('a node delta', () => {
  const entries = makeEntries([1, 1, 2, 2]);
  const before = makeNodeFrame('S1', { entries, dict: new Map([['x', '1']]), sessions: new Map([['alice', session(1)]]) });

  it('is null when nothing changed', () => {
    expect(diffNodeFrames(before, { ...before })).toBeNull();
  });

  it('contains only the new entries after log compaction', () => {
    const [, , third, fourth] = entries;
    const more = makeEntries([2], 4);
    const after = { ...before, snapshotIndex: 2, snapshotTerm: 1, entries: [third, fourth, ...more] as typeof entries };
    expect(diffNodeFrames(before, after)?.log).toEqual({ drop: 2, keep: 2, append: more });
    expect(passed(before, after)).toEqual(after);
  });

  it('clears a log that a snapshot covers entirely', () => {
    const after = { ...before, snapshotIndex: 4, snapshotTerm: 2, entries: [] };
    expect(passed(before, after)).toEqual(after);
  });

  it('replaces a conflicting log suffix', () => {
    const after = { ...before, entries: [...entries.slice(0, 2), ...makeEntries([3], 2)] };
    expect(diffNodeFrames(before, after)?.log).toMatchObject({ drop: 0, keep: 2 });
    expect(passed(before, after)).toEqual(after);
  });

  it('contains only the changed or deleted keys and the changed sessions', () => {
    const after = {
      ...before,
      dict: new Map([['y', '2']]),
      sessions: new Map<string, ClientSession>([...before.sessions, ['bob', session(3)]]),
    };
    const delta = diffNodeFrames(before, after);
    expect(delta?.dict?.changes).toEqual([
      ['y', '2'],
      ['x', null],
    ]);
    expect(delta?.sessions?.changes).toEqual([['bob', session(3)]]);
    expect(passed(before, after)).toEqual(after);
  });

  it('contains the full state of a new node', () => {
    expect(passed(null, before)).toEqual(before);
  });
});
