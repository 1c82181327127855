/** Looks up which nodes a program's `cut` lines had separated at a given time. */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { LossEvidenceLine } from './evidenceLine.ts';

/** Returns the line that had cut `member` off from `peer` or, without a peer, from a majority. */
export type CutLookup = (time: LogTimeMs, member: string, peer?: string) => LossEvidenceLine | undefined;

export function createCutLookup(
  { events, lanes }: Pick<ImportedTrace, 'events' | 'lanes'>,
  cluster: number,
  nameOf: (id: string) => string | undefined,
): CutLookup {
  const timeOf = (event: number | null): LogTimeMs => (event === null ? Infinity : (events.get(event)?.time ?? 0));
  return (time, member, peer) => {
    const faults = lanes.find((lane) => lane.cluster === cluster && nameOf(lane.node) === member)?.faults ?? [];
    const fault = faults[partitionPoint(faults, ({ to }) => timeOf(to) < time)];
    const start = fault && events.get(fault.from);
    if (fault === undefined || start === undefined || timeOf(fault.from) > time) return undefined;
    if (peer === undefined ? fault.state !== 'partitioned' : !fault.peers.map(nameOf).includes(peer)) return undefined;
    return new LossEvidenceLine({ kind: 'link', by: member, peer, file: start.file, slack: 0 }, undefined, start.line, timeOf(fault.from));
  };
}
