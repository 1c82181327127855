import { expect, it } from 'vitest';
import type { Configuration } from '../../../raft/types.ts';
import type { NodeFrame } from '../../contract/frame.ts';
import { frameOf, nodeFrame } from '../testFrame.ts';
import { spareNodes } from '../logFacts.ts';

const plain = (...voters: string[]): Configuration => ({ voters, votersOutgoing: [], learners: [] });
const names = ['S1', 'S2', 'S3', 'S4', 'S5'];
const cluster = (config: Configuration, other: Record<string, Partial<NodeFrame>> = {}, cuts: string[] = []) =>
  frameOf(
    names.map((id) => nodeFrame(id, { config, ...other[id] })),
    {
      cuts: cuts.flatMap((way) => [
        { from: way.slice(0, 2), to: way.slice(3) },
        { from: way.slice(3), to: way.slice(0, 2) },
      ]),
    },
  );
const down = { status: 'down' } as const;

it('is what a majority leaves, of those that are up and vote', () => {
  expect(spareNodes(cluster(plain(...names)))).toBe(2);
  expect(spareNodes(cluster(plain(...names), { S1: down, S2: { status: 'paused' } }))).toBe(0);
  expect(spareNodes(cluster(plain(...names), { S1: down, S2: down, S3: down }))).toBe(-1);
  // Learners neither help nor harm.
  expect(spareNodes(cluster({ ...plain('S1', 'S2', 'S3'), learners: ['S4', 'S5'] }, { S4: down }))).toBe(1);
});

it('counts in each half of a joint configuration', () => {
  const joint = { voters: ['S3', 'S4', 'S5'], votersOutgoing: ['S1', 'S2', 'S3'], learners: [] };
  expect(spareNodes(cluster(joint))).toBe(1);
  expect(spareNodes(cluster(joint, { S1: down }))).toBe(0);
});

it('goes by the side that has a majority, and says nothing where sides overlap', () => {
  const apart = (...few: string[]) => few.flatMap((a) => names.filter((b) => !few.includes(b)).map((b) => `${a}-${b}`));
  expect(spareNodes(cluster(plain(...names), {}, apart('S1')))).toBe(1);
  expect(spareNodes(cluster(plain(...names), {}, apart('S1', 'S2')))).toBe(0);
  expect(spareNodes(cluster(plain(...names), {}, ['S1-S2']))).toBeNull();
});
