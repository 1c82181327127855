// Draws cut network links in the cluster diagram, and the previews shown while the user draws a line to cut links or drags a message.

import { memo, useMemo, useRef, useState } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { findCutEvent } from '../../../session/facts/linkHistory.ts';
import { listPartitionGroups, partitionFromCuts } from '../../../session/facts/partitionGroups.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import { useWords } from '../../state/language.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import {
  allLinks,
  linksCrossedBy,
  type NetworkCutDrawing,
  layoutNetworkCuts,
  type LinkCutDirection,
  cutDirectionsByLink,
  splitLineAroundLinks,
  linkKey,
  type LinkedNodePair,
} from '../../viz/cutLines.ts';
import { crossPath } from '../../viz/glyphPaths.ts';
import { distance, type Point, type Segment, shortenSegment } from '../../viz/geometry.ts';
import type { StageGeometry } from '../../viz/ring.ts';
import type { MessageDrag, CutLineDrag } from './stageGestures.ts';
import styles from './NetworkLinks.module.css';

export interface CutLinesProps {
  readonly picture: NetworkCutDrawing;
  /** The groups of nodes that are still connected. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly links: readonly LinkedNodePair[];
  readonly cut: ReadonlyMap<string, LinkCutDirection>;
  readonly cutTimes: ReturnType<typeof useCutTimes>;
  /** The position of each line's caption, or null if there is no space for it. */
  readonly captionPositions: readonly (Point | null)[];
}

const HEALED_LINK_GAP = 30;

/** Draws the network cuts: long lines across groups of links, and short strokes across single links. */
export const CutLines = memo(function CutLines({ picture, groups, links, cut, cutTimes, captionPositions }: CutLinesProps) {
  const words = useWords().stage.cut;
  const isTimed = useIsTimed();
  if (cut.size === 0) return null;
  const byKey = new Map(links.map((link) => [link.key, link]));
  const separatesGroups = (key: string): boolean => {
    const link = byKey.get(key);
    return link !== undefined && !groups.some((group) => group.includes(link.a) && group.includes(link.b));
  };
  return (
    <g role="img" aria-label={words.spoken(groups, cut.size)} className={styles.cuts}>
      {picture.lines.map((line, i) => {
        const open = line.crosses.filter((key) => !cut.has(key)).flatMap((key) => byKey.get(key)?.line ?? []);
        const count = line.crosses.length - open.length;
        const title = line.crosses.every(separatesGroups) ? words.partitioned : words.links(count, line.crosses.length);
        const times = line.crosses
          .flatMap((key) => byKey.get(key) ?? [])
          .flatMap(({ key, a, b }) => cutTimes.get(key) ?? cutTimes.get(linkKey(b, a)) ?? []);
        const caption = isTimed && times.length > 0 ? [title, words.since(Math.max(...times))] : [title];
        const place = captionPositions[i] ?? null;
        return (
          <g key={line.crosses.join()}>
            {splitLineAroundLinks(line, open, HEALED_LINK_GAP).map((piece, j, all) => (
              <CutSegment key={j} piece={piece} stopA={j > 0} stopB={j < all.length - 1} />
            ))}
            {place !== null && <CutCaption at={place} lines={caption} />}
          </g>
        );
      })}
      {picture.strokes.map((key) => {
        const link = byKey.get(key)?.line;
        return link === undefined ? null : <Stroke key={key} link={link} />;
      })}
    </g>
  );
});

/** Draws the caption at the end of a cut line: what it did, and when. */
function CutCaption({ at: { x, y }, lines }: { at: Point; lines: readonly string[] }) {
  return (
    <text className={styles.note}>
      {lines.map((words, i) => (
        <tspan key={words} x={x} y={y + 11 + i * 14}>
          {words}
        </tspan>
      ))}
    </text>
  );
}

/** Draws one segment of a cut line. An end gets a crossbar where the line leaves a gap for a healed link. */
function CutSegment({ piece: { a, b }, stopA, stopB }: { piece: Segment; stopA: boolean; stopB: boolean }) {
  const length = distance(a, b) || 1;
  const nx = (-(b.y - a.y) / length) * 5;
  const ny = ((b.x - a.x) / length) * 5;
  return (
    <>
      <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} className={styles.cut} />
      {stopA && <line x1={a.x - nx} y1={a.y - ny} x2={a.x + nx} y2={a.y + ny} className={styles.cut} />}
      {stopB && <line x1={b.x - nx} y1={b.y - ny} x2={b.x + nx} y2={b.y + ny} className={styles.cut} />}
    </>
  );
}

/** Draws the draggable ends of the cut lines. They belong above the nodes and their labels, which would otherwise take the press. */
export function CutHandles({ lines }: Pick<NetworkCutDrawing, 'lines'>) {
  return lines.map((line, i) => (
    <g key={line.crosses.join()} aria-hidden>
      <Handle line={line} end="a" index={i} />
      <Handle line={line} end="b" index={i} />
    </g>
  ));
}

function Handle({ line, end, index }: { line: Segment; end: 'a' | 'b'; index: number }) {
  const words = useWords().stage.cut;
  const at = line[end];
  return (
    <g className={styles.handle} data-handle={`${index}${end}`}>
      <title>{words.drag}</title>
      <circle cx={at.x} cy={at.y} r={14} className={styles.handleReach} />
      <circle cx={at.x} cy={at.y} r={3.5} className={styles.handleDot} />
    </g>
  );
}

