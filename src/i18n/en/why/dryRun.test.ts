/** Tests how the Why panel describes the engine's dry run of a message, which predicts what delivering it would do. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { Message } from '../../../raft/messages.ts';
import {
  appendEntries,
  appendEntriesReply,
  installSnapshot,
  installSnapshotReply,
  noOpEntries,
  preVote,
  preVoteReply,
  requestVote,
  requestVoteReply,
  timeoutNow,
} from '../../../trace/event.testkit.ts';
import { playExampleCluster, ManualTestCluster } from '../../../session/facts/why/manualCluster.testkit.ts';
import { renderPlainExplanation } from './plainExplanation.testkit.ts';

let stage: ManualTestCluster;
beforeAll(async () => {
  stage = await playExampleCluster();
});
const heard = (on: ManualTestCluster, message: Message) => renderPlainExplanation(on.explainDelivery(message));
const told = (message: Message) => heard(stage, message);

describe('the dry run of an AppendEntries', () => {
  const fromOld = appendEntries({
    from: 'S3',
    to: 'S2',
    term: 2,
    prevLogIndex: 15,
    prevLogTerm: 2,
    entries: noOpEntries(16, 18, 2),
    leaderCommit: 15,
  });

  it('refuses a stale term and says how many committed entries that protects', () => {
    const { answer, ladder, remark, facts } = told(fromOld);
    expect(answer).toMatchInlineSnapshot(`"S2 refuses S3’s AppendEntries: the message is from term 2, and S2 is already in term 4."`);
    expect(ladder).toEqual(['decides P5.1 2 < 4', 'moot P5.3 15: t2 = t2', 'moot P5.3 would delete 16–19']);
    expect(remark).toMatchInlineSnapshot(`"The term alone keeps 3 committed entries safe here."`);
    expect(facts).toEqual([]);
  });

  it('adopts the higher term, then refuses if the previous entry doesn’t match', () => {
    const other = told(appendEntries({ from: 'S5', to: 'S3', term: 4, prevLogIndex: 18, prevLogTerm: 4 }));
    expect(other.answer).toMatchInlineSnapshot(
      `"S3 refuses S5’s AppendEntries: it builds on entry 18 from term 4, and S3 has term 2 there."`,
    );
    expect(other.ladder).toEqual(['passes P5.1 4 > 2', 'passes P5.1 4 = 4', 'passes P5.2 it restarts', 'decides P5.3 18: t4 ≠ t2']);
    expect(other.facts).toEqual([['currentTerm', '2 → 4']]);
    expect(told(appendEntries({ from: 'S5', to: 'S4', term: 4, prevLogIndex: 18, prevLogTerm: 4 })).ladder.at(-1)).toBe(
      'decides P5.3 18 > 17',
    );
  });

  it('deletes conflicting entries, appends and advances commitIndex', () => {
    const repair = told(
      appendEntries({
        from: 'S5',
        to: 'S4',
        term: 4,
        prevLogIndex: 15,
        prevLogTerm: 2,
        leaderCommit: 18,
        entries: [...noOpEntries(16, 17, 3), ...noOpEntries(18, 19, 4)],
      }),
    );
    expect(repair.answer).toMatchInlineSnapshot(
      `"S4 deletes entries 16–17: its entry 16 is from term 2, and the leader’s is from term 3."`,
    );
    expect(repair.ladder.slice(-3)).toMatchInlineSnapshot(`
      [
        "passes P5.3 15: t2 = t2",
        "decides P5.3 deletes 16–17",
        "passes P Fig. 2 0 → 18",
      ]
    `);
    expect(repair.facts).toMatchInlineSnapshot(`
      [
        [
          "currentTerm",
          "2 → 4",
        ],
        [
          "its log ends at",
          "17 → 19",
        ],
        [
          "commitIndex",
          "0 → 18",
        ],
      ]
    `);
  });

  it('doesn’t truncate a longer log that has no conflict', () => {
    const late = told(
      appendEntries({ from: 'S5', to: 'S2', term: 4, prevLogIndex: 17, prevLogTerm: 3, entries: noOpEntries(18, 18, 4), leaderCommit: 18 }),
    );
    expect(late.answer).toMatchInlineSnapshot(`"S2 already has that entry: nothing to append."`);
    expect(late.ladder).toContain('passes P5.3 deletes nothing');
    expect(late.facts).toEqual([]);
  });

  it('treats a message without entries as a heartbeat', () => {
    const beat = told(appendEntries({ from: 'S5', to: 'S2', term: 4, prevLogIndex: 18, prevLogTerm: 4, leaderCommit: 18 }));
    expect(beat.answer).toMatchInlineSnapshot(`"S2 accepts S5’s heartbeat from term 4."`);
    expect(beat.checks.find(({ state }) => state === 'decides')).toMatchObject({
      text: expect.stringMatching(/^A node restarts its election timer/) as string,
      value: 'it restarts',
    });
  });

  it('reports a loss if the node is down or the link is cut, and a wait if the node is paused', async () => {
    const quiet = await playExampleCluster();
    const beat = appendEntries({ from: 'S5', to: 'S1', term: 4, prevLogIndex: 18, prevLogTerm: 4 });
    await quiet.command({ type: 'pause', node: 'S1' });
    expect(heard(quiet, beat)).toMatchObject({
      answer: 'S1 accepts S5’s heartbeat from term 4.',
      remark: 'S1 is frozen: the message waits in its inbox until it resumes.',
    });
    await quiet.command({ type: 'cut', links: [{ from: 'S5', to: 'S1' }] });
    expect(heard(quiet, beat).answer).toMatchInlineSnapshot(`"S5’s heartbeat to S1 is lost: the link from S5 to S1 is cut."`);
    await quiet.command({ type: 'crash', node: 'S1' });
    await quiet.command({ type: 'heal', links: null });
    expect(heard(quiet, beat)).toMatchObject({ answer: 'S5’s heartbeat to S1 is lost: S1 is down.', checks: [], remark: null });
  });
});

describe('the dry run of an AppendEntries reply', () => {
  const ack = appendEntriesReply({ from: 'S1', to: 'S5', success: true, matchIndex: 19, prevLogIndex: 18, term: 4 });

  it('makes the leader step down for a higher term', () => {
    const higher = told(appendEntriesReply({ from: 'S2', to: 'S5', term: 5 }));
    expect(higher.answer).toMatchInlineSnapshot(`"S5 steps down: S2’s refusal carries term 5, and S5 led term 4."`);
    expect(higher.ladder).toEqual(['decides P5.1 5 > 4']);
    expect(higher.facts).toEqual([
      ['role', 'leader → follower'],
      ['currentTerm', '4 → 5'],
      ['votedFor', 'S5 → none'],
    ]);
  });

  it('commits when it completes a majority, and not before', async () => {
    expect(told(ack).answer).toMatchInlineSnapshot(`"S5 learns that S1 has its log up to entry 19: matchIndex was 18."`);
    const almost = await playExampleCluster();
    await almost.deliver('AppendEntriesReply');
    expect(heard(almost, ack).answer).toMatchInlineSnapshot(`"S5 commits entry 19: 3 nodes have it, and 3 are needed."`);
    expect(heard(almost, ack).facts).toEqual([['commitIndex', '18 → 19']]);
  });

  it('ignores an outdated acknowledgement', () => {
    expect(told({ ...ack, matchIndex: 17 }).ladder).toMatchInlineSnapshot(`
      [
        "decides P Fig. 2 17 ≤ 18",
      ]
    `);
    expect(told({ ...ack, matchIndex: 18 }).ladder).toMatchInlineSnapshot(`
      [
        "decides P Fig. 2 18 = 18",
      ]
    `);
    expect(told({ ...ack, forTerm: 3 }).answer).toMatchInlineSnapshot(
      `"S5 ignores S1’s reply: it refers to what S5 sent in term 3, and S5 is in term 4."`,
    );
  });

  it('moves nextIndex back by a term or by one after a refusal, and ignores an outdated refusal', async () => {
    const refusal = appendEntriesReply({ from: 'S3', to: 'S5', term: 4, prevLogIndex: 17, conflictTerm: 2, conflictIndex: 14 });
    expect(told(refusal).ladder).toEqual(['decides P5.3 18 → 16']);
    expect(heard(await playExampleCluster({ fastBacktracking: false }), refusal).ladder).toEqual(['decides P5.3 18 → 17']);
    // A refusal at or above nextIndex must not be predicted to move nextIndex back.
    expect(told({ ...refusal, prevLogIndex: 20 })).toMatchObject({
      answer: 'S5 ignores S3’s refusal: it’s no longer waiting for a reply about entry 20.',
      ladder: ['decides P5.3 –'],
    });
  });
});

describe('the dry run of a vote request', () => {
  const ask = requestVote({ from: 'S4', to: 'S1', term: 5, lastLogIndex: 17, lastLogTerm: 2 });

  it('adopts the term but refuses a candidate whose log is less up to date', () => {
    expect(told(ask).answer).toMatchInlineSnapshot(
      `"S1 refuses to vote for S4: S4’s log ends with entry 17 from term 2, and its own ends with entry 18 from term 4."`,
    );
    expect(told(ask).ladder).toMatchInlineSnapshot(`
      [
        "passes P5.1 5 > 4",
        "passes P5.1 5 = 5",
        "passes P5.2 votedFor none",
        "decides P5.4.1 t2@17 < t4@18",
        "passes P5.2 it keeps running",
      ]
    `);
    expect(told(ask).facts).toEqual([
      ['currentTerm', '4 → 5'],
      ['votedFor', 'S5 → none'],
    ]);
  });

  it('grants the vote in a new term although the node voted in the one before', () => {
    expect(told({ ...ask, lastLogTerm: 4, lastLogIndex: 18 }).facts).toEqual([
      ['currentTerm', '4 → 5'],
      ['votedFor', 'S5 → S4'],
    ]);
    expect(told({ ...ask, term: 4, lastLogTerm: 4, lastLogIndex: 18 }).ladder).toMatchInlineSnapshot(`
      [
        "passes P5.1 4 = 4",
        "decides P5.2 votedFor S5",
        "passes P5.2 it keeps running",
        "moot P5.4.1 t4@18 ≥ t4@18",
      ]
    `);
    expect(told({ ...ask, term: 3 }).ladder).toEqual(['decides P5.1 3 < 4', 'moot P5.2 votedFor S5', 'moot P5.4.1 t2@17 < t4@18']);
  });

  it('follows an enabled bug, and also shows what the paper’s rule would do', async () => {
    const blind = heard(await playExampleCluster({}, ['votes-blindly']), ask);
    expect(blind.answer).toMatchInlineSnapshot(
      `"S1 votes for S4 in term 5: S4’s log ends with entry 17 from term 2, and its own ends with entry 18 from term 4."`,
    );
    expect(blind.checks.find(({ state }) => state === 'decides')).toMatchObject({
      value: 't2@17 < t4@18',
      paper: 'The correct rule says no.',
    });
    expect(blind.remark).toMatchInlineSnapshot(
      `"By Raft’s rules: S1 refuses to vote for S4: S4’s log ends with entry 17 from term 2, and its own ends with entry 18 from term 4."`,
    );
  });

  it('counts the reply towards a majority', async () => {
    const fresh = await ManualTestCluster.of([{}, {}, {}]);
    await fresh.command({ type: 'campaign', node: 'S1' });
    const yes = requestVoteReply({ from: 'S2', to: 'S1', term: 1 });
    expect(heard(fresh, yes).answer).toMatchInlineSnapshot(`"S1 becomes leader of term 1 with 2 of the 2 votes it needs."`);
    expect(heard(fresh, yes).ladder).toEqual(['passes P5.2 1 = 1', 'decides P5.2 2 ≥ 2']);
    expect(heard(fresh, { ...yes, voteGranted: false }).ladder).toEqual(['passes P5.2 1 = 1', 'decides P5.2 1 < 2']);
    expect(heard(fresh, { ...yes, from: 'S1' }).ladder).toMatchInlineSnapshot(`
      [
        "decides P5.2 has replied already",
      ]
    `);
  });
});

describe('a node that has recently heard from a leader', () => {
  it('ignores a vote request and its term with CheckQuorum, except during a leadership transfer', async () => {
    const sticky = await playExampleCluster({ checkQuorum: true });
    const ask = requestVote({ from: 'S4', to: 'S2', term: 5, lastLogIndex: 30, lastLogTerm: 4 });
    expect(heard(sticky, ask).ladder).toEqual([
      'decides P6, T4.2.3 0 ms < 150 ms',
      'moot P5.1 5 > 4',
      'moot P5.1 5 = 5',
      'moot P5.2 votedFor none',
      'moot P5.4.1 t4@30 ≥ t4@19',
    ]);
    expect(heard(sticky, ask).answer).toMatchInlineSnapshot(
      `"S2 ignores S4’s vote request for term 5: it heard its leader S5 0 ms ago, less than 150 ms."`,
    );
    expect(heard(sticky, { ...ask, transfer: true })).toMatchObject({
      answer: 'S2 votes for S4 in term 5: S4’s log ends with entry 30 from term 4, and its own ends with entry 19 from term 4.',
      remark: 'The leader itself asked for this election, so no node ignores the request.',
    });
  });

  it('refuses a pre-vote without changing its state', () => {
    const ask = preVote({ from: 'S4', to: 'S2', term: 5, lastLogIndex: 30, lastLogTerm: 4 });
    expect(told(ask).answer).toMatchInlineSnapshot(`"S2 would not vote for S4 in term 5: it heard a leader 0 ms ago, less than 150 ms."`);
    expect(told(ask).remark).toMatchInlineSnapshot(`"A pre-vote is only a question, so terms and votes stay as they are."`);
    expect(told(ask).facts).toEqual([]);
    expect(told({ ...ask, term: 3 }).ladder[0]).toBe('decides P5.1 3 < 4');
  });
});

it('a majority of pre-votes starts the election', async () => {
  const asking = await ManualTestCluster.of([{}, {}, {}, {}, {}], { preVote: true });
  await asking.command({ type: 'campaign', node: 'S1' });
  const yes = preVoteReply({ from: 'S2', to: 'S1', term: 0, forTerm: 1 });
  expect(heard(asking, yes)).toMatchObject({
    answer: 'S1 counts S2’s pre-vote: it has 2 of the 3 it needs to begin term 1.',
    remark: 'Until then its term stays 0, so it disturbs no leader.',
  });
  await asking.deliver('PreVote', { to: 'S3' });
  await asking.deliver('PreVoteReply', { from: 'S3' });
  expect(heard(asking, yes).ladder.at(-1)).toBe('decides T9.6 3 ≥ 3');
  expect(heard(asking, yes).facts).toContainEqual(['currentTerm', '0 → 1']);
});

describe('TimeoutNow', () => {
  const now = timeoutNow({ from: 'S5', to: 'S2', term: 4 });

  it('makes a voter campaign at once', () => {
    expect(told(now).answer).toMatchInlineSnapshot(
      `"S2 starts an election because S5 hands over: it becomes a candidate for term 5 and votes for itself."`,
    );
    expect(told(now).ladder).toEqual(['passes P5.1 4 = 4', 'passes P5.2 a voter', 'decides T3.10 –']);
    expect(told(now).remark).toMatchInlineSnapshot(`"It skips the pre-vote, and its requests say that the leader wants this election."`);
  });

  it('is ignored by a node in a higher term, a leader and a learner', async () => {
    expect(told({ ...now, term: 3 }).ladder).toEqual(['decides P5.1 3 < 4']);
    expect(told({ ...now, to: 'S5' }).answer).toMatchInlineSnapshot(`"S5 ignores S5’s TimeoutNow: it already leads."`);
    const listening = await ManualTestCluster.of([{}, {}, {}], {}, [], ['S2']);
    expect(heard(listening, { ...now, term: 0 }).answer).toMatchInlineSnapshot(
      `"S2 ignores S5’s TimeoutNow: it is a learner, and can’t lead."`,
    );
  });
});

describe('a chunk of a snapshot', () => {
  const chunk = installSnapshot({
    from: 'S5',
    to: 'S4',
    term: 4,
    lastIncludedIndex: 18,
    lastIncludedTerm: 4,
    data: 'x'.repeat(40),
    done: false,
  });

  it('is kept only if it has the expected offset and a current term', () => {
    expect(told(chunk).answer).toMatchInlineSnapshot(`"S4 keeps characters 1–40 of S5’s snapshot up to 18, and asks for the next."`);
    expect(told({ ...chunk, offset: 40 }).ladder.at(-1)).toBe('decides P7 40 ≠ 0');
    expect(told({ ...chunk, term: 1 }).ladder).toEqual(['decides P5.1 1 < 2', 'moot P7 18 > 0']);
  });

  it('is not needed if the node has already committed that far', () => {
    const known = told({ ...chunk, to: 'S2', lastIncludedIndex: 15 });
    expect(known.answer).toMatchInlineSnapshot(`"S2 doesn’t need the snapshot up to 15: it has committed up to 18 already."`);
    expect(known.ladder.at(-1)).toBe('decides P7 15 ≤ 18');
  });

  it('installs the snapshot when it is the last, and its answer is an acknowledgement', async () => {
    const compacted = await playExampleCluster();
    await compacted.command({ type: 'compact', node: 'S5', upTo: 18 });
    await compacted.command({ type: 'heartbeat', node: 'S5' });
    await compacted.deliver('AppendEntries', { to: 'S4' });
    await compacted.deliver('AppendEntriesReply', { from: 'S4' });
    const [sent] = compacted.inFlight('InstallSnapshot', { to: 'S4' });
    if (sent === undefined) throw new Error('no snapshot is sent');
    const last = heard(compacted, sent.message);
    expect(last.answer).toMatchInlineSnapshot(
      `"S4 installs the snapshot up to 18: its log ended before that, and its data now comes from the snapshot."`,
    );
    expect(last.ladder).toContain('decides P7, Fig. 13 18: none ≠ t4');
    expect(last.remark).toMatchInlineSnapshot(`"It takes its data, its client sessions and its configuration from the snapshot."`);
    const answer = heard(compacted, installSnapshotReply({ from: 'S4', to: 'S5', term: 4, lastIncludedIndex: 18 }));
    expect(answer).toMatchObject({
      answer: 'S5 learns that S4 has its log up to entry 18: matchIndex was 0.',
      remark: 'From now on S4 gets entries again.',
    });
  });
});
