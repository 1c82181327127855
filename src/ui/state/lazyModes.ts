// Navigates to the editor and the recorder, whose code is downloaded when the user first asks for them.

import type { PageController } from '../../session/contract/page.ts';
import { loadWords } from './language.tsx';
import { navigateAfter } from './navigation.ts';

/** Also waits for the scripts that run user code, so that the navigation can be cancelled for most of its time. */
async function withSandbox<T>(download: Promise<T>): Promise<T> {
  // If one of these can't be downloaded, opening the run reports it.
  const scripts = Promise.allSettled([
    import('virtual:sandboxScript'),
    import('../../session/page/code/codeRuns.ts').then(({ UserCodeEngineRouter }) => UserCodeEngineRouter.ready),
    loadWords('editor'),
  ]);
  const [loaded] = await Promise.all([download, scripts]);
  return loaded;
}

export const downloadEditor = () => withSandbox(import('./editor/openEditor.ts'));

export function navigateToEditor(page: PageController): Promise<boolean> {
  return navigateAfter(page, downloadEditor(), ({ openEditor }) => openEditor(page));
}

/** `openExercise` describes the forms of `id`. */
export function navigateToExercise(page: PageController, id: string): Promise<boolean> {
  return navigateAfter(page, withSandbox(import('./editor/openExercise.ts')), ({ openExercise }) => openExercise(page, id));
}

export async function navigateToRecorder(page: PageController): Promise<void> {
  await navigateAfter(page, import('./recorder/recording.ts'), ({ startRecording }) => startRecording(page));
}
