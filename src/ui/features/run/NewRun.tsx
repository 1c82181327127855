import { ChevronDown, ChevronUp } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { useStore } from 'zustand';
import { failureOf } from '../../../session/page/channel/engineClient.ts';
import { keepingOf } from '../../../session/page/keeping/keeping.ts';
import { BarWindow } from '../../components/AtButton.tsx';
import { Button } from '../../components/Button.tsx';
import { Segmented } from '../../components/Segmented.tsx';
import { useAskedWords } from '../../state/language.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { useWords } from '../../state/WordsProvider.tsx';
import styles from './NewRun.module.css';
import { BugsPart, NetworkPart, RaftPart, SeedPart, TimingPart } from './RunFormParts.tsx';
import { changedSettings, formFrom, type RunBasis, type RunForm } from './runForm.ts';
import { validateRunForm } from './validateRunForm.ts';
import { presetOf } from './presets.ts';
import { roomStore } from '../../state/roomStore.ts';
import { showTab } from '../../state/uiStore.ts';

const sizes = Array.from({ length: 9 }, (_, i) => ({ value: String(i + 1), label: String(i + 1) }));

/** What the last run was started with, on this visit. */
let lastForm: RunForm | null = null;

/** The same with all settings in view, filled in from the run on show. */
export function ChangeRun({ onClose }: { onClose: () => void }) {
  return <NewRun onClose={onClose} basis="present" />;
}

/** Asks how many nodes, and on request for everything else. The old run stays until the new one is up. */
export function NewRun({ onClose, basis }: { onClose: () => void; basis?: RunBasis }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords();
  const asked = useAskedWords();
  const { run } = asked;
  const { newRun } = words.moments;
  const kept = basis === undefined ? lastForm : null;
  const [more, setMore] = useState(basis !== undefined);
  const [beginning, setBeginning] = useState<RunBasis | ''>(kept === null ? (basis ?? 'defaults') : '');
  const [form, setForm] = useState(() => kept ?? formFrom(basis ?? 'defaults', cluster.store.getState().setup));
  const stays = useStore(keepingOf(page).runs.store, ({ own, rows, refused }) => refused === null && rows.some(({ id }) => id === own));
  const beginFrom = (chosen: RunBasis) => {
    setBeginning(chosen);
    setForm(formFrom(chosen, cluster.store.getState().setup));
  };
  const checked = validateRunForm(form, { ...words, ...asked });
  const change = (is: Partial<RunForm>) => setForm((before) => ({ ...before, ...is }));
  const parts = { form, checked, change };
  const start = (event: FormEvent) => {
    event.preventDefault();
    if (checked.setup === null) return;
    lastForm = { ...form, bugs: [] };
    onClose();
    // The lab is about its terminals, which the calm page has no tab for.
    const lab = presetOf(form)?.name === 'raftos' && !roomStore.getState().everything;
    page
      .newRun(checked.setup)
      .then(() => lab && showTab('right', 'console'))
      .catch((error: unknown) => {
        page.notify('bad', run.notStarted(failureOf(error)));
      });
  };
  const broken = checked.errors.length;
  const changed = changedSettings(form);
  return (
    <BarWindow anchor="newRun" title={run.title} width={392} onClose={onClose}>
      <form className={styles.form} onSubmit={start} noValidate>
        <div className={styles.head}>
          <h2>{run.howMany}</h2>
          <Segmented label={run.fields.size.label} value={form.size} options={sizes} onChange={(size) => change({ size })} />
          <p className={styles.gives} aria-live="polite">
            {run.gives(Number(form.size))}
          </p>
          <div className={styles.buttons}>
            <Button look="strong" type="submit" autoFocus disabledReason={broken > 0 ? run.notValid : null}>
              {run.start}
            </Button>
            <Button look="quiet" aria-expanded={more} onClick={() => setMore(!more)}>
              {run.more} {more ? <ChevronUp size={15} aria-hidden /> : <ChevronDown size={15} aria-hidden />}
            </Button>
            {changed > 0 && <span>{run.changed(changed)}</span>}
          </div>
          {broken > 0 && <p className={styles.broken}>{run.broken(broken)}</p>}
          {stays && !more && <p className={styles.stays}>{run.stays}</p>}
        </div>
        {more && (
          <div className={styles.more}>
            <div className={styles.beginning}>
              <span>{newRun.label}</span>
              <Segmented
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
    </BarWindow>
  );
}
