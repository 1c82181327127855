// Turns the recorded events of a run into the steps of a manual-mode scenario, the last stage of building a schedule.
//
// Not every event needs a step. After each step, manual mode automatically completes disk writes and lets a resumed node drain
// its inbox. The writer checks whether the run did the same, and adds explicit steps only where it didn't. For example, if a node
// handles a message before its previous write is durable, the schedule switches to `{"disk": {"mode": "manual"}}`, and from there
// on each write has its own step. Consecutive deliveries share one step if a single filter selects exactly them.

import { unreachable } from '../../base/assert.ts';
import type { NodeId } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, MessageId, VirtualMs } from '../../trace/names.ts';
import type { StepDocument } from '../../trace/scenario.ts';
import { stepOf } from '../export/writeRun.ts';
import { Flight, gathered } from './flight.ts';
import type { Happening, Origins } from './record.ts';

// The events that manual mode runs automatically after a step: completing writes, and draining a resumed node's inbox.

/** An input that is waiting in a node's inbox because it arrived while the node was frozen. */
export type UnhandledInput =
  | { readonly kind: 'message'; readonly id: MessageId }
  /** The notification that a disk write has become durable. */
  | { readonly kind: 'disk'; readonly cause: EventId | null }
  | { readonly kind: 'request'; readonly command: RunCommand };

/** Returns true if this is the event in which the node handles the inbox item `waiting`. */
function isHandled(waiting: UnhandledInput, { event, opensRequest, completesWrite }: Happening): boolean {
  switch (waiting.kind) {
    case 'message':
      return event.kind === 'deliver' && event.message?.id === waiting.id;
    case 'disk':
      return event.kind === 'disk' && !completesWrite && event.cause === waiting.cause;
    case 'request':
      return event.kind === 'command' && opensRequest === null && event.command === waiting.command;
  }
}

/** Describes which events manual mode would run automatically after a schedule step. */
export interface AtOnce {
  /** The inbox that the node drains, if the step resumes it. Empty otherwise. */
  readonly inbox: readonly UnhandledInput[];
  /** True if disk writes complete automatically. */
  readonly writes: boolean;
  /** True if the events must also have exactly the step's virtual time. */
  readonly timed: boolean;
}

/**
 * Returns how many of the events after index `at` manual mode would run automatically. Null if the run differs from that, because
 * another event comes in between or an expected one is missing.
 */
function countAtOnce(happenings: readonly Happening[], at: number, { inbox, writes, timed }: AtOnce): number | null {
  const first = happenings[at];
  if (first === undefined) return null;
  let queue: { readonly node: NodeId | null; readonly is: (happening: Happening) => boolean }[] = inbox.map((waiting) => ({
    node: first.event.node,
    is: (happening) => isHandled(waiting, happening),
  }));
  const addWrites = ({ event: { id, node, persist } }: Happening): void => {
    const is = ({ completesWrite, event: { cause } }: Happening): boolean => completesWrite && cause === id;
    if (writes) persist.forEach(() => queue.push({ node, is }));
  };
  addWrites(first);
  let next = at;
  for (let due = queue.shift(); due !== undefined; due = queue.shift()) {
    next += 1;
    const happening = happenings[next];
    if (happening?.event.node !== due.node || !due.is(happening)) return null;
    if (timed && happening.event.time !== first.event.time) return null;
    if (happening.stops) queue = queue.filter(({ node }) => node !== due.node);
    else addWrites(happening);
  }
  return next - at;
}

// Converting single events to steps.

/** Options that control how recorded events are written as the steps of a schedule. */
export interface Manner {
  /**
   * The id of the event whose causal cone is being written. Null for a whole run, whose cut links and final messages in flight
   * are reproduced too.
   */
  readonly led: EventId | null;
  /** True if steps carry the run's virtual times, because the run depends on clock readings. */
  readonly timed: boolean;
  /** True if the original run was already in manual mode. */
  readonly fromManual: boolean;
  /** True if independent events may be reordered to save steps. */
  readonly gathers: boolean;
}

