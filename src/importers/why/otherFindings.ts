/** Finds what is worth reporting in logs that show no lost leader: the longest heartbeat delays, and other problems. */
import { beginOf, type Chronicle, type MemberSign, stated } from './chronicle.ts';
import type { LogStatement } from './leaderReport.ts';
import { type LoggedTenure, voteRounds } from './losses.ts';

const CLOSE_CALLS_MAX = 5;
/** For this long after a start, a member may be replaying the membership changes in its log. */
const REPLAY_MS = 10_000;

/** Returns the leader's five longest heartbeat delays in time order. etcd logs each delay once per follower, so those lines are merged. */
export function closeCalls(chronicle: Chronicle): LogStatement[] {
  const calls: MemberSign[][] = [];
  for (const sign of chronicle.all('lateHeartbeat')) {
    const call = calls.at(-1);
    if (call?.[0] !== undefined && Math.abs(beginOf(sign) - beginOf(call[0])) < 50) call.push(sign);
    else calls.push([sign]);
  }
  return calls
    .toSorted((a, b) => (b[0]?.ms ?? 0) - (a[0]?.ms ?? 0))
    .slice(0, CLOSE_CALLS_MAX)
    .flatMap((call) => stated('lateHeartbeat', call))
    .toSorted((a, b) => a.at - b.at);
}

/**
 * Returns statements about other problems in the logs, such as a full disk or a crash. The worst comes first, because the summary
 * repeats it.
 */
export function remarks(chronicle: Chronicle, leadership: LoggedTenure | undefined): LogStatement[] {
  const { program, members, unfiltered } = chronicle.parts;
  const since = leadership?.proof.kind === 'won' || leadership?.proof.kind === 'follows' ? leadership.proof.latest : -Infinity;
  const later = (kind: MemberSign['kind']): MemberSign[] => chronicle.all(kind).filter(({ at }) => at > since);
  const links = later('link').filter(({ peer, error }) => peer !== undefined && error !== 'removed');
  const failed = (error: MemberSign['error']): MemberSign[] => chronicle.all('link').filter((link) => link.error === error);
  const removed = later('removed').filter(
    ({ by, at, peer }) => peer === undefined || chronicle.find('start', at - REPLAY_MS, at, by).length === 0,
  );
  const elections = (leadership === undefined ? chronicle.all('votes') : chronicle.find(['votes', 'follower'], since, Infinity)).filter(
    ({ term = 0 }) => term > (leadership === undefined ? 0 : (leadership.term ?? Infinity)),
  );
  const syncs = chronicle.all('slowSync');
  // In a filtered log, the absence of a line proves nothing.
  const hasNoSlowSync = syncs.length === 0 && program === 'etcd' && members.every(({ name, hasLog }) => !hasLog || unfiltered.has(name));
  return [
    ...stated('full', chronicle.all('full')),
    ...stated('crashed', later('crash')),
    ...stated('removed', removed, { who: [...new Set(removed.map(({ by, peer = by }) => peer))] }),
    ...stated('rejectedAsRemoved', failed('removed')),
    ...stated('badCertificate', failed('certificate')),
    ...stated('signal', later('signal')),
    ...stated('laterElection', elections.slice(-1)),
    ...stated('stood', voteRounds(later('stands'))),
    ...stated('slowSync', syncs),
    ...stated('noContact', later('noContact')),
    ...members
      .slice(0, 9)
      .flatMap(({ name }) =>
        stated(
          'unreachable',
          links.filter(({ peer }) => peer === name),
        ),
      )
      .toSorted((a, b) => b.who.length - a.who.length),
    ...stated('turnedDown', later('content')),
    ...stated('paused', chronicle.all('pause')),
    ...stated('clockJump', chronicle.all('clockJump')),
    ...stated('slowRequest', chronicle.all('slowRequest')),
    ...stated('notRaft', chronicle.all('lock')),
    ...(hasNoSlowSync ? [{ kind: 'noSlowSync', who: [], whom: [], at: 0, ms: null, term: null, lines: [], count: 0 } as const] : []),
  ];
}
