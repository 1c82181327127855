import { describe, expect, it } from 'vitest';
import type { Message } from '../../raft/messages.ts';
import { appendEntries, testEnvelope, timeoutNow, traceEvent } from '../../trace/event.testkit.ts';
import type { NodeFrame } from '../contract/frame.ts';
import {
  canFitMessageLabels,
  chooseLabelledCarriers,
  messageLabelFacts,
  buildNodeDisplayData,
  nodePausedSince,
  electionTimerArcFraction,
} from './stageFacts.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';

const frame = makeFrame([makeNodeFrame('S2', { currentTerm: 4 }), makeNodeFrame('S3', { currentTerm: 2 })]);
const refusal: Message = {
  type: 'AppendEntriesReply',
  from: 'S2',
  to: 'S3',
  term: 4,
  forTerm: 4,
  success: false,
  matchIndex: 0,
  prevLogIndex: 15,
  conflictTerm: null,
  conflictIndex: 0,
  round: 1,
};

it('labels rejections, TimeoutNow and the selected message, but not other heartbeats', () => {
  expect(messageLabelFacts(frame, refusal, false, true)).toEqual({ message: refusal, detail: { kind: 'carriesTerm', term: 4 } });
  expect(messageLabelFacts(frame, { ...refusal, term: 2 }, false, true)?.detail).toEqual({ kind: 'noMatch', at: 15 });
  expect(messageLabelFacts(frame, timeoutNow({ to: 'S3' }), false, true)?.detail).toBeNull();
  expect(messageLabelFacts(frame, appendEntries(), false, true)).toBeNull();
  expect(messageLabelFacts(frame, appendEntries({ term: 4 }), true, false)).not.toBeNull();
});

it('doesn’t label the refusal of an old term as a mismatch once its receiver has reached the new term', () => {
  expect(messageLabelFacts(frame, { ...refusal, term: 2, forTerm: 1 }, false, true)?.detail).toEqual({ kind: 'carriesTerm', term: 2 });
});

it('labels nothing but the selected message when there are many, or many answers', () => {
  expect(messageLabelFacts(frame, refusal, false, false)).toBeNull();
  expect(messageLabelFacts(frame, refusal, true, false)).not.toBeNull();
  const answers = (count: number) => Array.from({ length: count }, (_, id) => testEnvelope(refusal, { id }));
  expect(canFitMessageLabels({ inFlight: answers(3), inFlightCount: 3 })).toBe(true);
  expect(canFitMessageLabels({ inFlight: answers(4), inFlightCount: 4 })).toBe(false);
  expect(canFitMessageLabels({ inFlight: [], inFlightCount: 13 })).toBe(false);
});

it('labels the last to arrive of the messages that carry the same entries, unless there are too many different ones', () => {
  const carrying = (id: number, after: number, deliverAt: number) =>
    testEnvelope(appendEntries({ entries: makeEntries([1], after) }), { id, deliverAt });
  const heartbeat = testEnvelope(appendEntries(), { id: 9 });
  expect(chooseLabelledCarriers([carrying(1, 1, 20), carrying(2, 1, 40), carrying(3, 1, 30), carrying(4, 2, 10), heartbeat])).toEqual([
    2, 4,
  ]);
  expect(chooseLabelledCarriers([1, 2, 3, 4].map((id) => carrying(id, id, 20)))).toEqual([]);
  expect(messageLabelFacts(frame, carrying(1, 1, 20).message, false, true, true)?.detail).toBeNull();
});

const config = makeVoterConfig(5);

describe('a node on the stage', () => {
  it('has a shape and an activity that match its role and status', () => {
    const leader = makeNodeFrame('S5', { role: 'leader', currentTerm: 4, heartbeatAt: 42, config });
    const old = makeNodeFrame('S3', { role: 'leader', currentTerm: 2, config });
    const candidate = makeNodeFrame('S1', { role: 'candidate', currentTerm: 4, config, votes: { S1: true, S2: false } });
    const down = makeNodeFrame('S2', { status: 'down', currentTerm: 4 });
    const frame = makeFrame([candidate, down, old, leader]);
    const view = (node: typeof old) => buildNodeDisplayData(frame, node, null);
    expect(view(leader)).toMatchObject({ form: 'leader', doing: { kind: 'heartbeat', at: 42 }, timer: null });
    expect(view(old)).toMatchObject({ form: 'oldLeader', doing: { kind: 'replaced', by: 'S5' } });
    expect(view(candidate)).toMatchObject({ form: 'candidate', doing: { kind: 'votes', tally: { halves: [{ have: 1, majority: 3 }] } } });
    expect(view(candidate).pips.map((pip) => pip.granted)).toEqual([true, false, null, null, null]);
    expect(view(down)).toMatchObject({ form: 'crashed', stopped: false, doing: { kind: 'crashed' } });
    expect(view(makeNodeFrame('S4', { status: 'down', error: 'boom' }))).toMatchObject({
      form: 'crashed',
      stopped: true,
      doing: { kind: 'stopped' },
    });
    expect(view(makeNodeFrame('S4', { role: 'learner', clockRate: 0.5 }))).toMatchObject({ form: 'learner', clockRate: 0.5 });
  });

  it('shows the commit status of its last six entries, and the last index', () => {
    const leader = makeNodeFrame('S1', {
      role: 'leader',
      currentTerm: 3,
      entries: makeEntries([1, 1, 2, 2, 3, 3, 3]),
      commitIndex: 4,
      durableIndex: 6,
    });
    const behind = makeNodeFrame('S2', { currentTerm: 2, entries: makeEntries([1, 1, 1, 1, 1]) });
    const frame = makeFrame([leader, behind]);
    expect(buildNodeDisplayData(frame, leader, null).squares.map((square) => square.fate)).toEqual([
      'committed',
      'committed',
      'committed',
      'durable',
      'durable',
      'memory',
    ]);
    expect(
      buildNodeDisplayData(frame, behind, null)
        .squares.map((square) => square.fate)
        .at(-1),
    ).toBe('doomed');
    expect(buildNodeDisplayData(frame, behind, null).lastIndex).toBe(5);
  });

  it('has an election timer arc that shrinks, and freezes while the node is paused', () => {
    const timer = { at: 300, frozenAt: null };
    expect([50, 200, 300, 400].map((now) => electionTimerArcFraction(timer, now, 200))).toEqual([1, 0.5, 0, 0]);
    expect(electionTimerArcFraction({ ...timer, frozenAt: 200 }, 290, 200)).toBe(0.5);
    const paused = makeNodeFrame('S1', { status: 'paused', electionAt: 300 });
    expect(buildNodeDisplayData(makeFrame([paused]), paused, 120)).toMatchObject({
      paused: true,
      doing: { kind: 'paused' },
      timer: { frozenAt: 120 },
    });
  });
});