/** Returns true if a schedule has to reproduce this event. Commands without a lasting effect and clients' internal events are left out. */
export function isCarriedOver({ event, before, stops }: Happening, { timed, led }: Manner): boolean {
  const { kind, command, error, notes } = event;
  if (kind === 'client') return false;
  if (kind !== 'command') return true;
  // A command that couldn't be carried out also has an error, but it doesn't take the node down.
  if (command === null || (error !== null && !stops)) return false;
  // The event that the user asked about is kept even if it has no effect.
  const asked = event.id === led;
  switch (command.type) {
    // These control the automatic behaviour of messages, writes and clients, which a schedule doesn't have.
    case 'network':
    case 'disk':
    case 'slow':
    case 'startClient':
    case 'stopClient':
    case 'delay':
    case 'hold':
    case 'duplicate':
    // The event that results from the command gets the step instead.
    case 'deliver':
    case 'write':
    case 'take':
      return false;
    case 'clockRate':
    case 'advance':
      return timed || asked;
    case 'heartbeat':
      return before?.leads === true || asked;
    case 'campaign':
      return asked || notes.every(({ what }) => what !== 'campaignIgnored');
    case 'pause':
      // Skip a manual freeze of a process that had already stalled.
      return before?.status !== 'paused' || event.refused !== undefined;
    case 'code':
    case 'crash':
    case 'restart':
    case 'resume':
    case 'timer':
    case 'compact':
    case 'addNode':
    case 'propose':
    case 'read':
    case 'change':
    case 'transfer':
    case 'partition':
    case 'cut':
    case 'heal':
    case 'drop':
      return true;
    default:
      return unreachable(command);
  }
}

/** Returns the step that repeats a user's command, or null if none is needed. */
function commandStep(command: RunCommand, happening: Happening, manner: Manner, inboxWaits: boolean): StepDocument | null {
  switch (command.type) {
    case 'resume':
      return inboxWaits ? { resume: command.node, inbox: 'waits' } : { resume: command.node };
    case 'advance':
      // A timer that becomes due gets a step of its own.
      return stepOf({ ...command, look: false });
    case 'timer':
      return command.which === 'due' && !manner.timed ? dueStep(command, happening, manner) : stepOf(command);
    default:
      return stepOf(command);
  }
}

/**
 * Returns the step for a "fire due timers" command in a schedule without times: the timer that actually fired. If none did, there
 * is no step, unless this is the event that the user asked about.
 */
function dueStep({ node }: Extract<RunCommand, { type: 'timer' }>, happening: Happening, manner: Manner): StepDocument | null {
  const { id, notes } = happening.event;
  const fired = notes.some(({ what }) => what === 'heartbeatSent' || what === 'electionStarted' || what === 'campaignIgnored');
  if (fired) return timerStep(happening, manner);
  return id === manner.led ? { timer: node, which: 'clock' } : null;
}

/**
 * Returns the step for an expired timer. In a schedule without times, deadlines are meaningless, so the step names the timer. In
 * one with times, the node's clock reads as it did in the run, so timers that were due together fire together.
 */
function timerStep({ event, before, clockDue }: Happening, { timed, fromManual }: Manner): StepDocument | null {
  const { node } = event;
  if (node === null) return null;
  if (fromManual && event.kind === 'timer') return { timer: node, which: 'clock' };
  if (!timed) {
    if (before?.leads === true) return { heartbeat: node };
    return before?.mayCampaign === true ? { campaign: node } : { timer: node, which: 'election' };
  }
  // A step that names the election timer would start an election regardless of the last contact with the leader.
  if (clockDue || event.notes.some(({ what }) => what === 'contactChecked')) return { timer: node };
  return { timer: node, which: before?.leads === true ? 'heartbeat' : 'election' };
}

// Converting the whole sequence of events to steps.

/** The maximum number of messages that one step delivers or drops. */
const MOST_AT_ONCE = 16;

/** Returns the manual-mode scenario steps that reproduce `events`. */
export function writeSteps(happenings: readonly Happening[], origins: Origins, manner: Manner): readonly StepDocument[] {
  return new ScheduleWriter(happenings, origins, manner).write();
}

class ScheduleWriter {
  readonly #happenings: readonly Happening[];
  readonly #manner: Manner;
  readonly #flight: Flight;
  readonly #inboxes = new Map<NodeId, UnhandledInput[]>();
  /** The messages that have left the network for a frozen node's inbox. */
  readonly #arrived = new Set<MessageId>();
  /** The lost messages for which no `drop` step has been written yet. */
  #lost: MessageId[] = [];
  readonly #steps: StepDocument[] = [];
  #now: VirtualMs = 0;
  /** True once the disk is in manual mode, where every write has its own step. */
  #byHand = false;

