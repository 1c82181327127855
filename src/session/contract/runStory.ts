// Defines the narration attached to a run (the text from its scenario document, and the moments that the text refers to), and the
// homework task or lesson step that the run belongs to.

import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { StoryPlaybackPosition, StoryWithChapterPositions } from '../../trace/story.ts';
import type { Violation } from '../../trace/verdict.ts';
import type { RecordingResults } from './recording.ts';

export interface RunStory extends StoryWithChapterPositions {
  readonly name: string | null;
  /** The first violation of each property that the run violates. */
  readonly violations: readonly Violation[];
  /** The moment at which the story ends. Playback stops there. */
  readonly end: StoryPlaybackPosition;
  /** The text of the scenario document, so that the story can be restarted. */
  readonly document: string;
  /** True if the run was rebuilt with a different setup, so that the story's moments no longer apply. */
  readonly changed: boolean;
  /** Present if the run is a step of a lesson. */
  readonly lesson?: LessonRunInfo;
  /** Present if the run is a homework task or an answer to one. */
  readonly task?: HomeworkRunInfo;
  /**
   * Set for a temporary preview, such as a test run beside the code editor or one trial of an experiment. The page may soon
   * replace it, and does not treat it as the user's own run.
   */
  readonly passing?: true;
  /** Present if the run is that of a failed test, or of a scenario with a failed assertion. */
  readonly failure?: RunFailure;
  /** Present while `document` is open in the recorder. */
  readonly recording?: RecordingResults;
}

/** A failed test or assertion, and the moment from which it is the headline. */
export type RunFailure = { readonly at: StoryPlaybackPosition } & (
  | { readonly kind: 'test'; readonly sentence: string }
  | { readonly kind: 'assertion'; readonly step: number; readonly path: string; readonly expected: string; readonly got: string }
);

/** Marks a run as homework, and identifies the task and the student. */
export interface HomeworkRunInfo {
  /** The task's link, as a URL fragment starting with `#`. */
  readonly link: string;
  /** The student's name, or null if it has not been entered yet. */
  readonly name: string | null;
  /** The URL fragment of the submitted answer that is being reviewed. Null while the student is still working on the task. */
  readonly answer: string | null;
  /** The command types that the task does not allow. Absent when an answer is being reviewed, and in runs saved by older versions. */
  readonly forbidden?: readonly string[];
  /** True if the name is part of the saved run's hash. Absent in runs saved by older versions, which must keep their hash. */
  readonly isSavedByName?: boolean;
  /** The point in the run at which the task begins. */
  readonly begins: LessonRunInfo['begins'];
}

/** Marks a run as a step of a lesson, and identifies the lesson and the step. */
export interface LessonRunInfo {
  readonly id: string;
  /** The zero-based index of the step. */
  readonly step: number;
  /** True if the step asks for a prediction. The page then shows no conclusions until the run continues. */
  readonly asks: boolean;
  /**
   * True if the step plays the outcome of a prediction. Playback runs to the step's end without stopping at violations, and the
   * explanation is shown there.
   */
  readonly outcome?: boolean;
  /** True once playback has reached the end of the outcome, so that the answer may be shown. */
  readonly told?: boolean;
  /** The start of the step, as counts of events and commands. If `time` is absent, it is the time of the last of those events. */
  readonly begins: { readonly event: EventId; readonly commands: number; readonly time?: VirtualMs };
}
