// Defines a recording: a run that the engine derives from a scenario document (`RunStory.document`). A command doesn't change such
// a run directly. It becomes a step of the document, which is then run again.

import type { NodeId } from '../../raft/types.ts';
import type { ScenarioStepProblem, VacuousPart } from '../../scenarios/runner.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { StepDocument } from '../../trace/scenario.ts';
import type { StoryPlaybackPosition } from '../../trace/story.ts';

/** What running the document has shown. */
export interface RecordingResults {
  /** One for each step, up to the one that ended the run. */
  readonly steps: readonly RecordedStepResult[];
  /** All nodes, including those that steps add. */
  readonly nodes: readonly NodeId[];
  /** The violated properties, unless an assertion expected a violation. */
  readonly violated: readonly string[];
  /** The index of the step that was added or changed last, or -1 for the start. */
  readonly changedStep: number;
}

export interface RecordedStepResult {
  /** The moment after the step. */
  readonly at: StoryPlaybackPosition;
  readonly problem: ScenarioStepProblem | null;
  /** The first part of an assertion that can't fail. */
  readonly vacuous?: VacuousPart;
  /** The nodes that have a name after the step. */
  readonly names: readonly (readonly [name: string, node: NodeId | null])[];
  /** For a failed `expect`: how much later it would pass, or null if an `until` would fail too. Absent if that wasn't tried. */
  readonly passesAfterMs?: number | null;
  /** The index of an earlier `heal` or `restart`, if waiting for a leader before it would let the assertion pass. */
  readonly electionBefore?: number;
}

export type RecordingChange =
  /**
   * Turns the open run into a recording. `base` is the document that the run has followed, or branched from. With `untilCursor`, the
   * time since the last command becomes a step too.
   */
  | { readonly kind: 'start'; readonly base: string | null; readonly untilCursor?: boolean }
  /** Adds the time from the last step to the violation that is shown. */
  | { readonly kind: 'extend' }
  /** Replaces the document, and shows the moment after the step with this index. */
  | { readonly kind: 'edit'; readonly text: string; readonly show: number }
  /** Adds a step at the moment that is shown. */
  | { readonly kind: 'insert'; readonly step: StepDocument; readonly time: VirtualMs };
