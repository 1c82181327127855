import { describe, expect, it } from 'vitest';
import { defaultClientV1, defaultDiskV1, defaultNetworkV1, defaultOptionsV1 } from '../defaultsV1.ts';
import { decodeScenario } from './decode.ts';
import {
  documentWithCluster,
  manualDocumentWithSteps,
  documentWithOptions,
  documentWithPreparedNode,
  documentWithSteps,
  threeNodeIds,
} from './documents.testkit.ts';
import { oneMessagePerKind, type RejectionFacts, rejectionFacts, rejectionMessage } from './rejection.testkit.ts';

describe('decoding a scenario document', () => {
  it('fills in every default', () => {
    const { setup, steps: list, name, exact } = decodeScenario(JSON.stringify(documentWithCluster({})));
    expect(setup).toEqual({
      seed: 1,
      cluster: {
        nodes: threeNodeIds.map((id) => ({ id, term: 0, votedFor: null, log: [], commitIndex: 0, up: true })),
        voters: threeNodeIds,
        learners: [],
        options: defaultOptionsV1,
        bugs: [],
      },
      network: defaultNetworkV1,
      disk: defaultDiskV1,
    });
    expect([list, name, exact]).toEqual([[], null, false]);
  });

  it('reads a prepared node; its term defaults to that of its last entry', () => {
    const text = JSON.stringify(
      documentWithPreparedNode({ votedFor: 'S1', log: [1, 1, { term: 3, set: ['x', '7'] }], commitIndex: 2, up: false }),
    );
    expect(decodeScenario(text).setup.cluster.nodes[1]).toEqual({
      id: 'S2',
      term: 3,
      votedFor: 'S1',
      log: [
        { index: 1, term: 1, command: null },
        { index: 2, term: 1, command: null },
        { index: 3, term: 3, command: { set: ['x', '7'] } },
      ],
      commitIndex: 2,
      up: false,
    });
  });

  it('accepts entries in the format of the final state', () => {
    const log = [
      { index: 1, term: 2, command: { delete: 'x' } },
      { index: 2, term: 2, command: null },
    ];
    expect(decodeScenario(JSON.stringify(documentWithPreparedNode({ log }))).setup.cluster.nodes[1]?.log).toEqual(log);
  });

  it('makes the other nodes voters if only learners are listed', () => {
    const { voters, learners } = decodeScenario(JSON.stringify(documentWithCluster({ learners: ['S3'] }))).setup.cluster;
    expect([voters, learners]).toEqual([['S1', 'S2'], ['S3']]);
  });

  it('takes every option', () => {
    const all = {
      electionTimeoutMs: [100, 200],
      heartbeatMs: 20,
      noOpOnElection: false,
      fastBacktracking: false,
      maxEntriesPerAppend: 3,
      maxInflightAppends: 2,
      probeWithEntries: false,
      preVote: true,
      checkQuorum: true,
      snapshotThreshold: 10,
      snapshotChunkBytes: 64,
      membership: 'single',
      clockDriftBound: 0.2,
      maxSessions: 5,
      hashicorpTimers: true,
      keepEntries: 4,
    };
    expect(Object.keys(all)).toEqual(Object.keys(defaultOptionsV1));
    expect(decodeScenario(JSON.stringify(documentWithOptions(all))).setup.cluster.options).toEqual(all);
    const none = { snapshotThreshold: null, snapshotChunkBytes: null, maxSessions: null };
    expect(decodeScenario(JSON.stringify(documentWithOptions(none))).setup.cluster.options).toMatchObject(none);
  });

  it('takes bugs by name and by number', () => {
    const { bugs } = decodeScenario(JSON.stringify(documentWithCluster({ bugs: ['forgets-its-vote', 21, '1'] }))).setup.cluster;
    expect(bugs).toEqual(['forgets-its-vote', 'half-is-enough', 'commits-old-term']);
  });

  it('takes configurations, reads and sessions in a prepared log', () => {
    const log = [
      { term: 1, config: { voters: ['S1', 'S2'] } },
      { term: 1, read: 'x' },
      { term: 1, set: ['x', '1'], client: 'c', seq: 4 },
    ];
    const config = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    const printed = [
      { index: 1, term: 1, command: { config } },
      { index: 2, term: 1, command: { read: 'x' } },
      { index: 3, term: 1, command: { set: ['x', '1'], client: 'c', seq: 4 } },
    ];
    expect(decodeScenario(JSON.stringify(documentWithPreparedNode({ log }))).setup.cluster.nodes[1]?.log).toEqual(printed);
    expect(decodeScenario(JSON.stringify(documentWithPreparedNode({ log: printed }))).setup.cluster.nodes[1]?.log).toEqual(printed);
  });

  it('keeps keys such as __proto__ as they are', () => {
    const text = '{"version":1,"cluster":{"nodes":["S1"]},"steps":[{"expect":{"nodes":{"S1":{"state":{"__proto__":"1"}}}}}]}';
    const step = decodeScenario(text).steps[0];
    expect(JSON.stringify(step)).toContain('"__proto__":"1"');
  });
});

