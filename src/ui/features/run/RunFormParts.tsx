import { Dices } from 'lucide-react';
import { useState } from 'react';
import { bugZoo } from '../../../bugs/zoo.ts';
import { optionBook } from '../../../session/facts/optionBook.ts';
import { NumberField, RangeField, type Remarks } from '../../components/Field.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { OptionField } from '../../components/OptionField.tsx';
import { Segmented } from '../../components/Segmented.tsx';
import { Switch } from '../../components/Switch.tsx';
import { useAskedWords } from '../../state/language.ts';
import { presetOf, presets } from './presets.ts';
import type { RunField, RunForm } from './runForm.ts';
import type { CheckedRunForm } from './validateRunForm.ts';
import styles from './NewRun.module.css';

export interface RunFormPartProps {
  form: RunForm;
  checked: CheckedRunForm;
  change: (is: Partial<RunForm>) => void;
}

const remarksOn = ({ errors, warnings }: CheckedRunForm, field: RunField): Remarks => ({
  errors: errors.filter((remark) => remark.field === field),
  warnings: warnings.filter((remark) => remark.field === field),
});

/** A seed that nobody chose; whatever it is, it is recorded with the run. */
function freshSeed(): string {
  return String(crypto.getRandomValues(new Uint32Array(1))[0] ?? 1);
}

export function SeedPart({ form, checked, change }: RunFormPartProps) {
  const { fields, anotherSeed } = useAskedWords().run;
  return (
    <section className={styles.part}>
      <NumberField
        {...fields.seed}
        value={form.seed}
        remarks={remarksOn(checked, 'seed')}
        onChange={(seed) => change({ seed })}
        extra={
          <IconButton label={anotherSeed} onClick={() => change({ seed: freshSeed() })}>
            <Dices size={16} />
          </IconButton>
        }
      />
    </section>
  );
}

/** Presets, and every timing by itself. */
export function TimingPart({ form, checked, change }: RunFormPartProps) {
  const preset = presetOf(form);
  const { run: words } = useAskedWords();
  const names = [...presets.map(({ name }) => name), 'custom'] as const;
  const shown = preset?.name ?? 'custom';
  return (
    <section className={styles.part}>
      <div>
        <div className={styles.row}>
          <h3>{words.timing}</h3>
          <Segmented
            label={words.timingPreset}
            value={shown}
            options={names.map((name) => ({ value: name, label: words.presets[name].label }))}
            onChange={(name) => change(presets.find((each) => each.name === name)?.timing ?? {})}
          />
        </div>
        <p className={styles.sentence}>{words.presets[shown].sentence}</p>
      </div>
      <RangeField
        {...words.fields.election}
        unit="ms"
        value={form.election}
        remarks={remarksOn(checked, 'election')}
        onChange={(election) => change({ election })}
      />
      <NumberField
        {...words.fields.heartbeat}
        unit="ms"
        value={form.heartbeat}
        remarks={remarksOn(checked, 'heartbeat')}
        onChange={(heartbeat) => change({ heartbeat })}
      />
      <RangeField
        {...words.fields.latency}
        unit="ms"
        value={form.latency}
        remarks={remarksOn(checked, 'latency')}
        onChange={(latency) => change({ latency })}
      />
      <RangeField
        {...words.fields.fsync}
        unit="ms"
        value={form.fsync}
        remarks={remarksOn(checked, 'fsync')}
        onChange={(fsync) => change({ fsync })}
      />
    </section>
  );
}

/** What the links do to messages. */
export function NetworkPart({ form, checked, change }: RunFormPartProps) {
  const { run: words } = useAskedWords();
  return (
    <section className={styles.part}>
      <h3>{words.network}</h3>
      <NumberField
        {...words.fields.loss}
        unit="%"
        value={form.loss}
        remarks={remarksOn(checked, 'loss')}
        onChange={(loss) => change({ loss })}
      />
      <NumberField
        {...words.fields.duplicate}
        unit="%"
        value={form.duplicate}
        remarks={remarksOn(checked, 'duplicate')}
        onChange={(duplicate) => change({ duplicate })}
      />
      <Switch
        label={words.fields.reorder.label}
        checked={form.reorder}
        detail={words.fields.reorder.sentence}
        onChange={(reorder) => change({ reorder })}
      />
    </section>
  );
}

/** Mistakes of real implementations, each to be switched on. Closed, unless one is on. */
export function BugsPart({ form, change }: RunFormPartProps) {
  const { bugs: words } = useAskedWords().run;
  const { bugs } = form;
  const [open] = useState(bugs.length > 0);
  return (
    <section className={styles.part}>
      <details open={open}>
        <summary className={styles.summary}>
          {words.title}
          <span>{words.on(bugs.length)}</span>
        </summary>
        <p className={styles.sentence}>{words.sentence}</p>
        <div className={styles.bugs}>
          {bugZoo.map(({ number, name, does, breaks }) => (
            <Switch
              key={name}
              label={`${number} ${name}`}
              detail={words.detail(does, breaks)}
              checked={bugs.includes(name)}
              onChange={(on) => change({ bugs: on ? [...bugs, name] : bugs.filter((each) => each !== name) })}
            />
          ))}
        </div>
      </details>
    </section>
  );
}

/** The protocol's own switches and limits. */
export function RaftPart({ form, checked, change }: RunFormPartProps) {
  const { run: words } = useAskedWords();
  return (
    <section className={styles.part}>
      <h3>{words.raft}</h3>
      {optionBook.map((entry) => (
        <OptionField
          key={entry.key}
          entry={entry}
          value={form.options[entry.key]}
          errors={remarksOn(checked, entry.key).errors}
          onChange={(value) => change({ options: { ...form.options, [entry.key]: value } })}
        />
      ))}
    </section>
  );
}
