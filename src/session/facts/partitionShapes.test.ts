import { describe, expect, it } from 'vitest';
import type { LinkEnd } from '../../trace/command.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';
import { partitionPresets, planPartition, type PartitionPreset } from './partitionShapes.ts';

/** A cluster of `size` nodes, with S4 as leader if `leads` is set. */
const cluster = (size: number, leads = true, cuts: readonly LinkEnd[] = []) =>
  makeFrame(
    Array.from({ length: size }, (_, i) =>
      makeNodeFrame(`S${i + 1}`, { config: makeVoterConfig(size), role: leads && i === 3 ? 'leader' : 'follower' }),
    ),
    { cuts },
  );

/** Returns a preset's commands as text (groups, cut links or the command type), or the reason why it is unavailable. */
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

describe('partition presets', () => {
  it('halves, third and leaderAlone put the leader on the smaller side', () => {
    expect(does('halves')).toEqual(['S4S5 | S1S2S3']);
    expect(does('third')).toEqual(['S4S5 | S1S2S3']);
    expect(does('third', cluster(9))).toEqual(['S4S5S6 | S1S2S3S7S8S9']);
    expect(does('leaderAlone')).toEqual(['S4 | S1S2S3S5']);
  });

  it('ring connects only neighbours, and bridge connects one node to both sides', () => {
    expect(does('ring')).toEqual(['S1>S3 S3>S1 S1>S4 S4>S1 S2>S4 S4>S2 S2>S5 S5>S2 S3>S5 S5>S3']);
    expect(does('bridge')).toEqual(['S1>S4 S4>S1 S1>S5 S5>S1 S2>S4 S4>S2 S2>S5 S5>S2']);
  });

  it('deafLeader cuts only the links to the leader', () => {
    expect(does('deafLeader')).toEqual(['S1>S4 S2>S4 S3>S4 S5>S4']);
  });

  it('heal existing cuts first', () => {
    expect(does('ring', cluster(5, true, [{ from: 'S1', to: 'S2' }]))[0]).toBe('heal');
  });

  it('give a reason if there is no leader or too few nodes', () => {
    expect(does('leaderAlone', cluster(5, false))).toEqual(['nobodyLeads']);
    expect(partitionPresets.map((shape) => does(shape, cluster(1))[0])).toEqual(partitionPresets.map(() => 'tooFew'));
  });
});
