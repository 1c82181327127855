// Navigates to the editor and the recorder, whose code is downloaded when the user first asks for them.

import type { PageController } from '../../session/contract/page.ts';
import { navigateAfter } from './navigation.ts';

/** Also waits for the sandbox's large script, so that the navigation can be cancelled for most of its time. */
async function withSandboxScript<T>(download: Promise<T>): Promise<T> {
  // If that script can't be downloaded, opening the run reports it.
  const [loaded] = await Promise.all([download, import('virtual:sandboxScript').catch(() => null)]);
  return loaded;
}

export function navigateToEditor(page: PageController): Promise<boolean> {
  return navigateAfter(page, withSandboxScript(import('./editor/openEditor.ts')), ({ openEditor }) => openEditor(page));
}

/** `openExercise` describes the forms of `id`. */
export function navigateToExercise(page: PageController, id: string): Promise<boolean> {
  return navigateAfter(page, withSandboxScript(import('./editor/openExercise.ts')), ({ openExercise }) => openExercise(page, id));
}

export async function navigateToRecorder(page: PageController): Promise<void> {
  await navigateAfter(page, import('./recorder/recording.ts'), ({ startRecording }) => startRecording(page));
}
