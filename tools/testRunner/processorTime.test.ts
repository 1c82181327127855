import { expect, test } from 'vitest';
import { parseStat, TreeTime } from './processorTime.mjs';

/** The ticks counted for the tree of process 10. Each sample lists `[pid, parent, ticks]`. */
function ticksOf(...samples: [number, number, number][][]): number {
  const time = new TreeTime(10);
  for (const sample of samples) {
    const processes = new Map(sample.map(([pid, parent, ticks]) => [pid, { pid, parent, ticks }]));
    time.add([...processes.keys()], (pid) => processes.get(pid) ?? null);
  }
  return time.ticks;
}

test('CPU time includes descendants in any listing order, and excludes other processes', () => {
  expect(
    ticksOf([
      [5, 11, 4],
      [10, 1, 1],
      [11, 10, 2],
      [20, 1, 100],
    ]),
  ).toBe(7);
});

test('a child that its parent waited for counts once', () => {
  expect(
    ticksOf(
      [
        [10, 1, 1],
        [11, 10, 20],
      ],
      [[10, 1, 26]],
    ),
  ).toBe(26);
});

test('an orphan counts, also after it has ended', () => {
  expect(
    ticksOf(
      [
        [10, 1, 1],
        [11, 10, 0],
        [12, 11, 20],
      ],
      [
        [10, 1, 1],
        [12, 1, 30],
      ],
      [[10, 1, 1]],
      [[10, 1, 3]],
    ),
  ).toBe(33);
});

test('a PID reused by an unrelated process doesn’t count', () => {
  expect(
    ticksOf(
      [
        [10, 1, 1],
        [11, 10, 2],
      ],
      [[10, 1, 3]],
      [
        [10, 1, 3],
        [11, 1, 100],
      ],
    ),
  ).toBe(3);
});

test('a process outside the tree is read only once', () => {
  const time = new TreeTime(10);
  const read: number[] = [];
  for (let sample = 0; sample < 3; sample += 1)
    time.add([10, 20], (pid) => {
      read.push(pid);
      return { pid, parent: 1, ticks: 0 };
    });
  expect(read).toEqual([10, 20, 10, 10]);
});

test('parseStat handles a program name with spaces and parentheses', () => {
  const line = '4321 (Web (a) b) S 4300 4321 1 0 -1 4194560 100 200 0 0 7 3 20 10 20 0 11 0 555';
  expect(parseStat(line)).toEqual({ pid: 4321, parent: 4300, ticks: 40 });
});
