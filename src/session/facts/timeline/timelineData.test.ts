import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, emptyInitialNode } from '../../../trace/run.ts';
import { appendEntries, appendEntriesReply, testEnvelope, noOpEntries, requestVote, traceEvent } from '../../../trace/event.testkit.ts';
import type { NodeRoleChange } from '../../contract/dryRun.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from '../frame.testkit.ts';
import { initialElectionTimers } from './timelineData.ts';
import { TimelineBuilder } from './timelineBuilder.ts';
import { buildCausePath } from './timelineCauses.ts';
import {
  makeEvents,
  makeTimelineSource,
  buildTestTimeline,
  campaignEvent,
  electionWonEvent,
  becomesFollowerEvent,
  commandEvent,
  formatLane,
} from './timeline.testkit.ts';

describe('lanes', () => {
  it('follow roles and terms', () => {
    const timeline = buildTestTimeline(
      makeEvents([campaignEvent('S1', 1, 100), becomesFollowerEvent('S2', 1, 110), electionWonEvent('S1', 1, 120)]),
    );
    expect(formatLane(timeline, 0)).toEqual(['follower 0 0–100', 'candidate 1 100–120', 'leader 1 120–']);
    expect(formatLane(timeline, 1)).toEqual(['follower 0 0–110', 'follower 1 110–']);
    expect(formatLane(timeline, 2)).toEqual(['follower 0 0–']);
    expect(timeline.elections).toMatchObject([{ lane: 0, at: 100, term: 1 }]);
    expect(timeline.terms).toEqual([
      { at: 0, term: 0, hasLeader: false },
      { at: 100, term: 1, hasLeader: false },
      { at: 120, term: 1, hasLeader: true },
    ]);
  });

  it('show a pre-candidate, and a leader that steps down after losing its quorum', () => {
    const asks = {
      stands: { role: 'preCandidate' },
      kind: 'timer',
      node: 'S1',
      time: 100,
      notes: [note('preVoteStarted', 'preVote', { term: 0, proposedTerm: 1, timeoutMs: 200 })],
    } as const;
    const won = { ...campaignEvent('S1', 1, 110), kind: 'deliver' } as const;
    const alone = {
      stands: { role: 'follower' },
      kind: 'timer',
      node: 'S1',
      time: 300,
      notes: [note('quorumLost', 'checkQuorum', { term: 1, heard: 1, needed: 2, timeoutMs: 150 })],
    } as const;
    const timeline = buildTestTimeline(makeEvents([asks, won, electionWonEvent('S1', 1, 120), alone]));
    expect(formatLane(timeline, 0)).toEqual([
      'follower 0 0–100',
      'preCandidate 0 100–110',
      'candidate 1 110–120',
      'leader 1 120–300',
      'follower 1 300–',
    ]);
    expect(timeline.milestones).toEqual([{ kind: 'preVote', index: null, lane: 0, at: 100, term: 0, event: 1 }]);
  });

  it('carry snapshots and configurations as marks', () => {
    const config = (votersOutgoing: string[]) => ({ voters: ['S1', 'S2'], votersOutgoing, learners: [] });
    const notes = [
      note('snapshotTaken', 'mayCompact', { from: 0, to: 12, term: 1, bytes: 84 }),
      note('configInForce', 'configTakesEffect', { index: 13, config: config(['S1', 'S2', 'S3']), before: config([]) }),
      note('configInForce', 'configTakesEffect', { index: 14, config: config([]), before: config(['S1', 'S2', 'S3']) }),
    ];
    const timeline = buildTestTimeline(makeEvents([campaignEvent('S2', 1, 50), { node: 'S2', time: 100, notes }]));
    expect(timeline.milestones.map(({ kind, index, lane, term }) => [kind, index, lane, term])).toEqual([
      ['snapshot', 12, 1, 1],
      ['joint', 13, 1, 1],
      ['config', 14, 1, 1],
    ]);
  });

  it('are split where another node’s event makes a leader stale, and where that ends', () => {
    const events = makeEvents([
      campaignEvent('S1', 1, 100),
      electionWonEvent('S1', 1, 120),
      electionWonEvent('S3', 2, 300),
      { node: 'S2', time: 400 },
    ]);
    const made = makeTimelineSource(events);
    const changed = (event: number, old: boolean): NodeRoleChange => ({ node: 'S1', status: 'up', role: 'leader', term: 1, old, event });
    const changes = [...made.changes, changed(3, true), changed(4, false)];
    const timeline = new TimelineBuilder().update({ ...made, changes });
    expect(formatLane(timeline, 0)).toEqual([
      'follower 0 0–100',
      'candidate 1 100–120',
      'leader 1 120–300',
      'leader 1 300–400 old',
      'leader 1 400–',
    ]);
    expect(formatLane(timeline, 2).at(-1)).toBe('leader 2 300–');
  });

  it('show the leader’s term as the cluster’s, despite higher candidate terms, until another node is elected', () => {
    const timeline = buildTestTimeline(
      makeEvents([
        campaignEvent('S1', 1, 100),
        electionWonEvent('S1', 1, 120),
        campaignEvent('S3', 2, 300),
        campaignEvent('S3', 3, 500),
        electionWonEvent('S3', 3, 520),
        commandEvent({ type: 'crash', node: 'S3' }, 600, { stands: { status: 'down', role: 'follower' } }),
        campaignEvent('S2', 4, 700),
      ]),
    );
    expect(timeline.terms).toEqual([
      { at: 0, term: 0, hasLeader: false },
      { at: 100, term: 1, hasLeader: false },
      { at: 120, term: 1, hasLeader: true },
      { at: 520, term: 3, hasLeader: true },
      { at: 600, term: 3, hasLeader: false },
      { at: 700, term: 4, hasLeader: false },
    ]);
  });

  it('have a gap while a node is down, and come back with the term on the disk', () => {
    const timeline = buildTestTimeline(
      makeEvents([
        campaignEvent('S1', 1, 100),
        campaignEvent('S1', 2, 250),
        commandEvent({ type: 'crash', node: 'S1' }, 251, { stands: { status: 'down', role: 'follower', term: 1 } }),
        commandEvent({ type: 'restart', node: 'S1' }, 400, { stands: { status: 'up' } }),
      ]),
    );
    expect(formatLane(timeline, 0)).toEqual(['follower 0 0–100', 'candidate 1 100–250', 'candidate 2 250–251', 'follower 1 400–']);
    expect(timeline.status.map(({ kind, at }) => [kind, at])).toEqual([
      ['crash', 251],
      ['restart', 400],
    ]);
  });

  it('end where a node threw, and not where a command was refused', () => {
    const timeline = buildTestTimeline(
      makeEvents([
        commandEvent({ type: 'crash', node: 'S1' }, 5, { node: null, refused: { kind: 'isAlready', node: 'S1', status: 'down' } }),
        { node: 'S2', time: 10, error: 'assertion failed', stands: { status: 'down' } },
      ]),
    );
    expect(formatLane(timeline, 0)).toEqual(['follower 0 0–']);
    expect(formatLane(timeline, 1)).toEqual(['follower 0 0–10']);
    expect(timeline.status).toMatchObject([{ kind: 'stopped', lane: 1, at: 10 }]);
    expect(timeline.flags.map(({ command, refused }) => [command.type, refused])).toEqual([['crash', true]]);
  });

  it('are marked as paused while a node is paused', () => {
    const timeline = buildTestTimeline(
      makeEvents([
        campaignEvent('S1', 1, 100),
        commandEvent({ type: 'pause', node: 'S1' }, 101, { stands: { status: 'paused' } }),
        commandEvent({ type: 'resume', node: 'S1' }, 200, { stands: { status: 'up' } }),
      ]),
    );
    expect(formatLane(timeline, 0)).toEqual(['follower 0 0–100', 'candidate 1 100–101', 'candidate 1 101–200 paused', 'candidate 1 200–']);
  });

  it('start with the nodes’ initial state from the setup', () => {
    const cluster = {
      ...emptyClusterSetup(3),
      nodes: [emptyInitialNode('S1'), { ...emptyInitialNode('S2'), up: false }, { ...emptyInitialNode('S3'), term: 4 }],
      learners: ['S3'],
    };
    const timeline = new TimelineBuilder().update(makeTimelineSource([], {}, cluster));
    expect([0, 1, 2].map((at) => formatLane(timeline, at))).toEqual([['follower 0 0–'], [], ['learner 4 0–']]);
  });
});

