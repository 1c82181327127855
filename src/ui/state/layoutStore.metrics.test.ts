import { describe, expect, it } from 'vitest';
import { computeScaleAndLayout, textSizes } from './layoutStore.ts';

describe('the text scale', () => {
  it('is 1 up to a width of 1600 px, and grows in proportion above that', () => {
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

  it('is limited by the height in a very wide window', () => {
    expect(computeScaleAndLayout(2560, 1080, 100).scale).toBeCloseTo(1.2);
  });

  it('follows the user’s text size on a projector', () => {
    expect(computeScaleAndLayout(1280, 720, 125)).toEqual({ scale: 1.25, layout: 'laptop', short: true });
  });

  it('never forces the mobile layout or an effective width below 320 px', () => {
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
  it('is chosen by width breakpoints', () => {
    const layouts = [320, 767, 768, 1024, 1280].map((width) => computeScaleAndLayout(width, 900, 100).layout);
    expect(layouts).toEqual(['mobile', 'mobile', 'tablet', 'laptop', 'desktop']);
  });

  it('is the short laptop layout at 200 % zoom', () => {
    expect(computeScaleAndLayout(960, 540, 100)).toMatchObject({ layout: 'laptop', short: true });
    expect(computeScaleAndLayout(720, 450, 100)).toMatchObject({ layout: 'laptop', short: true });
  });
});
