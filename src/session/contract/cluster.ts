/**
 * Defines `Cluster`, the interface through which UI components read one simulated cluster and send it commands. The page has one
 * cluster, or two during a comparison.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { HypotheticalInput } from '../../simulation/hypothetical.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { CommandResultIds } from './engineProtocol.ts';
import type { SecondClusterRefusedCommand, ComparisonSetupChange } from './comparison.ts';
import type { SeparateCommands } from './separateCommands.ts';
import type { DryRunResult, NodeRoleChange } from './dryRun.ts';
import type { Frame } from './frame.ts';
import type { RunStory } from './runStory.ts';
import type { HandlerTraceQuery, HandlerExecutionTrace } from './pageCode.ts';

/** The item that the user has selected. All views of a cluster share one selection. */
export type ClusterSelection =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'entry'; readonly node: NodeId; readonly index: LogIndex }
  /** With `followsCursor`, the selection follows the cursor backwards too, and not only forwards. */
  | { readonly kind: 'event'; readonly event: EventId; readonly followsCursor?: true }
  | { readonly kind: 'link'; readonly a: NodeId; readonly b: NodeId };

/** Describes how the second of two clusters that are compared side by side is derived from the first. */
export interface ComparisonClusterDifferences {
  readonly change: ComparisonSetupChange;
  /** Commands of the first cluster that this cluster could not carry out, oldest first. */
  readonly refused: readonly SecondClusterRefusedCommand[];
  readonly separate: SeparateCommands;
}

/**
 * The state of one cluster that the UI renders: its starting configuration, its state at the playback position (`Frame`), nearby
 * events and the selection.
 */
export interface ClusterState {
  readonly setup: RunSetup;
  /**
   * The setup that the run was opened with. Unlike `setup`, it stays the same object when only the user's code changes, so views
   * can compare it to decide when to reset their own state.
   */
  readonly openedAs?: RunSetup;
  /** The run's name, if it came from a scenario. */
  readonly title: string | null;
  /** The run's narration. Null if the run has none, as in free play. */
  readonly story: RunStory | null;
  /** True while a comparison shows its own text in place of the story. Playback then ignores the story's stops. */
  readonly isStoryHidden?: boolean;
  readonly frame: Frame;
  readonly events: readonly TraceEvent[];
  /** Each node's status, role and term before the first of `events`, followed by every later change in order. */
  readonly changes: readonly NodeRoleChange[];
  readonly selection: ClusterSelection | null;
  /** Null for the page's first cluster, which is not derived from another. */
  readonly derived: ComparisonClusterDifferences | null;
}

/** One simulated cluster as UI components use it: a store to read, and methods that act on its run or query its simulation worker. */
export interface ClusterHandle {
  /** Only the cluster writes to this store. UI features read it with selectors. */
  readonly store: StoreApi<ClusterState>;

  /**
   * Records and carries out a command at the displayed moment. If that moment is in the past, this starts a new branch. Resolves
   * once the result is displayed, with null if the command did not become part of the run (the page has then shown the reason).
   */
  command(command: RunCommand): Promise<CommandResultIds | null>;
  /** Moves the cursor to just after `event`. With `time`, the clock also advances to that time, but not beyond the next event. */
  seekEvent(event: EventId, time?: VirtualMs): void;
  /**
   * Reports what each input would do at the displayed moment, without changing the run. A result is null if its input cannot
   * happen now.
   */
  dryRun(what: readonly HypotheticalInput[]): Promise<readonly (DryRunResult | null)[]>;
  /** Computes how `event` would have turned out with the known bug `bug` switched on. Null if the bug makes no difference. */
  eventWithBug(event: EventId, bug: string): Promise<TraceEvent | null>;
  /**
   * Returns the lines of user code that ran in an event, or that created a message. Null if none ran. Rejects if the engine
   * cannot answer.
   */
  handlerRun(of: HandlerTraceQuery): Promise<HandlerExecutionTrace | null>;
  /** Exports the run so far as a scenario document. Rejects with a user-facing message if that is impossible or was cancelled. */
  exportScenario(): Promise<string>;
  /**
   * Exports the run up to the cursor as a manual-mode scenario, in which every delivery, loss, timer and disk write is an
   * explicit step. With `event`, only the steps that led to that event are included.
   * @throws with a user-facing message if the run is too long or `event` has not happened yet
   */
  exportSchedule(event: EventId | null): Promise<string>;
  /** Sets the selection, or clears it with null. The page has at most one selected item across both clusters. */
  select(selection: ClusterSelection | null): void;
}
