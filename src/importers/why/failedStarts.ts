/** Recognises a second copy of a running server, which fails to start. It may write to the same log as the first. */
import type { LeaderLossEvidence } from './evidence.ts';
import type { LossEvidenceLine } from './evidenceLine.ts';

/** A process that fails to start exits within this time. */
const EXIT_MS = 2000;

export const isFailedStart = (item: LeaderLossEvidence | null | undefined): boolean =>
  item?.detail === 'inUse' || item?.detail === 'atStart';

/**
 * Returns the evidence without the start and the crash of second copies. A failed start counts as one if its port or its data was in
 * use, or if the member later logs a term or a pre-vote without another start. `evidence` is in time order.
 */
export function withoutFailedSecondStarts(evidence: LossEvidenceLine[]): LossEvidenceLine[] {
  if (!evidence.some(({ kind }) => kind === 'crash')) return evidence;
  // Vault prints its error above the first line of its start.
  const items = evidence.toSorted((a, b) => a.at - b.at || Number(isFailedStart(a)) - Number(isFailedStart(b)));
  const dropped = new Set<LossEvidenceLine>();
  /** For each member that seems to be running: its start lines since the last sign of that. */
  const running = new Map<string, LossEvidenceLine[]>();
  /** For each member: the lines of its last failed start, until it starts again. */
  const failed = new Map<string, LossEvidenceLine[]>();
  /** For each member: when it last became a follower. That shows it running only after `EXIT_MS`, since a failing start can log it too. */
  const followerSince = new Map<string, number>();
  for (const item of items) {
    const { kind, by, peer = '', at } = item;
    if (kind === 'follower') followerSince.set(by, at);
    if (kind === 'start' && !running.has(by) && at - (followerSince.get(by) ?? at) > EXIT_MS) running.set(by, []);
    if (kind === 'start' || kind === 'signal' || kind === 'crash') followerSince.delete(by);
    const starts = running.get(by);
    if (kind === 'start') failed.delete(by);
    else if (kind === 'crash' && at - (starts?.[0]?.at ?? -Infinity) <= EXIT_MS) failed.set(by, [...(starts ?? []), item]);
    // Nomad prints its error twice.
    else if (isFailedStart(item)) failed.get(by)?.push(item);
    else if ((item.term !== undefined || kind === 'stands') && at - (failed.get(by)?.at(-1)?.at ?? at) > EXIT_MS)
      for (const line of failed.get(by)?.splice(0) ?? []) dropped.add(line);

    if (kind === 'won' || kind === 'follows') running.set(by, []);
    else if (kind === 'linkUp') running.set(peer, []);
    else if (kind === 'start') starts?.push(item);
    else if (item.detail === 'inUse' && starts?.every((start) => at - start.at <= EXIT_MS) === true)
      for (const line of [...starts.splice(0), item]) dropped.add(line);
    else if (kind === 'signal' || kind === 'crash') running.delete(by);
    else if (item.error === 'closed') running.delete(peer);
  }
  return items.filter((item) => !dropped.has(item));
}