describe('a window that begins in mid-run', () => {
  const before = {
    S1: { role: 'leader', term: 5 },
    S2: { status: 'down', term: 3 },
    S3: { status: 'paused', role: 'candidate', term: 5 },
  } as const;

  it('starts with the nodes’ state before its first event', () => {
    const events = makeEvents(
      [
        { node: 'S4', time: 5000 },
        becomesFollowerEvent('S1', 6, 5010),
        commandEvent({ type: 'restart', node: 'S2' }, 5020, { stands: { status: 'up' } }),
      ],
      901,
    );
    const timeline = new TimelineBuilder().update(makeTimelineSource(events, {}, emptyClusterSetup(4), before));
    expect([0, 1, 2, 3].map((at) => formatLane(timeline, at))).toEqual([
      ['leader 5 5000–5010', 'follower 6 5010–'],
      ['follower 3 5020–'],
      ['candidate 5 5000– paused'],
      ['follower 0 5000–'],
    ]);
    expect(timeline.start).toBe(5000);
  });

  it('starts an added node’s lane when it is added', () => {
    const events = makeEvents([{ node: 'S1', time: 10 }, commandEvent({ type: 'addNode', node: 'S6' }, 20)]);
    const grown = makeTimelineSource(events);
    const changes = [...grown.changes, { node: 'S6', status: 'up', role: 'follower', term: 0, old: false, event: 2 } as const];
    const timeline = new TimelineBuilder().update({ ...grown, changes });
    expect(formatLane(timeline, 5)).toEqual(['follower 0 20–']);
  });
});

