import { expect, it } from 'vitest';
import type { Frame } from '../contract/frame.ts';
import { makeFrame } from './frame.testkit.ts';
import { latestViolation, shouldPauseForViolation } from './brokenInvariants.ts';

/** Builds a frame whose invariants were violated at these events. Null means that the invariant holds. */
function found(events: { vote: number | null; commit: number | null }, is: Partial<Frame> = {}): Frame {
  const status = (number: number, property: string, event: number | null) => ({
    number,
    property,
    section: 'P5',
    sentence: '',
    figure3: false,
    violation:
      event === null
        ? null
        : { property, time: event, event, detail: { kind: 'noVoter', node: 'S1', index: 2 } as const, nodes: [], index: null },
  });
  return makeFrame([], {
    eventCount: 5,
    endEvents: 20,
    invariants: [status(6, 'One Vote', events.vote), status(9, 'Commit Rule', events.commit)],
    ...is,
  });
}
const clean = found({ vote: null, commit: null });
const awaited = ['Commit Rule'];

it('latestViolation returns the violation with the highest event number', () => {
  expect(latestViolation(clean)).toBeNull();
  expect(latestViolation(found({ vote: 4, commit: 2 }))?.property).toBe('One Vote');
});

it('playback pauses once for a new violation', () => {
  expect(shouldPauseForViolation(clean, found({ vote: 5, commit: null }))).toBe(true);
  expect(shouldPauseForViolation(found({ vote: 5, commit: null }), found({ vote: 5, commit: null }))).toBe(false);
  expect(shouldPauseForViolation(clean, clean)).toBe(false);
});

it('playback skips other violations until the bug’s expected one, or the end of the recorded run', () => {
  const before = found({ vote: null, commit: null }, { expectedViolations: awaited });
  expect(shouldPauseForViolation(before, found({ vote: 5, commit: null }, { expectedViolations: awaited }))).toBe(false);
  expect(shouldPauseForViolation(before, found({ vote: 5, commit: null }, { expectedViolations: awaited, endEvents: 5 }))).toBe(true);
  expect(
    shouldPauseForViolation(
      found({ vote: 5, commit: null }, { expectedViolations: awaited }),
      found({ vote: 5, commit: 5 }, { expectedViolations: awaited }),
    ),
  ).toBe(true);
  // After the expected violation, any new one pauses playback.
  expect(
    shouldPauseForViolation(
      found({ vote: null, commit: 4 }, { expectedViolations: awaited }),
      found({ vote: 5, commit: 4 }, { expectedViolations: awaited }),
    ),
  ).toBe(true);
});
