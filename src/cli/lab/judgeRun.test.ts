import { describe, expect, it } from 'vitest';
import type { JudgedRun } from './judgeRun.ts';
import { CANDIDATE, FOLLOWER, RunScript } from './recording.testkit.ts';

const summary = ({ finding }: JudgedRun) => finding && [finding.kind, finding.cause[0]?.line];
const text = ({ finding }: JudgedRun) => [finding?.title, ...(finding?.happened ?? []).map((step) => step.text)].join('\n');
const elected = () => new RunScript().elect(0, 1, 1);
/** S0 leads term 1, and S0 and S1 have stored its entry 1. */
const stored = () => elected().accept(0, 1, 1).replicate(0, 1, 1, 1);
const log = (kept: number, terms: readonly number[], lastIndex: number | null = null) => ({ kept, terms, lastIndex });
const restart = (run: RunScript, n: number, term: number, terms: readonly number[], unsaved: readonly string[] = []) =>
  run.add({ is: 'crash', n, unsaved }).add({ is: 'state', n, start: true, term, vote: -1, role: FOLLOWER, commit: 0, log: log(0, terms) });

it('the earliest of several violations is reported', () => {
  const withTwoLeaders = () => elected().campaign(2, 1).lead(2, 1, 77);
  const withLostEntry = (run: RunScript) => run.accept(0, 1, 1).commit(0, 1, 300).elect(2, 2, 1);
  expect(summary(withLostEntry(withTwoLeaders()).judge())).toEqual(['twoLeaders', 77]);
  expect(summary(withLostEntry(elected()).campaign(0, 2).lead(0, 2, 77).judge())).toEqual(['leaderLacks', 300]);
});

describe('the cause of a violation', () => {
  it('is the vote for a candidate with an older log', () => {
    const run = stored().commit(0, 1).campaign(2, 2).vote(1, 2, 2, 158).lead(2, 2).judge();
    expect(summary(run)).toEqual(['leaderLacks', 158]);
    expect(text(run)).toContain('S1 voted for it at 0.000 s (raft.go:158), although its own log ends at entry 1 of term 1.');
  });

  it('is the commit, if no majority had the entry', () => {
    expect(summary(elected().accept(0, 1, 1).commit(0, 1, 300).elect(2, 2, 1).judge())).toEqual(['leaderLacks', 300]);
  });

  it('is a replaced leader’s commit, also if the new leader has committed another entry there before', () => {
    const run = elected().accept(0, 1, 1).elect(2, 2, 1).accept(2, 2, 1).replicate(2, 1, 2, 1).commit(2, 1).commit(0, 1, 300).judge();
    expect(run.finding?.cause[0]?.line).toBe(300);
    expect(text(run)).toContain('Only S0 had stored that entry');
  });

  it('is the append that a restart has lost', () => {
    const run = restart(stored().commit(0, 1), 1, 1, [0]).elect(2, 2, 1).judge();
    expect(text(run)).toMatch(/S1 stored entry 1.*\nIt restarted without the entry/);
  });

  it('is the change of role, if the leader lacks votes', () => {
    expect(summary(elected().campaign(2, 1).lead(2, 1, 77).judge())).toEqual(['twoLeaders', 77]);
  });

  it('is a vote from an earlier term, for a leader that didn’t even vote for itself', () => {
    const run = new RunScript().campaign(2, 1);
    run.call(2, 1, 'RequestVote', { Term: 1 }, { Term: 1, VoteGranted: true }, () => run.set(1, { term: 1, vote: 2 }).elect(0, 2, 2));
    expect(
      text(run.lead(2, 2, 77).judge())
        .split('\n')
        .slice(1),
    ).toEqual([
      'S0 became leader of term 2 at 0.000 s.',
      'S2 received the vote of S1 for term 1 at 0.000 s, when it was in term 2.',
      'S2 made itself leader of term 2 at 0.000 s (raft.go:77).',
      'In that term it had no vote, not even its own.',
    ]);
  });

  it('is the line that cleared a vote', () => {
    expect(summary(elected().set(1, { vote: -1 }, 40).campaign(2, 1).vote(1, 2, 1).judge())).toEqual(['twoVotes', 40]);
  });

  it('is the second vote, if a restart has kept the first', () => {
    const run = elected().add({ is: 'crash', n: 1 });
    run.add({ is: 'state', n: 1, start: true, term: 1, vote: 0, role: FOLLOWER, commit: 0, log: log(0, [0]) });
    expect(summary(run.campaign(2, 1).vote(1, 2, 1, 60).judge())).toEqual(['twoVotes', 60]);
  });

  const voted = () => new RunScript().campaign(0, 1).vote(1, 0, 1, 55).lead(0, 1);
  const losses: [string, number, (unsaved: string[]) => JudgedRun][] = [
    ['termForgotten', 56, (unsaved) => restart(voted().campaign(0, 2).vote(1, 0, 2, 56), 1, 1, [0], unsaved).judge()],
    ['stateLost', 55, (unsaved) => restart(voted(), 1, 0, [0], unsaved).judge('only 0 decided')],
    ['twoVotes', 55, (unsaved) => restart(voted(), 1, 1, [0], unsaved).campaign(2, 1).vote(1, 2, 1).judge()],
    ['leaderLacks', 1, (unsaved) => restart(stored().commit(0, 1), 1, 1, [0], unsaved).elect(2, 2, 1).judge()],
  ];
  it.for(losses)('in %s is the change that a restart has lost only if no save followed it', ([kind, line, run]) => {
    expect(summary(run([`raft.go:${line} f`]))).toEqual([kind, line]);
    expect(summary(run(['raft.go:999 f']))).toEqual([kind, undefined]);
    expect(text(run([]))).toContain('readPersist');
  });

  it('is a follower’s commit of an entry that the leader doesn’t have', () => {
    const run = new RunScript().elect(2, 1, 1).accept(2, 1, 1).elect(0, 2, 1).accept(0, 2, 1).replicate(0, 1, 2, 1).commit(0, 1);
    expect(summary(run.set(2, { term: 2, role: FOLLOWER }).commit(2, 1, 210).judge())).toEqual(['commitsDiffer', 210]);
  });

  it('is the request of a server that doesn’t lead its term', () => {
    const run = stored().commit(0, 1).set(2, { term: 2 });
    run.call(2, 1, 'AppendEntries', { Term: 2 }, { Success: true }, () => run.set(1, { term: 2 }).append(1, 1, []));
    expect(summary(run.judge())).toEqual(['removesCommitted', 8]);
  });
});

