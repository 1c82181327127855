/**
 * Updates as they travel from the engine to the page. Events hold whole logs, the same entries again and again: each is sent once
 * (see trace/knownEntries.ts), and the page has it once, whichever logs and messages hold it.
 */
import type { LogIndex } from '../../raft/types.ts';
import { KnownEntries } from '../../trace/knownEntries.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import type { NodeDelta } from './runUpdates.ts';
import type { EngineUpdate, ToldEnvelope, ToldEvent, ToldNode, ToldUpdate } from './engineProtocol.ts';

/** What one end knows of the other. Both go through an update in the same order. */
export class KnownRun {
  readonly #known = new KnownEntries();
  /** Of each node, up to where a snapshot stands for its log. */
  #compacted: LogIndex[] = [];

  /** For the page's `hear`. */
  tell(update: EngineUpdate): ToldUpdate {
    const known = this.#known;
    const nodes = update.nodes.map((node): ToldNode | null =>
      node === null || node.log === null
        ? (node as ToldNode | null)
        : { ...node, log: { ...node.log, append: known.tell(node.log.append) } },
    );
    const envelope = once((each: Envelope): ToldEnvelope => ({ ...each, message: known.tellMessage(each.message) }));
    const events = update.events?.events.map((event): ToldEvent => ({
      ...event,
      message: event.message === null ? null : envelope(event.message),
      sent: event.sent.map(envelope),
      persist: event.persist.map((write) => known.tellWrite(write)),
    }));
    const { inFlight, ...frame } = update.frame;
    const told = {
      ...update,
      nodes,
      events: update.events === null ? null : { ...update.events, events: events ?? [] },
      frame: inFlight === undefined ? frame : { ...frame, inFlight: inFlight.map(envelope) },
    };
    this.#forget(update);
    return told;
  }

  hear(told: ToldUpdate): EngineUpdate {
    const known = this.#known;
    const nodes = told.nodes.map((node): NodeDelta | null =>
      node === null || node.log === null
        ? (node as NodeDelta | null)
        : { ...node, log: { ...node.log, append: known.hear(node.log.append) } },
    );
    const envelope = once((each: ToldEnvelope): Envelope => ({ ...each, message: known.hearMessage(each.message) }));
    const events = told.events?.events.map((event): TraceEvent => ({
      ...event,
      message: event.message === null ? null : envelope(event.message),
      sent: event.sent.map(envelope),
      persist: event.persist.map((write) => known.hearWrite(write)),
    }));
    const { inFlight, ...frame } = told.frame;
    const update = {
      ...told,
      nodes,
      events: told.events === null ? null : { ...told.events, events: events ?? [] },
      frame: inFlight === undefined ? frame : { ...frame, inFlight: inFlight.map(envelope) },
    };
    this.#forget(update);
    return update;
  }

  /** What all nodes have compacted comes in no message any more. */
  #forget({ nodes }: Pick<EngineUpdate, 'nodes'>): void {
    this.#compacted = nodes.map((node, i) => node?.facts.snapshotIndex ?? this.#compacted[i] ?? 0);
    this.#known.forget(Math.min(...this.#compacted));
  }
}

/** An envelope may be among what was sent, what arrived and what is under way: it is the same object on the other side, too. */
function once<From extends object, To>(make: (from: From) => To): (from: From) => To {
  const made = new Map<From, To>();
  return (from) => {
    const known = made.get(from);
    if (known !== undefined) return known;
    const now = make(from);
    made.set(from, now);
    return now;
  };
}
