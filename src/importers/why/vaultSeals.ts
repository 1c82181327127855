/**
 * Interprets the lines about Vault's seal. A sealed Vault runs without Raft. It starts sealed, it seals itself when it shuts down, and an
 * operator can seal it. So one process can start Raft several times, or never.
 */
import type { LossEvidenceLine } from './evidenceLine.ts';

/** Auto-unseal finishes within this time of a start, and a shutdown seals within this time of its signal. */
const ROUTINE_MS = 5000;
/** The leader dials a joining server up to this long before it listens. */
const JOINING_MS = 1000;

const isProcessStart = (item: LossEvidenceLine | undefined): boolean => item?.kind === 'start' && item.detail === 'sealed';

/**
 * Returns the evidence with a sealing `signal` only where no shutdown explains it, a `startedSealed` line for each start that no prompt unseal
 * follows, and nothing from a server's setup.
 * @param items the cluster's evidence in time order
 * @param unfiltered the members whose logs would show an unseal
 */
export function interpretVaultSeals(items: readonly LossEvidenceLine[], unfiltered: ReadonlySet<string>): LossEvidenceLine[] {
  const replacements = new Map<LossEvidenceLine, LossEvidenceLine[]>();
  const joinedAt = new Map(items.filter(({ kind }) => kind === 'joining').map(({ peer, at }) => [peer, at]));
  for (const [member, own] of Map.groupBy(items, ({ by }) => by)) {
    const steps = own.filter(({ kind }) => kind === 'start' || kind === 'signal' || kind === 'crash' || kind === 'uninitialized');
    steps.forEach((item, i) => {
      const [before, next] = [steps[i - 1], steps[i + 1]];
      const banner = before?.at === item.at && isProcessStart(before) ? before : item;
      if (item.kind === 'signal' && item.detail === 'sealed') {
        // The line about the signal goes to standard output, so a `log_file` shows a shutdown only by the next process.
        if ((before?.kind === 'signal' && item.at - before.at < ROUTINE_MS) || isProcessStart(next))
          replacements.set(item, [item.with({ detail: undefined })]);
      } else if (
        isProcessStart(item) &&
        unfiltered.has(member) &&
        next?.kind !== 'uninitialized' &&
        (next?.at ?? Infinity) - item.at > ROUTINE_MS
      )
        replacements.set(item, [item, banner.with({ kind: 'startedSealed' })]);
    });
    for (const item of initializationLines(own)) replacements.set(item, []);
  }
  const isJoining = ({ kind, peer, at }: LossEvidenceLine): boolean =>
    kind === 'link' && Math.abs(at - (joinedAt.get(peer) ?? Infinity)) < JOINING_MS;
  return items.flatMap((item) => replacements.get(item) ?? (isJoining(item) ? item.with({ kind: 'joining' }) : item));
}

/** `vault operator init` elects a leader in a temporary Raft, and stops it again before the cluster has served anything. */
function initializationLines(own: readonly LossEvidenceLine[]): LossEvidenceLine[] {
  let started = 0;
  return own.flatMap(({ kind }, i) => {
    const lines = kind === 'initialized' ? own.slice(started, i) : [];
    if (kind === 'start' || kind === 'initialized') started = i;
    return lines;
  });
}
