// Renders the dialog that starts a comparison of two clusters, either from options that the user changes or from a built-in comparison.

import { useState } from 'react';
import { comparisonPresets } from '../../../scenarios/comparisons.ts';
import type { ComparisonSetupChange } from '../../../session/contract/comparison.ts';
import { clusterOptionDescriptors } from '../../../session/facts/optionTable.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { ClusterOptionField, Switch } from '../../components/Field.tsx';
import {
  raftOptionsToDraft,
  raftOptionFieldValue,
  FormValidator,
  type RaftOptionsDraft,
  type EditableRaftOptionKey,
  draftToRaftOptions,
} from '../../state/formDrafts.ts';
import { translateToPageLanguage, useLazyDialogWords, useAllWords } from '../../state/language.tsx';
import { navigateToBuiltInRun } from '../../state/builtInRuns.ts';
import { usePage } from '../../state/PageProvider.tsx';
import styles from './CompareDialog.module.css';

/** Lists the built-in comparisons. */
function BuiltInComparisons({ onChosen }: { onChosen: () => void }) {
  const page = usePage();
  const words = useAllWords();
  const show = (comparison: string): void => {
    onChosen();
    void navigateToBuiltInRun(page, words, { comparison });
  };
  return (
    <ul className={styles.comparisonsList}>
      {comparisonPresets.map((comparison) => (
        <li key={comparison.id}>
          <button type="button" className={styles.comparison} onClick={() => show(comparison.id)}>
            <span className={styles.name}>{translateToPageLanguage(comparison.name)}</span>
            <span className={styles.description}>{translateToPageLanguage(comparison.description)}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Lets the user choose the options and known Raft bugs in which the second cluster of a side-by-side comparison differs from the first. */
export function CompareDialog({ onClose }: { onClose: () => void }) {
  const page = usePage();
  const { compare, forms, options: optionWords, run } = useLazyDialogWords();
  const words = compare.dialog;
  const { setup } = page.first.store.getState();
  const derived = page.store.getState().second?.store.getState().derived;
  const { options, bugs } = setup.cluster;
  const [draft, setDraft] = useState<RaftOptionsDraft>(() => raftOptionsToDraft({ ...options, ...derived?.change.options }));
  const [enabledBugs, setEnabledBugs] = useState(derived?.change.bugs ?? bugs);
  const fixed = bugs.filter((bug) => !enabledBugs.includes(bug));
  const remarks = new FormValidator<EditableRaftOptionKey>(forms);
  const wanted = draftToRaftOptions(draft, remarks, optionWords);
  const differing = clusterOptionDescriptors.filter(({ key }) => wanted[key] !== options[key]);
  const start = () => {
    onClose();
    const change: ComparisonSetupChange = {
      options: Object.fromEntries(differing.map(({ key }) => [key, wanted[key]])),
      ...(bugs.length > 0 && { bugs: enabledBugs }),
    };
    void page.compare(change);
  };
  const invalid = remarks.errors.length;
  const why = invalid > 0 ? words.notValid : differing.length + fixed.length === 0 ? words.nothingDiffers : null;
  return (
    <Dialog
      title={words.title}
      detail={words.detail}
      onClose={onClose}
      width={560}
      footer={
        <>
          <p className={styles.told} data-wrong={invalid > 0 || undefined}>
            {invalid > 0 ? run.broken(invalid) : words.differs([...differing.map(({ key }) => optionWords.table[key].label), ...fixed])}
          </p>
          <Button onClick={onClose}>{words.cancel}</Button>
          <Button look="strong" disabledReason={why} onClick={start}>
            {words.start}
          </Button>
        </>
      }
    >
      <ul className={styles.list}>
        {bugs.map((bug) => (
          <li key={bug} data-differs={fixed.includes(bug)}>
            <Switch
              label={words.bug(bug)}
              detail={words.bugDetail}
              checked={enabledBugs.includes(bug)}
              onChange={(on) => setEnabledBugs((before) => bugs.filter((each) => (each === bug ? on : before.includes(each))))}
            />
          </li>
        ))}
        {clusterOptionDescriptors.map((entry) => (
          <li key={entry.key} data-differs={differing.includes(entry)}>
            <ClusterOptionField
              entry={entry}
              value={draft[entry.key]}
              errors={remarks.errors.filter(({ field }) => field === entry.key)}
              onChange={(value) => setDraft((before) => ({ ...before, [entry.key]: value }))}
            />
            {differing.includes(entry) && (
              <p className={styles.here}>
                {words.here(optionWords.value(entry, options))}{' '}
                <button
                  type="button"
                  onClick={() => setDraft((before) => ({ ...before, [entry.key]: raftOptionFieldValue(entry, options) }))}
                >
                  {words.leave}
                </button>
              </p>
            )}
          </li>
        ))}
      </ul>
      <h3 className={styles.ready}>{words.ready}</h3>
      <BuiltInComparisons onChosen={onClose} />
    </Dialog>
  );
}
