// Draws the links between nodes, defines the stage's hatch patterns, and computes the tracks along which messages travel.

import { memo } from 'react';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { Envelope } from '../../../trace/event.ts';
import { paletteSlotColors } from '../../components/termColors.ts';
import { type CutState, linkKey, type NodePair } from '../../viz/cutLines.ts';
import { halfArrowPath } from '../../viz/glyphPaths.ts';
import { lerpPoint, segmentIntersection, distance, type Segment, shortenSegment } from '../../viz/geometry.ts';
import { type StageGeometry, type MessageTrack, trackBetween, waitingMessageProgress } from '../../viz/ring.ts';
import styles from './Links.module.css';

export interface LinksProps {
  readonly links: readonly NodePair[];
  /** The comma-separated ids of the nodes that are in no configuration. Their links are marked as unused. */
  readonly outside: string;
  readonly cut: ReadonlyMap<string, CutState>;
  /** The cut lines. A cut link is drawn with a gap where one of them crosses it. */
  readonly lines: readonly Segment[];
  readonly gap: number;
  readonly selected: string | null;
}

const CUT_GAP = 18;

/** Draws every link: a thin line if it works, and a dotted line with a gap if it is cut. */
export const Links = memo(function Links({ links, outside, cut, lines, gap, selected }: LinksProps) {
  const unused = new Set(outside.split(','));
  return links.map((link) => {
    const shown = shortenSegment(link.line, gap, gap);
    return (
      <g
        key={link.key}
        data-testid={`link-${link.key}`}
        data-link={link.key}
        data-cut={cut.get(link.key) ?? 'none'}
        className={styles.link}
        data-unused={unused.has(link.a) || unused.has(link.b) || undefined}
      >
        {link.key === selected && <Line line={shown} className={styles.selected} />}
        <LinkLine line={shown} state={cut.get(link.key) ?? null} lines={lines} />
        <Line line={shown} className={styles.reach} />
      </g>
    );
  });
});

function LinkLine({ line, state, lines }: { line: Segment; state: CutState | null; lines: readonly Segment[] }) {
  if (state === null) return <Line line={line} className={styles.open} />;
  const t = cutPositionOnLink(line, lines);
  const half = CUT_GAP / 2 / Math.max(CUT_GAP, distance(line.a, line.b));
  const first = { a: line.a, b: lerpPoint(line.a, line.b, Math.max(0, t - half)) };
  const second = { a: lerpPoint(line.a, line.b, Math.min(1, t + half)), b: line.b };
  // If only one direction is cut, the half at the end that still receives messages is solid.
  const passesTo = state === 'ab' ? 'a' : state === 'ba' ? 'b' : null;
  return (
    <>
      <Line line={first} className={passesTo === 'a' ? styles.passing : styles.dotted} />
      <Line line={second} className={passesTo === 'b' ? styles.passing : styles.dotted} />
      {passesTo !== null && <HalfArrow line={line} t={t} toA={passesTo === 'a'} />}
    </>
  );
}

/** Returns where to draw a link's cut, as a fraction of its length: where a cut line crosses it, or else in the middle. */
export function cutPositionOnLink(link: Segment, lines: readonly Segment[]): number {
  for (const line of lines) {
    const found = segmentIntersection(link, line);
    if (found !== null) return found.t;
  }
  return 0.5;
}

function HalfArrow({ line, t, toA }: { line: Segment; t: number; toA: boolean }) {
  const length = distance(line.a, line.b);
  const at = lerpPoint(line.a, line.b, t + ((toA ? 1 : -1) * 11) / length);
  const angle = (Math.atan2(line.b.y - line.a.y, line.b.x - line.a.x) * 180) / Math.PI;
  return <path d={halfArrowPath} className={styles.arrow} transform={`translate(${at.x} ${at.y}) rotate(${toA ? angle : angle + 180})`} />;
}

function Line({ line, className }: { line: Segment; className: string | undefined }) {
  return <line x1={line.a.x} y1={line.a.y} x2={line.b.x} y2={line.b.y} className={className} />;
}

