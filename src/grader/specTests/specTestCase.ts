/**
 * Defines the cases of spec tests, which check a learner's Raft against single statements of the specification. Each case is a
 * script that drives a `SpecTestCluster`.
 *
 * For example, this case checks that a candidate wins with one of two other votes:
 *
 *   defineSpecTestCase({ size: 3 }, (c) => {
 *     c.connectOnly('S2', 'S1');
 *     c.startElection('S2');
 *     c.deliverInFlight(2); // the request, then the reply
 *     c.expectRole('S2', 'leader');
 *   });
 */
import { type SpecTestSetup, type SpecClusterOptions } from './specSetup.ts';
import type { SpecTestCluster } from './specCluster.ts';

/**
 * One case of a spec test (a test of user code against one statement of Raft's specification): the cluster that it starts with,
 * and the script that drives it.
 */
export interface SpecTestCase extends SpecClusterOptions {
  readonly play: (cluster: SpecTestCluster) => void;
  /** For an `amongOurs` case that can't be judged: cases that pass only if the code's own leader creates the same situation. */
  readonly substitutes?: readonly SpecTestCase[];
}

export function defineSpecTestCase(setup: SpecTestSetup, play: SpecTestCase['play'], is?: SpecTestCase['is']): SpecTestCase {
  return is === undefined ? { setup, play } : { setup, play, is };
}
