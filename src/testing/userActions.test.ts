/**
 * Applies random user actions to the engine at awkward moments, then checks that the resulting run is identical after being
 * exported and reopened.
 */
import { describe, expect, it } from 'vitest';
import { runRandomUserActions } from '../cli/sessionFuzz/runActions.ts';
import { chooseByTestTier } from './sweep.ts';

const SLICES = chooseByTestTier(1, 10);
const SEQUENCES = chooseByTestTier(3, 25);

describe('random user actions', () => {
  it.each(Array.from({ length: SLICES }, (_, i) => 1 + i * SEQUENCES))(
    `produce a run that replays identically after reopening (${SEQUENCES} sequences from %i)`,
    async (first) => {
      for (let seed = first; seed < first + SEQUENCES; seed += 1) {
        const { difference } = await runRandomUserActions(seed);
        expect(difference, `npm run fuzz -- --acts ${seed}`).toBeNull();
      }
    },
  );
});