  constructor(happenings: readonly Happening[], origins: Origins, manner: Manner) {
    this.#manner = manner;
    this.#flight = new Flight(happenings, origins, manner.led === null);
    const carried = happenings.filter((happening) => isCarriedOver(happening, manner));
    this.#happenings = manner.gathers ? gathered(carried) : carried;
  }

  write(): readonly StepDocument[] {
    for (let at = 0; at < this.#happenings.length;) at += this.#write(at);
    this.#drop();
    const last = this.#happenings.at(-1);
    if (last !== undefined && this.#manner.led === null) for (const id of this.#flight.lacking()) this.#duplicate(last, id);
    return this.#steps;
  }

  /** Writes the step for the event at index `at`. Returns the number of events covered, including those that follow automatically. */
  #write(at: number): number {
    const happening = this.#happenings[at];
    if (happening === undefined) return 1;
    if (!isLoss(happening)) this.#drop();
    let followers = this.#followers(at);
    if (followers === null && !this.#byHand) {
      // Switch the disk to manual mode at the first write that isn't durable immediately.
      this.#byHand = true;
      this.#put({ disk: { mode: 'manual' } }, happening);
      followers = this.#followers(at);
    }
    const end = at + 1 + (followers ?? 0);
    if (this.#arrives(happening)) return this.#deliver(at, end);
    this.#tell(happening, followers === null);
    this.#follow(at, end);
    return end - at;
  }

  #followers(at: number): number | null {
    const { event, before } = this.#happenings[at] as Happening;
    const goesOn = event.command?.type === 'resume' && before?.status === 'paused';
    const inbox = goesOn ? this.#inboxOf(event.node) : [];
    return countAtOnce(this.#happenings, at, { inbox, writes: !this.#byHand, timed: this.#manner.timed });
  }

  /** Returns true if a message leaves the network in this event. */
  #arrives({ event: { kind, message } }: Happening): boolean {
    return (kind === 'deliver' || kind === 'inbox') && message !== null && !this.#arrived.has(message.id);
  }

  /** Writes the step for one event, if it needs one. */
  #tell(happening: Happening, inboxWaits: boolean): void {
    const { event, before, completesWrite } = happening;
    const node = event.node ?? '';
    const paused = before?.status === 'paused';
    switch (event.kind) {
      case 'lost':
        if (event.message !== null) this.#lose(event.message.id);
        return;
      case 'disk':
        if (completesWrite) this.#put({ write: node }, happening);
        if (completesWrite && paused) this.#inboxOf(node).push({ kind: 'disk', cause: event.cause });
        if (!completesWrite && !paused) this.#takeFromInbox(happening);
        return;
      case 'deliver':
        this.#takeFromInbox(happening);
        return;
      case 'timer':
        this.#put(timerStep(happening, this.#manner), happening);
        return;
      case 'command':
        this.#tellCommand(happening, inboxWaits);
        return;
      case 'inbox':
      case 'client':
        return;
    }
  }

