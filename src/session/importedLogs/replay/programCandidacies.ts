/** Decides which of the candidacies in a program's logs are replayed. */
import { groupBy } from '../../../base/groupBy.ts';
import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { ImportedNodeTimeline, ImportedTrace } from '../../../importers/importedTrace.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { LoggedConfiguration } from './loggedConfigurations.ts';

/** Two lines of a node that are closer than this are taken for one step, rather than for two timeouts. */
const SAME_STEP_MS = 20;

/**
 * Returns a test for a candidate's span. It rejects the moment between the lines for a new role and a new term. It also rejects
 * a node that the leader has removed, since the simulated node knows that and wouldn't campaign.
 * @param configurations in the order of their events
 */
export function createCandidacyFilter(
  { events }: ImportedTrace,
  lanes: readonly ImportedNodeTimeline[],
  configurations: readonly LoggedConfiguration[],
): (lane: ImportedNodeTimeline, span: number) => boolean {
  const wins = lanes
    .flatMap(({ spans }, node) => spans.flatMap(({ role, from }) => (role === 'leader' ? { node, from } : [])))
    .toSorted((a, b) => a.from - b.from);
  const byNode = groupBy(configurations, ({ node }) => node);
  const votersAt = (event: number): readonly NodeId[] => {
    const own = byNode.get(wins[partitionPoint(wins, ({ from }) => from < event) - 1]?.node ?? -1) ?? [];
    return own[partitionPoint(own, ({ at }) => at < event) - 1]?.voters ?? [];
  };
  return ({ node, spans }, span) => {
    const [from = -1, next] = [spans[span]?.from, spans[span + 1]];
    const line = events.get(from);
    const durationMs = (events.get(next?.from ?? -1)?.time ?? Infinity) - (line?.time ?? 0);
    const isHalfPrinted =
      next?.role === 'candidate' ? line?.reported.term === undefined : next?.role === 'follower' && line?.reported.role === undefined;
    if (isHalfPrinted && durationMs < SAME_STEP_MS) return false;
    const voters = votersAt(from);
    // A single voter would win the terms that are left out.
    return voters.length < 2 || voters.includes(node);
  };
}
