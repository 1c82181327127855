import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import type { Command, Configuration } from '../../../raft/types.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { explainNode } from '../../../session/facts/why/whyNode.ts';
import { exampleFrame, makeProgress } from '../../../session/facts/why/manualCluster.testkit.ts';
import { makeEntries } from '../../../session/facts/frame.testkit.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { testEnvelope, installSnapshot, preVoteReply, requestVote, timeoutNow, traceEvent } from '../../../trace/event.testkit.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { renderPlainExplanation } from './plainExplanation.testkit.ts';

const nodeIn = (frame: Frame, id: string): NodeFrame => {
  const node = frame.nodes.find((each) => each.id === id);
  if (node === undefined) throw new Error(id);
  return node;
};
const ask = (frame: Frame, id: string, events: readonly TraceEvent[] = []) =>
  renderPlainExplanation(explainNode(frame, events, nodeIn(frame, id))[0]);
const decided = (why: ReturnType<typeof ask>) =>
  why.checks.filter(({ state }) => state === 'decides').map(({ section, value }) => [section, value]);
const entry19 = (frame: Frame) => {
  const why = explainEntry(frame, [], nodeIn(frame, 'S5'), 19);
  return why === null ? null : renderPlainExplanation(why);
};
const members = (voters: string[], votersOutgoing: string[] = [], learners: string[] = []): Configuration => ({
  voters,
  votersOutgoing,
  learners,
});

describe('the explanation of a pre-candidate', () => {
  it('gives its pre-vote count, each peer’s status and that its term is unchanged', () => {
    const answer = testEnvelope(preVoteReply({ from: 'S1', to: 'S2' }), { id: 9, deliverAt: 12_490 });
    const frame = exampleFrame(
      { S2: { role: 'preCandidate', votes: { S2: true, S3: false } }, S4: { status: 'down' } },
      { inFlight: [answer] },
    );
    const why = ask(frame, 'S2');
    expect(why.question).toMatchInlineSnapshot(`"Why isn’t S2 a candidate yet?"`);
    expect(why.answer).toMatchInlineSnapshot(
      `"It first asks whether it could win term 5. So far it’s promised 1 of the 3 votes it needs. S1 has just replied. S3 said no. S4 is down."`,
    );
    expect(decided(why)).toEqual([['T9.6', '1 < 3']]);
    expect(why.remark).toMatch(/^It stays in term 4/);
    expect(why.chain).toMatchObject([{ state: 'expected', text: 'S1’s pre-vote reaches S2', message: 9 }]);
  });
});

