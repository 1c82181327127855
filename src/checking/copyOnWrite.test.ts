import { describe, expect, it } from 'vitest';
import { CopyOnWriteArray, CopyOnWriteMap, CopyOnWriteIntMap } from './copyOnWrite.ts';

describe('CopyOnWriteArray', () => {
  it('stores values across chunks and allows holes', () => {
    const array = new CopyOnWriteArray<number>();
    array.set(700, 7);
    array.set(1, 1);
    expect([array.get(700), array.get(1), array.get(2), array.get(9000), array.length]).toEqual([7, 1, undefined, undefined, 701]);
  });

  it('keeps a clone and its original independent, whichever is written first', () => {
    const first = new CopyOnWriteArray<string>();
    for (let i = 0; i < 600; i += 1) first.set(i, 'old');
    const second = first.clone();
    const third = second.clone();
    first.set(300, 'first');
    second.set(300, 'second');
    second.set(600, 'more');
    expect([first.get(300), second.get(300), third.get(300)]).toEqual(['first', 'second', 'old']);
    expect([first.length, second.length, third.length]).toEqual([600, 601, 600]);
    expect(third.get(599)).toBe('old');
  });
});

describe('CopyOnWriteIntMap', () => {
  it('stores and deletes values at widely spaced keys', () => {
    const series = new CopyOnWriteIntMap<string>();
    const numbers = [-3, 0, 255, 256, 1_000_000_000, 2 ** 40];
    for (const at of numbers) series.set(at, `${at}`);
    expect([...series.entries()]).toEqual(numbers.map((at) => [at, `${at}`]));
    series.delete(255);
    series.delete(7);
    expect([series.get(-3), series.get(255), series.get(2 ** 40), series.get(1)]).toEqual(['-3', undefined, `${2 ** 40}`, undefined]);
  });

  it('keeps a clone and its original independent, whichever is written first', () => {
    const first = new CopyOnWriteIntMap<number>();
    for (let at = 0; at < 600; at += 1) first.set(at, 1);
    const second = first.clone();
    const third = second.clone();
    first.set(300, 2);
    second.delete(300);
    second.set(600, 3);
    expect([first, second, third].map((series) => [series.get(300), series.get(600), series.get(599)])).toEqual([
      [2, undefined, 1],
      [undefined, 3, 1],
      [1, undefined, 1],
    ]);
  });
});

describe('CopyOnWriteMap', () => {
  it('keeps a clone and its original independent, whichever is written first', () => {
    const first = new CopyOnWriteMap<string, number>();
    first.set('a', 1);
    const second = first.clone();
    const third = first.clone();
    second.set('a', 2);
    first.set('b', 3);
    expect([...first.entries()]).toEqual([
      ['a', 1],
      ['b', 3],
    ]);
    expect([...second.entries()]).toEqual([['a', 2]]);
    expect([...third.entries()]).toEqual([['a', 1]]);
  });
});