describe('decoding steps', () => {
  const decode = (document: object) => decodeScenario(JSON.stringify(document)).steps;

  it('converts action steps to run commands', () => {
    expect(
      decode(
        documentWithSteps(
          { campaign: 'S1', note: 'S1 grows impatient' },
          { propose: { to: 'S1', cas: ['x', null, '1'] } },
          { propose: { to: 'S1', noop: true } },
          { propose: { to: 'S1', append: ['l', 'v'], client: 'c', seq: 2 } },
          { read: { to: 'S1', key: 'x', mode: 'lease' } },
          { read: { to: 'S2', key: 'x' } },
          { change: { via: 'S1', voters: [] } },
          { addNode: 'S4' },
          { change: { via: 'S1', voters: ['S1', 'S4'], learners: ['S2'] } },
          { transfer: { from: 'S1', to: 'S1' } },
          { compact: { node: 'S1', upTo: 7 } },
          { compact: { node: 'S4' } },
          { startClient: { client: 'c1', reads: 'lease', loss: 0.5 } },
          { startClient: { client: 'c2', remembers: true } },
          { startClient: { client: 'c3', remembers: false } },
          { stopClient: 'c1' },
          { cut: { from: 'S1', to: 'S2' } },
          { heal: true },
          { heal: [{ from: 'S1', to: 'S2' }] },
          { partition: [['S1'], ['S2', 'S3']] },
          { network: { loss: 0.5 } },
          { link: { from: 'S1', to: 'S2', latencyMs: [1, 2] } },
          { disk: { fsyncMs: [5, 5] } },
          { clockRate: { node: 'S1', rate: 2 } },
          { crash: 'S1' },
          { crash: { node: 'S2', reason: 'its thread ended' } },
        ),
      ).map((step) => (step.kind === 'command' ? step.command : step)),
    ).toEqual([
      { type: 'campaign', node: 'S1' },
      { type: 'propose', to: 'S1', command: { cas: ['x', null, '1'] } },
      { type: 'propose', to: 'S1', command: null },
      { type: 'propose', to: 'S1', command: { append: ['l', 'v'], client: 'c', seq: 2 } },
      { type: 'read', to: 'S1', key: 'x', mode: 'lease' },
      { type: 'read', to: 'S2', key: 'x', mode: 'readIndex' },
      { type: 'change', via: 'S1', voters: [], learners: [] },
      { type: 'addNode', node: 'S4' },
      { type: 'change', via: 'S1', voters: ['S1', 'S4'], learners: ['S2'] },
      { type: 'transfer', from: 'S1', to: 'S1' },
      { type: 'compact', node: 'S1', upTo: 7 },
      { type: 'compact', node: 'S4', upTo: null },
      { type: 'startClient', client: 'c1', settings: { ...defaultClientV1, reads: 'lease', loss: 0.5 } },
      { type: 'startClient', client: 'c2', settings: { ...defaultClientV1, remembers: true } },
      { type: 'startClient', client: 'c3', settings: defaultClientV1 },
      { type: 'stopClient', client: 'c1' },
      { type: 'cut', links: [{ from: 'S1', to: 'S2' }] },
      { type: 'heal', links: null },
      { type: 'heal', links: [{ from: 'S1', to: 'S2' }] },
      { type: 'partition', groups: [['S1'], ['S2', 'S3']] },
      { type: 'network', link: null, settings: { loss: 0.5 } },
      { type: 'network', link: { from: 'S1', to: 'S2' }, settings: { latencyMs: [1, 2] } },
      { type: 'disk', settings: { fsyncMs: [5, 5] } },
      { type: 'clockRate', node: 'S1', rate: 2 },
      { type: 'crash', node: 'S1' },
      { type: 'crash', node: 'S2', reason: 'its thread ended' },
    ]);
  });

  it('reads filters, one value or a list', () => {
    const all = {
      id: null,
      from: null,
      to: null,
      types: null,
      term: null,
      entries: null,
      prevLogIndex: null,
      round: null,
      offset: null,
      nth: null,
      count: null,
      newest: false,
    };
    expect(decode(manualDocumentWithSteps({ deliver: { prevLogIndex: 3, round: 2, nth: 1 } }))).toEqual([
      { kind: 'messages', action: 'deliver', filter: { ...all, prevLogIndex: 3, round: 2, nth: 1 }, byMs: 0 },
    ]);
    expect(
      decode(
        manualDocumentWithSteps(
          { deliver: {} },
          { drop: { to: ['S1', 'S2'], type: 'AppendEntries', entries: false, count: 2, newest: true } },
        ),
      ),
    ).toEqual([
      { kind: 'messages', action: 'deliver', filter: all, byMs: 0 },
      {
        kind: 'messages',
        action: 'drop',
        filter: { ...all, to: ['S1', 'S2'], types: ['AppendEntries'], entries: false, count: 2, newest: true },
        byMs: 0,
      },
    ]);
  });

  it('advances one clock or all', () => {
    expect(decode(manualDocumentWithSteps({ advance: 300, node: 'S1' }, { advance: 5 }))).toEqual([
      { kind: 'command', command: { type: 'advance', node: 'S1', byMs: 300 } },
      { kind: 'command', command: { type: 'advance', node: null, byMs: 5 } },
    ]);
  });

  it('decodes the manual-mode steps for timers, writes, inboxes and clocks', () => {
    const document = manualDocumentWithSteps(
      { timer: 'S1' },
      { timer: 'S1', which: 'election' },
      { disk: { mode: 'manual' }, at: 12.5 },
      { write: 'S1' },
      { resume: 'S1', inbox: 'waits', at: 12.5 },
      { take: 'S1' },
      { take: 'S1', nth: 2, at: 20 },
      { advance: 5, node: 'S1', look: false },
      { advance: 5, node: 'S1', look: true },
    );
    expect(decode(document)).toEqual([
      { kind: 'command', command: { type: 'timer', node: 'S1', which: 'due' } },
      { kind: 'command', command: { type: 'timer', node: 'S1', which: 'election' } },
      { kind: 'command', command: { type: 'disk', settings: { fsyncMs: [0, 0], mode: 'manual' } }, at: 12.5 },
      { kind: 'command', command: { type: 'write', node: 'S1' } },
      { kind: 'command', command: { type: 'resume', node: 'S1', keepInbox: true }, at: 12.5 },
      { kind: 'command', command: { type: 'take', node: 'S1', nth: 1 } },
      { kind: 'command', command: { type: 'take', node: 'S1', nth: 2 }, at: 20 },
      { kind: 'command', command: { type: 'advance', node: 'S1', byMs: 5, look: false } },
      { kind: 'command', command: { type: 'advance', node: 'S1', byMs: 5 } },
    ]);
  });
});

