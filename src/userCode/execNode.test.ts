/** Tests wake-up calls, opaque messages and `save.extra`, with scripted programs in the test's own process. */
import { describe, expect, it } from 'vitest';
import { runOneEvent, SameThreadHost } from '../hosts/inline/sameThreadHost.ts';
import { paperRules } from '../raft/rules.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { RunCommand } from '../trace/command.ts';
import type { TraceEvent } from '../trace/event.ts';
import { defaultNetworkSettings, emptyClusterSetup } from '../trace/run.ts';
import { ExternalProgramAdapter } from './execNode.ts';
import { UserCodeError } from './runtimeChecks.ts';

interface Input {
  readonly input: string;
  readonly now: number;
  readonly seed?: number;
  readonly extra?: unknown;
  readonly message?: unknown;
  readonly snapshot?: object;
}

const FSYNC_MS = 5;

/** A cluster of two. A reply that is a string is written as it is. */
class ScriptedCluster {
  readonly events: TraceEvent[] = [];
  readonly adapter: ExternalProgramAdapter;
  readonly #read: (Input & { readonly node: string })[] = [];
  readonly #simulation: Simulation;
  readonly #host: SameThreadHost;

  constructor(reply: (line: Input, node: string) => object | string, seed = 1) {
    this.adapter = new ExternalProgramAdapter((node, text) => {
      const line = JSON.parse(text) as Input;
      this.#read.push({ ...line, node });
      const answer = reply(line, node);
      return typeof answer === 'string' ? answer : JSON.stringify(answer);
    });
    this.#read.length = 0;
    const cluster = { ...emptyClusterSetup(2), code: { text: '' } };
    this.#simulation = Simulation.create({ seed, cluster, network: defaultNetworkSettings, disk: { fsyncMs: [FSYNC_MS, FSYNC_MS] } });
    this.#simulation.onEvent((event) => this.events.push(event));
    this.#host = new SameThreadHost(this.adapter.createProgram(cluster.code, paperRules));
    for (const start of this.#simulation.initialStarts()) this.#simulation.attachNode(start.id, this.#host.start(start));
  }

  wait(ms: number): this {
    const until = this.#simulation.now + ms;
    while (runOneEvent(this.#simulation, this.#host, until));
    return this;
  }

  give(...commands: RunCommand[]): this {
    for (const command of commands) {
      this.#simulation.recordCommand(command);
      this.wait(0);
    }
    return this;
  }

  read(input: string, node = 'S1'): Input[] {
    return this.#read.filter((line) => line.node === node && line.input === input);
  }

  get commitIndex(): number {
    return this.#host.memory('S1').commitIndex;
  }

  get lastApplied(): number {
    return this.#host.memory('S1').lastApplied;
  }

  get diagnostic(): TraceEvent['slip'] {
    return this.events.find(({ slip }) => slip !== undefined)?.slip;
  }
}

const TIME_OUT: RunCommand = { type: 'campaign', node: 'S1' };
const RESTART: RunCommand[] = [
  { type: 'crash', node: 'S1' },
  { type: 'restart', node: 'S1' },
];

/** A program that declares `features`, and gives `reply` to S1's election timeout. */
function replying(features: object, reply: object | string): ScriptedCluster {
  const script = ({ input }: Input, node: string) =>
    input === 'start' ? features : input === 'electionTimeout' && node === 'S1' ? reply : {};
  return new ScriptedCluster(script).wait(10).give(TIME_OUT);
}

const timesOf = (lines: readonly Input[]): number[] => lines.map(({ now }) => now);

describe('wake-up calls', () => {
  const ticking = (features: object, seed?: number): ScriptedCluster =>
    new ScriptedCluster(({ input, now }) => (input === 'start' || input === 'wake' ? { ...features, wakeAt: now + 200 } : {}), seed);

  it('come at the requested times, each caused by the event that asked for it', () => {
    const cluster = ticking({ ownTimers: true }).wait(650);
    expect(timesOf(cluster.read('wake'))).toEqual([200, 400, 600]);
    const events = cluster.events.filter(({ node, kind }) => node === 'S1' && kind === 'timer');
    expect(events.slice(1).map(({ cause }) => cause)).toEqual(events.slice(0, -1).map(({ id }) => id));
  });

  it('replace the playground’s timers only with ownTimers', () => {
    expect(ticking({}).wait(650).read('electionTimeout')).toHaveLength(1);
    const own = ticking({ ownTimers: true }).wait(650);
    expect(own.read('electionTimeout')).toEqual([]);
    expect(own.give(TIME_OUT).read('electionTimeout')).toHaveLength(1);
  });

  it('end with a crash, and begin again with the restart', () => {
    const cluster = ticking({ ownTimers: true }).wait(250);
    expect(
      timesOf(
        cluster
          .give(...RESTART)
          .wait(300)
          .read('wake'),
      ),
    ).toEqual([200, 450]);
  });

  it.each([
    ['stay if a reply has no wakeAt', {}, [100]],
    ['move', { wakeAt: 50 }, [50]],
    ['are cancelled by null', { wakeAt: null }, []],
  ])('%s', (_, reply, times) => {
    expect(timesOf(replying({ ownTimers: true, wakeAt: 100 }, reply).wait(500).read('wake'))).toEqual(times);
  });

  it('must be renewed by a program with its own timers', () => {
    expect(replying({ ownTimers: true, wakeAt: 100 }, {}).wait(100).diagnostic).toMatchObject({ field: 'wakeAt', wanted: 'nextWake' });
    expect(replying({ wakeAt: 100 }, {}).wait(100).diagnostic).toBeUndefined();
  });

  it('may be repeated by a frozen node after their time', () => {
    const send = [{ to: 'S2', type: 'TimeoutNow' }];
    const cluster = new ScriptedCluster(({ input }) =>
      input === 'wake' ? {} : { wakeAt: 100, send: input === 'electionTimeout' ? send : [] },
    );
    cluster.wait(0).give({ type: 'pause', node: 'S2' }, TIME_OUT).wait(120).give({ type: 'resume', node: 'S2' });
    expect([cluster.diagnostic, timesOf(cluster.read('wake', 'S2'))]).toEqual([undefined, [120]]);
  });

  it.each(['9', '1e999', '1e18', '"soon"'])('refuse the time %s', (time) => {
    expect(replying({}, `{"wakeAt":${time}}`).diagnostic).toMatchObject({ kind: 'badReply', field: 'wakeAt', wanted: 'time' });
  });

  it.each([0, 1e-9, 0.5])('end testing if they keep coming after %d ms', (ms) => {
    expect(new ScriptedCluster(({ now }) => ({ wakeAt: now + ms })).wait(100).adapter.fatalError).toMatchObject({ kind: 'restless' });
  });

  it.each([{ ownTimers: true }, { ownTimers: 'yes', wakeAt: 1 }, { opaqueMessages: 1 }])('refuse the reply %j to start', (features) => {
    expect(() => new ScriptedCluster(() => features)).toThrow(UserCodeError);
  });

  it('have a seed that depends only on the run, the node and its restarts', () => {
    const seedsOf = (seed: number): unknown[] => {
      const cluster = ticking({}, seed)
        .wait(0)
        .give(...RESTART);
      return [...cluster.read('start'), ...cluster.read('start', 'S2')].map((line) => line.seed);
    };
    expect(new Set([...seedsOf(1), ...seedsOf(2)]).size).toBe(6);
    expect(seedsOf(1)).toEqual(seedsOf(1));
  });
});

describe('opaque messages', () => {
  const sending = (message: object, features: object = { opaqueMessages: true }): ScriptedCluster =>
    replying(features, { send: [{ to: 'S2', ...message }] }).wait(50);

  it.each(['MsgApp', 'AppendEntries', 'PreVote', 'InstallSnapshot'])('of type %s arrive as they were sent', (type) => {
    const body = { entries: [1, null], text: 'é' };
    expect(sending({ type, body }).read('message', 'S2')[0]?.message).toEqual({ type, from: 'S1', body });
  });

  it.each([
    ['no type', { body: 1 }, 'name'],
    ['a control character in its type', { type: 'a\u001b' }, 'name'],
    ['a field beside its body', { type: 'A', term: 1 }, 'inBody'],
    ['a huge body', { type: 'A', body: 'x'.repeat(1_000_000) }, 'small'],
  ])('refuse one with %s', (_, message, wanted) => {
    expect(sending(message).diagnostic).toMatchObject({ kind: 'badReply', wanted });
  });

  const sendingText = (body: string): ScriptedCluster =>
    replying({ opaqueMessages: true }, `{"send":[{"to":"S2","type":"A","body":${body}}]}`).wait(50);

  it('may have a deeply nested body', () => {
    const body = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;
    expect(JSON.stringify(sendingText(body).read('message', 'S2')[0]?.message)).toBe(`{"type":"A","from":"S1","body":${body}}`);
  });

  // V8 serialises an object with integer keys recursively.
  it('refuse a body that overflows the stack', () => {
    const body = `${'{"0":'.repeat(50_000)}1${'}'.repeat(50_000)}`;
    expect(sendingText(body).diagnostic).toMatchObject({ kind: 'badReply', wanted: 'small' });
  });

  it('must be declared, so that a standard message may have a field called body', () => {
    expect(sending({ type: 'MsgApp', body: 1 }, {}).diagnostic).toMatchObject({ wanted: 'standardType' });
    const message = { type: 'RequestVote', term: 0, body: 1 };
    expect(sending(message, {}).read('message', 'S2')[0]?.message).toEqual({ ...message, from: 'S1' });
  });
});

describe('save.extra', () => {
  const extra = { commit: [7] };
  const extrasAfter = (ms: number): unknown[] =>
    replying({}, { save: { extra } })
      .wait(ms)
      .give(...RESTART, TIME_OUT)
      .read('start')
      .map((line) => line.extra);

  it('is handed back after a crash only if its write had completed', () => {
    expect(extrasAfter(FSYNC_MS)).toEqual([null, extra]);
    expect(extrasAfter(FSYNC_MS - 1)).toEqual([null, null]);
  });

  it('costs no write in a program that doesn’t use it', () => {
    expect(replying({ snapshots: true }, {}).events.flatMap(({ persist }) => persist)).toEqual([]);
  });

  it('has a size limit', () => {
    expect(replying({}, { save: { extra: 'x'.repeat(1_000_000) } }).diagnostic).toMatchObject({ field: 'save.extra', wanted: 'small' });
  });
});

it('a program that keeps exiting only stops its nodes', () => {
  const cluster = new ScriptedCluster(({ input }) => {
    if (input === 'start') return {};
    throw new UserCodeError({ kind: 'exited', status: 'exit code 1', says: '', line: null });
  });
  for (let i = 0; i < 12; i += 1) cluster.give(TIME_OUT, { type: 'restart', node: 'S1' });
  expect(cluster.read('electionTimeout')).toHaveLength(12);
  expect([cluster.adapter.fatalError, cluster.adapter.keepsExiting]).toEqual([null, true]);
});

describe('omitted fields', () => {
  const x = '{"append":["list","x"]}';
  const save = {
    currentTerm: 2,
    logFrom: 1,
    entries: [
      { term: 1, command: null },
      { term: 1, command: x },
      { term: 2, command: null },
    ],
  };

  it.each([
    [{}, 0],
    [{ apply: [null, x] }, 2],
    [{ apply: [x] }, 2],
    [{ apply: [x], role: 'leader' }, 3],
    [{ apply: ['{"append":["list","y"]}'] }, 0],
    [{ apply: [x], commitIndex: 0 }, 0],
  ])('after %j, the commit index is %d', (reply, index) => {
    expect(replying({}, { save, ...reply }).commitIndex).toBe(index);
  });

  it('the adapter knows whether it has relied on an inferred commit index', () => {
    const replies = [{}, { apply: [x] }, { apply: [x], commitIndex: 2 }];
    expect(replies.map((reply) => replying({}, { save, ...reply }).adapter.hasInferredCommits)).toEqual([false, true, false]);
  });

  it('a candidate is asked for its role', () => {
    const vote = { currentTerm: 1, votedFor: 'S1' };
    expect(replying({}, { save: vote }).diagnostic).toMatchObject({ wanted: 'role' });
    expect(replying({}, { save: vote, role: 'follower' }).diagnostic).toBeUndefined();
  });
});

const EMPTY_DATA = JSON.stringify({
  config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] },
  configIndex: 0,
  dict: [],
  sessions: [],
});

it.each([
  [{ reset_election_timer: true }, { kind: 'unknownReplyField', near: 'resetElectionTimer' }],
  [{ save: { voted_for: 'S2' } }, { kind: 'unknownReplyField', field: 'save.voted_for', near: 'save.votedFor' }],
  [{ save: { term: 5 } }, { kind: 'unknownReplyField', field: 'save.term', near: 'save.currentTerm' }],
  [{ apply: [{ term: 1, command: '{"set":["x","1"]}' }] }, { wanted: 'command' }],
  [{ apply: [{ set: ['x', '1'] }] }, { wanted: 'command' }],
  [{ votedFor: 'S2' }, { kind: 'unknownReplyField', near: 'save.votedFor' }],
  [{ resetElectionTimer: 1 }, { wanted: 'boolean' }],
  [{ restore: {} }, { wanted: 'boolean' }],
  [
    { send: [{ to: 'S2', type: 'InstallSnapshot', term: 0, lastIncludedIndex: 1, lastIncludedTerm: 0, data: EMPTY_DATA }] },
    { kind: 'undeclaredSnapshots' },
  ],
])('says what is wrong with the reply %j', (reply, diagnostic) => {
  expect(replying({}, reply).wait(50).diagnostic).toMatchObject(diagnostic);
});

it('ignores a field of save that replaces no standard one', () => {
  expect(replying({}, { save: { note: 1, term: 0, votedFor: null, voted_for: null } }).diagnostic).toBeUndefined();
});

describe('a program that applies entries later than it commits them', () => {
  const write = JSON.stringify({ set: ['x', '1'], client: 'c', seq: 1 });
  const committing = (commands: (string | null)[]) => ({
    save: { currentTerm: 1, logFrom: 1, entries: commands.map((command) => ({ term: 1, command })) },
    commitIndex: commands.length,
  });

  it.each([
    ['a no-op', [null], [[], [null]], 1],
    ['a retry', [write, null, write], [[write], [write]], 3],
    ['a no-op twice', [null], [[], [null], [null]], 2],
    ['a command twice', [write, null], [[write], [write]], 3],
  ])('and lists %s has each application counted once', (_, log, applies, counted) => {
    const replies = applies.map((apply, i) => ({ ...(i === 0 && committing(log)), apply }));
    const cluster = new ScriptedCluster(({ input }) => (input === 'electionTimeout' ? (replies.shift() ?? {}) : {}));
    while (replies.length > 0) cluster.give(TIME_OUT).wait(10);
    expect(cluster.lastApplied).toBe(counted);
  });

  it('may apply them again in its reply to start', () => {
    const cluster = new ScriptedCluster(({ input, now }) =>
      input === 'start' ? { wakeAt: 1000, ...(now > 0 && { commitIndex: 1, apply: [write] }) } : committing([write]),
    );
    cluster
      .wait(1)
      .give(TIME_OUT)
      .wait(10)
      .give(...RESTART);
    expect([cluster.commitIndex, cluster.lastApplied]).toEqual([1, 1]);
  });
});

it('a snapshot that a node stores late isn’t taken for the stale one that it is ignoring', () => {
  const entries = [1, 1].map((term) => ({ term, command: null }));
  let offered: object | undefined;
  const cluster = new ScriptedCluster(({ input, snapshot }, node) => {
    offered ??= snapshot;
    if (input === 'start') return { snapshots: true };
    if (input === 'message') return { save: { snapshot: offered } };
    if (input !== 'electionTimeout') return {};
    return node === 'S1'
      ? { save: { currentTerm: 1, logFrom: 1, entries }, commitIndex: 2 }
      : { send: [{ ...offered, to: 'S1', type: 'InstallSnapshot', term: 1, lastIncludedIndex: 1 }] };
  });
  cluster.give(TIME_OUT).wait(10).give({ type: 'compact', node: 'S1', upTo: null }, { type: 'campaign', node: 'S2' }).wait(50);
  const notes = cluster.events.findLast(({ kind }) => kind === 'deliver')?.notes.map(({ what }) => what);
  expect(notes?.filter((what) => what.startsWith('snapshot'))).toEqual(['snapshotStale', 'snapshotTaken']);
});
