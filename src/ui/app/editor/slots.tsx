/** What other features put into the frame of "Write Raft". Each comes in a file of its own, by `lazyPart`. */
import type { ComponentType } from 'react';
import type { WordsOf } from '../../../i18n/catalogue.ts';
import { lazyPart } from '../../components/lazyPart.tsx';

interface RailEntry {
  /** What its region, and its tab on a phone, is called. */
  readonly called: keyof WordsOf<'editor'>['rails'];
  /** Fills its place, 304 px beside the stage or a phone's whole view, and scrolls itself. */
  readonly Rail: ComponentType;
  /** Stands in the tab *Code* in place of the usual editor. */
  readonly Code?: ComponentType;
}

const found = () => import('../../features/fuzzer/FoundRail.tsx');
const course = () => import('../../features/editor/CourseRail.tsx');
const step: RailEntry = { called: 'task', Rail: lazyPart(async () => (await course()).CourseStepRail) };

/** By the id that `showRail` takes. */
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

/** Short lines under the code, in this order. They're mounted for as long as the frame is, whichever tab is open. */
export const statuses: readonly ComponentType[] = [
  lazyPart(async () => (await import('../../features/editor/TestList.tsx')).TestsStatus),
  lazyPart(async () => (await found()).BackgroundFuzzStatus),
];
