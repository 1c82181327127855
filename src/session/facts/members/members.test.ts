import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import type { Configuration } from '../../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../../trace/event.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from '../frame.testkit.ts';
import { makeProgress } from '../why/manualCluster.testkit.ts';
import {
  memberChangeCommand,
  displayedClusterMembership,
  voterSetsOf,
  memberActionsOf,
  membershipStatus,
  nextNodeName,
  memberRolesOf,
  leaderTransferTargets,
  targetMembersOf,
} from './memberFacts.ts';
import { planConfigChange } from './configChangePlan.ts';
import { describeClientRequestRefusal } from './requestRefusal.ts';

const joint: Configuration = { voters: ['S1', 'S4'], votersOutgoing: ['S1', 'S2', 'S3'], learners: ['S5'] };
const ids = ['S1', 'S2', 'S3', 'S4'];
const members = ids.map((id) => makeNodeFrame(id, id === 'S1' ? { role: 'leader', currentTerm: 2 } : {}));
const frame = makeFrame(members);

describe('membership', () => {
  it('classifies nodes as voter, leaving, joining, learner or outside', () => {
    const of = (id: string) => membershipStatus(joint, id);
    expect(['S1', 'S2', 'S4', 'S5', 'S6'].map(of)).toEqual(['voter', 'leaving', 'joining', 'learner', 'outside']);
    expect(membershipStatus(makeVoterConfig(3), 'S4')).toBe('outside');
  });

  it('comes from the leader, or else from the running node with the latest configuration', () => {
    const late = makeNodeFrame('S2', { config: joint, configIndex: 7, commitIndex: 6 });
    expect(displayedClusterMembership(makeFrame([makeNodeFrame('S1'), late]))).toEqual({ config: joint, index: 7, committed: false });
    const leader = makeNodeFrame('S1', { role: 'leader', configIndex: 4, commitIndex: 4 });
    expect(displayedClusterMembership(makeFrame([leader, late]))).toMatchObject({ index: 4, committed: true });
    expect(displayedClusterMembership(makeFrame([leader, { ...late, role: 'leader' }])).index).toBe(7);
    expect(displayedClusterMembership(makeFrame([makeNodeFrame('S1'), { ...late, status: 'down' }])).index).toBe(0);
  });

  it('needs a majority of each half', () => {
    expect(voterSetsOf(joint).map(({ majority }) => majority)).toEqual([2, 2]);
    expect(voterSetsOf(makeVoterConfig(4)).map(({ majority }) => majority)).toEqual([3]);
  });

  it('picks an unused name for the next node', () => {
    expect(nextNodeName(frame.nodes)).toBe('S5');
    expect(nextNodeName([{ id: 'a' }, { id: 'S3' }])).toBe('S4');
  });
});

describe('a membership change plan', () => {
  const plan = (voters: string[], learners: string[] = [], option: 'joint' | 'single' = 'joint') =>
    planConfigChange(makeVoterConfig(3), { voters, learners }, option, 'S1');

  it('uses joint consensus when voters change, and lists both majorities and the nodes that must catch up', () => {
    const joins = plan(['S1', 'S4', 'S5']);
    expect(joins).toMatchObject({ kind: 'joint', consequences: { catchUp: ['S4', 'S5'], stepsDown: null } });
    expect(joins.steps.map((step) => step.map(({ voters, majority }) => `${majority} of ${voters.join(' ')}`))).toEqual([
      ['2 of S1 S2 S3', '2 of S1 S4 S5'],
      ['2 of S1 S4 S5'],
    ]);
  });

  it('reports that a removed leader will step down', () => {
    expect(plan(['S2', 'S3'])).toMatchObject({ consequences: { catchUp: [], stepsDown: 'S1' } });
    expect(plan(['S1', 'S3'])).toMatchObject({ consequences: { stepsDown: null } });
  });

  it('in single-server mode allows one voter change and refuses several, and a plan without voters is refused', () => {
    expect(plan(['S1', 'S2', 'S3', 'S4'], [], 'single').kind).toBe('single');
    expect(plan(['S1', 'S4'], [], 'single')).toMatchObject({
      kind: 'refused',
      because: { is: 'severalVoters', moved: ['S2', 'S3', 'S4'] },
    });
    expect(plan([])).toMatchObject({ kind: 'refused', because: { is: 'noVoter' } });
  });

  it('distinguishes a learner-only change from no change', () => {
    expect(plan(['S1', 'S2', 'S3'], ['S4']).kind).toBe('learners');
    expect(plan(['S1', 'S2', 'S3']).kind).toBe('none');
  });

  it('lists all target voters and learners in cluster order', () => {
    const seats = { ...memberRolesOf(ids, makeVoterConfig(3)), S1: 'out', S4: 'learner' } as const;
    expect(targetMembersOf(ids, seats)).toEqual({ voters: ['S2', 'S3'], learners: ['S4'] });
  });
});