describe('a request whose previous entry doesn’t match', () => {
  /** S2 has an entry 1 of term 1, and its leader S0 has one of term 2. */
  const diverged = () => new RunScript().elect(2, 1, 1).accept(2, 1, 1).elect(0, 2, 1).accept(0, 2, 1).set(2, { term: 2, role: FOLLOWER });
  const committed = () => diverged().replicate(0, 1, 2, 1).commit(0, 1);
  const send = (run: RunScript, handle: (run: RunScript) => void, { Success = true, PreLogTerm = 2 } = {}) =>
    run.call(0, 2, 'AppendEntries', { Term: 2, PreLogIndex: 1, PreLogTerm }, { Success }, () => handle(run));
  const commit = (run: RunScript) => run.commit(2, 1, 210);

  it.for([
    ['commitsDiffer', () => send(committed(), commit)],
    ['logsDiffer', () => send(diverged().accept(0, 2, 2), (run) => run.append(2, 2, [2]))],
    ['commitsWithoutMajority', () => send(diverged(), () => undefined).commit(0, 1)],
  ] as const)('explains %s, and no line is blamed', ([kind, script]) => {
    const run = script().judge('failed');
    expect(run.finding).toMatchObject({ kind, cause: [], failedCheck: { function: 'handle' } });
    expect(text(run)).toContain('S2 accepted that request at 0.000 s, although its own entry 1 is from term 1.');
  });

  it.for([{ Success: false }, { PreLogTerm: 7 }])('isn’t the cause if it was refused, or can’t be read: %j', (change) => {
    expect(summary(send(committed(), commit, change).judge())).toEqual(['commitsDiffer', 210]);
  });
});

describe('no violation is reported for', () => {
  it('a follower that stores its leader as its vote, even if it then grants that leader’s late request', () => {
    const run = new RunScript().campaign(2, 1).vote(1, 2, 1).campaign(0, 1).set(2, { role: FOLLOWER, vote: -1 }).vote(2, 0, 1).lead(0, 1);
    expect(summary(run.set(1, { vote: 0 }).judge())).toBeUndefined();
    expect(summary(run.vote(1, 0, 1).judge())).toBeUndefined();
  });

  it('a reply that has the voter’s previous term', () => {
    const run = new RunScript().campaign(0, 1).vote(1, 0, 1).campaign(2, 2);
    run.call(2, 1, 'RequestVote', { Term: 2 }, { Term: 1, VoteGranted: true }, () => run.set(1, { term: 2, vote: 2 }));
    expect(summary(run.judge())).toBeUndefined();
  });

  it('pre-votes', () => {
    const run = elected();
    for (const n of [0, 2]) run.call(n, 1, 'RequestVote', { Term: 2, IsPreVote: true }, { VoteGranted: true });
    expect(run.judge()).toMatchObject({ finding: undefined, reading: { term: { meaning: true } } });
  });

  it('a leader that steps down just after it adopts a later term', () => {
    expect(summary(elected().elect(2, 2, 1).set(0, { term: 2 }).set(0, { role: FOLLOWER }).judge())).toBeUndefined();
  });

  it('a follower’s commit index that falls', () => {
    expect(summary(stored().commit(0, 1).commit(1, 1).set(1, { commit: 0 }).judge())).toBeUndefined();
  });
});

