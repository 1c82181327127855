import { describe, expect, it } from 'vitest';
import { decodeScenario, MAX_DOCUMENT_LENGTH } from './decode.ts';
import {
  documentWithCluster,
  manualDocumentWithSteps,
  documentWithNetwork,
  documentWithOptions,
  documentWithPreparedNode,
  documentWithSteps,
  threeNodeIds,
} from './documents.testkit.ts';

/** What the decoder says to `document`, or the words "no complaint". */
function complaint(document: unknown): string {
  try {
    decodeScenario(typeof document === 'string' ? document : JSON.stringify(document));
    return 'no complaint';
  } catch (error) {
    return String(error);
  }
}

const defects: readonly (readonly [what: string, document: unknown, message: string])[] = [
  // The text.
  ['no JSON', '{\n "version": 1,\n "steps": [}', 'line 3, column 12 (not valid JSON): expected a value, found "}"'],
  ['an empty file', '', 'line 1, column 1 (not valid JSON): expected a value, found the end of the document'],
  ['a list', '[]', 'document: expected a scenario (an object), found []'],
  [
    'a key twice',
    '{"version": 1, "version": 1}',
    'line 1, column 16 (not valid JSON): expected each key once, found "version" a second time',
  ],
  ['too much', ' '.repeat(MAX_DOCUMENT_LENGTH + 1), 'document: expected at most 5000000 characters, found 5000001'],
  // The top.
  ['no version', { cluster: { nodes: threeNodeIds } }, 'version: expected the version 1, found nothing'],
  ['another version', { version: 2, clusters: [] }, 'version: expected the version 1, found 2'],
  [
    'an unknown key',
    { ...documentWithCluster({}), sed: 1 },
    'sed: expected no other keys than "version", "name", "description", "seed", "cluster", "network", "disk", "exact", "steps", "cites", "level" and 4 more, found "sed" (did you mean "seed"?)',
  ],
  ['no cluster', { version: 1 }, 'cluster: expected an object, found nothing'],
  ['half a seed', { ...documentWithCluster({}), seed: 1.5 }, 'seed: expected a seed (a whole number), found 1.5'],
  ['a name of another type', { ...documentWithCluster({}), name: 7 }, 'name: expected a name (text), found 7'],
  ['steps that are no list', { ...documentWithCluster({}), steps: {} }, 'steps: expected a list of steps, found {}'],
  // Who is there.
  ['no nodes', documentWithCluster({ nodes: [] }), 'cluster.nodes: expected at least one node, found []'],
  [
    'a node twice',
    documentWithCluster({ nodes: ['S1', { id: 'S1' }] }),
    'cluster.nodes[1].id: expected each node id once, found "S1" a second time',
  ],
  ['a node without id', documentWithCluster({ nodes: [{ term: 1 }] }), 'cluster.nodes[0].id: expected a node id (text), found nothing'],
  ['an empty id', documentWithCluster({ nodes: [''] }), 'cluster.nodes[0]: expected a node id without spaces at its ends, found ""'],
  [
    'an id that objects have',
    documentWithCluster({ nodes: ['__proto__'] }),
    'cluster.nodes[0]: expected a node id that is no reserved word, found "__proto__"',
  ],
  [
    'a misspelt key of a node',
    documentWithPreparedNode({ trem: 1 }),
    'cluster.nodes[1].trem: expected no other keys than "id", "term", "votedFor", "log", "commitIndex" and "up", found "trem" (did you mean "term"?)',
  ],
  [
    'an unknown voter',
    documentWithCluster({ voters: ['S9'] }),
    'cluster.voters[0]: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  ['a voter twice', documentWithCluster({ voters: ['S1', 'S1'] }), 'cluster.voters[1]: expected each node once, found "S1" a second time'],
  ['no voters', documentWithCluster({ voters: [] }), 'cluster.voters: expected at least one voter, found []'],
  ['only learners', documentWithCluster({ learners: threeNodeIds }), 'cluster.voters: expected at least one voter, found nothing'],
  [
    'a voter that learns',
    documentWithCluster({ voters: ['S1', 'S2'], learners: ['S2'] }),
    'cluster.learners[0]: expected a node that is not among the voters, found "S2", which is',
  ],
  [
    'a bug that nobody has',
    documentWithCluster({ bugs: ['forgetsVote'] }),
    'cluster.bugs[0]: expected the name or number of a bug of the zoo, such as "commits-old-term", found "forgetsVote"',
  ],
  [
    'a number without a bug',
    documentWithCluster({ bugs: [99] }),
    'cluster.bugs[0]: expected the name or number of a bug of the zoo, such as "commits-old-term", found 99',
  ],
  ['a bug twice', documentWithCluster({ bugs: ['commits-old-term', 1] }), 'cluster.bugs[1]: expected each bug once, found 1 a second time'],
  // How a node stands.
  [
    'a falling term',
    documentWithPreparedNode({ log: [1, 1, 3, 2] }),
    'cluster.nodes[1].log[3]: expected a term of at least 3 (terms never fall in a log), found 2',
  ],
  [
    'a falling term in an entry',
    documentWithPreparedNode({ log: [2, { term: 1 }] }),
    'cluster.nodes[1].log[1].term: expected a term of at least 2 (terms never fall in a log), found 1',
  ],
  ['an entry of term 0', documentWithPreparedNode({ log: [0] }), 'cluster.nodes[1].log[0]: expected a term of at least 1, found 0'],
  ['half a term', documentWithPreparedNode({ log: [1.5] }), 'cluster.nodes[1].log[0]: expected a term (a whole number), found 1.5'],
  [
    'a term below the last entry',
    documentWithPreparedNode({ term: 2, log: [1, 3] }),
    'cluster.nodes[1].term: expected a term of at least 3 (that of the last entry), found 2',
  ],
  ['a negative term', documentWithPreparedNode({ term: -1 }), 'cluster.nodes[1].term: expected a term of at least 0, found -1'],
  [
    'a commit beyond the log',
    documentWithPreparedNode({ log: [1, 1], commitIndex: 3 }),
    'cluster.nodes[1].commitIndex: expected an index of at most 2 (where the log ends), found 3',
  ],
  [
    'a vote for nobody',
    documentWithPreparedNode({ votedFor: 'S9' }),
    'cluster.nodes[1].votedFor: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  [
    'two commands in one entry',
    documentWithPreparedNode({ log: [{ term: 1, set: ['x', '1'], delete: 'y' }] }),
    'cluster.nodes[1].log[0]: expected one of "set", "delete", "cas", "append", "read" or "config", found "set" and "delete"',
  ],
  [
    'a configuration with a session',
    documentWithPreparedNode({ log: [{ term: 1, config: { voters: ['S1'] }, client: 'c', seq: 1 }] }),
    'cluster.nodes[1].log[0].client: expected nothing beside "config", found "c"',
  ],
  [
    'a configuration without voters',
    documentWithPreparedNode({ log: [{ term: 1, config: { voters: [] } }] }),
    'cluster.nodes[1].log[0].config.voters: expected at least one voter, found []',
  ],
  [
    'a configuration of strangers',
    documentWithPreparedNode({ log: [{ term: 1, config: { voters: ['S9'] } }] }),
    'cluster.nodes[1].log[0].config.voters[0]: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  [
    'a voter that learns in an entry',
    documentWithPreparedNode({ log: [{ term: 1, config: { voters: ['S1'], learners: ['S1'] } }] }),
    'cluster.nodes[1].log[0].config.learners[0]: expected each node once, found "S1" a second time',
  ],
  [
    'an index out of place',
    documentWithPreparedNode({ log: [{ index: 4, term: 1, command: null }] }),
    "cluster.nodes[1].log[0].index: expected 1, the entry's place, found 4",
  ],
  [
    'a number as value',
    documentWithPreparedNode({ log: [{ term: 1, set: ['x', 1] }] }),
    'cluster.nodes[1].log[0].set[1]: expected a value (text), found 1',
  ],
  // Options.
  [
    'an unknown option',
    documentWithOptions({ heartbeat: 50 }),
    `cluster.options.heartbeat: expected no other keys than "electionTimeoutMs", "heartbeatMs", "noOpOnElection", "fastBacktracking", "maxEntriesPerAppend" and 10 more, found "heartbeat" (did you mean "heartbeatMs"?)`,
  ],
  ['a switch that is a number', documentWithOptions({ preVote: 1 }), 'cluster.options.preVote: expected true or false, found 1'],
  [
    'a snapshot after no entry',
    documentWithOptions({ snapshotThreshold: 0 }),
    'cluster.options.snapshotThreshold: expected a limit of at least 1, found 0',
  ],
  [
    'chunks of nothing',
    documentWithOptions({ snapshotChunkBytes: 0 }),
    'cluster.options.snapshotChunkBytes: expected a limit of at least 1, found 0',
  ],
  [
    'a negative drift',
    documentWithOptions({ clockDriftBound: -0.1 }),
    'cluster.options.clockDriftBound: expected a share of a second of at least 0, found -0.1',
  ],
  [
    'another membership',
    documentWithOptions({ membership: 'dual' }),
    'cluster.options.membership: expected one of "joint" or "single", found "dual"',
  ],
  [
    'a range upside down',
    documentWithOptions({ electionTimeoutMs: [300, 150] }),
    'cluster.options.electionTimeoutMs: expected milliseconds as [low, high] with low not above high, found [300,150]',
  ],
  [
    'a range of three',
    documentWithOptions({ electionTimeoutMs: [1, 2, 3] }),
    'cluster.options.electionTimeoutMs: expected milliseconds as [low, high], found [1,2,3]',
  ],
  [
    'a timer of zero',
    documentWithOptions({ heartbeatMs: 0 }),
    'cluster.options.heartbeatMs: expected a number of milliseconds of at least 1, found 0',
  ],
  [
    'a limit of zero',
    documentWithOptions({ maxEntriesPerAppend: 0 }),
    'cluster.options.maxEntriesPerAppend: expected a limit of at least 1, found 0',
  ],
  [
    'a switch that is text',
    documentWithOptions({ noOpOnElection: 'no' }),
    'cluster.options.noOpOnElection: expected true or false, found "no"',
  ],
  // Network and disk.
  ['an unknown mode', documentWithNetwork({ mode: 'auto' }), 'network.mode: expected one of "timed" or "manual", found "auto"'],
  ['loss above one', documentWithNetwork({ loss: 1.5 }), 'network.loss: expected a probability of at most 1, found 1.5'],
  [
    'negative latency',
    documentWithNetwork({ latencyMs: [-1, 5] }),
    'network.latencyMs[0]: expected a number of milliseconds of at least 0, found -1',
  ],
  [
    'a misspelt network key',
    documentWithNetwork({ latency: [1, 2] }),
    'network.latency: expected no other keys than "mode", "latencyMs", "loss", "duplicate" and "reorder", found "latency" (did you mean "latencyMs"?)',
  ],
  [
    'an fsync upside down',
    { ...documentWithCluster({}), disk: { fsyncMs: [5, 1] } },
    'disk.fsyncMs: expected milliseconds as [low, high] with low not above high, found [5,1]',
  ],
  // Steps.
  ['a step that is text', documentWithSteps('settle'), 'steps[0]: expected a step (an object with one action), found "settle"'],
  ['two actions', documentWithSteps({ campaign: 'S1', settle: true }), 'steps[0]: expected one action, found "campaign" and "settle"'],
  [
    'a misspelt companion',
    manualDocumentWithSteps({ advance: 5, nod: 'S1' }),
    'steps[0].nod: expected no other keys than "advance", "note", "at", "node" and "look", found "nod" (did you mean "node"?)',
  ],
  [
    'a time where time passes by itself',
    documentWithSteps({ campaign: 'S1', at: 5 }),
    'steps[0].at: expected network.mode "manual" for a step with a time, found "timed"',
  ],
  [
    'a time that goes back',
    manualDocumentWithSteps({ campaign: 'S1', at: 5 }, { campaign: 'S2', at: 4 }),
    'steps[1].at: expected at least 5 (time never goes back), found 4',
  ],
  [
    'a timer that nobody has',
    manualDocumentWithSteps({ timer: 'S1', which: 'vote' }),
    'steps[0].which: expected one of "due", "election", "heartbeat" or "clock", found "vote"',
  ],
  [
    'an inbox that does something else',
    manualDocumentWithSteps({ resume: 'S1', inbox: 'goes' }),
    'steps[0].inbox: expected "waits", found "goes"',
  ],
  [
    'the zeroth of an inbox',
    manualDocumentWithSteps({ take: 'S1', nth: 0 }),
    'steps[0].nth: expected a place in the inbox of at least 1, found 0',
  ],
  [
    'disks in another mode',
    { ...documentWithCluster({}), disk: { mode: 'auto' } },
    'disk.mode: expected one of "timed" or "manual", found "auto"',
  ],
  [
    'a step on an unknown node',
    documentWithSteps({ settle: true }, { campaign: 'S9' }),
    'steps[1].campaign: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  ['a crash of nobody', documentWithSteps({ crash: null }), 'steps[0].crash: expected one of the nodes "S1", "S2" or "S3", found null'],
  [
    'a crash without its reason',
    documentWithSteps({ crash: { node: 'S1' } }),
    'steps[0].crash.reason: expected a reason (text), found nothing',
  ],
  [
    'a crash with a long reason',
    documentWithSteps({ crash: { node: 'S1', reason: 'x'.repeat(201) } }),
    `steps[0].crash.reason: expected a reason of at most 200 characters, found "${'x'.repeat(60)}"… (201 characters)`,
  ],
  ['settle off', documentWithSteps({ settle: false }), 'steps[0].settle: expected true, found false'],
  ['a read of nothing', documentWithSteps({ read: { to: 'S1' } }), 'steps[0].read.key: expected a key (text), found nothing'],
  [
    'a read in another way',
    documentWithSteps({ read: { to: 'S1', key: 'x', mode: 'fast' } }),
    'steps[0].read.mode: expected one of "readIndex", "lease", "log" or "local", found "fast"',
  ],
  [
    'a compaction of nobody',
    documentWithSteps({ compact: { upTo: 7 } }),
    'steps[0].compact.node: expected one of the nodes "S1", "S2" or "S3", found nothing',
  ],
  [
    'a compaction below the log',
    documentWithSteps({ compact: { node: 'S1', upTo: -1 } }),
    'steps[0].compact.upTo: expected an index of at least 0, found -1',
  ],
  [
    'a change to nobody known',
    documentWithSteps({ change: { via: 'S1', voters: ['S1', 'S9'] } }),
    'steps[0].change.voters[1]: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  [
    'a change that names no voters',
    documentWithSteps({ change: { via: 'S1', learners: ['S2'] } }),
    'steps[0].change.voters: expected a list of node ids, found nothing',
  ],
  [
    'a misspelt change',
    documentWithSteps({ change: { to: 'S1', voters: ['S1'] } }),
    'steps[0].change.to: expected no other keys than "via", "voters" and "learners", found "to"',
  ],
  [
    'a transfer to nobody',
    documentWithSteps({ transfer: { from: 'S1' } }),
    'steps[0].transfer.to: expected one of the nodes "S1", "S2" or "S3", found nothing',
  ],
  [
    'a node that is there',
    documentWithSteps({ addNode: 'S4' }, { addNode: 'S4' }),
    'steps[1].addNode: expected a node that is not there yet, found "S4", which is',
  ],
  [
    'a node before it is there',
    documentWithSteps({ change: { via: 'S1', voters: ['S4'] } }, { addNode: 'S4' }),
    'steps[0].change.voters[0]: expected one of the nodes "S1", "S2" or "S3", found "S4"',
  ],
  [
    'a client without a number',
    documentWithSteps({ propose: { to: 'S1', set: ['x', '1'], client: 'c' } }),
    "steps[0].propose.seq: expected the number of the client's command (a number), found nothing",
  ],
  [
    'a number without a client',
    documentWithSteps({ propose: { to: 'S1', set: ['x', '1'], seq: 1 } }),
    "steps[0].propose.client: expected a client's name (text), found nothing",
  ],
  [
    'a client without a name',
    documentWithSteps({ propose: { to: 'S1', set: ['x', '1'], client: '', seq: 1 } }),
    'steps[0].propose.client: expected a client\'s name that is not empty, found ""',
  ],
  [
    'a client that asks by itself where nothing happens by itself',
    manualDocumentWithSteps({ startClient: { client: 'c1' } }),
    'steps[0].startClient: expected network.mode "timed" for this step, found "manual"',
  ],
  [
    'a client of nobody',
    documentWithSteps({ startClient: {} }),
    "steps[0].startClient.client: expected a client's name (text), found nothing",
  ],
  [
    'a client that does something else',
    documentWithSteps({ startClient: { client: 'c1', does: 'delete' } }),
    'steps[0].startClient.does: expected one of "append", "set" or "mixed", found "delete"',
  ],
  [
    'a client without time',
    documentWithSteps({ startClient: { client: 'c1', thinkMs: [0, 0], latencyMs: [0, 0] } }),
    'steps[0].startClient: expected a client that rests, or whose messages take time, for 0.001 ms at least, found one for whom no time would pass',
  ],
  [
    'a client for whom time rounds to nothing',
    documentWithSteps({ startClient: { client: 'c1', thinkMs: [0, 0.0001], latencyMs: [0, 0] } }),
    'steps[0].startClient: expected a client that rests, or whose messages take time, for 0.001 ms at least, found one for whom no time would pass',
  ],
  [
    'a no-op with a session',
    documentWithSteps({ propose: { to: 'S1', noop: true, client: 'c', seq: 1 } }),
    'steps[0].propose.client: expected a command beside it, as a no-op has no session, found "c"',
  ],
  [
    'a proposal of nothing',
    documentWithSteps({ propose: { to: 'S1' } }),
    'steps[0].propose: expected one of "set", "delete", "cas", "append" or "noop", found none',
  ],
  [
    'a proposal of two',
    documentWithSteps({ propose: { to: 'S1', set: ['x', '1'], append: ['l', 'v'] } }),
    'steps[0].propose: expected one of "set", "delete", "cas" or "append", found "set" and "append"',
  ],
  [
    'a proposal to nobody',
    documentWithSteps({ propose: { set: ['x', '1'] } }),
    'steps[0].propose.to: expected one of the nodes "S1", "S2" or "S3", found nothing',
  ],
  [
    'an empty key',
    documentWithSteps({ propose: { to: 'S1', delete: '' } }),
    'steps[0].propose.delete: expected a key that is not empty, found ""',
  ],
  [
    'a long key',
    documentWithSteps({ propose: { to: 'S1', delete: 'k'.repeat(257) } }),
    `steps[0].propose.delete: expected a key of at most 256 characters, found "${'k'.repeat(60)}"… (257 characters)`,
  ],
  [
    'a long value',
    documentWithSteps({ propose: { to: 'S1', set: ['x', 'v'.repeat(8193)] } }),
    `steps[0].propose.set[1]: expected a value of at most 8192 characters, found "${'v'.repeat(60)}"… (8193 characters)`,
  ],
  [
    'a swap of two',
    documentWithSteps({ propose: { to: 'S1', cas: ['x', '1'] } }),
    'steps[0].propose.cas: expected [key, old value or null, new value], found ["x","1"]',
  ],
  [
    'a misspelt filter',
    manualDocumentWithSteps({ deliver: { form: 'S1' } }),
    'steps[0].deliver.form: expected no other keys than "id", "from", "to", "type", "term", "entries", "prevLogIndex", "round", "offset", "nth", "count" and "newest", found "form" (did you mean "from"?)',
  ],
  [
    'an unknown node in a filter',
    manualDocumentWithSteps({ drop: { to: ['S1', 'S9'] } }),
    'steps[0].drop.to[1]: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  [
    'a count below zero',
    manualDocumentWithSteps({ drop: { count: -1 } }),
    'steps[0].drop.count: expected a number of messages of at least 0, found -1',
  ],
  [
    'a node in two groups',
    documentWithSteps({ partition: [['S1'], ['S1', 'S2']] }),
    'steps[0].partition[1][0]: expected each node once, found "S1" a second time',
  ],
  [
    'a link to itself',
    documentWithSteps({ cut: { from: 'S1', to: 'S1' } }),
    'steps[0].cut.to: expected another node than "from", found "S1"',
  ],
  ['a link that is text', documentWithSteps({ heal: 'S1' }), 'steps[0].heal: expected true, or a link as {from, to}, found "S1"'],
  ['time in manual mode', manualDocumentWithSteps({ run: 5 }), 'steps[0].run: expected network.mode "timed" for this step, found "manual"'],
  ['a run back in time', documentWithSteps({ run: -5 }), 'steps[0].run: expected a number of milliseconds of at least 0, found -5'],
  [
    'a network change of nothing',
    documentWithSteps({ network: {} }),
    'steps[0].network: expected one of "latencyMs", "loss", "duplicate" or "reorder", found {}',
  ],
  [
    'a change of mode',
    documentWithSteps({ network: { mode: 'manual' } }),
    'steps[0].network.mode: expected no other keys than "latencyMs", "loss", "duplicate" and "reorder", found "mode"',
  ],
  [
    'a clock that stands',
    documentWithSteps({ clockRate: { node: 'S1', rate: 0 } }),
    'steps[0].clockRate.rate: expected a rate of at least 0.01, found 0',
  ],
  [
    'a misspelt expectation',
    documentWithSteps({ expect: { node: {} } }),
    'steps[0].expect.node: expected no other keys than "time", "nodes", "inFlight", "requests", "refusals", "violations", "linearizable", "core" and "traceHash", found "node" (did you mean "nodes"?)',
  ],
  [
    'an expectation of an unknown node',
    documentWithSteps({ expect: { nodes: { S9: {} } } }),
    'steps[0].expect.nodes.S9: expected one of the nodes "S1", "S2" or "S3", found "S9"',
  ],
  [
    'an expectation of an unknown word',
    documentWithSteps({ expect: { nodes: { S1: { terms: 1 } } } }),
    'steps[0].expect.nodes.S1.terms: expected no other keys than "up", "role", "term", "votedFor", "leader", "log", "logTerms", "firstIndex", "snapshotIndex", "snapshotTerm" and 9 more, found "terms" (did you mean "term"?)',
  ],
];

describe('what is refused', () => {
  it.each([
    ['a misspelt node', documentWithSteps({ crash: 's1' }), 'found "s1" (did you mean "S1"?)'],
    ['a misspelt type', manualDocumentWithSteps({ drop: { type: 'RequestVotes' } }), 'found "RequestVotes" (did you mean "RequestVote"?)'],
    ['a misspelt mode', documentWithNetwork({ mode: 'manuel' }), 'found "manuel" (did you mean "manual"?)'],
    [
      'a misspelt bug',
      documentWithCluster({ bugs: ['commits-old-terms'] }),
      'found "commits-old-terms" (did you mean "commits-old-term"?)',
    ],
  ])('%s is guessed', (_what, document, ending) => {
    expect(complaint(document).endsWith(ending)).toBe(true);
  });

  it.each([
    ['a long key', documentWithCluster({ ['k'.repeat(4_000_000)]: 1 })],
    ['a long value', documentWithCluster({ voters: ['v'.repeat(4_000_000)] })],
    ['many keys', documentWithSteps(Object.fromEntries(Array.from({ length: 50_000 }, (_, i) => [`key${i}`, i])))],
    ['a key that turns the text round', documentWithCluster({ ['\u202Eabc\u0000\uFEFF']: 1 })],
    ['a long list', documentWithCluster({ voters: Array.from({ length: 5000 }, () => 'S1') })],
    ['a name of controls', documentWithCluster({ nodes: ['\u0007'.repeat(30)] })],
  ])('%s is quoted in a short sentence that shows all it has', (_what, document) => {
    const sentence = complaint(document);
    expect(sentence.length).toBeLessThan(330);
    expect(sentence).not.toMatch(/[\p{C}\p{Zl}\p{Zp}]/u);
  });

  it.each(defects)('%s', (_what, document, message) => {
    expect(complaint(document)).toBe(`ScenarioError: ${message}`);
  });

  it('names the actions there are when there is none', () => {
    expect(complaint(documentWithSteps({ note: 'hello' }))).toMatch(
      /^ScenarioError: steps\[0\]: expected one of the actions "campaign", .* found none$/,
    );
    expect(complaint(documentWithSteps({ compaign: 'S1' }))).toMatch(/ or \d+ more, found "compaign" \(did you mean "campaign"\?\)$/);
  });
});
