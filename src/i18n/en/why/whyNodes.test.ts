import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import { explainEvent } from '../../../session/facts/why/causeChain.ts';
import { explainNode } from '../../../session/facts/why/whyNode.ts';
import { cutBetween, exampleFrame, makeProgress } from '../../../session/facts/why/manualCluster.testkit.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import {
  appendEntries,
  appendEntriesReply,
  testEnvelope,
  noOpEntries,
  requestVote,
  requestVoteReply,
  traceEvent,
} from '../../../trace/event.testkit.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { renderPlainExplanation } from './plainExplanation.testkit.ts';

const ask = (frame: Frame, id: string, events: readonly TraceEvent[] = []) => {
  const node = frame.nodes.find((each) => each.id === id);
  if (node === undefined) throw new Error(id);
  return renderPlainExplanation(explainNode(frame, events, node)[0]);
};
const apart = cutBetween(['S5', 'S1', 'S2'], ['S3', 'S4']);
const allMatch = { S1: makeProgress(20, 19), S2: makeProgress(20, 19), S3: makeProgress(18, 0), S4: makeProgress(18, 0) };

describe('the explanation of a leader', () => {
  it('asks why its pending command isn’t committed yet', () => {
    expect(ask(exampleFrame(), 'S5').question).toMatchInlineSnapshot(`"Why isn’t x = 7 committed yet?"`);
  });

  it('prefers a pending command to an earlier pending no-op', () => {
    // Index 18 is the no-op, and index 19 is x = 7.
    const behind = { commitIndex: 17 };
    expect(ask(exampleFrame({ S1: behind, S2: behind, S5: behind }), 'S5').question).toBe('Why isn’t x = 7 committed yet?');
  });

  it('asks why it leads if all entries are committed', () => {
    const won = traceEvent({
      id: 3,
      node: 'S5',
      message: testEnvelope(requestVoteReply()),
      notes: [note('becameLeader', 'quorumSize', { term: 4, votes: 3, needed: 3 })],
    });
    const frame = exampleFrame({ S5: { commitIndex: 19, progress: allMatch } });
    const answer = ask(frame, 'S5', [won]);
    expect(answer.question).toMatchInlineSnapshot(`"Why does S5 lead?"`);
    expect(answer.checks[0]?.value).toBe('3 ≥ 3');
    expect(answer.chain.at(-1)).toMatchObject({ event: 3, text: 'S5 becomes leader of term 4' });
  });

  it('asks why a stale leader still thinks it leads', () => {
    const reply = appendEntriesReply({ prevLogIndex: 15 });
    const news = testEnvelope(reply, { id: 9, deliverAt: 12_494 });
    const answer = ask(exampleFrame({}, { inFlight: [news], cuts: cutBetween(['S5', 'S1'], ['S3', 'S4']) }), 'S3');
    expect(answer.question).toMatchInlineSnapshot(`"Why does S3 still think it leads?"`);
    expect(answer.answer).toMatchInlineSnapshot(`"S5 leads term 4 now, but S3 hasn’t heard of that yet."`);
    expect(answer.checks.map((check) => check.value)).toEqual(['4 > 2', '3 ≥ 3', '2 < 3']);
    expect(answer.remark).toMatchInlineSnapshot(`"S3 can’t commit anything more."`);
    expect(answer.chain).toMatchObject([{ time: 12_494, text: 'S2’s refusal from term 4 reaches S3', state: 'expected', message: 9 }]);
  });
});

describe('the explanation of a candidate', () => {
  it('says which votes are missing and why', () => {
    const frame = exampleFrame(
      { S1: { role: 'candidate', currentTerm: 5, votes: { S1: true, S2: false } }, S5: { status: 'down' } },
      { cuts: apart },
    );
    const answer = ask(frame, 'S1');
    expect(answer.question).toMatchInlineSnapshot(`"Why isn’t S1 leader yet?"`);
    expect(answer.answer).toMatchInlineSnapshot(
      `"It has 1 of the 3 votes it needs in term 5. S2 said no. S3 and S4 can’t be reached. S5 is down."`,
    );
    expect(answer.checks.map((check) => check.value)).toEqual(['1 < 3']);
  });

  it('says that its own vote waits for the disk', () => {
    const frame = exampleFrame({ S1: { role: 'candidate', currentTerm: 5, votes: {} } });
    expect(ask(frame, 'S1').remark).toMatchInlineSnapshot(`"It first writes its own vote to disk. Then it asks the others."`);
  });
});