describe('interpreting the recorded Raft fields', () => {
  const lastLog = ({ trace }: JudgedRun) => /.*("logFrom":\d+,"log":\[.*?\])/s.exec(trace)?.[1];

  it('follows a log without a placeholder, whose commit index counts from 0', () => {
    const run = new RunScript({ log: log(0, []), commit: -1 }).elect(0, 1, 1).accept(0, 1, 1, 0);
    const judged = run.set(0, { commit: 0 }).add({ is: 'apply', n: 0, index: 1, at: '' }).judge();
    expect(lastLog(judged)).toBe('"logFrom":1,"log":[1]');
    expect(judged.trace).toContain('"commit":1');
  });

  it.for([
    ['a field, with a placeholder', { snapshot: 0 }, { snapshot: 2, log: log(0, [0]) }, 1],
    ['a field, without a placeholder', { snapshot: 0 }, { snapshot: 2, log: log(0, []) }, 0],
    ['the entries', { log: log(0, [0], 0) }, { log: log(0, [1], 2) }, 1],
  ] as const)('finds the offset after a snapshot in %s', ([, fresh, compacted, slot]) => {
    const run = new RunScript(fresh).elect(0, 1, 1);
    const hasIndex = 'log' in fresh;
    const accept = (index: number, at: number) =>
      run.set(0, { log: log(at, [1], hasIndex ? index : null) }).add({ is: 'accepted', n: 0, index, term: 1, slot: at });
    accept(1, 1);
    accept(2, 2).add({ is: 'snapshot', n: 0 }).set(0, compacted);
    accept(3, slot);
    expect(lastLog(accept(4, slot + 1).judge())).toBe('"logFrom":4,"log":[1]');
  });

  it('follows a log that blanks the slots in its snapshot, unless it blanks others too', () => {
    const blank = (terms: readonly number[]) => {
      const run = new RunScript({ snapshot: 0 }).elect(0, 1, 1).accept(0, 1, 1).add({ is: 'snapshot', n: 0 });
      run
        .set(0, { snapshot: 1, log: log(1, [0]) })
        .accept(0, 1, 2)
        .accept(0, 1, 3);
      return run
        .set(0, { snapshot: 2, log: log(2, terms) })
        .accept(0, 1, 4)
        .judge();
    };
    expect([summary(blank([0, 1])), lastLog(blank([0, 1]))]).toEqual([undefined, '"logFrom":4,"log":[1]']);
    expect(Object.keys(blank([0, 0]).reading.log)).toEqual(['conflict']);
  });

  it('gives no verdict on a log whose indexes it can’t explain', () => {
    const run = stored().commit(0, 1).add({ is: 'snapshot', n: 0 }).append(0, 1, []).accept(0, 1, 2, 1).judge();
    expect(run.finding).toBeUndefined();
    expect(run.reading.log).toEqual({ conflict: 'Start of S0 returned index 2 for the entry that was read as 1' });
  });

  it('follows a commit index that counts from the snapshot', () => {
    const run = new RunScript({ snapshot: 0 }).elect(0, 1, 1).accept(0, 1, 1).commit(0, 1).add({ is: 'snapshot', n: 0 });
    run.set(0, { snapshot: 1, commit: 0, log: log(0, [1]) }).accept(0, 1, 2, 1);
    const { trace } = run.set(0, { commit: 1 }).add({ is: 'apply', n: 0, index: 2, at: '' }).judge();
    expect(trace.match(/"commit":[1-9]/g)).toEqual(['"commit":1', '"commit":2']);
  });

  it('accepts a commit index that is raised just after the entry is applied', () => {
    const run = stored().add({ is: 'apply', n: 0, index: 1, at: '' }).set(0, { commit: 1 });
    expect(run.judge().trace).toContain('"commit":1');
  });

  it('reports a conflict for a commit index that is too high, even if it matched one entry', () => {
    const run = stored().commit(0, 1);
    for (const index of [2, 3, 4])
      run
        .accept(0, 1, index)
        .set(0, { commit: index + 1 })
        .add({ is: 'apply', n: 0, index, at: '' });
    expect(run.judge().reading.commit).toEqual({ conflict: 'the field of S0 was 3 before any server had that entry' });
  });

  it('distinguishes a stale tail of the slice from a missing truncation', () => {
    const overwrite = (end: number) => {
      const run = new RunScript({ end: 0 }).elect(0, 1, 1);
      for (const index of [1, 2])
        run.set(0, { end: index, log: log(index, [1]) }).add({ is: 'accepted', n: 0, index, term: 1, slot: index });
      return run.set(0, { term: 2, role: FOLLOWER, end, log: log(1, [2, 1]) }).judge();
    };
    expect(summary(overwrite(1))).toBeUndefined();
    expect(text(overwrite(2))).toMatch(/^S0 replaced an entry in the middle/);
  });

  it('gives no verdict at all if the term is contradicted', () => {
    const run = elected().campaign(2, 1).lead(2, 1).add({ is: 'getState', n: 1, term: 5, isLeader: false }).judge();
    expect(run).toMatchObject({ finding: undefined, reading: { term: { conflict: expect.stringContaining('term 5') as string } } });
  });

  it('reports a conflict for role, vote and commit fields that the servers’ behaviour contradicts', () => {
    const run = stored().add({ is: 'getState', n: 0, term: 1, isLeader: false }).add({ is: 'apply', n: 1, index: 1, at: '' });
    const { role, vote, commit } = run.call(0, 2, 'RequestVote', { Term: 1 }, { VoteGranted: true }).judge().reading;
    for (const field of [role, vote, commit]) expect(Object.keys(field)).toEqual(['conflict']);
  });
});

