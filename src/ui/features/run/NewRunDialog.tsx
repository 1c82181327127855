// Renders the dialog for starting a new run, with fields for the cluster size, seed, timing, network, Raft options and bugs.

import { ChevronDown, ChevronUp, Dices } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { useStore } from 'zustand';
import { clusterOptionDescriptors } from '../../../session/facts/optionTable.ts';
import { errorToFailure } from '../../../session/page/channel/engineClient.ts';
import { getAutosaver } from '../../../session/page/storage/autosave.ts';
import { TopBarPopover } from '../../components/AnchoredPopover.tsx';
import { Button } from '../../components/Button.tsx';
import { IconButton, SegmentedControl } from '../../components/Controls.tsx';
import { ChoiceField, InputField, ClusterOptionField, RangeField, Switch } from '../../components/Field.tsx';
import { useLazyDialogWords, useAllWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { showPanelBesideStage } from '../../state/uiStore.ts';
import { pickFieldValidationMessages, bindFields } from '../../state/formDrafts.ts';
import {
  countChangedSettings,
  type RunFormValidation,
  initialRunForm,
  keepHiddenSettings,
  setupToRunForm,
  findMatchingTimingPreset,
  timingPresets,
  type RunFormPrefillSource,
  type RunForm,
  validateRunForm,
} from './runForm.ts';
import styles from './NewRunDialog.module.css';
import { BugsPart } from './BugsPart.tsx';
import { navigate } from '../../state/navigation.ts';

/** The props that every section of the New run form receives. */
export interface RunFormSectionProps {
  form: RunForm;
  checked: RunFormValidation;
  change: (is: Partial<RunForm>) => void;
}

/** Returns a random seed. The seed is recorded with the run, so the run stays reproducible. */
function randomSeed(): string {
  return String(crypto.getRandomValues(new Uint32Array(1))[0] ?? 1);
}

function SeedPart(section: RunFormSectionProps) {
  const { change } = section;
  const bind = bindFields(section);
  const { fields, anotherSeed } = useLazyDialogWords().run;
  return (
    <section className={styles.part}>
      <InputField
        {...fields.seed}
        {...bind('seed')}
        extra={
          <IconButton label={anotherSeed} onClick={() => change({ seed: randomSeed() })}>
            <Dices size={16} />
          </IconButton>
        }
      />
    </section>
  );
}

/** Renders the timing presets and the individual timing fields. */
function TimingPart(section: RunFormSectionProps) {
  const { form, change } = section;
  const bind = bindFields(section);
  const preset = findMatchingTimingPreset(form);
  const { run: words } = useLazyDialogWords();
  const names = [...timingPresets.map(({ name }) => name), 'custom'] as const;
  const shown = preset?.name ?? 'custom';
  return (
    <section className={styles.part}>
      <ChoiceField label={<h3>{words.timing}</h3>} sentence={words.presets[shown].sentence}>
        <SegmentedControl
          label={words.timingPreset}
          value={shown}
          options={names.map((name) => ({ value: name, label: words.presets[name].label }))}
          onChange={(name) => change(timingPresets.find((each) => each.name === name)?.timing ?? {})}
        />
      </ChoiceField>
      <RangeField {...words.fields.election} unit="ms" {...bind('election')} />
      <InputField {...words.fields.heartbeat} unit="ms" {...bind('heartbeat')} />
      <RangeField {...words.fields.latency} unit="ms" {...bind('latency')} />
      <RangeField {...words.fields.fsync} unit="ms" {...bind('fsync')} />
    </section>
  );
}

/** Renders the fields for message loss, duplication and reordering. */
function NetworkPart(section: RunFormSectionProps) {
  const { form, change } = section;
  const bind = bindFields(section);
  const { run: words } = useLazyDialogWords();
  return (
    <section className={styles.part}>
      <h3>{words.network}</h3>
      <InputField {...words.fields.loss} unit="%" {...bind('loss')} />
      <InputField {...words.fields.duplicate} unit="%" {...bind('duplicate')} />
      <Switch
        label={words.fields.reorder.label}
        checked={form.reorder}
        detail={words.fields.reorder.sentence}
        onChange={(reorder) => change({ reorder })}
      />
    </section>
  );
}

/** Renders the fields for Raft's options and limits. */
function RaftPart({ form, checked, change }: RunFormSectionProps) {
  const { run: words } = useLazyDialogWords();
  return (
    <section className={styles.part}>
      <h3>{words.raft}</h3>
      {clusterOptionDescriptors.map((entry) => (
        <ClusterOptionField
          key={entry.key}
          entry={entry}
          value={form.options[entry.key]}
          errors={pickFieldValidationMessages(checked, entry.key).errors}
          onChange={(value) => change({ options: { ...form.options, [entry.key]: value } })}
        />
      ))}
    </section>
  );
}

const sizes = Array.from({ length: 9 }, (_, i) => ({ value: String(i + 1), label: String(i + 1) }));

/** The form that the last run was started with, since the page loaded. */
let lastForm: RunForm | null = null;

/** Renders the New run dialog with all settings expanded and filled in from the current run. */
export function EditRunSettingsDialog({ onClose }: { onClose: () => void }) {
  return <NewRunDialog onClose={onClose} basis="present" />;
}

/** Asks for the number of nodes and, on request, for all other settings. The old run stays until the new one has started. */
export function NewRunDialog({ onClose, basis }: { onClose: () => void; basis?: RunFormPrefillSource }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords();
  const asked = useLazyDialogWords();
  const { run } = asked;
  const { newRun } = words.moments;
  const { story, setup: present } = cluster.store.getState();
  const editsRecording = basis !== undefined && story?.recording !== undefined;
  const previousForm = editsRecording ? setupToRunForm(present) : basis === undefined ? lastForm : null;
  const [more, setMore] = useState(basis !== undefined);
  const [beginning, setBeginning] = useState<RunFormPrefillSource | ''>(previousForm === null ? (basis ?? 'defaults') : '');
  const [form, setForm] = useState(() => previousForm ?? initialRunForm(basis ?? 'defaults', cluster.store.getState().setup));
  const stays = useStore(
    getAutosaver(page).runs.store,
    ({ currentRunId, rows, refused }) => refused === null && rows.some(({ id }) => id === currentRunId),
  );
  const beginFrom = (chosen: RunFormPrefillSource) => {
    setBeginning(chosen);
    setForm(initialRunForm(chosen, cluster.store.getState().setup));
  };
  const checked = validateRunForm(form, { ...words, ...asked });
  const change = (is: Partial<RunForm>) => setForm((before) => ({ ...before, ...is }));
  const parts = { form, checked, change };
  const start = (event: FormEvent) => {
    event.preventDefault();
    if (checked.setup === null) return;
    onClose();
    if (editsRecording) {
      const edited = keepHiddenSettings(checked.setup, present);
      void import('../../state/recorder/recording.ts').then(({ changeRecordingSetup }) => changeRecordingSetup(page, edited));
      return;
    }
    lastForm = { ...form, bugs: [] };
    // The raftos lab is about the nodes' terminals, so open that panel.
    const lab = findMatchingTimingPreset(form)?.name === 'raftos';
    const { setup } = checked;
    navigate(page, () => page.newRun(setup))
      .then((isOpen) => isOpen && lab && showPanelBesideStage('console'))
      .catch((error: unknown) => {
        page.notify('bad', run.notStarted(errorToFailure(error)));
      });
  };
  const broken = checked.errors.length;
  const changed = countChangedSettings(form);
  return (
    <TopBarPopover anchor="newRun" title={basis === 'present' ? run.settingsTitle : run.title} width={392} onClose={onClose}>
      <form className={styles.form} onSubmit={start} noValidate>
        <div className={styles.head}>
          <h2>{run.howMany}</h2>
          <SegmentedControl label={run.fields.size.label} value={form.size} options={sizes} onChange={(size) => change({ size })} />
          <p className={styles.gives} aria-live="polite">
            {run.gives(Number(form.size))}
          </p>
          <div className={styles.buttons}>
            <Button look="strong" type="submit" autoFocus disabledReason={broken > 0 ? run.notValid : null}>
              {editsRecording ? run.apply : run.start}
            </Button>
            <Button look="quiet" aria-expanded={more} onClick={() => setMore(!more)}>
              {run.more} {more ? <ChevronUp size={15} aria-hidden /> : <ChevronDown size={15} aria-hidden />}
            </Button>
            {changed > 0 && <span>{run.changed(changed)}</span>}
          </div>
          {broken > 0 && <p className={styles.broken}>{run.broken(broken)}</p>}
          {basis === 'present' && !editsRecording && <p className={styles.stays}>{run.startsNewRun}</p>}
          {stays && !editsRecording && !more && <p className={styles.stays}>{run.stays}</p>}
        </div>
        {more && (
          <div className={styles.more}>
            <div className={styles.beginning}>
              <span>{newRun.label}</span>
              <SegmentedControl
                label={newRun.label}
                value={beginning}
                options={[
                  { value: 'defaults', label: newRun.defaults },
                  { value: 'present', label: newRun.present },
                ]}
                onChange={beginFrom}
              />
            </div>
            <SeedPart {...parts} />
            <TimingPart {...parts} />
            <NetworkPart {...parts} />
            <RaftPart {...parts} />
            <BugsPart {...parts} />
          </div>
        )}
      </form>
    </TopBarPopover>
  );
}
