/**
 * Extracts the sequence of elections from imported logs, so that the simulator can replay them. For each term it finds the
 * candidates, the winner, the voters, and the nodes that failed or returned. Facts that no line states
 * directly are inferred, and kept distinguishable from logged ones.
 */
import type { Resumable } from '../../../base/resumable.ts';
import type { ImportedTrace } from '../../../importers/importedTrace.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { TimeAxis } from '../axis.ts';
import { ClusterLogs, type LoggedElection } from './clusterLogs.ts';
import type { LoggedNodeIndex } from './clusterNodes.ts';
import { followVoters, type VoterEvidence } from './loggedVoters.ts';
import type { ElectionTiming } from './placeAbsences.ts';
import { type ElectionAbsences, scheduleAbsences } from './scheduleAbsences.ts';

/** The elections of one cluster in imported logs, in the form in which they are replayed. */
export interface LoggedElectionHistory {
  readonly nodes: readonly NodeId[];
  /** The nodes that no line names, and that fill up the cluster. */
  readonly assumedNodes: readonly LoggedNodeIndex[];
  /** True for servers, whose leaders begin with a no-op that `written` doesn't count. A program's leaders write only what is logged. */
  readonly isServerLog: boolean;
  /** True if every node votes, although the lines show that some didn't. */
  readonly ignoresVoters: boolean;
  /** Sorted by term. */
  readonly elections: readonly LoggedElection[];
  /** The number of earlier elections that were omitted because there are too many. `after` is the same for later ones. */
  readonly before: number;
  readonly after: number;
  /** A term with two leaders, which no correct Raft allows. The history ends before it. */
  readonly twoLeaders: { readonly term: Term; readonly at: number } | null;
  /** The event at which terms start again, as after a restore from a backup. The history ends before it. */
  readonly termsRestartAt: number | null;
}

/** The maximum number of elections to replay. Nobody would read a story with more chapters. */
const MAX_ELECTIONS = 20;

interface ElectionSource {
  readonly trace: ImportedTrace;
  /** For each event, its node's term after the event, or -1 if that is unknown. */
  readonly terms: Int32Array;
  readonly axis: TimeAxis;
}

/**
 * Extracts the elections of one cluster. Returns null if the logs show no candidate and no leader.
 * @param moment an event index; if there are too many elections, those leading up to this event are kept
 */
export function* extractElectionHistory(
  { trace, terms, axis }: ElectionSource,
  cluster: number,
  moment: number,
): Resumable<null, LoggedElectionHistory | null> {
  const logs = new ClusterLogs(trace, terms, axis.of === 'time', cluster);
  yield* logs.read();
  const restart = yield* logs.findTermRestart();
  const all = yield* logs.terms(restart ?? Infinity);
  const firstWithTwoLeaders = all.findIndex(({ wins }) => wins.size > 1);
  const validTerms = firstWithTwoLeaders < 0 ? all : all.slice(0, firstWithTwoLeaders);
  if (all.length === 0 && restart === null) return null;
  const reached = validTerms.filter(({ at }) => at <= moment).length;
  const to = Math.min(validTerms.length, Math.max(MAX_ELECTIONS, reached));
  const from = Math.max(0, to - MAX_ELECTIONS);
  const twoLeaders =
    firstWithTwoLeaders >= 0 && to === firstWithTwoLeaders
      ? { term: all[firstWithTwoLeaders]?.term ?? 0, at: [...(all[firstWithTwoLeaders]?.wins.values() ?? [])][1] ?? 0 }
      : null;
  const reports = validTerms.slice(from, to);
  const endOf = (i: number): number => all[from + i + 1]?.began ?? restart ?? Infinity;
  const evidence: VoterEvidence[] = [];
  for (const [i, report] of reports.entries()) {
    yield null;
    evidence.push(logs.voterEvidence(report, endOf(i), i === 0));
  }
  const voters = followVoters(evidence);
  const everyNodeVotes = { voters: [...logs.nodes.names().keys()], isForced: false, nextVoters: null };
  const elections: Omit<LoggedElection, keyof ElectionAbsences>[] = [];
  const timings: ElectionTiming[] = [];
  for (const [i, report] of reports.entries()) {
    yield null;
    const election = logs.election(report, voters?.[i] ?? everyNodeVotes);
    const handedOverBy = election.isHandedOver ? elections.findLast(({ hasWinner }) => hasWinner)?.candidates[0] : undefined;
    elections.push(election);
    timings.push({ ...election, ...logs.timing(report, endOf(i), election), handedOverBy });
  }
  const absences = scheduleAbsences(timings, logs.reportedAbsences(timings[0]?.time ?? Infinity, endOf(reports.length - 1)));
  return {
    nodes: logs.nodes.names(),
    assumedNodes: logs.assumedNodes,
    isServerLog: logs.isServerLog,
    ignoresVoters: voters === null && logs.showsNonVoters,
    elections: elections.map((election, i) => ({ ...election, ...(absences[i] as ElectionAbsences) })),
    before: from,
    after: validTerms.length - to,
    twoLeaders,
    termsRestartAt: to === all.length ? restart : null,
  };
}
