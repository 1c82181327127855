/** Renders the dialog that asks for consent before code from outside is run, and a read-only code view that highlights changed lines. */
import { Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import type { CodeAwaitingConsent } from '../../../session/contract/pageCode.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import type { EditorLineMark } from '../../state/editor/editorStore.ts';
import { changedLineNumbers } from '../../../base/lineDiff.ts';
import { useEditorWords } from '../../state/language.tsx';
import { CodeEditor, type EditorHandle } from './CodeEditor.tsx';
import styles from './CodeFileMenu.module.css';

/** Above this many changed lines, none are highlighted: the code is simply different, and highlights would cover all of it. */
const MAX_HIGHLIGHTED_LINES = 40;

/** Shows `text` read-only, highlighting the lines in which it differs from `against`. */
export function CodeDiffView({ text, against, label }: { text: string; against: string; label: string }) {
  const [editor, setEditor] = useState<EditorHandle | null>(null);
  const marks = useMemo(() => {
    const lines = changedLineNumbers(against, text);
    return lines.length > MAX_HIGHLIGHTED_LINES ? [] : lines.map((line): EditorLineMark => ({ line, tone: 'decided' }));
  }, [text, against]);
  useEffect(() => editor?.revealLine(marks[0]?.line ?? 1), [editor, marks]);
  return (
    <div className={styles.read}>
      <CodeEditor ref={setEditor} name={label} label={label} text={text} marks={marks} />
    </div>
  );
}

/** Shows code that awaits the user's consent, compared with the complete example Raft, and lets the user run or discard it. */
export function CodeConsentDialog({ held }: { held: CodeAwaitingConsent }) {
  const { held: words } = useEditorWords();
  const [at, setAt] = useState('0');
  const { text = '' } = held.codes[Number(at)] ?? held.codes[0] ?? {};
  const changed = useMemo(() => changedLineNumbers(WHOLE_RAFT, text), [text]);
  return (
    <Dialog
      title={words[held.why].title}
      detail={`${words[held.why].detail} ${changed.length > MAX_HIGHLIGHTED_LINES || held.codes[0]?.rule !== undefined ? '' : words.differs(changed)}`}
      width={780}
      onClose={() => held.drop()}
      footer={
        <>
          <Button look="quiet" onClick={() => held.drop()}>
            {words.drop}
          </Button>
          <Button look="strong" icon={<Play size={13} />} onClick={() => held.run()}>
            {words.run}
          </Button>
        </>
      }
    >
      {held.codes.length > 1 && (
        <SegmentedControl
          label={words.which}
          value={at}
          options={held.codes.map((_, i) => ({ value: String(i), label: words.text(i + 1) }))}
          onChange={setAt}
        />
      )}
      <CodeDiffView text={text} against={held.codes[0]?.rule === undefined ? WHOLE_RAFT : text} label={words.label} />
    </Dialog>
  );
}
