import { describe, expect, it } from 'vitest';
import type { ChapterSpan } from '../../../session/facts/story/chapterSpans.ts';
import { layoutLanes } from '../../viz/lanePainting.ts';
import { CHAPTER_MARKER_SIZE, placeChapters } from './timelineLabels.ts';
import { initialTimelineViewport, computeStoryFitZoom } from './timelineView.ts';

const layout = layoutLanes(1064, 184, 5, true);
const chapter = (letter: string, from: number, to: number): ChapterSpan => ({
  letter,
  name: `The chapter that is called ${letter}`,
  from,
  to,
  until: { event: to, time: 0 },
  current: false,
});
const widthOf = (label: string) => label.length * 6;
const place = (spans: readonly ChapterSpan[], k: number, cursor = 0) =>
  placeChapters(spans, initialTimelineViewport(k, layout, 0, cursor), layout, widthOf);

describe('a story’s chapters on the timeline', () => {
  it('are placed at their start, with names truncated to fit', () => {
    const [a, b] = place([chapter('a', 0, 300), chapter('b', 300, 400)], 1);
    expect([a?.x, a?.to, a?.label]).toEqual([layout.left, layout.left + 300, 'The chapter that is called a']);
    expect(b?.label).toMatch(/^The chap.*…$/);
    expect(widthOf(b?.label ?? '')).toBeLessThan(100 - CHAPTER_MARKER_SIZE);
  });

  it('don’t overlap when they end at the same time', () => {
    const places = place([chapter('a', 0, 1), chapter('b', 1, 1), chapter('c', 1, 500)], 1);
    for (const [i, each] of places.slice(1).entries()) expect(each.x).toBeGreaterThanOrEqual((places[i]?.x ?? 0) + CHAPTER_MARKER_SIZE);
  });

  it('stick to the left edge when their start is scrolled out of view', () => {
    const [a, ...others] = place([chapter('a', 0, 1), chapter('b', 1, 5000), chapter('c', 9000, 9500)], 1, 4000);
    expect([a?.chapter.letter, a?.x, others.length]).toEqual(['b', layout.left, 0]);
  });

  it('are all in view at first, unless the run is so long that nothing could be read', () => {
    const width = layout.right - layout.left;
    expect(computeStoryFitZoom('events', 22, layout, 356) * 356).toBeLessThan(width);
    expect(computeStoryFitZoom('events', 22, layout, 10)).toBe(22);
    expect(computeStoryFitZoom('events', 22, layout, 100_000)).toBe(22);
    expect(computeStoryFitZoom('time', 0.1, layout, 4200) * 4200).toBeGreaterThan(0.9 * width);
  });
});