const document = (story: object, cluster: object = {}) =>
  JSON.stringify({
    version: 1,
    cluster: { nodes: ['S1', 'S2'], ...cluster },
    steps: [{ campaign: 'S1' }, { addNode: 'S3' }, { settle: true }],
    ...story,
  });

const complaint = (story: object): string => rejectionMessage(() => decodeScenario(document(story)));

const chapter = (change: object) => ({ name: 'S1 leads', text: 'It has two votes.', ...change });
const chapters = (...list: object[]) => ({ chapters: list });

describe('the story of a document', () => {
  it('is empty when none is given', () => {
    expect(decodeScenario(document({})).story).toEqual({ cites: [], level: null, speed: null, chapters: [], ending: null });
  });

  it('is decoded with its chapters, their look targets and the ending', () => {
    const look = [
      { text: 'the new one', node: 'S3' },
      { text: 'its entry', entry: { node: 'S1', index: 1 } },
      { text: 'the way there', link: ['S1', 'S2'] },
    ];
    const ending = {
      saw: 'S1 leads.',
      try: [
        { text: 'Again', scenario: 'first-election' },
        { text: 'Broken', bug: 'commits-old-term' },
        { text: 'Two', comparison: 'no-op' },
      ],
    };
    const story = {
      cites: ['P5.4.2', 'T6.4', 'P8', 'Figure 8', 'raft-dev 2015', 'etcd #8243'],
      level: 2,
      speed: 0.05,
      chapters: [chapter({ until: { step: 1 }, text: ['One.', 'Two.'], look }), chapter({ until: { time: 12.5 } }), chapter({})],
      ending,
    };
    expect(decodeScenario(document(story)).story).toEqual({
      ...story,
      chapters: [
        { name: 'S1 leads', until: { step: 1 }, text: ['One.', 'Two.'], look },
        { name: 'S1 leads', until: { time: 12.5 }, text: ['It has two votes.'], look: [] },
        { name: 'S1 leads', until: null, text: ['It has two votes.'], look: [] },
      ],
    });
  });

  it('may offer withoutBug in its ending only if the run has a bug', () => {
    const story = { ending: { try: [{ text: 'Without', withoutBug: true }] } };
    expect(decodeScenario(document(story, { bugs: [1] })).story.ending).toEqual({ saw: null, ...story.ending });
    expect(complaint(story)).toMatchInlineSnapshot(`"ending.try[0]: expected a run with a bug, as this says to take it out, found true"`);
  });
});

