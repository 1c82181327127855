// Edits the scenario as JSON. A valid text becomes the scenario. An invalid one stays a draft, with its error in place.

import { EditorView } from '@codemirror/view';
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { decodeScenario } from '../../../../scenarios/decode/decode.ts';
import { ScenarioError } from '../../../../scenarios/decode/reader.ts';
import { formatScenarioJson } from '../../../../scenarios/export/export.ts';
import { createSessionStorageItem } from '../../../../session/page/storage/deviceStorage.ts';
import type { ScenarioDocument } from '../../../../trace/scenario.ts';
import { Button } from '../../../components/Button.tsx';
import editorStyles from '../../../components/CodeEditor.module.css';
import { computeMinimalTextEdit } from '../../../components/codeMirror.ts';
import { useCatalogue } from '../../../state/language.tsx';
import { parseRecording } from '../../../state/recorder/recording.ts';
import { createJsonExtensions, type JsonEditorError, showErrorEffect } from './jsonEditorSetup.ts';
import { locateError } from './jsonPositions.ts';
import styles from './JsonTab.module.css';

const TYPING_PAUSE_MS = 300;

const savedDraft = createSessionStorageItem('jsonDraft');
/** The scenario that the draft is an edit of. A draft of any other scenario is ignored. */
const savedDraftBase = createSessionStorageItem('jsonDraftBase');

interface JsonTabProps {
  readonly scenario: ScenarioDocument;
  /** Resolves to null, or to the reason why the scenario was refused. */
  readonly onChange: (scenario: ScenarioDocument) => Promise<string | null>;
}

export function JsonTab({ scenario, onChange }: JsonTabProps) {
  const words = useCatalogue('recorderTools').json;
  const current = useMemo(() => formatScenarioJson(scenario), [scenario]);
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  /** The current scenario, then those on their way from this editor. Their arrival must not replace what has been typed since. */
  const versions = useRef([current]);
  const [errorLine, setErrorLine] = useState<number | null>(null);

  const submit = async (text: string): Promise<JsonEditorError | null> => {
    try {
      decodeScenario(text);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      return { ...locateError(text, error), message: words.error(error.expected, error.found) };
    }
    const edited = parseRecording(text);
    const version = formatScenarioJson(edited);
    if (version === versions.current.at(-1)) return null;
    versions.current.push(version);
    const message = await onChange(edited);
    if (message === null) return null;
    versions.current = versions.current.filter((each) => each !== version);
    return { from: 0, to: 0, message };
  };
  const check = useEffectEvent(async (view: EditorView) => {
    const { doc } = view.state;
    const error = await submit(doc.toString());
    if (view.state.doc !== doc) return;
    // The tab may be closed by now. A draft that still belonged to the previous scenario would be applied again after an undo.
    if (error === null) saveDraft(doc.toString(), versions.current.at(-1) ?? '');
    view.dispatch({ effects: showErrorEffect.of(error) });
    setErrorLine(error && doc.lineAt(error.from).number);
  });

  useEffect(() => {
    const [base = ''] = versions.current;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const view: EditorView = new EditorView({
      doc: (savedDraftBase.read() === base ? savedDraft.read() : null) ?? base,
      extensions: [
        createJsonExtensions(words.label),
        // A click on another tab or on the stage must find the edit applied.
        EditorView.domEventHandlers({ blur: () => void check(view) }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (!docChanged) return;
          saveDraft(state.doc.toString(), versions.current[0] ?? '');
          clearTimeout(timer);
          timer = setTimeout(() => void check(view), TYPING_PAUSE_MS);
        }),
      ],
    });
    parent.current?.append(view.dom);
    editor.current = view;
    void check(view);
    return () => {
      clearTimeout(timer);
      view.destroy();
    };
  }, [words]);

  useEffect(() => {
    const index = versions.current.indexOf(current);
    versions.current = index < 0 ? [current] : versions.current.slice(index);
    if (index < 0) replaceText(editor.current, current);
    saveDraft(editor.current?.state.doc.toString() ?? current, current);
  }, [current]);

  return (
    <div className={styles.tab}>
      <div ref={parent} className={editorStyles.editor} />
      <div className={styles.status} data-invalid={errorLine !== null}>
        <p>{errorLine === null ? words.hint : words.invalid(errorLine)}</p>
        {errorLine !== null && <Button onClick={() => replaceText(editor.current, current)}>{words.discard}</Button>}
      </div>
    </div>
  );
}

/** If the storage is full, an older draft must not come back. */
function saveDraft(text: string, base: string): void {
  if (!savedDraft.write(text) || !savedDraftBase.write(base)) savedDraftBase.write('');
}

function replaceText(view: EditorView | null, text: string): void {
  view?.dispatch({ changes: computeMinimalTextEdit(view.state.doc.toString(), text), effects: showErrorEffect.of(null) });
}
