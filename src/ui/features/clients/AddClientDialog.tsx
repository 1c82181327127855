// Renders and validates the dialog that adds an automatic client: a simulated client that keeps sending requests by itself (paper
// §8, thesis §6.3).

import { type FormEvent, useState } from 'react';
import { ruleDescriptions, type RuleId } from '../../../raft/ruleDescriptions.ts';
import type { ReadMode } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { clientTakesTime } from '../../../simulation/clients.ts';
import { type ClientSettings, defaultClient } from '../../../trace/client.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';
import type { OnDemandWords, Words } from '../../../i18n/catalogue.ts';
import { Button } from '../../components/Button.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { NumberField, RangeField, type ValidationMessages, Switch } from '../../components/Field.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { type FormFieldError, FormValidator, type NumberBounds, type RangeInput } from '../../state/formDrafts.ts';
import { pageTranslation, useOnDemandWords, useWords } from '../../state/language.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { showTab } from '../../state/uiStore.ts';
import styles from './AddClientDialog.module.css';

const workloads: readonly ClientFormValues['does'][] = ['append', 'set', 'mixed'];

/** The Raft rule that governs each read mode. Null for a client that never reads. */
const ruleByReadMode: Record<ClientFormValues['reads'], RuleId | null> = {
  never: null,
  log: 'leaderAppends',
  readIndex: 'confirmsLeadership',
  lease: 'leaseMs',
  local: 'readsLocally',
};

interface ClientFormPartProps {
  form: ClientFormValues;
  checked: ClientFormValidation;
  change: (is: Partial<ClientFormValues>) => void;
}

const remarksOn = ({ errors, warnings }: ClientFormValidation, field: ClientField): ValidationMessages => ({
  errors: errors.filter((remark) => remark.field === field),
  warnings: warnings.filter((remark) => remark.field === field),
});

/** Lets the user configure an automatic client (its workload and its timing) and start it. */
export function AddClientDialog({ onClose }: { onClose: () => void }) {
  const { forms } = useWords();
  const { clients } = useOnDemandWords();
  const { form: words, add } = clients;
  const cluster = useCluster();
  const { frame } = cluster.store.getState();
  const manual = useClusterState((state) => state.frame.network.mode === 'manual');
  const [form, setForm] = useState(() => defaultClientForm(frame));
  const checked = validateClientForm(form, frame, { forms, clients });
  const change = (is: Partial<ClientFormValues>) => setForm((before) => ({ ...before, ...is }));
  const parts = { form, checked, change };
  const start = (event: FormEvent) => {
    event.preventDefault();
    if (checked.settings === null || manual) return;
    onClose();
    void cluster.command({ type: 'startClient', client: form.name.trim(), settings: checked.settings });
    showTab('right', 'clients');
  };
  const why = manual ? words.manual : checked.settings === null ? words.invalid : null;
  return (
    <Dialog
      title={words.title}
      detail={words.detail}
      onClose={onClose}
      width={720}
      footer={
        <>
          <p className={styles.told}>{manual ? why : ''}</p>
          <Button onClick={onClose}>{words.cancel}</Button>
          <Button look="strong" type="submit" form="add-client" gives="startClient" disabledReason={why}>
            {add}
          </Button>
        </>
      }
    >
      <form id="add-client" className={styles.form} onSubmit={start} noValidate>
        <WorkloadFields {...parts} />
        <TimingFields {...parts} />
      </form>
    </Dialog>
  );
}

/** Renders the fields for the client's name, its writes and reads, and whether it uses a session. */
function WorkloadFields({ form, checked, change }: ClientFormPartProps) {
  const words = useOnDemandWords().clients.form;
  return (
    <div className={styles.part}>
      <TextField {...words.name} value={form.name} remarks={remarksOn(checked, 'name')} onChange={(name) => change({ name })} />
      <div>
        <div className={styles.row}>
          <span>{words.writes}</span>
          <SegmentedControl
            label={words.writes}
            value={form.does}
            options={workloads.map((value) => ({ value, label: words.does[value].label }))}
            onChange={(does) => change({ does })}
          />
        </div>
        <p className={styles.sentence}>{words.does[form.does].sentence}</p>
      </div>
      <TextField {...words.key} value={form.key} remarks={remarksOn(checked, 'key')} onChange={(key) => change({ key })} />
      <div>
        <div className={styles.row}>
          <span>{words.reads}</span>
          <SegmentedControl
            label={words.reads}
            value={form.reads}
            options={(Object.keys(ruleByReadMode) as ClientFormValues['reads'][]).map((value) => ({ value, label: words.readings[value] }))}
            onChange={(reads) => change({ reads })}
          />
        </div>
        <ReadModeDescription reads={form.reads} />
      </div>
      <Switch
        label={words.session.label}
        detail={
          <>
            {words.session.sentence} <PaperSectionTag sections={['T6.3']} />
          </>
        }
        checked={form.session}
        onChange={(session) => change({ session })}
      />
    </div>
  );
}

function ReadModeDescription({ reads }: { reads: ClientFormValues['reads'] }) {
  const words = useOnDemandWords().clients.form;
  const id = ruleByReadMode[reads];
  if (id === null) return <p className={styles.sentence}>{words.onlyWrites}</p>;
  const rule = ruleDescriptions[id];
  return (
    <p className={styles.sentence}>
      {words.everySecond} {pageTranslation(rule.sentence)} <PaperSectionTag sections={[rule.section]} />
    </p>
  );
}

