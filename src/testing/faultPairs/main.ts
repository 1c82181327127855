/**
 * Runs all 64 pairs of faults on a real etcd, and prints how well their logs are explained: `node src/testing/faultPairs/main.ts FOLDER`.
 * This takes about five minutes. Recordings that FOLDER already has are reused. Exits with 1 if any claim is wrong.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { type FaultPairRecording, formsOfLogs, judgeFaultPair } from './judge.ts';
import { type FaultPair, faultPairs, nameOfFaultPair, recordFaultPair } from './record.ts';

const CLUSTERS_AT_ONCE = 6;
const RUN_LIMIT_MS = 90_000;
/** The members' traffic passes through this process. A longer stall of it would be a third fault. */
const MAX_STALL_MS = 500;

const folder = process.argv[2] ?? 'fault-pairs';
mkdirSync(folder, { recursive: true });
const pathOf = (pair: FaultPair): string => join(folder, `${nameOfFaultPair(pair)}.json`);
const waiting = faultPairs.filter((pair) => !existsSync(pathOf(pair)));

async function recordPairs(): Promise<void> {
  for (let pair = waiting.pop(); pair !== undefined; pair = waiting.pop()) {
    const delays = monitorEventLoopDelay();
    delays.enable();
    const recording = await recordFaultPair(pair, AbortSignal.timeout(RUN_LIMIT_MS));
    delays.disable();
    if (recording?.isComplete === true && delays.max / 1e6 < MAX_STALL_MS) writeFileSync(pathOf(pair), JSON.stringify(recording));
    else console.log(`${nameOfFaultPair(pair)}: the run didn't finish or was held up, and is left out`);
  }
}

// Judging has to wait, because it would hold up the proxies.
await Promise.all(Array.from({ length: CLUSTERS_AT_ONCE }, recordPairs));

const totals: Record<string, { inputs: number; bothNamed: number; bothExact: number; wrong: number }> = {};
for (const pair of faultPairs.filter((each) => existsSync(pathOf(each)))) {
  const recording = JSON.parse(readFileSync(pathOf(pair), 'utf8')) as FaultPairRecording;
  for (const [form, files] of formsOfLogs(recording.files)) {
    const { wrong, namesBoth, isExact } = judgeFaultPair(files, recording.faults);
    const total = (totals[form.replace(/n\d\.log/, 'one log')] ??= { inputs: 0, bothNamed: 0, bothExact: 0, wrong: 0 });
    total.inputs += 1;
    total.bothNamed += Number(namesBoth);
    total.bothExact += Number(isExact);
    total.wrong += Number(wrong.length > 0);
    for (const claim of wrong) console.log(`${nameOfFaultPair(pair)}, ${form}: ${claim}`);
  }
}
console.table(totals);
process.exitCode = Object.values(totals).some(({ wrong }) => wrong > 0) ? 1 : 0;
