// Downloads a mode's views and texts while its run is opening. Otherwise each would be requested only when the one before it has rendered.

import { loadWords } from '../../state/language.tsx';
import { downloadEditor } from '../../state/lazyModes.ts';
import type { AppMode } from '../../state/mode.ts';
import { EditorMode, GuidedMode, LabMode, Presenter } from '../lazyParts.ts';

const lessonDownloads = () => [GuidedMode.preload(), import('../guided/GuidedLesson.tsx'), loadWords('teaching')];

const downloads: Partial<Record<AppMode, () => Promise<unknown>[]>> = {
  story: () => [GuidedMode.preload()],
  lesson: lessonDownloads,
  room: () => [Presenter.preload(), ...lessonDownloads()],
  task: () => [GuidedMode.preload(), loadWords('teaching')],
  lab: () => [LabMode.preload(), loadWords('lab')],
  editor: () => [EditorMode.preload(), downloadEditor(), loadWords('write'), loadWords('hunt')],
  numbers: () => [import('../ExperimentsPage.tsx'), loadWords('numbers')],
};

/** A failed download is ignored here, and reported by the view that needs it. */
export function prefetchMode(mode: AppMode): void {
  void Promise.allSettled(downloads[mode]?.() ?? []);
}
