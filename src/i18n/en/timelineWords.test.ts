import { describe, expect, it } from 'vitest';
import { note } from '../../raft/notes.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { testEnvelope, requestVote, traceEvent } from '../../trace/event.testkit.ts';
import type { NodeRoleChange } from '../../session/contract/dryRun.ts';
import { emptyFrame } from '../../session/contract/pageState.ts';
import { TimelineBuilder } from '../../session/facts/timeline/timelineBuilder.ts';
import { makeNodeFrame } from '../../session/facts/frame.testkit.ts';
import type { CommandMark, Timeline } from '../../session/facts/timeline/timelineData.ts';
import { summarizeTimeline, timelineTooltipFacts } from '../../session/facts/timeline/timelineDescriptions.ts';
import { timelineWords as words } from './timelineWords.ts';

const cut = testEnvelope(requestVote(), { id: 4, sentAt: 120, deliverAt: 140, lost: 'cut' });
const late = testEnvelope(requestVote(), { id: 5, sentAt: 120, deliverAt: 140 });
const events: readonly TraceEvent[] = [
  traceEvent({
    id: 1,
    kind: 'timer',
    time: 100,
    node: 'S1',
    notes: [note('electionStarted', 'startElection', { term: 1, timeoutMs: 200 })],
  }),
  traceEvent({
    id: 2,
    time: 120,
    node: 'S1',
    notes: [note('becameLeader', 'quorumSize', { term: 1, votes: 3, needed: 3 })],
    sent: [cut, late],
  }),
  traceEvent({ id: 3, kind: 'lost', time: 140, node: 'S2', message: late }),
  traceEvent({
    id: 4,
    kind: 'timer',
    time: 300,
    node: 'S3',
    notes: [note('electionStarted', 'startElection', { term: 2, timeoutMs: 200 })],
  }),
  traceEvent({ id: 5, kind: 'command', time: 400, node: 'S1', command: { type: 'crash', node: 'S1' } }),
];
const change = (
  event: number,
  node: string,
  role: NodeRoleChange['role'],
  term: number,
  status: NodeRoleChange['status'] = 'up',
): NodeRoleChange => ({
  event,
  node,
  status,
  role,
  term,
  old: node === 'S1' && event === 4,
});
const tipOf = (...at: Parameters<typeof timelineTooltipFacts>) => {
  const facts = timelineTooltipFacts(...at);
  return facts === null ? null : words.tip(facts);
};
const summary = (of: Timeline, cursor: number) => words.summary(summarizeTimeline(of, cursor));
const timeline: Timeline = new TimelineBuilder().update({
  events,
  changes: [
    ...['S1', 'S2', 'S3', 'S4', 'S5'].map((node) => change(0, node, 'follower', 0)),
    change(1, 'S1', 'candidate', 1),
    change(2, 'S1', 'leader', 1),
    change(4, 'S1', 'leader', 1),
    change(4, 'S3', 'candidate', 2),
    change(5, 'S1', 'follower', 1, 'down'),
  ],
  frame: emptyFrame,
  setup: { seed: 1, cluster: emptyClusterSetup(5), network: defaultNetworkSettings, disk: defaultDiskSettings },
});

describe('the timeline tooltip', () => {
  const lane = (at: number) => {
    const segment = timeline.segments[0]?.findLast(({ from, to }) => from <= at && at < (to ?? Infinity)) ?? null;
    return tipOf(timeline, events, { kind: 'lane', lane: 0, segment }, at)?.what;
  };

  it('describes a node’s state at the hovered time', () => {
    expect(lane(50)).toMatchInlineSnapshot(`"S1 is waiting for the first election (0.000 s – 0.100 s)."`);
    expect(lane(110)).toMatchInlineSnapshot(`"S1 is a candidate in term 1 (0.100 s – 0.120 s)."`);
    expect(lane(200)).toBe('S1 leads term 1 (0.120 s – 0.300 s).');
    expect(lane(350)).toMatchInlineSnapshot(`"S1 leads term 1, but can’t commit (0.300 s – 0.400 s)."`);
    expect(lane(450)).toBe('S1 is down.');
  });

  it('says which property is violated, and how', () => {
    const violation = {
      property: 'Election Safety',
      time: 300,
      event: 4,
      nodes: ['S3'],
      index: null,
      detail: { kind: 'secondLeader', node: 'S3', term: 2, first: 'S1' },
    } as const;
    expect(tipOf(timeline, events, { kind: 'violation', violation }, 300)).toMatchInlineSnapshot(`
      {
        "what": "Election Safety is violated. S1 and S3 were both elected leader of term 2.",
        "when": "0.300 s",
      }
    `);
  });

  it('says why a message was lost', () => {
    const [first, second] = timeline.messages;
    if (first === undefined || second === undefined) throw new Error('two messages');
    expect(tipOf(timeline, events, { kind: 'message', message: first }, 0)).toMatchInlineSnapshot(`
      {
        "what": "S5’s vote request to S2 is lost: the link from S5 to S2 is cut.",
        "when": "0.120 s",
      }
    `);
    expect(tipOf(timeline, events, { kind: 'message', message: second }, 0)?.what).toMatchInlineSnapshot(
      `"S5’s vote request to S2 is lost: S2 is down."`,
    );
  });
});

