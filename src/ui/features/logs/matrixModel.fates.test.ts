import { describe, expect, it } from 'vitest';
import { makeEntries, makeFrame, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import { decodeLogCellStatus, visibleLegendItems, encodeLogCellStatuses } from './matrixModel.ts';

const leader = makeNodeFrame('S1', {
  role: 'leader',
  currentTerm: 3,
  entries: makeEntries([1, 3, 3, 3]),
  commitIndex: 2,
  durableIndex: 3,
});
const slowDisk = makeNodeFrame('S2', { entries: makeEntries([1, 3]), durableIndex: 1 });
const stray = makeNodeFrame('S3', { entries: makeEntries([1, 2]) });
const frame = makeFrame([leader, slowDisk, stray]);

describe('the cells of a row', () => {
  it('are encoded as one status letter per column, with a space for no entry', () => {
    expect(encodeLogCellStatuses(frame, leader, 1, 5)).toBe('ccdm ');
    expect(encodeLogCellStatuses(frame, slowDisk, 1, 3)).toBe('ch ');
    expect(encodeLogCellStatuses(frame, stray, 1, 3)).toBe('cx ');
  });

  it('are blank under a snapshot, which is drawn as one', () => {
    const compacted = makeNodeFrame('S1', { snapshotIndex: 2, snapshotTerm: 1, entries: makeEntries([1], 2), commitIndex: 3 });
    expect(encodeLogCellStatuses(makeFrame([compacted]), compacted, 1, 4)).toBe('  c ');
  });

  it('can be decoded to their statuses', () => {
    expect([0, 1, 2].map((at) => decodeLogCellStatus('hx ', at))).toEqual(['committedHere', 'doomed', null]);
    expect(decodeLogCellStatus('c', 5)).toBeNull();
  });
});

describe('the legend', () => {
  it('lists only what is on screen', () => {
    expect(visibleLegendItems(frame, ['cc', 'c '], false)).toEqual(['committed', 'applied']);
    expect(visibleLegendItems(frame, ['cd', 'mx'], true)).toEqual([
      'committed',
      'durable',
      'memory',
      'doomed',
      'applied',
      'matchIndex',
      'nextIndex',
    ]);
    expect(visibleLegendItems(makeFrame([makeNodeFrame('S1')]), ['  '], false)).toEqual([]);
  });

  it('includes “down” and “applied” for a down node with applied entries', () => {
    const down = makeFrame([makeNodeFrame('S1', { status: 'down', entries: makeEntries([1]), lastApplied: 1 })]);
    expect(visibleLegendItems(down, ['d'], false)).toEqual(['durable', 'down', 'applied']);
  });
});
