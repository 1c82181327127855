/**
 * Translates a command from one run to a similar run, such as the other side of a comparison. Message ids differ between runs, so
 * a command that targets a message is matched by the message's type, sender, receiver and term.
 */
import type { RunCommand } from '../../trace/command.ts';
import type { Envelope } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import type { EngineRefusalReason } from './refusalReason.ts';

/** A command from one of two compared runs, translated for the other run, or the reason why it has no equivalent there. */
export type CommandTranslationResult = { readonly command: RunCommand } | { readonly refused: EngineRefusalReason };

/**
 * Translates `command` from a run with `sourceInFlight` on its network to a run with `targetInFlight`. Commands that target no
 * message are returned unchanged. If several messages are equivalent, the one at the same position among them is chosen, or else
 * the oldest.
 */
export function translateCommandBetweenRuns(
  command: RunCommand,
  sourceInFlight: readonly Envelope[],
  targetInFlight: readonly Envelope[],
): CommandTranslationResult {
  if (!('message' in command)) return { command };
  const original = sourceInFlight.find(({ id }) => id === command.message);
  if (original === undefined) return { refused: { kind: 'messageGone', message: command.message } };
  const found = findMatchingMessage(original, sourceInFlight, targetInFlight);
  if (found !== null) return { command: { ...command, message: found } };
  const { type, from, to, term } = original.message;
  return { refused: { kind: 'noSuchMessage', type, term, from, to } };
}

/** Returns the id of the message in `targetInFlight` that corresponds to `original`, or null if there is none. */
function findMatchingMessage(
  original: Envelope,
  sourceInFlight: readonly Envelope[],
  targetInFlight: readonly Envelope[],
): MessageId | null {
  const alike = (all: readonly Envelope[]): Envelope[] => all.filter(({ message }) => isEquivalentMessage(message, original.message));
  const place = alike(sourceInFlight).findIndex(({ id }) => id === original.id);
  const candidates = alike(targetInFlight);
  return (candidates[place] ?? candidates[0])?.id ?? null;
}

function isEquivalentMessage(a: Envelope['message'], b: Envelope['message']): boolean {
  return a.type === b.type && a.from === b.from && a.to === b.to && a.term === b.term;
}
