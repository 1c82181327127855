import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { appendEntries, installSnapshot, testEnvelope, traceEvent } from '../../../trace/event.testkit.ts';
import type { Frame } from '../../contract/frame.ts';
import { makeEntries } from '../frame.testkit.ts';
import { whyQuestionKeyOf, explainNode } from './whyNode.ts';
import { cutBetween, exampleFrame, makeProgress } from './manualCluster.testkit.ts';
import type { Explanation } from './whyQuestions.ts';

const asked = (frame: Frame, id: string, events: readonly TraceEvent[] = []): readonly Explanation[] => {
  const node = frame.nodes.find((each) => each.id === id);
  if (node === undefined) throw new Error(id);
  return explainNode(frame, events, node);
};
const kinds = (frame: Frame, id: string) => asked(frame, id).map(({ about }) => about.kind);

describe('the questions about a node', () => {
  it('are ordered with the likeliest first, without duplicates', () => {
    const transfer = { request: 1, target: 'S1', told: false, until: null };
    expect(kinds(exampleFrame({ S5: { transfer } }), 'S5')).toEqual(['handsOver', 'waits', 'leads']);
    expect(kinds(exampleFrame(), 'S3')).toEqual(['thinksItLeads', 'doomed']);
    expect(kinds(exampleFrame(), 'S4')).toEqual(['doomed', 'notFollowing']);
    expect(kinds(exampleFrame(), 'S2')).toEqual(['follows', 'waits']);
    expect(kinds(exampleFrame({ S1: { status: 'down' } }), 'S1')).toEqual(['down']);
  });

  it.each([
    ['a snapshot', installSnapshot({ from: 'S5', term: 4 })],
    ['entries', appendEntries({ from: 'S5', term: 4, entries: makeEntries([4], 18) })],
  ])('cite the latest message from the leader, also if it has %s', (_, message) => {
    const heartbeat = traceEvent({
      id: 1,
      message: testEnvelope(appendEntries({ from: 'S5', term: 4 })),
      notes: [note('heartbeatAccepted', 'resetsElectionTimer', { leader: 'S5', term: 4 })],
    });
    const latest = traceEvent({ id: 2, message: testEnvelope(message) });
    const stale = traceEvent({ id: 3, message: testEnvelope(appendEntries({ from: 'S3', term: 2 })) });
    const [follows] = asked(exampleFrame(), 'S2', [heartbeat, latest, stale]);
    expect(follows?.chain.find(({ state }) => state === 'now')).toMatchObject({ event: latest });
  });

  it('include its vote only if it was cast in the current term', () => {
    const voted = (messageTerm: number) =>
      note('voteGranted', 'logIsUpToDate', {
        candidate: 'S5',
        messageTerm,
        currentTerm: messageTerm,
        votedFor: null,
        candidateLastTerm: 3,
        candidateLastIndex: 17,
        lastLogTerm: 3,
        lastLogIndex: 17,
      });
    const event = (term: number) => traceEvent({ id: 1, node: 'S2', notes: [voted(term)] });
    expect(asked(exampleFrame(), 'S2', [event(4)]).map(whyQuestionKeyOf)).toEqual(['follows', 'waits', 'vote']);
    expect(asked(exampleFrame(), 'S2', [event(3)]).map(whyQuestionKeyOf)).toEqual(['follows', 'waits']);
  });

  it('report a leader’s entry as stuck if a majority has moved to a higher term', () => {
    const [, entry] = asked(
      exampleFrame({ S1: { currentTerm: 5 }, S2: { currentTerm: 5, durableIndex: 19 }, S3: { currentTerm: 5, role: 'follower' } }),
      'S5',
    );
    expect(entry?.about).toMatchObject({ kind: 'waits', stuck: { left: 2, voters: 5 } });
  });
});

it('marks an explanation as uncertain if a bug is on or a property is violated', () => {
  const broken = {
    number: 1,
    property: 'Election Safety',
    section: 'P5.2',
    sentence: '',
    figure3: true,
    violation: {
      property: 'Election Safety',
      event: 3,
      detail: { kind: 'secondLeader', node: 'S2', term: 1, first: 'S1' } as const,
      time: 0,
      nodes: [],
      index: null,
    },
  };
  const cuts = cutBetween(['S5', 'S1', 'S2'], ['S3', 'S4']);
  const unsure = (is: Partial<Frame>) =>
    asked(exampleFrame({ S5: { progress: { S1: makeProgress(20, 18) } } }, { cuts, ...is }), 'S5')[0]?.uncertainty;
  expect([unsure({}), unsure({ bugs: ['half-is-enough'] }), unsure({ invariants: [broken] })]).toEqual([null, 'bug', 'broken']);
});
