/**
 * `npm run fuzz -- --acts A..B`: random sequences of acts, given to the engine
 * as the page gives them; each run is exported, opened again and compared.
 */
import { callOf } from '../caller.ts';
import { type ActsResult, runActs, runGivenActs } from './actsRun.ts';

const MOST_FAILURES = 5;

/** Runs the sequences from `first` to `last`, of which this process has every `shards`th; gives the exit code. */
export async function fuzzActs(first: number, last: number, shard: number, shards: number): Promise<number> {
  const started = Date.now();
  let [sequences, events, failures] = [0, 0, 0];
  const sum = (): string => {
    const seconds = ((Date.now() - started) / 1000).toFixed(1);
    return `${sequences} sequences, ${events} events exported and opened again, ${seconds} s, ${failures} failed`;
  };
  let told = started;
  for (let seed = first; seed <= last && failures < MOST_FAILURES; seed += 1) {
    if (seed % shards !== shard) continue;
    const result = await runActs(seed);
    sequences += 1;
    events += result.events;
    if (result.difference !== null) {
      failures += 1;
      await tell(result, first === last);
    }
    if (Date.now() - told > 10_000) {
      told = Date.now();
      console.error(`${seed}: ${sum()}`);
    }
  }
  console.log(sum());
  return failures > 0 ? 1 : 0;
}

async function tell(result: ActsResult, alone: boolean): Promise<void> {
  console.log(`\nseed ${result.seed}: ${result.difference ?? ''}\n  ${callOf('fuzz')} --acts ${result.seed}`);
  if (!alone) return;
  const { acts, difference } = await shrinkActs(result);
  console.log(`\n${acts.length} of ${result.acts.length} acts are enough: ${difference ?? ''}`);
  for (const act of acts) console.log(`  ${JSON.stringify(act)}`);
}

// Fewer acts that still make a run that isn't the same when it is opened again.

/** Leaves out ever smaller stretches of the acts, as long as something is wrong without them. */
async function shrinkActs(result: ActsResult): Promise<ActsResult> {
  let best = result;
  for (let size = Math.ceil(best.acts.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < best.acts.length;) {
      const fewer = await runGivenActs(
        best.seed,
        best.acts.filter((_, i) => i < from || i >= from + size),
      );
      if (fewer.difference === null) from += size;
      else best = fewer;
    }
  }
  return best;
}
