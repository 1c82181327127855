import { describe, expect, it } from 'vitest';
import { computeScaleAndLayout, textSizes } from './layoutStore.ts';

describe('the size of type', () => {
  it('is the design’s up to 1600 px, and in proportion from there on', () => {
    for (const [width, height] of [
      [320, 640],
      [1280, 720],
      [1440, 900],
      [1600, 900],
    ] as const) {
      expect(computeScaleAndLayout(width, height, 100).scale).toBe(1);
    }
    expect(computeScaleAndLayout(1920, 1080, 100).scale).toBeCloseTo(1.2);
    expect(computeScaleAndLayout(2560, 1440, 100).scale).toBeCloseTo(1.6);
  });

  it('follows the lower side, so that a very wide window keeps its rows', () => {
    expect(computeScaleAndLayout(2560, 1080, 100).scale).toBeCloseTo(1.2);
  });

  it('is what was wished for on a projector', () => {
    expect(computeScaleAndLayout(1280, 720, 125)).toEqual({ scale: 1.25, layout: 'laptop', short: true });
  });

  it('never takes a window’s layout away, nor leaves less than a small phone', () => {
    for (const wish of textSizes) {
      for (let width = 320; width <= 2560; width += 20) {
        const { scale, layout } = computeScaleAndLayout(width, 900, wish);
        expect(scale).toBeGreaterThanOrEqual(1);
        expect(width / scale).toBeGreaterThanOrEqual(width < 768 ? 320 : 768 - 1e-9);
        expect(layout === 'mobile').toBe(width < 768);
      }
    }
  });
});

describe('the layout', () => {
  it('goes by the width that type leaves', () => {
    const layouts = [320, 767, 768, 1024, 1280].map((width) => computeScaleAndLayout(width, 900, 100).layout);
    expect(layouts).toEqual(['mobile', 'mobile', 'tablet', 'laptop', 'desktop']);
  });

  it('has stage and logs side by side at 200 % zoom', () => {
    expect(computeScaleAndLayout(960, 540, 100)).toMatchObject({ layout: 'laptop', short: true });
    expect(computeScaleAndLayout(720, 450, 100)).toMatchObject({ layout: 'laptop', short: true });
  });
});
