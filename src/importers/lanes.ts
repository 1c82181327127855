/** What a node was over time, from the events of all: lives, and in them stretches of one role and term. */
import { KnownNode } from './known.ts';
import type { ForeignEvent, Lane, LaneSpan, Life } from './trace.ts';

interface OpenLane {
  readonly node: KnownNode;
  readonly spans: LaneSpan[];
  readonly lives: Life[];
  life: number | null;
  span: { readonly from: number; readonly role: LaneSpan['role']; readonly term: LaneSpan['term'] } | null;
  last: ForeignEvent | null;
}

/**
 * @param named lanes without what is worked out here
 * @param endOf the last line that a process wrote after its event `last` and before the next one began at `start`
 *   (null: none did)
 */
export function makeLanes(
  named: readonly Omit<Lane, 'spans' | 'lives'>[],
  events: readonly ForeignEvent[],
  endOf: (last: ForeignEvent, start: number | null) => Life['until'],
): Lane[] {
  const lanes = named.map((): OpenLane => ({ node: new KnownNode(), spans: [], lives: [], life: null, span: null, last: null }));
  events.forEach((event, i) => {
    const lane = lanes[event.lane];
    if (lane === undefined) return;
    if (event.kind === 'start' && lane.last !== null) {
      const isSameFile = lane.last.file === event.file;
      endLife(lane, 'restart', endOf(lane.last, isSameFile ? event.line : null));
    }
    lane.node.add(event);
    lane.last = event;
    if (event.kind === 'stop') {
      endSpan(lane, i);
      endLife(lane, 'stop', { file: event.file, line: event.line, time: event.time });
      return;
    }
    lane.life ??= i;
    const { role, term } = lane.node;
    if (lane.span !== null && lane.span.role === role && lane.span.term === term) return;
    endSpan(lane, i);
    lane.span = { from: i, role, term };
  });
  for (const lane of lanes) if (lane.last !== null) endLife(lane, 'file', endOf(lane.last, null));
  return named.map((name, i) => ({ ...name, spans: lanes[i]?.spans ?? [], lives: lanes[i]?.lives ?? [] }));
}

function endSpan(lane: OpenLane, to: number | null): void {
  if (lane.span !== null) lane.spans.push({ role: lane.span.role, term: lane.span.term, from: lane.span.from, to });
  lane.span = null;
}

function endLife(lane: OpenLane, end: Life['end'], until: Life['until']): void {
  endSpan(lane, null);
  if (lane.life !== null) lane.lives.push({ from: lane.life, until, end });
  lane.life = null;
}
