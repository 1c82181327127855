/** What travels between the network worker and a node worker, over that node's own port. */
import type { NodeStart } from '../../raft/node.ts';
import type { NodeInput, Outcome } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { KnownEntries, ToldMessage, ToldWrite } from '../../trace/knownEntries.ts';
import type { MemoryPatch } from './memoryPatch.ts';
import type { CodeSlip } from '../../trace/code.ts';

/** The first thing a node worker gets, by its global scope: the port for everything else. */
export interface PortHandover {
  readonly port: MessagePort;
}

/**
 * Starting and adopting go by structured cloning. Steps, of which there are
 * thousands a second, go as JSON text: it costs half as much for objects this
 * small, and they hold nothing that JSON can't say.
 */
export type ToNode =
  | { readonly op: 'start'; readonly start: NodeStart; readonly bugs: readonly string[] }
  | { readonly op: 'adopt'; readonly memory: RaftNode; readonly bugs: readonly string[] }
  /** A list of NodeInputs as JSON. */
  | string;

/** One answer for each ToNode, in order. After `failed` the node answers nothing any more. */
export type FromNode =
  | { readonly is: 'up'; readonly memory: RaftNode }
  | { readonly is: 'failed'; readonly error: string; readonly slip?: CodeSlip }
  /** A list of Stepped as JSON, one for each input that was handled. */
  | string;

/** What a step gave. */
export interface Stepped {
  readonly outcome: Outcome;
  readonly patch: MemoryPatch;
}

type MessageInput = Extract<NodeInput, { kind: 'message' }>;
type ToldInput = Exclude<NodeInput, MessageInput> | (Omit<MessageInput, 'message'> & { readonly message: ToldMessage });

/** Its lists of entries as the port's other end knows them. */
interface ToldStepped {
  readonly outcome: Omit<Outcome, 'sendNow' | 'persist' | 'sendAfterPersist'> & {
    readonly sendNow: readonly ToldMessage[];
    readonly persist: readonly ToldWrite[];
    readonly sendAfterPersist: readonly ToldMessage[];
  };
  readonly patch: MemoryPatch;
}

/** `known`: what went over this port before. */
export function encodeInputs(inputs: readonly NodeInput[], known: KnownEntries): string {
  const told = inputs.map((input): ToldInput =>
    input.kind === 'message' ? { ...input, message: known.tellMessage(input.message) } : input,
  );
  return JSON.stringify(told);
}

export function decodeInputs(text: string, known: KnownEntries): readonly NodeInput[] {
  const told = JSON.parse(text) as ToldInput[];
  return told.map((input) => (input.kind === 'message' ? { ...input, message: known.hearMessage(input.message) } : input));
}

export function encodeStepped(stepped: readonly Stepped[], known: KnownEntries): string {
  const told = stepped.map(({ outcome, patch }): ToldStepped => {
    const persist = outcome.persist.map((write) => known.tellWrite(write));
    const sendNow = outcome.sendNow.map((message) => known.tellMessage(message));
    const sendAfterPersist = outcome.sendAfterPersist.map((message) => known.tellMessage(message));
    forgetCompacted(persist, known);
    return { outcome: { ...outcome, persist, sendNow, sendAfterPersist }, patch };
  });
  return JSON.stringify(told);
}

export function decodeStepped(text: string, known: KnownEntries): readonly Stepped[] {
  const told = JSON.parse(text) as ToldStepped[];
  return told.map(({ outcome, patch }): Stepped => {
    const persist = outcome.persist.map((write) => known.hearWrite(write));
    const sendNow = outcome.sendNow.map((message) => known.hearMessage(message));
    const sendAfterPersist = outcome.sendAfterPersist.map((message) => known.hearMessage(message));
    forgetCompacted(persist, known);
    return { outcome: { ...outcome, persist, sendNow, sendAfterPersist }, patch };
  });
}

/** What a snapshot stands for is in nobody's message for long. */
function forgetCompacted(writes: readonly Pick<ToldWrite, 'snapshot'>[], known: KnownEntries): void {
  for (const { snapshot } of writes) if (snapshot !== null) known.forget(snapshot.lastIncludedIndex);
}
