// Presses the three suggested buttons at random, and checks every sentence of the narration against the simulation.

import { expect, it } from 'vitest';
import { createPrng, nextIntBelow } from '../../../base/prng.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { chooseByTestTier, sampleForTestTier } from '../../sweep.ts';
import { outcomeClaims } from './claims/outcomeClaims.testkit.ts';
import { untrueRows, untrueSentences } from './claims.testkit.ts';
import { CRASH, PARTITION, Player, type ShownText, WRITE } from './player.testkit.ts';
import { Witness } from './witness.testkit.ts';

/** Fewer than there are suggested values, so that each write has its own. */
const PRESSES = 11;
/** The longest waits after a press in ms: none, within one message's flight, within a commit, and beyond an election. */
const LONGEST_WAITS = [0, 30, 120, 700, 700];

/** Returns a pattern for what the title must be about, according to the order of priority. */
function expectedTitle({ actions, writes }: Witness): RegExp {
  const [latest, previous] = [actions.at(-1), actions.at(-2)];
  const write = `^x = ${writes.at(-1)?.value} `;
  if (latest === undefined) return /leads/;
  const { type } = latest.command;
  if (type === 'propose' || latest.writeWasOpen || (type === 'heal' && previous?.command.type === 'propose'))
    return new RegExp(`${write}(is|can)`);
  if (type === 'crash') return new RegExp(`is down|took over|${write}survived`);
  return type === 'restart' ? /is back|caught up/ : type === 'heal' ? /healed|caught up/ : /partitioned/;
}

/** A title that matches reports a final outcome, and may change only in what it says about the client. */
const FINAL = /^x = \w+ (is committed|is gone|survived)|^.* (caught up|took over)/;

/** Removes the forecast of the next timeout, which is omitted in the past if a recorded command comes first. */
function withoutForecast(text: ShownText): ShownText {
  return { ...text, body: text.body.replace(/ S\d will time out first and ask for votes in term \d+\./, '') };
}

async function playRandomly(seed: number, seen: Set<string>): Promise<void> {
  const prng = createPrng(seed);
  const upTo = (most: number) => nextIntBelow(prng, most + 1);
  // A slow disk widens the windows in which an entry is only in memory or only on disk.
  const player = await Player.start(
    { seed, cluster: emptyClusterSetup(seed % 3 === 0 ? 3 : 5), disk: { fsyncMs: seed % 2 === 0 ? [2, 6] : [10, 60] } },
    0,
  );
  const { engine } = player.page;
  const run = new Witness(engine.simulation);
  const shown: { event: number; time: number; text: ShownText }[] = [];
  let final = '';
  const check = () => {
    const { text, time } = player;
    const untrue = [...untrueSentences(run, `${text.title} ${text.body}`, seen), ...untrueRows(run, text.writes)];
    if (!expectedTitle(run).test(text.title) || !text.title.startsWith(final)) untrue.push(`the title “${text.title}”`);
    if (untrue.length > 0) expect(untrue, `seed ${seed} at ${time} ms: ${JSON.stringify(text)}`).toEqual([]);
    final = FINAL.exec(text.title)?.[0] ?? '';
    shown.push({ event: engine.simulation.eventCount, time, text });
  };
  await player.wait(300);
  for (let presses = 0; presses < PRESSES;) {
    const command = player.commandOf([WRITE, CRASH, PARTITION][upTo(2)] ?? WRITE);
    if (command !== null) {
      presses += 1;
      final = '';
      run.beforeAction(command);
      await player.give(command);
      check();
    }
    const from = player.time;
    const until = from + upTo(LONGEST_WAITS[upTo(LONGEST_WAITS.length - 1)] ?? 0);
    while (player.time < until) {
      // Look often just after a press, when most changes, and less often later.
      await player.wait(Math.min(until - player.time + 1, 1 + upTo(20 + Math.round(player.time - from))));
      check();
    }
  }
  for (let i = 0; i < 2; i += 1) {
    const moment = shown[upTo(shown.length - 1)];
    player.page.applyUpdate(await engine.seekEvent(moment?.event ?? 0, moment?.time));
    expect(withoutForecast(player.text), `seed ${seed}, rewound to event ${moment?.event}`).toEqual(moment && withoutForecast(moment.text));
  }
}

it('the narration of random play is true, has the highest-priority title, and is the same after a rewind', async () => {
  const seen = new Set<string>();
  const seeds = Array.from({ length: 50 }, (_, i) => i + 1);
  for (const seed of sampleForTestTier(seeds, (seed) => seed >= 6 && seed <= 10)) await playRandomly(seed, seen);
  // The full tier meets every outcome but one, which takes several crashes at once and is tested in narration.test.ts.
  const expected = chooseByTestTier(
    ['$ is waiting.', '$ is committed.', '$ is gone.', '$ survived the crash.', '@ ha(?:s|ve) caught up.'],
    Object.keys(outcomeClaims).filter((pattern) => !pattern.startsWith('@ had it, but')),
  );
  expect(expected.filter((pattern) => !seen.has(pattern))).toEqual([]);
});