describe('messages', () => {
  const sends = { kind: 'timer' as const, node: 'S3', time: 0 };

  it('span from send to arrival, with their category and lanes', () => {
    const heartbeat = testEnvelope(appendEntries());
    const entries = testEnvelope(appendEntries({ entries: noOpEntries(1, 2, 2) }), { id: 2 });
    const answer = testEnvelope(appendEntriesReply({ success: true }), { id: 3, sentBy: 2, sentAt: 10, deliverAt: 20 });
    const timeline = buildTestTimeline(
      makeEvents([
        { ...sends, sent: [heartbeat, entries] },
        { time: 10, message: heartbeat, sent: [answer] },
      ]),
    );
    expect(timeline.messages.map(({ category, from, to, end, fromLane, toLane }) => [category, from, to, end, fromLane, toLane])).toEqual([
      ['heartbeat', 0, 10, 'delivered', 2, 1],
      ['entries', 0, 10, 'flying', 2, 1],
      ['heartbeatAck', 10, 20, 'flying', 1, 2],
    ]);
  });

  it('can be lost in transit, lost on arrival or dropped by a command', () => {
    const cut = testEnvelope(requestVote(), { lost: 'cut' });
    const arrives = testEnvelope(requestVote(), { id: 2 });
    const dropped = testEnvelope(requestVote(), { id: 3, deliverAt: 40 });
    const timeline = buildTestTimeline(
      makeEvents([
        { ...sends, sent: [cut, arrives, dropped] },
        { kind: 'lost', time: 10, message: arrives, node: 'S2' },
        commandEvent({ type: 'drop', message: 3 }, 10, { message: dropped, removed: [3] }),
      ]),
    );
    expect(timeline.messages).toMatchObject([
      { end: 'lost', endEvent: 1 },
      { end: 'lostOnArrival', endEvent: 2 },
      { end: 'dropped', share: 0.25, endEvent: 3 },
    ]);
  });

  it('can be delayed, held, queued in an inbox and delivered', () => {
    const first = testEnvelope(requestVote());
    const held = { ...first, deliverAt: null };
    const events = makeEvents([
      { ...sends, sent: [first] },
      commandEvent({ type: 'delay', message: 1, byMs: 30 }, 5, { message: first, removed: [1], sent: [{ ...first, deliverAt: 40 }] }),
      commandEvent({ type: 'hold', message: 1 }, 6, { message: first, removed: [1], sent: [held] }),
      { kind: 'inbox', time: 50, message: first },
      { kind: 'deliver', time: 90, message: first },
    ]);
    const at = (count: number) => buildTestTimeline(events.slice(0, count)).messages.map(({ to, end }) => [to, end]);
    expect([at(2), at(3), at(4), at(5)]).toEqual([[[40, 'flying']], [[null, 'waiting']], [[50, 'inbox']], [[50, 'delivered']]]);
  });

  it('sent before the window are known from their arrival', () => {
    const timeline = buildTestTimeline(
      makeEvents([{ time: 5000, message: testEnvelope(requestVote(), { sentAt: 4990, sentBy: 880 }) }], 901),
    );
    expect(timeline.messages).toMatchObject([{ from: 4990, to: 5000, end: 'delivered', sentBy: 880 }]);
  });
});

