// Checks that the narration reports a change of members or a handover that the leader has given up.

import { expect, it } from 'vitest';
import type { RunCommand } from '../../../trace/command.ts';
import { startLedByS1 } from '../why/eventText.testkit.ts';
import { WRITE } from './player.testkit.ts';

const crash: RunCommand = { type: 'crash', node: 'S4' };
const change: RunCommand = { type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3', 'S4'], learners: [] };

it.each([
  ['before', [crash, change]],
  ['after', [change, crash]],
])('says why a voter wasn’t added if it crashes %s the request, until the user acts again', async (_, commands) => {
  const player = await startLedByS1(3);
  await player.give({ type: 'addNode', node: 'S4' });
  for (const command of commands) await player.give(command);
  await player.wait(100);
  expect(player.text.title).not.toContain('gave up');
  await player.wait(400);
  expect(player.text.title).toBe('S1 gave up the change of members.');
  expect(player.text.body).toContain('S4 didn’t reply for 300 ms, so it couldn’t catch up. The members stay as they were.');
  await player.give({ type: 'restart', node: 'S4' });
  expect(player.text.title).not.toContain('gave up');
});

it('mentions the change under a write that was made meanwhile', async () => {
  const player = await startLedByS1(3);
  for (const command of [{ type: 'addNode', node: 'S4' } as const, crash, change]) await player.give(command);
  await player.press(WRITE, 500);
  expect(player.text.title).toBe('x = apple is committed.');
  expect(player.text.body).toContain('S1 gave up the change of members.');
});

it('says why a handover was given up', async () => {
  const player = await startLedByS1(4);
  await player.give(crash);
  await player.give({ type: 'transfer', from: 'S1', to: 'S4' });
  await player.wait(500);
  expect(player.text.title).toBe('S1 gave up handing over to S4.');
  expect(player.text.body).toMatch(/^S4 did not lead within \d+ ms, as far as S1 knows\./);
});
