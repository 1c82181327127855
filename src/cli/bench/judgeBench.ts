/** How long the verdicts on somebody's Raft take, in processor time, and whether they're the same the second time. */
import { isDeepStrictEqual } from 'node:util';
import { runToCompletion } from '../../base/resumable.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { isSpecTest } from '../../grader/testList.ts';
import type { TestVerdict } from '../../grader/testVerdict.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { type BenchRow, count, median } from './benchTable.ts';

function usedMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Each text is new, as after a keystroke, so that it's read and compiled again. */
function sentencesMs(text: string, changes: number): number[] {
  return Array.from({ length: changes }, (_, change) => {
    const began = usedMs();
    runToCompletion(gradeUserCode({ code: { text: `${text}// ${change}\n` }, quick: true }));
    return usedMs() - began;
  });
}

function longTestsMs(): { readonly lab: number; readonly random: number } {
  const spent = { lab: 0, random: 0 };
  let since = usedMs();
  for (const verdict of gradeUserCode({ code: { text: SNAPSHOT_RAFT_SOURCE } })) {
    if (verdict === null) continue;
    if (!isSpecTest(verdict.test)) spent[verdict.test === 'randomFaults' ? 'random' : 'lab'] += usedMs() - since;
    since = usedMs();
  }
  return spent;
}

const VERDICTS = 1000;

/** Of texts that each lack one statement. Only verdicts with a finding count: they have a run, an event and a line that could differ. */
function sameTwice(): number {
  const lines = WHOLE_RAFT.split('\n');
  const verdictsOn = (text: string): readonly TestVerdict[] => runToCompletion(gradeUserCode({ code: { text }, quick: true })).verdicts;
  const same: boolean[] = [];
  for (const [at, line] of lines.entries()) {
    if (same.length >= VERDICTS || !/^ +\w.*;$/.test(line)) continue;
    const text = lines.toSpliced(at, 1).join('\n');
    const [first, second] = [verdictsOn(text), verdictsOn(text)];
    same.push(...first.flatMap((verdict, i) => (verdict.finding === null ? [] : [isDeepStrictEqual(verdict, second[i])])));
  }
  return same.slice(0, VERDICTS).filter(Boolean).length;
}

export function judgeRows(): BenchRow[] {
  allowUserCode(createUserCodeProgram);
  const [first = 0] = sentencesMs(WHOLE_RAFT, 20);
  const right = median(sentencesMs(`${WHOLE_RAFT}\n`, 11));
  const wrong = median(sentencesMs(WHOLE_RAFT.replace('&& isFree', ''), 11));
  const { lab, random } = longTestsMs();
  return [
    {
      what: 'one’s own Raft: all tests of one sentence after a change, compiling included, in processor time',
      figure: `${count(right)} ms; ${count(wrong)} ms with a mistake and its line (${count(first)} ms in a fresh process)`,
      against: 'wanted: under 100 ms',
    },
    {
      what: 'the same: the 28 tests of the MIT lab; random faults',
      figure: `${(lab / 1000).toFixed(1)} s; ${(random / 1000).toFixed(1)} s`,
      against: 'wanted: the lab under 5 s',
    },
    {
      what: 'the same: verdicts with a finding that are the same the second time',
      figure: `${count(sameTwice())} of ${count(VERDICTS)}`,
      against: 'wanted: all',
    },
  ];
}
