/** Who led which term, by the leaders' own lines and by those of the nodes that heard them. */
import type { NodeId, Term } from '../raft/types.ts';
import { KnownNode } from './known.ts';
import type { LogMs } from './lineRef.ts';
import type { ForeignEvent, ForeignTrace } from './trace.ts';

/**
 * The leader that an event proves; null: none. A follower names a leader only once it has heard it, and only a leader sends entries.
 * @param term of the event's node after it
 */
export function leaderProved(
  trace: ForeignTrace,
  event: ForeignEvent,
  term: Term | null,
): Pick<LoggedLeadership, 'leader' | 'term'> | null {
  const { says, lane, receives, file } = event;
  if (says.role === 'leader') return { leader: trace.lanes[lane]?.node ?? '', term };
  if (trace.files[file]?.isServerLog !== true) return null;
  if (typeof says.leader === 'string' && typeof says.term === 'number') return { leader: says.leader, term: says.term };
  const message = receives === null ? undefined : trace.messages[receives];
  return message?.type === 'AppendEntries' && message.term !== null ? { leader: message.from, term: message.term } : null;
}

export interface LoggedLeadership {
  readonly cluster: number;
  /** null: no line says it. */
  readonly term: Term | null;
  readonly leader: NodeId;
  /** The first line that shows it. */
  readonly from: LogMs | null;
  /** When it stepped down, its process ended, or a later term had a leader; null: no line shows an end. */
  until: LogMs | null;
}

export function ledTerms(trace: ForeignTrace): readonly LoggedLeadership[] {
  const nodes = trace.lanes.map(() => ({ known: new KnownNode(), lives: 0, led: undefined as LoggedLeadership | undefined }));
  const terms = new Map<string, LoggedLeadership>();
  const open = trace.clusters.map(() => new Map<NodeId, LoggedLeadership>());
  trace.events.forEach((event, at) => {
    const [lane, node] = [trace.lanes[event.lane], nodes[event.lane]];
    const leading = open[lane?.cluster ?? -1];
    if (lane === undefined || node === undefined || leading === undefined) return;
    const end = (led: LoggedLeadership | undefined, time: LogMs | null): void => {
      if (led !== undefined && leading.delete(led.leader)) led.until = time;
    };
    const wasLeader = node.known.role === 'leader';
    node.known.add(event);
    if (lane.lives[node.lives]?.from === at) node.lives += 1;
    const own = leading.get(lane.node);
    if (event.kind === 'start') {
      end(own, event.time);
      // Only now is it known that its process ended with its last line.
      const died = lane.lives[node.lives - 2]?.until.time ?? null;
      if (wasLeader && node.led !== undefined && died !== null) node.led.until = Math.min(node.led.until ?? died, died);
    } else if (
      wasLeader ? node.known.role !== 'leader' : event.says.role === 'follower' && (node.known.term ?? Infinity) >= (own?.term ?? 0)
    )
      end(own, event.time);
    const proved = leaderProved(trace, event, node.known.term);
    if (proved === null || (proved.term === null && wasLeader)) return;
    const key = `${lane.cluster} ${proved.term ?? `at ${at}`} ${proved.leader}`;
    const led = terms.get(key) ?? { cluster: lane.cluster, ...proved, from: event.time, until: null };
    if (proved.leader === lane.node) node.led = led;
    if (terms.has(key)) return;
    for (const other of leading.values()) if ((other.term ?? -1) < (proved.term ?? Infinity)) end(other, event.time);
    terms.set(key, led);
    leading.set(led.leader, led);
  });
  return [...terms.values()];
}
