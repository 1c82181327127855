/**
 * Checks that dry runs predict what really happens. Random runs with every feature are replayed, and each event is dry-run just
 * before it occurs: on a single node for every input, and on the cluster for every input that the user can try (a message, a
 * crash, a restart, or a timer firing now).
 */
import { describe, expect, it } from 'vitest';
import { rulesWithBugs } from '../bugs/registry.ts';
import { runMixedFaults } from '../fuzzer/fuzzRun.ts';
import { startSameThreadRun, type SameThreadHost } from '../hosts/inline/sameThreadHost.ts';
import { dryRunEvent } from '../hosts/inline/dryRunEvent.ts';
import { dryRunStep, type StepDryRun } from '../raft/dryRun.ts';
import type { NodeInput } from '../raft/contract.ts';
import type { MessageType } from '../raft/messages.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { HypotheticalInput } from '../simulation/hypothetical.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { MessageId } from '../trace/ids.ts';
import type { Run } from '../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../trace/traceHash.ts';
import { findFirstDeepDifference } from './dataDifference.ts';
import { chooseByTestTier } from './sweep.ts';

const EVENTS = 900;

/** Counts the dry runs of each kind of input. */
class Told {
  readonly counts = new Map<string, number>();

  add(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }
}

/** Returns the hypothetical input that causes `event`, or null if it can't be dry-run. */
function supposed(event: TraceEvent, waited: ReadonlySet<MessageId>): HypotheticalInput | null {
  const { command, message } = event;
  if (command !== null && event.error === null) {
    const { type } = command;
    return type === 'crash' || type === 'restart' || type === 'campaign' || type === 'heartbeat' ? { kind: 'command', command } : null;
  }
  if (message === null || command !== null) return null;
  // `lost` is set only when the message is dropped, so it was null in flight.
  return { kind: 'message', envelope: { ...message, lost: null }, from: waited.has(message.id) ? 'inbox' : 'network' };
}

/** Runs `seed`, replays it with a dry run before every event, and returns the first difference. */
function compare(seed: number, bugs: readonly string[], told: Told): string | null {
  const events: TraceEvent[] = [];
  const first = createTraceHash();
  const { simulation: before } = runMixedFaults(seed, {
    bugs,
    events: EVENTS,
    watch: (simulation) =>
      simulation.onEvent((event) => {
        events.push(event);
        hashEvent(first, event);
      }),
  });
  const again = new Again(before.toRun(), bugs, told);
  for (const event of events) {
    const difference = again.next(event);
    if (difference !== null) return `seed ${seed}, event ${event.id} (${event.kind}): ${difference}`;
  }
  // The dry runs must not have changed the trace.
  return again.digest === traceDigest(first) ? null : `seed ${seed}: the run is another one`;
}

class Again {
  readonly #simulation: Simulation;
  readonly #host: SameThreadHost;
  readonly #bugs: readonly string[];
  readonly #told: Told;
  readonly #hash = createTraceHash();
  readonly #waited = new Set<MessageId>();
  #happened: TraceEvent | null = null;

  constructor(made: Run, bugs: readonly string[], told: Told) {
    this.#bugs = bugs;
    this.#told = told;
    ({ simulation: this.#simulation, host: this.#host } = startSameThreadRun(made, made.commands, rulesWithBugs(bugs)));
    this.#simulation.onEvent((event) => {
      this.#happened = event;
      hashEvent(this.#hash, event);
    });
  }

  get digest(): string {
    return traceDigest(this.#hash);
  }

  /** Dry-runs and then executes `known`, an event of the first run. Returns any difference. */
  next(known: TraceEvent): string | null {
    const what = supposed(known, this.#waited);
    const foretold = what === null ? null : dryRunEvent(this.#simulation, what, known.time);
    const wrong = this.#happen();
    if (wrong !== null) return wrong;
    const happened = this.#happened;
    if (known.kind === 'inbox' && known.message !== null) this.#waited.add(known.message.id);
    if (foretold === null || what === null) return null;
    this.#told.add(what.kind === 'command' ? what.command.type : what.envelope.message.type);
    return (
      findFirstDeepDifference(foretold.event, happened) ??
      findFirstDeepDifference(placeOf(foretold.copy, known), placeOf(this.#simulation, known))
    );
  }

  /** Executes the next event. A node's step is dry-run first. */
  #happen(): string | null {
    const work = this.#simulation.next(Infinity);
    if (work === null) return 'nothing happens';
    if (work.op !== 'step') {
      if (work.op === 'stop') this.#host.stop(work.id);
      this.#simulation.complete(null, work.op === 'start' ? this.#host.start(work.start) : null);
      return null;
    }
    const node = this.#host.memory(work.id);
    const foreseen = dryRunStep(node, work.input, rulesWithBugs(this.#bugs));
    this.#told.add(work.input.kind);
    return this.#step(work.id, work.input, foreseen);
  }

  #step(id: string, input: NodeInput, { outcome, error, after }: StepDryRun): string | null {
    const node = this.#host.memory(id);
    try {
      const done = this.#host.step(id, input);
      this.#simulation.complete(done, null);
      return findFirstDeepDifference(outcome, done) ?? findFirstDeepDifference(after, node);
    } catch (thrown) {
      const reason = thrown instanceof Error ? thrown.message : String(thrown);
      this.#simulation.fail(reason);
      return findFirstDeepDifference(error, reason);
    }
  }
}

/** The observable state of the event's node. */
function placeOf(simulation: Simulation, { node }: TraceEvent): unknown {
  const place = simulation.observed.find(({ id }) => id === node);
  return {
    status: place?.status,
    error: place?.error,
    node: place?.node,
    disk: place?.disk,
    writes: node === null ? null : simulation.pendingWorkOf(node).writes,
  };
}

const types: readonly MessageType[] = [
  'RequestVote',
  'RequestVoteReply',
  'PreVote',
  'PreVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'InstallSnapshot',
  'InstallSnapshotReply',
  'TimeoutNow',
];
const inputs: readonly NodeInput['kind'][] = [
  'message',
  'timer',
  'campaign',
  'heartbeat',
  'persisted',
  'propose',
  'read',
  'change',
  'transfer',
  'compact',
];

describe('a dry run predicts the real event', () => {
  it.each([
    ['without bugs', [[]], 26],
    [
      'with bugs of the zoo',
      [
        ['votes-blindly'],
        ['truncates-always'],
        ['forgets-its-vote'],
        ['counts-stale-votes'],
        ['returns-with-empty-disk'],
        ['restarts-timer-on-every-request', 'half-is-enough'],
      ],
      80,
    ],
  ] as const)('in random runs %s', (_, zoo, seeds) => {
    const told = new Told();
    for (let seed = 1; seed <= chooseByTestTier(3, seeds); seed += 1) {
      expect(compare(seed, zoo[seed % zoo.length] ?? [], told)).toBeNull();
    }
    const wanted = chooseByTestTier(
      ['AppendEntries', 'timer', 'crash'],
      [...types, ...inputs, 'crash', 'restart', 'campaign', 'heartbeat'],
    );
    const missing = wanted.filter((what) => (told.counts.get(what) ?? 0) < 3);
    expect(missing).toEqual([]);
  });
});