/** Renders the fields for the client's think time and timeout, and for the latency and loss of its link to the nodes. */
function TimingFields({ form, checked, change }: ClientFormPartProps) {
  const words = useOnDemandWords().clients.form;
  return (
    <div className={styles.part}>
      <RangeField
        {...words.think}
        unit="ms"
        value={form.think}
        remarks={remarksOn(checked, 'think')}
        onChange={(think) => change({ think })}
      />
      <NumberField
        {...words.timeout}
        unit="ms"
        value={form.timeout}
        remarks={remarksOn(checked, 'timeout')}
        onChange={(timeout) => change({ timeout })}
      />
      <RangeField
        {...words.latency}
        unit="ms"
        value={form.latency}
        remarks={remarksOn(checked, 'latency')}
        onChange={(latency) => change({ latency })}
      />
      <NumberField {...words.loss} unit="%" value={form.loss} remarks={remarksOn(checked, 'loss')} onChange={(loss) => change({ loss })} />
    </div>
  );
}

function TextField({
  label,
  value,
  sentence,
  remarks,
  onChange,
}: {
  label: string;
  value: string;
  sentence: string;
  remarks: ValidationMessages;
  onChange: (value: string) => void;
}) {
  return (
    <label className={styles.text}>
      <span className={styles.row}>
        {label}
        <input
          className={styles.input}
          value={value}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          aria-invalid={remarks.errors.length > 0 || undefined}
          onChange={(event) => onChange(event.target.value)}
        />
      </span>
      <span className={styles.sentence}>{sentence}</span>
      {[...remarks.errors, ...remarks.warnings].map(({ text }) => (
        <span key={text} className={styles.remark} aria-live="polite">
          {text}
        </span>
      ))}
    </label>
  );
}

// The fields of the Add client form as typed, before validation. Numbers are kept as strings.

export interface ClientFormValues {
  readonly name: string;
  readonly does: ClientSettings['does'];
  readonly key: string;
  /** The read mode, or `'never'` for a client that only writes. */
  readonly reads: ReadMode | 'never';
  readonly session: boolean;
  readonly think: RangeInput;
  readonly latency: RangeInput;
  readonly timeout: string;
  /** Message loss, in percent. */
  readonly loss: string;
}

export type ClientField = keyof ClientFormValues;

/** The result of validating the Add client form. */
export interface ClientFormValidation {
  /** The parsed settings, or null if there are errors. */
  readonly settings: ClientSettings | null;
  readonly errors: readonly FormFieldError<ClientField>[];
  /** Remarks on values that are allowed but probably unintended. */
  readonly warnings: readonly FormFieldError<ClientField>[];
}

const MS_BOUNDS: NumberBounds = { low: 0, high: 60_000, whole: false, unit: ' ms' };
const MAX_KEY_LENGTH = 256;
const range = ([low, high]: readonly [number, number]): RangeInput => ({ low: String(low), high: String(high) });

/** Returns the form with default values and an unused client name. */
export function defaultClientForm(frame: Pick<Frame, 'clients'>): ClientFormValues {
  const { does, key, reads, session, thinkMs, latencyMs, timeoutMs, loss } = defaultClient;
  return {
    name: nextClientName(frame),
    does,
    key,
    reads: reads ?? 'never',
    session,
    think: range(thinkMs),
    latency: range(latencyMs),
    timeout: String(timeoutMs),
    loss: String(loss * 100),
  };
}

/** Returns the first of `c1`, `c2`, … that no client uses. */
export function nextClientName({ clients }: Pick<Frame, 'clients'>): string {
  const taken = new Set(clients.map(({ id }) => id));
  for (let number = 1; ; number += 1) if (!taken.has(`c${number}`)) return `c${number}`;
}

/** Validates every field and, if there are no errors, returns the client's settings. */
export function validateClientForm(
  form: ClientFormValues,
  { clients }: Pick<Frame, 'clients'>,
  { forms, clients: { form: words } }: Pick<Words, 'forms'> & Pick<OnDemandWords, 'clients'>,
): ClientFormValidation {
  const remarks = new FormValidator<ClientField>(forms);
  const name = form.name.trim();
  const acting = clients.some(({ id, phase }) => id === name && phase !== 'stopped');
  const key = form.key.trim();
  if (name.length < 1 || name.length > NODE_ID_MAX)
    remarks.errors.push({ field: 'name', text: words.length(words.name.label, NODE_ID_MAX, name.length) });
  if (key.length < 1 || key.length > MAX_KEY_LENGTH)
    remarks.errors.push({ field: 'key', text: words.length(words.key.label, MAX_KEY_LENGTH, key.length) });
  const thinkMs = remarks.range('think', words.think.label, form.think, MS_BOUNDS);
  const latencyMs = remarks.range('latency', words.latency.label, form.latency, MS_BOUNDS);
  const timeoutMs = remarks.number('timeout', words.timeout.label, form.timeout, { ...MS_BOUNDS, low: 1 });
  const loss = remarks.number('loss', words.loss.label, form.loss, { low: 0, high: 100, whole: false, unit: ' %' });
  if (!Number.isNaN(thinkMs[1] + latencyMs[1]) && !clientTakesTime({ thinkMs, latencyMs })) {
    remarks.errors.push({ field: 'think', text: words.standsStill });
  }
  const { errors } = remarks;
  const warnings: FormFieldError<ClientField>[] = [];
  if (timeoutMs <= 2 * latencyMs[1]) {
    warnings.push({ field: 'timeout', text: words.alwaysLate(2 * latencyMs[1]) });
  }
  if (acting) warnings.push({ field: 'name', text: words.actsAlready(name) });
  if (errors.length > 0) return { settings: null, errors, warnings };
  const { does, session, reads } = form;
  return {
    settings: {
      does,
      key,
      reads: reads === 'never' ? null : reads,
      session,
      thinkMs,
      latencyMs,
      timeoutMs,
      loss: loss / 100,
      remembers: true,
    },
    errors,
    warnings,
  };
}
