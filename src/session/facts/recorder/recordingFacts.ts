// Derives from a recording's results which steps pass, and which of them lie before the cursor.

import type { ScenarioDocument, StepDocument } from '../../../trace/scenario.ts';
import type { Frame } from '../../contract/frame.ts';
import type { RecordedStepResult, RecordingResults } from '../../contract/recording.ts';
import { hasPlaybackReachedMoment } from '../story/storyMoments.ts';

/** `done` is for a step that isn't an assertion. `vacuous` is for an assertion that passes, but has a check that can't fail. */
export type RecordedStepStatus = 'passes' | 'vacuous' | 'fails' | 'done' | 'noEffect' | 'notReached';

/** The waits that the recorder adds by itself. Users don't think of them as their assertions. */
const PLAIN_WAITS = ['{"leader":{"not":null}}', '{"agree":[]}'];

/** Any other `until` counts, because it fails if its condition never holds. */
export function isAssertionStep(step: StepDocument): boolean {
  return 'repeat' in step
    ? step.steps.some(isAssertionStep)
    : 'expect' in step || ('until' in step && !('runEvents' in step) && !PLAIN_WAITS.includes(JSON.stringify(step.until)));
}

export function statusOfStep(step: StepDocument, result: RecordedStepResult | undefined): RecordedStepStatus {
  if (result === undefined) return 'notReached';
  if (result.problem !== null) return result.problem.kind === 'idle' ? 'noEffect' : 'fails';
  if (!isAssertionStep(step)) return 'done';
  return result.vacuous === undefined ? 'passes' : 'vacuous';
}

export interface RecordingVerdict {
  readonly assertions: number;
  readonly passed: number;
  /** The indexes of the steps that fail, whether or not they are assertions. */
  readonly failing: readonly number[];
  /** The indexes of the steps that have no effect, such as restarting a node that is up. */
  readonly ineffective: readonly number[];
  /** The indexes of the assertions with a part that can't fail. */
  readonly vacuous: readonly number[];
  /** True if a step has ended the run, or failed without being an assertion. */
  readonly isCutShort: boolean;
  readonly violated: readonly string[];
}

export function judgeRecording({ steps = [] }: ScenarioDocument, results: RecordingResults): RecordingVerdict {
  const statuses = steps.map((step, i) => statusOfStep(step, results.steps[i]));
  return {
    assertions: steps.filter(isAssertionStep).length,
    passed: statuses.filter((status) => status === 'passes' || status === 'vacuous').length,
    failing: statuses.flatMap((status, i) => (status === 'fails' ? [i] : [])),
    ineffective: statuses.flatMap((status, i) => (status === 'noEffect' ? [i] : [])),
    vacuous: results.steps.flatMap(({ vacuous }, i) => (vacuous === undefined ? [] : [i])),
    isCutShort: steps.some((step, i) => statuses[i] === 'notReached' || (statuses[i] === 'fails' && !isAssertionStep(step))),
    violated: results.violated,
  };
}

export function countStepsDone({ steps }: RecordingResults, frame: Frame): number {
  return steps.findLastIndex(({ at }) => hasPlaybackReachedMoment(frame, at)) + 1;
}

export function hasRefusedStep({ steps }: RecordingResults): boolean {
  return steps.some(({ problem }) => problem?.kind === 'idle');
}