describe('marks', () => {
  const commits = (node: NodeId, from: number, to: number, copies: number | null, time: number): Partial<TraceEvent> => ({
    node,
    time,
    notes: [note('commitAdvanced', 'mayCommit', { from, to, copies, needed: 2, leaderCommit: null, proven: null })],
  });

  it('show the leader’s commits, but not the followers’', () => {
    const timeline = buildTestTimeline(
      makeEvents([campaignEvent('S1', 3, 0), electionWonEvent('S1', 3, 1), commits('S1', 15, 18, 2, 2), commits('S2', 15, 18, null, 3)]),
    );
    expect(timeline.commits).toEqual([{ lane: 0, at: 2, term: 3, from: 15, to: 18, event: 3 }]);
  });

  it('leave out the requests of an automatic client', () => {
    const asks = { type: 'propose', to: 'S1', command: { set: ['x', '1'] } } as const;
    const timeline = buildTestTimeline(
      makeEvents([{ kind: 'client', node: null }, commandEvent(asks, 5, { cause: 1 }), commandEvent(asks, 6)]),
    );
    expect(timeline.flags.map(({ event }) => event)).toEqual([3]);
  });

  it('include a flag for each user command', () => {
    const set = { set: ['x', '9'] as const };
    const timeline = buildTestTimeline(
      makeEvents([
        commandEvent({ type: 'partition', groups: [['S3'], ['S1', 'S2']] }, 0),
        campaignEvent('S1', 1, 1),
        electionWonEvent('S1', 1, 2),
        commandEvent({ type: 'propose', to: 'S1', command: set }, 3, { node: 'S1' }),
        commandEvent({ type: 'propose', to: 'S3', command: set }, 4, { node: 'S3' }),
        commandEvent({ type: 'drop', message: 1 }, 5, { message: testEnvelope(requestVote()), removed: [1] }),
      ]),
    );
    expect(timeline.flags.map(({ command, toLeader, link, at }) => [command.type, toLeader, link, at])).toEqual([
      ['partition', false, null, 0],
      ['propose', true, null, 3],
      ['propose', false, null, 4],
      ['drop', false, { from: 'S5', to: 'S2' }, 5],
    ]);
  });

  it('show a message command as a manual step in manual mode, and as a flag in timed mode', () => {
    const dropped = makeEvents([commandEvent({ type: 'drop', message: 3 }, 5), commandEvent({ type: 'crash', node: 'S1' }, 6)]);
    const manual = new TimelineBuilder().update(
      makeTimelineSource(dropped, {
        setup: {
          seed: 1,
          cluster: emptyClusterSetup(5),
          network: { ...defaultNetworkSettings, mode: 'manual' },
          disk: defaultDiskSettings,
        },
      }),
    );
    expect(manual.manualSteps.map(({ command }) => command.type)).toEqual(['drop']);
    expect(manual.flags.map(({ command }) => command.type)).toEqual(['crash']);
    expect(buildTestTimeline(dropped).flags.map(({ command }) => command.type)).toEqual(['drop', 'crash']);
  });

  it('show a command to a paused node once, when it was given', () => {
    const propose = (time: number) => commandEvent({ type: 'propose', to: 'S1', command: null }, time, { node: 'S1' });
    const timeline = buildTestTimeline(
      makeEvents([
        commandEvent({ type: 'pause', node: 'S1' }, 1, { stands: { status: 'paused' } }),
        propose(2),
        commandEvent({ type: 'resume', node: 'S1' }, 9, { stands: { status: 'up' } }),
        propose(9),
        propose(10),
      ]),
    );
    expect(timeline.flags.filter(({ command }) => command.type === 'propose').map(({ at }) => at)).toEqual([2, 10]);
  });
});

describe('initial election timers', () => {
  const waiting = ['S1', 'S2'].map((id, i) => makeNodeFrame(id, { electionAt: 200 - 20 * i, config: makeVoterConfig(2) }));

  it('are shown before the first event, with the earliest marked', () => {
    const is = makeTimelineSource([], { frame: makeFrame(waiting, { eventCount: 0, time: 0, endEvents: 0 }) });
    expect(initialElectionTimers(is)).toEqual([
      { lane: 0, at: 200, first: false },
      { lane: 1, at: 180, first: true },
    ]);
  });

  it('are hidden once the run has events, and in manual mode', () => {
    const later = makeTimelineSource([], { frame: makeFrame(waiting, { eventCount: 0, time: 0, endEvents: 3 }) });
    expect(initialElectionTimers(later)).toEqual([]);
    const { setup } = later;
    const manual = { ...setup, network: { ...setup.network, mode: 'manual' as const } };
    expect(
      initialElectionTimers(makeTimelineSource([], { frame: makeFrame(waiting, { eventCount: 0, time: 0, endEvents: 0 }), setup: manual })),
    ).toEqual([]);
  });
});

