// The forms that open below a step: its JSON, and the chapter that ends with it.

import { withChapters } from '../../../scenarios/recording/editSteps.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { Button } from '../../components/Button.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { editRecording, recorderStore, saveDraft } from '../../state/recorder/recording.ts';
import { changeDraft, closeDraft, type StepDraft } from '../../state/recorder/stepDrafts.ts';
import { useRecorderWords } from '../../state/recorder/useRecording.ts';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './Steps.module.css';

export function StepForm({ draft, autoFocus }: { draft: StepDraft; autoFocus: boolean }) {
  const page = usePage();
  const words = useRecorderWords();
  const { id, step, subject, name, text } = draft;
  const cancel = () => {
    recorderStore.setState({ refused: null });
    closeDraft(id);
  };
  const removeChapter = async () => {
    const edit = (document: ScenarioDocument) => withChapters(document, document.chapters?.filter((_, i) => i !== subject) ?? []);
    if (await editRecording(page, edit, step)) closeDraft(id);
  };
  return (
    <form
      className={styles.form}
      onKeyDown={({ key }) => key === 'Escape' && cancel()}
      onSubmit={(event) => {
        event.preventDefault();
        void saveDraft(page, id);
      }}
    >
      {subject === 'json' ? (
        <textarea
          autoFocus={autoFocus}
          data-code
          rows={3}
          {...VERBATIM_INPUT}
          aria-label={words.editJson}
          value={text}
          onChange={({ target }) => changeDraft(id, { text: target.value })}
        />
      ) : (
        <>
          <label>
            {words.chapter.name}
            <input autoFocus={autoFocus} required value={name} onChange={({ target }) => changeDraft(id, { name: target.value })} />
          </label>
          <label>
            {words.chapter.text}
            <textarea required rows={4} value={text} onChange={({ target }) => changeDraft(id, { text: target.value })} />
          </label>
        </>
      )}
      <div className={styles.buttons}>
        <Button type="submit">{words.save}</Button>
        <Button look="quiet" onClick={cancel}>
          {words.cancel}
        </Button>
        {typeof subject === 'number' && (
          <Button look="quiet" onClick={() => void removeChapter()}>
            {words.chapter.remove}
          </Button>
        )}
      </div>
    </form>
  );
}
