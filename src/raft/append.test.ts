import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  appendReply,
  deliver,
  electLeader,
  entriesWithTerms,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  requestVote,
  logTermsOf,
  noteKindsOf,
  installSnapshot,
  testSnapshot,
} from './node.testkit.ts';
import { paperRules, type Rules, type LogTruncationFacts } from './rules.ts';
import type { NodeStepEffects } from './contract.ts';
import type { AppendEntriesReply, Message } from './messages.ts';
import type { RaftNode } from './state.ts';
import type { Term } from './types.ts';

function replyOf(outcome: NodeStepEffects): AppendEntriesReply {
  const reply = outcome.sendAfterPersist[0];
  if (reply?.type !== 'AppendEntriesReply') throw new Error('no reply to the append');
  expect(outcome.sendNow).toEqual([]);
  return reply;
}

describe('the AppendEntries consistency check, on a log with terms 1, 2', () => {
  const table: readonly [prevLogTerm: Term, prevLogIndex: number, terms: Term[], after: Term[] | null][] = [
    [2, 2, [3], [1, 2, 3]],
    [1, 1, [3, 4], [1, 3, 4]],
    [0, 0, [1], [1, 2]],
    [0, 0, [3], [3]],
    [0, 0, [], [1, 2]],
    [2, 2, [], [1, 2]],
    [2, 1, [3], null],
    [3, 3, [4], null],
    [0, 1, [4], null],
  ];

  it.each(table)('P5.3: prev (term %d, index %d) + %j gives %j', (prevLogTerm, prevLogIndex, terms, after) => {
    const node = createTestNode({ log: [1, 2] });
    const outcome = deliver(node, appendEntries({ term: 4, prevLogTerm, prevLogIndex, terms }));
    const reply = replyOf(outcome);
    expect(reply).toMatchObject({ success: after !== null, prevLogIndex, term: 4 });
    expect(logTermsOf(node)).toEqual(after ?? [1, 2]);
    expect(node.log.entries.map(({ index }) => index)).toEqual(node.log.entries.map((_, i) => i + 1));
    if (after !== null) expect(reply.matchIndex).toBe(prevLogIndex + terms.length);
  });
});

