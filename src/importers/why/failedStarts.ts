/** Recognises a second copy of a running server, which finds its ports taken and exits. It may write to the same log as the first. */
import type { LossEvidenceLine } from './evidenceLine.ts';

/** A process that can't listen exits within this time of its start. */
const EXIT_MS = 2000;

/** Returns the evidence without the start and the crash of such copies. `items` is in time order. */
export function withoutFailedSecondStarts(items: LossEvidenceLine[]): LossEvidenceLine[] {
  if (!items.some(({ detail }) => detail === 'portInUse')) return items;
  const dropped = new Set<LossEvidenceLine>();
  /** For each member that seems to be running: its start lines since the last sign of that. */
  const running = new Map<string, LossEvidenceLine[]>();
  for (const item of items) {
    const { kind, by, peer = '', at } = item;
    const starts = running.get(by);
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
