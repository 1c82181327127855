/** Computes the lines along which requests and replies travel between a client and a node. */
import { distance, type Segment, shortenSegment } from '../geometry.ts';
import type { PlacedNode, StageGeometry } from '../ring.ts';
import type { MessageTrack } from '../messageTracks.ts';
import type { AutoClientPlacement } from './clientPlaces.ts';

/** Returns the segment from an automatic client's icon to the node that it is talking to. */
export function clientToNodeSegment({ terminal }: AutoClientPlacement, node: PlacedNode, { disc }: StageGeometry): Segment {
  return shortenSegment({ a: terminal, b: node }, 17, disc + 11);
}

/**
 * Converts the line segment between a client and a node into the path along which their messages are drawn. Pass `isReply` for
 * the direction from the node to the client.
 */
export function clientMessageTrack({ a, b }: Segment, isReply: boolean): MessageTrack {
  const [from, to] = isReply ? [b, a] : [a, b];
  return { a: from, b: to, length: distance(from, to), angle: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI };
}