describe('the explanation of a follower', () => {
  const refused = (time: number): TraceEvent =>
    traceEvent({
      id: 10,
      time,
      node: 'S2',
      message: testEnvelope(appendEntries({ entries: noOpEntries(16, 18, 2) })),
      notes: [
        note('appendRefused', 'isStale', {
          leader: 'S3',
          messageTerm: 2,
          currentTerm: 4,
          prevLogIndex: 15,
          prevLogTerm: 2,
          haveTerm: null,
          lastLogIndex: 19,
        }),
      ],
    });

  it('asks about a refusal only while it is recent and the latest decision', () => {
    const fresh = ask(exampleFrame(), 'S2', [refused(12_462)]);
    expect(fresh.question).toMatchInlineSnapshot(`"Why did S2 refuse S3?"`);
    expect(fresh.checks).toMatchObject([{ section: 'P5.1', value: '2 < 4', state: 'decides' }]);
    const since = traceEvent({
      ...refused(12_470),
      id: 11,
      notes: [note('appended', 'matchesPrevious', { from: 16, to: 18, already: 0 })],
    });
    expect(ask(exampleFrame(), 'S2', [refused(12_462), since]).question).toMatchInlineSnapshot(`"Why isn’t S2 a candidate?"`);
    expect(ask(exampleFrame(), 'S2', [refused(11_000)]).question).toMatchInlineSnapshot(`"Why isn’t S2 a candidate?"`);
  });

  it('prefers a step-down to an earlier refusal', () => {
    const down = traceEvent({
      id: 11,
      time: 12_470,
      node: 'S2',
      message: testEnvelope(appendEntries({ term: 4 })),
      notes: [note('steppedDown', 'stepsDown', { from: 'leader', currentTerm: 2, messageTerm: 4 })],
    });
    expect(ask(exampleFrame(), 'S2', [refused(12_462), down]).question).toMatchInlineSnapshot(`"Why did S2 step down?"`);
  });

  it('doesn’t speak of the election timer of a node that hasn’t heard that it is a voter', () => {
    const config = { voters: ['S1', 'S3', 'S4', 'S5'], votersOutgoing: [], learners: [] };
    expect(ask(exampleFrame({ S2: { config, electionAt: null }, S5: { configIndex: 19 } }), 'S2')).toMatchObject({
      question: 'Why isn’t S2 a voter?',
      answer: 'S5 has made it a voter, but S2 hasn’t got that entry yet.',
    });
  });

  it('says that the election timer doesn’t fire by itself in manual mode', () => {
    const { answer } = ask(exampleFrame({}, { network: { ...exampleFrame().network, mode: 'manual' } }), 'S2');
    expect(answer).toMatchInlineSnapshot(`"It hears S5, the leader of term 4. In this run its election timer fires only when you say so."`);
  });

  it('covers entries that will be overwritten, a cut link and a lagging commitIndex', () => {
    expect(ask(exampleFrame(), 'S4').question).toMatchInlineSnapshot(`"Why will x = 9 be overwritten?"`);
    const cut = exampleFrame({ S1: { currentTerm: 3 } }, { cuts: cutBetween(['S5'], ['S1']) });
    expect(ask(cut, 'S1').answer).toMatchInlineSnapshot(`"The link from S5 to S1 is cut, so S1 hears nothing from it."`);
    const behind = ask(exampleFrame({ S1: { commitIndex: 17 } }), 'S1');
    expect(behind.question).toMatchInlineSnapshot(`"Why hasn’t S1 applied entry 18 yet?"`);
    expect(behind.answer).toMatch(/^S1 has it, but doesn’t know yet that it’s committed/);
  });

  it('says when the leader relies on entries that the follower has lost', () => {
    const empty = exampleFrame({
      S1: { commitIndex: 0, lastApplied: 0, entries: [], durableIndex: 0, snapshotIndex: 0 },
      S5: { progress: allMatch, snapshotIndex: 0, entries: noOpEntries(1, 20, 4) },
    });
    expect(ask(empty, 'S1').answer).toMatchInlineSnapshot(
      `"S1’s log ends before entry 1. It had that entry and told S5 so. S5 relies on it, and won’t send it again."`,
    );
  });

  it('asks why there is no leader, and says whether the node could win', () => {
    const none = exampleFrame({ S3: { role: 'follower' }, S5: { status: 'down', role: 'follower' }, S1: { electionAt: 12_520 } });
    const answer = ask(none, 'S1');
    expect(answer.question).toMatchInlineSnapshot(`"Why is there no leader?"`);
    expect(answer.answer).toContain('The next election timer is due at 12.520 s, on S1.');
    expect(answer.checks.at(-1)?.value).toBe('3 ≥ 3');
    const split = exampleFrame({ S3: { role: 'follower' }, S5: { status: 'down', role: 'follower' } }, { cuts: apart });
    expect(ask(split, 'S1').remark).toMatchInlineSnapshot(`"S1 can’t win an election now: it can’t get replies from a majority."`);
    // S4 has no entries after its snapshot, so the other voters have newer logs.
    const poor = exampleFrame({
      S3: { role: 'follower' },
      S5: { status: 'down', role: 'follower' },
      S4: { entries: [], durableIndex: 12 },
    });
    expect(ask(poor, 'S4').remark).toMatchInlineSnapshot(`"S4 can’t win an election now: too many voters have a newer log."`);
  });

  it('covers a node that is down, stopped by an error or paused', () => {
    expect(ask(exampleFrame({ S1: { status: 'down' } }), 'S1').remark).toMatchInlineSnapshot(
      `"4 of 5 voters are up. That’s enough to go on."`,
    );
    expect(ask(exampleFrame({ S1: { status: 'down', error: 'missing: entry 3' } }), 'S1').answer).toMatchInlineSnapshot(
      `"It stopped because of an error of its own: missing: entry 3."`,
    );
    expect(ask(exampleFrame({ S1: { status: 'paused' } }), 'S1').question).toMatchInlineSnapshot(`"Why does S1 do nothing?"`);
  });
});

