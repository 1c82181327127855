import { describe, expect, it } from 'vitest';
import type { Message } from '../../raft/messages.ts';
import { messageLabelFacts, buildNodeDisplayData } from '../../session/facts/stageFacts.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import type { AutoClientDisplayData } from '../../session/facts/clientFacts.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig } from '../../session/facts/frame.testkit.ts';
import type { RequestRecord } from '../../trace/event.ts';
import {
  appendEntries,
  testEnvelope,
  installSnapshot,
  installSnapshotReply,
  preVote,
  preVoteReply,
  timeoutNow,
} from '../../trace/event.testkit.ts';
import { stageWords } from './stageWords.ts';
import { stageMenuWords } from './stageMenuWords.ts';

describe('a node’s label', () => {
  const config = makeVoterConfig(5);
  const told = (is: Partial<NodeFrame>, others: readonly NodeFrame[] = [], now = 0) => {
    const node = makeNodeFrame('S1', { config, ...is });
    const view = buildNodeDisplayData(makeFrame([node, ...others]), node, null);
    return [stageWords.node.role(view), stageWords.node.doing(view.doing, now)];
  };

  it('shows its role and current activity', () => {
    const leader = makeNodeFrame('S5', { role: 'leader', currentTerm: 4, config });
    expect(told({ role: 'leader', currentTerm: 4, heartbeatAt: 42 })).toMatchInlineSnapshot(`
      [
        "leader",
        "heartbeat in 42 ms",
      ]
    `);
    expect(told({ role: 'leader', currentTerm: 2 }, [leader])).toEqual(['old leader', 'S5 leads now']);
    const gone = (...ids: string[]) => ids.map((id) => makeNodeFrame(id, { currentTerm: 4, config }));
    expect(told({ role: 'leader', currentTerm: 2, heartbeatAt: 42 }, gone('S2', 'S3', 'S4'))).toEqual(['old leader', 'can’t commit']);
    expect(
      told({ role: 'leader', currentTerm: 2, heartbeatAt: 42 }, [
        ...gone('S4', 'S5'),
        makeNodeFrame('S2', { config, currentTerm: 2 }),
        makeNodeFrame('S3', { config, currentTerm: 2 }),
      ]),
    ).toMatchInlineSnapshot(`
      [
        "leader",
        "heartbeat in 42 ms",
      ]
    `);
    expect(told({ role: 'candidate', votes: { S1: true, S2: false } })).toEqual(['candidate', '1 vote, needs 3']);
    expect(told({ role: 'preCandidate', votes: { S1: true, S2: true } })).toMatchInlineSnapshot(`
      [
        "pre-candidate",
        "2 of 3 pre-votes",
      ]
    `);
    expect(told({ status: 'down' })).toEqual(['down', 'disk intact']);
    expect(told({ status: 'down', error: 'boom' })).toMatchInlineSnapshot(`
      [
        "stopped",
        "it stopped on its own",
      ]
    `);
    expect(told({ status: 'paused' })).toMatchInlineSnapshot(`
      [
        "frozen follower",
        "until you resume it",
      ]
    `);
    expect(told({ clockRate: 0.5, electionAt: null })).toMatchInlineSnapshot(`
      [
        "follower, clock ½×",
        "",
      ]
    `);
  });

  it('says that a node that is down isn’t a member, before it joins and after its removal', () => {
    const without = { ...config, voters: ['S2', 'S3'] };
    const others = [makeNodeFrame('S2', { role: 'leader', config: without, configIndex: 2 })];
    expect(told({ status: 'down', config: without }, others)).toEqual(['down', 'not a member']);
    expect(told({ status: 'down', entries: makeEntries([1]) }, others)).toEqual(['down', 'not a member']);
    expect(told({ status: 'down', error: 'boom' }, others)[1]).toBe('it stopped on its own');
  });

  it('doesn’t take the word of a running node that knows no configuration', () => {
    expect(told({ status: 'down' }, [makeNodeFrame('S6', { config: makeVoterConfig(0) })])).toEqual(['down', 'disk intact']);
  });

  it('counts down in whole ms', () => {
    expect(told({ electionAt: 100 }, [], 58.2)[1]).toMatchInlineSnapshot(`"times out in 42 ms"`);
    expect(told({ electionAt: 100 }, [], 100)[1]).toBe('times out now');
    expect(told({ electionAt: 20_000 })[1]).toMatchInlineSnapshot(`"times out in 20.0 s"`);
  });

  it('doesn’t call a voter that becomes a learner leaving', () => {
    const node = makeNodeFrame('S2', { config: { voters: ['S1'], votersOutgoing: ['S1', 'S2'], learners: ['S2'] } });
    expect(stageWords.node.role(buildNodeDisplayData(makeFrame([node]), node, null))).toBe('demoting');
  });

  it('shows whether it is joining, leaving, a learner or outside the configuration', () => {
    const joint = { voters: ['S1', 'S4'], votersOutgoing: ['S1', 'S2'], learners: ['S3'] };
    const nodes = ['S1', 'S2', 'S3', 'S4', 'S5'].map((id) =>
      makeNodeFrame(id, { config: joint, electionAt: null, role: id === 'S1' ? 'leader' : 'follower' }),
    );
    const view = (at: number, is: Partial<NodeFrame> = {}) => {
      const node = { ...(nodes[at] ?? makeNodeFrame('S1')), ...is };
      return buildNodeDisplayData(makeFrame(nodes.with(at, node)), node, null);
    };
    expect(nodes.map((_, at) => stageWords.node.role(view(at)))).toEqual(['leader', 'leaving', 'learner', 'joining', 'outside']);
    expect(stageWords.node.role(view(1, { role: 'candidate' }))).toBe('candidate, leaving');
    expect([view(4), view(2, { role: 'learner' }), view(3, { role: 'learner' })].map(({ doing }) => stageWords.node.doing(doing, 0)))
      .toMatchInlineSnapshot(`
      [
        "not a member",
        "listens, has no vote",
        "a voter, not told yet",
      ]
    `);
    expect(stageWords.node.doing(view(1, { role: 'candidate', votes: { S2: true, S3: true } }).doing, 0)).toMatchInlineSnapshot(
      `"still needs 1 old, 2 new"`,
    );
  });

  it('shows an incoming snapshot or a leadership transfer', () => {
    const incoming = { leader: 'S1', lastIncludedIndex: 12, lastIncludedTerm: 3, bytes: 512, total: 2048 };
    expect(told({ incoming })[1]).toBe('gets snapshot, 25 %');
    expect(told({ incoming: { ...incoming, total: null } })[1]).toBe('gets snapshot ≤12');
    expect(told({ role: 'leader', transfer: { request: 1, target: 'S4', told: false, until: 90 } })[1]).toMatchInlineSnapshot(
      `"hands over to S4"`,
    );
  });

  it('has a text for screen readers', () => {
    const node = makeNodeFrame('S2', { currentTerm: 2, config, entries: makeEntries([1, 1, 2]) });
    expect(stageWords.node.spoken(buildNodeDisplayData(makeFrame([node]), node, null))).toMatchInlineSnapshot(
      `"S2, follower, term 2, log up to 3"`,
    );
    expect([true, false, null].map((granted) => stageWords.node.answer('S3', granted, true))).toMatchInlineSnapshot(`
      [
        "S3: would vote for it",
        "S3: wouldn’t vote for it",
        "S3: no reply yet",
      ]
    `);
  });
});

