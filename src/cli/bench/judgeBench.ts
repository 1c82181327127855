/** Measures the processor time that the grader needs for a user's Raft, and checks that its verdicts are reproducible. */
import { isDeepStrictEqual } from 'node:util';
import { runToCompletion } from '../../base/resumable.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { isSpecTest } from '../../grader/testList.ts';
import type { TestVerdict } from '../../grader/testVerdict.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { type BenchRow, formatRoundedCount, median } from './benchTable.ts';

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Times the spec tests `changes` times, in ms. The source differs each time, as after a keystroke, so it is parsed and compiled again. */
function timeSpecTests(source: string, changes: number): number[] {
  return Array.from({ length: changes }, (_, change) => {
    const began = processorMs();
    runToCompletion(gradeUserCode({ code: { text: `${source}// ${change}\n` }, quick: true }));
    return processorMs() - began;
  });
}

function timeLongTests(): { readonly lab: number; readonly random: number } {
  const spent = { lab: 0, random: 0 };
  let since = processorMs();
  for (const verdict of gradeUserCode({ code: { text: SNAPSHOT_RAFT_SOURCE } })) {
    if (verdict === null) continue;
    if (!isSpecTest(verdict.test)) spent[verdict.test === 'randomFaults' ? 'random' : 'lab'] += processorMs() - since;
    since = processorMs();
  }
  return spent;
}

const VERDICT_SAMPLE_SIZE = 1000;

/**
 * Grades sources that each lack one statement twice, and counts the identical verdicts. Only verdicts with a finding are compared,
 * because they have a run, an event and a line that could differ.
 */
function countReproducibleVerdicts(): number {
  const lines = WHOLE_RAFT.split('\n');
  const verdictsOn = (source: string): readonly TestVerdict[] =>
    runToCompletion(gradeUserCode({ code: { text: source }, quick: true })).verdicts;
  const same: boolean[] = [];
  for (const [at, line] of lines.entries()) {
    if (same.length >= VERDICT_SAMPLE_SIZE || !/^ +\w.*;$/.test(line)) continue;
    const source = lines.toSpliced(at, 1).join('\n');
    const [first, second] = [verdictsOn(source), verdictsOn(source)];
    same.push(...first.flatMap((verdict, i) => (verdict.finding === null ? [] : [isDeepStrictEqual(verdict, second[i])])));
  }
  return same.slice(0, VERDICT_SAMPLE_SIZE).filter(Boolean).length;
}

export function benchmarkGrader(): BenchRow[] {
  allowUserCode(createUserCodeProgram);
  const [first = 0] = timeSpecTests(WHOLE_RAFT, 20);
  const right = median(timeSpecTests(`${WHOLE_RAFT}\n`, 11));
  const wrong = median(timeSpecTests(WHOLE_RAFT.replace('&& isFree', ''), 11));
  const { lab, random } = timeLongTests();
  return [
    {
      label: 'grader: all spec tests after a change, compiling included, in processor time',
      result: `${formatRoundedCount(right)} ms; ${formatRoundedCount(wrong)} ms with a mistake and its line (${formatRoundedCount(first)} ms in a fresh process)`,
      baseline: 'target: under 100 ms',
    },
    {
      label: 'grader: the 28 tests of the MIT lab; random faults',
      result: `${(lab / 1000).toFixed(1)} s; ${(random / 1000).toFixed(1)} s`,
      baseline: 'target: the lab under 5 s',
    },
    {
      label: 'grader: verdicts with a finding that are identical on a second run',
      result: `${formatRoundedCount(countReproducibleVerdicts())} of ${formatRoundedCount(VERDICT_SAMPLE_SIZE)}`,
      baseline: 'target: all',
    },
  ];
}