it('a node’s explanation warns that Raft’s guarantees may not hold while a bug is on', () => {
  const cut = { cuts: apart, bugs: ['half-is-enough'] };
  expect(ask(exampleFrame({}, { cuts: apart }), 'S3').remark).toMatchInlineSnapshot(`"S3 can’t commit anything more."`);
  expect(ask(exampleFrame({}, cut), 'S3').remark).toMatchInlineSnapshot(`"A bug is on, so Raft’s promises may not hold."`);
});

describe('explainEvent', () => {
  it('follows the chain of causes back to the timer that started it', () => {
    const timer = traceEvent({
      id: 1,
      time: 10,
      kind: 'timer',
      node: 'S5',
      notes: [note('electionStarted', 'startElection', { term: 4, timeoutMs: 200 })],
    });
    const answer = traceEvent({ id: 2, time: 20, node: 'S2', cause: 1, message: testEnvelope(requestVote(), { sentBy: 1, sentAt: 10 }) });
    const disk = traceEvent({ id: 3, time: 21, kind: 'disk', node: 'S2', cause: 2 });
    const won = traceEvent({
      id: 4,
      time: 30,
      node: 'S5',
      cause: 3,
      message: testEnvelope(requestVoteReply(), { sentBy: 3, sentAt: 21 }),
      notes: [note('becameLeader', 'quorumSize', { term: 4, votes: 2, needed: 2 })],
    });
    const why = renderPlainExplanation(explainEvent([timer, answer, disk, won], won));
    expect(why.chain.map((item) => [item.time, item.text, item.state])).toEqual([
      [10, 'S5’s election timer fires', 'past'],
      [10, 'Vote request, S5 to S2', 'past'],
      [20, 'S5’s vote request reaches S2 and changes nothing', 'past'],
      [21, 'S2’s write is on disk', 'past'],
      [21, 'Vote, S2 to S5', 'past'],
      [30, 'S5 becomes leader of term 4', 'now'],
    ]);
  });
});
