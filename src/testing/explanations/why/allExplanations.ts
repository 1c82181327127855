/** Enumerates all "Why?" explanations that the page can give at one moment of a run. */
import { dryRunHypotheticalInput } from '../../../session/engine/dryRun.ts';
import { messageDeliveryStatus, type MessageDeliveryStatus } from '../../../session/facts/messageStatus.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { explainEvent } from '../../../session/facts/why/causeChain.ts';
import { dryRunInputsForMessage, explainMessage } from '../../../session/facts/why/whyMessage.ts';
import { explainNode } from '../../../session/facts/why/whyNode.ts';
import { messagesInFlightTo, availableWhatIfSteps, toHypotheticalInput, explainWhatIf } from '../../../session/facts/why/whatIf.ts';
import type { Explanation } from '../../../session/facts/why/whyQuestions.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { HypotheticalInput } from '../../../simulation/hypothetical.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';

type Events = readonly TraceEvent[];

/** Yields the explanations for every node and for every entry in its log. */
export function* explainNodesAndEntries(frame: Frame, events: Events): Generator<Explanation> {
  for (const node of frame.nodes) {
    yield* explainNode(frame, events, node);
    for (let index = 1; index <= node.snapshotIndex + node.entries.length; index += 1) {
      const why = explainEntry(frame, events, node, index);
      if (why !== null) yield why;
    }
  }
}

/** Yields the explanation of the latest event, and the what-if explanation for every action available on every node. */
export function* explainEventAndWhatIfs(frame: Frame, events: Events, simulation: Simulation): Generator<Explanation> {
  const latest = events[frame.eventCount - 1];
  if (latest !== undefined) yield explainEvent(events, latest);
  for (const node of frame.nodes) {
    for (const step of availableWhatIfSteps(node)) {
      const what = toHypotheticalInput(node.id, step, messagesInFlightTo(frame, node.id)[0] ?? null);
      const dryRunResult = what === null ? null : dryRunHypotheticalInput(simulation, what, frame.time);
      if (dryRunResult !== null) yield explainWhatIf(frame, dryRunResult);
    }
  }
}

export interface MessageWithExplanation {
  readonly envelope: Envelope;
  readonly fate: MessageDeliveryStatus;
  readonly why: Explanation | null;
}

/** How many events back to look for lost messages that the user could still ask about. */
const LOST_MESSAGE_WINDOW = 100;

/** Yields the explanation for every message that is in flight, was sent or received in the last three events, or was lost recently. */
export function* explainMessages(frame: Frame, events: Events, simulation: Simulation): Generator<MessageWithExplanation> {
  const recent = events
    .slice(Math.max(0, frame.eventCount - 3), frame.eventCount)
    .flatMap(({ sent, message }) => [...sent, ...(message === null ? [] : [message])]);
  const lost = events
    .slice(Math.max(0, frame.eventCount - LOST_MESSAGE_WINDOW), frame.eventCount)
    .flatMap(({ kind, sent, message }) => [
      ...sent.filter((envelope) => envelope.lost !== null),
      ...(kind === 'lost' && message !== null ? [message] : []),
    ]);
  const seen = new Set<number>();
  for (const envelope of [...frame.inFlight, ...recent, ...lost]) {
    if (seen.has(envelope.id)) continue;
    seen.add(envelope.id);
    const fate = messageDeliveryStatus(frame, events, envelope);
    const dryRunOf = (what: HypotheticalInput) => dryRunHypotheticalInput(simulation, what, frame.time);
    const [arrival = null, again = null] = dryRunInputsForMessage(events, envelope, fate).map(dryRunOf);
    yield { envelope, fate, why: explainMessage(frame, events, envelope, fate, { arrival, again }) };
  }
}
