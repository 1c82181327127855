import { describe, expect, it } from 'vitest';
import type { ClientOperation } from '../../../trace/client.ts';
import { clientOperationLabels } from '../../../i18n/en/operationWords.ts';
import { axisTicks, findNearestOperationBar, layOutOperationBars, pickFittingLabel, timeToX } from './laneLayout.ts';

const operation = (number: number, begunAt: number, endedAt: number | null): ClientOperation => ({
  client: 'c1',
  number,
  asks: { op: 'propose', command: { append: ['list', `c1.${number}`] } },
  begunAt,
  endedAt,
  outcome: endedAt === null ? 'open' : 'ok',
  result: endedAt === null ? null : number,
  requests: [],
  attempts: 1,
});
const bars = (of: readonly ClientOperation[]) => layOutOperationBars(of, scale, clientOperationLabels);
const scale = { now: 3000, span: 2000, width: 400 };
const all = [operation(1, 100, 900), operation(2, 800, 1200), operation(3, 2000, 2500), operation(4, 2900, null)];

describe('client lanes', () => {
  it('put the current time at the right edge', () => {
    expect([timeToX(3000, scale), timeToX(1000, scale)]).toEqual([400, 0]);
  });

  it('show operations that overlap the window, and extend pending ones past the edge', () => {
    const shown = bars(all);
    expect(shown.map(({ operation: { number } }) => number)).toEqual([2, 3, 4]);
    expect(shown[0]?.x).toBeLessThan(0);
    expect(shown[1]).toMatchObject({ x: 200, width: 100 });
    expect((shown[2]?.x ?? 0) + (shown[2]?.width ?? 0)).toBeGreaterThan(scale.width);
  });

  it('use the longest label that fits before the next operation', () => {
    expect([60, 30, 10].map((room) => pickFittingLabel(['abcdefgh', 'abc', 'a'], room))).toEqual(['abcdefgh', 'abc', 'a']);
    expect(pickFittingLabel(['abc', 'a'], 3)).toBe('');
    expect(bars(all)[1]?.label).toBe('append c1.3 to list → 3');
    expect(bars([operation(1, 2000, 2010), operation(2, 2500, 2600)])[0]?.label).toBe('c1.1 → 1');
  });

  it('find the operation nearest to the pointer', () => {
    const shown = bars(all);
    expect(findNearestOperationBar(shown, 250)?.operation.number).toBe(3);
    expect(findNearestOperationBar(shown, 310)?.operation.number).toBe(3);
    expect(findNearestOperationBar(shown, 399)?.operation.number).toBe(4);
    expect(findNearestOperationBar([], 10)).toBeNull();
  });

  it('have axis ticks at round times, none before 0', () => {
    expect(axisTicks(scale).filter((time) => time <= scale.now)).toEqual([1000, 1500, 2000, 2500, 3000]);
    expect(axisTicks({ ...scale, now: 100 })[0]).toBe(0);
  });
});
