/**
 * Renders the code editor for phones. By default it lists only the lines that ran, each editable with a tap; the user can switch
 * to the whole file.
 */
import { List, TextSearch } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { findCourseStep } from '../../../grader/course/courseSteps.ts';
import { omitLinesOfLaterSteps } from '../../../grader/course/stepFolds.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { type OpenEditorDocument, useEditorState } from '../../state/editor/editorStore.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { type EditorHandle, HighlightedLine } from './CodeEditor.tsx';
import { EditorNotices, HandlerCallNavigationBar } from './CodeStatus.tsx';
import { AnnotatedEditor, ExecutedLinesAnnouncer } from './UserCodeEditor.tsx';
import { findNodeFieldCompletions } from './editorSetup.ts';
import styles from './PhoneEditor.module.css';
import { type EditorAnnotations, useEditorAnnotations } from './useEditorAnnotations.tsx';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';

/** Returns the editor's annotations. During a course step, it omits those in the functions that later steps ask for. */
function useAnnotationsWithoutSolutions(): EditorAnnotations {
  const shown = useEditorAnnotations('brief');
  const text = useEditorState((state) => state.text);
  const step = findCourseStep(useEditorState(({ open }) => open?.place ?? ''));
  return useMemo(() => (step === null ? shown : { ...shown, marks: omitLinesOfLaterSteps(step, text, shown.marks) }), [shown, text, step]);
}

/**
 * Renders the phone's code view. The cluster diagram (`stage`) is shown above the code, unless the user asked for the whole file
 * or the keyboard needs the space.
 */
export function PhoneEditor({ stage }: { stage: ReactNode }) {
  const { phone: words } = useEditorWords();
  const open = useEditorState((state) => state.open);
  const goal = useEditorState((state) => state.lineRequest);
  const shown = useAnnotationsWithoutSolutions();
  const [whole, setWhole] = useState(false);
  const [edited, setEdited] = useState<number | null>(null);
  const [editor, setEditor] = useState<EditorHandle | null>(null);
  const [typing, setTyping] = useState(false);
  if (goal !== null && !whole) setWhole(true);
  if (open === null) return null;
  const isWhole = whole || typing;
  const strip = (
    <HandlerCallNavigationBar shown={shown} short>
      <IconButton label={isWhole ? words.withStage : words.whole} onClick={() => setWhole(!isWhole)}>
        {isWhole ? <List size={16} /> : <TextSearch size={16} />}
      </IconButton>
    </HandlerCallNavigationBar>
  );
  const hasLines = !isWhole && (edited !== null || shown.marks.some(({ tone }) => tone === 'ran' || tone === 'decided'));
  return (
    <div className={styles.phone}>
      {!isWhole && <div className={styles.stage}>{stage}</div>}
      {hasLines ? (
        <div className={styles.code}>
          {strip}
          <EditorNotices open={open} />
          <ExecutedLines shown={shown} edited={edited} onEdit={setEdited} />
          <ExecutedLinesAnnouncer shown={shown} />
        </div>
      ) : (
        <div
          className={styles.code}
          onFocus={({ target }) => {
            setTyping(target.isContentEditable);
            if (target.isContentEditable) setWhole(true);
          }}
          onBlur={() => setTyping(false)}
        >
          <AnnotatedEditor shown={shown} onEditor={setEditor}>
            {strip}
          </AnnotatedEditor>
        </div>
      )}
      {edited !== null && <SingleLineEditor key={edited} open={open} line={edited} shown={shown} onDone={() => setEdited(null)} />}
      {typing && editor !== null && (
        <AboveKeyboard>
          <KeyRow onKey={(text) => editor.insert(text)} />
        </AboveKeyboard>
      )}
    </div>
  );
}

