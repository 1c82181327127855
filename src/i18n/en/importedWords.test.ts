/** Checks the sentence about a selected log line. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts } from '../../importers/read.testkit.ts';
import { importedLogViewWords } from './importedWords.ts';

const LINE = 'raft2026/12/31 17:49:38 INFO: 924d3aca4900788c decreased progress of 833bc3b013e64a4 to [StateProbe match=0 next=4]';

it.each([
  ['refusal', 'n1 logs a refused or ignored message.'],
  ['send', 'n1 sends a message.'],
  ['receive', 'n1 receives a message.'],
] as const)('doesn’t say that a node refused anything in a %s of an unknown message', (kind, expected) => {
  const event = assertDefined(importNamedTexts([['n1.log', LINE]]).events.at(0), 'the event');
  expect(event.kind).toBe('refusal');
  expect(
    importedLogViewWords.told({
      event: Object.create(event, { kind: { value: kind } }) as typeof event,
      message: null,
      node: 'n1',
      known: null,
      label: String,
    }),
  ).toBe(expected);
});
