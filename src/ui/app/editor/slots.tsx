/**
 * Lists the components that other features contribute to the editor's layout: the side panels ("rails") and the status lines.
 * Each is loaded lazily.
 */
import type { ComponentType } from 'react';
import type { CatalogueChunkWords } from '../../../i18n/catalogue.ts';
import { lazyComponent } from '../../components/lazyComponent.tsx';

interface RailEntry {
  /** The key of the label for the rail's region, and for its tab on a phone. */
  readonly labelKey: keyof CatalogueChunkWords<'editor'>['rails'];
  /** The rail's content. It fills 304 px beside the stage, or the whole view on a phone, and does its own scrolling. */
  readonly Rail: ComponentType;
  /** Replaces the usual editor in the *Code* tab. */
  readonly Code?: ComponentType;
}

const loadCounterexampleRail = () => import('../../features/fuzzer/CounterexampleRail.tsx');
const loadCourseRail = () => import('../../features/editor/CourseRail.tsx');
const step: RailEntry = { labelKey: 'task', Rail: lazyComponent(async () => (await loadCourseRail()).CourseStepRail) };

/** The side panels that the code editor can show, by the id that `showEditorRail` takes. */
export const editorSidePanels: Readonly<Record<string, RailEntry>> = {
  found: { labelKey: 'found', Rail: lazyComponent(async () => (await loadCounterexampleRail()).CounterexampleRail) },
  tests: { labelKey: 'tests', Rail: lazyComponent(async () => (await loadCourseRail()).TestsRail) },
  course: step,
  holdOut: step,
  homework: {
    labelKey: 'task',
    Rail: lazyComponent(async () => (await import('../../features/editor/HomeworkRail.tsx')).HomeworkRail),
  },
  rule: {
    labelKey: 'task',
    Rail: lazyComponent(async () => (await import('../../features/editor/RuleRail.tsx')).RuleExerciseRail),
    Code: lazyComponent(async () => (await import('./CourseParts.tsx')).RuleExerciseColumn),
  },
};

/** The status lines below the editor, in order. They stay mounted for as long as the editor's layout does, whichever tab is open. */
export const editorStatusLines: readonly ComponentType[] = [
  lazyComponent(async () => (await import('../../features/editor/TestList.tsx')).TestsStatus),
  lazyComponent(async () => (await loadCounterexampleRail()).BackgroundFuzzStatus),
];
