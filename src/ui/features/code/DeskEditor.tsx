/** The open text in the editor, with all that is marked in it. */
import { useEffect, useMemo, useRef } from 'react';
import { deskStore, useDesk } from '../../state/code/desk.ts';
import { useEditorWords } from '../../state/language.tsx';
import { CodeEditor, type CodeEditorProps, type EditorHandle } from './CodeEditor.tsx';

export function DeskEditor(props: Pick<CodeEditorProps, 'look' | 'fixed' | 'unfolded'>) {
  const words = useEditorWords();
  const open = useDesk((state) => state.open);
  const text = useDesk((state) => state.text);
  const given = useDesk((state) => state.marks);
  const goal = useDesk((state) => state.goal);
  const marks = useMemo(() => [...given.values()].flatMap(({ lines }) => lines), [given]);
  const editor = useRef<EditorHandle>(null);
  useEffect(() => {
    if (goal === null) return;
    editor.current?.goTo(goal.line);
    deskStore.setState({ goal: null });
  }, [goal]);
  if (open === null) return null;
  return (
    <CodeEditor
      key={open.name}
      ref={editor}
      name={open.name}
      label={words.label(open.file ?? words.file)}
      text={text}
      onChange={(typed) => open.kept.type(typed)}
      marks={marks}
      {...props}
    />
  );
}
