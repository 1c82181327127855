/** Lets Ctrl Z undo a replacement of the code, such as a reset or an opened file, although the focus isn't in the editor. */
import { useEffect } from 'react';
import type { SavedCodeDocument } from '../../state/editor/savedSources.ts';
import { shortcutKey } from '../../state/keyboard.ts';
import type { EditorHandle } from './CodeEditor.tsx';

const MODIFIER_KEYS = new Set(['Control', 'Meta']);
/** Text fields, including the editor itself, and dialogs handle their keys themselves. */
const FIELD_OR_DIALOG_SELECTOR = 'input,textarea,[contenteditable=true],[role=dialog]';

/** Applies only right after the replacement. After any other key or a click, Ctrl Z outside the editor is the page's undo again, which acts on the run. */
export function useUndoOfReplacedCode(editor: EditorHandle | null, saved: SavedCodeDocument | undefined): void {
  useEffect(() => {
    if (editor === null || saved === undefined) return undefined;
    let wasJustReplaced = false;
    const unsubscribe = saved.store.subscribe((now, before) => {
      if (now.text !== before.text) wasJustReplaced = !editor.hasFocus();
    });
    const onKey = (event: KeyboardEvent): void => {
      if (!wasJustReplaced || MODIFIER_KEYS.has(event.key)) return;
      wasJustReplaced = false;
      const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && shortcutKey(event).toLowerCase() === 'z';
      if (!isUndo || (event.target as Element).closest(FIELD_OR_DIALOG_SELECTOR) !== null) return;
      event.preventDefault();
      editor.undo();
    };
    const onPointerDown = (): void => void (wasJustReplaced = false);
    // Capturing forgets an earlier replacement before the key or click can make a new one.
    document.addEventListener('keydown', onKey, true);
    document.addEventListener('pointerdown', onPointerDown, true);
    return () => {
      unsubscribe();
      document.removeEventListener('keydown', onKey, true);
      document.removeEventListener('pointerdown', onPointerDown, true);
    };
  }, [editor, saved]);
}
