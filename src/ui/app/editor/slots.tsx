/**
 * Lists the components that other features contribute to the editor's layout: the rails (side panels) and the status lines. Each
 * is loaded lazily.
 */
import type { ComponentType } from 'react';
import type { WordsOf } from '../../../i18n/catalogue.ts';
import { lazyPart } from '../../components/lazyPart.tsx';

interface RailEntry {
  /** The key of the label for the rail's region, and for its tab on a phone. */
  readonly called: keyof WordsOf<'editor'>['rails'];
  /** The rail's content. It fills 304 px beside the stage, or the whole view on a phone, and does its own scrolling. */
  readonly Rail: ComponentType;
  /** Replaces the usual editor in the *Code* tab. */
  readonly Code?: ComponentType;
}

const found = () => import('../../features/fuzzer/FoundRail.tsx');
const course = () => import('../../features/editor/CourseRail.tsx');
const step: RailEntry = { called: 'task', Rail: lazyPart(async () => (await course()).CourseStepRail) };

/** The available rails, by the id that `showRail` takes. */
export const rails: Readonly<Record<string, RailEntry>> = {
  found: { called: 'found', Rail: lazyPart(async () => (await found()).CounterexampleRail) },
  tests: { called: 'tests', Rail: lazyPart(async () => (await course()).TestsRail) },
  course: step,
  holdOut: step,
  homework: { called: 'task', Rail: lazyPart(async () => (await import('../../features/editor/HomeworkRail.tsx')).HomeworkRail) },
  rule: {
    called: 'task',
    Rail: lazyPart(async () => (await import('../../features/editor/RuleRail.tsx')).RuleRail),
    Code: lazyPart(async () => (await import('./CourseParts.tsx')).RuleColumn),
  },
};

/** The status lines below the editor, in order. They stay mounted for as long as the editor's layout does, whichever tab is open. */
export const statuses: readonly ComponentType[] = [
  lazyPart(async () => (await import('../../features/editor/TestList.tsx')).TestsStatus),
  lazyPart(async () => (await found()).BackgroundFuzzStatus),
];
