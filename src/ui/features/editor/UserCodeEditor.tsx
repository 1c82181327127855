/**
 * Shows the user's open code in the editor, annotated with the lines that ran, their values and any diagnostics. Also handles the
 * editor's keyboard shortcuts.
 */
import { type ReactNode, type RefObject, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { findCourseStep } from '../../../grader/course/courseSteps.ts';
import { declarationLineRanges } from '../../../grader/course/declarations.ts';
import { functionsOfOtherSteps } from '../../../grader/course/stepFolds.ts';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { editorStore, useEditorState } from '../../state/editor/editorStore.ts';
import { useEditorSyncState } from '../../state/editor/editorSync.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { CodeEditor, type CodeEditorProps, type EditorHandle } from './CodeEditor.tsx';
import { EditorNotices, seekToHandlerEvent, HandlerCallNavigationBar } from './CodeStatus.tsx';
import styles from './UserCodeEditor.module.css';
import { handlerOutcomeOf, executedLineRangeAround } from './tracedLines.ts';
import { type EditorAnnotations, useEditorAnnotations } from './useEditorAnnotations.tsx';
import { useUndoOfReplacedCode } from './useUndoOfReplacedCode.ts';
import { shortcutKey } from '../../state/keyboard.ts';

/** In code with at least this many lines, functions that didn't run are folded. */
const MIN_LINES_TO_FOLD = 400;
const QUIET_MS = 1000;

type UserCodeEditorProps = Pick<CodeEditorProps, 'look' | 'readOnlyLines'>;

/** Renders the annotated editor for wide screens, with the step bar above it. */
export function UserCodeEditor(props: UserCodeEditorProps) {
  const shown = useEditorAnnotations('wide');
  return (
    <AnnotatedEditor shown={shown} {...props}>
      {props.look !== 'rule' && <HandlerCallNavigationBar shown={shown} />}
    </AnnotatedEditor>
  );
}

interface AnnotatedEditorProps extends UserCodeEditorProps {
  readonly shown: EditorAnnotations;
  readonly onEditor?: (editor: EditorHandle | null) => void;
  /** Content to render above the editor. */
  readonly children?: ReactNode;
}

/** Renders the code editor with the given annotations, and scrolls to the most relevant line whenever the user steps through the run. */
export function AnnotatedEditor({ shown, onEditor, children, ...props }: AnnotatedEditorProps) {
  const words = useEditorWords();
  const open = useEditorState((state) => state.open);
  const text = useEditorState((state) => state.text);
  const goal = useEditorState((state) => state.lineRequest);
  const [editor, setEditor] = useState<EditorHandle | null>(null);
  const { run, traced, marks, generalNote } = shown;
  const stepped = useCodeKeys(editor, shown);
  useUndoOfReplacedCode(editor, open?.kept);
  useEffect(() => onEditor?.(editor), [editor, onEditor]);
  useEffect(() => {
    if (goal === null || editor === null) return;
    editor.goToLine(goal.line, goal.takesFocus);
    editorStore.setState({ lineRequest: null });
  }, [goal, editor]);

  const courseStep = findCourseStep(open?.place ?? '');
  const task = courseStep?.part === 'holdOut' ? null : courseStep;

  // Follow the event's main line, but never scroll while the user is typing, or away from the functions that a course step asks for.
  const line = marks.find(({ tone }) => tone === 'blamed')?.line ?? shown.mainLine;
  const follow = useEffectEvent(() => {
    const isInTask = (at: number): boolean =>
      task === null || declarationLineRanges(text, task.functions).some(([from, to]) => from <= at && at <= to);
    if (line !== undefined && editor !== null && (stepped.current || (!editor.hasFocus() && isInTask(line))))
      editor.revealLine(line, executedLineRangeAround(traced, line));
    stepped.current = false;
  });
  useEffect(() => follow(), [editor, line, run?.event]);
  // Do scroll while typing if a note appears under the cursor's line.
  useEffect(() => {
    if (editor?.hasFocus() === true && marks.some((mark) => mark.note !== undefined && mark.line === editor.cursorLine()))
      editor.revealCursor();
  }, [editor, marks]);
  const ranLines = traced.map((each) => each.line).join();
  const isLong = useMemo(() => text.split('\n', MIN_LINES_TO_FOLD).length >= MIN_LINES_TO_FOLD, [text]);
  const ran = useMemo(
    () => (isLong ? (ranLines.match(/\d+/g) ?? []).map((each) => [Number(each), Number(each)] as const) : undefined),
    [isLong, ranLines],
  );
  if (open === null) return null;
  const foldsOf =
    task === null
      ? undefined
      : (source: string) => functionsOfOtherSteps(task, source).map((each) => ({ ...each, remark: words.foldRemark(each, task) }));
  return (
    <div className={styles.desk} data-look={props.look}>
      {children}
      <EditorNotices open={open} />
      {generalNote !== undefined && <div className={styles.general}>{generalNote}</div>}
      <div className={styles.text}>
        <CodeEditor
          key={open.name}
          ref={setEditor}
          name={open.name}
          label={words.label(open.file ?? words.file)}
          text={text}
          onChange={(typed) => open.kept.recordEdit(typed)}
          marks={marks}
          unfolded={task !== null || editor?.hasFocus() === true ? undefined : ran}
          foldsOf={foldsOf}
          {...props}
        />
      </div>
      <ExecutedLinesAnnouncer shown={shown} />
    </div>
  );
}

/**
 * Announces the current error or warning about user code to screen readers or, if there is none, the lines that ran in the
 * current step, in execution order.
 */
export function ExecutedLinesAnnouncer({ shown: { run, traced } }: { shown: EditorAnnotations }) {
  const { spoken: words } = useEditorWords();
  const diagnostic =
    useEditorSyncState(({ checked }) => (checked?.runs === false ? checked.slips[0] : undefined)) ?? run?.trace.slip ?? null;
  const step = run === null || traced.length === 0 ? '' : words.trace(run.trace, handlerOutcomeOf(run.trace));
  return <LiveAnnouncement text={diagnostic === null ? step : words.slip(diagnostic)} minIntervalMs={QUIET_MS} />;
}

/**
 * Installs the code shortcuts, which work inside and outside the editor. Returns a flag that is set when a shortcut moves to
 * another step.
 */
function useCodeKeys(editor: EditorHandle | null, { run, marks, stepIteration }: EditorAnnotations): RefObject<boolean> {
  const page = usePage();
  const cluster = useCluster();
  const stepped = useRef(false);
  const actionOf = useEffectEvent(({ key, code, altKey, shiftKey, ctrlKey, metaKey }: KeyboardEvent): (() => void) | null => {
    if (editor === null) return null;
    if (key === 'Enter' && (ctrlKey || metaKey)) return editorStore.getState().playFailedTest;
    if (key === 'F8') {
      const problems = marks.filter(({ tone }) => tone === 'warn' || tone === 'blamed').map(({ line }) => line);
      const at = editor.cursorLine();
      const next = shiftKey
        ? (problems.findLast((line) => line < at) ?? problems.at(-1))
        : (problems.find((line) => line > at) ?? problems[0]);
      return next === undefined ? null : () => editor.goToLine(next);
    }
    if (!altKey || ctrlKey || metaKey || run === null) return null;
    // The position alone mustn't decide, because some Mac layouts type < and > there. A French period needs Shift.
    const symbol = shortcutKey({ key, code });
    if (symbol === ',' || symbol === '.') return () => stepIteration(editor.cursorLine(), symbol === ',' ? -1 : 1);
    if (shiftKey || (key !== 'ArrowUp' && key !== 'ArrowDown')) return null;
    return () => {
      stepped.current = true;
      seekToHandlerEvent(page, cluster, key === 'ArrowUp' ? run.earlier : run.later);
    };
  });
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const inWindow = event.target instanceof Element && event.target.closest('[role=dialog],[role=menu]') !== null;
      const action = inWindow || event.defaultPrevented ? null : actionOf(event);
      if (action === null) return;
      event.preventDefault();
      action();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
  return stepped;
}
