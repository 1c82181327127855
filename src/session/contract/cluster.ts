/** One cluster on show: an engine's run at a moment of it, and what can be asked of it. What shows a cluster takes one of these. */
import type { StoreApi } from 'zustand/vanilla';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { Supposition } from '../../simulation/suppose.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId, VirtualMs } from '../../trace/names.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { CommandResult } from './engineProtocol.ts';
import type { RefusedCommand, SetupChange } from './comparing.ts';
import type { Foresight, NodeChange } from './foresight.ts';
import type { Frame, RunStory } from './frame.ts';
import type { HandlerQuestion, HandlerRun } from './pageCode.ts';

/** What is selected, in every view of the cluster at once. */
export type Selection =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'entry'; readonly node: NodeId; readonly index: LogIndex }
  | { readonly kind: 'event'; readonly event: EventId }
  | { readonly kind: 'link'; readonly a: NodeId; readonly b: NodeId };

/** How a cluster comes of the page's first one. */
export interface Derived {
  readonly change: SetupChange;
  /** Commands that only the first could carry out, oldest first. */
  readonly refused: readonly RefusedCommand[];
}

export interface ClusterState {
  readonly setup: RunSetup;
  /** The setup that the run was opened with. It stays when only the code changes, and so does what a view has made of the run. */
  readonly openedAs?: RunSetup;
  /** The run's name, when it came from a scenario. */
  readonly title: string | null;
  /** What it tells; null: it is no scenario. */
  readonly story: RunStory | null;
  readonly frame: Frame;
  readonly events: readonly TraceEvent[];
  /** How each node stood before the first of the events, then what changed, in order. */
  readonly changes: readonly NodeChange[];
  readonly selection: Selection | null;
  /** Null: it is the page's first. */
  readonly derived: Derived | null;
}

export interface Cluster {
  /** Written only by the cluster itself; features read it with selectors. */
  readonly store: StoreApi<ClusterState>;

  /**
   * Records and carries out one command now; in the past, this starts a branch.
   * Gives what it became, once that is on show; null: it is no part of the run,
   * and the page has said why.
   */
  command(command: RunCommand): Promise<CommandResult | null>;
  /** The moment after `event`; with `time`, as long after it as that says, while nothing else happens. */
  seekEvent(event: EventId, time?: VirtualMs): void;
  /** What each of these would do now, in order; null: it can't happen now. Changes nothing. */
  foresee(what: readonly Supposition[]): Promise<readonly (Foresight | null)[]>;
  /** What event `event` of the run would have been with this bug of the zoo; null: just what it was. */
  eventWith(event: EventId, bug: string): Promise<TraceEvent | null>;
  /** The lines of somebody's code that ran in an event, or that made a message; null: none did. Rejects if the engine can't say. */
  handlerRun(of: HandlerQuestion): Promise<HandlerRun | null>;
  /** What was done so far, as a scenario document. Rejects with a sentence when that can't be, or was called off. */
  exportScenario(): Promise<string>;
  /**
   * The run up to the cursor as a scenario of manual mode: every delivery, loss, timer and write a step. With
   * `event` only what led to that one. @throws with a sentence when that is too much, or hasn't happened
   */
  exportSchedule(event: EventId | null): Promise<string>;
  /** One thing is selected on the page, in one of its clusters; null: nothing. */
  select(selection: Selection | null): void;
}
