/** Keeps the reports from stating two leaders in a term as a fact if the check of Election Safety doubts those lines. */
import { violationDoubtDetector } from '../checks/findings.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import type { LineRef } from '../references.ts';
import type { LeaderChangeReport, LeaderLossStatement } from './leaderReport.ts';

const keyOf = ({ file, line }: LineRef): string => `${file} ${line}`;

/** Returns the trace's reports, with the doubted statements about two leaders marked and listed last. */
export function markDoubtedLeaders(trace: ImportedTrace): LeaderChangeReport[] {
  const { events, why } = trace;
  const eventByLine = new Map(why.flatMap(({ twoLeaders }) => twoLeaders.flatMap(({ lines }) => lines)).map((line) => [keyOf(line), -1]));
  if (eventByLine.size === 0) return [...why];
  events.forEach((event, at) => {
    if (eventByLine.get(keyOf(event)) === -1) eventByLine.set(keyOf(event), at);
  });
  const reasonToDoubt = violationDoubtDetector(trace);
  const isDoubted = ({ lines, term, who: [one = '', other = ''] }: LeaderLossStatement): boolean => {
    const [first = -1, second = -1] = lines.map((line) => eventByLine.get(keyOf(line)));
    if (term === null || first < 0 || second < 0) return false;
    const lanes = [events.laneOf(first), events.laneOf(second)] as const;
    return reasonToDoubt({ kind: 'twoLeaders', term, leaders: [one, other], lanes, events: [first, second] }) !== null;
  };
  return why.map((report) => ({
    ...report,
    twoLeaders: [
      ...report.twoLeaders.filter((each) => !isDoubted(each)),
      ...report.twoLeaders.filter(isDoubted).map((each) => ({ ...each, kind: 'possiblyTwoLeaders' as const })),
    ],
  }));
}
