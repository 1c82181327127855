// Compares a recording with its previous version, to show what an edit has changed and which assertions passed before it.

import type { ScenarioDocument, StepDocument } from '../../../trace/scenario.ts';
import type { RecordingResults } from '../../contract/recording.ts';
import { statusOfStep } from './recordingFacts.ts';

export interface RecordingEdit {
  /** Null unless one step was replaced, and nothing else has changed. */
  readonly replaced: { readonly index: number; readonly before: StepDocument; readonly after: StepDocument } | null;
  /** The new indexes of the unchanged assertions that passed. */
  readonly passedBefore: readonly number[];
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function countUnchangedEnds(earlier: readonly unknown[], later: readonly unknown[]): { head: number; tail: number } {
  const shortest = Math.min(earlier.length, later.length);
  let [head, tail] = [0, 0];
  while (head < shortest && isSame(earlier[head], later[head])) head += 1;
  while (head + tail < shortest && isSame(earlier.at(-1 - tail), later.at(-1 - tail))) tail += 1;
  return { head, tail };
}

/** Returns the index that an item has after an edit of its list, or null if it was deleted. */
export function findIndexAfterEdit(earlier: readonly unknown[], later: readonly unknown[], index: number): number | null {
  const { head, tail } = countUnchangedEnds(earlier, later);
  if (index < head) return index;
  if (index >= earlier.length - tail) return index + later.length - earlier.length;
  const changed = [...later.keys()].slice(head, later.length - tail).sort((a, b) => Math.abs(a - index) - Math.abs(b - index));
  return changed.find((i) => isSame(earlier[index], later[i])) ?? changed[0] ?? null;
}

/** Returns the step that shows an edit: the selected one if it has moved, else the last that differs. Null if the steps are the same. */
export function findEditedStep({ steps: old = [] }: ScenarioDocument, { steps = [] }: ScenarioDocument, selected: number): number | null {
  if (isSame(old, steps)) return null;
  if (old.length === steps.length && !isSame(old[selected], steps[selected])) return findIndexAfterEdit(old, steps, selected);
  return Math.max(0, steps.length - 1 - countUnchangedEnds(old, steps).tail);
}

export function compareRecordings(earlier: ScenarioDocument, results: RecordingResults, later: ScenarioDocument): RecordingEdit {
  const [old, steps] = [earlier.steps ?? [], later.steps ?? []];
  const { head, tail } = countUnchangedEnds(old, steps);
  const passedBefore = old.flatMap((step, i) => {
    if (statusOfStep(step, results.steps[i]) !== 'passes') return [];
    return i < head ? [i] : i >= old.length - tail ? [i + steps.length - old.length] : [];
  });
  const [before, after] = [old[head], steps[head]];
  const isOneStep = old.length === steps.length && head + tail === steps.length - 1 && isSame(setupOf(earlier), setupOf(later));
  return { replaced: isOneStep && before && after ? { index: head, before, after } : null, passedBefore };
}

function setupOf({ seed, cluster, network, disk, exact }: ScenarioDocument): unknown[] {
  return [seed, cluster, network, disk, exact];
}
