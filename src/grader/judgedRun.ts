/** The run of one test: every property is watched, it can't go on for ever, and what goes wrong ends it with a finding. */
import { present } from '../base/assert.ts';
import { createChecker } from '../checking/checker.ts';
import { InlineHost, runOne } from '../hosts/inline/inlineHost.ts';
import { NodeFailure } from '../hosts/host.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import { isHarmless, isLeftOpen } from '../fuzzer/quarry.ts';
import type { Entry, NodeId } from '../raft/types.ts';
import { LimitReached } from '../simulation/limits.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { RunCommand } from '../trace/command.ts';
import type { ObservedNode, TraceEvent } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import type { ClusterCode, RunSetup } from '../trace/run.ts';
import type { Breach, Violation } from '../trace/verdict.ts';
import { type CodeHarm, harms, type TestFinding, type TestMismatch } from './testVerdict.ts';

/** What is judged: somebody's code, or without it our core. It's compiled once for all runs. */
export interface JudgedProgram {
  readonly code?: ClusterCode;
  readonly program: NodeProgram;
  /** Replaces the seed of every run. */
  readonly seed?: number | undefined;
}

/** The one key that tests write to. They append, so its value shows what a node has applied, how often, and in which order. */
export const LIST = 'list';

/** Ends a test's run. Not an `Error`, whose stack would cost more than most tests. */
export class TestEnded {
  readonly finding: TestFinding;

  constructor(finding: TestFinding) {
    this.finding = finding;
  }
}

export function isWorse(harm: CodeHarm, than: CodeHarm): boolean {
  return harms.indexOf(harm) > harms.indexOf(than);
}

/**
 * Whether a node's data lacks a committed command for good. Most violations only lead up to that: while one leader or one
 * log lacks a committed entry, other nodes still have it.
 */
function showsLoss(detail: Breach): boolean {
  if (detail.kind === 'commitsOther' || detail.kind === 'appliesOther') {
    const { entry, otherEntry } = detail;
    return otherEntry.command !== null && JSON.stringify(entry.command) !== JSON.stringify(otherEntry.command);
  }
  if (detail.kind !== 'otherEffect' || detail.wanted === null) return false;
  const { has, wanted } = detail;
  return has === null || (typeof has === 'object' && typeof wanted === 'object' && has.length < wanted.length);
}

export function harmOfViolation({ detail }: Violation): CodeHarm {
  return showsLoss(detail) ? 'losesData' : 'unsafe';
}

/** The value that an entry appends; null: it's no client's, such as a new leader's empty entry, whatever that looks like. */
export function commandIn({ command }: Pick<Entry, 'command'>): string | null {
  const append: unknown = (command as { readonly append?: unknown } | null | undefined)?.append;
  return Array.isArray(append) ? String(append[1]) : null;
}

interface Blamed {
  readonly event: EventId;
  readonly node: NodeId | null;
}

export class JudgedRun {
  readonly simulation: Simulation;
  /** The first of the worst violations so far. */
  broken: { readonly violation: Violation; readonly harm: CodeHarm; readonly node: NodeId | null } | null = null;
  /** All of them, the harmless ones too. */
  readonly violations: Violation[] = [];
  /** The first thing that is worth a remark, and fails no test. */
  remark: TestFinding | null = null;
  /** The test hasn't come to its question yet. */
  protected early = false;
  readonly #host: InlineHost;
  readonly #mostEvents: number;
  #stopped: TraceEvent | null = null;

  constructor(given: RunSetup, { code, program, seed = given.seed }: JudgedProgram, mostEvents: number) {
    const setup = { ...given, seed };
    this.simulation = Simulation.create(code === undefined ? setup : { ...setup, cluster: { ...setup.cluster, code } });
    this.#host = new InlineHost(program);
    this.#mostEvents = mostEvents;
  }

  /** Starts the nodes. `hear` is told of every event. */
  protected begin(hear: (event: TraceEvent) => void): void {
    const { simulation } = this;
    try {
      for (const start of simulation.boot()) simulation.booted(start.id, this.#host.start(start));
    } catch (error) {
      if (!(error instanceof NodeFailure)) throw error;
      this.fail({ kind: 'stopped', node: error.node, error: error.message, slip: error.slip ?? null }, 'noProgress', {
        event: 0,
        node: error.node,
      });
    }
    const { cluster } = simulation.setup;
    const checker = createChecker(cluster, simulation.observed);
    simulation.onEvent((event, observed) => {
      if (event.error !== null) this.#stopped ??= event;
      for (const violation of checker.afterEvent(event, observed)) {
        this.violations.push(violation);
        // Our core is held to every property.
        if (cluster.code === undefined || !(isLeftOpen(violation) || isHarmless(violation))) this.#noteBroken(violation, event.node);
        else if (isHarmless(violation)) {
          this.remark ??= this.finding({ kind: 'property', violation }, 'differs', { event: event.id, node: event.node });
        }
      }
      hear(event);
    });
  }

  #noteBroken(violation: Violation, node: NodeId | null): void {
    const harm = harmOfViolation(violation);
    if (this.broken === null || isWorse(harm, this.broken.harm)) this.broken = { violation, harm, node };
  }

  get now(): VirtualMs {
    return this.simulation.now;
  }

  seen(id: NodeId): ObservedNode {
    return present(this.simulation.observed[Number(id.slice(1)) - 1], id);
  }

  /** What a node has applied in this life, or has from a snapshot. */
  applied(id: NodeId): readonly string[] {
    const list = this.seen(id).node?.dict.get(LIST);
    return typeof list === 'object' ? list : [];
  }

  /** Does it, unless it can't be done now. */
  do(command: RunCommand): boolean {
    if (this.simulation.whyNot(command) !== null) return false;
    this.simulation.command(command);
    this.next(this.now);
    return true;
  }

  /** One event, if one is due by then. */
  protected next(until: VirtualMs): boolean {
    const { simulation } = this;
    let isOver = simulation.eventCount >= this.#mostEvents;
    let happened = false;
    try {
      happened = !isOver && runOne(simulation, this.#host, until);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      isOver = true;
    }
    if (isOver) this.fail({ kind: 'endless', events: simulation.eventCount }, 'noProgress');
    if (this.#stopped !== null) {
      const { id: event, node, error, slip = null } = this.#stopped;
      this.fail({ kind: 'stopped', node: node ?? '', error: error ?? '', slip }, 'noProgress', { event, node });
    }
    return happened;
  }

  finding(mismatch: TestMismatch, harm: CodeHarm, at: Blamed = { event: this.simulation.eventCount, node: null }): TestFinding {
    return { mismatch, scene: 0, harm, run: this.simulation.run(), ...at, line: null };
  }

  /** The worst violation as a finding; null: every property has held. */
  brokenFinding(): TestFinding | null {
    if (this.broken === null) return null;
    const { violation, harm, node } = this.broken;
    return this.finding({ kind: 'property', violation }, harm, { event: violation.event, node });
  }

  /** A rule that was broken in a run in which a property broke too has done that harm. */
  withWorstHarm(finding: TestFinding): TestFinding {
    const { broken } = this;
    return broken !== null && isWorse(broken.harm, finding.harm) ? { ...finding, harm: broken.harm, broke: broken.violation } : finding;
  }

  fail(mismatch: TestMismatch, harm: CodeHarm, at?: Blamed): never {
    return this.end(this.finding(mismatch, harm, at));
  }

  protected end(finding: TestFinding): never {
    // oxlint-disable-next-line typescript/only-throw-error -- see TestEnded
    throw new TestEnded({ ...finding, ...(this.early && { isEarly: true }) });
  }
}
