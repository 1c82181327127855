/** Tells the removals that `--force-new-cluster` makes up from those that a cluster agreed on. */
import type { EvidenceIndex, LossEvidenceLine } from './evidenceIndex.ts';
import { REPLAY_MS } from './voterLists.ts';

/** A removed member that is in touch with its cluster is told so, and exits, well within this time. */
const EXIT_MS = 3000;

/**
 * A forced etcd member removes all others without their agreement, so they may go on as a cluster. Later processes replay those
 * removals, which then differ from ordinary ones only in leaving a single voter.
 */
export function mayRemainInOldCluster(evidence: EvidenceIndex, member: string, { by, at }: LossEvidenceLine): boolean {
  const { profile, replaced, voterLists } = evidence.parts;
  if (profile.product !== 'etcd' || replaced.has(member)) return false;
  const knowsOfRemoval =
    evidence.all('removed', member).some(({ peer = member }) => peer === member) ||
    evidence.all('link', member).some(({ error }) => error === 'removed');
  if (knowsOfRemoval) return false;
  const isStarting = (start: LossEvidenceLine | undefined, limitMs: number): boolean =>
    start !== undefined && at - start.at <= limitMs && at <= (evidence.firstFrom('won', start.at, by)?.latest ?? Infinity);
  return (
    isStarting(evidence.lastUpTo(['forcedMembers'], at, by), Infinity) ||
    (isStarting(evidence.lastUpTo(['start'], at, by), REPLAY_MS) && voterLists.shrinksToOne(by, at - 1000, at + 1000))
  );
}

/** Returns whether a line reports a removal that may have been forced, of a member whose own log goes on without learning of it. */
export function isRemovalWithoutEffect(evidence: EvidenceIndex, line: LossEvidenceLine): boolean {
  const { kind, peer, latest } = line;
  if (kind !== 'removed' || peer === undefined) return false;
  return evidence.lineFrom(peer, latest + EXIT_MS) !== undefined && mayRemainInOldCluster(evidence, peer, line);
}
