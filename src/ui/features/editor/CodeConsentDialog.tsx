/** Renders the dialog that asks for consent before code from outside is run, and a read-only code view that highlights changed lines. */
import { Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import type { CodeAwaitingConsent } from '../../../session/contract/pageCode.ts';
import { isEmbedded } from '../../../session/page/storage/deviceStorage.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog, type DialogProps } from '../../components/Dialog.tsx';
import dialogStyles from '../../components/Dialog.module.css';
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

/** Fills an embed. A modal dialog would take the focus from the host page, trap the Tab key and block scrolling. */
function EmbeddedPrompt({ title, detail, children, footer }: DialogProps) {
  return (
    <section className={dialogStyles.surface} data-over="page" aria-label={title}>
      <header className={dialogStyles.head}>
        <div>
          <h2 className={dialogStyles.title}>{title}</h2>
          <p className={dialogStyles.detail}>{detail}</p>
        </div>
      </header>
      <div className={dialogStyles.body}>{children}</div>
      <footer className={dialogStyles.foot}>{footer}</footer>
    </section>
  );
}

const Prompt = isEmbedded ? EmbeddedPrompt : Dialog;

/** Shows code that awaits the user's consent, compared with the complete example Raft, and lets the user run or discard it. */
export function CodeConsentDialog({ held }: { held: CodeAwaitingConsent }) {
  const { held: words } = useEditorWords();
  const [at, setAt] = useState('0');
  const { text = '' } = held.codes[Number(at)] ?? held.codes[0] ?? {};
  const changed = useMemo(() => changedLineNumbers(WHOLE_RAFT, text), [text]);
  const detail = held.why === 'stopped' && !('locks' in navigator) ? words.stoppedOrOpen : words[held.why].detail;
  return (
    <Prompt
      title={words[held.why].title}
      detail={`${detail} ${changed.length > MAX_HIGHLIGHTED_LINES || held.codes[0]?.rule !== undefined ? '' : words.differs(changed)}`}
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
    </Prompt>
  );
}
