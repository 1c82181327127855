// Renders a step's sentence, in which a click edits a value.

import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { EditableText, EditableValue } from '../../../i18n/editableText.ts';
import { withValueAt } from '../../../scenarios/recording/editSteps.ts';
import type { NodeReference, ScenarioDocument } from '../../../trace/scenario.ts';
import { Menu } from '../../components/Menu.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { editRecording, recorderStore, saveDraft } from '../../state/recorder/recording.ts';
import { changeDraft, closeDraft, openDraft, stepDraftStore } from '../../state/recorder/stepDrafts.ts';
import { useRecorderWords } from '../../state/recorder/useRecording.ts';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './Steps.module.css';

interface StepSentenceProps {
  readonly text: EditableText;
  /** The nodes that the step could name. */
  readonly nodes: readonly (string | NodeReference)[];
  readonly scenario: ScenarioDocument;
  /** The step's index, or -1 for the start of the run. */
  readonly index: number;
}

export function StepSentence({ text, nodes, scenario, index }: StepSentenceProps) {
  const page = usePage();
  const words = useRecorderWords();
  return text.map((part, i) => {
    if (typeof part === 'string') return part;
    if (part.names.value !== undefined) return <TypedValue key={i} part={part} scenario={scenario} index={index} />;
    const choose = (node: unknown) =>
      editRecording(page, (document) => withValueAt(document, ['steps', index, ...part.names.path], node), index);
    const entries = nodes.map((node, id) => ({ id, label: words.node(node), run: () => void choose(node) }));
    const trigger = (
      <button type="button" className={styles.value} title={words.otherNode}>
        {part.text}
      </button>
    );
    return <Menu key={i} label={words.otherNode} align="start" entries={entries} trigger={trigger} />;
  });
}

function TypedValue({ part, scenario, index }: Pick<StepSentenceProps, 'scenario' | 'index'> & { part: EditableValue }) {
  const page = usePage();
  const words = useRecorderWords();
  const draft = useStore(stepDraftStore, (all) =>
    all.find(({ step, subject }) => step === index && typeof subject === 'object' && subject.path.join() === part.names.path.join()),
  );
  // The focus passes between the button and the field, but a field that comes back with the list must not take it.
  const [takesFocus, setTakesFocus] = useState(false);
  // Removing the field blurs it, which must not save it again.
  const handled = useRef<string | null>(null);
  if (draft === undefined) {
    const open = () => {
      handled.current = null;
      setTakesFocus(true);
      openDraft(scenario, index, part.names);
    };
    return (
      <button type="button" className={styles.value} title={words.edit} autoFocus={takesFocus} onClick={open}>
        {part.text}
      </button>
    );
  }
  const { id, text } = draft;
  const close = async (saves: boolean, byKey: boolean) => {
    if (saves && handled.current === text) return;
    handled.current = text;
    setTakesFocus(byKey);
    if (!saves || text === String(part.names.value)) closeDraft(id);
    else if (!(await saveDraft(page, id))) return setTakesFocus(false);
    recorderStore.setState({ refused: null });
  };
  return (
    <input
      autoFocus={takesFocus}
      className={styles.input}
      aria-label={words.newValue(part.text)}
      inputMode={typeof part.names.value === 'number' ? 'decimal' : 'text'}
      {...VERBATIM_INPUT}
      size={Math.max(4, text.length)}
      value={text}
      onFocus={({ target }) => target.select()}
      onChange={({ target }) => changeDraft(id, { text: target.value })}
      onBlur={() => void close(true, false)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        event.preventDefault();
        void close(event.key === 'Enter', true);
      }}
    />
  );
}
