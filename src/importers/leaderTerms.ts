/** Works out which node led which term in imported logs, from the leaders' own lines and from the lines of their followers. */
import type { NodeId, Term } from '../raft/types.ts';
import type { ImportedEvent, ImportedTrace } from './importedTrace.ts';
import { NodeStateTracker } from './knownState.ts';
import type { LogTimeMs } from './timestamps.ts';
import { forcedClusterOf } from './why/leaderReport.ts';

/**
 * Returns the leader and term that an event proves, or null if it proves none. Besides a leader's own line, two kinds of line in
 * a server log are proof: a follower names a leader only after hearing from it, and only a leader sends AppendEntries.
 * @param term the term of the event's node after the event
 */
export function leaderProvenByEvent(
  trace: ImportedTrace,
  event: ImportedEvent,
  term: Term | null,
): Pick<LeaderTerm, 'leader' | 'term'> | null {
  const { reported, lane, receives, file } = event;
  if (reported.role === 'leader') return { leader: trace.lanes[lane]?.node ?? '', term };
  if (trace.files[file]?.isServerLog !== true) return null;
  if (typeof reported.leader === 'string' && typeof reported.term === 'number') return { leader: reported.leader, term: reported.term };
  const message = receives === null ? undefined : trace.messages[receives];
  return message?.type === 'AppendEntries' && message.term !== null ? { leader: message.from, term: message.term } : null;
}

/** One term of one leader, with the times at which the logs show it starting and ending. */
export interface LeaderTerm {
  readonly cluster: number;
  /** Null if the term isn't logged. */
  readonly term: Term | null;
  readonly leader: NodeId;
  /** The time of the first line that shows this leadership. */
  readonly from: LogTimeMs | null;
  /**
   * The time of the first line that shows this leadership to be over: the leader stepped down, its process had certainly ended, or a
   * later term had a leader. It may have ended earlier. Null if the logs show no end.
   */
  until: LogTimeMs | null;
}

/** Lists each leader and term that the imported logs prove, in the order of their first evidence. */
export function findLeaderTerms(trace: ImportedTrace): readonly LeaderTerm[] {
  const nodes = trace.lanes.map(() => new NodeStateTracker());
  const terms = new Map<string, LeaderTerm>();
  // A server that has lost its term can lead the same term again.
  const resetAt = new Map<string, number>();
  const resetEvents = new Set(trace.termResets.map(({ at }) => at));
  const divided = trace.why.filter(({ forcedClusters }) => forcedClusters.length > 0);
  const sideOf = ({ cluster, leader, from }: LeaderTerm) => forcedClusterOf(divided, { cluster, node: leader }, from);
  const open = trace.clusters.map(() => new Map<NodeId, LeaderTerm>());
  trace.events.forEach((event, at) => {
    const [lane, known] = [trace.lanes[event.lane], nodes[event.lane]];
    const leading = open[lane?.cluster ?? -1];
    if (lane === undefined || known === undefined || leading === undefined) return;
    const end = (leaderTerm: LeaderTerm | undefined, time: LogTimeMs | null): void => {
      if (leaderTerm !== undefined && leading.delete(leaderTerm.leader)) leaderTerm.until = time;
    };
    const wasLeader = known.role === 'leader';
    known.add(event);
    if (resetEvents.has(at)) resetAt.set(`${lane.cluster} ${lane.node}`, at);
    const own = leading.get(lane.node);
    const steppedDown = wasLeader
      ? known.role !== 'leader'
      : event.reported.role === 'follower' && (known.term ?? Infinity) >= (own?.term ?? 0);
    if (event.kind === 'start' || steppedDown) end(own, event.time);
    const proved = leaderProvenByEvent(trace, event, known.term);
    if (proved === null || (proved.term === null && wasLeader)) return;
    const leader = `${lane.cluster} ${proved.leader}`;
    const key = `${leader} ${resetAt.get(leader)} ${proved.term ?? `at ${at}`}`;
    const leaderTerm = terms.get(key) ?? { cluster: lane.cluster, ...proved, from: event.time, until: null };
    if (terms.has(key)) return;
    for (const other of leading.values())
      if ((other.term ?? -1) < (proved.term ?? Infinity) && sideOf(other) === sideOf(leaderTerm)) end(other, event.time);
    terms.set(key, leaderTerm);
    leading.set(leaderTerm.leader, leaderTerm);
  });
  const all = [...terms.values()];
  endTermsOfDeadLeaders(trace, all);
  return all;
}

/** A killed leader logs nothing, but the other members' lines may show its end before it has a successor. */
function endTermsOfDeadLeaders({ why }: ImportedTrace, terms: readonly LeaderTerm[]): void {
  const byLeader = Map.groupBy(terms, ({ cluster, leader }) => `${cluster} ${leader}`);
  for (const { cluster, members, changes } of why.filter(({ isTimed }) => isTimed))
    for (const { cause, certain, who, from, at } of changes) {
      if (cause !== 'ended' || !certain || from === null || !who.includes(from)) continue;
      for (const id of members.find(({ name }) => name === from)?.ids ?? []) {
        const last = byLeader.get(`${cluster} ${id}`)?.findLast((term) => term.from !== null && term.from < at);
        if (last !== undefined) last.until = Math.min(last.until ?? at, at);
      }
    }
}
