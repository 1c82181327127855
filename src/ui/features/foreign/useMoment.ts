import { useMemo } from 'react';
import type { Known } from '../../../importers/known.ts';
import { useForeign, useLogs } from '../../state/foreign/foreignStore.ts';

export interface ForeignMoment {
  /** The last event up to the selected line, in the order of all files; -1: none. */
  readonly event: number;
  /** What was known of each lane by then. */
  readonly known: readonly Known[];
  /** Lanes of the cluster that the line is about. */
  readonly lanes: readonly number[];
  readonly cluster: number;
}

/** What the logs had told up to the selected line. */
export function useMoment(): ForeignMoment {
  const logs = useLogs();
  const place = useForeign((state) => state.place);
  const event = logs.momentAt(place);
  return useMemo(() => {
    const { lanes } = logs.read.trace;
    const cluster = lanes[logs.event(event)?.lane ?? 0]?.cluster ?? 0;
    return { event, known: logs.knownAt(event), lanes: lanes.flatMap((lane, i) => (lane.cluster === cluster ? [i] : [])), cluster };
  }, [logs, event]);
}

/** The time of the selected line if it's Raft's or stands behind the chosen sentence, else that of the last event before it. */
export function useSelectedTime(): number | null {
  const logs = useLogs();
  return useForeign(({ place, answer }) => {
    const behind = answer?.sentence?.lines.find(({ file, line }) => file === place.file && line === place.line);
    return (logs.eventAt(place) === null ? behind?.at : undefined) ?? logs.event(logs.momentAt(place))?.time ?? null;
  });
}