describe('the explanation of a leader during a transfer or membership change', () => {
  it('says that it takes no commands during a leadership transfer', () => {
    const transfer = { request: 1, target: 'S1', told: false, until: 12_530 };
    const why = ask(exampleFrame({ S5: { transfer } }), 'S5');
    expect(why.question).toMatchInlineSnapshot(`"Why does S5 take no commands?"`);
    expect(why.answer).toMatch(/as far as S5 knows, it has 18 of 19 entries/);
    expect(decided(why)).toEqual([['T3.10', '18 < 19']]);
    expect(why.checks.map(({ value }) => value)).toContain('12.530 s');
    const order = testEnvelope(timeoutNow({ from: 'S5', to: 'S1', term: 4 }), { id: 9, deliverAt: 12_490 });
    const told = ask(exampleFrame({ S5: { transfer: { ...transfer, told: true } } }, { inFlight: [order] }), 'S5');
    expect(told.answer).toMatch(/has sent it a request to start an election at once/);
    expect(told.chain).toMatchObject([{ text: 'S5’s TimeoutNow reaches S1', message: 9 }]);
  });

  it('says that a new voter must catch up first, and asks the same question on that node', () => {
    const config = members(['S2', 'S3', 'S4', 'S5']);
    const catchUp = { round: 1, target: 19, beganAt: 0, until: null };
    const change = { request: 1, voters: ['S1', 'S2', 'S3', 'S4', 'S5'], learners: [], catchUp };
    const frame = exampleFrame({ S5: { config, change }, S1: { config } });
    const why = ask(frame, 'S5');
    expect(why.question).toMatchInlineSnapshot(`"Why doesn’t S1 vote yet?"`);
    expect(why.answer).toMatchInlineSnapshot(
      `"It has to catch up first. Round 1 goes up to entry 19, and as far as the leader knows, S1 has 18."`,
    );
    expect(decided(why)).toEqual([['T4.2.1', '18 < 19']]);
    expect(ask(frame, 'S1').question).toBe(why.question);
  });

  it('says that a joint configuration needs two majorities', () => {
    const config = members(['S1', 'S2', 'S5'], ['S3', 'S4', 'S5']);
    const progress = { S1: makeProgress(20, 19), S2: makeProgress(20, 19), S3: makeProgress(18, 0), S4: makeProgress(18, 0) };
    const why = ask(exampleFrame({ S5: { config, configIndex: 19, progress } }), 'S5');
    expect(why.question).toMatchInlineSnapshot(`"Why does S5 need two majorities?"`);
    expect(why.answer).toMatch(/a majority of S3, S4 and S5 and a majority of S1, S2 and S5 have to agree\./);
    expect(why.answer).toMatch(/knows, that entry has 1 of the 2 copies it needs from the old half, a majority of the new\.$/);
    const done = ask(exampleFrame({ S5: { config, configIndex: 18, commitIndex: 18, progress } }), 'S5');
    expect(done.answer).toMatch(/That entry is committed, so S5 moves on to the new members alone\.$/);
    const inherited = ask(exampleFrame({ S5: { config, configIndex: 16, commitIndex: 16, progress } }), 'S5');
    expect(inherited.answer).toMatch(/alone, once it has committed an entry of its own term\.$/);
  });
});

describe('the explanation of a non-member', () => {
  const config = members(['S2', 'S3', 'S5']);
  it('lists the current members for a new node', () => {
    const fresh = { entries: [], snapshotIndex: 0, commitIndex: 0, config, configIndex: 0, currentTerm: 0, leaderId: null };
    const why = ask(exampleFrame({ S1: fresh, S5: { config } }), 'S1');
    expect(why.question).toMatchInlineSnapshot(`"Why does S1 do nothing?"`);
    expect(why.checks.at(-1)).toMatchObject({ text: 'members', value: 'S2 S3 S5' });
  });

  it('says whether a removed node knows of its removal', () => {
    const entries = makeEntries([1, 2, 2, 3, 3, 4], 12, [null, null, null, null, null, { config }]);
    const removed = { config, configIndex: 18, entries };
    expect(ask(exampleFrame({ S1: removed, S5: removed }), 'S1').answer).toMatchInlineSnapshot(
      `"S1 was removed with entry 18, and knows it. It starts no election, and a leader with the same list of members doesn’t count it."`,
    );
    const why = ask(exampleFrame({ S5: removed }), 'S1');
    expect(why.question).toMatchInlineSnapshot(`"Why is S1 no longer a member?"`);
    expect(why.answer).toMatchInlineSnapshot(
      `"S1 was removed with entry 18, but that hasn’t reached it yet. S5 still sends to it until the change is committed."`,
    );
    const silent = ask(exampleFrame({ S5: { ...removed, progress: {} } }), 'S1');
    expect(silent.answer).toMatch(/No leader sends it anything any more\.$/);
    expect(silent.remark).toMatch(/can depose the leader/);
  });
});

