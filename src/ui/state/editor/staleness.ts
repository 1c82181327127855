/**
 * Detects test verdicts on the editor's code that are out of date. Each verdict is stored with the source that it was computed
 * for. It therefore becomes stale with the first keystroke, before any new job has started, and a late result for an older source
 * is stale on arrival.
 */
import { useEditorState } from './editorStore.ts';

export interface ResultWithGradedCode {
  /** The source that was graded, or null if there is no verdict about the editor's code. */
  readonly text: string | null;
}

export function useIsResultStale({ text }: ResultWithGradedCode): boolean {
  return useEditorState((desk) => text !== null && desk.open !== null && text !== desk.text);
}