describe('"failed to reach agreement"', () => {
  const stall = (run: RunScript) => run.wait(2000).judge('one(1) failed to reach agreement');
  const replicated = () => stored().replicate(0, 2, 1, 1);

  it('finds that no one asks for votes, or that all votes are refused', () => {
    expect(text(stall(new RunScript().add({ is: 'getState', n: 0, term: 0, isLeader: false })))).toContain('none asked for a vote');
    const refused = new RunScript().campaign(0, 1).call(0, 1, 'RequestVote', { Term: 1 }, { VoteGranted: false });
    expect(summary(stall(refused))).toEqual(['noLeader', undefined]);
    expect(text(stall(refused))).toMatch(/\(raft.go:9\)\.\nS1 had voted for no one in that term\. Check/);
    refused.campaign(2, 2).campaign(0, 2).call(0, 2, 'RequestVote', { Term: 2 }, { VoteGranted: false });
    expect(text(stall(refused))).not.toContain('had voted for no one');
  });

  it('finds split votes', () => {
    const withCandidates = (candidates: readonly number[]) => {
      const run = new RunScript();
      for (const term of [1, 2, 3])
        for (const n of candidates) run.campaign(n, term).call(n, (n + 1) % 3, 'RequestVote', { Term: term }, { VoteGranted: false });
      return text(stall(run));
    };
    expect(withCandidates([0, 1, 2])).toContain('In 3 of these terms, so many servers were candidates');
    expect(withCandidates([0, 1])).not.toContain('so many servers');
  });

  it('finds a candidate that ignores its majority', () => {
    expect(text(stall(new RunScript().campaign(0, 1).vote(1, 0, 1)))).toContain('S0 received the votes of a majority in term 1');
  });

  it('finds a leader that keeps changing', () => {
    const run = new RunScript();
    for (let term = 1; term < 9; term += 1) run.wait(300).set(0, { role: CANDIDATE }).elect(0, term, 1);
    expect(summary(run.judge('one(1) failed to reach agreement'))).toEqual(['leadersChange', undefined]);
  });

  it('finds a follower that keeps refusing', () => {
    const run = stored();
    for (const index of [9, 8, 7, 6]) run.wait(500).call(0, 2, 'AppendEntries', { Term: 1, PrevLogIndex: index }, { Success: false });
    expect(text(run.judge('one(1) failed to reach agreement'))).toMatch(/^S2 kept refusing.*from 9 to 6/s);
  });

  it('finds a leader that backed up once, and then stayed beyond the follower’s log', () => {
    const run = stored();
    for (const index of [9, 2, 2, 2]) run.wait(500).call(0, 2, 'AppendEntries', { Term: 1, PrevLogIndex: index }, { Success: false });
    expect(text(run.judge('one(1) failed to reach agreement'))).toContain(
      'still tried previous index 2, although the log of S2 ends at 0.',
    );
  });

  it('doesn’t count the refusals of an earlier term’s leader', () => {
    const run = stored().set(2, { term: 2 });
    for (let i = 0; i < 4; i += 1) run.wait(500).call(0, 2, 'AppendEntries', { Term: 1 }, { Term: 2, Success: false });
    expect(run.judge('one(1) failed to reach agreement').finding?.kind).not.toBe('followerRefuses');
  });

  it('finds whether replicating, committing or applying is stuck', () => {
    expect(text(stall(stored()))).toMatch(/^S2 never got/);
    expect(text(stall(replicated()))).toMatch(/^The commit index of S0/);
    expect(text(stall(replicated().commit(0, 1)))).toMatch(/^The commit index of S1/);
    expect(text(stall(replicated().commit(0, 1).commit(1, 1).set(2, { commit: 1 })))).toMatch(/^S2 committed entries, but never/);
    expect(stall(replicated().commit(0, 1).commit(1, 1).commit(2, 1)).finding?.kind).toBe('testFailed');
  });

  it('doesn’t blame a partitioned server, or an entry that was only just accepted', () => {
    const cut = [0, 1].flatMap((n) => [[n, 2] as const, [2, n] as const]);
    expect(stall(stored().commit(0, 1).commit(1, 1).add({ is: 'network', cut })).finding?.kind).toBe('testFailed');
    expect(elected().wait(2000).accept(0, 1, 1).judge('one(1) failed to reach agreement').finding?.kind).toBe('testFailed');
  });

  it('finds a lock that is held during a send on applyCh', () => {
    const locks = [{ n: 1, at: 'raft.go:30 applier', since: 0, waiting: ['raft.go:50 Snapshot'], applying: 'raft.go:33 applier' }];
    const run = stored().wait(5000).judge('', { result: 'timeout', locks });
    expect(summary(run)).toEqual(['lockHeld', 30]);
    expect(text(run)).toMatch(/applyCh \(raft.go:33\).*Snapshot \(raft.go:50\)/s);
  });
});