function ExecutedLines({
  shown: { marks, generalNote, run },
  edited,
  onEdit,
}: {
  shown: EditorAnnotations;
  edited: number | null;
  onEdit: (line: number) => void;
}) {
  const { phone: words } = useEditorWords();
  const lines = useEditorState((state) => state.text).split('\n');
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    list.current?.querySelector('[data-tone=blamed],[data-tone=warn],[data-tone=decided]')?.scrollIntoView({ block: 'nearest' });
  }, [run]);
  return (
    <ol ref={list} className={styles.lines} aria-label={words.ran}>
      {generalNote !== undefined && <li data-tone="warn">{generalNote}</li>}
      {marks
        // Skip lines that hold only punctuation, such as a closing bracket.
        .filter(({ line, note }) => note !== undefined || /\w/.test(lines[line - 1] ?? ''))
        .map(({ line, tone, lane, note }) => (
          <li key={line} data-tone={tone} data-edited={line === edited || undefined}>
            <div className={styles.line}>
              <button type="button" title={words.edit(line)} onClick={() => onEdit(line)}>
                <span className={styles.number}>{line}</span>
                <HighlightedLine text={lines[line - 1]?.trim() ?? ''} />
              </button>
              {lane}
            </div>
            {note !== undefined && (edited === null || tone !== 'warn') && <div className={styles.note}>{note}</div>}
          </li>
        ))}
    </ol>
  );
}

/** Edits a single line. Every keystroke updates the code immediately, as in the full editor. */
function SingleLineEditor({
  open: { kept },
  line,
  shown,
  onDone,
}: {
  open: OpenEditorDocument;
  line: number;
  shown: EditorAnnotations;
  onDone: () => void;
}) {
  const { phone: words } = useEditorWords();
  const lines = useEditorState((state) => state.text).split('\n');
  const [indent] = useState(() => /^\s*/.exec(lines[line - 1] ?? '')?.[0] ?? '');
  const field = useRef<HTMLTextAreaElement>(null);
  const write = ({ value }: HTMLTextAreaElement): void =>
    kept.recordEdit(lines.map((each, i) => (i + 1 === line ? indent + value.replaceAll('\n', ' ') : each)).join('\n'));
  const insert = (text: string): void => {
    const { current: at } = field;
    at?.setRangeText(text, at.selectionStart, at.selectionEnd, 'end');
    if (at !== null) write(at);
  };
  const note = shown.marks.find(({ tone, note: has }) => tone === 'warn' && has !== undefined)?.note;
  return (
    <AboveKeyboard>
      {note !== undefined && <div className={styles.warning}>{note}</div>}
      <div className={styles.one}>
        <textarea
          ref={field}
          aria-label={words.line(line)}
          value={lines[line - 1]?.slice(indent.length) ?? ''}
          rows={3}
          autoFocus
          {...VERBATIM_INPUT}
          enterKeyHint="done"
          onChange={({ currentTarget }) => write(currentTarget)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' && event.key !== 'Escape') return;
            event.preventDefault();
            onDone();
          }}
        />
        <Button look="strong" onClick={onDone}>
          {words.done}
        </Button>
      </div>
      <KeyRow onKey={insert} />
    </AboveKeyboard>
  );
}

const SYMBOL_KEYS = ['(', ')', '{', '}', '.', '=', '<', '>', '!', '&&', '||', '[', ']', ';'];

/** Renders extra keys: the symbols that are hard to reach on a phone's keyboard, and the fields of `node`. */
function KeyRow({ onKey }: { onKey: (text: string) => void }) {
  const { phone: words } = useEditorWords();
  const text = useEditorState((state) => state.text);
  const [keys] = useState(() => [...SYMBOL_KEYS, ...findNodeFieldCompletions(text).map((field) => `node.${field}`)]);
  return (
    // Keep the focus in the text field, or the keyboard would close.
    <div className={styles.keys} role="group" aria-label={words.keys} onMouseDown={(event) => event.preventDefault()}>
      {keys.map((key) => (
        <button key={key} type="button" onClick={() => onKey(key)}>
          {key}
        </button>
      ))}
    </div>
  );
}

function watchViewport(changed: () => void): () => void {
  for (const kind of ['resize', 'scroll']) visualViewport?.addEventListener(kind, changed);
  return () => ['resize', 'scroll'].forEach((kind) => visualViewport?.removeEventListener(kind, changed));
}

/**
 * Positions its children just above the on-screen keyboard. The keyboard covers the page without resizing it, so only the visual
 * viewport reveals its top edge.
 */
function AboveKeyboard({ children }: { children: ReactNode }) {
  const scale = useLayoutState((state) => state.scale);
  const covered = useSyncExternalStore(watchViewport, () =>
    visualViewport === null ? 0 : Math.max(0, Math.round(innerHeight - visualViewport.height - visualViewport.offsetTop)),
  );
  return (
    <div className={styles.above} style={{ bottom: covered / scale }}>
      {children}
    </div>
  );
}
