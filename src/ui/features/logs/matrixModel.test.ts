import { describe, expect, it } from 'vitest';
import { makeEntries, makeFrame, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import type { Envelope } from '../../../trace/event.ts';
import { logMatrixWords } from '../../../i18n/en/logWords.ts';
import { columnX, matrixSizesFor } from './geometry.ts';
import {
  encodeLogCellStatuses,
  violatingEntryIndexes,
  encodeVotersHoldingEntry,
  buildLogMatrixModel,
  selectedLogColumns,
} from './matrixModel.ts';
import { locateEntryOnNodes } from '../../../session/facts/why/whyEntry.ts';

const sizes = matrixSizesFor(3, 41, 'tall');
const leader = makeNodeFrame('S1', { role: 'leader', currentTerm: 3, entries: makeEntries([1, 3]), commitIndex: 1 });
const other = makeNodeFrame('S2', { currentTerm: 3, entries: makeEntries([1, 2, 2]) });
const frame = makeFrame([leader, other, makeNodeFrame('S3')]);

describe('the matrix', () => {
  it('has the commit index, the leader and what the next entry needs to commit', () => {
    const model = buildLogMatrixModel(frame, sizes, logMatrixWords.need, 'leader');
    expect(model.commit).toBe(1);
    expect(model.commitCaption).toBe('needs 1 more');
    expect(model.leader?.id).toBe('S1');
  });

  it('has cells for the entries that are kept behind a snapshot', () => {
    const snapshot = { bytes: 1, keys: 0, sessions: 0, config: leader.config, trailing: makeEntries([1, 1, 1]).slice(1) };
    const node = makeNodeFrame('S1', { snapshotIndex: 3, snapshotTerm: 1, commitIndex: 3, durableIndex: 3, snapshot });
    expect(buildLogMatrixModel(makeFrame([node]), sizes, logMatrixWords.need, 'leader').axis.base).toBe(1);
    expect(encodeLogCellStatuses(makeFrame([node]), node, 1, 4)).toBe(' cc ');
    const peer = makeNodeFrame('S2', { entries: makeEntries([1, 1]), durableIndex: 2 });
    expect(locateEntryOnNodes(makeFrame([node, peer]), node, 2).map(({ holds }) => holds)).toEqual(['snapshot', 'disk']);
  });

  it('is wide enough for every column and for the notes beside the last ones', () => {
    const model = buildLogMatrixModel(frame, sizes, logMatrixWords.need, 'leader');
    expect(model.axis.last).toBe(4);
    expect(model.width).toBeGreaterThanOrEqual(columnX(model.axis, sizes, 5));
    expect(model.width).toBeGreaterThan(columnX(model.axis, sizes, 4) + 90);
  });

  it('marks which voters hold each entry, and none beyond the last entry', () => {
    expect(encodeVotersHoldingEntry(frame, 1, 'disks')).toBe('110');
    expect(encodeVotersHoldingEntry(frame, 2, 'disks')).toBe('100');
    expect(encodeVotersHoldingEntry(frame, 1, 'leader')).toBe('100');
    expect(encodeVotersHoldingEntry(frame, 4, 'disks')).toBe('');
  });
});

describe('highlights', () => {
  const message = {
    type: 'AppendEntries',
    from: 'S1',
    to: 'S2',
    term: 3,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: makeEntries([1, 3]),
    leaderCommit: 0,
    round: 1,
  } as const;
  const envelope: Envelope = { id: 9, message, sentBy: 1, sentAt: 0, deliverAt: 5, lost: null, copyOf: null };

  it('are of a selected entry, or of the entries a selected message carries', () => {
    const flying = makeFrame([leader], { inFlight: [envelope] });
    expect(selectedLogColumns(flying, { kind: 'entry', node: 'S1', index: 7 })).toEqual([7, 7]);
    expect(selectedLogColumns(flying, { kind: 'message', message: 9 })).toEqual([1, 2]);
  });

  it('are none for anything else', () => {
    const heartbeat = makeFrame([leader], { inFlight: [{ ...envelope, message: { ...message, entries: [] } }] });
    expect(selectedLogColumns(heartbeat, { kind: 'message', message: 9 })).toBeNull();
    expect(selectedLogColumns(heartbeat, { kind: 'message', message: 8 })).toBeNull();
    expect(selectedLogColumns(heartbeat, { kind: 'node', node: 'S1' })).toBeNull();
    expect(selectedLogColumns(heartbeat, null)).toBeNull();
  });

  it('mark the entries that broke an invariant, on the nodes it names', () => {
    const status = { number: 4, property: 'Log Matching', section: 'P5.3', sentence: '', figure3: true };
    const violation = {
      property: 'Log Matching',
      time: 1,
      event: 1,
      detail: { kind: 'noVoter', node: 'S1', index: 2 } as const,
      nodes: ['S2'],
      index: 2,
    };
    const broken = makeFrame([leader, other], {
      invariants: [
        { ...status, violation },
        { ...status, violation: null },
      ],
    });
    expect(violatingEntryIndexes(broken, 'S2')).toBe('2');
    expect(violatingEntryIndexes(broken, 'S1')).toBe('');
  });
});