describe('a message', () => {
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
  const entries = [
    { index: 16, term: 2, command: null },
    { index: 17, term: 2, command: null },
  ];
  const label = (message: Message) => {
    const told = messageLabelFacts(frame, message, true, false);
    return told === null
      ? null
      : [stageWords.message.name(told.message), told.detail === null ? null : stageWords.message.detail(told.detail)];
  };

  it('has a label with a name and details', () => {
    expect(label(refusal)).toEqual(['refused', 'carries term 4']);
    expect(label({ ...refusal, term: 2 })).toMatchInlineSnapshot(`
      [
        "refused",
        "no match at 15",
      ]
    `);
    expect(label(appendEntries({ entries, term: 4 }))).toEqual(['entries 16–17', null]);
    expect(label(preVote())).toMatchInlineSnapshot(`
      [
        "asks if it could win",
        "about term 5",
      ]
    `);
    expect(label(installSnapshot({ offset: 40, data: 'x'.repeat(20) }))).toEqual(['snapshot chunk', 'characters 41–60, the last']);
    expect(label(installSnapshotReply({ installed: false, nextOffset: 40 }))?.[0]).toBe('has 40 characters');
    expect(label(installSnapshotReply({ installed: false, nextOffset: 1 }))?.[0]).toBe('has 1 character');
    expect(label(timeoutNow({ to: 'S3' }))?.[0]).toMatchInlineSnapshot(`"start an election"`);
    expect(label(preVoteReply())?.[0]).toMatchInlineSnapshot(`"would vote for it"`);
  });

  it('has a text for screen readers', () => {
    const one = appendEntries({ entries: entries.slice(1), from: 'S5', to: 'S1' });
    expect(stageWords.message.spoken(testEnvelope(one, { deliverAt: 24 }), 10)).toMatchInlineSnapshot(
      `"AppendEntries S5 to S1, 1 entry, arrives in 14 ms"`,
    );
    expect(stageWords.message.spoken(testEnvelope(refusal, { deliverAt: null }), 10)).toMatchInlineSnapshot(
      `"AppendEntries reply S2 to S3, refused, waits to be delivered"`,
    );
    const spoken = (message: Message) => stageWords.message.spoken(testEnvelope(message), null);
    expect(spoken(one)).toMatchInlineSnapshot(`"AppendEntries S5 to S1, 1 entry"`);
    expect(spoken(preVoteReply({ voteGranted: false }))).toMatchInlineSnapshot(`"PreVote reply S2 to S5, would not vote"`);
    expect(spoken(installSnapshot())).toMatchInlineSnapshot(`"InstallSnapshot S3 to S2, through 12, characters 1–8, the last"`);
  });

  it('shows what releasing it will do while it is dragged', () => {
    expect(stageWords.message.drag({ kind: 'delay', byMs: 12 })).toMatchInlineSnapshot(`"delay by 12 ms"`);
    expect(stageWords.message.drag({ kind: 'none' })).toMatchInlineSnapshot(`"drag back to delay, or off the link to drop"`);
  });
});

