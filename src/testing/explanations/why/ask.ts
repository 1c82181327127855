/** Every question that the page can be asked at a moment, with its answer. */
import { dryRunInput } from '../../../session/engine/foreseeing.ts';
import { fateOf, type MessageFate } from '../../../session/facts/requestAttempts.ts';
import { whyEntry } from '../../../session/facts/why/whyEntry.ts';
import { whyEvent } from '../../../session/facts/why/chain.ts';
import { toForesee, whyMessage } from '../../../session/facts/why/whyMessage.ts';
import { whysOf } from '../../../session/facts/why/whyNode.ts';
import { messagesTo, supposableSteps, supposing, whyWhatIf } from '../../../session/facts/why/whatIf.ts';
import type { Why } from '../../../session/facts/why/whyQuestions.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { Supposition } from '../../../simulation/suppose.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';

type Events = readonly TraceEvent[];

/** Of every node, and of every entry of its log. */
export function* askedOfNodes(frame: Frame, events: Events): Generator<Why> {
  for (const node of frame.nodes) {
    yield* whysOf(frame, events, node);
    for (let index = 1; index <= node.snapshotIndex + node.entries.length; index += 1) {
      const why = whyEntry(frame, events, node, index);
      if (why !== null) yield why;
    }
  }
}

/** What would become of every node if something happened to it, and the answer to the latest event. */
export function* askedOfWhatMayCome(frame: Frame, events: Events, simulation: Simulation): Generator<Why> {
  const latest = events[frame.eventCount - 1];
  if (latest !== undefined) yield whyEvent(events, latest);
  for (const node of frame.nodes) {
    for (const step of supposableSteps(node)) {
      const what = supposing(node.id, step, messagesTo(frame, node.id)[0] ?? null);
      const foresight = what === null ? null : dryRunInput(simulation, what, frame.time);
      if (foresight !== null) yield whyWhatIf(frame, foresight);
    }
  }
}

export interface AskedMessage {
  readonly envelope: Envelope;
  readonly fate: MessageFate;
  readonly why: Why | null;
}

/** So many events back somebody may still ask what became of a message that was lost. */
const LOST_SINCE = 100;

/** Of every message under way, of those that were sent or came a moment ago, and of those that were lost before. */
export function* askedOfMessages(frame: Frame, events: Events, simulation: Simulation): Generator<AskedMessage> {
  const recent = events
    .slice(Math.max(0, frame.eventCount - 3), frame.eventCount)
    .flatMap(({ sent, message }) => [...sent, ...(message === null ? [] : [message])]);
  const lost = events
    .slice(Math.max(0, frame.eventCount - LOST_SINCE), frame.eventCount)
    .flatMap(({ kind, sent, message }) => [
      ...sent.filter((envelope) => envelope.lost !== null),
      ...(kind === 'lost' && message !== null ? [message] : []),
    ]);
  const seen = new Set<number>();
  for (const envelope of [...frame.inFlight, ...recent, ...lost]) {
    if (seen.has(envelope.id)) continue;
    seen.add(envelope.id);
    const fate = fateOf(frame, events, envelope);
    const told = (what: Supposition) => dryRunInput(simulation, what, frame.time);
    const [arrival = null, again = null] = toForesee(events, envelope, fate).map(told);
    yield { envelope, fate, why: whyMessage(frame, events, envelope, fate, { arrival, again }) };
  }
}
