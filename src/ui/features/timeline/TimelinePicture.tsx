/**
 * Renders the timeline as static SVG for export as an image. It runs the canvas painting code against a context that records SVG
 * elements.
 */
import { lazy, useLayoutEffect, useRef } from 'react';
import { useCluster, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/language.tsx';
import { readCanvasPalette } from '../../viz/canvasPalette.ts';
import { type RecordedSvgElement, SvgContext } from '../../viz/svgContext.ts';

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

interface CanvasSize {
  /** The width in px. */
  readonly width: number;
  readonly height: number;
}

/** Renders the timeline as SVG at a given size. The drawing code is loaded lazily. */
export const TimelinePicture = lazy(async () => {
  const parts = await import('./Timeline.tsx');
  return { default: (size: CanvasSize) => <Drawing {...size} parts={parts} /> };
});

function Drawing({
  width,
  height,
  parts,
}: CanvasSize & { readonly parts: Pick<typeof import('./Timeline.tsx'), 'drawTimelineImage' | 'LaneLabels' | 'timelineImageLayout'> }) {
  const { clock } = usePage();
  const cluster = useCluster();
  const { timeline: words } = useAllWords();
  useClusterState((state) => state);
  const layout = parts.timelineImageLayout(cluster, width, height);
  const svg = useRef<SVGSVGElement>(null);
  // Redraw after every render, because the colours come from the surrounding CSS and can change without any change of props.
  useLayoutEffect(() => {
    if (svg.current === null) return;
    const palette = readCanvasPalette(svg.current, { isExport: true });
    const svgContext = new SvgContext(widthOf);
    parts.drawTimelineImage(svgContext, palette, cluster, layout, clock.now(), words);
    svg.current.replaceChildren(...toSvgElements(svgContext.drawn));
  });
  return (
    <div style={{ position: 'relative', width, height }}>
      <svg ref={svg} width={width} height={height} />
      <parts.LaneLabels layout={layout} />
    </div>
  );
}

const measure = document.createElement('canvas').getContext('2d');

function widthOf(text: string, font: string): number {
  if (measure === null) return 0;
  measure.font = font;
  return measure.measureText(text).width;
}

/** Converts recorded drawing operations to SVG elements. Consecutive elements with the same clip rectangle share a group. */
function toSvgElements(drawn: readonly RecordedSvgElement[]): Element[] {
  const defs = document.createElementNS(SVG_NAMESPACE, 'defs');
  const clips = new Map<string, string>();
  const groups: Element[] = [defs];
  let last: string | null = null;
  for (const { name, attributes, text, clip } of drawn) {
    const box = clip === null ? '' : `M${clip.left} ${clip.top}H${clip.right}V${clip.bottom}H${clip.left}z`;
    if (box !== last) {
      const group = document.createElementNS(SVG_NAMESPACE, 'g');
      if (box !== '') group.setAttribute('clip-path', `url(#${clipPathId(box, clips, defs)})`);
      groups.push(group);
      last = box;
    }
    const element = document.createElementNS(SVG_NAMESPACE, name);
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
    element.textContent = text;
    groups.at(-1)?.append(element);
  }
  return groups;
}

function clipPathId(box: string, clips: Map<string, string>, defs: Element): string {
  const known = clips.get(box);
  if (known !== undefined) return known;
  const id = `time-clip-${clips.size}`;
  clips.set(box, id);
  const clip = document.createElementNS(SVG_NAMESPACE, 'clipPath');
  clip.id = id;
  const path = document.createElementNS(SVG_NAMESPACE, 'path');
  path.setAttribute('d', box);
  clip.append(path);
  defs.append(clip);
  return id;
}
