// Reads the "Why?" answers of a test's page as plain text.

import { renderPlainExplanation } from '../../../i18n/en/why/plainExplanation.testkit.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { explainNode } from '../../../session/facts/why/whyNode.ts';
import type { Player } from '../narration/player.testkit.ts';

/** Returns all text of the answers about a node, or about its entry at `index`. */
export function why({ page }: Pick<Player, 'page'>, id: string, index?: number): string {
  const { frame, events } = page.state;
  const answers = index === undefined ? explainNode(frame, events, page.node(id)) : [explainEntry(frame, events, page.node(id), index)];
  return JSON.stringify(answers.map((each) => each && renderPlainExplanation(each))).replaceAll('\u00a0', ' ');
}
