/**
 * A dialog that shows the advised election timeout as the configuration of a real system, with warnings and the assumptions
 * behind it. Choosing another system runs the trials again with that system's timers.
 */
import { useRef } from 'react';
import { buildAdvisedConfigSnippet } from '../../../experiments/systemConfig.ts';
import { MODELLED_RAFT_SYSTEMS, type ModelledRaftSystem } from '../../../experiments/systems.ts';
import { SegmentedControl } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { CopyButton } from '../../components/CopyableLinkField.tsx';
import { translateToPageLanguage, useExperimentWords } from '../../state/language.tsx';
import { setModelledRaftSystem, useExperiment } from '../../state/experiments/experimentStore.ts';
import styles from './Experiments.module.css';

export function RealSystemConfigDialog({ system, onClose }: { system: ModelledRaftSystem; onClose: () => void }) {
  const words = useExperimentWords();
  const plan = useExperiment((state) => state.plan);
  const result = useExperiment((state) => state.answer);
  const count = useExperiment((state) => state.count);
  const origins = useExperiment(({ input }) => input.origins);
  // The advice can change until all trials have finished, so offer nothing to copy while they are running.
  const isBusy = count === 'counting' || count === 'waiting';
  const config = isBusy ? null : buildAdvisedConfigSnippet(plan, result);
  const text = config?.text ?? '';
  const { headline, detail } = isBusy ? { headline: words.flags.counting(system), detail: '' } : words.status(plan, result, count);
  const { warnings = [], notes = [] } = config === null ? {} : words.flagNotes(plan, config, origins);
  const field = useRef<HTMLTextAreaElement>(null);
  return (
    <Dialog
      title={words.flags.title}
      onClose={onClose}
      footer={<CopyButton look="strong" disabled={config === null} text={text} field={field} copiesAtOnce={text !== ''} />}
    >
      <div className={styles.flags}>
        <SegmentedControl
          label={words.flags.system}
          value={system}
          options={MODELLED_RAFT_SYSTEMS.map((value) => ({ value, label: value }))}
          onChange={setModelledRaftSystem}
        />
        <textarea ref={field} value={text} rows={Math.max(2, text.split('\n').length)} readOnly aria-label={words.flags.text} />
        <p aria-live="polite">
          <strong>{headline}</strong> {detail}
        </p>
        {warnings.map((warning) => (
          <p key={warning}>
            <strong>{words.flags.warning}</strong> {warning}
          </p>
        ))}
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
        {config !== null && (
          <p>
            <strong>{words.leavesOut}:</strong> {words.leftOut(plan).map(translateToPageLanguage).join(' ')}
          </p>
        )}
      </div>
    </Dialog>
  );
}
