/** Writes small recordings for tests, as `go/watch` would for a solution with a placeholder entry and numbers for roles. */
import { type JudgedRun, judgeRun } from './judgeRun.ts';
import type { EndRecord, MessageBody, Recording, StateRecord } from './recording.ts';

export const [FOLLOWER, CANDIDATE, LEADER] = [0, 1, 2];

type State = Omit<StateRecord, 'is' | 'at'>;
type WithoutTime<R> = R extends unknown ? Omit<R, 't'> : never;

export class RunScript {
  readonly #records: Recording['records'][number][] = [];
  #now = 0;
  #calls = 0;

  /** Starts three servers. `fresh` overrides their first state. */
  constructor(fresh: State = {}) {
    const log = { kept: 0, terms: [0], lastIndex: null };
    for (const n of [0, 1, 2]) this.add({ is: 'state', n, start: true, term: 0, vote: -1, role: FOLLOWER, commit: 0, log, ...fresh });
  }

  add(record: WithoutTime<Recording['records'][number]>): this {
    this.#records.push({ ...record, t: this.#now });
    return this;
  }

  wait(ms: number): this {
    this.#now += ms;
    return this;
  }

  /** Changes a server's state, at that line of raft.go. */
  set(n: number, state: State, line = 1): this {
    return this.add({ is: 'state', n, ...state, at: Object.fromEntries(Object.keys(state).map((name) => [name, `raft.go:${line} f`])) });
  }

  /** Keeps `kept` slots of a server's log, and appends entries with these terms. */
  append(n: number, kept: number, terms: readonly number[], line = 1): this {
    return this.set(n, { log: { kept, terms, lastIndex: null } }, line);
  }

  /** Sends a request, lets `handle` change the receiver's state, and returns the reply from line 9. */
  call(from: number, to: number, method: string, body: MessageBody, reply: MessageBody, handle?: () => void): this {
    const id = (this.#calls += 1);
    this.add({ is: 'call', n: from, id, to, method: `Raft.${method}`, body, at: 'raft.go:8 send' }).add({ is: 'handle', n: to, id });
    handle?.();
    return this.add({ is: 'reply', n: to, id, body: reply, at: 'raft.go:9 handle' }).add({ is: 'returned', n: from, id });
  }

  campaign(n: number, term: number): this {
    return this.set(n, { term, vote: n, role: CANDIDATE });
  }

  vote(voter: number, candidate: number, term: number, line = 1): this {
    const handle = () => this.set(voter, { term, vote: candidate, role: FOLLOWER }, line);
    return this.call(candidate, voter, 'RequestVote', { Term: term }, { Term: term, VoteGranted: true }, handle);
  }

  lead(n: number, term: number, line = 1): this {
    return this.set(n, { role: LEADER }, line).add({ is: 'getState', n, term, isLeader: true });
  }

  elect(n: number, term: number, voter: number): this {
    return this.campaign(n, term).vote(voter, n, term).lead(n, term);
  }

  /** Appends a command to a leader's log, in `slot`. */
  accept(n: number, term: number, index: number, slot = index): this {
    return this.append(n, slot, [term]).add({ is: 'accepted', n, index, term, slot });
  }

  /** Sends one entry of the leader's term, which the follower stores. */
  replicate(leader: number, follower: number, term: number, index: number): this {
    const request = { Term: term, PrevLogIndex: index - 1, Entries: 1, LeaderCommit: index - 1 };
    const handle = () => this.set(follower, { term }).append(follower, index, [term]);
    return this.call(leader, follower, 'AppendEntries', request, { Term: term, Success: true }, handle);
  }

  commit(n: number, index: number, line = 1): this {
    return this.set(n, { commit: index }, line).add({ is: 'apply', n, index, at: 'raft.go:7 apply' });
  }

  /** Ends the run: as passed, or as failed with the test's message. */
  judge(message?: string, end: Partial<EndRecord> = {}, labgob: readonly string[] = []): JudgedRun {
    const result = message === undefined ? 'passed' : 'failed';
    const recording = { records: this.#records, end: { is: 'end', t: this.#now, result, locks: [], ...end } } as const;
    return judgeRun('Test', recording, message === undefined ? { labgob } : { message, labgob });
  }
}