describe('a manual request’s label', () => {
  const short = (value: string) => value.slice(0, 4);
  const request = (is: object): RequestRecord => ({
    id: 1,
    op: 'propose',
    to: 'S5',
    command: { set: ['x', '1'] },
    submittedAt: 1,
    status: 'ok',
    result: null,
    reason: null,
    leader: null,
    resolvedAt: 2,
    ...is,
  });
  const outcome = (is: object) => stageWords.request.outcome(request(is), short);

  it('shows the outcome', () => {
    expect(outcome({ status: 'pending' })).toBe('waiting');
    expect(outcome({})).toBe('got OK');
    expect(outcome({ op: 'propose', command: { cas: ['x', '1', '2'] }, result: false })).toBe('no effect');
    expect(outcome({ status: 'refused', leader: 'S2' })).toMatchInlineSnapshot(`"refused: ask S2"`);
    expect([null, 'S5'].map((leader) => outcome({ status: 'refused', leader }))).toEqual(['refused', 'refused']);
    expect(outcome({ status: 'refused', reason: { kind: 'targetTooSlow', node: 'S5', target: 'S3', timeoutMs: 150 } })).toBe('given up');
    expect(outcome({ status: 'unknown' })).toBe('outcome unknown');
    expect(outcome({ op: 'transfer', target: 'S3' })).toBe('S3 leads');
  });

  it('shows the value of a read, and that a local read may be stale', () => {
    expect(outcome({ op: 'read', key: 'x', mode: 'lease', result: 'a long one' })).toBe('= a lo');
    expect(outcome({ op: 'read', key: 'x', mode: 'local' })).toMatchInlineSnapshot(`"not there, may be stale"`);
  });
});

