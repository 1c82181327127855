// Draws the network links between the nodes in the cluster diagram.

import { memo } from 'react';
import type { LinkCutDirection, LinkedNodePair } from '../../viz/cutLines.ts';
import { oneWayArrowPath } from '../../viz/glyphPaths.ts';
import { lerpPoint, segmentIntersection, distance, type Segment, shortenSegment } from '../../viz/geometry.ts';
import styles from './NetworkLinks.module.css';

export interface NetworkLinksProps {
  readonly links: readonly LinkedNodePair[];
  /** The comma-separated ids of the nodes that are in no configuration. Their links are marked as unused. */
  readonly outside: string;
  readonly cut: ReadonlyMap<string, LinkCutDirection>;
  /** The cut lines. A cut link is drawn with a gap where one of them crosses it. */
  readonly lines: readonly Segment[];
  readonly gap: number;
  readonly selected: string | null;
}

const CUT_GAP = 18;

/** Draws every link: a thin line if it works, and a dotted line with a gap if it is cut. */
export const NetworkLinks = memo(function Links({ links, outside, cut, lines, gap, selected }: NetworkLinksProps) {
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

function LinkLine({ line, state, lines }: { line: Segment; state: LinkCutDirection | null; lines: readonly Segment[] }) {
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

/**
 * Returns where to mark a network link as cut, as a fraction of the link's length: where a partition line crosses it, or else in
 * the middle.
 */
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
  return (
    <path d={oneWayArrowPath} className={styles.arrow} transform={`translate(${at.x} ${at.y}) rotate(${toA ? angle : angle + 180})`} />
  );
}

function Line({ line, className }: { line: Segment; className: string | undefined }) {
  return <line x1={line.a.x} y1={line.a.y} x2={line.b.x} y2={line.b.y} className={className} />;
}
