import { describe, expect, it } from 'vitest';
import type { LinkEnd } from '../../trace/command.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';
import { partitionPresets, planPartition, type PartitionPreset } from './partitionShapes.ts';

/** S4 of `size` nodes leads, or nobody. */
const cluster = (size: number, leads = true, cuts: readonly LinkEnd[] = []) =>
  makeFrame(
    Array.from({ length: size }, (_, i) =>
      makeNodeFrame(`S${i + 1}`, { config: makeVoterConfig(size), role: leads && i === 3 ? 'leader' : 'follower' }),
    ),
    { cuts },
  );

/** What a shape does to five nodes, as `type` and who is parted. */
function does(shape: PartitionPreset, frame = cluster(5)): readonly string[] {
  const made = planPartition(frame, shape);
  if (typeof made === 'string') return [made];
  return made.commands.map((command) =>
    command.type === 'partition'
      ? command.groups.map((group) => group.join('')).join(' | ')
      : command.type === 'cut'
        ? command.links.map(({ from, to }) => `${from}>${to}`).join(' ')
        : command.type,
  );
}

describe('a cluster that falls apart', () => {
  it('has its leader on the smaller side', () => {
    expect(does('halves')).toEqual(['S4S5 | S1S2S3']);
    expect(does('third')).toEqual(['S4S5 | S1S2S3']);
    expect(does('third', cluster(9))).toEqual(['S4S5S6 | S1S2S3S7S8S9']);
    expect(does('leaderAlone')).toEqual(['S4 | S1S2S3S5']);
  });

  it('may leave each node its neighbours, or one node to both sides', () => {
    expect(does('ring')).toEqual(['S1>S3 S3>S1 S1>S4 S4>S1 S2>S4 S4>S2 S2>S5 S5>S2 S3>S5 S5>S3']);
    expect(does('bridge')).toEqual(['S1>S4 S4>S1 S1>S5 S5>S1 S2>S4 S4>S2 S2>S5 S5>S2']);
  });

  it('may let a leader speak that hears nobody', () => {
    expect(does('deafLeader')).toEqual(['S1>S4 S2>S4 S3>S4 S5>S4']);
  });

  it('replaces the cuts before', () => {
    expect(does('ring', cluster(5, true, [{ from: 'S1', to: 'S2' }]))[0]).toBe('heal');
  });

  it('says why it can’t', () => {
    expect(does('leaderAlone', cluster(5, false))).toEqual(['nobodyLeads']);
    expect(partitionPresets.map((shape) => does(shape, cluster(1))[0])).toEqual(partitionPresets.map(() => 'tooFew'));
  });
});
