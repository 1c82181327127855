/** Tests `fuzz --break-assumptions`. */
import { expect, it } from 'vitest';
import { fuzzCommand } from '../../cli/commands/fuzz.ts';
import { runWith } from '../../cli/parser/command.testkit.ts';

const REWRITES = /command (wipe|restoreDisk|loseWrites|recover)/g;

async function fuzz(args: string): Promise<{ status: number; output: string }> {
  let output = '';
  const status = await runWith(fuzzCommand, args.split(' '), { print: (text) => (output += text) });
  return { status, output };
}

it('fuzz doesn’t wipe, roll back or recover disks without --break-assumptions', async () => {
  expect((await fuzz('--arm operations --seeds 1..20 --counts')).output.match(REWRITES)).toBeNull();
});

it('--break-assumptions attributes violations to the broken assumption, also after shrinking', async () => {
  const { status, output } = await fuzz('--break-assumptions --seeds 1..20 --counts');
  expect(status).toBe(0);
  expect(output.match(REWRITES)).toHaveLength(4);
  expect(output).toMatch(/ 0 failed, [1-9]\d* harmed after a broken assumption/);
  const again = await fuzz(/--seed .*/.exec(output)?.[0] ?? '');
  expect(again.output).toMatch(/A smaller run.*\n.*the operator broke an assumption of Raft/);
}, 120_000);

it.each(['--arm swarm', '--bug votes-blindly', '--zoo 1', '--schedules 1', '--acts 1..2'])('is refused with %s', async (other) => {
  expect((await fuzz(`--break-assumptions ${other}`)).status).toBe(2);
});
