// Checks the reasons that the page gives for a lease read that falls back to ReadIndex.

import { expect, it } from 'vitest';
import { createTraceHash, hashEvent, traceDigest } from '../../../trace/traceHash.ts';
import { assertDefined } from '../../../base/assert.ts';
import { startLedByS1, whyLatest } from './eventText.testkit.ts';

const leaseRead = { type: 'read', to: 'S1', key: 'x', mode: 'lease' } as const;

it('names CheckQuorum, and not clock drift, if the option is off', async () => {
  const player = await startLedByS1(3, { checkQuorum: false });
  await player.give(leaseRead);
  const { answer, rule } = whyLatest(player, 'leaseMissing');
  expect(answer).toContain('S1 holds no lease: a lease needs CheckQuorum, which is off.');
  expect(rule).toMatch(/^A lease needs CheckQuorum/);
});

it('names CheckQuorum for a read that waited at a paused leader', async () => {
  const player = await startLedByS1(3, { checkQuorum: false });
  for (const command of [{ type: 'pause', node: 'S1' }, leaseRead, { type: 'resume', node: 'S1' }] as const) await player.give(command);
  await player.wait(5);
  expect(whyLatest(player, 'leaseMissing').answer).toContain('a lease needs CheckQuorum, which is off.');
});

it('hashes such a read as existing links do', async () => {
  const player = await startLedByS1(3, { checkQuorum: false });
  await player.give(leaseRead);
  const event = assertDefined(player.page.state.events.at(-1), 'the read');
  const { lacksCheckQuorum, ...asInLinks } = event;
  const [marked, unmarked] = [createTraceHash(), createTraceHash()];
  hashEvent(marked, event);
  hashEvent(unmarked, asInLinks);
  expect([lacksCheckQuorum, traceDigest(marked)]).toEqual([true, traceDigest(unmarked)]);
});

it('cites the duration of a lease if it has run out', async () => {
  const player = await startLedByS1(3, { checkQuorum: true });
  await player.give({ type: 'partition', groups: [['S1']] });
  await player.wait((player.page.node('S1').leaseUntil ?? 0) - player.time + 1);
  await player.give(leaseRead);
  const { answer, rule } = whyLatest(player, 'leaseMissing');
  expect(answer).toContain('and a lease lasts');
  expect(rule).toContain('clocks drift');
});
