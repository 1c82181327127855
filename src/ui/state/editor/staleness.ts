/**
 * A verdict about code is stored with the text that it was made for, and is read through this. So it turns stale with the
 * keystroke that changes the editor's text, before any job has started, and so is a result that comes late for an older text.
 */
import { useDesk } from './desk.ts';

export interface AboutText {
  /** The text that was judged. Null: there is no verdict about the editor's code. */
  readonly text: string | null;
}

export function useIsStale({ text }: AboutText): boolean {
  return useDesk((desk) => text !== null && desk.open !== null && text !== desk.text);
}
