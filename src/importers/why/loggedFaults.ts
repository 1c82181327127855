/** Looks up the faults in a program's `stop` and `cut` lines at a given time. */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { FaultPeriod, ImportedTrace } from '../importedTrace.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { LossEvidenceLine } from './evidenceLine.ts';

/** Returns the line that had put `member` into a state, if it was in it then. `linksCut` needs the `peer` at the link's other end. */
export type FaultLookup = (time: LogTimeMs, member: string, state: FaultPeriod['state'], peer?: string) => LossEvidenceLine | undefined;

/** @param isTimed false if event indexes stand in for times */
export function createFaultLookup(
  { events, lanes }: Pick<ImportedTrace, 'events' | 'lanes'>,
  cluster: number,
  isTimed: boolean,
  nameOf: (id: string) => string | undefined,
): FaultLookup {
  const timeOf = (event: number | null): LogTimeMs => (event === null ? Infinity : isTimed ? (events.get(event)?.time ?? 0) : event);
  return (time, member, state, peer) => {
    const faults = lanes.find((lane) => lane.cluster === cluster && nameOf(lane.node) === member)?.faults ?? [];
    const fault = faults[partitionPoint(faults, ({ to }) => timeOf(to) < time)];
    const start = fault && events.get(fault.from);
    if (fault?.state !== state || start === undefined || timeOf(fault.from) > time) return undefined;
    if (peer !== undefined && !fault.peers.map(nameOf).includes(peer)) return undefined;
    const kind = state === 'down' ? 'crash' : 'link';
    return new LossEvidenceLine({ kind, by: member, peer, file: start.file, slack: 0 }, undefined, start.line, timeOf(fault.from));
  };
}
