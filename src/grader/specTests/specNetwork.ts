/** Gives a spec test control of the network: which nodes are connected, and which messages are delivered, dropped or held back. */
import type { NodeId } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/ids.ts';
import { GraderTestRun } from '../testRun.ts';
import { SPEC_TEST_LATENCY_MS } from './specSetup.ts';

export class SpecTestNetwork extends GraderTestRun {
  readonly ids: readonly NodeId[] = this.simulation.setup.cluster.voters;
  #connectedGroup = this.ids.join();
  #intercept: ((envelope: Envelope) => void) | null = null;

  protected get isHoldingBack(): boolean {
    return this.#intercept !== null;
  }

  inFlight(from?: NodeId, to?: NodeId): Envelope[] {
    return this.simulation
      .inFlight()
      .filter(
        ({ message, deliverAt }) => deliverAt !== null && message.from === (from ?? message.from) && message.to === (to ?? message.to),
      );
  }

  othersThan(...ids: NodeId[]): NodeId[] {
    return this.ids.filter((id) => !ids.includes(id));
  }

  /** Returns the other nodes that this node's messages can currently reach. */
  protected reachedBy(id: NodeId): NodeId[] {
    const { cuts } = this.simulation.conditions;
    return this.othersThan(id).filter((other) => !cuts.some(({ from, to }) => from === id && to === other));
  }

  protected reachesMajority(id: NodeId): boolean {
    return 2 * (this.reachedBy(id).length + 1) > this.ids.length;
  }

  /** Connects the given nodes to each other, and isolates all others. */
  connectOnly(...group: NodeId[]): void {
    const together = group.toSorted().join();
    if (together === this.#connectedGroup) return;
    this.#connectedGroup = together;
    this.tryCommand(
      group.length === this.ids.length ? { type: 'heal', links: null } : { type: 'partition', groups: group.length > 1 ? [group] : [] },
    );
  }

  partition(...groups: NodeId[][]): void {
    this.#connectedGroup = '|';
    this.tryCommand({ type: 'partition', groups });
  }

  /**
   * Heals the network and stops holding back messages. A test uses this just before it ends, to see what the code would do in
   * good conditions.
   */
  healAll(): void {
    this.#intercept = null;
    this.connectOnly(...this.ids);
  }

  drop(from: NodeId, to?: NodeId): void {
    for (const { id } of this.inFlight(from, to)) this.tryCommand({ type: 'drop', message: id });
  }

  wait(ms: number): void {
    const until = this.now + ms;
    while (this.step(until));
  }

  /** Advances time by one network latency per round, so that the messages in flight arrive. */
  deliverInFlight(times = 1): void {
    for (let i = 0; i < times; i += 1) {
      if (this.#intercept !== null) this.inFlight().forEach(this.#intercept);
      this.wait(SPEC_TEST_LATENCY_MS);
    }
  }

  /**
   * Delivers a request from an earlier term, and returns whether its receiver has replied. Figure 2 asks for a refusal, but ignoring
   * the request is like losing that refusal, so it gets only a remark.
   */
  deliverStaleRequest(from: NodeId, to: NodeId): boolean {
    let arrival: EventId | undefined;
    this.simulation.onEvent(({ id, kind, node }) => {
      if (kind === 'deliver' && node === to) arrival ??= id;
    });
    this.deliverInFlight();
    if (this.inFlight(to, from).length > 0) return true;
    if (arrival !== undefined)
      this.remark ??= this.createFinding({ kind: 'unsent', node: to, to: [from], isReply: true }, 'differs', { event: arrival, node: to });
    return false;
  }

  /** Delivers messages until none is in flight, `isDone` returns true, or `maxRounds` rounds have passed. */
  exchangeMessages(isDone: () => boolean = () => false, maxRounds = 12): void {
    for (let hops = 0; hops < maxRounds && !isDone() && this.inFlight().length > 0; hops += 1) this.deliverInFlight();
  }

  /**
   * Holds back the messages from one node to another while `meanwhile` runs, and returns their ids for `release`. With 'copies',
   * the originals are delivered and duplicates are held.
   */
  holdBack(what: 'messages' | 'copies', from: NodeId, to: NodeId, meanwhile: () => void): MessageId[] {
    const heldIds: MessageId[] = [];
    const seenIds = new Set<MessageId>();
    const intercept = ({ id, message }: Envelope): void => {
      if (message.from !== from || message.to !== to || seenIds.has(id)) return;
      seenIds.add(id);
      if (what === 'copies') this.tryCommand({ type: 'duplicate', message: id });
      const held = what === 'copies' ? this.inFlight(from, to).findLast(({ copyOf }) => copyOf === id)?.id : id;
      if (held !== undefined && this.tryCommand({ type: 'hold', message: held })) heldIds.push(held);
    };
    this.#intercept = intercept;
    meanwhile();
    this.inFlight().forEach(intercept);
    this.#intercept = null;
    return heldIds;
  }
}
