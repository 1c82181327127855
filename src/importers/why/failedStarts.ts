/** Recognises a second copy of a running server, which fails to start. It may write to the same log as the first. */
import type { LossEvidenceLine } from './evidenceLine.ts';

/** A process that fails to start exits within this time. */
const EXIT_MS = 2000;

/**
 * Returns the evidence without the start and the crash of second copies. A failed start counts as one if its port was taken, or if the
 * member later logs a term without another start. `items` is in time order.
 */
export function withoutFailedSecondStarts(items: LossEvidenceLine[]): LossEvidenceLine[] {
  if (!items.some(({ kind }) => kind === 'crash')) return items;
  const dropped = new Set<LossEvidenceLine>();
  /** For each member that seems to be running: its start lines since the last sign of that. */
  const running = new Map<string, LossEvidenceLine[]>();
  /** For each member: the lines of its last failed start, until it starts again. */
  const failed = new Map<string, LossEvidenceLine[]>();
  for (const item of items) {
    const { kind, by, peer = '', at } = item;
    const starts = running.get(by);
    if (kind === 'start') failed.delete(by);
    else if (kind === 'crash' && at - (starts?.[0]?.at ?? -Infinity) <= EXIT_MS) failed.set(by, [...(starts ?? []), item]);
    else if (item.term !== undefined && at - (failed.get(by)?.at(-1)?.at ?? at) > EXIT_MS)
      for (const line of failed.get(by)?.splice(0) ?? []) dropped.add(line);

    if (kind === 'won' || kind === 'follows') running.set(by, []);
    else if (kind === 'linkUp') running.set(peer, []);
    else if (kind === 'start') starts?.push(item);
    else if (item.detail === 'portInUse' && starts?.every((start) => at - start.at <= EXIT_MS) === true)
      for (const line of [...starts.splice(0), item]) dropped.add(line);
    else if (kind === 'signal' || kind === 'crash') running.delete(by);
    else if (item.error === 'closed') running.delete(peer);
  }
  return items.filter((item) => !dropped.has(item));
}
