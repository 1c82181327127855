/** Tests the reading of logs that aren't simply a slice: those with a stale tail, and maps. */
import { describe, expect, it } from 'vitest';
import type { JudgedRun } from './judgeRun.ts';
import { FOLLOWER, RunScript } from './recording.testkit.ts';

const log = (kept: number, terms: readonly number[], more = {}) => ({ kept, terms, lastIndex: null, ...more });
const lastLog = ({ trace }: JudgedRun) => /.*("logFrom":\d+,"log":\[.*?\])/s.exec(trace)?.[1];
const CONFLICT = { finding: undefined, reading: { log: { conflict: expect.any(String) as string } } };

describe('a slice that is longer than the log', () => {
  /** S0 has three entries of term 1, and follows in term 2. */
  function deposed(): RunScript {
    const run = new RunScript({ end: 0 }).elect(0, 1, 1);
    for (const index of [1, 2, 3])
      run.set(0, { end: index, log: log(index, [1]) }).add({ is: 'accepted', n: 0, index, term: 1, slot: index });
    return run.set(0, { term: 2, role: FOLLOWER });
  }
  const overwritten = () => deposed().set(0, { end: 1, log: log(1, [2, 1, 1]) });

  it('is read up to its end after a conflict', () => {
    const run = overwritten().judge();
    expect([run.finding, lastLog(run)]).toEqual([undefined, '"logFrom":1,"log":[2]']);
    expect(
      lastLog(
        overwritten()
          .set(0, { end: 2, log: log(2, [2, 1]) })
          .judge(),
      ),
    ).toBe('"logFrom":2,"log":[2]');
  });

  it('shows a stale entry once the end moves over it', () => {
    expect(lastLog(overwritten().set(0, { end: 2 }).judge())).toBe('"logFrom":2,"log":[1]');
  });

  it('gets no verdict if the end falls without a conflict', () => {
    expect(deposed().set(0, { end: 1 }).judge()).toMatchObject(CONFLICT);
  });

  it('gets no verdict if the tail is written while the end stays', () => {
    expect(
      overwritten()
        .set(0, { log: log(2, [2, 1]) })
        .judge(),
    ).toMatchObject(CONFLICT);
  });
});

describe('a log stored in a map', () => {
  const filled = () => {
    const run = new RunScript({ log: log(0, []) }).elect(0, 1, 1);
    return run.set(0, { log: log(0, [1], { lastKey: 1 }) }).add({ is: 'accepted', n: 0, index: 1, term: 1, slot: 0 });
  };
  const withKey = (lastKey: number) => filled().set(0, { log: log(1, [1], { lastKey }) });

  it('is read unless its keys have a gap', () => {
    expect(lastLog(withKey(2).judge())).toBe('"logFrom":2,"log":[1]');
    expect(withKey(3).judge()).toMatchObject(CONFLICT);
  });

  it('gets no verdict if it is written without the lock', () => {
    expect(filled().add({ is: 'unguardedMap', n: 0 }).judge()).toMatchObject(CONFLICT);
  });
});
