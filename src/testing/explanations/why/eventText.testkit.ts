// Reads the "Why?" answers about the events of a test's page as plain text.

import { assertDefined } from '../../../base/assert.ts';
import { renderPlainExplanation } from '../../../i18n/en/why/plainExplanation.testkit.ts';
import type { NoteKind } from '../../../raft/notes.ts';
import type { RaftOptions } from '../../../raft/types.ts';
import { explainEvent } from '../../../session/facts/why/causeChain.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { Player } from '../narration/player.testkit.ts';

/** Starts a cluster, and plays until S1 leads it and has committed its no-op. */
export async function startLedByS1(size: number, options: Partial<RaftOptions> = {}): Promise<Player> {
  const player = await Player.start({ cluster: emptyClusterSetup(size, options) }, 0);
  await player.give({ type: 'campaign', node: 'S1' });
  await player.wait(200);
  return player;
}

/** Returns the answer about the latest event that has a note of this kind, and the rule that the answer cites. */
export function whyLatest({ page }: Player, kind: NoteKind): { answer: string; rule: string; section: string | null } {
  const { events } = page.state;
  const event = events.findLast(({ notes }) => notes.some(({ what }) => what === kind));
  const { answer, checks } = renderPlainExplanation(explainEvent(events, assertDefined(event, `an event with a note ${kind}`)));
  const { text, section } = assertDefined(checks[0], 'a deciding rule');
  return { answer: answer.replaceAll('\u00a0', ' '), rule: text, section };
}
