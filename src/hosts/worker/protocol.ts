/** Defines and encodes the messages between `WorkerHost` and a node's worker. Each node has its own `MessagePort`. */
import type { NodeStartParams } from '../../raft/node.ts';
import type { NodeInput, NodeStepEffects } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { DeduplicatingEntryCodec, EncodedMessage, EncodedDiskWrite } from '../../trace/deduplicatingEntryCodec.ts';
import type { NodeMemoryPatch } from './memoryPatch.ts';
import type { Diagnostic } from '../../trace/userCodeReport.ts';

/** The first message to a node's worker, posted to the worker itself. It hands over the port used for all later messages. */
export interface MessagePortHandover {
  readonly port: MessagePort;
}

/**
 * A request from the host to a node's worker. `start` and `adopt` are sent by structured cloning. Steps, of which there are
 * thousands per second, are sent as JSON text, which costs half as much for such small objects and can represent all their data.
 */
export type NodeWorkerRequest =
  | { readonly op: 'start'; readonly start: NodeStartParams; readonly bugs: readonly string[] }
  | { readonly op: 'adopt'; readonly memory: RaftNode; readonly bugs: readonly string[] }
  /** A batch of `NodeInput`s, encoded by `encodeInputs`. */
  | string;

/** A worker's response to a `NodeWorkerRequest`. There is one per request, in order. After `failed`, the node runs no more steps. */
export type NodeWorkerResponse =
  | { readonly is: 'up'; readonly memory: RaftNode }
  | { readonly is: 'failed'; readonly error: string; readonly slip?: Diagnostic }
  /** One `NodeStepResult` per input that was handled, encoded by `encodeStepResults`. */
  | string;

/** The result of one step in a worker: its outcome, and the changes to the node's memory. */
export interface NodeStepResult {
  readonly outcome: NodeStepEffects;
  readonly patch: NodeMemoryPatch;
}

type MessageInput = Extract<NodeInput, { kind: 'message' }>;
type EncodedInput = Exclude<NodeInput, MessageInput> | (Omit<MessageInput, 'message'> & { readonly message: EncodedMessage });

/** A `NodeStepResult` as it is sent: log entries that the receiver already has are replaced with index ranges. */
interface EncodedStepResult {
  readonly outcome: Omit<NodeStepEffects, 'sendNow' | 'persist' | 'sendAfterPersist'> & {
    readonly sendNow: readonly EncodedMessage[];
    readonly persist: readonly EncodedDiskWrite[];
    readonly sendAfterPersist: readonly EncodedMessage[];
  };
  readonly patch: NodeMemoryPatch;
}

/**
 * Encodes a batch of inputs as JSON for a node's worker. Log entries that have crossed this port before, as tracked by `known`,
 * are sent as index ranges.
 */
export function encodeInputs(inputs: readonly NodeInput[], known: DeduplicatingEntryCodec): string {
  const encoded = inputs.map((input): EncodedInput =>
    input.kind === 'message' ? { ...input, message: known.encodeMessage(input.message) } : input,
  );
  return JSON.stringify(encoded);
}

/**
 * Decodes a batch of inputs for a node's worker, reversing `encodeInputs`. Every batch must be decoded, in order, so that
 * `known`, the record of log entries already sent, stays the same in sender and receiver.
 */
export function decodeInputs(text: string, known: DeduplicatingEntryCodec): readonly NodeInput[] {
  const encoded = JSON.parse(text) as EncodedInput[];
  return encoded.map((input) => (input.kind === 'message' ? { ...input, message: known.decodeMessage(input.message) } : input));
}

/** Encodes the results of a batch of steps as JSON, abbreviating log entries as `encodeInputs` does. */
export function encodeStepResults(results: readonly NodeStepResult[], known: DeduplicatingEntryCodec): string {
  const encoded = results.map(({ outcome, patch }): EncodedStepResult => {
    const persist = outcome.persist.map((write) => known.encodeWrite(write));
    const sendNow = outcome.sendNow.map((message) => known.encodeMessage(message));
    const sendAfterPersist = outcome.sendAfterPersist.map((message) => known.encodeMessage(message));
    forgetCompacted(persist, known);
    return { outcome: { ...outcome, persist, sendNow, sendAfterPersist }, patch };
  });
  return JSON.stringify(encoded);
}

/** Reverses `encodeStepResults`. Every batch must be decoded, in order, so that `known` stays the same at both ends of the port. */
export function decodeStepResults(text: string, known: DeduplicatingEntryCodec): readonly NodeStepResult[] {
  const encoded = JSON.parse(text) as EncodedStepResult[];
  return encoded.map(({ outcome, patch }): NodeStepResult => {
    const persist = outcome.persist.map((write) => known.decodeWrite(write));
    const sendNow = outcome.sendNow.map((message) => known.decodeMessage(message));
    const sendAfterPersist = outcome.sendAfterPersist.map((message) => known.decodeMessage(message));
    forgetCompacted(persist, known);
    return { outcome: { ...outcome, persist, sendNow, sendAfterPersist }, patch };
  });
}

/** Drops the entries covered by a new snapshot from `known`, since messages will soon stop carrying them. */
function forgetCompacted(writes: readonly Pick<EncodedDiskWrite, 'snapshot'>[], known: DeduplicatingEntryCodec): void {
  for (const { snapshot } of writes) if (snapshot !== null) known.dropThrough(snapshot.lastIncludedIndex);
}
