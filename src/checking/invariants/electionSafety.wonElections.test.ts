import { describe, expect, it } from 'vitest';
import { requestVoteReply } from '../../raft/node.testkit.ts';
import type { RaftNode } from '../../raft/state.ts';
import {
  deliveryOf,
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  violatedProperties,
  syncToDisk,
  CheckedCluster,
} from '../checkedCluster.testkit.ts';

const nothing = (): void => undefined;
const hardState = (term: number, votedFor: string) =>
  [{ id: 1, hardState: { currentTerm: term, votedFor }, truncateFrom: null, snapshot: null, append: [] }] as const;

/** A cluster in which S1 is a candidate in term 1, with its own vote on disk. */
function candidate(nodes: number): CheckedCluster {
  const watch = new CheckedCluster(Array.from({ length: nodes }, () => ({})));
  watch.event('S1', becomeCandidate, { kind: 'timer', persist: hardState(1, 'S1') });
  watch.fsync('S1');
  return watch;
}

describe('Won Elections', () => {
  it('holds when the candidate becomes leader on the deciding vote', () => {
    const watch = candidate(3);
    watch.grantVotes('S1', 'S2');
    watch.event('S1', (node) => becomeLeader(node, 'S2', 'S3'), deliveryOf(requestVoteReply()));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by a candidate that ignores the deciding vote', () => {
    const watch = candidate(3);
    const found = watch.event('S1', nothing, deliveryOf(requestVoteReply()));
    expect(violatedProperties(found)).toEqual(['Won Elections']);
    expect(found[0]?.detail).toEqual({
      kind: 'wonAndDoesNotLead',
      node: 'S1',
      term: 1,
      voters: ['S1', 'S2'],
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
    });
    expect(found[0]?.nodes).toEqual(['S1']);
  });

  it('counts only granted votes of the current term, once per voter', () => {
    const watch = candidate(5);
    for (const is of [{}, {}, { from: 'S3', voteGranted: false }, { from: 'S4', forTerm: 0 }]) {
      expect(watch.event('S1', nothing, deliveryOf(requestVoteReply(is)))).toEqual([]);
    }
    expect(violatedProperties(watch.event('S1', nothing, deliveryOf(requestVoteReply({ from: 'S5' }))))).toEqual(['Won Elections']);
  });

  it('counts the candidate’s own vote only after it is notified that the write completed', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S1', becomeCandidate, { kind: 'timer', persist: hardState(1, 'S1') });
    expect(watch.event('S1', nothing, deliveryOf(requestVoteReply()))).toEqual([]);
    // A process that is paused isn't told of its write.
    watch.slot('S1').status = 'paused';
    expect(watch.fsync('S1')).toEqual([]);
    watch.slot('S1').status = 'up';
    expect(watch.emit('S1', { kind: 'command' })).toEqual([]);
    expect(violatedProperties(watch.emit('S1', { kind: 'disk' }))).toEqual(['Won Elections']);
  });

  it('discards received votes after a new term, a step-down or a crash', () => {
    const leaves: ((watch: CheckedCluster) => void)[] = [
      (watch) => void watch.event('S1', becomeCandidate, { kind: 'timer' }),
      (watch) => {
        watch.event('S1', (node) => becomeFollower(node, 1, 'S1'));
        watch.event('S1', (node: RaftNode) => void (node.role = 'candidate'));
      },
      (watch) => {
        watch.crash('S1');
        watch.restart('S1');
        watch.event('S1', (node: RaftNode) => void (node.role = 'candidate'));
      },
    ];
    for (const leave of leaves) {
      const watch = candidate(5);
      watch.event('S1', nothing, deliveryOf(requestVoteReply()));
      leave(watch);
      watch.event('S1', (node, disk) => syncToDisk(node, disk));
      const term = watch.node('S1').currentTerm;
      watch.event('S1', nothing, deliveryOf(requestVoteReply({ from: 'S3', term })));
      expect(watch.quick.violations).toEqual([]);
    }
  });

  it('holds when the deciding vote arrives after the candidate has stepped down', () => {
    const watch = candidate(3);
    watch.event('S1', (node) => becomeFollower(node, 1, 'S1'));
    expect(watch.event('S1', nothing, deliveryOf(requestVoteReply()))).toEqual([]);
  });

  it('requires both majorities of a joint configuration', () => {
    const watch = candidate(5);
    watch.event('S1', (node) => {
      node.config = { voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S1', 'S4', 'S5'], learners: [] };
    });
    expect(watch.event('S1', nothing, deliveryOf(requestVoteReply()))).toEqual([]);
    const found = watch.event('S1', nothing, deliveryOf(requestVoteReply({ from: 'S4' })));
    expect(found[0]?.detail).toEqual({
      kind: 'wonAndDoesNotLead',
      node: 'S1',
      term: 1,
      voters: ['S1', 'S2', 'S4'],
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S1', 'S4', 'S5'], learners: [] },
    });
  });
});
