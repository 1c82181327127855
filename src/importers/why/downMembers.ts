/**
 * Determines whether a cluster member was down at a given time, from its own last lines in imported logs or from other members'
 * connection errors.
 */
import type { LogTimeMs } from '../timestamps.ts';
import type { EvidenceIndex, LossEvidenceLine } from './evidenceIndex.ts';

/** A cluster member that the logs show to have been down, with the evidence for it. */
export interface DownMember {
  readonly name: string;
  /** The lines that show that it was down, the earliest first. */
  readonly proofs: readonly [LossEvidenceLine, ...LossEvidenceLine[]];
  /** True if the member's own log shows it, or if its connections closed and new ones were refused. */
  readonly certain: boolean;
}

/** The kinds of line that a member logs only while its Raft is running. Any other line may come from its supervisor. */
const RAFT_RUNNING_KINDS = ['start', 'stands', 'won', 'follower', 'follows', 'votes'] as const;

/** An upper bound on the length of a shutdown. etcd tries for 7 s to transfer leadership before it exits. */
const SHUTDOWN_MS = 15_000;

const lastTime = (items: readonly LossEvidenceLine[]): LogTimeMs => items.at(-1)?.at ?? -Infinity;

/** Returns the evidence that a member was down at `time`. Returns undefined if there is none, or if a later line shows it running. */
export function detectDownMember(evidence: EvidenceIndex, name: string, time: LogTimeMs): DownMember | undefined {
  const started = evidence.lastUpTo(['start'], time, name)?.at ?? -Infinity;
  const own = evidence.find(['signal', 'crash'], started, time, name)[0];
  const lastRaftActivity = evidence.lastUpTo(RAFT_RUNNING_KINDS, time, name)?.at ?? -Infinity;
  // A member keeps logging for a while as it shuts down. Any later lines come from a new process whose start was filtered out.
  if (own !== undefined && lastRaftActivity <= own.latest + (own.kind === 'signal' ? SHUTDOWN_MS : 0))
    return { name, proofs: [own], certain: true };
  const links = evidence.mentioning(name, 'link', time);
  const alive = Math.max(
    lastRaftActivity,
    evidence.lastUpTo(['link'], time, name)?.at ?? -Infinity,
    ...(['linkUp', 'heard', 'follows', 'votes'] as const).map((kind) => lastTime(evidence.mentioning(name, kind, time))),
    // A member whose certificate is rejected must be running.
    lastTime(links.filter(({ error }) => error === 'certificate')),
  );
  const since = links.filter(({ at }) => at > alive);
  const [first, ...more] = since.filter(({ error }) => error === 'closed' || error === 'refused');
  if (first === undefined || !since.some(({ error }) => error === 'refused')) return undefined;
  return { name, proofs: [first, ...more], certain: first.error === 'closed' };
}
