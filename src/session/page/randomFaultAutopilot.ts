/**
 * The autopilot issues random client writes, crashes, freezes and partitions at a chosen pace, and repairs the faults again. It
 * uses only ordinary commands, so the run can be exported, replayed and inspected like any other.
 */
import { createPrng, nextIntBelow, nextFloat, type Prng } from '../../base/prng.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { Frame } from '../contract/frame.ts';
import type { AutopilotFaultRate } from '../contract/pageState.ts';
import { currentLeader, votesForMajority } from '../facts/clusterFacts.ts';
import { partitionPresets, planPartition } from '../facts/partitionShapes.ts';

/**
 * For each fault rate of the autopilot (automatic random fault injection), the mean time between two of its actions, in election
 * timeouts.
 */
export const autopilotFaultIntervals: Readonly<Record<AutopilotFaultRate, number>> = { calm: 10, lively: 4, wild: 1.5 };

/** A possible action and its relative probability. */
type WeightedAction = readonly [weight: number, make: () => readonly RunCommand[]];

const KEYS = ['x', 'y', 'z'] as const;

/**
 * Picks a random write, fault or repair that suits the cluster's current state. It usually leaves a majority running.
 * `actionCount` is the number of actions so far, and is used as the value to write.
 */
export function pickRandomAutopilotAction(frame: Frame, prng: Prng, actionCount: number): readonly RunCommand[] {
  const up = frame.nodes.filter(({ status }) => status === 'up');
  const paused = frame.nodes.filter(({ status }) => status === 'paused');
  const down = frame.nodes.filter(({ status }) => status === 'down');
  const leader = currentLeader(frame);
  const hasSpareNode = up.length > votesForMajority((leader ?? frame.nodes[0])?.config ?? { voters: [], votersOutgoing: [], learners: [] });
  const pickOne = <T>(list: readonly T[]): T | undefined => list[nextIntBelow(prng, Math.max(1, list.length))];
  const to = (list: typeof up, type: 'crash' | 'restart' | 'pause' | 'resume') => (): RunCommand[] => {
    const node = pickOne(list);
    return node === undefined ? [] : [{ type, node: node.id }];
  };
  const write = (): RunCommand[] => {
    const node = leader ?? pickOne(up);
    return node === undefined ? [] : [{ type: 'propose', to: node.id, command: { set: [pickOne(KEYS) ?? 'x', String(actionCount)] } }];
  };
  const cut = (): readonly RunCommand[] => {
    const made = planPartition(frame, pickOne(partitionPresets) ?? 'halves');
    return typeof made === 'string' ? [] : made.commands;
  };
  return pickWeighted(prng, [
    [up.length > 0 ? 8 : 0, write],
    [4 * down.length, to(down, 'restart')],
    [4 * paused.length, to(paused, 'resume')],
    [hasSpareNode ? 2 : 0.2, to(up, 'crash')],
    [hasSpareNode && leader !== null ? 2 : 0, () => (leader === null ? [] : [{ type: 'crash', node: leader.id }])],
    [hasSpareNode ? 1 : 0, to(up, 'pause')],
    [frame.cuts.length === 0 && hasSpareNode ? 2 : 0, cut],
    [frame.cuts.length > 0 ? 5 : 0, () => [{ type: 'heal', links: null }]],
  ]);
}

function pickWeighted(prng: Prng, choices: readonly WeightedAction[]): readonly RunCommand[] {
  let at = nextFloat(prng) * choices.reduce((sum, [weight]) => sum + weight, 0);
  for (const [weight, make] of choices) {
    at -= weight;
    if (at < 0) return make();
  }
  return [];
}

/** Decides when to issue the next random write, fault or repair. Call `commandsFor` with every cluster state (`Frame`) that is shown. */
export class RandomFaultAutopilot {
  readonly #prng: Prng;
  readonly #meanMs: number;
  #due: VirtualMs | null = null;
  #count = 0;

  /** @param electionTimeoutMs the cluster's longest election timeout, which is the unit of the pace */
  constructor(seed: number, pace: AutopilotFaultRate, electionTimeoutMs: number) {
    this.#prng = createPrng(seed);
    this.#meanMs = autopilotFaultIntervals[pace] * electionTimeoutMs;
  }

  /**
   * Returns the commands to issue at this frame, usually none. Returns none while recorded events are being replayed, because a
   * command there would start a new branch.
   */
  commandsFor(frame: Frame): readonly RunCommand[] {
    if (frame.eventCount < frame.endEvents) return [];
    if (this.#due === null || this.#due > frame.time + 5 * this.#meanMs) this.#due = frame.time + this.#randomDelay();
    if (frame.time < this.#due) return [];
    this.#due = frame.time + this.#randomDelay();
    this.#count += 1;
    return pickRandomAutopilotAction(frame, this.#prng, this.#count);
  }

  #randomDelay(): number {
    return this.#meanMs * (0.3 + 1.4 * nextFloat(this.#prng));
  }
}