it('explains a commit without a majority when the test notices it', () => {
  expect(summary(elected().accept(0, 1, 1).commit(0, 1, 300).judge('1 committed but no majority'))).toEqual([
    'commitsWithoutMajority',
    300,
  ]);
});

it.for([
  ['Log size too large', 'A server’s persisted log grew too large.'],
  ['too many RPCs (90) for 1 second of idleness', 'The number of RPCs is outside the test’s limits.'],
  ['unexpected index 4', 'The test failed: unexpected index 4'],
])('titles the finding after the test’s error %j if no cause is found', ([message, title]) => {
  expect(stored().judge(message).finding).toMatchObject({ kind: 'testFailed', title });
});

it('blames no send on applyCh for the entries that an installed snapshot has skipped', () => {
  const skip = (run: RunScript) => run.add({ is: 'apply', n: 2, index: 10, at: 'raft.go:7 apply' }).judge('apply out of order');
  expect(summary(skip(stored()))).toEqual(['applyOrder', 7]);
  const run = skip(stored().call(0, 2, 'InstallSnapshot', { Term: 1 }, { Term: 1 }));
  expect(summary(run)).toEqual(['applyOrder', undefined]);
  expect(text(run)).toContain('S2 received InstallSnapshot at 0.000 s, but sent no snapshot on applyCh.');
});

describe('"apply out of order" after a restart', () => {
  const reapplied = () => restart(stored(), 1, 1, [0, 1]).add({ is: 'apply', n: 1, index: 10, at: 'raft.go:7 apply' });

  it.for([', expected index 1, got 10', ' 10'])('names the send that the test refused with %j, but doesn’t blame it', (ending) => {
    const run = reapplied().judge(`apply error: server 1 apply out of order${ending}`);
    expect(summary(run)).toEqual(['applyOrder', undefined]);
    expect(text(run)).toMatch(/S1 restarted.*\n.*entry 10 .*\(raft.go:7\)/);
  });

  it('names no other server’s send', () => {
    expect(reapplied().judge('apply error: server 2 apply out of order 10').finding?.kind).toBe('testFailed');
  });
});

it.for([
  ['labgob error: lower-case field entries of Args', undefined],
  ['labgob warning: Decoding into a non-default variable', 300],
] as const)('quotes %j, and marks line %s', ([said, line]) => {
  const run = elected().accept(0, 1, 1).commit(0, 1, 300).judge('failed', {}, [said]);
  expect(summary(run)).toEqual(['commitsWithoutMajority', line]);
  expect(text(run)).toContain(said);
});