  #tellCommand(happening: Happening, inboxWaits: boolean): void {
    const { event, before, opensRequest } = happening;
    const { command, node } = event;
    if (command === null) return;
    if (command.type === 'drop') return this.#lose(command.message);
    if (isRequest(command.type) && opensRequest === null) return this.#takeFromInbox(happening);
    this.#put(commandStep(command, happening, this.#manner, inboxWaits), happening);
    if (opensRequest !== null && before?.status === 'paused') this.#inboxOf(node).push({ kind: 'request', command });
  }

  /**
   * Writes one `deliver` step for as many consecutive deliveries as one filter can select, and returns the number of events
   * covered. `firstEnd` is the index after the first delivery and its automatic follow-up events.
   */
  #deliver(at: number, firstEnd: number): number {
    const first = this.#happenings[at] as Happening;
    const ids = [messageOf(first)];
    const ends = [firstEnd];
    if (this.#flight.needsCopy(ids[0] as MessageId)) this.#duplicate(first, ids[0] as MessageId);
    for (let next = firstEnd; ids.length < MOST_AT_ONCE; next = ends.at(-1) as number) {
      const end = this.#joins(next, first);
      if (end === null) break;
      ids.push(messageOf(this.#happenings[next] as Happening));
      ends.push(end);
    }
    let filter = this.#flight.take(ids);
    while (filter === null) {
      ids.pop();
      ends.pop();
      filter = this.#flight.take(ids);
    }
    const end = ends.at(-1) as number;
    this.#put({ deliver: filter }, first);
    for (const id of ids) this.#flight.arrived(id);
    this.#follow(at, end);
    return end - at;
  }

  /**
   * Returns the index after the delivery at `at` and its automatic follow-up events, if it can share a step with `first`.
   * Otherwise null.
   */
  #joins(at: number, first: Happening): number | null {
    const happening = this.#happenings[at];
    if (happening === undefined || !this.#arrives(happening)) return null;
    // For readability, a step delivers only one type of message.
    if (happening.event.message?.message.type !== first.event.message?.message.type) return null;
    if (this.#manner.timed && happening.event.time !== first.event.time) return null;
    const id = messageOf(happening);
    if (!this.#flight.has(id) || this.#flight.needsCopy(id)) return null;
    const followers = this.#followers(at);
    return followers === null ? null : at + 1 + followers;
  }

  /** Updates the inboxes and the messages in flight with the effects of the events from index `from` up to `end`. */
  #follow(from: number, end: number): void {
    for (const happening of this.#happenings.slice(from, end)) {
      const { event, before, stops } = happening;
      const inbox = this.#inboxOf(event.node);
      // A node that is frozen again doesn't learn of the write, so the notification stays in its inbox.
      const waitsOn = event.kind === 'disk' && before?.status === 'paused';
      const handled = waitsOn ? -1 : inbox.findIndex((waiting) => isHandled(waiting, happening));
      if (handled >= 0) inbox.splice(handled, 1);
      if (event.kind === 'inbox' && this.#arrives(happening)) {
        inbox.push({ kind: 'message', id: messageOf(happening) });
        this.#arrived.add(messageOf(happening));
      }
      if (stops) inbox.splice(0);
      // A command on a message sends only that same message or a copy of it, which the tracker accounts for separately.
      const sent = event.message !== null && event.kind === 'command' ? [] : event.sent;
      for (const id of this.#flight.post(sent)) this.#lose(id);
    }
  }

  #lose(id: MessageId): void {
    if (this.#flight.isDropped(id)) this.#lost.push(id);
  }

  /** Writes `drop` steps for the messages lost since the last step, with as many per step as one filter can select. */
  #drop(): void {
    let left = this.#flight.inOrder(this.#lost);
    this.#lost = [];
    while (left.length > 0) {
      let count = Math.min(left.length, MOST_AT_ONCE);
      let filter = this.#flight.take(left.slice(0, count));
      while (filter === null) filter = this.#flight.take(left.slice(0, (count -= 1)));
      this.#steps.push({ drop: filter });
      left = left.slice(count);
    }
  }

  #duplicate(happening: Happening, id: MessageId): void {
    this.#put({ duplicate: this.#flight.copy(id) }, happening);
  }

  #takeFromInbox(happening: Happening): void {
    const { node } = happening.event;
    const nth = 1 + this.#inboxOf(node).findIndex((waiting) => isHandled(waiting, happening));
    if (node === null || nth === 0) return;
    this.#put(nth === 1 ? { take: node } : { take: node, nth }, happening);
  }

  #inboxOf(node: NodeId | null): UnhandledInput[] {
    const inbox = this.#inboxes.get(node ?? '') ?? [];
    this.#inboxes.set(node ?? '', inbox);
    return inbox;
  }

  #put(step: StepDocument | null, happening: Happening): void {
    if (step === null) return;
    const { time } = happening.event;
    const moves = this.#manner.timed && time > this.#now;
    if (moves) this.#now = time;
    this.#steps.push(moves ? { ...step, at: time } : step);
  }
}

function isLoss({ event: { kind, command } }: Happening): boolean {
  return kind === 'lost' || command?.type === 'drop';
}

function messageOf({ event: { message } }: Happening): MessageId {
  return message?.id ?? 0;
}

function isRequest(type: string): boolean {
  return type === 'propose' || type === 'read' || type === 'change' || type === 'transfer';
}