describe('handling AppendEntries', () => {
  it('P5.3: a late, shorter message never shortens the log, whatever it carries', () => {
    const node = createTestNode({ log: [1, 1, 1, 1, 1] });
    const before = logTermsOf(node);
    for (let prevLogIndex = 0; prevLogIndex <= 5; prevLogIndex += 1) {
      for (let count = 0; prevLogIndex + count <= 5; count += 1) {
        const terms = new Array<Term>(count).fill(1);
        const outcome = deliver(node, appendEntries({ prevLogIndex, prevLogTerm: Math.min(prevLogIndex, 1), terms }));
        expect(logTermsOf(node)).toEqual(before);
        expect(outcome.persist).toEqual([]);
        // matchIndex covers only the entries in the message, even if the log is longer.
        expect(replyOf(outcome)).toMatchObject({ success: true, matchIndex: prevLogIndex + count });
      }
    }
  });

  it('P5.3: the same message twice changes nothing the second time', () => {
    const node = createTestNode();
    const message = appendEntries({ terms: [1, 1] });
    deliver(node, message);
    persistAll(node);
    const again = deliver(node, message);
    expect(again.persist).toEqual([]);
    expect(noteValuesOf(again, 'appended')).toEqual({ from: 3, to: 2, already: 2 });
  });

  it('P5.3: truncates only from the first conflict, and reports the removed range', () => {
    const node = createTestNode({ log: [1, 2, 2, 2] });
    const outcome = deliver(node, appendEntries({ term: 3, prevLogIndex: 1, prevLogTerm: 1, terms: [2, 3] }));
    expect(logTermsOf(node)).toEqual([1, 2, 3]);
    expect(noteValuesOf(outcome, 'truncated')).toEqual({ from: 3, to: 4, haveTerm: 2, newTerm: 3 });
    expect(noteValuesOf(outcome, 'appended')).toEqual({ from: 3, to: 3, already: 1 });
    expect(outcome.persist).toEqual([
      { id: 1, hardState: { currentTerm: 3, votedFor: null }, truncateFrom: 3, snapshot: null, append: entriesWithTerms([3], 3) },
    ]);
  });

  it('P5.1: rejects a stale leader, keeps its log, and replies with the current term', () => {
    const node = createTestNode({ log: [1, 2], term: 5 });
    const outcome = deliver(node, appendEntries({ term: 2, terms: [2] }));
    expect(replyOf(outcome)).toMatchObject({ success: false, term: 5 });
    expect([logTermsOf(node), node.leaderId]).toEqual([[1, 2], null]);
    expect(noteValuesOf(outcome, 'appendRefused')).toMatchObject({ messageTerm: 2, currentTerm: 5 });
    expect(replyOf(outcome)).toMatchObject({ conflictTerm: null, conflictIndex: 3 });
  });

  it('P5.2: a candidate that hears the leader of its own term follows it', () => {
    const node = createTestNode();
    feedInput(node, { kind: 'campaign' });
    const outcome = deliver(node, appendEntries());
    expect(noteKindsOf(outcome)).toEqual(['steppedDown', 'leaderKnown', 'heartbeatAccepted']);
    expect([node.role, node.leaderId, node.votes]).toEqual(['follower', 'S2', {}]);
    expect(noteValuesOf(outcome, 'steppedDown')).toEqual({ from: 'candidate', currentTerm: 1, messageTerm: 1 });
    // Its term and vote are unchanged.
    expect(outcome.persist).toEqual([]);
  });

  it('P5.2: a leader throws on a message from another leader of the same term', () => {
    const node = createTestNode();
    electLeader(node);
    expect(() => deliver(node, appendEntries())).toThrow(/S1 leads term 1 and hears S2 lead it too/);
  });

  it('P5.2: records the leader and term of each heartbeat', () => {
    const node = createTestNode();
    const heard = (
      [
        ['S2', 1],
        ['S2', 1],
        ['S3', 2],
        ['S3', 3],
        ['S2', 3],
      ] as const
    ).map(([from, term]) => {
      if (term === 3) node.leaderId = null;
      return noteValuesOf(deliver(node, appendEntries({ from, term })), 'heartbeatAccepted');
    });
    expect(heard).toEqual([
      { leader: 'S2', term: 1 },
      { leader: 'S2', term: 1 },
      { leader: 'S3', term: 2 },
      { leader: 'S3', term: 3 },
      { leader: 'S2', term: 3 },
    ]);
    expect(noteValuesOf(deliver(createTestNode(), appendEntries()), 'leaderKnown')).toEqual({ leader: 'S2', term: 1 });
  });

  it('P5.3: the truncated note gives the new entry’s term, and is not recorded for a heartbeat', () => {
    const outcome = deliver(createTestNode({ log: [1, 2] }), appendEntries({ term: 5, prevLogIndex: 1, prevLogTerm: 1, terms: [3, 4] }));
    expect(noteValuesOf(outcome, 'truncated')).toEqual({ from: 2, to: 2, haveTerm: 2, newTerm: 3 });
    const broken: Rules = { ...paperRules, truncationPoint: ({ prevLogIndex }) => prevLogIndex + 1 };
    const heartbeat = deliver(
      createTestNode({ log: [1, 2] }),
      appendEntries({ term: 5, prevLogIndex: 1, prevLogTerm: 1, terms: [] }),
      0,
      broken,
    );
    expect(noteKindsOf(heartbeat)).not.toContain('truncated');
  });

  it('P5.3: a learner appends entries like a follower', () => {
    const node = createTestNode({ id: 'S4', learners: ['S4'] });
    expect(replyOf(deliver(node, appendEntries({ to: 'S4', terms: [1] }))).success).toBe(true);
    expect([node.role, logTermsOf(node)]).toEqual(['learner', [1]]);
  });
});

