import { describe, expect, it } from 'vitest';
import { decodeScenario } from './decode.ts';
import { documentWithCluster, manualDocumentWithSteps, documentWithNetwork, documentWithSteps } from './documents.testkit.ts';
import { invalidDocuments } from './invalidDocuments.testkit.ts';
import { oneMessagePerKind, rejectionFacts, rejectionMessage } from './rejection.testkit.ts';

const complaint = (document: unknown): string =>
  rejectionMessage(() => decodeScenario(typeof document === 'string' ? document : JSON.stringify(document)));

describe('rejecting invalid scenarios', () => {
  it.each([
    ['a misspelt node', documentWithSteps({ crash: 's1' }), '"s1" "S1"'],
    ['a misspelt type', manualDocumentWithSteps({ drop: { type: 'RequestVotes' } }), '"RequestVotes" "RequestVote"'],
    ['a misspelt mode', documentWithNetwork({ mode: 'manuel' }), '"manuel" "manual"'],
    ['a misspelt bug', documentWithCluster({ bugs: ['commits-old-terms'] }), '"commits-old-terms" "commits-old-term"'],
  ])('suggests a correction for %s', (_what, document, foundAndGuess) => {
    expect(rejectionFacts(complaint(document)).found).toBe(foundAndGuess);
  });

  it.each([
    ['a long key', documentWithCluster({ ['k'.repeat(4_000_000)]: 1 })],
    ['a long value', documentWithCluster({ voters: ['v'.repeat(4_000_000)] })],
    ['many keys', documentWithSteps(Object.fromEntries(Array.from({ length: 50_000 }, (_, i) => [`key${i}`, i])))],
    ['a key that turns the text round', documentWithCluster({ ['\u202Eabc\u0000\uFEFF']: 1 })],
    ['a long list', documentWithCluster({ voters: Array.from({ length: 5000 }, () => 'S1') })],
    ['a name of controls', documentWithCluster({ nodes: ['\u0007'.repeat(30)] })],
  ])('gives a short error without control characters for %s', (_what, document) => {
    const sentence = complaint(document);
    expect(sentence.length).toBeLessThan(315);
    expect(sentence).not.toMatch(/[\p{C}\p{Zl}\p{Zp}]/u);
  });

  it.each(invalidDocuments)('%s', (_what, document, facts) => {
    expect(rejectionFacts(complaint(document))).toEqual(facts);
  });

  it('throws an error named ScenarioError', () => {
    expect(() => decodeScenario('[]')).toThrow(expect.objectContaining({ name: 'ScenarioError' }));
  });

  it('words each kind of error as a sentence', () => {
    expect(oneMessagePerKind(invalidDocuments.map(([, document]) => complaint(document)))).toMatchInlineSnapshot(`
      "line 3, column 12 (not valid JSON): expected a value, found "}"
      line 1, column 1 (not valid JSON): expected a value, found the end of the document
      document: expected a scenario (an object), found []
      line 1, column 16 (not valid JSON): expected each key once, found "version" a second time
      document: expected at most 5000000 characters, found 5000001
      version: expected the version 1, found nothing
      version: expected the version 1, found 2
      sed: expected no other keys than "version", "name", "description", "seed", "cluster", "network", "disk", "exact", "steps", "cites", "level" and 4 more, found "sed" (did you mean "seed"?)
      cluster: expected an object, found nothing
      seed: expected a seed (a whole number), found 1.5
      name: expected a name (text), found 7
      steps: expected a list of steps, found {}
      cluster.nodes: expected at least one node, found []
      cluster.nodes[1].id: expected each node id once, found "S1" a second time
      cluster.nodes[0].id: expected a node id (text), found nothing
      cluster.nodes[0]: expected a node id without spaces at its ends, found ""
      cluster.nodes[0]: expected a node id that is no reserved word, found "__proto__"
      cluster.nodes[1].trem: expected no other keys than "id", "term", "votedFor", "log", "commitIndex", "up", "options" and "bugs", found "trem" (did you mean "term"?)
      cluster.voters[0]: expected one of the nodes "S1", "S2" or "S3", found "S9"
      cluster.voters[1]: expected each node once, found "S1" a second time
      cluster.voters: expected at least one voter, found []
      cluster.voters: expected at least one voter, found nothing
      cluster.learners[0]: expected a node that is not among the voters, found "S2", which is
      cluster.bugs[0]: expected the name or number of a known bug, such as "commits-old-term", found "forgetsVote"
      cluster.bugs[1]: expected each bug once, found 1 a second time
      cluster.nodes[1].log[3]: expected a term of at least 3 (terms never fall in a log), found 2
      cluster.nodes[1].log[0]: expected a term of at least 1, found 0
      cluster.nodes[1].log[0]: expected a term (a whole number), found 1.5
      cluster.nodes[1].term: expected a term of at least 3 (that of the last entry), found 2
      cluster.nodes[1].commitIndex: expected an index of at most 2 (where the log ends), found 3
      cluster.nodes[1].log[0]: expected one of "set", "delete", "cas", "append", "read" or "config", found "set" and "delete"
      cluster.nodes[1].log[0].client: expected nothing beside "config", found "c"
      cluster.nodes[1].log[0].index: expected 1, the entry's place, found 4
      cluster.nodes[1].log[0].set[1]: expected a value (text), found 1
      cluster.options.preVote: expected true or false, found 1
      cluster.options.snapshotThreshold: expected a limit of at least 1, found 0
      cluster.options.clockDriftBound: expected a share of a second of at least 0, found -0.1
      cluster.options.membership: expected one of "joint" or "single", found "dual"
      cluster.options.electionTimeoutMs: expected milliseconds as [low, high] with low not above high, found [300,150]
      cluster.options.electionTimeoutMs: expected milliseconds as [low, high], found [1,2,3]
      cluster.options.heartbeatMs: expected a number of milliseconds of at least 1, found 0
      network.loss: expected a probability of at most 1, found 1.5
      steps[0]: expected a step (an object with one action), found "settle"
      steps[0]: expected one action, found "campaign" and "settle"
      steps[0].at: expected network.mode "manual" for a step with a time, found "timed"
      steps[1].at: expected at least 5 (time never goes back), found 4
      steps[0].inbox: expected "waits", found "goes"
      steps[0].nth: expected a place in the inbox of at least 1, found 0
      steps[0].crash.reason: expected a reason (text), found nothing
      steps[0].crash.reason: expected a reason of at most 200 characters, found "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"… (201 characters)
      steps[0].read.key: expected a key (text), found nothing
      steps[0].compact.node: expected one of the nodes "S1", "S2" or "S3", found nothing
      steps[0].compact.upTo: expected an index of at least 0, found -1
      steps[0].change.voters: expected a list of node ids, found nothing
      steps[0].change.to: expected no other keys than "via", "voters" and "learners", found "to"
      steps[1].addNode: expected a node that is not there yet, found "S4", which is
      steps[0].propose.seq: expected the number of the client's command (a number), found nothing
      steps[0].propose.client: expected a client's name (text), found nothing
      steps[0].propose.client: expected a client's name that is not empty, found ""
      steps[0].startClient: expected network.mode "timed" for this step, found "manual"
      steps[0].startClient: expected a client that rests, or whose messages take time, for 0.001 ms at least, found one for whom no time would pass
      steps[0].propose.client: expected a command beside it, as a no-op has no session, found "c"
      steps[0].propose: expected one of "set", "delete", "cas", "append" or "noop", found none
      steps[0].propose.delete: expected a key that is not empty, found ""
      steps[0].propose.delete: expected a key of at most 256 characters, found "kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk"… (257 characters)
      steps[0].propose.set[1]: expected a value of at most 8192 characters, found "vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvv"… (8193 characters)
      steps[0].propose.cas: expected [key, old value or null, new value], found ["x","1"]
      steps[0].drop.count: expected a number of messages of at least 0, found -1
      steps[0].cut.to: expected another node than "from", found "S1"
      steps[0].heal: expected true, or a link as {from, to}, found "S1"
      steps[0].clockRate.rate: expected a rate of at least 0.01, found 0"
    `);
  });

  it('lists the valid actions if a step has none', () => {
    expect(complaint(documentWithSteps({ note: 'hello' }))).toMatch(/^steps\[0\]: expected one of the actions "campaign", .* found none$/);
    expect(complaint(documentWithSteps({ compaign: 'S1' }))).toMatch(/ or \d+ more, found "compaign" \(did you mean "campaign"\?\)$/);
  });
});
