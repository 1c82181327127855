/**
 * Answers "Why did we lose our leader?" for imported logs. It reports each leader change with its likely cause, the time without
 * a leader, and the log lines that support this.
 *
 * For each cluster:
 *
 * 1. `buildEvidenceIndexes` indexes the relevant lines, such as slow syncs, signals and connection errors.
 * 2. `trackMemberStates` follows each member through the whole log.
 * 3. `findTenures` works out who led when, and `findLeaderLosses` where each tenure ended.
 * 4. Each loss is tested against the cause rules, in the order of `rules`.
 * 5. `estimateLeaderlessPeriod` bounds the time without a leader, and `explainElectionDelay` says why it was that long.
 *
 * Steps 4 and 5 are in explainChanges.ts. See docs/operate/leader-loss.md.
 */
import type { Resumable } from '../../base/resumable.ts';
import type { LineRef } from '../references.ts';
import { type EvidenceIndex, buildLeaderLossStatement } from './evidenceIndex.ts';
import { buildEvidenceIndexes, type TraceBeforeLeaderAnalysis, type FileLeaderLossEvidence } from './buildEvidenceIndexes.ts';
import { markClockChanges } from './clockChanges.ts';
import { findDetails } from './details/findDetails.ts';
import { markDoubtedLeaders } from './doubtedLeaders.ts';
import { clockDifferences, explainChanges, tenureStatement } from './explainChanges.ts';
import { mergeMemberStates, separateForcedClusters } from './forcedClusters.ts';
import { isInitialElection, type LeaderChangeReport } from './leaderReport.ts';
import { groupChangesByCause, mostSevereLeaderReport } from './severity.ts';
import { memberLogCoverageOf } from './logCoverage.ts';
import type { KnownMember } from './memberNameResolver.ts';
import { doubtIfInterleaved } from './interleavedLogs.ts';
import { isSingleServer } from './leaderLosses.ts';
import { isElectionLogged, type LeaderTenure, twoLeadersShareTerm } from './leaderTenures.ts';
import {
  longestHeartbeatDelays,
  findGeneralHealthProblems,
  findProblemsBesideChanges,
  findRisksToData,
  isRiskToData,
} from './otherFindings.ts';
import { ALL_TIME, evidenceIn, extendedToChanges, isChangeIn, type ReportPeriod, spansIn, tenuresIn } from './reportPeriod.ts';

/** A smaller difference between clocks doesn't affect any result. */
const MIN_CLOCK_SKEW_MS = 100;

/** Returns a report on the leader changes of each cluster for which the logs have any evidence. */
export function* explainLeaderChanges(
  trace: TraceBeforeLeaderAnalysis,
  records: readonly FileLeaderLossEvidence[],
  textAt: (line: LineRef) => string,
  known: readonly KnownMember[],
  period = ALL_TIME,
): Resumable<null, LeaderChangeReport[]> {
  // These files show one moment, and no history.
  if (trace.files.every(({ format }) => format === 'raftos' || format === null)) return [];
  // The playground's trace has roles only with `--full`. Without them, every election would seem to have failed.
  if (trace.files.some(({ format }) => format === 'playground') && !trace.events.some(({ reported }) => reported.role !== undefined))
    return [];
  const skew = trace.warnings.reduce((max, { kind, ms }) => (kind === 'clocksDiffer' ? Math.max(max, ms ?? 0) : max), 0);
  const hasCutLines = trace.warnings.some(({ kind }) => kind === 'cutByPager');
  const built: LeaderChangeReport[] = [];
  const indexes = buildEvidenceIndexes(trace, records, known);
  for (const [cluster, evidence] of indexes.entries()) {
    yield null;
    if (evidence.from > period.to || evidence.until < period.from) continue;
    if (evidence.parts.items.length > 0 || (indexes.length === 1 && Number.isFinite(evidence.from)))
      built.push({ ...doubtIfInterleaved(buildReport(evidence, cluster, skew, period)), ...(hasCutLines && { hasCutLines }) });
    yield null;
  }
  const isZoneless = records.some(({ hasZonelessTimes }) => hasZonelessTimes);
  const reports = markDoubtedLeaders({ ...trace, why: isZoneless ? markClockChanges(built, indexes, trace.events) : built });
  const main = mostSevereLeaderReport(reports);
  if (main === undefined) return reports;
  const index = indexes[main.cluster] as EvidenceIndex;
  const details = findDetails(evidenceIn(extendedToChanges(period, main.changes), index), main, textAt);
  return details.length + index.parts.items.length === 0 ? [] : reports.with(reports.indexOf(main), { ...main, details });
}