describe('after compaction', () => {
  /** Entries 1–5 of term 1, of which 1–3 are compacted. */
  function compacted(): RaftNode {
    const node = createTestNode({ log: [1, 1, 1, 1, 1], commitIndex: 4 });
    feedInput(node, { kind: 'compact', upTo: 3 });
    persistAll(node);
    return node;
  }

  it('P7: AppendEntries skips compacted entries and appends only the new ones', () => {
    const node = compacted();
    const outcome = deliver(node, appendEntries({ prevLogIndex: 1, prevLogTerm: 1, terms: [1, 1, 1, 1, 1] }));
    expect(replyOf(outcome)).toMatchObject({ success: true, matchIndex: 6 });
    expect(noteValuesOf(outcome, 'appended')).toEqual({ from: 6, to: 6, already: 4 });
    expect(outcome.persist).toMatchObject([{ truncateFrom: null, append: entriesWithTerms([1], 6) }]);
  });

  it('P7: the terms of compacted entries are not checked for conflicts', () => {
    const node = compacted();
    const outcome = deliver(node, appendEntries({ term: 9, prevLogIndex: 0, prevLogTerm: 0, terms: [8, 8, 8, 1] }));
    expect([replyOf(outcome).success, node.log.snapshotIndex, logTermsOf(node)]).toEqual([true, 3, [1, 1]]);
    const further = compacted();
    deliver(further, appendEntries({ term: 9, prevLogIndex: 2, prevLogTerm: 1, terms: [8, 1] }));
    expect([further.log.snapshotIndex, logTermsOf(further)]).toEqual([3, [1, 1]]);
    expect(noteValuesOf(outcome, 'appended')).toEqual({ from: 5, to: 4, already: 4 });
  });

  it('P5.3: prevLogTerm is still checked at the snapshot’s last index', () => {
    const outcome = deliver(compacted(), appendEntries({ term: 9, prevLogIndex: 3, prevLogTerm: 2 }));
    expect(noteValuesOf(outcome, 'appendRefused')).toMatchObject({ prevLogIndex: 3, prevLogTerm: 2, haveTerm: 1 });
  });
});

describe('the truncationPoint rule', () => {
  it('P5.3: receives the index of the first conflict, or null', () => {
    const told: LogTruncationFacts[] = [];
    const rules: Rules = {
      ...paperRules,
      truncationPoint: (facts) => {
        told.push(facts);
        return facts.firstConflict;
      },
    };
    const node = createTestNode({ log: [1, 1, 1] });
    deliver(node, appendEntries({ term: 2, prevLogIndex: 1, prevLogTerm: 1, terms: [1, 1, 2] }), 0, rules);
    deliver(node, appendEntries({ term: 3, prevLogIndex: 2, prevLogTerm: 1, terms: [1, 3] }), 0, rules);
    expect(told).toEqual([
      { firstConflict: null, prevLogIndex: 1, lastLogIndex: 3, snapshotIndex: 0 },
      { firstConflict: 4, prevLogIndex: 2, lastLogIndex: 4, snapshotIndex: 0 },
    ]);
  });

  it('P5.3: causes no truncation if it returns an index beyond the log', () => {
    const rules: Rules = { ...paperRules, truncationPoint: ({ prevLogIndex }) => prevLogIndex + 1 };
    const outcome = deliver(createTestNode({ log: [1] }), appendEntries({ prevLogIndex: 1, prevLogTerm: 1, terms: [1] }), 0, rules);
    expect(noteKindsOf(outcome)).not.toContain('truncated');
  });
});