it('a node is marked as first to time out only if it is running and there is no leader', () => {
  const nodes = [
    makeNodeFrame('S1', { electionAt: 255 }),
    makeNodeFrame('S2', { electionAt: 187 }),
    makeNodeFrame('S3', { electionAt: 90, status: 'paused' }),
  ];
  const first = (frame: ReturnType<typeof makeFrame>) =>
    frame.nodes.map((node) => buildNodeDisplayData(frame, node, 0).doing).map((doing) => doing.kind === 'timeout' && doing.first);
  expect(first(makeFrame(nodes))).toEqual([false, true, false]);
  expect(first(makeFrame([...nodes, makeNodeFrame('S4', { role: 'leader' })]))).toEqual([false, false, false, false]);
});

it('nodePausedSince returns the time of the latest pause up to the cursor', () => {
  const pause = (id: number, node: string, time: number) =>
    traceEvent({ id, time, kind: 'command', node, command: { type: 'pause', node } });
  const events = [pause(4, 'S1', 40), pause(5, 'S2', 50), pause(6, 'S1', 60)];
  expect(nodePausedSince('S1', events, 5)).toBe(40);
  expect(nodePausedSince('S1', events, 6)).toBe(60);
  expect(nodePausedSince('S3', events, 6)).toBeNull();
});

describe('a node that isn’t a plain voter', () => {
  const joint = { voters: ['S1', 'S4'], votersOutgoing: ['S1', 'S2'], learners: ['S3'] };
  const nodes = ['S1', 'S2', 'S3', 'S4', 'S5'].map((id) =>
    makeNodeFrame(id, id === 'S1' ? { role: 'leader', config: joint, heartbeatAt: 40 } : { electionAt: null, config: joint }),
  );
  const frame = makeFrame(nodes);
  const view = (at: number, is: Partial<NodeFrame> = {}) => {
    const node = { ...(nodes[at] ?? makeNodeFrame('S1')), ...is };
    return buildNodeDisplayData(makeFrame(nodes.with(at, node)), node, null);
  };

  it('is shown as leaving, joining, a learner or outside the configuration', () => {
    expect(frame.nodes.map((_, at) => view(at).membership)).toEqual(['voter', 'leaving', 'learner', 'joining', 'outside']);
    expect(view(4).doing).toEqual({ kind: 'outside' });
    expect(view(3, { config: { ...joint, voters: ['S1', 'S2'], votersOutgoing: [] } }).doing).toEqual({ kind: 'untold' });
    expect(view(3).doing).toMatchObject({ kind: 'timeout', at: null });
    expect(view(2, { role: 'learner' }).doing).toEqual({ kind: 'listens' });
    expect(view(3, { role: 'learner' }).doing).toEqual({ kind: 'votesUntold' });
  });

  it('needs a majority of both halves as a candidate, and non-voters’ votes don’t count', () => {
    const { doing } = view(1, { role: 'candidate', votes: { S1: true, S2: true, S3: true, S5: true } });
    expect(doing).toMatchObject({
      kind: 'votes',
      tally: {
        reached: false,
        halves: [
          { have: 2, majority: 2 },
          { have: 1, majority: 2 },
        ],
      },
    });
  });

  it('shows an incoming snapshot or a leadership transfer', () => {
    const incoming = { leader: 'S1', lastIncludedIndex: 12, lastIncludedTerm: 3, bytes: 512, total: 2048 };
    expect(view(1, { incoming }).doing).toEqual({ kind: 'snapshot', through: 12, share: 0.25 });
    expect(view(1, { incoming: { ...incoming, total: null } }).doing).toEqual({ kind: 'snapshot', through: 12, share: null });
    expect(view(0, { transfer: { request: 1, target: 'S4', told: false, until: 90 } }).doing).toEqual({ kind: 'transfer', target: 'S4' });
  });

  it('shows a snapshot before its entries only if its log is compacted', () => {
    expect(view(1, { snapshotIndex: 12, snapshotTerm: 3, entries: makeEntries([3], 12) })).toMatchObject({ compacted: 3, lastIndex: 13 });
    expect(view(1, { entries: makeEntries([1]) }).compacted).toBeNull();
  });
});

it('doesn’t call a node slow that only waits for a disk of normal speed', () => {
  const isSlow = (settings: NonNullable<NodeFrame['slow']>['settings']): boolean => {
    const node = { ...makeNodeFrame('S1'), slow: { settings, stall: null } };
    return buildNodeDisplayData(makeFrame([node]), node, null).slow;
  };
  expect([isSlow({ waitsForDisk: true }), isSlow({ waitsForDisk: true, fsyncMs: [100, 200] })]).toEqual([false, true]);
});