/** Draws a short slanted stroke across the middle of a link. */
function Stroke({ link: { a, b } }: { link: Segment }) {
  const length = distance(a, b) || 1;
  const ux = (b.x - a.x) / length;
  const uy = (b.y - a.y) / length;
  const slant = (-65 * Math.PI) / 180;
  const dx = (ux * Math.cos(slant) - uy * Math.sin(slant)) * 15;
  const dy = (ux * Math.sin(slant) + uy * Math.cos(slant)) * 15;
  const x = (a.x + b.x) / 2;
  const y = (a.y + b.y) / 2;
  return <line x1={x - dx} y1={y - dy} x2={x + dx} y2={y + dy} className={styles.cut} />;
}

/** Previews the line that the user is dragging across the cluster diagram, and highlights the network links that it will cut on release. */
export function CutLineDragPreview({ slice, geometry }: { slice: CutLineDrag; geometry: StageGeometry }) {
  const links = allLinks(geometry);
  const crossed = new Set(linksCrossedBy(slice, links));
  return (
    <g className={styles.overlay} data-testid="slice">
      {links
        .filter((link) => crossed.has(link.key))
        .map((link) => {
          const { a, b } = shortenSegment(link.line, geometry.disc + 8, geometry.disc + 8);
          return <line key={link.key} x1={a.x} y1={a.y} x2={b.x} y2={b.y} className={styles.sliced} />;
        })}
      <line x1={slice.a.x} y1={slice.a.y} x2={slice.b.x} y2={slice.b.y} className={styles.slice} />
      <circle cx={slice.a.x} cy={slice.a.y} r={3.5} className={styles.sliceStart} />
      <circle cx={slice.b.x} cy={slice.b.y} r={3.5} className={styles.sliceEnd} />
    </g>
  );
}

/** Previews the drag of a message: marks the pointer's position, and says what releasing the message there will do. */
export function MessageDragOverlay({ drag: { at, outcome, track } }: { drag: MessageDrag }) {
  const words = useWords().stage.message;
  return (
    <g className={styles.overlay} data-testid="message-drag">
      <line x1={track.a.x} y1={track.a.y} x2={track.b.x} y2={track.b.y} className={styles.dragLine} />
      <circle cx={at.x} cy={at.y} r={12.5} className={styles.dragDot} />
      {outcome.kind === 'drop' && <path d={crossPath(5)} className={styles.dragCross} transform={`translate(${at.x} ${at.y})`} />}
      <text x={at.x} y={at.y - 20} textAnchor="middle" className={styles.dragWord}>
        {words.drag(outcome)}
      </text>
    </g>
  );
}

const MAX_REMEMBERED_LINES = 6;

/**
 * Returns the network links, their cut states, and the lines to draw for them. Lines that the user drew are remembered in
 * coordinates relative to the ring of nodes, so that they survive a resize.
 */
export function useCutLines(frame: Frame, events: readonly TraceEvent[], geometry: StageGeometry) {
  const [drawn, setDrawn] = useState<readonly Segment[]>([]);
  const { cuts } = frame;
  const links = useMemo(() => allLinks(geometry), [geometry]);
  const cut = useMemo(() => cutDirectionsByLink(links, cuts), [links, cuts]);
  const picture = useMemo(
    () =>
      layoutNetworkCuts(
        geometry,
        cut,
        drawn.map((line) => mapSegment(line, (point) => fromRing(point, geometry))),
      ),
    [geometry, cut, drawn],
  );
  const reach = useMemo(() => findReachability(geometry, cuts), [geometry, cuts]);
  const since = useCutTimes(events, frame);
  /** Remembers a line that the user drew. `replaced` is the old line if an existing one was moved. */
  const remember = (line: Segment, replaced: Segment | null) =>
    setDrawn((old) => {
      const gone = replaced === null ? null : mapSegment(replaced, (point) => toRing(point, geometry));
      const kept = old.filter((each) => gone === null || Math.hypot(each.a.x - gone.a.x, each.b.y - gone.b.y) > 1e-6);
      return [...kept, mapSegment(line, (point) => toRing(point, geometry))].slice(-MAX_REMEMBERED_LINES);
    });
  return { links, cut, picture, since, remember, ...reach };
}

/** Returns the connected groups of nodes, and for each node those to which its link is cut. Both are in cluster order. */
function findReachability({ nodes }: StageGeometry, cuts: Frame['cuts']) {
  const ids = nodes.map(({ id }) => id);
  const keys = new Set(cuts.map(({ from, to }) => linkKey(from, to)));
  return {
    groups: listPartitionGroups(ids, partitionFromCuts(ids, cuts)),
    unreachable: new Map(ids.map((from) => [from, ids.filter((to) => keys.has(linkKey(from, to)))])),
  };
}

/** Returns the time at which each direction was cut, by link key, where that is known. The events are searched only when the cuts change. */
function useCutTimes(events: readonly TraceEvent[], { cuts, eventCount }: Frame): ReadonlyMap<string, VirtualMs | undefined> {
  const known = useRef<{ cuts: Frame['cuts']; times: ReadonlyMap<string, VirtualMs | undefined> } | null>(null);
  if (known.current?.cuts !== cuts)
    known.current = {
      cuts,
      times: new Map(cuts.map((link) => [linkKey(link.from, link.to), findCutEvent(events, eventCount, link)?.time])),
    };
  return known.current.times;
}

function mapSegment({ a, b }: Segment, map: (point: Point) => Point): Segment {
  return { a: map(a), b: map(b) };
}

function toRing({ x, y }: Point, { centre, rx, ry }: StageGeometry): Point {
  return { x: (x - centre.x) / rx, y: (y - centre.y) / ry };
}

function fromRing({ x, y }: Point, { centre, rx, ry }: StageGeometry): Point {
  return { x: centre.x + x * rx, y: centre.y + y * ry };
}
