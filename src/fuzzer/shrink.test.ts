import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import { runToCompletion } from '../base/resumable.ts';
import { paperRules } from '../raft/rules.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../trace/run.ts';
import { CheckedRun } from './checkedRun.ts';
import { requireConvergence } from './converge.ts';
import { createFuzzTarget, createCorrectRaftRun, type FuzzTarget } from './fuzzTarget.ts';
import type { FailureKind } from './fuzzTypes.ts';
import { fuzzFailureSeverity, MAX_FAILURE_SEVERITY } from './severity.ts';
import { createReproductionRun, isSameFailure, shrinkFailedRun } from './shrink.ts';
import { type FailedRun, playShrinkCandidate, type ShrinkCandidate } from './shrinkCandidate.ts';

const setupOf = (size: number): RunSetup => ({
  seed: 1,
  cluster: emptyClusterSetup(size),
  network: defaultNetworkSettings,
  disk: defaultDiskSettings,
});

function toFailedRun({ simulation, finding, waiting }: CheckedRun): FailedRun {
  return { run: simulation.toRun(), finding: assertDefined(finding, 'a failure'), waiting };
}

const shrink = (target: FuzzTarget, failed: FailedRun): ShrinkCandidate | null => runToCompletion(shrinkFailedRun(target, failed));

describe('shrinking a safety failure', () => {
  const target = createFuzzTarget({ bugs: ['votes-blindly'] });

  /** S5 misses several committed writes, and is then elected by nodes that don't compare logs. */
  function electStaleNode(): FailedRun {
    const run = new CheckedRun(target.adaptSetup(setupOf(5)), target.rules);
    run.apply({ type: 'crash', node: 'S5' });
    run.apply({ type: 'campaign', node: 'S1' });
    for (let write = 1; write <= 5; write += 1) {
      run.runUntil(100 * write);
      run.apply({ type: 'propose', to: 'S1', command: { set: ['x', `v${write}`] } });
    }
    run.runUntil(1000);
    run.apply({ type: 'restart', node: 'S5' });
    // The first election only brings S5 up to the others' term.
    run.apply({ type: 'campaign', node: 'S5' });
    run.apply({ type: 'campaign', node: 'S5' });
    run.runUntil(1200);
    return toFailedRun(run);
  }

  const failed = electStaleNode();
  const shrunk = (): ShrinkCandidate => assertDefined(shrink(target, failed), 'a shrunk run');
  const smallest = shrunk();

  function reproduces(candidate: ShrinkCandidate): boolean {
    const run = createReproductionRun(target, candidate.setup, failed.finding.harm);
    playShrinkCandidate(run, candidate);
    return run.finding !== null && isSameFailure(run.finding.harm, failed.finding.harm);
  }

  it('turns a long timed run into a few manual moves on fewer nodes, with the same failure', () => {
    expect(failed.finding.property).toBe('Leader Completeness');
    expect(failed.finding.event).toBeGreaterThan(100);
    expect(smallest.setup.network.mode).toBe('manual');
    expect(smallest.setup.cluster.nodes.length).toBeLessThanOrEqual(3);
    expect(smallest.moves.length).toBeLessThanOrEqual(4);
    expect(reproduces(smallest)).toBe(true);
  });

  it('leaves no move that could be removed', () => {
    const removable = smallest.moves.filter((_, at) => reproduces({ ...smallest, moves: smallest.moves.toSpliced(at, 1) }));
    expect(removable).toEqual([]);
  });

  it('gives a run that the paper’s rules pass', () => {
    const reference = createCorrectRaftRun(smallest.setup);
    playShrinkCandidate(reference, smallest);
    expect(reference.finding).toBeNull();
  });

  it('gives the same result every time', () => {
    expect(shrunk()).toEqual(smallest);
  });

  it('keeps the nodes of a setup that the user supplied', () => {
    expect(shrink({ ...target, hasFixedSetup: true }, failed)?.setup.cluster.nodes).toHaveLength(5);
  });

  it('returns null if the run doesn’t fail again', () => {
    expect(shrink({ ...target, rules: paperRules }, failed)).toBeNull();
  });
});

it('ranks a wrong reply to a client among the most severe failures', () => {
  const detail = { kind: 'answeredTwoWays', client: 'c', seq: 1, first: 1, then: 2 } as const;
  const violation = { property: 'Linearizability', detail, time: 0, event: 1, nodes: ['S1'], index: null };
  expect(fuzzFailureSeverity({ kind: 'violated', violation })).toBe(MAX_FAILURE_SEVERITY);
});

describe('shrinking a liveness failure', () => {
  function failToElect(target: FuzzTarget, setup: RunSetup): FailedRun {
    const run = new CheckedRun(setup, target.rules);
    run.apply({ type: 'crash', node: 'S2' });
    run.runUntil(50);
    run.apply({ type: 'restart', node: 'S2' });
    requireConvergence(run);
    return toFailedRun(run);
  }
  const neverCampaigns: FuzzTarget = { ...createFuzzTarget({}), rules: { ...paperRules, mayCampaign: () => false } };

  it('keeps the timed network and the goal, and removes the faults that don’t matter', () => {
    const failed = failToElect(neverCampaigns, setupOf(3));
    expect(failed.finding.harm.kind).toBe('noLeader');
    expect(shrink(neverCampaigns, failed)).toMatchObject({ setup: { network: { mode: 'timed' } }, moves: [], wait: { for: 'agreement' } });
  });

  it('returns null if the paper’s rules fail too', () => {
    const setup = setupOf(3);
    const withoutVoters = { ...setup, cluster: { ...setup.cluster, voters: ['S8', 'S9'], learners: setup.cluster.voters } };
    expect(shrink(neverCampaigns, failToElect(neverCampaigns, withoutVoters))).toBeNull();
  });
});

describe('isSameFailure', () => {
  const stopped = (node: string): FailureKind => ({ kind: 'stopped', node, error: `${node} threw` });

  it('ignores the details of a failure, but not its kind', () => {
    expect(isSameFailure(stopped('S1'), stopped('S2'))).toBe(true);
    expect(isSameFailure(stopped('S1'), { kind: 'overlong', events: 1 })).toBe(false);
  });
});
