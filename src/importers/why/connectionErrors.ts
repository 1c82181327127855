/** Decides what a connection error shows: whether it is still current, and which end it is about. */
import type { LogTimeMs } from '../timestamps.ts';
import { type Absence, isDown } from './absences.ts';
import type { EvidenceIndex, LossEvidenceLine } from './evidenceIndex.ts';
import { type MemberStateIndex, WAKING_MS } from './stateIndex.ts';

/** etcd's prober repeats its last error for this long after the fault is over, and old connections time out within it. */
export const STALE_ERROR_MS = 6000;
/** Lines of different members that are closer than this may be in the wrong order. */
export const ORDER_MS = 200;
/** Errors about a member that stays unreachable are repeated within this time. */
export const REPEAT_MS = 35_000;

/** Returns whether an absence rests only on errors that are no longer repeated, and so say nothing about `time`. */
export function hasLapsed(evidence: EvidenceIndex, absence: Absence, time: LogTimeMs): boolean {
  if (evidence.parts.profile.reportsErrorsOnce === true) return false;
  const { errors, shownAt, isOverdueByRaft, declared } = absence;
  return errors.length > 0 && time - shownAt > REPEAT_MS && !isOverdueByRaft && declared === undefined && !isDown(absence);
}

/** Returns whether the writer of a timeout lost more connections at that time than its peer did, so that the fault is at its own end. */
export function isWriterCutOff(evidence: EvidenceIndex, { by, peer = by, at, error }: LossEvidenceLine): boolean {
  if (evidence.parts.profile.reportsErrorsOnce !== true || error !== 'timeout') return false;
  const lostBy = (member: string): number => {
    const timeouts = evidence.find('link', at - REPEAT_MS, at + REPEAT_MS, member).filter((line) => line.error === 'timeout');
    return new Set(timeouts.map((line) => line.peer)).size;
  };
  const lost = lostBy(by);
  const witnesses = evidence.find('link', at - REPEAT_MS, at + REPEAT_MS).filter((line) => line.peer === by && line.error === 'timeout');
  return lost > lostBy(peer) && witnesses.some((line) => lostBy(line.by) < lost);
}

/** Both ends of a silent etcd connection time out together. Returns whether this end logs that much later, and nothing in between. */
export function isTimeoutOnWaking(evidence: EvidenceIndex, { errors }: Absence, item: LossEvidenceLine): boolean {
  const { by, at, error } = item;
  if (evidence.parts.profile.product !== 'etcd' || error !== 'timeout') return false;
  const first = errors.find((line) => line.error === 'timeout');
  const margin = isTimeoutHealedAtOnce(evidence, item) ? STALE_ERROR_MS / 2 : STALE_ERROR_MS;
  if (first === undefined || at - first.latest <= margin) return false;
  const isMutual = evidence.find('link', at, at + ORDER_MS, by).some((line) => line.peer === first.by && line.error === 'timeout');
  return isMutual && (evidence.lineBefore(by, at - ORDER_MS)?.at ?? Infinity) < first.at - WAKING_MS;
}

/** Returns whether an etcd connection timed out but worked again at once, as it does when the writer wakes from a freeze. */
export function isTimeoutHealedAtOnce(evidence: EvidenceIndex, { by, peer, at, latest, error }: LossEvidenceLine): boolean {
  if (evidence.parts.profile.product !== 'etcd' || error !== 'timeout') return false;
  return evidence.find('linkUp', at, latest + ORDER_MS, by).some((line) => line.peer === peer);
}

/**
 * Returns whether a closed connection to a RabbitMQ node was back sooner than a node can restart. The writer finds it so after its own
 * freeze or partition, so it shows no fault of the peer.
 */
export function isReopenedAtOnce(evidence: EvidenceIndex, { by, peer, at, latest, error, line }: LossEvidenceLine): boolean {
  if (evidence.parts.profile.product !== 'rabbitmq' || error !== 'closed') return false;
  return evidence.find('linkUp', at, latest + ORDER_MS, by).some((up) => up.peer === peer && up.line > line);
}

/** etcd reopens a connection to a running member at once. Returns whether this one was closed and stayed so. */
export function staysClosed(evidence: EvidenceIndex, { by, peer = by, at, latest, error }: LossEvidenceLine): boolean {
  if (evidence.parts.profile.product !== 'etcd' || error !== 'closed' || !evidence.parts.unfiltered.has(by)) return false;
  const next = evidence.lineFrom(peer, latest + ORDER_MS);
  if (next !== undefined) return evidence.find('start', next.at, next.latest + WAKING_MS, peer).length > 0;
  return !evidence.find('linkUp', at - ORDER_MS, latest + WAKING_MS, by).some((line) => line.peer === peer);
}

/** Returns whether a connection failed only because one of its ends had hung, and has just come back. */
export function isErrorOnReturn(states: MemberStateIndex, { kind, by, peer = by, at, error }: LossEvidenceLine): boolean {
  if (kind !== 'link' || (error !== 'timeout' && error !== 'closed' && error !== 'other')) return false;
  const hasReturned = (member: string, ms: number): boolean =>
    states
      .spansOf(member, at - ms, at)
      .some(
        ({ state, end, until }) =>
          (state === 'frozen' || (state === 'unreachable' && member === peer)) && end?.kind === 'returned' && until <= at + ORDER_MS,
      );
  // The peer may have a fault of its own.
  if (states.absenceAt(peer, at + WAKING_MS) !== undefined) return false;
  return hasReturned(by, error === 'closed' ? WAKING_MS : STALE_ERROR_MS) || (error === 'closed' && hasReturned(peer, WAKING_MS));
}

/** Returns whether the writer and another running member each found the other's connection closed, so that something between them does it. */
export function isClosedByNetwork(evidence: EvidenceIndex, { by, at }: LossEvidenceLine): boolean {
  const [from, to] = [at - STALE_ERROR_MS, at + STALE_ERROR_MS];
  if (evidence.find(['start', 'signal', 'crash'], from, to).length > 0) return false;
  const witness = evidence.mentioning(by, 'link', to).findLast((line) => line.error === 'closed' && line.at >= from);
  return witness !== undefined && evidence.find('link', from, to, by).some(({ peer, error }) => peer === witness.by && error === 'closed');
}

/**
 * Returns whether a line has a refusal that etcd's prober has been repeating since the peer restarted. If the peer freezes then, no probe ends
 * that could replace the error. A peer that had ended again would have closed its connections.
 */
export function repeatsOldRefusal(evidence: EvidenceIndex, { by, peer, at, error }: LossEvidenceLine): boolean {
  if (evidence.parts.profile.product !== 'etcd' || error !== 'refused') return false;
  const connected = evidence.find('linkUp', at - REPEAT_MS, at, by).findLast((line) => line.peer === peer);
  if (connected === undefined) return false;
  const errors = evidence.find('link', connected.at, at, by).filter((line) => line.peer === peer);
  const firstRefusedAt = errors.find((line) => line.error === 'refused')?.at ?? at;
  return firstRefusedAt - connected.at < STALE_ERROR_MS && errors.every((line) => line.error !== 'closed');
}