describe('the conflict hint of a rejected AppendEntries', () => {
  it('P5.3: is the index after the last entry if the log is too short', () => {
    const reply = replyOf(deliver(createTestNode({ log: [1, 1] }), appendEntries({ term: 2, prevLogIndex: 7, prevLogTerm: 2 })));
    expect(reply).toMatchObject({ success: false, conflictTerm: null, conflictIndex: 3 });
  });

  it('P5.3: is the conflicting term and its first index if the terms differ', () => {
    const node = createTestNode({ log: [1, 2, 2, 2, 3] });
    const reply = replyOf(deliver(node, appendEntries({ term: 4, prevLogIndex: 4, prevLogTerm: 3 })));
    expect(reply).toMatchObject({ success: false, conflictTerm: 2, conflictIndex: 2 });
  });
});

describe('persisting before replying', () => {
  it('P Fig. 2: an acknowledgement waits for the disk, with the entries in one write', () => {
    const outcome = deliver(createTestNode(), appendEntries({ terms: [1, 1] }));
    expect(outcome.sendNow).toEqual([]);
    expect(outcome.sendAfterPersist).toHaveLength(1);
    expect(outcome.persist).toEqual([
      { id: 1, hardState: { currentTerm: 1, votedFor: null }, truncateFrom: null, snapshot: null, append: entriesWithTerms([1, 1]) },
    ]);
  });

  it('P Fig. 2: a vote waits for the disk, with its term in one write', () => {
    const outcome = deliver(createTestNode(), requestVote());
    expect(outcome.sendNow).toEqual([]);
    expect(outcome.sendAfterPersist).toHaveLength(1);
    expect(outcome.persist).toEqual([
      { id: 1, hardState: { currentTerm: 1, votedFor: 'S2' }, truncateFrom: null, snapshot: null, append: [] },
    ]);
  });

  it('P Fig. 2: if a broken rule writes term and vote separately, log changes go in the last write', () => {
    const rules: Rules = { ...paperRules, hardStateWrites: (state) => [{ ...state, votedFor: null }, state] };
    const node = createTestNode({ log: [1, 1] });
    deliver(node, appendEntries({ term: 2, prevLogIndex: 1, prevLogTerm: 1, terms: [2] }), 0, rules);
    expect(node.writes).toEqual([
      { id: 1, lastIndex: 1, selfVoteTerm: null },
      { id: 2, lastIndex: 2, selfVoteTerm: null },
    ]);
    const campaigning = createTestNode();
    const { persist } = feedInput(campaigning, { kind: 'campaign' }, 0, rules);
    expect(persist).toMatchObject([{ hardState: { votedFor: null } }, { hardState: { votedFor: 'S1' } }]);
    const cut = deliver(createTestNode({ log: [1, 1] }), appendEntries({ term: 2, prevLogIndex: 1, prevLogTerm: 1, terms: [2] }), 0, rules);
    expect(cut.persist).toMatchObject([
      { truncateFrom: null, append: [] },
      { truncateFrom: 2, append: entriesWithTerms([2], 2) },
    ]);
    expect(campaigning.writes.map(({ selfVoteTerm }) => selfVoteTerm)).toEqual([null, 1]);
  });

  it('P Fig. 2: hardStateWrites receives the new and the previous hard state', () => {
    const told: unknown[] = [];
    const rules: Rules = {
      ...paperRules,
      hardStateWrites: (...states) => {
        told.push(states);
        return [states[0]];
      },
    };
    deliver(createTestNode({ term: 1, votedFor: 'S3' }), requestVote({ term: 2 }), 0, rules);
    expect(told).toEqual([
      [
        { currentTerm: 2, votedFor: 'S2' },
        { currentTerm: 1, votedFor: 'S3' },
      ],
    ]);
  });

  it('P Fig. 2: a vote cleared by a broken rule is also cleared on disk', () => {
    const rules: Rules = { ...paperRules, voteAfterTermChange: () => null };
    const node = createTestNode();
    feedInput(node, { kind: 'campaign' }, 0, rules);
    expect(deliver(node, appendEntries(), 0, rules).persist).toMatchObject([{ hardState: { currentTerm: 1, votedFor: null } }]);
  });

  it('P Fig. 2: the reply to a duplicate RequestVote also waits for the pending write', () => {
    const node = createTestNode();
    deliver(node, requestVote());
    const again = deliver(node, requestVote());
    expect([again.sendNow, again.persist]).toEqual([[], []]);
    expect(again.sendAfterPersist).toHaveLength(1);
  });

  it('P Fig. 2: nothing is written when nothing persistent changed', () => {
    const node = createTestNode({ term: 1, log: [1] });
    expect(deliver(node, appendEntries({ prevLogIndex: 1, prevLogTerm: 1 })).persist).toEqual([]);
    expect(deliver(node, appendReply()).persist).toEqual([]);
  });

  it('P Fig. 2: durableIndex advances with completed writes, excluding entries truncated since', () => {
    const node = createTestNode({ log: [1] });
    deliver(node, appendEntries({ prevLogIndex: 1, prevLogTerm: 1, terms: [1, 1, 1] }));
    expect(node.durableIndex).toBe(1);
    deliver(node, appendEntries({ from: 'S3', term: 2, prevLogIndex: 2, prevLogTerm: 1, terms: [2] }));
    expect([logTermsOf(node), node.durableIndex]).toEqual([[1, 1, 2], 1]);
    // The first write puts entries 2–4 on disk, but 3 and 4 have since been truncated.
    feedInput(node, { kind: 'persisted', write: 1 });
    expect(node.durableIndex).toBe(2);
    feedInput(node, { kind: 'persisted', write: 2 });
    expect(node.durableIndex).toBe(3);
  });

  it('P Fig. 2: truncation lowers durableIndex immediately', () => {
    const node = createTestNode({ log: [1, 1, 1] });
    deliver(node, appendEntries({ term: 2, prevLogIndex: 1, prevLogTerm: 1, terms: [2] }));
    expect(node.durableIndex).toBe(1);
    persistAll(node);
    expect(node.durableIndex).toBe(2);
  });
});