/** Returns the SVG fill for a hatch pattern in a term's colour. Hatching marks a stale leader. */
export function hatchFill(term: Term): string {
  return `var(--term-${term}-hatch, url(#stage-hatch-0))`;
}

/** Defines two SVG hatch patterns per palette colour: a coarse one for nodes and a fine one for log entries. */
export const HatchPatterns = memo(function Hatches() {
  return (
    <defs>
      {[0, 1, 2, 3, 4, 5, 6, 7].map((slot) => (
        <g key={slot}>
          <Hatch id={`stage-hatch-${slot}`} slot={slot} pitch={6.4} width={2.2} />
          <Hatch id={`stage-hatch-${slot}-fine`} slot={slot} pitch={4} width={1.5} />
        </g>
      ))}
    </defs>
  );
});

function Hatch({ id, slot, pitch, width }: { id: string; slot: number; pitch: number; width: number }) {
  const { fill, line } = paletteSlotColors(slot);
  return (
    <pattern id={id} width={pitch} height={pitch} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <rect width={pitch} height={pitch} style={{ fill: `color-mix(in srgb, ${fill} 10%, var(--n-0))` }} />
      <line x1={width / 2} x2={width / 2} y2={pitch} strokeWidth={width} style={{ stroke: line, opacity: 'var(--hatch)' }} />
    </pattern>
  );
}

/** Returns the SVG fill for a fine hatch pattern in a term's colour. It marks log entries that will be overwritten. */
export function fineHatchFill(term: Term): string {
  return `var(--term-${term}-fine-hatch, url(#stage-hatch-0-fine))`;
}

// The path that messages follow in one direction of a link.

export interface LinkTrack {
  readonly track: MessageTrack;
  /** The side of the track that faces out of the ring: 1 is to the right of the direction of travel, -1 to the left. */
  readonly outward: 1 | -1;
}

export type LinkTracks = ReadonlyMap<string, LinkTrack>;

/** Computes a track for each direction of each link, keyed by `from-to`. */
export function buildLinkTracks({ nodes, disc, centre }: StageGeometry): LinkTracks {
  const tracks = new Map<string, LinkTrack>();
  for (const from of nodes) {
    for (const to of nodes) {
      if (from === to) continue;
      const track = trackBetween(from, to, disc + 14);
      const mx = (track.a.x + track.b.x) / 2 - centre.x;
      const my = (track.a.y + track.b.y) / 2 - centre.y;
      const dx = track.b.x - track.a.x;
      const dy = track.b.y - track.a.y;
      tracks.set(linkKey(from.id, to.id), { track, outward: -dy * mx + dx * my >= 0 ? 1 : -1 });
    }
  }
  return tracks;
}

/** Returns the track from a message's sender to its receiver, or null if either isn't on the stage. */
export function linkTrackOf(tracks: LinkTracks, { from, to }: { readonly from: NodeId; readonly to: NodeId }): LinkTrack | null {
  return tracks.get(linkKey(from, to)) ?? null;
}

/**
 * Returns the fixed positions of the messages that have no arrival time, by message id, as fractions of their tracks. They queue
 * up around the middle of the track. With `all`, every message gets a fixed position, for reduced motion.
 */
export function placeStationaryMessages(messages: readonly Envelope[], tracks: LinkTracks, all: boolean): ReadonlyMap<number, number> {
  const byTrack = new Map<string, Envelope[]>();
  for (const envelope of messages) {
    if (!all && envelope.deliverAt !== null) continue;
    const key = linkKey(envelope.message.from, envelope.message.to);
    byTrack.set(key, [...(byTrack.get(key) ?? []), envelope]);
  }
  const places = new Map<number, number>();
  for (const [key, waiting] of byTrack) {
    const length = tracks.get(key)?.track.length ?? 1;
    // The oldest message is nearest to its receiver.
    waiting.forEach(({ id }, i) => places.set(id, waitingMessageProgress(waiting.length - 1 - i, waiting.length, length)));
  }
  return places;
}