describe('the explanation of a node that receives a snapshot', () => {
  it('says which entry it lacks and how much of the snapshot has arrived', () => {
    const sending = { ...makeProgress(11, 0), state: 'snapshot', snapshotIndex: 12 } as const;
    const incoming = { leader: 'S5', lastIncludedIndex: 12, lastIncludedTerm: 1, bytes: 40, total: 84 };
    const empty = { entries: [], snapshotIndex: 0, snapshotTerm: 0, commitIndex: 0 };
    const last = testEnvelope(installSnapshot({ from: 'S5', to: 'S1', term: 4, offset: 40 }), { id: 9, deliverAt: 12_490 });
    const frame = exampleFrame({ S1: { ...empty, incoming }, S5: { progress: { S1: sending } } }, { inFlight: [last] });
    const why = ask(frame, 'S1');
    expect(why.question).toMatchInlineSnapshot(`"Why does S1 get a snapshot?"`);
    expect(why.answer).toMatchInlineSnapshot(
      `"As far as S5 knows, S1 needs entry 11 next, but S5 has compacted its log up to entry 12. So it sends the data that those entries produced. 40 of 84 characters have arrived."`,
    );
    expect(decided(why)).toEqual([['P7', '11 ≤ 12']]);
    expect(why.chain).toMatchObject([{ text: 'S5’s chunk of the snapshot up to 12 reaches S1', message: 9 }]);
    const begun = exampleFrame({ S1: empty, S5: { progress: { S1: sending } } });
    expect(ask(begun, 'S1').answer).toMatch(/None of it has arrived yet\.$/);
  });
});

describe('the explanation of a node’s recent decision', () => {
  const ignored = note('voteIgnored', 'ignoresVoteRequest', {
    candidate: 'S4',
    messageTerm: 7,
    currentTerm: 4,
    leader: 'S5',
    heardMsAgo: 20,
    leastTimeoutMs: 150,
  });
  it('covers an ignored vote request and a step-down after a lost quorum', () => {
    const passed = traceEvent({
      id: 999,
      time: 12_470,
      node: 'S2',
      message: testEnvelope(requestVote({ from: 'S4', term: 7 })),
      notes: [ignored],
    });
    expect(ask(exampleFrame(), 'S2', [passed]).question).toMatchInlineSnapshot(`"Why did S2 ignore S4?"`);
    const lost = note('quorumLost', 'checkQuorum', { term: 4, heard: 1, needed: 3, timeoutMs: 150 });
    const alone = traceEvent({ id: 999, time: 12_470, kind: 'timer', node: 'S2', notes: [lost] });
    const why = ask(exampleFrame(), 'S2', [alone]);
    expect(why.question).toMatchInlineSnapshot(`"Why did S2 step down?"`);
    expect(decided(why)).toEqual([['T6.2', '1 < 3']]);
  });
});

describe('the explanation of an entry', () => {
  const withLast = (...commands: Command[]) =>
    exampleFrame({ S5: { entries: makeEntries([1, 2, 2, 3, 3, 4, 4], 12, [null, null, null, null, null, ...commands]) } });

  it('says which nodes use a configuration entry', () => {
    const frame = withLast(null, { config: members(['S1', 'S2', 'S5']) });
    const nodes = frame.nodes.map((each) => (each.id === 'S5' ? { ...each, configIndex: 19, config: members(['S1', 'S2', 'S5']) } : each));
    const found = { ...frame, nodes };
    const why = entry19(found);
    expect(why?.question).toMatchInlineSnapshot(`"Why isn’t the configuration S1 S2 S5 committed yet?"`);
    expect(why?.remark).toMatch(/^S5 uses this list of members/);
    expect(why?.checks.at(-1)).toMatchObject({ text: 'used by', value: 'S5' });
  });

  it('says that a retried command isn’t applied twice', () => {
    const command = { set: ['x', '7'], client: 'c1', seq: 2 } as const;
    const frame = withLast(command, command);
    const why = entry19(frame);
    expect(why?.remark).toMatch(/^It repeats entry 18, so nothing is applied twice/);
    expect(why?.checks.at(-1)).toMatchObject({ section: 'T6.3', value: '2 ≤ 2' });
    const first = withLast({ ...command, seq: 1 }, command);
    const fresh = entry19(first);
    expect(fresh?.remark).toBeNull();
  });
});
