import { describe, expect, it } from 'vitest';
import { defaultRaftOptions } from '../../trace/run.ts';
import { differingClusterOptions, clusterOptionDescriptors } from './optionTable.ts';

describe('the option table', () => {
  it('lists every option once, except the timings', () => {
    const timings = ['electionTimeoutMs', 'heartbeatMs'];
    const all = Object.keys(defaultRaftOptions).filter((key) => !timings.includes(key));
    expect(clusterOptionDescriptors.map(({ key }) => key as string).sort()).toEqual(all.sort());
  });

  it('cites a section of the paper or dissertation for every option except hashicorpTimers', () => {
    const elsewhere = clusterOptionDescriptors.filter(({ section }) => !/^[PT][\d.]+(, [PT][\d.]+)*$/.test(section));
    // One option is in neither the paper nor the dissertation, and names the library that it models.
    expect(elsewhere).toMatchObject([{ key: 'hashicorpTimers', section: 'hashicorp/raft' }]);
  });

  it('finds the options that differ between two clusters', () => {
    const other = { ...defaultRaftOptions, preVote: true, maxInflightAppends: 1 };
    expect(differingClusterOptions(defaultRaftOptions, other).map(({ key }) => key)).toEqual(['preVote', 'maxInflightAppends']);
    expect(differingClusterOptions(defaultRaftOptions, { ...defaultRaftOptions })).toEqual([]);
  });
});
