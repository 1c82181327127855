/** Encodes the simulation worker's updates for the transfer to the page, and decodes them there. */
import type { LogIndex } from '../../raft/types.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import { DeduplicatingEntryCodec } from '../../trace/deduplicatingEntryCodec.ts';
import type { NodeDelta } from './runUpdates.ts';
import type { EngineUpdate, EncodedEnvelope, EncodedEvent, EncodedNodeDelta, EncodedUpdate } from './engineProtocol.ts';

/**
 * Encodes and decodes the simulation worker's updates to the page, so that each log entry crosses the worker boundary only once.
 *
 * Events can contain whole logs, so the same entries would otherwise be copied many times. The worker and the page each hold one
 * instance, which remembers the entries transferred so far (see `trace/deduplicatingEntryCodec.ts`). The two instances stay in sync only
 * because `encode` and `decode` visit an update's parts in the same order, and every update is decoded exactly once. As a side
 * effect, the page holds one object per entry, shared by all logs and messages.
 */
export class EngineUpdateCodec {
  readonly #known = new DeduplicatingEntryCodec();
  /** Each node's last known snapshot index, in cluster order. */
  #snapshotIndexes: LogIndex[] = [];

  /** Encodes an update on the engine's side, for `decode` on the page's side. */
  encode(update: EngineUpdate): EncodedUpdate {
    const known = this.#known;
    const nodes = update.nodes.map((node): EncodedNodeDelta | null =>
      node === null || node.log === null
        ? (node as EncodedNodeDelta | null)
        : { ...node, log: { ...node.log, append: known.encode(node.log.append) } },
    );
    const envelope = memoize((each: Envelope): EncodedEnvelope => ({ ...each, message: known.encodeMessage(each.message) }));
    const events = update.events?.events.map((event): EncodedEvent => ({
      ...event,
      message: event.message === null ? null : envelope(event.message),
      sent: event.sent.map(envelope),
      persist: event.persist.map((write) => known.encodeWrite(write)),
    }));
    const { inFlight, ...frame } = update.frame;
    const encoded = {
      ...update,
      nodes,
      events: update.events === null ? null : { ...update.events, events: events ?? [] },
      frame: inFlight === undefined ? frame : { ...frame, inFlight: inFlight.map(envelope) },
    };
    this.#forgetCompacted(update);
    return encoded;
  }

  decode(encoded: EncodedUpdate): EngineUpdate {
    const known = this.#known;
    const nodes = encoded.nodes.map((node): NodeDelta | null =>
      node === null || node.log === null
        ? (node as NodeDelta | null)
        : { ...node, log: { ...node.log, append: known.decode(node.log.append) } },
    );
    const envelope = memoize((each: EncodedEnvelope): Envelope => ({ ...each, message: known.decodeMessage(each.message) }));
    const events = encoded.events?.events.map((event): TraceEvent => ({
      ...event,
      message: event.message === null ? null : envelope(event.message),
      sent: event.sent.map(envelope),
      persist: event.persist.map((write) => known.decodeWrite(write)),
    }));
    const { inFlight, ...frame } = encoded.frame;
    const update = {
      ...encoded,
      nodes,
      events: encoded.events === null ? null : { ...encoded.events, events: events ?? [] },
      frame: inFlight === undefined ? frame : { ...frame, inFlight: inFlight.map(envelope) },
    };
    this.#forgetCompacted(update);
    return update;
  }

  /** Forgets the entries that every node has compacted, because no message will carry them again. */
  #forgetCompacted({ nodes }: Pick<EngineUpdate, 'nodes'>): void {
    this.#snapshotIndexes = nodes.map((node, i) => node?.facts.snapshotIndex ?? this.#snapshotIndexes[i] ?? 0);
    this.#known.dropThrough(Math.min(...this.#snapshotIndexes));
  }
}

/**
 * Caches `make` by the identity of its argument. One envelope can appear as sent, delivered and in flight within an update, and
 * must remain one object after encoding or decoding.
 */
function memoize<From extends object, To>(make: (from: From) => To): (from: From) => To {
  const made = new Map<From, To>();
  return (from) => {
    const known = made.get(from);
    if (known !== undefined) return known;
    const now = make(from);
    made.set(from, now);
    return now;
  };
}