describe('a node action', () => {
  const action = (id: string, what: string, of = frame) =>
    memberActionsOf(of, of.nodes.find((node) => node.id === id) ?? makeNodeFrame(id)).find((each) => each.id === what);

  it('sends a membership change through the leader, and keeps the other members’ roles', () => {
    expect(action('S4', 'voter')?.command).toEqual({ type: 'change', via: 'S1', voters: ids, learners: [] });
    expect(action('S2', 'remove')?.command).toMatchObject({ voters: ['S1', 'S3'] });
    expect(action('S2', 'learner')?.command).toMatchObject({ voters: ['S1', 'S3'], learners: ['S2'] });
    expect(action('S2', 'voter')).toMatchObject({ command: null, reason: 'isVoter' });
  });

  it('needs a leader', () => {
    const none = makeFrame(ids.map((id) => makeNodeFrame(id)));
    expect(memberChangeCommand(none, 'S4', 'voter')).toBe('nobodyLeads');
    expect(action('S2', 'transfer', none)?.reason).toBe('nobodyLeads');
  });

  it('transfers leadership only to other voters', () => {
    expect(action('S2', 'transfer')?.command).toEqual({ type: 'transfer', from: 'S1', to: 'S2' });
    expect(action('S4', 'transfer')?.reason).toBe('noVote');
    expect(action('S1', 'transfer')).toBeUndefined();
    expect(leaderTransferTargets(frame, members[0] ?? makeNodeFrame('S1')).map(({ to }) => to)).toEqual(['S2', 'S3']);
  });

  it('lists the most up-to-date transfer target first', () => {
    const leader = makeNodeFrame('S1', { role: 'leader', snapshotIndex: 5, progress: { S2: makeProgress(3, 2), S3: makeProgress(6, 5) } });
    expect(leaderTransferTargets(frame, leader)).toMatchObject([
      { to: 'S3', behind: 0 },
      { to: 'S2', behind: 3 },
    ]);
  });

  it('lists a transfer target that is down last, even if it is the most up-to-date', () => {
    const leader = makeNodeFrame('S1', { role: 'leader', snapshotIndex: 5, progress: { S2: makeProgress(6, 5), S3: makeProgress(3, 2) } });
    const nodes = [leader, makeNodeFrame('S2', { status: 'down' }), makeNodeFrame('S3')];
    expect(leaderTransferTargets(makeFrame(nodes), leader)).toMatchObject([
      { to: 'S3', isDown: false },
      { to: 'S2', isDown: true },
    ]);
  });

  it('takes a snapshot only on a running node with newly applied entries', () => {
    const of = (is: object) => action('S1', 'snapshot', makeFrame([makeNodeFrame('S1', is)]));
    expect(of({ lastApplied: 4, snapshotIndex: 2 })?.command).toEqual({ type: 'compact', node: 'S1', upTo: null });
    expect(of({ lastApplied: 4, snapshotIndex: 4 })?.reason).toBe('nothingNew');
    expect(of({ lastApplied: 4, status: 'paused' })?.reason).toBe('paused');
  });
});

describe('a refusal', () => {
  const reason = { kind: 'changeUnderWay', node: 'S1' } as const;
  const request = {
    id: 3,
    op: 'change',
    to: 'S1',
    voters: [],
    learners: [],
    submittedAt: 5,
    status: 'refused',
    result: null,
    reason,
    leader: 'S1',
    resolvedAt: 5,
  } as RequestRecord;
  const event = {
    id: 1,
    time: 5,
    notes: [note('requestRefused', 'oneChangeAtATime', { request: 3, op: 'change', leader: 'S1', role: 'leader', reason })],
  } as unknown as TraceEvent;

  it('has the reason, and the section of the rule that decided', () => {
    expect(describeClientRequestRefusal(request, [event])).toEqual({ node: 'S1', reason, section: 'P6, T4.1' });
    expect(describeClientRequestRefusal({ ...request, id: 4 }, [event]).section).toBeNull();
  });
});
