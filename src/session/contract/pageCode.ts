/** What can be asked of the page about runs with somebody's own code. They play in the sandbox (session/sandbox). */
import type { CodeTrace } from '../../trace/code.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { ClusterCode } from '../../trace/run.ts';
import type { Moment } from './comparing.ts';
import type { Refused } from './refused.ts';

/** A run that waits to be opened, or a command that waits to be given, until the reader lets its code run. */
export interface HeldCode {
  /** What hasn't run yet, to be shown. At least one. */
  readonly codes: readonly ClusterCode[];
  /** `foreign`: it came from outside. `stopped`: it ran before and had to be ended, or took the page down with it. */
  readonly why: 'foreign' | 'stopped';
  /** The reader's click. These texts are trusted from now on. */
  run(): void;
  /** The page stays as it is, and whoever asked for the run hears that it was refused. */
  drop(): void;
}

/**
 * `done`: the run has the code now. `overtaken`: a newer text or another run came first. `stopped`: the code didn't come back and was
 * ended, which the caller has to say. `failed`: something else, and the page has said what. In all but the first case the run is as it was.
 */
export type RemakeEnd = 'done' | 'overtaken' | 'stopped' | 'failed';

/** An event, or a message with the event that put it on the network. */
export type HandlerQuestion = { readonly event: EventId } | { readonly message: Pick<Envelope, 'id' | 'sentBy' | 'copyOf'> };

/** One run of a handler of somebody's code. */
export interface HandlerRun {
  readonly event: EventId;
  readonly trace: CodeTrace;
  /** The events in which the same handler ran at the same node before and after; null: there is none. */
  readonly earlier: EventId | null;
  readonly later: EventId | null;
}

/** Code that is handed in here is the reader's own, and trusted from then on. */
export interface PageCode {
  /**
   * Makes the run on show again with this code (null: with the core): the same seed, commands, moment and selection, and it plays on if it
   * was playing. It stays the same run for undo, history and kept runs.
   */
  remake(code: ClusterCode | null): Promise<RemakeEnd>;
}

/** What a recorded command meant, told so that a run with other code can be given the same. */
export interface PlannedCommand {
  readonly time: VirtualMs;
  /** As in a Moment. */
  readonly events: number | null;
  readonly command: RunCommand;
  /** It names the node that led then. */
  readonly isForLeader: boolean;
  /** Of a command about a message: those of its type that were on its link. */
  readonly among: readonly Envelope[];
  /** Why the run that was made last doesn't have it; null: it does. */
  readonly leftOut: Refused | { readonly kind: 'ofOldCode' } | null;
}

export interface BranchPlan {
  readonly commands: readonly PlannedCommand[];
  /** Where the branch begins. */
  readonly parts: Moment;
}
