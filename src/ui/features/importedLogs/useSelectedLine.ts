/** Provides hooks for the time and the cluster's state at the selected line of the imported logs. */
import { useMemo } from 'react';
import { faultAt } from '../../../importers/faultPeriods.ts';
import type { InferredNodeState } from '../../../importers/knownState.ts';
import { absenceOfLane, isLaneInactive } from '../../../session/importedLogs/absenceOfLane.ts';
import { useImportedLogsState, useCurrentImportedLogs } from '../../state/importedLogs/importedLogsStore.ts';
import { selectedMoment, timeOfCitedLine } from '../../state/importedLogs/selectedMoment.ts';
import { useImportedLogWords } from '../../state/language.tsx';

/** The state of an imported cluster at the selected log line. */
export interface ClusterStateAtLine {
  /** The index of the last event at or before the selected line, in the merged order of all files. -1 if there is none. */
  readonly event: number;
  /** The known state of each lane's node at that point. */
  readonly known: readonly InferredNodeState[];
  /** The indexes of the lanes in the cluster that the selected line belongs to. */
  readonly lanes: readonly number[];
  readonly cluster: number;
}

/** Returns the cluster's state as far as the logs reveal it at the selected line. */
export function useStateAtSelectedLine(): ClusterStateAtLine {
  const logs = useCurrentImportedLogs();
  const event = useImportedLogsState(selectedMoment);
  const all = logs.read.trace.lanes;
  const cluster = all[logs.event(event)?.lane ?? 0]?.cluster ?? 0;
  const lanes = useMemo(() => all.flatMap((lane, i) => (lane.cluster === cluster ? [i] : [])), [all, cluster]);
  return useMemo(() => ({ event, known: logs.knownAt(event), lanes, cluster }), [logs, event, lanes, cluster]);
}

/** Returns a function that says whether a lane's node is running at the selected line. It counts as up unless a line shows otherwise. */
export function useLaneStatus(): (lane: number) => 'up' | 'down' | 'paused' {
  const { trace } = useCurrentImportedLogs().read;
  const { event } = useStateAtSelectedLine();
  const time = useSelectedLineTimestamp();
  return (lane) => {
    const fault = trace.lanes[lane] && faultAt(trace.lanes[lane], event);
    const absence = absenceOfLane(trace, lane, time);
    if (fault === undefined ? isLaneInactive(trace, lane, time) : fault.state === 'down') return 'down';
    return absence?.state === 'frozen' ? 'paused' : 'up';
  };
}

/** Returns a function that puts a text into the terms of the selected cluster's product, such as MongoDB's "primary". */
export function useProductTerms(): (text: string) => string {
  const { inProductTerms } = useImportedLogWords().lostLeader;
  const { cluster } = useStateAtSelectedLine();
  const report = useCurrentImportedLogs().read.trace.why.find((each) => each.cluster === cluster);
  return (text) => (report === undefined ? text : inProductTerms(report, text));
}

/**
 * Returns the timestamp of the selected line in imported logs, if the line is a Raft event or is evidence in the shown
 * report on leader changes. Otherwise returns that of the last event before the line. Null if unknown.
 */
export function useSelectedLineTimestamp(): number | null {
  const logs = useCurrentImportedLogs();
  return useImportedLogsState((state) => {
    const { selectedLine, leaderSelection, live } = state;
    // The present of followed logs is their newest line, whether or not Raft wrote it.
    if (live?.isAtNow === true && leaderSelection?.report.isTimed === true) return leaderSelection.report.until;
    return timeOfCitedLine(state) ?? logs.event(logs.momentAt(selectedLine))?.time ?? null;
  });
}
