// etcd 3.4 logs Raft's lines in whole seconds, and its other lines in microseconds.
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importTexts } from '../read.testkit.ts';
import type { LeaderChange } from './leaderReport.ts';

const [A, B] = ['a1'.repeat(8), 'b2'.repeat(8)];
const raft = (second: number, text: string): string => `raft2026/06/01 10:00:${second} INFO: ${text}\n`;
const other = (second: number, text: string): string => `2026-06-01 10:00:${second.toFixed(6)} W | ${text}\n`;

/** The leader is killed at 40.8 s, and its successor wins between 41 s and `refusedAt`. */
function failover(refusedAt: number, setting = 'election = 1000ms'): LeaderChange {
  const start = other(10, `embed: ${setting}`) + other(10, 'embed: ready to serve client requests');
  const follower = [
    raft(11, `raft.node: ${B} elected leader ${A} at term 2`),
    other(40.8, `rafthttp: failed to read ${A} on stream Message (unexpected EOF)`),
    raft(41, `${B} is starting a new election at term 2`),
    raft(41, `${B} became candidate at term 3`),
    raft(41, `raft.node: ${B} lost leader ${A} at term 3`),
    raft(41, `${B} became leader at term 3`),
    other(refusedAt, `rafthttp: health check for peer ${A} could not connect: connection refused`),
  ];
  const { why } = importTexts(start + raft(11, `${A} became leader at term 2`), start + follower.join(''));
  return assertDefined(why[0]?.changes[0], 'a change');
}

it('uses the successor’s election timeout to bound the time without a leader', () => {
  expect(failover(41.9).withoutLeaderMs).toEqual([600, 1100]);
});

it('goes by the timestamps alone if the timeout isn’t logged, or doesn’t fit them', () => {
  expect(failover(41.9, 'name = n').withoutLeaderMs).toEqual([200, 1100]);
  expect(failover(41.35).withoutLeaderMs).toEqual([200, 550]);
});

it('lists the election before the line that follows it', () => {
  expect(failover(41.9).went.map(({ kind }) => kind)).toEqual(['led', 'logStops', 'closed', 'missed', 'elected', 'refused']);
});
