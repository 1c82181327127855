/** The part of the page's interface for runs that contain user code. Such runs are simulated in a sandbox (see session/sandbox). */
import type { CodeTrace } from '../../trace/userCodeReport.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ClusterUserCode } from '../../trace/run.ts';
import type { RunIndependentPosition } from './comparison.ts';
import type { EngineRefusalReason } from './refusalReason.ts';

/** A run or a command that is on hold until the user allows the code in it to be executed. */
export interface CodeAwaitingConsent {
  /** The code that needs consent, to be shown to the user. Never empty. */
  readonly codes: readonly ClusterUserCode[];
  /** `foreign`: the code came from outside, such as a link. `stopped`: it ran before and had to be terminated, or crashed the page. */
  readonly why: 'foreign' | 'stopped';
  /** Grants consent. This code is trusted from then on. */
  run(): void;
  /** Refuses consent. The page stays as it is, and the caller that opened the run gets a refusal. */
  drop(): void;
}

/**
 * The result of rebuilding a run with new code. The run is unchanged unless the result is `done`.
 * - `done`: the run uses the new code.
 * - `overtaken`: newer code or another run superseded this request.
 * - `stopped`: the code hung and was terminated. The caller must report this.
 * - `failed`: any other failure, which the page has already reported.
 */
export type RunRebuildOutcome = 'done' | 'overtaken' | 'stopped' | 'failed';

/** Selects an execution of user code, either by its event or by a message that it created. */
export type HandlerTraceQuery = { readonly event: EventId } | { readonly message: Pick<Envelope, 'id' | 'sentBy' | 'copyOf'> };

/** One execution of a handler in the user's code, with the lines that ran. */
export interface HandlerExecutionTrace {
  readonly event: EventId;
  readonly trace: CodeTrace;
  /** The previous and next events in which the same handler ran on the same node. Null if there is none. */
  readonly earlier: EventId | null;
  readonly later: EventId | null;
}

/** Changes the user code of the displayed run. Code passed in here counts as the user's own, and is trusted from then on. */
export interface UserCodeControls {
  /**
   * Rebuilds the displayed run with `code`, or with the built-in Raft if it is null. The seed, commands, cursor position,
   * selection and playback state are preserved. Undo, browser history and storage treat the result as the same run.
   */
  remake(code: ClusterUserCode | null): Promise<RunRebuildOutcome>;
}

/** A recorded command with enough context to issue its equivalent when the run is rebuilt with different code. */
export interface CommandReplayPlan {
  readonly time: VirtualMs;
  /** The number of events at this same time since the previous command, as in `Moment.events`. */
  readonly events: number | null;
  readonly command: RunCommand;
  /** True if the command was addressed to the node that was the leader at the time. */
  readonly isForLeader: boolean;
  /** For a command that targets a message: all messages of the same type that were in flight on the same link. */
  readonly among: readonly Envelope[];
  /**
   * Why the latest rebuild omitted this command, or null if it was included. `ofOldCode` marks a code change or an error crash,
   * which applied only to the previous code.
   */
  readonly leftOut: EngineRefusalReason | { readonly kind: 'ofOldCode' } | null;
}

/** The commands in one branch of a run's history, prepared for replay with different user code. */
export interface BranchReplayPlan {
  readonly commands: readonly CommandReplayPlan[];
  /** The moment at which the branch forks from its parent. */
  readonly parts: RunIndependentPosition;
}
