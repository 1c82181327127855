/** Ranks leader changes, and the reports of several clusters, by severity. */
import { isInitialElection, type LeaderChange, type LeaderChangeReport } from './leaderReport.ts';

/** Returns the report on lost leaders to show first: that of the cluster with the most unintended time without a leader. */
export function mostSevereLeaderReport(reports: readonly LeaderChangeReport[]): LeaderChangeReport | undefined {
  const weights = reports.map(({ changes }) => totalSeverity(changes));
  return reports[weights.indexOf(weights.reduce((a, b) => Math.max(a, b), 0))];
}

/**
 * Returns a change's weight for ranking. A loss counts by its duration. An intended change counts less than any loss, and a
 * shutdown at the end of the logs counts least.
 */
function severityOf(change: LeaderChange): number {
  const { wanted, to, withoutLeaderMs } = change;
  if (isInitialElection(change)) return 1e-7 + (withoutLeaderMs?.[0] ?? 0) / 2;
  if (wanted) return to === null ? 1e-9 : 1e-6;
  // Cap the upper bound, since a wide range only means that little is known.
  const [min, max] = withoutLeaderMs ?? [0, 0];
  const shown = Math.min(max, Math.max(min, to === null ? (change.leaderless?.ms ?? 0) : 0) + 1000);
  // A cluster without a majority may log nothing more, so its outage can seem to last no time.
  return 1 + (to === null && change.delay?.cause === 'noMajority' ? Math.max(shown, 1000) : shown);
}

const totalSeverity = (changes: readonly LeaderChange[]): number => changes.reduce((sum, change) => sum + severityOf(change), 0);

/** Groups leader changes by cause. The most severe group comes first, and so does the most severe change within each group. */
export function groupChangesByCause(changes: readonly LeaderChange[]): LeaderChange[][] {
  const sorted = changes.toSorted((a, b) => severityOf(b) - severityOf(a));
  const groups = Array.from(new Set(sorted.map(({ cause }) => cause)), (cause) => sorted.filter((change) => change.cause === cause));
  return groups.toSorted((a, b) => totalSeverity(b) - totalSeverity(a));
}
