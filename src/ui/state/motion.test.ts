import { describe, expect, it } from 'vitest';
import { shouldAnimate } from './motion.ts';

const at = (eventCount: number, branch = 0) => ({ eventCount, branch });

describe('shouldAnimate', () => {
  it('is true for playback and single steps', () => {
    expect(shouldAnimate(at(10), at(13), true)).toBe(true);
    expect(shouldAnimate(at(10), at(11), false)).toBe(true);
  });

  it('is false for scrubbing, going back, jumps and a change of branch', () => {
    expect(shouldAnimate(at(10), at(13), false)).toBe(false);
    expect(shouldAnimate(at(10), at(9), true)).toBe(false);
    expect(shouldAnimate(at(10), at(10), true)).toBe(false);
    expect(shouldAnimate(at(10), at(500), true)).toBe(false);
    expect(shouldAnimate(at(10), at(11, 1), true)).toBe(false);
  });
});