describe('the notes for an accepted AppendEntries', () => {
  it('name the election timer’s rule for a heartbeat', () => {
    const { notes } = deliver(createTestNode({ term: 1 }), appendEntries());
    expect(notes).toContainEqual({ what: 'heartbeatAccepted', rule: 'resetsElectionTimer', values: { leader: 'S2', term: 1 } });
  });

  it('include ackedLess when the reply acknowledges only part of the log', () => {
    const outcome = deliver(createTestNode({ log: [1, 1, 1] }), appendEntries({ prevLogIndex: 1, prevLogTerm: 1 }));
    expect(noteValuesOf(outcome, 'ackedLess')).toEqual({ leader: 'S2', acked: 1, lastLogIndex: 3 });
  });
});

describe('the rule that restarts the election timer', () => {
  /** Returns what the rule is told about the logs when a follower with entries 1 and 2 compacted, and entry 3 in its log, gets `message`. */
  function logsDiffer(message: Message): (boolean | undefined)[] {
    const node = createTestNode({ log: [1, 1, 1], commitIndex: 2 });
    feedInput(node, { kind: 'compact', upTo: 2 });
    const told: (boolean | undefined)[] = [];
    deliver(node, message, 0, { ...paperRules, resetsElectionTimer: (_, differ) => told.push(differ) > 0 });
    return told;
  }

  it('is told that the logs differ only if the previous entry doesn’t match', () => {
    expect(logsDiffer(appendEntries({ prevLogIndex: 4, prevLogTerm: 1 }))).toEqual([true]);
    expect(logsDiffer(appendEntries({ prevLogIndex: 3, prevLogTerm: 1 }))).toEqual([false]);
    expect(logsDiffer(appendEntries({ prevLogIndex: 1, prevLogTerm: 1 }))).toEqual([false]);
    expect(logsDiffer(installSnapshot(testSnapshot(5, 1)))).toEqual([false]);
    expect(logsDiffer(requestVote({ term: 2, lastLogIndex: 3, lastLogTerm: 1 }))).toEqual([false]);
  });
});