describe('the timeline summary', () => {
  it('describes the run only up to the cursor', () => {
    const early = summary(timeline, 150);
    expect(early).toContain('At 0.150 s: S1 leads term 1. S2 hasn’t heard of any term yet.');
    expect(early).toContain('Last elections: S1 for term 1 at 0.100 s.');
    expect(early).not.toContain('crash');
    expect(summary(timeline, 450)).toContain('Last actions: crash S1 at 0.400 s.');
  });
});

describe('a node that is added', () => {
  const grown: Timeline = new TimelineBuilder().update({
    events: [
      ...events.slice(0, 2),
      traceEvent({ id: 3, kind: 'command', time: 200, node: 'S6', command: { type: 'addNode', node: 'S6' } }),
      traceEvent({ id: 4, kind: 'command', time: 250, node: 'S6', command: { type: 'pause', node: 'S6' } }),
    ],
    changes: [
      ...['S1', 'S2'].map((node) => change(0, node, 'follower', 0)),
      change(1, 'S1', 'candidate', 1),
      change(2, 'S1', 'leader', 1),
      change(3, 'S6', 'follower', 0),
      change(4, 'S6', 'follower', 0, 'paused'),
    ],
    frame: emptyFrame,
    setup: { seed: 1, cluster: emptyClusterSetup(2), network: defaultNetworkSettings, disk: defaultDiskSettings },
  });
  const lane = grown.lanes.indexOf('S6');
  const told = (at: number) => {
    const segment = grown.segments[lane]?.findLast(({ from, to }) => from <= at && at < (to ?? Infinity)) ?? null;
    return tipOf(grown, [], { kind: 'lane', lane, segment }, at)?.what;
  };

  it('has a tooltip that says “isn’t in the cluster yet”, then “hasn’t heard of any term yet”', () => {
    expect(told(150)).toMatchInlineSnapshot(`"S6 isn’t in the cluster yet."`);
    expect(told(220)).toMatchInlineSnapshot(`"S6 hasn’t heard of any term yet (0.200 s – 0.250 s)."`);
  });

  it('appears in the summary only after it is added, without a time range', () => {
    expect(summary(grown, 150)).not.toContain('S6');
    expect(summary(grown, 300)).toContain('S6 hasn’t heard of any term yet, frozen. ');
  });
});

describe('a command’s label on the timeline', () => {
  const flag = (command: CommandMark['command'], is: Partial<CommandMark> = {}) =>
    words.flag({ at: 0, command, toLeader: false, link: null, refused: false, event: 1, ...is });
  const propose = { type: 'propose', to: 'S3', command: { set: ['x', '9'] } } as const;

  it('names a request’s receiver unless it is the leader, and a message’s sender and receiver', () => {
    expect(flag(propose)).toBe('x = 9 at S3');
    expect(flag(propose, { toLeader: true })).toBe('x = 9');
    expect(flag({ type: 'drop', message: 7 }, { link: { from: 'S5', to: 'S2' } })).toBe('drop S5→S2');
    expect(flag({ type: 'drop', message: 7 })).toBe('drop message 7');
    expect(flag({ type: 'crash', node: 'S1' }, { refused: true })).toBe('crash S1 (refused)');
  });
});

it('a lane’s label gives the node, its role and its term', () => {
  expect(words.lane(makeNodeFrame('S1', { role: 'preCandidate', currentTerm: 2 }), false)).toMatchInlineSnapshot(
    `"S1, pre-candidate in term 2"`,
  );
  expect(words.lane(makeNodeFrame('S1', { role: 'leader', currentTerm: 2 }), true)).toMatchInlineSnapshot(`"S1, old leader in term 2"`);
  expect(words.lane(makeNodeFrame('S1', { status: 'down', currentTerm: 2 }), false)).toMatchInlineSnapshot(`"S1, down in term 2"`);
});