describe('validating a story', () => {
  const look = (one: object) => chapters(chapter({ look: [one] }));
  const invalidStories: readonly (readonly [story: object, facts: RejectionFacts])[] = [
    [{ cites: ['5.4.2'] }, { path: 'cites[0]', expected: '"P5.4.2" "T6.4" "Figure 8"', found: '"5.4.2"' }],
    [{ level: 4 }, { path: 'level', expected: '≤3', found: '4' }],
    [{ speed: 0 }, { path: 'speed', expected: '≥0.001', found: '0' }],
    [chapters({ text: 'x' }), { path: 'chapters[0].name' }],
    [chapters(chapter({ name: 'x'.repeat(41) })), { path: 'chapters[0].name', expected: '≤40' }],
    [chapters(chapter({ title: 'x' })), { path: 'chapters[0].title' }],
    [chapters(chapter({}), chapter({})), { path: 'chapters[0].until' }],
    [chapters(chapter({ until: { step: 4 } })), { path: 'chapters[0].until.step', expected: '3 1', found: '4' }],
    [chapters(chapter({ until: { step: 1, time: 2 } })), { path: 'chapters[0].until', expected: '"step" "time"', found: '"step" "time"' }],
    [chapters(chapter({ until: { step: 2 } }), chapter({ until: { step: 2 } })), { path: 'chapters[1].until', expected: '2' }],
    [chapters(chapter({ until: { time: 2 } }), chapter({ until: { time: 1 } })), { path: 'chapters[1].until', expected: '2' }],
    [chapters(chapter({ text: [] })), { path: 'chapters[0].text', found: '[]' }],
    [chapters(chapter({ text: ['a', 'b', 'c'] })), { path: 'chapters[0].text', expected: '≤2', found: '3' }],
    [chapters(chapter({ text: 'so '.repeat(61) })), { path: 'chapters[0].text', expected: '≤60', found: '61' }],
    [look({ text: 'there', node: 'S4' }), { path: 'chapters[0].look[0].node', expected: '"S1" "S2" "S3"', found: '"S4"' }],
    [look({ text: 'there' }), { path: 'chapters[0].look[0]', expected: '"node" "entry" "link"' }],
    [look({ text: 'there', link: ['S1'] }), { path: 'chapters[0].look[0].link', expected: '["S1", "S2"]', found: '["S1"]' }],
    [look({ text: 'there', link: ['S1', 'S1'] }), { path: 'chapters[0].look[0].link[1]', found: '"S1"' }],
    [look({ text: 'there', entry: { node: 'S1', index: 0 } }), { path: 'chapters[0].look[0].entry.index', expected: '≥1', found: '0' }],
    [
      { ending: { try: [{ text: 'Broken', bug: 'commits-old-terms' }] } },
      { path: 'ending.try[0].bug', found: '"commits-old-terms" "commits-old-term"' },
    ],
    [{ ending: { saw: ' ' } }, { path: 'ending.saw' }],
  ];

  it.each(invalidStories)('rejects %j with the path of the error', (story, facts) => {
    expect(rejectionFacts(complaint(story))).toMatchObject(facts);
  });

  it('words each kind of error as a sentence', () => {
    expect(oneMessagePerKind(invalidStories.map(([story]) => complaint(story)))).toMatchInlineSnapshot(`
      "cites[0]: expected a section such as "P5.4.2" or "T6.4", or "Figure 8", found "5.4.2"
      level: expected a level of at most 3, found 4
      speed: expected virtual seconds a second of at least 0.001, found 0
      chapters[0].name: expected a name (text), found nothing
      chapters[0].name: expected a name of at most 40 characters, found "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"
      chapters[0].title: expected no other keys than "name", "until", "text" and "look", found "title"
      chapters[0].until: expected where the chapter ends (only the last may leave it out), found nothing
      chapters[0].until.step: expected one of the 3 steps, which count from 1, found 4
      chapters[0].until: expected one of "step" or "time", found "step" and "time"
      chapters[1].until: expected a step after 2, where an earlier chapter ends, found an object with "step"
      chapters[1].until: expected a time after 2, where an earlier chapter ends, found an object with "time"
      chapters[0].text: expected one paragraph or two, found []
      chapters[0].text: expected at most 2 paragraphs, found 3
      chapters[0].text: expected a paragraph of at most 60 words, found 61 words
      chapters[0].look[0].node: expected one of the nodes "S1", "S2" or "S3", found "S4"
      chapters[0].look[0]: expected one of "node", "entry" or "link", found none
      chapters[0].look[0].link: expected two nodes, such as ["S1", "S2"], found ["S1"]
      chapters[0].look[0].link[1]: expected another node than the first, found "S1"
      chapters[0].look[0].entry.index: expected an index of at least 1, found 0
      ending.try[0].bug: expected one of "commits-old-term", "forgets-its-vote", "writes-term-and-vote-apart", "clears-its-vote", "votes-blindly" or 27 more, found "commits-old-terms" (did you mean "commits-old-term"?)
      ending.saw: expected a sentence that is not empty, found " ""
    `);
  });
});
