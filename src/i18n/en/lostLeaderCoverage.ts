/** Writes the note on incomplete logs that ends the report on a lost leader. */
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { formatMemberNames, joinSentences } from './lostLeaderClauses.ts';
import { pluralize } from './nouns.ts';

export const INTERLEAVED_NOTE =
  'Several nodes’ lines may be interleaved without host names, though one node’s log can look the same. Stops, freezes and connection errors may be missed, and this report may be wrong. Export the logs unfiltered, with the host of each line or as one file per node.';

/** Says which logs are missing, filtered or interleaved, and what can't be concluded as a result. Empty if none is. */
export function describeMissingLogs(report: LeaderChangeReport, change = report.changes[report.main]): string {
  const { missing, hasUnnamed, lacksMajority, filtered, unidentified, isInterleaved = false } = report.coverage;
  const logsOf = (all: readonly string[]): string => `The ${pluralize(all.length, 'log', 'logs')} of ${formatMemberNames(all)}`;
  const leader = change === undefined ? report.firstLeader?.who[0] : change.from;
  const isUnnamed = hasUnnamed && !report.isSingleServer && !isInterleaved;
  const isMissing = missing.length > 0 || isUnnamed;
  const unreported = [
    ...new Set(
      (change?.went ?? [])
        .flatMap((each) => each.span?.evidence ?? each)
        .filter(({ kind }) => kind === 'lossUnreported')
        .flatMap(({ who }) => who),
    ),
  ];
  const silence =
    unreported.length === 0
      ? 'Silence there is no evidence.'
      : `So ${formatMemberNames(unreported)} may have written other lines meanwhile: only the missing report of the lost leader counts.`;
  return joinSentences(
    isInterleaved ? INTERLEAVED_NOTE : '',
    missing.length === 0
      ? ''
      : `${logsOf(missing)} ${unidentified === undefined && !isInterleaved ? pluralize(missing.length, 'is', 'are') : 'may be'} missing.`,
    unidentified === undefined
      ? ''
      : `No line says which node wrote ${formatMemberNames(unidentified)}, so one node may appear under two names. Include the lines of each node’s start.`,
    isUnnamed
      ? `If the cluster has ${missing.length === 0 ? 'other' : 'more'} nodes, their logs are missing${missing.length === 0 ? '' : ' too'}.`
      : '',
    typeof leader === 'string' && missing.includes(leader)
      ? `Only ${formatMemberNames([leader])}’s own log can show ${change === undefined ? 'for how long it led' : 'whether it was told to stop, crashed or kept running'}.`
      : '',
    isMissing && lacksMajority ? 'The nodes without a log can be a majority, and may have had a leader that no line here shows.' : '',
    filtered.length === 0
      ? ''
      : `${logsOf(filtered)} ${pluralize(filtered.length, 'has', 'have')} no ordinary lines, as after grep or at level “warn”. ${silence}`,
  );
}