describe('an incremental update', () => {
  const all = makeEvents([
    campaignEvent('S1', 1, 100),
    becomesFollowerEvent('S2', 1, 110),
    electionWonEvent('S1', 1, 120),
    commandEvent({ type: 'crash', node: 'S1' }, 130),
  ]);

  it('extends the existing timeline, with the same segments as a full build', () => {
    const setup = makeTimelineSource([]).setup;
    const builder = new TimelineBuilder();
    const early = builder.update(makeTimelineSource(all.slice(0, 2), { setup }));
    const { revision } = early;
    const grown = builder.update(makeTimelineSource(all, { setup }));
    expect(grown).toBe(early);
    expect(grown.revision).toBe(revision + 1);
    expect(grown.segments).toEqual(buildTestTimeline(all).segments);
    expect(builder.update(makeTimelineSource(all, { setup })).revision).toBe(revision + 1);
  });

  it('rebuilds the timeline if its last event was replaced by a branch', () => {
    const setup = makeTimelineSource([]).setup;
    const builder = new TimelineBuilder();
    const main = builder.update(makeTimelineSource(all, { setup }));
    const branch = builder.update(makeTimelineSource([...all.slice(0, 2), traceEvent({ id: 3, time: 111, node: 'S3' })], { setup }));
    expect(branch).not.toBe(main);
    expect(formatLane(branch, 0).at(-1)).toBe('candidate 1 100–');
  });

  it('discards data from before the event window', () => {
    const setup = makeTimelineSource([]).setup;
    const builder = new TimelineBuilder();
    const many = makeEvents(Array.from({ length: 3000 }, (_, i) => campaignEvent('S1', i + 1, i)));
    builder.update(makeTimelineSource(many, { setup }));
    const more = [...many.slice(2000), traceEvent({ id: 3001, time: 3000 })];
    const timeline = builder.update(makeTimelineSource(more, { setup }));
    expect(timeline.start).toBe(2000);
    expect(timeline.elections.length).toBe(1000);
    expect(timeline.segments[0]?.[0]?.to).toBe(2000);
  });
});

it('a manual run is laid out by events, as its time stands still', () => {
  const sent = testEnvelope(requestVote(), { deliverAt: null });
  const events = makeEvents([
    { ...campaignEvent('S1', 1, 0), sent: [sent] },
    commandEvent({ type: 'deliver', message: 1 }, 0, { removed: [1], sent: [sent], message: sent }),
    { time: 0, message: sent },
  ]);
  const manual = makeTimelineSource(events);
  const timeline = new TimelineBuilder().update({
    ...manual,
    setup: { ...manual.setup, network: { ...defaultNetworkSettings, mode: 'manual' } },
  });
  expect(timeline.axis).toBe('events');
  expect(timeline.messages).toMatchObject([{ from: 1, to: 3, end: 'delivered' }]);
});

describe('cause paths', () => {
  const probe = testEnvelope(appendEntries({ from: 'S3', to: 'S2' }), { sentBy: 1 });
  const refusal = testEnvelope(appendEntriesReply(), { id: 2, sentBy: 3, sentAt: 12, deliverAt: 30 });
  const events = makeEvents([
    { kind: 'timer', node: 'S3', time: 0, sent: [probe] },
    { node: 'S2', time: 10, message: probe, cause: 1 },
    { kind: 'disk', node: 'S2', time: 12, cause: 2, sent: [refusal] },
  ]);
  const timeline = buildTestTimeline(events);

  it('lead from the timer over the messages to the selected one and where it will arrive', () => {
    const { points, edges } = buildCausePath(timeline, events, { kind: 'message', message: 2 });
    expect(edges.map(({ fromAt, fromLane, toAt, toLane, selected }) => [fromAt, fromLane, toAt, toLane, selected])).toEqual([
      [10, 1, 12, 1, false],
      [0, 2, 10, 1, false],
      [12, 1, 30, 2, true],
    ]);
    expect(points.map(({ at, lane: on, event }) => [at, on, event])).toEqual([
      [12, 1, 3],
      [10, 1, 2],
      [0, 2, 1],
      [30, 2, null],
    ]);
  });

  it('of an event include the messages that it sent', () => {
    const { points, edges } = buildCausePath(timeline, events, { kind: 'event', event: 1 });
    expect(edges.map(({ message }) => message)).toEqual([1]);
    expect(points.map(({ event, selected }) => [event, selected])).toEqual([
      [1, true],
      [2, false],
    ]);
  });

  it('are empty for a node, and for an event outside the window', () => {
    expect(buildCausePath(timeline, events, { kind: 'node', node: 'S1' }).edges).toEqual([]);
    expect(buildCausePath(timeline, events, { kind: 'event', event: 99 }).points).toEqual([]);
  });
});