function buildReport(whole: EvidenceIndex, cluster: number, skew: number, period: ReportPeriod): LeaderChangeReport {
  const { parts, from, until, electionTimeout } = whole;
  const { original, forced: allForced } = separateForcedClusters(whole);
  const forced = allForced.filter((side) => side.cluster.members.some((member) => member.from <= period.to));
  const { states } = original;
  const allChanges = explainChanges(original);
  for (const side of forced) {
    for (const change of explainChanges(side)) if (change.from !== null) allChanges.push({ ...change, forcedBy: side.cluster.founder });
    allChanges.sort((a, b) => a.at - b.at);
  }
  const changes = allChanges.filter((change) => isChangeIn(period, change));
  const extended = extendedToChanges(period, changes);
  const [evidence, tenures] = [evidenceIn(extended, original.evidence), tenuresIn(extended, original.tenures)];
  const main = groupChangesByCause(changes)[0]?.[0];
  const apart = clockDifferences(states, evidence.all('clockApart')).reduce((max, { ms = 0 }) => Math.max(max, ms), skew);
  const isQuiet = changes.every(isInitialElection);
  const first = isQuiet ? tenures.find(isElectionLogged) : tenures[0];
  const problems = isQuiet
    ? findGeneralHealthProblems(evidence, states, tenures[0])
    : findProblemsBesideChanges(evidence, states, changes, tenures[0]);
  return {
    cluster,
    program: parts.profile.product,
    members: parts.members,
    isTimed: parts.isTimed,
    isUtc: parts.isUtc,
    coverage: memberLogCoverageOf(whole),
    from: Math.max(from, extended.from),
    until: Math.min(until, extended.to),
    electionTimeout,
    firstLeader: tenureStatement(first)[0] ?? null,
    ledUntil: isQuiet && first !== undefined ? ledUntil(evidence, first) : null,
    isSingleServer: isSingleServer(original.evidence, original.tenures),
    twoLeaders: tenures.flatMap((one, i) => {
      const other = tenures[i + 1];
      if (!twoLeadersShareTerm(original.evidence, one, other)) return [];
      return buildLeaderLossStatement('twoLeaders', [one.proof, other.proof], { who: [one.leader, other.leader], whom: [] });
    }),
    changes,
    forcedClusters: forced.map((side) => side.cluster),
    memberStates: spansIn(period, mergeMemberStates(whole, original, allForced)),
    main: main === undefined ? 0 : changes.indexOf(main),
    closeCalls: isQuiet ? longestHeartbeatDelays(evidence) : [],
    remarks:
      forced.length === 0
        ? problems
        : [...forced.map(({ twoClusters }) => twoClusters), ...findRisksToData(whole), ...problems.filter((each) => !isRiskToData(each))],
    details: [],
    sharesLogs: parts.logs.some(({ isShared }) => isShared),
    clocksApartMs: apart < MIN_CLOCK_SKEW_MS ? null : apart,
    timing: measureTiming(evidence),
  };
}

/**
 * Returns the time up to which a leader certainly led, or null if that is unknown. An unfiltered log would show it stepping down,
 * so it led until its last line. A filtered log proves only the moment of the line that shows it leading.
 */
function ledUntil(evidence: EvidenceIndex, { leader, proof }: LeaderTenure): number | null {
  const last = evidence.lineBefore(leader, Infinity);
  if (last === undefined || proof.by !== leader) return null;
  const wouldShowEnd = evidence.parts.unfiltered.has(leader) && evidence.parts.profile.hostsManyGroups !== true;
  return wouldShowEnd || last.at <= proof.latest + FINE_STAMP_MS ? Math.max(last.at, proof.at) : null;
}

/** Timestamps that are coarser than this can't measure a round trip. */
const FINE_STAMP_MS = 10;

function measureTiming(evidence: EvidenceIndex): LeaderChangeReport['timing'] {
  const stalls = (['slowSync', 'lateHeartbeat', 'pause'] as const).flatMap((kind) => evidence.all(kind).flatMap(({ ms }) => ms ?? []));
  const votes = (evidence.parts.isTimed ? evidence.all('won') : []).flatMap((won) => {
    const candidacy = evidence.find('stands', won.at - evidence.electionTimeout.ms, won.at, won.by).at(-1);
    return candidacy === undefined || [candidacy, won].some(({ at, latest }) => latest - at > FINE_STAMP_MS)
      ? []
      : Math.max(1, won.latest - candidacy.at);
  });
  return {
    longestStallMs: stalls.length === 0 ? null : stalls.reduce((a, b) => Math.max(a, b)),
    quickestVoteMs: votes.length === 0 ? null : votes.reduce((a, b) => Math.min(a, b)),
  };
}
