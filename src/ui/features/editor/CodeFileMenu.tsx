/** Renders the top bar's menu for the open code file: earlier versions, reset, download, open, and leaving the editor. */
import { ChevronDown, Code } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { Menu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { chooseFiles } from '../../state/files.ts';
import { type OpenEditorDocument, useEditorState } from '../../state/editor/editorStore.ts';
import { MY_RAFT_DOCUMENT_NAME } from '../../state/editor/savedSources.ts';
import { codeFileOpener, downloadSource, copyToMyRaft, resetSource } from '../../state/editor/openEditor.ts';
import { SHARED_CODE_DOCUMENT_NAME } from '../../state/editor/editorSync.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { CodeDiffView } from './CodeConsentDialog.tsx';
import { navigateToEditor, navigateToExercise } from '../../state/lazyModes.ts';
import { navigateAfter } from '../../state/navigation.ts';
import styles from './CodeFileMenu.module.css';

export function CodeFileMenu() {
  const page = usePage();
  const { menu: words, file, invitation } = useEditorWords();
  const open = useEditorState((state) => state.open);
  const isUntouched = useEditorState((state) => state.text === state.open?.start);
  const isRule = useClusterState(({ setup }) => setup.cluster.code?.rule !== undefined);
  const [listed, setListed] = useState(false);
  if (open === null) return null;
  const others: MenuEntry[] = [
    ...(isRule ? [] : [{ label: words.take, detail: words.takeDetail, run: () => void copyToMyRaft(page) }]),
    { label: words.toMine, run: () => void navigateToEditor(page) },
  ];
  const exercises: MenuEntry[] = [
    { label: invitation.oneRule, run: () => void navigateToExercise(page, 'rule') },
    { label: invitation.course, run: () => void navigateToExercise(page, 'course') },
  ];
  const openFile = ([chosen]: readonly File[]): void => {
    if (chosen !== undefined) void navigateAfter(page, codeFileOpener(page, chosen), (opener) => opener());
  };
  const entries: MenuEntry[] = [
    { label: words.versions, run: () => setListed(true) },
    {
      label: words.reset,
      detail: words.resetDetail,
      run: () => void resetSource(page),
      disabledReason: isUntouched ? words.untouched : null,
    },
    'separator',
    { label: words.download, run: () => void downloadSource(open) },
    { label: words.open, run: () => chooseFiles(openFile) },
    'separator',
    ...(open.name === MY_RAFT_DOCUMENT_NAME ? exercises : others),
  ];
  const name = open.file ?? (open.name === SHARED_CODE_DOCUMENT_NAME ? words.guestFile : file);
  return (
    <>
      <Menu
        label={words.label}
        align="start"
        entries={entries}
        trigger={
          <button type="button" className={styles.chip} title={words.label}>
            <Code size={13} aria-hidden />
            <span className="clip">{name}</span>
            <ChevronDown size={13} aria-hidden />
          </button>
        }
      />
      {listed && <VersionHistoryDialog open={open} onClose={() => setListed(false)} />}
    </>
  );
}

function VersionHistoryDialog({ open: { kept }, onClose }: { open: OpenEditorDocument; onClose: () => void }) {
  const { versions: words } = useEditorWords();
  const { text, versions: all } = useStore(kept.store);
  const versions = useMemo(() => all.filter((version) => version.text !== text), [all, text]);
  const [at, setAt] = useState(0);
  const chosen = versions[at];
  const restore = (): void => {
    if (chosen !== undefined) kept.replace(chosen.text, 'version');
    onClose();
  };
  return (
    <Dialog
      title={words.title}
      detail={chosen === undefined ? undefined : words.detail}
      width={chosen === undefined ? 420 : 960}
      onClose={onClose}
      footer={
        chosen && (
          <Button look="strong" onClick={restore}>
            {words.restore}
          </Button>
        )
      }
    >
      {chosen === undefined ? (
        <p>{words.none}</p>
      ) : (
        <div className={styles.versions}>
          <div className={styles.list} role="radiogroup" aria-label={words.title}>
            {versions.map((version, i) => (
              <label key={`${version.until} ${i}`}>
                <input type="radio" className="spoken" name="version" checked={i === at} onChange={() => setAt(i)} />
                {words.before(version.before)}
                <small>{words.when(version.until, Date.now())}</small>
              </label>
            ))}
          </div>
          <CodeDiffView text={chosen.text} against={text} label={words.preview} />
        </div>
      )}
    </Dialog>
  );
}
