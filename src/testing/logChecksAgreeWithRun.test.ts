// A live run and `check-logs` use separate checkers. These tests check that `check-logs`, given the run's exported trace,
// reaches the same safety verdict.
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { bugZoo } from '../bugs/zoo.ts';
import { checkImportedTrace } from '../importers/checks/checkImportedTrace.ts';
import type { LogCheckId } from '../importers/checks/checkVerdict.ts';
import { type LogCheckOutcome, overallLogOutcome } from '../importers/checks/coverage.ts';
import { importTexts } from '../importers/read.testkit.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';
import { sampleForTestTier, chooseByTestTier } from './sweep.ts';
import { randomTrace, scenarioTrace } from './traceCheck/traces.testkit.ts';

function judged(...texts: readonly string[]): { outcome: LogCheckOutcome; violated: LogCheckId[] } {
  const trace = importTexts(...texts);
  const verdicts = runToCompletion(checkImportedTrace(trace));
  return {
    outcome: overallLogOutcome(trace, verdicts),
    violated: verdicts.flatMap(({ check, result }) => (result === 'violated' ? check : [])),
  };
}

/** The trace without its recorded violations, as earlier versions wrote it. */
function unrecorded(trace: string): string {
  return trace.replaceAll(/,"violations":\[.*\]\}$/gm, '}');
}

const checkOf: Readonly<Record<string, LogCheckId>> = {
  'Election Safety': 'electionSafety',
  'One Vote': 'oneVote',
  'Log Matching': 'logMatching',
  'Leader Completeness': 'leaderCompleteness',
  'State Machine Safety': 'stateMachineSafety',
  'Truncation Safety': 'truncationSafety',
  'Commit Rule': 'commitRule',
  'Match Index': 'matchIndex',
  'Monotone State': 'matchIndex',
  Configurations: 'configurations',
  Linearizability: 'linearizability',
};

describe.each(
  sampleForTestTier(
    bugZoo.map((bug, i) => [bug.name, bug.breaks, knownBugScenarios[i]?.text ?? ''] as const),
    5,
  ),
)('%s', (_name, breaks, text) => {
  const outcome = breaks === 'Liveness' ? 'holds' : 'violated';

  it('the log checks reach the run’s verdict from the node states in the full trace alone', () => {
    const trace = unrecorded(scenarioTrace(text));
    expect(trace).not.toContain('"violations"');
    expect(judged(trace)).toEqual({ outcome, violated: breaks === 'Liveness' ? [] : expect.arrayContaining([checkOf[breaks]]) });
  });

  it('the default trace gives the same verdict, and never "holds" without its violations field', () => {
    const trace = scenarioTrace(text, false);
    expect(judged(trace).outcome).toBe(outcome);
    expect(['undecided', ...(outcome === 'violated' ? [outcome] : [])]).toContain(judged(unrecorded(trace)).outcome);
  });
});

interface TracedNode {
  readonly up: boolean;
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly snapshotIndex: number;
  readonly logTerms: readonly number[];
}

/** A file of `@raft` lines for each node, without times. Only every `step`th state is printed, from line `from` on. */
function raftLines(trace: string, from: number, step: number): string[] {
  const files = new Map<string, string>();
  const down = new Set<string>();
  trace.split('\n').forEach((text, i) => {
    const { node: n, nodes } = JSON.parse(text) as { node: string | null; nodes: Record<string, TracedNode> };
    const node = nodes[n ?? ''];
    if (n === null || node === undefined || i < from) return;
    if (!node.up) down.add(n);
    if (!node.up || i % step !== 0) return;
    const log = [...Array.from({ length: node.snapshotIndex }, () => null), ...node.logTerms];
    const line = { n, start: down.delete(n), role: node.role, term: node.term, commit: node.commitIndex, log };
    files.set(n, `${files.get(n) ?? ''}@raft ${JSON.stringify(line)}\n`);
  });
  return [...files.values()];
}

const RUNS = chooseByTestTier(1, 4);

describe('the log checks report no false violation for', () => {
  it.each(Array.from({ length: RUNS }, (_, i) => 100 + i))('random run %i, also sampled, started late and without times', (seed) => {
    const trace = randomTrace({ seed, events: 800 });
    expect(judged(trace).violated).toEqual([]);
    for (const [from, step] of [
      [0, 1],
      [300, 1],
      [0, 7],
    ] as const)
      expect(judged(...raftLines(trace, from, step).toReversed()).violated).toEqual([]);
  });

  // The whole library takes long, so a share of it grows with the random runs.
  it.each(libraryScenarios.filter((_, i) => i % Math.ceil(60 / RUNS) === 0))('library scenario $id', ({ text }) => {
    const trace = scenarioTrace(text);
    expect(judged(unrecorded(trace)).outcome === 'violated').toBe(trace.includes('"violations":[{'));
  });
});
