/**
 * Provides helpers for unit tests of user code: editing the reference Raft's source, and running the result in a small simulated
 * cluster.
 */
import { SimulationHarness } from '../hosts/inline/harness.ts';
import { allowUserCode } from '../hosts/nodeProgram.ts';
import type { RaftOptions } from '../raft/types.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { RunCommand } from '../trace/command.ts';
import type { ReadonlyNodeView, TraceEvent } from '../trace/event.ts';
import { defaultNetworkSettings, emptyClusterSetup, type ClusterUserCode } from '../trace/run.ts';
import { createUserCodeProgram } from './userCodeProgram.ts';
import { WHOLE_RAFT } from './sources/wholeRaft.ts';

/**
 * Applies search-and-replace edits to a source. `edits` alternates between a string to find and its replacement.
 * @throws Error if a string to find is missing
 */
export function applyEdits(source: string, ...edits: readonly string[]): string {
  const [search, replacement, ...rest] = edits;
  if (search === undefined || replacement === undefined) return source;
  if (!source.includes(search)) throw new Error(`the text doesn't have ${search}`);
  return applyEdits(
    source.replace(search, () => replacement),
    ...rest,
  );
}

/** Returns the source of the reference Raft with the given search-and-replace edits (see `applyEdits`). */
export const editReferenceRaft = (...edits: readonly string[]): string => applyEdits(WHOLE_RAFT, ...edits);

/** A snippet that allocates 2.4 GB inside calls of built-ins, where the estimate in allocation.ts can't see it. */
export const UNTRACKED_ALLOCATION_SOURCE = 'const big = Array(1e6).fill(0.5); Array(300).fill(0).map(big.slice.bind(big, 0, 1e6));';

/**
 * Returns the 1-based number of the first line that contains `words` (by default a marker comment with an exclamation mark), or
 * null if there is none.
 */
export function findLineContaining(source: string, words = '/*!*/'): number | null {
  return source.split('\n').findIndex((line) => line.includes(words)) + 1 || null;
}

/** A small simulated cluster that runs user code, records every event and checks the invariants. */
export class UserCodeRun {
  readonly simulation: Simulation;
  readonly events: TraceEvent[] = [];
  readonly #harness: SimulationHarness;

  constructor(code: ClusterUserCode | string, size = 3, options: Partial<RaftOptions> = {}) {
    allowUserCode(createUserCodeProgram);
    const cluster = { ...emptyClusterSetup(size, options), code: typeof code === 'string' ? { text: code } : code };
    this.simulation = Simulation.create({ seed: 1, cluster, network: defaultNetworkSettings, disk: { fsyncMs: [1, 3] } });
    this.#harness = new SimulationHarness(this.simulation, { thorough: true, onEvent: (event) => this.events.push(event) });
  }

  get violatedProperties(): string[] {
    return this.#harness.checker.violations.map(({ property }) => property);
  }

  get leader(): string {
    return this.simulation.observed.find(({ node }) => node?.role === 'leader')?.id ?? 'S1';
  }

  get follower(): string {
    return this.leader === 'S1' ? 'S2' : 'S1';
  }

  /** The value of the key `x` on each node. */
  get valuesOfX(): unknown[] {
    return this.simulation.observed.map(({ node }) => node?.dict.get('x'));
  }

  observe(id: string): ReadonlyNodeView {
    return this.simulation.observed[Number(id.slice(1)) - 1] as ReadonlyNodeView;
  }

  wait(ms = 500): this {
    this.#harness.runUntil(this.simulation.now + ms);
    return this;
  }

  apply(...commands: readonly RunCommand[]): this {
    for (const command of commands) this.#harness.apply(command);
    return this;
  }

  write(value: string): this {
    return this.apply({ type: 'propose', to: this.leader, command: { set: ['x', value] } }).wait(200);
  }

  reboot(node: string): this {
    return this.apply({ type: 'crash', node }, { type: 'restart', node });
  }
}
