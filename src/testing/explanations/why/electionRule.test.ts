// Checks which rule the page cites for an election that no timer started.

import { expect, it } from 'vitest';
import { didRuleAffectEvent } from '../../../trace/ruleFirings.ts';
import { startLedByS1, whyLatest } from './eventText.testkit.ts';

it('cites the pre-vote rule for an election that follows a pre-vote', async () => {
  const { answer, section } = whyLatest(await startLedByS1(3, { preVote: true }), 'electionStarted');
  expect(answer).toMatch(/^S1 has won its pre-vote/);
  expect(section).toBe('T9.6');
});

it('counts an election that follows a pre-vote for the timeout rule too', async () => {
  const { page } = await startLedByS1(3, { preVote: true });
  const { firings } = page.state.frame;
  expect(firings.startElection?.times).toBe(1);
  expect(page.state.events.filter((event) => didRuleAffectEvent(event, 'preVote')).map(({ id }) => id)).toContain(
    firings.startElection?.event,
  );
});

it('cites the handover rule for an election that TimeoutNow starts', async () => {
  const player = await startLedByS1(3);
  await player.give({ type: 'transfer', from: 'S1', to: 'S2' });
  await player.wait(100);
  expect(whyLatest(player, 'electionStarted').section).toBe('T3.10');
});

it('cites the election timeout for an election that a timer starts', async () => {
  expect(whyLatest(await startLedByS1(3), 'electionStarted').section).toBe('P5.2');
});
