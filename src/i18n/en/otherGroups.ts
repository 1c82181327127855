/** Summarises the Raft groups other than the one that a report explains, such as a broker's other queues. */
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { plainText } from '../text.ts';
import { formatMemberNames } from './lostLeaderClauses.ts';
import { countWithNoun, joinWithAnd } from './nouns.ts';

const MAX_OUTCOMES = 4;

function lastOutcome({ changes, firstLeader, remarks }: LeaderChangeReport): string {
  const last = changes.at(-1);
  const led = firstLeader ?? remarks.find(({ kind }) => kind === 'led' || kind === 'newConsumers');
  if (last === undefined) return led === undefined ? 'no line names a leader' : `${formatMemberNames(led.who)} led`;
  return last.to === null ? 'a node was left without a leader' : `${formatMemberNames([last.to])} became leader`;
}

export const otherGroupWords = {
  title: 'Other Raft groups',
  more: (count: number) => `and ${formatWithCommas(count)} more, which --json lists`,
  summary(reports: readonly LeaderChangeReport[]): string {
    const [first, second] = reports;
    if (second === undefined) return first === undefined ? '' : `In one other Raft group, ${lastOutcome(first)}.`;
    const outcomes = [...Map.groupBy(reports, lastOutcome)]
      .sort(([, a], [, b]) => b.length - a.length)
      .slice(0, MAX_OUTCOMES)
      .map(([outcome, { length }]) => `${outcome} in ${length === reports.length ? 'each' : formatWithCommas(length)}`);
    return `Of ${countWithNoun(reports.length, 'other Raft group')}, ${plainText(joinWithAnd(outcomes))}.`;
  },
};
