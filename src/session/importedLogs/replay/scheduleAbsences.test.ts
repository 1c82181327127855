import { expect, it } from 'vitest';
import type { NodeAbsence } from './nodeAbsence.ts';
import type { ElectionTiming } from './placeAbsences.ts';
import { type AbsenceChange, scheduleAbsences } from './scheduleAbsences.ts';

const won = (winner: number, time: number): ElectionTiming => ({
  time,
  lostAt: time,
  behind: [],
  campaignedAt: time,
  lastWriteAt: undefined,
  candidates: [winner],
  lostCampaigns: new Map(),
  hasWinner: true,
  isForced: false,
  voters: [0, 1, 2],
  handedOverBy: undefined,
  inferred: [],
  mayLackLines: true,
});
const ELECTIONS = [won(0, 0), won(1, 100_000)];
const down = (node: number, from: number, until = Infinity, certain = true): NodeAbsence => ({ node, kind: 'down', certain, from, until });
const show = ({ node, kind, isReturn, certain }: AbsenceChange): string => `${node} ${isReturn ? 'back' : kind}${certain ? '' : '?'}`;
const schedule = (absences: readonly NodeAbsence[], elections = ELECTIONS): string[] =>
  scheduleAbsences(elections, absences).map(({ before, afterWrites }) =>
    [...before.map(show), 'vote', ...afterWrites.map(show)].join(', '),
  );

it('puts a fault into the chapter of the election that it leads to', () => {
  expect(schedule([down(2, 10, 20), down(0, 99_000, 200_000)])).toEqual(['vote, 2 down, 2 back', '0 down, vote, 0 back']);
});

it('lets a needed voter return early if its return was logged just after the election', () => {
  expect(schedule([down(0, 10, 105_000), down(2, 20, 101_000)])[1]).toBe('0 down, 2 down, 2 back, vote, 0 back');
});

it('assumes the return of a needed voter only if its absence is in doubt', () => {
  expect(schedule([down(0, 10), down(2, 20, Infinity, false)])[1]).toBe('0 down, 2 down?, 2 back?, vote');
  expect(schedule([down(0, 10), down(2, 20)])[1]).toBe('0 down, 2 down, vote');
});

it('lets a winner win before it fails', () => {
  expect(schedule([down(1, 98_000)])[1]).toBe('vote, 1 down');
});

it('doesn’t let the late term of a cut-off node move later faults before a win', () => {
  const elections = [won(0, 0), { ...won(0, 300_000), hasWinner: false }, won(1, 100_000)];
  expect(schedule([down(2, 200_000)], elections)).toEqual(['vote', 'vote', 'vote, 2 down']);
});

it('shows four of a term’s many short absences, and counts the others', () => {
  const [first] = scheduleAbsences(
    ELECTIONS,
    Array.from({ length: 1000 }, (_, i) => down(2, 10 * i + 1, 10 * i + 5)),
  );
  expect([first?.afterWrites.length, first?.omittedAbsences]).toEqual([8, 996]);
});

it('doesn’t assume the crash of a server whose log ends, if the winner needed its vote', () => {
  const second: ElectionTiming = { ...won(1, 100_000), inferred: [{ node: 2, kind: 'logEnds', until: Infinity }] };
  expect(schedule([down(0, 10)], [won(0, 0), second])[1]).toBe('0 down, vote');
  expect(schedule([], [won(0, 0), second])[1]).toBe('2 logEnds, vote');
});

it('doesn’t assume the crash of a node whose log ends, if it wins later', () => {
  const first: ElectionTiming = { ...won(0, 0), inferred: [{ node: 1, kind: 'logEnds', until: Infinity }] };
  expect(schedule([], [first, won(1, 100_000)])).toEqual(['vote', 'vote']);
});

it('lets a leader that was told to leave change the voters before it stops', () => {
  const [first] = scheduleAbsences([{ ...won(0, 0), lastWriteAt: 30 }], [down(2, 10), down(0, 20)]);
  expect([first?.beforeWrites.map(show), first?.afterWrites.map(show)]).toEqual([['2 down'], ['0 down']]);
});
