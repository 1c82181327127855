import { expect, it } from 'vitest';
import { makeEntries, makeFrame, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import { logMatrixWords } from '../../../i18n/en/logWords.ts';
import { TERM_ONLY_CELL_WIDTH } from './geometry.ts';
import { layOutLogsPicture } from './LogsPicture.tsx';

const WIDTH = 760;
const log = (length: number): number[] => Array.from({ length }, () => 1);
const pictured = (length: number, commitIndex: number) => {
  const nodes = ['S1', 'S2', 'S3'].map((id) => makeNodeFrame(id, { entries: makeEntries(log(length)), commitIndex, durableIndex: length }));
  return layOutLogsPicture(makeFrame(nodes), WIDTH, logMatrixWords.need);
};

it('the logs picture shows short logs in full', () => {
  const { model, before, after } = pictured(5, 5);
  expect([model.axis.base, before, after]).toEqual([0, 0, 0]);
});

it('the logs picture shows the newest entries of long logs, counts the rest and fits its width', () => {
  const { model, sizes, before, after } = pictured(3000, 2999);
  expect(after).toBe(0);
  expect(before).toBe(model.axis.base);
  expect(model.axis.last).toBe(3001);
  expect(sizes.rowHeaderWidth + model.width).toBeLessThanOrEqual(WIDTH);
  expect(3000 - before).toBeGreaterThan(8);
});

it('the logs picture includes the commit index even if many entries follow it', () => {
  const { model, before, after, sizes } = pictured(300, 20);
  expect(model.axis.base).toBeLessThan(20);
  expect(model.axis.last).toBeGreaterThan(20);
  expect(before + (model.axis.last - model.axis.base) + after).toBe(300);
  expect(sizes.rowHeaderWidth + model.width).toBeLessThanOrEqual(WIDTH);
});

it('cells get narrower before a note pushes entries out', () => {
  const frame = makeFrame([
    makeNodeFrame('S1', { entries: makeEntries([1, 2, 4]) }),
    ...['S2', 'S3'].map((id) => makeNodeFrame(id, { entries: makeEntries([1, 3, 5]), commitIndex: 3 })),
  ]);
  const { model, before, after } = layOutLogsPicture(frame, 488, logMatrixWords.need);
  expect([model.doomedBlocks.length, before, after]).toEqual([1, 0, 0]);
});

it('cells show only their term if that keeps the newest entries in the picture', () => {
  const { sizes, before, after } = pictured(18, 0);
  expect([sizes.cell, before, after]).toEqual([TERM_ONLY_CELL_WIDTH, 0, 0]);
  expect(pictured(18, 18).sizes.cell).toBeGreaterThan(TERM_ONLY_CELL_WIDTH);
  expect(pictured(300, 0).sizes.cell).toBeGreaterThan(TERM_ONLY_CELL_WIDTH);
});