describe('an automatic client', () => {
  const operation = {
    client: 'c1',
    number: 3,
    asks: { op: 'propose', command: { append: ['list', 'c1.3'], client: 'c1', seq: 3 } },
    begunAt: 0,
    endedAt: null,
    outcome: 'open',
    result: null,
    requests: [],
    attempts: 1,
  } as const;
  const view = (doing: AutoClientDisplayData['doing'], is: Partial<AutoClientDisplayData> = {}): AutoClientDisplayData => ({
    id: 'c1',
    operation,
    asking: null,
    doing,
    tone: 'plain',
    journey: null,
    ...is,
  });
  const told = (doing: AutoClientDisplayData['doing'], is: Partial<AutoClientDisplayData> = {}) => stageWords.client.doing(view(doing, is));

  it('says what it does', () => {
    expect(told({ kind: 'asks', node: 'S2', attempt: 1, redirected: false })).toBe('asks S2');
    expect(told({ kind: 'asks', node: 'S2', attempt: 3, redirected: false })).toBe('asks S2, try 3');
    expect(told({ kind: 'asks', node: 'S2', attempt: 2, redirected: true })).toMatchInlineSnapshot(`"redirected to S2, try 2"`);
    expect(told({ kind: 'waits', node: 'S2', attempt: 1 })).toMatchInlineSnapshot(`"waits for S2"`);
    expect([true, false].map((good) => told({ kind: 'hears', node: 'S2', good }))).toEqual(['S2 replies', 'S2 says no']);
    expect(told({ kind: 'answerLost', attempt: 2 })).toMatchInlineSnapshot(`"reply lost, try 2"`);
    expect([true, false].map((late) => told({ kind: 'next', node: 'S3', late }))).toMatchInlineSnapshot(`
      [
        "timed out; S3 next",
        "S3 next",
      ]
    `);
    expect(told({ kind: 'done' }, { operation: { ...operation, outcome: 'ok', result: 4 } })).toBe('got OK → 4');
    expect(told({ kind: 'done' }, { operation: { ...operation, outcome: 'ok', result: null } })).toBe('got OK → no effect');
    expect(told({ kind: 'done' }, { operation: { ...operation, outcome: 'gaveUp' } })).toBe('gave up');
    expect(told({ kind: 'sessionExpired' })).toBe('session expired');
  });

  it('is labelled by what it asks and does', () => {
    expect(stageWords.client.label(view({ kind: 'requestLost', attempt: 1 }))).toBe('Client c1: append c1.3 to list, request lost');
    expect(stageWords.client.label(view({ kind: 'begins' }, { operation: null }))).toBe('Client c1: starts');
  });
});

it('a network cut’s label shows its time and the number of cut links', () => {
  expect(stageWords.cut.since(11_040)).toBe('at 11.040 s');
  expect([stageWords.cut.links(1, 1), stageWords.cut.links(4, 4), stageWords.cut.links(3, 4)]).toEqual([
    '1 link cut',
    '4 links cut',
    '3 of 4 links cut',
  ]);
});

it('labels clock rates in menus', () => {
  expect([0.5, 1, 2].map(stageMenuWords.menu.clock)).toMatchInlineSnapshot(`
    [
      "Clock at ½×",
      "Clock at normal speed",
      "Clock at 2×",
    ]
  `);
});

it('tells screen readers about links that are cut without partitioning the network', () => {
  expect(stageWords.cut.spoken([['S1', 'S2', 'S3']], 1)).toBe('Network: 1 link cut');
  expect(stageWords.cut.spoken([['S1'], ['S2', 'S3']], 2)).toBe('Network partitioned: S1; S2 and S3');
});
